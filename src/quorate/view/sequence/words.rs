//! Formats the headings, labels and notes of a sequence diagram.

use super::has_client_nodes;
use crate::model::{Arg, ArgKind, ClientId, Fact, Index, MessageTone, NodeId, NodeSet, Op, RequestId, said};
use crate::rounds::{
    MessageRole, Round, RoundMessage, RoundResult, Rounds, VoterResponse, message_arg, rule_arg,
};
use crate::sim::{RecordFilter, RecordKind, SimulatedRun};
use crate::view::scene::wording::{EMPTY_SYMBOL, SceneFormatter};
use crate::wording::capitalised;

/// The number of recent rounds that are searched for the entry that a message announces.
const ANNOUNCED_ROUNDS_MAX: usize = 64;

/// Returns whether any protocol rule that fired in `event` defines a short note for the sequence diagram.
pub(super) fn has_note(run: &dyn SimulatedRun, event: u32) -> bool {
    let mut rules = run.trace().event(event).iter().filter_map(|record| record.rule());
    rules.any(|rule| run.spec().rule_note(run.spec().rules[usize::from(rule.code)].name).is_some())
}

pub(crate) struct SequenceFormatter<'a> {
    formatter: &'a SceneFormatter<'a>,
    rounds: &'a Rounds,
    /// Whether to show log indices. They are needed if two rounds replicate entries at the same index, because a
    /// value alone then does not identify an entry.
    shows_indices: bool,
}

impl<'a> SequenceFormatter<'a> {
    pub(crate) fn new(formatter: &'a SceneFormatter<'a>, rounds: &'a Rounds) -> Self {
        let mut indices: Vec<(u32, u8)> = Vec::new();
        let groups = &formatter.layout.groups;
        for (index, requester) in
            rounds.rounds.iter().filter_map(|round| round.log_index.zip(round.requester()))
        {
            indices.push((
                index,
                groups.iter().position(|group| group.nodes.contains(requester)).unwrap_or(0) as u8,
            ));
        }
        indices.sort_by_cached_key(|(index, group)| u64::from(*index) << 8 | u64::from(*group));
        Self { formatter, rounds, shows_indices: indices.windows(2).any(|pair| pair[0] == pair[1]) }
    }

    fn format_arg(&self, fact: Option<(ArgKind, u32)>) -> Option<String> {
        fact.map(|(kind, word)| self.formatter.format_arg(Arg::Packed(kind, word)))
    }

    /// Looks up a named argument in a round's request, falling back to the rule that opened the round.
    fn round_argument(&self, round: &Round, name: &str) -> Option<(ArgKind, u32)> {
        let spec = self.formatter.spec;
        let asked = round.request.and_then(|request| message_arg(spec, request, name));
        asked.or_else(|| rule_arg(spec, round.opening_rule?, name))
    }

    /// The entry that a round replicates, without its index.
    pub(crate) fn round_entry_label(&self, round: &Round) -> Option<String> {
        let (requester, index, run) = (round.requester()?, round.log_index?, self.formatter.run);
        let number = |name| Some(rule_arg(self.formatter.spec, round.opening_rule?, name)?.1);
        let request = number("client").zip(number("seq")).and_then(|(client, seq)| {
            run.history().operation_index(RequestId { client: ClientId(client.checked_sub(1)? as u16), seq })
        });
        // A service built on a log numbers its own requests, independently of the run's clients.
        let has_own_requests = has_client_nodes(self.formatter.layout);
        let operation = request.and_then(|place| run.history().operations().get(place as usize));
        let asked = operation.filter(|own| !has_own_requests && !matches!(own.command.op, Op::Pair { .. }));
        let epoch = round.request.map(|request| request.args[0]).or(number("term"));
        let logged = || self.formatter.past_entry_label(requester, epoch?, index);
        let asked = asked.map(|own| self.formatter.entry_label(requester, Index(index), own.command));
        asked.or_else(|| self.format_arg(self.round_argument(round, "value"))).or_else(logged)
    }

    /// Labels the entry that a node loses at `index`. Includes its value only if exactly one other entry has ever
    /// had that index.
    fn lost_entry_label(&self, index: u32, place: usize, successor: Option<String>) -> String {
        let earlier = self
            .rounds
            .rounds
            .iter()
            .filter(|round| round.log_index == Some(index) && round.start_record < place);
        let mut others = earlier
            .map(|round| self.round_entry_label(round))
            .filter(|entry| entry.is_none() || *entry != successor);
        let is_all_read = self.rounds.records.start == 0 && self.rounds.unread.is_empty();
        let only = others.next().filter(|_| others.next().is_none() && is_all_read);
        self.label_with_index(only.flatten(), index)
    }

    fn label_with_index(&self, entry: Option<String>, index: u32) -> String {
        match entry
            .map(|entry| if entry == EMPTY_SYMBOL { said!(self.formatter.lang, "no-op") } else { entry })
        {
            Some(entry) if !self.shows_indices => entry,
            Some(entry) => format!("{entry} #{index}"),
            None => format!("#{index}"),
        }
    }

    /// The entry that a node had at an index in an epoch.
    fn entry_label_at(&self, node: NodeId, epoch: u32, index: u32) -> String {
        let only = || {
            self.rounds
                .rounds
                .iter()
                .find(|round| round.log_index == Some(index) && round.requester() == Some(node))
        };
        let entry = self
            .formatter
            .past_entry_label(node, epoch, index)
            .or_else(|| self.round_entry_label(only().filter(|_| !self.shows_indices)?));
        self.label_with_index(entry, index)
    }

    pub(crate) fn round_title(&self, round: &Round) -> String {
        let (words, first) =
            (self.formatter, round.messages.first().map(|message| &self.rounds.messages[*message]));
        let Some(kind) = round.kind else {
            let label = first
                .map(|first| {
                    self.announcement_label(first)
                        .unwrap_or_else(|| words.message_label(first.from, &first.contents))
                })
                .unwrap_or_default();
            let epoch = first
                .filter(|_| words.spec.rounds.is_empty())
                .and_then(|first| words.epoch_label(first.contents.args[0]));
            let label = capitalised(label);
            return epoch.map_or_else(
                || label.clone(),
                |epoch| format!("{label}{}{epoch}", words.lang.marks().comma),
            );
        };
        words.fill_template(kind.heading, &|name| match name {
            "entry" => self.label_with_index(self.round_entry_label(round), round.log_index.unwrap_or(0)),
            "value" if round.is_all_to_all() => self.distinct_vote_values(round).join(" / "),
            _ => self.format_arg(self.round_argument(round, name)).unwrap_or_else(|| "…".to_owned()),
        })
    }

    /// Formats a round's first request, such as `RequestVote(last_index=3, last_term=1)`. It leaves
    /// out what `title` already says, and the fields that differ between its copies.
    pub(super) fn request_signature(&self, round: &Round, title: &str) -> Option<String> {
        let (kind, request) = (round.kind?, round.request?);
        let message = self.formatter.spec.messages.get(usize::from(request.code))?;
        // The first field is the epoch, which some requests leave blank.
        let is_blank = message.args.first().is_some_and(|(name, _)| !kind.identifying_args.contains(name));
        let requests = self.rounds.messages_of(round).filter(|own| own.contents.code == request.code);
        let first_event = |own: &RoundMessage| self.formatter.run.trace().event_of(own.send_record);
        let broadcast = requests.clone().map(first_event).min();
        let mut fields = Vec::new();
        for (index, (name, arg)) in message.args.iter().enumerate().skip(usize::from(is_blank)) {
            let mut copies =
                requests.clone().filter(|own| kind.is_all_to_all || Some(first_event(own)) == broadcast);
            if copies.all(|own| own.contents.args[index] == request.args[index])
                && !kind.heading.en.contains(&format!("{{{name}}}"))
                && kind.log_args.is_none_or(|log| log.entry_count_arg != *name)
            {
                let value = self.formatter.format_arg(Arg::Packed(*arg, request.args[index]));
                fields.push(format!("{}={value}", self.formatter.names.apply(name)));
            }
        }
        match fields.is_empty() {
            true => Some(message.name.to_owned()).filter(|name| {
                !title.replace(['-', ' '], "").to_lowercase().starts_with(&name.to_lowercase())
            }),
            false => Some(format!("{}({})", message.name, fields.join(", "))),
        }
    }

    /// Labels a message that announces the entry which its sender has just committed, if it has only the entry's number.
    fn announcement_label(&self, message: &RoundMessage) -> Option<String> {
        let (trace, word) = (
            self.formatter.run.trace(),
            self.formatter.spec.messages.get(usize::from(message.contents.code))?,
        );
        let (_, counter) = message_arg(self.formatter.spec, message.contents, "counter")?;
        let earlier = &self.rounds.rounds[..message.round?];
        let is_just_won = |round: &&Round| {
            round.log_index == Some(counter)
                && round
                    .tally()
                    .and_then(|tally| tally.end_record)
                    .is_some_and(|end| trace.event_of(end) == trace.event_of(message.send_record))
        };
        let entry =
            self.round_entry_label(earlier.iter().rev().take(ANNOUNCED_ROUNDS_MAX).find(is_just_won)?)?;
        Some(format!("{} {entry}", word.label.get(self.formatter.lang)))
    }

    fn vote_value(&self, vote: &RoundMessage) -> Option<String> {
        let word = self.formatter.spec.messages.get(usize::from(vote.contents.code))?;
        let value = word.args.iter().zip(vote.contents.args).find(|((_, kind), _)| *kind == ArgKind::Value);
        let nil = || (word.tone == MessageTone::No).then(|| said!(self.formatter.lang, "nil"));
        self.format_arg(value.map(|((_, kind), word)| (*kind, word))).or_else(nil)
    }

    /// Returns the distinct values that a round's votes support.
    fn distinct_vote_values(&self, round: &Round) -> Vec<String> {
        let (mut facts, mut values): (Vec<Fact>, _) = (Vec::new(), Vec::new());
        for vote in self.rounds.messages_of(round) {
            if !facts.contains(&vote.contents) {
                facts.push(vote.contents);
                values.extend(self.vote_value(vote).filter(|value| !values.contains(value)));
            }
        }
        values
    }

    /// Returns a label with a vote's value, unless the round's heading already makes the value clear.
    pub(super) fn vote_label(&self, round: &Round, vote: &RoundMessage) -> Option<String> {
        let is_nil = vote.says_no(self.formatter.spec);
        let differs = |message: &usize| self.rounds.messages[*message].contents != vote.contents;
        self.vote_value(vote).filter(|_| {
            is_nil || round.messages.iter().step_by(round.requesters.len().max(2) - 1).any(differs)
        })
    }

    /// The summary in a round's heading. If votes were cast but never arrived, it says that the tally is only what the
    /// requester heard.
    pub(super) fn heading_summary(&self, round: &Round) -> String {
        let is_unheard = |message: &RoundMessage| {
            message.role == MessageRole::Grant && message.loss_reason(self.formatter.run.trace()).is_some()
        };
        let (tally, is_abandoned) = (
            self.tally_summary(round),
            round.tally().is_some_and(|own| own.result == RoundResult::Abandoned),
        );
        if is_abandoned && self.rounds.messages_of(round).any(is_unheard) {
            said!(self.formatter.lang, "heard {tally}", tally)
        } else {
            tally
        }
    }

    /// Returns whether a reply to a read has an older version than a reply that its round has counted.
    pub(super) fn is_outdated(&self, round: &Round, reply: &RoundMessage) -> bool {
        let version = |own: &RoundMessage| {
            let arg = ["version", "tag"]
                .into_iter()
                .find_map(|name| message_arg(self.formatter.spec, own.contents, name));
            arg.filter(|_| own.contents.code == reply.contents.code).map(|(_, version)| version)
        };
        version(reply).is_some()
            && self.rounds.messages_of(round).any(|own| own.is_counted && version(own) > version(reply))
    }

    /// The tally of a round in a few words, or why it has none.
    pub(crate) fn tally_summary(&self, round: &Round) -> String {
        let lang = self.formatter.lang;
        let Some(tally) = round.tally() else {
            return round.log_index.map(|_| said!(lang, "asynchronous")).unwrap_or_default();
        };
        let (votes, needed, total) = (tally.count.votes, tally.count.needed, tally.count.total);
        let is_late = |(_, answer, _): &&(NodeId, VoterResponse, bool)| *answer == VoterResponse::Late;
        let late = || {
            self.rounds
                .voter_responses(round, self.formatter.run)
                .iter()
                .filter(is_late)
                .map(|(node, ..)| tally.count.weight_of(*node))
                .sum::<u32>()
        };
        let (nil, dropped) = (tally.count.nil_votes, tally.count.dropped_voters);
        match tally.result {
            RoundResult::Won if !dropped.is_empty() => {
                let nodes = self.formatter.format_nodes(dropped);
                said!(lang, "waits for {all}, drops {nodes} ✓", all = total as usize + dropped.len(), nodes)
            }
            _ if nil > 0 && tally.result != RoundResult::Won && (nil >= needed || nil >= votes) => {
                said!(lang, "{nil} of {total} vote nil", nil, total)
            }
            RoundResult::Won if round.has_broadcast_votes() => {
                let won = round.tallies.iter().filter(|own| own.result == RoundResult::Won);
                let nodes: NodeSet = won.map(|own| own.node).collect();
                match round.requesters.minus(nodes).is_empty() {
                    true => said!(lang, "{needed} of {total} each ✓", needed, total),
                    false => said!(lang, "quorum at {nodes} ✓", nodes = self.formatter.format_nodes(nodes)),
                }
            }
            RoundResult::Refused | RoundResult::Abandoned if late() > 0 => {
                said!(
                    lang,
                    "{votes} of {total} ({late} late), needs {needed} ✗",
                    votes = votes + late(),
                    total,
                    late = late(),
                    needed
                )
            }
            RoundResult::Refused | RoundResult::Abandoned if votes == 0 => {
                said!(lang, "0 of {total} ✗", total)
            }
            RoundResult::Won => said!(lang, "{votes} of {total} ✓", votes, total),
            RoundResult::Open => said!(lang, "{votes} of {total}, needs {needed}", votes, total, needed),
            RoundResult::Refused | RoundResult::Abandoned => {
                said!(lang, "{votes} of {total}, needs {needed} ✗", votes, total, needed)
            }
        }
    }

    /// Describes a round in full sentences, for screen readers.
    pub(super) fn describe_round(&self, round: &Round, title: &str) -> String {
        let (words, lang) = (self.formatter, self.formatter.lang);
        let format_nodes = |nodes| words.format_nodes(nodes);
        let (askers, ms) = (
            format_nodes(round.requesters),
            words.run.trace().records()[round.start_record].at().as_ms().round(),
        );
        let mut sentences = vec![said!(lang, "{title}, sent by {askers} at {ms} ms.", title, askers, ms)];
        sentences.extend(round.tally().map(|tally| {
            let (votes, needed, total) = (tally.count.votes, tally.count.needed, tally.count.total);
            let result = match tally.result {
                RoundResult::Won => text!("Won"),
                RoundResult::Refused => text!("Refused"),
                RoundResult::Abandoned => text!("Abandoned"),
                RoundResult::Open => text!("Still open"),
            };
            said!(
                lang,
                "{result} with {votes} of {total} votes ({needed} needed).",
                result,
                votes,
                total,
                needed
            )
        }));
        let nil = round.tally().map(|tally| tally.count.nil_votes).filter(|nil| *nil > 0);
        sentences.extend(nil.map(|nil| said!(lang, "Votes for nil: {nil}.", nil)));
        let (undelivered, answers): (Vec<_>, Vec<_>) = self
            .rounds
            .voter_responses(round, words.run)
            .into_iter()
            .partition(|(_, answer, is_reply)| *answer == VoterResponse::Down && *is_reply);
        for (answer, name) in [
            (VoterResponse::Yes, if round.tally().is_some() { text!("Counted") } else { text!("Received") }),
            (VoterResponse::Late, text!("Too late")),
            (VoterResponse::No, text!("Said no")),
            (VoterResponse::Down, text!("Down")),
            (VoterResponse::Cut, text!("Cut off")),
            (VoterResponse::Lost, text!("Message lost")),
            (VoterResponse::DiskStalled, text!("Disk stalled")),
            (VoterResponse::Waiting, text!("No reply")),
        ] {
            let nodes: NodeSet =
                answers.iter().filter(|(_, own, _)| *own == answer).map(|(node, ..)| *node).collect();
            let asked = self.rounds.messages_of(round).map(|own| own.to).collect();
            let nodes =
                if answer == VoterResponse::Waiting { nodes.and(round.requesters.or(asked)) } else { nodes };
            let (colon, stop) = (lang.marks().colon, lang.marks().stop);
            sentences.extend(
                (!nodes.is_empty())
                    .then(|| format!("{}{colon}{}{stop}", name.get(lang), format_nodes(nodes))),
            );
        }
        if !undelivered.is_empty() {
            let nodes = format_nodes(undelivered.iter().map(|(node, ..)| *node).collect());
            sentences.push(said!(lang, "Replied while the receiver was down: {nodes}.", nodes));
        }
        sentences.join(lang.marks().space)
    }

    fn is_falsified(&self, message: &RoundMessage) -> bool {
        let (trace, spec) = (self.formatter.run.trace(), self.formatter.spec);
        trace
            .message(&trace.records()[message.send_record], spec)
            .is_some_and(|name| trace.is_lie(name, spec))
    }

    pub(crate) fn message_label(&self, message: &RoundMessage) -> String {
        let label = self.formatter.message_label(message.from, &message.contents);
        if self.is_falsified(message) { said!(self.formatter.lang, "lie: {label}", label) } else { label }
    }

    /// Returns a request's label if the request differs from the one in its round's heading.
    pub(super) fn differing_request_label(&self, round: &Round, request: &RoundMessage) -> Option<String> {
        let name = self.formatter.spec.messages.get(usize::from(request.contents.code))?.name;
        let differs = match round.kind {
            Some(kind) => kind.requests.first() != Some(&name),
            None => round.request.is_some_and(|first| {
                self.formatter.message_label(request.from, &first) != self.message_label(request)
            }),
        };
        (differs || self.is_falsified(request)).then(|| self.message_label(request))
    }

    /// Labels a reply with the entry that it acknowledges.
    pub(super) fn ack_label(&self, round: &Round, reply: &RoundMessage) -> String {
        let names = round.kind.and_then(|kind| kind.log_args).map_or(&[][..], |log| log.reply_index_args);
        let index = names.iter().find_map(|name| message_arg(self.formatter.spec, reply.contents, name));
        let entry = index.map(|(_, index)| self.entry_label_at(reply.to, reply.contents.args[0], index));
        entry.map(|entry| said!(self.formatter.lang, "stores {entry}", entry)).unwrap_or_default()
    }

    /// Prefixes a mark's text with the number of nodes that it represents, if there are several.
    pub(super) fn with_node_count(&self, text: String, nodes: NodeSet) -> String {
        match nodes.len() {
            0 | 1 => text,
            count if text.is_empty() => count.to_string(),
            count => format!("{count}{}{text}", self.formatter.lang.marks().colon),
        }
    }

    /// Labels a client's request at the node that represents the client, such as a proposer.
    pub(super) fn client_request_label(&self, op: Op) -> String {
        match op.value().filter(|_| self.formatter.layout.chosen.is_some()) {
            Some(value) => {
                said!(self.formatter.lang, "wants {value}", value = self.formatter.format_value(value))
            }
            None if has_client_nodes(self.formatter.layout) => {
                said!(self.formatter.lang, "wants to {request}", request = self.formatter.request_label(op))
            }
            None => self.formatter.request_label(op),
        }
    }

    /// Formats the short note that the sequence diagram shows when `node` applies a protocol rule. `place` is the
    /// index of the rule's trace record.
    pub(crate) fn rule_note(&self, node: NodeId, rule: Fact, place: usize) -> Option<String> {
        let (spec, trace) = (self.formatter.spec, self.formatter.run.trace());
        let note = spec.rule_note(spec.rules.get(usize::from(rule.code))?.name)?;
        let cause = trace.sending(&trace.event(trace.event_of(place))[0]);
        let message = cause.and_then(|sent| Some((sent.node, sent.sends()?)));
        // Log indices refer to the requester's log.
        let is_request =
            |(_, fact): &(NodeId, Fact)| spec.messages[usize::from(fact.code)].tone == MessageTone::Plain;
        let owner = message.filter(is_request).map_or(node, |(sender, _)| sender);
        let epoch = message.map_or(self.formatter.run.inspect(node).epoch, |(_, fact)| fact.args[0]);
        Some(self.formatter.fill_template(note, &|name| match (
            name.chars().next(),
            rule_arg(spec, rule, name.trim_start_matches(['@', '~', '#'])),
        ) {
            (Some('@'), Some((_, index))) => self.entry_label_at(owner, epoch, index),
            (Some('~'), Some((_, index))) => self.lost_entry_label(
                index,
                place,
                message.and_then(|(sender, _)| self.formatter.past_entry_label(sender, epoch, index)),
            ),
            (Some('#'), Some((_, count))) => self.held_versions_label(rule, place, count),
            (_, fact) => self.format_arg(fact).unwrap_or_default(),
        }))
    }

    /// Describes the versions of a key that a node reports in the event of the record `place`. The trace has only the
    /// ID of the newest version there, so its value is taken from the rule by which any node stored it.
    fn held_versions_label(&self, rule: Fact, place: usize, count: u32) -> String {
        let (spec, trace, lang) = (self.formatter.spec, self.formatter.run.trace(), self.formatter.lang);

        let reply = trace.records()[place..].iter().find_map(|record| record.sends());
        let version = reply.and_then(|reply| message_arg(spec, reply, "version"));
        let mut value = None;
        let filter = RecordFilter::of(&[RecordKind::Because]);
        trace.last(0..place * usize::from(count == 1), &filter, &mut |_, record| {
            let arg = |name| rule_arg(spec, record.rule()?, name);
            value = arg("value")
                .filter(|_| arg("version") == version && arg("key") == rule_arg(spec, rule, "key"));
            value.is_some()
        });
        match (count, self.format_arg(value)) {
            (0, _) => said!(lang, "nothing"),
            (_, Some(value)) => value,
            (_, None) => said!(lang, "{count} versions", count),
        }
    }
}

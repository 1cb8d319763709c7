//! Formats the headings, labels and notes of a sequence diagram.

use crate::model::picture::Body;
use crate::model::{
    Arg, ArgKind, ClientId, Fact, Index, NodeId, NodeSet, Op, RequestId, Tone, listed_with_and, said,
};
use crate::rounds::{Answer, Message, Round, RoundResult, Rounds, message_fact, rule_fact};
use crate::view::names::LISTED_MAX;
use crate::view::scene::wording::{NOTHING, Wording};

pub(crate) struct Texts<'a> {
    words: &'a Wording<'a>,
    all: &'a Rounds,
    /// Whether to show log indices. They are needed if two rounds replicate entries at the same index, because a
    /// value alone then does not identify an entry.
    shows_indices: bool,
}

impl<'a> Texts<'a> {
    pub(crate) fn new(words: &'a Wording<'a>, all: &'a Rounds) -> Self {
        let mut indices: Vec<(u32, u8)> = Vec::new();
        let groups = &words.layout.groups;
        for (index, asker) in all.rounds.iter().filter_map(|round| round.index.zip(round.asker())) {
            indices.push((
                index,
                groups.iter().position(|group| group.nodes.contains(asker)).unwrap_or(0) as u8,
            ));
        }
        indices.sort_by_cached_key(|(index, group)| u64::from(*index) << 8 | u64::from(*group));
        Self { words, all, shows_indices: indices.windows(2).any(|pair| pair[0] == pair[1]) }
    }

    fn arg(&self, fact: Option<(ArgKind, u32)>) -> Option<String> {
        fact.map(|(kind, word)| self.words.arg(Arg::Packed(kind, word)))
    }

    /// Looks up a named argument in a round's request, falling back to the rule that opened the round.
    fn fact(&self, round: &Round, name: &str) -> Option<(ArgKind, u32)> {
        let spec = self.words.spec;
        let asked = round.request.and_then(|request| message_fact(spec, request, name));
        asked.or_else(|| rule_fact(spec, round.opening?, name))
    }

    /// The entry that a round replicates, without its index.
    fn entry(&self, round: &Round) -> Option<String> {
        let (asker, index, run) = (round.asker()?, round.index?, self.words.run);
        let number = |name| Some(rule_fact(self.words.spec, round.opening?, name)?.1);
        let request = number("client").zip(number("seq")).and_then(|(client, seq)| {
            run.history().place(RequestId { client: ClientId(client.checked_sub(1)? as u16), seq })
        });
        // A service built on a log numbers its own requests, independently of the run's clients.
        let has_own_requests = self.words.layout.groups.iter().any(|group| group.body == Body::Client);
        let operation = request.and_then(|place| run.history().operations().get(place as usize));
        let asked = operation.filter(|own| !has_own_requests && !matches!(own.command.op, Op::Pair { .. }));
        let epoch = round.request.map(|request| request.args[0]).or(number("term"));
        let logged = || self.words.held(asker, epoch?, index);
        let asked = asked.map(|own| self.words.entry(asker, Index(index), own.command));
        asked.or_else(|| self.arg(self.fact(round, "value"))).or_else(logged)
    }

    /// Labels the entry that a node loses at `index`. Includes its value only if exactly one other entry has ever
    /// had that index.
    fn lost_entry(&self, index: u32, place: usize, successor: Option<String>) -> String {
        let earlier =
            self.all.rounds.iter().filter(|round| round.index == Some(index) && round.start < place);
        let mut others =
            earlier.map(|round| self.entry(round)).filter(|entry| entry.is_none() || *entry != successor);
        let only = others.next().filter(|_| others.next().is_none() && self.all.records.start == 0);
        self.with_index(only.flatten(), index)
    }

    fn with_index(&self, entry: Option<String>, index: u32) -> String {
        match entry.map(|entry| if entry == NOTHING { said!(self.words.lang, "no-op") } else { entry }) {
            Some(entry) if !self.shows_indices => entry,
            Some(entry) => format!("{entry} #{index}"),
            None => format!("#{index}"),
        }
    }

    /// The entry that a node had at an index in an epoch.
    fn entry_at(&self, node: NodeId, epoch: u32, index: u32) -> String {
        let only =
            || self.all.rounds.iter().find(|round| round.index == Some(index) && round.asker() == Some(node));
        let entry = self
            .words
            .held(node, epoch, index)
            .or_else(|| self.entry(only().filter(|_| !self.shows_indices)?));
        self.with_index(entry, index)
    }

    pub(crate) fn title(&self, round: &Round) -> String {
        let (words, first) = (self.words, round.messages.first().map(|message| &self.all.messages[*message]));
        let Some(kind) = round.kind else {
            let label = first.map(|first| words.message(first.from, &first.fact)).unwrap_or_default();
            let epoch = first
                .filter(|_| words.spec.rounds.is_empty())
                .and_then(|first| words.epoch(first.fact.args[0]));
            let mut letters = label.chars();
            let label: String =
                letters.next().into_iter().map(|first| first.to_ascii_uppercase()).chain(letters).collect();
            return epoch.map_or_else(
                || label.clone(),
                |epoch| format!("{label}{}{epoch}", words.lang.marks().comma),
            );
        };
        words.filled(kind.heading, &|name| match name {
            "entry" => self.with_index(self.entry(round), round.index.unwrap_or(0)),
            "value" if round.is_all_to_all() => self.values(round).join(" / "),
            _ => self.arg(self.fact(round, name)).unwrap_or_else(|| "…".to_owned()),
        })
    }

    /// The value that a vote is for.
    fn value(&self, vote: &Message) -> Option<String> {
        let word = self.words.spec.messages.get(usize::from(vote.fact.code))?;
        let value = word.args.iter().zip(vote.fact.args).find(|((_, kind), _)| *kind == ArgKind::Value);
        let nil = || (word.tone == Tone::No).then(|| said!(self.words.lang, "nil"));
        self.arg(value.map(|((_, kind), word)| (*kind, word))).or_else(nil)
    }

    /// Returns the distinct values that a round's votes support.
    fn values(&self, round: &Round) -> Vec<String> {
        let (mut facts, mut values): (Vec<Fact>, _) = (Vec::new(), Vec::new());
        for vote in round.messages.iter().map(|message| &self.all.messages[*message]) {
            if !facts.contains(&vote.fact) {
                facts.push(vote.fact);
                values.extend(self.value(vote).filter(|value| !values.contains(value)));
            }
        }
        values
    }

    /// Returns a label with a vote's value, unless the round's heading already makes the value clear.
    pub(super) fn vote(&self, round: &Round, vote: &Message) -> Option<String> {
        let is_nil = self.words.spec.messages.get(usize::from(vote.fact.code))?.tone == Tone::No;
        let differs = |message: &usize| self.all.messages[*message].fact != vote.fact;
        self.value(vote)
            .filter(|_| is_nil || round.messages.iter().step_by(round.askers.len().max(2) - 1).any(differs))
    }

    /// The tally of a round in a few words, or why it has none.
    pub(crate) fn summary(&self, round: &Round) -> String {
        let lang = self.words.lang;
        let Some(tally) = round.tally() else {
            return round.index.map(|_| said!(lang, "asynchronous: no votes")).unwrap_or_default();
        };
        let (votes, needed, total) = (tally.count.votes, tally.count.needed, tally.count.total);
        let is_late = |(_, answer, _): &&(NodeId, Answer, bool)| *answer == Answer::Late;
        let late = || {
            self.all
                .answers(round, self.words.run)
                .iter()
                .filter(is_late)
                .map(|(node, ..)| tally.count.weight_of(*node))
                .sum::<u32>()
        };
        match tally.result {
            RoundResult::Won if round.has_broadcast_votes() => {
                said!(lang, "needs {needed} of {total} ✓", needed, total)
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
    pub(super) fn spoken(&self, round: &Round, title: &str) -> String {
        let (words, lang) = (self.words, self.words.lang);
        let few = |nodes: NodeSet| match nodes.len() {
            0..=LISTED_MAX => {
                listed_with_and(&nodes.iter().map(|node| words.names.of(node)).collect::<Vec<_>>(), lang)
            }
            count => said!(lang, "{count} nodes", count),
        };
        let (askers, ms) = (few(round.askers), words.run.trace().records()[round.start].at().as_ms().round());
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
        let (unheard, answers): (Vec<_>, Vec<_>) = self
            .all
            .answers(round, words.run)
            .into_iter()
            .partition(|(_, answer, is_reply)| *answer == Answer::Down && *is_reply);
        for (answer, name) in [
            (Answer::Yes, if round.tally().is_some() { text!("Counted") } else { text!("Received") }),
            (Answer::Late, text!("Too late")),
            (Answer::No, text!("Said no")),
            (Answer::Down, text!("Down")),
            (Answer::Cut, text!("Cut off")),
            (Answer::Lost, text!("Message lost")),
            (Answer::DiskStalled, text!("Disk stalled")),
            (Answer::Waiting, text!("No reply")),
        ] {
            let nodes: NodeSet =
                answers.iter().filter(|(_, own, _)| *own == answer).map(|(node, ..)| *node).collect();
            let (colon, stop) = (lang.marks().colon, lang.marks().stop);
            sentences.extend(
                (!nodes.is_empty()).then(|| format!("{}{colon}{}{stop}", name.get(lang), few(nodes))),
            );
        }
        if !unheard.is_empty() {
            let nodes = few(unheard.iter().map(|(node, ..)| *node).collect());
            sentences.push(said!(lang, "Replied while the receiver was down: {nodes}.", nodes));
        }
        sentences.join(lang.marks().space)
    }

    fn is_lie(&self, message: &Message) -> bool {
        let (trace, spec) = (self.words.run.trace(), self.words.spec);
        trace.message(&trace.records()[message.sent], spec).is_some_and(|name| trace.is_lie(name, spec))
    }

    pub(crate) fn label(&self, message: &Message) -> String {
        let label = self.words.message(message.from, &message.fact);
        if self.is_lie(message) { said!(self.words.lang, "lie: {label}", label) } else { label }
    }

    /// Returns a request's label if the request differs from the one in its round's heading.
    pub(super) fn difference(&self, round: &Round, request: &Message) -> Option<String> {
        let name = self.words.spec.messages.get(usize::from(request.fact.code))?.name;
        let differs = match round.kind {
            Some(kind) => kind.requests.first() != Some(&name),
            None => round
                .request
                .is_some_and(|first| self.words.message(request.from, &first) != self.label(request)),
        };
        (differs || self.is_lie(request)).then(|| self.label(request))
    }

    /// Labels a reply that acknowledges an earlier entry than the one that its round replicates.
    pub(super) fn acknowledged(&self, round: &Round, reply: &Message) -> String {
        let names = round.kind.and_then(|kind| kind.log).map_or(&[][..], |log| log.index);
        let index = names.iter().find_map(|name| message_fact(self.words.spec, reply.fact, name));
        let entry = index.map(|(_, index)| self.entry_at(reply.to, reply.fact.args[0], index));
        entry.map(|entry| said!(self.words.lang, "stores {entry}", entry)).unwrap_or_default()
    }

    /// Prefixes a mark's text with the number of nodes that it represents, if there are several.
    pub(super) fn counted(&self, text: String, nodes: NodeSet) -> String {
        match nodes.len() {
            0 | 1 => text,
            count if text.is_empty() => count.to_string(),
            count => format!("{count}{}{text}", self.words.lang.marks().colon),
        }
    }

    /// Labels a client's request at the node that represents the client, such as a proposer.
    pub(super) fn wish(&self, op: Op) -> String {
        match op.value().filter(|_| self.words.layout.chosen.is_some()) {
            Some(value) => said!(self.words.lang, "wants {value}", value = self.words.value(value)),
            None => self.words.request(op),
        }
    }

    /// Returns whether any protocol rule that fired in `event` defines a short note for the sequence diagram.
    pub(super) fn has_note(&self, event: u32) -> bool {
        let (spec, records) = (self.words.spec, self.words.run.trace().event(event));
        records
            .iter()
            .filter_map(|record| record.rule())
            .any(|rule| spec.note(spec.rules[usize::from(rule.code)].name).is_some())
    }

    /// Formats the short note that the sequence diagram shows when `node` applies a protocol rule. `place` is the
    /// index of the rule's trace record.
    pub(crate) fn note(&self, node: NodeId, rule: Fact, place: usize) -> Option<String> {
        let (spec, trace) = (self.words.spec, self.words.run.trace());
        let note = spec.note(spec.rules.get(usize::from(rule.code))?.name)?;
        let cause = trace.sending(&trace.event(trace.event_of(place))[0]);
        let message = cause.and_then(|sent| Some((sent.node, sent.sends()?)));
        // Log indices refer to the requester's log.
        let is_asked = |(_, fact): &(NodeId, Fact)| spec.messages[usize::from(fact.code)].tone == Tone::Plain;
        let owner = message.filter(is_asked).map_or(node, |(sender, _)| sender);
        let epoch = message.map_or(self.words.run.inspect(node).epoch, |(_, fact)| fact.args[0]);
        Some(self.words.filled(note, &|name| match (
            name.chars().next(),
            rule_fact(spec, rule, name.trim_start_matches(['@', '~'])),
        ) {
            (Some('@'), Some((_, index))) => self.entry_at(owner, epoch, index),
            (Some('~'), Some((_, index))) => self.lost_entry(
                index,
                place,
                message.and_then(|(sender, _)| self.words.held(sender, epoch, index)),
            ),
            (_, fact) => self.arg(fact).unwrap_or_default(),
        }))
    }
}

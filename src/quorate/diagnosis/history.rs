//! Queries about the steps of a run: which step caused which, and what a node had received.

use super::fields::stored_term;
use super::finding::{ms, quoted, short};
use crate::model::{Index, Log, NodeId, NodeSet, Violation};
use crate::scenario::{LocalizedText, words};
use crate::script::QUORUM_PHASE;
use crate::script::replay::{HandlerCall, HandlerInput, SentScriptMessage};
use crate::sim::SimulatedRun;
use serde_json::{Value, json};
use std::cell::Cell;

/// The time in ms after which a node should have acted. It may wait for its next tick or heartbeat.
pub(super) const GRACE_MS: u64 = 120;

/// The largest disk, in bytes, whose term is compared with the displayed one. Parsing long logs would be slow.
const COMPARED_DISK_MAX: usize = 1_000;

/// The most kinds of message that are told apart. Only a script that computes its field names has more.
const KINDS_MAX: usize = 64;

/// The replayed steps of a script's run, with the queries that the checks share.
pub(super) struct HandlerHistory<'a> {
    steps: &'a [HandlerCall],
    pub run: &'a dyn SimulatedRun,
    pub violation: Option<&'a Violation>,
    pub exercise: Option<&'static str>,
    pub source: &'a str,
    /// The steps that start an election: the node moves to a term that it has not learned from a message.
    pub campaigns: Vec<&'a HandlerCall>,
    /// The steps in which a node becomes the leader or decides.
    pub wins: Vec<&'a HandlerCall>,
    /// The steps that raise a commit index.
    pub commits: Vec<&'a HandlerCall>,
    /// One message of each kind that a node sends before it has ever been the leader.
    common: Vec<&'a SentScriptMessage>,
    /// Whether the script may use zero-based log indices. This is assumed if a request contains -1, or if the logs
    /// start with a sentinel entry.
    pub may_count_from_zero: bool,
    /// The [pattern](Self::response_pattern) of a response that grants a request, for scripts whose responses have no Boolean
    /// field.
    granting: Option<Value>,
    /// The number of steps that queries may still visit.
    budget: &'a Cell<u32>,
}

impl SentScriptMessage {
    /// Returns whether the message grants or rejects a request, judging by a Boolean field such as `success`. If
    /// there are several, any of them can reject.
    pub(super) fn is_granted(&self) -> Option<bool> {
        let answers = self.body.as_object()?.iter().filter_map(|(name, value)| {
            let (value, name) = (value.as_bool()?, name.to_ascii_lowercase());
            let has = |parts: &[&str]| parts.iter().any(|part| name.contains(part));
            let is_yes = name == "ok" || name == "vote" || has(&["grant", "succe", "accept", "agree", "yes"]);
            (is_yes || has(&["reject", "refus", "denied"])).then_some(value == is_yes)
        });
        answers.min()
    }

    /// Finds the index at which the message's entries appear in `log`.
    pub(super) fn first_index(&self, log: &Log) -> Option<Index> {
        let entries = Some(self.entries()).filter(|entries| !entries.is_empty())?;
        Index(1)
            .through(log.last_index())
            .find(|first| log.iter_from(*first).take(entries.len()).eq(&entries))
    }

    pub(super) fn has_type_of(&self, other: &Self) -> bool {
        self.body["type"] == other.body["type"]
    }
}

impl HandlerCall {
    pub(super) fn message(&self) -> Option<&SentScriptMessage> {
        if let HandlerInput::Message(message) = &self.input { Some(message) } else { None }
    }

    pub(super) const fn is_start(&self) -> bool {
        matches!(self.input, HandlerInput::Start(_))
    }

    pub(super) fn receives_refusal(&self) -> bool {
        self.message().and_then(SentScriptMessage::is_granted) == Some(false)
    }

    pub(super) fn sent_to(&self, node: NodeId) -> Option<&SentScriptMessage> {
        self.sent_messages.iter().find(|sent| sent.to == node).map(|sent| &**sent)
    }

    pub(super) const fn takes_lead(&self) -> bool {
        self.after.is_leader && (!self.before.is_leader || self.before.term != self.after.term)
    }

    pub(super) fn decides(&self) -> bool {
        self.after.decided.is_some() && self.after.decided != self.before.decided
    }
}

impl<'a> HandlerHistory<'a> {
    pub(crate) fn new(
        steps: &'a [HandlerCall],
        run: &'a dyn SimulatedRun,
        exercise: Option<&'static str>,
        source: &'a str,
        budget: &'a Cell<u32>,
    ) -> Self {
        let is_campaign = |step: &&HandlerCall| {
            let heard = step.message().map_or(0, |it| steps[it.step].after.term);
            // The node that completes a pre-vote may already be in the new term.
            let asks_all = || {
                !step.before.is_leader
                    && NodeId::all(run.rule().nodes()).all(|it| it == step.node || step.sent_to(it).is_some())
            };
            !step.is_lost_in_crash
                && step.after.term > step.before.term
                && (step.after.term > heard || asks_all())
        };
        let all = || steps.iter().filter(|step| !step.is_start());
        let history = Self {
            steps,
            budget,
            granting: None,
            common: Vec::new(),
            may_count_from_zero: steps.first().is_some_and(|step| step.after.log.last_index().0 > 0)
                || steps.iter().flat_map(|step| &step.sent_messages).any(|sent| {
                    sent.is_granted().is_none() && sent.fields().iter().any(|field| field.value == -1)
                }),
            run,
            violation: run.violations().first(),
            exercise,
            source,
            campaigns: all().filter(is_campaign).collect(),
            commits: steps
                .iter()
                .filter(|it| !it.is_lost_in_crash && it.after.commit > it.before.commit)
                .collect(),
            wins: all().filter(|step| step.takes_lead() || step.decides()).collect(),
        };
        let mut common: Vec<&SentScriptMessage> = Vec::new();
        for sent in steps.iter().filter(|it| !history.has_led(it)).flat_map(|it| &it.sent_messages) {
            if common.len() < KINDS_MAX && !common.iter().any(|it| it.has_kind_of(sent)) {
                common.push(sent);
            }
        }
        Self { granting: history.infer_grant_pattern(), common, ..history }
    }

    /// Whether a step's node is the leader or has been one.
    pub(crate) fn has_led(&self, step: &HandlerCall) -> bool {
        self.wins.iter().any(|it| it.node == step.node && it.index <= step.index)
    }

    /// Whether a message claims leadership. It does not if nodes that have never led also send its kind.
    pub(crate) fn is_leader_only(&self, sent: &SentScriptMessage) -> bool {
        self.common.len() < KINDS_MAX && !self.common.iter().any(|it| it.has_kind_of(sent))
    }

    pub(crate) fn is_raft(&self) -> bool {
        self.exercise.is_some_and(super::is_raft_exercise)
    }

    /// Whether a step hides what the node does about its input. This is so if a script queues its messages until a
    /// timer fires, shows its state only now and then, or shows entries without terms.
    pub(crate) fn has_hidden_step(&self) -> bool {
        let is_hidden = |step: &HandlerCall| {
            let HandlerCall { before, after, .. } = step;
            let is_new = step.is_start() || before.disk != after.disk;
            let stored = (is_new && after.disk.len() <= COMPARED_DISK_MAX).then(|| stored_term(&after.disk));
            stored.flatten() > Some(after.term.into())
                || before.has_role && !after.has_role
                || after.log.last_index().0 > 1 && after.log.last_term().0 == 0
                || matches!(step.input, HandlerInput::Timer { .. })
                    && step.sent_messages.iter().any(|it| it.is_granted().is_some())
        };
        self.steps.iter().any(is_hidden)
    }

    /// Whether the run shows how nodes react to a newer term, and hides no step.
    pub(crate) fn is_observable(&self) -> bool {
        let reacts = |it: &HandlerCall| {
            it.message().is_some() && it.after.term > it.before.term && !it.sent_messages.is_empty()
        };
        self.steps.iter().any(reacts) && !self.has_hidden_step()
    }

    /// Returns whether work budget remains. Once it runs out, queries are incomplete and their results must be
    /// discarded.
    pub(crate) const fn has_budget(&self) -> bool {
        self.budget.get() > 0
    }

    /// Iterates over steps, and charges each one to the work budget.
    fn visit(&self, steps: &'a [HandlerCall]) -> impl DoubleEndedIterator<Item = &'a HandlerCall> + use<'a> {
        let (budget, steps) = (self.budget, if self.has_budget() { steps } else { &[] });
        steps.iter().inspect(move |_| budget.set(budget.get().saturating_sub(1)))
    }

    pub(crate) fn all(&self) -> impl DoubleEndedIterator<Item = &'a HandlerCall> + use<'a> {
        self.visit(self.steps).filter(|step| !step.is_lost_in_crash)
    }

    /// The steps of all nodes before this one, the latest first.
    pub(crate) fn before(&self, step: &HandlerCall) -> impl Iterator<Item = &'a HandlerCall> + use<'a> {
        self.visit(&self.steps[..step.index]).rev().filter(|step| !step.is_lost_in_crash)
    }

    /// The earlier steps of the same node, the latest first.
    pub(crate) fn node_steps_before(
        &self,
        step: &'a HandlerCall,
    ) -> impl Iterator<Item = &'a HandlerCall> + use<'a> {
        self.before(step).filter(move |it| it.node == step.node)
    }

    /// This step and the later steps of the same node.
    pub(crate) fn node_steps_from(
        &self,
        step: &'a HandlerCall,
    ) -> impl DoubleEndedIterator<Item = &'a HandlerCall> + use<'a> {
        self.visit(&self.steps[step.index..]).filter(move |it| it.node == step.node)
    }

    /// The steps of a node from `first` to `last`, inclusive.
    pub(crate) fn between(
        &self,
        first: &'a HandlerCall,
        last: &'a HandlerCall,
    ) -> impl Iterator<Item = &'a HandlerCall> + use<'a> {
        self.node_steps_from(first).take_while(move |it| it.index <= last.index)
    }

    /// The last step of a node that is up at the end of the run.
    pub(crate) fn last(&self, node: NodeId) -> Option<&'a HandlerCall> {
        self.run.inspect_last(node).and_then(|_| self.all().rfind(|step| step.node == node))
    }

    /// Whether the node stays up, and the run continues, long enough to act on a step.
    pub(crate) fn has_time_to_act(&self, step: &'a HandlerCall) -> bool {
        let mut incarnation = self.node_steps_from(step).skip(1);
        match incarnation.find(|it| it.is_start() || ms(it) >= ms(step) + GRACE_MS) {
            Some(later) => !later.is_start(),
            None => self.last(step.node).is_some() && self.run.end().0 / 1_000 >= ms(step) + GRACE_MS,
        }
    }

    /// The step that sent the message which this step receives.
    pub(crate) fn sender(&self, step: &HandlerCall) -> Option<&'a HandlerCall> {
        step.message().map(|message| &self.steps[message.step])
    }

    /// Returns the step that sent the received message, if the sender is another node and was a leader.
    pub(crate) fn sending_leader(&self, step: &HandlerCall) -> Option<&'a HandlerCall> {
        self.sender(step).filter(|sender| sender.after.is_leader && sender.node != step.node)
    }

    /// Like [`Self::sending_leader`], but ignores a leader's responses, such as a rejected vote request, and the
    /// requests for votes of a node that is a quorum by itself.
    pub(crate) fn heartbeat(&self, step: &HandlerCall) -> Option<&'a HandlerCall> {
        self.sending_leader(step)
            .filter(|leader| leader.takes_lead() || self.original_request(step).is_none())
            .filter(|leader| leader.before.term == leader.after.term)
    }

    /// Like [`Self::sending_leader`], but only for a message that plays the part of AppendEntries: it names a preceding
    /// entry, or is all that the leader sends to this node when it is elected or its timer fires. Others may have
    /// another purpose, such as confirming a read.
    pub(crate) fn append_sender(&self, step: &HandlerCall) -> Option<&'a HandlerCall> {
        let (leader, message) = (self.sending_leader(step)?, step.message()?);
        let is_periodic = (matches!(leader.input, HandlerInput::Timer { .. }) || leader.takes_lead())
            && leader.before.term == leader.after.term
            && leader.sent_messages.iter().filter(|it| it.to == step.node).count() == 1;
        let is_append = (is_periodic || message.previous_index().is_some()) && message.is_granted().is_none();
        (is_append && self.is_leader_only(message) && message.contains_numbers(&[leader.after.term]))
            .then_some(leader)
    }

    /// Returns the message that a step sends back to the node whose message it is handling.
    pub(crate) fn response(&self, step: &'a HandlerCall) -> Option<&'a SentScriptMessage> {
        step.sent_to(self.sender(step)?.node)
    }

    /// For a step that receives a response, returns the original request and the step that sent it.
    pub(crate) fn original_request(
        &self,
        step: &HandlerCall,
    ) -> Option<(&'a SentScriptMessage, &'a HandlerCall)> {
        let peer = self.sender(step)?;
        peer.message().zip(self.sender(peer).filter(|own| own.node == step.node))
    }

    /// A step's response, with placeholders for the two nodes' names and for fields that repeat the request.
    /// Returns `None` if a field is false or null, which may be a refusal.
    fn response_pattern(&self, step: &'a HandlerCall) -> Option<Value> {
        let (request, response) = (step.message()?.body.as_object()?, self.response(step)?);
        let names = [step.node, response.to].map(|node| node.to_string());
        let fields = response.body.as_object()?.iter().map(|(name, value)| {
            let node = names.iter().position(|node| value == node).map(|place| json!([place]));
            let repeated =
                request.iter().find(|(field, it)| *it == value && (*field == name || it.is_string()));
            let form = node.or(repeated.map(|(field, _)| json!([field]))).unwrap_or_else(|| value.clone());
            (!matches!(value, Value::Null | Value::Bool(false))).then(|| (name.clone(), form))
        });
        fields.collect::<Option<_>>().map(Value::Object)
    }

    /// Infers what a granted vote looks like from the response that completed the first quorum. A faulty script may
    /// count rejections, so the pattern must also match the first voter that had no reason to reject.
    fn infer_grant_pattern(&self) -> Option<Value> {
        let voter = self.sender(self.wins.first()?)?;
        let request = voter.message()?;
        let first = self.all().find(|step| {
            step.message().is_some_and(|it| it.has_type_of(request))
                && self
                    .node_steps_before(step)
                    .flat_map(|it| &it.sent_messages)
                    .all(|it| !it.has_type_of(request))
        })?;
        self.response_pattern(voter).filter(|form| self.response_pattern(first).as_ref() == Some(form))
    }

    /// Returns a step's response if it is known to grant the request.
    pub(crate) fn grant(&self, step: &'a HandlerCall) -> Option<&'a SentScriptMessage> {
        let is_granting = || self.granting.is_some() && self.response_pattern(step) == self.granting;
        self.response(step).filter(|sent| sent.is_granted().unwrap_or_else(is_granting))
    }

    /// Whether a step says no to a request, or the node does not respond even on a later tick.
    pub(crate) fn refuses(&self, step: &'a HandlerCall) -> bool {
        if let Some(response) = self.response(step) {
            return response.is_granted() == Some(false);
        }
        let Some((request, sender)) = step.message().zip(self.sender(step)) else { return false };
        let soon = self.node_steps_from(step).take_while(|it| ms(it) <= ms(step) + GRACE_MS);
        self.has_time_to_act(step)
            && soon.flat_map(|it| &it.sent_messages).all(|it| it.to != sender.node || it.has_type_of(request))
    }

    /// The latest election that a step's node has started in its current term.
    pub(crate) fn campaign(&self, step: &HandlerCall) -> Option<&'a HandlerCall> {
        let mut own = self.campaigns.iter().copied().filter(|it| it.node == step.node);
        own.rfind(|it| it.after.term == step.after.term && it.index <= step.index)
    }

    /// If the step receives a request for a vote, the step that started the election.
    pub(crate) fn candidate(&self, step: &HandlerCall) -> Option<&'a HandlerCall> {
        let campaign = self.campaign(self.sender(step).filter(|sender| !sender.after.is_leader)?)?;
        (campaign.sent_to(step.node)?.text == step.message()?.text).then_some(campaign)
    }

    /// Returns the node itself and the peers that it heard from between two steps. `counts` filters the messages,
    /// given the receiving and the sending step.
    pub(crate) fn peers_heard_from(
        &self,
        first: &'a HandlerCall,
        last: &'a HandlerCall,
        counts: impl Fn(&'a HandlerCall, &'a HandlerCall) -> bool,
    ) -> NodeSet {
        let senders =
            self.between(first, last).filter_map(|it| self.sender(it).filter(|sender| counts(it, sender)));
        senders.map(|sender| sender.node).chain([last.node]).collect()
    }

    /// Returns whether a source line sends several types of message. Such a line is in a shared helper, so it should
    /// not be blamed.
    pub(crate) fn is_send_helper(&self, line: u32) -> bool {
        let mut sent =
            self.steps.iter().flat_map(|step| &step.sent_messages).filter(|sent| sent.line == line);
        sent.next().is_some_and(|first| sent.any(|it| !it.has_type_of(first)))
    }

    pub(crate) fn is_quorum(&self, nodes: NodeSet) -> bool {
        self.run.rule().is_quorum(QUORUM_PHASE, nodes)
    }

    pub(crate) fn weight(&self, node: NodeId) -> u32 {
        self.run.rule().weight(NodeSet::only(node)).0
    }

    /// Formats nodes with their total weight, as in “S1, S2 (weight 2 of 5)”.
    pub(crate) fn describe_voters(&self, nodes: NodeSet) -> LocalizedText {
        let (rule, names) = (self.run.rule(), Vec::from_iter(nodes.iter().map(|node| node.to_string())));
        let names = LocalizedText::each(|lang| names.join(lang.marks().list));
        words!(
            "{names} (weight {weight} of {total})",
            names,
            weight = rule.weight(nodes).0,
            total = rule.total().0
        )
    }

    /// Describes the timer or message that a step handles.
    pub(crate) fn describe_input(&self, step: &'a HandlerCall) -> Option<LocalizedText> {
        let node = step.node;
        if let HandlerInput::Timer { name, .. } = &step.input {
            return Some(words!("{node} is handling its “{name}” timer.", node, name = short(name)));
        }
        let (message, sender) = (quoted(step.message()?), self.sender(step)?);
        Some(words!(
            "{node} is handling {message}, which {peer} sent at {ms} ms.",
            node,
            message,
            peer = sender.node,
            ms = ms(sender)
        ))
    }

    /// Describes a step's response, or says that there is none.
    pub(crate) fn describe_response(&self, step: &'a HandlerCall) -> LocalizedText {
        match self.response(step) {
            Some(sent) => words!("It responds with {message}.", message = quoted(sent)),
            None => words!("It does not respond."),
        }
    }

    /// Describes the last response between two steps that must not count towards a quorum: a response to a request
    /// from before `first`, a rejection or a duplicate.
    pub(crate) fn describe_invalid_response(
        &self,
        first: &'a HandlerCall,
        last: &'a HandlerCall,
    ) -> Option<LocalizedText> {
        let mut seen = NodeSet::EMPTY;
        let describe = |step: &'a HandlerCall| {
            let ((question, asked), peer) = (self.original_request(step)?, self.sender(step)?.node);
            let message = quoted(step.message()?);
            if asked.index < first.index {
                Some(words!(
                    "It has received {message} from {peer}, but that responds to the earlier message \
                     {question}, sent at {ms} ms.",
                    message,
                    peer,
                    question = quoted(question),
                    ms = ms(asked)
                ))
            } else if step.receives_refusal() {
                Some(words!("It has received a refusal from {peer}: {message}.", peer, message))
            } else {
                (!seen.insert(peer) && !step.before.is_leader)
                    .then(|| words!("It has received {peer}’s vote more than once.", peer))
            }
        };
        self.between(first, last).filter_map(describe).last()
    }

    /// Describes the first restart between two steps of a node, if there is one.
    pub(crate) fn describe_restart(
        &self,
        first: &'a HandlerCall,
        last: &'a HandlerCall,
    ) -> Option<LocalizedText> {
        let start = self.between(first, last).find(|step| step.is_start())?;
        Some(words!(
            "It restarted in between, at {ms} ms, after which `node.disk` was {disk}.",
            ms = ms(start),
            disk = short(&start.after.disk)
        ))
    }
}

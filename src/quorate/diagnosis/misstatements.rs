//! Decides whether a node that appears to break a rule has only acted on a false message.
//!
//! The other checks compare the states of two nodes, but a node knows only what it is told. Each function here compares a
//! message with its sender's state, and returns `None` if the message does not excuse its receiver.

use super::fields::{Field, FieldRole};
use super::finding::{FaultyStep, entry, log_end, ms, quoted, short};
use super::history::HandlerHistory;
use crate::model::{Index, Log, Text};
use crate::scenario::{LocalizedText, words};
use crate::script::replay::{HandlerCall, SentScriptMessage};

const ACKNOWLEDGEMENT: Text = text!(
    "A follower must acknowledge exactly the part of its log that the leader’s message proves to match."
);

/// A message that may have misled its receiver.
pub(super) struct SuspectMessage<'a> {
    /// The step that receives the message.
    receipt: &'a HandlerCall,
    /// A description of the incorrect content and the rule that it breaks. `None` if either the sender or the
    /// receiver could be at fault.
    falsehood: Option<(LocalizedText, Text)>,
    /// The name of the incorrect field, if it can be identified.
    field: Option<String>,
}

impl<'a> SuspectMessage<'a> {
    const fn unclear(receipt: &'a HandlerCall) -> Self {
        Self { receipt, falsehood: None, field: None }
    }

    /// Blames a message field that contradicts the sender's actual state, which `truth` describes.
    fn new(
        history: &HandlerHistory<'a>,
        receipt: &'a HandlerCall,
        field: &Field,
        truth: &LocalizedText,
        rule: Text,
    ) -> Self {
        let fact = history.sender(receipt).map(|sender| {
            words!(
                "{node} sends “{name}: {value}” to {peer}, although {truth}.",
                node = sender.node,
                name = short(&field.name),
                value = field.value.to_string(),
                peer = receipt.node,
                truth = *truth
            )
        });
        Self { receipt, falsehood: fact.map(|fact| (fact, rule)), field: Some(field.name.clone()) }
    }

    fn unclear_if(self, is_unclear: bool) -> Self {
        if is_unclear { Self::unclear(self.receipt) } else { self }
    }

    /// Tests `misleads` on each log index that the field could denote. Returns `None` if none is misleading, and
    /// marks the suspicion as uncertain if only some are.
    fn if_index_misleads(
        self,
        history: &HandlerHistory<'a>,
        field: &Field,
        misleads: impl Fn(i64) -> bool,
    ) -> Option<Self> {
        let results = Vec::from_iter(possible_indices(history, field).map(misleads));
        results.contains(&true).then(|| self.unclear_if(results.contains(&false)))
    }

    pub(crate) const fn is_certain(&self) -> bool {
        self.falsehood.is_some()
    }
}

impl<'a> FaultyStep<'a> {
    /// Shifts the blame to the sender if the node acted on an incorrect message. If either side could be at fault,
    /// quotes the message and blames no source line.
    pub(crate) fn unless_misled(
        self,
        history: &HandlerHistory<'a>,
        suspect: Option<SuspectMessage<'a>>,
    ) -> Self {
        let Some(SuspectMessage { receipt, falsehood, field }) = suspect else { return self };
        let Some((sent, sender)) = receipt.message().zip(history.sender(receipt)) else { return self };
        let Some((fact, rule)) = falsehood else {
            let (peer, message) = (sender.node, quoted(sent));
            let doubt = match self.details.iter().any(|detail| detail.en.contains(&message)) {
                true => words!("The mistake may also be in {peer}’s message.", peer),
                false => words!("The mistake may also be in {peer}’s message {message}.", peer, message),
            };
            return Self { line: None, probe: None, has_suspect_message: true, ..self.detail(doubt) };
        };
        Self {
            has_suspect_message: true,
            field: field.map(|name| (sent, name)),
            ..Self::new(sender, fact, rule)
        }
        .detail(words!("The message is {message}.", message = quoted(sent)))
        .detail(words!("Then, at {ms} ms, {fact}", ms = ms(self.step), fact = self.fact))
        .line(sent.line)
    }
}

/// Returns the one-based log indices that a field could denote. A script may count from 0, or send the next index
/// instead of the last.
fn possible_indices(history: &HandlerHistory<'_>, field: &Field) -> impl Iterator<Item = i64> + use<> {
    let is_exact = field.mentions(&["last", "prev", "after", "match", "commit", "position"]);
    let (later, earlier) = (field.value.saturating_add(1), field.value.saturating_sub(1));
    [Some(field.value), history.may_count_from_zero.then_some(later), (!is_exact).then_some(earlier)]
        .into_iter()
        .flatten()
}

fn describe_entry_at(step: &HandlerCall, index: Index) -> LocalizedText {
    match step.after.log.get(index) {
        Some(_) => words!("its log has {entry}", entry = entry(&step.after.log, index)),
        None => words!("its log has no entry {index}", index),
    }
}

/// Whether the script reads one of these fields, and the message lacks it. Either side may have the wrong name.
fn lacks_read_field(history: &HandlerHistory<'_>, message: &SentScriptMessage, names: &[&str]) -> bool {
    names.iter().any(|name| message.body[name].is_null() && history.source.contains(&format!(".{name}")))
}

/// Detects a message that misstates its sender's term or weight.
pub(super) fn wrong_term_or_weight<'a>(
    history: &HandlerHistory<'a>,
    step: &'a HandlerCall,
) -> Option<SuspectMessage<'a>> {
    let (message, sender) = (step.message()?, history.sender(step)?);
    let (term, weight) = (sender.after.term, history.weight(sender.node));
    if let Some(field) = message.field(FieldRole::Weight).filter(|it| it.value != i64::from(weight))
        && message.is_granted() == Some(true)
    {
        let rule = text!("A vote must count with the voter’s own weight.");
        return Some(SuspectMessage::new(
            history,
            step,
            &field,
            &words!("its weight is {weight}", weight),
            rule,
        ));
    }
    let is_request = history.candidate(step).or_else(|| history.heartbeat(step)).is_some();
    let Some(field) = message.field(FieldRole::Term) else {
        return (is_request && term > 0 && !message.contains_numbers(&[term]))
            .then(|| SuspectMessage::unclear(step));
    };
    // A response may repeat the term of its request.
    let is_own = is_request
        || message.is_granted().is_some()
            && history
                .original_request(step)
                .is_some_and(|(it, _)| it.fields().iter().all(|it| it.value != field.value));
    (is_own && term > 0 && field.value != i64::from(term)).then(|| {
        let rule = text!("A message must carry its sender’s current term.");
        SuspectMessage::new(history, step, &field, &words!("it shows term {term}", term), rule)
    })
}

/// Detects a vote request that misstates the candidate's log in a way that justifies the voter's response.
pub(super) fn wrong_last_entry<'a>(
    history: &HandlerHistory<'a>,
    step: &'a HandlerCall,
    is_granted: bool,
) -> Option<SuspectMessage<'a>> {
    let (message, candidate) = (step.message()?, history.candidate(step).filter(|it| it.after.has_log)?);
    let (real, own) = (candidate.after.log.last(), step.before.log.last());
    let Some((term, index)) = message.field(FieldRole::EntryTerm).zip(message.field(FieldRole::Index)) else {
        let is_true = message.contains_numbers(&[candidate.after.term, real.term.0, real.index.0]);
        return (!is_true).then(|| SuspectMessage::unclear(step));
    };
    if lacks_read_field(history, message, &["lastLogTerm", "lastLogIndex", "lastTerm"]) {
        return Some(SuspectMessage::unclear(step));
    }
    let stated = term.value.max(0);
    let is_term_true = stated == i64::from(real.term.0);
    if is_term_true && index.value == i64::from(real.index.0) && !history.may_count_from_zero {
        return None;
    }
    let rule = text!("A request for a vote must give the index and the term of the candidate’s last entry.");
    SuspectMessage::new(history, step, if is_term_true { &index } else { &term }, &log_end(candidate), rule)
        .if_index_misleads(history, &index, |index| {
            ((stated, index) >= (own.term.0.into(), own.index.0.into())) == is_granted
        })
}

/// Detects a vote request whose `candidateId` names another node, or is missing although the script reads it.
pub(super) fn wrong_candidate_id<'a>(
    history: &HandlerHistory<'a>,
    step: &'a HandlerCall,
) -> Option<SuspectMessage<'a>> {
    let (message, candidate) = (step.message()?, history.candidate(step)?.node.to_string());
    let is_false = |name: &&str| match message.body[name].as_str() {
        Some(stated) => stated != candidate,
        None => lacks_read_field(history, message, &[name]),
    };
    ["candidateId", "candidate_id"].iter().any(is_false).then(|| SuspectMessage::unclear(step))
}

/// Detects an append request whose entries or preceding entry do not match the leader's log.
pub(super) fn inconsistent_append<'a>(
    history: &HandlerHistory<'a>,
    step: &'a HandlerCall,
) -> Option<SuspectMessage<'a>> {
    let (message, leader) = (step.message()?, history.sending_leader(step).filter(|it| it.after.has_log)?);
    let (log, entries) = (&*leader.after.log, message.entries());
    let start = message.first_index(log).map(Index::before);
    let is_stated = |index: Index| message.contains_numbers(&[index.0, log.term(index).map_or(0, |it| it.0)]);
    let Some((previous, term)) = message.field(FieldRole::Previous).zip(message.field(FieldRole::EntryTerm))
    else {
        return (!entries.is_empty() && !start.is_some_and(is_stated)).then(|| SuspectMessage::unclear(step));
    };
    if lacks_read_field(history, message, &["prevLogTerm", "prevLogIndex", "prevTerm"]) {
        return Some(SuspectMessage::unclear(step));
    }
    let rule = text!(
        "A leader must send its entries unchanged, with the index and the term of the entry just before them."
    );
    // A script may show its entries in another form than it sends them.
    let precedes = |index: &Index| {
        let mut pairs = entries.iter().zip(1..).map(|(sent, offset)| (sent, log.get(*index + offset)));
        pairs.all(|(sent, own)| match start {
            Some(_) => own == Some(sent),
            None => sent.term.0 == 0 || own.is_some_and(|own| own.term == sent.term),
        })
    };
    let indices =
        possible_indices(history, &previous).filter_map(|index| u32::try_from(index).ok().map(Index));
    let indices = Vec::from_iter(indices.filter(|index| *index <= log.last_index()).filter(precedes));
    let Some(&index) = indices.first() else {
        let truth = match start {
            Some(start) => words!("the entries in that message follow index {start} in its log", start),
            None if entries.is_empty() => log_end(leader),
            None => words!("the entries in that message differ from those after that index in its log"),
        };
        return Some(SuspectMessage {
            field: None,
            ..SuspectMessage::new(history, step, &previous, &truth, rule)
        });
    };
    // There is no entry at index 0, so any term that the follower accepts will do.
    let is_true = |index: &Index| {
        log.term(*index).is_some_and(|it| i64::from(it.0) == term.value.max(0))
            || index.0 == 0 && step.before.log != step.after.log
    };
    (!indices.iter().any(is_true))
        .then(|| SuspectMessage::new(history, step, &term, &describe_entry_at(leader, index), rule))
}

/// Detects a leader's message whose commit index satisfies `misleads`, and so explains the follower's behaviour.
pub(super) fn wrong_commit_index<'a>(
    history: &HandlerHistory<'a>,
    step: &'a HandlerCall,
    misleads: impl Fn(i64) -> bool,
) -> Option<SuspectMessage<'a>> {
    let (message, leader) = (step.message()?, history.sending_leader(step)?);
    let commit = leader.after.commit;
    let Some(field) = message.field(FieldRole::Commit) else {
        return (!message.contains_numbers(&[leader.after.term, commit.0]))
            .then(|| SuspectMessage::unclear(step));
    };
    if lacks_read_field(history, message, &["leaderCommit"]) {
        return Some(SuspectMessage::unclear(step));
    }
    let truth = words!("its commit index is {commit}", commit);
    SuspectMessage::new(history, step, &field, &truth, text!("A leader must send its own commit index."))
        .if_index_misleads(history, &field, misleads)
}

/// Returns whether a step receives a response that appears, to the receiver, to belong to its current term.
fn seems_current(history: &HandlerHistory<'_>, step: &HandlerCall) -> bool {
    history.original_request(step).is_some_and(|(_, asked)| {
        let stated = step.message().and_then(|it| it.field(FieldRole::Term));
        asked.after.is_leader
            && stated.map_or(asked.after.term.into(), |it| it.value) == i64::from(step.after.term)
    })
}

/// Detects an acknowledgement that covers the entry at `index`, although the follower does not store it.
pub(super) fn overstated_match_index<'a>(
    history: &HandlerHistory<'a>,
    step: &'a HandlerCall,
    log: &Log,
    index: Index,
) -> Option<SuspectMessage<'a>> {
    let (message, peer, (question, _)) =
        (step.message()?, history.sender(step)?, history.original_request(step)?);
    if step.receives_refusal() || !seems_current(history, step) {
        return None;
    }
    let lacks = peer.after.log.get(index) != log.get(index);
    if !lacks && peer.after.term == step.after.term {
        return None;
    }
    let covers = |stated: i64| stated >= i64::from(index.0);
    let Some(field) = message.field(FieldRole::Index).filter(|_| lacks) else {
        let sent = question
            .field(FieldRole::Previous)
            .map(|it| it.value.saturating_add(question.entries().len() as i64));
        let may_cover = sent.is_none_or(covers)
            || message.fields().iter().any(|it| !it.mentions(&["term"]) && covers(it.value));
        return may_cover.then(|| SuspectMessage::unclear(step));
    };
    let truth = words!("it does not have the leader’s {entry}", entry = entry(log, index));
    // The end of the follower's log is a true statement, which the leader may have misread.
    let is_end = field.mentions(&["last", "len"]) && field.value == i64::from(peer.after.log.last_index().0);
    let suspect = SuspectMessage::new(history, step, &field, &truth, ACKNOWLEDGEMENT)
        .unclear_if(is_end || message.is_granted().is_none())
        .if_index_misleads(history, &field, covers)?;
    inconsistent_append(history, peer).filter(SuspectMessage::is_certain).or(Some(suspect))
}

/// Detects an acknowledgement that omits an entry which the follower has just stored.
pub(super) fn understated_match_index<'a>(
    history: &HandlerHistory<'a>,
    step: &'a HandlerCall,
    index: Index,
) -> Option<SuspectMessage<'a>> {
    let field = step.message()?.field(FieldRole::Index).filter(|it| it.mentions(&["match", "position"]))?;
    let peer = history.sender(step).filter(|it| it.before.log.get(index) != it.after.log.get(index))?;
    SuspectMessage::new(history, step, &field, &describe_entry_at(peer, index), ACKNOWLEDGEMENT)
        .if_index_misleads(history, &field, |stated| stated < i64::from(index.0))
}

/// Detects a response that the leader could mistake for a confirmation of its current term or read round.
pub(super) fn misleading_confirmation<'a>(
    history: &HandlerHistory<'a>,
    step: &'a HandlerCall,
) -> Option<SuspectMessage<'a>> {
    let (message, peer, (question, asked)) =
        (step.message()?, history.sender(step)?, history.original_request(step)?);
    if !seems_current(history, step) {
        return None;
    }
    let round = |sent: &SentScriptMessage| sent.field(FieldRole::Round).map(|it| it.value);
    let is_of_old_term = asked.after.term < step.after.term && round(message) > Some(0);
    (peer.after.term != step.after.term || is_of_old_term || round(message) > round(question))
        .then(|| SuspectMessage::unclear(step))
}

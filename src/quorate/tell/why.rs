//! Explains an element of the diagram in terms of the protocol rules and the quorum that caused it.
//!
//! A single event usually suffices. If a node only learned an outcome from another node, the event that first
//! produced the outcome is explained as well.

use super::completed_quorum::completed_quorum;
use super::role_rank;
use crate::model::{Index, Lang, NodeId, NodeSet, NoticeLevel, Spec, Time, said};
use crate::sim::{
    Frame, Health, MessageName, NodeFrame, Record, RecordDetail, RecordFilter, RecordKind, SimulatedRun,
    Trace,
};
use crate::view::{QuorumTally, names};

/// An element of the diagram for which the user can request an explanation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ExplanationTopic {
    /// The current role of a node.
    Node(NodeId),
    /// The sending of a message.
    Message(MessageName),
    /// The decision of a slot in a node's log.
    Slot(NodeId, u32),
}

/// An explanation of a node's role, a message or a decided slot, derived from the events of the run.
#[derive(Clone, Debug, PartialEq)]
pub struct TopicExplanation {
    topic: ExplanationTopic,
    reasons: Vec<RecordCause>,
}

/// The rules and the quorum that caused one trace record.
#[derive(Clone, Debug, PartialEq)]
struct RecordCause {
    /// The record being explained.
    record: Record,
    /// The trace records of the protocol rules that led to the explained record, starting with the most direct cause.
    rules: Vec<Record>,
    /// The quorum that led to the record, with all its votes.
    quorum: Option<QuorumTally>,
}

impl RecordCause {
    /// Finds the cause of the record at a trace index. The record's node must be in `group`.
    fn from_record(run: &dyn SimulatedRun, group: NodeSet, place: usize) -> Option<Self> {
        let (trace, spec) = (run.trace(), run.spec());
        let record = trace.records()[place];
        let is_first = record.kind == RecordKind::Role && record.at() == Time(0);
        if record.kind == RecordKind::Crash || is_first || is_idle_epoch_change(trace, spec, place) {
            return None;
        }
        let mut reason = Self { record, rules: Vec::new(), quorum: None };
        for place in std::iter::once(place).chain(origin_record(trace, spec, group, place)) {
            reason.rules.extend(causing_rule(trace, spec, place));
            if record.kind != RecordKind::Send {
                reason.quorum = completed_quorum(run, trace.event_of(place));
            }
            if reason.quorum.is_some() {
                break;
            }
        }
        (!reason.rules.is_empty()).then_some(reason)
    }
}

impl TopicExplanation {
    /// Explains a topic at the run's current position, or returns `None` if no rule explains it. For a node, this
    /// also explains its last notable action since it took its current role.
    #[must_use]
    pub(crate) fn of(run: &mut dyn SimulatedRun, topic: ExplanationTopic) -> Option<Self> {
        let (at, event) = run.moment();
        let (trace, spec) = (run.trace(), run.spec());
        let until = trace.after(at);
        let past = 0..until.min(trace.records_until(event));
        let last = |node, kinds: &[RecordKind]| trace.last_before(past.end, node, kinds);
        // In a single-decree protocol a decision is final, whatever the node does later.
        let has_decided = |node: NodeId| run.inspect(node).decided.is_some();
        let place = match topic {
            ExplanationTopic::Node(node) if has_decided(node) => last(node, &[RecordKind::Decide]),
            ExplanationTopic::Node(node) => last(node, &[RecordKind::Role, RecordKind::Crash]),
            ExplanationTopic::Message(name) => trace.last(
                past.clone(),
                &RecordFilter::of(&[RecordKind::Send]).at(name.from),
                &mut |_, record| record.peer == name.to && trace.message(record, spec) == Some(name),
            ),
            // A slot without a record of its own was decided together with a later one.
            ExplanationTopic::Slot(node, slot) => {
                let decided = |least: u32, most: u32| {
                    trace.first(0..until, &RecordFilter::of_slots(least, most).at(node), &mut |_, record| {
                        record.decides().is_some_and(|(Index(own), _)| (least..=most).contains(&own))
                    })
                };
                decided(slot, slot).or_else(|| decided(slot, u32::MAX))
            }
        }?;
        let latest = match topic {
            ExplanationTopic::Node(node) => latest_notable_action(run, node).filter(|latest| *latest > place),
            ExplanationTopic::Message(_) | ExplanationTopic::Slot(..) => None,
        };
        let group = run.inspect(trace.records()[place].node).group;
        let mut reasons = Vec::from_iter(RecordCause::from_record(run, group, place));
        if trace.records()[place].kind != RecordKind::Crash {
            let latest = latest.and_then(|latest| RecordCause::from_record(run, group, latest));
            reasons.extend(latest.filter(|latest| reasons.iter().all(|known| known.rules != latest.rules)));
        }
        (!reasons.is_empty()).then_some(Self { topic, reasons })
    }

    /// Returns the element being explained.
    #[must_use]
    pub const fn topic(&self) -> ExplanationTopic {
        self.topic
    }

    /// Returns whether the explanation is still valid in another frame of the same run.
    #[must_use]
    pub(crate) fn is_valid_in_frame(&self, frame: &Frame) -> bool {
        let node = |node: NodeId| frame.nodes.get(node.index()).filter(|node| node.health != Health::Crashed);
        let has_role = |record: &Record, node: &NodeFrame| {
            let RecordDetail::Role { role, epoch, .. } = record.detail() else { return true };
            (node.role, node.epoch) == (role, epoch)
        };
        match self.topic {
            ExplanationTopic::Node(asked) => node(asked).is_some_and(|node| {
                self.reasons
                    .iter()
                    .all(|RecordCause { record, .. }| record.at() <= frame.at && has_role(record, node))
            }),
            ExplanationTopic::Message(_) => self.reasons.iter().all(|reason| reason.record.at() <= frame.at),
            ExplanationTopic::Slot(asked, slot) => node(asked).is_some_and(|node| slot <= node.commit),
        }
    }

    /// Formats the explanation as sentences. Each rule describes the state when it fired, so it is prefixed with
    /// that time unless the previous rule has the same time.
    #[must_use]
    pub fn text(&self, spec: &Spec, lang: Lang) -> String {
        let mut named = None;
        let mut sentences = Vec::new();
        for RecordCause { rules, quorum, .. } in &self.reasons {
            for record in rules {
                let Some(fact) = record.rule() else { continue };
                let Some(rule) = spec.rules.get(usize::from(fact.code)) else { continue };
                let at = format!("{:.0}", record.at().as_ms());
                let sentence = rule.sentence(record.node, &fact, lang);
                let is_named = named.as_ref() == Some(&at);
                sentences.push(if is_named {
                    sentence
                } else {
                    said!(lang, "At {at} ms: {sentence}", at, sentence)
                });
                named = Some(at);
            }
            sentences.extend(quorum.iter().map(|tally| {
                // Some rules already state the votes received and the votes needed.
                let sum = [tally.weight, tally.threshold];
                let mut facts = rules.iter().filter_map(Record::rule);
                let is_count_stated = facts.any(|rule| rule.args.windows(2).any(|pair| pair == sum));
                names::quorum(tally, is_count_stated, lang)
            }));
        }
        sentences.join(lang.marks().space)
    }
}

/// Returns the trace index of the node's action in the current event or, failing that, of its most recent notable
/// action.
fn latest_notable_action(run: &dyn SimulatedRun, node: NodeId) -> Option<usize> {
    let ((at, event), trace) = (run.moment(), run.trace());
    let (spec, until) = (run.spec(), trace.after(at).min(trace.records_until(event)));
    let last = |from: usize, least: NoticeLevel| {
        let filter = RecordFilter::of(&[RecordKind::Decide]).and_rules(spec, least).at(node);
        trace.last(from..until, &filter, &mut |_, record| {
            record.kind == RecordKind::Decide || trace.notice(record, spec) >= least
        })
    };
    let present = event.checked_sub(1).map_or(0, |before| trace.records_until(before));
    last(present, NoticeLevel::Step).or_else(|| last(0, NoticeLevel::Notable))
}

/// Returns whether a record only shows an idle node learning of a new epoch, which needs no explanation.
fn is_idle_epoch_change(trace: &Trace, spec: &Spec, place: usize) -> bool {
    let records = trace.records();
    let own = records[place];
    let before = || trace.last_before(place, own.node, &[RecordKind::Role]);
    own.kind == RecordKind::Role
        && role_rank(spec, &own) == 0
        && before().and_then(|before| records[before].role()) == own.role()
        && !trace.event(trace.event_of(place)).iter().any(|record| record.kind == RecordKind::Decide)
}

/// Returns the rule that caused a record, or the record itself if it is a rule. For a role change, this is the
/// event's most notable rule. For a decision or a message, it is the last preceding rule.
fn causing_rule(trace: &Trace, spec: &Spec, place: usize) -> Option<Record> {
    let event = trace.event(trace.event_of(place));
    let record = trace.records().get(place)?;
    if record.kind == RecordKind::Because {
        return Some(*record);
    }
    let is_rule = |record: &&Record| record.kind == RecordKind::Because;
    let most_notable = || event.iter().rev().filter(is_rule).max_by_key(|record| trace.notice(record, spec));
    // Slots that are decided together share the rule before the first of them.
    let is_first = |other: &Record| other.kind == RecordKind::Decide && record.kind == RecordKind::Decide;
    let before = event.iter().take_while(|other| *other != record && !is_first(other));
    let nearest = before.filter(is_rule).last().filter(|_| record.kind != RecordKind::Role);
    nearest.or_else(most_notable).copied().or_else(|| deferred_reply_rule(trace, place))
}

/// Returns the rule that caused a reply that waited for a disk write and was therefore sent in a later event.
fn deferred_reply_rule(trace: &Trace, place: usize) -> Option<Record> {
    let records = trace.records();
    let answer = records.get(place)?;
    let epoch = answer.sends()?.args[0];
    let is_asked = &mut |_, record: &Record| {
        record.peer == answer.peer
            && trace.sending(record).and_then(Record::sends).is_some_and(|asked| asked.args[0] == epoch)
    };
    let asked = trace.last(0..place, &RecordFilter::of(&[RecordKind::Arrive]).at(answer.node), is_asked)?;
    let event = trace.event(trace.event_of(asked));
    event.iter().rfind(|record| record.kind == RecordKind::Because).copied()
}

/// Returns the index of the record in which an outcome originated. For a decision, this is the first identical
/// decision in `group` (or at any node if `group` is empty). For a role change, it is the same change at the sender
/// of the triggering message, or the message itself if the role can be granted.
fn origin_record(trace: &Trace, spec: &Spec, group: NodeSet, place: usize) -> Option<usize> {
    let records = trace.records();
    let (own, event) = (records[place], trace.event_of(place));
    let has = |kind: RecordKind| trace.event(event).iter().find(|record| record.kind == kind);
    if matches!(own.kind, RecordKind::Send | RecordKind::Because) {
        return None;
    }
    // An event may decide several slots.
    let rank = role_rank(spec, &own);
    // Stepping down is not caused by a decision.
    let is_decision = own.kind == RecordKind::Decide;
    let decided = if is_decision { Some(&own) } else { has(RecordKind::Decide).filter(|_| rank > 0) };
    if let Some(decided) = decided {
        let is_same = &mut |_, record: &Record| {
            record.says_the_same(decided) && (group.is_empty() || group.contains(record.node))
        };
        let (Index(slot), _) = decided.decides()?;
        return trace
            .first(0..usize::MAX, &RecordFilter::of_slots(slot, slot), is_same)
            .filter(|first| trace.event_of(*first) != event);
    }
    let sent = has(RecordKind::Arrive)?.sent()?;
    let there = trace.event(trace.event_of(sent)).iter().find(|record| record.says_the_same(&own));
    match there {
        Some(there) => trace.place_of(there),
        None => (rank > 1).then_some(sent),
    }
}

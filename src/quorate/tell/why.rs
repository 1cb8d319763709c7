//! Explains an element of the diagram in terms of the protocol rules and the quorum that caused it.
//!
//! A single event usually suffices. If a node only learned an outcome from another node, the event that first
//! produced the outcome is explained as well.

use super::rank;
use super::won::{Quorum, Trip, replayed_max};
use crate::model::{Index, Lang, NodeId, NodeSet, Notice, Spec, Time, said};
use crate::sim::{Cluster, Detail, Frame, Health, Kind, MessageName, NodeFrame, Record, Sieve, Trace};
use crate::view::names;

/// An element of the diagram for which the user can request an explanation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Topic {
    /// The current role of a node.
    Node(NodeId),
    /// The sending of a message.
    Message(MessageName),
    /// The decision of a slot in a node's log.
    Slot(NodeId, u32),
}

/// An explanation of a node's role, a message or a decided slot, derived from the events of the run.
#[derive(Clone, Debug, PartialEq)]
pub struct Why {
    topic: Topic,
    reasons: Vec<Reason>,
}

/// The rules and the quorum that caused one trace record.
#[derive(Clone, Debug, PartialEq)]
struct Reason {
    /// The record being explained.
    made: Record,
    /// The trace records of the protocol rules that led to the explained record, starting with the most direct cause.
    rules: Vec<Record>,
    /// The quorum that led to the record, with all its votes.
    quorum: Quorum,
}

impl Reason {
    /// Finds the cause of the record at a trace index. The record's node must be in `group`.
    fn of(run: &mut dyn Cluster, trip: &mut Trip, group: NodeSet, place: usize) -> Option<Self> {
        let (trace, spec) = (run.trace(), run.spec());
        let made = trace.records()[place];
        let is_first = made.kind == Kind::Role && made.at() == Time(0);
        if made.kind == Kind::Crash || is_first || is_at_rest(trace, spec, place) {
            return None;
        }
        let mut reason = Self { made, rules: Vec::new(), quorum: Ok(None) };
        for place in std::iter::once(place).chain(source(trace, spec, group, place)) {
            reason.rules.extend(rule(run.trace(), spec, place));
            let event = run.trace().event_of(place);
            if made.kind != Kind::Send {
                reason.quorum = trip.quorum(run, event);
            }
            if !matches!(reason.quorum, Ok(None)) {
                break;
            }
        }
        (!reason.rules.is_empty() || reason.quorum.is_err()).then_some(reason)
    }
}

impl Why {
    /// Explains a topic at the run's current position, or returns `None` if no rule explains it. For a node, this
    /// also explains its last notable action since it took its current role.
    #[must_use]
    pub fn of(run: &mut dyn Cluster, topic: Topic) -> Option<Self> {
        let most = replayed_max(run);
        Self::within(run, topic, most)
    }

    /// Explains a node's role, a message or a decided slot like [`Self::of`], but replays at most `most` events to
    /// reconstruct the votes.
    #[must_use]
    pub fn within(run: &mut dyn Cluster, topic: Topic, most: u32) -> Option<Self> {
        let (at, event) = run.moment();
        let (trace, spec) = (run.trace(), run.spec());
        let until = trace.after(at);
        let past = 0..until.min(trace.records_until(event));
        let last =
            |node, kinds: &[Kind]| trace.last(past.clone(), &Sieve::of(kinds).at(node), &mut |_, _| true);
        // In a single-decree protocol a decision is final, whatever the node does later.
        let has_decided = |node: NodeId| run.inspect(node).decided.is_some();
        let place = match topic {
            Topic::Node(node) if has_decided(node) => last(node, &[Kind::Decide]),
            Topic::Node(node) => last(node, &[Kind::Role, Kind::Crash]),
            Topic::Message(name) => {
                trace.last(past.clone(), &Sieve::of(&[Kind::Send]).at(name.from), &mut |_, record| {
                    record.peer == name.to && trace.message(record, spec) == Some(name)
                })
            }
            // A slot without a record of its own was decided together with a later one.
            Topic::Slot(node, slot) => {
                let decided = |least: u32, most: u32| {
                    trace.first(0..until, &Sieve::of_slots(least, most).at(node), &mut |_, record| {
                        record.decides().is_some_and(|(Index(own), _)| (least..=most).contains(&own))
                    })
                };
                decided(slot, slot).or_else(|| decided(slot, u32::MAX))
            }
        }?;
        let latest = match topic {
            Topic::Node(node) => latest(run, node).filter(|latest| *latest > place),
            Topic::Message(_) | Topic::Slot(..) => None,
        };
        let (mut trip, group) = (Trip::new(run, most), run.inspect(trace.records()[place].node).group);
        let mut reasons: Vec<Reason> = Reason::of(run, &mut trip, group, place).into_iter().collect();
        if run.trace().records()[place].kind != Kind::Crash {
            let latest = latest.and_then(|latest| Reason::of(run, &mut trip, group, latest));
            reasons.extend(latest.filter(|latest| reasons.iter().all(|known| known.rules != latest.rules)));
        }
        trip.end(run);
        (!reasons.is_empty()).then_some(Self { topic, reasons })
    }

    /// Returns the element being explained.
    #[must_use]
    pub const fn topic(&self) -> Topic {
        self.topic
    }

    /// Returns whether the explanation is still valid in another frame of the same run.
    #[must_use]
    pub fn holds(&self, frame: &Frame) -> bool {
        let node = |node: NodeId| frame.nodes.get(node.index()).filter(|node| node.health != Health::Crashed);
        let has_role = |made: &Record, node: &NodeFrame| {
            let Detail::Role { role, epoch, .. } = made.detail() else { return true };
            (node.role, node.epoch) == (role, epoch)
        };
        match self.topic {
            Topic::Node(asked) => node(asked).is_some_and(|node| {
                self.reasons.iter().all(|Reason { made, .. }| made.at() <= frame.at && has_role(made, node))
            }),
            Topic::Message(_) => self.reasons.iter().all(|reason| reason.made.at() <= frame.at),
            Topic::Slot(asked, slot) => node(asked).is_some_and(|node| slot <= node.commit),
        }
    }

    /// Formats the explanation as sentences. Each rule describes the state when it fired, so it is prefixed with
    /// that time unless the previous rule has the same time.
    #[must_use]
    pub fn text(&self, spec: &Spec, lang: Lang) -> String {
        let mut named = None;
        let mut told = Vec::new();
        for Reason { rules, quorum, .. } in &self.reasons {
            for record in rules {
                let Some(fact) = record.rule() else { continue };
                let Some(rule) = spec.rules.get(usize::from(fact.code)) else { continue };
                let at = format!("{:.0}", record.at().as_ms());
                let sentence = rule.sentence(record.node, &fact, lang);
                let is_named = named.as_ref() == Some(&at);
                told.push(if is_named {
                    sentence
                } else {
                    said!(lang, "At {at} ms: {sentence}", at, sentence)
                });
                named = Some(at);
            }
            told.extend(quorum.iter().flatten().map(|ring| {
                // Some rules already state the votes received and the votes needed.
                let sum = [ring.weight, ring.threshold];
                let mut facts = rules.iter().filter_map(Record::rule);
                let is_told = facts.any(|rule| rule.args.windows(2).any(|pair| pair == sum));
                names::quorum(ring, is_told, lang)
            }));
        }
        if self.reasons.iter().any(|reason| reason.quorum.is_err()) {
            told.push(said!(lang, "The votes cannot be shown because the run is too long."));
        }
        told.join(lang.marks().space)
    }
}

/// Returns the trace index of the node's action in the current event or, failing that, of its most recent notable
/// action.
fn latest(run: &dyn Cluster, node: NodeId) -> Option<usize> {
    let ((at, event), trace) = (run.moment(), run.trace());
    let (spec, until) = (run.spec(), trace.after(at).min(trace.records_until(event)));
    let last = |from: usize, least: Notice| {
        let sieve = Sieve::of(&[Kind::Decide]).and_rules(spec, least).at(node);
        trace.last(from..until, &sieve, &mut |_, record| {
            record.kind == Kind::Decide || trace.notice(record, spec) >= least
        })
    };
    let present = event.checked_sub(1).map_or(0, |before| trace.records_until(before));
    last(present, Notice::Step).or_else(|| last(0, Notice::Notable))
}

/// Returns whether a record only shows an idle node learning of a new epoch, which needs no explanation.
fn is_at_rest(trace: &Trace, spec: &Spec, place: usize) -> bool {
    let records = trace.records();
    let own = records[place];
    let before = || trace.last(0..place, &Sieve::of(&[Kind::Role]).at(own.node), &mut |_, _| true);
    own.kind == Kind::Role
        && rank(spec, &own) == 0
        && before().and_then(|before| records[before].role()) == own.role()
        && !trace.event(trace.event_of(place)).iter().any(|record| record.kind == Kind::Decide)
}

/// Returns the rule that caused a record, or the record itself if it is a rule. For a role change, this is the
/// event's most notable rule. For a decision or a message, it is the last preceding rule.
fn rule(trace: &Trace, spec: &Spec, place: usize) -> Option<Record> {
    let event = trace.event(trace.event_of(place));
    let record = trace.records().get(place)?;
    if record.kind == Kind::Because {
        return Some(*record);
    }
    let is_rule = |record: &&Record| record.kind == Kind::Because;
    let gravest = || event.iter().rev().filter(is_rule).max_by_key(|record| trace.notice(record, spec));
    // Slots that are decided together share the rule before the first of them.
    let is_first = |other: &Record| other.kind == Kind::Decide && record.kind == Kind::Decide;
    let before = event.iter().take_while(|other| *other != record && !is_first(other));
    let nearest = before.filter(is_rule).last().filter(|_| record.kind != Kind::Role);
    nearest.or_else(gravest).copied().or_else(|| why_answered(trace, place))
}

/// Returns the rule that caused a reply that waited for a disk write and was therefore sent in a later event.
fn why_answered(trace: &Trace, place: usize) -> Option<Record> {
    let records = trace.records();
    let answer = records.get(place)?;
    let epoch = answer.sends()?.args[0];
    let is_asked = &mut |_, record: &Record| {
        record.peer == answer.peer
            && trace.sending(record).and_then(Record::sends).is_some_and(|asked| asked.args[0] == epoch)
    };
    let asked = trace.last(0..place, &Sieve::of(&[Kind::Arrive]).at(answer.node), is_asked)?;
    let event = trace.event(trace.event_of(asked));
    event.iter().rfind(|record| record.kind == Kind::Because).copied()
}

/// Returns the index of the record in which an outcome originated. For a decision, this is the first identical
/// decision in `group` (or at any node if `group` is empty). For a role change, it is the same change at the sender
/// of the triggering message, or the message itself if the role can be granted.
fn source(trace: &Trace, spec: &Spec, group: NodeSet, place: usize) -> Option<usize> {
    let records = trace.records();
    let (own, event) = (records[place], trace.event_of(place));
    let has = |kind: Kind| trace.event(event).iter().find(|record| record.kind == kind);
    if matches!(own.kind, Kind::Send | Kind::Because) {
        return None;
    }
    // An event may decide several slots.
    let rank = rank(spec, &own);
    // Stepping down is not caused by a decision.
    let is_news = own.kind == Kind::Decide;
    let decided = if is_news { Some(&own) } else { has(Kind::Decide).filter(|_| rank > 0) };
    if let Some(decided) = decided {
        let is_same = &mut |_, record: &Record| {
            record.says_the_same(decided) && (group.is_empty() || group.contains(record.node))
        };
        let (Index(slot), _) = decided.decides()?;
        return trace
            .first(0..usize::MAX, &Sieve::of_slots(slot, slot), is_same)
            .filter(|first| trace.event_of(*first) != event);
    }
    let sent = has(Kind::Arrive)?.sent()?;
    let there = trace.event(trace.event_of(sent)).iter().find(|record| record.says_the_same(&own));
    match there {
        Some(there) => trace.place_of(there),
        None => (rank > 1).then_some(sent),
    }
}

//! Explains a part of the picture by the rules that caused it, and the quorum behind them.
//!
//! Usually a single event explains it. If a node was only told an outcome, the event that first produced the
//! outcome is explained as well.

use super::rank;
use super::won::{Quorum, Trip, replayed_max};
use crate::model::{Index, Lang, NodeId, NodeSet, Notice, Spec, Time, said};
use crate::sim::{Cluster, Detail, Frame, Health, Kind, MessageName, NodeFrame, Record, Sieve, Trace};
use crate::view::names;

/// Something whose reason can be asked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Topic {
    /// The present role of a node.
    Node(NodeId),
    /// The sending of a message.
    Message(MessageName),
    /// The decision of a slot in a node's log.
    Slot(NodeId, u32),
}

/// The reasons for something, each from an event of the run.
#[derive(Clone, Debug, PartialEq)]
pub struct Why {
    topic: Topic,
    reasons: Vec<Reason>,
}

/// The reason for a single record.
#[derive(Clone, Debug, PartialEq)]
struct Reason {
    /// The record that it explains.
    made: Record,
    /// The rules that fired, the nearest first.
    rules: Vec<Record>,
    /// The quorum behind it, with all its votes.
    quorum: Quorum,
}

impl Reason {
    /// The reason for the record at a place of the trace, whose node is in `group`.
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
    /// The reason for something at the present moment of the run; `None` if no rule explains it. For a node, also
    /// that for the last notable thing it has done since it took its role.
    #[must_use]
    pub fn of(run: &mut dyn Cluster, topic: Topic) -> Option<Self> {
        let most = replayed_max(run);
        Self::within(run, topic, most)
    }

    /// Like [`Self::of`], but replays no more than `most` events to find the votes.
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

    /// The subject of the question.
    #[must_use]
    pub const fn topic(&self) -> Topic {
        self.topic
    }

    /// Whether the reason still applies at another moment of the same run.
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

    /// All reasons, in sentences, each time named once: a rule speaks of the moment at which it fired.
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
                // Some rules name the votes and how many are needed.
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

/// The last notable thing that a node did up to the present moment, or whatever it does in the present event, by
/// its place in the trace.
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

/// Whether a record only says that an idle node has heard of another epoch, which needs no explanation.
fn is_at_rest(trace: &Trace, spec: &Spec, place: usize) -> bool {
    let records = trace.records();
    let own = records[place];
    let before = || trace.last(0..place, &Sieve::of(&[Kind::Role]).at(own.node), &mut |_, _| true);
    own.kind == Kind::Role
        && rank(spec, &own) == 0
        && before().and_then(|before| records[before].role()) == own.role()
        && !trace.event(trace.event_of(place)).iter().any(|record| record.kind == Kind::Decide)
}

/// The rule behind a record, or the record itself if it is a rule. For a new role it is the most notable rule of
/// the event; for a decision or a message, the last rule before it.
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

/// The rule by which a node answers a message, if the answer had to wait for the disk and is in a later
/// event.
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

/// The record from which an outcome comes. For a decision, the first node in `group` (if not empty) that
/// decided the same; for a role, the change to the same role at the node whose message arrived, or, if the
/// role can be granted, that message itself.
fn source(trace: &Trace, spec: &Spec, group: NodeSet, place: usize) -> Option<usize> {
    let records = trace.records();
    let (own, event) = (records[place], trace.event_of(place));
    let has = |kind: Kind| trace.event(event).iter().find(|record| record.kind == kind);
    if matches!(own.kind, Kind::Send | Kind::Because) {
        return None;
    }
    // An event may decide several slots.
    let rank = rank(spec, &own);
    // A node that only steps back did not do so because of a decision.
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

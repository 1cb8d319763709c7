//! Selects the quorums to show in a scene: the current or most recent quorum, the earlier quorum that it must
//! overlap, and the nodes in both.

use super::actors::rival_hue;
use super::network::{PartitionSide, format_vote_count, format_vote_share, votes_and_total};
use super::wording::{EMPTY_SYMBOL, SceneFormatter};
use super::{active_quorum_rules, node_quorum_rule};
use crate::model::picture::{LogDisplay, NodeShape};
use crate::model::{Index, NodeId, NodeSet, Op, Rule, Span, Value, Violation, Weight, Witness, said};
use crate::sim::{CompletedQuorum, Frame, Health, NodeFrame};
use crate::view::{HUES, hue};

/// The maximum number of log entries to search backwards for the entry to highlight, when one quorum commits
/// several entries at once.
const VALUE_SEARCH_ENTRIES_MAX: usize = 8;
/// How long a completed quorum stays visible after its node has started collecting the next quorum.
const QUORUM_LINGER_TIME: Span = Span::ms(30);

/// The quorums shown in the diagram, with their overlap and annotations.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct SceneQuorums {
    pub shown: Vec<SceneQuorum>,
    /// The nodes shared by two quorums that must overlap.
    pub overlap: NodeSet,
    /// Whether the nodes in the overlap voted for two leaders in the same epoch.
    pub has_double_vote: bool,
    /// Two complete quorums that should overlap but are disjoint.
    pub disjoint_pair: Option<(NodeSet, NodeSet)>,
    /// Whether the user selects the members of the two quorums.
    pub are_user_selected: bool,
    /// Whether the current event completed a quorum.
    pub is_just_completed: bool,
    /// Warnings, such as that a phase has no quorum, each with the node that it refers to, if any.
    pub notes: Vec<(String, Option<NodeId>)>,
    /// An informational caption that explains the quorums and does not indicate a failure.
    pub explanation: Option<String>,
}

/// A labelled set of nodes that have voted yes, as shown in the diagram.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct SceneQuorum {
    pub members: NodeSet,
    pub hue: u8,
    /// A label for what the quorum's members did, such as `voted for S3`.
    pub title: String,
    /// Secondary text with the vote count and the epoch.
    pub detail: String,
    pub is_complete: bool,
    /// The index of the log entry that the members stored.
    pub slot: Option<u32>,
}

/// A quorum that is complete, or is still being gathered.
#[derive(Clone, Copy)]
struct QuorumVotes {
    collector: NodeId,
    phase: usize,
    epoch: u32,
    members: NodeSet,
    value: Option<Value>,
    slot: Option<Index>,
    /// The event that completed the quorum, or `None` if it is still incomplete.
    completing_event: Option<u32>,
    /// The members' votes and the total votes when the quorum was completed.
    votes_and_total: Option<(Weight, Weight)>,
}

impl From<&CompletedQuorum> for QuorumVotes {
    fn from(quorum: &CompletedQuorum) -> Self {
        let CompletedQuorum { by, phase, epoch, members, value, slots, event, votes, .. } = *quorum;
        Self {
            collector: by,
            phase,
            epoch,
            members,
            value,
            slot: slots.map(|(_, last)| last),
            completing_event: Some(event),
            votes_and_total: Some(votes),
        }
    }
}

/// Selects the quorums to show for a frame. `lost` contains the nodes whose entire site is down.
pub(super) fn build_quorums(
    words: &SceneFormatter,
    frame: &Frame,
    sides: &[PartitionSide],
    lost: NodeSet,
    violation: Option<usize>,
) -> SceneQuorums {
    if words.layout.is_unanimous {
        return SceneQuorums::default();
    }
    if let Some(components) = primary_components(words, frame) {
        return components;
    }
    let all = words.run.quorums();
    let mut out = SceneQuorums {
        is_just_completed: all.last().is_some_and(|last| last.event == frame.event),
        ..SceneQuorums::default()
    };
    if let Some(witness) = disjoint_quorum_witness(words, frame, &all, violation)
        && let Some((one, other)) = witness.quorums
    {
        // The same nodes may have elected a leader and stored its entries. Only a witness with cells is about entries.
        for (members, has_stored) in [(other, !witness.cells.is_empty()), (one, false)] {
            let mut same = all.iter().rev().filter(|quorum| quorum.members == members);
            let known =
                same.clone().find(|quorum| quorum.slots.is_some() == has_stored).or_else(|| same.next());
            out.add(known.map_or_else(
                || label_generic_quorum(words, members),
                |known| label_quorum(words, frame, &known.into()),
            ));
        }
        out.disjoint_pair = Some((one, other));
        return out;
    }
    for rule in active_quorum_rules(words, frame) {
        let is_own = |node: NodeId| {
            !node_quorum_rule(words, &frame.nodes[node.index()]).voters().and(rule.voters()).is_empty()
        };
        let done: Vec<&CompletedQuorum> = all.iter().filter(|quorum| is_own(quorum.by)).collect();
        let open = forming_quorums(words, frame, is_own);
        // A quorum that spans a partition must have formed before that partition.
        let is_whole = |members: NodeSet| {
            sides.iter().all(|side| [NodeSet::EMPTY, members].contains(&side.nodes.and(members)))
        };
        let last = done.last().filter(|last| is_whole(last.members) && last.members.and(lost).is_empty());
        let stays = last.filter(|last| stays_visible(words, frame, last, &open));
        let Some(now) = stays.map(|last| QuorumVotes::from(*last)).or(open.first().copied()) else {
            continue;
        };
        if now.slot.is_some() && words.layout.logs == LogDisplay::Hidden {
            continue;
        }
        let must_overlap = |other: usize| {
            let pairs = words.spec.must_meet.iter();
            pairs.into_iter().any(|pair| [(pair.a, pair.b), (pair.b, pair.a)].contains(&(now.phase, other)))
        };
        let is_earlier = |quorum: &&&CompletedQuorum| {
            must_overlap(quorum.phase) && now.completing_event.is_none_or(|event| quorum.event < event)
        };
        let is_double = |quorum: &CompletedQuorum| {
            let is_elected = frame.nodes[now.collector.index()].leads && words.spec.byzantine.is_none();
            is_elected && quorum.by != now.collector && (quorum.phase, quorum.epoch) == (now.phase, now.epoch)
        };
        let mut before = done.iter().rev().filter(is_earlier);
        let earlier = before.clone().find(|quorum| is_double(quorum)).or_else(|| before.next());
        // An earlier quorum is only relevant while the next one forms, and only if it is from a different phase or
        // reveals a failure.
        let is_relevant = |earlier: &&&CompletedQuorum| {
            let is_disjoint = now.completing_event.is_some() && earlier.members.and(now.members).is_empty();
            stays.is_none_or(|last| frame.at < last.at + QUORUM_LINGER_TIME)
                && (earlier.phase != now.phase || is_double(earlier) || is_disjoint)
        };
        let earlier = earlier
            .filter(is_relevant)
            .filter(|earlier| earlier.by != now.collector && is_whole(earlier.members));
        let earlier = earlier.filter(|earlier| !earlier.members.minus(lost).is_empty());
        if let Some(earlier) = earlier {
            // A script may count a vote that was never given.
            out.has_double_vote |= is_double(earlier) && words.spec.id != crate::script::ID;
            // A Byzantine node is in the overlap if each quorum contains one of its instances.
            let shared = rule.identities(earlier.members).and(rule.identities(now.members));
            let members = earlier.members.or(now.members).iter();
            let both: NodeSet = members.filter(|node| shared.contains(rule.identity(*node))).collect();
            out.overlap = out.overlap.or(both);
            let is_disjoint = both.is_empty() && now.completing_event.is_some();
            out.disjoint_pair = out.disjoint_pair.or(is_disjoint.then_some((now.members, earlier.members)));
        }
        let rival = open.iter().find(|votes| votes.collector != now.collector).copied();
        let past = earlier.map(|earlier| {
            let quorum = label_quorum(words, frame, &QuorumVotes::from(*earlier));
            SceneQuorum { title: said!(words.lang, "earlier: {did}", did = quorum.title), ..quorum }
        });
        let other = past.or_else(|| rival.map(|rival| label_quorum(words, frame, &rival)));
        other.into_iter().chain([label_quorum(words, frame, &now)]).for_each(|quorum| out.add(quorum));
    }
    out
}

/// Returns the votes still being collected by the nodes that `is_own` accepts, ordered by highest epoch and then by
/// most voters.
fn forming_quorums(
    words: &SceneFormatter,
    frame: &Frame,
    is_own: impl Fn(NodeId) -> bool,
) -> Vec<QuorumVotes> {
    let mut open: Vec<QuorumVotes> = frame
        .nodes
        .iter()
        .filter(|node| is_own(node.id))
        .filter_map(|node| pending_votes(words, frame, node))
        .collect();
    open.sort_by_cached_key(|votes| {
        u64::from(u32::MAX - votes.epoch) << 8 | (200 - votes.members.len()) as u64
    });
    open
}

/// Returns whether the last complete quorum is still drawn, instead of one of the `open` ones that are being gathered.
fn stays_visible(
    words: &SceneFormatter,
    frame: &Frame,
    last: &CompletedQuorum,
    open: &[QuorumVotes],
) -> bool {
    let has_just_begun = |votes: &QuorumVotes| {
        votes.collector == last.by && votes.members.len() == 1 && frame.at < last.at + QUORUM_LINGER_TIME
    };
    // The collecting node may have started a new quorum that has no votes yet, or crashed while collecting it.
    let by = &frame.nodes[last.by.index()];
    let has_more = by.health == Health::Crashed && last.slots.is_some_and(|(_, slot)| slot.0 < by.last);
    let has_released_lease = is_client(words, last.by) && words.run.inspect(last.by).lease.is_none();
    let is_past = (by.gathering.is_some() || has_more || has_released_lease)
        && frame.at >= last.at + QUORUM_LINGER_TIME;
    last.at == frame.at || open.first().map_or(!is_past, has_just_begun)
}

/// Returns the primary component of the latest epoch, for protocols that count votes against the last primary
/// component. If a node leads a disjoint component, both are shown.
fn primary_components(words: &SceneFormatter, frame: &Frame) -> Option<SceneQuorums> {
    let latest = frame.nodes.iter().max_by_key(|node| node.epoch).filter(|_| words.spec.phases.is_empty())?;
    let component = |node: &NodeFrame| words.run.inspect(node.id).component;
    let members = Some(component(latest)).filter(|members| !members.is_empty())?;
    // A leader that has simply not learned of its replacement is not a rival.
    let is_split = words.run.violations().first().is_some_and(|broken| broken.event <= frame.event);
    let is_rival = |node: &&NodeFrame| {
        is_split && node.leads && node.health == Health::Up && component(node).and(members).is_empty()
    };
    let rival = frame.nodes.iter().find(is_rival).filter(|rival| !component(rival).is_empty());
    let mut out = SceneQuorums {
        disjoint_pair: rival.map(|rival| (members, component(rival))),
        ..SceneQuorums::default()
    };
    for node in rival.into_iter().chain([latest]) {
        let (lang, weight, total) = (words.lang, component(node).len(), frame.nodes.len());
        let title = said!(lang, "last primary component");
        let detail = said!(lang, "{weight} of {total} nodes", weight, total);
        out.add(SceneQuorum::new(component(node), words.epoch_hue(node.epoch), title, detail));
    }
    Some(out)
}

/// Returns a node's quorum rule in a protocol that needs a weighted majority of the last primary component.
pub(super) fn primary_component_rule(words: &SceneFormatter, frame: &Frame, node: NodeId) -> Option<Rule> {
    let members = words.run.inspect(node).component;
    let weight = |node: &NodeFrame| if members.contains(node.id) { node.weight } else { 0 };
    let weights: Vec<u8> = frame.nodes.iter().map(weight).collect();
    let total: u32 = weights.iter().copied().map(u32::from).sum();
    (total > 0).then(|| Rule::new(&weights, &[total / 2 + 1]))
}

/// Adjusts a [`primary_component_rule`] so that the nodes in `present` need only half of the votes if they include
/// a tie-breaker.
pub(super) fn apply_tie_breaker(words: &SceneFormatter, rule: Rule, present: NodeSet) -> Rule {
    let wins =
        rule.voters().iter().take(words.layout.tie_breaking_voter_count).any(|node| present.contains(node));
    if wins { Rule::new(rule.weights(), &[rule.total().0.div_ceil(2)]) } else { rule }
}

pub(super) fn is_client(words: &SceneFormatter, node: NodeId) -> bool {
    words.layout.groups.iter().any(|group| group.body == NodeShape::Client && group.nodes.contains(node))
}

impl SceneQuorum {
    /// Creates a complete quorum that is about no log slot.
    pub(super) const fn new(members: NodeSet, hue: u8, title: String, detail: String) -> Self {
        Self { members, hue, title, detail, is_complete: true, slot: None }
    }
}

impl SceneQuorums {
    /// Adds a quorum, and recolours the previous quorum if both have the same colour.
    pub(super) fn add(&mut self, quorum: SceneQuorum) {
        let is_near =
            |other: &SceneQuorum| other.hue == quorum.hue && other.slot.is_none_or(|_| quorum.slot.is_none());
        if let Some(earlier) = self.shown.last_mut().filter(|earlier| is_near(earlier)) {
            earlier.hue = quorum.hue % HUES + 1;
        }
        self.shown.push(quorum);
    }
}

/// Returns the witness of a violation that involves two quorums. Uses the violation with the index `chosen` if
/// possible, and otherwise the latest violation, provided that no quorum has formed since.
fn disjoint_quorum_witness<'a>(
    words: &SceneFormatter<'a>,
    frame: &Frame,
    all: &[CompletedQuorum],
    chosen: Option<usize>,
) -> Option<&'a Witness> {
    let violations = words.run.violations();
    let is_current = |broken: &&Violation| {
        broken.event <= frame.event
            && all.last().map_or(broken.event == frame.event, |last| last.at <= broken.at)
    };
    let has_quorums = |broken: &&Violation| broken.witness.quorums.is_some();
    let current_violation = || violations.iter().filter(is_current).rfind(has_quorums);
    let chosen = chosen.and_then(|place| violations.get(place)).filter(|broken| broken.event <= frame.event);
    chosen.filter(has_quorums).or_else(current_violation).map(|broken| &broken.witness)
}

/// The votes that a node is gathering, if it has any.
fn pending_votes(words: &SceneFormatter, frame: &Frame, node: &NodeFrame) -> Option<QuorumVotes> {
    let gathering = node.gathering.filter(|gathering| !gathering.yes.is_empty())?;
    let (inspection, phase) = (words.run.inspect(node.id), usize::from(gathering.phase));
    let slot = (inspection.leads && inspection.log.is_some() && phase + 1 == words.spec.phases.len())
        .then_some(inspection.commit + 1);
    let command = slot.and_then(|slot| inspection.held(slot)).map(|entry| entry.command);
    let value =
        command.or(inspection.proposed.map(|(_, command)| command)).and_then(|command| command.op.value());
    let is_cut = |other: NodeId| frame.nodes[other.index()].unreachable.contains(node.id);
    Some(QuorumVotes {
        collector: node.id,
        phase,
        epoch: gathering.epoch,
        members: words.run.plan().rule.instances(gathering.yes, node.id, &is_cut),
        value,
        slot,
        completing_event: None,
        votes_and_total: None,
    })
}

fn label_quorum(words: &SceneFormatter, frame: &Frame, votes: &QuorumVotes) -> SceneQuorum {
    let QuorumVotes {
        collector: by,
        phase,
        epoch,
        members,
        value,
        slot,
        completing_event,
        votes_and_total: then,
    } = *votes;
    let (lang, rule) = (words.lang, node_quorum_rule(words, &frame.nodes[by.index()]));
    let action = words.layout.quorums.iter().find(|(own, _)| *own == phase).map(|(_, action)| *action);
    // If the quorum covers several entries, highlight the entry that has its value.
    let inspection = words.run.inspect(by);
    let action = if completing_event.is_none() && inspection.is_polling {
        Some(text!("would vote for {by}"))
    } else {
        action
    };
    let has_value =
        |index: &Index| inspection.held(*index).is_some_and(|entry| entry.command.op.value() == value);
    let slot = slot.map(|last| {
        Index(1).through(last).rev().take(VALUE_SEARCH_ENTRIES_MAX).find(has_value).unwrap_or(last)
    });
    let stored = || match slot.and_then(|slot| Some((slot, inspection.held(slot)?.command))) {
        Some((slot, command)) if value.is_none() || matches!(command.op, Op::Pair { .. }) => {
            Some(words.entry_label(by, slot, command))
        }
        _ => value.map(|value| words.names.value_name(value)).or(slot.map(|slot| format!("#{slot}"))),
    };
    let body = words.layout.groups.iter().find(|group| group.nodes.contains(by)).map(|group| group.body);
    let named = |name: &str| match name {
        "by" => words.names.of(by),
        "epoch" => words.epoch_number(epoch),
        _ => stored().unwrap_or_else(|| EMPTY_SYMBOL.to_owned()),
    };
    let title = action.map_or_else(
        || format!("{} · {}", words.phase_name(phase), words.names.of(by)),
        |action| words.fill_template(action, &named),
    );
    let is_complete = completing_event.is_some() || rule.is_quorum(phase, members);
    let last = match is_complete {
        // Cards already show their own ballots and tags.
        true => words.epoch_label(epoch).filter(|_| body == Some(NodeShape::Server)),
        false => Some(match rule.count(phase, members) {
            (has, needed) if rule.phase_expr(phase).is_some() => {
                said!(lang, "needs {more} more", more = needed.0 - has.0)
            }
            (_, needed) => said!(lang, "needs {needed}", needed),
        }),
    };
    let (weight, total) = then.unwrap_or_else(|| votes_and_total(rule, phase, members));
    let total = words
        .layout
        .copies
        .filter(|_| rule.phase_expr(phase).is_none())
        .map_or(total, |copies| copies.max(weight));
    // Count stored copies as votes only if the nodes are weighted.
    let are_copies = slot.is_some() && rule.weights().iter().all(|weight| *weight <= 1);
    let count = match are_copies {
        true => said!(lang, "{weight} of {total} nodes", weight, total),
        false => format_vote_count(words, rule, phase, (weight, total)),
    };
    let detail = std::iter::once(count).chain(last).collect::<Vec<_>>().join(lang.marks().comma);
    // Clients count their epochs separately.
    let rival =
        completing_event.is_none().then(|| rival_hue(words, frame, &frame.nodes[by.index()])).flatten();
    let hue = match is_client(words, by) {
        true => hue(crate::model::ArgKind::Number, u32::from(by.0)),
        false => rival.unwrap_or(words.epoch_hue(epoch)),
    };
    SceneQuorum { members, hue, title, detail, is_complete, slot: slot.map(|slot| slot.0) }
}

/// Labels a quorum that a violation refers to but that is not among the recently formed quorums.
fn label_generic_quorum(words: &SceneFormatter, members: NodeSet) -> SceneQuorum {
    let detail = format_vote_share(words, words.run.rule(), 0, members);
    SceneQuorum::new(members, 1, said!(words.lang, "a quorum"), detail)
}

//! Clamps edited values to the limits of the scenario format.

use crate::model::{NodeSet, Span, SpanRange, Spec, Time};
use crate::quorum::Rule;
use crate::quorum::spec::THRESHOLD_MAX;
use crate::scenario::{
    ALPHA_LEAST, ALPHA_MAX, DURATION_MAX, EMPIRICAL_MAX, EVERY_LEAST, JUMP_MAX, KEYS_MAX, MIXED_MAX,
    RETRY_LEAST, SIGMA_MAX, UNTIL_MAX, WINDOW_MAX, Words,
};
use crate::sim::{
    Change, ClientPlan, DELAY_MAX, Delay, FaultSpec, FaultType, Intervention, MessageName, NTH_MAX, Network,
    Pace, Which,
};
use std::sync::Arc;

/// The duration given to a fault that does not end after it starts.
const WINDOW_LEAST: Span = Span::ms(1);

/// Shortens a text to `most` characters in each language.
pub(super) fn words(words: &Words, most: usize) -> Words {
    Words::each(|lang| words.own(lang).chars().take(most).collect())
}

fn share(ppm: u32) -> u32 {
    ppm.min(1_000_000)
}

fn span(span: Span, least: Span, most: Span) -> Span {
    span.clamp(least, most)
}

/// Adapts a weight change to a scenario with the weights `own` and `phases` phases. Nodes that the change does not
/// cover keep their weights.
pub(super) fn change(change: &Change, own: &[u8], phases: usize) -> Change {
    let named = change.rule.weights();
    let rest = own.iter().skip(named.len());
    let weights: Vec<u8> = named.iter().chain(rest).take(own.len()).copied().collect();
    let total: u32 = weights.iter().copied().map(u32::from).sum();
    let whole = weights.len() == named.len() && phases == change.rule.phases();
    let threshold = |phase: usize| change.rule.threshold(phase).0.clamp(1, THRESHOLD_MAX);
    let thresholds: Vec<u32> =
        (0..phases).map(|phase| if whole { threshold(phase) } else { total / 2 + 1 }).collect();
    Change { at: moment(change.at), by: change.by, rule: Rule::new(&weights, &thresholds) }
}

/// Clamps both ends of a range and puts them in order.
pub(super) fn range(range: SpanRange, least: Span, most: Span) -> SpanRange {
    let low = span(range.least, least, most);
    SpanRange { least: low, most: span(range.most, low, most) }
}

fn moment(at: Time) -> Time {
    at.min(Time(DURATION_MAX.0))
}

/// Clamps the parameters of a delay distribution. Times are rounded to whole µs, shape parameters are rounded to
/// six decimals, and NaN is replaced.
pub(super) fn delay(delay: &Delay) -> Delay {
    let most = DELAY_MAX.0;
    let us = |us: f64| if us.is_nan() { 0.0 } else { us.round().clamp(0.0, most as f64) };
    let shape = |shape: f64, least: f64, most: f64| {
        if shape.is_nan() { 1.0 } else { (shape.clamp(least, most) * 1e6).round() / 1e6 }
    };
    match delay {
        Delay::Constant(us) => Delay::Constant((*us).min(most)),
        Delay::Uniform { least, most: high } => {
            let least = (*least).min(most);
            Delay::Uniform { least, most: (*high).clamp(least, most) }
        }
        Delay::Normal { mean, deviation } => Delay::Normal { mean: us(*mean), deviation: us(*deviation) },
        Delay::LogNormal { median, sigma } => {
            Delay::LogNormal { median: us(*median), sigma: shape(*sigma, 0.0, SIGMA_MAX) }
        }
        Delay::Pareto { least, alpha } => {
            Delay::Pareto { least: us(*least), alpha: shape(*alpha, ALPHA_LEAST, ALPHA_MAX) }
        }
        Delay::Exponential { mean } => Delay::Exponential { mean: us(*mean) },
        Delay::Empirical(values) if values.is_empty() => Delay::NONE,
        Delay::Empirical(values) if values.len() <= EMPIRICAL_MAX && values.iter().all(|us| *us <= most) => {
            Delay::Empirical(Arc::clone(values))
        }
        Delay::Empirical(values) => {
            Delay::Empirical(values.iter().take(EMPIRICAL_MAX).map(|us| (*us).min(most)).collect())
        }
        Delay::Mixed(parts) => {
            let is_plain = parts.iter().all(|(_, law)| !matches!(law, Delay::Mixed(_)));
            let whole: u64 = parts.iter().map(|(share, _)| u64::from(*share)).sum();
            if is_plain && whole == 1_000_000 && parts.len() <= MIXED_MAX {
                Delay::Mixed(parts.iter().map(|(share, law)| (*share, self::delay(law))).collect())
            } else {
                Delay::NONE
            }
        }
    }
}

pub(super) fn network(network: &Network) -> Network {
    Network {
        delay: delay(&network.delay),
        own: network.own.iter().map(|(kind, own)| (*kind, delay(own))).collect(),
        clients: delay(&network.clients),
        loss_ppm: share(network.loss_ppm),
        duplicate_ppm: share(network.duplicate_ppm),
        fifo: network.fifo,
    }
}

/// Clamps a client's settings for a cluster of `nodes` nodes.
pub(super) fn client(plan: &ClientPlan, nodes: usize) -> ClientPlan {
    let reads = plan.reads.min(100);
    ClientPlan {
        start: moment(plan.start),
        limit: plan.limit,
        pace: match plan.pace {
            Pace::Closed { window, think } => Pace::Closed {
                window: window.clamp(1, WINDOW_MAX),
                think: range(think, Span(0), DURATION_MAX),
            },
            Pace::Open { every } => Pace::Open { every: range(every, EVERY_LEAST, DURATION_MAX) },
        },
        in_turn: plan.in_turn && matches!(plan.pace, Pace::Closed { .. }),
        target: plan.target.filter(|node| node.index() < nodes),
        local: plan.local,
        asks: plan.asks,
        reads,
        cas: plan.cas.min(100 - reads),
        key: plan.key,
        keys: plan.keys.clamp(1, KEYS_MAX),
        retry: span(plan.retry, RETRY_LEAST, DURATION_MAX),
    }
}

/// Restricts a fault to the existing nodes, or returns `None` if it no longer applies.
pub(super) fn fault(fault: &FaultSpec, nodes: usize) -> Option<FaultSpec> {
    let everyone = NodeSet::full(nodes);
    #[expect(clippy::wildcard_enum_match_arm, reason = "all single-node faults are handled alike")]
    let kind = match &fault.kind {
        FaultType::Partition { groups } => {
            let mut free = everyone;
            let mut kept = Vec::new();
            for group in groups.iter().map(|group| group.and(everyone)) {
                // A node belongs to the first group that names it.
                let group = group.and(free);
                free = free.minus(group);
                if !group.is_empty() {
                    kept.push(group);
                }
            }
            if kept.is_empty() {
                return None;
            }
            FaultType::Partition { groups: kept }
        }
        FaultType::Cut { from, to } => FaultType::Cut { from: from.and(everyone), to: to.and(everyone) },
        FaultType::Slow { from, to, extra } => {
            FaultType::Slow { from: from.and(everyone), to: to.and(everyone), extra: delay(extra) }
        }
        FaultType::Loss { ppm } => FaultType::Loss { ppm: share(*ppm) },
        FaultType::Jump { nodes, by_ms } => {
            let most = JUMP_MAX as i32;
            FaultType::Jump { nodes: nodes.and(everyone), by_ms: (*by_ms).clamp(-most, most) }
        }
        kind => kind.with_node(kind.node().filter(|node| node.index() < nodes)?),
    };
    let from = moment(fault.from);
    let until = fault
        .until
        .map(|until| if until > from { until.min(Time(UNTIL_MAX.0)) } else { from + WINDOW_LEAST });
    let mut fitted = fault.with_kind(kind);
    (fitted.from, fitted.until) = (from, until);
    Some(fitted)
}

/// Whether this protocol on `nodes` nodes can send such a message.
fn can_be(message: Which, nodes: usize, spec: &Spec) -> bool {
    match message {
        Which::Numbered(number) => number > 0,
        Which::Named(MessageName { from, to, kind, nth, .. }) => {
            from != to
                && from.index().max(to.index()) < nodes
                && usize::from(kind) < spec.messages.len()
                && spec.message_kind(kind) == kind
                && (1..=NTH_MAX).contains(&nth)
        }
    }
}

/// Clamps a manual action, or returns `None` if its node, timer or message cannot exist.
pub(super) fn hand(hand: &Intervention, nodes: usize, spec: &Spec) -> Option<Intervention> {
    if hand.message().is_some_and(|message| !can_be(message, nodes, spec)) {
        return None;
    }
    let by_most = |by: Span| by.min(DURATION_MAX);
    Some(match *hand {
        Intervention::Timeout { node, timer, .. } | Intervention::PutOff { node, timer, .. }
            if node.index() >= nodes || usize::from(timer) >= spec.timers.len() =>
        {
            return None;
        }
        Intervention::Propose { node, .. } if node.index() >= nodes => return None,
        Intervention::Drop { message, at } => Intervention::Drop { message, at: moment(at) },
        Intervention::Deliver { message, at } => Intervention::Deliver { message, at: moment(at) },
        Intervention::Hold { message, at, until } => {
            let at = moment(at);
            let until = until.map(|until| until.clamp(at, Time(UNTIL_MAX.0)));
            Intervention::Hold { message, at, until }
        }
        Intervention::Delay { message, by } => Intervention::Delay { message, by: by_most(by) },
        Intervention::Duplicate { message, by } => Intervention::Duplicate { message, by: by_most(by) },
        Intervention::Timeout { node, timer, at } => Intervention::Timeout { node, timer, at: moment(at) },
        Intervention::PutOff { node, timer, by, at } => {
            Intervention::PutOff { node, timer, by: by_most(by), at: moment(at) }
        }
        Intervention::Propose { node, op, at } => Intervention::Propose { node, op, at: moment(at) },
    })
}

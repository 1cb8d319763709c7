//! Clamps edited values to the limits of the scenario format.

use crate::model::{NodeSet, Span, SpanRange, Spec, Time};
use crate::quorum::Rule;
use crate::quorum::spec::THRESHOLD_MAX;
use crate::scenario::{
    DURATION_MAX, EMPIRICAL_MAX, FAULT_END_MAX, JUMP_MAX, KEYS_MAX, LocalizedText, MIXTURE_COMPONENTS_MAX,
    PARETO_ALPHA_MAX, PARETO_ALPHA_MIN, REQUEST_INTERVAL_MIN, RETRY_TIMEOUT_MIN, SIGMA_MAX, WINDOW_MAX,
};
use crate::sim::{
    ClientPlan, DELAY_MAX, Delay, Fault, FaultKind, ManualAction, MessageName, MessageSelector, NTH_MAX,
    Network, Pace, PlannedReconfiguration,
};
use std::sync::Arc;

/// The duration given to a fault that does not end after it starts.
const FAULT_DURATION_MIN: Span = Span::ms(1);

/// Shortens a text to `most` characters in each language.
pub(super) fn truncate_text(words: &LocalizedText, most: usize) -> LocalizedText {
    LocalizedText::each(|lang| words.own(lang).chars().take(most).collect())
}

fn clamp_ppm(ppm: u32) -> u32 {
    ppm.min(1_000_000)
}

/// Adapts a weight change to a scenario with the weights `own` and the protocol `spec`. Nodes that the change does not
/// cover keep their weights.
pub(super) fn clamp_weight_change(
    change: &PlannedReconfiguration,
    own: &[u8],
    spec: &Spec,
) -> PlannedReconfiguration {
    let named = change.rule.weights();
    let rest = own.iter().skip(named.len());
    let weights: Vec<u8> = named.iter().chain(rest).take(own.len()).copied().collect();
    let whole = weights.len() == named.len() && spec.phases.len() == change.rule.phases();
    let threshold = |phase: usize| change.rule.threshold(phase).0.clamp(1, THRESHOLD_MAX);
    let thresholds: Vec<u32> = if whole {
        (0..spec.phases.len()).map(threshold).collect()
    } else {
        spec.default_thresholds(&weights)
    };
    PlannedReconfiguration {
        at: clamp_time(change.at),
        by: change.by,
        rule: Rule::new(&weights, &thresholds),
    }
}

/// Clamps both ends of a range and puts them in order.
pub(super) fn clamp_range(range: SpanRange, least: Span, most: Span) -> SpanRange {
    let low = range.least.clamp(least, most);
    SpanRange { least: low, most: range.most.clamp(low, most) }
}

fn clamp_time(at: Time) -> Time {
    at.min(Time(DURATION_MAX.0))
}

/// Clamps the parameters of a delay distribution. Times are rounded to whole µs, shape parameters are rounded to
/// six decimals, and NaN is replaced.
pub(super) fn clamp_delay(delay: &Delay) -> Delay {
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
            Delay::Pareto { least: us(*least), alpha: shape(*alpha, PARETO_ALPHA_MIN, PARETO_ALPHA_MAX) }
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
            let is_plain = parts.iter().all(|(_, distribution)| !matches!(distribution, Delay::Mixed(_)));
            let whole: u64 = parts.iter().map(|(share, _)| u64::from(*share)).sum();
            if is_plain && whole == 1_000_000 && parts.len() <= MIXTURE_COMPONENTS_MAX {
                Delay::Mixed(
                    parts
                        .iter()
                        .map(|(share, distribution)| (*share, self::clamp_delay(distribution)))
                        .collect(),
                )
            } else {
                Delay::NONE
            }
        }
    }
}

pub(super) fn clamp_network(network: &Network) -> Network {
    Network {
        delay: clamp_delay(&network.delay),
        own: network.own.iter().map(|(kind, own)| (*kind, clamp_delay(own))).collect(),
        clients: clamp_delay(&network.clients),
        loss_ppm: clamp_ppm(network.loss_ppm),
        duplicate_ppm: clamp_ppm(network.duplicate_ppm),
        fifo: network.fifo,
    }
}

/// Clamps a client's settings for a cluster of `nodes` nodes.
pub(super) fn clamp_client(plan: &ClientPlan, nodes: usize) -> ClientPlan {
    let reads = plan.reads.min(100);
    ClientPlan {
        start: clamp_time(plan.start),
        limit: plan.limit,
        pace: match plan.pace {
            Pace::Closed { window, think } => Pace::Closed {
                window: window.clamp(1, WINDOW_MAX),
                think: clamp_range(think, Span(0), DURATION_MAX),
            },
            Pace::Open { every } => {
                Pace::Open { every: clamp_range(every, REQUEST_INTERVAL_MIN, DURATION_MAX) }
            }
        },
        in_turn: plan.in_turn && matches!(plan.pace, Pace::Closed { .. }),
        target: plan.target.filter(|node| node.index() < nodes),
        local: plan.local,
        asks: plan.asks,
        reads,
        cas: plan.cas.min(100 - reads),
        key: plan.key,
        keys: plan.keys.clamp(1, KEYS_MAX),
        retry: plan.retry.clamp(RETRY_TIMEOUT_MIN, DURATION_MAX),
    }
}

/// Restricts a fault to the existing nodes, or returns `None` if it no longer applies.
pub(super) fn clamp_fault(fault: &Fault, nodes: usize) -> Option<Fault> {
    let everyone = NodeSet::full(nodes);
    let kind = match &fault.kind {
        FaultKind::Partition { groups } => {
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
            FaultKind::Partition { groups: kept }
        }
        FaultKind::Cut { from, to } => FaultKind::Cut { from: from.and(everyone), to: to.and(everyone) },
        FaultKind::Slow { from, to, extra } => {
            FaultKind::Slow { from: from.and(everyone), to: to.and(everyone), extra: clamp_delay(extra) }
        }
        FaultKind::Loss { links, ppm } => {
            let links = links.map(|(from, to)| (from.and(everyone), to.and(everyone)));
            FaultKind::Loss {
                links: links.filter(|links| *links != (everyone, everyone)),
                ppm: clamp_ppm(*ppm),
            }
        }
        FaultKind::Jump { nodes, by_ms } => {
            let most = JUMP_MAX as i32;
            FaultKind::Jump { nodes: nodes.and(everyone), by_ms: (*by_ms).clamp(-most, most) }
        }
        kind @ (FaultKind::Crash { node, .. }
        | FaultKind::Pause { node }
        | FaultKind::AgentPause { node }
        | FaultKind::DiskStall { node }) => (node.index() < nodes).then(|| kind.clone())?,
    };
    let from = clamp_time(fault.from);
    let until = fault
        .until
        .map(|until| if until > from { until.min(Time(FAULT_END_MAX.0)) } else { from + FAULT_DURATION_MIN });
    let mut fitted = fault.with_kind(kind);
    (fitted.from, fitted.until) = (from, until);
    Some(fitted)
}

/// Whether this protocol on `nodes` nodes can send such a message.
fn is_possible_message(message: MessageSelector, nodes: usize, spec: &Spec) -> bool {
    match message {
        MessageSelector::Numbered(number) => number > 0,
        MessageSelector::Named(MessageName { from, to, kind, nth, .. }) => {
            from != to
                && from.index().max(to.index()) < nodes
                && usize::from(kind) < spec.messages.len()
                && spec.message_kind(kind) == kind
                && (1..=NTH_MAX).contains(&nth)
        }
    }
}

/// Clamps a manual action, or returns `None` if its node, timer or message cannot exist.
pub(super) fn clamp_manual_action(action: &ManualAction, nodes: usize, spec: &Spec) -> Option<ManualAction> {
    if action.message().is_some_and(|message| !is_possible_message(message, nodes, spec)) {
        return None;
    }
    let by_most = |by: Span| by.min(DURATION_MAX);
    Some(match *action {
        ManualAction::Timeout { node, timer, .. } | ManualAction::PutOff { node, timer, .. }
            if node.index() >= nodes || usize::from(timer) >= spec.timers.len() =>
        {
            return None;
        }
        ManualAction::Propose { node, .. } if node.index() >= nodes => return None,
        ManualAction::Drop { message, at } => ManualAction::Drop { message, at: clamp_time(at) },
        ManualAction::Deliver { message, at } => ManualAction::Deliver { message, at: clamp_time(at) },
        ManualAction::Hold { message, at, until } => {
            let at = clamp_time(at);
            let until = until.map(|until| until.clamp(at, Time(FAULT_END_MAX.0)));
            ManualAction::Hold { message, at, until }
        }
        ManualAction::Delay { message, by } => ManualAction::Delay { message, by: by_most(by) },
        ManualAction::Duplicate { message, by } => ManualAction::Duplicate { message, by: by_most(by) },
        ManualAction::Timeout { node, timer, at } => {
            ManualAction::Timeout { node, timer, at: clamp_time(at) }
        }
        ManualAction::PutOff { node, timer, by, at } => {
            ManualAction::PutOff { node, timer, by: by_most(by), at: clamp_time(at) }
        }
        ManualAction::Propose { node, op, at } => ManualAction::Propose { node, op, at: clamp_time(at) },
    })
}

//! Generates descriptions of claims, story triggers and the results of checking them.

use super::claim::{Claim, DecisionScope, EventPattern, FaultSelector};
use super::occurrences::Occurrence;
use crate::model::{InconclusivePeriod, NodeId, Site, Span, Spec, Time, Witness};
use crate::scenario::format::reader::format_ms;
use crate::scenario::format::{fault, manual_action};
use crate::scenario::story::placement::StoryPosition;
use crate::scenario::story::trigger::{StoryTrigger, Trigger};
use crate::scenario::{LocalizedText, words};
use crate::sim::SimulatedRun;

impl Claim {
    /// Describes the claim in one line.
    #[must_use]
    pub fn text(&self, spec: &Spec) -> LocalizedText {
        self.text_at(spec, &[])
    }

    /// Describes the claim in one line, using the names in `sites`.
    #[must_use]
    pub fn text_at(&self, spec: &Spec, sites: &[Site]) -> LocalizedText {
        if *self == Self::CLEAN {
            return words!("No property is ever violated.");
        }
        let subject = self.what.describe(spec, sites);
        let times = match (self.at_least, self.at_most) {
            (_, Some(0)) => words!("never"),
            (1, None) => words!("at least once"),
            (least, None) => words!("at least {least} times", least),
            (1, Some(1)) => words!("exactly once"),
            (0, Some(1)) => words!("at most once"),
            (least, Some(most)) if least == most => {
                words!("exactly {most} times", most)
            }
            (0, Some(most)) => words!("at most {most} times", most),
            (least, Some(most)) => {
                words!("{least} to {most} times", least, most)
            }
        };
        let ms = |at: Time| format_ms(Span(at.0));
        match (self.from, self.by) {
            (Time(0), None) => words!("{subject}: {times}.", subject, times),
            (Time(0), Some(by)) => words!("{subject}: {times} by {by} ms.", subject, times, by = ms(by)),
            (from, None) => {
                words!("{subject}: {times} from {from} ms onwards.", subject, times, from = ms(from))
            }
            (from, Some(by)) => {
                words!(
                    "{subject}: {times} between {from} and {by} ms.",
                    subject,
                    times,
                    from = ms(from),
                    by = ms(by)
                )
            }
        }
    }
}

impl EventPattern {
    pub(super) fn describe(self, spec: &Spec, sites: &[Site]) -> LocalizedText {
        let who = |node: Option<NodeId>| match (node, node.and_then(crate::scenario::site_member)) {
            (_, Some(node)) => match sites.iter().find(|site| site.nodes.contains(node)) {
                Some(site) => words!("a node in {site}", site = site.name),
                None => words!("a node in the same site as {node}", node),
            },
            (Some(node), None) => LocalizedText::each(|_| node.to_string()),
            (None, None) => words!("a node"),
        };
        let named = |node: NodeId| who(Some(node));
        match self {
            Self::Violated(Some(property)) => words!("“{name}” is violated", name = property.name),
            Self::Violated(None) => words!("a property is violated"),
            Self::Stuck(Some(property)) => words!("the liveness check “{name}” fails", name = property.name),
            Self::Stuck(None) => words!("a liveness check fails"),
            Self::Reached(property) => words!("the milestone “{name}” is reached", name = property.name),
            Self::Role { role, node } => {
                // The role may be missing if the claim was written for another protocol.
                let role = spec.roles.get(usize::from(role)).map_or(text!("?"), |role| role.name);
                let who = who(node);
                words!("{who} becomes “{role}”", who, role)
            }
            Self::Rule { rule, node } => {
                let (who, rule) =
                    (who(node), spec.rules.get(usize::from(rule)).map_or("?", |rule| rule.name));
                words!("rule {rule} fires on {who}", rule, who)
            }
            Self::Decided { at, value } => {
                let at = match at {
                    DecisionScope::Anywhere => words!("on at least one node"),
                    DecisionScope::Everywhere => words!("on every node"),
                    DecisionScope::Node(node) => words!("on {node}", node = named(node)),
                };
                let what = match value {
                    None => words!("a value"),
                    Some(value) => words!("the value “{value}”", value),
                };
                words!("{what} is decided {at}", what, at)
            }
            Self::Fault { which, node } => {
                let what = match which {
                    FaultSelector::Nth(number) => {
                        words!("fault {number}", number)
                    }
                    FaultSelector::Kind(name) => fault::describe_kind(name),
                    FaultSelector::Any => fault::describe_kind(""),
                };
                match node {
                    Some(node) => {
                        words!("{what} affects {node}", what, node = named(node))
                    }
                    None => words!("{what} begins", what),
                }
            }
            Self::Outage(Span(0)) => words!("writes stop"),
            Self::Outage(limit) => words!("an outage exceeds {limit} ms", limit = format_ms(limit)),
            Self::SlowWrite(limit) => words!("a write takes over {limit} ms", limit = format_ms(limit)),
            Self::Hand(name) => manual_action::describe_kind(name),
            Self::Answered { client, node } => {
                let who = match client {
                    Some(client) => words!("client c{number}", number = client.0 + 1),
                    None => words!("a client"),
                };
                match node {
                    Some(node) => words!("{who} receives a reply from {node}", who, node = named(node)),
                    None => words!("{who} receives a reply", who),
                }
            }
        }
    }
}

impl Trigger {
    /// Describes what the step waits for in one line, using the names in `sites`.
    #[must_use]
    pub fn text_at(&self, spec: &Spec, sites: &[Site]) -> LocalizedText {
        match self {
            Self::Claim(claim) => claim.text_at(spec, sites),
            Self::Anchor(anchor) => words!("the step waits until {what}.", what = anchor.describe(spec)),
        }
    }
}

impl StoryTrigger {
    /// Describes the trigger at the point in the run where it fired, for example “when S1 becomes “leader””.
    #[must_use]
    pub fn text(&self, run: &dyn SimulatedRun, told: StoryPosition) -> LocalizedText {
        let (what, times) = match self.when {
            Trigger::Claim(Claim { what, at_least, .. }) => {
                let action = if let EventPattern::Rule { rule, .. } = what {
                    describe_rule_action(run, told.event + u32::from(self.before), rule)
                } else {
                    None
                };
                (action.unwrap_or_else(|| what.describe(run.spec(), sites(run))), at_least)
            }
            Trigger::Anchor(anchor) => (anchor.describe(run.spec()), 1),
        };
        // Chinese has a space after Latin letters.
        let gap = if what.zh.ends_with(|last: char| last.is_ascii()) { " " } else { "" };
        match (self.before, times) {
            (true, _) => words!("before {what}", what, gap),
            (false, 0 | 1) => words!("when {what}", what, gap),
            (false, times) => words!("when {what} ({times} times)", what, gap, times),
        }
    }
}

/// Describes what a node does when it applies `rule` in an event, omitting the reason. For example: “S1 votes for
/// S2 in term 1”.
fn describe_rule_action(run: &dyn SimulatedRun, event: u32, rule: u8) -> Option<LocalizedText> {
    let mut fired = run.trace().event(event).iter().filter_map(|record| Some((record.node, record.rule()?)));
    let (node, fact) = fired.find(|(_, fact)| fact.code == rule)?;
    let word = run.spec().rules.get(usize::from(rule))?;
    Some(LocalizedText::each(|lang| {
        let (sentence, marks) = (word.sentence(node, &fact, lang), lang.marks());
        let ends = [marks.colon.to_owned(), format!("{}{}", marks.stop, marks.space), " because ".to_owned()];
        let end = ends.iter().filter_map(|end| sentence.find(end)).min().unwrap_or(sentence.len());
        sentence[..end].trim_end_matches(['.', ',']).to_owned()
    }))
}

pub(super) fn describe_inconclusive_check(doubt: &InconclusivePeriod) -> LocalizedText {
    let ms = |at: Time| format_ms(Span(at.0));
    let (from, name, why) = (ms(doubt.from.0), doubt.property.name, doubt.why);
    match doubt.until {
        None => {
            words!(
                "inconclusive: “{name}” could not be checked from {from} ms onwards, because {why}",
                name,
                from,
                why
            )
        }
        Some((until, _)) => words!(
            "inconclusive: “{name}” could not be checked between {from} and {until} ms, because {why}",
            name,
            from,
            until = ms(until),
            why
        ),
    }
}

pub(super) fn describe_occurrences(hits: &[Occurrence], why: Option<&Witness>) -> LocalizedText {
    let Some((at, _, node)) = hits.first() else { return words!("it did not happen") };
    let (at, count) = (format_ms(Span(at.0)), hits.len());
    let what = match count {
        1 => words!("it happened once, at {at} ms", at),
        _ => words!("it happened {count} times, first at {at} ms", count, at),
    };
    let what = match node {
        Some(node) => words!("{what} ({node})", what, node),
        None => what,
    };
    match why {
        Some(why) => words!("{what}: {why}", what, why = LocalizedText::each(|lang| why.sentence(lang))),
        None => what,
    }
}

pub(super) fn sites(run: &dyn SimulatedRun) -> &[Site] {
    &run.plan().topology.sites
}

//! Responds to a change with what it did, most important difference first, and shows the moment of that difference.

use super::changes::Scope;
use super::{Lab, Selection, Session, Side};
use crate::explain::{Difference, Effect, Fact, configuration_facts, describe, diff, facts};
use crate::model::{Lang, Span, Time, said};
use crate::scenario::{Parameter, View, Words};
use crate::sim::Progress;
use crate::verdict::RunSummary;
use crate::view::{self, SAME_OUTCOME};

/// The time by which a replay begins before what a change has disturbed.
const LEAD_IN: Span = Span::ms(15);

/// The answer to a moved fault or to other votes, which takes the place of the narrator's sentence.
#[doc(hidden)]
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Consequence {
    /// The sentence, and the smaller text below it.
    pub say: (Words, Words),
    /// Whether the run has failed, or can now break.
    pub is_bad: bool,
    /// The view that shows it.
    pub view: View,
    /// The time from which the run is worth watching.
    pub from: Time,
    /// The moment that shows it; `None`: any.
    at: Option<Time>,
}

/// What a change did in brief, and its consequence if a parameter was set.
type Response = (Words, Option<Consequence>);

/// Compares a lab with itself before a change. It is made by the change, so the page loads its code only then.
type Comparison = Box<dyn Fn(&Lab) -> Option<Response>>;

/// The last change, and what is said about it.
pub(super) struct Reply {
    side: Side,
    /// The votes that were stepped, and whether upwards.
    step: Option<(Parameter, bool)>,
    compare: Comparison,
    said: Option<Response>,
    /// The moment at which the consequence stands; `None` until the changed run is there.
    at: Option<Time>,
}

impl Session {
    /// The effect of the last change on a lab's run, in words; `None` if the change was made in the other lab.
    #[must_use]
    pub fn reply(&self, side: Side, lang: Lang) -> Option<String> {
        let (difference, _) = self.reply.as_ref().filter(|reply| reply.side == side)?.said.as_ref()?;
        // A fork is compared with the first run instead.
        (self.is_edited() && self.scenario.fork().is_none()).then(|| difference.get(lang).to_owned())
    }

    /// The answer to the last [`Intent::Set`](super::Intent::Set) outside a goal, until the run moves on.
    #[doc(hidden)]
    #[must_use]
    pub fn consequence(&self) -> Option<&Consequence> {
        let stands = |reply: &&Reply| reply.at.is_none_or(|at| at == self.playback.wanted);
        let reply = self.reply.as_ref().filter(|_| !self.playback.playing && self.task.is_none());
        reply.filter(stands)?.said.as_ref()?.1.as_ref()
    }

    /// Notes the run with the focus before it is changed, by setting a parameter or otherwise. A change that
    /// continues a gesture is compared with the run before the gesture, and so is a further step of
    /// the same votes in the same direction, unless it mends what the last step has done.
    pub(super) fn expect_change(&mut self, scope: Scope, goes_on: bool) {
        let step = scope.step();
        let is_further = |reply: &Reply| step.is_some() && (reply.side, reply.step) == (self.focus, step);
        let is_further = self.reply.as_ref().is_some_and(is_further);
        let was_bad = self.reply.as_ref().is_some_and(|reply| is_bad(&reply.said));
        if goes_on || is_further && !was_bad {
            self.reply.iter_mut().for_each(|reply| reply.at = None);
            return;
        }
        let first = self.reply.take().filter(|_| is_further).map(|reply| reply.compare);
        self.reply = RunSummary::finished(self.run()).map(|before| {
            let compare = Box::new(move |lab: &Lab| {
                let since_first = first.as_ref().and_then(|compare| compare(lab));
                Some(since_first).filter(is_bad).unwrap_or_else(|| compare(&before, lab, scope.parameter()))
            });
            Reply { side: self.focus, step, compare, said: None, at: None }
        });
    }

    /// Compares the changed run with the one before, once it is complete.
    pub(super) fn answer_change(&mut self) {
        let Some(reply) = self.reply.as_ref().filter(|reply| reply.at.is_none()) else { return };
        let lab = self.lab(reply.side).filter(|lab| lab.progress == Progress::Done && lab.coming.is_none());
        let Some(said) = lab.map(&reply.compare) else { return };
        // The playhead stays in the workbench, in a goal, and beside the open menu of a node.
        let may_move = self.narrator.reader.answers
            && self.task.is_none()
            && !matches!(self.selection, Selection::Node(_));
        let shown = said.as_ref().and_then(|(_, consequence)| consequence.as_ref()?.at).filter(|_| may_move);
        if let Some(reply) = &mut self.reply {
            (reply.said, reply.at) = (said, Some(shown.unwrap_or(self.playback.wanted)));
        }
        if let Some(at) = shown {
            self.left_at.get_or_insert(self.playback.wanted);
            self.when_computed(move |session| {
                session.seek(at);
                session.arrive();
            });
        }
    }
}

fn is_bad(said: &Option<Response>) -> bool {
    matches!(said, Some((_, Some(Consequence { is_bad: true, .. }))))
}

/// Compares a lab's run with the one before a change.
fn compare(before: &RunSummary, lab: &Lab, parameter: Option<Parameter>) -> Option<Response> {
    let now = RunSummary::finished(lab.run())?;
    let differences = diff(before, &now);
    let first = differences.first();
    // A gain is never reported without its cost, nor a cost without its gain. Nothing makes up for a failure, though.
    let is_opposite = |other: &&Difference| {
        other.effect != Effect::Neither
            && first.is_some_and(|first| first.effect != other.effect && !first.edited.is_alarming())
    };
    let opposite = differences.iter().find(is_opposite);
    let mut alarms = facts(&now, Time(0));
    alarms.extend(configuration_facts(&now.configuration).into_iter().map(|fact| (fact, None)));
    alarms.retain(|(fact, _)| fact.is_alarming());
    let remaining =
        alarms.iter().find(|(fact, _)| differences.iter().all(|difference| difference.edited != *fact));
    let headline =
        |lang: Lang| first.map_or_else(|| SAME_OUTCOME.get(lang).to_owned(), |first| describe(first, lang));
    let caveats = |lang: Lang| {
        let remaining =
            remaining.map(|(fact, _)| said!(lang, "As before, {fact}.", fact = fact.clause(lang)));
        remaining.into_iter().chain(opposite.map(|opposite| describe(opposite, lang))).collect::<Vec<_>>()
    };
    let brief = Words::each(|lang| [vec![headline(lang)], caveats(lang)].concat().join(lang.marks().space));
    let Some(parameter) = parameter else { return Some((brief, None)) };

    let subject = first.map(|first| (&first.edited, first.at)).or(remaining.map(|(fact, at)| (fact, *at)));
    let alarm = subject.map(|(fact, _)| fact).filter(|fact| fact.is_alarming());
    let violation =
        lab.run().violations().first().filter(|_| matches!(alarm, Some(Fact::Lost(_) | Fact::Violation(_))));
    // An outage comes with its cause, so it explains the first difference best.
    let mut others = differences.iter().skip(1).filter(|other| Some(*other) != opposite);
    let outage = others.clone().find(|other| matches!(other.edited, Fact::Outage(Some(_))));
    let next = outage.or(others.next().filter(|_| opposite.is_none() && alarm.is_none()));
    let details = Words::each(|lang| {
        let witness = violation.map(|violation| view::of_violation(violation, lang).text);
        let reason = witness.or_else(|| next.map(|next| describe(next, lang)));
        reason.into_iter().chain(caveats(lang)).collect::<Vec<_>>().join(lang.marks().space)
    });
    // A run that still fails says so first, and a lesser difference below.
    let say = match remaining.zip(first).filter(|((_, at), first)| {
        at.is_some() && !first.edited.is_alarming() && !first.original.is_alarming()
    }) {
        Some(_) => (Words::each(|lang| caveats(lang).swap_remove(0)), Words::each(headline)),
        None => (Words::each(headline), details),
    };
    let is_of_quorums = matches!(alarm, Some(Fact::DisjointQuorums(_) | Fact::LoneForker(_)));
    let start = parameter.fault_in(&lab.scenario).map(|fault| fault.from);
    // Without a moment of its own, a change of votes is shown at the first quorum.
    let quorum = now
        .leaders
        .first()
        .map(|leader| leader.from.0)
        .or(now.requests.iter().find_map(|one| one.succeeded()));
    let at = subject.and_then(|(_, at)| at).max(start).or(quorum).unwrap_or(now.end);
    let consequence = Consequence {
        say,
        is_bad: !alarms.is_empty(),
        view: if is_of_quorums { View::Quorums } else { View::Scene },
        from: Time(start.map_or(0, |start| start.0.saturating_sub(LEAD_IN.0))).max(lab.scenario.start),
        at: (!is_of_quorums).then_some(at),
    };
    Some((brief, Some(consequence)))
}

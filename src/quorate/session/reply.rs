//! Answers a change: says what it did, the most important difference first, and shows the moment that tells it.

use super::{Lab, Selection, Session, Side};
use crate::model::{Fate, Lang, NodeId, NodeSet, PropertyKind, PropertyWord, Span, Time, Violation, said};
use crate::scenario::{Gap, Parameter, Scenario, View, Words};
use crate::sim::{Cluster, Progress};
use crate::verdict::ending::{Ending, stated};
use crate::view::{self, Gist, Rank, names};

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

/// Compares a lab with itself before a change. It is made by the change, so the page loads its code only then.
type Comparison = Box<dyn Fn(&Lab) -> Option<(Words, Option<Consequence>)>>;

/// What a changed run is compared with.
struct Before {
    gist: Gist,
    had_gap: bool,
    forker: Option<NodeId>,
    points: Vec<(&'static PropertyWord, Time)>,
}

/// The points that a run reaches, and when.
fn reached(run: &dyn Cluster) -> Vec<(&'static PropertyWord, Time)> {
    let points = run.standings().into_iter().filter(|one| one.kind == PropertyKind::Sometimes);
    points
        .filter_map(|one| if let Fate::True { at, .. } = one.fate { Some((one.word, at)) } else { None })
        .collect()
}

/// The last change, and what is said about it.
pub(super) struct Reply {
    side: Side,
    /// The votes that were stepped, and whether upwards.
    step: Option<(Parameter, bool)>,
    compare: Comparison,
    said: Option<(Words, Option<Consequence>)>,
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
    /// the same votes in the same direction.
    pub(super) fn expect_change(&mut self, parameter: Option<Parameter>, goes_on: bool) {
        let step = self.step;
        let is_further = |reply: &Reply| step.is_some() && (reply.side, reply.step) == (self.focus, step);
        if goes_on || self.reply.as_ref().is_some_and(is_further) {
            self.reply.iter_mut().for_each(|reply| reply.at = None);
            return;
        }
        let scenario = &self.focused().scenario;
        let (had_gap, forker) = (scenario.gap().is_some(), scenario.lone_forker());
        self.reply = Gist::of(self.run()).map(|gist| {
            let before = Before { gist, had_gap, forker, points: reached(self.run()) };
            let compare = Box::new(move |lab: &Lab| compare(&before, lab, parameter));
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

/// The most important difference from an earlier run, and the consequence of the parameter that was set.
fn compare(
    earlier: &Before,
    lab: &Lab,
    parameter: Option<Parameter>,
) -> Option<(Words, Option<Consequence>)> {
    let &Before { gist: ref before, had_gap, forker, .. } = earlier;
    let (scenario, run) = (&*lab.scenario, lab.run());
    let (now, gap) = (Gist::of(run)?, scenario.gap());
    let (rank, at) = now.rank(before);
    let is_about_gap = rank > Rank::Broken && gap.is_some() != had_gap;
    let of_run = Words::each(|lang| now.since(before, lang));
    let difference = if is_about_gap { Words::each(|lang| gap_words(gap, lang)) } else { of_run.clone() };
    let Some(parameter) = parameter else { return Some((difference, None)) };
    let fault = parameter.fault_in(scenario);
    let ending = Ending::of(run, fault, None);
    // The answer to a moved fault names the ending's property, and any other the first that breaks.
    let is_named = |broken: &&Violation| {
        fault.is_none() && rank == Rank::Broken
            || ending.property().is_none_or(|named| named == broken.property)
    };
    let witness = run.violations().iter().find(is_named);
    let witness = witness.map(|broken| Words::each(|lang| view::of_violation(broken, lang).text));
    let mut consequence = Consequence {
        say: (difference.clone(), Words::default()),
        is_bad: ending.has_failed(),
        view: View::Scene,
        from: Time(ending.moments.0.0.saturating_sub(LEAD_IN.0)).max(scenario.start),
        at: Some(ending.moments.1),
    };
    if fault.is_some() {
        // That a failure is gone matters most, unless the run only ends before it can get stuck.
        let is_mended =
            !ending.has_failed() && (rank < Rank::Stuck || rank == Rank::Stuck && !ending.is_untried);
        // Where clients notice nothing, a point that is newly reached is what the fault has done.
        let is_new = |(point, _): &(&PropertyWord, Time)| earlier.points.iter().all(|(old, _)| old != point);
        let point = reached(run).into_iter().find(is_new).filter(|_| !is_mended && ending.is_served());
        consequence.at = point.map(|(_, at)| at).or(consequence.at);
        let sentences = |lang: Lang| {
            let point = point.map(|(point, _)| stated(point, lang));
            let mended = is_mended.then(|| of_run.get(lang).to_owned()).or(point);
            let witness = witness.as_ref().map(|witness| witness.get(lang).to_owned());
            let mut all: Vec<_> = mended.into_iter().chain(ending.sentences(lang)).chain(witness).collect();
            if all.len() == 1 {
                // Without clients, the difference is all that there is to say.
                let place = usize::from(ending.has_failed() || !run.history().operations().is_empty());
                all.insert(place, of_run.get(lang).to_owned());
            }
            all
        };
        consequence.say = (
            Words::each(|lang| sentences(lang).remove(0)),
            Words::each(|lang| sentences(lang)[1..].join(lang.marks().space)),
        );
    } else if let Some(gap) =
        gap.filter(|_| witness.is_none() && rank > Rank::Broken && (!had_gap || !ending.has_failed()))
    {
        let more =
            |lang: Lang| if ending.has_failed() { gap_words(Some(gap), lang) } else { harm(gap, lang) };
        consequence.say = (Words::each(|lang| apart(gap, lang)), Words::each(more));
        (consequence.is_bad, consequence.view, consequence.at) = (true, View::Quorums, None);
    } else if let Some(node) = scenario
        .lone_forker()
        .filter(|node| forker != Some(*node) && rank > Rank::Stuck && !ending.has_failed())
    {
        let forks = |lang: Lang| said!(lang, "If {node} lies, it can now fork the log alone.", node);
        consequence.say = (Words::each(forks), Words::each(|lang| needs(scenario, lang).unwrap_or_default()));
        (consequence.is_bad, consequence.view, consequence.at) = (true, View::Quorums, None);
    } else if rank > Rank::Request && !ending.has_failed() && needs(scenario, Lang::En).is_some() {
        let is_trivial = now.has_leaders_of(before);
        let more = |lang: Lang| {
            let lesson = always(scenario, lang).filter(|_| !had_gap);
            let difference = (lesson.is_none() || !is_trivial).then(|| difference.get(lang).to_owned());
            difference.into_iter().chain(lesson).collect::<Vec<_>>().join(lang.marks().space)
        };
        consequence.say = (Words::each(|lang| needs(scenario, lang).unwrap_or_default()), Words::each(more));
        // Among nodes with other jobs, the bar of the votes shows it better.
        let view = if scenario.layout().groups.len() > 1 { View::Scene } else { View::Quorums };
        (consequence.view, consequence.at) = (view, None);
    } else if rank > Rank::Request && ending.has_failed() {
        let more = witness.unwrap_or(of_run);
        let more = |lang: Lang| said!(lang, "The run failed before, too. {more}", more = more.get(lang));
        consequence.say = (Words::each(|lang| ending.sentences(lang).remove(0)), Words::each(more));
    } else {
        let needed = Words::each(|lang| needs(scenario, lang).unwrap_or_default());
        consequence.say = (of_run, witness.unwrap_or(needed));
        consequence.at = at.or(consequence.at.filter(|_| ending.has_failed()));
    }
    Some((difference, Some(consequence)))
}

/// Says that quorums can now miss each other, or no longer can.
fn gap_words(gap: Option<Gap>, lang: Lang) -> String {
    match gap {
        Some(Gap { why, .. }) => said!(lang, "Two quorums can now miss each other, so {why}.", why),
        None => said!(lang, "The quorums meet again."),
    }
}

/// Names two quorums that share no node.
fn apart(gap: Gap, lang: Lang) -> String {
    let [one, other] = gap.quorums.map(|nodes: NodeSet| names::few(&nodes.iter().collect::<Vec<_>>(), lang));
    match gap.quorums.map(NodeSet::len) {
        [1, 1] => said!(lang, "{one} is a quorum alone, and so is {other}.", one, other),
        [1, _] => said!(lang, "{one} is a quorum alone, and so are {other} together.", one, other),
        [_, 1] => {
            said!(lang, "{one} is a quorum alone, and so are {other} together.", one = other, other = one)
        }
        _ => said!(lang, "{one} are a quorum, and so are {other}. They share no node.", one, other),
    }
}

fn harm(gap: Gap, lang: Lang) -> String {
    said!(lang, "Nothing breaks in this run, but {why}.", why = gap.why)
}

/// Says that no weights part two majorities; `None` unless every threshold is a majority that follows the weights,
/// and these stay the same throughout the run.
fn always(scenario: &Scenario, lang: Lang) -> Option<String> {
    let (spec, total) = (scenario.spec(), scenario.votes().total().0);
    let follows = |(phase, votes): (usize, &u32)| !scenario.is_pinned(phase) && *votes == total / 2 + 1;
    let why = spec.must_meet.first().filter(|_| spec.byzantine.is_none() && scenario.changes.is_empty())?.why;
    scenario.thresholds.iter().enumerate().all(follows).then(|| {
        said!(lang, "Two majorities meet, whatever the weights. If a lower mark parts them, {why}.", why)
    })
}

/// Says what a quorum takes; `None` unless the same votes decide every phase of one group.
fn needs(scenario: &Scenario, lang: Lang) -> Option<String> {
    let [rule] = &scenario.rules()[..] else { return None };
    let (mut thresholds, total) = (rule.thresholds(), rule.total().0);
    thresholds.dedup();
    let &[needed] = thresholds.as_slice() else { return None };
    let is_plain = rule.others().is_empty() && needed <= total && scenario.layout().copies.is_none();
    let alone = scenario.nodes().filter(|node| rule.weight_of(*node).0 >= needed).collect::<Vec<_>>();
    is_plain.then(|| match alone[..] {
        [node] => said!(
            lang,
            "A quorum now takes {needed} of {total} votes, which {node} has alone.",
            needed,
            total,
            node
        ),
        _ => said!(lang, "A quorum now takes {needed} of {total} votes.", needed, total),
    })
}

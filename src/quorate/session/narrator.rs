//! Tells a run while it plays: keeps the present stop, how long its sentence stays, the reader's answers and
//! their goal.

use super::author::Ways;
use super::lab::Lab;
use super::playback::passed;
use crate::model::{Lang, NodeSet, Text, Time};
use crate::scenario::{Census, Goal, Question, Scenario, Task, Words, fingerprint};
use crate::sim::{Cluster, Moment, Record};
use crate::tell::{Reader, Said, Stop, Tale, reading_ms};
use crate::view::{Caption, TallyRing};
use std::collections::BTreeMap;
use std::rc::Rc;

/// A rough average of the time between two stops, in ms.
const BETWEEN_MS: f64 = 1_500.0;
/// A rough average of the time to read a sentence without technical terms, in ms.
const PLAIN_MS: f64 = 2_500.0;

const REACHED: Text = text!("You have reached the goal.");
const NOT_REACHED: Text = text!("You have not reached the goal yet.");
const RULED_OUT: Text = text!("To reach the goal, you must prevent this.");

/// The tale of the run with the focus, and a position in it.
#[derive(Default)]
pub(super) struct Narrator {
    pub(super) reader: Reader,
    tale: Tale,
    /// The index of the present stop in the tale.
    pub(super) place: usize,
    /// The remaining time of the sentence, in ms.
    pub(super) left_ms: f64,
    /// The quorum that the event of the present stop completed.
    won: Option<TallyRing>,
    /// The progress towards the reader's goal.
    pub(super) outcome: Option<Standing>,
    /// The answers to the story's questions, by beat.
    answers: BTreeMap<usize, Answer>,
}

/// The result of checking a run against a goal.
pub(super) struct Standing {
    is_reached: bool,
    /// Events that the goal rules out and that happened anyway.
    against: Vec<u32>,
}

/// The source of the answer to a question.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Answer {
    /// The reader, with the answer of this index.
    Given(usize),
    /// The narrator, because the reader went on without answering.
    Shown,
}

impl Narrator {
    /// Makes the tale of a new or extended run: the story if `is_told`, else a plain account. If the present
    /// stop occurs in the new tale as well, it stays. Interventions that `origin` lacks are the reader's own.
    pub(super) fn take(&mut self, lab: &mut Lab, is_told: bool, origin: &Scenario) {
        let (last, scenario, run) = (self.stop().copied(), &*lab.scenario, &mut *lab.run);
        let tale = if is_told {
            Tale::of(scenario, &scenario.story, self.reader.answers, run)
        } else {
            Tale::plain(scenario, run)
        };
        let mut own = scenario.interventions.clone();
        own.retain(|act| !origin.interventions.contains(act));
        self.tale = tale.with_acts(&own, run);
        let event = run.moment().1;
        match self.tale.stops().iter().position(|stop| Some(*stop) == last) {
            Some(place) if event == self.tale.stops()[place].event => {
                self.place = place;
                self.won = lab.won(event);
            }
            Some(_) | None => self.land(lab),
        }
    }

    /// Whether much more of the run is computed than the tale covers.
    pub(super) fn is_behind(&self, run: &dyn Cluster) -> bool {
        let (known, computed) = (self.tale.until(), run.computed());
        computed > known && (computed >= run.end() || computed.0 / 2 > known.0)
    }

    /// Updates the present stop after somebody went to another moment.
    pub(super) fn land(&mut self, lab: &mut Lab) {
        let ((now, event), stops) = (lab.run.moment(), self.tale.stops());
        // The end of a quiet run shares its event with the last stop.
        let end =
            stops.iter().position(|stop| stop.said == Said::End && stop.at <= now && stop.event <= event);
        self.place = end.or(self.tale.at_moment((now, event))).unwrap_or(0);
        self.left_ms = 0.0;
        self.won = self.stop().filter(|stop| stop.event == event).and_then(|_| lab.won(event));
    }

    /// The present stop.
    pub(super) fn stop(&self) -> Option<&Stop> {
        self.tale.stops().get(self.place)
    }

    /// The stop that the run plays towards, and how many stops away it is. Somebody may have gone past some of
    /// them: the run never goes back to these.
    pub(super) fn next(&self, now: Time) -> Option<(i32, Stop)> {
        let later = (1..).zip(self.tale.stops().iter().skip(self.place + 1));
        later.map(|(by, stop)| (by, *stop)).find(|(_, stop)| stop.at >= now)
    }

    /// Lets wall time pass for the present sentence, and returns whether it had any time left.
    pub(super) fn stands(&mut self, wall_ms: f64) -> bool {
        let stood = self.left_ms > 0.0;
        self.left_ms -= passed(wall_ms);
        stood
    }

    /// Goes back to a beat of the story.
    pub(super) fn return_to(&mut self, beat: usize) {
        let found = self.tale.stops().iter().position(|stop| stop.said == Said::Beat(beat));
        self.place = found.unwrap_or(self.place);
    }

    /// Goes `by` stops forward, or back if negative, and returns the moment to show; `None` if there is no
    /// such stop.
    pub(super) fn go(&mut self, by: i32, lab: &mut Lab) -> Option<Moment> {
        let place = self.place.checked_add_signed(by as isize)?;
        let stop = *self.tale.stops().get(place)?;
        self.place = place;
        self.won = lab.won(stop.event);
        self.left_ms = self.reading(&self.caption(&stop, &lab.scenario, lab.run(), self.reader.lang));
        Some(stop.moment(lab.run()))
    }

    /// Lets the present sentence stay as long as it takes to read.
    pub(super) fn hold(&mut self, scenario: &Scenario, run: &dyn Cluster) {
        let caption = self.stop().map(|stop| self.caption(stop, scenario, run, self.reader.lang));
        self.left_ms = caption.map_or(0.0, |caption| self.reading(&caption));
    }

    /// The sentence of a stop, with what it means for the reader's goal.
    fn caption(&self, stop: &Stop, scenario: &Scenario, run: &dyn Cluster, lang: Lang) -> Caption {
        let mut caption = stop.caption(scenario, run, lang);
        let Some(outcome) = &self.outcome else { return caption };
        let verdict = match (stop.said, outcome.is_reached) {
            (Said::End, true) => REACHED,
            (Said::End, false) => NOT_REACHED,
            _ if outcome.against.contains(&stop.event) => RULED_OUT,
            _ => return caption,
        };
        if lang == Lang::En && !caption.small.is_empty() {
            caption.small.push(' ');
        }
        caption.small.push_str(verdict.get(lang));
        caption
    }

    fn reading(&self, caption: &Caption) -> f64 {
        reading_ms(&format!("{} {}", caption.text, caption.small)) * self.reader.pace
    }

    /// About how long it takes to watch the tale without its goals, in seconds, rounded to ten.
    pub(super) fn seconds(&self, scenario: &Scenario, run: &dyn Cluster, lang: Lang) -> u32 {
        let is_goal = |stop: &&Stop| {
            let beat = stop.said.beat().and_then(|beat| scenario.story.get(beat));
            beat.is_some_and(|beat| matches!(beat.task, Task::Reach(_)))
        };
        // A plain tale may have hundreds of sentences, and they are all about as long.
        let reading = |stop: &Stop| {
            if matches!(stop.said, Said::Plain(_)) {
                PLAIN_MS * self.reader.pace
            } else {
                self.reading(&stop.caption(scenario, run, lang))
            }
        };
        let told =
            self.tale.stops().iter().filter(|stop| !is_goal(stop)).map(|stop| reading(stop) + BETWEEN_MS);
        ((told.sum::<f64>() / 1e4).round() as u32 * 10).max(10)
    }

    /// The unanswered question at which the run waits, with its beat.
    pub(super) fn question<'a>(&self, scenario: &'a Scenario) -> Option<(usize, &'a Question)> {
        let beat = self.stop()?.said.beat()?;
        match &scenario.story.get(beat)?.task {
            Task::Answer(question) if !self.answers.contains_key(&beat) => Some((beat, question)),
            Task::Answer(_) | Task::Listen | Task::Reach(_) => None,
        }
    }

    /// The beat of the goal at which the run waits.
    pub(super) fn goal(&self, scenario: &Scenario) -> Option<usize> {
        let beat = self.stop()?.said.beat()?;
        matches!(scenario.story.get(beat)?.task, Task::Reach(_)).then_some(beat)
    }

    /// Records the answer to the question at which the run waits, and leaves time to read the explanation.
    /// Returns false if there is no such question or answer.
    pub(super) fn answer(&mut self, scenario: &Scenario, answer: Answer) -> bool {
        let Some((beat, question)) = self.question(scenario) else { return false };
        if matches!(answer, Answer::Given(place) if place >= question.answers.len()) {
            return false;
        }
        let lang = self.reader.lang;
        let said = format!("{} {}", question.right().get(lang), question.then.get(lang));
        self.left_ms = reading_ms(&said) * self.reader.pace;
        self.answers.insert(beat, answer);
        true
    }

    /// A reader who pauses at the explanation of an answer reads it then, so the run later continues without a delay.
    pub(super) fn pause(&mut self) {
        if self.stop().and_then(|stop| stop.said.beat()).is_some_and(|beat| self.answers.contains_key(&beat))
        {
            self.left_ms = 0.0;
        }
    }

    /// The moment of the first unanswered question between the present stop and the moment on show: the
    /// reader must not see beyond it.
    pub(super) fn barrier(&self, scenario: &Scenario, run: &dyn Cluster) -> Option<Moment> {
        self.next_question(scenario)
            .filter(|stop| self.tale.is_past(stop, run.moment()))
            .map(|stop| stop.moment(run))
    }

    /// The first unanswered question from the present stop on.
    pub(super) fn next_question(&self, scenario: &Scenario) -> Option<&Stop> {
        let asks =
            |beat: usize| scenario.story.get(beat).is_some_and(|beat| matches!(beat.task, Task::Answer(_)));
        let is_open = |stop: &&Stop| {
            stop.said.beat().is_some_and(|beat| asks(beat) && !self.answers.contains_key(&beat))
        };
        // Earlier questions do not count: somebody who was further has answered them.
        self.tale.stops().iter().skip(self.place).find(is_open)
    }

    /// Whether this event completed a quorum and is the one being told.
    pub(super) fn has_won(&self, event: u32) -> bool {
        self.won.is_some() && self.stop().is_some_and(|stop| stop.event == event)
    }

    /// Drops the narration, which a live run does not have.
    pub(super) fn clear(&mut self) {
        *self = Self { reader: self.reader, ..Self::default() };
    }

    pub(super) fn forget(&mut self) {
        self.answers.clear();
    }

    /// The present stop, as a reader sees it.
    pub(super) fn telling(&self, scenario: &Scenario, run: &dyn Cluster, lang: Lang) -> Option<Telling> {
        let stop = *self.stop()?;
        let mut caption = self.caption(&stop, scenario, run, lang);
        let (mut answer, mut ask) = (None, None);
        let beat = stop.said.beat();
        if let Some(beat) = beat
            && let Some(Task::Answer(question)) = scenario.story.get(beat).map(|beat| &beat.task)
        {
            answer = self.answers.get(&beat).copied();
            ask = Some(question.clone());
            if answer.is_some() && !question.then.get(lang).is_empty() {
                caption.text = scenario.quoted(question.then.get(lang));
                caption.small.clear();
            }
        }
        let show = stop.highlighted(scenario, run);
        let stops = self.tale.stops().len();
        let (place, won, is_goal) = (self.place, self.won.clone(), self.goal(scenario).is_some());
        Some(Telling { stop, caption, ask, answer, show, won, place, stops, is_goal })
    }
}

/// The narrator's sentence at a moment, with everything that is shown beside it.
#[derive(Clone, Debug, PartialEq)]
pub struct Telling {
    /// The stop of the tale.
    pub stop: Stop,
    /// The sentence, and the smaller text below it.
    pub caption: Caption,
    /// The question, if the stop asks one.
    pub ask: Option<Question>,
    /// The answer, if one was given.
    pub answer: Option<Answer>,
    /// The nodes that the sentence is about.
    pub show: NodeSet,
    /// The quorum that the event completed, with all its votes.
    pub won: Option<TallyRing>,
    /// The index of the stop in the tale.
    pub place: usize,
    /// The number of stops in the tale.
    pub stops: usize,
    /// Whether the stop is a goal.
    pub is_goal: bool,
}

/// A goal that is being tried, and the scenario whose story sets it.
pub(super) struct Lesson {
    pub(super) scenario: Rc<Scenario>,
    /// The beat of the goal.
    pub(super) beat: usize,
    /// The solution, if the reader was shown it.
    pub(super) shown: Option<Rc<Scenario>>,
    /// The lesson's undo and redo lists, while its author records a solution.
    pub(super) aside: Option<Ways>,
    /// The records of the lesson's own run; empty until that was on show.
    pub(super) records: Vec<Record>,
    /// Whether the last change was made at the playhead, as by a swipe, so that nothing of its effect has been seen.
    pub(super) is_unseen: bool,
}

impl Lesson {
    pub(super) const fn new(scenario: Rc<Scenario>, beat: usize) -> Self {
        Self { scenario, beat, shown: None, aside: None, records: Vec::new(), is_unseen: false }
    }

    pub(super) fn goal(&self) -> Option<&Goal> {
        self.scenario.goals().find(|(beat, _)| *beat == self.beat).map(|(_, goal)| goal)
    }

    /// The first field in which `scenario` differs from the lesson and that may not be changed. A reader may
    /// change what the goal allows; its author, anything that a solution can change.
    pub(super) fn fixed(&self, scenario: &Scenario) -> Option<&'static str> {
        if self.aside.is_some() {
            return self.scenario.fixed_for_all(scenario);
        }
        self.scenario.fixed(self.goal()?, scenario)
    }

    /// The goal, to be checked in this run.
    pub(super) fn goal_for(&self, run: &dyn Cluster) -> Option<Goal> {
        Some(self.goal()?.recoded(&self.scenario, run))
    }

    /// The next beat that is told after the goal.
    pub(super) fn next(&self) -> Option<usize> {
        let mut later = self.scenario.story.iter().enumerate().skip(self.beat + 1);
        later.find(|(_, beat)| !beat.is_draft()).map(|(place, _)| place)
    }
}

/// An attempt at a goal of the story, and how close it is.
#[derive(Clone, Debug, PartialEq)]
pub struct Trial {
    /// A name for the lesson, under which the reached goals are stored.
    pub id: String,
    /// The sentence of the goal, and the smaller text below it.
    pub say: (Words, Words),
    /// The beat of the goal.
    pub beat: usize,
    /// For each claim of the goal, whether it is true.
    pub claims: Vec<bool>,
    /// The reason that the first unmet claim is false, if that can be said plainly.
    pub obstacle: Option<Words>,
    /// Whether the scenario is the solution that the reader was shown.
    pub is_shown: bool,
    /// Whether the story ends with this goal.
    pub is_last: bool,
    /// The number of goals before this one in the story, and of all goals.
    pub number: (usize, usize),
}

/// A name for a lesson: that in the gallery, or else a hash (FNV-1a) of its story's words.
fn known_as(lesson: &Scenario) -> String {
    if !lesson.id.is_empty() {
        return lesson.id.clone();
    }
    let words =
        lesson.story.iter().flat_map(|beat| Lang::ALL.iter().map(|lang| beat.say.own(*lang).as_str()));
    format!("{:x}", fingerprint(&words.collect::<String>()))
}

impl Standing {
    pub(super) fn of(lesson: &Lesson, trial: &Trial, census: &Census, run: &dyn Cluster) -> Option<Self> {
        let against =
            lesson.goal_for(run)?.claims.iter().filter_map(|claim| claim.exceeded(census, run)).collect();
        Some(Self { is_reached: trial.is_reached(), against })
    }
}

impl Trial {
    /// Checks a scenario's run against a goal.
    pub(super) fn of(
        lesson: &Lesson,
        scenario: &Rc<Scenario>,
        census: &Census,
        run: &dyn Cluster,
    ) -> Option<Self> {
        let (story, beat) = (&lesson.scenario.story, lesson.beat);
        let claims = &lesson.goal_for(run)?.claims;
        let kept: Vec<bool> = claims.iter().map(|claim| claim.is_true(census, run)).collect();
        let missed = claims.iter().zip(&kept).find(|(_, ok)| !**ok);
        let (said, goals) = (story.get(beat)?, || lesson.scenario.goals());
        Some(Self {
            id: known_as(&lesson.scenario),
            say: (said.say.clone(), said.more.clone()),
            beat,
            obstacle: missed.and_then(|(claim, _)| claim.obstacle(census, run)),
            claims: kept,
            is_shown: lesson.shown.as_ref().is_some_and(|shown| Rc::ptr_eq(shown, scenario)),
            is_last: lesson.next().is_none(),
            number: (goals().take_while(|(other, _)| *other < beat).count(), goals().count()),
        })
    }

    /// Whether all claims of the goal are true.
    #[must_use]
    pub fn is_reached(&self) -> bool {
        self.claims.iter().all(|ok| *ok)
    }
}

//! Narrates a run during playback. It tracks the current step, the remaining display time of its caption, and the
//! reader's answers and goal.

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

/// The approximate playback time between two narration steps, in ms.
const BETWEEN_MS: f64 = 1_500.0;
/// The approximate time needed to read an automatically generated plain-language caption, in ms.
const PLAIN_MS: f64 = 2_500.0;

const REACHED: Text = text!("You have reached the goal.");
const NOT_REACHED: Text = text!("You have not reached the goal yet.");
const RULED_OUT: Text = text!("To reach the goal, you must prevent this.");

/// The narration of the focused run, and the current position in it.
#[derive(Default)]
pub(super) struct Narrator {
    pub(super) reader: Reader,
    tale: Tale,
    /// The index of the current narration step.
    pub(super) place: usize,
    /// The remaining display time of the current caption, in ms.
    pub(super) left_ms: f64,
    /// The quorum that the current step's event completed, if any.
    won: Option<TallyRing>,
    /// The progress towards the reader's goal.
    pub(super) outcome: Option<Standing>,
    /// The answers to the story's questions, by story step index.
    answers: BTreeMap<usize, Answer>,
}

/// The result of checking a run against a goal.
pub(super) struct Standing {
    is_reached: bool,
    /// The events that happened although the goal forbids them.
    against: Vec<u32>,
}

/// How a story's question was answered.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Answer {
    /// The reader chose the answer at this index.
    Given(usize),
    /// The narrator revealed the answer, because the reader skipped the question.
    Shown,
}

impl Narrator {
    /// Rebuilds the narration for a new or extended run, from the story if `use_story` is set, and otherwise
    /// automatically. The current step is kept if it still exists. Manual actions that are not in `origin` are
    /// attributed to the reader.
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

    /// Returns whether the run has been computed well beyond the end of the narration.
    pub(super) fn is_behind(&self, run: &dyn Cluster) -> bool {
        let (known, computed) = (self.tale.until(), run.computed());
        computed > known && (computed >= run.end() || computed.0 / 2 > known.0)
    }

    /// Updates the current step after the playhead has moved.
    pub(super) fn land(&mut self, lab: &mut Lab) {
        let ((now, event), stops) = (lab.run.moment(), self.tale.stops());
        // If nothing happens after the last step, the end of the run has the same event number.
        let end =
            stops.iter().position(|stop| stop.said == Said::End && stop.at <= now && stop.event <= event);
        self.place = end.or(self.tale.at_moment((now, event))).unwrap_or(0);
        self.left_ms = 0.0;
        self.won = self.stop().filter(|stop| stop.event == event).and_then(|_| lab.won(event));
    }

    pub(super) fn stop(&self) -> Option<&Stop> {
        self.tale.stops().get(self.place)
    }

    /// Returns the next step at or after `now`, and its offset from the current step. Steps that the user has
    /// already passed are skipped.
    pub(super) fn next(&self, now: Time) -> Option<(i32, Stop)> {
        let later = (1..).zip(self.tale.stops().iter().skip(self.place + 1));
        later.map(|(by, stop)| (by, *stop)).find(|(_, stop)| stop.at >= now)
    }

    /// Subtracts `wall_ms` from the caption's remaining display time, and returns whether it had any left.
    pub(super) fn stands(&mut self, wall_ms: f64) -> bool {
        let stood = self.left_ms > 0.0;
        self.left_ms -= passed(wall_ms);
        stood
    }

    /// Makes the given story step the current narration step.
    pub(super) fn return_to(&mut self, beat: usize) {
        let found = self.tale.stops().iter().position(|stop| stop.said == Said::Beat(beat));
        self.place = found.unwrap_or(self.place);
    }

    /// Moves `by` steps forward, or back if negative. Returns the position to display, or `None` if there is no
    /// such step.
    pub(super) fn go(&mut self, by: i32, lab: &mut Lab) -> Option<Moment> {
        let place = self.place.checked_add_signed(by as isize)?;
        let stop = *self.tale.stops().get(place)?;
        self.place = place;
        self.won = lab.won(stop.event);
        self.left_ms = self.reading(&self.caption(&stop, &lab.scenario, lab.run(), self.reader.lang));
        Some(stop.moment(lab.run()))
    }

    /// Keeps the current caption displayed for as long as it takes to read.
    pub(super) fn hold(&mut self, scenario: &Scenario, run: &dyn Cluster) {
        let caption = self.stop().map(|stop| self.caption(stop, scenario, run, self.reader.lang));
        self.left_ms = caption.map_or(0.0, |caption| self.reading(&caption));
    }

    /// Returns a step's caption, with a note on what the step means for the reader's goal.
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

    /// Estimates the time to watch the narration without its goals, rounded to 10 seconds.
    pub(super) fn seconds(&self, scenario: &Scenario, run: &dyn Cluster, lang: Lang) -> u32 {
        let is_goal = |stop: &&Stop| {
            let beat = stop.said.beat().and_then(|beat| scenario.story.get(beat));
            beat.is_some_and(|beat| matches!(beat.task, Task::Reach(_)))
        };
        // Use an average, because automatic narration may have hundreds of captions of similar length.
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

    /// Returns the current step's unanswered question, with its story step index.
    pub(super) fn question<'a>(&self, scenario: &'a Scenario) -> Option<(usize, &'a Question)> {
        let beat = self.stop()?.said.beat()?;
        match &scenario.story.get(beat)?.task {
            Task::Answer(question) if !self.answers.contains_key(&beat) => Some((beat, question)),
            Task::Answer(_) | Task::Listen | Task::Reach(_) => None,
        }
    }

    /// Returns the story step index of the current step, if that step is a goal.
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

    /// Clears the reading delay if the reader pauses on an answer's explanation, because they read it during the pause.
    pub(super) fn pause(&mut self) {
        if self.stop().and_then(|stop| stop.said.beat()).is_some_and(|beat| self.answers.contains_key(&beat))
        {
            self.left_ms = 0.0;
        }
    }

    /// Returns the position of the first unanswered question between the current step and the playhead. The reader
    /// must not see past it.
    pub(super) fn barrier(&self, scenario: &Scenario, run: &dyn Cluster) -> Option<Moment> {
        self.next_question(scenario)
            .filter(|stop| self.tale.is_past(stop, run.moment()))
            .map(|stop| stop.moment(run))
    }

    /// Returns the first unanswered question at or after the current step.
    pub(super) fn next_question(&self, scenario: &Scenario) -> Option<&Stop> {
        let asks =
            |beat: usize| scenario.story.get(beat).is_some_and(|beat| matches!(beat.task, Task::Answer(_)));
        let is_open = |stop: &&Stop| {
            stop.said.beat().is_some_and(|beat| asks(beat) && !self.answers.contains_key(&beat))
        };
        // Ignore earlier questions, because the reader has already passed them.
        self.tale.stops().iter().skip(self.place).find(is_open)
    }

    /// Returns whether `event` belongs to the current step and completed a quorum.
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

    /// Returns everything that is displayed for the current step.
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

/// The caption of the current narration step, with everything that is displayed alongside it.
#[derive(Clone, Debug, PartialEq)]
pub struct Telling {
    /// The current narration step.
    pub stop: Stop,
    /// The narration step's caption, with its main sentence and the smaller text below it.
    pub caption: Caption,
    /// The question, if the step asks one.
    pub ask: Option<Question>,
    /// The response to this narration step's question, if it has been answered.
    pub answer: Option<Answer>,
    /// The nodes to highlight, because the caption is about them.
    pub show: NodeSet,
    /// The quorum that the event completed, with all its votes.
    pub won: Option<TallyRing>,
    /// The index of the step in the narration.
    pub place: usize,
    /// The number of steps in the narration.
    pub stops: usize,
    /// Whether the narration step sets a goal that the reader must reach by editing the scenario.
    pub is_goal: bool,
}

/// A goal that is being attempted or recorded, and the scenario whose story defines it.
pub(super) struct Lesson {
    pub(super) scenario: Rc<Scenario>,
    /// The index of the goal's story step.
    pub(super) beat: usize,
    /// The solution, if the reader was shown it.
    pub(super) shown: Option<Rc<Scenario>>,
    /// The lesson's undo and redo stacks, which are stashed while the author records a solution.
    pub(super) aside: Option<Ways>,
    /// The trace of the unedited lesson. It is empty until that run has been displayed.
    pub(super) records: Vec<Record>,
    /// Whether the last edit was made at the playhead (for example, by a swipe), so that the reader has not seen
    /// its effect yet.
    pub(super) is_unseen: bool,
}

impl Lesson {
    pub(super) const fn new(scenario: Rc<Scenario>, beat: usize) -> Self {
        Self { scenario, beat, shown: None, aside: None, records: Vec::new(), is_unseen: false }
    }

    pub(super) fn goal(&self) -> Option<&Goal> {
        self.scenario.goals().find(|(beat, _)| *beat == self.beat).map(|(_, goal)| goal)
    }

    /// Returns the first locked field in which `scenario` differs from the lesson. A reader may change the fields
    /// that the goal allows. The author may change any field that a solution can contain.
    pub(super) fn fixed(&self, scenario: &Scenario) -> Option<&'static str> {
        if self.aside.is_some() {
            return self.scenario.fixed_for_all(scenario);
        }
        self.scenario.fixed(self.goal()?, scenario)
    }

    /// Returns the goal with the role codes in its claims translated to those of `run`, whose script may number
    /// roles differently.
    pub(super) fn goal_for(&self, run: &dyn Cluster) -> Option<Goal> {
        Some(self.goal()?.recoded(&self.scenario, run))
    }

    /// Returns the index of the first story step after the goal that is not a draft.
    pub(super) fn next(&self) -> Option<usize> {
        let mut later = self.scenario.story.iter().enumerate().skip(self.beat + 1);
        later.find(|(_, beat)| !beat.is_draft()).map(|(place, _)| place)
    }
}

/// The reader's progress towards a goal of the story.
#[derive(Clone, Debug, PartialEq)]
pub struct Trial {
    /// The lesson's key, under which reached goals are stored.
    pub id: String,
    /// The sentence of the goal, and the smaller text below it.
    pub say: (Words, Words),
    /// The index of the goal's story step.
    pub beat: usize,
    /// For each claim of the goal, whether it is true.
    pub claims: Vec<bool>,
    /// Why the first unmet claim is false, if there is a simple explanation.
    pub obstacle: Option<Words>,
    /// Whether the scenario is the solution that the reader was shown.
    pub is_shown: bool,
    /// Whether the story ends with this goal.
    pub is_last: bool,
    /// The goal's zero-based index among the story's goals, and the total number of goals.
    pub number: (usize, usize),
}

/// Returns the lesson's gallery ID or, if it has none, an FNV-1a hash of its story's text.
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

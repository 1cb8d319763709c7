//! The path of eight levels. In each, the reader first breaks a cluster, and then repairs it against an opponent.
//!
//! A level is an ordinary scenario whose story is those two goals. Like the exercises, the levels can be loaded by name
//! but are not part of the gallery.

use super::format::document::READERS;
use super::{Handout, ReaderTask, Scenario, read, words};

/// The name of the whole path, in a link (`#levels`) and as a lesson to grade.
pub const LEVELS_ID: &str = "levels";
/// The story with which the path begins.
pub const LEVELS_TOUR_ID: &str = "raft/in-both";
/// The number of levels.
pub const LEVEL_COUNT: usize = 8;
/// The number of story steps in each level.
pub const LEVEL_STEPS: usize = 2;

/// The name and the JSON text of each level.
pub(super) const DOCUMENTS: &[(&str, &str); LEVEL_COUNT] =
    crate::catalogue::scenarios!["levels/" in "levels/": "1", "2", "3", "4", "5", "6", "7", "8"];

/// Returns the levels' documents. They are reached through the readers, which keeps them out of the first download.
pub(super) fn documents() -> impl Iterator<Item = (&'static str, &'static str)> {
    READERS.get().into_iter().flat_map(|late| late.level_documents).copied()
}

/// Returns the name of the level at this index.
#[must_use]
pub fn level_id(index: usize) -> String {
    format!("{LEVELS_ID}/{}", index + 1)
}

pub(super) fn index_of(id: &str) -> Option<usize> {
    (0..LEVEL_COUNT).find(|index| id.starts_with(LEVELS_ID) && level_id(*index) == id)
}

/// Returns a lesson with the goals of all levels, against which a class is graded. It cannot be played.
#[must_use]
pub fn levels_lesson() -> Option<Scenario> {
    let levels: Vec<Scenario> =
        (0..LEVEL_COUNT).map(|index| read(&level_id(index))).collect::<Option<_>>()?;
    Some(Scenario {
        id: LEVELS_ID.to_owned(),
        title: words!("The eight levels"),
        story: levels.iter().flat_map(|level| level.story.clone()).collect(),
        ..levels[0].without_annotations()
    })
}

impl Scenario {
    /// Returns the index of the level that this scenario is, also as a part of the handout of all levels.
    #[must_use]
    pub fn level_index(&self) -> Option<usize> {
        index_of(self.handout.as_ref().map_or(&self.id, |handout| &handout.id))
    }

    /// Whether this is a part of the handout of all levels.
    #[must_use]
    pub fn is_levels_handout(&self) -> bool {
        self.handout.is_some() && self.level_index().is_some()
    }

    /// Returns this level as a part of the handout of all levels. Each part leads to the next. Its explanations stay,
    /// because anybody can open the levels.
    #[must_use]
    pub fn handed_out_with_all_levels(&self) -> Self {
        let handout = Some(Handout { id: self.id.clone(), ..Handout::default() });
        let mut copy = Self { handout, next: self.next.clone(), ..self.handed_out(false) };
        for (own, step) in copy.story.iter_mut().zip(&self.story) {
            if let (ReaderTask::Reach(own), ReaderTask::Reach(goal)) = (&mut own.task, &step.task) {
                own.why = goal.why.clone();
            }
        }
        copy
    }

    /// Returns `level` as the reader of this scenario gets it: as their own handout, if this is one of all levels.
    #[must_use]
    pub fn level_for_same_reader(&self, level: Self) -> Self {
        match self.handout.as_ref().filter(|_| self.is_levels_handout()) {
            Some(handout) => level.handed_out_with_all_levels().signed(&handout.student),
            None => level,
        }
    }

    /// If this is the [lesson of all levels](levels_lesson), returns the level that has this story step, and the index
    /// of that level's first step.
    pub(crate) fn level_at_step(&self, story_step: usize) -> Option<(Self, usize)> {
        let index = (self.id == LEVELS_ID).then_some(story_step / LEVEL_STEPS)?;
        Some((read(&level_id(index))?, index * LEVEL_STEPS))
    }
}

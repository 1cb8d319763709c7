//! Identifies the dialogs. Each needs a match arm in `shell/app/rest.rs`, and an entry in `shell/tools.rs` if it
//! appears in the tools menu.

use super::searches::SearchKind;

/// A dialog over the page, or a panel that is opened like one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum DialogKind {
    /// The catalogue of protocols and scenarios.
    Gallery,
    /// The lesson editor, which appears beside the diagram rather than over it.
    LessonEditor,
    /// The scenario's share link, and file import and export.
    Share,
    /// The code for embedding the run in another page.
    Embed,
    /// A real cluster's fault-tolerance table, which appears beside the diagram rather than over it.
    FaultTolerance,
    /// One of the classroom dialogs.
    Classroom(ClassroomDialog),
    /// The path of levels, which opens on the stage with the tour or with the level to resume.
    Levels,
    /// The last screen of the path of levels.
    LevelsRecap,
    /// The list of keyboard shortcuts.
    KeyboardShortcuts,
    /// A search that runs in the background.
    Search(SearchKind),
}

/// The dialogs for assigning, submitting and grading a lesson.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ClassroomDialog {
    HandOut,
    /// The student's submission dialog. It first asks for their name if the handout has none.
    HandIn,
    Grades,
}

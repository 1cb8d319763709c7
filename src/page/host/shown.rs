//! The dialogs, by name. Each has an arm in `dialog` of `shell/app/rest.rs`, and a line in `shell/tools.rs` if the
//! list of the tools offers it.

use super::searches::Kind;

/// A dialog over the page, or a panel that is opened like one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Shown {
    /// The catalogue of protocols and scenarios.
    Gallery,
    /// The editor of the lesson; it stands beside the stage, not over it.
    Lesson,
    /// The link of the scenario, and files.
    Share,
    /// The code for embedding the run in another page.
    Embed,
    /// The table of a real cluster; it stands beside the stage, not over it.
    Survive,
    /// A dialog for a class.
    Class(Step),
    /// The list of keys.
    Keys,
    /// A search that runs in the background.
    Search(Kind),
}

/// The dialogs of a class.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Step {
    HandOut,
    /// Asks for the student's name, if the handout has none yet.
    HandIn,
    Grades,
}

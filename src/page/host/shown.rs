//! The dialogs, by name. Each has an arm in `dialog` of `shell/app/rest.rs`, and a row in `shell/tools.rs` if the header
//! and the menu offer it.

use super::searches::Kind;

/// A dialog over the page, or a panel that is opened like one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Shown {
    /// The gallery with every scenario.
    Gallery,
    /// The editor of the lesson; it stands beside the stage, not over it.
    Lesson,
    /// The catalogue of protocols.
    Catalogue,
    /// The link of the scenario, and files.
    Share,
    /// The code for embedding the run in another page.
    Embed,
    /// The table of a real cluster; it stands beside the stage, not over it.
    Survive,
    /// The code of a node of one's own; it stands beside the stage too.
    Code,
    /// A dialog for a class.
    Class(Step),
    /// The list of keys.
    Keys,
    /// The commands that have no room on a phone.
    Menu,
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

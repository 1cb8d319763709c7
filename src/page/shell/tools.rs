//! The dialogs that the header and the menu offer.

use crate::host::Shown;
use crate::host::searches::Kind;
use crate::platform::dom;
use crate::script::words::{WRITE, WRITE_SHORT};
use crate::words;
use quorate::model::Text;

/// The groups of buttons.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Group {
    /// Opens something else.
    Open,
    Search,
    /// Passes the open scenario on.
    Publish,
}

/// The button for a dialog.
#[derive(Clone, Copy)]
pub(super) struct Tool {
    pub(super) shown: Shown,
    group: Group,
    /// The name in the menu.
    pub(super) name: Text,
    /// The name and the CSS class in the header's bar; `None` if the header has another button for it.
    pub(super) in_bar: Option<(Text, &'static str)>,
    /// Whether it needs a simulated run, and is refused in a recording.
    pub(super) simulates: bool,
}

/// The tools besides the searches, in the order in which they are offered.
const TOOLS: &[Tool] = &[
    Tool::new(Shown::Gallery, Group::Open, words::SCENARIOS),
    Tool::new(Shown::Catalogue, Group::Open, words::compare::CATALOGUE)
        .in_bar(words::compare::CATALOGUE, "catalogue-button"),
    Tool::new(Shown::Survive, Group::Open, words::SURVIVE).in_bar(words::SURVIVE_SHORT, "catalogue-button"),
    Tool::new(Shown::Code, Group::Open, WRITE).in_bar(WRITE_SHORT, "to-code"),
    Tool::new(Shown::Lesson, Group::Publish, words::lesson::LESSON).not_in_bar().simulates(),
    Tool::new(Shown::Share, Group::Publish, words::SHARE).not_in_bar(),
    Tool::new(Shown::Embed, Group::Publish, words::EMBED).in_bar(words::EMBED, "embed-button").simulates(),
];

impl Tool {
    const fn new(shown: Shown, group: Group, name: Text) -> Self {
        Self { shown, group, name, in_bar: Some((name, "")), simulates: false }
    }

    const fn in_bar(self, name: Text, class: &'static str) -> Self {
        Self { in_bar: Some((name, class)), ..self }
    }

    const fn not_in_bar(self) -> Self {
        Self { in_bar: None, ..self }
    }

    const fn simulates(self) -> Self {
        Self { simulates: true, ..self }
    }
}

fn all() -> impl Iterator<Item = Tool> {
    let search = |kind: Kind| Tool {
        simulates: kind != Kind::Check,
        ..Tool::new(Shown::Search(kind), Group::Search, kind.name())
    };
    TOOLS.iter().copied().chain(Kind::ALL.map(search))
}

/// The tools of a group. A page without an address cannot be embedded.
pub(super) fn offered(group: Group) -> impl Iterator<Item = Tool> {
    all().filter(move |tool| tool.group == group && (tool.shown != Shown::Embed || dom::has_address()))
}

/// Whether a dialog needs a simulated run.
pub(super) fn simulates(shown: Shown) -> bool {
    all().any(|tool| tool.shown == shown && tool.simulates)
}

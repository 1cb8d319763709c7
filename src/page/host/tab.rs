//! The inspector's tabs. They are defined here because other panels can open them too.

use crate::words;
use quorate::model::Text;
use quorate::session::Selection;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
pub(crate) enum InspectorTab {
    /// The causes of the last step, and a summary of the property checks.
    #[default]
    Why,
    /// The logs, or each node's state in a single-decree protocol.
    Logs,
    /// The selected node.
    Node,
    /// The messages in flight.
    Messages,
    /// The properties and their status.
    Checks,
    /// The clients' requests and replies.
    Clients,
    /// Faults and manual actions.
    Faults,
    /// The trace, one line per event.
    Trace,
}

impl InspectorTab {
    /// All tabs, in display order.
    pub(crate) const ALL: [Self; 8] = [
        Self::Why,
        Self::Logs,
        Self::Node,
        Self::Messages,
        Self::Checks,
        Self::Clients,
        Self::Faults,
        Self::Trace,
    ];

    pub(crate) const fn id(self) -> &'static str {
        match self {
            Self::Logs => "logs",
            Self::Node => "node",
            Self::Messages => "messages",
            Self::Checks => "checks",
            Self::Clients => "clients",
            Self::Faults => "faults",
            Self::Trace => "trace",
            Self::Why => "why",
        }
    }

    pub(crate) const fn name(self) -> Text {
        match self {
            Self::Logs => words::TAB_LOGS,
            Self::Node => words::TAB_NODE,
            Self::Messages => words::TAB_MESSAGES,
            Self::Checks => words::TAB_CHECKS,
            Self::Clients => words::TAB_CLIENTS,
            Self::Faults => words::TAB_FAULTS,
            Self::Trace => words::TAB_TRACE,
            Self::Why => words::TAB_WHY,
        }
    }

    /// Returns the tab that shows the details of a selection.
    pub(crate) const fn for_selection(selection: Selection) -> Option<Self> {
        match selection {
            Selection::Nothing => None,
            Selection::Node(_) => Some(Self::Node),
            Selection::Message(_) => Some(Self::Messages),
            Selection::Fault(_) => Some(Self::Faults),
            Selection::Violation(_) | Selection::Stuck(_) => Some(Self::Checks),
        }
    }
}

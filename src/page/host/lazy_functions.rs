//! The interface through which the initial download calls the lazily loaded editing code.

use super::mode::PageMode;
use super::{Host, PanelProps};
use quorate::draw::{DiagramInput, TapTarget};
use quorate::model::{Lang, NodeId, NodeSet, Time};
use quorate::scenario::Scenario;
use quorate::session::{Command, Session, Side};
use quorate::sim::{Frame, SimulatedRun};
use quorate::view::Lanes;
use quorate::view::{Caption, CaptionMode};
use std::rc::Rc;
use yew::{Callback, Html, Properties};

/// The entry points of the lazily loaded editing code.
pub(crate) struct LazyFunctions {
    /// Performs a command that is not about playback, and tells the user its result.
    pub(crate) perform: fn(&Host, &mut Session, Command),
    /// Partitions or heals the network, or moves a node to another site.
    pub(crate) apply_topology_gesture: fn(&Host, TopologyGesture),
    /// Renders the context menu for an element of the diagram.
    pub(crate) render_context_menu: fn(&Host, &ContextMenuAnchor) -> Html,
    pub(crate) render_sequence_view: fn(SequenceProps) -> Html,
    /// Renders the markers of manual actions on a timeline.
    pub(crate) render_action_markers: fn(ActionMarkersProps) -> Html,
    /// Draws the requests, leaders and outages on a timeline.
    pub(crate) render_timeline_outcomes: fn(OutcomesProps) -> Html,
    /// Renders the table that compares the run with its original, and the list of edits.
    pub(crate) render_changes_table: fn(&PanelProps) -> Html,
    /// Renders the buttons below the status of a live run.
    pub(crate) render_live_actions: fn(&PanelProps) -> Html,
    /// Renders the figure and the sliders below the weights of a live run.
    pub(crate) render_live_conditions: fn(&PanelProps) -> Html,
    /// Renders the outcome bar above the timeline, and the buttons that show it and the original run.
    pub(crate) render_what_if: fn(OutcomeBarProps) -> Html,
    /// Renders the field in which a node's weight is typed.
    pub(crate) render_weight_input: fn(&Host, NodeId, u32) -> Html,
    /// Returns a node that could fork the log on its own if it were Byzantine.
    pub(crate) node_that_can_fork_alone: fn(&Scenario) -> Option<NodeId>,
    /// Describes what happens at one moment of a run.
    pub(crate) caption_for_frame: fn(&Frame, &dyn SimulatedRun, CaptionMode, Lang) -> Caption,
    /// Renders the protocol setting that determines the run's outcome, or returns `None` if the nodes' voting
    /// weights alone determine it.
    pub(crate) render_deciding_setting: fn(&PanelProps) -> Option<Html>,
    pub(crate) render_goal: fn(GoalProps) -> Html,
    /// Renders a story's caption and the buttons below it.
    pub(crate) render_story_status: fn(&PanelProps, PageMode) -> Html,
    /// Renders a timeline's faults between two y coordinates. The last argument says whether it belongs to a figure.
    pub(crate) render_fault_rows: fn(&PanelProps, Lanes, (f64, f64), bool) -> Html,
    /// Prepares a figure's Sequence view to illustrate a time, and returns the time at which it is complete.
    pub(crate) prepare_sequence_figure: fn(&Host, &Session, Time) -> Time,
}

/// A gesture in the diagram that changes the network partition or the sites.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum TopologyGesture {
    /// Partitions these nodes from the others.
    Partition(NodeSet),
    /// Reconnects all nodes.
    Heal,
    /// A node was dragged onto the site with this index.
    MoveNode(NodeId, usize),
}

/// The target and position of a context menu in the diagram.
#[derive(Clone, PartialEq)]
pub(crate) struct ContextMenuAnchor {
    pub(crate) target: TapTarget,
    /// Which of two side-by-side runs the menu belongs to.
    pub(crate) run_side: Side,
    /// The target's bounding box: left, top, width and height.
    pub(crate) target_bounds: [f64; 4],
    pub(crate) diagram_size: (f64, f64),
    /// The bounds of the nodes, which the menu avoids.
    pub(crate) node_bounds: Vec<[f64; 4]>,
    /// The groups of the current network partition.
    pub(crate) partition_groups: Vec<NodeSet>,
    /// Whether the run is narrated, in which case the menu's explanation is collapsed.
    pub(crate) is_narrated: bool,
    /// Whether the menu was opened with the keyboard, in which case its first button gets the focus.
    pub(crate) opened_by_keyboard: bool,
    pub(crate) on_close: Callback<()>,
    /// Replaces this menu with the menu for another target.
    pub(crate) on_switch_target: Callback<TapTarget>,
}

/// The props of the Sequence view.
#[derive(Clone, Properties)]
pub(crate) struct SequenceProps {
    pub(crate) host: Host,
    pub(crate) lang: Lang,
    /// Which of two side-by-side runs to show.
    pub(crate) side: Side,
    /// Whether the run is narrated.
    pub(crate) told: bool,

    /// The diagram's width and height.
    pub(crate) size: (f64, f64),
    /// Returns the inputs for drawing the diagram at the playhead.
    pub(crate) sight: Rc<dyn Fn(&Session) -> DiagramInput<'_>>,
}

impl SequenceProps {
    pub(crate) fn draw_context<'a>(&self, session: &'a Session) -> DiagramInput<'a> {
        (self.sight)(session)
    }
}

impl PartialEq for SequenceProps {
    /// Always returns `false`, because the result of `sight` can change while the closure stays the same. The view
    /// therefore renders whenever its parent does.
    fn eq(&self, _: &Self) -> bool {
        false
    }
}

/// The props of the manual action markers on a timeline.
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct ActionMarkersProps {
    pub(crate) panel: PanelProps,
    pub(crate) lanes: Lanes,
    /// The y coordinate of a single timeline row that shows labelled markers for the user's manual actions. If
    /// `None`, each marker is drawn on its node's lane.
    pub(crate) line: Option<f64>,
}

/// The props of the timeline rows that show requests, leaders and outages.
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct OutcomesProps {
    pub(crate) panel: PanelProps,
    pub(crate) lanes: Lanes,
    /// The total height of the rows, in px.
    pub(crate) height: f64,
}

/// The props of a goal's card.
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct GoalProps {
    pub(crate) panel: PanelProps,
    pub(crate) on_mode: Callback<PageMode>,
}

/// The props of the outcome bar above the timeline.
#[derive(Clone, PartialEq)]
pub(crate) struct OutcomeBarProps {
    pub(crate) panel: PanelProps,
    pub(crate) timeline_layout: Lanes,
}

//! The functions of the rest of the page that the first picture calls, and their arguments.

use super::mode::Mode;
use super::{Host, PanelProps};
use quorate::draw::{Sight, Target};
use quorate::model::{Lang, NodeId, NodeSet};
use quorate::scenario::Scenario;
use quorate::session::{Intent, Session, Side};
use quorate::sim::{Cluster, Frame};
use quorate::view::Lanes;
use quorate::view::{Caption, Told};
use std::rc::Rc;
use yew::{Callback, Html, Properties};

/// Functions of the rest of the page that the first part calls.
pub(crate) struct Rest {
    /// Carries out an intent that changes the scenario, or says why it is refused.
    pub(crate) change: fn(&Host, &mut Session, Intent),
    /// Splits or heals the network.
    pub(crate) part: fn(&Host, Parting),
    /// Draws the menu beside something in the picture.
    pub(crate) answer: fn(&Host, &Place) -> Html,
    /// Draws the Sequence view.
    pub(crate) sequence: fn(SequenceProps) -> Html,
    /// Draws the interventions on a timeline.
    pub(crate) pins: fn(PinsProps) -> Html,
    /// Draws the requests, leaders and outages on a timeline.
    pub(crate) outcomes: fn(OutcomesProps) -> Html,
    /// Draws the table that compares the run with its original, and the list of the edits.
    pub(crate) changes: fn(&PanelProps) -> Html,
    /// Draws what a presenter has below the caption of a live run.
    pub(crate) presenter: fn(&PanelProps) -> Html,
    /// The sentence below the headline of that table.
    pub(crate) reason: fn(&Host, Lang) -> String,
    /// Draws the strip below a timeline.
    pub(crate) strip: fn(StripProps) -> Option<Html>,
    /// The node that can fork the log alone, if it lies.
    pub(crate) lone_forker: fn(&Scenario) -> Option<NodeId>,
    /// Says what happens at a moment of a run.
    pub(crate) caption: fn(&Frame, &dyn Cluster, Told, Lang) -> Caption,
    /// Draws the setting that decides the run, if votes alone do not.
    pub(crate) deciding: fn(&PanelProps) -> Option<Html>,
    /// Draws the reader's goal; in the workbench with its sentence.
    pub(crate) goal: fn(&PanelProps, bool) -> Html,
    /// Draws the reader's earlier answer to the present question.
    pub(crate) earlier_answer: fn(&PanelProps) -> Html,
    /// Draws the tools for changing what the goal allows.
    pub(crate) tools: fn(&PanelProps, &Callback<Mode>) -> Html,
    /// Lists in words what the goal allows to be changed.
    pub(crate) fields: fn(&Host, Lang) -> String,
}

/// A change of the network's sides, or of the sites.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Parting {
    /// These nodes are split from the others.
    Split(NodeSet),
    /// All nodes reach each other again.
    Heal,
    /// A node was dragged onto a site or a node, or into the open.
    Drop(NodeId, Option<Target>),
}

/// The subject and the position of a menu in the picture.
#[derive(Clone, PartialEq)]
pub(crate) struct Place {
    pub(crate) about: Target,
    /// The lab.
    pub(crate) side: Side,
    /// The area of the subject: left, top, width and height.
    pub(crate) area: [f64; 4],
    /// The size of the picture.
    pub(crate) size: (f64, f64),
    /// The sides of the partition on show.
    pub(crate) sides: Vec<NodeSet>,
    /// Whether a story is told; the reason is then folded.
    pub(crate) told: bool,
    /// Whether it was opened by keyboard; then the first button gets the focus.
    pub(crate) by_key: bool,
    pub(crate) close: Callback<()>,
    /// Opens another menu in its place.
    pub(crate) turn: Callback<Target>,
}

/// The properties of the Sequence view.
#[derive(Clone, Properties)]
pub(crate) struct SequenceProps {
    pub(crate) host: Host,
    pub(crate) lang: Lang,
    /// The lab.
    pub(crate) side: Side,
    /// Whether a story is told.
    pub(crate) told: bool,
    /// Whether it shows only the present exchange, in rows, as a file does.
    pub(crate) wraps: bool,
    /// The size of the picture.
    pub(crate) size: (f64, f64),
    /// Returns the moment on show, as the stage looks at it.
    pub(crate) sight: Rc<dyn Fn(&Session) -> Sight<'_>>,
}

impl SequenceProps {
    pub(crate) fn sight<'a>(&self, session: &'a Session) -> Sight<'a> {
        (self.sight)(session)
    }
}

impl PartialEq for SequenceProps {
    /// The sight may change while the function stays the same, so the view is rendered whenever its stage is.
    fn eq(&self, _: &Self) -> bool {
        false
    }
}

/// The properties of the interventions on a timeline.
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct PinsProps {
    pub(crate) panel: PanelProps,
    pub(crate) lanes: Lanes,
    /// The height of the one line on which the reader's own pins stand, with labels; `None`: all pins stand on the
    /// lanes of their nodes.
    pub(crate) line: Option<f64>,
}

/// The properties of the outcomes on a timeline.
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct OutcomesProps {
    pub(crate) panel: PanelProps,
    pub(crate) lanes: Lanes,
    /// The height of all their rows, in px.
    pub(crate) height: f64,
}

/// The properties of the strip below a timeline.
#[derive(Clone, PartialEq)]
pub(crate) struct StripProps {
    pub(crate) panel: PanelProps,
    pub(crate) lanes: Lanes,
}

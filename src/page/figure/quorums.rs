//! Handles taps in a Quorums figure. A tap takes a node down or, with `edits="quorums"`, picks the members of two
//! groups.

use super::state::FigureState;
use crate::host::Host;
use crate::host::mode::fragment_field;
use crate::host::url_options::{EmbedView, query_params};
use crate::platform::dom;
use crate::stage::FigureInteraction;
use quorate::draw::TapTarget;
use quorate::figure::{OutcomeStatement, QuorumPicture};
use quorate::model::{Lang, NodeSet, said};
use quorate::scenario::Scenario;
use quorate::session::Session;
use std::rc::Rc;
use yew::Callback;

/// The URL fragment key that stores which nodes the reader has toggled, so that a reload restores them.
pub(super) const TAPPED_NODES_URL_KEY: &str = "taps";

/// The nodes that the reader has tapped in a quorum figure, either to take them down or up, or to change the
/// members of the two compared groups.
#[derive(Clone, Copy, Default, PartialEq)]
pub(super) struct TappedNodes {
    toggled_nodes: NodeSet,
    toggled_group_members: [NodeSet; 2],
}

impl TappedNodes {
    pub(super) fn from_url_fragment() -> Self {
        let fragment = dom::url_fragment();
        let kept = fragment_field(&fragment, TAPPED_NODES_URL_KEY).unwrap_or_default();
        let mut sets = kept.split('.').map(|bits| NodeSet::from_bits(bits.parse().unwrap_or(0)));
        let [toggled_nodes, first, second] = std::array::from_fn(|_| sets.next().unwrap_or_default());
        Self { toggled_nodes, toggled_group_members: [first, second] }
    }

    /// Encodes the tapped nodes for the URL fragment. Returns an empty string if there are none.
    pub(super) fn to_url_fragment(self) -> String {
        let [nodes, first, second] =
            [self.toggled_nodes, self.toggled_group_members[0], self.toggled_group_members[1]]
                .map(NodeSet::bits);
        if self == Self::default() {
            String::new()
        } else {
            format!("&{TAPPED_NODES_URL_KEY}={nodes}.{first}.{second}")
        }
    }

    /// Returns the tapped nodes that still apply after the figure's control has changed the scenario. The two
    /// compared groups are reset to the new scenario's quorums.
    pub(super) fn after_scenario_change(self, before: &Scenario, after: &Scenario) -> Self {
        let is_same = before.faults == after.faults && before.weights.len() == after.weights.len();
        Self { toggled_nodes: if is_same { self.toggled_nodes } else { NodeSet::EMPTY }, ..Self::default() }
    }

    fn with_tap(mut self, target: TapTarget, session: &Session) -> Self {
        let toggle = |set: &mut NodeSet, nodes: NodeSet| *set = set.or(nodes).minus(set.and(nodes));
        if let TapTarget::GroupCheckbox(node, group) = target {
            toggle(&mut self.toggled_group_members[group], NodeSet::only(node));
        } else if let TapTarget::Node(node) = target {
            toggle(&mut self.toggled_nodes, NodeSet::only(node));
        } else if let TapTarget::Site(site) = target
            && let Some(site) = session.scenario().sites.get(site)
        {
            let up = site.nodes.minus(quorum_diagram(session).down_nodes(self.toggled_nodes));
            toggle(&mut self.toggled_nodes, if up.is_empty() { site.nodes } else { up });
        }
        self
    }
}

fn quorum_diagram(session: &Session) -> QuorumPicture<'_> {
    QuorumPicture::new(session.scenario(), session.run(), session.frame())
}

/// Returns the tap state and handler, and a statement that describes the current diagram. Returns `None` if nothing
/// can be tapped.
pub(super) fn tap_interaction(
    state: &Rc<FigureState>,
    host: &Host,
    lang: Lang,
) -> Option<(FigureInteraction, OutcomeStatement)> {
    let edits = query_params()?.get("edits");
    if state.view != EmbedView::Quorums || edits.as_deref() == Some("none") {
        return None;
    }
    let (taps, is_picking) = (state.tapped_nodes.get(), edits.as_deref() == Some("quorums"));
    let (picked_groups, statement, hint) = host.read(|session| {
        if is_picking
            && let Some(statement) = quorum_diagram(session).describe_groups(taps.toggled_group_members)
        {
            return Some((
                Some(taps.toggled_group_members),
                statement,
                said!(lang, "Tick the boxes to pick the members of each group."),
            ));
        }
        let hint = match session.scenario().sites.is_empty() {
            true => said!(lang, "Tap a node to take it down or bring it back."),
            false => said!(lang, "Tap a node or site to take it down or bring it back."),
        };
        Some((None, quorum_diagram(session).describe_survivors(taps.toggled_nodes)?, hint))
    })?;
    let (state, host) = (Rc::clone(state), host.clone());
    let on_tap = Callback::from(move |target| {
        state.tapped_nodes.set(host.read(|session| state.tapped_nodes.get().with_tap(target, session)));
        state.schedule_url_update();
        host.refresh();
    });
    Some((FigureInteraction { toggled_nodes: taps.toggled_nodes, picked_groups, hint, on_tap }, statement))
}

//! Handles taps in a Quorums figure. A tap takes a node down or, with `edits="quorums"`, picks the members of two
//! groups.

use super::state::State;
use crate::host::Host;
use crate::host::asked::{View, query};
use crate::host::mode::field;
use crate::platform::dom;
use crate::stage::Tapping;
use quorate::draw::Target;
use quorate::figure::{QuorumPicture, Statement};
use quorate::model::{Lang, NodeSet, said};
use quorate::scenario::Scenario;
use quorate::session::Session;
use std::rc::Rc;
use yew::Callback;

/// The URL fragment key that stores which nodes the reader has toggled, so that a reload restores them.
pub(super) const TAPS: &str = "taps";

/// The nodes that the reader has tapped in a quorum figure, either to take them down or up, or to change the
/// members of the two compared groups.
#[derive(Clone, Copy, Default, PartialEq)]
pub(super) struct Taps {
    nodes: NodeSet,
    groups: [NodeSet; 2],
}

impl Taps {
    pub(super) fn from_address() -> Self {
        let fragment = dom::fragment();
        let kept = field(&fragment, TAPS).unwrap_or_default();
        let mut sets = kept.split('.').map(|bits| NodeSet::from_bits(bits.parse().unwrap_or(0)));
        let [nodes, first, second] = std::array::from_fn(|_| sets.next().unwrap_or_default());
        Self { nodes, groups: [first, second] }
    }

    /// Encodes the tapped nodes for the URL fragment. Returns an empty string if there are none.
    pub(super) fn to_address(self) -> String {
        let [nodes, first, second] = [self.nodes, self.groups[0], self.groups[1]].map(NodeSet::bits);
        if self == Self::default() { String::new() } else { format!("&{TAPS}={nodes}.{first}.{second}") }
    }

    /// Returns the tapped nodes that still apply after the figure's control has changed the scenario. The two
    /// compared groups are reset to the new scenario's quorums.
    pub(super) fn carried_over(self, before: &Scenario, after: &Scenario) -> Self {
        let is_same = before.faults == after.faults && before.weights.len() == after.weights.len();
        Self { nodes: if is_same { self.nodes } else { NodeSet::EMPTY }, ..Self::default() }
    }

    fn after(mut self, target: Target, session: &Session) -> Self {
        let toggle = |set: &mut NodeSet, nodes: NodeSet| *set = set.or(nodes).minus(set.and(nodes));
        if let Target::Member(node, group) = target {
            toggle(&mut self.groups[group], NodeSet::only(node));
        } else if let Target::Node(node) = target {
            toggle(&mut self.nodes, NodeSet::only(node));
        } else if let Target::Site(site) = target
            && let Some(site) = session.scenario().sites.get(site)
        {
            let up = site.nodes.minus(picture(session).down(self.nodes));
            toggle(&mut self.nodes, if up.is_empty() { site.nodes } else { up });
        }
        self
    }
}

fn picture(session: &Session) -> QuorumPicture<'_> {
    QuorumPicture::new(session.scenario(), session.run(), session.frame())
}

/// Returns the tap state and handler, and a statement that describes the current diagram. Returns `None` if nothing
/// can be tapped.
pub(super) fn tapping(state: &Rc<State>, host: &Host, lang: Lang) -> Option<(Tapping, Statement)> {
    let edits = query()?.get("edits");
    if state.view != View::Quorums || edits.as_deref() == Some("none") {
        return None;
    }
    let (taps, is_picking) = (state.taps.get(), edits.as_deref() == Some("quorums"));
    let (picks, statement, hint) = host.read(|session| {
        if is_picking && let Some(statement) = picture(session).groups(taps.groups) {
            return Some((
                Some(taps.groups),
                statement,
                said!(lang, "Tick the boxes to pick the members of each group."),
            ));
        }
        let hint = match session.scenario().sites.is_empty() {
            true => said!(lang, "Tap a node to take it down or bring it back."),
            false => said!(lang, "Tap a node or site to take it down or bring it back."),
        };
        Some((None, picture(session).survivors(taps.nodes)?, hint))
    })?;
    let (state, host) = (Rc::clone(state), host.clone());
    let on_tap = Callback::from(move |target| {
        state.taps.set(host.read(|session| state.taps.get().after(target, session)));
        state.keep_value();
        host.refresh();
    });
    Some((Tapping { toggled: taps.nodes, picks, hint, on_tap }, statement))
}

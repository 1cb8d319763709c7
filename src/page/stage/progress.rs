//! A table of a leader's replication progress for each follower.

use crate::canvas::words::{PROGRESS_AT, PROGRESS_OF};
use crate::host::Host;
use crate::words::localize;
use quorate::model::NodeId;
use quorate::session::DisplayedRun;
use quorate::sim::Health;
use yew::prelude::*;

/// Renders `nextIndex` and `matchIndex` with one column per follower, or returns `None` if the node has crashed or
/// does not track them.
pub(crate) fn render_progress_table(host: &Host, lab: &DisplayedRun, node: NodeId) -> Option<Html> {
    lab.frame().nodes.get(node.index()).filter(|own| own.health != Health::Crashed)?;
    let followers = Some(lab.run().card(node).follower_progress).filter(|all| !all.is_empty())?;
    let [label, corner] = [PROGRESS_OF, PROGRESS_AT]
        .map(|text| localize(text, host.lang(), &[("node", &host.node_name(node))]));
    Some(html! {
        <div class="follower-progress">
            <table aria-label={label}>
                <tr><td>{ corner }</td>for (follower, ..) in &followers { <th scope="col">{ host.node_name(*follower) }</th> }</tr>
                <tr><th scope="row">{ "nextIndex" }</th>for (_, next, _) in &followers { <td>{ next.0 }</td> }</tr>
                <tr><th scope="row">{ "matchIndex" }</th>for (.., matched) in &followers { <td>{ matched.0 }</td> }</tr>
            </table>
        </div>
    })
}

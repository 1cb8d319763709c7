//! A table of a leader's replication progress for each follower.

use crate::canvas::words::{PROGRESS_AT, PROGRESS_OF};
use crate::host::Host;
use crate::words::say;
use quorate::model::NodeId;
use quorate::session::Lab;
use quorate::sim::Health;
use yew::prelude::*;

/// Renders `nextIndex` and `matchIndex` with one column per follower, or returns `None` if the node has crashed or
/// does not track them.
pub(crate) fn table(host: &Host, lab: &Lab, node: NodeId) -> Option<Html> {
    lab.frame().nodes.get(node.index()).filter(|own| own.health != Health::Crashed)?;
    let followers = Some(lab.run().card(node).progress).filter(|all| !all.is_empty())?;
    let [label, corner] =
        [PROGRESS_OF, PROGRESS_AT].map(|text| say(text, host.lang(), &[("node", &host.name(node))]));
    Some(html! {
        <div class="follower-progress">
            <table aria-label={label}>
                <tr><td>{ corner }</td>for (follower, ..) in &followers { <th scope="col">{ host.name(*follower) }</th> }</tr>
                <tr><th scope="row">{ "nextIndex" }</th>for (_, next, _) in &followers { <td>{ next.0 }</td> }</tr>
                <tr><th scope="row">{ "matchIndex" }</th>for (.., matched) in &followers { <td>{ matched.0 }</td> }</tr>
            </table>
        </div>
    })
}

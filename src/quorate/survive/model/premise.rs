//! States which members are assumed to be running, because every result depends on that.

use super::profile::ArbiterRole;
use super::{Cluster, Member, phrases};
use crate::scenario::{LocalizedText, words};

impl Cluster {
    /// Describes how many members are assumed to be running, and names the command that verifies this.
    pub(in crate::survive) fn describe_assumed_health(&self) -> LocalizedText {
        let profile = self.system.profile();
        let count = |nodes: &[&Member], what: LocalizedText| {
            let running = nodes.iter().filter(|node| node.started).count();
            words!("{running} of {all} {what}", running, all = nodes.len(), what)
        };
        // The system's own status output lists sentinels and controllers separately from the servers.
        let (others, members): (Vec<_>, Vec<_>) =
            self.nodes.iter().partition(|node| node.arbiter && self.system.has_external_failover());
        let others = match (others.as_slice(), profile.arbiters) {
            ([], _) => None,
            ([only], ArbiterRole::Controller(_)) => {
                only.started.then(|| words!("the node “{name}”", name = only.name))
            }
            (_, ArbiterRole::Controller(name)) => Some(count(&others, words!("{name} nodes", name))),
            _ => Some(count(&others, words!("sentinels"))),
        };
        let members = count(
            &members,
            if self.system.has_external_failover() { words!("servers") } else { words!("members") },
        );
        let running = phrases::join_with_and([members].into_iter().chain(others).collect());
        let down: Vec<_> = (0..self.nodes.len()).filter(|node| !self.nodes[*node].started).collect();
        let text = match down.is_empty() {
            true => text!("Assumes {running} running. Check with `{command}`."),
            false => text!("Assumes {running} running (down: {names}). Check with `{command}`."),
        };
        LocalizedText::with(
            &text,
            &[
                ("running", &running),
                ("names", &self.format_node_list(&down)),
                ("command", &profile.health_command),
            ],
        )
    }
}

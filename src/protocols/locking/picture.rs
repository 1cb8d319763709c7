//! Displays the state of lock clients and the storage server in the diagram and the inspector.

use super::{CriticalSection, Disk, LockNodeRoles, Locking, LockingConfig};
use crate::model::declare::fields;
use crate::model::picture::{Card, Chip, Layout, LogDisplay, MessageLabelTemplate, NodeGroup, NodeShape};
use crate::model::{
    Arg, ArgKind, CellState, InspectorField, LocalTime, NodeId, NodeSet, Packed, Span, StateCell,
};

const fn number_arg(number: u32) -> Arg {
    Arg::Packed(ArgKind::Number, number)
}

/// Appends the inspector fields of a client or the storage server.
pub(crate) fn fields(
    config: &LockingConfig,
    me: NodeId,
    section: &CriticalSection,
    disk: &Disk,
    out: &mut Vec<InspectorField>,
) {
    if config.crew.clients.contains(me) {
        fields! { out;
            Memory "queued requests" = section.queued_request_count(),
            Disk "requests sent" = disk.seq,
        }
        if let Some(hold) = section.held_lease() {
            fields! { out;
                Memory "current token" = hold.token,
                Memory "lease expiry (ms)" = Arg::Wide(hold.until.0 / 1_000),
            }
        }
    }
    if config.crew.storage == me {
        fields! { out; Disk "writes" = disk.store.version() }
    }
}

/// Appends the inspector cells for a client's lease, and for the storage server's values and highest tokens.
pub(crate) fn cells(section: &CriticalSection, disk: &Disk, out: &mut Vec<StateCell>) {
    let lease = |name, value, state| StateCell {
        group: text!("cell.leases", "Leases"),
        name,
        value,
        version: None,
        state,
    };
    if let Some(key) = section.awaited_lock() {
        out.push(lease(Arg::Key(key), Arg::Word(text!("lease.waits", "waiting")), CellState::Pending));
    }
    if let Some(hold) = section.held_lease() {
        let state = if hold.over { CellState::Refused } else { CellState::Settled };
        let value =
            Arg::Word(if hold.over { text!("lease.over", "expired") } else { text!("lease.holds", "held") });
        out.push(StateCell {
            version: Some(number_arg(hold.token)),
            ..lease(Arg::Key(hold.key), value, state)
        });
    }
    out.extend(disk.highest.iter().map(|(key, token)| StateCell {
        group: text!("cell.storage", "Storage"),
        name: Arg::Key(*key),
        value: Arg::Packed(ArgKind::Value, disk.store.get(*key).pack()),
        version: Some(number_arg(*token)),
        state: CellState::Settled,
    }));
}

const LABELS: &[MessageLabelTemplate] = &[
    MessageLabelTemplate::new("Acquire", text!("acquire")),
    MessageLabelTemplate::new("Granted", text!("granted")),
    MessageLabelTemplate::new("Held", text!("already held")),
    MessageLabelTemplate::new("Open", text!("read")),
    MessageLabelTemplate::new("Opened", text!("value {value}")),
    MessageLabelTemplate::new("Write", text!("write {value}")),
];

/// The message labels that take precedence if grants have fencing tokens.
pub(crate) const TOKEN_LABELS: &[MessageLabelTemplate] = &[
    MessageLabelTemplate::new("Granted", text!("granted · token {token}")),
    MessageLabelTemplate::new("Open", text!("read · token {token}")),
    MessageLabelTemplate::new("Write", text!("write {value} · token {token}")),
    MessageLabelTemplate::new("Refused", text!("rejected: {token} is stale")),
];

/// Adds the lock servers, the clients and the storage to a layout.
pub(crate) fn layout(layout: Layout, roles: &LockNodeRoles, servers: NodeGroup) -> Layout {
    let storage = NodeGroup::new(NodeSet::only(roles.storage), NodeShape::Storage).named(text!("Storage"));
    let clients = NodeGroup::new(roles.clients, NodeShape::Client).named(text!("Client {letter}"));
    let layout = layout.labels(LABELS).logs(LogDisplay::Hidden);
    if roles.has_dedicated_servers() {
        layout.group(servers.named(text!("L{n}"))).group(clients).group(storage)
    } else {
        let all = roles.servers.or(roles.clients).or(NodeSet::only(roles.storage));
        layout
            .group(NodeGroup::new(all, NodeShape::Card).placed(crate::model::picture::GroupArrangement::Ring))
    }
}

/// Adds a bar that shows the remaining fraction of a lease of length `lease_duration`.
fn add_lease_bar(
    until: Option<LocalTime>,
    colour: u32,
    lease_duration: Span,
    now: LocalTime,
    card: &mut Card,
) {
    let left = until.map_or(0, |until| until.0.saturating_sub(now.0));
    let chip = until.map(|_| match left {
        0 => Chip::of(text!("expired")).refused(),
        _ => Chip::of(Arg::Wide(left.div_ceil(1_000))).worded(text!("{0} ms")).coloured(colour).pending(),
    });
    card.bar(text!("lease"), chip, left as f64 / lease_duration.0.max(1) as f64);
}

/// Adds the card rows of a client or the storage server. Tokens are shown only if they order the grants.
pub(crate) fn fill_card<P: Locking>(
    roles: &LockNodeRoles,
    me: NodeId,
    (section, disk): (&CriticalSection, &Disk),
    (lease_duration, now): (Span, LocalTime),
    card: &mut Card,
) {
    if roles.clients.contains(me) {
        let hold = section.held_lease();
        card.row(text!("to write"), section.value_to_write().map(|value| Chip::of(value).pending()));
        let mut colour = u32::from(me.0);
        if P::ORDERED {
            card.row(text!("token"), hold.map(|hold| Chip::epoch(hold.token)));
            colour = hold.map_or(0, |hold| hold.token);
        }
        add_lease_bar(hold.map(|hold| hold.until), colour, lease_duration, now, card);
    }
    if roles.storage == me {
        let highest = disk.highest.iter().next();
        if P::ORDERED {
            card.row(text!("highest token"), highest.map(|(_, token)| Chip::epoch(*token)));
        }
        let stored = highest.and_then(|(key, _)| Some(Chip::of(*key).and(disk.store.get(*key)?)));
        card.row(text!("data"), stored.map(|chip| chip.worded(text!("{0} = {1}"))));
    }
}

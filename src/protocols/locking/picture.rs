//! Displays the state of lock clients and the storage server in the diagram and the inspector.

use super::{Crew, Disk, Locking, Section, Terms};
use crate::model::declare::fields;
use crate::model::picture::{Body, Card, Chip, Group, Label, Layout, Logs};
use crate::model::{Arg, ArgKind, Cell, CellState, Field, LocalTime, NodeId, NodeSet, Packed, Span};

const fn number(number: u32) -> Arg {
    Arg::Packed(ArgKind::Number, number)
}

/// Appends the inspector fields of a client or the storage server.
pub fn fields(terms: &Terms, me: NodeId, section: &Section, disk: &Disk, out: &mut Vec<Field>) {
    if terms.crew.clients.contains(me) {
        fields! { out;
            Memory "queued requests" = section.waiting(),
            Disk "requests sent" = disk.seq,
        }
        if let Some(hold) = section.hold() {
            fields! { out;
                Memory "current token" = hold.token,
                Memory "lease expiry (ms)" = Arg::Wide(hold.until.0 / 1_000),
            }
        }
    }
    if terms.crew.storage == me {
        fields! { out; Disk "writes" = disk.store.version() }
    }
}

/// Appends the inspector cells for a client's lease, and for the storage server's values and highest tokens.
pub fn cells(section: &Section, disk: &Disk, out: &mut Vec<Cell>) {
    let lease = |name, value, state| Cell {
        group: text!("cell.leases", "Leases"),
        name,
        value,
        version: None,
        state,
    };
    if let Some(key) = section.waits() {
        out.push(lease(Arg::Key(key), Arg::Word(text!("lease.waits", "waiting")), CellState::Pending));
    }
    if let Some(hold) = section.hold() {
        let state = if hold.over { CellState::Refused } else { CellState::Settled };
        let value =
            Arg::Word(if hold.over { text!("lease.over", "expired") } else { text!("lease.holds", "held") });
        out.push(Cell { version: Some(number(hold.token)), ..lease(Arg::Key(hold.key), value, state) });
    }
    out.extend(disk.highest.iter().map(|(key, token)| Cell {
        group: text!("cell.storage", "Storage"),
        name: Arg::Key(*key),
        value: Arg::Packed(ArgKind::Value, disk.store.get(*key).pack()),
        version: Some(number(*token)),
        state: CellState::Settled,
    }));
}

const LABELS: &[Label] = &[
    Label::new("Acquire", text!("acquire")),
    Label::new("Granted", text!("granted")),
    Label::new("Held", text!("already held")),
    Label::new("Open", text!("read")),
    Label::new("Opened", text!("value {value}")),
    Label::new("Write", text!("write {value}")),
];

/// The message labels that take precedence if grants have fencing tokens.
pub(crate) const TOKEN_LABELS: &[Label] = &[
    Label::new("Granted", text!("granted · {token}")),
    Label::new("Open", text!("read · token {token}")),
    Label::new("Write", text!("write {value} · token {token}")),
    Label::new("Refused", text!("rejected: {token} is stale")),
];

/// Adds the lock servers, the clients and the storage to a layout.
pub(crate) fn layout(layout: Layout, crew: &Crew, servers: Group) -> Layout {
    let storage = Group::new(NodeSet::only(crew.storage), Body::Storage).named(text!("Storage"));
    let clients = Group::new(crew.clients, Body::Client).named(text!("Client {letter}"));
    let layout = layout.labels(LABELS).logs(Logs::Hidden);
    if crew.is_apart() {
        layout.group(servers.named(text!("L{n}"))).group(clients).group(storage)
    } else {
        let all = crew.servers.or(crew.clients).or(NodeSet::only(crew.storage));
        layout.group(Group::new(all, Body::Card).placed(crate::model::picture::Places::Ring))
    }
}

/// Adds a bar that shows the remaining fraction of a lease of length `lease_duration`.
fn lease(until: Option<LocalTime>, colour: u32, whole: Span, now: LocalTime, card: &mut Card) {
    let left = until.map_or(0, |until| until.0.saturating_sub(now.0));
    let chip = until.map(|_| match left {
        0 => Chip::of(text!("expired")).refused(),
        _ => Chip::of(Arg::Wide(left.div_ceil(1_000))).worded(text!("{0} ms")).coloured(colour).pending(),
    });
    card.bar(text!("lease"), chip, left as f64 / whole.0.max(1) as f64);
}

/// Adds the card rows of a client or the storage server. Tokens are shown only if they order the grants.
pub(crate) fn card<P: Locking>(
    crew: &Crew,
    me: NodeId,
    (section, disk): (&Section, &Disk),
    (whole, now): (Span, LocalTime),
    card: &mut Card,
) {
    if crew.clients.contains(me) {
        let hold = section.hold();
        card.row(text!("to write"), section.wanted().map(|value| Chip::of(value).pending()));
        let mut colour = u32::from(me.0);
        if P::ORDERED {
            card.row(text!("token"), hold.map(|hold| Chip::epoch(hold.token)));
            colour = hold.map_or(0, |hold| hold.token);
        }
        lease(hold.map(|hold| hold.until), colour, whole, now, card);
    }
    if crew.storage == me {
        let highest = disk.highest.iter().next();
        if P::ORDERED {
            card.row(text!("highest token"), highest.map(|(_, token)| Chip::epoch(*token)));
        }
        let stored = highest.and_then(|(key, _)| Some(Chip::of(*key).and(disk.store.get(*key)?)));
        card.row(text!("data"), stored.map(|chip| chip.worded(text!("{0} = {1}"))));
    }
}

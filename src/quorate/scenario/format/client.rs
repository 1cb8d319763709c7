//! The JSON format of clients in scenario files.

use super::form::*;
use super::operation::KeyName;
use super::vocabulary::{ClientName, ClientValue, LISTED_MAX};
use crate::model::{Span, SpanRange};
use crate::scenario::vocabulary::ClientNames;
use crate::scenario::{DURATION_MAX, EVERY_LEAST, KEYS_MAX, LIMIT_MAX, RETRY_LEAST, WINDOW_MAX, site_member};
use crate::sim::{Asks, ClientPlan, Pace};

const ASKS: Choice<Asks, 5> = Choice([
    ("kv", Asks::Registers),
    ("versions", Asks::Versions),
    ("lock", Asks::Locks),
    ("tree", Asks::Tree),
    ("pair", Asks::Pairs),
]);

object! {
    /// A client.
    pub(in crate::scenario) struct ClientForm: (ClientPlan, ClientNames) as "client", |fields, run|
    [(
        ClientPlan { start, limit, pace, in_turn, target, local, asks, reads, cas, key, keys, retry },
        ClientNames { name, values },
    )] => {
        /// The client's display name.
        name: ClientName.or_usual(String::new());
        /// Display names for the values that the client writes, one for each request in order.
        values: List(ClientValue, 0, LISTED_MAX).or_usual(Vec::new());
        /// The time of the client's first request.
        start: MOMENT.or(usual().start);
        /// The total number of requests to send. Unlimited by default.
        limit: Whole(0, LIMIT_MAX).optional();
        /// The maximum number of concurrent requests.
        window: Whole(1, WINDOW_MAX).or(usual_pace().0), in pace: [Pace::Closed { window, .. }],
            absent if fields.has("every") => never_waits();
        /// How long the client waits after a reply before sending its next request.
        think: Range(Span(0), DURATION_MAX).or(usual_pace().1), in pace: [Pace::Closed { think, .. }],
            absent if fields.has("every") => never_waits();
        /// Sends requests at this interval, without waiting for replies.
        every: Range(EVERY_LEAST, DURATION_MAX).optional(), in pace: [Pace::Open { every }];
        /// Whether clients take turns. If set, this client sends a request whenever the previous client in
        /// the list finishes one. The first client starts, and goes again after the last client.
        in_turn: Flag.or(usual().in_turn), absent if every.is_some() => never_waits();
        /// The node that the client contacts first. Specifying a site selects the site's first node and makes
        /// the client `local`.
        target: NodeOrSite.optional();
        /// Whether the client is located next to its target node and reaches other nodes over that node's
        /// links. By default, it is close to every node.
        local: Flag.or(usual().local);
        /// The type of requests that the client sends. Defaults to register operations.
        asks: ASKS.or(usual().asks);
        /// The percentage of reads.
        reads: Whole(0, 100).or(usual().reads);
        /// The percentage of compare-and-set requests.
        cas: Whole(0, 100).or(usual().cas), wrong if reads + cas > 100
            => words!("at most {rest}, because {reads}% of the requests are reads", rest = 100 - reads, reads);
        /// The first key that the client uses.
        key: KeyName.or(usual().key);
        /// The number of keys that the client uses.
        keys: Whole(1, KEYS_MAX).or(usual().keys);
        /// How long the client waits for a reply before trying the next node.
        retry: Length(RETRY_LEAST, DURATION_MAX).or(usual().retry);

        let local = local || !fields.has("local") && target.and_then(site_member).is_some();
        let target = target.map(|id| site_member(id).unwrap_or(id));
        let pace = every.map_or(Pace::Closed { window, think }, |every| Pace::Open { every });
    }
    schema(client) => client["dependentSchemas"]["every"]["properties"] =
        json!({ "window": false, "think": false, "in_turn": false });
}

fn usual() -> ClientPlan {
    ClientPlan::default()
}

fn usual_pace() -> (u16, SpanRange) {
    match usual().pace {
        Pace::Closed { window, think } => (window, think),
        Pace::Open { every } => (1, every),
    }
}

fn never_waits() -> Words {
    words!("omitted, because `every` sends requests without waiting for replies")
}

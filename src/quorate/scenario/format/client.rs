//! The JSON format of clients in scenario files.

use super::form::*;
use super::operation::KeyForm;
use super::vocabulary::{ClientNameForm, ClientValueForm, LISTED_MAX};
use crate::model::{Span, SpanRange};
use crate::scenario::vocabulary::ClientNames;
use crate::scenario::{
    CLIENT_REQUESTS_MAX, DURATION_MAX, KEYS_MAX, REQUEST_INTERVAL_MIN, RETRY_TIMEOUT_MIN, WINDOW_MAX,
    site_member,
};
use crate::sim::{ClientPlan, Pace, WorkloadKind};

const WORKLOAD_FORM: ChoiceForm<WorkloadKind, 5> = ChoiceForm([
    ("kv", WorkloadKind::Registers),
    ("versions", WorkloadKind::Versions),
    ("lock", WorkloadKind::Locks),
    ("tree", WorkloadKind::Tree),
    ("pair", WorkloadKind::Pairs),
]);

object! {
    /// A client.
    pub(in crate::scenario) struct ClientForm: (ClientPlan, ClientNames) as "client", |fields, run|
    [(
        ClientPlan { start, limit, pace, in_turn, target, local, asks, reads, cas, key, keys, retry },
        ClientNames { name, values },
    )] => {
        /// The client's display name.
        name: ClientNameForm.or_dynamic_default(String::new());
        /// Display names for the values that the client writes, one for each request in order.
        values: ListForm(ClientValueForm, 0, LISTED_MAX).or_dynamic_default(Vec::new());
        /// The time of the client's first request.
        start: TIME_FORM.or(ClientPlan::default().start);
        /// The total number of requests to send. Unlimited by default.
        limit: IntegerForm(0, CLIENT_REQUESTS_MAX).optional();
        /// The maximum number of concurrent requests.
        window: IntegerForm(1, WINDOW_MAX).or(default_pace().0), in pace: [Pace::Closed { window, .. }],
            absent if fields.has("every") => open_loop_conflict_message();
        /// How long the client waits after a reply before sending its next request.
        think: DurationRangeForm(Span(0), DURATION_MAX).or(default_pace().1), in pace: [Pace::Closed { think, .. }],
            absent if fields.has("every") => open_loop_conflict_message();
        /// Sends requests at this interval, without waiting for replies.
        every: DurationRangeForm(REQUEST_INTERVAL_MIN, DURATION_MAX).optional(), in pace: [Pace::Open { every }];
        /// Whether clients take turns. If set, this client sends a request whenever the previous client in
        /// the list finishes one. The first client starts, and goes again after the last client.
        in_turn: BoolForm.or(ClientPlan::default().in_turn), absent if every.is_some() => open_loop_conflict_message();
        /// The node that the client contacts first. Specifying a site selects the site's first node and makes
        /// the client `local`.
        target: NodeOrSiteForm.optional();
        /// Whether the client is located next to its target node and reaches other nodes over that node's
        /// links. By default, it is close to every node.
        local: BoolForm.or(ClientPlan::default().local);
        /// The type of requests that the client sends. Defaults to register operations.
        asks: WORKLOAD_FORM.or(ClientPlan::default().asks);
        /// The percentage of reads.
        reads: IntegerForm(0, 100).or(ClientPlan::default().reads);
        /// The percentage of compare-and-set requests.
        cas: IntegerForm(0, 100).or(ClientPlan::default().cas), wrong if reads + cas > 100
            => words!("at most {rest}, because {reads}% of the requests are reads", rest = 100 - reads, reads);
        /// The first key that the client uses.
        key: KeyForm.or(ClientPlan::default().key);
        /// The number of keys that the client uses.
        keys: IntegerForm(1, KEYS_MAX).or(ClientPlan::default().keys);
        /// How long the client waits for a reply before trying the next node.
        retry: DurationForm(RETRY_TIMEOUT_MIN, DURATION_MAX).or(ClientPlan::default().retry);

        let local = local || !fields.has("local") && target.and_then(site_member).is_some();
        let target = target.map(|id| site_member(id).unwrap_or(id));
        let pace = every.map_or(Pace::Closed { window, think }, |every| Pace::Open { every });
    }
    schema(client) => client["dependentSchemas"]["every"]["properties"] =
        json!({ "window": false, "think": false, "in_turn": false });
}

fn default_pace() -> (u16, SpanRange) {
    match ClientPlan::default().pace {
        Pace::Closed { window, think } => (window, think),
        Pace::Open { every } => (1, every),
    }
}

fn open_loop_conflict_message() -> LocalizedText {
    words!("omitted, because `every` sends requests without waiting for replies")
}

//! Declares MySQL's roles, settings, messages, timers and rules.

use crate::failover::config::REDIRECT;
use crate::failover::shipping::Shared;
use crate::failover::words::with_shipping;
use crate::inside::with_code_offset;
use crate::model::declare::{
    choices, messages, number, reasons, roles, settings, span, switch, timers, variants,
};
use crate::model::{ArgKind, Ballot, Citation, EpochSpec, Message as _, NodeId, Span, Spec};

pub(super) const SPEC: Spec = Spec {
    summary: text!(
        "summary",
        "The source waits until a replica has received each transaction. After a timeout, it continues \
         without replicas. Failover is manual, with no check that the promoted replica has every write."
    ),
    sources: &[Citation {
        by: "Oracle",
        title: "MySQL Reference Manual, Semisynchronous Replication",
        year: 2026,
    }],
    epoch: EpochSpec { name: text!("epoch", "epoch"), kind: ArgKind::Ballot },
    roles: Office::WORDS,
    messages: MESSAGES,
    rules: RULES,
    timers: TIMERS,
    settings: Set::SETTINGS,
    rounds: &[&super::rounds::ROUNDS, &crate::failover::rounds::ROUNDS],
    ..Spec::named("mysql-semisync", text!("name", "Semi-synchronous MySQL"))
};

roles! {
    /// The roles of a server.
    pub enum Office {
        Replica = "replica" "replica" 0,
        Source = "source" "source" 3,
    }
}

choices! {
    /// The moment at which a transaction waits for replicas.
    pub enum WaitPoint {
        AfterSync = "AFTER_SYNC" "before it is visible",
        AfterCommit = "AFTER_COMMIT" "after it is visible",
    }
}

settings! {
    /// What can be set.
    pub struct Set {
        /// The source waits for replicas before it acknowledges a commit.
        enabled: bool = ("rpl_semi_sync_source_enabled", "Semi-synchronous", Switch, switch(false)),
        /// How long the source waits for replicas. After this timeout, replication is asynchronous until the
        /// replicas catch up.
        timeout: Span = ("rpl_semi_sync_source_timeout", "Wait at most", Timing, span(1..=4_294_967_295, 10_000)),
        /// The number of replicas that must have a transaction.
        replicas: u32 = ("rpl_semi_sync_source_wait_for_replica_count", "Replicas to wait for", Switch, number(1..=100, 1)),
        /// Whether a transaction is visible to other clients while it waits for replicas.
        wait_point: WaitPoint = ("rpl_semi_sync_source_wait_point", "A transaction waits", Switch, WaitPoint::KIND),
        redirect: bool = (REDIRECT),
    }
}

variants! {
    /// A message.
    pub enum Message {
        /// The operator looks for the source that this server is to follow.
        WhoLeads {
            /// The sender's epoch.
            epoch: Ballot,
        },
        /// The sender accepts writes.
        Leads {
            /// Its epoch.
            epoch: Ballot,
        },
    }
    else
    /// A message of log shipping.
    Shipping(shared::Message);
}

messages! {
    impl Message {
        Self::WhoLeads(WhoLeads { epoch }) => WhoLeads "source?" Plain { epoch },
        Self::Leads(Leads { epoch }) => Leads "here" Yes { epoch },
    }
    else Self::Shipping(message) => with_code_offset(message.brief(), Self::WORDS.len() as u8);
}

timers! {
    /// The operator's commands, and the timers of a server.
    pub enum Timer {
        /// The operator makes this replica a source.
        Promote "promote" Shown,
        /// The operator makes this server a replica of the latest source.
        Follow "follow" Shown,
    }
    else
    /// A timer of log shipping.
    Shipping(shared::Timer);
}

reasons! {
    /// Why a server acts.
    pub enum Why after Shared {
        /// {me} times out waiting for its replicas and falls back to asynchronous replication without warning
        /// clients.
        FallBack {} Notable "MySQL manual, semisynchronous replication",
        /// {me} resumes semi-synchronous replication because enough replicas have caught up.
        SwitchOn {} Notable "MySQL manual, semisynchronous replication",
        /// The operator promotes {me} without checking for missing writes or stopping the old source.
        Promoted {} Notable "MySQL manual, switching sources",
        /// The operator looks for a source for {me} to replicate from.
        SeekSource {} Step "MySQL manual, switching sources",
        /// {me} tells {to} that it is a source.
        TellSource { to: NodeId } Routine "MySQL manual, switching sources",
    }
}

with_shipping!(promises: Self::Leads(_));

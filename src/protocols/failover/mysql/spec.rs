//! The words of MySQL: its roles, settings, messages, timers and rules.

use crate::failover::config::REDIRECT;
use crate::failover::shipping::Shared;
use crate::failover::words::with_shipping;
use crate::inside::shifted;
use crate::model::declare::{
    choices, messages, number, reasons, roles, settings, span, switch, timers, variants,
};
use crate::model::{ArgKind, Ballot, Epoch, Message as _, NodeId, Source, Span, Spec};

pub(super) const SPEC: Spec = Spec {
    summary: text!(
        "summary",
        "The source waits until a replica has a transaction, but only up to a time-out; then it goes on alone. An \
         operator promotes a replica, and nothing checks what that one lacks."
    ),
    sources: &[Source {
        by: "Oracle",
        title: "MySQL Reference Manual, Semisynchronous Replication",
        year: 2026,
    }],
    epoch: Epoch { name: text!("epoch", "epoch"), kind: ArgKind::Ballot },
    roles: Office::WORDS,
    messages: MESSAGES,
    rules: RULES,
    timers: TIMERS,
    settings: Set::SETTINGS,
    ..Spec::named("mysql-semisync", text!("name", "MySQL, semi-synchronous"))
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
        AfterSync = "AFTER_SYNC" "before others see it",
        AfterCommit = "AFTER_COMMIT" "when others see it already",
    }
}

settings! {
    /// What can be set.
    pub struct Set {
        /// The source waits for replicas before it acknowledges.
        enabled: bool = ("rpl_semi_sync_source_enabled", "Semi-synchronous", Switch, switch(false)),
        /// How long the source waits. Then it acknowledges, and waits no more until replicas have caught up.
        timeout: Span = ("rpl_semi_sync_source_timeout", "Wait at most", Timing, span(1..=4_294_967_295, 10_000)),
        /// The number of replicas that must have a transaction.
        replicas: u32 = ("rpl_semi_sync_source_wait_for_replica_count", "Replicas to wait for", Switch, number(1..=100, 1)),
        /// Whether other clients see a transaction while it waits.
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
        /// The sender takes writes.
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
    else Self::Shipping(message) => shifted(message.brief(), Self::WORDS.len() as u8);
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
        /// {me} has waited too long for its replicas. It acknowledges without them from now on, and warns no client.
        FallBack {} Notable "MySQL manual, semisynchronous replication",
        /// Enough replicas of {me} have caught up, and it waits for them again.
        SwitchOn {} Notable "MySQL manual, semisynchronous replication",
        /// The operator promotes {me}. Nothing checks what it lacks, or stops the old source.
        Promoted {} Notable "MySQL manual, switching sources",
        /// The operator looks for the source that {me} is to follow.
        SeekSource {} Step "MySQL manual, switching sources",
        /// {me} tells {to} that it is a source.
        TellSource { to: NodeId } Routine "MySQL manual, switching sources",
    }
}

with_shipping!(promises: Self::Leads(_));

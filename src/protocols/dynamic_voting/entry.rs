//! The catalogue entry for dynamic voting: its guarantees, its checked properties and the scenarios that
//! demonstrate them.

use super::component::Electorate;
use super::detector::SETTLING_HEARTBEATS;
use super::properties::{PrimaryChain, PrimaryEventuallyForms, PrimaryTimelyReplies};
use super::{DynamicVoting, Set};
use crate::catalogue::{Details, Listed, Problem, ProtocolSummary, Timing, TimingPreset, scenarios};
use crate::check::linear::Model;
use crate::check::{
    Agreement, ClientAnswered, CoveragePoint, Goals, LeaderReplaced, LogMatching, STATE_MACHINE_SAFETY,
    Validity,
};
use crate::model::{Span, TopologySupport};

impl Listed for DynamicVoting {
    const DETAILS: Details = Details {
        about: ProtocolSummary {
            problem: text!(
                "about.problem",
                "a replicated log that stays available as nodes fail one after another"
            ),
            solves: &[Problem::Log, Problem::Register],
            guarantees: text!(
                "about.guarantees",
                "at most one primary component at a time and linearizable operations, regardless of timing"
            ),
            cost: text!(
                "about.cost",
                "one round trip to every member per request and three per membership change, plus \
                 heartbeats between all nodes"
            ),
            tolerates: text!(
                "about.tolerates",
                "the loss of less than half of the votes in the last primary component. This limit resets \
                 after each membership change"
            ),
            misreadings: &[
                text!(
                    "misreading",
                    "Dynamic voting is not always more available than a fixed majority. Once the primary \
                     component has shrunk, the cluster can be unavailable even though most nodes are up."
                ),
                text!(
                    "misreading-2",
                    "A crash is different from a clean shutdown. A node gives up its votes only if it \
                     announces that it is leaving."
                ),
            ],
        },
        properties: || {
            vec![
                Box::new(PrimaryChain::default()),
                Box::new(LogMatching::new()),
                Box::new(Agreement::new(&STATE_MACHINE_SAFETY)),
                Box::new(Validity::new()),
            ]
        },
        goals: |setup| {
            let (set, electorate) = (Set::of(setup.settings), Electorate::from_setup(setup));
            // Allow time to detect a failure, agree on a leader and its supporters, and resend lost messages.
            let beats = u64::from(set.missed_heartbeats_max()) + 5 * u64::from(SETTLING_HEARTBEATS);
            let patience = Span(beats * set.heartbeat.0);
            Goals {
                eventually: vec![
                    (Box::new(PrimaryEventuallyForms::new(electorate.clone())), patience),
                    (Box::new(PrimaryTimelyReplies::new(electorate)), patience),
                ],
                sometimes: vec![
                    Box::new(LeaderReplaced::default()),
                    Box::new(CoveragePoint::decided(true)),
                    Box::new(ClientAnswered),
                ],
            }
        },
        heeds: TopologySupport::NONE.with_arbiters(),
        model: Some(Model::Kv),
        scenarios: scenarios![
            "dynamic-voting/" in "scenarios/":
            "in-turn",
            "at-once",
            "clean-stop",
            "half-is-enough",
            "forgets-attempt",
            "forgets-primary",
        ],
        keywords: "Galera MariaDB Percona corosync Pacemaker Proxmox split brain 脑裂 主分量 主组件",
        deciding: Some("tie-breaker"),
        timing: Timing {
            main: &["suspect", "heartbeat"],
            presets: &[
                // `EvsSuspectTimeout` and `EvsKeepalivePeriod` in gcomm/src/defaults.cpp.
                TimingPreset {
                    system: "Galera",
                    values: &[("heartbeat", 1_000, 1_000), ("suspect", 5_000, 5_000)],
                },
            ],
            ..Timing::NONE
        },
        ..Details::of::<Self>()
    };
}

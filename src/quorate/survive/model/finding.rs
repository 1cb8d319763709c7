//! The result of applying a system's rule to one failure case: a verdict, and the vote counts that explain it.

use super::damage::{Damage, NOWHERE, Places, each};
use super::profile::Service;
use super::{Cluster, Loss, Step, System, phrases};
use crate::model::Text;
use crate::scenario::{Words, words};

/// Whether a cluster can perform an operation, such as a write or an election.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Answer {
    /// The cluster can perform the operation, although possibly after a pause or only at some sites.
    Yes,
    /// The cluster cannot perform the operation.
    No,
    /// The result depends on which node leads, on the client's data centre, or on something that the quorum rule
    /// does not determine.
    Depends,
    /// The operation does not exist, because the system has no elections.
    NotApplicable,
}

/// The operations that a cluster can still perform after failures.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Outcome {
    /// Whether the cluster has a leader or can elect one.
    pub elects: Answer,
    /// Whether the cluster serves reads at the system's default consistency level.
    pub reads: Answer,
    /// Whether the cluster accepts writes. For corosync, this means that it is quorate. For CometBFT, it means that
    /// it commits blocks.
    pub writes: Answer,
}

/// A cluster's availability after failures, ordered from worst to best.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::survive) enum Verdict {
    #[default]
    Stops,
    /// Committed data can be read, but nothing new is committed.
    Halts,
    /// There is a primary, but too few data-bearing members acknowledge its writes.
    ElectsOnly,
    /// There is a primary, but it rejects writes or blocks them while it waits for replicas.
    Blocks,
    /// There is a partial partition, and the quorum rule does not determine how the system behaves.
    Undetermined,
    /// Only some nodes would reach a quorum as leader, and an election may not choose one of them.
    ElectionDepends,
    /// An existing primary keeps its role, but no new primary can be elected.
    NoSuccessor,
    /// There is a primary, but whether writes are acknowledged depends on which node it is.
    WritesDepend,
    /// Some data centres serve their clients, and some do not.
    ClientDepends,
    /// Only the synchronous standby may be promoted, and it may be one of the failed nodes.
    StandbyDepends,
    /// Both sides of a partition stay active.
    BothSides,
    /// A replica is promoted and accepts writes.
    FailsOver,
    /// Writes are accepted, but the leader's location determines at which sites.
    NearLeader,
    /// Writes are accepted, but not at every surviving site.
    OneSide,
    Writes,
}

impl Verdict {
    pub const fn outcome(self, system: System) -> Outcome {
        use Answer::{Depends, No, Yes};
        let (elects, reads, writes) = match self {
            Self::Stops => (No, No, No),
            Self::Halts | Self::ElectsOnly | Self::Blocks => (Yes, Yes, No),
            Self::Undetermined
            | Self::ElectionDepends
            | Self::NoSuccessor
            | Self::ClientDepends
            | Self::StandbyDepends => (Depends, Depends, Depends),
            Self::WritesDepend => (Yes, Yes, Depends),
            Self::BothSides | Self::FailsOver | Self::NearLeader | Self::OneSide | Self::Writes => {
                (Yes, Yes, Yes)
            }
        };
        Outcome { elects: if system.elects() { elects } else { Answer::NotApplicable }, reads, writes }
    }

    /// Returns whether the cluster is certain to accept writes.
    pub fn writes(self) -> bool {
        self >= Self::BothSides
    }

    /// Merges the verdicts that differ only in where writes are accepted.
    pub fn coarse(self) -> Self {
        if self >= Self::NearLeader { Self::Writes } else { self }
    }

    pub fn words(self, system: System) -> Words {
        match self {
            Self::Stops if system.service() == Service::Quorum => words!("loses quorum"),
            Self::Stops => words!("stops"),
            Self::Halts => words!("halts"),
            Self::ElectsOnly => words!("has a primary, but blocks majority writes"),
            Self::Blocks => words!("accepts no writes"),
            Self::StandbyDepends => words!("depends on the standby"),
            Self::FailsOver => words!("fails over"),
            Self::Undetermined => words!("may stop"),
            Self::ElectionDepends | Self::NoSuccessor | Self::WritesDepend => words!("depends on the leader"),
            Self::ClientDepends => words!("depends on the data centre"),
            Self::BothSides => words!("stays active on both sides"),
            Self::NearLeader => words!("accepts writes near the leader"),
            Self::OneSide => words!("stays available on one side"),
            Self::Writes if system.service() == Service::Quorum => words!("keeps quorum"),
            Self::Writes if system.service() == Service::Blocks => words!("keeps committing"),
            Self::Writes => words!("keeps writing"),
        }
    }
}

/// Formats a vote count as a clause about the given subject, such as "The remaining cluster".
pub(in crate::survive) type Clause = fn(Words, Tally) -> Words;

/// The available, total and required amounts of something, such as votes or replicas.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(in crate::survive) struct Tally {
    pub have: u128,
    pub all: u128,
    pub need: u128,
}

impl Tally {
    /// Creates a count that requires more than half of `all`.
    pub const fn majority(have: u128, all: u128) -> Self {
        Self { have, all, need: all / 2 + 1 }
    }

    pub const fn is_met(self) -> bool {
        self.have >= self.need
    }

    /// Fills in `{who}`, `{have}`, `{all}` and `{need}`.
    pub fn words(self, who: Words, text: Text) -> Words {
        Words::with(&text, &[("who", &who), ("have", &self.have), ("all", &self.all), ("need", &self.need)])
    }

    /// Returns the surplus over the required amount, which is negative if there is a shortfall.
    pub const fn margin(self) -> i128 {
        self.have as i128 - self.need as i128
    }
}

/// Formats a count as "… has 2 of 3 votes and needs 2".
pub(in crate::survive) fn votes(who: Words, Tally { have, all, need }: Tally) -> Words {
    words!("{who} has {have} of {all} votes and needs {need}", who, have, all, need)
}

/// The result of applying a system's availability rule to a failure. It contains no formatted text, because most
/// results are merged into a table row and never displayed.
#[derive(Clone, Copy)]
pub(in crate::survive) struct Finding {
    pub verdict: Verdict,
    pub tally: Tally,
    pub clause: Clause,
    /// The sites that stay available.
    pub serving: Places,
    /// The site of the leader or client from whose point of view the tally is counted, if that matters.
    pub from: Option<usize>,
}

impl Finding {
    pub const fn stops(tally: Tally, clause: Clause) -> Self {
        Self { verdict: Verdict::Stops, tally, clause, serving: 0, from: None }
    }

    /// Creates a result in which writes are accepted at the sites that are in both `serving` and `live`.
    pub const fn goes_on(tally: Tally, clause: Clause, serving: Places, live: Places) -> Self {
        let verdict = if live & !serving == 0 { Verdict::Writes } else { Verdict::OneSide };
        Self { verdict, tally, clause, serving: serving & live, from: None }
    }

    /// Creates a result in which a leader at one of the `able` sites would have a quorum, but a leader at site
    /// `from` would only have the votes in `tally`.
    pub const fn election_depends(tally: Tally, clause: Clause, able: Places, from: usize) -> Self {
        Self { verdict: Verdict::ElectionDepends, tally, clause, serving: able, from: Some(from) }
    }

    /// Returns the index of the node that this result assumes to be the leader, or `None` if the leader's location
    /// does not matter.
    pub fn leader(&self, cluster: &Cluster, steps: &[Step]) -> Option<usize> {
        let (place, damage) = (self.from.filter(|_| cluster.system.elects())?, Damage::of(steps));
        (0..cluster.nodes.len()).find(|index| {
            let node = &cluster.nodes[*index];
            node.place() == place && node.started && node.can_lead() && !damage.has(*index, place)
        })
    }

    /// Explains the verdict in words.
    pub fn why(&self, cluster: &Cluster, steps: &[Step]) -> Words {
        if self.tally.all == 0 && !cluster.has_started() {
            return super::rule::no_voter();
        }
        let mut losses = steps.iter().flat_map(|step| &step.losses);
        let is_cut = losses.any(|loss| matches!(loss, Loss::Link(..)));
        let sites = each(self.serving).filter_map(|site| cluster.sites.get(site));
        let sites = phrases::all_of(sites.map(|site| phrases::name(site)).collect());
        let who = match self.from.filter(|place| *place != NOWHERE).map(|site| &cluster.sites[site]) {
            Some(site) if cluster.system.elects() => words!("A leader in {site}", site),
            Some(site) => words!("A client in {site}", site),
            None if steps.is_empty() => words!("The cluster"),
            None if self.verdict == Verdict::BothSides => words!("Each side"),
            None if is_cut && self.verdict != Verdict::Writes => words!("The largest side"),
            None if is_cut => words!("The connected part"),
            None => words!("The remaining cluster"),
        };
        let clause = (self.clause)(who, self.tally);
        let text = match self.verdict {
            Verdict::Undetermined | Verdict::BothSides | Verdict::OneSide if cluster.system.fails_over() => {
                text!("{clause}.")
            }
            Verdict::Stops
            | Verdict::Halts
            | Verdict::Blocks
            | Verdict::StandbyDepends
            | Verdict::FailsOver
            | Verdict::Writes => text!("{clause}."),
            Verdict::ElectsOnly => {
                text!("{clause}. Writes with w: 1 still succeed, but may be rolled back.")
            }
            Verdict::Undetermined => text!(
                "{clause}. However, its nodes cannot all reach each other, and the quorum rule does not determine which of them remain members."
            ),
            Verdict::ElectionDepends => {
                text!("{clause}. A leader in {sites} would have a quorum, but might not be elected.")
            }
            Verdict::NoSuccessor => text!(
                "{clause} to be elected. An existing primary keeps its role, because it hears from a majority through other members."
            ),
            Verdict::WritesDepend => text!(
                "{clause}, but it remains the primary. A primary in {sites} could complete majority writes."
            ),
            Verdict::ClientDepends => text!("{clause}. Clients in {sites} are still served."),
            Verdict::BothSides => {
                text!("{clause}, so only fencing prevents both sides from writing.")
            }
            Verdict::NearLeader => text!(
                "{clause}. It serves only {sites}, so the leader's location determines which site is unavailable."
            ),
            Verdict::OneSide => text!("{clause}. Writes are accepted only in {sites}."),
        };
        Words::with(&text, &[("clause", &clause), ("sites", &sites)])
    }
}

//! What a rule finds in one case: the verdict, and the numbers that explain it.

use super::damage::{Damage, NOWHERE, Places, each};
use super::profile::Service;
use super::{Cluster, Loss, Step, System, phrases};
use crate::model::Text;
use crate::scenario::{Words, words};

/// Whether a cluster can do something.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Answer {
    /// It can, perhaps after a pause and not at every site.
    Yes,
    /// It cannot.
    No,
    /// That depends on who leads, on the client's data centre, or on something that the quorum rule leaves open.
    Depends,
    /// The system does no such thing: it has no election.
    NotApplicable,
}

/// What a cluster can still do.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Outcome {
    /// Whether it has a leader or can elect one.
    pub elects: Answer,
    /// Whether it answers reads of the system's default kind.
    pub reads: Answer,
    /// Whether it takes writes. For corosync, whether it is quorate; for CometBFT, whether it commits blocks.
    pub writes: Answer,
}

/// The kinds of outcome, from the worst to the best.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::survive) enum Verdict {
    #[default]
    Stops,
    /// What was committed can be read, and nothing is added.
    Halts,
    /// There is a primary, but too few members with data confirm its writes.
    ElectsOnly,
    /// There is a primary, which refuses writes or lets them wait for replicas.
    Blocks,
    /// The network is partly cut, and the quorum rule does not say what the system makes of that.
    Undetermined,
    /// Under some leaders there is a quorum, and an election may not find one of them.
    ElectionDepends,
    /// A primary that is there stays, and no other can be elected.
    NoSuccessor,
    /// There is a primary, and under some of them writes are confirmed.
    WritesDepend,
    /// Some data centres serve their clients, and some do not.
    ClientDepends,
    /// Only the synchronous standby may be promoted, and it may be among what is lost.
    StandbyDepends,
    /// Both sides of a split go on.
    BothSides,
    /// A replica is promoted, and takes writes.
    FailsOver,
    /// Writes go on, and it depends on the leader which sites take part.
    NearLeader,
    /// Writes go on, but not at every site that is up.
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

    /// Whether writes go on for certain.
    pub fn writes(self) -> bool {
        self >= Self::BothSides
    }

    /// The verdict without the difference of where writes go on.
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

/// Words the numbers of a finding as a clause about a subject, such as "The rest".
pub(in crate::survive) type Clause = fn(Words, Tally) -> Words;

/// What is there of something, out of how much, and how much it takes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(in crate::survive) struct Tally {
    pub have: u128,
    pub all: u128,
    pub need: u128,
}

impl Tally {
    /// A tally that takes more than half.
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

    /// How much there is to spare; negative if there is too little.
    pub const fn margin(self) -> i128 {
        self.have as i128 - self.need as i128
    }
}

/// The clause for votes.
pub(in crate::survive) fn votes(who: Words, Tally { have, all, need }: Tally) -> Words {
    words!("{who} has {have} of {all} votes and needs {need}", who, have, all, need)
}

/// The answer of a rule. It has no texts, as most findings are folded away unread.
#[derive(Clone, Copy)]
pub(in crate::survive) struct Finding {
    pub verdict: Verdict,
    pub tally: Tally,
    pub clause: Clause,
    /// The places that go on.
    pub serving: Places,
    /// The place of the leader, or of the client, to which the tally applies, if that matters.
    pub from: Option<usize>,
}

impl Finding {
    pub const fn stops(tally: Tally, clause: Clause) -> Self {
        Self { verdict: Verdict::Stops, tally, clause, serving: 0, from: None }
    }

    /// Writes go on at the places `serving`, of those that are `live`.
    pub const fn goes_on(tally: Tally, clause: Clause, serving: Places, live: Places) -> Self {
        let verdict = if live & !serving == 0 { Verdict::Writes } else { Verdict::OneSide };
        Self { verdict, tally, clause, serving: serving & live, from: None }
    }

    /// A leader at the places `able` has enough, and one at the place `from` has this tally.
    pub const fn election_depends(tally: Tally, clause: Clause, able: Places, from: usize) -> Self {
        Self { verdict: Verdict::ElectionDepends, tally, clause, serving: able, from: Some(from) }
    }

    /// The node that leads in the case that the finding describes, if it matters.
    pub fn leader(&self, cluster: &Cluster, steps: &[Step]) -> Option<usize> {
        let (place, damage) = (self.from.filter(|_| cluster.system.elects())?, Damage::of(steps));
        (0..cluster.nodes.len()).find(|index| {
            let node = &cluster.nodes[*index];
            node.place() == place && node.started && node.can_lead() && !damage.has(*index, place)
        })
    }

    /// The reason, in one sentence.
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

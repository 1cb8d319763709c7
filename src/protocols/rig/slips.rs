//! Injects single faults into an otherwise fault-free scripted test: a delayed message, a duplicated message, or a
//! crash between two effects. The script runs once with each possible fault, and then with random pairs of faults.

use super::{Chance, Parcel, Rig};
use crate::model::{ClientId, NodeId, Op, Outcome, Protocol, RequestId};

/// A single fault in a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Slip {
    /// Delays the given message until just before the given script step.
    Late { message: u32, act: u32 },
    /// Delivers the given message on time, and again just before the given script step.
    Twice { message: u32, act: u32 },
    /// Crashes and restarts a node just before it executes the run's `effects`-th effect, such as a send or a disk
    /// write.
    Restart { effects: u32 },
}

/// The faults to inject into a rig, and the counters that trigger them.
pub(super) struct Slips<P: Protocol> {
    slips: Vec<Slip>,
    sent: u32,
    effects: u32,
    acts: u32,
    /// The delayed and duplicated messages, each with the script step before which it is delivered.
    held: Vec<(u32, Parcel<P>)>,
    /// Whether a step's disk writes complete before anything else happens, except for an injected fault.
    pub(super) written_soon: bool,
}

impl<P: Protocol> Default for Slips<P> {
    fn default() -> Self {
        Self { slips: Vec::new(), sent: 0, effects: 0, acts: 0, held: Vec::new(), written_soon: false }
    }
}

impl<P: Protocol> Slips<P> {
    /// Counts one effect, such as a send or a disk write, and returns whether the node should crash before
    /// executing it.
    pub(super) fn cuts(&mut self) -> bool {
        self.effects += 1;
        self.slips.contains(&Slip::Restart { effects: self.effects })
    }

    /// Applies faults to an outgoing message. Returns `None` if the message is delayed.
    pub(super) fn send(&mut self, from: NodeId, to: NodeId, message: P::Message) -> Option<Parcel<P>> {
        self.sent += 1;
        let number = self.sent;
        let copy = || Parcel { from, to, message: message.clone() };
        let mut comes = true;
        for slip in &self.slips {
            match *slip {
                Slip::Late { message, act } if message == number => {
                    comes = false;
                    self.held.push((act, copy()));
                }
                Slip::Twice { message, act } if message == number => self.held.push((act, copy())),
                Slip::Late { .. } | Slip::Twice { .. } | Slip::Restart { .. } => {}
            }
        }
        comes.then(copy)
    }
}

/// A scripted test that is repeated with injected faults.
pub struct Play<P: Protocol> {
    /// Creates a fresh cluster with property checks enabled.
    pub cluster: fn() -> Rig<P>,
    /// A client's operations, one per request.
    pub asks: &'static [Op],
    /// The steps of the test, in order.
    pub script: &'static [fn(&mut Rig<P>)],
    /// Advances time after faults stop. A leader must emerge within a few calls.
    pub calm: fn(&mut Rig<P>),
}

impl<P: Protocol> Play<P> {
    /// Runs the script with each single fault, and then with `pairs` random pairs of faults. Asserts that no
    /// property is violated, that retried requests eventually get a reply, and that all replies to a write agree.
    pub fn try_slips(&self, pairs: u32) {
        let (sent, effects) = self.play(Vec::new());
        let acts = self.script.len() as u32;
        let messages = || (1..=sent).flat_map(|message| (2..=acts).map(move |act| (message, act)));
        let mut all: Vec<Slip> = messages().map(|(message, act)| Slip::Late { message, act }).collect();
        all.extend(messages().map(|(message, act)| Slip::Twice { message, act }));
        all.extend((1..=effects).map(|effects| Slip::Restart { effects }));
        for slip in &all {
            self.play(vec![*slip]);
        }
        let mut chance = Chance(7);
        for _ in 0..pairs {
            self.play(vec![all[chance.below(all.len())], all[chance.below(all.len())]]);
        }
    }

    /// Runs the script with the given faults, and returns the numbers of messages sent and effects executed.
    fn play(&self, slips: Vec<Slip>) -> (u32, u32) {
        // This output is shown if the test fails.
        println!("{slips:?}");
        // With slow disks, messages that do not wait for the disk are already sent when a node crashes before its
        // write.
        let mut rig = (self.cluster)().slow_disks();
        rig.slips = Slips { slips, written_soon: true, ..Slips::default() };
        for act in self.script {
            rig.slips.acts += 1;
            let now = rig.slips.acts;
            for (due, parcel) in std::mem::take(&mut rig.slips.held) {
                if due <= now {
                    rig.inject(parcel.from, parcel.to, parcel.message);
                } else {
                    rig.slips.held.push((due, parcel));
                }
            }
            act(&mut rig);
        }
        let (sent, effects) = (rig.slips.sent, rig.slips.effects);
        rig.slips = Slips { written_soon: true, ..Slips::default() };
        self.ends_well(&mut rig);
        assert_eq!(rig.broken(), [] as [&str; 0]);
        (sent, effects)
    }

    fn ends_well(&self, rig: &mut Rig<P>) {
        let open = |rig: &Rig<P>| -> Vec<usize> {
            (0..self.asks.len()).filter(|place| rig.outcomes(*place).is_empty()).collect()
        };
        for _ in 0..20 {
            (self.calm)(rig);
            let open = open(rig);
            if open.is_empty() {
                break;
            }
            open.into_iter().for_each(|place| rig.ask(place, self.asks[place]));
        }
        let last = |node| rig.rules(node).into_iter().rev().take(20).collect::<Vec<_>>();
        let open = open(rig);
        assert!(
            open.is_empty(),
            "{open:?} are never answered; {:?}",
            rig.ids().map(last).collect::<Vec<_>>()
        );
        for (place, op) in self.asks.iter().enumerate().filter(|(_, op)| op.value().is_some()) {
            let outcomes = rig.outcomes(place);
            assert!(outcomes.iter().all(|outcome| *outcome == outcomes[0]), "{op}: {outcomes:?}");
        }
    }
}

impl<P: Protocol> Rig<P> {
    /// Sends the client's request number `index` to the leader.
    pub fn ask(&mut self, place: usize, op: Op) {
        let leads = self.ids().filter(|node| self.is_up(*node) && self.inspect(*node).leads);
        let leader = leads.max_by_key(|node| self.inspect(*node).epoch);
        self.request_as(leader.unwrap_or(NodeId(0)), asked(place), op);
    }

    /// Returns the replies to the client's request number `index`, excluding redirects.
    fn outcomes(&self, place: usize) -> Vec<Outcome> {
        let mine = self.replies().iter().filter(|(_, id, _)| *id == asked(place));
        mine.map(|(_, _, outcome)| *outcome).filter(|one| !matches!(one, Outcome::Redirect(_))).collect()
    }
}

fn asked(place: usize) -> RequestId {
    RequestId { client: ClientId(3), seq: place as u32 + 1 }
}

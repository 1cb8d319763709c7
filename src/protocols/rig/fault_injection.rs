//! Injects single faults into an otherwise fault-free scripted test: a delayed message, a duplicated message, or a
//! crash between two effects. The script runs once with each possible fault, and then with random pairs of faults.

use super::{Rig, RigMessage, TestRng};
use crate::model::{ClientId, NodeId, Op, Outcome, Protocol, RequestId};

/// A single fault in a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum InjectedFault {
    /// Delays the given message until just before the given script step.
    Late { message: u32, script_step: u32 },
    /// Delivers the given message on time, and again just before the given script step.
    Twice { message: u32, script_step: u32 },
    /// Crashes and restarts a node just before it executes the run's `effects`-th effect, such as a send or a disk
    /// write.
    Restart { effects: u32 },
}

/// The faults to inject into a rig, and the counters that trigger them.
pub(super) struct FaultInjector<P: Protocol> {
    faults: Vec<InjectedFault>,
    messages_sent: u32,
    effects_executed: u32,
    steps_started: u32,
    /// The delayed and duplicated messages, each with the script step before which it is delivered.
    delayed_messages: Vec<(u32, RigMessage<P>)>,
    /// Whether a step's disk writes complete before anything else happens, except for an injected fault.
    pub(super) auto_completes_writes: bool,
}

impl<P: Protocol> Default for FaultInjector<P> {
    fn default() -> Self {
        Self {
            faults: Vec::new(),
            messages_sent: 0,
            effects_executed: 0,
            steps_started: 0,
            delayed_messages: Vec::new(),
            auto_completes_writes: false,
        }
    }
}

impl<P: Protocol> FaultInjector<P> {
    /// Counts one effect, such as a send or a disk write, and returns whether the node should crash before
    /// executing it.
    pub(super) fn crashes_before_effect(&mut self) -> bool {
        self.effects_executed += 1;
        self.faults.contains(&InjectedFault::Restart { effects: self.effects_executed })
    }

    /// Applies faults to an outgoing message. Returns `None` if the message is delayed.
    pub(super) fn send(&mut self, from: NodeId, to: NodeId, message: P::Message) -> Option<RigMessage<P>> {
        self.messages_sent += 1;
        let number = self.messages_sent;
        let copy = || RigMessage { from, to, message: message.clone() };
        let mut comes = true;
        for fault in &self.faults {
            match *fault {
                InjectedFault::Late { message, script_step } if message == number => {
                    comes = false;
                    self.delayed_messages.push((script_step, copy()));
                }
                InjectedFault::Twice { message, script_step } if message == number => {
                    self.delayed_messages.push((script_step, copy()))
                }
                InjectedFault::Late { .. } | InjectedFault::Twice { .. } | InjectedFault::Restart { .. } => {}
            }
        }
        comes.then(copy)
    }
}

/// A scripted test that is repeated with injected faults.
pub(crate) struct FaultInjectionTest<P: Protocol> {
    /// Creates a fresh cluster with property checks enabled.
    pub cluster: fn() -> Rig<P>,
    /// A client's operations, one per request.
    pub requests: &'static [Op],
    /// The steps of the test, in order.
    pub script: &'static [fn(&mut Rig<P>)],
    /// Advances time after faults stop. A leader must emerge within a few calls.
    pub recovery_step: fn(&mut Rig<P>),
}

impl<P: Protocol> FaultInjectionTest<P> {
    /// Runs the script with each single fault, and then with `pairs` random pairs of faults. Asserts that no
    /// property is violated, that retried requests eventually get a reply, and that all replies to a write agree.
    pub(crate) fn run_with_each_fault(&self, pairs: u32) {
        let (sent, effects) = self.run_script(Vec::new());
        let acts = self.script.len() as u32;
        let messages =
            || (1..=sent).flat_map(|message| (2..=acts).map(move |script_step| (message, script_step)));
        let mut all: Vec<InjectedFault> =
            messages().map(|(message, script_step)| InjectedFault::Late { message, script_step }).collect();
        all.extend(messages().map(|(message, script_step)| InjectedFault::Twice { message, script_step }));
        all.extend((1..=effects).map(|effects| InjectedFault::Restart { effects }));
        for fault in &all {
            self.run_script(vec![*fault]);
        }
        let mut rng = TestRng(7);
        for _ in 0..pairs {
            self.run_script(vec![all[rng.below(all.len())], all[rng.below(all.len())]]);
        }
    }

    /// Runs the script with the given faults, and returns the numbers of messages sent and effects executed.
    fn run_script(&self, slips: Vec<InjectedFault>) -> (u32, u32) {
        // This output is shown if the test fails.
        println!("{slips:?}");
        // With slow disks, messages that do not wait for the disk are already sent when a node crashes before its
        // write.
        let mut rig = (self.cluster)().slow_disks();
        rig.fault_injector =
            FaultInjector { faults: slips, auto_completes_writes: true, ..FaultInjector::default() };
        for act in self.script {
            rig.fault_injector.steps_started += 1;
            let now = rig.fault_injector.steps_started;
            for (due, parcel) in std::mem::take(&mut rig.fault_injector.delayed_messages) {
                if due <= now {
                    rig.inject(parcel.from, parcel.to, parcel.message);
                } else {
                    rig.fault_injector.delayed_messages.push((due, parcel));
                }
            }
            act(&mut rig);
        }
        let (sent, effects) = (rig.fault_injector.messages_sent, rig.fault_injector.effects_executed);
        rig.fault_injector = FaultInjector { auto_completes_writes: true, ..FaultInjector::default() };
        self.assert_recovers(&mut rig);
        assert_eq!(rig.violated_properties(), [] as [&str; 0]);
        (sent, effects)
    }

    fn assert_recovers(&self, rig: &mut Rig<P>) {
        let open = |rig: &Rig<P>| -> Vec<usize> {
            (0..self.requests.len()).filter(|index| rig.outcomes(*index).is_empty()).collect()
        };
        for _ in 0..20 {
            (self.recovery_step)(rig);
            let open = open(rig);
            if open.is_empty() {
                break;
            }
            open.into_iter().for_each(|index| rig.request_at_leader(index, self.requests[index]));
        }
        let last = |node| rig.fired_rules(node).into_iter().rev().take(20).collect::<Vec<_>>();
        let open = open(rig);
        assert!(
            open.is_empty(),
            "{open:?} are never answered; {:?}",
            rig.ids().map(last).collect::<Vec<_>>()
        );
        for (index, op) in self.requests.iter().enumerate().filter(|(_, op)| op.value().is_some()) {
            let outcomes = rig.outcomes(index);
            assert!(outcomes.iter().all(|outcome| *outcome == outcomes[0]), "{op}: {outcomes:?}");
        }
    }
}

impl<P: Protocol> Rig<P> {
    /// Sends the client's request number `index` to the leader.
    pub(crate) fn request_at_leader(&mut self, index: usize, op: Op) {
        let leads = self.ids().filter(|node| self.is_up(*node) && self.inspect(*node).leads);
        let leader = leads.max_by_key(|node| self.inspect(*node).epoch);
        self.request_as(leader.unwrap_or(NodeId(0)), request_id(index), op);
    }

    /// Returns the replies to the client's request number `index`, excluding redirects.
    fn outcomes(&self, index: usize) -> Vec<Outcome> {
        let mine = self.replies().iter().filter(|(_, id, _)| *id == request_id(index));
        mine.map(|(_, _, outcome)| *outcome).filter(|one| !matches!(one, Outcome::Redirect(_))).collect()
    }
}

fn request_id(index: usize) -> RequestId {
    RequestId { client: ClientId(3), seq: index as u32 + 1 }
}

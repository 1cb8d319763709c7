//! Test support for checking that each of a protocol's invariants can fail, and that all of them hold in simulated
//! runs.

use super::{TestRng, catalogue_entry};
use crate::catalogue;
use crate::model::{Forgery, Lie, NodeId, NodeSet, Protocol, Settings, Time};
use crate::quorum::Rule;
use crate::sim::{ClientPlan, Delay, Fault, FaultKind, Plan, Progress, Shutdown};
use std::panic::{AssertUnwindSafe, catch_unwind};

/// An invariant's panic message, and a function that corrupts a node's state to violate that invariant.
pub(crate) type StateCorruption<P> = (&'static str, fn(&mut P));

/// Runs `check` and returns its panic message, or `None` if it passes.
pub(crate) fn panic_message(check: impl FnOnce()) -> Option<String> {
    let panic = catch_unwind(AssertUnwindSafe(check)).err()?;
    panic.downcast_ref::<&str>().map(|text| (*text).to_owned()).or_else(|| panic.downcast_ref().cloned())
}

/// Asserts that `node` passes `check`, and that each corruption makes the check panic with the expected message.
pub(crate) fn assert_corruptions_detected<P: Protocol>(
    node: &P,
    check: impl Fn(&P),
    corruptions: &[StateCorruption<P>],
) {
    check(node);
    for (message, corrupt) in corruptions {
        let mut damaged = node.clone();
        corrupt(&mut damaged);
        assert_eq!(panic_message(|| check(&damaged)).as_deref(), Some(*message));
    }
}

/// Simulates four nodes, some of them Byzantine, with partitions and restarts: once for each protocol flaw and once
/// without flaws. The protocol asserts its own invariants after every input.
pub(crate) fn run_with_byzantine_nodes<P: Protocol>(threshold: u32) {
    let (mut answered, mut violated) = (0, 0);
    for flaw in P::SPEC.flaws.iter().map(Some).chain([None]) {
        let mut settings = Settings::defaults(P::SPEC.settings);
        flaw.into_iter().for_each(|flaw| settings.set_flaw(flaw.id, true));
        for seed in 0..20 {
            let plan = byzantine_plan::<P>(threshold, seed);
            let mut run = catalogue::open(catalogue_entry::<P>(), plan, &settings, Time::ms(2_500));
            while run.advance(10_000) == Progress::Running {}
            answered += run.history().operations().iter().filter(|one| one.returned.is_some()).count();
            violated += usize::from(!run.violations().is_empty());
        }
    }
    assert!(answered > 100 && violated > 0, "too tame: {answered} answers, {violated} runs with violations");
}

/// Returns a simulation plan in which one or two of four nodes are Byzantine. Each has a twin (a second instance
/// with the same identity) and forges a third of its first messages.
fn byzantine_plan<P: Protocol>(threshold: u32, seed: u64) -> Plan {
    let mut rng = TestRng(seed);
    let byzantine_nodes: Vec<NodeId> =
        (0..=seed as usize % 2).map(|next| NodeId::at((seed as usize / 2 + next) % 4)).collect();
    let rule = Rule::new(&[1; 4], &vec![threshold; P::SPEC.phases.len()]).with_twins(&byzantine_nodes);
    let (mut lies, all) = (Vec::new(), NodeSet::full(rule.nodes()));
    let passed_on = P::SPEC.byzantine.map_or(&[][..], |byzantine| byzantine.passed_on);
    for kind in P::SPEC.messages.iter().map(|word| word.name).filter(|kind| !passed_on.contains(kind)) {
        for (from, to) in rule.liars().iter().flat_map(|from| all.iter().map(move |to| (from, to))) {
            let how = Forgery::NAMED[rng.below(3)].1;
            lies.push(Lie::Message { from, to, kind, nth: 1 + rng.below(3) as u32, how });
        }
    }
    let mut plan = Plan { lies, ..Plan::calm(rule.clone(), seed) };
    (plan.disk, plan.network.duplicate_ppm) = (Delay::Constant(2_000), 50_000);
    plan.clients = vec![ClientPlan::default(); 2];
    for start in (0..2_000).step_by(500) {
        let side: NodeSet = all.iter().filter(|_| rng.below(2) == 0).collect();
        let kind = FaultKind::Partition { groups: vec![side, all.minus(side)] };
        plan.faults.push(Fault::new(kind, Time::ms(start), Some(Time::ms(start + 400))));
        let (node, from) = (NodeId::at(rng.below(rule.nodes())), start + rng.below(450) as u64);
        let kind = FaultKind::Crash { node, amnesia: rng.below(8) == 0, shutdown: Shutdown::Killed };
        plan.faults.push(Fault::new(kind, Time::ms(from), Some(Time::ms(from + 30))));
    }
    plan
}

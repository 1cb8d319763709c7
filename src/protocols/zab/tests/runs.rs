//! Figure 1 of the Zab paper: the same failures and clients under Multi-Paxos and under Zab.

use quorate::catalogue;
use quorate::model::{NodeId, Op, SettingValue, Span, SpanRange};
use quorate::scenario::{Scenario, find};
use quorate::sim::{Delay, ManualAction, Network, Progress, RecordDetail, RecordKind};
use std::collections::BTreeMap;

/// The written values that each node delivers, in order.
fn delivered(scenario: &Scenario) -> BTreeMap<NodeId, Vec<u32>> {
    let mut run = scenario.run();
    while run.advance(10_000) == Progress::Running {}
    assert!(run.violations().is_empty(), "{:?}", run.violations());
    let mut all: BTreeMap<NodeId, Vec<u32>> = BTreeMap::new();
    for record in run.trace().records() {
        if record.kind == RecordKind::Boot {
            // A restarted node delivers everything again.
            all.remove(&record.node);
        } else if let Some((_, command)) = record.decides() {
            let value = command.op.value();
            all.entry(record.node).or_default().extend(value.map(|value| value.0));
        }
    }
    all
}

/// Whether any node delivers `b`, which depends on `a`, without `a` before it.
fn is_out_of_order(delivered: &BTreeMap<NodeId, Vec<u32>>) -> bool {
    delivered.values().any(|values| {
        let place = |value: u32| values.iter().position(|it| *it == value);
        place(1).is_some_and(|b| place(0).is_none_or(|a| b < a))
    })
}

/// Whether a single primary has proposed `a` and then `b` in one epoch.
fn is_proposed_in_order(scenario: &Scenario) -> bool {
    let mut run = scenario.run();
    while run.advance(10_000) == Progress::Running {}
    let rules = run.spec().rules;
    let rule = |name: &str| rules.iter().position(|rule| rule.name == name).expect("a rule") as u8;
    let (own, forwarded) = (rule("Propose"), rule("ProposeFor"));
    // The present epoch of each node, and the visitor's requests that it has proposed there.
    let mut proposed: BTreeMap<(NodeId, u32), Vec<u32>> = BTreeMap::new();
    let mut epochs: BTreeMap<NodeId, u32> = BTreeMap::new();
    for record in run.trace().records() {
        if let RecordDetail::Role { epoch, .. } = record.detail() {
            epochs.insert(record.node, epoch);
        } else if let Some(rule) = record.rule().filter(|rule| [own, forwarded].contains(&rule.code)) {
            let seq = rule.args[if rule.code == own { 1 } else { 2 }];
            let epoch = epochs.get(&record.node).copied().unwrap_or_default();
            proposed.entry((record.node, epoch)).or_default().push(seq);
        }
    }
    proposed.values().any(|all| {
        all.iter().position(|seq| *seq == 1) < all.iter().position(|seq| *seq == 2) && all.contains(&1)
    })
}

#[test]
fn multi_paxos_may_deliver_b_without_a_and_zab_does_not() {
    let paxos = find("multi-paxos/leader-order").expect("a scenario of the gallery");
    assert!(is_out_of_order(&delivered(paxos)));
    // The same failures and clients. Interventions on timers are left out, as they belong to the other
    // protocol.
    let zab = catalogue::find("zab").expect("a protocol");
    let asked = |hand: &&ManualAction| matches!(hand, ManualAction::Propose { .. });
    let mut same = Scenario {
        faults: paxos.faults.clone(),
        manual_actions: paxos.manual_actions.iter().filter(asked).copied().collect(),
        clients: Vec::new(),
        duration: Span::ms(1_500),
        ..Scenario::plain(zab, 3)
    };
    assert!(same.faults.len() >= 2 && same.manual_actions.len() >= 4);
    same.network = Network { delay: Delay::Uniform { least: 1_000, most: 30_000 }, ..same.network };
    let (mut some, mut in_order) = (0, 0);
    for seed in 0..200 {
        same.seed = seed;
        // Varies when leaders are given up.
        let least = Span::ms(20 + 10 * (seed % 10));
        let timeout = SettingValue::Range(SpanRange { least, most: Span(least.0 * 2) });
        same.settings.set("timeout", timeout);
        same.settings.set("tick", SettingValue::Span(Span(least.0 / 4)));
        let delivered = delivered(&same);
        some += usize::from(delivered.values().any(|values| values.contains(&1)));
        // If `b` does come first, its primary had not received `a` before: clients repeat each request
        // independently.
        if is_proposed_in_order(&same) {
            in_order += 1;
            assert!(!is_out_of_order(&delivered), "seed {seed}: {delivered:?}");
        }
    }
    println!("b is delivered in {some} of 200 runs, a and b proposed by one primary in {in_order}");
    assert!(some > 100 && in_order > 100, "{some} and {in_order} of 200 runs");
}

#[test]
fn the_run_of_the_figure_ends_otherwise_under_zab() {
    let zab = find("zab/figure-1").expect("a scenario of the gallery");
    let writes = zab.manual_actions.iter().filter_map(|hand| {
        let ManualAction::Propose { op: Op::Write { value, .. }, .. } = hand else { return None };
        Some(value.0)
    });
    assert!(writes.eq([0, 1, 2, 3]), "a, b, c and d");
    let delivered = delivered(zab);
    assert_eq!(delivered[&NodeId(0)], [2, 3], "c and d, and neither a nor b");
}

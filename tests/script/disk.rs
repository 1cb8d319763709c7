//! The driver freezes entries, so as not to write them again. No script can tell that from writing the whole disk.

use super::node::{lines, scenario};
use crate::support::runs::finished;
use quorate::model::{NodeId, Time};
use quorate::sim::RunPosition;
use serde_json::json;

/// A script that names this is never frozen, so its whole disk is written in every step.
const WHOLE: &str = "Reflect;";
const ENTRY: &str =
    "({ term: pick(3), id: `${['é', '😀', 'a'][pick(3)]}${pick(99)}`, op: { f: 'write', at: [pick(9)] } })";

/// Changes that leave each entry as it is.
const OF_ARRAYS: &[&str] = &[
    "",
    "log.push(entry())",
    "log.push(entry(), entry(), entry())",
    "log.splice(pick(log.length), pick(3), entry())",
    "log.length = pick(log.length)",
    "log.sort((a, b) => (a?.term ?? 0) - (b?.term ?? 0))",
    "log.reverse()",
    "if (log.at(-1)?.op) log.push({ ...log.pop() })",
    "log.shift()",
    "log[pick(log.length)] = entry()",
    "log[log.length + 1] = entry()",
    "delete log[pick(log.length)]",
    "log.push(any())",
    "log.push(NaN, -0, undefined, null, 'a\\t\"', Symbol(), {}, [])",
    "for (let n = 0; n < 90; n++) log.push(entry())",
    "disk.log = log.slice(pick(2))",
    "disk.log = log.map((old) => ({ ...old }))",
    "disk.copy = log",
    "disk.copy = [...log]",
    "disk.term = pick(3)",
    "disk[pick(3)] = [Infinity, undefined, () => 1, { a: [1] }][pick(4)]",
    "delete disk.log; disk.log = log",
    "node.disk = { ...disk }",
    "node.show({ log: [log, disk.copy, [...log], undefined][pick(4)] })",
    "node.show({ list: state.list, term: pick(2) })",
    "state.list.push(1)",
];
/// Changes within entries, values that JSON changes, and ways to notice a frozen object.
const OF_ENTRIES: &[&str] = &[
    "any().term = pick(3)",
    "any().more = 1",
    "delete any().id",
    "any().op?.at.push(1)",
    "try { any().term = 7 } catch { console.log('caught') }",
    "new Error(); try { any().term = 7 } catch { console.log('caught') }",
    "(async (old) => { await 0; old.term = 8 })(any()).catch(() => console.log('caught'))",
    "Object.assign(any(), { term: 5 })",
    "Object.create(any()).term = 1",
    "console.log(Reflect.set(any(), 'term', 6))",
    "(() => {}).constructor('old', 'old.term = 4')(any())",
    "(0, eval)('(old) => { old.term = 4 }')(any())",
    "console.log(Object.isFrozen(any()), Object.getOwnPropertyDescriptor(any(), 'term'))",
    "log.push({ list: state.list })",
    "log.push({ get now() { return node.now } })",
    "log.push({ toJSON: (key) => key + node.now })",
    "log.push(new (class { term = 1 })(), Object(1))",
    "disk.own = { toJSON: (key) => key + node.now }",
    "Object.prototype.toJSON = function () { return this.op ? node.now : this }",
];
/// Values that stop the node.
const REFUSED: &[&str] = &[
    "log.push({ votes: new Set() })",
    "disk.votes = new Map()",
    "log.push({ big: 1n })",
    "log.push({ log })",
    "log.push('x'.repeat(3e5))",
    "node.show({ log: state.list }); state.list.push('x'.repeat(3e5))",
    "Object.freeze(any()).term = 1",
    "throw 7",
];

/// A script that makes one of these changes each ms, as the seed picks them.
fn script(seed: usize, first_line: &str, rare: &str) -> String {
    let changes: String = OF_ARRAYS.iter().map(|change| format!("() => {{ {change} }},")).collect();
    format!(
        "{first_line}
        let seed = {seed} * 7919 + 1;
        const pick = (count) => (seed = (seed * 48271) % 2147483647) % (count || 1), entry = () => {ENTRY};
        export function start(node) {{
          node.disk.log ??= [entry(), entry(), entry(), entry()];
          node.state.list = [];
          node.show({{ log: node.disk.log }});
          node.setTimer('change', 1);
        }}
        export function timer(node) {{
          const {{ disk, state }} = node, {{ log }} = disk, changes = [{changes}];
          const any = () => log.findLast((old) => old?.op && pick(2)) ?? entry();
          if (node.now % 12 === 0) {{ {rare} }} else changes[pick(changes.length)]();
          node.setTimer('change', 1);
        }}"
    )
}

/// The trace, the violations, and the variables and the log after each step.
fn observed(source: &str) -> Vec<String> {
    let faults = json!([{"crash": "S1", "from": 28, "until": 30}]);
    let mut run = finished(&scenario(source, json!({"weights": [1], "duration": 45, "faults": faults})));
    let mut seen = lines(&*run);
    seen.extend(run.violations().iter().map(|violation| format!("{violation:?}")));
    for ms in 0..45 {
        run.seek(RunPosition::Time(Time::ms(ms)));
        let log =
            run.inspect_last(NodeId(0)).and_then(|node| node.log).map(|log| log.chain(log.last_index()));
        seen.push(format!("{ms}: {:?} {log:?}", run.variables(NodeId(0))));
    }
    seen
}

#[test]
#[ignore = "slow: runs with `cargo xtask test --full`"]
fn a_script_runs_as_if_its_whole_disk_were_written_in_every_step() {
    let rare = [""; 12].iter().chain(OF_ENTRIES).chain(REFUSED);
    for (seed, rare) in rare.flat_map(|rare| [rare; 2]).enumerate() {
        let [cached, whole] = ["", WHOLE].map(|first_line| observed(&script(seed, first_line, rare)));
        assert_eq!(cached.len(), whole.len(), "{seed}: {rare}");
        cached.iter().zip(&whole).for_each(|(cached, whole)| assert_eq!(cached, whole, "{seed}: {rare}"));
    }
}

#[test]
fn cached_fields_can_change_their_type_and_position() {
    let source = "const log = ['x'.repeat(200)], box = {};
        export function start(node) {
          box.now = node.now;
          log.length = 1 + node.now % 3;
          const a = [1, 1, box, box, 1, log, 1, '1', undefined, null][node.now % 10];
          node.disk = [{ a, log }, { log, a }, { log }, {}][Math.floor(node.now / 12)];
          node.setTimer('change', 1);
        }
        export const timer = start;";
    assert_eq!(observed(source), observed(&format!("{WHOLE}{source}")));
}

/// Writing JSON counts towards the work of an event, so a script can use up all but what a short text takes.
#[test]
fn a_step_does_not_write_the_entries_that_it_leaves_alone() {
    let is_stopped = |first_line| {
        let source = format!(
            "{first_line}
            export function start(node) {{ node.disk.log = []; timer(node); }}
            export function timer(node) {{
              node.disk.log.push({{ text: 'x'.repeat(1000) }});
              node.show({{ role: 'busy', term: node.now }});
              if (node.now < 100) return node.setTimer('more', 1);
              const text = ' '.repeat(1e4);
              for (let n = 0; n < 3170; n++) text.includes(' ');
            }}"
        );
        quorate::script::defect(&*finished(&scenario(&source, json!({"weights": [1]})))).is_some()
    };
    assert_eq!(["", WHOLE].map(is_stopped), [false, true]);
}

//! The checks of sets, counters and appended texts against one that tries every order.

use super::jepsen::{checked, edn, wrong_line};
use proptest::prelude::*;
use std::collections::BTreeSet;

#[derive(Clone, Copy, Debug)]
enum Kind {
    Set,
    Counter,
    Text,
}

/// The additions so far, in order. In a text, a negative one overwrites.
type State = Vec<i64>;

impl Kind {
    /// The name and the value of an addition.
    fn update(self, value: i64) -> String {
        match self {
            Self::Set | Self::Counter => format!("add {value}"),
            Self::Text => format!("{} \"{}\"", if value < 0 { "put" } else { "append" }, value.abs()),
        }
    }

    fn read(self, state: &[i64]) -> String {
        match self {
            Self::Set => format!("#{:?}", state.iter().collect::<BTreeSet<_>>()),
            Self::Counter => state.iter().sum::<i64>().to_string(),
            Self::Text => {
                let kept = &state[state.iter().rposition(|value| *value < 0).unwrap_or(0)..];
                format!("\"{}\"", kept.iter().map(|value| value.abs().to_string()).collect::<String>())
            }
        }
    }
}

#[derive(Clone, Debug)]
struct Operation {
    /// `None` for a read.
    adds: Option<i64>,
    found: String,
    called: usize,
    returned: Option<usize>,
}

/// Whether some order of the operations that are left explains all answers up to a line.
fn has_order(kind: Kind, left: &[&Operation], state: &State, until: usize) -> bool {
    let returns = left.iter().filter_map(|operation| operation.returned).filter(|line| *line <= until);
    let Some(first) = returns.min() else { return true };
    (0..left.len()).filter(|n| left[*n].called < first).any(|n| {
        let rest = [&left[..n], &left[n + 1..]].concat();
        match left[n].adds {
            Some(value) => has_order(kind, &rest, &[state.as_slice(), &[value]].concat(), until),
            None => left[n].found == kind.read(state) && has_order(kind, &rest, state, until),
        }
    })
}

/// A history of three processes, in which some reads find an older state and some additions time out.
fn history(kind: Kind, steps: &[(usize, i64, u8)]) -> (Vec<String>, Vec<Operation>) {
    let (mut lines, mut operations, mut state) = (Vec::new(), Vec::<Operation>::new(), State::new());
    // For each process, its operation, and whether that has taken effect.
    let mut open = [None; 3];
    let first = [(0, 1, 100); 3];
    for (who, value, luck) in first.iter().chain(steps).copied() {
        match open[who] {
            None => {
                let adds = (luck % 2 == 0).then_some(value);
                let what = adds.map_or("read nil".into(), |value| kind.update(value));
                lines.push(format!("{who} invoke {what}"));
                open[who] = Some((operations.len(), false));
                operations.push(Operation {
                    adds,
                    found: String::new(),
                    called: lines.len(),
                    returned: None,
                });
            }
            Some((n, false)) => {
                let mut seen = state.clone();
                if luck < 80 && !seen.is_empty() {
                    seen.remove(usize::from(luck) % seen.len());
                }
                operations[n].found = kind.read(&seen);
                state.extend(operations[n].adds);
                open[who] = Some((n, true));
            }
            Some((n, true)) => {
                let operation = &mut operations[n];
                let what =
                    operation.adds.map_or(format!("read {}", operation.found), |value| kind.update(value));
                lines.push(format!("{who} {} {what}", if luck < 40 { "info" } else { "ok" }));
                operation.returned = (luck >= 40).then_some(lines.len());
                open[who] = None;
            }
        }
    }
    (lines, operations)
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 6_000, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn the_first_wrong_answer_is_that_of_trying_every_order(
        kind in prop::sample::select(&[Kind::Set, Kind::Counter, Kind::Text][..]),
        steps in prop::collection::vec((0..3usize, -2..4i64, any::<u8>()), 0..27),
    ) {
        let (lines, operations) = history(kind, &steps);
        let all: Vec<&Operation> = operations.iter().collect();
        let first = (1..=lines.len()).find(|until| !has_order(kind, &all, &State::new(), *until));
        prop_assert_eq!(wrong_line(&checked(&edn(&lines))), first.map(|line| line as u64), "{:#?}", lines);
    }
}

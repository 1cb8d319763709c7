//! Registers with versions, as in Jepsen's test of etcd, against a search through all orders.

use super::jepsen::{checked, edn, log, objects, wrong_line};
use proptest::prelude::*;

#[test]
fn a_stale_version_is_found_even_if_its_value_is_current() {
    let history = |read: &str| {
        let answer = format!("1 ok read [4 {read}]");
        checked(&edn(&[
            "0 invoke cas [4 [nil [nil 8]]]",
            "0 ok cas [4 [1 [nil 8]]]",
            "0 invoke write [4 [nil 8]]",
            "0 ok write [4 [2 8]]",
            "1 invoke read [4 [nil nil]]",
            &answer,
        ]))
    };
    assert_eq!(wrong_line(&history("[2 8]")), None);
    for read in ["[nil nil]", "[1 8]", "[2 9]", "[3 8]", "[9000000000000 8]"] {
        assert_eq!(wrong_line(&history(read)), Some(6), "{read}");
    }
    assert_eq!(
        history("[1 8]")["sentence"],
        "On key 4, P0 wrote 8 (lines 3–4) at version 2, and P1 read 8 (lines 5–6) at version 1. No ordering of the operations explains both results."
    );
    let twice = ["0 invoke write [nil 1]", "1 invoke write [nil 2]", "0 ok write [1 1]", "1 ok write [1 2]"];
    assert_eq!(wrong_line(&checked(&edn(&twice))), Some(4));
}

#[test]
fn a_read_of_nil_precedes_every_write() {
    let write = ["0 invoke write [nil 1]", "0 ok write [1 1]"];
    let read = ["1 invoke read [nil nil]", "1 ok read [nil nil]"];
    for (lines, wrong) in [
        ([write, read].concat(), Some(4)),
        ([read, write].concat(), None),
        (vec![write[0], read[0], write[1], read[1]], None),
    ] {
        for text in [edn(&lines), objects(&lines).join("\n"), log("INFO  jepsen.util - ", &lines)] {
            assert_eq!(wrong_line(&checked(&text)), wrong, "{text}");
        }
    }
}

/// An operation: what it expects and writes, or neither for a read; its answer, if any; and when it begins and ends.
#[derive(Clone, Copy, Debug)]
struct Operation {
    expects: Option<u8>,
    writes: Option<u8>,
    answer: Option<(u8, u8)>,
    times: (usize, usize),
}

fn has_order(left: &[Operation], version: u8, value: Option<u8>) -> bool {
    left.iter().all(|operation| operation.answer.is_none())
        || (0..left.len()).any(|place| {
            let mut rest = left.to_vec();
            let Operation { expects, writes, answer, times } = rest.remove(place);
            let (next, now) = (version + u8::from(writes.is_some()), writes.or(value));
            rest.iter().all(|other| other.answer.is_none() || other.times.1 > times.0)
                && (expects.is_none() || expects == value)
                && answer.is_none_or(|(version, read)| version == next && Some(writes.unwrap_or(read)) == now)
                && has_order(&rest, next, now)
        })
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 4_000, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn the_verdict_is_that_of_trying_every_order(
        drawn in prop::collection::vec((0..4u8, 0..2u8, 0..2u8, 0..2u8, 1..5u8, 0..9usize), 1..8),
    ) {
        let (mut operations, mut lines) = (Vec::new(), Vec::new());
        for (process, (kind, old, new, is_answered, version, length)) in drawn.into_iter().enumerate() {
            let (f, expects, writes, value) = match kind {
                0 => ("read", None, None, "nil".to_owned()),
                1 => ("cas", Some(old), Some(new), format!("[{old} {new}]")),
                _ => ("write", None, Some(new), new.to_string()),
            };
            let answer = (kind == 0 || is_answered == 1 && process > 1).then_some((version, new));
            let times = (process * 32, (process + length / 2) * 32 + 1 + process);
            let told = if kind == 0 { new.to_string() } else { value.clone() };
            lines.push((times.0, format!("{process} invoke {f} [nil {value}]")));
            lines.extend(answer.map(|_| (times.1, format!("{process} ok {f} [{version} {told}]"))));
            operations.push(Operation { expects, writes, answer, times });
        }
        lines.sort();
        let text = edn(&lines.into_iter().map(|(_, line)| line).chain(["9 invoke read [nil nil]".into()]).collect::<Vec<_>>());
        prop_assert_eq!(wrong_line(&checked(&text)).is_none(), has_order(&operations, 0, None), "{}", text);
    }
}

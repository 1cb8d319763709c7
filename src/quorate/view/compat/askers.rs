//! The clients at a moment: what each asks, and the latest answer.

use crate::model::{ClientId, Lang, Op, Time, said};
use crate::sim::Operation;
use crate::view::reply_label;

/// The most clients that are shown.
const ASKERS_MAX: usize = 3;

/// A client, drawn outside the ring.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Asker {
    /// The client; also the key in lists of elements.
    pub client: ClientId,
    /// The request: `write a`.
    pub asks: String,
    /// The answer; `None` while the client waits.
    pub told: Option<String>,
    /// Whether the request succeeded.
    pub is_done: bool,
}

/// The latest request of each client at a moment, for the clients that asked last.
#[must_use]
pub fn askers(operations: &[Operation], now: Time, lang: Lang) -> Vec<Asker> {
    let mut out: Vec<Asker> = Vec::new();
    let asked = operations.partition_point(|operation| operation.called <= now);
    for operation in operations[..asked].iter().rev() {
        let client = operation.command.request.client;
        if out.iter().any(|asker| asker.client == client) {
            continue;
        }
        if out.len() == ASKERS_MAX {
            break;
        }
        let told = operation.returned.filter(|(at, _, _)| *at <= now);
        out.push(Asker {
            client,
            asks: asks(operation.command.op, lang),
            told: told.map(|(_, _, outcome)| reply_label(outcome, lang)),
            is_done: told.is_some_and(|(_, _, outcome)| outcome.is_yes()),
        });
    }
    out.sort_by_cached_key(|asker| u64::from(asker.client.0));
    out
}

fn asks(op: Op, lang: Lang) -> String {
    if let Op::Write { value, .. } = op {
        said!(lang, "write {value}", value)
    } else if let Op::Read { key } = op {
        said!(lang, "read {key}", key)
    } else {
        op.to_string()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::{Command, Key, NodeId, Outcome, RequestId, Value};

    #[test]
    fn a_client_waits_until_it_is_told() {
        let request = RequestId { client: ClientId(0), seq: 1 };
        let op = Op::Write { key: Key(0), value: Value(16) };
        let returned = Some((Time::ms(30), NodeId(0), Outcome::Done));
        let command = Command { request, op };
        let all = [Operation { command, called: Time::ms(10), node: NodeId(0), returned, tries: 1 }];
        let at = |ms| askers(&all, Time::ms(ms), Lang::En).into_iter().map(|asker| (asker.asks, asker.told));
        assert_eq!(at(5).count(), 0);
        assert_eq!(at(20).collect::<Vec<_>>(), [("write q".to_owned(), None)]);
        assert_eq!(at(30).collect::<Vec<_>>(), [("write q".to_owned(), Some("done".to_owned()))]);
    }
}

//! Describes client requests and their responses in plain language, for readers who do not know the trace notation.

use super::{ClientOperation, KeyValueLiterals, Lang, Op, Outcome, Time, said};

impl Op {
    /// Describes the operation as a verb phrase that can follow "to", such as `write “a” to x`.
    #[doc(hidden)]
    #[must_use]
    pub fn verb_phrase(self, literals: &KeyValueLiterals, lang: Lang) -> String {
        if let Self::Read { key } = self {
            said!(lang, "read {key}", key = literals.format_key(key))
        } else if let Self::Write { key, value } = self {
            said!(
                lang,
                "write “{value}” to {key}",
                key = literals.format_key(key),
                value = literals.format_value(value)
            )
        } else if let Self::Cas { key, expect, value } = self {
            let (key, expect, value) =
                (literals.format_key(key), literals.format_value(expect), literals.format_value(value));
            said!(lang, "compare-and-set {key} from “{expect}” to “{value}”", key, expect, value)
        } else {
            said!(lang, "run “{op}”", op = self)
        }
    }
}

impl ClientOperation {
    /// Describes the operation and its outcome in a sentence without a full stop, such as
    /// `Client 2 read x and found no value (3–4.5 ms)`. `is_later` inserts "then".
    #[must_use]
    pub fn describe(&self, literals: &KeyValueLiterals, is_later: bool, lang: Lang) -> String {
        let (op, number) = (self.command.op, self.command.request.client.0 + 1);
        let who = if is_later { text!("Client {number} then") } else { text!("Client {number}") };
        let (who, task) = (who.with(lang, &[("number", &number)]), op.verb_phrase(literals, lang));
        // Real systems can respond in less than 0.1 ms, so their times are not rounded.
        let step = if literals.keys.is_empty() { 100 } else { 1 };
        let ms = |at: Time| Time(at.0 / step * step).as_ms();
        let from = ms(self.called);
        let (at, outcome) = match self.returned {
            None | Some((_, Outcome::Redirect(_))) => {
                return said!(
                    lang,
                    "{who} asked to {task} at {from} ms and was still waiting for a reply",
                    who,
                    task,
                    from
                );
            }
            Some((_, Outcome::Unknown)) => {
                return said!(
                    lang,
                    "{who} asked to {task} at {from} ms and never learned the outcome",
                    who,
                    task,
                    from
                );
            }
            Some(answer) => answer,
        };
        let told = literals.format_read_value(outcome).unwrap_or_else(|| outcome.to_string());
        let what = match (op, outcome) {
            (Op::Read { key }, Outcome::Value(None)) => {
                said!(lang, "read {key} and found no value", key = literals.format_key(key))
            }
            (Op::Read { key }, Outcome::Value(_) | Outcome::Siblings { .. }) => {
                said!(lang, "read “{told}” from {key}", told, key = literals.format_key(key))
            }
            (Op::Write { key, value }, Outcome::Done) => {
                said!(
                    lang,
                    "wrote “{value}” to {key}",
                    key = literals.format_key(key),
                    value = literals.format_value(value)
                )
            }
            (_, Outcome::Done) => said!(lang, "asked to {task} and succeeded", task),
            (Op::Cas { .. }, Outcome::Differs) => {
                said!(lang, "asked to {task}, but the current value was different", task)
            }
            (_, Outcome::Differs | Outcome::Refused | Outcome::Held) => {
                said!(lang, "asked to {task} and was rejected", task)
            }
            _ => said!(lang, "asked to {task} and received “{told}”", task, told),
        };
        said!(lang, "{who} {what} ({from}–{until} ms)", who, what, from, until = ms(at))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::{ClientId, Command, Key, RequestId, Value};

    fn deed(op: Op, outcome: Option<Outcome>) -> ClientOperation {
        let command = Command { request: RequestId { client: ClientId(1), seq: 1 }, op };
        ClientOperation {
            command,
            called: Time::ms(3),
            returned: outcome.map(|outcome| (Time(4_567), outcome)),
        }
    }

    #[test]
    fn each_kind_of_answer_has_its_words() {
        let (key, value) = (Key(0), Value(1));
        let (read, cas) = (Op::Read { key }, Op::Cas { key, expect: Value(0), value });
        let told = |op, outcome| deed(op, outcome).describe(KeyValueLiterals::NONE, false, Lang::En);
        assert_eq!(told(read, Some(Outcome::Value(None))), "Client 2 read x and found no value (3–4.5 ms)");
        assert_eq!(told(read, Some(Outcome::Value(Some(value)))), "Client 2 read “b” from x (3–4.5 ms)");
        assert_eq!(told(Op::Write { key, value }, Some(Outcome::Done)), "Client 2 wrote “b” to x (3–4.5 ms)");
        assert_eq!(
            told(cas, Some(Outcome::Differs)),
            "Client 2 asked to compare-and-set x from “a” to “b”, but the current value was different (3–4.5 ms)"
        );
        assert_eq!(
            told(read, Some(Outcome::Unknown)),
            "Client 2 asked to read x at 3 ms and never learned the outcome"
        );
    }

    #[test]
    fn a_real_system_keeps_its_keys_and_values() {
        let literals = KeyValueLiterals { keys: vec!["[0]".into()], values: vec!["7".into()] };
        let read = deed(Op::Read { key: Key(0) }, Some(Outcome::Value(Some(Value(0)))));
        assert_eq!(read.describe(&literals, true, Lang::En), "Client 2 then read “7” from [0] (3–4.567 ms)");
    }
}

//! Tells a node of `lin-kv` from one that is written for another of Maelstrom's workloads.
//!
//! Several of those have a `read` too, which means something else. Its answers must not count as wrong values.

use super::wire::{Call, NOT_SUPPORTED, UNAVAILABLE, whole};
use crate::model::{Lang, said};
use serde_json::Value;

/// What the answers so far show.
#[derive(Default)]
pub(super) struct Workload {
    /// Whether a change was confirmed, or a read has found a number other than that of a new counter.
    pub has_stored: bool,
    /// Whether a read was answered with the set of `broadcast` or `g-set`, before anything was stored.
    pub has_read_set: bool,
    /// Whether a write was refused as not supported.
    lacks_write: bool,
    /// Whether a node has said that it cannot serve yet, so that it knows the request.
    was_unavailable: bool,
    /// Whether a read has found 0, and whether one has found anything else.
    has_read_zero: bool,
    has_read_other: bool,
}

impl Workload {
    pub fn observe(&mut self, call: Call, answer: &Value) {
        match answer["type"].as_str().unwrap_or_default() {
            "write_ok" | "cas_ok" => self.has_stored = true,
            "read_ok" => {
                let is_zero = whole(&answer["value"]) == Some(0);
                self.has_read_zero |= is_zero;
                self.has_read_other |= !is_zero;
                self.has_stored |= whole(&answer["value"]).is_some_and(|value| value > 0);
                self.has_read_set |=
                    !self.has_stored && (answer["value"].is_array() || answer.get("messages").is_some());
            }
            "error" => {
                let code = whole(&answer["code"]);
                self.lacks_write |= matches!(call, Call::Write(_)) && code == Some(NOT_SUPPORTED);
                self.was_unavailable |= code == Some(UNAVAILABLE);
            }
            _ => {}
        }
    }

    /// The sentence for nodes whose answers point to another workload.
    pub fn mismatch(&self, lang: Lang) -> Option<String> {
        let sign = if self.has_read_set {
            said!(lang, "it replies to `read` with a list")
        } else if self.lacks_write && !self.has_stored {
            said!(lang, "it replies to `write` with error 10 (not supported)")
        } else {
            return None;
        };
        Some(said!(
            lang,
            "The program seems to implement a different Maelstrom workload, because {sign}. `exec` \
             supports only lin-kv, so it cannot check this program.",
            sign
        ))
    }

    /// The sentence for nodes that have shown nothing of `lin-kv`, such as those that die of its first request,
    /// or always read 0 as a new counter does.
    pub fn suspicion(&self, lang: Lang) -> Option<String> {
        (!self.has_stored && !self.was_unavailable || self.has_read_zero && !self.has_read_other).then(|| {
            said!(
                lang,
                "`exec` supports only Maelstrom's lin-kv workload (`read`, `write` and `cas`). Programs \
                 written for other workloads, such as echo or broadcast, will not work."
            )
        })
    }
}

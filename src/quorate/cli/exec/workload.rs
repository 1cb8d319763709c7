//! Detects a program that implements a Maelstrom workload other than `lin-kv`.
//!
//! Several other workloads also have a `read` request, with a different meaning. Their replies must not be reported
//! as wrong values.

use super::wire::{NOT_SUPPORTED, RegisterOperation, UNAVAILABLE, as_integer};
use crate::model::{Lang, said};
use serde_json::Value;

/// Evidence from the replies so far about which workload the program implements.
#[derive(Default)]
pub(super) struct WorkloadDetector {
    /// Whether a write or compare-and-set was acknowledged, or a read returned a positive number, which a new
    /// counter would not.
    pub has_stored_value: bool,
    /// Whether a read returned a list before anything was stored, as programs for Maelstrom's `broadcast` and
    /// `g-set` workloads do.
    pub read_returned_set: bool,
    /// Whether a write was refused as not supported.
    is_write_unsupported: bool,
    /// Whether a node replied that it is temporarily unavailable, which shows that it understands the request.
    was_unavailable: bool,
    /// Whether any read has returned 0. A program that only ever returns 0 may implement a counter rather than a
    /// register.
    has_read_zero: bool,
    has_read_nonzero: bool,
}

impl WorkloadDetector {
    pub(crate) fn observe(&mut self, call: RegisterOperation, answer: &Value) {
        match answer["type"].as_str().unwrap_or_default() {
            "write_ok" | "cas_ok" => self.has_stored_value = true,
            "read_ok" => {
                let is_zero = as_integer(&answer["value"]) == Some(0);
                self.has_read_zero |= is_zero;
                self.has_read_nonzero |= !is_zero;
                self.has_stored_value |= as_integer(&answer["value"]).is_some_and(|value| value > 0);
                self.read_returned_set |= !self.has_stored_value
                    && (answer["value"].is_array() || answer.get("messages").is_some());
            }
            "error" => {
                let code = as_integer(&answer["code"]);
                self.is_write_unsupported |=
                    matches!(call, RegisterOperation::Write(_)) && code == Some(NOT_SUPPORTED);
                self.was_unavailable |= code == Some(UNAVAILABLE);
            }
            _ => {}
        }
    }

    /// Returns an error message if the replies indicate a different workload.
    pub(crate) fn mismatch_message(&self, lang: Lang) -> Option<String> {
        let sign = if self.read_returned_set {
            said!(lang, "it replies to `read` with a list")
        } else if self.is_write_unsupported && !self.has_stored_value {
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

    /// Returns a hint if the nodes show no sign of implementing `lin-kv`, for example if they crash on the first
    /// request, or always read 0 like a new counter.
    pub(crate) fn wrong_workload_hint(&self, lang: Lang) -> Option<String> {
        (!self.has_stored_value && !self.was_unavailable || self.has_read_zero && !self.has_read_nonzero)
            .then(|| {
                said!(
                    lang,
                    "`exec` supports only Maelstrom's lin-kv workload (`read`, `write` and `cas`). Programs \
                 written for other workloads, such as echo or broadcast, will not work."
                )
            })
    }
}

//! Maelstrom's services. All its stores are linearizable here, which is one of the behaviours that each allows.

use super::wire::{NO_SUCH_KEY, NOT_SUPPORTED, PRECONDITION_FAILED, UNAVAILABLE};
use serde_json::{Value, json};
use std::collections::BTreeMap;

const TIMESTAMPS: &str = "lin-tso";
const WEAK: [&str; 2] = ["seq-kv", "lww-kv"];
pub(super) const NAMES: [&str; 4] = ["lin-kv", WEAK[0], WEAK[1], TIMESTAMPS];
/// The most bytes of keys and values in all stores.
const BYTES_MAX: usize = 64 << 20;

#[derive(Default)]
pub(super) struct Services {
    /// By service and key. Keys and values are JSON.
    values: BTreeMap<(&'static str, String), String>,
    bytes: usize,
    timestamp: u64,
}

impl Services {
    /// The body of the reply.
    pub fn answer(&mut self, service: &'static str, request: &Value) -> Value {
        let result = self.apply(service, request);
        let mut reply =
            result.unwrap_or_else(|(code, text)| json!({ "type": "error", "code": code, "text": text }));
        reply["in_reply_to"] = request["msg_id"].clone();
        reply
    }

    /// A store in use that may return old values in Maelstrom.
    pub fn weak_store(&self) -> Option<&'static str> {
        self.values.keys().map(|(service, _)| *service).find(|service| WEAK.contains(service))
    }

    fn apply(&mut self, service: &'static str, request: &Value) -> Result<Value, (u64, &'static str)> {
        let key = (service, request["key"].to_string());
        let old = self.values.get(&key).and_then(|text| serde_json::from_str::<Value>(text).ok());
        let creates = old.is_none() && request["create_if_not_exists"] == true;
        let old = old.ok_or((NO_SUCH_KEY, "key does not exist"));
        match (service == TIMESTAMPS, request["type"].as_str().unwrap_or_default()) {
            (true, "ts") => {
                self.timestamp += 1;
                Ok(json!({ "type": "ts_ok", "ts": self.timestamp }))
            }
            (false, "read") => Ok(json!({ "type": "read_ok", "value": old? })),
            (false, "write") => self.store(key, &request["value"]).map(|()| json!({ "type": "write_ok" })),
            (false, "cas") => {
                if !creates && old? != request["from"] {
                    return Err((PRECONDITION_FAILED, "the key has another value"));
                }
                self.store(key, &request["to"]).map(|()| json!({ "type": "cas_ok" }))
            }
            _ => Err((NOT_SUPPORTED, "unknown type of request")),
        }
    }

    fn store(&mut self, key: (&'static str, String), value: &Value) -> Result<(), (u64, &'static str)> {
        let (value, size) = (value.to_string(), |value: &String| key.1.len() + value.len());
        let bytes = self.bytes + size(&value) - self.values.get(&key).map_or(0, size);
        if bytes > BYTES_MAX {
            return Err((UNAVAILABLE, "the store is full"));
        }
        self.bytes = bytes;
        self.values.insert(key, value);
        Ok(())
    }
}

//! Implements Maelstrom's services, as described in its `doc/services.md`. Each store provides only the consistency
//! that its name guarantees.

use super::wire::{Address, NO_SUCH_KEY, NOT_SUPPORTED, PRECONDITION_FAILED, UNAVAILABLE};
use crate::sim::{RandomSource, RandomStream};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::rc::Rc;

const SEQ_KV_SERVICE: &str = "seq-kv";
const LWW_KV_SERVICE: &str = "lww-kv";
const TIMESTAMP_SERVICE: &str = "lin-tso";
pub(super) const SERVICE_NAMES: [&str; 4] = ["lin-kv", SEQ_KV_SERVICE, LWW_KV_SERVICE, TIMESTAMP_SERVICE];
/// The maximum total size of the keys and values in all stores.
const STORED_BYTES_MAX: usize = 64 << 20;
/// The maximum number of updates by which a reply from `seq-kv` can be stale.
const SEQ_KV_LAG_MAX: u64 = 32;
/// The number of replicas of `lww-kv`.
const LWW_REPLICA_COUNT: usize = 5;

/// The body of a reply, or the code and text of an error.
type ServiceReply = Result<Value, (u64, &'static str)>;

/// A timestamped value of a key, stored as JSON. In a conflict, the greater version wins.
#[derive(Clone, Default, PartialEq, Eq, PartialOrd, Ord)]
struct Version {
    timestamp: u64,
    value: Option<Rc<str>>,
}

pub(super) struct MaelstromServices {
    /// The stored versions, by service and key. `lin-kv` keeps one version, `seq-kv` keeps the recent versions, and
    /// `lww-kv` keeps one per replica.
    versions: BTreeMap<(&'static str, String), Vec<Version>>,
    stored_bytes: usize,
    /// The number of updates applied to the `seq-kv` store so far.
    seq_kv_update_count: u64,
    seq_kv_updates_seen_by_client: BTreeMap<Address, u64>,
    next_timestamp: u64,
    rng: RandomStream,
}

impl MaelstromServices {
    pub(crate) fn new(seed: u64) -> Self {
        let (versions, seq_kv_updates_seen_by_client, rng) =
            (BTreeMap::new(), BTreeMap::new(), RandomStream::of(seed, RandomSource::Disk, 0, 0));
        Self {
            versions,
            stored_bytes: 0,
            seq_kv_update_count: 0,
            seq_kv_updates_seen_by_client,
            next_timestamp: 0,
            rng,
        }
    }

    /// Handles a request to a service, and returns the body of the reply.
    pub(crate) fn handle_request(
        &mut self,
        service: &'static str,
        client: Address,
        request: &Value,
    ) -> Value {
        let result = self.apply(service, client, request);
        let mut reply =
            result.unwrap_or_else(|(code, text)| json!({ "type": "error", "code": code, "text": text }));
        reply["in_reply_to"] = request["msg_id"].clone();
        reply
    }

    /// Returns the name of a store that is in use and may return stale values.
    pub(crate) fn non_linearizable_store_in_use(&self) -> Option<&'static str> {
        let mut used = self.versions.keys().map(|(service, _)| *service);
        used.find(|service| [SEQ_KV_SERVICE, LWW_KV_SERVICE].contains(service))
    }

    fn apply(&mut self, service: &'static str, client: Address, request: &Value) -> ServiceReply {
        if (service, request["type"].as_str()) == (TIMESTAMP_SERVICE, Some("ts")) {
            self.next_timestamp += 1;
            return Ok(json!({ "type": "ts_ok", "ts": self.next_timestamp - 1 }));
        } else if service == TIMESTAMP_SERVICE {
            return Err(UNKNOWN_TYPE_ERROR);
        }
        let key = (service, request["key"].to_string());
        let empty =
            || vec![Version::default(); if service == LWW_KV_SERVICE { LWW_REPLICA_COUNT } else { 1 }];
        let mut versions = self.versions.get(&key).cloned().unwrap_or_else(empty);
        let size = |versions: &[Version]| -> usize {
            versions.iter().flat_map(|version| &version.value).map(|value| key.1.len() + value.len()).sum()
        };
        let others = self.stored_bytes - size(&versions);
        let reply = match service {
            SEQ_KV_SERVICE => self.apply_sequential(&mut versions, client, request),
            LWW_KV_SERVICE => self.apply_eventual(&mut versions, request),
            _ => apply_to_version(&mut versions[0], request),
        };
        let own = size(&versions);
        if others + own > STORED_BYTES_MAX {
            return Err((UNAVAILABLE, "the store is full"));
        } else if own > 0 {
            self.stored_bytes = others + own;
            self.versions.insert(key, versions);
        }
        reply
    }

    /// Applies a request with sequential consistency. It is first tried on a random state no older than the last
    /// that the client saw. If it would change that state, it is applied to the latest state instead.
    fn apply_sequential(
        &mut self,
        versions: &mut Vec<Version>,
        client: Address,
        request: &Value,
    ) -> ServiceReply {
        let oldest = self.seq_kv_update_count.saturating_sub(SEQ_KV_LAG_MAX);
        let place_at =
            |versions: &[Version], at: u64| versions.partition_point(|one| one.timestamp <= at) - 1;
        versions.drain(..place_at(versions, oldest));
        let seen = self.seq_kv_updates_seen_by_client.entry(client).or_default();
        *seen = oldest.max(*seen);
        *seen += self.rng.below(self.seq_kv_update_count - *seen + 1);
        let past = &versions[place_at(versions, *seen)];
        let mut tried = past.clone();
        let reply = apply_to_version(&mut tried, request);
        if tried.value == past.value {
            return reply;
        }
        let mut latest = versions[versions.len() - 1].clone();
        let reply = apply_to_version(&mut latest, request);
        self.seq_kv_update_count += 1;
        *seen = self.seq_kv_update_count;
        versions.push(Version { timestamp: self.seq_kv_update_count, ..latest });
        reply
    }

    /// Applies a request with eventual consistency. One random replica gossips to another, and then a random
    /// replica handles the request.
    fn apply_eventual(&mut self, replicas: &mut [Version], request: &Value) -> ServiceReply {
        let [from, to, asked] = [(); 3].map(|()| self.rng.below(LWW_REPLICA_COUNT as u64) as usize);
        replicas[to] = (&replicas[from]).max(&replicas[to]).clone();
        apply_to_version(&mut replicas[asked], request)
    }
}

const UNKNOWN_TYPE_ERROR: (u64, &str) = (NOT_SUPPORTED, "unknown request type");

/// Applies a Maelstrom `read`, `write` or `cas` request to one stored version of its key, and returns the reply.
fn apply_to_version(version: &mut Version, request: &Value) -> ServiceReply {
    let old = version.value.as_deref().and_then(|text| serde_json::from_str::<Value>(text).ok());
    let creates = old.is_none() && request["create_if_not_exists"] == true;
    let old = old.ok_or((NO_SUCH_KEY, "key does not exist"));
    let (new, reply) = match request["type"].as_str().unwrap_or_default() {
        "read" => return Ok(json!({ "type": "read_ok", "value": old? })),
        "write" => (&request["value"], "write_ok"),
        "cas" => {
            if !creates && old? != request["from"] {
                return Err((PRECONDITION_FAILED, "the key has a different value"));
            }
            (&request["to"], "cas_ok")
        }
        _ => return Err(UNKNOWN_TYPE_ERROR),
    };
    *version = Version { timestamp: version.timestamp + 1, value: Some(new.to_string().into()) };
    Ok(json!({ "type": reply }))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The values that the writer and another client read after each write of 1 to 200, and then 200 times more.
    fn reads(service: &'static str) -> [Vec<u64>; 2] {
        let (mut services, mut found) = (MaelstromServices::new(1), [Vec::new(), Vec::new()]);
        for value in 1..=400 {
            if value <= 200 {
                let write = json!({"type": "write", "key": 0, "value": value});
                assert_eq!(services.handle_request(service, Address::Client(0), &write)["type"], "write_ok");
            }
            for (lane, found) in found.iter_mut().enumerate() {
                let reply = services.handle_request(
                    service,
                    Address::Client(lane),
                    &json!({"type": "read", "key": 0}),
                );
                found.push(reply["value"].as_u64().unwrap_or(0));
            }
        }
        found
    }

    #[test]
    fn each_store_is_as_weak_as_its_name() {
        let fresh = Vec::from_iter((1..=400).map(|value: u64| value.min(200)));
        assert_eq!(reads("lin-kv"), [fresh.clone(), fresh.clone()]);
        let [own, other] = reads(SEQ_KV_SERVICE);
        assert!(own == fresh && other != fresh && other.is_sorted() && other.ends_with(&[200]));
        let [own, other] = reads(LWW_KV_SERVICE);
        assert!(!own.is_sorted(), "not even the writer's reads are in order");
        assert!(own[350..].iter().chain(&other[350..]).all(|value| *value == own[399]), "replicas converge");
    }

    #[test]
    fn only_one_of_two_compare_and_sets_wins_in_the_sequential_store() {
        let mut services = MaelstromServices::new(1);
        for key in 0..100 {
            let replies = [0, 1].map(|lane| {
                let cas =
                    json!({"type": "cas", "key": key, "from": -1, "to": lane, "create_if_not_exists": true});
                services.handle_request(SEQ_KV_SERVICE, Address::Client(lane), &cas)["type"].clone()
            });
            assert_eq!(replies, ["cas_ok", "error"]);
        }
    }
}

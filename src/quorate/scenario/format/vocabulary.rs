//! The JSON format of custom names for clients, values and roles.

use super::document::require_readers;
use super::form::*;
use crate::model::{ClientId, Lang, NODES_MAX, Names, NodeId, Value};
use crate::scenario::vocabulary::Terminology;
use crate::scenario::{MANUAL_ACTIONS_MAX, NAME_MAX, TITLE_MAX};

/// The maximum number of names in a client's `values`, and of phrases in `words.keep`.
pub(in crate::scenario) const LISTED_MAX: usize = 20;

object! {
    /// An author's words.
    pub(in crate::scenario) struct TerminologyForm: Terminology, |fields, run|
    [Terminology { leader, follower, holder, epoch, manual_client, keep, ids }] => {
        /// The word for the leader, such as `primary`.
        leader: RoleNameForm.or_dynamic_default(LocalizedText::default());
        /// The word for a node that follows the leader, such as `secondary`.
        follower: RoleNameForm.or_dynamic_default(LocalizedText::default());
        /// The word for a client that holds a lock, such as `master`.
        holder: RoleNameForm.or_dynamic_default(LocalizedText::default());
        /// The word for the protocol's terms, ballots or views, such as `epoch`.
        epoch: RoleNameForm.or_dynamic_default(LocalizedText::default());
        /// The name of the client that sends the requests in `by_hand`.
        manual_client: ClientNameForm.or_dynamic_default(String::new());
        /// Phrases in your own sentences, such as `Amazon S3`, in which node IDs are not replaced by names.
        keep: ListForm(StringForm(TITLE_MAX), 0, LISTED_MAX).or_dynamic_default(Vec::new());
        /// The node IDs in your own sentences that stand for nodes, and are shown as their names.
        ids: ListForm(StringForm(NAME_MAX), 0, NODES_MAX).or_dynamic_default(Vec::new()),
            wrong if ids.iter().any(|id| NodeId::parse(id).is_none()) => words!("a list of node IDs, such as [\"S1\"]");
    }
}

forms! {
    /// The word for a role.
    struct RoleNameForm: LocalizedText {
        read(place, run) => {
            let word = LocalizedTextForm(NAME_MAX).read(place, run)?;
            let late = require_readers(place)?;
            let unfit = Lang::ALL.iter().find_map(|lang| (late.node_name_error)(word.own(*lang), NodeId(u8::MAX), &[]));
            unfit.map_or(Ok(word), |expected| Err(place.error(expected)))
        };
        write(word, run) => LocalizedTextForm(NAME_MAX).write(word, run);
        schema(run) => LocalizedTextForm(NAME_MAX).schema(run);
    }

    /// The name of a client.
    pub(super) struct ClientNameForm: String {
        read(place, _) => {
            let name = place.read_string(NAME_MAX)?;
            let unfit = (require_readers(place)?.node_name_error)(name, NodeId(u8::MAX), &[]);
            unfit.map_or_else(|| Ok(name.to_owned()), |expected| Err(place.error(expected)))
        };
        write(name, _) => name.as_str().into();
        schema(run) => StringForm(NAME_MAX).schema(run);
    }

    /// The name of one of a client's values. [`check_names`] examines it once all clients are known.
    pub(super) struct ClientValueForm: String {
        read(place, run) => require_readers(place).and_then(|_| StringForm(NAME_MAX).read(place, run));
        write(name, _) => name.as_str().into();
        schema(_) => json!({ "type": "string", "minLength": 1, "maxLength": NAME_MAX });
    }
}

pub(in crate::scenario) fn is_value_name(name: &str) -> bool {
    (1..=NAME_MAX).contains(&name.chars().count())
        && super::names::has_valid_name_chars(name, "=")
        && Names::ids(name).next().is_none()
}

/// Describes a valid value name, for error messages.
pub(super) fn describe_valid_value_name() -> LocalizedText {
    words!("a value of 1 to {NAME_MAX} letters, digits, spaces and “-_.:=”, without a node ID", NAME_MAX)
}

/// Returns the value names that a document's manual requests introduce. They are collected before any field is
/// read, because other fields can refer to them.
pub(super) fn manual_request_value_names(document: &serde_json::Value) -> Vec<String> {
    fn capped_array_items(list: &serde_json::Value) -> &[serde_json::Value] {
        list.as_array().map_or(&[], |items| &items[..items.len().min(MANUAL_ACTIONS_MAX)])
    }
    let is_of_client = |name: &str| {
        capped_array_items(&document["clients"])
            .iter()
            .any(|client| capped_array_items(&client["values"]).iter().any(|own| own == name))
    };
    let mut names: Vec<String> = Vec::new();
    for action in capped_array_items(&document["by_hand"])
        .iter()
        .chain(capped_array_items(&document["beside"]["by_hand"]))
    {
        for operation in action.as_object().into_iter().flat_map(serde_json::Map::values) {
            for name in ["expect", "value"].into_iter().filter_map(|field| operation[field].as_str()) {
                let is_new = Value::parse(name).is_none() && !names.iter().any(|known| known == name);
                if is_new && is_value_name(name) && !is_of_client(name) {
                    names.push(name.to_owned());
                }
            }
        }
    }
    names
}

/// Checks that the names of clients and values are valid and unambiguous.
pub(super) fn check_names(run: &Scenario) -> Result<(), InputError> {
    let refuse =
        |path: String, name: &str, expected| Err(JsonCursor::with_path(&path, &name.into()).error(expected));
    let clients = || (0..=run.clients.len() as u16).map(ClientId);
    for client in clients() {
        let Some(name) = run.client_name(client) else { continue };
        let is_taken = |other: ClientId| {
            other < client && run.client_name(other) == Some(name)
                || other != client && name == format!("c{}", other.0 + 1)
        };
        if clients().any(is_taken) || run.names.iter().any(|node| node == name) {
            let is_manual = usize::from(client.0) == run.clients.len();
            let path = if is_manual {
                "words.manual_client".to_owned()
            } else {
                format!("clients[{}].name", client.0)
            };
            return refuse(path, name, words!("a name that is not used by a node or another client"));
        }
    }
    let mut earlier: Vec<&str> = Vec::new();
    for (client, names) in run.vocabulary.clients.iter().enumerate() {
        for (index, name) in names.values.iter().enumerate() {
            let path = format!("clients[{client}].values[{index}]");
            if !is_value_name(name) {
                return refuse(path, name, describe_valid_value_name());
            }
            if earlier.contains(&name.as_str()) || name.len() == 1 && Value::parse(name).is_some() {
                return refuse(
                    path,
                    name,
                    words!("a name that is not used by another value (“a” to “z” are the default names)"),
                );
            }
            earlier.push(name);
        }
    }
    Ok(())
}

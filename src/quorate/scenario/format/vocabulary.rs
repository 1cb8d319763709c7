//! The JSON format of custom names for clients, values and roles.

use super::document::needed;
use super::form::*;
use crate::model::{ClientId, Lang, Names, NodeId, Value};
use crate::scenario::vocabulary::Terms;
use crate::scenario::{INTERVENTIONS_MAX, NAME_MAX, TITLE_MAX};

/// The maximum number of names in a client's `values`, and of phrases in `words.keep`.
pub(super) const LISTED_MAX: usize = 20;

object! {
    /// An author's words.
    pub(in crate::scenario) struct TermsForm: Terms, |fields, run|
    [Terms { leader, follower, manual_client, keep }] => {
        /// The word for the leader, such as `primary`.
        leader: RoleName.or_usual(Words::default());
        /// The word for a node that follows the leader, such as `secondary`.
        follower: RoleName.or_usual(Words::default());
        /// The name of the client that sends the requests in `by_hand`.
        manual_client: ClientName.or_usual(String::new());
        /// Phrases in your own sentences, such as `Amazon S3`, in which node IDs are not replaced by names.
        keep: List(Plain(TITLE_MAX), 0, LISTED_MAX).or_usual(Vec::new());
    }
}

forms! {
    /// The word for a role.
    struct RoleName: Words {
        read(place, run) => {
            let word = Translated(NAME_MAX).read(place, run)?;
            let late = needed(place)?;
            let unfit = Lang::ALL.iter().find_map(|lang| (late.unfit)(word.own(*lang), NodeId(u8::MAX), &[]));
            unfit.map_or(Ok(word), |expected| Err(place.refuse(expected)))
        };
        write(word, run) => Translated(NAME_MAX).write(word, run);
        schema(run) => Translated(NAME_MAX).schema(run);
    }

    /// The name of a client.
    pub(super) struct ClientName: String {
        read(place, _) => {
            let name = place.text(NAME_MAX)?;
            let unfit = (needed(place)?.unfit)(name, NodeId(u8::MAX), &[]);
            unfit.map_or_else(|| Ok(name.to_owned()), |expected| Err(place.refuse(expected)))
        };
        write(name, _) => name.as_str().into();
        schema(run) => Plain(NAME_MAX).schema(run);
    }

    /// The name of one of a client's values. [`check`] examines it once all clients are known.
    pub(super) struct ClientValue: String {
        read(place, run) => needed(place).and_then(|_| Plain(NAME_MAX).read(place, run));
        write(name, _) => name.as_str().into();
        schema(_) => json!({ "type": "string", "minLength": 1, "maxLength": NAME_MAX });
    }
}

pub(in crate::scenario) fn is_value_name(name: &str) -> bool {
    (1..=NAME_MAX).contains(&name.chars().count())
        && super::names::is_plain(name, "=")
        && Names::ids(name).next().is_none()
}

/// Describes a valid value name, for error messages.
pub(super) fn value_name() -> Words {
    words!("a value of 1 to {NAME_MAX} letters, digits, spaces and “-_.:=”, without a node ID", NAME_MAX)
}

/// Returns the value names that a document's manual requests introduce. They are collected before any field is
/// read, because other fields can refer to them.
pub(super) fn manual_values(document: &serde_json::Value) -> Vec<String> {
    fn items(list: &serde_json::Value) -> &[serde_json::Value] {
        list.as_array().map_or(&[], |items| &items[..items.len().min(INTERVENTIONS_MAX)])
    }
    let is_of_client = |name: &str| {
        items(&document["clients"])
            .iter()
            .any(|client| items(&client["values"]).iter().any(|own| own == name))
    };
    let mut names: Vec<String> = Vec::new();
    for action in items(&document["by_hand"]).iter().chain(items(&document["beside"]["by_hand"])) {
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
pub(super) fn check(run: &Scenario) -> Result<(), Refusal> {
    let refuse = |path: String, name: &str, expected| Err(Place::named(&path, &name.into()).refuse(expected));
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
                return refuse(path, name, value_name());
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

//! Custom node names in scenario files. A name is accepted wherever a node ID is, and takes precedence over an ID.

use super::form::*;
use crate::model::{Lang, Names, NodeId};
use crate::scenario::layout::shadows_node_id;
use crate::scenario::{NAME_MAX, ReaderTask};

/// Keywords of claims and quorum rules, which cannot be used as node names.
const RESERVED_NODE_NAMES: [&str; 5] = ["anywhere", "everywhere", "choose", "majority", "dual"];

forms! {
    /// A name for each node, from the first on.
    pub(in crate::scenario) struct NodeNamesForm: Vec<String> {
        read(place, run) => {
            let mut names: Vec<String> = Vec::new();
            // Empty names may outnumber the nodes, so that a solution or a sweep can shrink the cluster.
            let given = place.value().and_then(serde_json::Value::as_array);
            let is_padded = given.is_some_and(|given| given.iter().skip(run.weights.len()).all(|name| name == ""));
            let most = if is_padded { crate::model::NODES_MAX } else { run.weights.len() };
            for (node, item) in run.nodes().zip(place.read_list(0, most)?) {
                let name = item.read_string(NAME_MAX)?;
                if let Some(expected) = (super::document::require_readers(&item)?.node_name_error)(name, node, &names) {
                    return Err(item.error(expected));
                }
                names.push(name.to_owned());
            }
            Ok(names)
        };
        write(names, run) => Json::list(names.iter().take(run.weights.len()).map(String::as_str));
        schema(run) => ListForm(StringForm(NAME_MAX), 0, crate::model::NODES_MAX).schema(run);
    }
}

impl Scenario {
    /// Returns a copy with a node renamed. An empty name removes the node's custom name.
    ///
    /// # Errors
    /// Fails if the name is too long, is already in use or contains unsupported characters.
    pub fn with_name(&self, node: NodeId, name: &str) -> Result<Self, InputError> {
        if self.sites.iter().any(|site| site.name.to_lowercase() == name.trim().to_lowercase()) {
            return Err(JsonCursor::with_path("names", &name.into())
                .error(words!("a name that is not used by a site")));
        }
        let mut names = self.names.clone();
        names.resize(self.weights.len(), String::new());
        if let Some(own) = names.get_mut(node.index()) {
            name.trim().clone_into(own);
        }
        let names = NodeNamesForm.read(&JsonCursor::with_path("names", &names.into()), self)?;
        let mut named = Self { names, ..self.clone() };
        named.normalize_names();
        super::vocabulary::check_names(&named)?;
        // A node ID in the author's text must still refer to the same node.
        let changes = |(_, node): (_, NodeId)| {
            named.is_id_another_nodes_name(node) != self.is_id_another_nodes_name(node)
        };
        let is_affected =
            |text: &&LocalizedText| Lang::ALL.iter().any(|lang| Names::ids(text.own(*lang)).any(changes));
        if self.authored_texts().iter().any(|(_, texts)| texts.iter().any(is_affected)) {
            let expected = words!("a name that does not change which node the story refers to");
            return Err(JsonCursor::with_path("names", &name.into()).error(expected));
        }
        let has_taken_id = named.nodes().any(|node| named.is_id_another_nodes_name(node));
        let needed_names = if has_taken_id { named.names.clone() } else { Vec::new() };
        for story_step in &mut named.story {
            if let ReaderTask::Reach(goal) = &mut story_step.task {
                goal.solution = goal.solution.with_names(self, &needed_names);
            }
        }
        Ok(named)
    }

    /// Gives `names` an entry for each node, or none if no node has a name.
    pub(crate) fn normalize_names(&mut self) {
        self.names.resize(self.weights.len(), String::new());
        if self.names.iter().all(String::is_empty) {
            self.names.clear();
        }
    }
}

/// Returns whether a name contains only letters, digits, inner spaces, `-_.:` and the characters in `more_signs`.
pub(super) fn has_valid_name_chars(name: &str, more_signs: &str) -> bool {
    let is_sign = |letter| " -_.:".contains(letter) || more_signs.contains(letter);
    name.chars().all(|letter| letter.is_alphanumeric() || is_sign(letter)) && name.trim() == name
}

/// Validates a node's name against the `earlier` names. Returns a description of what is expected, or `None` if the
/// name is valid.
pub(super) fn node_name_error(name: &str, node: NodeId, earlier: &[String]) -> Option<LocalizedText> {
    // An id is free once its node has another name. Only later nodes can take it, so removing the last nodes is safe.
    let owner =
        NodeId::parse(name).filter(|owner| owner.to_string() == name && earlier.len() == node.index());
    let is_free = owner
        .is_some_and(|owner| owner == node || earlier.get(owner.index()).is_some_and(|own| !own.is_empty()));
    if name.is_empty() {
        None
    } else if !has_valid_name_chars(name, "@") || !name.contains(char::is_alphabetic) {
        Some(words!(
            "a name made of letters, digits, spaces and “-_.:@”, with at least one letter and no leading or \
             trailing spaces"
        ))
    } else if owner.is_some() && !is_free {
        Some(words!(
            "a name that cannot be confused with another node (an ID can be reused only after its own \
             node has been named earlier in the list)"
        ))
    } else if !is_free && shadows_node_id(&name.to_ascii_uppercase(), node)
        || RESERVED_NODE_NAMES.contains(&name)
    {
        Some(words!("a name that cannot be confused with another node"))
    } else {
        let is_taken = earlier.iter().any(|other| other.to_lowercase() == name.to_lowercase());
        is_taken.then(|| words!("a name that is not used by another node"))
    }
}

/// Converts imported names to valid, distinct node names by shortening them and replacing unsupported characters
/// with hyphens.
pub(crate) fn sanitize_names<'a>(names: impl Iterator<Item = &'a str>) -> Vec<String> {
    let mut fitted: Vec<String> = Vec::new();
    for name in names {
        let plain =
            |letter: char| if letter.is_alphanumeric() || " _.:".contains(letter) { letter } else { '-' };
        let letters: Vec<char> = name.trim().chars().map(plain).collect();
        // Long names usually differ at the start or the end, so the middle is removed.
        let short = |most: usize| match letters.len() > most {
            true => {
                let (head, tail) =
                    (&letters[..most / 2 - 1], &letters[letters.len() + 1 - most.div_ceil(2)..]);
                head.iter().chain(&['.', '.']).chain(tail).collect::<String>()
            }
            false => letters.iter().collect(),
        };
        let number = fitted.len() + 1;
        let tried = [
            short(NAME_MAX),
            format!("{}-{number}", short(NAME_MAX - 4)),
            format!("n{}", short(NAME_MAX - 1)),
        ];
        let mut tried = tried.into_iter().chain((number..).map(|number| format!("node-{number}")));
        let fits =
            |name: &String| !name.is_empty() && node_name_error(name, NodeId(u8::MAX), &fitted).is_none();
        let name = tried.find(fits).unwrap_or_default();
        fitted.push(name);
    }
    fitted
}

/// Returns the name or ID with which a node is written in a scenario file.
pub(in crate::scenario) fn name_or_id(node: NodeId, run: &Scenario) -> String {
    if let Some(original) = node.index().checked_sub(run.weights.len()).and_then(|place| run.twins.get(place))
    {
        return name_or_id(*original, run) + "'";
    }
    run.names
        .get(node.index())
        .filter(|name| !name.is_empty())
        .map_or_else(|| node.to_string(), String::clone)
}

/// The id of a node, or its name if the id is the name of another node.
pub(super) fn unambiguous_id(node: NodeId, run: &Scenario) -> String {
    if run.is_id_another_nodes_name(node) { name_or_id(node, run) } else { node.to_string() }
}

/// Replaces each node ID in a quorum rule with its [`unambiguous_id()`].
pub(super) fn disambiguate_ids(rule: &str, run: &Scenario) -> String {
    Names::default()
        .renamed(&run.nodes().map(|node| unambiguous_id(node, run)).collect::<Vec<_>>())
        .apply(rule)
}

/// Replaces each node name in a quorum rule with the node's ID.
pub(super) fn replace_names_with_ids(rule: &str, names: &[String]) -> String {
    let mut named: Vec<_> =
        NodeId::all(names.len()).zip(names).filter(|(_, name)| !name.is_empty()).collect();
    named.sort_by_cached_key(|(_, name)| u64::MAX - name.len() as u64);
    let (mut out, mut done) = (String::new(), 0);
    while let Some(letter) = rule[done..].chars().next() {
        let is_here =
            |name: &str| rule[done..].starts_with(name) && Names::is_word(rule, done..done + name.len());
        let found = named.iter().find(|(_, name)| is_here(name));
        out.push_str(&found.map_or_else(|| letter.to_string(), |(node, _)| node.to_string()));
        done += found.map_or(letter.len_utf8(), |(_, name)| name.len());
    }
    out
}

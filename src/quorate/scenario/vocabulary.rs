//! Custom display names for clients, values and roles. They do not affect the run.

use super::format::document::READERS;
use super::{LocalizedText, Scenario};
use crate::model::{Alias, AliasScope, ClientId, Lang, NodeId, Op, RoleSpec, Text, TreeOp, Value, said};
use crate::sim::{ClientPlan, ManualAction};

/// The first internal value that is allocated to named values in manual requests. Traces show these as `manuala`,
/// `manualb` and so on.
const FIRST_MANUAL_VALUE: &str = "manuala";
/// The ids of the roles that follow a leader.
const FOLLOWER_ROLE_IDS: [&str; 4] = ["follower", "backup", "replica", "standby"];

/// A scenario's custom names for clients, values and roles.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct CustomNames {
    pub(super) terminology: Terminology,
    /// The custom names of each client. Clients beyond the end of the list have none.
    pub(super) clients: Vec<ClientNames>,
    /// The custom value names that manual requests introduce.
    pub(super) manual_values: Vec<String>,
}

/// The `words` field of a scenario file, which renames roles and the manual client. An empty text keeps the default.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Terminology {
    pub leader: LocalizedText,
    pub follower: LocalizedText,
    pub holder: LocalizedText,
    pub epoch: LocalizedText,
    pub manual_client: String,
    pub keep: Vec<String>,
    /// The node IDs that are displayed as names. They follow from the author's texts, so a scenario does not store them.
    pub ids: Vec<String>,
}

/// A client's display name, and the names of the values in its first requests.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct ClientNames {
    pub name: String,
    pub values: Vec<String>,
}

impl Scenario {
    /// Marks text as written by the author, so that [`Names::apply`](crate::model::Names::apply) does not treat it
    /// as generated text.
    #[must_use]
    pub fn mark_as_authored(&self, text: &str) -> String {
        if self.has_aliases() { self.names(Lang::En).mark_as_authored(text) } else { text.to_owned() }
    }

    pub(super) fn has_aliases(&self) -> bool {
        self.vocabulary != CustomNames::default()
            || !self.state.is_empty()
            || self.nodes().any(|node| self.is_id_another_nodes_name(node))
    }

    /// Whether the id of a node is the name of another, so that documents must refer to the node by name.
    pub(super) fn is_id_another_nodes_name(&self, node: NodeId) -> bool {
        self.names.iter().skip(node.index() + 1).any(|name| NodeId::parse(name) == Some(node))
    }

    /// Keeps a phrase such as “Amazon S3” in a generated `text` as it is, instead of showing the name of node S3.
    pub(crate) fn keep_node_ids_in_text(&mut self) {
        let names = self.names(Lang::En);
        let is_renamed = |node: &NodeId| names.of(*node) != node.to_string();
        let is_used = |node: &NodeId| crate::model::Names::ids(&self.text.en).any(|(_, own)| own == *node);
        let ids = self.nodes().filter(is_renamed).filter(is_used).map(|node| node.to_string());
        self.vocabulary.terminology.keep = ids.collect();
    }

    pub(super) fn terminology(&self) -> Terminology {
        let late = READERS.get().filter(|_| !self.as_written.is_key);
        let replaced = late.map_or_else(Vec::new, |late| (late.replaced_ids)(self));
        let ids = replaced.iter().map(|id| id.node.to_string()).collect();
        Terminology { ids, ..self.vocabulary.terminology.clone() }
    }

    pub(super) fn set_terminology(&mut self, terms: Terminology) {
        self.vocabulary.terminology = Terminology { ids: Vec::new(), ..terms };
    }

    pub(super) fn named_clients(&self) -> Vec<(ClientPlan, ClientNames)> {
        let mut named = Vec::new();
        for (index, plan) in self.clients.iter().enumerate() {
            named.push((plan.clone(), self.vocabulary.clients.get(index).cloned().unwrap_or_default()));
        }
        named
    }

    pub(super) fn set_named_clients(&mut self, clients: Vec<(ClientPlan, ClientNames)>) {
        (self.clients, self.vocabulary.clients) = clients.into_iter().unzip();
        super::trim_per_node_values(&mut self.vocabulary.clients, self.clients.len());
    }

    /// Removes a client with its names.
    pub(crate) fn remove_client(&mut self, index: usize) {
        let mut clients = self.named_clients();
        clients.remove(index);
        self.set_named_clients(clients);
    }

    /// Replaces the clients. If the new list is shorter, the first clients that differ are treated as removed and
    /// lose their names.
    pub(crate) fn set_clients(&mut self, clients: Vec<ClientPlan>) {
        while self.clients.len() > clients.len() {
            self.remove_client(self.clients.iter().zip(&clients).take_while(|(old, new)| old == new).count());
        }
        self.clients = clients;
    }

    /// The name of a client, if it has one. The client after the last one sends the manual requests.
    pub(crate) fn client_name(&self, client: ClientId) -> Option<&str> {
        let name = match usize::from(client.0) {
            index if index == self.clients.len() => &self.vocabulary.terminology.manual_client,
            index => &self.vocabulary.clients.get(index)?.name,
        };
        Some(name.as_str()).filter(|name| !name.is_empty())
    }

    /// Returns each value that has a custom name. Values are allocated to clients round-robin, as in
    /// `sim::Client::issue`.
    pub(super) fn named_values(&self) -> Vec<(Value, &str)> {
        let (clients, mut named) = (self.clients.len() as u32, Vec::new());
        let writers = clients + u32::from(!self.consecutive_values);
        for (client, names) in (0..clients).zip(&self.vocabulary.clients) {
            for (request, name) in (0..).zip(&names.values) {
                named.push((Value(request * writers + client), name.as_str()));
            }
        }
        for (value, name) in
            (Value::parse(FIRST_MANUAL_VALUE).unwrap_or_default().0..).zip(&self.vocabulary.manual_values)
        {
            named.push((Value(value), name.as_str()));
        }
        named.extend(self.named_accepted_values());
        named
    }

    /// Numbers the named values of manual requests in order of first use, as the parser does, and forgets unused names.
    /// After requests were removed or reordered, this makes the scenario equal to its own document again.
    pub(crate) fn renumber_manual_values(&mut self) {
        // The second run of a comparison shares the names, and its requests may still use them.
        if self.beside.is_some() {
            return;
        }
        let old_names = std::mem::take(&mut self.vocabulary.manual_values);
        let (first, names) =
            (Value::parse(FIRST_MANUAL_VALUE).unwrap_or_default().0, &mut self.vocabulary.manual_values);
        let mut renumber = |value: &mut Value| {
            let Some(name) = value.0.checked_sub(first).and_then(|index| old_names.get(index as usize))
            else {
                return;
            };
            let index = names.iter().position(|known| known == name).unwrap_or(names.len());
            if index == names.len() {
                names.push(name.clone());
            }
            *value = Value(first + index as u32);
        };
        for action in &mut self.manual_actions {
            let ManualAction::Propose { op, .. } = action else { continue };
            if let Op::Cas { expect, .. } = op {
                renumber(expect);
            }
            if let Op::Write { value, .. }
            | Op::Cas { value, .. }
            | Op::Pair { value, .. }
            | Op::Tree(TreeOp::Put(_, value)) = op
            {
                renumber(value);
            }
        }
    }

    /// Returns a legend for the IDs in a trace that the author cannot guess. It covers named values, and also nodes
    /// if one node is named with another's ID.
    #[must_use]
    pub fn trace_legend(&self, lang: Lang) -> Option<String> {
        let (names, is_ambiguous) =
            (self.names(lang), self.nodes().any(|node| self.is_id_another_nodes_name(node)));
        let nodes =
            self.nodes().filter(|_| is_ambiguous).map(|node| format!("{node} = “{}”", names.of(node)));
        let values = self.named_values().into_iter().map(|(value, name)| format!("{value} = “{name}”"));
        let list = nodes.chain(values).collect::<Vec<_>>().join(lang.marks().list);
        (!list.is_empty()).then(|| said!(lang, "The trace uses IDs instead of names: {list}.", list))
    }

    /// Returns the roles that `words.leader`, `words.follower` and `words.holder` rename.
    pub(super) fn renamable_roles(&self) -> [Option<&'static RoleSpec>; 3] {
        let roles = || self.spec().roles.iter();
        [
            roles().find(|role| role.is_stable_leader() || role.id == "leader"),
            roles().find(|role| FOLLOWER_ROLE_IDS.contains(&role.id)),
            roles().find(|role| role.id == "holder"),
        ]
    }
}

/// Returns the text substitutions that apply a scenario's custom names in one language, in the order in which they
/// are tried.
pub(super) fn aliases(run: &Scenario, lang: Lang) -> Vec<Alias> {
    let (terms, mut all) = (&run.vocabulary.terminology, Vec::new());
    let mut add = |scope, phrase: &str, shown: &str| {
        all.push(Alias { phrase: phrase.to_owned(), replacement: shown.to_owned(), scope });
    };
    for phrase in terms.keep.iter().chain(run.names.iter().filter(|name| NodeId::parse(name).is_some())) {
        add(AliasScope::AuthoredText, phrase, phrase);
    }
    let mut protect = |name: &str| add(AliasScope::GeneratedText, name, name);
    // A citation may begin with a shorter citation or with the protocol's name, so the longest is tried first.
    let mut citations =
        Vec::from_iter(run.spec().rules.iter().map(|rule| crate::wording::source(rule.cite, lang)));
    citations.sort_by_cached_key(|cite| cite.len() as u64);
    citations.iter().rev().for_each(|cite| protect(cite));
    protect(run.spec().name.get(lang));
    for site in &run.sites {
        protect(&site.name);
    }
    for property in (run.entry.properties)() {
        protect(property.word().name.get(lang));
    }
    for (value, name) in run.named_values() {
        // The internal name of a manual value is not a real word, so it is safe to replace anywhere.
        let letters = value.to_string();
        add(AliasScope::Value, &letters, name);
        if letters.len() == FIRST_MANUAL_VALUE.len() {
            add(AliasScope::GeneratedText, &letters, name);
        }
    }
    for client in 0..=run.clients.len() as u16 {
        let Some(name) = run.client_name(ClientId(client)) else { continue };
        let (word, number) = (said!(lang, "client"), client + 1);
        for phrase in [format!("{word} c{number}"), format!("{word} {number}")] {
            add(AliasScope::GeneratedText, &capitalised(&phrase), name);
            add(AliasScope::GeneratedText, &phrase, name);
        }
        add(AliasScope::GeneratedText, &format!("c{number}"), name);
    }
    // Sentences that all protocols share say “leader”, whatever the role is called.
    let [leader, follower, holder] = run.renamable_roles().map(|role| role.map(|role| role.name));
    let shared: Option<Text> = leader.and(Some(text!("leader")));
    let epoch = Some(run.spec().epoch.name).filter(|name| !name.en.is_empty());
    let renamed = [
        (leader, &terms.leader),
        (shared, &terms.leader),
        (follower, &terms.follower),
        (holder, &terms.holder),
        (epoch, &terms.epoch),
    ];
    for (own, word) in renamed {
        let Some(own) = own.filter(|_| !word.get(lang).is_empty()) else { continue };
        for (phrase, shown) in noun_forms(own.get(lang)).iter().zip(&noun_forms(word.get(lang))) {
            add(AliasScope::GeneratedText, phrase, shown);
            add(AliasScope::GeneratedText, &capitalised(phrase), &capitalised(shown));
        }
    }
    all
}

/// Returns an English noun on its own, with its indefinite article, and in the plural.
fn noun_forms(noun: &str) -> [String; 3] {
    const VOWELS: [char; 10] = ['a', 'e', 'i', 'o', 'u', 'A', 'E', 'I', 'O', 'U'];
    let plural =
        match noun.strip_suffix('y').filter(|stem| !stem.ends_with(VOWELS) && !noun.ends_with("standby")) {
            Some(stem) => format!("{stem}ies"),
            None if !noun.is_ascii() => noun.to_owned(),
            None if ["s", "x", "ch", "sh"].iter().any(|end| noun.ends_with(end)) => format!("{noun}es"),
            None => format!("{noun}s"),
        };
    [noun.to_owned(), format!("{} {noun}", if noun.starts_with(VOWELS) { "an" } else { "a" }), plural]
}

fn capitalised(text: &str) -> String {
    let mut text = text.to_owned();
    if let Some(initial) = text.get_mut(..1) {
        initial.make_ascii_uppercase();
    }
    text
}

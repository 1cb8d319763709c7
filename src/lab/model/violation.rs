//! Violations of safety properties, and their evidence. A violation is an ordinary value instead of a panic,
//! because users deliberately build unsafe clusters to learn from them. The playground displays violations, and
//! tests fail on them.

use super::facts::write_placeholder_value;
use super::{Arg, Index, Lang, NodeId, NodeSet, Text, Time, fill_template};
use std::hash::{Hash, Hasher};

/// A property's ID, name and description.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PropertySpec {
    /// The property's ID in claims, such as `election-safety`.
    pub id: &'static str,
    /// The property's name in the paper.
    pub name: Text,
    /// The property in a few words.
    pub statement: Text,
}

/// Hashes the id alone, which no two properties share.
impl Hash for PropertySpec {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.id.hash(state);
    }
}

/// A safety property that failed, with the evidence.
#[derive(Clone, Debug, PartialEq)]
pub struct Violation {
    /// The property that was violated.
    pub property: &'static PropertySpec,
    /// The time of the violation.
    pub at: Time,
    /// The index of the event that violated the property.
    pub event: u32,
    /// The explanation of the violation, with the nodes and log entries involved.
    pub witness: Witness,
}

/// The evidence that a property failed.
#[derive(Clone, Debug, PartialEq)]
pub struct Witness {
    /// The template of a sentence that explains the violation. Each `{name}` is replaced by a value from `args`.
    pub text: Text,
    /// The values for the sentence, by name.
    pub args: Vec<(&'static str, Arg)>,
    /// The nodes that disagree.
    pub nodes: NodeSet,
    /// The log cells that disagree, by node and index.
    pub cells: Vec<(NodeId, Index)>,
    /// Two disjoint quorums, if their lack of overlap caused the violation.
    pub quorums: Option<(NodeSet, NodeSet)>,
}

/// The reserved argument name under which a [`Witness`] lists lagging nodes. Like the tag for waiting clients, it
/// never appears in a sentence.
const LAGGING_NODES_TAG: &str = "#lagging";
const WAITING_CLIENTS_TAG: &str = "#clients";

impl Witness {
    /// Creates a witness from a sentence without placeholders.
    #[must_use]
    pub const fn plain(text: Text) -> Self {
        Self { text, args: Vec::new(), nodes: NodeSet::EMPTY, cells: Vec::new(), quorums: None }
    }

    /// Tags a missed deadline as affecting only these lagging nodes. Unlike an untagged missed deadline, this does
    /// not by itself mean that the cluster is stuck.
    #[must_use]
    pub fn about_lagging(mut self, nodes: NodeSet) -> Self {
        self.args.push((LAGGING_NODES_TAG, Arg::Nodes(nodes)));
        self
    }

    /// Tags a missed deadline as affecting clients that are, or may be, waiting. The cluster then counts as stuck,
    /// unless it serves some client and every waiting client is at a node that cannot reach a quorum.
    #[must_use]
    pub fn about_clients(mut self) -> Self {
        self.args.push((WAITING_CLIENTS_TAG, Arg::Wide(1)));
        self
    }

    /// Returns the nodes that are [tagged](Self::about_lagging) as lagging.
    #[doc(hidden)]
    #[must_use]
    pub fn lagging_nodes(&self) -> NodeSet {
        if let Some(Arg::Nodes(nodes)) = self.arg(LAGGING_NODES_TAG) { nodes } else { NodeSet::EMPTY }
    }

    /// Whether the witness is [tagged](Self::about_clients) as affecting clients.
    #[doc(hidden)]
    #[must_use]
    pub fn is_about_clients(&self) -> bool {
        self.arg(WAITING_CLIENTS_TAG).is_some()
    }

    /// Looks up an argument by name.
    #[doc(hidden)]
    #[must_use]
    pub fn arg(&self, name: &str) -> Option<Arg> {
        self.args.iter().find(|(known, _)| *known == name).map(|(_, arg)| *arg)
    }

    /// Formats the explanation in `lang`. An [`Arg::Word`] may contain placeholders of its own, which are expanded
    /// up to three levels deep.
    #[must_use]
    pub fn sentence(&self, lang: Lang) -> String {
        self.describe_with_literals(super::KeyValueLiterals::NONE, lang)
    }

    /// Like `sentence`, but uses the original keys and values from a real system.
    #[doc(hidden)]
    #[must_use]
    pub fn describe_with_literals(&self, literals: &super::KeyValueLiterals, lang: Lang) -> String {
        (0..3).fold(self.text.get(lang).to_owned(), |text, _| {
            let mut filled = String::new();
            fill_template(&mut filled, &text, lang, &|out, name| match self.arg(name) {
                Some(Arg::Deed(deed)) => out.push_str(&deed.describe(literals, false, lang)),
                arg => write_placeholder_value(out, name, arg, lang),
            });
            filled
        })
    }
}

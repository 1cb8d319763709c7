//! A broken safety property is a value with a witness: the page shows it, a test fails on it. Users will
//! build unsafe clusters; that is the lesson, never a crash.

use super::words::put;
use super::{Arg, Index, Lang, NodeId, NodeSet, Text, Time, fill};
use std::hash::{Hash, Hasher};

/// The names of a property.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PropertyWord {
    /// Its name in claims: `election-safety`.
    pub id: &'static str,
    /// Its name in the paper.
    pub name: Text,
    /// The property in a few words.
    pub statement: Text,
}

/// Hashes the id alone, which no two properties share.
impl Hash for PropertyWord {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.id.hash(state);
    }
}

/// A safety property that failed, with the evidence.
#[derive(Clone, Debug, PartialEq)]
pub struct Violation {
    /// The property.
    pub property: &'static PropertyWord,
    /// The time of the event that broke it.
    pub at: Time,
    /// The event that broke it, by its place in the run.
    pub event: u32,
    /// The evidence.
    pub witness: Witness,
}

/// The evidence that a property failed.
#[derive(Clone, Debug, PartialEq)]
pub struct Witness {
    /// A sentence that says why; each `{name}` in it stands for a value of `args`.
    pub text: Text,
    /// The values for the sentence, by name.
    pub args: Vec<(&'static str, Arg)>,
    /// The nodes that disagree.
    pub nodes: NodeSet,
    /// The log cells that disagree, by node and index.
    pub cells: Vec<(NodeId, Index)>,
    /// Two quorums that share no node, if that is the reason.
    pub quorums: Option<(NodeSet, NodeSet)>,
}

/// The names under which a [`Witness`] keeps its marks among its values. No sentence uses them.
const LAGGING: &str = "#lagging";
const CLIENTS: &str = "#clients";

impl Witness {
    /// A sentence without values.
    #[must_use]
    pub const fn plain(text: Text) -> Self {
        Self { text, args: Vec::new(), nodes: NodeSet::EMPTY, cells: Vec::new(), quorums: None }
    }

    /// Marks the witness of a missed deadline as being about these nodes, which lag behind the others. That alone does not
    /// make a cluster stuck, as a missed deadline without a mark does.
    #[must_use]
    pub fn about_lagging(mut self, nodes: NodeSet) -> Self {
        self.args.push((LAGGING, Arg::Nodes(nodes)));
        self
    }

    /// Marks the witness of a missed deadline as being about clients that wait, or may. The cluster is then stuck unless
    /// it serves some client, and all that wait are located at nodes that reach no quorum.
    #[must_use]
    pub fn about_clients(mut self) -> Self {
        self.args.push((CLIENTS, Arg::Wide(1)));
        self
    }

    /// The nodes that it is [marked](Self::about_lagging) with.
    #[doc(hidden)]
    #[must_use]
    pub fn lagging(&self) -> NodeSet {
        if let Some(Arg::Nodes(nodes)) = self.arg(LAGGING) { nodes } else { NodeSet::EMPTY }
    }

    /// Whether it is [marked](Self::about_clients) as being about clients.
    #[doc(hidden)]
    #[must_use]
    pub fn is_about_clients(&self) -> bool {
        self.arg(CLIENTS).is_some()
    }

    /// The value of this name.
    #[doc(hidden)]
    #[must_use]
    pub fn arg(&self, name: &str) -> Option<Arg> {
        self.args.iter().find(|(known, _)| *known == name).map(|(_, arg)| *arg)
    }

    /// The sentence in one language. A value that is an [`Arg::Word`] may contain `{name}`s itself; they are
    /// filled in too, to a depth of three.
    #[must_use]
    pub fn sentence(&self, lang: Lang) -> String {
        self.literal_sentence(super::Literals::NONE, lang)
    }

    /// The same with the keys and values of a real system.
    #[doc(hidden)]
    #[must_use]
    pub fn literal_sentence(&self, literals: &super::Literals, lang: Lang) -> String {
        (0..3).fold(self.text.get(lang).to_owned(), |text, _| {
            let mut filled = String::new();
            fill(&mut filled, &text, lang, &|out, name| match self.arg(name) {
                Some(Arg::Deed(deed)) => out.push_str(&deed.told(literals, false, lang)),
                arg => put(out, name, arg, lang),
            });
            filled
        })
    }
}

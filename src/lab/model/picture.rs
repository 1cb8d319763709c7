//! The vocabulary in which a protocol declares its picture: a [`Layout`] for the cluster, and a [`Card`] for each node.
//!
//! A protocol that declares nothing is drawn as a ring of servers, with the logs and values of its
//! [`Inspection`](super::Inspection).
//!
//! ```
//! use quorate_lab::model::picture::{Body, Group, Label, Layout};
//! use quorate_lab::model::{NodeId, NodeSet, Text};
//! let first = NodeSet::only(NodeId(0));
//! let layout = Layout::default()
//!     .group(Group::new(first, Body::Client).named(Text::same("Writer")))
//!     .group(Group::new(NodeSet::full(4).minus(first), Body::Card).titled(Text::same("replicas")))
//!     .labels(&[Label::new("Store", Text::same("store {value}"))]);
//! assert_eq!(layout.groups.len(), 2);
//! ```

use super::{Arg, CellState, Key, Lang, Names, NodeId, NodeSet, Packed, Phase, Spec, Text};

/// The places of a protocol's nodes, and the words on its messages and quorums.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct Layout {
    /// The groups, from left to right or from top to bottom. Nodes that are in none form a ring of servers.
    pub groups: Vec<Group>,
    /// The labels of messages. Other messages show their [short label](super::MessageWord::label), and a value if
    /// they carry one.
    pub labels: Vec<Label>,
    /// What the members of a phase's quorum did: `voted for {by}`, `stored {value}`, `promised {epoch}`.
    pub quorums: Vec<(Phase, Text)>,
    /// Whether no quorums are drawn, because the protocol waits for all nodes.
    pub is_unanimous: bool,
    /// Whether a node's weight is the number that it starts with, and no votes.
    pub has_numbers: bool,
    /// Whether replicas are promoted from outside. Weights then decide nothing, and in place of quorums the picture shows
    /// the nodes that hold the last acknowledged write, and those that may be promoted.
    #[doc(hidden)]
    pub promotes: bool,
    /// Whether no node counts votes with these settings, although the protocol has a quorum.
    #[doc(hidden)]
    pub ignores_votes: bool,
    /// Exactly half of the votes of a primary component are enough if they include one of its first `tie_breakers` voters.
    #[doc(hidden)]
    pub tie_breakers: usize,
    /// If the groups keep versions: the rule that ends a read-only transaction. Its facts are two keys, each with its value.
    #[doc(hidden)]
    pub snapshot_rule: Option<&'static str>,
    /// If each server votes for one candidate per epoch: the rule by which it does so. See [`Card::voted_for`].
    #[doc(hidden)]
    pub vote_rule: Option<&'static str>,
    /// Whether the scenario's story has a step for that rule.
    #[doc(hidden)]
    pub narrates_votes: bool,
    /// The name of a server's epoch, if it is not that of the [`Spec`].
    pub epoch: Option<Text>,
    /// The way in which logs are drawn.
    pub logs: Logs,
    /// The phase whose quorum chooses the one value of the run, which is then shown beside the nodes.
    pub chosen: Option<Phase>,
    /// The votes of the nodes that are asked, if a request goes only to the replicas of its key, and those of all keys
    /// have as many.
    pub copies: Option<super::Weight>,
    /// The names that a scenario or recording gives to the first nodes. They replace those of the groups.
    pub names: Vec<String>,
    /// The scenario's words for clients, values and roles in each language.
    #[doc(hidden)]
    pub aliases: Vec<(Lang, Vec<super::Alias>)>,
    /// Each node that has a twin, with that twin.
    twins: Vec<(NodeId, NodeId)>,
}

/// Nodes that have the same job, and stand together.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Group {
    /// The members.
    pub nodes: NodeSet,
    /// The way in which each member is drawn.
    pub body: Body,
    /// The arrangement of the members.
    pub places: Places,
    /// The heading. `{key}` is the register with the number of the group: `x`, `y`…
    pub title: Option<Text>,
    /// The name of a member, with `{n}` or `{letter}` for its number in the group, and `{KEY}` as in the title.
    pub name: Option<Text>,
    /// The frame around the group.
    pub frame: Frame,
    /// The steps through which a member goes, each with the ids of its roles.
    pub steps: &'static [&'static [&'static str]],
}

/// The way in which a node is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Body {
    /// A circle, with the chips of its card below it.
    Server,
    /// A card with a row for each fact.
    Card,
    /// The card of a client. It stands for the clients of the scenario, which get no figures of their own.
    Client,
    /// The card of a storage device.
    Storage,
}

/// The arrangement of a group's members.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Places {
    /// A column; a row on a phone.
    Line,
    /// A ring, clockwise from the top.
    Ring,
    /// A ring around the first member.
    Wheel,
    /// Rows with these numbers of members.
    Rows(Vec<usize>),
    /// A binary tree, level by level.
    Tree,
}

/// The frame around a group.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Frame {
    /// No frame.
    None,
    /// A box.
    Box,
    /// A box whose members replicate one state. The log and card of the member that is furthest ahead are shown once,
    /// at its foot.
    Replicated,
}

/// The way in which logs are drawn.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub enum Logs {
    /// Aligned by index, each entry with its epoch.
    #[default]
    Epochs,
    /// Aligned by index, each entry with its epoch and its number in that epoch.
    Counters,
    /// Not at all, and neither are the quorums that store their entries.
    Hidden,
}

/// The text on a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Label {
    /// The [name](super::MessageWord::name) of the message. It takes the first label whose facts it has.
    pub message: &'static str,
    /// The text, with a `{fact}` for each value.
    pub text: Text,
    /// The entries of the sender's log that `{log}` stands for: the fact with an index, the distance from it to the
    /// first entry, and the fact with their number.
    pub log: Option<(&'static str, u32, &'static str)>,
}

impl Label {
    /// The label of the messages with a name.
    #[must_use]
    pub const fn new(message: &'static str, text: Text) -> Self {
        Self { message, text, log: None }
    }

    /// Sets [`Self::log`].
    #[must_use]
    pub const fn with_log(self, index: &'static str, offset: u32, count: &'static str) -> Self {
        Self { log: Some((index, offset, count)), ..self }
    }

    /// The first fact that the label needs and that is not among these.
    #[must_use]
    pub fn lacks(&self, facts: &[(&str, super::ArgKind)]) -> Option<&'static str> {
        let texts = Lang::ALL.iter().flat_map(|lang| self.text.get(*lang).split('{').skip(1));
        let named = texts.filter_map(|piece| piece.split('}').next());
        let mut needed = named
            .filter(|name| *name != "log" || self.log.is_none())
            .chain(self.log.into_iter().flat_map(|(index, _, count)| [index, count]));
        needed.find(|name| facts.iter().all(|(known, _)| known != name))
    }
}

impl Group {
    /// A group without a title or a frame. Servers stand in a ring, and cards in a line.
    #[must_use]
    pub fn new(nodes: NodeSet, body: Body) -> Self {
        let places = if body == Body::Server { Places::Ring } else { Places::Line };
        Self { nodes, body, places, title: None, name: None, frame: Frame::None, steps: &[] }
    }

    /// Sets [`Self::places`].
    #[must_use]
    pub fn placed(self, places: Places) -> Self {
        Self { places, ..self }
    }

    /// Sets [`Self::title`].
    #[must_use]
    pub fn titled(self, title: Text) -> Self {
        Self { title: Some(title), ..self }
    }

    /// Sets [`Self::name`].
    #[must_use]
    pub fn named(self, name: Text) -> Self {
        Self { name: Some(name), ..self }
    }

    /// Sets [`Self::frame`].
    #[must_use]
    pub fn framed(self, frame: Frame) -> Self {
        Self { frame, ..self }
    }

    /// Sets [`Self::steps`].
    #[must_use]
    pub fn stepping(self, steps: &'static [&'static [&'static str]]) -> Self {
        Self { steps, ..self }
    }
}

impl Layout {
    /// A ring of cards.
    #[must_use]
    pub fn cards(nodes: usize) -> Self {
        Self::default().group(Group::new(NodeSet::full(nodes), Body::Card).placed(Places::Ring))
    }

    /// Adds a group, without the nodes of earlier groups. An empty group is left out.
    #[must_use]
    pub fn group(mut self, mut group: Group) -> Self {
        group.nodes = self.groups.iter().fold(group.nodes, |nodes, earlier| nodes.minus(earlier.nodes));
        self.groups.extend(Some(group).filter(|group| !group.nodes.is_empty()));
        self
    }

    /// Adds labels of messages.
    #[must_use]
    pub fn labels(mut self, labels: &[Label]) -> Self {
        self.labels.extend_from_slice(labels);
        self
    }

    /// Adds the words on the quorums of a phase.
    #[must_use]
    pub fn quorum(mut self, phase: Phase, did: Text) -> Self {
        self.quorums.push((phase, did));
        self
    }

    /// Sets [`Self::is_unanimous`].
    #[must_use]
    pub fn unanimous(self) -> Self {
        Self { is_unanimous: true, ..self }
    }

    /// Sets [`Self::has_numbers`].
    #[must_use]
    pub fn numbers(self) -> Self {
        Self { has_numbers: true, ..self }
    }

    /// Sets [`Self::epoch`].
    #[must_use]
    pub fn epoch(self, name: Text) -> Self {
        Self { epoch: Some(name), ..self }
    }

    /// Sets [`Self::logs`].
    #[must_use]
    pub fn logs(self, logs: Logs) -> Self {
        Self { logs, ..self }
    }

    /// Sets [`Self::chosen`].
    #[must_use]
    pub fn choosing(self, phase: Phase) -> Self {
        Self { chosen: Some(phase), ..self }
    }

    /// The layout of a cluster of `nodes`, in which each node is in exactly one group.
    #[must_use]
    pub fn completed(mut self, nodes: usize) -> Self {
        let all = NodeSet::full(nodes);
        let groups = std::mem::take(&mut self.groups).into_iter().chain([Group::new(all, Body::Server)]);
        groups.fold(self, |layout, group| layout.group(Group { nodes: group.nodes.and(all), ..group }))
    }

    /// Adds the twin of a node to a complete layout. It joins the node's group, unless that has a fixed pattern.
    #[must_use]
    pub fn with_twin(mut self, node: NodeId, twin: NodeId) -> Self {
        self.twins.push((node, twin));
        let Some(group) = self.groups.iter_mut().find(|group| group.nodes.contains(node)) else {
            return self;
        };
        if matches!(group.places, Places::Ring | Places::Line) {
            group.nodes.insert(twin);
            return self;
        }
        let own = Group::new(NodeSet::only(twin), group.body).stepping(group.steps);
        self.group(own)
    }

    /// The heading of the group with this index.
    #[must_use]
    pub fn title(&self, group: usize, lang: Lang) -> Option<String> {
        Some(self.groups.get(group)?.title?.with(lang, &[("key", &Key(group as u8))]))
    }

    /// The names of all nodes.
    #[must_use]
    pub fn names(&self, lang: Lang) -> Names {
        let mut names = Names::default();
        for (place, group) in self.groups.iter().enumerate() {
            let Some(name) = group.name else { continue };
            let key = Key(place as u8).to_string().to_ascii_uppercase();
            for (number, node) in (0..).zip(group.nodes.iter()) {
                let letter = super::Value(number).to_string().to_ascii_uppercase();
                names.set(node, name.with(lang, &[("n", &(number + 1)), ("letter", &letter), ("KEY", &key)]));
            }
        }
        // A node gives up the name of its job if another node was given that name.
        for node in NodeId::all(self.groups.iter().map(|group| group.nodes.len()).sum()) {
            let own = names.of(node);
            if self.names.iter().any(|given| given.eq_ignore_ascii_case(&own)) {
                names.set(node, String::new());
            }
        }
        let mut names = names.renamed(&self.names);
        for (node, twin) in &self.twins {
            names.set(*twin, format!("{}′", names.of(*node)));
        }
        if let Some((_, aliases)) = self.aliases.iter().find(|(own, _)| *own == lang) {
            names.aliases.extend_from_slice(aliases);
        }
        names
    }

    /// A sentence about the first thing that the layout names and the protocol does not have.
    #[must_use]
    pub fn mistake(&self, spec: &Spec) -> Option<String> {
        let mut roles = self.groups.iter().flat_map(|group| group.steps.iter().copied().flatten());
        if let Some(role) = roles.find(|id| spec.roles.iter().all(|role| role.id != **id)) {
            return Some(format!("the steps of `layout` name the role `{role}`, which is not in `roles`."));
        }
        let mut phases = self.quorums.iter().map(|(phase, _)| *phase).chain(self.chosen);
        if let Some(phase) = phases.find(|phase| *phase >= spec.phases.len()) {
            return Some(format!("`layout` names phase {phase}, which is not in `phases`."));
        }
        self.labels.iter().find_map(|label| {
            let name = label.message;
            let words = spec.messages.iter().filter(|word| word.name == name);
            match words.map(|word| label.lacks(word.args)).min() {
                None => Some(format!("`layout` has a label for `{name}`, which is not in `messages`.")),
                Some(fact) => {
                    Some(format!("the label of `{name}` has {{{}}}, which is not one of its facts.", fact?))
                }
            }
        })
    }
}

/// The state that the picture shows at a node. If it always has the same rows, the node keeps its size.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct Card {
    /// The rows, from the top.
    pub rows: Vec<Row>,
    /// The candidate that this node has voted for in its current epoch.
    #[doc(hidden)]
    pub voted_for: Option<NodeId>,
    /// The nodes whose promotion this node would not allow.
    #[doc(hidden)]
    pub barred: NodeSet,
    /// The number of controllers that must agree on a promotion, if a majority is not enough.
    #[doc(hidden)]
    pub quorum: usize,
    /// Whether it would not let itself be promoted.
    #[doc(hidden)]
    pub bars_itself: bool,
    /// The end of the part of its log that survives a power cut, if that is not all of it.
    #[doc(hidden)]
    pub flushed: Option<super::Index>,
    /// At a leader: each follower with its `nextIndex` and `matchIndex`.
    #[doc(hidden)]
    pub progress: Vec<(NodeId, super::Index, super::Index)>,
}

/// A fact on a card.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Row {
    /// The name of the fact.
    pub label: Text,
    /// Its values; a dash is shown if there are none.
    pub chips: Vec<Chip>,
    /// The filled share of a bar below the row, from 0 to 1: the rest of a lease, or a level.
    pub bar: Option<f64>,
    /// The index of the chip that stands for the line of a snapshot. A refused one says that a read had none.
    #[doc(hidden)]
    pub cut: Option<usize>,
}

impl Card {
    /// Adds a row.
    pub fn row(&mut self, label: Text, chips: impl IntoIterator<Item = Chip>) {
        self.rows.push(Row { label, chips: chips.into_iter().collect(), bar: None, cut: None });
    }

    /// Adds a row with a bar.
    pub fn bar(&mut self, label: Text, chip: Option<Chip>, share: f64) {
        self.rows.push(Row { label, chips: chip.into_iter().collect(), bar: Some(share), cut: None });
    }
}

/// A term, ballot, tag, token or value, or several of them.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Chip {
    /// The values.
    pub parts: Vec<Arg>,
    /// The text, with `{0}`, `{1}`… for the values; `None`: they are joined by dots.
    pub text: Option<Text>,
    /// The packed epoch whose colour it has; 0 for none.
    pub epoch: u32,
    /// A settled chip is filled, a pending one dashed, and a refused one red.
    pub state: CellState,
}

impl Chip {
    /// A settled value without a colour.
    #[must_use]
    pub fn of(value: impl Into<Arg>) -> Self {
        Self { parts: vec![value.into()], text: None, epoch: 0, state: CellState::Settled }
    }

    /// An epoch in its colour.
    #[must_use]
    pub fn epoch(epoch: impl Packed) -> Self {
        Self::of(epoch).coloured(epoch)
    }

    /// Adds a value.
    #[must_use]
    pub fn and(mut self, value: impl Into<Arg>) -> Self {
        self.parts.push(value.into());
        self
    }

    /// Names the register that the chip is about, unless that is the first, `x`.
    #[must_use]
    pub fn keyed(mut self, key: Option<&Key>) -> Self {
        if let Some(key) = key.filter(|key| key.0 > 0) {
            self.parts.insert(0, (*key).into());
        }
        self
    }

    /// Sets [`Self::text`].
    #[must_use]
    pub fn worded(self, text: Text) -> Self {
        Self { text: Some(text), ..self }
    }

    /// Gives the chip the colour of an epoch.
    #[must_use]
    pub fn coloured(self, epoch: impl Packed) -> Self {
        Self { epoch: epoch.pack(), ..self }
    }

    /// Marks the value as not yet certain.
    #[must_use]
    pub fn pending(self) -> Self {
        Self { state: CellState::Pending, ..self }
    }

    /// Marks the value as aborted, refused or expired.
    #[must_use]
    pub fn refused(self) -> Self {
        Self { state: CellState::Refused, ..self }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::{ArgKind, MessageWord, RoleWord, Tone};

    const WORD: Text = Text::same("");
    const SPEC: Spec = Spec {
        roles: &[RoleWord { id: "idle", name: WORD, rank: 0 }],
        messages: &[MessageWord {
            name: "Ask",
            label: WORD,
            tone: Tone::Plain,
            args: &[("round", ArgKind::Number)],
        }],
        ..Spec::named("test", WORD)
    };

    #[test]
    fn what_the_protocol_lacks_is_named() {
        let steps = |steps| Layout::default().group(Group::new(NodeSet::full(3), Body::Card).stepping(steps));
        let label = |name, text| Layout::default().labels(&[Label::new(name, Text::same(text))]);
        assert_eq!(steps(&[&["idle"]]).mistake(&SPEC), None);
        assert_eq!(label("Ask", "ask {round}").mistake(&SPEC), None);
        for (layout, sentence) in [
            (
                steps(&[&["idle"], &["boss"]]),
                "the steps of `layout` name the role `boss`, which is not in `roles`.",
            ),
            (label("Tell", "tell"), "`layout` has a label for `Tell`, which is not in `messages`."),
            (label("Ask", "{value}"), "the label of `Ask` has {value}, which is not one of its facts."),
            (Layout::default().choosing(2), "`layout` names phase 2, which is not in `phases`."),
        ] {
            assert_eq!(layout.mistake(&SPEC).as_deref(), Some(sentence));
        }
    }

    #[test]
    fn each_node_is_in_one_group_and_given_names_come_first() {
        let clients =
            Group::new(NodeSet::from_bits(0b10_0110), Body::Client).named(Text::same("Client {letter}"));
        let mut layout = Layout::default().group(clients).completed(4);
        assert_eq!(
            layout.groups.iter().map(|group| group.nodes.bits()).collect::<Vec<_>>(),
            [0b0110, 0b1001]
        );
        layout.names = vec!["fra".into(), "ada".into()];
        let names = layout.names(Lang::En);
        assert_eq!(
            NodeId::all(4).map(|node| names.of(node)).collect::<Vec<_>>(),
            ["fra", "ada", "Client B", "S4"]
        );
        layout.names = vec!["client b".into()];
        assert_eq!([0, 2].map(|node| layout.names(Lang::En).of(NodeId(node))), ["client b", "S3"]);
    }
}

//! The types with which a protocol describes its diagram: a [`Layout`] for the cluster and a [`Card`] for each node.
//!
//! A protocol that declares nothing is drawn as a ring of servers, with the logs and values of its
//! [`Inspection`](super::Inspection).
//!
//! ```
//! use quorate_lab::model::picture::{NodeShape, NodeGroup, MessageLabelTemplate, Layout};
//! use quorate_lab::model::{NodeId, NodeSet, Text};
//! let first = NodeSet::only(NodeId(0));
//! let layout = Layout::default()
//!     .group(NodeGroup::new(first, NodeShape::Client).named(Text::same("Writer")))
//!     .group(NodeGroup::new(NodeSet::full(4).minus(first), NodeShape::Card).titled(Text::same("replicas")))
//!     .labels(&[MessageLabelTemplate::new("Store", Text::same("store {value}"))]);
//! assert_eq!(layout.groups.len(), 2);
//! ```

use super::{Arg, CellState, Key, Lang, Names, NodeId, NodeSet, Packed, Phase, Spec, Text};

/// How a protocol's nodes are arranged in the diagram, and how its messages and quorums are labelled.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct Layout {
    /// The groups of nodes, from left to right or top to bottom. Ungrouped nodes form a ring of servers.
    pub groups: Vec<NodeGroup>,
    /// The templates for the text drawn on messages in the diagram. A message without a template shows its [short
    /// label](super::MessageSpec::label), followed by its value if it carries one.
    pub labels: Vec<MessageLabelTemplate>,
    /// For each phase, a label that says what the quorum's members did, such as `voted for {by}`, `stored {value}`
    /// or `promised {epoch}`.
    pub quorums: Vec<(Phase, Text)>,
    /// Whether no quorums are drawn, because the protocol waits for all nodes.
    pub is_unanimous: bool,
    /// Whether a node's weight is its initial numeric value instead of its number of votes.
    pub has_numbers: bool,
    /// Whether replicas are promoted externally instead of elected. If so, weights have no effect, and instead of
    /// quorums the diagram shows which nodes hold the last acknowledged write and which can be promoted.
    #[doc(hidden)]
    pub has_external_promotion: bool,
    /// Whether voting weights have no effect with the current settings, although the protocol declares a quorum phase.
    #[doc(hidden)]
    pub ignores_votes: bool,
    /// Whether the votes on a side of a partition do not decide if it serves writes, so that it gets no label.
    #[doc(hidden)]
    pub has_plain_sides: bool,
    /// The number of voters, counted from the first, that break ties. A partition with exactly half of the primary
    /// component's votes has a quorum if it includes one of these voters.
    #[doc(hidden)]
    pub tie_breaking_voter_count: usize,
    /// In MVCC protocols, the name of the protocol rule that is traced when a read-only transaction ends. Its
    /// arguments are the two keys and values read.
    #[doc(hidden)]
    pub snapshot_read_rule: Option<&'static str>,
    /// The name of the rule that grants a vote, in protocols where each server votes once per epoch. See
    /// [`Card::voted_for`].
    #[doc(hidden)]
    pub vote_rule: Option<&'static str>,
    /// Whether the scenario's narration has a step that describes a node granting its vote.
    #[doc(hidden)]
    pub narrates_votes: bool,
    /// Whether a node's epoch is the transaction that its role is about.
    #[doc(hidden)]
    pub has_transaction_epochs: bool,
    /// Whether a new leader may add empty entries to the log, which the legend then explains.
    #[doc(hidden)]
    pub has_empty_entries: bool,
    /// What the cluster waits for while its leader or coordinator is down, as the end of a sentence.
    #[doc(hidden)]
    pub takeover: Option<Text>,
    /// The word for a server's epoch, if it differs from the one in the [`Spec`].
    pub epoch: Option<Text>,
    /// The way in which logs are drawn.
    pub logs: LogDisplay,
    /// In single-decree protocols, the phase whose quorum chooses the value. The chosen value is shown next to the
    /// nodes.
    pub chosen: Option<Phase>,
    /// The total votes of one key's replicas. It is set only if requests go to just those replicas and the total is
    /// the same for every key.
    pub copies: Option<super::Weight>,
    /// Custom names for the first nodes, from a scenario or recording. They override the names from the groups.
    pub names: Vec<String>,
    /// The scenario's words for clients, values and roles in each language.
    #[doc(hidden)]
    pub aliases: Vec<(Lang, Vec<super::Alias>)>,
    /// Each Byzantine node, paired with its twin (a second instance with the same identity).
    twins: Vec<(NodeId, NodeId)>,
}

/// Nodes that have the same function and are drawn together.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct NodeGroup {
    /// The nodes in the group.
    pub nodes: NodeSet,
    /// The way in which each member is drawn.
    pub body: NodeShape,
    /// The arrangement of the members.
    pub places: GroupArrangement,
    /// The template for the group's heading in the diagram. `{key}` expands to `x` for the first group, `y` for the
    /// second, and so on.
    pub title: Option<Text>,
    /// The template for each member's display name. `{n}` and `{letter}` expand to its position in the group, and
    /// `{KEY}` to `X` for the first group, `Y` for the second, and so on.
    pub name: Option<Text>,
    /// The frame around the group.
    pub frame: GroupFrame,
    /// The stages of progress that the diagram shows for each member, in order. Each stage lists the IDs of the
    /// roles that belong to it.
    pub steps: &'static [&'static [&'static str]],
}

/// The way in which a node is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum NodeShape {
    /// A circle, with the values from the node's card below it.
    Server,
    /// A card with one row for each part of the node's state.
    Card,
    /// A client's card. It represents the scenario's clients, which are then not drawn separately.
    Client,
    /// The card of a storage device.
    Storage,
}

/// The arrangement of a group's members.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum GroupArrangement {
    /// A column, or a row on a phone.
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
pub enum GroupFrame {
    /// No frame.
    None,
    /// A box.
    Box,
    /// A box whose members replicate the same state. Only the most up-to-date member's log and card are shown, at
    /// the bottom of the box.
    Replicated,
}

/// The way in which logs are drawn.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub enum LogDisplay {
    /// Aligned by index, each entry with its epoch.
    #[default]
    Epochs,
    /// Aligned by index, each entry with its epoch and its number in that epoch.
    Counters,
    /// Neither logs nor the quorums that store their entries are drawn.
    Hidden,
}

/// The template for a message's label in the diagram.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct MessageLabelTemplate {
    /// The [name](super::MessageSpec::name) of the message. A message uses the first label whose placeholders it
    /// can fill.
    pub message: &'static str,
    /// The label's text, with placeholders for the message's arguments.
    pub text: Text,
    /// Locates the entries in the sender's log that `{log}` expands to. The tuple holds the name of the index
    /// argument, the offset from that index to the first entry, and the name of the count argument.
    pub log: Option<(&'static str, u32, &'static str)>,
}

impl MessageLabelTemplate {
    /// Creates a label for the messages named `message`.
    #[must_use]
    pub const fn new(message: &'static str, text: Text) -> Self {
        Self { message, text, log: None }
    }

    /// Sets the message arguments that locate the log entries shown in the label. See [`Self::log`].
    #[must_use]
    pub const fn with_log(self, index: &'static str, offset: u32, count: &'static str) -> Self {
        Self { log: Some((index, offset, count)), ..self }
    }

    /// Returns the first message argument that the label's template needs but that is missing from `facts`, the
    /// message's declared arguments.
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

impl NodeGroup {
    /// Creates a group without a title or frame. Servers are arranged in a ring, and cards in a line.
    #[must_use]
    pub fn new(nodes: NodeSet, body: NodeShape) -> Self {
        let places = if body == NodeShape::Server { GroupArrangement::Ring } else { GroupArrangement::Line };
        Self { nodes, body, places, title: None, name: None, frame: GroupFrame::None, steps: &[] }
    }

    /// Sets how the group's nodes are arranged, such as in a ring or a line.
    #[must_use]
    pub fn placed(self, places: GroupArrangement) -> Self {
        Self { places, ..self }
    }

    /// Sets the group's heading in the diagram. See [`Self::title`].
    #[must_use]
    pub fn titled(self, title: Text) -> Self {
        Self { title: Some(title), ..self }
    }

    /// Sets the template for the members' display names. See [`Self::name`].
    #[must_use]
    pub fn named(self, name: Text) -> Self {
        Self { name: Some(name), ..self }
    }

    /// Sets the frame that is drawn around the group.
    #[must_use]
    pub fn framed(self, frame: GroupFrame) -> Self {
        Self { frame, ..self }
    }

    /// Sets the stages of progress shown for each member, as lists of role IDs. See [`Self::steps`].
    #[must_use]
    pub fn stepping(self, steps: &'static [&'static [&'static str]]) -> Self {
        Self { steps, ..self }
    }
}

impl Layout {
    /// Creates a layout that draws each node as a card with its state, arranged in a ring.
    #[must_use]
    pub fn cards(nodes: usize) -> Self {
        Self::default()
            .group(NodeGroup::new(NodeSet::full(nodes), NodeShape::Card).placed(GroupArrangement::Ring))
    }

    /// Adds a group, without the nodes of earlier groups. An empty group is left out.
    #[must_use]
    pub fn group(mut self, mut group: NodeGroup) -> Self {
        group.nodes = self.groups.iter().fold(group.nodes, |nodes, earlier| nodes.minus(earlier.nodes));
        self.groups.extend(Some(group).filter(|group| !group.nodes.is_empty()));
        self
    }

    /// Adds templates for the text drawn on messages in the diagram.
    #[must_use]
    pub fn labels(mut self, labels: &[MessageLabelTemplate]) -> Self {
        self.labels.extend_from_slice(labels);
        self
    }

    /// Adds the label for a phase's quorums.
    #[must_use]
    pub fn quorum(mut self, phase: Phase, label: Text) -> Self {
        self.quorums.push((phase, label));
        self
    }

    /// Declares that the protocol waits for all nodes, so that no quorums are drawn.
    #[must_use]
    pub fn unanimous(self) -> Self {
        Self { is_unanimous: true, ..self }
    }

    /// Declares that each node's weight is its initial numeric value instead of its number of votes.
    #[must_use]
    pub fn numbers(self) -> Self {
        Self { has_numbers: true, ..self }
    }

    /// Sets what the cluster waits for while its leader or coordinator is down.
    #[doc(hidden)]
    #[must_use]
    pub fn takeover(self, text: Text) -> Self {
        Self { takeover: Some(text), ..self }
    }

    /// Sets the word that the diagram uses for a server's epoch.
    #[must_use]
    pub fn epoch(self, name: Text) -> Self {
        Self { epoch: Some(name), ..self }
    }

    /// Sets how the nodes' logs are drawn.
    #[must_use]
    pub fn logs(self, logs: LogDisplay) -> Self {
        Self { logs, ..self }
    }

    /// Sets the phase whose quorum chooses the value in a single-decree protocol, so that the diagram can show the
    /// chosen value.
    #[must_use]
    pub fn choosing(self, phase: Phase) -> Self {
        Self { chosen: Some(phase), ..self }
    }

    /// Completes the layout for a cluster of `nodes` nodes, so that each node is in exactly one group.
    #[must_use]
    pub fn completed(mut self, nodes: usize) -> Self {
        let all = NodeSet::full(nodes);
        let groups =
            std::mem::take(&mut self.groups).into_iter().chain([NodeGroup::new(all, NodeShape::Server)]);
        groups.fold(self, |layout, group| layout.group(NodeGroup { nodes: group.nodes.and(all), ..group }))
    }

    /// Adds the second instance (twin) of a Byzantine node to a complete layout. The twin joins the node's group if
    /// that is a ring or a line, and otherwise gets its own group.
    #[must_use]
    pub fn with_twin(mut self, node: NodeId, twin: NodeId) -> Self {
        self.twins.push((node, twin));
        let Some(group) = self.groups.iter_mut().find(|group| group.nodes.contains(node)) else {
            return self;
        };
        if matches!(group.places, GroupArrangement::Ring | GroupArrangement::Line) {
            group.nodes.insert(twin);
            return self;
        }
        let own = NodeGroup::new(NodeSet::only(twin), group.body).stepping(group.steps);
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
        // Drop a node's default name if the same name was explicitly given to a node.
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

    /// Returns an error message for the first role, phase, message or argument that the layout refers to but the
    /// protocol lacks.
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

/// The state that the diagram shows for a node. Always provide the same rows to keep the node's size stable.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct Card {
    /// The rows, from the top.
    pub rows: Vec<NodeCardRow>,
    /// The candidate that this node has voted for in its current epoch.
    #[doc(hidden)]
    pub voted_for: Option<NodeId>,
    /// The nodes whose promotion this node would not allow.
    #[doc(hidden)]
    pub barred_from_promotion: NodeSet,
    /// The number of controllers that must agree on a promotion, if a majority is not enough.
    #[doc(hidden)]
    pub promotion_quorum_size: usize,
    /// Whether this node would refuse to be promoted.
    #[doc(hidden)]
    pub refuses_own_promotion: bool,
    /// The last log index that would survive a power failure, or `None` if the whole log would.
    #[doc(hidden)]
    pub flushed_index: Option<super::Index>,
    /// Each follower's `nextIndex` and `matchIndex`, if this node is a leader.
    #[doc(hidden)]
    pub follower_progress: Vec<(NodeId, super::Index, super::Index)>,
}

/// A labelled row of values on a node's card.
#[derive(Clone, Debug, PartialEq)]
pub struct NodeCardRow {
    /// The row's label.
    pub label: Text,
    /// The row's values. A dash is shown if there are none.
    pub chips: Vec<Chip>,
    /// The filled fraction, from 0 to 1, of a bar below the row. It shows a lease's remaining time or a numeric level.
    pub bar: Option<f64>,
    /// The index of the value badge that marks where a snapshot read cuts off the row's versions. If that badge is
    /// in the refused state, the read had no snapshot.
    pub snapshot_chip_index: Option<usize>,
    /// Whether a live run shows the row only in the node's menu.
    pub is_detail: bool,
}

impl Card {
    /// Adds a row.
    pub fn row(&mut self, label: Text, chips: impl IntoIterator<Item = Chip>) {
        self.rows.push(NodeCardRow {
            label,
            chips: chips.into_iter().collect(),
            bar: None,
            snapshot_chip_index: None,
            is_detail: false,
        });
    }

    /// Marks the last row as one that rarely decides what happens next.
    #[doc(hidden)]
    pub fn mark_as_detail(&mut self) {
        self.rows.last_mut().into_iter().for_each(|row| row.is_detail = true);
    }

    /// Adds a row with a progress bar that is filled to `share`, from 0 to 1.
    pub fn bar(&mut self, label: Text, chip: Option<Chip>, share: f64) {
        self.row(label, chip);
        self.rows.last_mut().into_iter().for_each(|row| row.bar = Some(share));
    }
}

/// A small badge on a node's card that shows one or more terms, ballots, tags, tokens or values.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Chip {
    /// The values that the badge shows, in order.
    pub parts: Vec<Arg>,
    /// A template with `{0}`, `{1}` and so on for the values. If it is `None`, the values are joined by dots.
    pub text: Option<Text>,
    /// The packed epoch that determines the chip's colour, or 0 for no colour.
    pub epoch: u32,
    /// A settled chip is filled, a pending one dashed, and a refused one red.
    pub state: CellState,
}

impl Chip {
    /// Creates a filled, uncoloured chip that shows a value.
    #[must_use]
    pub fn of(value: impl Into<Arg>) -> Self {
        Self { parts: vec![value.into()], text: None, epoch: 0, state: CellState::Settled }
    }

    /// Creates a chip that shows an epoch in that epoch's colour.
    #[must_use]
    pub fn epoch(epoch: impl Packed) -> Self {
        Self::of(epoch).coloured(epoch)
    }

    /// Appends a value to those that the badge shows.
    #[must_use]
    pub fn and(mut self, value: impl Into<Arg>) -> Self {
        self.parts.push(value.into());
        self
    }

    /// Prefixes the chip with a register's key, unless it is the first key, `x`.
    #[must_use]
    pub fn keyed(mut self, key: Option<&Key>) -> Self {
        if let Some(key) = key.filter(|key| key.0 > 0) {
            self.parts.insert(0, (*key).into());
        }
        self
    }

    /// Sets the template that formats the badge's values. See [`Self::text`].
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
    use crate::model::{ArgKind, MessageSpec, MessageTone, RoleSpec};

    const WORD: Text = Text::same("");
    const SPEC: Spec = Spec {
        roles: &[RoleSpec { id: "idle", name: WORD, rank: 0 }],
        messages: &[MessageSpec {
            name: "Ask",
            label: WORD,
            tone: MessageTone::Plain,
            args: &[("round", ArgKind::Number)],
        }],
        ..Spec::named("test", WORD)
    };

    #[test]
    fn what_the_protocol_lacks_is_named() {
        let steps = |steps| {
            Layout::default().group(NodeGroup::new(NodeSet::full(3), NodeShape::Card).stepping(steps))
        };
        let label =
            |name, text| Layout::default().labels(&[MessageLabelTemplate::new(name, Text::same(text))]);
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
        let clients = NodeGroup::new(NodeSet::from_bits(0b10_0110), NodeShape::Client)
            .named(Text::same("Client {letter}"));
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

//! The first line of a recording, which describes the system.

use super::line::JsonLine;
use crate::history::error::{BadHistory, quoted};
use crate::model::picture::{GroupFrame, Layout, NodeGroup, NodeShape};
use crate::model::{NODES_MAX, NodeId, NodeSet, Text};
use crate::scenario::{NAME_MAX, TITLE_MAX, shadows_node_id, words};
use serde_json::Value;
use std::collections::BTreeSet;

pub(in crate::history) const HEADER_FIELDS: [&str; 8] =
    ["recording", "system", "title", "nodes", "epoch", "leaders", "candidates", "boxes"];

/// The description of the recorded system.
pub(super) struct RecordingHeader {
    pub(super) system_name: String,
    pub(super) title: Option<String>,
    pub(super) node_names: Vec<String>,
    /// The system's word for an epoch, if it has epochs.
    pub(super) epoch_name: Option<String>,
    pub(super) leader_roles: Vec<String>,
    pub(super) candidate_roles: Vec<String>,
    /// The nodes' grouping and names in the diagram.
    pub(super) layout: Layout,
}

impl RecordingHeader {
    pub(super) fn read(line: &JsonLine<'_>) -> Result<Self, BadHistory> {
        line.read_field("recording", || words!("version 1"), |version| (*version == 1).then_some(()))?;
        if let Some(other) = line.fields.keys().find(|field| !HEADER_FIELDS.contains(&field.as_str())) {
            let (known, found) = (HEADER_FIELDS.join(", "), quoted(other));
            let why = words!("expected only the fields {known}, found {found}", known, found);
            return Err(BadHistory::at_line(line.number, why));
        }
        let node_names = line.read_names("nodes")?;
        if !(1..=NODES_MAX).contains(&node_names.len())
            || BTreeSet::from_iter(&node_names).len() < node_names.len()
        {
            return Err(
                line.field_error("nodes", words!("a list of 1 to {NODES_MAX} distinct names", NODES_MAX))
            );
        }
        let layout = parse_layout(line, &node_names)?;
        Ok(Self {
            layout,
            system_name: line.read_name("system")?,
            title: line.read_optional("title", parse_title)?,
            node_names,
            epoch_name: line.read_optional("epoch", JsonLine::read_name)?,
            leader_roles: line.read_optional("leaders", JsonLine::read_names)?.unwrap_or_default(),
            candidate_roles: line.read_optional("candidates", JsonLine::read_names)?.unwrap_or_default(),
        })
    }

    fn find_node(&self, name: &Value) -> Option<NodeId> {
        self.node_names.iter().position(|known| name == known).map(NodeId::at)
    }

    /// Parses a field that names a node.
    pub(super) fn parse_node(&self, line: &JsonLine<'_>, field: &str) -> Result<NodeId, BadHistory> {
        line.read_field(
            field,
            || words!("one of the `nodes` declared on the first line"),
            |name| self.find_node(name),
        )
    }

    /// Parses the sides of a partition from the `groups` field.
    pub(super) fn parse_partition(&self, line: &JsonLine<'_>) -> Result<Vec<NodeSet>, BadHistory> {
        let mut named = NodeSet::EMPTY;
        let group = |names: &Value| {
            let names = names.as_array().filter(|names| !names.is_empty())?;
            names.iter().map(|name| self.find_node(name).filter(|node| named.insert(*node))).collect()
        };
        let what = || words!("lists of the `nodes` declared on the first line, with no node repeated");
        line.read_field("groups", what, |all| {
            all.as_array().filter(|all| !all.is_empty())?.iter().map(group).collect()
        })
    }
}

/// Builds the layout from the node names and the `boxes` field, such as `{"Frankfurt": ["n1", "n2"]}`.
fn parse_layout(line: &JsonLine<'_>, nodes: &[String]) -> Result<Layout, BadHistory> {
    let mut boxed = NodeSet::EMPTY;
    let mut group = |(title, names): (&String, &Value)| {
        let node = |name: &Value| nodes.iter().position(|known| name == known).map(NodeId::at);
        let members = names.as_array()?.iter().map(|name| node(name).filter(|node| boxed.insert(*node)));
        let group =
            NodeGroup::new(members.collect::<Option<_>>()?, NodeShape::Server).framed(GroupFrame::Box);
        let is_plain =
            title.chars().count() <= NAME_MAX && !title.contains(|c: char| c.is_control() || c == '{');
        is_plain.then(|| group.titled(Text::same(title.clone().leak())))
    };
    let boxes = match line.fields.contains_key("boxes") {
        false => Vec::new(),
        true => {
            let what =
                || words!("an object that maps short titles to lists of `nodes`, with no node repeated");
            line.read_field("boxes", what, |all| all.as_object()?.iter().map(&mut group).collect())?
        }
    };
    let mut layout = boxes.into_iter().fold(Layout::default(), Layout::group);
    // Names that look like the ids of other nodes would make sentences ambiguous.
    let is_clear = NodeId::all(nodes.len()).zip(nodes).all(|(node, name)| !shadows_node_id(name, node));
    let is_like_id =
        |name: &str| name.as_bytes().windows(2).any(|two| two[0] == b'S' && two[1].is_ascii_digit());
    let shown =
        |name: &String| if !is_clear && is_like_id(name) { name.to_ascii_lowercase() } else { name.clone() };
    let names: Vec<String> = nodes.iter().map(shown).collect();
    if names.iter().enumerate().all(|(place, name)| !names[..place].contains(name)) {
        layout.names = names;
    }
    Ok(layout)
}

fn parse_title(line: &JsonLine<'_>, field: &str) -> Result<String, BadHistory> {
    let what = || words!("a line of at most {TITLE_MAX} characters", TITLE_MAX);
    let fits = |title: &&str| title.chars().count() <= TITLE_MAX && !title.contains(char::is_control);
    line.read_field(field, what, |title| title.as_str().filter(fits).map(str::to_owned))
}

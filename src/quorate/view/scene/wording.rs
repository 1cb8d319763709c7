//! Formats the values, ballots and message labels in a scene, using the scenario's node names.

use super::super::{hue, names};
use crate::model::picture::{Chip, GroupFrame, Layout};
use crate::model::{
    Arg, ArgKind, Ballot, CellState, Command, Fact, Index, Lang, Names, NodeId, NodeSet, Op, Outcome, Spec,
    Term, Text, TreeOp, Value, fill_template, join_with_and, said, write_arg,
};
use crate::rounds::message_arg;
use crate::sim::{RecordDetail, RecordFilter, RecordKind, SimulatedRun};
use std::collections::BTreeMap;

/// The maximum number of role changes to scan when checking that every ballot has a unique round.
const SCANNED_ROLE_CHANGES_MAX: usize = 1_000;
/// The maximum number of earlier log entries to scan when checking whether a transaction was aborted.
const SCANNED_ENTRIES_MAX: usize = 64;
/// The symbol for a missing value or a no-op.
pub(crate) const EMPTY_SYMBOL: &str = "∅";
/// The separator between the expected and new values of a compare-and-set entry.
pub(crate) const CAS_ARROW: char = '→';

/// The fill style of a chip, which is a small coloured label for a value or message in the diagram.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ChipFill {
    /// A final value, or a request.
    Solid,
    /// A value that is final, although its node does not know that yet.
    Pale,
    /// Only an outline. It is used for a reply, or for a value that belongs to no term or ballot.
    Hollow,
    /// A value that is not final yet.
    Dashed,
    /// A value that was rejected or aborted, or has expired.
    Refused,
}

/// A chip (a small coloured label), formatted for display.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct FormattedChip {
    pub text: String,
    pub hue: u8,
    pub fill: ChipFill,
    /// The space-separated [keys](SceneFormatter::highlight_key) of the nodes, values and epochs in the chip. They
    /// let the page highlight the chip when a caption refers to one of them.
    pub highlight_keys: String,
}

impl FormattedChip {
    pub(crate) const fn new(text: String, hue: u8, fill: ChipFill) -> Self {
        Self { text, hue, fill, highlight_keys: String::new() }
    }
}

/// The context needed to format a run's state as localised text.
pub(crate) struct SceneFormatter<'a> {
    pub run: &'a dyn SimulatedRun,
    pub spec: &'static Spec,
    pub layout: &'a Layout,
    pub lang: Lang,
    pub names: Names,
    /// Whether no two ballots of the run have the same round, so that the round alone names a ballot.
    are_rounds_unique: bool,
}

impl<'a> SceneFormatter<'a> {
    pub(crate) fn new(run: &'a dyn SimulatedRun, layout: &'a Layout, lang: Lang) -> Self {
        let spec = run.spec();
        let (mut rounds, mut read) = (BTreeMap::new(), 0);
        let mut may_be_ambiguous = |_, record: &crate::sim::Record| {
            read += 1;
            let RecordDetail::Role { epoch, .. } = record.detail() else { return false };
            read > SCANNED_ROLE_CHANGES_MAX
                || *rounds.entry(Ballot::from_bits(epoch).round()).or_insert(epoch) != epoch
        };
        // If a protocol's epochs are not ballots, any ballots are transaction IDs.
        let are_rounds_unique = spec.epoch.kind != ArgKind::Ballot
            || run
                .trace()
                .first(0..usize::MAX, &RecordFilter::of(&[RecordKind::Role]), &mut may_be_ambiguous)
                .is_none();
        Self { run, spec, layout, lang, names: layout.names(lang), are_rounds_unique }
    }

    /// Formats a value for the diagram.
    pub(crate) fn format_arg(&self, arg: Arg) -> String {
        let mut out = String::new();
        if let Arg::Packed(ArgKind::Ballot, bits) = arg
            && self.are_rounds_unique
        {
            return Ballot::from_bits(bits).round().to_string();
        }
        if arg == Arg::Packed(ArgKind::Value, u32::MAX) {
            return EMPTY_SYMBOL.to_owned();
        }
        if let Arg::Packed(ArgKind::Value, value) = arg {
            return self.names.value_name(Value(value));
        }
        write_arg(&mut out, arg, self.lang);
        if matches!(arg, Arg::Packed(ArgKind::Milli, _)) {
            out.truncate(out.trim_end_matches('0').trim_end_matches('.').len());
        }
        self.names.apply(&out)
    }

    /// Lists nodes by name, or counts them if there are many.
    pub(crate) fn format_nodes(&self, nodes: NodeSet) -> String {
        match nodes.len() {
            0..=names::LISTED_MAX => {
                join_with_and(&Vec::from_iter(nodes.iter().map(|node| self.names.of(node))), self.lang)
            }
            count => said!(self.lang, "{count} nodes", count),
        }
    }

    /// The number of an epoch: `2`.
    pub(crate) fn epoch_number(&self, epoch: u32) -> String {
        self.format_arg(Arg::Packed(self.spec.epoch.kind, epoch))
    }

    /// Formats an epoch, such as `term 2`. Returns `None` before the first epoch or if the protocol's epochs have
    /// no name.
    pub(crate) fn epoch_label(&self, epoch: u32) -> Option<String> {
        self.any_epoch_label(epoch).filter(|_| epoch != 0)
    }

    /// Like `epoch_label`, but also formats the initial epoch.
    pub(crate) fn any_epoch_label(&self, epoch: u32) -> Option<String> {
        let name = self.layout.epoch.unwrap_or(self.spec.epoch.name);
        (!name.en.is_empty())
            .then(|| format!("{} {}", self.names.apply(name.get(self.lang)), self.epoch_number(epoch)))
    }

    pub(crate) const fn epoch_hue(&self, epoch: u32) -> u8 {
        hue(self.spec.epoch.kind, epoch)
    }

    /// Returns the key that links a node, value or epoch in a caption to its occurrences in the diagram, such as
    /// `S1`, `a` or `2`.
    pub(crate) fn highlight_key(arg: Arg) -> Option<String> {
        let Arg::Packed(kind, word) = arg else { return None };
        match kind {
            _ if word == u32::MAX => None,
            ArgKind::Node => Some(NodeId(word as u8).to_string()),
            ArgKind::Value => Some(Value(word).to_string()),
            ArgKind::Ballot => Some(Ballot::from_bits(word).round().to_string()),
            ArgKind::Number => Some(word.to_string()),
            ArgKind::Key | ArgKind::Flag | ArgKind::Milli => None,
        }
    }

    /// Replaces each `{name}` placeholder in `text` with `value(name)`.
    pub(crate) fn fill_template(&self, text: Text, value: &dyn Fn(&str) -> String) -> String {
        let mut out = String::new();
        fill_template(&mut out, text.get(self.lang), self.lang, &|out, name| out.push_str(&value(name)));
        out
    }

    pub(crate) fn format_chip(&self, chip: &Chip) -> FormattedChip {
        let parts: Vec<String> = chip.parts.iter().map(|part| self.format_arg(*part)).collect();
        let part = |name: &str| name.parse().ok().and_then(|place: usize| parts.get(place).cloned());
        let text = chip.text.map_or_else(
            || parts.join(" · "),
            |text| self.fill_template(text, &|n| part(n).unwrap_or_default()),
        );
        let fill = match chip.state {
            CellState::Settled if chip.epoch == 0 => ChipFill::Hollow,
            CellState::Settled => ChipFill::Solid,
            CellState::Pending => ChipFill::Dashed,
            CellState::Refused => ChipFill::Refused,
        };
        let ties: Vec<String> = chip.parts.iter().copied().filter_map(Self::highlight_key).collect();
        FormattedChip { text, hue: self.epoch_hue(chip.epoch), fill, highlight_keys: ties.join(" ") }
    }

    /// The label of a message from a node.
    pub(crate) fn message_label(&self, from: NodeId, fact: &Fact) -> String {
        let Some(word) = self.spec.messages.get(usize::from(fact.code)) else { return "?".to_owned() };
        let arg = |name: &str| message_arg(self.spec, *fact, name);
        let labels = self.layout.labels.iter();
        let Some(label) =
            labels.into_iter().find(|label| label.message == word.name && label.lacks(word.args).is_none())
        else {
            let mut values = word.args.iter().zip(fact.args).filter(|((_, kind), _)| *kind == ArgKind::Value);
            let value = values.next().filter(|(_, value)| *value != u32::MAX);
            let value = value.map(|(_, value)| format!(" {}", self.names.value_name(Value(value))));
            return format!("{}{}", self.names.apply(word.label.get(self.lang)), value.unwrap_or_default());
        };
        self.fill_template(label.text, &|name| match label.log.filter(|_| name == "log") {
            Some((index, offset, count)) => {
                let [index, count] = [index, count].map(|name| arg(name).map_or(0, |(_, word)| word));
                self.sent_entries_label(from, fact.args[0], index + offset, count)
            }
            None => {
                arg(name).map(|(kind, word)| self.format_arg(Arg::Packed(kind, word))).unwrap_or_default()
            }
        })
    }

    /// Formats the entry that a node had at `index` during `epoch`, if this can still be determined from its log.
    pub(crate) fn past_entry_label(&self, node: NodeId, epoch: u32, index: u32) -> Option<String> {
        let inspection = self.run.inspect(node);
        let entry = inspection
            .held(Index(index))
            .filter(|entry| inspection.epoch == epoch || entry.term == Term(epoch))?;
        Some(self.entry_label(node, Index(index), entry.command))
    }

    /// Formats the entries that a node sent in an epoch. Uses their values if its log still has them, and their
    /// indices otherwise.
    fn sent_entries_label(&self, from: NodeId, epoch: u32, first: u32, count: u32) -> String {
        let entry =
            |index: u32| self.past_entry_label(from, epoch, index).unwrap_or_else(|| format!("#{index}"));
        match count {
            0 | 1 => entry(first),
            2 => format!("{}, {}", entry(first), entry(first + 1)),
            _ => format!("{} … {}", entry(first), entry(first + count - 1)),
        }
    }

    /// Labels a log entry of a two-shard transaction. In the coordinating shard, the entry commits the transaction
    /// unless an abort came first. In the other shard, it prepares the transaction.
    fn transaction_label(&self, node: NodeId, index: Index, command: &Command) -> Option<String> {
        let shards = || self.layout.groups.iter().filter(|group| group.frame == GroupFrame::Replicated);
        let Op::Pair { a, b, .. } = command.op else { return None };
        let [coordinator, other] = [a, b].map(|key| usize::from(key.0).checked_rem(shards().count()));
        let tx = command.request.transaction().filter(|_| coordinator != other)?;
        if !shards().nth(coordinator?)?.nodes.contains(node) {
            return Some(said!(self.lang, "prepare T{tx}", tx));
        }
        let inspection = self.run.inspect(node);
        let mut earlier =
            (1..index.0).rev().map_while(|index| inspection.held(Index(index))).take(SCANNED_ENTRIES_MAX);
        let is_aborted =
            earlier.any(|entry| matches!(entry.command.op, Op::End { tx: ended, .. } if ended.round() == tx));
        (!is_aborted).then(|| said!(self.lang, "commit T{tx}", tx))
    }

    /// Returns a short label for an entry in a node's log.
    pub(crate) fn entry_label(&self, node: NodeId, index: Index, command: Command) -> String {
        let (lang, op) = (self.lang, command.op);
        if let Some(record) = self.transaction_label(node, index, &command) {
            record
        } else if let Op::Cas { expect, value, .. } = op {
            format!("{}{CAS_ARROW}{}", self.names.value_name(expect), self.names.value_name(value))
        } else if let Some(value) = op.value() {
            self.names.value_name(value)
        } else if let Op::End { tx, commit, .. } = op {
            let tx = tx.round();
            if commit { said!(lang, "commit T{tx}", tx) } else { said!(lang, "abort T{tx}", tx) }
        } else if let Op::Clock { at } = op
            && self.layout.groups.iter().any(|group| group.frame == GroupFrame::Replicated)
        {
            said!(lang, "time {at}", at)
        } else if let Op::Read { .. } | Op::ReadAt { .. } = op {
            said!(lang, "read")
        } else if let Op::Reweigh { .. } = op {
            self.weight_change_label()
        } else if let Op::Acquire { .. } = op {
            said!(lang, "acquire")
        } else if let Op::Prolong { .. } = op {
            said!(lang, "renew")
        } else if let Op::Release { .. } = op {
            said!(lang, "release")
        } else if let Op::Tree(TreeOp::Move(..)) = op {
            "mv".to_owned()
        } else if let Op::Tree(TreeOp::Make(path) | TreeOp::MakeDir(path)) = op {
            path.to_string()
        } else {
            op.to_string().split(' ').next().unwrap_or_default().to_owned()
        }
    }

    /// The text of a log entry that changes the weights.
    pub(crate) fn weight_change_label(&self) -> String {
        said!(self.lang, "weights")
    }

    /// Formats a client's value, using the original text from a recording or the name from the scenario.
    pub(crate) fn format_value(&self, value: Value) -> String {
        self.run
            .literals()
            .values
            .get(value.0 as usize)
            .map_or_else(|| self.names.value_name(value), String::clone)
    }

    /// A client's request: `write a`.
    pub(crate) fn request_label(&self, op: Op) -> String {
        let (lang, literals) = (self.lang, self.run.literals());
        if let Op::Write { value, .. } = op {
            said!(lang, "write {value}", value = self.format_value(value))
        } else if let Op::Read { key } = op {
            said!(lang, "read {key}", key = literals.format_key(key))
        } else if let Op::Cas { expect, value, .. } = op {
            format!("CAS {} → {}", self.format_value(expect), self.format_value(value))
        } else if let Op::Pair { a, b, value } = op {
            format!("{a}, {b} = {}", self.format_value(value))
        } else if let Op::Reweigh { .. } = op {
            said!(lang, "change the weights")
        } else if let Op::Acquire { key } = op {
            said!(lang, "lock {key}", key = literals.format_key(key))
        } else {
            self.names.apply(&op.to_string())
        }
    }

    /// Formats a reply to a client, such as `done`.
    pub(crate) fn reply_label(&self, outcome: Outcome) -> String {
        if let Outcome::Value(Some(value)) = outcome {
            return self.format_value(value);
        }
        self.names.apply(&super::super::reply_label(outcome, self.lang))
    }

    /// Returns a client's display name, given the total number of `clients`.
    pub(crate) fn client_name(&self, client: u16, clients: usize) -> String {
        if let Some(name) = self.names.client_name(crate::model::ClientId(client)) {
            return name.to_owned();
        }
        if clients > 1 { said!(self.lang, "client {n}", n = client + 1) } else { said!(self.lang, "client") }
    }

    /// Returns a phase's name for use in the middle of a sentence.
    pub(crate) fn phase_name(&self, phase: usize) -> String {
        names::phase(self.spec, phase, self.lang)
    }
}

//! Spellings in a scenario file that can be read in two ways, such as three `names` without `nodes`.
//!
//! Stored files keep their meaning, so the reader takes one reading and records what the file left open. The writer
//! always spells that reading out.

use super::format::document::{self, DEFAULT_NODE_COUNT, to_json};
use super::format::reader::as_number;
use super::format::vocabulary::LISTED_MAX;
use super::{LocalizedText, Scenario, words};
use crate::model::{Lang, NodeId, NodeSet, SettingValue, Settings, Span, join_with_and};
use crate::sim::{PlannedReconfiguration, ReconfigurationMethod};
use serde_json::Value;
use std::fmt;

/// What a scenario file left open. A scenario that was not read from a file has no omissions.
#[derive(Clone, Copy, Default)]
pub(super) struct Omissions {
    /// Whether the file lists only some of the nodes, and does not say how many there are.
    has_no_size: bool,
    /// The named nodes that `words.ids` does not list.
    unlisted_ids: NodeSet,
    /// The omissions of the first run, and of the run beside it.
    runs: [RunOmissions; 2],
}

/// What a scenario file left open about one of its runs.
#[derive(Clone, Copy, Default)]
struct RunOmissions {
    /// A bit for each of the protocol's `settings_in_seconds` that is a number without a unit.
    units: u32,
    /// A bit for each change of weights without `by`.
    methods: u32,
    /// Whether every change was by hand under the last protocol that offered a choice.
    has_chosen_hand: bool,
}

impl Omissions {
    /// Finds the omissions in the `document` from which `run` was read.
    pub(super) fn find(document: &Value, run: &Scenario) -> Self {
        let items = |list| Value::as_array(list).into_iter().flatten();
        let of_run = |fields, entry: &crate::catalogue::Entry| {
            let (settings, changes) = (Value::get(fields, "settings"), Value::get(fields, "changes"));
            let is_bare = |id: &&str| settings.and_then(|all| as_number(all.get(*id)?)).is_some();
            RunOmissions {
                units: bit_mask(entry.settings_in_seconds.iter().map(is_bare)),
                methods: bit_mask(
                    changes
                        .into_iter()
                        .flat_map(items)
                        .filter(|change| !change["weights"].is_null())
                        .map(|change| change["by"].is_null()),
                ),
                has_chosen_hand: false,
            }
        };
        let second = run.beside.as_ref().map(|beside| of_run(&document["beside"], beside.entry));
        let listed: NodeSet =
            items(&document["words"]["ids"]).filter_map(|id| NodeId::parse(id.as_str()?)).collect();
        let named = run.nodes().zip(&run.names).filter(|(_, name)| !name.is_empty());
        Self {
            has_no_size: document["nodes"].is_null()
                && document["weights"].is_null()
                && run.lists_some_nodes(),
            unlisted_ids: named.map(|(node, _)| node).filter(|node| !listed.contains(*node)).collect(),
            runs: [of_run(document, run.entry), second.unwrap_or_default()],
        }
    }

    /// Returns what is still open after the first run's protocol is replaced.
    pub(super) fn without_first_run(self) -> Self {
        Self { runs: [RunOmissions::default(), self.runs[1]], ..self }
    }

    /// Returns a copy in which the two compared runs are swapped.
    pub(super) const fn swapped(self) -> Self {
        Self { runs: [self.runs[1], self.runs[0]], ..self }
    }
}

/// A file and its saved copy are the same scenario, so they print alike.
impl fmt::Debug for Omissions {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Omissions").finish_non_exhaustive()
    }
}

fn bit_mask(flags: impl Iterator<Item = bool>) -> u32 {
    flags.zip(0..u32::BITS).map(|(flag, bit)| u32::from(flag) << bit).sum()
}

/// A part of a scenario file that may not mean what its author intended.
#[derive(Clone, Debug)]
pub struct Ambiguity {
    /// Says how the file is read, and how to spell out each reading.
    pub cause: LocalizedText,
    /// Says briefly how the scenario is read, for someone who does not see the file.
    pub notice: LocalizedText,
    /// The present reading, and then the other one if it is valid. Each has the label of its button.
    pub readings: Vec<(LocalizedText, Scenario)>,
}

/// A node ID in the author's text that is displayed as the node's name.
pub(super) struct ReplacedId {
    pub node: NodeId,
    /// The first field that contains the ID.
    field: String,
}

impl Scenario {
    /// Returns the parts of the scenario's file that can be read in two ways.
    #[must_use]
    pub fn ambiguities(&self) -> Vec<Ambiguity> {
        let of_run = |run: &Self, prefix| [run.ambiguous_units(prefix), run.unsupported_change(prefix)];
        let mut all = Vec::from_iter(self.ambiguous_size());
        all.extend(of_run(self, "").into_iter().flatten());
        for second in self.swapped().iter().flat_map(|second| of_run(second, "beside.")).flatten() {
            let readings =
                second.readings.into_iter().filter_map(|(label, run)| Some((label, run.swapped()?)));
            all.push(Ambiguity { readings: readings.collect(), ..second });
        }
        let is_unlisted = |id: &ReplacedId| self.as_written.omissions.unlisted_ids.contains(id.node);
        all.extend(self.replaced_ids().into_iter().filter(is_unlisted).map(|id| self.ambiguous_id(id)));
        all
    }

    /// Returns whether `names` or `sites` list fewer nodes than there are, so that only `nodes` or `weights` can show
    /// the size of the cluster.
    pub(super) fn lists_some_nodes(&self) -> bool {
        let (count, placed) = (self.weights.len(), self.nodes_in_sites().len());
        self.cluster.is_none()
            && self.names.len() < count
            && (!self.names.is_empty() || (1..count).contains(&placed))
    }

    fn nodes_in_sites(&self) -> NodeSet {
        self.sites.iter().fold(NodeSet::EMPTY, |all, site| all.or(site.nodes))
    }

    fn ambiguous_size(&self) -> Option<Ambiguity> {
        if !self.as_written.omissions.has_no_size || !self.lists_some_nodes() {
            return None;
        }
        let (field, listed) = match self.names.len() {
            0 => ("sites", self.nodes_in_sites()),
            named => ("names", NodeSet::full(named)),
        };
        let rest: Vec<_> =
            self.nodes().filter(|node| !listed.contains(*node)).map(|node| node.to_string()).collect();
        let (count, rest) = (listed.len(), LocalizedText::each(|lang| join_with_and(&rest, lang)));
        let mut as_read = self.clone();
        as_read.as_written.omissions.has_no_size = false;
        let smaller = as_read.with_first_nodes(count).map(|smaller| (words!("Remove {rest}", rest), smaller));
        Some(Ambiguity {
            cause: words!(
                "`{field}` lists {count} of the default {DEFAULT_NODE_COUNT} nodes, so the run also includes \
                 {rest}. Set `nodes` to the size that you mean.",
                field,
                count,
                DEFAULT_NODE_COUNT,
                rest
            ),
            notice: words!(
                "This scenario lists only {count} of its {DEFAULT_NODE_COUNT} nodes.",
                count,
                DEFAULT_NODE_COUNT
            ),
            readings: [(words!("Keep {DEFAULT_NODE_COUNT} nodes", DEFAULT_NODE_COUNT), as_read)]
                .into_iter()
                .chain(smaller)
                .collect(),
        })
    }

    /// Returns the scenario that the file would describe with `"nodes": count`, if its run is valid.
    fn with_first_nodes(&self, count: usize) -> Option<Self> {
        let mut document: Value = serde_json::from_str(&to_json(&self.undescribed())).ok()?;
        document["nodes"] = count.into();
        if let Some(Value::Array(weights)) = document.get_mut("weights") {
            weights.truncate(count);
        }
        let mut smaller = document::read(&document).ok()?.with_site_order(&self.site_names());
        smaller.as_written.omissions = self.as_written.omissions;
        Some(smaller.with_annotations_of(self))
    }

    /// Returns the milliseconds of a setting if, written without a unit, they could be meant as seconds. That is a whole
    /// number of at most four times the default in seconds. Timeouts that are scaled down 100 times exceed that.
    pub(super) fn ms_that_resemble_seconds(&self, id: &str, value: Span) -> Option<u64> {
        self.entry.settings_in_seconds.iter().find(|known| **known == id)?;
        let default_seconds = Settings::defaults(self.spec().settings).span(id).0 / 1_000_000;
        Some(value.0 / 1_000)
            .filter(|ms| value.0.is_multiple_of(1_000) && (1..=4 * default_seconds).contains(ms))
    }

    /// Finds the settings that lack a unit. They are read together, because an author does not mix the two units.
    fn ambiguous_units(&self, prefix: &str) -> Option<Ambiguity> {
        let mut as_read = self.clone();
        as_read.as_written.omissions.runs[0].units = 0;
        let (mut in_seconds, mut found) = (as_read.clone(), Vec::new());
        for (bit, id) in self.entry.settings_in_seconds.iter().enumerate() {
            if self.as_written.omissions.runs[0].units >> bit & 1 == 1
                && let Some(number) = self.ms_that_resemble_seconds(id, self.settings.span(id))
            {
                in_seconds.settings.set(id, SettingValue::Span(Span::ms(number * 1_000)));
                found.push((id, number));
            }
        }
        let number = found.first()?.1;
        let list = |open: &str, close: &str| {
            let ids = Vec::from_iter(found.iter().map(|(id, _)| format!("{open}{id}{close}")));
            LocalizedText::each(|lang| join_with_and(&ids, lang))
        };
        Some(Ambiguity {
            cause: words!(
                "Quorate reads {fields} in milliseconds, but the real system counts in seconds. Add a unit, as in \
                 \"{number}s\" or \"{number}ms\".",
                fields = list(&format!("`{prefix}settings."), "`"),
                number
            ),
            notice: words!("The real system counts {settings} in seconds.", settings = list("“", "”")),
            readings: vec![(words!("Keep milliseconds"), as_read), (words!("Use seconds"), in_seconds)],
        })
    }

    fn unsupported_change(&self, prefix: &str) -> Option<Ambiguity> {
        let is_unsupported = |change: &PlannedReconfiguration| change.by != self.supported_method(change.by);
        let index = self.changes.iter().position(is_unsupported)?;
        let index = self.locate_change(index, self.changes[index].at);
        let (mut as_read, mut by_hand) = (self.clone(), self.clone());
        as_read.changes.retain(|change| !is_unsupported(change));
        by_hand.changes.iter_mut().for_each(|change| change.by = ReconfigurationMethod::Hand);
        Some(Ambiguity {
            cause: words!(
                "`{prefix}changes[{index}]` has no effect, because this protocol cannot change weights through \
                 its log. To switch all nodes at once, set its `by` to \"hand\".",
                prefix,
                index
            ),
            notice: words!("This protocol ignores a change of weights through its log."),
            readings: vec![
                (words!("Remove the change"), as_read),
                (words!("Switch all nodes at once"), by_hand),
            ],
        })
    }

    /// Returns whether the change at this index has its method only because the file omits `by`.
    pub(super) fn has_default_method(&self, index: usize) -> bool {
        self.changes.get(index).is_some_and(|change| change.by == self.reconfiguration_method())
            && self.as_written.omissions.runs[0].methods.unbounded_shr(index as u32) & 1 == 1
    }

    /// Completes a switch from the protocol of `before`. A change that was by hand for lack of a choice goes through
    /// the log again if it can, because that is the safe method.
    pub(crate) fn restore_change_methods(&mut self, before: &Self) {
        let (method, had_choice) = (self.reconfiguration_method(), before.entry.reconfigures);
        let has_chosen_hand = if had_choice {
            before.changes.iter().all(|change| change.by == ReconfigurationMethod::Hand)
                && !before.changes.is_empty()
        } else {
            before.as_written.omissions.runs[0].has_chosen_hand
        };
        self.as_written.omissions.runs[0].has_chosen_hand = has_chosen_hand;
        if !had_choice && !has_chosen_hand {
            self.changes.iter_mut().for_each(|change| change.by = method);
        }
    }

    /// Returns the `by` to write for the change at this index. A handout that omits it keeps doing so, and its
    /// [key](document::to_key_json) has `"log"`, the default when students' work was first stored.
    pub(super) fn written_method(&self, index: usize) -> Option<ReconfigurationMethod> {
        let by = self.changes.get(index)?.by;
        let is_omitted = self.handout.is_some() && self.has_default_method(index);
        if is_omitted { self.as_written.is_key.then_some(ReconfigurationMethod::Log) } else { Some(by) }
    }

    /// Finds the node IDs in the author's text that are displayed as custom names. Gallery texts and the generated names
    /// of a handout are exempt, because IDs are intentional there.
    pub(super) fn replaced_ids(&self) -> Vec<ReplacedId> {
        let is_built_in = |text: &str| {
            let literal = Value::from(text).to_string();
            self.entry.scenarios.iter().any(|(_, document)| document.contains(&literal))
        };
        let mut done = self.handout.as_ref().map_or(NodeSet::EMPTY, |handout| handout.renames);
        let (fields, mut found) = (self.authored_texts(), Vec::new());
        for &lang in Lang::ALL.iter().filter(|_| !self.names.is_empty()) {
            let names = self.names(lang);
            for (field, texts) in &fields {
                for text in texts.iter().map(|text| text.own(lang)) {
                    let mut end = 0;
                    while let Some((range, name)) = names.next_replacement(text, end, true) {
                        end = range.end;
                        if let Some(node) = NodeId::parse(&text[range]).filter(|node| !done.contains(*node))
                            && self.names.get(node.index()) == Some(&name)
                            && !(is_built_in(text) && is_built_in(texts[0].get(lang)))
                        {
                            done.insert(node);
                            found.push(ReplacedId { node, field: field.clone() });
                        }
                    }
                }
            }
        }
        found
    }

    fn ambiguous_id(&self, ReplacedId { node, field }: ReplacedId) -> Ambiguity {
        let (id, name, mut kept) = (node.to_string(), self.names[node.index()].as_str(), self.clone());
        kept.vocabulary.terminology.keep.push(id.clone());
        let kept =
            (kept.vocabulary.terminology.keep.len() <= LISTED_MAX).then(|| (words!("Keep “{id}”", id), kept));
        let mut as_read = self.clone();
        as_read.as_written.omissions.unlisted_ids.remove(node);
        Ambiguity {
            cause: words!(
                "“{id}” in `{field}` is read as the node “{name}”. If you mean that node, write “{name}” or add \
                 “{id}” to `words.ids`. Otherwise, add “{id}” to `words.keep`.",
                id,
                field,
                name
            ),
            notice: words!("“{id}” in the text is read as the node “{name}”.", id, name),
            readings: [(words!("Use “{name}”", name), as_read)].into_iter().chain(kept).collect(),
        }
    }
}

//! Display names for the nodes of the current run. Generated text uses `S1`, `S2` and so on, which are replaced
//! with these names when it is rendered.

use super::Host;
use crate::words;
use crate::words::fault_variant_label;
use quorate::figure::parameter_name;
use quorate::model::picture::Layout;
use quorate::model::{Lang, Names, NodeId, NodeSet, Setting, SettingKind, SettingValue};
use quorate::scenario::{Parameter, Scenario};
use quorate::sim::FaultKind;
use std::rc::Rc;

/// The maximum number of nodes in a list before it is truncated.
const LISTED_NODES_MAX: usize = 12;

/// The display names, and the layout and language that they were computed from.
#[derive(Default)]
pub(super) struct NameCache {
    cache_key: Option<(Rc<Layout>, Lang)>,
    names: Names,
}

impl Host {
    /// Updates the display names if the layout or the language has changed.
    pub(super) fn update_names(&self, layout: &Rc<Layout>) {
        let (lang, mut naming) = (self.lang(), self.inner.name_cache.borrow_mut());
        if !naming.cache_key.as_ref().is_some_and(|source| Rc::ptr_eq(&source.0, layout) && source.1 == lang)
        {
            *naming = NameCache { cache_key: Some((Rc::clone(layout), lang)), names: layout.names(lang) };
        }
    }

    /// Returns a node's display name.
    pub(crate) fn node_name(&self, node: NodeId) -> String {
        self.inner.name_cache.borrow().names.of(node)
    }

    /// Returns whether the weights represent the nodes' initial values rather than their votes.
    pub(crate) fn weights_are_initial_values(&self) -> bool {
        self.inner.name_cache.borrow().cache_key.as_ref().is_some_and(|(layout, _)| layout.has_numbers)
    }

    /// Returns the labels of a node's weight control and of its decrement and increment buttons.
    pub(crate) fn weight_control_labels(&self, node: NodeId, lang: Lang) -> [String; 3] {
        let texts = match self.weights_are_initial_values() {
            true => [words::NUMBER_OF, words::NUMBER_LESS, words::NUMBER_MORE],
            false => [words::VOTES_OF, words::VOTES_FEWER, words::VOTES_MORE],
        };
        texts.map(|text| words::localize(text, lang, &[("node", &self.node_name(node))]))
    }

    /// Returns a parameter's name, phrased so that a value can follow it.
    pub(crate) fn parameter_label(&self, parameter: Parameter, scenario: &Scenario, lang: Lang) -> String {
        let cache = self.inner.name_cache.borrow();
        let Some((layout, _)) = &cache.cache_key else { return String::new() };
        let name = cache.names.apply(&parameter_name(parameter, scenario, layout, lang));
        if parameter.fault().is_some() { name } else { name + " =" }
    }

    /// Returns whether settings are shown by ID rather than by name. This is so for models of real systems, whose
    /// users know the IDs.
    fn shows_setting_ids(&self) -> bool {
        self.inner
            .name_cache
            .borrow()
            .cache_key
            .as_ref()
            .is_some_and(|(layout, _)| layout.has_external_promotion)
    }

    /// Returns a setting's display name.
    pub(crate) fn setting_name(&self, setting: &Setting, lang: Lang) -> &'static str {
        if self.shows_setting_ids() { setting.id } else { setting.name.get(lang) }
    }

    pub(crate) fn format_setting_value(&self, setting: &Setting, value: SettingValue, lang: Lang) -> String {
        match value {
            SettingValue::Span(span) => words::format_span(span.0),
            SettingValue::Range(range) => words::format_span_range(range.least.0, range.most.0),
            SettingValue::Switch(is_on) => {
                if is_on { words::SWITCH_ON } else { words::SWITCH_OFF }.get(lang).to_owned()
            }
            SettingValue::Number(number) => number.to_string(),
            SettingValue::Links(links) => links.count_ones().to_string(),
            SettingValue::Choice(index) => {
                let options =
                    if let SettingKind::Choice { options, .. } = setting.kind { options } else { &[] };
                let option = options.get(usize::from(index));
                option
                    .map_or(
                        "",
                        |option| if self.shows_setting_ids() { option.id } else { option.name.get(lang) },
                    )
                    .to_owned()
            }
        }
    }

    /// Returns the display name of a value that clients read or write.
    pub(crate) fn value_name(&self, value: quorate::model::Value) -> String {
        self.inner.name_cache.borrow().names.value_name(value)
    }

    /// Applies the display names to text written by a scenario's author. Applying them twice has no further effect.
    pub(crate) fn format_author_text(&self, text: &str) -> String {
        self.inner.name_cache.borrow().names.apply_to_authored(text)
    }

    /// Marks text as written by the author, before it is passed to [`Self::apply_names`].
    pub(crate) fn mark_author_text(&self, text: &str) -> String {
        self.inner.name_cache.borrow().names.mark_as_authored(text)
    }

    /// Replaces the default names in generated text with the scenario's display names. Call this only once for each
    /// text.
    pub(crate) fn apply_names(&self, text: &str) -> String {
        self.inner.name_cache.borrow().names.apply(text)
    }

    /// Applies the display names to a fault's label, and appends its variant, such as a power failure, if it has one.
    pub(crate) fn fault_name(&self, name: &str, kind: &FaultKind, lang: Lang) -> String {
        let note = fault_variant_label(kind).map(|text| format!(" ({})", text.get(lang)));
        self.apply_names(name) + &note.unwrap_or_default()
    }

    /// Formats nodes as `S3, S4, S5` or `S3、S4、S5`. Long lists are truncated.
    pub(crate) fn format_node_list(&self, nodes: NodeSet, lang: Lang) -> String {
        self.join_node_names(nodes, lang.marks().list)
    }

    /// Formats nodes as `S1 + S2`. Long sums are truncated.
    pub(crate) fn format_node_sum(&self, nodes: NodeSet) -> String {
        self.join_node_names(nodes, " + ")
    }

    /// Formats nodes as `{S1, S2}`. Large sets are truncated.
    pub(crate) fn format_node_set(&self, nodes: NodeSet) -> String {
        format!("{{{}}}", self.join_node_names(nodes, ", "))
    }

    fn join_node_names(&self, nodes: NodeSet, separator: &str) -> String {
        let mut out = nodes
            .iter()
            .take(LISTED_NODES_MAX)
            .map(|node| self.node_name(node))
            .collect::<Vec<_>>()
            .join(separator);
        if nodes.len() > LISTED_NODES_MAX {
            out.push_str(&format!(" … (+{})", nodes.len() - LISTED_NODES_MAX));
        }
        out
    }
}

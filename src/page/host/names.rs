//! The names of the nodes on show. Sentences are made with `S1`, `S2`…, and get these names on their way into the page.

use super::Host;
use crate::words;
use crate::words::manner_text;
use quorate::model::picture::Layout;
use quorate::model::{Lang, Names, NodeId, NodeSet, Setting, SettingKind, SettingValue};
use quorate::sim::FaultType;
use std::rc::Rc;

/// The most nodes that are named.
const NAMED_MAX: usize = 12;

/// The names, and what they were made from.
#[derive(Default)]
pub(super) struct Naming {
    source: Option<(Rc<Layout>, Lang)>,
    names: Names,
}

impl Host {
    /// Takes the names from the layout of the run on show.
    pub(super) fn take_names(&self, layout: &Rc<Layout>) {
        let (lang, mut naming) = (self.lang(), self.inner.naming.borrow_mut());
        if !naming.source.as_ref().is_some_and(|source| Rc::ptr_eq(&source.0, layout) && source.1 == lang) {
            *naming = Naming { source: Some((Rc::clone(layout), lang)), names: layout.names(lang) };
        }
    }

    /// The name of a node.
    pub(crate) fn name(&self, node: NodeId) -> String {
        self.inner.naming.borrow().names.of(node)
    }

    /// Whether the weights on show are the numbers that the nodes start with, and no votes.
    pub(crate) fn has_numbers(&self) -> bool {
        self.inner.naming.borrow().source.as_ref().is_some_and(|(layout, _)| layout.has_numbers)
    }

    /// The names of the control for a node's weight, and of its two steps.
    pub(crate) fn weight_names(&self, node: NodeId, lang: Lang) -> [String; 3] {
        let texts = match self.has_numbers() {
            true => [words::NUMBER_OF, words::NUMBER_LESS, words::NUMBER_MORE],
            false => [words::VOTES_OF, words::VOTES_FEWER, words::VOTES_MORE],
        };
        texts.map(|text| words::say(text, lang, &[("node", &self.name(node))]))
    }

    /// Whether the run on show models a real system, whose settings are known by their ids.
    fn has_real_settings(&self) -> bool {
        self.inner.naming.borrow().source.as_ref().is_some_and(|(layout, _)| layout.promotes)
    }

    /// The name of a setting.
    pub(crate) fn setting_name(&self, setting: &Setting, lang: Lang) -> &'static str {
        if self.has_real_settings() { setting.id } else { setting.name.get(lang) }
    }

    /// The value of a setting in words.
    pub(crate) fn setting_value(&self, setting: &Setting, value: SettingValue, lang: Lang) -> String {
        match value {
            SettingValue::Span(span) => words::span(span.0),
            SettingValue::Range(range) => words::span_range(range.least.0, range.most.0),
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
                        |option| if self.has_real_settings() { option.id } else { option.name.get(lang) },
                    )
                    .to_owned()
            }
        }
    }

    /// The name of a value.
    pub(crate) fn value_name(&self, value: quorate::model::Value) -> String {
        self.inner.naming.borrow().names.value(value)
    }

    /// An author's text as it is shown. A text that already has its names stays the same.
    pub(crate) fn authored(&self, text: &str) -> String {
        self.inner.naming.borrow().names.authored(text)
    }

    /// Marks an author's text on its way to [`Self::named`].
    pub(crate) fn quoted(&self, text: &str) -> String {
        self.inner.naming.borrow().names.quoted(text)
    }

    /// A generated text about the run on show, with the scenario's names. A text must pass through this only once.
    pub(crate) fn named(&self, text: &str) -> String {
        self.inner.naming.borrow().names.apply(text)
    }

    /// The name of a fault, with the names of its nodes. It says if the fault has a manner.
    pub(crate) fn fault_name(&self, name: &str, kind: &FaultType, lang: Lang) -> String {
        let note = manner_text(kind).map(|text| format!(" ({})", text.get(lang)));
        self.named(name) + &note.unwrap_or_default()
    }

    /// A list of nodes: `S3, S4, S5` or `S3、S4、S5`. Long lists are cut.
    pub(crate) fn listed(&self, nodes: NodeSet, lang: Lang) -> String {
        self.joined(nodes, lang.marks().list)
    }

    /// A sum of nodes: `S1 + S2`. Long ones are cut.
    pub(crate) fn added(&self, nodes: NodeSet) -> String {
        self.joined(nodes, " + ")
    }

    /// A set of nodes: `{S1, S2}`. Long ones are cut.
    pub(crate) fn braced(&self, nodes: NodeSet) -> String {
        format!("{{{}}}", self.joined(nodes, ", "))
    }

    fn joined(&self, nodes: NodeSet, between: &str) -> String {
        let mut out =
            nodes.iter().take(NAMED_MAX).map(|node| self.name(node)).collect::<Vec<_>>().join(between);
        if nodes.len() > NAMED_MAX {
            out.push_str(&format!(" … (+{})", nodes.len() - NAMED_MAX));
        }
        out
    }
}

//! Matches the author's captions to the values of a figure's control.

use super::control::{FigureControl, format_unquoted};
use super::field::parse_switch;
use super::{Figure, OutcomeStatement};
use crate::model::Lang;
use crate::scenario::{FigureCaption, LocalizedText, as_ms, excerpt_for_error, parse_ms, words};
use serde_json::Value;

/// The maximum number of choice buttons, which is as many as fit side by side on a phone.
const CHOICES_MAX: usize = 6;

/// Returns the index of the caption for each value of a control. A figure without a control has one value.
pub(super) fn assign_to_values(
    captions: &[FigureCaption],
    control: Option<&FigureControl>,
) -> Result<Vec<Option<usize>>, LocalizedText> {
    let all = control.map_or(&[Value::Null][..], |control| &control.sweep_axis.values);
    let mut owners = vec![None; all.len()];
    for (caption, FigureCaption { values, .. }) in captions.iter().enumerate() {
        for item in values.iter().flat_map(|values| split_values(values, all)) {
            let found = matching_indices(&item, all);
            if found.is_empty() {
                let item = excerpt_for_error(&format_unquoted(&item));
                return Err(words!(
                    "`captions[{caption}].values` has {item}, but `vary` has no such value. Write a range as 3..5.",
                    caption,
                    item
                ));
            }
            for index in found {
                if let Some(other) = owners[index].replace(caption).filter(|other| *other != caption) {
                    let value = excerpt_for_error(&format_unquoted(&all[index]));
                    return Err(words!(
                        "`captions[{other}]` and `captions[{caption}]` both have the value {value}. A range includes both of its ends.",
                        other,
                        caption,
                        value
                    ));
                }
            }
        }
    }
    for (caption, FigureCaption { values, name, .. }) in captions.iter().enumerate() {
        if values.is_none() {
            owners.iter_mut().for_each(|owner| *owner = owner.or(Some(caption)));
        }
        let count = owners.iter().filter(|owner| **owner == Some(caption)).count();
        if count == 0 {
            return Err(words!(
                "`captions[{caption}]` is never shown, because the other captions have all values.",
                caption
            ));
        } else if count > 1 && *name != LocalizedText::default() {
            return Err(words!(
                "`captions[{caption}].name` can name only one value, but the caption has {count}.",
                caption,
                count
            ));
        }
    }
    Ok(owners)
}

/// Splits a caption's `values` into individual values and ranges. An array is not split if it is itself in `all`,
/// as a timeout range can be.
fn split_values(values: &Value, all: &[Value]) -> Vec<Value> {
    if let Some(text) = values.as_str() {
        return text.split(',').map(|item| item.trim().into()).collect();
    }
    values.as_array().filter(|_| !all.contains(values)).cloned().unwrap_or_else(|| vec![values.clone()])
}

/// Returns the indices of the values that equal `item` or lie within its range.
fn matching_indices(item: &Value, all: &[Value]) -> Vec<usize> {
    let text = format_unquoted(item);
    let (from, to) = text.split_once("..").unwrap_or((&text, &text));
    let range = parse_ms(from.trim()).zip(parse_ms(to.trim()));
    let matches = |value: &Value| match as_ms(value) {
        Some(number) => range.is_some_and(|(from, to)| (from..=to).contains(&number)),
        None => {
            format_unquoted(value) == text || value.is_boolean() && parse_switch(value) == parse_switch(item)
        }
    };
    (0..all.len()).filter(|index| matches(&all[*index])).collect()
}

impl Figure {
    pub(super) fn caption(&self, index: usize) -> Option<&FigureCaption> {
        Some(&self.base_scenario.captions[self.caption_index_by_value[index]?])
    }

    /// Returns the indices of the values on both sides of each change of caption.
    pub(crate) fn caption_boundaries(&self) -> impl Iterator<Item = usize> {
        let changes =
            self.caption_index_by_value.windows(2).enumerate().filter(|(_, pair)| pair[0] != pair[1]);
        changes.flat_map(|(index, _)| [index, index + 1])
    }

    fn with_node_names(&self, text: &LocalizedText) -> LocalizedText {
        LocalizedText::each(|lang| self.base_scenario.names(lang).apply_to_authored(text.get(lang)))
    }

    /// Returns the author's label for the value at `index`, if any.
    pub(super) fn authored_label(&self, index: usize) -> Option<LocalizedText> {
        self.caption(index)
            .filter(|caption| caption.label != LocalizedText::default())
            .map(|caption| self.with_node_names(&caption.label))
    }

    /// Overrides a statement with the author's sentence and label for the value at `index`, where these exist.
    #[must_use]
    pub fn apply_caption(&self, index: usize, statement: OutcomeStatement) -> OutcomeStatement {
        let say = self.caption(index).and_then(|caption| caption.say.as_ref());
        OutcomeStatement {
            sentence: say.map_or(statement.sentence, |say| self.with_node_names(say)),
            label: self.authored_label(index).unwrap_or(statement.label),
            ..statement
        }
    }

    /// Returns whether the figure ever shows a sentence below its diagram, either for a value of its control or
    /// from a story during playback.
    #[must_use]
    pub fn has_caption_text(&self) -> bool {
        !self.base_scenario.story.is_empty()
            || self.caption_index_by_value.contains(&None)
            || self.base_scenario.captions.iter().any(|caption| caption.say != Some(LocalizedText::default()))
    }

    fn value_name(&self, index: usize) -> Option<&LocalizedText> {
        self.caption(index).map(|caption| &caption.name).filter(|name| **name != LocalizedText::default())
    }

    /// Returns the text that the control shows for the value at `index`.
    #[must_use]
    pub fn value_text(&self, index: usize, lang: Lang) -> String {
        let Some(control) = self.control() else { return String::new() };
        match self.value_name(index) {
            Some(name) => self.base_scenario.names(lang).apply_to_authored(name.get(lang)),
            None if control.numeric_value(index).is_some() => control.format_value(index, lang),
            None => self.base_scenario.names(lang).apply_to_authored(&control.format_value(index, lang)),
        }
    }

    /// Returns whether the control has only a few named values, which suit a row of buttons better than a slider.
    #[must_use]
    pub fn uses_choice_buttons(&self) -> bool {
        self.control().filter(|control| control.value_count() <= CHOICES_MAX).is_some_and(|control| {
            control.has_named_values()
                || (0..control.value_count()).all(|index| self.value_name(index).is_some())
        })
    }

    /// Returns whether the control is a slider, and not a switch or a row of buttons.
    #[must_use]
    pub fn has_slider(&self) -> bool {
        self.control().is_some_and(|control| control.value_count() > 2) && !self.uses_choice_buttons()
    }

    /// Returns the index of the value at which a switch is on.
    #[must_use]
    pub fn switched_on_index(&self) -> usize {
        usize::from(self.value_text(0, Lang::En) != "on")
    }
}

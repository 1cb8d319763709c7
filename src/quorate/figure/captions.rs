//! Matches the author's captions to the values of a figure's control, and checks their claims.

use super::control::{Control, plain};
use super::field::as_switch;
use super::{Figure, Statement};
use crate::model::Lang;
use crate::scenario::{FigureCaption, Words, as_ms, clipped, parse_ms, words};
#[cfg(feature = "cli")]
use crate::scenario::{Kept, Scenario, replay};
use serde_json::Value;

/// The maximum number of choice buttons, which is as many as fit side by side on a phone.
const CHOICES_MAX: usize = 6;

/// Returns the index of the caption for each value of a control. A figure without a control has one value.
pub(super) fn assign(
    captions: &[FigureCaption],
    control: Option<&Control>,
) -> Result<Vec<Option<usize>>, Words> {
    let all = control.map_or(&[Value::Null][..], |control| &control.axis.values);
    let mut owners = vec![None; all.len()];
    for (caption, FigureCaption { values, .. }) in captions.iter().enumerate() {
        for item in values.iter().flat_map(|values| items(values, all)) {
            let found = indices(&item, all);
            if found.is_empty() {
                let item = clipped(&plain(&item));
                return Err(words!(
                    "`captions[{caption}].values` has {item}, but `vary` has no such value. Write a range as 3..5.",
                    caption,
                    item
                ));
            }
            for index in found {
                if let Some(other) = owners[index].replace(caption).filter(|other| *other != caption) {
                    let value = clipped(&plain(&all[index]));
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
        } else if count > 1 && *name != Words::default() {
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
fn items(values: &Value, all: &[Value]) -> Vec<Value> {
    if let Some(text) = values.as_str() {
        return text.split(',').map(|item| item.trim().into()).collect();
    }
    values.as_array().filter(|_| !all.contains(values)).cloned().unwrap_or_else(|| vec![values.clone()])
}

/// Returns the indices of the values that equal `item` or lie within its range.
fn indices(item: &Value, all: &[Value]) -> Vec<usize> {
    let text = plain(item);
    let (from, to) = text.split_once("..").unwrap_or((&text, &text));
    let range = parse_ms(from.trim()).zip(parse_ms(to.trim()));
    let matches = |value: &Value| match as_ms(value) {
        Some(number) => range.is_some_and(|(from, to)| (from..=to).contains(&number)),
        None => plain(value) == text || value.is_boolean() && as_switch(value) == as_switch(item),
    };
    (0..all.len()).filter(|index| matches(&all[*index])).collect()
}

impl Figure {
    pub(super) fn caption(&self, index: usize) -> Option<&FigureCaption> {
        Some(&self.written.captions[self.caption_of[index]?])
    }

    fn authored(&self, text: &Words) -> Words {
        Words::each(|lang| self.written.names(lang).authored(text.get(lang)))
    }

    /// Returns the author's label for the value at `index`, if any.
    pub(super) fn label(&self, index: usize) -> Option<Words> {
        self.caption(index)
            .filter(|caption| caption.label != Words::default())
            .map(|caption| self.authored(&caption.label))
    }

    /// Overrides a statement with the author's sentence and label for the value at `index`, where these exist.
    #[must_use]
    pub fn captioned(&self, index: usize, statement: Statement) -> Statement {
        let say = self.caption(index).and_then(|caption| caption.say.as_ref());
        Statement {
            sentence: say.map_or(statement.sentence, |say| self.authored(say)),
            label: self.label(index).unwrap_or(statement.label),
            ..statement
        }
    }

    /// Returns whether the figure ever shows a sentence below its diagram, either for a value of its control or
    /// from a story during playback.
    #[must_use]
    pub fn has_sentences(&self) -> bool {
        !self.written.story.is_empty()
            || self.caption_of.contains(&None)
            || self.written.captions.iter().any(|caption| caption.say != Some(Words::default()))
    }

    fn name(&self, index: usize) -> Option<&Words> {
        self.caption(index).map(|caption| &caption.name).filter(|name| **name != Words::default())
    }

    /// Returns the text that the control shows for the value at `index`.
    #[must_use]
    pub fn value_text(&self, index: usize, lang: Lang) -> String {
        let Some(control) = self.control() else { return String::new() };
        match self.name(index) {
            Some(name) => self.written.names(lang).authored(name.get(lang)),
            None if control.number(index).is_some() => control.text(index, lang),
            None => self.written.names(lang).authored(&control.text(index, lang)),
        }
    }

    /// Returns whether the control has only a few named values, which suit a row of buttons better than a slider.
    #[must_use]
    pub fn has_choices(&self) -> bool {
        self.control().filter(|control| control.count() <= CHOICES_MAX).is_some_and(|control| {
            control.has_names() || (0..control.count()).all(|index| self.name(index).is_some())
        })
    }

    /// Whether the caption of the initial value has a claim about a violation.
    #[cfg(feature = "cli")]
    pub(crate) fn claims(&self, violation: &crate::model::Violation) -> bool {
        self.caption(self.initial())
            .is_some_and(|caption| caption.claims.iter().any(|claim| claim.counts(violation)))
    }

    /// Checks each caption's claims for all of the caption's values. Returns each claim's field path and result. A
    /// failure reports the first value for which the claim is false.
    #[cfg(feature = "cli")]
    pub(crate) fn check_claims(&self) -> Vec<(Option<String>, Kept)> {
        let mut all = Vec::new();
        for (number, caption) in
            self.written.captions.iter().enumerate().filter(|(_, own)| !own.claims.is_empty())
        {
            let mut results: Vec<Kept> = Vec::new();
            for index in (0..self.caption_of.len()).filter(|index| self.caption_of[*index] == Some(number)) {
                let scenario = Scenario { claims: caption.claims.clone(), ..self.scenario(index).unsaid() };
                for (claim, mut kept) in replay(&scenario).into_iter().enumerate() {
                    if let Some(control) = self.control() {
                        let setting = format!("{}={}", control.axis.path, control.value(index));
                        kept.reason = words!("with `{setting}`, {reason}", setting, reason = kept.reason);
                    }
                    match results.get_mut(claim) {
                        Some(known) if known.ok => *known = kept,
                        Some(_) => {}
                        None => results.push(kept),
                    }
                }
            }
            all.extend((0..).map(|claim| Some(format!("captions[{number}].claims[{claim}]"))).zip(results));
        }
        all
    }
}

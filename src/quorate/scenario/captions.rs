//! The writer's own words for the values of a figure's control. [`crate::figure`] matches them with these values.

use super::claims::claim::CLAIMS;
use super::format::form::*;
use super::{Claim, SAY_MAX};
use serde_json::Value;

/// The most captions of a scenario, and the most items in the `values` of one.
const CAPTIONS_MAX: usize = 64;
/// The most characters in a label or a name.
const LABEL_MAX: usize = 40;

pub(super) const CAPTIONS: List<CaptionForm> = List(CaptionForm, 0, CAPTIONS_MAX);

/// What a figure says at some values of its control.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct FigureCaption {
    /// The values as they are written; `None` for all that no other caption has.
    pub(crate) values: Option<Value>,
    /// The text of its only value on the control; empty for the value itself.
    pub(crate) name: Words,
    /// Empty for the generated label.
    pub(crate) label: Words,
    /// `None` for the generated sentence, and empty for no sentence.
    pub(crate) say: Option<Words>,
    pub(crate) claims: Vec<Claim>,
}

object! {
    /// What a figure says at some values of its control.
    pub(super) struct CaptionForm: FigureCaption as "caption", |fields, run|
    [FigureCaption { values, name, label, say, claims }] => {
        /// A value of the control, a range such as `"3..5"`, or a list of these. Defaults to all values that no other
        /// caption has.
        values: Values.optional();
        /// The text that the control shows in place of the value. The caption must have exactly one value.
        name: Translated(LABEL_MAX).or(Words::default());
        /// The label in the outcome bar. Defaults to a generated label.
        label: Translated(LABEL_MAX).or(Words::default());
        /// The sentence below the figure. Defaults to a generated sentence, which an empty string hides.
        say: Translated(SAY_MAX).optional();
        /// Claims that `quorate verify` checks at each of these values.
        claims: CLAIMS.or(Vec::new());
    }
}

forms! {
    /// Values of a control, which only a figure can check.
    struct Values: Value {
        read(place, _) => {
            if place.is(Value::is_array) {
                place.items(1, CAPTIONS_MAX)?;
            }
            let values = place.value().filter(|values| !values.is_object() && !values.is_null()).cloned();
            values.ok_or_else(|| place.refuse(words!("a value, a range such as \"3..5\", or a list of these")))
        };
        write(values, _) => Json::from(values.clone());
        schema(_) => json!({ "type": ["number", "string", "boolean", "array"], "minItems": 1, "maxItems": CAPTIONS_MAX });
    }
}

//! Author-written captions for the values of a figure's control. [`crate::figure`] selects the caption for each value.

use super::claims::claim::CLAIMS_FORM;
use super::format::form::*;
use super::{CAPTION_CHARS_MAX, Claim};
use serde_json::Value;

/// The maximum number of captions in a scenario, and of items in a caption's `values`.
pub(super) const CAPTIONS_MAX: usize = 64;
/// The maximum length of a label or name, in characters.
const LABEL_CHARS_MAX: usize = 40;

pub(super) const CAPTIONS_FORM: ListForm<CaptionForm> = ListForm(CaptionForm, 0, CAPTIONS_MAX);

/// The text that a figure shows for certain values of its control.
#[derive(Clone, Debug, PartialEq)]
pub struct FigureCaption {
    /// The control values that this caption covers, as written in the file. `None` covers all values that have no
    /// other caption.
    pub(crate) values: Option<Value>,
    /// The name to show on the control if the caption covers a single value. If empty, the value itself is shown.
    pub(crate) name: LocalizedText,
    /// The label in the outcome bar. If empty, a label is generated.
    pub(crate) label: LocalizedText,
    /// The sentence to show. `None` selects the generated sentence, and an empty text hides the sentence.
    pub(crate) say: Option<LocalizedText>,
    pub(crate) claims: Vec<Claim>,
}

object! {
    /// What a figure says at some values of its control.
    pub(super) struct CaptionForm: FigureCaption as "caption", |fields, run|
    [FigureCaption { values, name, label, say, claims }] => {
        /// A value of the control, a range such as `"3..5"`, or a list of these. Defaults to all values that no other
        /// caption has.
        values: ControlValuesForm.optional();
        /// The text that the control shows in place of the value. The caption must have exactly one value.
        name: LocalizedTextForm(LABEL_CHARS_MAX).or(LocalizedText::default());
        /// The label in the outcome bar. Defaults to a generated label.
        label: LocalizedTextForm(LABEL_CHARS_MAX).or(LocalizedText::default());
        /// The sentence below the figure. Defaults to a generated sentence, which an empty string hides.
        say: LocalizedTextForm(CAPTION_CHARS_MAX).optional();
        /// Claims that `quorate verify` checks at each of these values.
        claims: CLAIMS_FORM.or(Vec::new());
    }
}

forms! {
    /// Values of a control, which only a figure can check.
    struct ControlValuesForm: Value {
        read(place, _) => {
            if place.satisfies(Value::is_array) {
                place.read_list(1, CAPTIONS_MAX)?;
            }
            let values = place.value().filter(|values| !values.is_object() && !values.is_null()).cloned();
            values.ok_or_else(|| place.error(words!("a value, a range such as \"3..5\", or a list of these")))
        };
        write(values, _) => Json::from(values.clone());
        schema(_) => json!({ "type": ["number", "string", "boolean", "array"], "minItems": 1, "maxItems": CAPTIONS_MAX });
    }
}

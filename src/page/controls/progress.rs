//! The progress bar of a search or a test.

use quorate::model::{Lang, Text};
use yew::prelude::*;

/// Renders a progress bar, which is indeterminate if `part` is `None`.
pub(crate) fn render_progress_bar(lang: Lang, name: Text, part: Option<f64>) -> Html {
    let label = name.get(lang);
    match part {
        Some(part) => {
            html! { <progress class="bar" max="1" value={format!("{part:.4}")} aria-label={label} /> }
        }
        None => html! { <progress class="bar" aria-label={label} /> },
    }
}

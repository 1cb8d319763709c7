//! Shows a part of a long table or form, so that drawing it takes no long task.

use super::{Scale, Slider};
use crate::words::{self, say};
use quorate::model::Lang;
use std::ops::Range;
use yew::prelude::*;

/// The items of a list that are in the page.
pub(crate) struct Window {
    pub(crate) shown: Range<usize>,
    /// Reaches the other items, if there are any.
    pub(crate) slider: Option<Html>,
    /// Moves the window so that it starts at an item, or as near to it as it can.
    pub(crate) start_at: UseStateSetter<usize>,
}

/// At most `most` of `all` items, but at least one. `label` names the slider, and is shown above it.
#[hook]
pub(crate) fn use_window(all: usize, most: usize, label: String, lang: Lang) -> Window {
    let most = most.max(1);
    let (wanted, hidden) = (use_state_eq(|| 0), all.saturating_sub(most));
    let (first, start_at) = (hidden.min(*wanted), wanted.setter());
    let shown = first..first + most.min(all);
    let [from, to, n] = [first + 1, shown.end, all].map(|n| n.to_string());
    let text = say(words::SHOWN_WINDOW, lang, &[("from", &from), ("to", &to), ("n", &n)]);
    let slider = (hidden > 0).then(|| {
        html! {
            <div class="log-window">
                <span class="window-label">{ label.clone() }</span>
                <Slider
                    {label}
                    value={first as u64}
                    scale={Scale::Whole { least: 0, most: hidden as u64 }}
                    text={text.clone()}
                    on_change={Callback::from(move |(first, _): (u64, u32)| wanted.set(first as usize))}
                />
                <span class="row-value">{ text }</span>
            </div>
        }
    });
    Window { shown, slider, start_at }
}

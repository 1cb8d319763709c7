//! The controls and the results of a repair: a goal's choices, and a mark for each attack of its opponent.

use crate::host::Host;
use crate::words::{self, localize};
use quorate::model::Lang;
use quorate::scenario::Goal;
use quorate::session::{AttackReport, Lesson};
use yew::prelude::*;

/// Renders the goal's choices, of which the one at index `picked` is in effect.
pub(super) fn render_choices(host: &Host, goal: &Goal, picked: Option<usize>, lang: Lang) -> Html {
    let choices = goal.choices.iter().enumerate().map(|(index, choice)| {
        let (label, host) = (host.format_author_text(choice.say.get(lang)), host.clone());
        let onchange = move |_| host.perform(Lesson::Choose(index));
        html! { <label><input type="radio" name="choice" checked={picked == Some(index)} {onchange} />{ label }</label> }
    });
    html! { <div class="goal-choices" role="radiogroup" aria-label={words::GOAL_CHOICES.get(lang)} hidden={goal.choices.is_empty()}>{ for choices }</div> }
}

/// Renders a mark for each attack, and their tally.
pub(super) fn render_marks(AttackReport { marks, .. }: &AttackReport, lang: Lang) -> Html {
    let count = |wanted| marks.iter().filter(|mark| **mark == wanted).count();
    let (lost, all) = (count(Some(false)).to_string(), marks.len().to_string());
    let tally = match count(None) {
        _ if marks.is_empty() => String::new(),
        0 => localize(words::ATTACKS_WON, lang, &[("n", &lost), ("all", &all)]),
        _ => words::ATTACKING.get(lang).to_owned(),
    };
    let mark = |mark: &Option<bool>| html! { <i class={mark.map(|is_survived| if is_survived { "survived" } else { "beaten" })}></i> };
    html! { <div class="attacks"><div aria-hidden="true">{ for marks.iter().map(mark) }</div><p role="status">{ tally }</p></div> }
}

//! Lets the user select a write or an outage for the time bar. The targets form one list, so they are one tab stop.

use crate::host::Host;
use quorate::draw::round;
use quorate::model::Lang;
use quorate::session::{Session, TimeBarCommand, TimeSubject};
use yew::prelude::*;

/// The area of a write's marker or an outage's bar.
pub(super) struct Target {
    pub(super) subject: TimeSubject,
    pub(super) name: String,
    /// The left, top, width and height.
    pub(super) area: [f64; 4],
}

/// Renders `targets`, which are sorted from left to right.
pub(super) fn render_targets(host: &Host, targets: &[Target], lang: Lang) -> Html {
    let selected = host.read(Session::selected_time_subject);
    let id = |index: usize| format!("time-target-{index}");
    let render_target = |(index, target): (usize, &Target)| {
        let (host, subject, [x, y, width, height]) = (host.clone(), target.subject, target.area.map(round));
        let onclick = move |_| host.perform(TimeBarCommand::Select(subject));
        // The timeline would move the playhead, and a live run would then hide everything after it.
        let onpointerdown = |event: PointerEvent| event.stop_propagation();
        html! {
            <rect id={id(index)} role="option" aria-selected={(selected == Some(subject)).to_string()} {x} {y} {width} {height} rx="5" {onclick} {onpointerdown}>
                <title>{ &target.name }</title>
            </rect>
        }
    };
    let first_index = |subject| targets.iter().position(|target| target.subject == subject);
    let active = selected.and_then(first_index).map(id);
    // An outage has one bar for each of its causes, and writes may lie between them.
    let is_first = |(index, target): &(usize, &Target)| {
        matches!(target.subject, TimeSubject::Write(_)) || first_index(target.subject) == Some(*index)
    };
    let subjects =
        Vec::from_iter(targets.iter().enumerate().filter(is_first).map(|(_, target)| target.subject));
    let performer = host.clone();
    let onkeydown = move |event: KeyboardEvent| {
        // The result of the last key may not be rendered yet.
        let selected = performer.read(Session::selected_time_subject);
        let here = subjects.iter().position(|own| Some(*own) == selected);
        let next = match event.key().as_str() {
            "ArrowLeft" | "ArrowUp" => here.unwrap_or(subjects.len()).checked_sub(1),
            "ArrowRight" | "ArrowDown" => Some(here.map_or(0, |index| index + 1)),
            _ => return,
        };
        event.prevent_default();
        if let Some(subject) = next.and_then(|index| subjects.get(index)) {
            performer.perform(TimeBarCommand::Select(*subject));
        }
    };
    html! {
        <g class="time-targets" role="listbox" tabindex="0" aria-orientation="horizontal" aria-label={text!("Writes and outages").get(lang)} aria-activedescendant={active} {onkeydown}>
            { for targets.iter().enumerate().map(render_target) }
        </g>
    }
}

//! Shows the registers as the shared memory that clients observe, next to the replicas that implement them.

use super::linearization::use_linearization;
use crate::host::PanelProps;
use crate::words::{self, localize};
use quorate::check::linear::Model;
use quorate::view::{LinearizationRef, MemoryCell, MemoryOp, memory_cells};
use yew::prelude::*;

/// Shows a cell for each register, or nothing if the protocol's clients do not use registers.
#[component]
pub(crate) fn SharedMemoryPanel(props: &PanelProps) -> Html {
    let PanelProps { host, lang, .. } = props;
    let lang = *lang;
    let linearization = use_linearization(host);
    let cells = host.read(|session| {
        let registers = matches!(
            session.focused().scenario().entry.model,
            Some(Model::Register | Model::CasRegister | Model::Kv)
        );
        let explained = LinearizationRef {
            order: &linearization.order,
            points: &linearization.points,
            stuck: linearization.stuck,
        };
        // Without a linearization, there is nothing to show.
        if registers && !linearization.points.is_empty() {
            let run = session.run();
            memory_cells(run.literals(), run.history().operations(), explained, session.frame().at, lang)
        } else {
            Vec::new()
        }
    });
    if cells.is_empty() {
        return html! { <div hidden=true /> };
    }
    let operation = |one: &MemoryOp| {
        let class = classes!("op-tag", one.took.is_some().then_some("took"));
        let sign = if one.took.is_some() { "◆ " } else { "" };
        html! { <span key={one.place} {class} title={one.name.clone()}>{ sign }{ &one.label }</span> }
    };
    let cell = |cell: &MemoryCell| {
        let value = match cell.value {
            _ if cell.broken => "?".to_owned(),
            Some(value) => {
                host.apply_names(&host.read(|session| session.run().literals().format_value(value)))
            }
            None => words::MEMORY_NONE.get(lang).to_owned(),
        };
        let note = if cell.broken {
            words::MEMORY_BROKEN.get(lang).to_owned()
        } else {
            let since = cell.since.map(|(by, at)| {
                let (at, who) = (words::format_time(at), by.to_string());
                localize(words::MEMORY_SINCE, lang, &[("at", &at), ("who", &who)])
            });
            since.unwrap_or_default()
        };
        let more = (cell.left_out > 0)
            .then(|| localize(words::AND_MORE, lang, &[("n", &cell.left_out.to_string())]));
        let key = host.read(|session| session.run().literals().format_key(cell.key));
        html! {
            <li key={cell.key.0}>
                <span class={classes!("memory-cell", cell.broken.then_some("broken"))}><span>{ key }</span><b>{ value }</b></span>
                <small>{ note }</small>
                { for cell.around.iter().map(operation) }
                <small>{ more }</small>
            </li>
        }
    };
    html! {
        <section class="part" aria-label={words::MEMORY_TITLE.get(lang)}>
            <h2>{ words::MEMORY_TITLE.get(lang) }</h2>
            <p class="hint">{ words::MEMORY_HINT.get(lang) }</p>
            <ul class="memory" tabindex="0" aria-label={words::MEMORY_TITLE.get(lang)}>{ for cells.iter().map(cell) }</ul>
        </section>
    }
}

//! Shows the run's latest step and the chain of its causes, with citations of the protocol's paper.

use super::epoch_colour_class;
use crate::host::{Host, PanelProps};
use crate::platform::dom;
use crate::words::{self, localize};
use quorate::model::{Lang, Time};
use quorate::session::{Playback, Session};
use quorate::tell::{CausalStep, causes};
use quorate::view::record_caption;
use yew::prelude::*;

/// The maximum number of steps shown in the chain of causes.
const CAUSES_SHOWN_MAX: usize = 6;

struct CauseItem {
    record_index: usize,
    sentence: String,
    /// The input that triggered the step, and the relevant section of the paper.
    notes: String,
    at: Time,
    colour_class: String,
}

#[component]
pub(crate) fn WhyTab(props: &PanelProps) -> Html {
    let PanelProps { host, lang, .. } = props;
    let lang = *lang;
    let (reasons, earlier) = host.read(|session| {
        let summary = session.summary_at_playhead();
        let outages = summary.as_ref().map_or(&[][..], |summary| &summary.outages);
        let chain = causes(session.run(), outages, session.frame().event);
        let shown = chain
            .iter()
            .take(CAUSES_SHOWN_MAX)
            .filter_map(|cause| describe_cause(host, session, *cause, lang));
        (shown.collect::<Vec<_>>(), chain.len().saturating_sub(CAUSES_SHOWN_MAX))
    });
    // Do not repeat the caption that is already shown below the diagram.
    let item = |(place, reason): (usize, &CauseItem)| {
        let record = reason.record_index;
        let go = host.perform_on_click(Playback::SeekRecord(record).into());
        let at = words::format_time(reason.at);
        let class = classes!("why", if place == 0 { reason.colour_class.clone() } else { "old".to_owned() });
        html! {
            <li key={record} {class}>
                <p>
                    if place > 0 { <b class="because">{ words::WHY_BECAUSE.get(lang) }{ " " }</b> }
                    if place == 0 && reason.sentence == host.apply_names(&host.diagram_caption().borrow()) && dom::matches_media_query("(min-width: 761px)") {
                        { words::WHY_ON_STAGE.get(lang) }
                    } else {
                        { reason.sentence.clone() }
                    }
                </p>
                <small>
                    <button class="plain at" type="button" title={localize(words::GO_THERE, lang, &[("at", &at)])} onclick={go}>{ at.clone() }</button>
                    { reason.notes.clone() }
                </small>
            </li>
        }
    };
    html! {
        <section class="part" aria-label={words::WHY_TITLE.get(lang)}>
            <h2>{ words::WHY_TITLE.get(lang) }</h2>
            if reasons.is_empty() {
                <p class="hint">{ words::WHY_NONE.get(lang) }</p>
            } else {
                <ol class="whys">{ for reasons.iter().enumerate().map(item) }</ol>
            }
            <p class="hint" hidden={earlier == 0}>{ localize(words::WHY_MORE, lang, &[("n", &earlier.to_string())]) }</p>
        </section>
    }
}

fn describe_cause(host: &Host, session: &Session, cause: CausalStep, lang: Lang) -> Option<CauseItem> {
    let run = session.run();
    let record = run.trace().records().get(cause.record)?;
    let caption = record_caption(record, run, lang);
    let notes = cause.input(run, lang).into_iter().chain([caption.small]).filter(|note| !note.is_empty());
    let epoch = session.frame().nodes.get(record.node.index()).map_or(0, |node| node.epoch);
    Some(CauseItem {
        record_index: cause.record,
        sentence: host.apply_names(&caption.text),
        notes: notes.flat_map(|note| [" · ".to_owned(), host.apply_names(&note)]).collect(),
        at: record.at(),
        colour_class: epoch_colour_class(run.spec().epoch.kind, epoch),
    })
}

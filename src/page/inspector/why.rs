//! Shows the run's latest step and the chain of its causes, with citations of the protocol's paper.

use super::hue_class;
use crate::host::{Host, PanelProps};
use crate::platform::dom;
use crate::words::{self, say};
use quorate::model::{Lang, Time};
use quorate::session::{Action, Session};
use quorate::tell::{Cause, causes};
use quorate::view::of_record;
use yew::prelude::*;

/// The maximum number of steps shown in the chain of causes.
const SHOWN: usize = 6;

struct Reason {
    record: usize,
    sentence: String,
    /// The input that triggered the step, and the relevant section of the paper.
    notes: String,
    at: Time,
    hue: String,
}

#[component]
pub(crate) fn Why(props: &PanelProps) -> Html {
    let PanelProps { host, lang, .. } = props;
    let lang = *lang;
    let (reasons, earlier) = host.read(|session| {
        let chain = causes(session.run(), session.frame().event);
        let shown = chain.iter().take(SHOWN).filter_map(|cause| reason(host, session, *cause, lang));
        (shown.collect::<Vec<_>>(), chain.len().saturating_sub(SHOWN))
    });
    // Do not repeat the caption that is already shown below the diagram.
    let item = |(place, reason): (usize, &Reason)| {
        let record = reason.record;
        let go = {
            let host = host.clone();
            Callback::from(move |_: MouseEvent| host.act(Action::SeekRecord(record)))
        };
        let at = words::moment(reason.at);
        let class = classes!("why", if place == 0 { reason.hue.clone() } else { "old".to_owned() });
        html! {
            <li key={record} {class}>
                <p>
                    if place > 0 { <b class="because">{ words::WHY_BECAUSE.get(lang) }{ " " }</b> }
                    if place == 0 && reason.sentence == host.named(&host.caption_on_stage().borrow()) && dom::media("(min-width: 761px)") {
                        { words::WHY_ON_STAGE.get(lang) }
                    } else {
                        { reason.sentence.clone() }
                    }
                </p>
                <small>
                    <button class="plain at" type="button" title={say(words::GO_THERE, lang, &[("at", &at)])} onclick={go}>{ at.clone() }</button>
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
            <p class="hint" hidden={earlier == 0}>{ say(words::WHY_MORE, lang, &[("n", &earlier.to_string())]) }</p>
        </section>
    }
}

fn reason(host: &Host, session: &Session, cause: Cause, lang: Lang) -> Option<Reason> {
    let run = session.run();
    let record = run.trace().records().get(cause.record)?;
    let caption = of_record(record, run, lang);
    let notes = cause.input(run, lang).into_iter().chain([caption.small]).filter(|note| !note.is_empty());
    let epoch = session.frame().nodes.get(record.node.index()).map_or(0, |node| node.epoch);
    Some(Reason {
        record: cause.record,
        sentence: host.named(&caption.text),
        notes: notes.flat_map(|note| [" · ".to_owned(), host.named(&note)]).collect(),
        at: record.at(),
        hue: hue_class(run.spec().epoch.kind, epoch),
    })
}

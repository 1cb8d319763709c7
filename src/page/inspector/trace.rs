//! The trace, one line per event, around the moment on show. It can be searched, and saved as a file.

use crate::controls::{Toggle, input_value};
use crate::host::{Host, PanelProps};
use crate::platform::dom;
use crate::platform::sliced::next_true;
use crate::words::{self, say};
use quorate::ask::{Export, TraceFormat};
use quorate::model::{Lang, Notice, Time};
use quorate::scenario::Claim;
use quorate::session::{Action, Session};
use quorate::sim::Kind;
use quorate::view::Sought;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// The number of lines before and after the middle.
const AROUND: usize = 60;
/// The most records that are searched for lines that are not folded away.
const LOOKED_AT: usize = 20_000;
/// The same for lines with the words that are sought, which takes longer.
const LOOKED_FOR: usize = 3_000;

struct Line {
    record: usize,
    text: String,
    past: bool,
    notable: bool,
}

struct Seen {
    lines: Vec<Line>,
    /// The first record that lies in the future.
    now: usize,
    count: usize,
}

fn seen(session: &Session, fold: bool, middle: Option<usize>, sought: Option<&Sought>) -> Seen {
    let (run, frame) = (session.run(), session.frame());
    let (trace, spec) = (run.trace(), run.spec());
    let records = trace.records();
    let now = trace.records_until(frame.event);
    let middle = middle.unwrap_or(now).min(records.len());
    let kept = |place: &usize| {
        let record = &records[*place];
        match sought {
            Some(sought) => sought.fits(trace, record, spec),
            None => !fold || (trace.notice(record, spec) > Notice::Routine && record.kind != Kind::Written),
        }
    };
    let reach = if sought.is_some() { LOOKED_FOR } else { LOOKED_AT };
    let mut places: Vec<usize> = (0..middle).rev().take(reach).filter(kept).take(AROUND).collect();
    places.reverse();
    places.extend((middle..records.len()).take(reach).filter(kept).take(AROUND));
    let line = |place: usize| Line {
        record: place,
        text: trace.line(&records[place], spec),
        past: place < now,
        notable: trace.notice(&records[place], spec) == Notice::Notable,
    };
    Seen { lines: places.into_iter().map(line).collect(), now, count: records.len() }
}

#[component]
pub(crate) fn Lines(props: &PanelProps) -> Html {
    let PanelProps { host, lang, .. } = props;
    let lang = *lang;
    let fold = use_state(|| true);
    // The line to which a person has scrolled; `None`: the present one.
    let middle = use_state(|| None::<usize>);
    let typed = use_state(String::new);
    let sought = if is_claim(&typed) { None } else { Sought::read(&typed) };
    let seen = host.read(|session| seen(session, *fold, *middle, sought.as_ref()));
    let last_past = seen.lines.iter().rposition(|line| line.past);
    {
        let follow = middle.is_none();
        use_effect_with((seen.now, follow, *fold), move |(_, follow, _)| {
            if *follow {
                dom::scroll_within("trace-lines", "trace-now");
            }
        });
    }
    let to = |place: Option<usize>| {
        let middle = middle.clone();
        Callback::from(move |_: MouseEvent| middle.set(place))
    };
    let (first, last) =
        (seen.lines.first().map(|line| line.record), seen.lines.last().map(|line| line.record));
    let line = |(place, line): (usize, &Line)| {
        let record = line.record;
        let now = Some(place) == last_past;
        let go = {
            let (host, middle) = (host.clone(), middle.clone());
            Callback::from(move |_: MouseEvent| {
                middle.set(None);
                host.act(Action::SeekRecord(record));
            })
        };
        let class = classes!(
            "trace-line",
            (!line.past).then_some("future"),
            now.then_some("now"),
            line.notable.then_some("notable"),
        );
        html! {
            <li key={record}>
                <button id={now.then_some("trace-now")} type="button" {class} aria-current={now.then_some("true")} onclick={go}>{ line.text.clone() }</button>
            </li>
        }
    };
    let back = middle.clone();
    let switch = {
        let fold = fold.clone();
        Callback::from(move |on| fold.set(on))
    };
    html! {
        <section class="part trace" aria-label={words::TRACE_TITLE.get(lang)}>
            <Finder host={host.clone()} {lang} typed={typed.clone()} on_found={Callback::from(move |()| back.set(None))} />
            <div class="part-head">
                <span class="buttons">
                    <button class="btn small" type="button" disabled={first.is_none_or(|first| first == 0)} onclick={to(first)}>{ words::EARLIER.get(lang) }</button>
                    <button class="btn small" type="button" disabled={last.is_none_or(|last| last + 1 >= seen.count)} onclick={to(last)}>{ words::LATER.get(lang) }</button>
                    <button class="btn small" type="button" disabled={middle.is_none()} onclick={to(None)}>{ words::BACK_TO_NOW.get(lang) }</button>
                </span>
                <Toggle label={words::FOLD_ROUTINE.get(lang)} on={*fold} on_switch={switch} />
            </div>
            if seen.lines.is_empty() {
                <p class="hint">{ if sought.is_some() { words::TRACE_NONE_NEAR } else { words::TRACE_EMPTY }.get(lang) }</p>
            } else {
                <ol id="trace-lines" class="trace-lines">{ for seen.lines.iter().enumerate().map(line) }</ol>
            }
            <Save ..props.clone() />
        </section>
    }
}

/// Whether a typed text is a claim and not words: `{"role": "leader"}`.
fn is_claim(typed: &str) -> bool {
    typed.trim_start().starts_with('{')
}

#[derive(Clone, PartialEq, Properties)]
struct FinderProps {
    host: Host,
    lang: Lang,
    typed: UseStateHandle<String>,
    /// Called when the playhead has gone to what was sought.
    on_found: Callback<()>,
}

/// Goes to the next event with some words, or to the moment when a claim comes true.
#[component]
fn Finder(props: &FinderProps) -> Html {
    let FinderProps { host, lang, typed, on_found } = props.clone();
    let said = use_state(String::new);
    let oninput = {
        let (typed, said) = (typed.setter(), said.setter());
        Callback::from(move |event: InputEvent| {
            typed.set(input_value(&event));
            said.set(String::new());
        })
    };
    let go = |on: bool| {
        let (host, typed, said, on_found) = (host.clone(), (*typed).clone(), said.setter(), on_found.clone());
        move || {
            let (host, typed, said, on_found) = (host.clone(), typed.clone(), said.clone(), on_found.clone());
            spawn_local(async move {
                let found = if is_claim(&typed) {
                    claimed(&host, &typed, lang).await
                } else {
                    words_found(&host, &typed, on, lang).await
                };
                match found {
                    Ok(action) => {
                        said.set(String::new());
                        host.act(Action::Pause);
                        host.act(action);
                        on_found.emit(());
                    }
                    Err(why) => said.set(why),
                }
            });
        }
    };
    let onsubmit = {
        let go = go(true);
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            go();
        })
    };
    let back = {
        let go = go(false);
        Callback::from(move |_: MouseEvent| go())
    };
    let nothing = typed.trim().is_empty();
    let examples = host.read(|session| {
        let scenario = session.focused().scenario();
        let claims = Claim::examples(scenario.entry, Time(scenario.duration.0))
            .into_iter()
            .filter(|claim| claim.at_most.is_none());
        let claims = claims.map(|claim| claim.to_json(scenario));
        let spec = scenario.spec();
        let nodes = scenario.nodes().take(NAMED_MAX).map(|node| node.to_string());
        let messages = spec.messages.iter().map(|message| message.name.to_owned());
        let rules = spec.rules.iter().map(|rule| rule.name.to_owned());
        claims.chain(nodes).chain(messages).chain(rules).collect::<Vec<_>>()
    });
    html! {
        <>
            <form class="claim-form" {onsubmit}>
                <input
                    type="search"
                    class="text-box"
                    list="trace-examples"
                    aria-label={words::TRACE_FIND.get(lang)}
                    placeholder={words::TRACE_FIND.get(lang)}
                    title={words::TRACE_FIND_HELP.get(lang)}
                    spellcheck="false"
                    autocomplete="off"
                    autocapitalize="off"
                    value={(*typed).clone()}
                    {oninput}
                />
                <button class="btn small" type="submit" disabled={nothing}>{ words::TRACE_NEXT.get(lang) }</button>
                <button class="btn small" type="button" disabled={nothing || is_claim(&typed)} onclick={back}>{ words::TRACE_LAST.get(lang) }</button>
                <datalist id="trace-examples">{ for examples.into_iter().map(|example| html! { <option key={example.clone()} value={example.clone()} /> }) }</datalist>
            </form>
            <p class="trouble" role="status">{ (*said).clone() }</p>
        </>
    }
}

/// The most nodes among the examples.
const NAMED_MAX: usize = 9;

/// The moment at which a claim next comes true.
async fn claimed(host: &Host, typed: &str, lang: Lang) -> Result<Action, String> {
    let claim = host.read(|session| Claim::from_json(typed, session.focused().scenario()));
    let next = next_true(host, claim.map_err(|refusal| refusal.sentence(lang))?, Session::focused).await;
    // Nothing is said about a scenario that is no longer open.
    next.ok_or_else(String::new)?.map(Action::Seek).ok_or_else(|| words::TRACE_NEVER.get(lang).to_owned())
}

/// The next event with some words, or the one before. Long runs are searched in several tasks.
async fn words_found(host: &Host, typed: &str, on: bool, lang: Lang) -> Result<Action, String> {
    let nothing = || {
        say(if on { words::TRACE_NONE_LATER } else { words::TRACE_NONE_EARLIER }, lang, &[("words", typed)])
    };
    let sought = Sought::read(typed).ok_or_else(nothing)?;
    // The records of the event on show are not sought again.
    let mut from = host.read(|session| {
        let (trace, event) = (session.run().trace(), session.frame().event);
        if on {
            Some(trace.records_until(event))
        } else {
            trace.records_until(event.saturating_sub(1)).checked_sub(1)
        }
    });
    while let Some(here) = from {
        let found = host.read(|session| {
            let run = session.run();
            sought.find(run.trace(), run.spec(), here, on, LOOKED_FOR)
        });
        match found {
            Ok(record) => return Ok(Action::SeekRecord(record)),
            Err(next) => from = next,
        }
        dom::sleep(0).await;
    }
    Err(nothing())
}

/// Buttons that save the whole trace as a file.
#[component]
fn Save(props: &PanelProps) -> Html {
    let PanelProps { host, lang, .. } = props.clone();
    let is_busy = use_state(|| false);
    let button = |(format, _, ending): (TraceFormat, &'static str, &'static str)| {
        let name = match format {
            TraceFormat::Text => words::SAVE_TEXT.get(lang),
            TraceFormat::Json => "JSON",
            TraceFormat::Csv => "CSV",
            TraceFormat::ShiViz => "ShiViz",
        };
        let (host, is_busy) = (host.clone(), is_busy.clone());
        let disabled = *is_busy;
        let onclick = Callback::from(move |_: MouseEvent| {
            let (host, is_busy) = (host.clone(), is_busy.setter());
            is_busy.set(true);
            spawn_local(async move {
                save(&host, format, ending, lang).await;
                is_busy.set(false);
            });
        });
        html! { <button key={ending} class="text-button" type="button" {disabled} {onclick}>{ name }</button> }
    };
    html! { <p class="hint save-trace">{ words::SAVE_TRACE.get(lang) }{ for TraceFormat::ALL.map(button) }</p> }
}

/// The number of records that are written between two looks at the clock.
const WRITTEN: usize = 20;
/// The time for writing in a task, in ms.
const WRITE_MS: f64 = 12.0;

/// Writes the trace in several tasks, and saves it. If the run changes meanwhile, it begins again.
async fn save(host: &Host, format: TraceFormat, ending: &str, lang: Lang) {
    let mut digest = None;
    let (mut export, pieces) = (Export::new(format, lang), js_sys::Array::new());
    loop {
        let goes_on = host.read(|session| {
            let run = session.run();
            let now = run.trace().digest();
            if digest.replace(now).is_some_and(|before| before != now) {
                export = Export::new(format, lang);
                pieces.set_length(0);
            }
            let (start, mut piece, mut goes_on) = (dom::now_ms(), String::new(), true);
            while goes_on && dom::now_ms() - start < WRITE_MS {
                goes_on = export.write(run.trace(), run.spec(), WRITTEN, &mut piece);
            }
            // Strings would all be encoded in the last task; a blob is extended without being copied.
            pieces.push(&piece.into());
            if let Ok(blob) = web_sys::Blob::new_with_str_sequence(&pieces) {
                pieces.set_length(0);
                pieces.push(&blob);
            }
            goes_on || session.computing().is_some()
        });
        if !goes_on {
            break;
        }
        dom::sleep(0).await;
    }
    let _ = dom::save_pieces(&format!("quorate-trace.{ending}"), "text/plain", &pieces);
}

//! The strip below the timeline: the stretches of values of the handled parameter within which the run ends alike.
//!
//! All stretches are equally wide, so that one of 20 ms has room for its words. A funnel leads from each to its true
//! place on the timeline, where a band shows all of them, also those that have no room for words.

use crate::controls::handle::capture;
use crate::host::sliced::in_slices;
use crate::host::{ByAddress, Host, StripProps};
use crate::platform::dom;
use crate::words::{self, number, say};
use quorate::draw::round;
use quorate::model::{Lang, Time};
use quorate::scenario::{Parameter, Scenario};
use quorate::session::Session;
use quorate::sweep::{OutcomeRange, RangeSearch};
use quorate::view::{Lanes, names};
use std::ops::RangeInclusive;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// The values that are tried before borders are sought, and the same for a script, which runs more slowly.
const TRIES: (usize, usize) = (400, 24);
/// The time between two reports of progress, in ms.
const REPORT_MS: f64 = 250.0;
/// The height of the funnels, in px.
const FUNNEL: f64 = 14.0;
/// The height of the band, in px.
const BAND: f64 = 4.0;
/// The CSS classes of ranges, the worst last.
const TONES: [&str; 5] = ["tone-good", "tone-plain", "tone-unknown", "tone-warn", "tone-bad"];
/// The least width of a stretch, in px. Where they do not all fit, those around the present value are shown.
const WIDTH_LEAST: f64 = 115.0;

/// All that determines the stretches. It stays the same while the parameter is dragged.
#[derive(PartialEq)]
struct Question {
    parameter: Parameter,
    range: RangeInclusive<u64>,
    /// The scenario with the least value, and which of its thresholds are pinned.
    scenario: (Scenario, Vec<bool>),
}

impl Question {
    fn of(session: &Session, parameter: Parameter) -> Option<Self> {
        let scenario = session.to_vary();
        let range = parameter.range(&scenario)?;
        let least = parameter.with(&scenario, *range.start())?;
        let pinned = (0..least.thresholds.len()).map(|phase| least.is_pinned(phase)).collect();
        Some(Self { parameter, range, scenario: (least, pinned) })
    }
}

/// The state of a search.
#[derive(Clone, PartialEq)]
enum Known {
    Progress(f64),
    Stretches(Rc<[OutcomeRange]>),
}

/// The strip, if a parameter is handled.
pub(crate) fn strip(props: StripProps) -> Option<Html> {
    let parameter = props.panel.host.read(|session| {
        let selected = session.selection().fault().map(Parameter::Fault);
        let parameter = props.panel.host.handled().parameter.get().or(selected)?;
        let scenario = session.focused().scenario();
        let field = match (parameter.fault(), parameter) {
            (Some(place), _) => {
                scenario.faults.get(place).filter(|planned| planned.enabled).map(|_| "faults")?
            }
            (None, Parameter::Weight(_)) => "weights",
            (None, _) => "thresholds",
        };
        (session.may_edit(field) && parameter.value(scenario).is_some()).then_some(parameter)
    })?;
    Some(html! { <Strip key={format!("{parameter:?}")} {parameter} {props} /> })
}

#[derive(Clone, PartialEq, Properties)]
struct Props {
    parameter: Parameter,
    props: StripProps,
}

/// Searches for the stretches in slices. It begins again when anything but the parameter changes, and when the parameter
/// comes to rest in a range that was not examined.
#[hook]
fn use_stretches(host: &Host, parameter: Parameter) -> Known {
    let (scenario, follows, is_large) = host.read(|session| {
        (ByAddress(Rc::clone(session.focused().scenario())), session.follows_weights(), session.is_large())
    });
    let value = parameter.value(&scenario.0).unwrap_or(0);
    let question = use_memo((scenario, follows), |_| host.read(|session| Question::of(session, parameter)));
    let (known, round) = (use_state_eq(|| Known::Progress(0.0)), use_mut_ref(|| (0_u32, value)));
    let is_unexamined = |stretch: &OutcomeRange| !stretch.is_examined && stretch.values.contains(&value);
    if matches!(&*known, Known::Stretches(all) if all.iter().any(is_unexamined))
        && !host.handled().is_dragged.get()
    {
        round.replace_with(|&mut (count, around)| (count + u32::from(around != value), value));
    }
    let (host, told) = (host.clone(), known.setter());
    use_effect_with((question, round.borrow().0, is_large), move |(question, _, is_large)| {
        told.set(Known::Progress(0.0));
        let search = (**question).as_ref().filter(|_| !is_large).and_then(|question| {
            let scenario = host.read(Session::to_vary);
            let tries = if scenario.has_script() { TRIES.1 } else { TRIES.0 };
            RangeSearch::new(&scenario, question.parameter, question.range.clone(), tries)
        });
        let wanted = Rc::new(());
        if let Some(mut search) = search {
            let (wanted, host, mut reported) = (Rc::downgrade(&wanted), host.clone(), dom::now_ms());
            spawn_local(async move {
                let step = || {
                    if dom::now_ms() - reported > REPORT_MS && wanted.strong_count() > 0 {
                        reported = dom::now_ms();
                        told.set(Known::Progress(search.progress()));
                    }
                    (wanted.strong_count() == 0 || !search.advance()).then_some(())
                };
                in_slices(step).await;
                if wanted.strong_count() > 0 {
                    let stretches = search.ranges();
                    host.handled()
                        .stretches
                        .replace(stretches.iter().map(|own| own.values.clone()).collect());
                    told.set(Known::Stretches(stretches.into()));
                }
            });
        }
        move || {
            host.handled().stretches.take();
            drop(wanted);
        }
    });
    (*known).clone()
}

#[component]
fn Strip(Props { parameter, props }: &Props) -> Html {
    let (host, lang, parameter) = (&props.panel.host, props.panel.lang, *parameter);
    let (known, row, gesture) = (use_stretches(host, parameter), use_node_ref(), use_mut_ref(|| None::<u32>));
    // The first stretch on show, which stays while a pointer is on the strip.
    let first = use_mut_ref(|| 0);
    let (value, end, name, is_large) = host.read(|session| {
        let scenario = session.focused().scenario();
        let name = host.named(&name(host, parameter, scenario, lang));
        (parameter.value(scenario).unwrap_or(0), scenario.duration.0, name, session.is_large())
    });
    let title = say(words::STRIP_TITLE, lang, &[("what", &name)]);
    let stretches = match known {
        Known::Stretches(stretches) => stretches,
        Known::Progress(share) => {
            let text = if is_large { words::STRIP_LARGE } else { words::STRIP_TRIES };
            let text = say(text, lang, &[("what", &name), ("n", &number(share * 100.0, 0))]);
            return html! { <div class="strip" role="group" aria-label={title} aria-busy={(!is_large).to_string()}><p>{ text }</p></div> };
        }
    };
    let room = ((props.lanes.width / WIDTH_LEAST) as usize).max(3).min(stretches.len());
    if gesture.borrow().is_none() {
        let here = stretches.partition_point(|stretch| *stretch.values.end() < value);
        first.replace(here.saturating_sub(room / 2));
    }
    let first = (*first.borrow()).min(stretches.len() - room);
    let more =
        classes!((first > 0).then_some("earlier"), (first + room < stretches.len()).then_some("later"));
    let (all, stretches): (_, Rc<[OutcomeRange]>) =
        (Rc::clone(&stretches), stretches[first..first + room].into());
    let follow = {
        let (host, row, gesture, stretches) =
            (host.clone(), row.clone(), gesture.clone(), Rc::clone(&stretches));
        move |event: PointerEvent| {
            let Some((gesture, row)) = gesture.borrow().zip(row.cast::<web_sys::Element>()) else { return };
            let area = row.get_bounding_client_rect();
            let place = (f64::from(event.client_x()) - area.left()) / area.width() * stretches.len() as f64;
            let place = place.clamp(0.0, stretches.len() as f64 - 1e-9);
            host.set(parameter, within(parameter, &stretches[place as usize], place.fract()), Some(gesture));
        }
    };
    let onpointerdown = {
        let (host, gesture, follow) = (host.clone(), gesture.clone(), follow.clone());
        move |event: PointerEvent| {
            if event.button() == 0 {
                capture(&event);
                gesture.replace(Some(host.gesture()));
                host.handle(parameter, true);
                follow(event);
            }
        }
    };
    let onpointerup = {
        let host = host.clone();
        Callback::from(move |_: PointerEvent| {
            if gesture.take().is_some() {
                host.handle(parameter, false);
            }
        })
    };
    let button = |stretch: &OutcomeRange| {
        let (host, middle) = (host.clone(), within(parameter, stretch, 0.5));
        // A pointer has chosen its own place.
        let onclick = move |event: MouseEvent| {
            if event.detail() == 0 {
                host.set(parameter, middle, None);
            }
        };
        html! {
            <button key={*stretch.values.start()} class={classes!("stretch", stretch.tone)} type="button" aria-pressed={stretch.values.contains(&value).to_string()} title={stretch.description.get(lang).to_owned()} {onclick}>
                <small>{ values(parameter, &stretch.values, end, lang) }</small>{ " " }<span>{ stretch.label.get(lang) }{ for (!stretch.is_examined).then(|| format!(" · {}", words::STRIP_UNEXAMINED.get(lang))) }</span>
            </button>
        }
    };
    html! {
        <div class="strip" role="group" aria-label={title}>
            if parameter.fault().is_some() { { funnels(&all, &stretches, value, &props.lanes) } } else { <b>{ name }</b> }
            <div class={classes!("strip-row", more)} ref={row} {onpointerdown} onpointermove={follow} onpointerup={onpointerup.clone()} onpointercancel={onpointerup}>
                { for stretches.iter().map(button) }
            </div>
        </div>
    }
}

/// The name of a parameter.
fn name(host: &Host, parameter: Parameter, scenario: &Scenario, lang: Lang) -> String {
    let fault = parameter.fault().and_then(|place| scenario.faults.get(place));
    let what = fault.map(|planned| names::fault_title(&planned.fault.kind, scenario.instances(), lang));
    let phase = |phase: usize| scenario.spec().phases.get(phase).map_or("", |word| word.name.get(lang));
    match (parameter, what) {
        (Parameter::Start(_), Some(what)) => say(words::FAULT_START, lang, &[("what", &what)]),
        (Parameter::End(_), Some(what)) => say(words::FAULT_END, lang, &[("what", &what)]),
        (_, Some(what)) => what,
        (Parameter::Weight(node), _) => {
            let [name, ..] = host.weight_names(node, lang);
            name
        }
        (Parameter::Threshold(Some(place)), _) => say(words::QUORUM_OF, lang, &[("phase", phase(place))]),
        _ => words::QUORUM.get(lang).to_owned(),
    }
}

/// The value at a share of a stretch: a whole millisecond, if the stretch has one there.
fn within(parameter: Parameter, stretch: &OutcomeRange, share: f64) -> u64 {
    let (from, until) = stretch.values.clone().into_inner();
    let value = from + ((until - from + 1) as f64 * share) as u64;
    let value = if parameter.fault().is_some() { (value + 500) / 1_000 * 1_000 } else { value };
    value.clamp(from, until)
}

/// The values of a stretch in words.
fn values(parameter: Parameter, values: &RangeInclusive<u64>, end: u64, lang: Lang) -> String {
    let (unit, sign) = if parameter.fault().is_some() { (1e3, " ms") } else { (1.0, "") };
    let [from, until] = [values.start(), values.end()].map(|value| number(*value as f64 / unit, 1));
    match () {
        () if parameter.fault().is_some() && *values.start() > end => words::NEVER_ENDS.get(lang).to_owned(),
        () if from == until => format!("{from}{sign}"),
        () => format!("{from}–{until}{sign}"),
    }
}

/// The band of `all` ranges, the shapes that lead from the labelled ones to their times, and a line from the present value.
fn funnels(all: &[OutcomeRange], stretches: &[OutcomeRange], value: u64, lanes: &Lanes) -> Html {
    let (wide, x) = (lanes.width / stretches.len() as f64, |value: u64| round(lanes.x(Time(value))));
    let funnel = |(place, stretch): (usize, &OutcomeRange)| {
        let (from, until, left) = (*stretch.values.start(), *stretch.values.end(), wide * place as f64);
        let way = format!(
            "M{} 0H{}L{} {FUNNEL}H{}z",
            x(from),
            x(until),
            round(left + wide - 1.0),
            round(left + 1.0)
        );
        let line = stretch.values.contains(&value).then(|| {
            let share = (value - from) as f64 / (until - from).max(1) as f64;
            format!("M{} 0L{} {FUNNEL}v5", x(value), round(left + 2.0 + (wide - 4.0) * share))
        });
        html! { <g class={stretch.tone}><path d={way} /><path class="strip-here" d={line} /></g> }
    };
    // One path for each colour, the worst on top. Its stroke keeps a narrow range visible.
    let band = TONES.map(|tone| {
        let own = all.iter().filter(|range| range.tone == tone);
        let path: String = own
            .map(|range| format!("M{} 0H{}v{BAND}H{0}z", x(*range.values.start()), x(*range.values.end())))
            .collect();
        html! { <path class={classes!("strip-band", tone)} d={path} /> }
    });
    html! {
        <svg width="100%" height={round(FUNNEL)} aria-hidden="true">
            <g>{ for stretches.iter().enumerate().map(funnel) }</g>
            <g>{ for band }</g>
        </svg>
    }
}

//! Foretells what a change would do: while a fault, weight or threshold is selected, its other values are tried in
//! the background, and a strip of bars shows what came of each.

use crate::host::{ByAddress, Host, PanelProps};
use crate::platform::dom::Timeout;
use crate::platform::worker::{Heard, Job};
use crate::words::{self, latency, moment, say};
use quorate::draw::round;
use quorate::model::{Lang, Span, Text, Time};
use quorate::session::{Action, Edit, Selection};
use quorate::sweep::Outcome;
use quorate::task::{Fate, Order, Report, Tone, Varied, WhatIfOrder, stretches, tones, worst};
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

/// The number of moments that are tried for a fault.
const MOMENTS: u64 = 200;
/// The most values of a slider that are tried.
const VALUES: u64 = 64;
/// The time without a change before the values are tried, in ms.
const REST_MS: i32 = 80;
/// The longest time that values are tried, in ms.
const LIMIT_MS: i32 = 15_000;

/// An order, and what came of its values so far.
type Known = Option<(Rc<WhatIfOrder>, Rc<Vec<Option<Fate>>>)>;

/// The results of other values, for all panels inside a [`Foresight`].
#[derive(Clone, PartialEq)]
pub(crate) struct WhatIf {
    known: Known,
    /// Whether the results are from before the latest change.
    pub(crate) is_old: bool,
    /// Names the slider that has the focus, and the ends of its values.
    pub(crate) hold: Callback<Option<(Varied, (u64, u64))>>,
}

impl WhatIf {
    /// Whether all values were tried, after the latest change.
    fn is_whole(&self) -> bool {
        !self.is_old && self.known.as_ref().is_some_and(|(_, fates)| fates.iter().all(Option::is_some))
    }

    /// The values of this thing that were tried and what came of them; `None` while nothing is known about it.
    pub(crate) fn of(&self, varied: Varied) -> Option<Vec<(u64, Fate)>> {
        let (order, fates) = self.known.as_ref().filter(|(order, _)| order.varied == varied)?;
        let known = order.values.iter().zip(fates.iter());
        let known: Vec<_> = known.filter_map(|(value, fate)| Some((*value, (*fate)?))).collect();
        (!known.is_empty()).then_some(known)
    }
}

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct ForesightProps {
    pub(crate) panel: PanelProps,
    pub(crate) children: Html,
}

/// Tries the other values of what is selected, in the background, for the panels inside.
#[component]
pub(crate) fn Foresight(props: &ForesightProps) -> Html {
    let host = &props.panel.host;
    let held = use_state_eq(|| None::<(Varied, (u64, u64))>);
    let known = use_state(|| Known::None);
    let (scenario, selection, may) = host.read(|session| {
        let scenario = ByAddress(Rc::clone(session.focused().scenario()));
        (scenario, session.selection(), session.may_change())
    });
    let order = use_memo((scenario, selection, *held, may), |(scenario, selection, held, may)| {
        // The item that has the focus may have been removed.
        let held = held.as_ref().filter(|(varied, (least, _))| varied.with(&scenario.0, *least).is_some());
        let (varied, (least, most), count) = match (held, selection) {
            (Some((varied, ends)), _) => (*varied, *ends, VALUES),
            (None, Selection::Fault(place)) => {
                (Varied::Fault(*place), (0, scenario.0.duration.0.saturating_sub(1)), MOMENTS)
            }
            (None, _) => return None,
        };
        let values = may.then(|| spread(least, most, count))?;
        WhatIfOrder::new(&scenario.0, varied, values).map(Rc::new)
    });
    {
        let known = known.setter();
        use_effect_with((*order).clone(), move |order| {
            let guard = order.clone().map(|order| begin(order, known));
            move || drop(guard)
        });
    }
    let order = (*order).as_ref();
    // Results stay until there are others, unless they are about something else.
    let shown = (*known).clone().filter(|(old, _)| order.is_some_and(|now| now.varied == old.varied));
    let hold = {
        let held = held.setter();
        use_callback((), move |hold, ()| held.set(hold))
    };
    let is_old = shown.as_ref().map(|(old, _)| old) != order;
    let context = WhatIf { known: shown, is_old, hold };
    html! { <ContextProvider<WhatIf> {context}>{ props.children.clone() }</ContextProvider<WhatIf>> }
}

/// At most `count` values, evenly spread over a range with both ends. Long ranges of µs give whole ms.
fn spread(least: u64, most: u64, count: u64) -> Vec<u64> {
    let width = most.saturating_sub(least);
    let steps = width.min(count - 1).max(1);
    let round = |value: u64| if width / steps > 2_000 { (value + 500) / 1_000 * 1_000 } else { value };
    let mut values: Vec<u64> = (0..=steps).map(|step| round(least + width * step / steps)).collect();
    values.dedup();
    values
}

/// An order in progress; dropping this ends it.
struct Trying {
    _begin: Timeout,
    _end: Timeout,
}

/// Carries out an order after a short rest, as a person may still be changing the scenario.
fn begin(order: Rc<WhatIfOrder>, known: UseStateSetter<Known>) -> Trying {
    let job = Rc::new(RefCell::new(None));
    let running = Rc::clone(&job);
    let begin = Timeout::new(REST_MS, move || {
        let (order, known) = (Rc::clone(&order), known.clone());
        let wanted = Order::WhatIf((*order).clone());
        *running.borrow_mut() = Job::start(&wanted, move |heard| {
            if let Heard::Said(said) = heard
                && let Report::WhatIf(report) = said.report
            {
                known.set(Some((Rc::clone(&order), Rc::new(report.fates))));
            }
        });
    });
    let end = Timeout::new(REST_MS + LIMIT_MS, move || drop(job.take()));
    Trying { _begin: begin, _end: end }
}

/// Gives the varied thing this value.
pub(crate) fn choose(host: &Host, varied: Varied, value: u64, gesture: u32) {
    let edit = match varied {
        Varied::Fault(place) => {
            let planned = host.read(|session| session.focused().scenario().faults.get(place).cloned());
            let Some(planned) = planned else { return };
            if !planned.enabled {
                host.act(Action::Edit(Edit::EnableFault(place, true), Some(gesture)));
            }
            Edit::SetFault(place, planned.fault.moved_to(Time(value)))
        }
        Varied::Weight(node) => Edit::Weight(node, value as u8),
        Varied::Threshold(phase) => Edit::Threshold(phase, value as u32),
    };
    host.act(Action::Edit(edit, Some(gesture)));
}

/// A bar for each value, at its position. It is as high as the longest wait of a client, and of full height where
/// something broke or got stuck.
pub(crate) fn bars(known: &[(u64, Fate)], height: f64, x: impl Fn(u64) -> f64) -> Html {
    let most = known.iter().map(|(_, fate)| fate.wait_us).max().unwrap_or(0).max(1) as f64;
    let tones = tones(known);
    let path = |tone: Tone| {
        let own = known.iter().zip(&tones).filter(|(_, (_, own))| *own == tone);
        let bar = |((value, fate), _): (&(u64, Fate), _)| {
            let share = match tone {
                Tone::Unsafe | Tone::Lost | Tone::Stuck | Tone::Undecided => 1.0,
                Tone::Fine | Tone::Slower => fate.wait_us as f64 / most,
            };
            let high = BAR_LEAST + (height - BAR_LEAST) * share;
            format!("M{} {}v-{}", round(x(*value)), round(height), round(high))
        };
        own.map(bar).collect::<String>()
    };
    let line = |tone: Tone| html! { <path key={class(tone)} class={class(tone)} d={path(tone)} /> };
    html! { <>{ for Tone::ALL.map(line) }</> }
}

/// The CSS class of a tone.
pub(crate) const fn class(tone: Tone) -> &'static str {
    match tone {
        Tone::Fine => "fine",
        Tone::Slower => "slower",
        Tone::Stuck => "stuck",
        Tone::Undecided => "undecided",
        Tone::Lost => "lost",
        Tone::Unsafe => "unsafe",
    }
}

/// The height of the lowest bar, in px.
const BAR_LEAST: f64 = 2.0;

/// The result of a value, in a word.
pub(crate) const fn tone_name(tone: Tone) -> Text {
    match tone {
        Tone::Fine => words::OUTCOME_FINE,
        Tone::Slower => words::OUTCOME_SLOWER,
        Tone::Stuck => words::OUTCOME_STUCK,
        Tone::Undecided => words::OUTCOME_UNDECIDED,
        Tone::Lost => words::OUTCOME_LOST,
        Tone::Unsafe => words::OUTCOME_UNSAFE,
    }
}

/// The result of starting a fault at a moment, in a few words.
pub(crate) fn fate_text(known: &[(u64, Fate)], value: u64, fate: Fate, lang: Lang) -> String {
    let tone = tones(known).into_iter().find(|(own, _)| *own == value).map_or(Tone::Fine, |(_, tone)| tone);
    let (at, wait) = (moment(Time(value)), latency(Span(fate.wait_us)));
    let values = [("at", &*at), ("outcome", tone_name(tone).get(lang)), ("wait", &*wait)];
    say(if fate.wait_us > 0 { words::FATE_WAIT } else { words::FATE }, lang, &values)
}

/// A summary of other starting times of a fault. `is_broken`: where it stands, a safety property breaks.
fn fault_text(known: &[(u64, Fate)], is_broken: bool, lang: Lang) -> String {
    let Some((value, worst)) = worst(known) else { return String::new() };
    let same = known.iter().filter(|(_, fate)| fate.outcome == worst.outcome).count();
    let text = match worst.outcome {
        Outcome::Lost => words::FAULT_LOST,
        Outcome::Unsafe => words::FAULT_UNSAFE,
        _ if is_broken => words::FAULT_HERE,
        Outcome::Stuck => words::FAULT_STUCK,
        Outcome::Undecided => words::FAULT_UNDECIDED,
        Outcome::Fine if worst.wait_us > 0 => words::FAULT_FINE_WAIT,
        Outcome::Fine => words::FAULT_FINE,
    };
    let (n, all) = (same.to_string(), known.len().to_string());
    let (wait, at) = (latency(Span(worst.wait_us)), moment(Time(value)));
    say(text, lang, &[("n", &n), ("all", &all), ("wait", &wait), ("at", &at)])
}

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct OtherTimesProps {
    pub(crate) host: Host,
    pub(crate) fault: usize,
    pub(crate) lang: Lang,
}

/// A summary of other starting times of a fault, and a button that moves it to the worst.
#[component]
pub(crate) fn OtherTimes(props: &OtherTimesProps) -> Html {
    let OtherTimesProps { host, fault, lang } = props.clone();
    let varied = Varied::Fault(fault);
    // Nothing is concluded before all moments were tried.
    let known = use_context::<WhatIf>().filter(WhatIf::is_whole).and_then(|what_if| what_if.of(varied));
    let Some((known, (value, _))) = known.and_then(|known| worst(&known).map(|worst| (known, worst))) else {
        return html! { <p class="hint" /> };
    };
    let (is_broken, is_there) = host.read(|session| {
        let fault = session.focused().scenario().faults.get(fault);
        (
            !session.run().violations().is_empty(),
            fault.is_some_and(|planned| planned.fault.from == Time(value)),
        )
    });
    let click = Callback::from(move |_: MouseEvent| choose(&host, varied, value, host.gesture()));
    html! {
        <p class="hint">
            { fault_text(&known, is_broken, lang) }{ " " }
            if !is_there {
                <button class="text-button" type="button" onclick={click}>{ words::MOVE_THERE.get(lang) }</button>
            }
        </p>
    }
}

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct OtherValuesProps {
    pub(crate) varied: Varied,
    /// The ends of the slider.
    pub(crate) ends: (u64, u64),
}

/// A strip above a slider: what would happen with its other values.
#[component]
pub(crate) fn OtherValues(props: &OtherValuesProps) -> Html {
    let (least, most) = props.ends;
    let Some(what_if) = use_context::<WhatIf>() else { return html! { <span /> } };
    let Some(known) = what_if.of(props.varied) else { return html! { <span /> } };
    let x = |value: u64| (value - least) as f64 * 100.0 / (most - least).max(1) as f64;
    html! {
        <svg class={classes!("outcomes", "other-values", what_if.is_old.then_some("old"))} viewBox="0 0 100 6" preserveAspectRatio="none" aria-hidden="true">
            { bars(&known, 6.0, x) }
        </svg>
    }
}

/// A summary of the other values of the slider that has the focus.
#[component]
pub(crate) fn ValuesSaid(props: &PanelLang) -> Html {
    let lang = props.lang;
    let what_if = use_context::<WhatIf>();
    let varied = what_if.as_ref().and_then(|what_if| Some(what_if.known.as_ref()?.0.varied));
    let varied = varied.filter(|varied| !matches!(varied, Varied::Fault(_)));
    let known = varied.and_then(|varied| what_if?.of(varied)).unwrap_or_default();
    let one = |(from, until, tone): (u64, u64, Tone)| {
        let values = if from == until { from.to_string() } else { format!("{from}–{until}") };
        format!("{values} {}", tone_name(tone).get(lang))
    };
    let list: Vec<String> = stretches(&known).into_iter().map(one).collect();
    let list = list.join(lang.marks().comma);
    let text = if list.is_empty() { list } else { say(words::OTHER_VALUES, lang, &[("list", &list)]) };
    html! { <p class="hint values-said" aria-live="polite">{ text }</p> }
}

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct PanelLang {
    pub(crate) lang: Lang,
}

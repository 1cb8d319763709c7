//! An editor for the distribution of a delay.

use super::row;
use crate::controls::{Picker, RangeSlider, Scale, Slider};
use crate::host::Host;
use crate::words::{self, say};
use quorate::model::{Lang, Text};
use quorate::sim::Delay;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct DelayEditorProps {
    pub(crate) host: Host,
    /// The name of the delay.
    pub(crate) label: AttrValue,
    pub(crate) delay: Delay,
    pub(crate) lang: Lang,
    /// Called with the new distribution and the ID of the drag gesture, if any.
    pub(crate) on_change: Callback<(Delay, Option<u32>)>,
}

const LAWS: [quorate::model::Text; 8] = [
    words::CONSTANT,
    words::UNIFORM,
    words::NORMAL,
    words::LOG_NORMAL,
    words::PARETO,
    words::EXPONENTIAL,
    words::EMPIRICAL,
    words::MIXED,
];
/// The number of delay distributions at the start of `DISTRIBUTION_NAMES` that the menu always offers. The others
/// appear only while in use.
const OFFERED: usize = 6;

/// The upper bound of the sliders, in µs, unless the current value is larger.
const SLIDER_MOST: u64 = 500_000;

#[component]
pub(crate) fn DelayEditor(props: &DelayEditorProps) -> Html {
    let DelayEditorProps { label, delay, lang, on_change, .. } = props;
    let lang = *lang;
    // Measured values and mixtures only come with a scenario, so they are offered only if they are in use.
    let own = LAWS.get(place_of(delay)).filter(|_| place_of(delay) >= OFFERED);
    let options = LAWS[..OFFERED].iter().chain(own).map(|law| AttrValue::from(law.get(lang)));
    let options = options.collect::<Vec<_>>();
    let pick = {
        let (delay, on_change) = (delay.clone(), on_change.clone());
        Callback::from(move |place| on_change.emit((changed_law(&delay, place), None)))
    };
    html! {
        <div class="delay">
            <div class="row">
                <span class="row-label">{ label.clone() }</span>
                <span class="row-control">
                    <Picker
                        class="law"
                        label={say(words::LAW_OF, lang, &[("what", label)])}
                        {options}
                        chosen={place_of(delay).min(OFFERED)}
                        on_pick={pick}
                    />
                </span>
            </div>
            <div class="delay-parameters">{ parameters(props) }</div>
        </div>
    }
}

fn parameters(props: &DelayEditorProps) -> Html {
    let DelayEditorProps { label, delay, lang, on_change, .. } = props;
    let lang = *lang;
    match delay {
        Delay::Constant(us) => html! {
            <div>{ duration_row(props, words::VALUE, *us as f64, |_, us| Delay::Constant(us as u64)) }</div>
        },
        Delay::Uniform { least, most } => {
            let on_change = on_change.clone();
            let slide = Callback::from(move |((least, most), gesture): ((u64, u64), u32)| {
                on_change.emit((Delay::Uniform { least, most }, Some(gesture)));
            });
            html! {
                <div>{ row(words::BETWEEN.get(lang), words::span_range(*least, *most), html! {
                    <RangeSlider
                        host={props.host.clone()}
                        low_label={say(words::SHORTEST, lang, &[("what", label)])}
                        high_label={say(words::LONGEST, lang, &[("what", label)])}
                        low={*least}
                        high={*most}
                        low_text={words::span(*least)}
                        high_text={words::span(*most)}
                        scale={Scale::Fine { least: 0, most: SLIDER_MOST.max(*most) }}
                        on_change={slide}
                    />
                }) }</div>
            }
        }
        Delay::Normal { mean, deviation } => html! {
            <div>
                { duration_row(props, words::MEAN, *mean, |delay, mean| {
                    if let Delay::Normal { deviation, .. } = delay { Delay::Normal { mean, deviation: *deviation } } else { delay.clone() }
                }) }
                { duration_row(props, words::DEVIATION, *deviation, |delay, deviation| {
                    if let Delay::Normal { mean, .. } = delay { Delay::Normal { mean: *mean, deviation } } else { delay.clone() }
                }) }
            </div>
        },
        Delay::LogNormal { median, sigma } => html! {
            <div>
                { duration_row(props, words::MEDIAN, *median, |delay, median| {
                    if let Delay::LogNormal { sigma, .. } = delay { Delay::LogNormal { median, sigma: *sigma } } else { delay.clone() }
                }) }
                { shape_row(props, words::SIGMA, *sigma, 1, 200, |delay, sigma| {
                    if let Delay::LogNormal { median, .. } = delay { Delay::LogNormal { median: *median, sigma } } else { delay.clone() }
                }) }
            </div>
        },
        Delay::Pareto { least, alpha } => html! {
            <div>
                { duration_row(props, words::LEAST, *least, |delay, least| {
                    if let Delay::Pareto { alpha, .. } = delay { Delay::Pareto { least, alpha: *alpha } } else { delay.clone() }
                }) }
                { shape_row(props, words::TAIL, *alpha, 105, 600, |delay, alpha| {
                    if let Delay::Pareto { least, .. } = delay { Delay::Pareto { least: *least, alpha } } else { delay.clone() }
                }) }
            </div>
        },
        Delay::Exponential { mean } => html! {
            <div>{ duration_row(props, words::MEAN, *mean, |_, mean| Delay::Exponential { mean }) }</div>
        },
        Delay::Empirical(values) => html! {
            <div><p class="hint">{ say(words::MEASURED_N, lang, &[("n", &values.len().to_string())]) }</p></div>
        },
        Delay::Mixed(parts) => html! {
            <div><p class="hint">{ say(words::MIXED_N, lang, &[("n", &parts.len().to_string())]) }</p></div>
        },
    }
}

/// Renders a slider for a distribution parameter that is a duration in microseconds.
fn duration_row(props: &DelayEditorProps, name: Text, us: f64, make: fn(&Delay, f64) -> Delay) -> Html {
    let DelayEditorProps { label, delay, lang, on_change, .. } = props;
    let lang = *lang;
    let value = us.max(0.0) as u64;
    let (delay, on_change) = (delay.clone(), on_change.clone());
    let slide = Callback::from(move |(us, gesture): (u64, u32)| {
        on_change.emit((make(&delay, us as f64), Some(gesture)));
    });
    let text = words::span(value);
    let name = name.get(lang);
    row(
        name,
        text.clone(),
        html! {
            <Slider
                host={props.host.clone()}
                label={format!("{label}: {name}")}
                {value}
                scale={Scale::Fine { least: 0, most: SLIDER_MOST.max(value) }}
                {text}
                on_change={slide}
            />
        },
    )
}

/// Renders a slider for a distribution's shape parameter. `least` and `most` are in hundredths.
fn shape_row(
    props: &DelayEditorProps,
    name: Text,
    shape: f64,
    least: u64,
    most: u64,
    make: fn(&Delay, f64) -> Delay,
) -> Html {
    let DelayEditorProps { label, delay, lang, on_change, .. } = props;
    let lang = *lang;
    let (delay, on_change) = (delay.clone(), on_change.clone());
    let slide = Callback::from(move |(hundredths, gesture): (u64, u32)| {
        on_change.emit((make(&delay, hundredths as f64 / 100.0), Some(gesture)));
    });
    let text = words::number(shape, 2);
    let name = name.get(lang);
    row(
        name,
        text.clone(),
        html! {
            <Slider
                host={props.host.clone()}
                label={format!("{label}: {name}")}
                value={(shape * 100.0).round().max(0.0) as u64}
                scale={Scale::Whole { least, most }}
                {text}
                on_change={slide}
            />
        },
    )
}

fn place_of(delay: &Delay) -> usize {
    match delay {
        Delay::Constant(_) => 0,
        Delay::Uniform { .. } => 1,
        Delay::Normal { .. } => 2,
        Delay::LogNormal { .. } => 3,
        Delay::Pareto { .. } => 4,
        Delay::Exponential { .. } => 5,
        Delay::Empirical(_) => 6,
        Delay::Mixed(_) => 7,
    }
}

/// A typical delay of the distribution, in µs.
fn typical(delay: &Delay) -> f64 {
    match delay {
        Delay::Constant(us) => *us as f64,
        Delay::Uniform { least, most } => (least + most) as f64 / 2.0,
        Delay::Normal { mean, .. } | Delay::Exponential { mean } => *mean,
        Delay::LogNormal { median, .. } => *median,
        Delay::Pareto { least, .. } => *least * 1.25,
        Delay::Empirical(values) => values.iter().sum::<u64>() as f64 / values.len().max(1) as f64,
        Delay::Mixed(parts) => parts.iter().map(|(share, law)| f64::from(*share) / 1e6 * typical(law)).sum(),
    }
}

/// Returns the distribution with the given menu index, scaled to about the same typical value as `delay`.
fn changed_law(delay: &Delay, place: usize) -> Delay {
    // Without a delay there would be no spread to show.
    let us = typical(delay).max(1_000.0);
    match place {
        0 => Delay::Constant(us as u64),
        1 => Delay::Uniform { least: (us * 0.7) as u64, most: (us * 1.3) as u64 },
        2 => Delay::Normal { mean: us, deviation: (us * 0.2).round() },
        3 => Delay::LogNormal { median: us, sigma: 0.5 },
        4 => Delay::Pareto { least: (us * 0.8).round(), alpha: 3.0 },
        5 => Delay::Exponential { mean: us },
        _ => delay.clone(),
    }
}

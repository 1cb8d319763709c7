//! An editor for the distribution of a delay.

use super::{render_setting_row, render_slider_row};
use crate::controls::{Picker, SliderScale, TimeInput, render_time_range};
use crate::host::Host;
use crate::words::{self, localize};
use quorate::model::{Lang, Span, SpanRange, Text};
use quorate::sim::{DELAY_MAX, Delay};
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

const DISTRIBUTION_NAMES: [quorate::model::Text; 8] = [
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
const STANDARD_DISTRIBUTION_COUNT: usize = 6;

#[component]
pub(crate) fn DelayEditor(props: &DelayEditorProps) -> Html {
    let DelayEditorProps { label, delay, lang, on_change, .. } = props;
    let lang = *lang;
    // Measured values and mixtures only come with a scenario, so they are offered only if they are in use.
    let own = DISTRIBUTION_NAMES
        .get(distribution_index(delay))
        .filter(|_| distribution_index(delay) >= STANDARD_DISTRIBUTION_COUNT);
    let options = DISTRIBUTION_NAMES[..STANDARD_DISTRIBUTION_COUNT]
        .iter()
        .chain(own)
        .map(|distribution| AttrValue::from(distribution.get(lang)));
    let options = options.collect::<Vec<_>>();
    let current = delay.clone();
    let pick = on_change.reform(move |index| (convert_distribution(&current, index), None));
    html! {
        <div class="delay">
            <div class="row">
                <span class="row-label">{ label.clone() }</span>
                <span class="row-control">
                    <Picker
                        class="law"
                        label={localize(words::LAW_OF, lang, &[("what", label)])}
                        {options}
                        chosen={distribution_index(delay).min(STANDARD_DISTRIBUTION_COUNT)}
                        on_pick={pick}
                    />
                </span>
            </div>
            <div class="delay-parameters">{ render_parameters(props) }</div>
        </div>
    }
}

fn render_parameters(props: &DelayEditorProps) -> Html {
    let DelayEditorProps { label, delay, lang, on_change, .. } = props;
    let lang = *lang;
    match delay {
        Delay::Constant(us) => html! {
            <div>{ duration_row(props, words::VALUE, *us as f64, |us| Delay::Constant(us as u64)) }</div>
        },
        Delay::Uniform { least, most } => {
            let range = SpanRange { least: Span(*least), most: Span(*most) };
            let on_change = on_change
                .reform(|to: SpanRange| (Delay::Uniform { least: to.least.0, most: to.most.0 }, None));
            let fields = render_time_range(label, lang, range, (Span(0), DELAY_MAX), false, &on_change);
            html! { <div>{ render_setting_row(words::BETWEEN.get(lang), "", fields) }</div> }
        }
        &Delay::Normal { mean, deviation } => html! {
            <div>
                { duration_row(props, words::MEAN, mean, move |mean| Delay::Normal { mean, deviation }) }
                { duration_row(props, words::DEVIATION, deviation, move |deviation| Delay::Normal { mean, deviation }) }
            </div>
        },
        &Delay::LogNormal { median, sigma } => html! {
            <div>
                { duration_row(props, words::MEDIAN, median, move |median| Delay::LogNormal { median, sigma }) }
                { shape_row(props, words::SIGMA, sigma, 1, 200, move |sigma| Delay::LogNormal { median, sigma }) }
            </div>
        },
        &Delay::Pareto { least, alpha } => html! {
            <div>
                { duration_row(props, words::LEAST, least, move |least| Delay::Pareto { least, alpha }) }
                { shape_row(props, words::TAIL, alpha, 105, 600, move |alpha| Delay::Pareto { least, alpha }) }
            </div>
        },
        Delay::Exponential { mean } => html! {
            <div>{ duration_row(props, words::MEAN, *mean, |mean| Delay::Exponential { mean }) }</div>
        },
        Delay::Empirical(values) => html! {
            <div><p class="hint">{ localize(words::MEASURED_N, lang, &[("n", &values.len().to_string())]) }</p></div>
        },
        Delay::Mixed(parts) => html! {
            <div><p class="hint">{ localize(words::MIXED_N, lang, &[("n", &parts.len().to_string())]) }</p></div>
        },
    }
}

/// Renders a field for a distribution parameter that is a duration in microseconds.
fn duration_row(
    props: &DelayEditorProps,
    name: Text,
    us: f64,
    make: impl Fn(f64) -> Delay + 'static,
) -> Html {
    let DelayEditorProps { label, lang, on_change, .. } = props;
    let (lang, name) = (*lang, name.get(*lang));
    let on_change = on_change.reform(move |time: Span| (make(time.0 as f64), None));
    let field = html! {
        <TimeInput label={format!("{label}: {name}")} {lang} value={Span(us as u64)} least={Span(0)} most={DELAY_MAX} {on_change} />
    };
    render_setting_row(name, "", field)
}

/// Renders a slider for a distribution's shape parameter. `min` and `max` are in hundredths.
fn shape_row(
    props: &DelayEditorProps,
    name: Text,
    shape: f64,
    min: u64,
    max: u64,
    make: impl Fn(f64) -> Delay + 'static,
) -> Html {
    let DelayEditorProps { label, lang, on_change, .. } = props;
    let slide = on_change
        .reform(move |(hundredths, gesture): (u64, u32)| (make(hundredths as f64 / 100.0), Some(gesture)));
    let text = words::format_number(shape, 2);
    let (value, scale) = ((shape * 100.0).round().max(0.0) as u64, SliderScale::Linear { min, max });
    render_slider_row(&props.host, Some(label.as_str()), name.get(*lang), value, text, scale, slide)
}

fn distribution_index(delay: &Delay) -> usize {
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
fn typical_delay_us(delay: &Delay) -> f64 {
    match delay {
        Delay::Constant(us) => *us as f64,
        Delay::Uniform { least, most } => (least + most) as f64 / 2.0,
        Delay::Normal { mean, .. } | Delay::Exponential { mean } => *mean,
        Delay::LogNormal { median, .. } => *median,
        Delay::Pareto { least, .. } => *least * 1.25,
        Delay::Empirical(values) => values.iter().sum::<u64>() as f64 / values.len().max(1) as f64,
        Delay::Mixed(parts) => parts
            .iter()
            .map(|(share, distribution)| f64::from(*share) / 1e6 * typical_delay_us(distribution))
            .sum(),
    }
}

/// Returns the distribution with the given menu index, scaled to about the same typical value as `delay`.
fn convert_distribution(delay: &Delay, index: usize) -> Delay {
    // Without a delay there would be no spread to show.
    let us = typical_delay_us(delay).max(1_000.0);
    match index {
        0 => Delay::Constant(us as u64),
        1 => Delay::Uniform { least: (us * 0.7) as u64, most: (us * 1.3) as u64 },
        2 => Delay::Normal { mean: us, deviation: (us * 0.2).round() },
        3 => Delay::LogNormal { median: us, sigma: 0.5 },
        4 => Delay::Pareto { least: (us * 0.8).round(), alpha: 3.0 },
        5 => Delay::Exponential { mean: us },
        _ => delay.clone(),
    }
}

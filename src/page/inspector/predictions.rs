//! Compares the values that theory predicts with the values measured in the run.

use super::format_arg;
use crate::host::{ByAddress, Host};
use crate::words;
use quorate::model::{Arg, Lang, PredictedMetric};
use quorate::session::Session;
use std::rc::Rc;
use yew::prelude::*;

/// Returns the table of predicted and measured metrics (see [`render_tables`]) if `is_shown` is set. It is
/// recomputed only when the run or the playhead changes.
#[hook]
pub(super) fn use_prediction_tables(host: &Host, is_shown: bool, lang: Lang) -> Rc<(Html, Html)> {
    let key = host.read(|session| {
        let (scenario, run) = (ByAddress(Rc::clone(session.focused().scenario())), session.run());
        is_shown.then(|| (scenario, run.trace().digest(), run.computed(), run.moment(), lang))
    });
    let host = host.clone();
    use_memo(key, move |_| {
        if is_shown { host.read(|session| render_tables(&host, session, lang)) } else { Default::default() }
    })
}

/// Renders the table of predicted and measured metrics. Returns the content for the top and the bottom of the
/// panel, at least one of which is empty. The table goes at the top if every metric has a prediction.
fn render_tables(host: &Host, session: &Session, lang: Lang) -> (Html, Html) {
    let (scenario, run) = (session.focused().scenario(), session.run());
    let nothing = || html! { <div hidden=true /> };
    if scenario.entry.figures.is_some() && session.is_large() {
        return (
            nothing(),
            html! { <section class="part"><h2>{ words::FIGURES.get(lang) }</h2><p class="hint">{ words::LARGE_LEFT_OUT.get(lang) }</p></section> },
        );
    }
    match scenario.figures(run).as_slice() {
        [] => (nothing(), nothing()),
        all if all.iter().all(|figure| figure.predicted.is_some()) => {
            (render_table(host, all, lang), nothing())
        }
        all => (nothing(), render_table(host, all, lang)),
    }
}

/// Renders a table with the predicted and the measured value of each metric.
fn render_table(host: &Host, figures: &[PredictedMetric], lang: Lang) -> Html {
    let row = |(place, figure): (usize, &PredictedMetric)| {
        let (class, sign) = match figure.agrees {
            Some(true) => ("yes", "✓ "),
            Some(false) => ("no", "≠ "),
            None => ("", ""),
        };
        html! {
            <tr key={place}>
                <th scope="row">{ words::capitalize(figure.name.get(lang)) }</th>
                <td>{ format_value(host, figure.predicted, lang) }</td>
                <td {class}>{ sign }{ format_value(host, figure.measured, lang) }</td>
            </tr>
        }
    };
    html! {
        <section class="part foretold" aria-label={words::FIGURES.get(lang)}>
            <h2>{ words::FIGURES.get(lang) }</h2>
            <table class="operations">
                <thead>
                    <tr>
                        <th scope="col">{ words::FIGURE.get(lang) }</th>
                        <th scope="col">{ words::PREDICTED.get(lang) }</th>
                        <th scope="col">{ words::MEASURED.get(lang) }</th>
                    </tr>
                </thead>
                <tbody>{ for figures.iter().enumerate().map(row) }</tbody>
            </table>
        </section>
    }
}

fn format_value(host: &Host, arg: Option<Arg>, lang: Lang) -> String {
    arg.map_or_else(|| "–".to_owned(), |arg| host.apply_names(&format_arg(arg, lang)))
}

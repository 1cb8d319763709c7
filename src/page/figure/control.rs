//! The control of a figure: a slider above the outcome bar, in which all values are equally wide.

use super::state::State;
use crate::canvas::shapes::elements;
use crate::canvas::surface::use_size;
use crate::host::asked::query;
use crate::host::sliced::in_slices;
use crate::host::{ByAddress, Host, PanelProps};
use crate::platform::dom;
use crate::timeline::strip;
use crate::timeline::strip::shapes::{BAND, frame_shape, paint_order, range_shape};
use quorate::draw::{Shape, label_room};
use quorate::figure::{BarRange, BarSearch, Control, Field};
use quorate::model::{Lang, said};
use quorate::scenario::Scenario;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The size of the bar, relative to that of the playground. `figure.css` has the same for its letters.
const SCALE: f64 = 1.1;

/// The writer's label for the control, or else the name of its field.
pub(super) fn label(host: &Host, control: &Control, scenario: &Scenario, lang: Lang) -> String {
    let own = query().and_then(|query| query.get("label")).filter(|label| !label.trim().is_empty());
    own.unwrap_or_else(|| match control.field {
        Field::Parameter(parameter) => {
            strip::name(host, parameter, scenario, lang).trim_end_matches(" =").to_owned()
        }
        Field::Nodes => said!(lang, "Nodes"),
        Field::ActionTime => said!(lang, "Time of the action"),
    })
}

/// The ranges of the outcome bar, once they are computed.
#[hook]
pub(super) fn use_bar(state: &Rc<State>) -> Option<Rc<[BarRange]>> {
    let ranges = use_state(|| None);
    let (state, found) = (Rc::clone(state), ranges.setter());
    use_effect_with((), move |()| {
        let wanted = Rc::new(());
        let weak = Rc::downgrade(&wanted);
        spawn_local(async move {
            let mut search = BarSearch::new(&state.figure);
            let step = || if weak.strong_count() > 0 { search.advance() } else { Some(Vec::new()) };
            found.set(Some(in_slices(step).await.into()));
        });
        move || drop(wanted)
    });
    (*ranges).clone()
}

#[derive(PartialEq, Properties)]
pub(super) struct SliderProps {
    pub(super) panel: PanelProps,
    pub(super) state: ByAddress<State>,
    pub(super) ranges: Option<Rc<[BarRange]>>,
}

#[component]
pub(super) fn Slider(SliderProps { panel, state: ByAddress(state), ranges }: &SliderProps) -> Html {
    let (lang, index, field) = (panel.lang, state.index(), use_node_ref());
    let control = state.figure.control().expect("only a figure with a control has a slider");
    let count = control.count();
    let cell = use_size(&field).width / count as f64;
    use_effect_with(field.clone(), move |field| dom::set_property(field, "--count", &count.to_string()));
    let extent = |range: &BarRange| (cell * range.indices.start as f64, cell * range.indices.end as f64);
    let values = |range: &BarRange| {
        let (first, last) = (range.indices.start, range.indices.end - 1);
        let from = if first < last {
            control.text(first, lang).trim_end_matches(" ms").to_owned() + "–"
        } else {
            String::new()
        };
        from + &control.text(last, lang)
    };
    let described = |range: &BarRange| [&values(range), lang.marks().colon, range.label.get(lang)].concat();
    let all = ranges.as_deref().unwrap_or_default();
    let mut order = Vec::from_iter(0..all.len());
    order.sort_by_cached_key(|index| paint_order(all[*index].tone));
    let shape = |range: &BarRange| {
        let ((left, right), label, values) = (extent(range), range.label.get(lang), values(range));
        // Where “tolerates 2” does not fit, its number does.
        let numbers: Vec<&str> = label.split(' ').filter(|word| word.parse::<u8>().is_ok()).collect();
        let short = if let [number] = numbers[..] { number } else { "" };
        let band =
            range_shape((left, right), range.tone, vec![label.to_owned(), short.to_owned()], "", SCALE);
        let values = if label_room(&values, 1.0) - 10.0 <= right - left { values } else { String::new() };
        Shape::group("", vec![band, Shape::words("figure-values", (left.midpoint(right), -6.0), values)])
    };
    let mut shapes: Vec<_> = order.into_iter().map(|index| shape(&all[index])).collect();
    shapes.push(match ranges {
        Some(_) => frame_shape(all.iter().find(|range| range.indices.contains(&index)).map(extent), SCALE),
        None => range_shape(
            (0.0, cell * count as f64),
            "tone-unknown",
            vec![said!(lang, "Simulating…")],
            "",
            SCALE,
        ),
    });
    let oninput = {
        let (state, host) = (Rc::clone(state), panel.host.clone());
        move |event: InputEvent| {
            state.set(&host, event.target_unchecked_into::<HtmlInputElement>().value_as_number() as usize)
        }
    };
    html! {
        <div class="figure-control" ref={field}>
            <svg width="100%" height={(BAND * SCALE).ceil().to_string()} aria-hidden="true">{ elements(shapes) }</svg>
            <input
                id="figure-value"
                type="range"
                min="0"
                max={(count - 1).to_string()}
                value={index.to_string()}
                aria-valuetext={control.text(index, lang)}
                aria-describedby="figure-outcomes"
                {oninput}
            />
            <p id="figure-outcomes" hidden=true>{ all.iter().map(described).collect::<Vec<_>>().join(lang.marks().semicolon) }</p>
        </div>
    }
}

//! The outcome bar below a timeline. It divides a parameter's values into ranges whose runs have the same kind of
//! outcome.
//!
//! Ranges of fault times are aligned with the timeline's axis. Ranges of other parameters have equal widths and are
//! drawn in a separate box so that they are not mistaken for times.

mod search;
mod wording;

pub(crate) use wording::suggest_different_outcome;

use super::row_label;
use crate::canvas::shapes::{render_memoised, render_shape};
use crate::controls::arrow_key_increases;
use crate::controls::handle::capture_pointer;
use crate::host::mode::models_real_cluster;
use crate::host::{Disclosure, Host, OutcomeBarProps};
use crate::words::{self, format_number, localize};
use quorate::draw::outcome_bar::{OUTCOME_BAR_HEIGHT_PX, current_range_outline, label_fits, range_shape};
use quorate::draw::{Shape, round};
use quorate::explain::severity;
use quorate::model::{Lang, Text, Time, said};
use quorate::scenario::{Parameter, Scenario};
use quorate::session::Session;
use quorate::sim::{Fault, FaultKind};
use quorate::sweep::OutcomeRange;
use quorate::view::Lanes;
use std::cell::{Cell, RefCell};
use std::collections::BTreeSet;
use std::rc::Rc;
use yew::prelude::*;

/// For runs with more trace records than this, the outcome bar is computed only for a parameter that the user has
/// selected.
const AUTO_SEARCH_RECORDS_MAX: usize = 20_000;
/// The distance within which the pointer snaps to a narrow segment of the outcome bar, as (for a mouse, for touch).
const SNAP_DISTANCES_PX: (f64, f64) = (4.0, 10.0);
/// The horizontal margin of the outcome bar when its parameter is not a fault time, so that it is not aligned with
/// the time axis.
const BAR_INSET_PX: f64 = 6.0;

/// Returns the scenario parameter that the outcome bar varies: the selected one, or else the last edited one. A
/// story defaults to the start of its last crash or, failing that, its last fault.
pub(crate) fn parameter_to_show(host: &Host, session: &Session) -> Option<Parameter> {
    let scenario = session.focused().scenario();
    let chosen = host
        .active_parameter()
        .parameter
        .get()
        .into_iter()
        .chain(session.selection().fault().map(Parameter::Fault));
    let edited = session.what_changed().into_iter().flat_map(|changed| {
        changed.edits.iter().rev().filter_map(|edit| edit.parameter(&changed.original, &changed.edited))
    });
    let is_crash = |fault: &Fault| fault.enabled && matches!(fault.kind, FaultKind::Crash { .. });
    let faults = &scenario.faults;
    let fault = faults.iter().rposition(is_crash).or(faults.iter().rposition(|fault| fault.enabled));
    let defaults = edited.chain(fault.map(Parameter::Start)).filter(|_| {
        host.is_narrated()
            && !scenario.has_script()
            && session.goal().is_none()
            && session.run().trace().records().len() <= AUTO_SEARCH_RECORDS_MAX
    });
    chosen.chain(defaults).find(|parameter| {
        session.may_edit(parameter.json_field())
            && parameter.value(scenario).is_some()
            && parameter.fault().is_none_or(|place| scenario.faults[place].enabled)
    })
}

/// Renders the buttons that show the original run and the outcome bar, and that bar if it is requested. The Details
/// view shows both without being asked.
pub(crate) fn render_what_if(props: OutcomeBarProps) -> Html {
    let (host, lang) = (&props.panel.host, props.panel.lang);
    let (parameter, is_compared) = host.read(|session| {
        let is_compared = session.what_changed().is_some();
        // A real cluster's table already shows the outcomes.
        let is_offered =
            !host.is_narrated() || host.has_full_controls(session) && !models_real_cluster(session);
        let is_offered = is_offered && host.shows_controls(session) && (is_compared || !session.is_live());
        let parameter = parameter_to_show(host, session).filter(|own| !session.is_live_parameter(*own));
        (parameter.filter(|_| is_offered), is_compared)
    });
    let toggle = |name: Text, flag: fn(&Disclosure) -> &Cell<bool>| {
        let (host, is_on) = (host.clone(), flag(host.disclosure()).get());
        let onclick = move |_| {
            flag(host.disclosure()).set(!is_on);
            host.refresh();
        };
        html! { <button key={name.en} class="pill" type="button" aria-pressed={is_on.to_string()} {onclick}>{ name.get(lang) }</button> }
    };
    let toggles = [
        is_compared.then(|| toggle(text!("Original run"), |own| &own.original)),
        parameter.map(|_| toggle(text!("Try other values"), |own| &own.outcomes)),
    ];
    let bar = parameter.filter(|_| host.shows_outcome_bar());
    html! {
        <>
            <div>{ for bar.map(|parameter| html! { <TimelineOutcomeBar key={format!("{parameter:?}")} {parameter} props={props.clone()} /> }) }</div>
            <div class="what-if-buttons">if host.is_narrated() { { for toggles.into_iter().flatten() } }</div>
        </>
    }
}

/// The layout of the outcome bar, which divides one scenario parameter's values into ranges whose runs have the
/// same outcome.
struct OutcomeBarLayout {
    host: Host,
    lang: Lang,
    scenario: Rc<Scenario>,
    parameter: Parameter,
    ranges: Rc<[OutcomeRange]>,
    lanes: Lanes,
    /// The index in `ranges` of the range that contains the parameter's current value, if its outcome is hidden so
    /// as not to give away a quiz answer.
    hidden_range_index: Option<usize>,
}

impl OutcomeBarLayout {
    fn x_extent(&self, index: usize) -> (f64, f64) {
        let (lanes, values) = (&self.lanes, &self.ranges[index].values);
        if self.parameter.fault().is_some() {
            return [values.start(), values.end()]
                .map(|value| lanes.x(Time(*value).clamp(lanes.begin(), lanes.end())))
                .into();
        }
        [index, index + 1]
            .map(|index| {
                BAR_INSET_PX + (lanes.width - 2.0 * BAR_INSET_PX) * index as f64 / self.ranges.len() as f64
            })
            .into()
    }

    fn is_range_visible(&self, index: usize) -> bool {
        let values = &self.ranges[index].values;
        self.parameter.fault().is_none()
            || *values.end() >= self.lanes.begin().0 && *values.start() <= self.lanes.end().0 + 1
    }

    /// Returns the index of the outcome range at `x` and the parameter value there. Snaps to a narrow range within
    /// `reach` px.
    fn hit_test(&self, x: f64, reach: f64) -> Option<(usize, u64)> {
        let distance = |index: &usize| {
            let (left, right) = self.x_extent(*index);
            let distance = (x - x.clamp(left, right)).abs();
            (10.0 * if right - left < 2.0 * reach { distance } else { distance + reach }) as u64
        };
        let index =
            (0..self.ranges.len()).filter(|index| self.is_range_visible(*index)).min_by_key(distance)?;
        let ((left, right), values) = (self.x_extent(index), &self.ranges[index].values);
        let value = match self.parameter.fault() {
            Some(_) => self.lanes.time(x).0,
            None => {
                values.start()
                    + ((values.end() - values.start() + 1) as f64 * (x - left) / (right - left)) as u64
            }
        };
        Some((index, self.clamp_to_range(index, value)))
    }

    /// Clamps a parameter value to the outcome range at `index`. A time is rounded to a whole millisecond if the
    /// range contains one.
    fn clamp_to_range(&self, index: usize, value: u64) -> u64 {
        let (from, until) = self.ranges[index].values.clone().into_inner();
        let unit = if until >= 1_000 && from.div_ceil(1_000) <= until / 1_000 { 1_000 } else { 1 };
        ((value + unit / 2) / unit).clamp(from.div_ceil(unit), until / unit) * unit
    }

    /// Sets the scenario parameter to a value in the next outcome range if `is_up`, or else in the previous one.
    fn step_to_adjacent_range(&self, is_up: bool) {
        let current_index =
            range_index_of(&self.ranges, self.host.parameter_value(self.parameter).unwrap_or(0));
        let Some(index) = current_index
            .checked_add_signed(if is_up { 1 } else { -1 })
            .filter(|index| *index < self.ranges.len())
        else {
            return;
        };
        let (from, until) = self.ranges[index].values.clone().into_inner();
        let value = if self.parameter.fault().is_some() {
            from.midpoint(until)
        } else if is_up {
            from
        } else {
            until
        };
        self.host.set_active_parameter(self.parameter, false);
        self.host.set_parameter(self.parameter, self.clamp_to_range(index, value), None);
    }

    fn format_values(&self, index: usize) -> String {
        wording::format_value_range(
            &self.host,
            self.parameter,
            &self.ranges[index].values,
            &self.scenario,
            self.lang,
        )
    }

    /// Returns the CSS colour class, label and description of the outcome range at `index`.
    fn outcome_texts(&self, index: usize) -> [&str; 3] {
        let range = &self.ranges[index];
        if self.hidden_range_index.is_some_and(|withheld| self.ranges[withheld].label == range.label) {
            return ["tone-unknown", "", ""];
        }
        [range.color_class, range.label.get(self.lang), range.description.get(self.lang)]
    }

    fn describe_range(&self, index: usize) -> String {
        match self.outcome_texts(index)[1] {
            "" => self.format_values(index),
            label => [&self.format_values(index), self.lang.marks().colon, label].concat(),
        }
    }

    /// Returns the possible labels for the outcome range at `index`, most informative first. The first that fits is
    /// drawn.
    fn label_candidates(&self, index: usize) -> Vec<String> {
        let (lang, values) = (self.lang, self.format_values(index));
        let [long, short] = match self.outcome_texts(index)[1] {
            "" => ["?", "?"].map(str::to_owned),
            label => [label.to_owned(), self.ranges[index].short_label(lang)],
        };
        let join = |values: &str, label: &str| [values, lang.marks().colon, label].concat();
        let shortest = join(&values, &short);
        let values = match () {
            () if self.parameter.fault().is_some() => return vec![long, short],
            () if matches!(self.parameter, Parameter::Setting(_))
                || self.host.weights_are_initial_values() =>
            {
                values
            }
            () => said!(lang, "{values} votes", values),
        };
        vec![join(&values, &long), join(&values, &short), shortest, short, values]
    }

    fn draw_ranges(&self) -> Vec<Shape> {
        let (scale, mut order) = (
            self.lanes.scale,
            Vec::from_iter((0..self.ranges.len()).filter(|index| self.is_range_visible(*index))),
        );
        order.sort_by_cached_key(|index| severity(self.outcome_texts(*index)[0]));
        let shape = |index: usize| {
            let [tone, _, description] = self.outcome_texts(index);
            range_shape(self.x_extent(index), tone, self.label_candidates(index), description, scale)
        };
        order.into_iter().map(shape).collect()
    }

    /// Renders a legend for the outcomes whose ranges are all too narrow for a label.
    fn render_legend(&self) -> Html {
        let shown = || {
            (0..self.ranges.len())
                .filter(|index| self.is_range_visible(*index) && self.parameter.fault().is_some())
        };
        let entry =
            |index: usize| (self.outcome_texts(index)[0], self.label_candidates(index).swap_remove(0));
        let mut missing = BTreeSet::from_iter(shown().map(entry));
        for index in shown().filter(|index| {
            self.label_candidates(*index)
                .iter()
                .any(|label| label_fits(label, self.x_extent(*index), self.lanes.scale))
        }) {
            missing.remove(&entry(index));
        }
        let items =
            missing.into_iter().map(|(tone, label)| html! { <i class={tone.to_owned()}>{ label }</i> });
        html! { <div class="strip-key" aria-hidden="true">{ for items }</div> }
    }

    /// Draws the outline around the range that contains the current value.
    fn draw_current_outline(&self, index: usize) -> Shape {
        current_range_outline(self.is_range_visible(index).then(|| self.x_extent(index)), self.lanes.scale)
    }
}

fn range_index_of(ranges: &[OutcomeRange], value: u64) -> usize {
    ranges.partition_point(|range| *range.values.end() < value).min(ranges.len().saturating_sub(1))
}

#[derive(Clone, PartialEq, Properties)]
struct TimelineOutcomeBarProps {
    parameter: Parameter,
    props: OutcomeBarProps,
}

#[component]
fn TimelineOutcomeBar(TimelineOutcomeBarProps { parameter, props }: &TimelineOutcomeBarProps) -> Html {
    let (host, lang, parameter, lanes) =
        (&props.panel.host, props.panel.lang, *parameter, props.timeline_layout);
    let (found, svg, gesture) =
        (search::use_outcome_ranges(host, parameter), use_node_ref(), use_mut_ref(|| None::<u32>));
    let hovered = use_state_eq(|| None::<usize>);
    let (scenario, is_large, is_asked) = host.read(|session| {
        (Rc::clone(session.focused().scenario()), session.is_large(), session.next_question_time().is_some())
    });
    let ranges = found.clone().unwrap_or_default();
    let here = range_index_of(&ranges, parameter.value(&scenario).unwrap_or(0));
    let band = Rc::new(OutcomeBarLayout {
        host: host.clone(),
        lang,
        scenario,
        parameter,
        ranges,
        lanes,
        hidden_range_index: is_asked.then_some(here),
    });
    let shapes = use_memo((Rc::clone(&band.ranges), lanes, lang, band.hidden_range_index), |_| {
        (render_memoised(Shape::group("", band.draw_ranges())), band.render_legend())
    });
    let (class, title) =
        (classes!("strip", parameter.fault().map_or("boxed", |_| "timed")), words::STRIP_TITLE.get(lang));
    if found.is_err() || parameter.value(&band.scenario).is_none() {
        let text = if is_large { words::STRIP_LARGE } else { words::STRIP_TRIES };
        let text = localize(text, lang, &[("n", &format_number(found.err().unwrap_or(0.0) * 100.0, 0))]);
        return html! { <div {class} role="group" aria-label={title} aria-busy={(!is_large).to_string()}><p>{ text }</p></div> };
    }
    let [onpointerdown, follow, release] = pointer_handlers(&band, &svg, gesture, hovered.setter());
    let onkeydown = {
        let band = Rc::clone(&band);
        move |event: KeyboardEvent| {
            if let Some(is_up) = arrow_key_increases(&event) {
                event.prevent_default();
                event.stop_propagation();
                band.step_to_adjacent_range(is_up);
            }
        }
    };
    let button = |is_up: bool, name: String, sign: &'static str| {
        let (band, is_last) = (Rc::clone(&band), here == if is_up { band.ranges.len() - 1 } else { 0 });
        html! { <button class="btn" type="button" tabindex="-1" aria-label={name.clone()} title={name} aria-disabled={is_last.then_some("true")} onclick={move |_| band.step_to_adjacent_range(is_up)}>{ sign }</button> }
    };
    let name = host.parameter_label(parameter, &band.scenario, lang);
    let described = hovered.filter(|index| *index < band.ranges.len()).unwrap_or(here);
    let legend = format!("{name} {}", band.describe_range(described));
    html! {
        <div {class} role="group" aria-label={title}>
            <svg
                ref={svg}
                width="100%"
                height={round(OUTCOME_BAR_HEIGHT_PX * lanes.scale)}
                role="slider"
                tabindex="0"
                aria-label={title}
                aria-valuemin="1"
                aria-valuemax={band.ranges.len().to_string()}
                aria-valuenow={(here + 1).to_string()}
                aria-valuetext={format!("{name} {}", band.describe_range(here))}
                {onkeydown}
                {onpointerdown}
                onpointermove={follow}
                onpointerup={release.clone()}
                onpointercancel={release}
                onpointerleave={move |_| hovered.set(None)}
            >
                { render_shape(row_label(if parameter.fault().is_some() { title } else { "" }, OUTCOME_BAR_HEIGHT_PX * lanes.scale / 2.0, &lanes)) }
                { shapes.0.clone() }
                { render_shape(band.draw_current_outline(here)) }
            </svg>
            <div class="strip-legend">
                { button(false, said!(lang, "Previous outcome"), "‹") }
                { button(true, said!(lang, "Next outcome"), "›") }
                <span>{ legend }</span>
                { shapes.1.clone() }
            </div>
        </div>
    }
}

/// Returns the pointer-down, pointer-move and pointer-up handlers. Dragging sets the parameter, and hovering selects
/// the range that the legend describes.
fn pointer_handlers(
    bar: &Rc<OutcomeBarLayout>,
    svg: &NodeRef,
    gesture: Rc<RefCell<Option<u32>>>,
    hovered: UseStateSetter<Option<usize>>,
) -> [Callback<PointerEvent>; 3] {
    let (host, parameter) = (&bar.host, bar.parameter);
    let follow = {
        let (bar, svg, gesture) = (Rc::clone(bar), svg.clone(), gesture.clone());
        move |event: PointerEvent| {
            let left =
                svg.cast::<web_sys::Element>().map_or(0.0, |svg| svg.get_bounding_client_rect().left());
            let reach =
                if event.pointer_type() == "touch" { SNAP_DISTANCES_PX.1 } else { SNAP_DISTANCES_PX.0 };
            let (found, gesture) =
                (bar.hit_test(f64::from(event.client_x()) - left, reach), *gesture.borrow());
            hovered.set(found.filter(|_| gesture.is_none()).map(|(index, _)| index));
            if let Some((_, value)) = found.filter(|_| gesture.is_some()) {
                bar.host.set_parameter(parameter, value, gesture);
            }
        }
    };
    let onpointerdown = {
        let (host, gesture, follow) = (host.clone(), gesture.clone(), follow.clone());
        move |event: PointerEvent| {
            if event.button() == 0 {
                capture_pointer(&event);
                gesture.replace(Some(host.new_gesture_id()));
                host.set_active_parameter(parameter, true);
                // A finger may be about to scroll the page.
                if event.pointer_type() != "touch" {
                    follow(event);
                }
            }
        }
    };
    let release = {
        let (host, follow) = (host.clone(), follow.clone());
        Callback::from(move |event: PointerEvent| {
            if event.type_() == "pointerup" {
                follow(event);
            }
            if gesture.take().is_some() {
                host.set_active_parameter(parameter, false);
            }
        })
    };
    [onpointerdown.into(), follow.into(), release]
}

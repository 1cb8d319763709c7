//! The editor of a goal: its claims, the fields that readers may change, and its solution.

use super::field::LocalizedTextInput;
use super::record;
use super::steps::edit_story_step;
use crate::controls::icons::{Icon, icon};
use crate::controls::{NumberBox, Picker, SegmentedControl, Toggle};
use crate::host::sliced::{run_cache_key, use_time_sliced};
use crate::host::{ByAddress, Host, PanelProps};
use crate::platform::dom;
use crate::words::{self, field_label, lesson as texts, localize};
use quorate::model::{Lang, Text, Time};
use quorate::scenario::{
    CAPTION_CHARS_MAX, CLAIMS_MAX, Claim, ClaimBound, DecisionScope, EDITABLE_FIELDS, EventPattern, Goal,
    LocalizedText, OccurrenceIndex, ReaderTask, Scenario,
};
use quorate::session::{Lesson, Session};
use std::rc::Rc;
use yew::prelude::*;

/// The scenario fields that a lesson author can let readers change to reach a goal. Other fields are listed only if
/// the goal's solution changes them.
const OFFERED_EDITABLE_FIELDS: [&str; 8] =
    ["weights", "thresholds", "faults", "by_hand", "settings", "flaws", "network", "clients"];

/// The element ID of the input for the lesson goal's first condition.
pub(super) const FIRST_CONDITION_INPUT_ID: &str = "lesson-condition";

/// Returns the goal at a story step, even if it has no claims yet, or `None` if the step is not a goal.
fn goal_at(scenario: &Scenario, place: usize) -> Option<&Goal> {
    match &scenario.story.get(place)?.task {
        ReaderTask::Reach(goal) => Some(goal),
        ReaderTask::Listen | ReaderTask::Answer(_) => None,
    }
}

/// Describes each condition that a run must meet to reach a lesson goal.
pub(super) fn describe_conditions(goal: &Goal, scenario: &Scenario, lang: Lang) -> Vec<String> {
    goal.claims
        .iter()
        .map(|claim| words::capitalize(claim.text_at(scenario.spec(), &scenario.sites).get(lang)))
        .collect()
}

/// Changes a goal in the story of the open scenario.
fn edit_goal(host: &Host, place: usize, gesture: Option<u32>, change: impl FnOnce(&mut Goal)) {
    edit_story_step(host, place, gesture, |story_step| {
        if let ReaderTask::Reach(goal) = &mut story_step.task {
            change(goal);
        }
    });
}

#[derive(Clone, PartialEq, Properties)]
pub(super) struct GoalEditorProps {
    pub(super) panel: PanelProps,
    /// The index of the goal's story step.
    pub(super) place: usize,
}

#[component]
pub(super) fn GoalEditor(props: &GoalEditorProps) -> Html {
    let GoalEditorProps { panel: PanelProps { host, lang, .. }, place } = props;
    let (lang, place) = (*lang, *place);
    let scenario = host.read(|session| Rc::clone(session.scenario()));
    let goal = goal_at(&scenario, place).cloned();
    // The fields that can be ticked, and whether the solution needs each of them.
    let needed = use_memo((ByAddress(Rc::clone(&scenario)), place), |(ByAddress(scenario), place)| {
        let Some(goal) = goal_at(scenario, *place) else { return Vec::new() };
        let is_other = |field: &&str| {
            !OFFERED_EDITABLE_FIELDS.contains(field) && goal.solution.fields().any(|own| own == *field)
        };
        let fields =
            OFFERED_EDITABLE_FIELDS.into_iter().chain(EDITABLE_FIELDS.iter().copied().filter(is_other));
        let needed = goal.solution.needed(scenario);
        fields.map(|field| (field, needed.contains(&field))).collect()
    });
    let Some(goal) = goal else { return html! { <div /> } };
    // Attacks and choices are written in the file, and the solution must not set their fields.
    let is_solution_fixed = goal.attacks.is_some() || !goal.choices.is_empty();
    let hint = host.callback(move |host, (words, gesture): (LocalizedText, u32)| {
        edit_goal(host, place, Some(gesture), |goal| goal.hint = words);
    });
    let fields = needed.iter().map(|(field, is_needed)| {
        let (field, is_needed) = (*field, *is_needed);
        let is_allowed = goal.solution.fields().any(|own| own == field);
        let (host, scenario) = (host.clone(), Rc::clone(&scenario));
        let onchange = Callback::from(move |_: Event| {
            edit_goal(&host, place, None, |goal| {
                goal.solution = goal.solution.clone().allowing(field, !is_allowed, &scenario);
            });
        });
        html! {
            <li key={field}>
                <label><input type="checkbox" checked={is_allowed} disabled={is_needed || is_solution_fixed} {onchange} />{ field_label(field, lang) }</label>
            </li>
        }
    });
    let begin = host.callback(move |host, _: MouseEvent| {
        host.perform(Lesson::Record(place));
        dom::focus_soon(record::RECORDER_HEADING_ID.to_owned());
    });
    let grades = [words::GRADE_1, words::GRADE_2, words::GRADE_3].map(|text| text.get(lang).into()).to_vec();
    let on_pick = host.callback(move |host, grade: usize| {
        edit_goal(host, place, None, |goal| goal.grade = grade as u8 + 1)
    });
    let on_shown =
        host.callback(move |host, shown: bool| edit_goal(host, place, None, |goal| goal.secret = !shown));
    let record = if goal.solution.is_recorded() { texts::TASK_RECORD_ANEW } else { texts::TASK_RECORD };
    html! {
        <>
            <GoalConditionList panel={props.panel.clone()} {place} goal={goal.clone()} />
            <button id={record::RECORD_BUTTON_ID} class="btn" type="button" disabled={goal.claims.is_empty() || is_solution_fixed} onclick={begin}>{ record.get(lang) }</button>
            <fieldset class="lesson-group lesson-may">
                <legend>{ texts::TASK_MAY.get(lang) }</legend>
                <ul>{ for fields }</ul>
            </fieldset>
            <div class="row wrap">
                <span class="row-label">{ texts::TASK_GRADE.get(lang) }</span>
                <SegmentedControl label={texts::TASK_GRADE.get(lang)} options={grades} chosen={usize::from(goal.grade).checked_sub(1)} {on_pick} />
            </div>
            <Toggle label={texts::TASK_SHOWN.get(lang)} on={!goal.secret} on_switch={on_shown} />
            <LocalizedTextInput host={host.clone()} id="lesson-hint" label={texts::TASK_HINT.get(lang)} {lang} words={goal.hint.clone()} most={CAPTION_CHARS_MAX} on_write={hint} />
        </>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct GoalConditionListProps {
    panel: PanelProps,
    place: usize,
    goal: Goal,
}

/// Edits the conditions of a lesson goal. The author picks them from the conditions that are false in the current
/// run, and none is preselected.
#[component]
fn GoalConditionList(props: &GoalConditionListProps) -> Html {
    let GoalConditionListProps { panel: PanelProps { host, lang, .. }, place, goal } = props;
    let (lang, place) = (*lang, *place);
    let key = host.read(|session| run_cache_key(session, session.first().run()));
    let census: Option<Rc<OccurrenceIndex>> = use_time_sliced(host, key, |session| {
        let claims = session.scenario().goal_claims(Time(0));
        let mut census = Some(OccurrenceIndex::new(&claims, session.first().run()));
        Some(Box::new(move |session: &Session| {
            census.take_if(|census| census.advance(session.first().run()))
        }))
    });
    let (open, properties, nodes) = host.read(|session| {
        let (scenario, run) = (session.scenario(), session.first().run());
        let open = census.as_ref().map(|census| scenario.open_claims(census, run, session.frame().at));
        (open.unwrap_or_default(), scenario.property_claims(run), scenario.instances())
    });
    let others: Rc<[Claim]> = open.iter().filter(|other| !goal.claims.contains(other)).copied().collect();
    // A claim about properties that is true from the start is still useful as an additional condition.
    let met = std::iter::once(Claim::CLEAN).chain(properties);
    let met = met.filter(|claim| !goal.claims.contains(claim) && !open.contains(claim));
    let further: Rc<[Claim]> = others.iter().copied().chain(met).collect();
    // One extra row lets the author add a claim.
    let count = CLAIMS_MAX.min(goal.claims.len() + 1);
    let rows = (0..count).map(|row| {
        let others = Rc::clone(if row == 0 { &others } else { &further });
        let claim = goal.claims.get(row).copied();
        html! { <GoalConditionRow key={row} host={host.clone()} {lang} {place} {row} {claim} {others} is_checking={census.is_none()} {nodes} /> }
    });
    html! {
        <fieldset class="lesson-group">
            <legend>{ texts::TASK_CLAIMS.get(lang) }</legend>
            <ul>{ for rows }</ul>
            if goal.claims.is_empty() { <p class="hint">{ texts::TASK_FROM.get(lang) }</p> }
        </fieldset>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct GoalConditionRowProps {
    host: Host,
    lang: Lang,
    /// The index of the goal's story step.
    place: usize,
    /// The index of this row's condition among the goal's conditions.
    row: usize,
    /// The goal condition that this row edits, or `None` for the row that adds a new condition.
    claim: Option<Claim>,
    /// The conditions that the author can choose instead of this row's.
    others: Rc<[Claim]>,
    /// Whether the list of conditions to choose from is still being computed.
    is_checking: bool,
    /// The number of nodes.
    nodes: usize,
}

/// Edits one of the conditions that a run must meet to reach a lesson goal.
#[component]
fn GoalConditionRow(props: &GoalConditionRowProps) -> Html {
    let GoalConditionRowProps { host, lang, place, row, claim, others, is_checking, nodes } = props;
    let (lang, place, row, nodes, claim) = (*lang, *place, *row, *nodes, claim.as_ref());
    let (spec, sites) = host.read(|session| (session.scenario().spec(), session.scenario().sites.clone()));
    let text = |claim: &Claim| AttrValue::from(words::capitalize(claim.text_at(spec, &sites).get(lang)));
    let n = (row + 1).to_string();
    let named = |text: Text| localize(text, lang, &[("n", &n)]);
    let first = match claim {
        Some(claim) => text(claim),
        None if *is_checking => texts::DOUBT_CHECKING.get(lang).into(),
        None if row == 0 => texts::TASK_CHOOSE.get(lang).into(),
        None => texts::TASK_AND.get(lang).into(),
    };
    let options = std::iter::once(first.clone()).chain(others.iter().map(text)).collect::<Vec<_>>();
    let put = host.callback(move |host, claim: Option<Claim>| {
        edit_goal(host, place, None, |goal| {
            let rest = goal.claims.split_off(row.min(goal.claims.len()));
            goal.claims.extend(claim.into_iter().chain(rest.into_iter().skip(1)));
        });
    });
    let on_pick = {
        let (put, others) = (put.clone(), Rc::clone(others));
        Callback::from(move |option: usize| {
            if let Some(other) = option.checked_sub(1).and_then(|option| others.get(option)) {
                put.emit(Some(*other));
            }
        })
    };
    let own = claim.map(|claim| {
        let (remove, name) = (put.reform(|_: MouseEvent| None), named(texts::TASK_AND_REMOVE));
        (
            html! { <button class="btn icon-only" type="button" aria-label={name.clone()} title={name} onclick={remove}>{ icon(Icon::Trash) }</button> },
            html! { <ClaimBoundsEditor host={host.clone()} claim={*claim} {nodes} {lang} name={named(texts::TASK_CLAIM)} on_change={put.reform(Some)} /> },
        )
    });
    let (remove, bounds) = own.unzip();
    html! {
        <li>
            <div class="lesson-answer">
                <div class={classes!("condition", claim.is_none().then_some("unchosen"))}>
                    <span aria-hidden="true">{ first }</span>
                    <Picker id={(row == 0).then_some(FIRST_CONDITION_INPUT_ID)} label={named(texts::TASK_CLAIM)} {options} chosen=0 {on_pick} />
                </div>
                { for remove }
            </div>
            if let Some(meaning) = claim.and_then(|claim| property_hint(claim, lang)) { <p class="hint">{ meaning }</p> }
            { for bounds }
        </li>
    }
}

/// Returns the definition of the property that a claim refers to, or a warning if the claim matches any property.
fn property_hint(claim: &Claim, lang: Lang) -> Option<String> {
    if matches!(claim.what, EventPattern::Violated(None) | EventPattern::Stuck(None)) && claim.at_least > 0 {
        return Some(texts::TASK_ANY_PROPERTY.get(lang).to_owned());
    }
    let property = claim.what.property()?;
    let values = [("name", property.name.get(lang)), ("statement", property.statement.get(lang))];
    Some(localize(texts::TASK_PROPERTY, lang, &values))
}

#[derive(Clone, PartialEq, Properties)]
struct ClaimBoundsEditorProps {
    host: Host,
    claim: Claim,
    /// The number of nodes.
    nodes: usize,
    lang: Lang,
    /// The name of the claim for screen readers.
    name: AttrValue,
    on_change: Callback<Claim>,
}

/// Inputs that set on which node, how often and in which time window a goal condition's event must occur.
#[component]
fn ClaimBoundsEditor(props: &ClaimBoundsEditorProps) -> Html {
    let ClaimBoundsEditorProps { host, claim, nodes, lang, name, on_change } = props;
    let (claim, lang) = (*claim, *lang);
    let number = |text: Text, value: Option<f64>, bound: fn(Option<f64>) -> ClaimBound, empty: Text| {
        let on_change = on_change.reform(move |value| claim.with_bound(bound(value)));
        let text = text.get(lang);
        html! {
            <>
                <span aria-hidden="true">{ text }</span>
                <NumberBox label={format!("{name}: {text}")} {value} min=0.0 max=1e6 placeholder={empty.get(lang)} {on_change} />
            </>
        }
    };
    let places = claim.what.location_variants(*nodes);
    let place = places.iter().position(|what| *what == claim.what).map(|chosen| {
        let options: Vec<AttrValue> = places.iter().map(|what| describe_location(host, *what, lang).into()).collect();
        let (on_change, places) = (on_change.clone(), places.clone());
        let on_pick = Callback::from(move |place: usize| {
            if let Some(what) = places.get(place) {
                on_change.emit(Claim { what: *what, ..claim });
            }
        });
        html! { <div><Picker label={format!("{name}: {}", texts::TASK_PLACE.get(lang))} {options} {chosen} {on_pick} /></div> }
    });
    // A property changes its status only once, so there is no count.
    let is_counted =
        !matches!(claim.what, EventPattern::Violated(_) | EventPattern::Stuck(_) | EventPattern::Reached(_));
    html! {
        <div class="bounds">
            { for place }
            if is_counted {
                <div>
                    { number(texts::TASK_LEAST, Some(f64::from(claim.at_least)), |least| ClaimBound::Least(count_from_input(least).unwrap_or(0)), texts::TASK_ANY) }
                    { number(texts::TASK_MOST, claim.at_most.map(f64::from), |most| ClaimBound::Most(count_from_input(most)), texts::TASK_ANY) }
                    <span>{ texts::TASK_TIMES.get(lang) }</span>
                </div>
            }
            <div>
                { number(texts::TASK_SINCE, Some(claim.from.as_ms()), |from| ClaimBound::From(time_from_input(from).unwrap_or_default()), texts::TASK_END) }
                { number(texts::TASK_UNTIL, claim.by.map(Time::as_ms), |by| ClaimBound::By(time_from_input(by)), texts::TASK_END) }
                <span>{ words::MS.get(lang) }</span>
            </div>
        </div>
    }
}

fn count_from_input(typed: Option<f64>) -> Option<u32> {
    typed.map(|typed| typed as u32)
}

/// Converts an input value in ms to a time.
fn time_from_input(typed: Option<f64>) -> Option<Time> {
    typed.map(|ms| Time((ms * 1e3).round() as u64))
}

/// Describes where a claim's event must happen: on a given node, on every node or on any node.
fn describe_location(host: &Host, what: EventPattern, lang: Lang) -> String {
    match (what, what.node()) {
        (_, Some(node)) => host.node_name(node),
        (EventPattern::Decided { at: DecisionScope::Everywhere, .. }, None) => {
            texts::TASK_EVERYWHERE.get(lang).to_owned()
        }
        (_, None) => texts::TASK_ANYWHERE.get(lang).to_owned(),
    }
}

//! Shows the status of every property at the playhead.

use super::InspectorTab;
use super::session_guarantees::SessionGuaranteesPanel;
use crate::controls::icons::{Icon, icon};
use crate::controls::terms::render_with_tooltips;
use crate::host::{Host, PanelProps};
use crate::lesson::ClaimList;
use crate::platform::dom;
use crate::words::{self, localize};
use quorate::model::{
    Lang, NodeSet, PropertyKind, PropertyResult as Stands, PropertyStatus, Text, Time, Witness,
};
use quorate::session::{Playback, Selection, Session, Side};
use quorate::sim::SimulatedRun;
use quorate::verdict::Finding;
use quorate::view::{CheckStatus, StatusStyle, VerdictBadge, lagging_nodes, property_result_time};
use yew::prelude::*;

/// The element ID of the card for the selected violation or missed deadline.
const SELECTED_CARD_ID: &str = "chosen-check";

/// A property and its status at the playhead.
#[derive(Clone, PartialEq)]
struct PropertyView {
    property: Stands,
    status_at_playhead: CheckStatus,
    /// The lagging nodes, if they are the only reason that the property missed its deadline.
    lagging_nodes: Option<NodeSet>,
    /// Whether the property missed its deadline although the cluster is not stuck.
    is_late_but_not_stuck: bool,
    /// Whether the property was skipped because it does not apply to the run.
    is_skipped: bool,
    /// The time at which the property's result is determined, and the evidence if it is violated or misses its
    /// deadline.
    deciding_event: Option<(Time, Option<Witness>)>,
}

impl PropertyView {
    fn status_style(&self) -> StatusStyle {
        if self.is_late_but_not_stuck { StatusStyle::Open } else { self.status_at_playhead.style() }
    }

    fn status_icon(&self) -> Icon {
        if self.is_late_but_not_stuck { Icon::Clock } else { status_icon(self.status_at_playhead) }
    }
}

fn property_views(session: &Session) -> Vec<PropertyView> {
    let (run, frame) = (session.run(), session.frame());
    let is_skipped = |property: &Stands| {
        run.undecided().iter().any(|doubt| doubt.property == property.word && doubt.is_skipped())
    };
    let of = |property: Stands| PropertyView {
        status_at_playhead: CheckStatus::of(&property, run, frame),
        lagging_nodes: lagging_nodes(&property, run),
        is_late_but_not_stuck: matches!(property.fate, PropertyStatus::Stuck(index) if !quorate::check::is_stuck(run, &run.stuck()[index])),
        is_skipped: is_skipped(&property),
        deciding_event: property_result_time(&property, run)
            .filter(|_| !is_skipped(&property))
            .map(|(at, witness)| (at, witness.cloned())),
        property,
    };
    run.standings().into_iter().map(of).collect()
}

/// Returns the selection that highlights a property's violation or missed deadline.
const fn selection_for(outcome: PropertyStatus) -> Selection {
    match outcome {
        PropertyStatus::Broken(index) => Selection::Violation(index),
        PropertyStatus::Stuck(index) => Selection::Stuck(index),
        PropertyStatus::Open | PropertyStatus::True { .. } => Selection::Nothing,
    }
}

fn seek_on_click(host: &Host, outcome: PropertyStatus, at: Time) -> Callback<MouseEvent> {
    host.callback(move |host, _| seek_to_deciding_event(host, outcome, at))
}

/// Moves the playhead to the event that decides a property, and selects it.
fn seek_to_deciding_event(host: &Host, outcome: PropertyStatus, at: Time) {
    host.pause_at(at);
    if let PropertyStatus::True { at: when, event, .. } = outcome
        && when == at
    {
        // Other events may have the same timestamp, so seek to the exact trace record.
        let record = host.read(|session| {
            let trace = session.run().trace();
            trace.event(event).first().map(|_| trace.records_until(event - 1))
        });
        if let Some(record) = record {
            host.perform(Playback::SeekRecord(record));
        }
    }
    if selection_for(outcome) != Selection::Nothing {
        host.perform(Playback::Select(selection_for(outcome)));
    }
}

/// A small button that shows the run's verdict. Clicking it opens the Checks tab and jumps to the violation, if any.
#[component]
pub(crate) fn VerdictButton(props: &PanelProps) -> Html {
    let PanelProps { host, lang, .. } = props;
    let lang = *lang;
    let (badge, goal, computed) = host.read(|session| {
        let (here, beside) = match session.focus() {
            Side::First => (Side::First, Side::Second),
            Side::Second => (Side::Second, Side::First),
        };
        let own = (here, session.focused(), session.focused().badge());
        // If there are two runs, the one with the worse outcome is shown.
        let other = session.lab(beside).map(|lab| (beside, lab, lab.badge()));
        let (side, lab, badge) = other.filter(|(.., other)| other.outcome() < own.2.outcome()).unwrap_or(own);
        let goal = badge.finding.map(|finding| (side, finding_status_and_time(finding, lab.run())));
        (badge, goal, session.computing().is_none())
    });
    let click = host.callback(move |host, _: MouseEvent| {
        if let Some((side, (outcome, at))) = goal {
            host.perform(Playback::Look(side));
            seek_to_deciding_event(host, outcome, at);
        }
        host.show_inspector_tab(InspectorTab::Checks);
    });
    let text = words::findings::badge_text(&badge, computed, lang);
    let loss = if badge.also_lost_write { words::AND_LOST.get(lang) } else { "" };
    let whole = AttrValue::from(text.clone() + loss);
    let count = match badge.finding {
        Some(_) => (1 + badge.other_finding_count).to_string(),
        None if badge.skipped_check_count > 0 => format!(
            "{}/{}",
            badge.checked_property_count,
            badge.checked_property_count + badge.skipped_check_count
        ),
        None => badge.checked_property_count.to_string(),
    };
    html! {
        <button class={classes!("pill", "checks-pill", status_css_class(badge.style))} type="button" aria-label={whole.clone()} title={whole} onclick={click}>
            { icon(verdict_icon(badge.style)) }
            <span class="not-phone">{ text }<span class="checks-loss">{ loss }</span></span>
            <span class="phone-only">{ count }</span>
        </button>
    }
}

/// Returns the status of a finding's property, if it has one, and the time at which the finding is decided.
fn finding_status_and_time(finding: Finding, run: &dyn SimulatedRun) -> (PropertyStatus, Time) {
    let property = run.standings().into_iter().find(|property| Some(property.word) == finding.property());
    let turn = property.and_then(|property| Some((property.fate, property_result_time(&property, run)?.0)));
    turn.unwrap_or((PropertyStatus::Open, run.computed()))
}

const fn verdict_icon(face: StatusStyle) -> Icon {
    match face {
        StatusStyle::Good | StatusStyle::Open => Icon::Check,
        StatusStyle::Bad => Icon::Cross,
        StatusStyle::Later => Icon::Clock,
        StatusStyle::Unknown => Icon::Help,
    }
}

/// Renders the run's problems that do not belong to any checked property, and a note on skipped checks.
fn render_non_property_findings(session: &Session, lang: Lang) -> Html {
    let (verdict, run) = (session.focused().verdict(), session.run());
    let of_end = verdict.findings.iter().filter(|finding| finding.property().is_none());
    let item = |finding: &Finding| {
        let (face, text) = (
            VerdictBadge::finding_style(*finding, run, session.frame()),
            words::findings::describe_finding(*finding, lang),
        );
        html! { <li class={classes!("check", status_css_class(face))}>{ icon(verdict_icon(face)) }<span>{ text }</span></li> }
    };
    let unchecked = words::findings::skipped_checks_note(session, lang).map(|text| {
        html! { <li class="check unknown">{ icon(Icon::Help) }<span>{ text }</span></li> }
    });
    let items: Vec<Html> = of_end.map(item).chain(unchecked).collect();
    html! { <div>if !items.is_empty() { <ul class="check-group">{ for items }</ul> }</div> }
}

const fn status_css_class(face: StatusStyle) -> &'static str {
    match face {
        StatusStyle::Good => "good",
        StatusStyle::Bad => "bad",
        StatusStyle::Later => "later",
        StatusStyle::Open => "open",
        StatusStyle::Unknown => "unknown",
    }
}

const fn status_icon(check: CheckStatus) -> Icon {
    match check {
        CheckStatus::Holds | CheckStatus::Came(_) => Icon::Check,
        CheckStatus::Broken(_) => Icon::Cross,
        CheckStatus::Stuck(_) => Icon::StopSign,
        CheckStatus::Breaks(_)
        | CheckStatus::WillBeStuck(_)
        | CheckStatus::Comes(_)
        | CheckStatus::Waits(_) => Icon::Clock,
        CheckStatus::NotJudged(_) | CheckStatus::Never => Icon::Dash,
        CheckStatus::Undecided(_) | CheckStatus::Partly(_) => Icon::Help,
    }
}

fn describe_status(host: &Host, view: &PropertyView, lang: Lang) -> String {
    let (text, at) = view.status_at_playhead.text(view.property.kind);
    let text = if view.is_late_but_not_stuck { words::ONLY_LATE } else { text };
    let text = if view.is_skipped { words::NOT_CHECKED } else { text };
    let (text, nodes) = view
        .lagging_nodes
        .map_or((text, String::new()), |nodes| (words::LEFT_BEHIND, host.format_node_list(nodes, lang)));
    localize(text, lang, &[("at", &at.map(words::format_time).unwrap_or_default()), ("nodes", &nodes)])
}

/// A compact property list for the Why tab. It shows the safety properties and any property that missed its deadline.
#[component]
pub(crate) fn ChecksSummary(props: &PanelProps) -> Html {
    let lang = props.lang;
    let all = props.host.read(property_views);
    let is_listed = |seen: &&PropertyView| match (seen.property.kind, seen.property.fate) {
        (PropertyKind::Always, _) | (_, PropertyStatus::Stuck(_)) => true,
        (_, PropertyStatus::Open | PropertyStatus::Broken(_) | PropertyStatus::True { .. }) => false,
    };
    let line = |seen: &PropertyView| {
        let state = describe_status(&props.host, seen, lang);
        let later = if seen.status_at_playhead == CheckStatus::Holds { String::new() } else { state.clone() };
        html! {
            <li key={seen.property.word.id} class={classes!("check", status_css_class(seen.status_style()))} title={state.clone()}>
                { icon(seen.status_icon()) }
                <span>{ words::capitalize(seen.property.word.name.get(lang)) }</span>
                <span class="unseen">{ state }</span>
                <small aria-hidden="true">{ later }</small>
            </li>
        }
    };
    html! {
        <section class="part" aria-label={words::CHECKS_TITLE.get(lang)}>
            <h2>{ words::CHECKS_TITLE.get(lang) }</h2>
            <ul class="checks">{ for all.iter().filter(is_listed).map(line) }</ul>
            { props.host.read(|session| render_non_property_findings(session, lang)) }
        </section>
    }
}

/// The groups of properties, in the order in which they are shown.
#[derive(Clone, Copy, PartialEq, Eq)]
enum PropertyGroup {
    Always,
    ClientVisible,
    Eventually,
    Sometimes,
}

impl PropertyGroup {
    const ALL: [Self; 4] = [Self::Always, Self::ClientVisible, Self::Eventually, Self::Sometimes];

    const fn for_property(property: &Stands) -> Self {
        match property.kind {
            PropertyKind::Always if property.of_clients => Self::ClientVisible,
            PropertyKind::Always => Self::Always,
            PropertyKind::Eventually => Self::Eventually,
            PropertyKind::Sometimes => Self::Sometimes,
        }
    }

    const fn name(self) -> Text {
        match self {
            Self::Always => words::ALWAYS,
            Self::ClientVisible => words::SEEN_BY_CLIENTS,
            Self::Eventually => words::EVENTUALLY,
            Self::Sometimes => words::SOMETIMES,
        }
    }
}

/// All properties with their descriptions and status, and the witness of each violation.
#[component]
pub(crate) fn ChecksTab(props: &PanelProps) -> Html {
    let lang = props.lang;
    let (all, computed, recovery_start, selected) = props.host.read(|session| {
        let run = session.run();
        (property_views(session), run.computed(), run.plan().calm_from(run.end()), session.selection())
    });
    use_effect_with(selected, |_| dom::scroll_into_view(SELECTED_CARD_ID));
    let group = |group: PropertyGroup| {
        let members = || all.iter().filter(|view| PropertyGroup::for_property(&view.property) == group);
        if members().next().is_none() && group != PropertyGroup::ClientVisible {
            return html! { <div key={group.name().en} /> };
        }
        let hint = match group {
            PropertyGroup::Always => {
                localize(words::CHECKED_TO, lang, &[("at", &words::format_time(computed))])
            }
            PropertyGroup::ClientVisible => words::CLIENTS_HINT.get(lang).to_owned(),
            PropertyGroup::Eventually if recovery_start == Time(0) => words::CALM_ALWAYS.get(lang).to_owned(),
            PropertyGroup::Eventually => {
                localize(words::CALM_FROM, lang, &[("at", &words::format_time(recovery_start))])
            }
            PropertyGroup::Sometimes => words::SOMETIMES_HINT.get(lang).to_owned(),
        };
        html! {
            <section key={group.name().en} class="check-group" aria-label={group.name().get(lang)}>
                <h2>{ group.name().get(lang) }</h2>
                <p class="hint">{ hint }</p>
                <ul class="cards">{ for members().map(|view| render_property_card(props, view, selected)) }</ul>
                if group == PropertyGroup::ClientVisible {
                    <SessionGuaranteesPanel ..props.clone() />
                }
            </section>
        }
    };
    html! {
        <section class="part" aria-label={words::CHECKS_TITLE.get(lang)}>
            { props.host.read(|session| render_non_property_findings(session, lang)) }
            if all.is_empty() {
                <p class="hint">{ words::NO_CHECKS.get(lang) }</p>
            }
            { for PropertyGroup::ALL.into_iter().map(group) }
            if !props.host.read(Session::plays_recording) { <ClaimList ..props.clone() /> }
        </section>
    }
}

fn render_property_card(props: &PanelProps, view: &PropertyView, selected: Selection) -> Html {
    let lang = props.lang;
    let PropertyView { property: stands, .. } = view;
    let own = selection_for(stands.fate);
    let chosen = own != Selection::Nothing && own == selected;
    let point = stands.kind == PropertyKind::Sometimes;
    let classes = classes!(
        "card",
        "property",
        status_css_class(view.status_style()),
        chosen.then_some("chosen"),
        point.then_some("point"),
        (stands.kind != PropertyKind::Always).then_some("timed")
    );
    html! {
        <li key={stands.word.id} id={chosen.then_some(SELECTED_CARD_ID)} class={classes}>
            <div class="check">
                { icon(view.status_icon()) }
                <b>{ words::capitalize(stands.word.name.get(lang)) }</b>
                <span class="state">{ describe_status(&props.host, view, lang) }</span>
                <span class="check-jump">{ render_jump_button(props, view) }</span>
            </div>
            <p>{ render_with_tooltips(&props.host.apply_names(&words::capitalize(stands.word.statement.get(lang))), lang) }</p>
            <p class="unpromised">{ explain_missing_guarantee(props, stands) }</p>
            <div>{ render_witness(props, view) }</div>
        </li>
    }
}

/// Explains why the protocol does not guarantee a property. Returns an empty string if it does.
fn explain_missing_guarantee(props: &PanelProps, property: &Stands) -> String {
    if property.guaranteed {
        return String::new();
    }
    let lang = props.lang;
    props.host.read(|session| {
        let scenario = session.focused().scenario();
        let plan = scenario.plan();
        if let Some(why) = scenario.entry.unmet_condition(property.word.id, &plan, &scenario.settings) {
            return localize(words::NOT_PROMISED_HERE, lang, &[("why", &why.get(lang).replace('`', ""))]);
        }
        let Some(known) =
            scenario.entry.unpromised(property.word.id).filter(|_| scenario.entry.tolerates(&plan))
        else {
            let why = scenario.spec().byzantine.map_or(words::NOT_WITH_LIARS, |_| words::TOO_MANY_LIARS);
            return why.get(lang).to_owned();
        };
        let text = localize(words::NOT_PROMISED, lang, &[("why", &words::capitalize(known.why.get(lang)))]);
        if known.assumes.is_empty() {
            return text;
        }
        let list = |texts: Vec<Text>| {
            let texts: Vec<&str> = texts.into_iter().map(|text| text.get(lang)).collect();
            texts.join(lang.marks().list)
        };
        let assumed = list(known.assumes.iter().map(|one| one.text()).collect());
        let broken =
            list(known.assumes.iter().filter_map(|one| one.broken_by(&plan, &scenario.settings)).collect());
        let said = if broken.is_empty() { words::ASSUMED } else { words::ASSUMED_IN_VAIN };
        localize(said, lang, &[("text", &text), ("assumed", &assumed), ("broken", &broken)])
    })
}

/// Renders a button that jumps to the time at which a property became true.
fn render_jump_button(props: &PanelProps, view: &PropertyView) -> Html {
    let Some((at, None)) = view.deciding_event else { return html! { <span /> } };
    let name = localize(
        words::GO_TO_POINT,
        props.lang,
        &[("name", view.property.word.name.get(props.lang)), ("at", &words::format_time(at))],
    );
    html! {
        <button class="btn small" type="button" title={name.clone()} aria-label={name} onclick={seek_on_click(&props.host, view.property.fate, at)}>{ words::GO.get(props.lang) }</button>
    }
}

fn render_witness(props: &PanelProps, view: &PropertyView) -> Html {
    let lang = props.lang;
    let Some((at, Some(witness))) = &view.deciding_event else { return html! { <span /> } };
    let quorums = witness.quorums.map(|(one, other)| {
        html! {
            <p class="two-quorums">
                { words::TWO_QUORUMS.get(lang) }{ lang.marks().colon }<b>{ props.host.format_node_set(one) }</b>{ " · " }<b>{ props.host.format_node_set(other) }</b>
            </p>
        }
    });
    let nodes = (witness.nodes != NodeSet::EMPTY).then(|| {
        localize(words::CONCERNS, lang, &[("nodes", &props.host.format_node_list(witness.nodes, lang))])
    });
    let go = match view.property.kind {
        PropertyKind::Eventually => words::JUMP_TO_STUCK,
        PropertyKind::Always | PropertyKind::Sometimes => words::JUMP_TO,
    };
    html! {
        <div class="witness">
            <p>{ props.host.apply_names(&witness.sentence(lang)) }</p>
            <div>{ quorums }</div>
            <small>{ nodes }</small>
            <div><button class="btn small" type="button" onclick={seek_on_click(&props.host, view.property.fate, *at)}>{ go.get(lang) }</button></div>
        </div>
    }
}

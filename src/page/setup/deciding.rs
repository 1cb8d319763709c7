//! Controls for the settings that determine a run's outcome when votes alone do not. They are shown next to the
//! votes bar.

use super::{SetupSectionProps, render_setting_row, settings, systems};
use crate::controls::stepper::render_stepper;
use crate::host::{ByAddress, PanelProps};
use crate::words::{self, localize};
use quorate::check::WRITES_KEPT;
use quorate::model::{Setting, SettingKind, SettingValue};
use quorate::session::Session;
use quorate::sim::Plan;
use std::rc::Rc;
use yew::prelude::*;

/// Renders the quorum system picker if the scenario uses a quorum system, or else controls for the protocol
/// settings that most affect the run's outcome.
pub(crate) fn render_deciding_settings(panel: &PanelProps) -> Option<Html> {
    let host = &panel.host;
    let (scenario, promotes) = host.read(|session| {
        (Rc::clone(session.focused().scenario()), session.focused().layout().has_external_promotion)
    });
    let may_edit = |field| host.read(|session| session.may_edit(field));
    let (entry, has_system) = (scenario.entry, scenario.quorums.is_some());
    let part = SetupSectionProps {
        host: host.clone(),
        scenario: ByAddress(scenario),
        lang: panel.lang,
        trouble: None,
    };
    if has_system {
        return Some(
            html! { <>if may_edit("quorums") { <systems::QuorumSystemPicker ..part.clone() /> }<systems::QuorumSystemDiagram ..part /></> },
        );
    }
    // For protocols with votes, the Details view lists these settings among the others.
    let ids = part
        .scenario
        .0
        .key_setting_ids()
        .filter(|_| may_edit("settings") && (promotes || host.is_narrated()));
    let mut own = ids.filter_map(|id| entry.spec.settings.iter().find(|setting| setting.id == id));
    if !promotes {
        return own.next().map(|setting| settings::render_control(&part, setting));
    }
    let controls = own.map(|setting| html! { <div key={setting.id} title={setting.help.get(part.lang)}>{ render_control(&part, setting) }</div> });
    Some(html! { <><div class="votes-settings">{ for controls }</div>{ render_durability_note(&part) }</> })
}

/// Renders a setting's control. Numeric settings count replicas here, so they get plus and minus buttons.
fn render_control(part: &SetupSectionProps, setting: &'static Setting) -> Html {
    let (scenario, lang, host) = (&part.scenario.0, part.lang, part.host.clone());
    let (SettingKind::Number { least, most, .. }, Some(SettingValue::Number(now))) =
        (setting.kind, scenario.settings.get(setting.id))
    else {
        return settings::render_control(part, setting);
    };
    let (name, set) = (host.setting_name(setting, lang), settings::setter(part, setting));
    let on_step = Callback::from(move |by| set(now.saturating_add_signed(by).into(), None));
    let names = [words::ONE_FEWER, words::ONE_MORE].map(|text| localize(text, lang, &[("what", name)]));
    render_setting_row(name, "", render_stepper(now, least..=most, names, &on_step))
}

/// Renders a note that says whether an acknowledged write can be lost.
fn render_durability_note(part: &SetupSectionProps) -> Html {
    let (scenario, lang, host) = (&part.scenario.0, part.lang, part.host.clone());
    let never = scenario.entry.unpromised(WRITES_KEPT).map(|known| known.why);
    let unmet = |plan: &Plan| scenario.entry.unmet_condition(WRITES_KEPT, plan, &scenario.settings);
    let plan = scenario.plan();
    let why = never.or_else(|| unmet(&plan));
    // A fault that voids the guarantee cannot necessarily lose a write, because every server may hold every write.
    let is_lost =
        |session: &Session| session.run().violations().iter().any(|one| one.property.id == WRITES_KEPT);
    let calm = Plan { topology: plan.topology.clone(), ..Plan::calm(plan.rule.clone(), 0) };
    let can_lose = never.is_some() || unmet(&calm).is_some() || host.read(is_lost);
    let warning = if can_lose { words::CAN_BE_LOST } else { words::NOT_PROMISED_KEPT };
    let (class, text) = match (scenario.ignored_setup().or_else(|| scenario.settings_warning()), why) {
        (Some(objection), _) => ("bad", objection.sentence(lang).replace('`', "")),
        (None, Some(why)) => ("bad", localize(warning, lang, &[("why", why.get(lang))]).replace('`', "")),
        _ if !scenario.entry.tolerates(&plan) => ("bad", words::NOT_WITH_LIARS.get(lang).to_owned()),
        _ if scenario.guarantees_with_power_cut(WRITES_KEPT) => {
            ("", words::KEPT_UNLESS_FORCED.get(lang).to_owned())
        }
        _ => ("", words::KEPT_UNLESS_UNPLUGGED.get(lang).to_owned()),
    };
    // Showing a failure opens another scenario, which a goal or an embed may forbid. It is unnecessary if this run
    // already has a violation.
    let is_wanted = |session: &Session| session.may_rename() && session.run().violations().is_empty();
    let show = (why.is_some() && host.read(is_wanted)).then(|| {
        html! { <button class="btn primary" type="button" onclick={move |_| host.find_counterexample()}>{ words::SHOW_BREAK.get(lang) }</button> }
    });
    html! { <div class={classes!("votes-outlook", class)}><p role="status">{ text }</p>{ for show }</div> }
}

//! Chooses the protocol and the number of nodes.

use super::SetupSectionProps;
use crate::controls::{NumberBox, Picker};
use crate::script::{self, words::OWN_NODE};
use crate::words::{self, compare as texts};
use quorate::catalogue::PROTOCOLS;
use quorate::model::NODES_MAX;
use quorate::session::{Playback, SetupEdit, Side};
use yew::prelude::*;

#[component]
pub(super) fn ProtocolSection(props: &SetupSectionProps) -> Html {
    let SetupSectionProps { host, scenario, lang, .. } = props;
    let (scenario, lang) = (&scenario.0, *lang);
    let spec = scenario.spec();
    let pick = host.callback(|host, place: usize| {
        if let Some(entry) = PROTOCOLS.get(place) {
            host.perform(SetupEdit::Protocol(entry));
        } else {
            script::switch_to_user_code(host);
        }
    });
    let type_count = host.callback(|host, count: Option<f64>| {
        if let Some(count) = count {
            host.perform(SetupEdit::Nodes(count as usize));
        }
    });
    let mut names =
        PROTOCOLS.iter().map(|entry| AttrValue::from(entry.spec.name.get(lang))).collect::<Vec<_>>();
    let chosen = PROTOCOLS.iter().position(|entry| entry == scenario.entry).unwrap_or(PROTOCOLS.len());
    let beside = host.read(|session| {
        let is_fork = session.scenario().fork().is_some();
        session.scenario().beside.as_ref().map(|beside| (beside.entry, is_fork))
    });
    let mut others: Vec<AttrValue> =
        [texts::BESIDE_NONE, texts::BESIDE_FORK].map(|text| text.get(lang).into()).to_vec();
    others.extend(names.iter().cloned());
    names.push(OWN_NODE.get(lang).into());
    // A script can be the second protocol only if a scenario file specifies it.
    others.extend(
        beside
            .filter(|(entry, is_fork)| !is_fork && !PROTOCOLS.iter().any(|known| known == *entry))
            .map(|_| OWN_NODE.get(lang).into()),
    );
    let other = match beside {
        None => 0,
        Some((_, true)) => 1,
        Some((beside, false)) => {
            2 + PROTOCOLS.iter().position(|entry| entry == beside).unwrap_or(PROTOCOLS.len())
        }
    };
    let pick_other = host.callback(|host, place: usize| {
        if place == 1 {
            host.perform(SetupEdit::Fork);
            return host.perform(Playback::Look(Side::Second));
        }
        let entry = place.checked_sub(2).and_then(|place| PROTOCOLS.get(place));
        host.perform(SetupEdit::Beside(entry));
    });
    let title = match beside {
        None => words::PROTOCOL.get(lang).to_owned(),
        Some(_) => format!("{}: {}", words::PROTOCOL.get(lang), spec.name.get(lang)),
    };
    html! {
        <section class="part" aria-label={words::PROTOCOL.get(lang)}>
            <h2>{ title }</h2>
            <div class="row protocol-row">
                <Picker label={words::PROTOCOL.get(lang)} options={names} {chosen} on_pick={pick} />
                <span class="unit" aria-hidden="true">{ words::NODES_SHORT.get(lang) }</span>
                <NumberBox
                    class="count"
                    label={words::NODE_COUNT.get(lang)}
                    value={Some(scenario.weights.len() as f64)}
                    min={quorate::scenario::NODES_MIN as f64}
                    max={NODES_MAX as f64}
                    on_change={type_count}
                />
            </div>
            <div class="row beside-row" title={texts::BESIDE_HELP.get(lang)}>
                <span class="row-label">{ texts::BESIDE.get(lang) }</span>
                <Picker label={texts::BESIDE.get(lang)} options={others} chosen={other} on_pick={pick_other} />
            </div>
        </section>
    }
}

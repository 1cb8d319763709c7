//! The menu controls for sites and node configuration, and the handler for dragging a node to a site. This module
//! is loaded lazily.

use crate::canvas::words;
use crate::controls::{NumberBox, TextBox, TimeInput};
use crate::host::Host;
use crate::words::localize;
use quorate::model::{Lang, NodeId, NodeSet, Span, Text};
use quorate::scenario::PRIORITY_MAX;
use quorate::session::{Session, TopologyEdit};
use quorate::sim::DELAY_MAX;
use std::rc::Rc;
use yew::prelude::*;

/// Moves a node to the site with the index `site`.
pub(crate) fn on_node_dropped(host: &Host, node: NodeId, site: usize) {
    if let Some(name) = host.read(|session| Some(session.scenario().sites.get(site)?.name.clone())) {
        host.perform(TopologyEdit::Put(NodeSet::only(node), name));
    }
}

fn render_field(label: Text, lang: Lang, control: Html) -> Html {
    html! { <label class="pic-votes">{ label.get(lang) }{ control }</label> }
}

/// Renders the controls for a node's site and for the configuration that the protocol supports, such as arbiter and
/// priority.
pub(super) fn render_node_config(host: &Host, node: NodeId, lang: Lang) -> Option<Html> {
    let scenario = host.read(|session| session.may_rename().then(|| Rc::clone(session.scenario())))?;
    // A twin has no site or configuration of its own.
    scenario.weights.get(node.index())?;
    let own = scenario.sites.iter().find(|site| site.nodes.contains(node));
    let send = host.callback(|host, change: TopologyEdit| host.perform(change));
    let on_change = send.reform(move |name| TopologyEdit::Put(NodeSet::only(node), name));
    let site = html! {
        <>
            <TextBox key={node.index()} list="pic-sites" value={own.map(|site| site.name.clone()).unwrap_or_default()} {on_change} />
            <datalist key="sites" id="pic-sites">{ for scenario.sites.iter().map(|site| html! { <option value={site.name.clone()} /> }) }</datalist>
        </>
    };
    let checkbox = |label: Text, checked: bool, onchange: Callback<Event>| {
        render_field(label, lang, html! { <input type="checkbox" {checked} {onchange} /> })
    };
    // A real cluster's nodes are configured next to its fault-tolerance table.
    let support = scenario.cluster.is_none().then_some(scenario.entry.heeds);
    let (is_arbiter, is_first) = (scenario.arbiters.contains(node), scenario.leader == Some(node));
    let is_learner = scenario.weights.get(node.index()) == Some(&0);
    let on_learner = host.callback(move |host, _| {
        host.set_parameter(quorate::scenario::Parameter::Weight(node), is_learner.into(), None)
    });
    let priority = support.filter(|support| support.priorities && !is_arbiter).map(|_| {
        let value = Some(f64::from(
            host.read(|session| session.run().plan().priority_at(node, session.playhead_target())),
        ));
        let on_change =
            send.reform(move |to: Option<f64>| TopologyEdit::Priority(node, to.unwrap_or(1.0) as u16));
        let label = localize(words::PRIORITY_OF, lang, &[("node", &host.node_name(node))]);
        render_field(
            words::PRIORITY,
            lang,
            html! { <NumberBox {label} {value} min={0.0} max={f64::from(PRIORITY_MAX)} {on_change} /> },
        )
    });
    let config_controls = [
        support.filter(|support| support.leader && !is_arbiter && !is_learner).map(|_| {
            checkbox(
                words::LEADS_FIRST,
                is_first,
                send.reform(move |_| TopologyEdit::Leader((!is_first).then_some(node))),
            )
        }),
        support.filter(|support| support.arbiters).map(|_| {
            checkbox(
                words::ARBITER,
                is_arbiter,
                send.reform(move |_| TopologyEdit::Arbiter(node, !is_arbiter)),
            )
        }),
        support.filter(|support| support.leader).map(|_| checkbox(words::LEARNER, is_learner, on_learner)),
        priority,
    ];
    Some(
        html! { <div>{ render_field(words::SITE, lang, site) }<div>{ for config_controls.into_iter().flatten() }</div></div> },
    )
}

/// Renders the controls for a site's name and its latencies to other sites, and a button that removes it.
pub(super) fn render_site_config(
    host: &Host,
    place: usize,
    close: &Callback<()>,
    lang: Lang,
) -> Option<Html> {
    let sites = host.read(|session| session.may_rename().then(|| session.scenario().sites.clone()))?;
    let own = sites.get(place)?.name.clone();
    let on_change = {
        let (host, own) = (host.clone(), own.clone());
        Callback::from(move |name| host.perform(TopologyEdit::Rename(own.clone(), name)))
    };
    let onclick = {
        let (host, own, close) = (host.clone(), own.clone(), close.clone());
        Callback::from(move |_| {
            close.emit(());
            host.perform(TopologyEdit::Remove(own.clone()));
        })
    };
    let others = (0..sites.len()).filter(|other| *other != place);
    Some(html! {
        <div>
            { render_field(words::NAME, lang, html! { <TextBox key={own.clone()} value={own.clone()} {on_change} /> }) }
            <div>{ for others.filter_map(|other| render_latency_input(host, [place, other], lang)) }</div>
            <button class="btn" type="button" {onclick}>{ words::REMOVE_SITE.get(lang) }</button>
        </div>
    })
}

/// Renders the input for the round-trip time between two sites. The scenario stores the one-way delay.
pub(super) fn render_latency_input(host: &Host, ends: [usize; 2], lang: Lang) -> Option<Html> {
    let (between, value) = host.read(|session: &Session| {
        let scenario = session.may_rename().then(|| session.scenario())?;
        let [one, other] = ends.map(|end| scenario.sites.get(end).map(|site| site.name.clone()));
        let (one, other) = (one?, other?);
        let known = scenario.latencies.iter().find(|latency| latency.joins(&one, &other));
        Some(([one, other], known.map(|latency| Span(2 * latency.delay.most.0))))
    })?;
    let label = localize(words::ROUND_TRIP_TO, lang, &[("site", &between[1])]);
    let set = host.callback(move |host, delay| host.perform(TopologyEdit::Latency(between.clone(), delay)));
    let on_change = set.reform(|round_trip: Span| Some(Span(round_trip.0.div_ceil(2))));
    Some(html! {
        <label class="pic-votes">
            { label.clone() }
            <TimeInput {label} {lang} {value} least={Span(0)} most={Span(2 * DELAY_MAX.0)} optional={("", set.reform(|()| None))} {on_change} />
        </label>
    })
}

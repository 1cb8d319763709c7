//! Forms for editing faults and manual actions. Every value that can be dragged on the timeline can also be typed here.

use crate::controls::icons::{Icon, icon};
use crate::controls::{NodeCheckboxes, NumberBox, Picker, SliderScale, TimeInput, Toggle};
use crate::host::sliced::use_time_sliced;
use crate::host::{ByAddress, Host, PanelProps};
use crate::setup::{DelayEditor, render_slider_row};
use crate::timeline::fault_presets::{FAULT_PRESETS, FaultPreset};
use crate::timeline::lies::{describe_lie, first_sent_at, remove_lie};
use crate::timeline::manual_actions::{describe_manual_action, resolve_action_targets};
use crate::words::{self, localize};
use quorate::model::{Lang, Lie, NodeId, NodeSet, Span, Text, Time};
use quorate::scenario::{DURATION_MAX, FAULT_END_MAX, JUMP_MAX};
use quorate::session::{Command, FaultEdit, ManualEdit, Playback, Selection};
use quorate::sim::{Fault, FaultKind, ManualAction};

use quorate::wording;
use std::rc::Rc;
use yew::prelude::*;

#[component]
pub(crate) fn FaultsTab(props: &PanelProps) -> Html {
    let PanelProps { host, lang, .. } = props;
    let lang = *lang;
    let (scenario, selected) =
        host.read(|session| (Rc::clone(session.focused().scenario()), session.selection()));
    let count = scenario.instances();
    let button = |name: Text, help: Text, click: Callback<MouseEvent>| {
        let label = localize(words::ADD_WHAT, lang, &[("what", name.get(lang))]);
        html! {
            <button class="btn small" type="button" title={help.get(lang)} aria-label={label} onclick={click}>
                { icon(Icon::Plus) }{ name.get(lang) }
            </button>
        }
    };
    let add = |what: FaultPreset| {
        button(what.name, what.help, host.callback(move |host, _| what.add(host, FaultEdit::WINDOW)))
    };
    let random_faults =
        button(words::ADD_STORM, words::STORM_HELP, host.perform_on_click(FaultEdit::AddRandom.into()));
    let fault = |place: usize| {
        let chosen = selected == Selection::Fault(place);
        let Some(fault) = scenario.faults.get(place) else { return Html::default() };
        html! {
            <li key={place}>
                <FaultCard host={host.clone()} {lang} {place} {chosen} nodes={count} fault={fault.clone()} enabled={fault.enabled} />
            </li>
        }
    };
    let run = use_time_sliced(host, ByAddress(Rc::clone(&scenario)), resolve_action_targets);
    let named = run.as_deref().map_or(&*scenario, |(named, _)| named);
    let hand = |(place, hand): (usize, &ManualAction)| {
        let hit = run.as_deref().and_then(|(_, hits)| hits.get(place).copied());
        html! { <ManualActionItem key={place} host={host.clone()} {lang} spec={std::ptr::from_ref(scenario.spec()).addr()} {place} hand={*hand} {hit} /> }
    };
    html! {
        <section class="part" aria-label={words::TAB_FAULTS.get(lang)}>
            <h2>{ words::FAULTS_TITLE.get(lang) }</h2>
            <div class="buttons">
                { for FAULT_PRESETS.map(add) }
                // Random faults are scheduled in the future, which a live run does not support.
                if !host.read(quorate::session::Session::is_live) { { random_faults } }
            </div>
            if scenario.faults.is_empty() {
                <p class="hint">{ words::NO_FAULTS.get(lang) }</p>
            } else {
                <ol class="cards">{ for (0..scenario.faults.len()).map(fault) }</ol>
            }
            <h2>{ words::HANDS_TITLE.get(lang) }</h2>
            if scenario.manual_actions.is_empty() {
                <p class="hint">{ words::NO_HANDS.get(lang) }</p>
            } else {
                <ol class="hands">{ for named.manual_actions.iter().enumerate().map(hand) }</ol>
            }
            if !scenario.twins.is_empty() {
                <h2>{ words::LIES_TITLE.get(lang) }</h2>
                { for scenario.twins.iter().map(|node| html! { <p class="hint">{ localize(words::LIE_TWIN, lang, &[("node", &host.node_name(*node))]) }</p> }) }
                <ol class="hands">{ for scenario.lies.iter().map(|own| render_lie_item(host, *own, lang)) }</ol>
            }
        </section>
    }
}

/// Renders a Byzantine node's falsified message or reply, with the time at which it is sent.
fn render_lie_item(host: &Host, lie: Lie, lang: Lang) -> Html {
    let (text, sent_at, is_known) = host.read(|session| {
        let run = session.run();
        (describe_lie(host, lie, run.spec(), lang), first_sent_at(session, lie), run.computed() >= run.end())
    });
    let remove = host.callback(move |host, _| remove_lie(host, lie));
    render_removable_item(text, (is_known || sent_at.is_some()).then_some(sent_at), remove, lang)
}

#[derive(PartialEq, Properties)]
struct ManualActionItemProps {
    host: Host,
    lang: Lang,
    /// The memory address of the protocol's `Spec`, so that the item is rendered again when the protocol changes.
    /// The protocol ID would not be unique, because all scripts share one.
    spec: usize,
    place: usize,
    hand: ManualAction,
    /// The time at which the action finds its target message or node. It is `None` if that is not known yet, and
    /// `Some(None)` if the action has no effect.
    #[prop_or_default]
    hit: Option<Option<Time>>,
}

/// A list item for one manual action.
#[component]
fn ManualActionItem(props: &ManualActionItemProps) -> Html {
    let ManualActionItemProps { lang, place, hand, hit, .. } = *props;
    let text = props.host.read(|session| {
        describe_manual_action(&props.host, &hand, session.focused().scenario().spec(), lang)
    });
    let remove = props.host.perform_on_click(ManualEdit::Remove(place).into());
    render_removable_item(text, hit.filter(|hit| hit.is_none() || hand.message().is_some()), remove, lang)
}

/// Renders a list item with a remove button for a manual action or a Byzantine node's lie. `hit` is the time at
/// which the affected message is sent. See [`ManualActionItemProps::hit`].
fn render_removable_item(
    text: String,
    hit: Option<Option<Time>>,
    remove: Callback<MouseEvent>,
    lang: Lang,
) -> Html {
    let name = localize(words::REMOVE_WHAT, lang, &[("what", &text)]);
    let note = match hit {
        Some(None) => html! { <small class="in-vain">{ words::HIT_NOTHING.get(lang) }</small> },
        Some(Some(sent)) => {
            html! { <small>{ localize(words::HIT_SENT, lang, &[("at", &words::format_time(sent))]) }</small> }
        }
        None => html! { <small /> },
    };
    html! {
        <li class="hand">
            <span class="hand-text"><span>{ text }</span>{ note }</span>
            <button class="btn icon-only" type="button" aria-label={name.clone()} title={name} onclick={remove}>{ icon(Icon::Trash) }</button>
        </li>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct FaultCardProps {
    host: Host,
    lang: Lang,
    place: usize,
    chosen: bool,
    nodes: usize,
    fault: Fault,
    enabled: bool,
}

impl FaultCardProps {
    /// Returns a callback that replaces the fault. `edit` returns the new fault, and the ID of the gesture if any.
    fn edit_callback<T: 'static>(
        &self,
        edit: impl Fn(&Fault, T) -> (Fault, Option<u32>) + 'static,
    ) -> Callback<T> {
        let (place, fault) = (self.place, self.fault.clone());
        self.host.callback(move |host, input| {
            let (fault, gesture) = edit(&fault, input);
            host.perform(Command::edit(FaultEdit::Set(place, fault), gesture));
        })
    }
}

#[component]
fn FaultCard(props: &FaultCardProps) -> Html {
    let FaultCardProps { host, lang, place, chosen, fault, enabled, .. } = props;
    let (place, chosen, lang) = (*place, *chosen, *lang);

    let name =
        host.fault_name(&wording::fault::title_with_times(fault, props.nodes, true, lang), &fault.kind, lang);
    let next = if chosen { Selection::Nothing } else { Selection::Fault(place) };
    let select = host.perform_on_click(Playback::Select(next).into());
    let enable = host.callback(move |host, on| host.perform(FaultEdit::Enable(place, on)));
    let remove = host.perform_on_click(FaultEdit::Remove(place).into());
    let remove_name = localize(words::REMOVE_WHAT, lang, &[("what", &name)]);
    html! {
        <div class={classes!("card", "fault-card", chosen.then_some("chosen"), (!enabled).then_some("off"))}>
            <div class="fault-head">
                <button type="button" class="plain fault-name" aria-expanded={chosen.to_string()} onclick={select}><span>{ name.clone() }</span></button>
                <span class="bare-toggle"><Toggle label={localize(words::FAULT_ENABLED, lang, &[("what", &name)])} on={*enabled} on_switch={enable} /></span>
                <button class="btn icon-only" type="button" aria-label={remove_name.clone()} title={remove_name} onclick={remove}>{ icon(Icon::Trash) }</button>
            </div>
            <div>{ if chosen { render_fault_form(props) } else { Html::default() } }</div>
        </div>
    }
}

fn render_fault_form(props: &FaultCardProps) -> Html {
    let (lang, fault) = (props.lang, &props.fault);
    let set_from = props.edit_callback(|fault, from: Span| (fault.moved_to(Time(from.0)), None));
    let set_until = props.edit_callback(|fault, until: Option<Time>| (fault.with_end(until), None));
    let from = words::FROM_TIME.get(lang);
    let until = words::UNTIL_TIME.get(lang);
    html! {
        <div class="fault-form">
            <div class="row times">
                <span class="row-label">{ from }</span>
                <TimeInput label={from} {lang} value={Span(fault.from.0)} least={Span(0)} most={DURATION_MAX} on_change={set_from} />
                <span class="row-label">{ until }</span>
                <TimeInput label={until} {lang} value={fault.until.map(|until| Span(until.0))} least={Span(fault.from.0 + 1)} most={FAULT_END_MAX}
                    optional={(words::TO_THE_END.get(lang), set_until.reform(|()| None))} on_change={set_until.reform(|until: Span| Some(Time(until.0)))} />
            </div>
            { render_kind_specific_fields(props) }
        </div>
    }
}

/// Renders the form fields that depend on the kind of fault.
fn render_kind_specific_fields(props: &FaultCardProps) -> Html {
    let lang = props.lang;
    let kind = props.fault.kind.clone();
    let set = props
        .edit_callback(|fault, (kind, gesture): (FaultKind, Option<u32>)| (fault.with_kind(kind), gesture));
    let node_picker = |node: NodeId, make: Rc<dyn Fn(NodeId) -> FaultKind>| {
        let options = NodeId::all(props.nodes)
            .map(|node| AttrValue::from(props.host.node_name(node)))
            .collect::<Vec<_>>();
        let pick = set.reform(move |place| (make(NodeId::at(place)), None));
        html! {
            <div class="row">
                <span class="row-label">{ words::CHOOSE_NODE.get(lang) }</span>
                <Picker label={words::CHOOSE_NODE.get(lang)} {options} chosen={node.index()} on_pick={pick} />
            </div>
        }
    };
    let set_picker = |label: quorate::model::Text, nodes: NodeSet, make: Rc<dyn Fn(NodeSet) -> FaultKind>| {
        let change = set.reform(move |nodes| (make(nodes), None));
        html! { <NodeCheckboxes host={props.host.clone()} label={label.get(lang)} {nodes} count={props.nodes} on_change={change} /> }
    };
    let link_pickers = || {
        let (all, one, other) =
            (NodeSet::full(props.nodes), props.fault.kind.clone(), props.fault.kind.clone());
        let (from, to) = one.links().unwrap_or((all, all));
        html! {
            <>
                { set_picker(words::SENDERS, from, Rc::new(move |from| one.with_links(from, to))) }
                { set_picker(words::RECEIVERS, to, Rc::new(move |to| other.with_links(from, to))) }
            </>
        }
    };
    match kind {
        FaultKind::Crash { node, amnesia, shutdown } => {
            let switch = set.reform(move |amnesia| (FaultKind::Crash { node, amnesia, shutdown }, None));
            html! {
                <div>
                    { node_picker(node, Rc::new(move |node| FaultKind::Crash { node, amnesia, shutdown })) }
                    <Toggle label={words::LOSES_DISK.get(lang)} on={amnesia} on_switch={switch} />
                </div>
            }
        }
        FaultKind::Partition { groups } => {
            let group = |place: usize| {
                let all = groups.clone();
                let with = move |nodes| {
                    // A node belongs to only one group.
                    let mut groups: Vec<NodeSet> = all.iter().map(|group| group.minus(nodes)).collect();
                    groups[place] = nodes;
                    FaultKind::Partition { groups }
                };
                set_picker(words::GROUP_A, groups[place], Rc::new(with))
            };
            html! { <div>{ for (0..groups.len()).map(group) }</div> }
        }
        FaultKind::Cut { .. } => html! { <div>{ link_pickers() }</div> },
        FaultKind::Slow { from, to, extra } => {
            let change = set.reform(move |(extra, gesture)| (FaultKind::Slow { from, to, extra }, gesture));
            html! {
                <div>
                    { link_pickers() }
                    <DelayEditor host={props.host.clone()} label={words::SLOWER_BY.get(lang)} delay={extra} {lang} on_change={change} />
                </div>
            }
        }
        FaultKind::Loss { links, ppm } => {
            let (label, text) = (words::LOSS.get(lang), words::format_ppm_as_percent(ppm));
            let on_change = set.reform(move |(percent, gesture): (u64, u32)| {
                (FaultKind::Loss { links, ppm: percent as u32 * 10_000 }, Some(gesture))
            });
            let (percent, scale) = (u64::from(ppm) / 10_000, SliderScale::Linear { min: 0, max: 100 });
            html! { <div>{ link_pickers() }{ render_slider_row(&props.host, None, label, percent, text, scale, on_change) }</div> }
        }
        FaultKind::Jump { nodes, by_ms } => {
            let change = set.reform(move |ms: Option<f64>| {
                (FaultKind::Jump { nodes, by_ms: ms.unwrap_or(0.0) as i32 }, None)
            });
            let (label, most) = (words::JUMPS_BY.get(lang), JUMP_MAX as f64);
            html! {
                <div>
                    { set_picker(words::CLOCKS_OF, nodes, Rc::new(move |nodes| FaultKind::Jump { nodes, by_ms })) }
                    <div class="row">
                        <span class="row-label">{ label }</span>
                        <NumberBox {label} value={Some(f64::from(by_ms))} min={-most} max={most} on_change={change} />
                        <span class="unit">{ words::MS.get(lang) }</span>
                    </div>
                </div>
            }
        }
        FaultKind::Pause { node } | FaultKind::AgentPause { node } | FaultKind::DiskStall { node } => {
            let picker = node_picker(node, Rc::new(move |node| kind.with_node(node)));
            html! { <div>{ picker }</div> }
        }
    }
}

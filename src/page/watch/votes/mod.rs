//! The votes panel: a gauge with a marker for the quorum threshold, a draggable bar with a segment for each node, and
//! below them the guarantees that hold in every run. A live run adds its figures and network conditions.

mod bar;
mod guarantees;
mod steppers;

use crate::canvas::surface::use_size;
use crate::controls::GestureIdTracker;
use crate::host::mode::models_real_cluster;
use crate::host::{ByAddress, Host, PanelProps};
use crate::words::{self, localize};
use bar::VotesBarView;
use quorate::model::{NodeId, NodeSet, Text};
use quorate::scenario::{Parameter, View};
use quorate::session::Session;
use quorate::view::VotesBarState;
use std::rc::Rc;
use yew::prelude::*;

/// Returns whether the votes panel is shown. A goal about votes shows it even if other controls are hidden.
pub(super) fn should_show_votes(host: &Host, session: &Session) -> bool {
    let may = session.may_edit("weights") || session.may_edit("thresholds");
    let is_wanted = super::has_controls(host) && (may || !host.is_embedded());
    !models_real_cluster(session)
        && !session.plays_recording()
        && (is_wanted || session.goal().is_some() && may)
}

/// Returns the heading of the votes panel, which depends on the controls that it contains.
pub(super) fn title(session: &Session) -> Text {
    let (scenario, layout) = (session.focused().scenario(), session.focused().layout());
    match (scenario.quorums.is_none(), scenario.thresholds.is_empty()) {
        _ if layout.has_external_promotion || layout.ignores_votes => words::SETTINGS_TITLE,
        (false, _) => words::QUORUMS,
        (true, true) if layout.has_numbers => words::NUMBERS,
        (true, true) => words::WEIGHTS_ONLY,
        (true, false) => words::VOTES_TITLE,
    }
}

#[component]
pub(crate) fn VotesPanel(props: &PanelProps) -> Html {
    let (host, lang) = (&props.host, props.lang);
    let field = use_node_ref();
    let width = use_size(&field).width;
    let (scenario, origin, count, has_goal, has_weights) = host.read(|session| {
        let lab = session.focused();
        let view = session
            .what_changed_for_headline()
            .map(|changed| changed.view)
            .or(host.selected_view())
            .unwrap_or_default();
        let mut count = VotesBarState::from_frame(
            lab.layout(),
            lab.run(),
            lab.frame(),
            view == View::Quorums,
            crate::stage::counted_nodes(host, session, lang),
        );
        if let Some((voters, hue)) = host.shared_state::<crate::stage::SelectedRoundVoters>().0.get() {
            // Hide crashes and partitions, because they refer to the playhead rather than to the selected round.
            count = VotesBarState::default();
            count.quorums.push((lab.run().rule().identities(voters), hue));
        }
        let has_goal = session.goal().is_some() && session.may_edit("thresholds");
        let has_weights = crate::stage::uses_weights(lab);
        (session.scenario_for_votes(), Rc::clone(session.origin()), count, has_goal, has_weights)
    });
    // After a live change of weights, `scenario` is a new copy in every render, so its address cannot be the memo's key.
    let edited = ByAddress(host.read(|session| Rc::clone(session.scenario_at_last_edit())));
    let gestures = use_memo((), |()| GestureIdTracker::new(host));
    let known = use_memo(
        (edited, scenario.votes(), host.read(|session| (session.focus(), session.are_actions_live())), lang),
        |_| (scenario.rules(), guarantees::describe_guarantees(host, &scenario, lang)),
    );
    // Once the threshold markers are separate, they stay separate even if their values become equal.
    let is_split = use_memo(ByAddress(Rc::clone(&origin)), |_| std::cell::Cell::new(false));
    let differ = scenario.votes().thresholds().windows(2).any(|pair| pair[0] != pair[1]);
    is_split.set(is_split.get() || differ);
    let has_bar = scenario.quorums.is_none() && has_weights;
    let is_live = host.read(Session::is_live);
    let is_edited = match is_live {
        true => scenario.weights != origin.weights,
        false => host.read(Session::is_edited),
    };
    // Show a hint instead of the button until the user has tried a control.
    let is_untried = host.is_narrated() && host.active_parameter().parameter.get().is_none() && !is_edited;
    let is_asked = host.read(|session| session.goal().is_some());
    // The bars that answer an edit of weights take this button's place among the few controls of a story.
    let is_answered = host.is_narrated()
        && matches!(host.active_parameter().parameter.get(), Some(Parameter::Weight(_)))
        && host.read(|session| session.what_changed().is_some_and(|own| own.cause.votes_bars.is_some()));
    let is_offered = !is_untried && !is_asked && !is_answered;
    let may_split = has_bar && is_offered && known.0.len() == 1 && scenario.thresholds.len() > 1;
    let split = (may_split && !is_split.get()).then(|| {
        let (host, is_split) = (host.clone(), Rc::clone(&is_split));
        let onclick = move |_| {
            // Move the focus, because this button is about to disappear.
            crate::platform::dom::focus(".votes-mark");
            is_split.set(true);
            host.refresh();
        };
        html! { <button class="text-button" type="button" {onclick}>{ words::SPLIT_MARKS.get(lang) }</button> }
    });
    // Clients and proposers have no segment, but a node whose weight was reduced to zero keeps its segment.
    let had = |node: &NodeId| origin.weights.get(node.index()).is_some_and(|weight| *weight > 0);
    let idle: NodeSet =
        scenario.nodes().filter(had).filter(|node| scenario.weights[node.index()] == 0).collect();
    let focused_node = match host.active_parameter().parameter.get() {
        Some(Parameter::Weight(node)) => Some(node),
        Some(_) | None => None,
    };
    let leader = host.read(|session| {
        let leaders = session.frame().nodes.iter().filter(|node| node.leads);
        let working = session.status().and_then(|status| status.facts.leaders.iter().next());
        working.or(leaders.max_by_key(|node| node.epoch).map(|node| node.id)).filter(|_| is_live)
    });
    let rules = known.0.iter().filter(|_| has_bar);
    let bars: Vec<VotesBarView> = rules
        .zip(0..)
        .map(|(quorum_rule, place)| VotesBarView {
            host,
            lang,
            quorum_rule,
            nodes: if place == 0 { quorum_rule.voters().or(idle) } else { quorum_rule.voters() },
            phases: scenario.spec().phases,
            tally: &count,
            width: if known.0.len() == 2 { width / 2.0 - 6.0 } else { width },
            has_per_phase_thresholds: is_split.get() || has_goal,
            covers_whole_cluster: known.0.len() == 1,
            focused_node,
            leader,
            gestures: &gestures,
        })
        .collect();
    let nodes = bars.iter().fold(NodeSet::EMPTY, |nodes, bar| nodes.or(bar.nodes));
    let chosen = focused_node.filter(|node| nodes.contains(*node)).or(nodes.iter().next());
    let hint = chosen.filter(|_| is_untried && !is_asked && !is_live).map(|node| {
        html! { <span>{ localize(words::VOTES_HINT, lang, &[("node", &host.node_name(node))]) }</span> }
    });
    let is_asked = has_goal || is_asked && host.read(|session| session.may_edit("weights"));
    let title = host.read(title);
    let deciding = host.render_deciding_setting(props);
    let is_sandbox = host.read(crate::sandbox::is_sandbox_open);
    let has_conditions = is_sandbox && host.read(|session| session.what_changed().is_none());
    // The element stays even if it is hidden, because the layout of the page depends on it.
    let hidden = if is_sandbox {
        // A comparison needs the room, and any live action would end it.
        !has_conditions && host.are_votes_live() && deciding.is_none()
    } else {
        !has_bar && scenario.quorums.is_none() && scenario.key_setting_ids().next().is_none()
    };
    // Show the summary regardless of the weights, because the buttons would move if it appeared and disappeared.
    let has_outlook = deciding.is_none()
        || host.are_votes_live()
        || known.1.has_verdict()
        || has_bar && !scenario.thresholds.is_empty();
    let has_head = has_bar || deciding.is_some();
    html! {
        <section {hidden} class={classes!("votes", is_asked.then_some("asked"))} aria-label={title.get(lang)}>
            <div class="votes-head" hidden={is_sandbox && !has_head}><b aria-hidden="true">{ title.get(lang) }</b>{ for known.1.render_reset_button(host, lang).or(split).or(hint) }</div>
            <div class="votes-bars" ref={field}>{ for bars.iter().map(VotesBarView::view) }</div>
            <div class="votes-setting">{ deciding.clone() }</div>
            if has_outlook && (has_head || !is_sandbox) { { known.1.view(host, lang) } }
            if has_conditions { <div class="live-conditions">{ host.render_live_conditions(props) }</div> }
        </section>
    }
}

//! Simplifies a scene into a small figure for readers who do not know Quorate. The figure uses fewer symbols and
//! states how many votes are needed.

use super::aside::{SceneLogCell, SceneLogTable, SceneSidePanel, add_log_tails};
use super::quorums::{SceneQuorums, apply_tie_breaker, primary_component_rule};
use super::wording::{ChipFill, EMPTY_SYMBOL, SceneFormatter};
use super::{Scene, active_quorum_rules, actors};
use crate::model::picture::{Chip, NodeShape};
use crate::model::{NodeId, NodeSet, Rule, said};
use crate::sim::{Frame, Health, RecordDetail, RecordFilter, RecordKind};
use crate::view::names;

pub(super) fn simplify(words: &SceneFormatter, frame: &Frame, scene: &mut Scene) {
    scene.is_figure = true;
    scene.replace_stake_bars_with_quorums();
    // Links between sites need extra space, so omit those that only show a latency during a partition.
    let is_partitioned = !scene.partition_sides.is_empty();
    let has_room = scene.sites.len() == 2 || words.run.faults().is_empty();
    scene.site_links.retain(|link| {
        link.is_cut && !link.has_partition_line || link.latency.is_some() && has_room && !is_partitioned
    });
    simplify_nodes(words, frame, scene);
    add_vote_counts(words, frame, scene);
    mark_split_brain_sides(words, frame, scene);
    if words.layout.chosen.is_some() && scene.groups.len() > 1 {
        simplify_proposers(words, scene);
        simplify_acceptors(scene);
    }
    hide_quorum_epochs(words, scene);
    hide_requests_to_crashed_nodes(words, frame, scene);
    if let SceneSidePanel::Logs(table) = &mut scene.side_panel
        && !table.has_initial_logs
    {
        hide_noop_entries(table, &mut scene.quorums);
        simplify_logs(words, table);
        if scene.clients.is_empty() {
            (scene.side_panel, scene.log_tails) = (SceneSidePanel::Nothing, Vec::new());
        }
    }
    add_log_tails(words, frame, scene);
}

/// Removes the clients and lets the proposers represent them. Each proposer's card keeps only its requested value,
/// even if the request comes later, and its last row.
fn simplify_proposers(words: &SceneFormatter, scene: &mut Scene) {
    let trace = words.run.trace();
    scene.clients.clear();
    for node in scene.groups[0].group.nodes.iter() {
        let lines = &mut scene.nodes[node.index()].card_rows;
        if lines.len() > 2 {
            lines.drain(1..lines.len() - 1);
        }
        let call =
            trace.first(0..usize::MAX, &RecordFilter::of(&[RecordKind::Call]).at(node), &mut |_, _| true);
        if let Some(RecordDetail::Call { command, .. }) = call.map(|place| trace.records()[place].detail())
            && let Some(line) = lines.first_mut().filter(|line| line.tags.is_empty())
        {
            line.tags.extend(command.op.value().map(|value| words.format_chip(&Chip::of(value).pending())));
        }
    }
}

/// Reduces each acceptor's card to its accepted value without the ballot, or to its promise if it has accepted
/// nothing. The label moves to the card's header so that the value can use the whole row.
fn simplify_acceptors(scene: &mut Scene) {
    for node in scene.groups[1].group.nodes.iter() {
        let actor = &mut scene.nodes[node.index()];
        let shown = actor.card_rows.iter().rfind(|line| !line.tags.is_empty()).or(actor.card_rows.last());
        let Some(mut line) = shown.cloned() else { continue };
        for tag in &mut line.tags {
            if let Some((_, value)) = tag.text.split_once(" · ") {
                tag.text = value.to_owned();
            }
        }
        if actor.health == Health::Up && !line.tags.is_empty() {
            actor.role = Some(std::mem::take(&mut line.label));
        }
        actor.card_rows = vec![line];
    }
}

/// Removes the epochs from quorum labels, unless two quorums conflict.
fn hide_quorum_epochs(words: &SceneFormatter, scene: &mut Scene) {
    let name = words.layout.epoch.unwrap_or(words.spec.epoch.name).get(words.lang);
    let start = format!("{}{name} ", words.lang.marks().comma);
    if scene.quorums.disjoint_pair.is_none() && !scene.quorums.has_double_vote {
        for quorum in &mut scene.quorums.shown {
            quorum.detail.truncate(quorum.detail.rfind(&start).unwrap_or(usize::MAX));
        }
    }
}

/// Hides a request's arrow if the receiving node has since crashed, because the request would appear not to have
/// arrived.
fn hide_requests_to_crashed_nodes(words: &SceneFormatter, frame: &Frame, scene: &mut Scene) {
    let trace = words.run.trace();
    for client in &mut scene.clients {
        client.last_message.take_if(|last| {
            let (past, crashes) =
                (0..trace.records_until(frame.event), RecordFilter::of(&[RecordKind::Crash]).at(last.node));
            !last.is_reply
                && !last.is_lost
                && trace.last(past, &crashes, &mut |_, crash| crash.at() > last.at).is_some()
        });
    }
}

/// Replaces cards with circles if they only show vote counts or the status of monitored servers.
fn simplify_nodes(words: &SceneFormatter, frame: &Frame, scene: &mut Scene) {
    let has_components = primary_component_rule(words, frame, NodeId(0)).is_some();
    if has_components || words.layout.has_external_promotion {
        scene.groups.iter_mut().for_each(|scene_group| scene_group.group.body = NodeShape::Server);
        scene.nodes.iter_mut().for_each(|actor| actor.card_rows.clear());
    }
    let is_weighted = has_components && scene.nodes.iter().any(|actor| actor.weight != 1);
    let arbiters = words.run.plan().topology.arbiters;
    for ((actor, full), node) in
        scene.nodes.iter_mut().zip(actors::build_nodes(words, frame, false)).zip(&frame.nodes)
    {
        // Always show a role that the author has renamed.
        let is_named =
            |role: &String| role != names::role(words.spec, node, words.lang) && !arbiters.contains(node.id);
        actor.role = actor.role.take().or(full.role.filter(is_named));
        actor.has_vote_dots = false;
        // All members of a primary component accept writes, so its leader is shown as an ordinary member.
        if has_components && actor.is_leader {
            (actor.is_leader, actor.has_leader_crown) = (false, false);
            if actor.health == Health::Up {
                let member = words.spec.roles.iter().find(|role| role.rank == actor.role_rank);
                actor.role = member.map(|role| words.names.apply(role.name.get(words.lang)));
            }
        }
        if is_weighted && actor.config_label.is_none() {
            actor.config_label = Some(said!(words.lang, "{votes} votes", votes = actor.weight));
        }
        // Do not repeat a label such as “arbiter” if it is also the node's name.
        actor.config_label.take_if(|duty| duty.eq_ignore_ascii_case(&actor.name));
    }
}

/// Labels each side of a partition with its votes and the number needed. Without a partition, adds a note if the
/// running nodes have too few votes. These labels replace the quorums of individual decisions, unless two of those
/// are disjoint.
fn add_vote_counts(words: &SceneFormatter, frame: &Frame, scene: &mut Scene) {
    if is_quorum_rule_unused(words, frame) || words.layout.has_plain_sides {
        return scene.partition_sides.iter_mut().for_each(|side| side.quorum_status = None);
    }
    let up: NodeSet =
        frame.nodes.iter().filter(|node| node.health != Health::Crashed).map(|node| node.id).collect();
    let latest = |nodes: NodeSet| nodes.iter().map(|node| (frame.nodes[node.index()].epoch, node)).max();
    // A side that formed a new primary component used its votes in the component from before the partition.
    let oldest = scene.partition_sides.iter().filter_map(|side| latest(side.nodes)).min();
    let before = oldest.and_then(|(_, node)| primary_component_rule(words, frame, node));
    let count = |nodes: NodeSet| {
        let rule = match active_quorum_rules(words, frame)[..] {
            [] => {
                let own = apply_tie_breaker(
                    words,
                    primary_component_rule(words, frame, latest(nodes)?.1)?,
                    nodes.and(up),
                );
                let before = before.clone().map(|rule| apply_tie_breaker(words, rule, nodes.and(up)));
                let is_enough = |rule: &Rule| rule.is_quorum(0, nodes.and(up));
                before.filter(|before| is_enough(before) && is_enough(&own)).unwrap_or(own)
            }
            [rule]
                if has_one_threshold(rule) && !words.layout.is_unanimous && words.layout.copies.is_none() =>
            {
                rule.clone()
            }
            _ => return None,
        };
        let (lang, (votes, needed)) = (words.lang, rule.count(0, nodes.and(up)));
        let text = said!(lang, "{votes} votes, {needed} needed", votes, needed);
        (!rule.voters().and(nodes).is_empty()).then_some((text, votes >= needed))
    };
    for side in &mut scene.partition_sides {
        // A plain count would hide why enough votes are no quorum, such as that some of them say no.
        let own = side.quorum_status.take();
        let agrees = |(_, is_enough): &(String, bool)| own.as_ref().is_none_or(|own| own.1 == *is_enough);
        side.quorum_status = count(side.nodes).filter(agrees).or(own);
    }
    let all = NodeSet::full(frame.nodes.len());
    let shortfall =
        count(all).filter(|(_, is_enough)| !is_enough && scene.partition_sides.is_empty() && all.len() > 1);
    let has_vote_counts =
        shortfall.is_some() || scene.partition_sides.iter().any(|side| side.quorum_status.is_some());
    // In site boxes, the chips below the servers already show which of them store a write.
    if scene.quorums.disjoint_pair.is_none() && has_vote_counts
        || words.layout.has_external_promotion && !scene.sites.is_empty()
    {
        (scene.quorums.shown, scene.quorums.overlap) = (Vec::new(), NodeSet::EMPTY);
    }
    if words.layout.has_external_promotion {
        scene.quorums.disjoint_pair = None;
    }
    scene.quorums.notes.extend(shortfall.map(|(text, _)| (said!(words.lang, "only {text}", text), None)));
    // The quorum of an empty entry matters only when it fails to overlap another.
    if scene.quorums.disjoint_pair.is_none() {
        scene.quorums.shown.retain(|quorum| quorum.slot.is_none() || !quorum.title.ends_with(EMPTY_SYMBOL));
        if scene.quorums.shown.len() < 2 {
            scene.quorums.overlap = NodeSet::EMPTY;
        }
    }
}

/// Labels the sides of a partition as rival quorums (a split brain) if more than one side satisfies the same quorum
/// rule.
fn mark_split_brain_sides(words: &SceneFormatter, frame: &Frame, scene: &mut Scene) {
    let verdicts = scene.partition_sides.iter_mut().filter_map(|side| side.quorum_status.as_mut());
    let rivals: Vec<_> = verdicts.filter(|(_, has_quorum)| *has_quorum).collect();
    if rivals.len() > 1 && active_quorum_rules(words, frame).len() <= 1 && words.layout.copies.is_none() {
        for verdict in rivals {
            *verdict = (said!(words.lang, "rival quorum: {votes}", votes = verdict.0), false);
        }
    }
}

/// Removes no-op entries from the log table. They are kept if a no-op's quorum is displayed, or if the indices are
/// needed because a log is incomplete or different logs have the same value at different indices.
fn hide_noop_entries(table: &mut SceneLogTable, quorums: &mut SceneQuorums) {
    let is_empty =
        |slot: &SceneLogCell| matches!(slot, SceneLogCell::Entry(tag, _) if tag.text == EMPTY_SYMBOL);
    let slots = || table.rows.iter().flat_map(|row| &row.slots);
    let is_whole = table.first_index == 1
        && slots().all(|slot| matches!(slot, SceneLogCell::Entry(..) | SceneLogCell::Empty));
    let values = |slots: &[SceneLogCell]| {
        let text = |slot: &SceneLogCell| slot.chip().map(|tag| tag.text.clone());
        Vec::from_iter(slots.iter().map_while(text).enumerate().filter(|(_, text)| text != EMPTY_SYMBOL))
    };
    let logs = Vec::from_iter(table.rows.iter().map(|row| values(&row.slots)));
    let hides_conflict = logs.iter().any(|log| {
        logs.iter().flat_map(|other| log.iter().zip(other)).any(|(a, b)| a.0 != b.0 && a.1 == b.1)
    });
    if !is_whole
        || hides_conflict
        || !slots().any(is_empty)
        || quorums.shown.iter().any(|quorum| quorum.title.ends_with(EMPTY_SYMBOL))
    {
        return;
    }
    for quorum in &mut quorums.shown {
        let row = table.rows.iter().find(|row| quorum.members.contains(row.node));
        quorum.slot = quorum.slot.zip(row).map(|(index, row)| {
            row.slots.iter().take(index as usize).filter(|slot| !is_empty(slot)).count() as u32
        });
    }
    table
        .rows
        .iter_mut()
        .for_each(|row| row.slots.retain(|slot| !is_empty(slot) && *slot != SceneLogCell::Empty));
    table.last_index = table.rows.iter().map(|row| row.slots.len() as u32).max().unwrap_or(0);
    table.is_aligned_by_index = false;
}

/// Returns whether quorums are optional, as when a primary need not wait for its backups, and no node has needed
/// one so far.
pub(super) fn is_quorum_rule_unused(words: &SceneFormatter, frame: &Frame) -> bool {
    let is_optional =
        words.spec.phases.len() == 1 && words.spec.must_meet.is_empty() && !words.layout.is_unanimous;
    is_optional && words.run.quorums().is_empty() && frame.nodes.iter().all(|node| node.gathering.is_none())
}

/// Returns whether every phase uses the same vote threshold.
pub(crate) fn has_one_threshold(rule: &Rule) -> bool {
    let is_same = |phase| rule.phase_expr(phase).is_none() && rule.threshold(phase) == rule.threshold(0);
    rule.next().is_none() && (0..rule.phases()).all(is_same)
}

/// Hides the entries' epochs and which nodes know of a commit, and limits the legend to the symbols in use.
fn simplify_logs(words: &SceneFormatter, table: &mut SceneLogTable) {
    let (lang, mut has_dashed, mut has_noop) = (words.lang, false, false);
    for slot in table.rows.iter_mut().flat_map(|row| &mut row.slots) {
        let SceneLogCell::Entry(tag, stamp) = slot else { continue };
        stamp.clear();
        if tag.fill == ChipFill::Pale {
            tag.fill = ChipFill::Solid;
        }
        has_dashed |= tag.fill == ChipFill::Dashed;
        has_noop |= tag.text == EMPTY_SYMBOL;
    }
    if table.legend_items.is_empty() {
        table.legend_items.push((said!(lang, "committed"), Some("solid")));
        table.legend_items.extend(has_dashed.then(|| (said!(lang, "uncommitted"), Some("dashed"))));
        table.legend_items.extend(has_noop.then(|| (said!(lang, "∅ empty entry"), None)));
    }
}

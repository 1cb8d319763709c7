//! The round that the cluster is working on at the playhead: one line of text, and the nodes whose votes it has
//! counted. Both come from [`crate::rounds`], which a page in parts loads after its first picture.

use super::scene::clients::build_clients;
use super::scene::network::partition_sides;
use super::scene::wording::{EMPTY_SYMBOL, SceneFormatter};
use super::scene::{counting_hue, promotion_obstacle};
use super::sequence::{SequenceFormatter, window};
use crate::model::late::{FunctionTable, LazyTable};
use crate::model::picture::Layout;
use crate::model::rounds::RequiredReplies;
use crate::model::{Index, Lang, NodeId, NodeSet, Op, said};
use crate::rounds::{Round, RoundResult, Rounds, Tally};
use crate::sim::{Frame, Health, NodeFrame, SimulatedRun};

/// How much of the trace is read, in pages of the sequence diagram. This is enough for three rounds of any size.
const LOOKBACK_PAGES: f64 = 0.25;

struct RoundDescriber(fn(&SceneFormatter, &Frame) -> CurrentRound);

impl FunctionTable for RoundDescriber {
    const TABLE: &'static Self = &Self(describe);
}

static ROUND_DESCRIBER: LazyTable<RoundDescriber> = LazyTable::empty();

pub(crate) fn register_round_describer() {
    ROUND_DESCRIBER.register();
    super::caption::CHANGE_DESCRIBER.register();
}

/// What the cluster is doing or waiting for. Its texts use the nodes' display names.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct CurrentRound {
    /// The start of the caption, such as `Election, term 2:`. It is empty if no recent round was found.
    pub title: String,
    /// The rest of the caption, such as `S3 has 2 of the 3 votes that it needs.`
    pub progress: String,
    /// The nodes whose votes the round has counted, and the round's hue.
    pub counted: (NodeSet, u8),
}

impl CurrentRound {
    /// Describes the round at a frame, or returns `None` until the code for rounds is loaded.
    #[must_use]
    pub(crate) fn at(layout: &Layout, run: &dyn SimulatedRun, frame: &Frame, lang: Lang) -> Option<Self> {
        Some(ROUND_DESCRIBER.get()?.0(&SceneFormatter::new(run, layout, lang), frame))
    }
}

fn describe(words: &SceneFormatter, frame: &Frame) -> CurrentRound {
    let end = words.run.trace().records_until(frame.event);
    let rounds = Rounds::from_records(words.run, window::page_backward(words.run, end, LOOKBACK_PAGES)..end);
    // Undeclared broadcasts are mostly retries. A round that began before the records that were read may lack votes.
    let whole = rounds.rounds.iter().filter(|round| match round.kind {
        Some(kind) => kind.round_start_rules.is_empty() || round.opening_rule.is_some(),
        None => words.spec.rounds.is_empty(),
    });
    // In a partition, the side that can commit matters more than the elections of a minority.
    let sides = partition_sides(words, frame);
    let is_preferred = |round: &Round| {
        let mut own = sides.iter().filter(|side| !side.nodes.and(round.requesters).is_empty());
        own.any(|side| side.quorum_status.as_ref().is_some_and(|(_, has_quorum)| *has_quorum))
    };
    let has_preferred = whole.clone().any(is_preferred);
    let whole = whole.filter(|round| !has_preferred || is_preferred(round));
    // Prefer rounds that count votes or replicate an entry, and of those the one that began or ended last.
    let latest = whole.clone().max_by_key(|round| {
        let end = round.tally().and_then(|tally| tally.end_record).unwrap_or(0);
        (round.tally().is_some() || round.log_index.is_some(), round.start_record.max(end))
    });
    let is_open = |round: &&Round| {
        round.tally().is_some_and(|tally| tally.result == RoundResult::Open && is_up(frame, tally.node))
    };
    let standstill =
        latest.filter(is_open).is_none().then(|| describe_standstill(words, frame, latest)).flatten();
    let has_succeeded = |round: &&Round| standstill.is_none() && (round.is_won() || round.tally().is_none());
    let shown = latest
        .filter(|round| is_open(round) || has_succeeded(round))
        .or_else(|| whole.clone().rfind(is_open));
    let (title, progress, counted) = match (shown, standstill, latest) {
        (Some(round), ..) | (None, None, Some(round)) => describe_round(words, frame, &rounds, round),
        (None, Some((title, progress)), _) => (title, progress, Default::default()),
        (None, None, None) => return CurrentRound::default(),
    };
    // The title ends with a colon, so any colon within it becomes a comma.
    let marks = words.lang.marks();
    let title =
        title.replace(marks.colon, marks.comma) + if progress.is_empty() { marks.stop } else { marks.colon };
    CurrentRound { title, progress, counted }
}

fn is_up(frame: &Frame, node: NodeId) -> bool {
    frame.nodes[node.index()].health == Health::Up
}

/// Returns the title of a round, its progress, and the nodes that it has counted with their hue.
fn describe_round(
    words: &SceneFormatter,
    frame: &Frame,
    rounds: &Rounds,
    round: &Round,
) -> (String, String, (NodeSet, u8)) {
    let (texts, lang) = (SequenceFormatter::new(words, rounds), words.lang);
    let Some(tally) = round.tally() else {
        let nodes = words.format_nodes(round.requesters);
        let progress = match round.log_index {
            Some(_) => said!(lang, "{nodes} did not wait for the copies.", nodes),
            None => said!(lang, "sent by {nodes}.", nodes),
        };
        return (texts.round_title(round), progress, Default::default());
    };
    let counted = (tally.count.granted_by, counting_hue(words, frame, tally.node));
    let Some(entry) = texts.round_entry_label(round).filter(|_| commits_value(words, round, tally)) else {
        return (texts.round_title(round), describe_tally(words, tally), counted);
    };
    let title = match entry == EMPTY_SYMBOL {
        true => said!(lang, "The new leader’s empty entry was committed"),
        false => said!(lang, "“{entry}” was committed", entry),
    };
    let (votes, total) = (tally.count.votes, tally.count.total);
    let progress = match tally.count.voters.iter().all(|node| tally.count.weight_of(node) == 1) {
        true => said!(lang, "a quorum stored it ({votes} of {total} nodes).", votes, total),
        false => said!(lang, "a quorum stored it ({votes} of {total} votes).", votes, total),
    };
    (title, progress, counted)
}

/// Returns whether a round has committed a written value or an empty entry. Other entries have no short name.
fn commits_value(words: &SceneFormatter, round: &Round, tally: &Tally) -> bool {
    let needs_quorum =
        round.kind.is_some_and(|kind| matches!(kind.required_replies, RequiredReplies::Quorum(_)));
    let entry = round.log_index.and_then(|index| words.run.inspect(tally.node).held(Index(index)));
    needs_quorum
        && tally.result == RoundResult::Won
        && entry.is_some_and(|entry| matches!(entry.command.op, Op::Write { .. } | Op::Noop))
}

fn describe_tally(words: &SceneFormatter, tally: &Tally) -> String {
    let (count, lang, node) = (&tally.count, words.lang, words.names.of(tally.node));
    let (votes, needed, total) = (count.votes, count.needed, count.total);
    let missing = count.voters.minus(count.granted_by).minus(NodeSet::only(tally.node));
    let others = count.granted_by.minus(NodeSet::only(tally.node));
    // If every voter is needed, their names say more than a count.
    match tally.result {
        // A written rule has no fixed number of votes.
        RoundResult::Open if words.run.rule().phase_expr(0).is_some() && !count.granted_by.is_empty() => {
            said!(
                lang,
                "{node} has the votes of {nodes}, which are not a quorum yet.",
                node,
                nodes = words.format_nodes(count.granted_by)
            )
        }
        RoundResult::Open if needed == total && !missing.is_empty() => {
            said!(lang, "{node} is waiting for {nodes}.", node, nodes = words.format_nodes(missing))
        }
        RoundResult::Open if needed == 1 && !missing.is_empty() => {
            said!(lang, "{node} is waiting for one of {nodes}.", node, nodes = words.format_nodes(missing))
        }
        RoundResult::Won if count.weights.is_none() && !others.is_empty() => {
            said!(
                lang,
                "{node} heard from {nodes}, which was enough.",
                node,
                nodes = words.format_nodes(others)
            )
        }
        RoundResult::Open => {
            said!(lang, "{node} has {votes} of the {needed} votes that it needs.", node, votes, needed)
        }
        RoundResult::Won => {
            said!(lang, "{node} reached a quorum, with {votes} of {total} votes.", node, votes, total)
        }
        RoundResult::Refused | RoundResult::Abandoned => {
            said!(
                lang,
                "{node} stopped with {votes} of the {needed} votes that it needed.",
                node,
                votes,
                needed
            )
        }
    }
}

/// Returns a title and what the cluster waits for, if the `last` round no longer describes it. That is so if a group
/// has no running leader, or if the round's node is down or has lost a node that it counted.
fn describe_standstill(
    words: &SceneFormatter,
    frame: &Frame,
    last: Option<&Round>,
) -> Option<(String, String)> {
    let (spec, lang) = (words.spec, words.lang);
    let running = |nodes: NodeSet| nodes.iter().filter(|node| is_up(frame, *node));
    // A leader that has been cut off may not know that a successor has committed more.
    let has_replaced = |own: &NodeFrame, other: NodeId| {
        let other = &frame.nodes[other.index()];
        other.epoch > own.epoch && other.commit > own.commit
    };
    let leads =
        |own: &NodeFrame, group: NodeSet| own.leads && !group.iter().any(|other| has_replaced(own, other));
    let reachable = |node: NodeId| -> NodeSet {
        running(NodeSet::full(frame.nodes.len()).minus(frame.nodes[node.index()].unreachable)).collect()
    };
    let takeover = words.layout.takeover.map(|text| words.names.apply(text.get(lang)));
    let has_logs = |group: &NodeSet| group.iter().any(|node| words.run.inspect(node).log.is_some());
    let mut groups = words.layout.groups.iter().enumerate().filter(|(_, group)| has_logs(&group.nodes));
    if let Some(office) = spec.roles.iter().find(|role| role.is_stable_leader())
        && let Some((index, group)) = groups.find(|(_, group)| {
            !running(group.nodes).any(|node| leads(&frame.nodes[node.index()], group.nodes))
        })
    {
        let role = words.names.apply(office.name.get(lang));
        let title = match words.layout.title(index, lang) {
            Some(group) => said!(lang, "No {role} in {group}", role, group),
            None => said!(lang, "No {role}", role),
        };
        let wait = running(group.nodes).next().map(|node| {
            let rule = frame.nodes[node.index()].rule.as_ref().unwrap_or(words.run.rule());
            if !spec.must_meet.is_empty()
                && !running(group.nodes).any(|node| rule.is_quorum(0, reachable(node)))
            {
                return said!(lang, "no node reaches a quorum.");
            }
            let usual = || said!(lang, "waiting for a node to time out and ask for votes.");
            promotion_obstacle(words, frame).or(takeover).unwrap_or_else(usual)
        });
        return Some((title, wait.unwrap_or_default()));
    }
    // In a long outage, the last round may be too far back to be found.
    let (all, tally) = (NodeSet::full(frame.nodes.len()), last.and_then(Round::tally));
    let node = last.map_or_else(
        || running(all).min_by_key(|node| !frame.nodes[node.index()].leads),
        |last| tally.map(|tally| tally.node).or(last.requester()),
    )?;
    let own = &frame.nodes[node.index()];
    let lost = words.run.neighbours(node).minus(reachable(node));
    let counted = last.map_or(all, |_| tally.map(|tally| tally.count.granted_by).unwrap_or_default());
    let (name, is_in_doubt) = (words.names.of(node), |node| !words.run.inspect(node).transactions.is_empty());
    let (title, takeover) = match own.health {
        Health::Up if lost.and(counted).is_empty() => return None,
        Health::Up => {
            (said!(lang, "{name} cannot reach {nodes}", name, nodes = words.format_nodes(lost)), None)
        }
        Health::Paused => (said!(lang, "{name} is paused", name), takeover),
        Health::Crashed => (said!(lang, "{name} has crashed", name), takeover),
    };
    let takeover = takeover.filter(|_| words.layout.has_transaction_epochs && running(all).any(is_in_doubt));
    Some((title, takeover.or_else(|| describe_waiting_client(words, frame)).unwrap_or_default()))
}

/// Describes a client whose request has gone to a node that is not running, if there is one.
fn describe_waiting_client(words: &SceneFormatter, frame: &Frame) -> Option<String> {
    build_clients(words, frame).into_iter().find_map(|client| {
        let request = client.last_message.filter(|last| !last.is_reply && !is_up(frame, last.node))?;
        Some(said!(
            words.lang,
            "a client waits for its request to {node} to time out.",
            node = words.names.of(request.node)
        ))
    })
}

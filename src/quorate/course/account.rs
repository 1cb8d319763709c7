//! Describes a failed run in plain language, without the trace's notation.

use crate::model::{Arg, ClientId, Deed, Inspection, Literals, NodeId, Time, Violation, Witness, said};
use crate::scenario::{Claim, Scenario, What, Words, words};
use crate::sim::{Cluster, FaultType};
use crate::verdict::{Request, RequestOutcome, RunSummary};

/// Joins sentences into a paragraph, skipping empty ones.
pub(super) fn joined(sentences: &[Words]) -> Words {
    Words::each(|lang| {
        let texts: Vec<&str> =
            sentences.iter().map(|words| words.get(lang)).filter(|text| !text.is_empty()).collect();
        texts.join(lang.marks().space)
    })
}

const fn ms(at: Time) -> u64 {
    at.0 / 1_000
}

/// Describes what led to a violation, including any restarts that may be relevant.
#[doc(hidden)]
#[must_use]
pub fn account(scenario: &Scenario, Violation { witness, at, .. }: &Violation) -> Words {
    history(scenario, witness, *at).unwrap_or_else(|| {
        let restarts = restarts(scenario, Time(0), *at).map(|(_, sentence)| sentence);
        joined(&Vec::from_iter([Words::each(|lang| witness.sentence(lang))].into_iter().chain(restarts)))
    })
}

/// Returns a sentence for each restart in a time range.
fn restarts(scenario: &Scenario, from: Time, until: Time) -> impl Iterator<Item = (Time, Words)> {
    scenario.fault_specs().into_iter().filter(|fault| fault.enabled).filter_map(move |fault| {
        let FaultType::Crash { node, .. } = fault.kind else { return None };
        let at = fault.until.filter(|at| (from..=until).contains(at))?;
        Some((at, words!("{node} restarted at {ms} ms.", node, ms = ms(at))))
    })
}

/// Describes the requests of a non-linearizable history and the restarts between them. Returns `None` for other
/// kinds of witness, or if only one reply is involved.
fn history(scenario: &Scenario, witness: &Witness, end: Time) -> Option<Words> {
    let deed = |name: &str| if let Some(Arg::Deed(deed)) = witness.arg(name) { Some(deed) } else { None };
    let (last, before): (_, Vec<Deed>) =
        (deed("answer")?, ["a", "b", "c", "d"].into_iter().filter_map(deed).collect());
    if before.is_empty() {
        return None;
    }
    let begin = before.iter().fold(last.called, |begin, deed| begin.min(deed.called));
    let mut steps: Vec<_> = before.iter().map(|deed| (deed.called, request(deed, false))).collect();
    steps.extend(restarts(scenario, begin, end));
    steps.sort_by_key(|(at, _)| *at);
    let is_later = steps.last().is_some_and(|(at, _)| *at <= last.called)
        && before.iter().all(|deed| deed.returned.is_some_and(|(at, _)| at <= last.called));
    let mut sentences: Vec<Words> = steps.into_iter().map(|(_, sentence)| sentence).collect();
    sentences.extend([
        request(&last, is_later),
        words!("No ordering of the operations is consistent with this last reply."),
    ]);
    if let Some(Arg::Wide(more @ 1..)) = witness.arg("more") {
        sentences.push(words!("The violation also involves earlier operations ({more} not shown).", more));
    }
    Some(joined(&sentences))
}

/// Describes a request and its reply. `is_later` is whether the request began after everything described before it.
fn request(deed: &Deed, is_later: bool) -> Words {
    Words::each(|lang| said!(lang, "{deed}.", deed = deed.told(Literals::NONE, is_later, lang)))
}

/// Describes where and when an event occurred that a claim forbids.
pub(super) fn excess(node: NodeId, at: Time) -> Words {
    words!("This happens on {node} at {ms} ms.", node, ms = ms(at))
}

/// Describes how close a finished run came to satisfying a claim that it failed.
pub(super) fn shortfall(claim: &Claim, run: &dyn Cluster) -> Words {
    if let What::Answered { client, .. } = claim.what {
        answers(claim, client, run)
    } else if let What::Decided { value, .. } = claim.what {
        states(run, if value.is_some() { decision } else { commit })
    } else {
        roles(run)
    }
}

/// Describes how many replies arrived in a claim's time window, and one request that got no reply.
fn answers(claim: &Claim, client: Option<ClientId>, run: &dyn Cluster) -> Words {
    let by = claim.by.unwrap_or(run.end());
    let summary = RunSummary::observed(run);
    let is_meant = |it: &&Request| {
        it.operation.called <= by && client.is_none_or(|client| it.operation.command.request.client == client)
    };
    let asked = || summary.requests.iter().filter(is_meant);
    let answered = |it: &Request| it.ended().filter(|at| *at <= by && it.outcome != RequestOutcome::TimedOut);
    let count = asked().filter_map(answered).filter(|at| *at >= claim.from).count();
    let open = asked().filter(|it| answered(it).is_none()).map(|it| it.operation);
    let open = open.min_by_key(|it| it.called.0.abs_diff(claim.from.0));
    let open =
        open.map(|it| request(&Deed { command: it.command, called: it.called, returned: None }, false));
    let whom = client.map_or_else(|| words!("clients"), |it| words!("client {number}", number = it.0 + 1));
    let count = words!(
        "Between {from} and {by} ms, the number of replies to {whom} should be at least {expected}, but \
         was {count}.",
        whom,
        from = ms(claim.from),
        by = ms(by),
        expected = claim.at_least,
        count
    );
    joined(&[count, open.unwrap_or_default()])
}

/// Describes each node's role at the end of a run.
pub(super) fn roles(run: &dyn Cluster) -> Words {
    states(run, |node, seen| match run.spec().roles.get(usize::from(seen.role)) {
        _ if seen.leads => words!("{node} is the leader of term {term}", node, term = seen.epoch),
        Some(role) if role.id == "candidate" => {
            words!("{node} is a candidate in term {term}", node, term = seen.epoch)
        }
        Some(_) | None => words!("{node} is not a leader", node),
    })
}

fn commit(node: NodeId, seen: &Inspection<'_>) -> Words {
    match seen.log {
        Some(_) => words!("{node} has committed up to index {commit}", node, commit = seen.commit.0),
        None => words!("{node} reports no log", node),
    }
}

fn decision(node: NodeId, seen: &Inspection<'_>) -> Words {
    match seen.decided.map(|command| command.op.value()) {
        Some(Some(value)) => words!("{node} has decided “{value}”", node, value),
        Some(None) => words!("{node} has decided a value that no client proposed", node),
        None => words!("{node} reports no decision", node),
    }
}

/// Describes the state of the nodes at the end of a run, in one sentence with a clause for each node.
fn states(run: &dyn Cluster, clause: impl Fn(NodeId, &Inspection<'_>) -> Words) -> Words {
    let clause = |node| {
        run.inspect_last(node).map_or_else(|| words!("{node} is down", node), |seen| clause(node, &seen))
    };
    let clauses: Vec<Words> = NodeId::all(run.rule().nodes()).map(clause).collect();
    let states = Words::each(|lang| {
        clauses.iter().map(|words| words.get(lang)).collect::<Vec<_>>().join(lang.marks().comma)
    });
    words!("At {ms} ms, {states}.", ms = ms(run.end()), states)
}

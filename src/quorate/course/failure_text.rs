//! Describes a failed run in plain language, without the trace's notation.

use crate::model::{
    Arg, ClientId, ClientOperation, Inspection, KeyValueLiterals, NodeId, Time, Violation, Witness, said,
};
use crate::scenario::{Claim, EventPattern, LocalizedText, Scenario, words};
use crate::sim::{FaultKind, SimulatedRun};
use crate::verdict::{RequestStatus, RequestSummary, RunSummary};

/// Joins sentences into a paragraph, skipping empty ones.
pub(super) fn join_sentences(sentences: &[LocalizedText]) -> LocalizedText {
    LocalizedText::each(|lang| {
        let texts: Vec<&str> =
            sentences.iter().map(|words| words.get(lang)).filter(|text| !text.is_empty()).collect();
        texts.join(lang.marks().space)
    })
}

const fn whole_ms(at: Time) -> u64 {
    at.0 / 1_000
}

/// Describes what led to a violation, including any restarts that may be relevant.
#[must_use]
pub fn describe_violation(scenario: &Scenario, Violation { witness, at, .. }: &Violation) -> LocalizedText {
    describe_history(scenario, witness, *at).unwrap_or_else(|| {
        let restarts = describe_restarts(scenario, Time(0), *at).map(|(_, sentence)| sentence);
        join_sentences(&Vec::from_iter(
            [LocalizedText::each(|lang| witness.sentence(lang))].into_iter().chain(restarts),
        ))
    })
}

/// Returns a sentence for each restart in a time range.
fn describe_restarts(
    scenario: &Scenario,
    from: Time,
    until: Time,
) -> impl Iterator<Item = (Time, LocalizedText)> {
    scenario.faults.iter().filter(|fault| fault.enabled).filter_map(move |fault| {
        let FaultKind::Crash { node, .. } = fault.kind else { return None };
        let at = fault.until.filter(|at| (from..=until).contains(at))?;
        Some((at, words!("{node} restarted at {ms} ms.", node, ms = whole_ms(at))))
    })
}

/// Describes the requests of a non-linearizable history and the restarts between them. Returns `None` for other
/// kinds of witness, or if only one reply is involved.
fn describe_history(scenario: &Scenario, witness: &Witness, end: Time) -> Option<LocalizedText> {
    let operation =
        |name: &str| if let Some(Arg::Deed(operation)) = witness.arg(name) { Some(operation) } else { None };
    let (last, before): (_, Vec<ClientOperation>) =
        (operation("answer")?, ["a", "b", "c", "d"].into_iter().filter_map(operation).collect());
    if before.is_empty() {
        return None;
    }
    let begin = before.iter().fold(last.called, |begin, operation| begin.min(operation.called));
    let mut steps: Vec<_> =
        before.iter().map(|operation| (operation.called, describe_request(operation, false))).collect();
    steps.extend(describe_restarts(scenario, begin, end));
    steps.sort_by_key(|(at, _)| *at);
    let is_later = steps.last().is_some_and(|(at, _)| *at <= last.called)
        && before.iter().all(|operation| operation.returned.is_some_and(|(at, _)| at <= last.called));
    let mut sentences: Vec<LocalizedText> = steps.into_iter().map(|(_, sentence)| sentence).collect();
    sentences.extend([
        describe_request(&last, is_later),
        words!("No ordering of the operations is consistent with this last reply."),
    ]);
    if let Some(Arg::Wide(more @ 1..)) = witness.arg("more") {
        sentences.push(words!("The violation also involves earlier operations ({more} not shown).", more));
    }
    Some(join_sentences(&sentences))
}

/// Describes a request and its reply. `is_later` is whether the request began after everything described before it.
fn describe_request(deed: &ClientOperation, is_later: bool) -> LocalizedText {
    LocalizedText::each(|lang| {
        said!(lang, "{deed}.", deed = deed.describe(KeyValueLiterals::NONE, is_later, lang))
    })
}

/// Describes where and when an event occurred that a claim forbids.
pub(super) fn describe_forbidden_event(node: NodeId, at: Time) -> LocalizedText {
    words!("This happens on {node} at {ms} ms.", node, ms = whole_ms(at))
}

/// Describes how close a finished run came to satisfying a claim that it failed.
pub(super) fn describe_unmet_claim(claim: &Claim, run: &dyn SimulatedRun) -> LocalizedText {
    if let EventPattern::Answered { client, .. } = claim.what {
        describe_missing_replies(claim, client, run)
    } else if let EventPattern::Decided { value, .. } = claim.what {
        describe_final_states(run, if value.is_some() { describe_decision } else { describe_commit_index })
    } else {
        describe_roles(run)
    }
}

/// Describes how many replies arrived in a claim's time window, and one request that got no reply.
fn describe_missing_replies(
    claim: &Claim,
    client: Option<ClientId>,
    run: &dyn SimulatedRun,
) -> LocalizedText {
    let by = claim.by.unwrap_or(run.end());
    let summary = RunSummary::without_recovery_check(run);
    let is_meant = |it: &&RequestSummary| {
        it.operation.called <= by && client.is_none_or(|client| it.operation.command.request.client == client)
    };
    let asked = || summary.requests.iter().filter(is_meant);
    let answered =
        |it: &RequestSummary| it.ended_at().filter(|at| *at <= by && it.outcome != RequestStatus::TimedOut);
    let count = asked().filter_map(answered).filter(|at| *at >= claim.from).count();
    let open = asked().filter(|it| answered(it).is_none()).map(|it| it.operation);
    let open = open.min_by_key(|it| it.called.0.abs_diff(claim.from.0));
    let open = open.map(|it| {
        describe_request(&ClientOperation { command: it.command, called: it.called, returned: None }, false)
    });
    let whom = client.map_or_else(|| words!("clients"), |it| words!("client {number}", number = it.0 + 1));
    let count = words!(
        "Between {from} and {by} ms, the number of replies to {whom} should be at least {expected}, but \
         was {count}.",
        whom,
        from = whole_ms(claim.from),
        by = whole_ms(by),
        expected = claim.at_least,
        count
    );
    join_sentences(&[count, open.unwrap_or_default()])
}

/// Describes each node's role at the end of a run.
pub(super) fn describe_roles(run: &dyn SimulatedRun) -> LocalizedText {
    describe_final_states(run, |node, inspection| match run.spec().roles.get(usize::from(inspection.role)) {
        _ if inspection.leads => words!("{node} is the leader of term {term}", node, term = inspection.epoch),
        Some(role) if role.id == "candidate" => {
            words!("{node} is a candidate in term {term}", node, term = inspection.epoch)
        }
        Some(_) | None => words!("{node} is not a leader", node),
    })
}

fn describe_commit_index(node: NodeId, inspection: &Inspection<'_>) -> LocalizedText {
    match inspection.log {
        Some(_) => words!("{node} has committed up to index {commit}", node, commit = inspection.commit.0),
        None => words!("{node} reports no log", node),
    }
}

fn describe_decision(node: NodeId, inspection: &Inspection<'_>) -> LocalizedText {
    match inspection.decided.map(|command| command.op.value()) {
        Some(Some(value)) => words!("{node} has decided “{value}”", node, value),
        Some(None) => words!("{node} has decided a value that no client proposed", node),
        None => words!("{node} reports no decision", node),
    }
}

/// Describes the state of the nodes at the end of a run, in one sentence with a clause for each node.
fn describe_final_states(
    run: &dyn SimulatedRun,
    clause: impl Fn(NodeId, &Inspection<'_>) -> LocalizedText,
) -> LocalizedText {
    let clause = |node| {
        run.inspect_last(node)
            .map_or_else(|| words!("{node} is down", node), |inspection| clause(node, &inspection))
    };
    let clauses: Vec<LocalizedText> = NodeId::all(run.rule().nodes()).map(clause).collect();
    let states = LocalizedText::each(|lang| {
        clauses.iter().map(|words| words.get(lang)).collect::<Vec<_>>().join(lang.marks().comma)
    });
    words!("At {ms} ms, {states}.", ms = whole_ms(run.end()), states)
}

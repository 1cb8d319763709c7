//! Converts the message rounds of a run to JSON objects.

use crate::model::Fact;
use crate::model::rounds::RequiredReplies;
use crate::rounds::{Round, Rounds};
use crate::sim::SimulatedRun;
use serde::{Serialize, Serializer};
use serde_json::{Value, json};

/// Writes pairs as a JSON object that keeps their order.
fn as_object<S: Serializer>(fields: &[(String, &str)], serializer: S) -> Result<S::Ok, S::Error> {
    serializer.collect_map(fields.iter().map(|(name, value)| (name, value)))
}

/// The JSON representation of a round. `docs/book/en/reference/verdicts.md` describes the fields.
#[derive(Serialize)]
struct RoundJson {
    at: f64,
    until: f64,
    node: Option<String>,
    message: Option<&'static str>,
    result: Option<&'static str>,
    votes: Option<u32>,
    needed: Option<u32>,
    #[serde(serialize_with = "as_object")]
    answers: Vec<(String, &'static str)>,
    total: Option<u32>,
    phase: Option<&'static str>,
    args: Value,
    #[serde(skip_serializing_if = "Option::is_none")]
    index: Option<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    receiver: Option<String>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    lost_replies: Vec<String>,
}

/// Returns one line of JSON for each round of a finished run, ordered by start time.
pub(crate) fn json_lines(run: &dyn SimulatedRun) -> impl Iterator<Item = String> {
    let rounds = Rounds::from_records(run, 0..usize::MAX);
    let mut order: Vec<usize> = (0..rounds.rounds.len()).collect();
    order.sort_by_key(|place| rounds.rounds[*place].start_record);
    order.into_iter().map(move |place| {
        // Serialisation cannot fail, because a round holds only numbers, strings and collections of them.
        serde_json::to_string(&round_to_json(&rounds, &rounds.rounds[place], run)).unwrap_or_default()
    })
}

fn round_to_json(rounds: &Rounds, round: &Round, run: &dyn SimulatedRun) -> RoundJson {
    let (spec, tally, answers) = (run.spec(), round.tally(), rounds.voter_responses(round, run));
    let time = |record: usize| run.trace().records()[record].at().as_ms();
    let messages = round.messages.iter().map(|message| &rounds.messages[*message]);
    let mut counted =
        messages.filter(|message| message.is_counted && tally.is_some_and(|tally| tally.node == message.to));
    // Broadcast votes may be for different values, so the line describes one that its receiver has counted.
    let is_alike = |fact: &Fact| {
        round.request.is_some_and(|first| spec.message_kind(first.code) == spec.message_kind(fact.code))
    };
    let vote = counted
        .next_back()
        .map(|message| message.contents)
        .filter(|fact| round.has_broadcast_votes() && is_alike(fact));
    let request = vote.or(round.request);
    let word = request.and_then(|request| spec.messages.get(usize::from(request.code)));
    let phase = round.kind.and_then(|kind| match kind.required_replies {
        RequiredReplies::Quorum(phase) | RequiredReplies::KeyOwnerQuorum(phase) => spec.phases.get(phase),
        RequiredReplies::Nothing
        | RequiredReplies::Everyone
        | RequiredReplies::PrimaryComponent
        | RequiredReplies::WritePath => None,
    });
    let is_open = tally.is_some_and(|tally| tally.end_record.is_none());
    let is_shared = round.has_broadcast_votes();
    RoundJson {
        at: time(round.start_record),
        until: if is_open { run.computed().as_ms() } else { time(rounds.last_record(round)) },
        node: round.requester().filter(|_| !is_shared).map(|node| node.to_string()),
        message: round.kind.and_then(|kind| kind.requests.first().copied()).or(word.map(|word| word.name)),
        result: tally.map(|tally| tally.result.name()),
        votes: tally.map(|tally| tally.count.votes),
        needed: tally.map(|tally| tally.count.needed),
        answers: answers.iter().map(|(node, answer, _)| (node.to_string(), answer.name())).collect(),
        total: tally.map(|tally| tally.count.total),
        phase: phase.map(|phase| phase.id),
        args: word.zip(request).map_or(json!({}), |(word, fact)| {
            super::event::args_to_json(word.args, &fact, Default::default())
        }),
        index: round.log_index,
        receiver: tally.filter(|_| round.is_all_to_all()).map(|tally| tally.node.to_string()),
        lost_replies: answers
            .iter()
            .filter(|(.., is_reply)| *is_reply)
            .map(|(node, ..)| node.to_string())
            .collect(),
    }
}

//! Describes a protocol rule, filling in the command stored in the slot that the rule refers to.
//!
//! A rule about a slot only records the value of a write. Any other command is recovered by following the proposal
//! rules back to the client request.

use crate::model::late::{FunctionTable, LazyTable};
use crate::model::{ClientId, Lang, Op, RequestId};
use crate::rounds::rule_arg;
use crate::sim::{Record, RecordFilter, RecordKind, SimulatedRun};

/// The maximum number of ballots to follow when tracing a command back to its request.
const TRACED_BALLOTS_MAX: usize = 64;

type CommandsByArgument = Vec<(&'static str, Op)>;

/// The lazily loaded command lookup. Raft has no slots, so the playground's initial download omits it.
struct LazyCommandLookup(fn(&Record, &dyn SimulatedRun) -> CommandsByArgument);

impl FunctionTable for LazyCommandLookup {
    const TABLE: &'static Self = &Self(look_up_unrecorded_commands);
}

static LAZY_COMMAND_LOOKUP: LazyTable<LazyCommandLookup> = LazyTable::empty();

pub(crate) fn register_command_lookup() {
    LAZY_COMMAND_LOOKUP.register();
}

/// Describes the rule in a record, or returns `None` if the record is not a rule.
pub(crate) fn describe_rule(record: &Record, run: &dyn SimulatedRun, lang: Lang) -> Option<String> {
    let rule = record.rule()?;
    let word = run.spec().rules.get(usize::from(rule.code))?;
    let commands = LAZY_COMMAND_LOOKUP.get().map(|later| later.0(record, run)).unwrap_or_default();
    Some(word.describe_with_commands(record.node, &rule, &commands, lang))
}

/// Returns the client commands that a protocol rule's `value` and `before` arguments refer to, keyed by argument
/// name, if the trace record does not contain them.
fn look_up_unrecorded_commands(record: &Record, run: &dyn SimulatedRun) -> CommandsByArgument {
    let lacks = |name: &str| record_argument(record, name, run) == Some(u32::MAX);
    let now = lacks("value").then(|| Some(("value", slot_command(record, run)?)));
    let before =
        lacks("before").then(|| Some(("before", slot_command(overwritten_record(record, run)?, run)?)));
    [now, before].into_iter().flatten().flatten().collect()
}

fn record_argument(record: &Record, name: &str, run: &dyn SimulatedRun) -> Option<u32> {
    rule_arg(run.spec(), record.rule()?, name).map(|(_, value)| value)
}

/// Returns the command in the slot that the record's rule refers to.
fn slot_command(record: &Record, run: &dyn SimulatedRun) -> Option<Op> {
    let slot = record_argument(record, "slot", run)?;
    record_argument(record, "ballot", run)
        .map_or_else(|| decided_command(run, slot), |ballot| proposed_command(run, slot, ballot))
}

/// Returns the last rule record in which the same node stored a value from a different ballot in the same slot.
fn overwritten_record<'a>(record: &Record, run: &'a dyn SimulatedRun) -> Option<&'a Record> {
    let (trace, rules) = (run.trace(), RecordFilter::of(&[RecordKind::Because]).at(record.node));
    let is_match = &mut |_, other: &Record| {
        let is_same = |name| record_argument(other, name, run) == record_argument(record, name, run);
        is_same("slot") && !is_same("ballot") && record_argument(other, "value", run).is_some()
    };
    Some(&trace.records()[trace.last(0..trace.after(record.at()), &rules, is_match)?])
}

fn decided_command(run: &dyn SimulatedRun, slot: u32) -> Option<Op> {
    let mut decisions = run.trace().of_kind(RecordKind::Decide).filter_map(|(_, record)| record.decides());
    decisions.find(|(index, _)| index.0 == slot).map(|(_, command)| command.op)
}

/// Returns the command proposed for a slot in a ballot. The first rule that mentions both is the proposal. It
/// proposes a client request, the command from an earlier ballot, or a no-op.
fn proposed_command(run: &dyn SimulatedRun, slot: u32, mut ballot: u32) -> Option<Op> {
    let (trace, fact) = (run.trace(), |record: &Record, name: &str| record_argument(record, name, run));
    for _ in 0..TRACED_BALLOTS_MAX {
        let is_about = &mut |_, record: &Record| {
            (fact(record, "slot"), fact(record, "ballot")) == (Some(slot), Some(ballot))
        };
        let first = &trace.records()
            [trace.first(0..usize::MAX, &RecordFilter::of(&[RecordKind::Because]), is_about)?];
        if let Some((client, seq)) = fact(first, "client").zip(fact(first, "seq")) {
            let place = run
                .history()
                .operation_index(RequestId { client: ClientId(client.checked_sub(1)? as u16), seq })?;
            return Some(run.history().operations().get(place as usize)?.command.op);
        }
        let Some(earlier) = fact(first, "earlier") else {
            return fact(first, "value").is_none().then_some(Op::Noop);
        };
        ballot = earlier;
    }
    None
}

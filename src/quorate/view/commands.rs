//! Describes a protocol rule, filling in the command stored in the slot that the rule refers to.
//!
//! A rule about a slot only records the value of a write. Any other command is recovered by following the proposal
//! rules back to the client request.

use crate::model::late::{Functions, Late};
use crate::model::{ClientId, Fact, Lang, Op, RequestId, RuleWord};
use crate::sim::{Cluster, Kind, Record, Sieve};

/// The maximum number of ballots to follow when tracing a command back to its request.
const BALLOTS_MAX: usize = 64;

type Commands = Vec<(&'static str, Op)>;

/// The lazily loaded command lookup. Raft has no slots, so the playground's initial download omits it.
struct Later(fn(&Record, &dyn Cluster) -> Commands);

impl Functions for Later {
    const TABLE: &'static Self = &Self(commands);
}

static LATER: Late<Later> = Late::empty();

pub(crate) fn fill() {
    LATER.fill();
}

fn get(word: &RuleWord, rule: Fact, name: &str) -> Option<u32> {
    word.args.iter().zip(rule.args).find(|((own, _), _)| *own == name).map(|(_, value)| value)
}

/// Describes the rule in a record, or returns `None` if the record is not a rule.
pub(crate) fn rule_sentence(record: &Record, run: &dyn Cluster, lang: Lang) -> Option<String> {
    let rule = record.rule()?;
    let word = run.spec().rules.get(usize::from(rule.code))?;
    let commands = LATER.get().map(|later| later.0(record, run)).unwrap_or_default();
    Some(word.sentence_about(record.node, &rule, &commands, lang))
}

/// Returns the client commands that a protocol rule's `value` and `before` arguments refer to, keyed by argument
/// name, if the trace record does not contain them.
fn commands(record: &Record, run: &dyn Cluster) -> Commands {
    let lacks = |name: &str| fact(record, name, run) == Some(u32::MAX);
    let now = lacks("value").then(|| Some(("value", command(record, run)?)));
    let before = lacks("before").then(|| Some(("before", command(replaced(record, run)?, run)?)));
    [now, before].into_iter().flatten().flatten().collect()
}

fn fact(record: &Record, name: &str, run: &dyn Cluster) -> Option<u32> {
    get(run.spec().rules.get(usize::from(record.rule()?.code))?, record.rule()?, name)
}

/// Returns the command in the slot that the record's rule refers to.
fn command(record: &Record, run: &dyn Cluster) -> Option<Op> {
    let slot = fact(record, "slot", run)?;
    fact(record, "ballot", run).map_or_else(|| decided(run, slot), |ballot| proposed(run, slot, ballot))
}

/// Returns the last rule record in which the same node stored a value from a different ballot in the same slot.
fn replaced<'a>(record: &Record, run: &'a dyn Cluster) -> Option<&'a Record> {
    let (trace, rules) = (run.trace(), Sieve::of(&[Kind::Because]).at(record.node));
    let is_it = &mut |_, other: &Record| {
        let is_same = |name| fact(other, name, run) == fact(record, name, run);
        is_same("slot") && !is_same("ballot") && fact(other, "value", run).is_some()
    };
    Some(&trace.records()[trace.last(0..trace.after(record.at()), &rules, is_it)?])
}

fn decided(run: &dyn Cluster, slot: u32) -> Option<Op> {
    let mut decisions = run.trace().of_kind(Kind::Decide).filter_map(|(_, record)| record.decides());
    decisions.find(|(index, _)| index.0 == slot).map(|(_, command)| command.op)
}

/// Returns the command proposed for a slot in a ballot. The first rule that mentions both is the proposal. It
/// proposes a client request, the command from an earlier ballot, or a no-op.
fn proposed(run: &dyn Cluster, slot: u32, mut ballot: u32) -> Option<Op> {
    let (trace, fact) = (run.trace(), |record: &Record, name: &str| fact(record, name, run));
    for _ in 0..BALLOTS_MAX {
        let is_about = &mut |_, record: &Record| {
            (fact(record, "slot"), fact(record, "ballot")) == (Some(slot), Some(ballot))
        };
        let first = &trace.records()[trace.first(0..usize::MAX, &Sieve::of(&[Kind::Because]), is_about)?];
        if let Some((client, seq)) = fact(first, "client").zip(fact(first, "seq")) {
            let place =
                run.history().place(RequestId { client: ClientId(client.checked_sub(1)? as u16), seq })?;
            return Some(run.history().operations().get(place as usize)?.command.op);
        }
        let Some(earlier) = fact(first, "earlier") else {
            return fact(first, "value").is_none().then_some(Op::Noop);
        };
        ballot = earlier;
    }
    None
}

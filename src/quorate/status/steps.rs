//! The steps at which a live run pauses in Present mode: each round's start, replies and result, each fault or
//! role change, and the course of each request that the user has sent.
//!
//! Captions only use the trace up to the playhead, so they cannot reveal a later step.

use crate::model::picture::Layout;
use crate::model::{Command, Lang, MessageTone, NodeSet, NoticeLevel, Op, Outcome, Span, Text, Time, said};
use crate::rounds::{MessageRole, Round, RoundMessage, Rounds};
use crate::scenario::LocalizedText;
use crate::sim::{
    Frame, Health, LossReason, ManualAction, Operation, Record, RecordDetail, RecordKind, SimulatedRun,
};
use crate::view::scene::wording::SceneFormatter;
use crate::view::sequence::{SequenceFormatter, window};
use crate::view::{has_caption, names, record_caption};
use std::ops::{Range, RangeInclusive};

/// How long before a timeout the run pauses. Timeouts are random, so the audience needs to see the timers to
/// predict which one fires.
const PAUSE_BEFORE_TIMEOUT: Span = Span::ms(10);
/// The maximum number of timers that a caption lists.
const LISTED_TIMERS_MAX: usize = 7;
/// The pages of the trace that are read before a step, to find the start of the rounds in progress.
const LOOKBACK_PAGES: f64 = 0.5;

/// The caption for one step of a live run in Present mode.
#[derive(Clone, Debug, PartialEq)]
pub struct LiveStep {
    /// The number of the step's event.
    pub event: u32,
    /// The node that acted, and the sender of the message that it handled.
    pub nodes: NodeSet,
    /// A sentence that says what the node did and why. It refers to nodes by ID.
    pub headline: LocalizedText,
    /// A sentence about the node's next action, or the tally of its round so far.
    pub detail: LocalizedText,
}

fn record_range(run: &dyn SimulatedRun, events: &RangeInclusive<u32>) -> Range<usize> {
    run.trace().records_until(events.start().saturating_sub(1))..run.trace().records_until(*events.end())
}

/// Returns the rounds that overlap `records`, excluding heartbeats and all later records.
fn rounds_until(run: &dyn SimulatedRun, records: &Range<usize>) -> Rounds {
    Rounds::from_records(run, window::page_backward(run, records.start, LOOKBACK_PAGES)..records.end)
}

fn record_importance(run: &dyn SimulatedRun, record: &Record) -> NoticeLevel {
    run.trace().notice(record, run.spec())
}

/// Returns the events in the range that count as presentation steps.
pub(crate) fn steps_in_range(run: &dyn SimulatedRun, events: RangeInclusive<u32>) -> Vec<u32> {
    let (records, rounds) = (record_range(run, &events), std::cell::OnceCell::new());
    let is_step = |event: &u32| {
        run.violations().iter().any(|violation| violation.event == *event)
            || user_request(run, *event).is_some()
            || run
                .trace()
                .event(*event)
                .iter()
                .any(|record| record_importance(run, record) > NoticeLevel::Routine)
                && is_step(run, rounds.get_or_init(|| rounds_until(run, &records)), *event)
    };
    events.filter(is_step).collect()
}

/// Returns the record in which a client sends or finishes a request of the user's, with that request. The retries of a
/// change of weights are left out, because they go on for as long as it waits for a quorum.
fn user_request(run: &dyn SimulatedRun, event: u32) -> Option<(&Record, Command)> {
    let (plan, history) = (run.plan(), run.history());
    run.trace().event(event).iter().find_map(|record| {
        let (request, is_retry) = if let RecordDetail::Call { command, attempt } = record.detail() {
            (command.request, attempt > 1)
        } else if let RecordDetail::Return { request, outcome, .. } = record.detail()
            && !matches!(outcome, Outcome::Redirect(_))
        {
            (request, false)
        } else {
            return None;
        };
        let Operation { command, called, .. } =
            history.operations()[history.operation_index(request)? as usize];
        let is_manual =
            |action: &ManualAction| matches!(action, ManualAction::Propose { at, .. } if *at == called);
        let is_users = if let Op::Reweigh { .. } = command.op {
            !is_retry
        } else {
            plan.manual_actions.iter().any(is_manual)
        };
        is_users.then_some((record, command))
    })
}

fn describe_request(words: &SceneFormatter<'_>, record: &Record, op: Op, lang: Lang) -> String {
    let (node, request) = (record.node, words.request_label(op));
    match (record.detail(), op) {
        (RecordDetail::Call { .. }, Op::Reweigh { .. }) => {
            said!(lang, "A client asks {node} to change the weights.", node)
        }
        (RecordDetail::Call { attempt: 1, .. }, _) => {
            said!(lang, "The client sends “{request}” to {node}.", request, node)
        }
        (RecordDetail::Return { outcome: Outcome::Unknown, .. }, _) => {
            said!(lang, "The client stops waiting, and does not learn the outcome of “{request}”.", request)
        }
        (RecordDetail::Return { outcome, .. }, _) => {
            said!(
                lang,
                "The client receives the reply from {node}: {reply}.",
                node,
                reply = words.reply_label(outcome)
            )
        }
        _ => said!(lang, "The client has no result yet, so it sends “{request}” to {node}.", request, node),
    }
}

fn is_step(run: &dyn SimulatedRun, all: &Rounds, event: u32) -> bool {
    let (records, indices) = (run.trace().event(event), record_range(run, &(event..=event)));
    let is_told =
        |least| records.iter().any(|own| record_importance(run, own) >= least && has_caption(own, run));
    let changes_role = |record: &Record| record.kind == RecordKind::Role && record.at() > Time(0);
    let refuses = |record: &Record| {
        record
            .sends()
            .is_some_and(|message| run.spec().messages[usize::from(message.code)].tone == MessageTone::No)
    };
    // For example, a node ignores a rejected heartbeat if it has already stepped down.
    let is_ignored = |message: &RoundMessage| {
        message.round.is_none()
            && refuses(&run.trace().records()[message.send_record])
            && !run.spec().rounds.is_empty()
            && records.iter().all(|record| record.kind != RecordKind::Send)
    };
    let cause = &records[0];
    let receives = cause.kind == RecordKind::Arrive
        && cause.peer != cause.node
        && (record_importance(run, cause) > NoticeLevel::Routine || records.iter().any(refuses))
        && (is_told(NoticeLevel::Step) || records.iter().all(|record| record.rule().is_none()))
        && !arriving_message(all, &indices)
            .is_some_and(|message| is_late_reply(all, message) || is_ignored(message));
    // Show a lost reply, because the audience saw it being sent and would otherwise count it.
    let loses_answer = |message: &RoundMessage| {
        let is_missed =
            loss_reason(cause).is_some_and(|why| why == LossReason::Down || !is_late_reply(all, message));
        is_missed
            && message.round.is_some()
            && matches!(message.role, MessageRole::Grant | MessageRole::Refusal)
    };
    receives
        || loss_reason(cause) == Some(LossReason::Hand)
        || arriving_message(all, &indices).is_some_and(loses_answer)
        || is_told(NoticeLevel::Notable)
        || is_told(NoticeLevel::Step) && records.iter().any(changes_role)
        || round_starting_in(run, all, &indices).is_some()
}

fn loss_reason(record: &Record) -> Option<LossReason> {
    if let RecordDetail::Vanish { why, .. } = record.detail() { Some(why) } else { None }
}

fn loss_sentence(why: LossReason) -> Text {
    match why {
        LossReason::Down => text!("{name} from {from} is lost, because {to} is down."),
        LossReason::Cut => text!("{name} from {from} to {to} is lost, because the link is cut."),
        LossReason::Hand | LossReason::Chance | LossReason::Broken => {
            text!("{name} from {from} to {to} is dropped.")
        }
    }
}

/// Returns whether a node changes its role, and not only its epoch, within the given records.
fn takes_new_role(run: &dyn SimulatedRun, indices: &Range<usize>) -> bool {
    let records = run.trace().records();
    records[indices.clone()].iter().filter(|record| record.kind == RecordKind::Role).any(|new| {
        let old = run.trace().last_before(indices.start, new.node, &[RecordKind::Role]);
        old.is_some_and(|old| records[old].role() != new.role())
    })
}

/// Returns the time at which to pause before `step`, if that step is the expiry of a timer shown in the diagram.
pub(crate) fn countdown_pause_time(run: &dyn SimulatedRun, step: u32) -> Option<Time> {
    let cause = run.trace().event(step).first()?;
    let RecordDetail::Timer { timer } = cause.detail() else { return None };
    let is_shown = run.spec().timers.get(usize::from(timer))?.shown;
    cause.at().0.checked_sub(PAUSE_BEFORE_TIMEOUT.0).filter(|_| is_shown).map(Time)
}

/// Returns a step that lists the timers, if one is about to expire. They are listed in node order, so that the
/// audience has to work out which fires first.
fn describe_countdown(frame: &Frame) -> Option<LiveStep> {
    let up = frame.nodes.iter().filter(|node| node.health == Health::Up);
    let timers: Vec<_> =
        up.filter_map(|node| Some((node.id, node.timer?.1.fires_at.0.checked_sub(frame.at.0)?))).collect();
    timers.iter().find(|(_, left)| *left == PAUSE_BEFORE_TIMEOUT.0)?;
    let is_soon = |left: u64| timers.iter().filter(|(_, other)| *other < left).count() < LISTED_TIMERS_MAX;
    let detail = LocalizedText::each(|lang| {
        let listed = timers.iter().filter(|(_, left)| is_soon(*left));
        let listed =
            listed.map(|(node, left)| said!(lang, "{ms} ms for {node}", ms = left.div_ceil(1_000), node));
        said!(
            lang,
            "Time left until a timeout: {timers}.",
            timers = Vec::from_iter(listed).join(lang.marks().comma)
        )
    });
    Some(LiveStep {
        event: frame.event,
        nodes: NodeSet::EMPTY,
        headline: LocalizedText::each(|lang| said!(lang, "Time passes. What happens next?")),
        detail,
    })
}

fn arriving_message<'a>(all: &'a Rounds, records: &Range<usize>) -> Option<&'a RoundMessage> {
    all.messages.iter().rfind(|message| message.end_record == Some(records.start))
}

/// Returns the round that starts within `records`. If the protocol declares its rounds, other broadcasts are
/// ignored because they are mostly retries.
fn round_starting_in<'a>(
    run: &dyn SimulatedRun,
    all: &'a Rounds,
    records: &Range<usize>,
) -> Option<&'a Round> {
    all.rounds.iter().find(|round| {
        records.contains(&round.start_record) && (round.kind.is_some() || run.spec().rounds.is_empty())
    })
}

/// Returns whether a reply no longer matters because its round has ended. Replies that repair a log still matter.
fn is_late_reply(all: &Rounds, message: &RoundMessage) -> bool {
    let Some(round) = message.round.map(|round| &all.rounds[round]) else { return false };
    let end = round.tallies.iter().find(|tally| tally.node == message.to).and_then(|tally| tally.end_record);
    let Some(end) = end.filter(|end| Some(*end) < message.end_record) else { return false };
    let repairs = message.role == MessageRole::Refusal
        || message.request.is_some_and(|request| all.messages[request].send_record > end);
    (message.role != MessageRole::Request || round.has_broadcast_votes())
        && !(round.log_index.is_some() && repairs)
}

/// The last event of a step. It includes what the same node does in the same instant, such as counting its own vote.
pub(crate) fn last_event(run: &dyn SimulatedRun, step: u32) -> u32 {
    let origin = |event| run.trace().event(event).first().map(|record| (record.at(), record.node));
    let same = (step..=run.trace().events()).take_while(|event| origin(*event) == origin(step));
    let last = same.last().unwrap_or(step);
    steps_in_range(run, step + 1..=last).first().map_or(last, |next| next - 1)
}

/// Returns the event number of the presentation step at the playhead, if there is one.
pub(crate) fn step_at_playhead(run: &dyn SimulatedRun, frame: &Frame) -> Option<u32> {
    let trace = run.trace();
    // The playhead is a microsecond past a repair that was just made.
    let first = frame.at.0.checked_sub(2).map_or(0, |before| trace.events_until(Time(before))) + 1;
    steps_in_range(run, first..=frame.event).into_iter().rfind(|event| {
        trace.event(*event).iter().any(|record| record.at() == frame.at || record.kind == RecordKind::Fault)
    })
}

/// Describes the step at the playhead. Returns `None` for a violation, which the status describes instead.
pub(super) fn describe(layout: &Layout, run: &dyn SimulatedRun, frame: &Frame) -> Option<LiveStep> {
    let Some(event) = step_at_playhead(run, frame) else { return describe_countdown(frame) };
    if run.violations().iter().any(|violation| violation.event == event) {
        return None;
    }
    if let Some((record, command)) = user_request(run, event) {
        let words = |lang| SceneFormatter::new(run, layout, lang);
        let headline = LocalizedText::each(|lang| describe_request(&words(lang), record, command.op, lang));
        return Some(LiveStep {
            event,
            nodes: NodeSet::only(record.node),
            headline,
            detail: LocalizedText::default(),
        });
    }
    let (records, indices) = (run.trace().event(event), record_range(run, &(event..=event)));
    let all = rounds_until(run, &record_range(run, &(event..=frame.event)));
    let (cause, message) = (records.first()?, arriving_message(&all, &indices));
    let round = message
        .and_then(|own| Some(&all.rounds[own.round?]))
        .or_else(|| round_starting_in(run, &all, &indices));
    // Of equally notable rules, the one with the longest sentence gives the node's reason.
    let main_from = |first: usize| {
        let told = records.iter().enumerate().skip(first).filter(|(_, record)| has_caption(record, run));
        told.max_by_key(|(_, record)| {
            (record_importance(run, record), record_caption(record, run, Lang::En).text.len())
        })
    };
    // A role change matters most, so prefer the rule that caused it over the node's actions in the new role.
    let has_new_role = takes_new_role(run, &indices);
    let main = main_from(0).and_then(|(index, best)| {
        let is_equal = |record| {
            has_caption(record, run) && record_importance(run, record) == record_importance(run, best)
        };
        records.iter().enumerate().find(|(own, record)| *own == index || has_new_role && is_equal(record))
    });
    let follow_up = main
        .filter(|(_, record)| has_new_role || record_importance(run, record) == NoticeLevel::Notable)
        .and_then(|(index, _)| main_from(index + 1))
        .filter(|(_, record)| record_importance(run, record) > NoticeLevel::Routine);
    let fact = records.iter().find_map(|record| run.trace().sending(record)?.sends());
    let headline = LocalizedText::each(|lang| {
        let name = fact.as_ref().map_or("", |fact| names::message_type_name(run.spec(), fact));
        match (main, loss_reason(cause), message) {
            (Some((_, record)), ..) => record_caption(record, run, lang).text,
            (None, Some(why), _) => {
                let (from, to) = (cause.peer.to_string(), cause.node.to_string());
                loss_sentence(why).with(lang, &[("name", &name), ("from", &from), ("to", &to)])
            }
            (None, None, Some(RoundMessage { from, to, .. })) => {
                said!(lang, "{to} receives {name} from {from}.", to, name, from)
            }
            (None, None, None) => said!(lang, "{from} sends {name}.", from = cause.node, name),
        }
    });
    let detail = LocalizedText::each(|lang| {
        match (follow_up, round.and_then(|round| Some((round, round.tally()?)))) {
            (Some((_, record)), _) => record_caption(record, run, lang).text,
            (None, Some((round, tally))) => {
                let words = SceneFormatter::new(run, layout, lang);
                let texts = SequenceFormatter::new(&words, &all);
                let (title, votes) = (texts.round_title(round), texts.tally_summary(round));
                said!(lang, "{title}, as counted by {node}: {votes}", title, node = tally.node, votes)
            }
            (None, None) => String::new(),
        }
    });
    let actor = main.map_or(cause, |(_, record)| record);
    let actor = (!matches!(actor.kind, RecordKind::Fault | RecordKind::Change)).then_some(actor.node);
    let nodes = actor.into_iter().chain((cause.kind == RecordKind::Arrive).then_some(cause.peer)).collect();
    Some(LiveStep { event, nodes, headline, detail })
}

//! Maps trace records to the script lines that caused them.

use super::ID;
use super::defect::{LINE_ARG_NAME, WALL_CLOCK_TIMEOUT_MESSAGE};
use super::spec::Why;
use crate::model::{Arg, Fact, Violation, Witness};
use crate::sim::{Record, RecordDetail, RecordFilter, RecordKind, SimulatedRun};

/// Returns the 1-based script line that sent a message.
#[must_use]
pub fn line_of_message(message: &Fact) -> Option<u32> {
    Some(message.args[1]).filter(|line| *line > 0)
}

/// Returns the 1-based script line that caused the record at index `place`, or `None` if no script caused it.
#[must_use]
pub fn line_of(run: &dyn SimulatedRun, place: usize) -> Option<u32> {
    let trace = run.trace();
    let record = trace.records().get(place).filter(|_| run.spec().id == ID)?;
    let own = |record: &Record| match record.rule() {
        Some(rule) if rule.code == Why::StopOnError as u8 => {
            defect_line(run.inspect_last(record.node)?.defect?)
        }
        rule => line_of_message(&rule.or(record.sends())?),
    };
    if let RecordDetail::Return { request, .. } | RecordDetail::LostAnswer { request, .. } = record.detail() {
        let (replies, request) =
            (RecordFilter::of(&[]).and(RecordKind::Because, Why::Reply as u8), request.to_string());
        let reply = trace.last(0..place, &replies, &mut |_, reply| {
            reply.node == record.node
                && reply.rule().and_then(|rule| rule.quote()).as_deref() == Some(&request)
        });
        return own(&trace.records()[reply?]);
    }
    let mut step = trace.event(trace.event_of(place)).iter().filter(|other| other.node == record.node);
    own(trace.sending(record).unwrap_or(record)).or_else(|| match record.kind == RecordKind::Role {
        true => step.rev().find_map(own),
        false => step.find_map(own),
    })
}

/// Returns the first defect that stopped a scripted node, with its line number (0 if unknown).
#[must_use]
pub fn defect(run: &dyn SimulatedRun) -> Option<(u32, &Violation)> {
    run.violations().iter().find_map(|violation| Some((defect_line(&violation.witness)?, violation)))
}

/// Returns whether a defect is a wall-clock timeout, which does not prove that the script is wrong.
#[must_use]
pub fn is_wall_clock_timeout(defect: &Witness) -> bool {
    defect.args.contains(&("cause", WALL_CLOCK_TIMEOUT_MESSAGE.into()))
}

/// Returns the script line at which an error stopped a node (0 if unknown), or `None` if the violation is not a
/// script error.
pub(crate) fn defect_line(defect: &Witness) -> Option<u32> {
    defect
        .args
        .iter()
        .find_map(|arg| if let (LINE_ARG_NAME, Arg::Wide(line)) = *arg { Some(line as u32) } else { None })
}

//! Maps trace records to the script lines that caused them.

use super::ID;
use super::defect::{LINE, TOO_SLOW};
use super::spec::Why;
use crate::model::{Arg, Fact, Violation, Witness};
use crate::sim::{Cluster, Detail, Kind, Record, Sieve};

/// Returns the 1-based script line that sent a message.
#[must_use]
pub fn line_of_message(message: &Fact) -> Option<u32> {
    Some(message.args[1]).filter(|line| *line > 0)
}

/// Returns the 1-based script line that caused the record at index `place`, or `None` if no script caused it.
#[must_use]
pub fn line_of(run: &dyn Cluster, place: usize) -> Option<u32> {
    let trace = run.trace();
    let record = trace.records().get(place).filter(|_| run.spec().id == ID)?;
    let own = |record: &Record| match record.rule() {
        Some(rule) if rule.code == Why::Stop as u8 => line_in(run.inspect_last(record.node)?.defect?),
        rule => line_of_message(&rule.or(record.sends())?),
    };
    if let Detail::Return { request, .. } | Detail::LostAnswer { request, .. } = record.detail() {
        let (replies, request) = (Sieve::of(&[]).and(Kind::Because, Why::Reply as u8), request.to_string());
        let reply = trace.last(0..place, &replies, &mut |_, reply| {
            reply.node == record.node
                && reply.rule().and_then(|rule| rule.quote()).as_deref() == Some(&request)
        });
        return own(&trace.records()[reply?]);
    }
    let mut step = trace.event(trace.event_of(place)).iter().filter(|other| other.node == record.node);
    own(trace.sending(record).unwrap_or(record)).or_else(|| match record.kind == Kind::Role {
        true => step.rev().find_map(own),
        false => step.find_map(own),
    })
}

/// Returns the first defect that stopped a scripted node, with its line number (0 if unknown).
#[must_use]
pub fn defect(run: &dyn Cluster) -> Option<(u32, &Violation)> {
    run.violations().iter().find_map(|violation| Some((line_in(&violation.witness)?, violation)))
}

/// Returns whether a defect is a wall-clock timeout, which does not prove that the script is wrong.
#[doc(hidden)]
#[must_use]
pub fn is_undecided(defect: &Witness) -> bool {
    defect.args.contains(&("cause", TOO_SLOW.into()))
}

/// Returns the script line at which an error stopped a node (0 if unknown), or `None` if the violation is not a
/// script error.
pub(crate) fn line_in(defect: &Witness) -> Option<u32> {
    defect
        .args
        .iter()
        .find_map(|arg| if let (LINE, Arg::Wide(line)) = *arg { Some(line as u32) } else { None })
}

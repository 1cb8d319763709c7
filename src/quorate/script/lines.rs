//! The lines of a script behind the records of its run.

use super::ID;
use super::defect::{LINE, TOO_SLOW};
use super::spec::Why;
use crate::model::{Arg, Fact, Violation, Witness};
use crate::sim::{Cluster, Detail, Kind, Record, Sieve};

/// The line, from 1, that sent a script's message.
#[must_use]
pub fn line_of_message(message: &Fact) -> Option<u32> {
    Some(message.args[1]).filter(|line| *line > 0)
}

/// The line, from 1, that caused the record with this index; `None` if it was no script's doing.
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

/// The first defect that has stopped a scripted node, with its line; that is 0 if it is not known.
#[must_use]
pub fn defect(run: &dyn Cluster) -> Option<(u32, &Violation)> {
    run.violations().iter().find_map(|violation| Some((line_in(&violation.witness)?, violation)))
}

/// Whether this is a stop by the clock, which proves nothing about a script.
#[doc(hidden)]
#[must_use]
pub fn is_undecided(defect: &Witness) -> bool {
    defect.args.contains(&("cause", TOO_SLOW.into()))
}

/// The line of a defect, which is 0 if it is not known. `None` for any other witness.
pub(crate) fn line_in(defect: &Witness) -> Option<u32> {
    defect
        .args
        .iter()
        .find_map(|arg| if let (LINE, Arg::Wide(line)) = *arg { Some(line as u32) } else { None })
}

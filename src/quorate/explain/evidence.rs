//! Puts the reason for a difference into words.

use super::describe::{cause, impairment, leadership, listed, listed_with_and, ms, request, sentence};
use super::reason::{Evidence, Reason};
use crate::model::{Lang, NodeSet, OutageCause, Span, Time, said};
use crate::verdict::Impairment;
use crate::verdict::ImpairmentKind::{Down, Paused, Unpowered};

/// The most faults that a sentence names.
const FAULTS_MAX: usize = 3;

impl Reason {
    pub(super) fn sentence(&self, lang: Lang) -> String {
        let at = |time: Time| ms(Span(time.0));
        let joined = |faults: &[Impairment], clause: &dyn Fn(&Impairment) -> String| {
            let mut clauses: Vec<_> = faults.iter().take(FAULTS_MAX).map(clause).collect();
            clauses.extend((faults.len() > FAULTS_MAX).then(|| said!(lang, "other faults are also active")));
            let last = clauses.pop()?;
            Some(if clauses.is_empty() {
                last
            } else {
                said!(lang, "{others} and {last}", others = clauses.join(lang.marks().comma), last)
            })
        };
        let all = |faults: &[Impairment]| {
            let down: NodeSet = faults
                .iter()
                .filter_map(|fault| if let Down(node) = fault.kind { Some(node) } else { None })
                .collect();
            match down.iter().last().filter(|_| down.len() == faults.len().max(2)) {
                Some(other) => Some(said!(
                    lang,
                    "{one} and {other} are down",
                    one = listed(down.minus(NodeSet::only(other)), lang),
                    other
                )),
                None => joined(faults, &|fault| impairment(fault.kind, lang)),
            }
        };
        let period = |fault: &Impairment| {
            let (what, from) = (impairment(fault.kind, lang), at(fault.from));
            match fault.until {
                Some(until) => said!(lang, "{what} from {from} to {until} ms", what, from, until = at(until)),
                None => said!(lang, "{what} from {from} ms onwards", what, from),
            }
        };
        let clause = match &self.evidence {
            Evidence::Witness(witness) if self.is_of_original => {
                return said!(lang, "In the original run: {text}", text = witness.sentence(lang));
            }
            Evidence::Witness(witness) => return witness.sentence(lang),
            Evidence::Outage { from, until, cause: why, faults } => {
                let is_in_cause = matches!((why, &faults[..]), (OutageCause::BlockedOnCoordinator(node), [fault]) if fault.stops(*node));
                let text = match (faults.is_empty() || is_in_cause, until.is_some()) {
                    (true, true) => {
                        text!("from {from} to {until} ms, service is interrupted because {cause}")
                    }
                    (true, false) => text!("from {from} ms onwards, service is interrupted because {cause}"),
                    (false, true) => text!(
                        "from {from} to {until} ms, service is interrupted because {cause}. During that time, {faults}"
                    ),
                    (false, false) => text!(
                        "from {from} ms onwards, service is interrupted because {cause}. During that time, {faults}"
                    ),
                };
                let (faults, until) = (all(faults).unwrap_or_default(), until.map_or(0, at));
                text.with(
                    lang,
                    &[
                        ("from", &at(*from)),
                        ("until", &until),
                        ("faults", &faults),
                        ("cause", &cause(*why, lang)),
                    ],
                )
            }
            Evidence::Endless(from, why) => said!(
                lang,
                "an outage lasts from {from} ms until the run ends. At that point, {cause}",
                from = at(*from),
                cause = cause(*why, lang)
            ),
            Evidence::JustAfter(one, fault) => said!(
                lang,
                "{fault}. Shortly afterwards, at {at} ms, {request} is sent to {node}",
                fault = period(fault),
                request = request(one, lang),
                node = one.operation.node,
                at = at(one.operation.called)
            ),
            Evidence::Interrupted(one, fault) => {
                let node = one.operation.node;
                let text = if fault.kind == Paused(node) {
                    text!("{node} receives {request} and then pauses at {at} ms")
                } else if fault.kind == Unpowered(node) {
                    text!("{node} receives {request} and then loses power at {at} ms")
                } else {
                    text!("{node} receives {request} and then goes down at {at} ms")
                };
                let stop = text.with(
                    lang,
                    &[("node", &node), ("request", &request(one, lang)), ("at", &at(fault.from))],
                );
                if one.is_write() {
                    said!(lang, "{stop}. The client cannot tell whether that attempt took effect", stop)
                } else {
                    stop
                }
            }
            Evidence::Outvoted(one, faults, needed, total) => said!(
                lang,
                "a quorum now needs {needed} of {total} votes. While {request} is pending, {faults}",
                needed,
                total,
                faults = all(faults).unwrap_or_default(),
                request = request(one, lang)
            ),
            Evidence::Request(one, faults) => said!(
                lang,
                "{request} is sent to {node} at {at} ms. While the client waits, {faults}",
                request = request(one, lang),
                node = one.operation.node,
                at = at(one.operation.called),
                faults = all(faults).unwrap_or_default()
            ),
            Evidence::Faults(faults) => joined(faults, &period).unwrap_or_default(),
            Evidence::IneffectiveFault(fault) => {
                said!(
                    lang,
                    "{fault}, but every request has the same outcome as before",
                    fault = period(fault)
                )
            }
            Evidence::Spared(node) => said!(
                lang,
                "{node} never crashes in this run, so its additional votes are always available",
                node
            ),
            Evidence::HarmlessFault(fault, requests) => {
                let text = match requests {
                    0 => text!("{fault}, when no request is in progress"),
                    _ => text!("{fault}, but every request in that period succeeds on the first try"),
                };
                text.with(lang, &[("fault", &period(fault))])
            }
            Evidence::AcknowledgedBefore(one, fault) => said!(
                lang,
                "{request} is now acknowledged at {at} ms, before the fault begins ({fault} from {from} ms)",
                request = request(one, lang),
                at = one.ended().map_or(0, at),
                fault = impairment(fault.kind, lang),
                from = at(fault.from)
            ),
            Evidence::Leaders(now, before) => leadership(before, now, lang),
            Evidence::Overlap(fault, one, overlaps) => {
                let text = if *overlaps {
                    text!("{fault}, which now overlaps with {request} (sent at {at} ms)")
                } else {
                    text!("{fault}, which no longer overlaps with {request} (sent at {at} ms)")
                };
                text.with(
                    lang,
                    &[
                        ("fault", &period(fault)),
                        ("request", &request(one, lang)),
                        ("at", &at(one.operation.called)),
                    ],
                )
            }
            Evidence::SameOverlap(fault) => {
                said!(lang, "{fault}, which overlaps with the same requests as before", fault = period(fault))
            }
            Evidence::TakenOver(fault, node, time) => said!(
                lang,
                "{fault}, and {node} takes over at {at} ms in both runs",
                fault = period(fault),
                node,
                at = at(*time)
            ),
            Evidence::Unacknowledged(one) => said!(
                lang,
                "{request}, which was lost in the original run, is never acknowledged in this run",
                request = request(one, lang)
            ),
            Evidence::ReplyMoved(one, now, before) => said!(
                lang,
                "{request} completes at {now} ms instead of {before} ms",
                request = request(one, lang),
                now = at(*now),
                before = at(*before)
            ),
            Evidence::PointMoved(point, now, before) => said!(
                lang,
                "the event “{point}” occurs at {now} ms instead of {before} ms",
                point = *point,
                now = at(*now),
                before = at(*before)
            ),
            Evidence::Threshold(needed, total) => {
                said!(lang, "a quorum now needs {needed} of {total} votes", needed, total)
            }
            Evidence::Unanimous => {
                said!(lang, "every participant must agree, so weights make no difference")
            }
            Evidence::Disjoint([one, other], harm) => {
                said!(
                    lang,
                    "the quorums ({one}) and ({other}) do not overlap, so {harm}",
                    one = listed(*one, lang),
                    other = listed(*other, lang),
                    harm = *harm
                )
            }
            Evidence::OnlyCommonNode(node) => said!(
                lang,
                "two quorums may have only {node} in common, and it could cast conflicting votes",
                node
            ),
            Evidence::FatalCrashes(nodes, left, needed) => {
                said!(
                    lang,
                    "a quorum needs {needed} votes, but losing {nodes} would leave {left} votes",
                    nodes = listed_with_and(*nodes, lang),
                    left,
                    needed
                )
            }
        };
        sentence(
            if self.is_of_original { said!(lang, "in the original run, {clause}", clause) } else { clause },
            lang,
        )
    }
}

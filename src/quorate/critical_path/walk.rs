//! Follows the links of a trace backwards, and merges the repeats on the path.

use super::{Part, TimedRun};
use crate::model::{NodeId, OutageCause, PolledDeadline, Time};
use crate::sim::{InputKind, Link, Record, RecordDetail, RecordFilter, RecordKind};
use crate::verdict::{Impairment, ImpairmentKind, Outage};

/// The number of consecutive failed elections up to which each has its own part.
const LISTED_ELECTIONS_MAX: usize = 3;

/// What a stretch of a critical path waits for.
#[derive(Clone, Copy)]
pub(super) enum Wait {
    /// The input of a link.
    Input(Link),
    /// A request and the redirect that answers it.
    Redirect,
    /// A deadline that a timer polls.
    Deadline(PolledDeadline),
    /// An election, up to the timer with this code, which starts the next one.
    FailedElection(u8),
    /// A pause or a disk stall that holds an input.
    Held(ImpairmentKind),
    /// Time that no link covers: the cause of the outage then, if any, and the event that ends the wait, if any.
    Unlinked(Option<OutageCause>, Option<u32>),
}

/// A stretch of a critical path, which may be empty.
#[derive(Clone, Copy)]
pub(super) struct Stretch {
    pub wait: Wait,
    pub from: Time,
    pub until: Time,
    /// The event that ends the stretch.
    pub event: Option<u32>,
    /// The number of repeats that are merged into the stretch.
    pub count: usize,
}

impl Stretch {
    pub(super) const fn new(wait: Wait, from: Time, until: Time, event: Option<u32>) -> Self {
        Self { wait, from, until, event, count: 1 }
    }

    const fn link(&self) -> Option<Link> {
        if let Wait::Input(link) = self.wait { Some(link) } else { None }
    }

    const fn timer(&self) -> Option<(NodeId, u8)> {
        if let Some(Link { node, input: InputKind::Timer(code), .. }) = self.link() {
            Some((node, code))
        } else {
            None
        }
    }

    /// Whether the stretch waits for the timer of a node or a client.
    const fn is_timeout(&self) -> bool {
        matches!(self.link(), Some(Link { input: InputKind::Timer(_) | InputKind::ClientTimeout, .. }))
    }

    /// Whether the stretch is spent on a message or a disk write, as between two repeats of a timer.
    const fn is_transit(&self) -> bool {
        matches!(self.wait, Wait::Input(_) | Wait::Redirect) && !self.is_timeout()
    }

    fn repeats(&self, earlier: &Self) -> bool {
        self.is_timeout() && earlier.is_timeout() && self.timer() == earlier.timer()
    }
}

impl TimedRun<'_> {
    /// Returns the parts of `from..until`. `end` is the event that ends the interval, if any.
    pub(super) fn parts(self, outages: &[&Outage], from: Time, until: Time, end: Option<u32>) -> Vec<Part> {
        let (mut linked, mut root) = self.follow_links(from, until, end);
        // Timers keep firing while a fault blocks the cluster, but it is the repair that everything waits for.
        let is_awaited = |(at, _): &(Time, u32)| linked.iter().any(|own| own.from < *at && own.is_timeout());
        if let Some((at, repair)) = self.last_repair(outages, from, until).filter(is_awaited) {
            (linked, root) = self.follow_links(at, until, end);
            root = if linked.first().is_none_or(|first| first.from == at) { Some(repair) } else { root };
        }
        let linked_from = linked.first().map_or(until, |first| first.from);
        let linked = self.split_at_deadlines(&merge_repeats(self.merge_failed_elections(linked)));
        let stretches = unlinked_stretches(outages, from, linked_from, root).into_iter().chain(linked);
        stretches.filter(|stretch| stretch.from < stretch.until).map(|stretch| self.part(stretch)).collect()
    }

    /// Returns the time and event of the last end of a fault that ends an outage or changes its cause.
    fn last_repair(self, outages: &[&Outage], from: Time, until: Time) -> Option<(Time, u32)> {
        let changes = outages.iter().flat_map(|outage| {
            let end =
                outage.end_event.filter(|_| outage.is_ended_by_event).map(|event| (outage.until, event));
            outage.phases[1..].iter().map(|phase| phase.from).chain(end)
        });
        let is_repair = |(at, event): &(Time, u32)| {
            let first = self.run.trace().event(*event).first().map(Record::detail);
            from < *at && *at <= until && matches!(first, Some(RecordDetail::Fault { opens: false, .. }))
        };
        changes.filter(is_repair).max()
    }

    /// Returns the links that lead to the event `end`, in order and clipped to `from..until`, and the event at which
    /// they begin.
    fn follow_links(self, from: Time, mut until: Time, end: Option<u32>) -> (Vec<Stretch>, Option<u32>) {
        let (trace, mut stretches, mut root) = (self.run.trace(), Vec::<Stretch>::new(), end);
        let mut links = end.into_iter().flat_map(|end| trace.links(end));
        while until > from
            && let Some(link) = links.next()
        {
            let start = trace.time_of(link.cause).unwrap_or(from).clamp(from, until);
            if let Some(fault) = link.held_by.map(|index| &self.run.faults()[usize::from(index)]) {
                let held = self.arrival_time(link).unwrap_or(fault.from).clamp(start, until);
                let kind = Impairment::from_fault(fault, self.run.rule().nodes()).kind;
                stretches.push(Stretch::new(Wait::Held(kind), held, until, Some(link.event)));
                until = held;
            }
            let is_redirect = link.input == InputKind::Reply
                && trace.event(link.event).iter().any(|record| record.kind == RecordKind::Call);
            match stretches.last_mut() {
                Some(Stretch { wait: Wait::Redirect, from, count, .. })
                    if is_redirect || link.input == InputKind::Request =>
                {
                    (*from, *count) = (start, *count + usize::from(is_redirect));
                }
                Some(_) | None => {
                    let wait = if is_redirect { Wait::Redirect } else { Wait::Input(link) };
                    stretches.push(Stretch::new(wait, start, until, Some(link.event)));
                }
            }
            (until, root) = (start, Some(link.cause));
        }
        stretches.reverse();
        (stretches, root)
    }

    /// Returns the time at which a link's message reached its node, or `None` if the input is not a message.
    fn arrival_time(self, link: Link) -> Option<Time> {
        let sent = self.send_record(link)?;
        if let RecordDetail::Send { takes, .. } = sent.detail() { Some(sent.at() + takes) } else { None }
    }

    /// Merges everything between two timers that start elections, unless a node becomes leader in between.
    fn merge_failed_elections(self, stretches: Vec<Stretch>) -> Vec<Stretch> {
        let (trace, roles) = (self.run.trace(), self.run.spec().roles);
        if !roles.iter().any(|role| role.is_stable_leader()) {
            return stretches;
        }
        let is_candidacy =
            |record: &Record| record.role().is_some_and(|role| roles[usize::from(role)].rank == 1);
        let has_leader = |from: u32, until: u32| {
            let records = trace.records_until(from)..trace.records_until(until);
            trace
                .first(records, &RecordFilter::of(&[RecordKind::Role]), &mut |_, role| role.leads())
                .is_some()
        };
        // The event that started the latest election, and the index of the first stretch after it.
        let (mut merged, mut election) = (Vec::<Stretch>::new(), None);
        for stretch in stretches {
            merged.push(stretch);
            let Some(((_, code), event)) = stretch.timer().zip(stretch.event) else { continue };
            if trace.event(event).iter().any(is_candidacy) {
                if let Some((_, first)) = election.filter(|(started, _)| !has_leader(*started, event)) {
                    let Stretch { from, .. } = merged[first];
                    merged.truncate(first);
                    merged.push(Stretch { wait: Wait::FailedElection(code), from, ..stretch });
                }
                election = Some((event, merged.len()));
            }
        }
        let is_election = |stretch: &Stretch| matches!(stretch.wait, Wait::FailedElection(_));
        let runs = merged.chunk_by(|one, next| is_election(one) && is_election(next));
        runs.flat_map(|run| match run {
            [first, .., last] if run.len() > LISTED_ELECTIONS_MAX => {
                vec![Stretch { from: first.from, count: run.len(), ..*last }]
            }
            _ => run.to_vec(),
        })
        .collect()
    }

    /// Names a timer's stretch after each deadline that it polls, up to the last event that applies one of its rules. A
    /// deadline may also pass at another node while the last poll is on its way there.
    fn split_at_deadlines(self, stretches: &[Stretch]) -> Vec<Stretch> {
        let (trace, spec, mut split) = (self.run.trace(), self.run.spec(), Vec::new());
        for (index, mut rest) in stretches.iter().copied().enumerate() {
            let polled = stretches.get(index + 1).filter(|next| next.is_transit()).unwrap_or(&rest).until;
            for deadline in rest.timer().map_or(&[][..], |(_, code)| spec.timers[usize::from(code)].polls) {
                let rules = Vec::from_iter(spec.rules.iter().map(|rule| deadline.rules.contains(&rule.name)));
                let Some(last) = trace.select(trace.after(rest.from)..trace.after(polled), &[], &rules).pop()
                else {
                    continue;
                };
                let until = trace.records()[last].at().min(rest.until);
                let event = if until < rest.until { Some(trace.event_of(last)) } else { rest.event };
                split.push(Stretch::new(Wait::Deadline(*deadline), rest.from, until, event));
                (rest.from, rest.count) = (until, 1);
            }
            split.push(rest);
        }
        split
    }
}

/// Merges the repeats of a timer, together with the messages and disk writes between them.
fn merge_repeats(stretches: Vec<Stretch>) -> Vec<Stretch> {
    let mut merged: Vec<Stretch> = Vec::with_capacity(stretches.len());
    for mut stretch in stretches {
        if stretch.is_timeout()
            && let Some(index) = merged.iter().rposition(|earlier| !earlier.is_transit())
            && stretch.repeats(&merged[index])
        {
            (stretch.from, stretch.count) = (merged[index].from, merged[index].count + 1);
            merged.truncate(index);
        }
        merged.push(stretch);
    }
    merged
}

/// Divides `from..until`, which no link covers, by the causes of the outages. The event `end` ends the last stretch.
fn unlinked_stretches(outages: &[&Outage], from: Time, until: Time, end: Option<u32>) -> Vec<Stretch> {
    let (mut stretches, mut covered) = (Vec::new(), from);
    let mut extend_to = |at: Time, cause: Option<OutageCause>| {
        let at = at.min(until);
        if covered < at {
            let end = end.filter(|_| at == until);
            stretches.push(Stretch::new(Wait::Unlinked(cause, end), covered, at, end));
            covered = at;
        }
    };
    for outage in outages {
        extend_to(outage.start_time(), None);
        for periods in outage.merged_periods().chunk_by(|one, next| one.2.id() == next.2.id()) {
            extend_to(periods[periods.len() - 1].1, Some(periods[0].2));
        }
    }
    extend_to(until, None);
    stretches
}

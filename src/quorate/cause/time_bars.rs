//! Chooses an outage or a request of each of two runs, whose time bars show where the runs differ.

use super::run::RunExplainer;
use crate::critical_path::{PartKind, TimeBar, TimedRun};
use crate::explain::{Focus, RunComparison, Subject};
use crate::model::{Span, Time};
use crate::scenario::{LocalizedText, words};
use crate::verdict::{Outage, RequestSummary, RunSummary};

/// Two bars with equally many parts are only shown if their lengths differ by more than this.
const DIFFERENCE_MIN: Span = Span::ms(5);

/// Returns the bars of the original and of the edited run: for the headline's subject if they differ there, and otherwise
/// for the longest outage or the request whose duration differs the most.
pub(super) fn pair_intervals(
    runs: [&RunExplainer<'_>; 2],
    focus: Option<&Focus>,
    comparison: &RunComparison,
) -> Option<[Option<TimeBar>; 2]> {
    let is_swapped = focus.is_some_and(|focus| focus.is_of_original);
    let [other, own] = if is_swapped { [runs[1], runs[0]] } else { runs }
        .map(|run| Some((TimedRun::new(run.scenario, run.cluster, &run.summary)?, &*run.summary)));
    let ((own_bars, own), (other_bars, other)) = (own?, other?);
    let of_outage = |outage: &Outage| {
        [
            matching_outage(outage, own, other).map(|outage| other_bars.outage(outage)),
            Some(own_bars.outage(outage)),
        ]
    };
    let of_request = |request: &RequestSummary| {
        let (from, until) = (request.operation.called, request.ended_at().unwrap_or(own.end));
        let same = other.counterpart(request).filter(|one| request.is_lost || overlaps(one, from, until));
        let matching = match comparison.is_about_latency() {
            true => other
                .requests
                .iter()
                .filter(|one| one.succeeded_at().is_some())
                .max_by_key(|one| duration(one, other)),
            false => same.or_else(|| slowest_alike(other, request, until)),
        };
        Some([Some(other_bars.write(matching?)), Some(own_bars.write(request))])
    };
    let outages = || own.outages.iter().filter(|outage| !outage.is_placeholder());
    let of_subject = focus.and_then(|focus| match &focus.subject {
        Subject::Loss(request) | Subject::Request(request) | Subject::Reply(request) => of_request(request),
        Subject::Outage(period) => {
            outages().find(|one| one.shard == period.shard && one.covers(period.from)).map(of_outage)
        }
        Subject::Takeover(_) | Subject::Violation | Subject::Point(_) => {
            let at = focus.at?;
            let request = || of_request(own.requests.iter().rfind(|one| overlaps(one, at, at))?);
            outages().find(|one| one.until == at).map(of_outage).or_else(request)
        }
        Subject::Result | Subject::Rules(..) => None,
    });
    let differs = |bars: &[Option<TimeBar>; 2]| {
        let [Some(one), Some(other)] = bars else { return true };
        let [waits, other_waits] =
            [one, other].map(|bar| bar.parts.iter().filter(|part| part.kind != PartKind::Client).count());
        one.length().0.abs_diff(other.length().0) > DIFFERENCE_MIN.0 || waits != other_waits
    };
    let most_changed = || {
        let both = own
            .requests
            .iter()
            .zip(&other.requests)
            .filter(|(a, b)| a.operation.command == b.operation.command);
        // The end of the run cuts the last request short.
        let both = both.filter(|(a, b)| a.ended_at().is_some() && b.ended_at().is_some());
        of_request(both.max_by_key(|(a, b)| duration(a, own).abs_diff(duration(b, other)))?.0)
    };
    let is_about_outage = focus.is_some_and(|focus| matches!(focus.subject, Subject::Outage(_)));
    let typical =
        || Some([Some(other_bars.write(typical_write(other)?)), Some(own_bars.write(typical_write(own)?))]);
    let mut bars = (comparison.is_about_throughput().then(typical).flatten().filter(differs))
        .or(of_subject.filter(|bars| is_about_outage || differs(bars)))
        .or_else(|| outages().max_by_key(|outage| outage.length()).map(of_outage).filter(differs))
        .or_else(|| most_changed().filter(differs))?;
    if is_swapped {
        bars.reverse();
    }
    Some(bars)
}

fn duration(request: &RequestSummary, run: &RunSummary) -> u64 {
    (request.ended_at().unwrap_or(run.end) - request.operation.called).0
}

fn overlaps(request: &RequestSummary, from: Time, until: Time) -> bool {
    request.operation.called <= until && request.ended_at().is_none_or(|end| end >= from)
}

/// Returns the slowest request of the same client and kind that is pending between the start of `request` and `until`.
fn slowest_alike<'a>(
    run: &'a RunSummary,
    request: &RequestSummary,
    until: Time,
) -> Option<&'a RequestSummary> {
    let sender = |one: &RequestSummary| (one.operation.command.request.client, one.is_write());
    let alike = run
        .requests
        .iter()
        .filter(|one| sender(one) == sender(request) && overlaps(one, request.operation.called, until));
    alike.max_by_key(|one| duration(one, run)).or_else(|| run.counterpart(request))
}

/// Returns the longest outage of the `other` run that overlaps `outage`, or else the closest one that overlaps no outage
/// of `own`, as after a fault has moved.
fn matching_outage<'a>(outage: &Outage, own: &RunSummary, other: &'a RunSummary) -> Option<&'a Outage> {
    let overlap = |a: &Outage, b: &Outage| a.start_time() < b.until && b.start_time() < a.until;
    let alike =
        other.outages.iter().filter(|one| !one.is_placeholder() && !one.shard.and(outage.shard).is_empty());
    let longest = alike.clone().filter(|one| overlap(one, outage)).max_by_key(|one| one.length());
    longest.or_else(|| {
        let closest = alike.min_by_key(|one| one.start_time().0.abs_diff(outage.start_time().0))?;
        own.outages.iter().all(|one| !overlap(closest, one)).then_some(closest)
    })
}

/// Says that the longest outage of each run mostly waits for a random timeout, and for no fault, if both runs can draw the
/// same value for that timeout.
pub(super) fn describe_chance(runs @ [original, edited]: [&RunExplainer<'_>; 2]) -> Option<LocalizedText> {
    let [before, now] = runs.map(|run| {
        let bar = TimedRun::new(run.scenario, run.cluster, &run.summary)?
            .outage(run.summary.longest_outages(1).first()?);
        bar.parts.iter().all(|part| part.kind != PartKind::Fault).then_some(bar)
    });
    let bars = [before?, now?];
    let setting = edited.scenario.spec().settings.iter().find(|setting| {
        let [before, now] = [original, edited].map(|run| run.scenario.settings.get(setting.id)?.durations());
        before.zip(now).is_some_and(|(before, now)| before.least < now.most && now.least < before.most)
            && bars.iter().all(|bar| {
                let waits = bar.parts.iter().filter(|part| part.setting == Some(setting.id));
                2 * waits.map(|part| part.length().0).sum::<u64>() > bar.length().0
            })
    })?;
    (bars[0].length() != bars[1].length()).then(|| {
        words!("“{name}” is random, so an outage’s length can also differ by chance.", name = setting.name)
    })
}

/// Returns the successful write with the median duration.
fn typical_write(run: &RunSummary) -> Option<&RequestSummary> {
    let mut writes =
        Vec::from_iter(run.requests.iter().filter(|one| one.is_write() && one.succeeded_at().is_some()));
    writes.sort_by_cached_key(|one| duration(one, run));
    writes.get(writes.len() / 2).copied()
}

//! The fast searches in a trace and the sliced checks give the same answers as plain ones.

use crate::support::systems;
use quorate::catalogue::PROTOCOLS;
use quorate::check::guarantees::{SessionGuaranteeChecker, SessionGuaranteeReport, Staleness};
use quorate::model::{NodeId, NoticeLevel, Span, SpanRange, Time};
use quorate::scenario::Scenario;
use quorate::sim::{
    ClientPlan, Frame, MessageRecordSearch, MessageRecords, MessageSelector, Pace, Progress, Record,
    RecordFilter, RecordKind, RunPosition, SimulatedRun,
};

/// A run of each protocol, on a network that loses and duplicates messages.
fn runs() -> impl Iterator<Item = Box<dyn SimulatedRun>> {
    PROTOCOLS.iter().map(|entry| {
        let mut scenario = Scenario { duration: Span::ms(5_000), ..systems::plain(entry, 5) };
        scenario.clients = vec![ClientPlan::default()];
        (scenario.network.loss_ppm, scenario.network.duplicate_ppm) = (50_000, 50_000);
        let mut run = scenario.run();
        while run.advance(10_000) == Progress::Running {}
        run
    })
}

#[test]
fn a_sieve_misses_nothing() {
    for run in runs() {
        let (trace, spec) = (run.trace(), run.spec());
        let range = trace.records().len() / 7..trace.records().len() * 6 / 7;
        let agrees = |sieve: RecordFilter, is_it: &dyn Fn(&Record) -> bool| {
            let plain: Vec<usize> = range.clone().filter(|place| is_it(&trace.records()[*place])).collect();
            let mut found = Vec::new();
            trace.first(range.clone(), &sieve, &mut |place, record| {
                found.extend(is_it(record).then_some(place));
                false
            });
            assert_eq!(found, plain, "{}", spec.id);
            assert_eq!(
                trace.last(range.clone(), &sieve, &mut |_, record| is_it(record)),
                plain.last().copied()
            );
        };
        for least in [NoticeLevel::Routine, NoticeLevel::Step, NoticeLevel::Notable] {
            agrees(RecordFilter::of_notice(spec, least), &|record| trace.notice(record, spec) >= least);
        }
        agrees(RecordFilter::of_slots(3, 5).at(NodeId(1)), &|record| {
            record.node == NodeId(1) && record.decides().is_some_and(|(slot, _)| (3..=5).contains(&slot.0))
        });
    }
}

#[test]
fn messages_are_found_by_number_in_slices() {
    for run in runs() {
        let (trace, spec) = (run.trace(), run.spec());
        // The numbers that the vote leaves out are tested with the released documents.
        if spec.id == "vote" {
            continue;
        }
        let is_own_write =
            |record: &Record| record.node == record.peer && trace.line(record, spec).contains(" Appended ");
        let sent = trace.of_kind(RecordKind::Send).filter(|(_, record)| !is_own_write(record));
        let sent: Vec<usize> = sent.map(|(place, _)| place).collect();
        let numbers = || (0..sent.len() as u32 + 100).step_by(47);
        let mut journeys = MessageRecordSearch::new(
            &numbers().map(MessageSelector::Numbered).collect::<Vec<_>>(),
            trace,
            spec,
        );
        while !journeys.follow(trace, spec, 100) {}
        for number in numbers() {
            let plain = number.checked_sub(1).and_then(|place| sent.get(place as usize)).map(|&sent| {
                MessageRecords {
                    sent,
                    end: trace.records().iter().position(|record| record.sent() == Some(sent)),
                }
            });
            assert_eq!(
                journeys.of(MessageSelector::Numbered(number), trace, spec),
                plain,
                "{} {number}",
                spec.id
            );
        }
    }
}

#[test]
fn sessions_are_the_same_in_slices() {
    for run in runs() {
        let (operations, end) = (run.history().operations(), run.end());
        let (whole, mut judging) =
            (SessionGuaranteeReport::of(operations, end), SessionGuaranteeChecker::new(operations, end));
        assert_eq!(Staleness::of(operations, end), whole.reads);
        assert_eq!(std::iter::repeat_with(|| judging.advance(operations, 3)).flatten().next(), Some(whole));
    }
}

#[test]
fn in_a_crowded_frame_only_answers_for_the_first_open_slot_count() {
    let entry = PROTOCOLS.iter().find(|entry| entry.spec.id == "multi-paxos").expect("in the catalogue");
    let mut scenario = Scenario { duration: Span::ms(3_000), ..systems::plain(entry, 5) };
    let pace = Pace::Open { every: SpanRange::exactly(Span(100)) };
    scenario.clients =
        vec![ClientPlan { start: Time(1_000_000), pace, retry: Span::ms(600_000), ..ClientPlan::default() }];
    let mut run = scenario.run();
    while run.advance(10_000) == Progress::Running {}
    let (mut frame, mut counted) = (Frame::default(), 0);
    for at in (2_900_000..3_000_000).step_by(500) {
        run.seek(RunPosition::Time(Time(at)));
        run.frame(&mut frame);
        for flight in frame.flights.iter().filter(|flight| flight.counts) {
            assert_eq!(flight.brief.args[1], frame.nodes[flight.to.index()].commit + 1);
            counted += 1;
        }
    }
    assert!(counted > 0);
}

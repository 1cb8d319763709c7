//! Compares the status at every frame with a naive reading of the trace and the history.

use super::{FRAME_MS, act, sandbox, status, text};
use crate::support::fuzz::{Random, fuzz};
use crate::support::session::Apply;
use quorate::catalogue::PROTOCOLS;
use quorate::model::{Key, NodeId, NodeSet, Op, Outcome, Span, Time};
use quorate::scenario::{NetworkCondition, Parameter, Scenario};
use quorate::session::{Edit, FaultEdit, ManualEdit, Playback, Sandbox, Session};
use quorate::sim::{Fault, FaultKind, Health, Progress, RecordDetail, RecordKind};
use quorate::status::ServiceState;
use quorate::verdict::ImpairmentKind;

fn random_action(session: &Session, random: &mut Random) -> Edit {
    let any = NodeId::at(random.below(session.frame().nodes.len()));
    let is_voter = session.scenario().weights[any.index()] > 0;
    match random.below(8) {
        0 | 1 if session.are_votes_live() && is_voter => {
            Edit::Set(Parameter::Weight(any), 1 + random.below(4) as u64)
        }
        2 => Edit::Condition(NetworkCondition::Delay, [0, 20, 150, 400][random.below(4)]),
        3 => Edit::Condition(NetworkCondition::Loss, [0, 20, 70, 100][random.below(4)]),
        _ => random_edit(session, random),
    }
}

pub(super) fn random_edit(session: &Session, random: &mut Random) -> Edit {
    let nodes = &session.frame().nodes;
    let any = NodeId::at(random.below(nodes.len()));
    let leader = status(session).facts.leaders.iter().next().unwrap_or(any);
    let stopped = nodes.iter().find(|node| node.health != Health::Up);
    match random.below(10) {
        0 => FaultEdit::crash(leader).into(),
        1 => FaultEdit::crash(any).into(),
        2 => FaultEdit::pause(leader).into(),
        3 | 4 => Edit::Faults(session.edits_to_partition([leader, any].into_iter().collect())),
        5 => Edit::Faults(session.edits_to_repair_network()),
        6 => Edit::Faults(Vec::from_iter(stopped.map(|node| FaultEdit::Recover(node.id)))),
        7 => match nodes[any.index()].timer {
            Some((code, _)) => ManualEdit::Timeout(any, code).into(),
            None => Edit::Faults(Vec::new()),
        },
        8 => session.edit_to_write(any, Key(0)).into(),
        _ => ManualEdit::Write(any, Key(0), None).into(),
    }
}

/// The nodes that are down, and the running ones that believe that they lead.
fn down_and_leading(session: &Session) -> (NodeSet, NodeSet) {
    let (trace, roles) = (session.run().trace(), session.run().spec().roles);
    let [mut down, mut paused, mut leading] = [NodeSet::EMPTY; 3];
    for record in &trace.records()[..trace.records_until(session.frame().event)] {
        let only = NodeSet::only(record.node);
        let put = |set: &mut NodeSet, is_in: bool| *set = if is_in { set.or(only) } else { set.minus(only) };
        if let RecordDetail::Role { role, leads, .. } = record.detail() {
            put(&mut leading, leads && roles[usize::from(role)].is_stable_leader());
        } else if matches!(record.kind, RecordKind::Crash | RecordKind::Boot) {
            put(&mut down, record.kind == RecordKind::Crash);
            put(&mut leading, false);
            put(&mut paused, false);
        } else if matches!(record.kind, RecordKind::Pause | RecordKind::Resume) {
            put(&mut paused, record.kind == RecordKind::Pause);
        }
    }
    (down, leading.minus(paused))
}

/// Checks a moment whose state has been the same `since` some time.
fn check(session: &Session, since: Time) -> Result<(), &'static str> {
    let (facts, run, now) = (&status(session).facts, session.run(), session.frame().at);
    let require = |is_true: bool, what| if is_true { Ok(()) } else { Err(what) };
    let (down, leading) = down_and_leading(session);
    let said_down = facts
        .faults
        .iter()
        .filter_map(|fault| if let ImpairmentKind::Down(node) = fault { Some(*node) } else { None });
    require(down == said_down.collect(), "other nodes are down")?;
    require(leading == facts.leaders.or(facts.stale_leaders), "other nodes lead")?;
    require(
        facts.violation.is_some() == run.violations().iter().any(|own| own.at <= now),
        "a violation is wrong",
    )?;
    let replies = run
        .history()
        .operations()
        .iter()
        .filter_map(|one| Some((one.called, one.returned.filter(|(at, ..)| *at <= now)?)));
    let is_result =
        |outcome| !matches!(outcome, Outcome::Unknown | Outcome::Refused) || run.spec().id == "vote";
    let served = Vec::from_iter(replies.filter(|(_, (.., outcome))| is_result(*outcome)));
    let writes =
        run.history().operations().iter().filter(|one| !matches!(one.command.op, Op::Reweigh { .. }));
    let is_success = |outcome| outcome == Outcome::Done;
    let acknowledged = writes.filter_map(|one| {
        Some((one.returned.filter(|(at, _, outcome)| *at <= now && is_success(*outcome))?.0, one.called))
    });
    let last = acknowledged.clone().map(|(at, _)| at).max();
    let mut times =
        acknowledged.filter(|(at, _)| Some(*at) == last).map(|(at, called)| at - called).peekable();
    let is_last_time = |time| times.peek().is_none() || times.any(|own| own == time);
    require(
        facts.figures.write_time.map_or(last.is_none(), is_last_time),
        "the last write took another time",
    )?;
    let mut fresh = served.iter().filter(|(called, _)| *called > since).map(|(_, (_, node, _))| *node);
    require(fresh.clone().all(|node| !facts.stale_leaders.contains(node)), "a stale leader serves")?;
    if let Some(sides) = facts.sides {
        require(fresh.clone().all(|node| !sides.excluded.contains(node)), "the excluded side serves")?;
        let loses_all =
            facts.faults.contains(&ImpairmentKind::Lossy(None, None, 1_000_000)) && !run.plan().network.fifo;
        let is_apart = |node: NodeId| {
            loses_all || sides.excluded.minus(session.frame().nodes[node.index()].unreachable).is_empty()
        };
        require(sides.available.iter().all(is_apart), "the sides are not apart")?;
        let reached = session.frame().nodes.iter().filter(|node| {
            let reaches = |own| own == node.id || !loses_all && !node.unreachable.contains(own);
            node.health == Health::Up && sides.available.iter().all(reaches)
        });
        let votes: u32 = reached.map(|node| u32::from(node.weight)).sum();
        require(sides.votes.is_none_or(|(said, _)| said == votes), "the side has other votes")?;
    }
    let is_in_doubt = |node: NodeId| {
        run.spec().roles[usize::from(session.frame().nodes[node.index()].role)].id == "in-doubt"
    };
    require(facts.in_doubt.iter().all(is_in_doubt), "a node is not in doubt")?;
    match facts.state {
        ServiceState::Serving => {
            let last_fault = run.plan().faults.iter().map(|fault| fault.from).max();
            let is_recent = |at: Time| Some(at) > last_fault && now - at < Span::ms(1_050);
            require(served.iter().any(|(_, (at, ..))| is_recent(*at)), "no request has succeeded lately")
        }
        ServiceState::Outage(_) | ServiceState::Failing => {
            require(fresh.next().is_none(), "a request has succeeded")
        }
        ServiceState::Starting => require(leading.is_empty() && served.is_empty(), "the cluster has started"),
        ServiceState::Chosen(value) => {
            let mut decided =
                run.trace().of_kind(RecordKind::Decide).filter(|(_, record)| record.at() <= now);
            require(
                decided.any(|(_, record)| {
                    record.decides().and_then(|(_, command)| command.op.value()) == Some(value)
                }),
                "it is not chosen",
            )
        }
        ServiceState::Averaging(common) => {
            let running = session.frame().nodes.iter().filter(|node| node.health == Health::Up);
            let mut levels = Vec::from_iter(
                running.filter_map(|node| Some((run.inspect(node.id).level? + 5_000_000) / 10_000_000)),
            );
            levels.dedup();
            require(common == (levels.len() == 1).then(|| levels[0]), "the values are different ones")
        }
        ServiceState::Violated(index) => {
            require(run.violations()[index].at == now && !session.playback().playing, "it has not stopped")
        }
        ServiceState::Unconfirmed => require(fresh.next().is_none(), "a success is not reported"),
    }
}

/// Plays for some simulated time, and checks every frame. A status must stay for a second and a half.
fn watch(session: &mut Session, ms: u64, log: &mut String) -> Result<(), &'static str> {
    let until = session.frame().at + Span::ms(ms);
    let (mut shown, mut since, mut wall_ms) = (String::new(), Time(0), f64::MAX);
    let mut state = None;
    while session.frame().at < until {
        if text(session) != shown {
            *log += &format!("{:>6.0} {}\n", session.frame().at.as_ms(), text(session));
            if wall_ms < 1_500.0 && session.playback().playing {
                return Err("the status has changed too soon");
            }
            wall_ms = if shown.is_empty() || !session.playback().playing { f64::MAX } else { 0.0 };
            (shown, since) = (text(session), session.frame().at);
        }
        if state.replace(status(session).facts.state) != Some(status(session).facts.state) {
            since = session.frame().at;
        }
        check(session, since)?;
        session.apply(Playback::Play);
        session.tick(FRAME_MS, || true);
        wall_ms += FRAME_MS;
    }
    Ok(())
}

/// Checks the number of crashes that the cluster is said to survive, by crashing that many of the heaviest running nodes
/// and waiting for a write. Delay and loss are ended first, because the figure is only about quorums.
fn check_spare_crashes(session: &Session) -> Result<(), &'static str> {
    let facts = &status(session).facts;
    let Some(count) = facts.figures.spare_crashes.filter(|_| facts.violation.is_none()) else {
        return Ok(());
    };
    let (now, mut scenario) = (session.frame().at + Span(1), Scenario::clone(session.scenario()));
    if scenario.clients.iter().all(|client| client.limit.is_some()) {
        return Ok(());
    }
    let mut running = Vec::from_iter(session.frame().nodes.iter().filter(|node| node.health == Health::Up));
    running.sort_by_key(|node| std::cmp::Reverse((node.leads, node.weight)));
    for fault in &mut scenario.faults {
        if matches!(fault.kind, FaultKind::Slow { .. } | FaultKind::Loss { .. }) {
            fault.until.get_or_insert(now);
        }
    }
    for node in running.iter().take(count as usize) {
        let fault = Fault::new(FaultKind::crash(node.id), now, None);
        scenario.faults.push(fault);
    }
    scenario.duration = Span((now + Span::ms(20_000)).0);
    let mut run = scenario.run();
    let has_written = |run: &dyn quorate::sim::SimulatedRun| {
        let mut later = run.history().operations().iter().filter_map(|one| one.returned);
        later.any(|(at, _, outcome)| {
            at > now + Span::ms(1_000) && !matches!(outcome, Outcome::Unknown | Outcome::Redirect(_))
        })
    };
    while !has_written(&*run) && run.advance(1_000) == Progress::Running {}
    if has_written(&*run) || !run.violations().is_empty() { Ok(()) } else { Err("it survives fewer crashes") }
}

#[test]
fn five_random_actions_leave_the_status_of_every_protocol_true_and_readable() {
    fuzz(
        3,
        |_| String::new(),
        |_, random| {
            let mut failures = Vec::new();
            for entry in PROTOCOLS {
                let (mut session, mut log) = (sandbox(entry.id), format!("{}\n", entry.id));
                if random.below(3) == 0 {
                    log += "in regions\n";
                    act(&mut session, Sandbox::SetRegions(true));
                }
                let mut result = watch(&mut session, 100 + random.below(600) as u64, &mut log);
                for _ in 0..5 {
                    let action = std::iter::repeat_with(|| random_action(&session, random))
                        .find(|action| !matches!(action, Edit::Faults(edits) if edits.is_empty()));
                    result = result.and_then(|()| {
                        log += &format!("{action:?}\n");
                        act(&mut session, action.expect("an action"));
                        watch(&mut session, 20 + random.below(1_400) as u64, &mut log)?;
                        check_spare_crashes(&session)
                    });
                }

                failures
                    .extend(result.err().map(|why| format!("{log}at {}: {why}", session.frame().at.as_ms())));
            }
            assert!(failures.is_empty(), "{}", failures.join("\n\n"));
        },
    );
}

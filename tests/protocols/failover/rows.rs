//! Turns a row of the oracle into a run, and reads its outcome from the clients' history and the logs.

use super::trial::{SYSTEMS, Trial, primaries};
use quorate::model::{Arg, Key, NodeId, NodeSet, Op, Outcome, Span, Time, Value};
use quorate::scenario::{DURATION_MAX, PRIORITY_MAX, from_json, to_json};
use quorate::sim::{Delay, Fault, FaultKind, Progress, RecordKind, RunPosition, Shutdown, SimulatedRun};
use serde_json::{Value as Json, json};

/// The time between two events that follow "at once": enough for a few messages, and less than any time-out.
const GAP: Span = Span::ms(100);
/// The options that the real programs take in seconds.
const IN_SECONDS: [&str; 6] =
    ["min-replicas-max-lag", "repl-timeout", "repl-ping-replica-period", "ttl", "loop_wait", "retry_timeout"];
/// The fields of a write that are settings under the same name.
const OF_A_WRITE: [&str; 4] = ["wait", "acks", "synchronous_commit", "bytes"];

pub fn is_modelled(row: &Json) -> bool {
    SYSTEMS.iter().any(|system| row["system"] == *system) && row["setup"]["controller"] != "orchestrator"
}

fn list(value: &Json) -> impl Iterator<Item = &Json> {
    value.as_array().into_iter().flatten()
}

fn words(value: &Json) -> Vec<&str> {
    list(value).map(|word| word.as_str().expect("a name")).collect()
}

fn seconds(value: &Json) -> Span {
    Span((value.as_f64().expect("seconds") * 1e6) as u64)
}

/// A write of a row. The one at a place of the list has that key and that value.
struct Write<'a> {
    event: &'a Json,
    node: NodeId,
    at: Time,
}

struct Play<'a> {
    trial: Trial,
    names: Vec<&'a str>,
    now: Time,
    writes: Vec<Write<'a>>,
    reads: Vec<(&'a str, Time)>,
    /// Each event as `leaderless_before` names it, with the trial before it, and its time.
    moments: Vec<(String, Trial, Time)>,
}

fn write_of(place: usize) -> Op {
    Op::Write { key: Key(place as u8), value: Value(place as u32) }
}

impl<'a> Play<'a> {
    fn new(row: &'a Json) -> Self {
        let setup = &row["setup"];
        let mut names = words(&setup["nodes"]);
        // Of equal standbys, the model makes the first one synchronous.
        names.sort_by_key(|name| (*name != setup["primary"], !words(&setup["sync_standby"]).contains(name)));
        let servers = names.clone();
        names.extend(words(&setup["sentinels"]).into_iter().chain(setup["controller"].as_str()));
        let known = ["nodes", "primary", "sentinels", "controller", "sync_standby", "version", "options"];
        let mut fields = setup.as_object().expect("a set-up").keys();
        assert!(fields.all(|field| known.contains(&field.as_str())), "unknown: {setup}");
        let mut trial = Trial::new(row["system"].as_str().expect("a system"), names.len());
        trial.scenario.network.delay = Delay::Uniform { least: 2_000, most: 3_000 };
        trial.set("redirect", &json!(false));
        if setup["sentinels"].is_array() {
            trial.set("sentinels", &json!(names.len() - servers.len()));
        }
        if setup["version"].as_str().is_some_and(|version| version.starts_with("0.10")) {
            trial.scenario.settings.set_flaw("truncates-to-watermark", true);
        }
        if trial.scenario.entry.id == "kafka" {
            // The rows say what a power cut takes.
            trial.set("writeback", &json!(86_400_000));
        }
        for (id, value) in setup["options"].as_object().into_iter().flatten() {
            match id.as_str() {
                "use_pg_rewind" => assert_eq!(value, true),
                "watchdog" => assert_eq!(value, "off"),
                "save" => trial.set(id, &json!(value != "")),
                "eligible.leader.replicas.version" => trial.set("eligible.leader.replicas", value),
                // Redis prefers the lowest priority but 0, and the model the highest.
                "replica-priority" => {
                    let own = |name: &&str| value.as_u64().or(value[*name].as_u64()).unwrap_or(100) as u16;
                    let reversed =
                        |own: u16| if own == 0 { 0 } else { PRIORITY_MAX.saturating_sub(own).max(1) };
                    trial.scenario.priorities = servers.iter().map(own).map(reversed).collect();
                }
                id if IN_SECONDS.contains(&id) => trial.set(id, &json!(seconds(value).as_ms())),
                id => trial.set(id, value),
            }
        }
        let mut play =
            Self { trial, names, now: Time(0), writes: Vec::new(), reads: Vec::new(), moments: Vec::new() };
        play.now = Time(3 * play.round().0) + Span::ms(3_000);
        let events: Vec<&Json> = list(&row["events"]).collect();
        for (place, event) in events.iter().enumerate() {
            // An event that precedes a step of the protocol follows the one before it without a gap.
            let is_hurried = events.get(place + 1).is_some_and(|next| next["before"].is_string());
            // KIP-101 assumes that the controller notices the leader's failure before the follower's restart. So the
            // follower sends the last heartbeat, and its session ends last.
            if let Some(next) = events.get(place + 1).filter(|next| is_hurried && next["do"] == "restart")
                && row["system"] == "kafka"
            {
                play.nodes(&next["nodes"])
                    .iter()
                    .for_each(|node| play.trial.fire(node, "Heartbeat", play.now));
            }
            play.perform(event);
            play.now = play.now + if is_hurried { Span(100) } else { GAP };
        }
        play
    }

    fn span(&self, id: &str) -> Span {
        self.trial.scenario.settings.get(id).map_or(Span(0), |_| self.trial.scenario.settings.span(id))
    }

    /// The time in which an agent notices a closed connection.
    fn round(&self) -> Span {
        self.span("loop_wait")
    }

    /// The time after which MySQL stops waiting for a replica. A time-out of an hour stands for none.
    fn fallback(&self) -> Span {
        Some(self.span("rpl_semi_sync_source_timeout"))
            .filter(|span| *span < Span::ms(3_600_000))
            .unwrap_or(Span(0))
    }

    /// The time after which nothing changes any more: that of all time-outs by which something is noticed or tried again.
    fn settling(&self) -> Span {
        let once = [
            "down-after-milliseconds",
            "repl-timeout",
            "ttl",
            "wal_sender_timeout",
            "broker.session.timeout.ms",
        ];
        let twice = ["failover-timeout", "loop_wait", "retry_timeout", "replica.lag.time.max.ms"];
        Span(
            Span::ms(30_000).0
                + self.fallback().0
                + once.iter().chain(&twice).chain(&twice).map(|id| self.span(id).0).sum::<u64>(),
        )
    }

    fn node(&self, name: &str) -> NodeId {
        match self.names.iter().position(|own| *own == name) {
            Some(place) => NodeId::at(place),
            None if name == "primary" => last_primary(&*self.trial.run(self.now)),
            None => panic!("no node is named {name}"),
        }
    }

    fn nodes(&self, names: &Json) -> NodeSet {
        words(names).into_iter().map(|name| self.node(name)).collect()
    }

    fn place(&self, id: &Json) -> usize {
        self.writes.iter().position(|write| write.event["id"] == *id).expect("an earlier write")
    }

    fn perform(&mut self, event: &'a Json) {
        let (what, nodes, now) =
            (event["do"].as_str().expect("an action"), self.nodes(&event["nodes"]), self.now);
        let name = [vec![what], words(&event["nodes"])].concat().join(" ");
        self.moments.push((name, self.trial.clone(), now));
        let lasting = |kind| Fault::new(kind, now, None);
        match what {
            "write" => self.write(event),
            "read" => {
                let node = self.node(event["at"].as_str().expect("a node"));
                (0..self.writes.len())
                    .for_each(|place| self.trial.ask(node, Op::Read { key: Key(place as u8) }, now));
                self.reads.push((event["id"].as_str().expect("an id"), now));
            }
            "cancel" => {
                let place = self.place(&event["id"]);
                self.trial.set_for(
                    Value(place as u32),
                    "cancel-after",
                    &json!((now - self.writes[place].at).as_ms()),
                );
            }
            "cut" => {
                let [one, other] = [0, 1].map(|side| self.nodes(&event["between"][side]));
                self.trial.add(lasting(FaultKind::Cut { from: one, to: other }));
                self.trial.add(lasting(FaultKind::Cut { from: other, to: one }));
            }
            "heal" => _ = self.trial.end(now, |kind| matches!(kind, FaultKind::Cut { .. })),
            "wait" => self.now = now + seconds(&event["seconds"]),
            "settle" => self.now = now + self.settling(),
            _ => nodes.iter().for_each(|node| self.perform_at(node, what, event)),
        }
    }

    fn perform_at(&mut self, node: NodeId, what: &str, event: &Json) {
        let (now, crash) = (self.now, |shutdown| FaultKind::Crash { node, amnesia: false, shutdown });
        let lasting = |kind| Fault::new(kind, now, None);
        let first_lost = list(&event["loses"]).map(|id| self.writes[self.place(id)].at).min();
        if ["crash", "stop", "restart"].contains(&what) {
            self.trial.end(now + Span(10), |kind| kind.simplified() == FaultKind::Pause { node });
        }
        match what {
            "crash" if event["loses"].is_array() => {
                if self.trial.scenario.entry.id == "kafka" {
                    self.trial.fire(node, "Writeback", first_lost.unwrap_or(Time(now.0 - 1)));
                }
                self.trial.add(lasting(crash(Shutdown::PowerLoss)));
            }
            "crash" => self.trial.add(lasting(FaultKind::crash(node))),
            "stop" => self.trial.add(lasting(crash(Shutdown::Clean))),
            "restart" => {
                if !self.trial.end(now, |kind| kind.simplified() == FaultKind::crash(node)) {
                    self.trial.add(Fault { until: Some(now + Span(50)), ..lasting(FaultKind::crash(node)) });
                }
            }
            "pause" if event["only"] == "agent" => self.trial.add(lasting(FaultKind::AgentPause { node })),
            "pause" => self.trial.add(lasting(FaultKind::Pause { node })),
            "resume" => assert!(self.trial.end(now, |kind| kind.simplified() == FaultKind::Pause { node })),
            "promote" => self.trial.fire(node, "Promote", now),
            "follow" => {
                assert_eq!(self.node(event["of"].as_str().expect("a node")), self.node("primary"));
                // Where there is a controller, it tells the node so by itself.
                if self.trial.scenario.spec().timer_code("Follow").is_some() {
                    self.trial.fire(node, "Follow", now);
                }
            }
            _ => panic!("unknown: {event}"),
        }
    }

    /// Makes a write, and waits for its answer: until its time-out, or else for as long as no time-out is needed.
    fn write(&mut self, event: &'a Json) {
        let (place, node, at) =
            (self.writes.len(), self.node(event["at"].as_str().expect("a node")), self.now);
        ask_like(&mut self.trial, event, place, node, at);
        self.writes.push(Write { event, node, at });
        let mut patience = Span(self.round().0 + GAP.0);
        if event["timeout_s"].is_number() {
            let id =
                if self.trial.scenario.entry.id == "kafka" { "delivery.timeout.ms" } else { "wait-timeout" };
            let timeout = seconds(&event["timeout_s"]);
            if self.trial.scenario.settings.get(id).is_some() {
                self.trial.set_for(Value(place as u32), id, &json!(timeout.as_ms()));
            }
            patience = Span(timeout.0 + GAP.0);
        }
        self.now = answer(&*self.trial.run(at + patience), place).map_or(at + patience, |(at, _)| at);
    }

    /// The nodes that would acknowledge a write like this one, if nothing else happened from a moment on.
    fn acknowledging(&self, trial: &Trial, at: Time, like: &Json, patience: Span) -> usize {
        let (mut trial, nodes) = (trial.clone(), primaries(&*trial.run(at)));
        let places = self.writes.len()..self.writes.len() + nodes.len();
        places.clone().zip(nodes).for_each(|(place, node)| ask_like(&mut trial, like, place, node, at));
        let run = trial.run(at + patience);
        places
            .filter(|place| answer(&*run, *place).is_some_and(|(_, outcome)| outcome == Outcome::Done))
            .count()
    }

    fn fate(&self, run: &dyn SimulatedRun, place: usize) -> &'static str {
        let Write { node, at, event } = self.writes[place];
        let gives_up = |record: &quorate::sim::Record| {
            let fact = record.rule().filter(|fact| run.spec().rules[usize::from(fact.code)].name == "GiveUp");
            fact.is_some_and(|fact| fact.args[1] == place as u32)
        };
        let closes = |fault: &Fault| {
            fault.kind.simplified() == FaultKind::crash(node) && fault.until.is_none_or(|until| until > at)
        };
        let is_late = |told: Time| event["timeout_s"].is_number() && told - at > seconds(&event["timeout_s"]);
        match answer(run, place) {
            told if is_late(told.map_or(self.now, |(told, _)| told)) => "unknown",
            Some((_, Outcome::Done)) => "ack",
            Some(_) => "refused",
            None if run.trace().records().iter().any(gives_up) || run.plan().faults.iter().any(closes) => {
                "unknown"
            }
            None => "waits",
        }
    }

    /// The ids of the writes at these places.
    fn ids(&self, is_meant: impl Fn(usize) -> bool) -> Json {
        (0..self.writes.len())
            .filter(|place| is_meant(*place))
            .map(|place| self.writes[place].event["id"].clone())
            .collect()
    }

    /// What the run has for a field of the outcome. Where several values are right, it is `expected` if it has one of them.
    fn observed(&self, run: &dyn SimulatedRun, field: &str, expected: &Json) -> Json {
        let holds = |node: NodeId, place: usize| {
            run.log(node).is_some_and(|log| {
                log.iter_from(log.first_index()).any(|entry| entry.command.op == write_of(place))
            })
        };
        let leading = run.trace().of_kind(RecordKind::Role).filter(|(_, record)| record.leads());
        let leading: Vec<(NodeId, Time)> = leading.map(|(_, record)| (record.node, record.at())).collect();
        let successor = leading.iter().rev().map(|(node, _)| *node).find(|node| *node != NodeId(0));
        let primary = last_primary(run);
        let by_strictness =
            || self.writes.iter().map(|write| write.event).map(|event| (strictness(event), event));
        let nodes = || NodeId::all(self.names.len());
        match field {
            "writes" => Json::Object(
                (0..self.writes.len())
                    .map(|place| {
                        (
                            self.writes[place].event["id"].as_str().expect("an id").into(),
                            self.fate(run, place).into(),
                        )
                    })
                    .collect(),
            ),
            "acknowledged_lost" => self.ids(|place| self.fate(run, place) == "ack" && !holds(primary, place)),
            "only_on_down_nodes" => self.ids(|place| {
                let holders: Vec<NodeId> = nodes().filter(|node| holds(*node, place)).collect();
                !holders.is_empty() && holders.iter().all(|node| run.inspect_last(*node).is_none())
            }),
            "promoted" => {
                let last = successor
                    .map(|_| if primary == NodeId(0) { leading[leading.len() - 1].0 } else { primary });
                let name = self.names[last.unwrap_or(NodeId(0)).index()];
                if words(expected).contains(&name) {
                    expected.clone()
                } else {
                    json!(Vec::from_iter(last.map(|_| name)))
                }
            }
            "two_primaries" if !expected.is_null() => {
                let like =
                    by_strictness().min_by_key(|(rank, _)| *rank).map_or(&Json::Null, |(_, event)| event);
                let before_events = self.moments.iter().map(|(_, trial, at)| (trial, *at));
                let after_promotions = leading.iter().map(|(_, at)| *at + GAP).filter_map(|at| {
                    self.moments.iter().find(|(.., next)| at <= *next).map(|(_, trial, _)| (trial, at))
                });
                let mut moments = before_events.chain(after_promotions).chain([(&self.trial, self.now)]);
                json!(moments.any(|(trial, at)| primaries(&*trial.run(at)).len() > 1
                    && self.acknowledging(trial, at, like, GAP) > 1))
            }
            "writable_at_end" => {
                let like =
                    by_strictness().max_by_key(|(rank, _)| *rank).map_or(&Json::Null, |(_, event)| event);
                let patience = Span(self.round().0 + self.fallback().0 + GAP.0);
                json!(self.acknowledging(&self.trial, self.now, like, patience) > 0)
            }
            "reads" => {
                let sees = |at: Time, place: usize| {
                    let found = Outcome::Value(Some(Value(place as u32)));
                    let mut operations = run.history().operations().iter();
                    operations.any(|one| {
                        one.called == at && one.returned.is_some_and(|(.., outcome)| outcome == found)
                    })
                };
                Json::Object(
                    self.reads
                        .iter()
                        .map(|(id, at)| ((*id).into(), self.ids(|place| sees(*at, place))))
                        .collect(),
                )
            }
            "leaderless_before" => {
                let moment = self.moments.iter().rfind(|(name, ..)| expected == name);
                let is_so = moment.is_some_and(|(_, trial, at)| primaries(&*trial.run(*at)).is_empty());
                if is_so { expected.clone() } else { Json::Null }
            }
            "diverged" => {
                let lacks = |one, other| {
                    (0..self.writes.len()).any(|place| holds(other, place) && !holds(one, place))
                };
                let has_errant = nodes().any(|node| run.inspect(node).errant_entry_count > 0);
                json!(has_errant || nodes().any(|node| lacks(node, primary) && lacks(primary, node)))
            }
            "isr" | "eligible" => {
                let mut fields = Vec::new();
                run.fields(nodes().next_back().expect("a controller"), &mut fields);
                let set =
                    fields.iter().find(|own| own.name.en.eq_ignore_ascii_case(field)).map(|own| own.value);
                let Some(Arg::Nodes(set)) = set else { panic!("the controller shows no `{field}`") };
                if set == self.nodes(expected) {
                    expected.clone()
                } else {
                    set.iter().map(|node| self.names[node.index()]).collect()
                }
            }
            "waits_at_least_s" => {
                let waited =
                    |place: usize| answer(run, place).map_or(self.now, |(at, _)| at) - self.writes[place].at;
                let is_so = |id: &str, least: &Json| waited(self.place(&json!(id))) >= seconds(least);
                let is_so = match expected.as_object() {
                    Some(each) => each.iter().all(|(id, least)| is_so(id, least)),
                    None => (0..self.writes.len()).any(|place| waited(place) >= seconds(expected)),
                };
                if is_so { expected.clone() } else { Json::Null }
            }
            "why" | "two_primaries" => expected.clone(),
            _ => panic!("unknown: {field}"),
        }
    }
}

/// The latest primary, or the last node that was one.
fn last_primary(run: &dyn SimulatedRun) -> NodeId {
    let leading = run.trace().of_kind(RecordKind::Role).filter(|(_, record)| record.leads());
    primaries(run).first().copied().or(leading.last().map(|(_, record)| record.node)).expect("a primary")
}

/// How many copies a write asks for.
fn strictness(write: &Json) -> u64 {
    let is_lax = write["acks"] == 1
        || write["acks"] == "1"
        || ["local", "off"].iter().any(|level| write["synchronous_commit"] == *level);
    write["wait"].as_u64().unwrap_or(0) + u64::from(!is_lax)
}

fn ask_like(trial: &mut Trial, event: &Json, place: usize, node: NodeId, at: Time) {
    for id in OF_A_WRITE.into_iter().filter(|id| !event[id].is_null()) {
        let value = if id == "acks" && event[id] == -1 { &json!("all") } else { &event[id] };
        trial.set_for(Value(place as u32), id, value);
    }
    trial.ask(node, write_of(place), at);
}

/// The answer that the client of a write has got.
fn answer(run: &dyn SimulatedRun, place: usize) -> Option<(Time, Outcome)> {
    let operation = run.history().operations().iter().find(|one| one.command.op == write_of(place))?;
    operation
        .returned
        .map(|(at, _, outcome)| (at, outcome))
        .filter(|(_, outcome)| *outcome != Outcome::Unknown)
}

/// The fields of a row's outcome that our run does not have.
pub fn differences(row: &Json) -> Vec<String> {
    let play = Play::new(row);
    let mut run = play.trial.run(play.now);
    // Several waits for the real time-outs can be longer than a document may be.
    if play.now.0 <= DURATION_MAX.0 {
        let read = from_json(&to_json(&play.trial.until(play.now)));
        let mut again = read.unwrap_or_else(|refusal| panic!("{}: {refusal}", row["id"])).run();
        while again.advance(100_000) == Progress::Running {}
        assert_eq!(
            again.trace().digest(),
            run.trace().digest(),
            "{}: its document has another run",
            row["id"]
        );
    }
    run.seek(RunPosition::Time(play.now));
    let outcome = row["outcome"].as_object().expect("an outcome");
    let mut wrong = Vec::new();
    for (field, expected) in outcome {
        let observed = play.observed(&*run, field, expected);
        if observed != *expected {
            wrong.push(format!("{}: {field} is {observed}, not {expected}", row["id"]));
        }
    }
    let is_broken = |id: &str| run.violations().iter().any(|violation| violation.property.id == id);
    // The model may acknowledge, and lose, a write whose client in the row has given up by then.
    let log = run.log(last_primary(&*run)).expect("a log");
    let is_late = |place| {
        play.fate(&*run, place) == "unknown"
            && answer(&*run, place).is_some_and(|(_, outcome)| outcome == Outcome::Done)
            && log.iter_from(log.first_index()).all(|entry| entry.command.op != write_of(place))
    };
    let may_break = (0..play.writes.len()).any(is_late);
    let loses = !words(&outcome["acknowledged_lost"]).is_empty();
    if is_broken("writes-kept") != loses && (loses || !may_break) {
        wrong.push(format!("{}: `writes-kept` disagrees with the row", row["id"]));
    }
    if is_broken("one-acknowledges") && outcome["two_primaries"] == false {
        wrong.push(format!("{}: `one-acknowledges` disagrees with the row", row["id"]));
    }
    wrong
}

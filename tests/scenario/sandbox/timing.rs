//! Timeouts and priorities change from the playhead on, and the panel says what they cause.

use super::*;
use quorate::model::{PropertyKind, SpanRange};
use quorate::scenario::{BRIEF_PAUSE, CHANGES_MAX};
use quorate::session::TimingEdit;
use quorate::sim::{FaultKind, Network, RandomSource, RandomStream, SettingsChange, random_faults};

fn retime(session: &mut Session, edit: TimingEdit) {
    act(session, Edit::Timing(edit));
}

fn election(least: u64, most: u64) -> TimingEdit {
    TimingEdit::Set(
        "election",
        SettingValue::Range(SpanRange { least: Span::ms(least), most: Span::ms(most) }),
    )
}

fn heartbeat(ms: u64) -> TimingEdit {
    TimingEdit::Set("heartbeat", SettingValue::Span(Span::ms(ms)))
}

fn running_raft() -> Session {
    let mut session = sandbox("raft");
    play(&mut session, 700);
    session
}

fn term(session: &Session) -> u32 {
    session.frame().nodes.iter().map(|node| node.epoch).max().unwrap()
}

#[test]
fn smoke_every_preset_acts_from_now_on_and_can_be_shared_and_undone() {
    for (entry, index) in
        PROTOCOLS.iter().flat_map(|entry| (0..entry.timing.presets.len()).map(move |index| (entry, index)))
    {
        let mut session = sandbox(entry.id);
        play(&mut session, 700);
        let (preset, speed, now) =
            (&entry.timing.presets[index], session.normal_live_ratio(), session.frame().at);
        let past = |session: &Session| {
            let records = session.run().trace().records().iter().take_while(|own| own.at() < now);
            Vec::from_iter(records.map(|own| (own.at(), own.node, own.kind)))
        };
        let before = past(&session);
        retime(&mut session, TimingEdit::Preset(Some(index)));
        assert!(session.playback().playing && session.what_changed().is_none(), "{}", preset.system);
        assert_eq!(past(&session), before, "{}", preset.system);
        let (wanted, settings) = (entry.preset_settings(Some(preset)), session.settings_at_playhead());
        assert!(
            entry.live_settings().all(|own| wanted.get(own.id) == settings.get(own.id)),
            "{}",
            preset.system
        );
        assert!(session.normal_live_ratio() > 3.0 * speed, "{}", preset.system);
        let (shared, _) = from_link(&to_link(session.scenario(), None)).unwrap().unwrap();
        assert_eq!(shared.settings_changes, session.scenario().settings_changes, "{}", preset.system);
        assert_eq!(shared.warnings(), [], "{}", preset.system);
        play(&mut session, 1_500);
        assert!(!status(&session).facts.state.is_blocked(), "{}: {}", preset.system, text(&session));
        act(&mut session, History::Undo);
        assert_eq!(session.scenario().settings_changes, []);
    }
}

#[test]
fn a_longer_timeout_survives_a_brief_pause_and_lengthens_a_failover() {
    let outcome = |least| {
        let mut session = running_raft();
        retime(&mut session, election(least, least + 50));
        play(&mut session, 300);
        let (node, before) = (leader(&session), term(&session));
        let pause = FaultEdit::Start {
            kind: FaultKind::Pause { node },
            duration: Some(BRIEF_PAUSE),
            is_selected: false,
        };
        act(&mut session, Edit::Faults(vec![pause]));
        // Another action does not make the pause permanent.
        retime(&mut session, heartbeat(40));
        play(&mut session, 1_500);
        assert_eq!(session.frame().nodes[node.index()].health, Health::Up);
        let (is_deposed, crashed_at) = (term(&session) > before, session.frame().at);
        let crash = FaultEdit::crash(leader(&session));
        act(&mut session, Edit::Faults(vec![crash]));
        play(&mut session, 3_000);
        (is_deposed, session.summary_since(crashed_at).unwrap().outages.last().unwrap().length())
    };
    let ((is_short_deposed, _), (is_long_deposed, outage)) = (outcome(150), outcome(600));
    assert!(is_short_deposed && !is_long_deposed);
    assert!(outage > Span::ms(550), "{outage:?}");
}

#[test]
fn smoke_a_slow_heartbeat_is_named_until_the_timing_is_reset() {
    let mut session = running_raft();
    retime(&mut session, heartbeat(1_650));
    play(&mut session, 4_000);
    assert!(
        session.playback().playing && text(&session).starts_with("The leader keeps being replaced."),
        "{}",
        text(&session)
    );
    assert!(
        text(&session).contains("Heartbeats come every 1.65 s, but a node times out after 150 to 300 ms"),
        "{}",
        text(&session)
    );
    assert_eq!(status(&session).suggestions[0], Suggestion::ResetTiming);
    retime(&mut session, TimingEdit::Reset);
    assert!(!text(&session).contains("Heartbeats"), "{}", text(&session));
}

#[test]
fn a_lighter_leader_is_explained_and_a_preferred_node_takes_the_lead_back() {
    let mut session = running_raft();
    let heavy = NodeId((leader(&session).0 + 1) % 5);
    weigh(&mut session, heavy.0, 2);
    play(&mut session, 600);
    assert!(text(&session).contains(&format!("leads with fewer votes than {heavy}")), "{}", text(&session));
    assert!(matches!(status(&session).suggestions[1], Suggestion::Split(_)));
    let light = &session.frame().nodes[(heavy.index() + 1) % 5];
    let timeout = ManualEdit::Timeout(light.id, light.timer.unwrap().0);
    act(&mut session, timeout);
    play(&mut session, 600);
    assert_eq!(status(&session).suggestions[1], Suggestion::Prefer(NodeSet::only(heavy)));
    retime(&mut session, TimingEdit::Prefer(NodeSet::only(heavy), true));
    for (edit, leads) in
        [(None, true), (Some(FaultEdit::crash(heavy)), false), (Some(FaultEdit::Recover(heavy)), true)]
    {
        act(&mut session, Edit::Faults(Vec::from_iter(edit)));
        play(&mut session, 1_500);
        assert_eq!(leader(&session) == heavy, leads, "{}", text(&session));
        assert!(!text(&session).contains("fewer votes"), "{}", text(&session));
        assert_eq!(text(&session).contains("has the highest priority"), leads, "{}", text(&session));
    }
    assert!(matches!(session.edit_to_prefer(NodeSet::only(heavy)), Some(TimingEdit::Prefer(_, false))));
}

#[test]
fn changes_during_a_pause_merge_and_the_limit_is_stated() {
    let mut session = running_raft();
    session.apply(Playback::Pause);
    [60, 70, 50].into_iter().for_each(|ms| retime(&mut session, heartbeat(ms)));
    assert_eq!(session.scenario().settings_changes, []);
    for step in 0..CHANGES_MAX as u64 {
        retime(&mut session, heartbeat(51 + step));
        session.apply(Playback::Play);
        play(&mut session, 20);
    }
    assert!(matches!(session.perform(Edit::Timing(heartbeat(40)).into()), Err(Rejected::TooManyChanges)));
}

#[test]
fn a_file_can_change_weights_and_timing_in_one_entry_and_in_any_order() {
    let with = |protocol: &str, changes: &str| {
        from_json(&format!(
            r#"{{"version": 1, "protocol": "{protocol}", "nodes": 3, "changes": [{changes}]}}"#
        ))
    };
    let scenario = with(
        "raft",
        r#"{"at": "2s", "priorities": {"S3": 2}},
           {"at": 900, "weights": [1, 1, 2], "by": "hand", "settings": {"election": ["1s", "2s"]}}"#,
    )
    .unwrap();
    assert_eq!(from_json(&to_json(&scenario)).unwrap().plan(), scenario.plan());
    let mut run = scenario.run();
    while run.advance(10_000) == Progress::Running {}
    let leader = RunSummary::of(&*run).leaders.last().unwrap().node;
    assert_eq!(
        (leader, scenario.settings_at(Time::ms(900)).range("election").least),
        (NodeId(2), Span::ms(1_000))
    );
    for (protocol, change, cause) in [
        ("raft", r#"{"at": 1}"#, "`weights`, `settings` or `priorities`"),
        ("raft", r#"{"at": 1, "settings": {"prevote": true}}"#, "prevote"),
        ("raft", r#"{"at": 1, "by": "log", "settings": {"heartbeat": 9}}"#, "no `weights`"),
        ("zab", r#"{"at": 1, "priorities": {"S1": 2}}"#, "no priorities"),
        ("postgresql-patroni", r#"{"at": 1, "settings": {"ttl": 30}}"#, "\"30s\""),
    ] {
        let error = with(protocol, change).unwrap_err().sentence(Lang::En);
        assert!(error.contains(cause), "{error}");
    }
}

#[test]
fn an_embed_that_locks_the_settings_refuses_a_change_of_timing() {
    let mut session = running_raft();
    session.allow(vec!["weights", "priorities"]);
    assert!(matches!(session.perform(Edit::Timing(heartbeat(40)).into()), Err(Rejected::Locked("settings"))));
    retime(&mut session, TimingEdit::Prefer(NodeSet::only(NodeId(0)), true));
    assert_eq!(session.scenario().settings_changes[0].priorities, Some(vec![2]));
}

#[test]
fn the_timing_survives_a_move_to_three_regions() {
    let mut session = running_raft();
    retime(&mut session, TimingEdit::Preset(Some(0)));
    act(&mut session, Sandbox::SetRegions(true));
    assert_eq!(session.settings_at_playhead().range("election").least, Span::ms(1_000));
}

#[test]
fn sweeps_and_guarantees_heed_a_change_during_the_run() {
    let read = |fields: &str| from_json(&format!(r#"{{"version": 1, {fields}}}"#)).unwrap();
    let raft = read(
        r#""protocol": "raft", "changes": [{"at": 9, "settings": {"heartbeat": 20, "election": [900, 999]}}]"#,
    );
    let axis = quorate::sweep::Axis::parse("settings.heartbeat=30,40").unwrap();
    let (_, varied) = quorate::sweep::Sweep::new(&raft, vec![axis], 1, None).unwrap().scenario(1).unwrap();
    let settings = varied.settings_at(Time::ms(10));
    assert_eq!((settings.span("heartbeat"), settings.range("election").least), (Span::ms(40), Span::ms(900)));
    let patroni = |changes: &str| {
        let fields = format!(
            r#""protocol": "postgresql-patroni", "settings": {{"synchronous_mode": "on"}}, "changes": [{changes}]"#
        );
        let scenario = read(&fields);
        scenario.entry.property_specs().iter().filter(|(_, property)| scenario.promises(property.id)).count()
    };
    assert!(patroni(r#"{"at": 9, "settings": {"cancel-after": 50}}"#) < patroni(""));
}

/// Returns `base` with random faults, duplicate messages for odd seeds, and changes that scale its durations by 1/8 to 8.
fn with_random_timing(base: &Scenario, seed: u64) -> Scenario {
    let (mut random, end) = (RandomStream::of(seed, RandomSource::Storm, 99, 0), Time::ms(2_500));
    let change = |at: u64| {
        let values = base.entry.live_settings().filter_map(|setting| {
            let scale = |span: Span, shift: u64| Span((span.0 << shift) / 8);
            let (shift, range) = (random.below(9), base.settings.get(setting.id)?.durations()?);
            let range = SpanRange { least: scale(range.least, shift), most: scale(range.most, shift) };
            let mut candidates = [SettingValue::Range(range), SettingValue::Span(range.least)].into_iter();
            Some((setting.id, candidates.find(|value| shift < 7 && setting.kind.allows_duration(*value))?))
        });
        SettingsChange { at: Time::ms(at), values: values.collect(), priorities: None }
    };
    let settings_changes =
        (1..8).map(|step| 300 * step + seed % 7).map(change).filter(|own| !own.is_empty()).collect();
    let faults = random_faults(seed, base.weights.len(), (seed % 5) as usize, Time::ms(200), end);
    let network = Network { duplicate_ppm: 200_000 * (seed % 2) as u32, ..base.network.clone() };
    Scenario { seed, settings_changes, faults, network, duration: Span(end.0), ..base.without_annotations() }
}

#[test]
fn random_changes_of_timing_keep_every_guarantee_unless_the_panel_says_otherwise() {
    let leases = [
        r#"{"version": 1, "protocol": "raft", "nodes": 3, "settings": {"reads": "lease"}, "clients": [{"reads": 50}, {"reads": 50}]}"#,
        r#"{"version": 1, "protocol": "multi-paxos", "nodes": 3, "settings": {"leases": true}, "clients": [{"reads": 50}, {"reads": 50}]}"#,
    ];
    let bases = PROTOCOLS.iter().map(Scenario::sandbox).chain(leases.map(|json| from_json(json).unwrap()));
    let (mut warned, mut broken) = (Vec::new(), Vec::new());
    for base in bases {
        let specs = base.entry.property_specs().into_iter().filter(|(kind, _)| *kind == PropertyKind::Always);
        let safety = Vec::from_iter(specs.map(|(_, property)| property.id));
        for seed in 0..40 {
            let scenario = with_random_timing(&base, seed);
            let run = crate::support::runs::finished(&scenario);
            let violated =
                run.violations().iter().map(|own| own.property.id).filter(|id| scenario.promises(id));
            broken.extend(violated.map(|id| (base.entry.id, seed, id)));
            let steady = Scenario { settings_changes: Vec::new(), ..scenario.clone() };
            if seed == 0 && safety.iter().any(|id| steady.promises(id) && !scenario.promises(id)) {
                let session = live(scenario, Some(Time::ms(2_400)));
                assert!(
                    text(&session).contains("not guaranteed after this change of timing"),
                    "{}",
                    text(&session)
                );
                warned.push(base.entry.id);
            }
        }
    }
    assert_eq!(broken, []);
    assert_eq!(
        warned,
        [
            "primary-backup",
            "postgresql-patroni",
            "three-phase-commit",
            "majority-lock",
            "raft",
            "multi-paxos"
        ]
    );
}

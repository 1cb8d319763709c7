//! Describes the current state of a run in one sentence, for the caption above the diagram and for screen readers.

use super::{QuorumTally, names};
use crate::model::late::{FunctionTable, LazyTable};
use crate::model::{
    Arg, Lang, MissedDeadline, NodeId, NodeSet, NoticeLevel, Packed as _, Spec, Violation, said,
};
use crate::quorum::Rule;
use crate::sim::{ChangeKind, Frame, Record, RecordDetail, RecordKind, SimulatedRun, Trace};
use crate::verdict::RunSummary;
use crate::wording::timing::describe_settings_change;
use crate::wording::{self, fault};

/// Describes a change of settings. It is loaded lazily, because the first picture has no such change.
pub(super) struct ChangeDescriber(fn(&dyn SimulatedRun, usize, Lang) -> String);

impl FunctionTable for ChangeDescriber {
    const TABLE: &'static Self = &Self(|run, index, lang| {
        let change = describe_settings_change(run, index, lang);
        said!(lang, "An operator changes every node’s configuration: {change}.", change)
    });
}

pub(super) static CHANGE_DESCRIBER: LazyTable<ChangeDescriber> = LazyTable::empty();

/// The kind of a caption, which determines its style.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
pub enum CaptionKind {
    /// An ordinary caption that describes an event.
    #[default]
    Telling,
    /// A node is gathering a quorum.
    Gathering,
    /// A property is violated.
    Broken,
}

/// The sentence above the diagram, with its secondary text and optional alert.
#[derive(Clone, Debug, PartialEq, Eq, Default)]
pub struct Caption {
    /// The sentence.
    pub text: String,
    /// Secondary text below the sentence, such as a section of the paper or the nodes that have replied.
    pub small: String,
    /// An alert about a violated property, if the sentence does not mention it.
    pub alert: Option<String>,
    /// Whether the caption describes an ordinary event, an incomplete quorum or a violation. This determines its style.
    pub mood: CaptionKind,
}

/// The playback mode, which determines how detailed the captions are.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CaptionMode {
    /// The run is playing, so short-lived events are not mentioned.
    Watching,
    /// The user is stepping through a paused run, so the current event is described.
    Stepping,
}

/// The maximum number of earlier records to search for a notable event.
const LOOKBACK_RECORDS_MAX: usize = 6_000;

/// Returns the caption for `frame`, which is empty if nothing has happened yet. `run` must be positioned at that frame.
#[must_use]
pub fn caption(frame: &Frame, run: &dyn SimulatedRun, told: CaptionMode, lang: Lang) -> Caption {
    let (trace, spec, rule) = (run.trace(), run.spec(), run.rule());
    let broken = run.violations().iter().rfind(|violation| violation.event <= frame.event);
    let notable = last_notable(trace, spec, frame);
    // Keep describing a violation until a notable event follows it.
    if let Some(violation) = broken
        && notable.is_none_or(|(_, event)| event <= violation.event)
    {
        return violation_caption(violation, lang);
    }
    let stuck = run.stuck().iter().rfind(|stuck| stuck.at <= frame.at);
    if let Some(stuck) = stuck
        && notable.is_none_or(|(record, _)| record.at() <= stuck.at)
    {
        let mut caption = missed_deadline_caption(stuck, run, lang);
        if let Some(violation) = broken {
            caption.alert = Some(format_violation_alert(violation, lang));
        }
        return caption;
    }
    let gathering = main_pending_quorum(frame, spec, rule);
    let step = match told {
        CaptionMode::Stepping => current_event_record(trace, spec, frame),
        CaptionMode::Watching => None,
    };
    let mut caption = match (step, &gathering) {
        (Some(record), _) => record_caption(record, run, lang),
        (None, Some(tally)) => pending_quorum_caption(tally, frame, spec, rule, lang),
        (None, None) => notable.map(|(record, _)| record_caption(record, run, lang)).unwrap_or_default(),
    };
    if let (Some(_), Some(tally)) = (step, &gathering) {
        if !caption.small.is_empty() {
            caption.small.push_str(" · ");
        }
        caption.small.push_str(&format_quorum_progress(tally, spec, lang));
    }
    caption.alert = broken.map(|violation| format_violation_alert(violation, lang));
    caption.alert = caption.alert.or_else(|| {
        let mut missed = run.stuck().iter().rev().filter(|missed| missed.at <= frame.at);
        missed.find_map(|missed| missed_deadline_caption(missed, run, lang).alert)
    });
    caption
}

/// Labels a property's statement as a requirement, so that it is not mistaken for a fact about the run.
fn format_requirement(property: &crate::model::PropertySpec, lang: Lang) -> String {
    said!(lang, "Requirement: {statement}", statement = property.statement)
}

/// Returns a caption that describes the evidence for a violation.
#[must_use]
pub(crate) fn violation_caption(violation: &Violation, lang: Lang) -> Caption {
    Caption {
        text: violation.witness.sentence(lang),
        small: format_requirement(violation.property, lang),
        alert: Some(format_violation_alert(violation, lang)),
        mood: CaptionKind::Broken,
    }
}

/// Returns a caption that explains why a liveness property missed its deadline.
#[must_use]
pub fn stuck_caption(stuck: &MissedDeadline, lang: Lang) -> Caption {
    if let Some((behind, others)) = cut_off_nodes(stuck) {
        let [nodes, others] = [behind, others].map(|set| names::nodes(set.iter(), lang));
        let text = match behind.len() {
            1 => said!(lang, "{nodes} is cut off from {others} and falls behind.", nodes, others),
            _ => said!(lang, "{nodes} are cut off from {others} and fall behind.", nodes, others),
        };
        return Caption { text, ..Caption::default() };
    }
    Caption {
        text: stuck.witness.sentence(lang),
        small: format_requirement(stuck.property, lang),
        alert: Some(format_stuck_alert(stuck, lang)),
        mood: CaptionKind::Broken,
    }
}

/// Like `stuck_caption`, but omits the alert if the cluster is working and is merely slow or has lagging nodes.
pub(crate) fn missed_deadline_caption(
    missed: &MissedDeadline,
    run: &dyn SimulatedRun,
    lang: Lang,
) -> Caption {
    let mut caption = stuck_caption(missed, lang);
    if let Some((client, node)) = crate::check::stranded_client(run, missed) {
        caption.text = said!(
            lang,
            "Client c{client} gets no reply because its node, {node}, cannot reach a quorum.",
            client,
            node
        );
    }
    if crate::check::is_stuck(run, missed) {
        return caption;
    } else if run.plan().timers_by_hand {
        let name = missed.property.name;
        let text = said!(
            lang,
            "The deadline of “{name}” passes, but it is not checked, because timers only fire manually.",
            name
        );
        return Caption { text, ..Caption::default() };
    }
    let stays_available = || {
        RunSummary::if_finished(run).is_some_and(|summary| !summary.is_stuck() && !summary.ends_in_outage())
    };
    let is_late = crate::check::lagging_nodes(run, missed).is_none() && stays_available();
    let small =
        if is_late { said!(lang, "However, the cluster can still make progress.") } else { String::new() };
    Caption { text: caption.text, small, ..Caption::default() }
}

/// If a deadline was missed only because some nodes are cut off from a working quorum, returns those nodes and the
/// nodes that they cannot reach. This case is not a failure.
fn cut_off_nodes(stuck: &MissedDeadline) -> Option<(NodeSet, NodeSet)> {
    let (witness, behind) = (&stuck.witness, stuck.witness.lagging_nodes());
    let Some(Arg::Nodes(others)) = witness.arg("out") else { return None };
    (!behind.is_empty() && !witness.is_about_clients()).then(|| (behind.minus(others), others))
}

fn format_stuck_alert(stuck: &MissedDeadline, lang: Lang) -> String {
    let (name, at) = (stuck.property.name.get(lang), stuck.at.as_ms());
    said!(lang, "“{name}”: stuck since {at} ms", name, at = format_args!("{at:.0}"))
}

fn format_violation_alert(violation: &Violation, lang: Lang) -> String {
    let (name, at) = (violation.property.name.get(lang), violation.at.as_ms());
    said!(lang, "“{name}” was violated at {at} ms", name, at = format_args!("{at:.0}"))
}

/// Returns the most important incomplete quorum. Elections take priority over a leader's routine quorums, and later
/// epochs over earlier epochs.
fn main_pending_quorum(frame: &Frame, spec: &Spec, rule: &Rule) -> Option<QuorumTally> {
    let rank = |role: u8| spec.roles.get(usize::from(role)).map_or(0, |word| word.rank);
    let open = frame.nodes.iter().zip(QuorumTally::each(frame, rule, spec)).filter_map(|(node, tally)| {
        let tally = tally.filter(|tally| !tally.is_won())?;
        Some(((rank(node.role) == 1, tally.epoch, tally.weight), tally))
    });
    open.max_by_key(|(key, _)| *key).map(|(_, tally)| tally)
}

fn pending_quorum_caption(
    tally: &QuorumTally,
    frame: &Frame,
    spec: &Spec,
    rule: &Rule,
    lang: Lang,
) -> Caption {
    let rule = frame.nodes.get(tally.gatherer.index()).and_then(|node| node.rule.as_ref()).unwrap_or(rule);
    let QuorumTally { gatherer, weight, threshold, .. } = tally;
    let epoch = names::epoch(spec, tally.epoch, lang);
    let phase = names::phase(spec, tally.phase, lang);
    let mut text = said!(
        lang,
        "{gatherer} has {weight} of the {threshold} votes needed to {phase} ({epoch}).",
        gatherer,
        weight,
        threshold,
        phase,
        epoch
    );
    let outlook = if tally.total < *threshold {
        Some(said!(
            lang,
            "It can never reach a quorum because the cluster has only {total} votes in total.",
            total = tally.total
        ))
    } else if let voters @ [_, ..] = tally.deciding_voters(rule) {
        let from = names::nodes_or_count(voters, lang);
        Some(match voters.len() {
            1 => said!(lang, "The vote in flight from {from} will complete the quorum.", from),
            _ => said!(lang, "The votes in flight from {from} will complete the quorum.", from),
        })
    } else if tally.possible < *threshold {
        Some(said!(
            lang,
            "It can get at most {possible} votes because the other nodes have refused or are unreachable.",
            possible = tally.possible
        ))
    } else {
        (!tally.coming.is_empty()).then(|| {
            said!(
                lang,
                "Even with the votes in flight from {coming}, it will still be short of a quorum.",
                coming = names::nodes_or_count(&tally.coming, lang)
            )
        })
    };
    if let Some(outlook) = outlook {
        text = text + lang.marks().space + &outlook;
    }
    let list = |set: crate::model::NodeSet| {
        if set.len() <= 8 { names::nodes(set.iter(), lang) } else { set.len().to_string() }
    };
    let mut parts = Vec::new();
    for (set, what) in
        [(tally.yes, text!("yes")), (tally.no, text!("no")), (tally.open, text!("no reply yet"))]
    {
        if !set.is_empty() {
            parts.push(format!("{}{}{}", what.get(lang), lang.marks().colon, list(set)));
        }
    }
    Caption { text, small: parts.join(" · "), alert: None, mood: CaptionKind::Gathering }
}

/// Progress of a quorum in brief: `S3 has 4 of 5 votes needed to commit`.
fn format_quorum_progress(tally: &QuorumTally, spec: &Spec, lang: Lang) -> String {
    let QuorumTally { gatherer, weight, threshold, .. } = tally;
    let phase = names::phase(spec, tally.phase, lang);
    said!(
        lang,
        "{gatherer} has {weight} of {threshold} votes needed to {phase}",
        phase,
        gatherer,
        weight,
        threshold
    )
}

/// Returns whether a record is of a kind that captions describe.
#[must_use]
pub(crate) fn is_describable(record: &Record) -> bool {
    match record.kind {
        RecordKind::Because | RecordKind::Crash | RecordKind::Pause | RecordKind::Resume => true,
        RecordKind::Boot => record.at().0 > 0,
        RecordKind::Fault | RecordKind::Change => true,
        RecordKind::Send
        | RecordKind::Arrive
        | RecordKind::Vanish
        | RecordKind::Timer
        | RecordKind::Role
        | RecordKind::Decide
        | RecordKind::Written
        | RecordKind::Call
        | RecordKind::Return
        | RecordKind::Unheard
        | RecordKind::Hand
        | RecordKind::Level => false,
    }
}

/// Returns whether [`record_caption`] produces any text for a record.
pub(crate) fn has_caption(record: &Record, run: &dyn SimulatedRun) -> bool {
    let RecordDetail::Fault { which, .. } = record.detail() else { return is_describable(record) };
    run.faults().get(which).is_some_and(|fault| {
        if let Some((from, to)) = fault.kind.links() {
            // A node always reaches itself.
            return from.or(to).len() > 1 && !to.is_empty();
        }
        // The node's own records report a crash or a pause.
        !fault.kind.halts_node()
    })
}

/// Returns the last notable record at or before `frame`, and its event number.
fn last_notable<'a>(trace: &'a Trace, spec: &Spec, frame: &Frame) -> Option<(&'a Record, u32)> {
    let records = trace.records();
    let mut place = trace.after(frame.at);
    let floor = place.saturating_sub(LOOKBACK_RECORDS_MAX);
    while place > floor {
        place -= 1;
        let record = &records[place];
        if is_describable(record) && trace.notice(record, spec) == NoticeLevel::Notable {
            let event = trace.event_of(place);
            if event <= frame.event {
                return Some((record, event));
            }
        }
    }
    None
}

/// Returns the record that best describes the current event. If a node only counted its own vote in that event,
/// returns the node's previous step at the same time instead.
fn current_event_record<'a>(trace: &'a Trace, spec: &Spec, frame: &Frame) -> Option<&'a Record> {
    let last = most_notable(trace.event(frame.event), trace, spec)?;
    let counts_itself = |record: &Record| {
        let Some(rule) = record.rule() else { return false };
        let word = spec.rules.get(usize::from(rule.code)).filter(|word| word.notice == NoticeLevel::Step);
        let first = word.and_then(|word| word.args.iter().position(|(_, kind)| *kind == NodeId::KIND));
        first.is_some_and(|place| rule.args[place] == last.node.pack())
    };
    if !counts_itself(last) {
        return Some(last);
    }
    let before = (1..frame.event).rev().map(|event| trace.event(event));
    let same = before.take_while(|event| event.first().is_some_and(|record| record.at_us == last.at_us));
    let told = same.filter_map(|event| most_notable(event, trace, spec));
    told.filter(|record| record.node == last.node).find(|record| !counts_itself(record)).or(Some(last))
}

/// The most notable record of an event; `None` if all are routine.
fn most_notable<'a>(event: &'a [Record], trace: &Trace, spec: &Spec) -> Option<&'a Record> {
    let spoken = event.iter().filter(|record| is_describable(record));
    let graded = spoken.map(|record| (trace.notice(record, spec), record));
    graded
        .filter(|(notice, _)| *notice > NoticeLevel::Routine)
        .max_by_key(|(notice, _)| *notice)
        .map(|(_, r)| r)
}

/// Returns the caption for a trace record, which is empty if the record has no description.
#[must_use]
pub fn record_caption(record: &Record, run: &dyn SimulatedRun, lang: Lang) -> Caption {
    let spec = run.spec();
    let text = match record.detail() {
        RecordDetail::Because { rule } => {
            let Some(word) = spec.rules.get(usize::from(rule.code)) else { return Caption::default() };
            let mut text = super::commands::describe_rule(record, run, lang).unwrap_or_default();
            if word.notice != crate::model::NoticeLevel::Routine && may_wait_for_disk(record, run) {
                text.push_str(lang.marks().space);
                text.push_str(&said!(
                    lang,
                    "Any reply that needs a disk write is held until the disk recovers."
                ));
            }
            let counts = word.args.iter().any(|(name, _)| ["threshold", "needed"].contains(name));
            let small = match counts && !run.plan().rule.phase_exprs().is_empty() {
                true => said!(
                    lang,
                    "{cite}. With a custom quorum rule, specific nodes are required, and each node counts \
                     as one vote.",
                    cite = wording::source(word.cite, lang)
                ),
                false => wording::source(word.cite, lang),
            };
            return Caption { text, small, ..Caption::default() };
        }
        RecordDetail::Fault { .. } if !has_caption(record, run) => return Caption::default(),
        RecordDetail::Crash { .. }
        | RecordDetail::Boot
        | RecordDetail::Pause
        | RecordDetail::Resume
        | RecordDetail::Fault { .. } => fault::announce(record, run, lang).unwrap_or_default(),
        RecordDetail::Change { which, kind: ChangeKind::Settings } => {
            CHANGE_DESCRIBER.get().map(|describe| describe.0(run, which, lang)).unwrap_or_default()
        }
        RecordDetail::Change { which, kind } => {
            let Some(change) = run.plan().changes.get(which) else { return Caption::default() };
            let weights = names::weights(&change.rule);
            if kind == ChangeKind::IgnoredRule {
                said!(
                    lang,
                    "An operator sets the weights to {weights} in every configuration file. Nodes with a \
                     configuration in their log ignore the file.",
                    weights
                )
            } else {
                said!(lang, "An operator sets the weights to {weights} in every configuration file.", weights)
            }
        }
        RecordDetail::Send { .. }
        | RecordDetail::Arrive { .. }
        | RecordDetail::Vanish { .. }
        | RecordDetail::Timer { .. }
        | RecordDetail::Role { .. }
        | RecordDetail::Decide { .. }
        | RecordDetail::Written
        | RecordDetail::Call { .. }
        | RecordDetail::Return { .. }
        | RecordDetail::LostRequest { .. }
        | RecordDetail::LostAnswer { .. }
        | RecordDetail::Hand { .. }
        | RecordDetail::Level { .. } => return Caption::default(),
    };
    Caption { text, ..Caption::default() }
}

/// Returns whether a node applies a protocol rule during a disk stall without sending or deciding anything.
fn may_wait_for_disk(record: &Record, run: &dyn SimulatedRun) -> bool {
    let trace = run.trace();
    run.has_stalled_writes(record.node, record.at())
        && trace.place_of(record).is_some_and(|index| {
            let mut rest = trace.event(trace.event_of(index)).iter().skip_while(|other| *other != record);
            !rest.any(|other| matches!(other.kind, RecordKind::Send | RecordKind::Decide))
        })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sim::Health;
    use crate::view::testing::{SPEC, frame, in_flight_message, make_candidate};

    fn said(weights: &[u8], threshold: u32, change: impl Fn(&mut Frame), lang: Lang) -> Caption {
        let rule = Rule::new(weights, &[threshold]);
        let mut frame = frame(weights);
        change(&mut frame);
        let tally = main_pending_quorum(&frame, &SPEC, &rule).unwrap();
        pending_quorum_caption(&tally, &frame, &SPEC, &rule, lang)
    }

    #[test]
    fn the_moment_of_the_mock_in_words() {
        let mock = |frame: &mut Frame| {
            make_candidate(frame, 2, &[1, 2, 4], &[]);
            frame.nodes[0].health = Health::Crashed;
            frame.flights = vec![in_flight_message(1, 3, 2)];
        };
        let caption = said(&[3, 2, 1, 1, 1], 5, mock, Lang::En);
        assert_eq!(
            caption.text,
            "S3 has 4 of the 5 votes needed to elect a leader (term 3). The vote in flight from S4 will \
             complete the quorum."
        );
        assert_eq!(caption.small, "yes: S2, S3 and S5 · no reply yet: S1");
        let caption = said(&[3, 2, 1, 1, 1], 5, mock, Lang::Zh);
        assert_eq!(
            caption.text,
            "S3 已得到 4 票，选举领导者需要 5 票（任期 3）。S4 的票已在途中，送达后即可达到法定人数。"
        );
    }

    #[test]
    fn what_is_stuck_is_told_from_the_moment_its_time_was_up() {
        let mut run = crate::scenario::find("vote/blocked").expect("a scenario of the gallery").run();
        while run.advance(10_000) == crate::sim::Progress::Running {}
        let at = run.stuck()[0].at;
        let mut frame = Frame::default();
        let mut told = |at| {
            run.seek(crate::sim::RunPosition::Time(at));
            run.frame(&mut frame);
            caption(&frame, &*run, CaptionMode::Watching, Lang::En)
        };
        let before = told(crate::model::Time(at.0 - 1));
        assert_eq!((before.mood, before.alert), (CaptionKind::Telling, None));
        let then = told(at);
        assert!(then.text.ends_with("does not know the outcome: S1 is down."), "{}", then.text);
        assert_eq!(then.alert.as_deref(), Some("“Voters learn the outcome”: stuck since 955 ms"));
    }

    #[test]
    fn who_has_just_become_leader_is_not_told_of_its_own_log() {
        let mut run = crate::scenario::find("raft/first-election").expect("it is in the gallery").run();
        while run.advance(10_000) == crate::sim::Progress::Running {}
        let leads = run.trace().records().iter().find(|record| record.leads());
        let at = leads.expect("a leader").at();
        run.seek(crate::sim::RunPosition::Time(at));
        let mut frame = Frame::default();
        run.frame(&mut frame);
        let text = caption(&frame, &*run, CaptionMode::Stepping, Lang::En).text;
        assert_eq!(text, "S4 becomes the leader of term 1 with 3 votes (3 needed).");
    }

    #[test]
    fn a_clock_that_jumps_is_told() {
        let mut run = crate::scenario::find("majority-lock/clock-jump").expect("it is in the gallery").run();
        while run.advance(10_000) == crate::sim::Progress::Running {}
        let mut frame = Frame::default();
        run.seek(crate::sim::RunPosition::Time(crate::model::Time::ms(150)));
        run.frame(&mut frame);
        let told = |lang| caption(&frame, &*run, CaptionMode::Watching, lang).text;
        assert_eq!(
            told(Lang::En),
            "The clock on S3 jumps forward by 500 ms, so leases and timers expire early."
        );
        assert_eq!(told(Lang::Zh), "S3 的时钟向前跳了 500 ms，租约和定时器都会提前到期。");
    }

    /// In two-phase commit over groups, a node that gathers votes counts only its own group, and every epoch
    /// is a term of one group.
    #[test]
    fn a_group_counts_for_itself() {
        let mut run =
            crate::scenario::find("replicated-commit/coordinator-crash").expect("it is there").run();
        while run.advance(10_000) == crate::sim::Progress::Running {}
        let (spec, mut frame, mut gathered) = (run.spec(), Frame::default(), 0);
        for ms in 0..run.end().as_ms() as u64 {
            run.seek(crate::sim::RunPosition::Time(crate::model::Time::ms(ms)));
            run.frame(&mut frame);
            let highest = frame.nodes.iter().map(|node| node.epoch).max().unwrap_or(0);
            assert!(
                frame.flights.iter().all(|flight| flight.brief.args[0] <= highest),
                "a term that nobody is in"
            );
            for node in &frame.nodes {
                let Some(tally) = QuorumTally::of(&frame, node, run.rule(), spec) else { continue };
                let group = run.inspect(node.id).group;
                let named = tally.yes.or(tally.no).or(tally.open).or(tally.coming.iter().copied().collect());
                assert_eq!((tally.threshold, tally.total, named), (2, 3, group), "{ms} ms, {}", node.id);
                gathered += 1;
            }
            let text = caption(&frame, &*run, CaptionMode::Watching, Lang::En).text;
            assert!(!text.contains("of the 4 votes"), "{ms} ms: {text}");
        }
        assert!(gathered > 10, "{gathered}");
    }

    #[test]
    fn what_cannot_be_is_said() {
        let alone = |frame: &mut Frame| {
            make_candidate(frame, 0, &[0], &[1]);
            frame.nodes[2].health = Health::Crashed;
        };
        let caption = said(&[1, 1, 1], 2, alone, Lang::En);
        assert!(
            caption.text.ends_with(
                "It can get at most 1 vote because the other nodes have refused or are unreachable."
            )
        );
        let caption = said(&[1, 1, 1], 4, alone, Lang::En);
        assert!(
            caption
                .text
                .ends_with("It can never reach a quorum because the cluster has only 3 votes in total.")
        );
    }

    #[test]
    fn who_seeks_comes_before_who_leads() {
        let rule = Rule::majority(5, 1);
        let mut frame = frame(&[1; 5]);
        make_candidate(&mut frame, 0, &[0], &[]);
        frame.nodes[0].role = 2;
        make_candidate(&mut frame, 3, &[3], &[]);
        assert_eq!(main_pending_quorum(&frame, &SPEC, &rule).unwrap().gatherer, NodeId(3));
        make_candidate(&mut frame, 3, &[1, 2, 3], &[]);
        assert_eq!(
            main_pending_quorum(&frame, &SPEC, &rule).unwrap().gatherer,
            NodeId(0),
            "what is won is not open"
        );
    }
}

//! Captions for a Quorums figure, which describe the nodes that are down or the two groups that the reader has picked.

use super::{Figure, OutcomeStatement};
use crate::explain::{self, Tone};
use crate::model::{Lang, NodeSet, Time};
use crate::scenario::{LocalizedText, Scenario, View, words};
use crate::sim::{Frame, Progress, RunPosition, SimulatedRun};
use crate::verdict::{RunOutcome, RunSummary, WorstMoment};
use crate::view::names;
use crate::view::scene::survivors::{self, AvailableVoters};
use crate::view::scene::wording::SceneFormatter;
use crate::view::scene::{has_one_threshold, user_selected_groups};

/// The number of events to simulate per call while advancing to the figure's time.
const EVENTS_PER_ADVANCE: u32 = 256;

/// The point in a run that a Quorums figure shows.
pub struct QuorumPicture<'a> {
    pub(crate) scenario: &'a Scenario,
    run: &'a dyn SimulatedRun,
    frame: &'a Frame,
}

impl<'a> QuorumPicture<'a> {
    /// Creates the picture for a run that is positioned at `frame`.
    #[must_use]
    pub fn new(scenario: &'a Scenario, run: &'a dyn SimulatedRun, frame: &'a Frame) -> Self {
        Self { scenario, run, frame }
    }

    /// Returns the nodes that are down after the reader's toggles are applied.
    #[must_use]
    pub(crate) fn down_nodes(&self, toggled: NodeSet) -> NodeSet {
        survivors::down_nodes(self.frame, toggled)
    }

    /// Describes the phases for which the surviving nodes form a quorum. Returns `None` if the run does not depend
    /// on quorums.
    #[must_use]
    pub fn describe_survivors(&self, toggled: NodeSet) -> Option<OutcomeStatement> {
        let (layout, down) = (self.scenario.layout(), self.down_nodes(toggled));
        let all = AvailableVoters::for_each_rule(
            &SceneFormatter::new(self.run, &layout, Lang::En),
            self.frame,
            down,
        );
        // If there are several shards, report the worst one.
        let left = all.iter().min_by_key(|left| {
            (left.rival_group.is_none(), left.phases_with_quorum().count(), left.connected.len())
        })?;
        if let Some(rivals) = left.rival_group {
            let [one, other] = [left.connected, rivals].map(format_node_list);
            let sentence = words!(
                "one side ({one}) and the other ({other}) each have a quorum, so they can disagree",
                one,
                other
            );
            return Some(self.make_statement(Tone::Bad, words!("rival quorums"), &sentence));
        }
        let (tone, label, verdict) = self.describe_quorum_status(left);
        let sentence = words!("{count}: {verdict}", count = self.describe_survivor_count(left), verdict);
        let (tone, label, sentence) = if left.allows_disjoint_quorums(self.run.spec()) {
            (Tone::Bad, words!("no overlap"), words!("{sentence}. Two quorums can miss each other", sentence))
        } else if let Some(risk) = self.describe_stale_reads() {
            (tone.max(Tone::Warn), words!("no overlap"), words!("{sentence}. Also, {risk}", sentence, risk))
        } else if self.can_fork() {
            let sentence = words!("{sentence}. Two quorums may share no honest node", sentence);
            (Tone::Bad, words!("can fork"), sentence)
        } else {
            (tone, label, sentence)
        };
        Some(self.make_statement(tone, label, &sentence))
    }

    /// Warns if read and write quorums need not overlap, in a store that allows this.
    pub(super) fn describe_stale_reads(&self) -> Option<LocalizedText> {
        let layout = self.scenario.layout();
        survivors::can_reads_miss_writes(&SceneFormatter::new(self.run, &layout, Lang::En), self.frame)
            .then(|| words!("read and write quorums need not overlap, so a read can be stale"))
    }

    /// Returns whether the scenario's Byzantine nodes, or any single node, hold enough votes to be the only overlap
    /// between two quorums.
    fn can_fork(&self) -> bool {
        let (spec, Scenario { weights, thresholds, twins, quorums, .. }) = (self.run.spec(), self.scenario);
        let votes = weights.iter().copied().map(u32::from);
        let byzantine = twins.iter().map(|node| u32::from(weights[node.index()])).sum();
        let limit = votes.clone().sum::<u32>() + votes.fold(byzantine, u32::max);
        spec.byzantine.is_some()
            && quorums.is_none()
            && spec.must_meet.iter().any(|pair| thresholds[pair.a] + thresholds[pair.b] <= limit)
    }

    fn describe_survivor_count(
        &self,
        AvailableVoters { rule, up, connected, .. }: &AvailableVoters,
    ) -> LocalizedText {
        let [count, total] = [*connected, rule.voters()].map(|nodes| rule.identities(nodes).len());
        let mut text = match (connected == up, count) {
            (_, 0) if total == 1 => words!("the only voter is down"),
            _ if total == 1 => words!("the only voter is up"),
            (true, 1) => words!("1 of {total} nodes is up", total),
            (true, _) => words!("{count} of {total} nodes are up", count, total),
            (false, _) => words!("the best-connected group has {count} of {total} nodes", count, total),
        };
        if rule.weights().iter().any(|weight| *weight > 1) {
            text = words!(
                "{text}, with {votes} of {total} votes",
                text,
                votes = rule.weight(*connected),
                total = rule.total()
            );
        }
        match (2..self.scenario.weights.len()).contains(&total) {
            true => words!("among {voters}, {text}", voters = format_node_list(rule.voters()), text),
            false => text,
        }
    }

    /// Returns the tone, label and clause that describe for which phases the surviving nodes form a quorum.
    fn describe_quorum_status(&self, left: &AvailableVoters) -> (Tone, LocalizedText, LocalizedText) {
        let (rule, enough) = (&left.rule, Vec::from_iter(left.phases_with_quorum()));
        if has_one_threshold(rule) || self.run.spec().phases.len() < rule.phases() {
            let needed = rule.needed(0);
            return match enough.is_empty() {
                true => (Tone::Bad, words!("no quorum"), words!("too few for a quorum ({needed})", needed)),
                false => (Tone::Good, words!("quorum"), words!("enough for a quorum ({needed})", needed)),
            };
        }
        // A single threshold cannot describe a custom or joint quorum rule.
        let is_counted =
            rule.next().is_none() && (0..rule.phases()).all(|phase| rule.phase_expr(phase).is_none());
        let list = |is_enough: bool, has_numbers: bool| {
            let phases = (0..rule.phases()).filter(|phase| enough.contains(phase) == is_enough);
            let named = phases.map(|phase| match has_numbers {
                true => {
                    words!("{phase} ({needed})", needed = rule.needed(phase), phase = self.phase_name(phase))
                }
                false => self.phase_name(phase),
            });
            let join = |one, other| {
                if is_enough {
                    words!("{one} and {other}", one, other)
                } else {
                    words!("{one} or {other}", one, other)
                }
            };
            named.reduce(join).unwrap_or_default()
        };
        let can = words!("enough to {phases}", phases = list(true, is_counted));
        let cannot = match is_counted {
            true => words!("too few to {phases}", phases = list(false, true)),
            false => words!("no quorum to {phases}", phases = list(false, false)),
        };
        let phases = list(true, false);
        match enough.len() {
            0 => (Tone::Bad, words!("no quorum"), cannot),
            count if count == rule.phases() => (Tone::Good, phases, can),
            _ => (Tone::Warn, words!("{phases} only", phases), words!("{can}, {cannot}", can, cannot)),
        }
    }

    /// The name of a phase, without a symbol such as “(R)”.
    fn phase_name(&self, phase: usize) -> LocalizedText {
        let name = self.run.spec().phases[phase].name;
        LocalizedText::each(|lang| {
            names::mid_sentence_case(name.get(lang).split(['(', '（']).next().unwrap_or_default().trim())
        })
    }

    /// Describes whether the reader's two groups are quorums and which nodes they share. Returns `None` if there
    /// are no groups to pick.
    #[must_use]
    pub fn describe_groups(&self, toggled: [NodeSet; 2]) -> Option<OutcomeStatement> {
        let layout = self.scenario.layout();
        let (rule, groups) =
            user_selected_groups(&SceneFormatter::new(self.run, &layout, Lang::En), self.frame, toggled)?;
        let [one, other] = groups.map(|(_, members)| members);
        let shared = if one.and(other).is_empty() {
            words!("they share no node")
        } else {
            words!("they share {nodes}", nodes = format_node_list(one.and(other)))
        };
        let (tone, sentence) = match groups.map(|(phase, members)| rule.is_quorum(phase, members)) {
            [true, true] => (
                if one.and(other).is_empty() { Tone::Bad } else { Tone::Good },
                words!("both groups are quorums, and {shared}", shared),
            ),
            [false, false] => (Tone::Plain, words!("neither group is a quorum yet")),
            [is_first, _] => {
                let (name, other_name) = if is_first { ("B", "A") } else { ("A", "B") };
                (
                    Tone::Plain,
                    match rule.voters().minus(one.or(other)).is_empty() {
                        true => words!(
                            "group {name} is not a quorum yet, and every node that it could add is in group {other_name}",
                            name,
                            other_name
                        ),
                        false => words!("group {name} is not a quorum yet", name),
                    },
                )
            }
        };
        Some(self.make_statement(tone, shared, &sentence))
    }

    fn make_statement(&self, tone: Tone, label: LocalizedText, clause: &LocalizedText) -> OutcomeStatement {
        let layout = self.scenario.layout();
        let sentence = LocalizedText::each(|lang| {
            layout.names(lang).apply(&crate::wording::sentence(clause.get(lang).to_owned(), lang))
        });
        OutcomeStatement { sentence, label, at: self.frame.at, tone: tone.class() }
    }
}

fn format_node_list(nodes: NodeSet) -> LocalizedText {
    LocalizedText::each(|lang| names::nodes(nodes.iter(), lang))
}

impl Figure {
    /// Sets the time to show. A Quorums figure draws and counts the faults that are active at that time.
    #[must_use]
    pub fn with_time(self, requested_time: Option<Time>) -> Self {
        Self { requested_time, ..self }
    }

    /// Returns the time that was set with [`Self::with_time`].
    #[must_use]
    pub const fn moment(&self) -> Option<Time> {
        self.requested_time
    }

    /// For a Quorums figure with faults, replaces the statement about the run with one about the displayed state.
    pub(super) fn statement_for_diagram(
        &self,
        scenario: &Scenario,
        run: &dyn SimulatedRun,
        run_statement: OutcomeStatement,
    ) -> OutcomeStatement {
        if self.view != View::Quorums || self.base_scenario.faults.is_empty() {
            return run_statement;
        }
        let summary = RunSummary::of(run);
        let at = self
            .requested_time
            .or_else(|| Some(WorstMoment::from_run(run, &summary)?.at))
            .unwrap_or(run_statement.at)
            .min(run.computed());
        // Seek in a copy, because the caller's run may be on screen.
        let (mut copy, mut frame) = (scenario.run(), Frame::default());
        while copy.computed() <= at && copy.advance(EVENTS_PER_ADVANCE) == Progress::Running {}
        copy.seek(RunPosition::Time(at));
        copy.frame(&mut frame);
        let Some(drawn) = QuorumPicture::new(scenario, &*copy, &frame).describe_survivors(NodeSet::EMPTY)
        else {
            return run_statement;
        };
        // Having a quorum must not hide a failure that has another cause.
        let is_out = summary.outages.iter().any(|outage| outage.covers(at));
        let is_explained = match RunOutcome::of(run) {
            RunOutcome::Fine => {
                drawn.tone != Tone::Good.class()
                    || !is_out && ![Tone::Warn, Tone::Bad].map(Tone::class).contains(&run_statement.tone)
            }
            RunOutcome::Stuck => drawn.tone != Tone::Good.class(),
            RunOutcome::Lost | RunOutcome::Unsafe | RunOutcome::Undecided => false,
        };
        if is_explained {
            return OutcomeStatement { at, ..drawn };
        }
        let run_statement = match explain::severity(run_statement.tone)
            <= explain::severity(Tone::Plain.class())
        {
            true => OutcomeStatement { label: words!("outage"), tone: Tone::Warn.class(), ..run_statement },
            false => run_statement,
        };
        let sentence = words!(
            "{count} Outcome of the run: {label}.",
            count = drawn.sentence,
            label = run_statement.label
        );
        OutcomeStatement { sentence, at, ..run_statement }
    }
}

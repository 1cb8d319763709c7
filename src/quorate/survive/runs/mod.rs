//! Builds the simulations that illustrate the rows of a failure table. Each uses one of the playground's protocols
//! with the cluster's votes, sites and names. It only approximates the real system, as its title makes clear.

crate::model::translations!(crate::survive::runs);

mod comparison;
mod faults;
mod figures;
mod layout;
mod limits;
mod models;
mod names;
#[cfg(test)]
mod tests;

pub use comparison::compare_settings;
pub use figures::figures;

use crate::catalogue::PROTOCOLS;
use crate::model::{NODES_MAX, SettingGroup, SettingValue, Span, SpanRange, Time};
use crate::scenario::{DURATION_LEAST, Scenario, Words, words};
use crate::sim::Progress;
use crate::survive::model::analysis::{Analysis, Assessment};
use crate::survive::model::{Answer, Cluster, Loss, Step, phrases};
use crate::survive::simulation::{Cast, LAG, NEAR, SETTLE, reason};
use crate::survive::table::{Group, Row, first_loss};
use std::sync::Arc;

/// The maximum number of nodes for which a run is simulated before it is opened. A larger run would block the page.
const FORESEEN_MAX: usize = 15;
/// The maximum number of failure table rows that are tried when looking for one that can be simulated.
const TRIED_MAX: usize = 12;

impl Cluster {
    /// Builds a scenario in which `steps` happen while `leader` leads. By default, a failing node leads, because
    /// that is the worse case. In Redis, MySQL, Patroni and Kafka, the first server always leads. If a single step
    /// can lose an acknowledged write, the run loses one. All of the cluster's assumptions are taken to hold.
    ///
    /// # Errors
    /// Returns a sentence that explains why the steps cannot be simulated.
    pub fn run(&self, steps: &[Step], leader: Option<usize>) -> Result<Scenario, Words> {
        self.check().map_err(reason)?;
        if self.nodes.len() > NODES_MAX {
            return Err(words!(
                "This cluster cannot be simulated, because simulations are limited to {NODES_MAX} nodes.",
                NODES_MAX
            ));
        }
        let (cast, holders) = (self.cast(steps, leader), self.sole_holders(steps, leader));
        let mut run = models::of(self, &cast, steps, &holders)?;
        self.place(&mut run, &cast);
        let lost = self.lost(steps).into_iter();
        let leaders =
            leader.into_iter().chain(holders.first().copied()).chain(lost).chain(0..self.nodes.len());
        let able = leaders.filter(|node| self.nodes.get(*node).is_some_and(|node| node.started));
        let mut able = able.filter_map(|node| cast.id(node)).filter(|id| run.can_lead(*id));
        run.leader = run.leader.or(able.next().filter(|_| run.entry.heeds.leader));
        run.set_faults(self.faults(steps, &holders, &cast));
        let (pace, last) = (self.pace(), steps.len() as u64);
        slow_down(&mut run, pace);
        run.start = Time((SETTLE.0 - NEAR.0 - u64::from(self.lags(steps, &holders)) * LAG.0) * pace);
        run.duration = Span((last + 2) * SETTLE.0 * pace);
        if let Some(answer) = self.answer(steps) {
            run.text = models::with_differences(answer, self, &cast, &run, steps);
        }
        run.cluster = Some(Arc::new(self.to_value()));
        run.fit_topology();
        run.order_sites_by_nodes();
        run.seed = models::seed_without_rivals(&run);
        limits::check(&run)
            .map_err(|refusal| words!("The simulation could not be created. {why}", why = reason(refusal)))?;
        models::contradiction(self, &cast, &run, steps).map_or(Ok(run), Err)
    }

    /// Returns the scenario to show when the cluster is opened. It simulates the table row labelled `lost`, or else
    /// the most informative row that can be simulated. If the cluster cannot be simulated, the result is a
    /// placeholder scenario that contains it.
    #[must_use]
    pub fn opening(&self, lost: Option<&Words>) -> Scenario {
        let calm = self.run(&[], None);
        let rows = if calm.is_ok() { self.survey().rows } else { Vec::new() };
        // A row in which all nodes fail is not informative.
        let leaves_some = |row: &&Row| self.lost(&row.steps).len() < self.nodes.len();
        let of_site = |row: &&Row| row.group == Group::Sites && leaves_some(row);
        let stops = |row: &&Row| row.outcome.writes == Answer::No && leaves_some(row);
        let preferred = [
            rows.iter().find(|row| Some(&row.lost) == lost),
            first_loss(&rows).filter(|_| self.system.fails_over()),
            rows.iter().find(|row| row.is_split_brain),
            rows.iter().filter(of_site).find(stops),
            rows.iter().find(of_site),
            rows.iter().find(stops),
        ];
        let mut tried = preferred.into_iter().flatten().chain(&rows).take(TRIED_MAX);
        let run = tried.find_map(|row| self.run(&row.steps, row.leader).ok());
        run.map_or(calm, Ok).unwrap_or_else(|text| Scenario {
            title: Words::each(|_| self.system.name().to_owned()),
            text,
            duration: DURATION_LEAST,
            clients: Vec::new(),
            cluster: Some(Arc::new(self.to_value())),
            ..Scenario::plain(&PROTOCOLS[0], 1)
        })
    }

    /// Returns the index of the table row that `run` simulates. A site failure is preferred over the equivalent row
    /// of node failures.
    #[must_use]
    pub fn shown(&self, run: &Scenario, rows: &[Row]) -> Option<usize> {
        let fitting = (0..rows.len()).filter(|row| self.shows(run, &rows[*row]));
        // Rows that differ only in nodes that are not simulated have the same faults, but different texts.
        let has_other_text = |row: &Row| {
            run.names.len() < self.nodes.len()
                && self.answer(&row.steps).is_some_and(|answer| !run.text.en.starts_with(&*answer.en))
        };
        fitting.min_by_key(|row| (has_other_text(&rows[*row]), rows[*row].group != Group::Sites))
    }

    /// Returns whether `run` simulates this table row.
    #[must_use]
    pub fn shows(&self, run: &Scenario, row: &Row) -> bool {
        let Some(nodes) = self.nodes_in(run) else { return false };
        let own = self.cast(&row.steps, row.leader);
        let has_same_nodes =
            own.size() == run.names.len() && nodes.iter().all(|node| own.nodes.contains(node));
        let cast = Cast { nodes, ..own };
        has_same_nodes
            && row.leader.zip(run.leader).is_none_or(|(node, leader)| cast.id(node) == Some(leader))
            && self.faults(&row.steps, &self.sole_holders(&row.steps, row.leader), &cast) == run.fault_specs()
    }

    fn cast(&self, steps: &[Step], leader: Option<usize>) -> Cast {
        (self.system.descriptor().model.cast)(self, steps, leader)
    }

    /// Returns whether `run` simulates a table row and has no story, in which case its description is generated
    /// instead of written by an author.
    pub(crate) fn is_answered_in(&self, run: &Scenario) -> bool {
        run.story.is_empty() && self.shown(run, &self.survey().rows).is_some()
    }

    /// Describes the availability and any data loss after `steps`, or returns `None` if there are no steps.
    fn answer(&self, steps: &[Step]) -> Option<Words> {
        let analysis = steps.first().and_then(|_| Analysis::of(self).ok())?;
        let (Assessment { finding, doubts, .. }, data) = (analysis.assess(steps), analysis.durability(steps));
        let name = |loss: &Loss| match *loss {
            Loss::Link(one, other) => {
                words!("the link {one}–{other}", one = self.sites[one], other = self.sites[other])
            }
            Loss::Isolation(node) => words!("the links of {name}", name = self.nodes[node].name),
            Loss::Node(_) | Loss::Site(_) => phrases::name(&self.name_of(*loss)),
        };
        let lost = phrases::in_turn(
            steps.iter().map(|step| phrases::all_of(step.losses.iter().map(name).collect())).collect(),
        );
        // This text is a caption, so it leaves the details to the table row.
        let (verdict, why) = (finding.verdict.words(self.system), finding.why(self, steps));
        let verdict =
            if doubts == 0 { verdict } else { words!("{verdict}, if the assumptions hold", verdict) };
        let loss = (data.loses == Answer::Yes).then(|| words!("Acknowledged writes can be lost."));
        let why = phrases::then(why, loss.unwrap_or_default());
        // The narrator recognises the run of a row by these opening words (`tell::row`).
        Some(match steps.iter().all(|step| step.clean) {
            true => words!("After a clean shutdown of {lost}: {verdict}. {why}", lost, verdict, why),
            false => words!("Without {lost}: {verdict}. {why}", lost, verdict, why),
        })
    }
}

/// Returns the time from which the simulation of a failure table row shows that row's outcome.
#[must_use]
pub fn settled(run: &Scenario) -> Time {
    Time(run.duration.0.saturating_sub(run.start.0 * 2 / 5))
}

/// Returns the time at which to open the simulation of a failure table row. This is the first successful write in
/// the steady state, or the start of the steady state if no write succeeds. At other times, the diagram would show
/// a quorum that is still being gathered.
#[must_use]
pub fn best_moment(run: &Scenario) -> Time {
    let (from, mut played) = (settled(run), run.run());
    while run.weights.len() <= FORESEEN_MAX && played.advance(u32::MAX) == Progress::Running {}
    figures::writes(&*played).into_iter().map(|(at, _)| at).find(|at| *at >= from).unwrap_or(from)
}

fn slow_down(run: &mut Scenario, pace: u64) {
    let longer = |span: Span| Span(span.0 * pace);
    for setting in run.spec().settings.iter().filter(|setting| setting.group == SettingGroup::Timing) {
        if let Some(SettingValue::Span(span)) = run.settings.get(setting.id) {
            run.settings.set(setting.id, SettingValue::Span(longer(span)));
        } else if let Some(SettingValue::Range(SpanRange { least, most })) = run.settings.get(setting.id) {
            run.settings
                .set(setting.id, SettingValue::Range(SpanRange { least: longer(least), most: longer(most) }));
        }
    }
    run.clients.iter_mut().for_each(|client| client.retry = longer(client.retry));
}

/// Explains why the cluster in a placeholder scenario cannot be simulated. Returns `None` for any other scenario.
pub(crate) fn lacks_run(scenario: &Scenario) -> Option<Words> {
    let is_bare = scenario.weights.len() == 1 && scenario.names.is_empty() && scenario.clients.is_empty();
    let cluster = scenario.cluster.as_deref().filter(|_| is_bare)?;
    Cluster::from_value(cluster).ok()?.run(&[], None).err()
}

//! The runs that show the rows of a table. A run is a model: a protocol of the playground with the cluster's votes,
//! sites and names. It is never the system itself, and its title says so.

crate::model::translations!(crate::survive::runs);

mod comparison;
mod figures;
mod models;
mod names;
#[cfg(test)]
mod tests;

pub use comparison::compare_settings;
pub use figures::figures;

use crate::catalogue::PROTOCOLS;
use crate::model::{
    Manner, NODES_MAX, NodeId, NodeSet, SettingGroup, SettingValue, Site, Span, SpanRange, Time,
};
use crate::scenario::{DURATION_LEAST, FaultEntry, Scenario, Words, fitted_names, words};
use crate::sim::{Fault, FaultKind, Progress};
use crate::survive::model::analysis::{Analysis, Assessment};
use crate::survive::model::{Answer, Cluster, Latency, Loss, Step, phrases};
use crate::survive::simulation::{Cast, LAG, NEAR, SETTLE};
use crate::survive::table::{Group, Row, first_loss};
use crate::{model, scenario};
use std::sync::Arc;

/// The most nodes of a run that is played before it opens. More would hold up the page.
const FORESEEN_MAX: usize = 15;

impl Cluster {
    /// The run in which these steps happen, while this node leads. Without one, a node that is lost leads, as that is
    /// the worse case. In Redis, MySQL, Patroni and Kafka, the first server always does. If a single step can lose an
    /// acknowledged write, the run loses one.
    ///
    /// # Errors
    /// The reason why there is no such run, as a sentence.
    pub fn run(&self, steps: &[Step], leader: Option<usize>) -> Result<Scenario, Words> {
        self.check().map_err(|refusal| Words::each(|lang| refusal.sentence(lang)))?;
        if self.nodes.len() > NODES_MAX {
            return Err(words!("These rows open no runs: a run has at most {NODES_MAX} nodes.", NODES_MAX));
        }
        let ids = (self.system.descriptor().model.ids)(self, leader);
        let holders = self.sole_holders(steps, leader);
        let cast = Cast { names: self.fitted(), ids };
        let mut run = models::of(self, &cast, steps, &holders)?;
        self.place(&mut run, &cast);
        let lost = self.lost(steps).into_iter();
        let leaders =
            leader.into_iter().chain(holders.first().copied()).chain(lost).chain(0..self.nodes.len());
        let able = leaders.filter(|node| self.nodes.get(*node).is_some_and(|node| node.started));
        let mut able = able.map(|node| cast.ids[node]).filter(|id| run.can_lead(*id));
        run.leader = run.leader.or(able.next().filter(|_| run.entry.heeds.leader));
        run.set_faults(self.faults(steps, &holders, &cast.ids));
        let (pace, last) = (self.pace(), steps.len() as u64);
        slow_down(&mut run, pace);
        run.start = Time((SETTLE.0 - NEAR.0 - u64::from(self.lags(steps, &holders)) * LAG.0) * pace);
        run.duration = Span((last + 2) * SETTLE.0 * pace);
        if let Some(answer) = self.answer(steps) {
            run.text = models::with_differences(answer, self, &cast, &run, steps);
        }
        run.cluster = Some(Arc::new(self.to_value()));
        run.fit_topology();
        run.seed = models::seed_without_rivals(&run);
        // What is opened must be fit for a link.
        let run = scenario::from_json(&scenario::to_json(&run)).map_err(|refusal| {
            words!("There is no such run: {why}", why = Words::each(|lang| refusal.sentence(lang)))
        })?;
        models::contradiction(self, &run, steps).map_or(Ok(run), Err)
    }

    /// The scenario with which the cluster opens: the run of the row that loses `lost`, or else of the most telling one.
    /// If the cluster has no runs, the scenario only carries it.
    #[must_use]
    pub fn opening(&self, lost: Option<&Words>) -> Scenario {
        let calm = self.run(&[], None);
        let rows = if calm.is_ok() { self.survey().rows } else { Vec::new() };
        // The loss of everything tells nothing.
        let leaves_some = |row: &&Row| self.lost(&row.steps).len() < self.nodes.len();
        let of_site = |row: &&Row| row.group == Group::Sites && leaves_some(row);
        let stops = |row: &&Row| row.outcome.writes == Answer::No && leaves_some(row);
        let row = rows.iter().find(|row| Some(&row.lost) == lost);
        let row = row.or(first_loss(&rows).filter(|_| self.system.fails_over()));
        let row = row.or(rows.iter().find(|row| row.is_split_brain));
        let row = row.or(rows.iter().filter(of_site).find(stops)).or(rows.iter().find(of_site));
        let run = row
            .or(rows.iter().find(stops))
            .or(rows.first())
            .and_then(|row| self.run(&row.steps, row.leader).ok());
        run.map_or(calm, Ok).unwrap_or_else(|text| Scenario {
            title: Words::each(|_| self.system.name().to_owned()),
            text,
            duration: DURATION_LEAST,
            clients: Vec::new(),
            cluster: Some(Arc::new(self.to_value())),
            ..Scenario::plain(&PROTOCOLS[0], 1)
        })
    }

    /// The index of the row whose run a scenario is. The loss of a site is also one of some nodes, and comes first.
    #[must_use]
    pub fn shown(&self, run: &Scenario, rows: &[Row]) -> Option<usize> {
        let fitting = (0..rows.len()).filter(|row| self.shows(run, &rows[*row]));
        fitting.min_by_key(|row| rows[*row].group != Group::Sites)
    }

    /// Whether a scenario is the run of a row.
    #[must_use]
    pub fn shows(&self, run: &Scenario, row: &Row) -> bool {
        self.ids_in(run).is_some_and(|ids| {
            let leads = row.leader.zip(run.leader).is_none_or(|(node, leader)| ids[node] == leader);
            leads
                && self.faults(&row.steps, &self.sole_holders(&row.steps, row.leader), &ids)
                    == run.fault_entries()
        })
    }

    /// Whether a scenario is the run of a row, so that its text is the row's answer. The text of a lesson is its author's.
    pub(crate) fn is_answered_in(&self, run: &Scenario) -> bool {
        run.story.is_empty() && self.shown(run, &self.survey().rows).is_some()
    }

    /// The cluster with the sites and latencies that one of its runs was given.
    pub(crate) fn with_sites_of(&self, run: &Scenario) -> Self {
        let (mut cluster, fitted, (boxes, _)) = (self.clone(), self.fitted(), self.boxes());
        let Some(ids) = self.ids_in(run) else { return cluster };
        let own = |name: &String| {
            let known = boxes.iter().zip(&fitted[ids.len()..]).find(|(_, fitted)| *fitted == name);
            known.map_or(name, |(own, _)| own).clone()
        };
        let names: Vec<String> = run.sites.iter().map(|site| own(&site.name)).collect();
        for (node, id) in cluster.nodes.iter_mut().zip(&ids) {
            let site = run.sites.iter().position(|site| site.nodes.contains(*id));
            match self.shows_racks() {
                true => node.rack = site.map(|site| names[site].clone()).unwrap_or_default(),
                false => node.site = site,
            }
        }
        if !self.shows_racks() {
            let place = |name: &String| run.sites.iter().position(|site| site.name == *name).unwrap_or(0);
            let latency = |own: &model::Latency| Latency {
                between: own.between.each_ref().map(place),
                delay: own.delay.most,
            };
            cluster.latencies = run.latencies.iter().map(latency).collect();
            cluster.sites = names;
            cluster.carry_options(self);
        }
        cluster
    }

    /// What holds after some steps, and how a write is lost if one is; `None` if there are no steps.
    fn answer(&self, steps: &[Step]) -> Option<Words> {
        let analysis = steps.first().and_then(|_| Analysis::of(self).ok())?;
        let (Assessment { verdict, why, .. }, data) = (analysis.assess(steps), analysis.durability(steps));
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
        let why = if data.loses == Answer::Yes {
            phrases::then(why, words!("Acknowledged writes can be lost."))
        } else {
            why
        };
        Some(match steps.iter().all(|step| step.clean) {
            true => words!("After a clean stop of {lost}: {verdict}. {why}", lost, verdict, why),
            false => words!("Without {lost}: {verdict}. {why}", lost, verdict, why),
        })
    }

    /// Whether the boxes of a run are racks, because there is only one data centre.
    fn shows_racks(&self) -> bool {
        self.sites.len() <= 1 && self.nodes.iter().any(|node| !node.rack.is_empty())
    }

    /// The names of the boxes, and the box of each node.
    fn boxes(&self) -> (Vec<String>, Vec<Option<usize>>) {
        if !self.shows_racks() {
            return (self.sites.clone(), self.nodes.iter().map(|node| node.site).collect());
        }
        let racks = self.racks();
        let places =
            (0..self.nodes.len()).map(|node| racks.iter().position(|rack| rack.nodes.contains(&node)));
        let places = places.collect();
        (racks.into_iter().map(|rack| rack.name).collect(), places)
    }

    fn fitted(&self) -> Vec<String> {
        let (boxes, _) = self.boxes();
        let nodes = names::shortened(self.nodes.iter().map(|node| node.name.as_str()).collect());
        fitted_names(nodes.into_iter().chain(boxes.iter().map(String::as_str)))
    }

    /// The id of each node in a run; `None` if that is no run of these nodes.
    fn ids_in(&self, run: &Scenario) -> Option<Vec<NodeId>> {
        let names = (run.names.len() == self.nodes.len()).then(|| self.fitted())?;
        names[..run.names.len()]
            .iter()
            .map(|name| run.names.iter().position(|own| own == name).map(NodeId::at))
            .collect()
    }

    /// Gives a run the names, sites and latencies.
    fn place(&self, run: &mut Scenario, cast: &Cast) {
        let (nodes, boxes) = cast.names.split_at(self.nodes.len());
        run.names = cast.ordered(nodes.to_vec());
        let (_, places) = self.boxes();
        for (place, name) in boxes.iter().enumerate() {
            let members = cast.ids.iter().zip(&places).filter(|(_, own)| **own == Some(place));
            run.sites.push(Site::new(name.clone(), members.map(|(id, _)| *id).collect()));
        }
        for Latency { between, delay } in self.latencies.iter().filter(|_| !self.shows_racks()) {
            run.latencies.push(model::Latency::new(
                between.map(|site| boxes[site].clone()),
                SpanRange::exactly(*delay),
            ));
        }
    }

    /// The nodes that alone have the write which the run of a single step loses; none if it loses none.
    fn sole_holders(&self, steps: &[Step], leader: Option<usize>) -> Vec<usize> {
        let holders =
            self.checked_rule().ok().filter(|_| steps.len() == 1).and_then(|rule| rule.sole_holders(steps));
        let leader = leader.filter(|_| self.system.elects());
        holders.filter(|holders| leader.is_none_or(|leader| leader == holders[0])).unwrap_or_default()
    }

    /// Whether a write is lost only if replication lags. A primary that is cut off needs no lag to lose its own.
    fn lags(&self, steps: &[Step], holders: &[usize]) -> bool {
        holders.len() > 1 || holders.first().is_some_and(|holder| self.lost(steps).contains(holder))
    }

    /// The faults of some steps. A node that was never started is down from the start. Just before the first step,
    /// nothing that the `holders` send reaches another copy.
    fn faults(&self, steps: &[Step], holders: &[usize], ids: &[NodeId]) -> Vec<FaultEntry> {
        let (mut faults, mut down) = (Vec::new(), NodeSet::EMPTY);
        let at = |time: u64| Time(time * self.pace());
        let holding: NodeSet = holders.iter().map(|node| ids[*node]).collect();
        if self.lags(steps, holders) {
            let copies =
                (0..ids.len()).filter(|node| !self.system.fails_over() || !self.nodes[*node].arbiter);
            let to = copies.map(|node| ids[node]).collect::<NodeSet>().minus(holding);
            let (from, until) = (at(SETTLE.0 - LAG.0), Some(at(SETTLE.0 + 2 * NEAR.0)));
            faults.push(FaultEntry::new(
                Fault { kind: FaultKind::Cut { from: holding, to }, from, until },
                Manner::Plain,
            ));
        }
        let never =
            Step::of_nodes(&(0..ids.len()).filter(|node| !self.nodes[*node].started).collect::<Vec<_>>());
        for (number, step) in (0..).zip([&never].into_iter().chain(steps)) {
            let from = Time(number * SETTLE.0 * self.pace());
            let mut add = |kind, from, manner| {
                let until = matches!(kind, FaultKind::Crash { amnesia: true, .. }).then(|| at(2 * SETTLE.0));
                faults.push(FaultEntry::new(Fault { kind, from, until }, manner));
            };
            let manner = if step.clean { self.system.descriptor().model.shutdown } else { Manner::Plain };
            // What a lost leader has sent arrives first. Else only a voter that may not lead could have its last entry,
            // and in the model no other would fetch it from there.
            let has_crashes = step.losses.iter().any(|loss| !loss.is_cut());
            let cut = from + Span(u64::from(has_crashes) * 2 * NEAR.0 * self.pace());
            for loss in &step.losses {
                let nodes: NodeSet = self.hit(*loss).into_iter().map(|node| ids[node]).collect();
                for node in nodes.minus(down).iter() {
                    // Cassandra's write is gone when the nodes that had it are replaced by empty ones.
                    let amnesia = self.system.has_token_ring() && holding.contains(node);
                    add(FaultKind::Crash { node, amnesia }, from, manner);
                }
                down = down.or(nodes);
                if let Loss::Isolation(node) = *loss
                    && self.system.fails_over()
                {
                    let groups = ids.get(node).map(|id| NodeSet::only(*id)).into_iter().collect();
                    add(FaultKind::Partition { groups }, cut, Manner::Plain);
                } else if let Loss::Link(one, other) = *loss {
                    let [one, other] =
                        [one, other].map(|site| self.at(Some(site)).map(|node| ids[node]).collect());
                    add(FaultKind::Cut { from: one, to: other }, cut, Manner::Plain);
                    add(FaultKind::Cut { from: other, to: one }, cut, Manner::Plain);
                }
            }
        }
        faults
    }
}

/// The moment from which the run of a row shows its answer.
#[must_use]
pub fn settled(run: &Scenario) -> Time {
    Time(run.duration.0.saturating_sub(run.start.0 * 2 / 5))
}

/// The moment at which the run of a row opens: when it has settled and a write has just succeeded, if one does. At
/// others, the picture would show a quorum that is still being gathered.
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

/// Why a scenario that only carries a cluster has no run; `None` for any other.
pub(crate) fn lacks_run(scenario: &Scenario) -> Option<Words> {
    let is_bare = scenario.weights.len() == 1 && scenario.names.is_empty() && scenario.clients.is_empty();
    let cluster = scenario.cluster.as_deref().filter(|_| is_bare)?;
    Cluster::from_value(cluster).ok()?.run(&[], None).err()
}

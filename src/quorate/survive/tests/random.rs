//! Random clusters, held against the plain rules.

use super::plain::{subsets, writes};
use crate::quorum::Stake;
use crate::survive::model::partitions::TopicPartition;
use crate::survive::model::{
    Answer, Attribute, Cluster, FailedComponent, FailureStep, Member, OptionKind, System,
};
use crate::survive::systems::cassandra::rule::CONSISTENCY_LEVELS;
use crate::survive::table::FailureTableRow;
use serde_json::json;

/// A linear congruential generator, so that a failure is the same everywhere.
struct Dice(u64);

impl Dice {
    fn below(&mut self, end: usize) -> usize {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (self.0 >> 33) as usize % end
    }

    fn one_in(&mut self, count: usize) -> bool {
        self.below(count) == 0
    }

    fn cluster(&mut self, system: System) -> Cluster {
        let (sites, is_weighted, is_grouped) = (self.below(4), self.one_in(2), self.one_in(2));
        let mut cluster = Cluster::new(system, Vec::new());
        cluster.sites = (0..sites).map(|site| format!("s{site}")).collect();
        for index in 0..=self.below(7) {
            let mut node = Member::new(format!("n{index}"));
            node.site = (sites > 0 && !self.one_in(20)).then(|| self.below(sites));
            node.started = !self.one_in(20);
            node.arbiter = system.has(Attribute::Arbiter) && self.one_in(5);
            node.arbiter |= system == System::Redis && index > 2;
            node.learner = system.has(Attribute::Learner) && self.one_in(8);
            node.group = (system.has(Attribute::Group) && is_grouped).then(|| self.below(3) as u64);
            if system.has(Attribute::Votes) && is_weighted && !node.learner {
                let unit = if system == System::CometBft { (1 << 58) - self.below(2) as u128 } else { 1 };
                node.votes = Stake::new(self.below(4) as u128 * unit);
            }
            if system.has(Attribute::Priority) && self.one_in(4) {
                node.priority = 0.0;
            }
            if system.has(Attribute::Rack) && is_grouped {
                node.rack = format!("r{}", self.below(4));
            }
            cluster.nodes.push(node);
        }
        if system.has_token_ring() {
            cluster.options.insert("replication".into(), json!(1 + self.below(3)));
            cluster.options.insert(
                "consistency".into(),
                json!(CONSISTENCY_LEVELS[self.below(CONSISTENCY_LEVELS.len())]),
            );
        }
        for flag in ["two_node", "wait_for_all", "last_man_standing", "auto_tie_breaker"] {
            if system == System::Corosync && self.one_in(3) {
                cluster.options.insert(flag.into(), json!(!self.one_in(4)));
            }
        }
        for option in system.options().iter().filter(|_| system.has_external_failover()) {
            let value = match option.kind {
                OptionKind::Flag if option.id == "pause" => json!(self.one_in(6)),
                OptionKind::Flag => json!(true),
                OptionKind::Text => json!(if self.one_in(4) { "*" } else { "" }),
                OptionKind::Choice(choices) => json!(choices[self.below(choices.len())]),
                _ if option.id.ends_with("timeout") => json!(u32::MAX),
                OptionKind::Number | OptionKind::PerSite => json!(1 + self.below(2)),
            };
            if !self.one_in(if option.id == "wait" { 2 } else { 3 }) {
                cluster.options.insert(option.id.into(), value);
            }
        }
        if cluster.check().is_ok() { cluster } else { self.cluster(system) }
    }

    /// Adds arbiters, shared hosts, replica settings and partitions to a failover cluster.
    fn elaborate(&mut self, plain: &Cluster) -> Cluster {
        let (mut cluster, system) = (plain.clone(), plain.system);
        let servers: Vec<&Member> = plain.nodes.iter().filter(|node| !node.arbiter).collect();
        for index in (0..self.below(3)).filter(|_| system.has_controller()) {
            cluster.nodes.push(Member { arbiter: true, ..Member::new(format!("c{index}")) });
        }
        let has_settings = self.one_in(2);
        for node in &mut cluster.nodes {
            if node.arbiter && !self.one_in(4) {
                let server = servers[self.below(servers.len())];
                (node.host, node.site) = (server.name.clone(), server.site);
            } else if !node.arbiter && has_settings && node.name != servers[0].name {
                node.nosync = system.has(Attribute::NoSync) && self.one_in(4);
                node.sync = system.has(Attribute::Sync) && !node.nosync && self.one_in(3);
                node.lag = u64::from(system.has(Attribute::Lag) && self.one_in(5)) << 30;
            }
        }
        for number in (0..self.below(4) as u32).filter(|_| system.profile().has_topic_partitions) {
            let mut replicas: Vec<String> = servers.iter().map(|node| node.name.clone()).collect();
            replicas.rotate_left(self.below(servers.len()));
            replicas.truncate(2 + self.below(2));
            let lagging = replicas[1..].iter().filter(|_| has_settings && self.one_in(4)).cloned().collect();
            let (leader, options) = (replicas.first().cloned(), serde_json::Map::new());
            cluster.partitions.push(TopicPartition {
                topic: "t".into(),
                number,
                replicas,
                leader,
                lagging,
                options,
            });
        }
        if cluster.check().is_ok() { cluster } else { self.elaborate(plain) }
    }

    fn step(&mut self, cluster: &Cluster) -> FailureStep {
        let (count, sites) = (1 + self.below(2), cluster.sites.len());
        let loss = |_| match self.below(5) {
            0 if sites > 0 => FailedComponent::Site(self.below(sites)),
            1 | 2 if sites > 1 => {
                let site = self.below(sites);
                FailedComponent::Link(site, (site + 1) % sites)
            }
            _ => FailedComponent::Node(self.below(cluster.nodes.len())),
        };
        FailureStep { losses: (0..count).map(loss).collect(), clean: self.one_in(4) }
    }
}

pub(in crate::survive) fn clusters(of_each: usize) -> Vec<Cluster> {
    let mut dice = Dice(1);
    let mut all: Vec<Cluster> = System::ALL
        .iter()
        .flat_map(|system| vec![*system; of_each])
        .map(|system| dice.cluster(system))
        .collect();
    for cluster in all.iter_mut().filter(|cluster| cluster.system.has_external_failover()).step_by(2) {
        *cluster = dice.elaborate(cluster);
    }
    all
}

#[test]
fn each_rule_answers_as_the_plain_one() {
    let mut dice = Dice(2);
    for cluster in clusters(150) {
        for count in [0, 1, 1, 2, 2, 3, 4] {
            let steps: Vec<FailureStep> = (0..count).map(|_| dice.step(&cluster)).collect();
            assert_eq!(
                cluster.assumed_outcome(&steps).writes,
                writes(&cluster, &steps),
                "{} {steps:?}",
                cluster.to_value()
            );
        }
    }
}

#[test]
fn the_table_has_every_case_once_and_in_a_row_with_its_answer() {
    for cluster in clusters(25) {
        let (survey, mut cases) = (cluster.survey(), Vec::new());
        for row in &survey.rows {
            // The plain rules take a node without a site to be outside all sites.
            let assumed = writes(&cluster, &row.steps);
            let is_open = row.outcome.writes == Answer::Depends && row.depends_on == ["node-sites"];
            assert!(row.outcome.writes == assumed || is_open, "{} {row:?}", cluster.to_value());
            for case in &row.covered_failures {
                let losses = case.map(|unit| {
                    cluster
                        .resolve_components(&survey.failure_domains[usize::from(unit)].name)
                        .expect("a name")
                });
                let answer = writes(&cluster, &[FailureStep::lose(losses.concat())]);
                assert_eq!(assumed, answer, "{} {row:?}", cluster.to_value());
                let rule = cluster.validate_and_build_rule().expect("a rule");
                let loses = rule.lost_write_holders(&[FailureStep::lose(losses.concat())]).is_some();
                assert_eq!(row.loses_writes == Answer::Yes, loses, "{} {row:?}", cluster.to_value());
                let own = FailureTableRow::new(
                    &crate::survive::model::analysis::ClusterAnalysis::from_cluster(&cluster)
                        .expect("an analysis"),
                    row.group,
                    row.lost.clone(),
                    vec![FailureStep::lose(losses.concat())],
                );
                let is_true = (&own.why, &own.data_why) == (&row.why, &row.data_why);
                assert!(is_true || row.why.en.starts_with("Example: losing "), "{own:?} {row:?}");
                assert!(!cluster.system.has_external_failover() || own.data == row.data, "{own:?} {row:?}");
                cases.push([case[0].min(case[1]), case[0].max(case[1])].map(usize::from));
            }
        }
        for (a, first) in survey.failure_domains.iter().enumerate() {
            for (b, second) in survey.failure_domains.iter().enumerate().skip(a) {
                let is_redundant =
                    a != b && (first.implies_failure_of(second) || second.implies_failure_of(first));
                let count = cases.iter().filter(|case| **case == [a, b]).count();
                assert_eq!(count, usize::from(!is_redundant), "{} {first:?} {second:?}", cluster.to_value());
            }
        }
    }
}

/// The fewest nodes after whose crash writes are not certain.
fn fewest_fatal(cluster: &Cluster) -> usize {
    let sets = subsets(&(0..cluster.nodes.len()).collect::<Vec<_>>());
    let fatal =
        sets.iter().filter(|nodes| writes(cluster, &[FailureStep::crash_nodes(nodes)]) != Answer::Yes);
    fatal.map(Vec::len).min().expect("the loss of all nodes")
}

fn unavailable(cluster: &Cluster) -> f64 {
    let share = |down: Vec<usize>| {
        let stops =
            writes(cluster, &[FailureStep::lose(down.iter().copied().map(FailedComponent::Site).collect())])
                == Answer::No;
        let chance: f64 =
            (0..cluster.sites.len()).map(|site| if down.contains(&site) { 0.01 } else { 0.99 }).product();
        if stops { chance } else { 0.0 }
    };
    subsets(&(0..cluster.sites.len()).collect::<Vec<_>>()).into_iter().map(share).sum()
}

#[test]
fn the_figures_are_those_of_an_enumeration_and_advice_makes_none_worse() {
    for cluster in clusters(25) {
        let (survey, document) = (cluster.survey(), cluster.to_value());
        let tolerated = fewest_fatal(&cluster).checked_sub(1);
        // In another data centre, a node without a site would store other replicas.
        let on_node_sites = "* Likely, unless an assumption is wrong about the nodes without a site.";
        let is_open = cluster.system.has_token_ring()
            && survey.assumptions_footnote.as_ref().is_some_and(|note| note.en.starts_with(on_node_sites));
        assert!(
            survey.crashes_tolerated == tolerated || is_open && survey.crashes_tolerated < tolerated,
            "{document}"
        );
        assert!(
            survey.downtime_fraction.is_none_or(|share| (share - unavailable(&cluster)).abs() < 1e-12),
            "{document}"
        );
        if let Some(advice) =
            survey.advice.filter(|advice| advice.cluster.nodes.iter().all(|node| node.group < Some(3)))
        {
            assert_eq!(advice.cluster.check(), Ok(()), "{document}");
            assert!(fewest_fatal(&advice.cluster) >= fewest_fatal(&cluster).max(1), "{document}");
            let is_safer = advice.text.en.contains("at the price");
            assert!(is_safer || unavailable(&advice.cluster) <= unavailable(&cluster) + 1e-9, "{document}");
        }
    }
}

#[test]
fn a_cluster_is_read_as_it_was_written_and_stays_valid_when_edited() {
    for cluster in clusters(20) {
        assert_eq!(Cluster::from_value(&cluster.to_value()).as_ref(), Ok(&cluster));
        assert_eq!(Cluster::from_json(&cluster.to_pretty_json()).as_ref(), Ok(&cluster));
        // corosync does not start with some options and an odd number of votes.
        let added = cluster.add(cluster.nodes[0].site).check();
        assert!(
            added.err().is_none_or(|error| error.path == "options.wait_for_all"),
            "{}",
            cluster.to_value()
        );
        for system in System::ALL {
            assert_eq!(cluster.with_system(*system).check(), Ok(()), "{system:?} {}", cluster.to_value());
        }
    }
}

//! Evaluates every single and double failure, and groups the cases with the same outcome into table rows.

use super::weakness::ClusterWeaknesses;
use super::{FailureCategory, FailureTableRow};
use crate::scenario::{LocalizedText, words};
use crate::survive::model::analysis::ClusterAnalysis;
use crate::survive::model::durability::DataLossRisk;
use crate::survive::model::facts::AssumptionMask;
use crate::survive::model::finding::{AvailabilityVerdict, RuleEvaluation};
use crate::survive::model::rule::AvailabilityRule;
use crate::survive::model::{Cluster, FailedComponent, FailureStep, phrases};
use std::collections::{BTreeMap, BTreeSet};

/// The maximum number of sites for which each site gets its own row.
const SITE_ROWS_MAX: usize = 5;
/// The maximum number of failure cases in a table row that are checked for having identical explanations. A larger
/// row always presents its explanation as an example.
const COMPARED_CASES_MAX: usize = 64;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::survive) enum FailureDomainKind {
    Node,
    Rack,
    Site,
    Link,
}

/// A node, rack, site or link that can fail as a whole.
#[derive(Clone, Debug, PartialEq)]
pub(in crate::survive) struct FailureDomain {
    pub kind: FailureDomainKind,
    /// The name by which queries refer to this failure domain.
    pub name: String,
    pub failed_components: Vec<FailedComponent>,
    /// The site indices of a link's two ends. For a node, rack or site, both elements are the index of its own site.
    sites: [Option<usize>; 2],
}

impl FailureDomain {
    /// Returns the name to use in sentences, such as "rack a".
    pub(crate) fn display_name(&self) -> LocalizedText {
        match self.kind {
            FailureDomainKind::Node | FailureDomainKind::Site => phrases::untranslated(&self.name),
            FailureDomainKind::Rack => words!("rack {name}", name = self.name),
            FailureDomainKind::Link => words!("link {name}", name = self.name.replacen("..", "–", 1)),
        }
    }

    pub(crate) fn failure_step(&self) -> FailureStep {
        FailureStep::lose(self.failed_components.clone())
    }

    /// Returns whether the failure of this domain implies the failure of the smaller domain `other`.
    pub(crate) fn implies_failure_of(&self, other: &Self) -> bool {
        match self.kind {
            FailureDomainKind::Site => other.sites.contains(&self.sites[0]),
            FailureDomainKind::Rack => {
                other.kind == FailureDomainKind::Node
                    && self.failed_components.contains(&other.failed_components[0])
            }
            FailureDomainKind::Node | FailureDomainKind::Link => false,
        }
    }
}

/// The running nodes, the racks, and the sites at which any node runs. An arbiter on a server's machine counts as part
/// of that server.
pub(super) fn domains_without_links(cluster: &Cluster) -> Vec<FailureDomain> {
    let domain = |kind, loss, site| FailureDomain {
        kind,
        name: cluster.name_of(loss),
        failed_components: vec![loss],
        sites: [site; 2],
    };
    let started = || cluster.nodes.iter().enumerate().filter(|(_, node)| node.started);
    let mut domains: Vec<FailureDomain> = started()
        .filter(|(index, _)| !cluster.is_colocated_arbiter(*index))
        .map(|(index, node)| domain(FailureDomainKind::Node, FailedComponent::Node(index), node.site))
        .collect();
    domains.extend(cluster.racks().into_iter().map(|rack| FailureDomain {
        kind: FailureDomainKind::Rack,
        failed_components: FailureStep::crash_nodes(&rack.nodes).losses,
        sites: [cluster.nodes[rack.nodes[0]].site; 2],
        name: rack.name,
    }));
    let sites = (0..cluster.sites.len()).filter(|site| started().any(|(_, node)| node.site == Some(*site)));
    domains
        .extend(sites.map(|site| domain(FailureDomainKind::Site, FailedComponent::Site(site), Some(site))));
    domains
}

/// Returns all failure domains, which are the [`domains_without_links`] and the links between their sites.
pub(super) fn failure_domains(cluster: &Cluster) -> Vec<FailureDomain> {
    let mut domains = domains_without_links(cluster);
    let sites: Vec<usize> = domains
        .iter()
        .filter(|domain| domain.kind == FailureDomainKind::Site)
        .filter_map(|domain| domain.sites[0])
        .collect();
    for (index, a) in sites.iter().copied().enumerate() {
        domains.extend(sites[index + 1..].iter().map(|b| FailureDomain {
            kind: FailureDomainKind::Link,
            name: cluster.name_of(FailedComponent::Link(a, *b)),
            failed_components: vec![FailedComponent::Link(a, *b)],
            sites: [Some(a), Some(*b)],
        }));
    }
    domains
}

/// Returns the one or two domains that fail in a case, given their indices.
pub(super) fn failed_domains(domains: &[FailureDomain], [a, b]: [u16; 2]) -> Vec<&FailureDomain> {
    [a].into_iter().chain((a != b).then_some(b)).map(|domain| &domains[usize::from(domain)]).collect()
}

/// The key that groups failure cases into table rows: the availability verdict, the risk of data loss, and the
/// assumptions on which each of the two depends. The assumption masks are inverted so that worse cases sort first.
type RowGroupingKey = (AvailabilityVerdict, DataLossRisk, [AssumptionMask; 2]);

/// The failure of one or two failure domains (nodes, racks, sites or links), with its outcome. For a single
/// failure, both `domain_indices` are equal.
#[derive(Clone, Copy)]
struct EvaluatedFailure {
    domain_indices: [u16; 2],
    grouping_key: RowGroupingKey,
    /// The number of votes beyond the quorum. It is only used to choose the row's example, so it need not be exact.
    spare_votes: f32,
}

struct FailureTableBuilder<'a> {
    analysis: &'a ClusterAnalysis<'a>,
    cluster: &'a Cluster,
    rule: &'a dyn AvailabilityRule,
    domains: &'a [FailureDomain],
    rows: Vec<FailureTableRow>,
}

/// Builds the table rows for simultaneous failures.
pub(super) fn simultaneous_failure_rows(
    analysis: &ClusterAnalysis<'_>,
    domains: &[FailureDomain],
    weakness: &ClusterWeaknesses,
) -> Vec<FailureTableRow> {
    use FailureDomainKind::{Link, Node, Rack, Site};
    let (cluster, rule) = (analysis.cluster, analysis.rule.as_ref());
    let mut table = FailureTableBuilder { analysis, cluster, rule, domains, rows: Vec::new() };
    if !rule.evaluate(&[]).verdict.accepts_writes() {
        table.rows.push(FailureTableRow::new(
            analysis,
            FailureCategory::Nodes,
            words!("nothing"),
            Vec::new(),
        ));
    }
    table.add_single_failure_rows(FailureCategory::Nodes, Node);
    table.add_double_failure_rows(FailureCategory::Nodes, [Node, Node]);
    table.add_multi_node_failure_rows(&weakness.smallest_fatal_node_set);
    table.add_single_failure_rows(FailureCategory::Sites, Rack);
    table.add_single_failure_rows(FailureCategory::Sites, Site);
    if let Some(loss @ FailedComponent::Isolation(node)) = rule.failure_isolating_primary() {
        let lost = words!("all links of {name}", name = cluster.nodes[node].name);
        table.rows.push(FailureTableRow::new(
            analysis,
            FailureCategory::Links,
            lost,
            vec![FailureStep::lose(vec![loss])],
        ));
    }
    table.add_single_failure_rows(FailureCategory::Links, Link);
    let kinds = [[Rack, Node], [Rack, Rack], [Site, Node], [Site, Rack], [Site, Site]];
    for kinds in kinds.into_iter().chain([Node, Rack, Site, Link].map(|other| [Link, other])) {
        table.add_double_failure_rows(FailureCategory::Pairs, kinds);
    }
    table.rows
}

impl FailureTableBuilder<'_> {
    fn domains_of_kind(&self, kind: FailureDomainKind) -> Vec<u16> {
        (0..self.domains.len() as u16).filter(|domain| self.domain(*domain).kind == kind).collect()
    }

    fn domain(&self, index: u16) -> &FailureDomain {
        &self.domains[usize::from(index)]
    }

    fn display_names(&self, domains: impl IntoIterator<Item = u16>) -> Vec<LocalizedText> {
        domains.into_iter().map(|domain| self.domain(domain).display_name()).collect()
    }

    /// Applies the quorum rule to the failure of one or two domains. The failures are written into `step`, which is
    /// reused to avoid allocations.
    fn evaluate_domain_failures(&self, [a, b]: [u16; 2], step: &mut FailureStep) -> RuleEvaluation {
        step.losses.clone_from(&self.domain(a).failed_components);
        if a != b {
            step.losses.extend(&self.domain(b).failed_components);
        }
        self.rule.evaluate(std::slice::from_ref(step))
    }

    fn evaluate_case(&self, domain_indices: [u16; 2], step: &mut FailureStep) -> EvaluatedFailure {
        let RuleEvaluation { verdict, tally, .. } = self.evaluate_domain_failures(domain_indices, step);
        let verdict =
            if domain_indices[0] == domain_indices[1] { verdict } else { verdict.ignoring_location() };
        // Unavailable cases differ in their risk of data loss only if the system has a known primary.
        let steps = std::slice::from_ref(step);
        let risk = match self.cluster.system.has_external_failover() {
            true => DataLossRisk::assess(self.cluster, self.analysis.durability_rule(steps), steps),
            false => {
                self.rule.lost_write_holders(steps).map_or(DataLossRisk::Safe, |_| DataLossRisk::WriteLoss)
            }
        };
        let doubts = [
            !self.analysis.availability_assumptions(steps, verdict),
            !self.analysis.durability_assumptions(steps),
        ];
        EvaluatedFailure {
            domain_indices,
            grouping_key: (verdict, risk, doubts),
            spare_votes: tally.margin() as f32,
        }
    }

    fn push_row(&mut self, group: FailureCategory, lost: LocalizedText, cases: &[EvaluatedFailure]) {
        let Some(worst) = cases.iter().min_by(|a, b| a.spare_votes.total_cmp(&b.spare_votes)) else { return };
        let row_of = |case: &EvaluatedFailure| {
            let mut step = FailureStep::lose(Vec::new());
            self.evaluate_domain_failures(case.domain_indices, &mut step);
            FailureTableRow::new(self.analysis, group, lost.clone(), vec![step])
        };
        let mut row = FailureTableRow {
            covered_failures: cases.iter().map(|case| case.domain_indices).collect(),
            ..row_of(worst)
        };
        let differs = |other: FailureTableRow| other.why != row.why || other.data_why != row.data_why;
        if cases.len() > COMPARED_CASES_MAX || cases.iter().map(row_of).any(differs) {
            let mut names = self.display_names(worst.domain_indices);
            names.dedup();
            row.why = words!(
                "Example: losing {example}. {why}",
                example = phrases::join_with_and(names),
                why = row.why
            );
        }
        self.rows.push(row);
    }

    fn add_single_failure_rows(&mut self, group: FailureCategory, kind: FailureDomainKind) {
        let mut step = FailureStep::lose(Vec::new());
        let cases: Vec<EvaluatedFailure> = self
            .domains_of_kind(kind)
            .into_iter()
            .map(|domain| self.evaluate_case([domain; 2], &mut step))
            .collect();
        let is_each = kind == FailureDomainKind::Site && cases.len() <= SITE_ROWS_MAX;
        let grouped =
            if is_each { cases.iter().map(|case| vec![*case]).collect() } else { group_by_verdict(cases) };
        for (index, cases) in grouped.iter().enumerate() {
            let what = domain_kind_name(kind);
            let lost = match (grouped.len(), grouped.len() - index) {
                (1, _) if cases.len() > 1 => words!("any 1 {what}", what),
                (_, 1) if cases.len() > 2 => words!("any other {what}", what),
                _ => {
                    phrases::join_with_or(self.display_names(cases.iter().map(|case| case.domain_indices[0])))
                }
            };
            self.push_row(group, lost, cases);
        }
    }

    fn add_double_failure_rows(&mut self, group: FailureCategory, kinds: [FailureDomainKind; 2]) {
        let (mut cases, mut step, seconds) =
            (Vec::new(), FailureStep::lose(Vec::new()), self.domains_of_kind(kinds[1]));
        for a in self.domains_of_kind(kinds[0]) {
            for b in seconds.iter().copied().filter(|b| kinds[0] != kinds[1] || a < *b) {
                if !self.domain(a).implies_failure_of(self.domain(b))
                    && !self.domain(b).implies_failure_of(self.domain(a))
                {
                    cases.push(self.evaluate_case([a, b], &mut step));
                }
            }
        }
        let grouped = group_by_verdict(cases);
        let count = grouped.len();
        if let Some(labels) = self.labels_by_colocation(kinds, &grouped) {
            return labels
                .into_iter()
                .zip(&grouped)
                .for_each(|(lost, cases)| self.push_row(group, lost, cases));
        }
        if let [cases] = grouped.as_slice() {
            return self.push_row(group, label_for_any_pair(kinds), cases);
        }
        // For each domain, collect the indices of the verdicts of the cases that involve it.
        let mut verdicts = vec![BTreeSet::new(); self.domains.len()];
        for (index, cases) in grouped.iter().enumerate() {
            for domain in cases.iter().flat_map(|case| case.domain_indices) {
                verdicts[usize::from(domain)].insert(index);
            }
        }
        for (index, mut cases) in grouped.into_iter().enumerate() {
            let is_last = index + 1 == count;
            let decides = |domain: &u16| verdicts[usize::from(*domain)].iter().eq([&index]);
            for (own, other) in [(kinds[0], kinds[1]), (kinds[1], kinds[0])] {
                let is_in = |case: &EvaluatedFailure| {
                    case.domain_indices
                        .iter()
                        .any(|domain| self.domain(*domain).kind == own && decides(domain))
                };
                let (decided, rest): (Vec<EvaluatedFailure>, Vec<EvaluatedFailure>) =
                    cases.iter().copied().partition(is_in);
                let deciding: Vec<u16> = self.domains_of_kind(own).into_iter().filter(decides).collect();
                // The last verdict needs only one row, because that row can say "any other".
                let is_short = rest.is_empty() && deciding.len() <= phrases::NAMES_MAX;
                if decided.len() > 1 && (!is_last || is_short) {
                    self.push_row(
                        group,
                        label_with_one_more_failure(
                            phrases::join_with_or(self.display_names(deciding)),
                            other,
                        ),
                        &decided,
                    );
                    cases = rest;
                }
            }
            if let Some(worst) = cases.iter().min_by(|a, b| a.spare_votes.total_cmp(&b.spare_votes)) {
                let (example, count) =
                    (phrases::join_with_and(self.display_names(worst.domain_indices)), cases.len());
                let lost = match count {
                    1 => example,
                    _ if is_last => label_for_remaining_pairs(kinds),
                    2 => {
                        let [first, second] = [0, 1].map(|case| {
                            phrases::join_with_and(self.display_names(cases[case].domain_indices))
                        });
                        words!("{first}, or {second}", first, second)
                    }
                    _ => words!("{example}, or a similar pair ({count} in total)", example, count),
                };
                self.push_row(group, lost, &cases);
            }
        }
    }

    /// Returns row labels for two groups of double failures, if the groups differ only in whether the two failed
    /// components share a site or rack.
    fn labels_by_colocation(
        &self,
        kinds: [FailureDomainKind; 2],
        grouped: &[Vec<EvaluatedFailure>],
    ) -> Option<[LocalizedText; 2]> {
        let [worse, better] = grouped else { return None };
        let labels_if_split_by = |is_together: &dyn Fn(&FailureDomain, &FailureDomain) -> bool,
                                  [together, apart]: [LocalizedText; 2]| {
            let side = |case: &EvaluatedFailure| {
                is_together(self.domain(case.domain_indices[0]), self.domain(case.domain_indices[1]))
            };
            let first = side(&worse[0]);
            let parts =
                worse.iter().all(|case| side(case) == first) && better.iter().all(|case| side(case) != first);
            parts.then_some(if first { [together, apart] } else { [apart, together] })
        };
        let at_site = |a: &FailureDomain, b: &FailureDomain| a.sites.contains(&b.sites[0]);
        let on_rack =
            |a: &FailureDomain, b: &FailureDomain| match (a.failed_components[0], b.failed_components[0]) {
                (FailedComponent::Node(x), FailedComponent::Node(y)) => {
                    at_site(a, b) && self.cluster.nodes[x].rack == self.cluster.nodes[y].rack
                }
                _ => false,
            };
        match kinds {
            [FailureDomainKind::Link, FailureDomainKind::Node] => labels_if_split_by(
                &at_site,
                [words!("a link and a node at one of its ends"), words!("a link and a node elsewhere")],
            ),
            [FailureDomainKind::Node, FailureDomainKind::Node] => {
                let sites = [words!("2 nodes at the same site"), words!("2 nodes at different sites")];
                let racks = [words!("2 nodes on the same rack"), words!("2 nodes on different racks")];
                labels_if_split_by(&at_site, sites).or_else(|| labels_if_split_by(&on_rack, racks))
            }
            _ => None,
        }
    }

    /// Adds rows for the largest tolerated number of node failures and for one failure more. Counts of two or fewer
    /// are skipped.
    fn add_multi_node_failure_rows(&mut self, fatal: &[usize]) {
        let alike = self.cluster.node_equivalence_classes(self.rule);
        let mut started = (0..alike.len()).filter(|node| self.cluster.nodes[*node].started);
        let are_alike = fatal.first().is_some_and(|first| started.all(|node| alike[node] == alike[*first]));
        for count in (fatal.len().saturating_sub(1)..=fatal.len()).filter(|count| *count > 2) {
            // With a known primary, node sets of the same size differ in whether their failure causes a failover
            // and in which writes are lost.
            let lost = match count < fatal.len() && !self.cluster.system.has_external_failover() || are_alike
            {
                true => words!("any {count} nodes", count),
                false => words!(
                    "{count} nodes: {names}",
                    count,
                    names = self.cluster.format_node_list(&fatal[..count])
                ),
            };
            let steps = vec![FailureStep::crash_nodes(&fatal[..count])];
            self.rows.push(FailureTableRow::new(self.analysis, FailureCategory::Nodes, lost, steps));
        }
    }
}

/// Groups the cases by verdict, with the worst verdict first.
fn group_by_verdict(cases: Vec<EvaluatedFailure>) -> Vec<Vec<EvaluatedFailure>> {
    let mut grouped: BTreeMap<RowGroupingKey, Vec<EvaluatedFailure>> = BTreeMap::new();
    cases.into_iter().for_each(|case| grouped.entry(case.grouping_key).or_default().push(case));
    grouped.into_values().collect()
}

pub(super) fn domain_kind_name(kind: FailureDomainKind) -> LocalizedText {
    match kind {
        FailureDomainKind::Node => words!("node"),
        FailureDomainKind::Rack => words!("rack"),
        FailureDomainKind::Site => words!("site"),
        FailureDomainKind::Link => words!("link"),
    }
}

fn label_with_one_more_failure(names: LocalizedText, kind: FailureDomainKind) -> LocalizedText {
    match kind {
        FailureDomainKind::Link => words!("{names}, and any link", names),
        FailureDomainKind::Node | FailureDomainKind::Rack | FailureDomainKind::Site => {
            words!("{names}, and 1 more {what}", names, what = domain_kind_name(kind))
        }
    }
}

fn label_for_any_pair([first, second]: [FailureDomainKind; 2]) -> LocalizedText {
    let (what, other) = (domain_kind_name(first), domain_kind_name(second));
    match first {
        _ if first == second => words!("any 2 {what}s", what),
        FailureDomainKind::Link if second == FailureDomainKind::Site => words!("any link and a third site"),
        FailureDomainKind::Link => words!("any link and any {other}", other),
        FailureDomainKind::Node | FailureDomainKind::Rack | FailureDomainKind::Site => {
            words!("any {what} and 1 more {other}", what, other)
        }
    }
}

fn label_for_remaining_pairs([first, second]: [FailureDomainKind; 2]) -> LocalizedText {
    let (what, other) = (domain_kind_name(first), domain_kind_name(second));
    match first == second {
        true => words!("any other 2 {what}s", what),
        false => words!("any other {what} and {other}", what, other),
    }
}

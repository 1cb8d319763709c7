//! Evaluates every single and double failure, and groups the cases with the same outcome into table rows.

use super::weakness::Weakness;
use super::{Group, Row};
use crate::scenario::{Words, words};
use crate::survive::model::analysis::Analysis;
use crate::survive::model::durability::Risk;
use crate::survive::model::facts::Doubts;
use crate::survive::model::finding::{Finding, Verdict};
use crate::survive::model::rule::Rule;
use crate::survive::model::{Cluster, Loss, Step, phrases};
use std::collections::{BTreeMap, BTreeSet};

/// The maximum number of sites for which each site gets its own row.
const SITE_ROWS_MAX: usize = 5;
/// The maximum number of failure cases in a table row that are checked for having identical explanations. A larger
/// row always presents its explanation as an example.
const COMPARED_MAX: usize = 64;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::survive) enum Kind {
    Node,
    Rack,
    Site,
    Link,
}

/// A node, rack, site or link that can fail as a whole.
#[derive(Clone, Debug, PartialEq)]
pub(in crate::survive) struct Unit {
    pub kind: Kind,
    /// The name by which queries refer to this failure domain.
    pub name: String,
    pub losses: Vec<Loss>,
    /// The site indices of a link's two ends. For a node, rack or site, both elements are the index of its own site.
    sites: [Option<usize>; 2],
}

impl Unit {
    /// Returns the name to use in sentences, such as "rack a".
    pub fn words(&self) -> Words {
        match self.kind {
            Kind::Node | Kind::Site => phrases::name(&self.name),
            Kind::Rack => words!("rack {name}", name = self.name),
            Kind::Link => words!("link {name}", name = self.name.replacen("..", "–", 1)),
        }
    }

    pub fn lost(&self) -> Step {
        Step::lose(self.losses.clone())
    }

    /// Returns whether the failure of this domain implies the failure of the smaller domain `other`.
    pub fn covers(&self, other: &Self) -> bool {
        match self.kind {
            Kind::Site => other.sites.contains(&self.sites[0]),
            Kind::Rack => other.kind == Kind::Node && self.losses.contains(&other.losses[0]),
            Kind::Node | Kind::Link => false,
        }
    }
}

/// The running nodes, the racks, and the sites at which any node runs. An arbiter on a server's machine counts as part
/// of that server.
pub(super) fn parts(cluster: &Cluster) -> Vec<Unit> {
    let unit =
        |kind, loss, site| Unit { kind, name: cluster.name_of(loss), losses: vec![loss], sites: [site; 2] };
    let started = || cluster.nodes.iter().enumerate().filter(|(_, node)| node.started);
    let mut units: Vec<Unit> = started()
        .filter(|(index, _)| !cluster.is_guest(*index))
        .map(|(index, node)| unit(Kind::Node, Loss::Node(index), node.site))
        .collect();
    units.extend(cluster.racks().into_iter().map(|rack| Unit {
        kind: Kind::Rack,
        losses: Step::of_nodes(&rack.nodes).losses,
        sites: [cluster.nodes[rack.nodes[0]].site; 2],
        name: rack.name,
    }));
    let sites = (0..cluster.sites.len()).filter(|site| started().any(|(_, node)| node.site == Some(*site)));
    units.extend(sites.map(|site| unit(Kind::Site, Loss::Site(site), Some(site))));
    units
}

/// Returns all failure domains, which are the [`domains_without_links`] and the links between their sites.
pub(super) fn units(cluster: &Cluster) -> Vec<Unit> {
    let mut units = parts(cluster);
    let sites: Vec<usize> =
        units.iter().filter(|unit| unit.kind == Kind::Site).filter_map(|unit| unit.sites[0]).collect();
    for (index, a) in sites.iter().copied().enumerate() {
        units.extend(sites[index + 1..].iter().map(|b| Unit {
            kind: Kind::Link,
            name: cluster.name_of(Loss::Link(a, *b)),
            losses: vec![Loss::Link(a, *b)],
            sites: [Some(a), Some(*b)],
        }));
    }
    units
}

/// Returns the one or two domains that fail in a case, given their indices.
pub(super) fn failing(units: &[Unit], [a, b]: [u16; 2]) -> Vec<&Unit> {
    [a].into_iter().chain((a != b).then_some(b)).map(|unit| &units[usize::from(unit)]).collect()
}

/// The key that groups failure cases into table rows: the availability verdict, the risk of data loss, and the
/// assumptions on which each of the two depends. The assumption masks are inverted so that worse cases sort first.
type Grade = (Verdict, Risk, [Doubts; 2]);

/// The failure of one or two failure domains (nodes, racks, sites or links), with its outcome. For a single
/// failure, both `domain_indices` are equal.
#[derive(Clone, Copy)]
struct Case {
    units: [u16; 2],
    verdict: Grade,
    /// The number of votes beyond the quorum. It is only used to choose the row's example, so it need not be exact.
    margin: f32,
}

struct Table<'a> {
    analysis: &'a Analysis<'a>,
    cluster: &'a Cluster,
    rule: &'a dyn Rule,
    units: &'a [Unit],
    rows: Vec<Row>,
}

/// Builds the table rows for simultaneous failures.
pub(super) fn rows(analysis: &Analysis<'_>, units: &[Unit], weak: &Weakness) -> Vec<Row> {
    use Kind::{Link, Node, Rack, Site};
    let (cluster, rule) = (analysis.cluster, analysis.rule.as_ref());
    let mut table = Table { analysis, cluster, rule, units, rows: Vec::new() };
    if !rule.judge(&[]).verdict.writes() {
        table.rows.push(Row::new(analysis, Group::Nodes, words!("nothing"), Vec::new()));
    }
    table.singles(Group::Nodes, Node);
    table.pairs(Group::Nodes, [Node, Node]);
    table.many_nodes(&weak.fewest_fatal);
    table.singles(Group::Sites, Rack);
    table.singles(Group::Sites, Site);
    if let Some(loss @ Loss::Isolation(node)) = rule.isolation() {
        let lost = words!("all links of {name}", name = cluster.nodes[node].name);
        table.rows.push(Row::new(analysis, Group::Links, lost, vec![Step::lose(vec![loss])]));
    }
    table.singles(Group::Links, Link);
    let kinds = [[Rack, Node], [Rack, Rack], [Site, Node], [Site, Rack], [Site, Site]];
    for kinds in kinds.into_iter().chain([Node, Rack, Site, Link].map(|other| [Link, other])) {
        table.pairs(Group::Pairs, kinds);
    }
    table.rows
}

impl Table<'_> {
    fn of_kind(&self, kind: Kind) -> Vec<u16> {
        (0..self.units.len() as u16).filter(|unit| self.unit(*unit).kind == kind).collect()
    }

    fn unit(&self, index: u16) -> &Unit {
        &self.units[usize::from(index)]
    }

    fn names(&self, units: impl IntoIterator<Item = u16>) -> Vec<Words> {
        units.into_iter().map(|unit| self.unit(unit).words()).collect()
    }

    /// Applies the quorum rule to the failure of one or two domains. The failures are written into `step`, which is
    /// reused to avoid allocations.
    fn judge(&self, [a, b]: [u16; 2], step: &mut Step) -> Finding {
        step.losses.clone_from(&self.unit(a).losses);
        if a != b {
            step.losses.extend(&self.unit(b).losses);
        }
        self.rule.judge(std::slice::from_ref(step))
    }

    fn case(&self, units: [u16; 2], step: &mut Step) -> Case {
        let Finding { verdict, tally, .. } = self.judge(units, step);
        let verdict = if units[0] == units[1] { verdict } else { verdict.coarse() };
        // Unavailable cases differ in their risk of data loss only if the system has a known primary.
        let steps = std::slice::from_ref(step);
        let risk = match self.cluster.system.fails_over() {
            true => Risk::of(self.cluster, self.analysis.data_rule(steps), steps),
            false => self.rule.sole_holders(steps).map_or(Risk::Safe, |_| Risk::Loss),
        };
        let doubts = [!self.analysis.doubts(steps, verdict), !self.analysis.data_doubts(steps)];
        Case { units, verdict: (verdict, risk, doubts), margin: tally.margin() as f32 }
    }

    fn push(&mut self, group: Group, lost: Words, cases: &[Case]) {
        let Some(worst) = cases.iter().min_by(|a, b| a.margin.total_cmp(&b.margin)) else { return };
        let row_of = |case: &Case| {
            let mut step = Step::lose(Vec::new());
            self.judge(case.units, &mut step);
            Row::new(self.analysis, group, lost.clone(), vec![step])
        };
        let mut row = Row { cases: cases.iter().map(|case| case.units).collect(), ..row_of(worst) };
        let differs = |other: Row| other.why != row.why || other.data_why != row.data_why;
        if cases.len() > COMPARED_MAX || cases.iter().map(row_of).any(differs) {
            let mut names = self.names(worst.units);
            names.dedup();
            row.why =
                words!("Example: losing {example}. {why}", example = phrases::all_of(names), why = row.why);
        }
        self.rows.push(row);
    }

    fn singles(&mut self, group: Group, kind: Kind) {
        let mut step = Step::lose(Vec::new());
        let cases: Vec<Case> =
            self.of_kind(kind).into_iter().map(|unit| self.case([unit; 2], &mut step)).collect();
        let is_each = kind == Kind::Site && cases.len() <= SITE_ROWS_MAX;
        let folded = if is_each { cases.iter().map(|case| vec![*case]).collect() } else { by_verdict(cases) };
        for (index, cases) in folded.iter().enumerate() {
            let what = noun(kind);
            let lost = match (folded.len(), folded.len() - index) {
                (1, _) if cases.len() > 1 => words!("any 1 {what}", what),
                (_, 1) if cases.len() > 2 => words!("any other {what}", what),
                _ => phrases::one_of(self.names(cases.iter().map(|case| case.units[0]))),
            };
            self.push(group, lost, cases);
        }
    }

    fn pairs(&mut self, group: Group, kinds: [Kind; 2]) {
        let (mut cases, mut step, seconds) = (Vec::new(), Step::lose(Vec::new()), self.of_kind(kinds[1]));
        for a in self.of_kind(kinds[0]) {
            for b in seconds.iter().copied().filter(|b| kinds[0] != kinds[1] || a < *b) {
                if !self.unit(a).covers(self.unit(b)) && !self.unit(b).covers(self.unit(a)) {
                    cases.push(self.case([a, b], &mut step));
                }
            }
        }
        let folded = by_verdict(cases);
        let count = folded.len();
        if let Some(labels) = self.by_relation(kinds, &folded) {
            return labels.into_iter().zip(&folded).for_each(|(lost, cases)| self.push(group, lost, cases));
        }
        if let [cases] = folded.as_slice() {
            return self.push(group, any_two(kinds), cases);
        }
        // For each domain, collect the indices of the verdicts of the cases that involve it.
        let mut verdicts = vec![BTreeSet::new(); self.units.len()];
        for (index, cases) in folded.iter().enumerate() {
            for unit in cases.iter().flat_map(|case| case.units) {
                verdicts[usize::from(unit)].insert(index);
            }
        }
        for (index, mut cases) in folded.into_iter().enumerate() {
            let is_last = index + 1 == count;
            let decides = |unit: &u16| verdicts[usize::from(*unit)].iter().eq([&index]);
            for (own, other) in [(kinds[0], kinds[1]), (kinds[1], kinds[0])] {
                let is_in =
                    |case: &Case| case.units.iter().any(|unit| self.unit(*unit).kind == own && decides(unit));
                let (decided, rest): (Vec<Case>, Vec<Case>) = cases.iter().copied().partition(is_in);
                let deciding: Vec<u16> = self.of_kind(own).into_iter().filter(decides).collect();
                // The last verdict needs only one row, because that row can say "any other".
                let is_short = rest.is_empty() && deciding.len() <= phrases::NAMES_MAX;
                if decided.len() > 1 && (!is_last || is_short) {
                    self.push(group, with_any(phrases::one_of(self.names(deciding)), other), &decided);
                    cases = rest;
                }
            }
            if let Some(worst) = cases.iter().min_by(|a, b| a.margin.total_cmp(&b.margin)) {
                let (example, count) = (phrases::all_of(self.names(worst.units)), cases.len());
                let lost = match count {
                    1 => example,
                    _ if is_last => any_other_two(kinds),
                    2 => {
                        let [first, second] =
                            [0, 1].map(|case| phrases::all_of(self.names(cases[case].units)));
                        words!("{first}, or {second}", first, second)
                    }
                    _ => words!("{example}, or a similar pair ({count} in total)", example, count),
                };
                self.push(group, lost, &cases);
            }
        }
    }

    /// Returns row labels for two groups of double failures, if the groups differ only in whether the two failed
    /// components share a site or rack.
    fn by_relation(&self, kinds: [Kind; 2], folded: &[Vec<Case>]) -> Option<[Words; 2]> {
        let [worse, better] = folded else { return None };
        let parted = |is_together: &dyn Fn(&Unit, &Unit) -> bool, [together, apart]: [Words; 2]| {
            let side = |case: &Case| is_together(self.unit(case.units[0]), self.unit(case.units[1]));
            let first = side(&worse[0]);
            let parts =
                worse.iter().all(|case| side(case) == first) && better.iter().all(|case| side(case) != first);
            parts.then_some(if first { [together, apart] } else { [apart, together] })
        };
        let at_site = |a: &Unit, b: &Unit| a.sites.contains(&b.sites[0]);
        let on_rack = |a: &Unit, b: &Unit| match (a.losses[0], b.losses[0]) {
            (Loss::Node(x), Loss::Node(y)) => {
                at_site(a, b) && self.cluster.nodes[x].rack == self.cluster.nodes[y].rack
            }
            _ => false,
        };
        match kinds {
            [Kind::Link, Kind::Node] => parted(
                &at_site,
                [words!("a link and a node at one of its ends"), words!("a link and a node elsewhere")],
            ),
            [Kind::Node, Kind::Node] => {
                let sites = [words!("2 nodes at the same site"), words!("2 nodes at different sites")];
                let racks = [words!("2 nodes on the same rack"), words!("2 nodes on different racks")];
                parted(&at_site, sites).or_else(|| parted(&on_rack, racks))
            }
            _ => None,
        }
    }

    /// Adds rows for the largest tolerated number of node failures and for one failure more. Counts of two or fewer
    /// are skipped.
    fn many_nodes(&mut self, fatal: &[usize]) {
        let alike = self.cluster.likeness(self.rule);
        let mut started = (0..alike.len()).filter(|node| self.cluster.nodes[*node].started);
        let are_alike = fatal.first().is_some_and(|first| started.all(|node| alike[node] == alike[*first]));
        for count in (fatal.len().saturating_sub(1)..=fatal.len()).filter(|count| *count > 2) {
            // With a known primary, node sets of the same size differ in whether their failure causes a failover
            // and in which writes are lost.
            let lost = match count < fatal.len() && !self.cluster.system.fails_over() || are_alike {
                true => words!("any {count} nodes", count),
                false => words!("{count} nodes: {names}", count, names = self.cluster.list(&fatal[..count])),
            };
            let steps = vec![Step::of_nodes(&fatal[..count])];
            self.rows.push(Row::new(self.analysis, Group::Nodes, lost, steps));
        }
    }
}

/// Groups the cases by verdict, with the worst verdict first.
fn by_verdict(cases: Vec<Case>) -> Vec<Vec<Case>> {
    let mut folded: BTreeMap<Grade, Vec<Case>> = BTreeMap::new();
    cases.into_iter().for_each(|case| folded.entry(case.verdict).or_default().push(case));
    folded.into_values().collect()
}

pub(super) fn noun(kind: Kind) -> Words {
    match kind {
        Kind::Node => words!("node"),
        Kind::Rack => words!("rack"),
        Kind::Site => words!("site"),
        Kind::Link => words!("link"),
    }
}

fn with_any(names: Words, kind: Kind) -> Words {
    match kind {
        Kind::Link => words!("{names}, and any link", names),
        Kind::Node | Kind::Rack | Kind::Site => {
            words!("{names}, and 1 more {what}", names, what = noun(kind))
        }
    }
}

fn any_two([first, second]: [Kind; 2]) -> Words {
    let (what, other) = (noun(first), noun(second));
    match first {
        _ if first == second => words!("any 2 {what}s", what),
        Kind::Link if second == Kind::Site => words!("any link and a third site"),
        Kind::Link => words!("any link and any {other}", other),
        Kind::Node | Kind::Rack | Kind::Site => words!("any {what} and 1 more {other}", what, other),
    }
}

fn any_other_two([first, second]: [Kind; 2]) -> Words {
    let (what, other) = (noun(first), noun(second));
    match first == second {
        true => words!("any other 2 {what}s", what),
        false => words!("any other {what} and {other}", what, other),
    }
}

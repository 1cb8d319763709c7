//! Quorum rules as binary decision diagrams (BDDs). Each level decides whether one cluster node is in the set, and
//! identical subdiagrams are shared.
//!
//! A cluster of 101 nodes has 2¹⁰¹ subsets, but its BDD rarely has more than a few thousand vertices. Questions
//! about all subsets are answered in one pass over the vertices (Bryant 1986; for families of sets, Minato 1993).

use super::minimal::{rank, sort_quorums};
use super::{Expr, MinimalProfile};
use crate::model::{Fingerprint, NodeId, NodeSet};
use std::collections::HashMap;
use std::fmt;
use std::hash::BuildHasherDefault;

/// The reason why a quorum system could not be analysed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unanswered {
    /// The decision diagram, or the search for the optimal strategy, became too large.
    TooLarge,
    /// No provably optimal strategy was found.
    Unproven,
}

impl fmt::Display for Unanswered {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::TooLarge => {
                "this quorum system is too large to analyse because it has too many combinations of nodes"
            }
            Self::Unproven => "no provably optimal strategy was found",
        })
    }
}

impl std::error::Error for Unanswered {}

/// Identifies a BDD in a [`BddTable`] by the index of its root vertex.
pub(super) type Root = u32;

/// The false terminal of a BDD. It represents a quorum rule that no set satisfies, or an empty family of sets.
pub(super) const NEVER: Root = 0;

/// The true terminal of a BDD. It represents a quorum rule that every set satisfies, or the family that contains
/// only the empty set.
pub(super) const ALWAYS: Root = 1;

/// The maximum number of vertices in a BDD table. A quorum system that needs more is too large to analyse.
const STEPS_MAX: usize = 500_000;
const RESULTS_MAX: usize = 2_000_000;

/// A BDD vertex, which branches on whether the cluster node at its level is in the set.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Step {
    place: u8,
    without: Root,
    with: Root,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum Work {
    Choice(Root, Root, Root),
    Given(Root, u8, bool),
    Mirrored(Root),
    Standing(Root),
    Minimal(Root),
    Outside(Root, Root),
}

/// A collection of BDDs that share their vertices. Equivalent rules always have the same [`BddId`].
pub(super) struct Table {
    /// The cluster node that each level decides on.
    order: Vec<NodeId>,
    steps: Vec<Step>,
    known: HashMap<Step, Root, BuildHasherDefault<Fingerprint>>,
    done: HashMap<Work, Root, BuildHasherDefault<Fingerprint>>,
    /// The number of vertex and operation cache lookups so far, which is a deterministic measure of the time spent.
    effort: u64,
    effort_max: u64,
}

impl Table {
    /// Creates a BDD table whose levels are the nodes in `variable_order`, followed by all others. Operations fail
    /// after `lookups_max` lookups.
    pub fn new(nodes: usize, mut order: Vec<NodeId>, effort_max: u64) -> Self {
        order.extend(NodeId::all(nodes).filter(|node| !order.contains(node)).collect::<Vec<_>>());
        // The two terminals are placeholders that never branch.
        let end = Step { place: u8::MAX, without: NEVER, with: NEVER };
        let (known, done) = Default::default();
        Self { order, steps: vec![end; 2], known, done, effort: 0, effort_max }
    }

    /// Returns the number of vertex and operation cache lookups so far, which measures the work done.
    pub fn effort(&self) -> u64 {
        self.effort
    }

    fn count_look_up(&mut self) -> Result<(), Unanswered> {
        self.effort += 1;
        if self.effort > self.effort_max { Err(Unanswered::TooLarge) } else { Ok(()) }
    }

    fn step(&mut self, place: u8, without: Root, with: Root) -> Result<Root, Unanswered> {
        self.count_look_up()?;
        let step = Step { place, without, with };
        if let Some(root) = self.known.get(&step) {
            return Ok(*root);
        }
        if self.steps.len() >= STEPS_MAX || self.done.len() >= RESULTS_MAX {
            return Err(Unanswered::TooLarge);
        }
        let root = self.steps.len() as Root;
        self.steps.push(step);
        self.known.insert(step, root);
        Ok(root)
    }

    /// Creates a vertex of a rule's BDD, or skips it if both branches are the same.
    fn ask(&mut self, place: u8, without: Root, with: Root) -> Result<Root, Unanswered> {
        if without == with { Ok(with) } else { self.step(place, without, with) }
    }

    /// Creates a vertex of a zero-suppressed diagram, which represents a family of sets. The vertex is skipped if
    /// no set contains its node.
    fn family(&mut self, place: u8, without: Root, with: Root) -> Result<Root, Unanswered> {
        if with == NEVER { Ok(without) } else { self.step(place, without, with) }
    }

    fn place_of(&self, root: Root) -> u8 {
        self.steps[root as usize].place
    }

    /// Returns the rule that remains once the node at the given level is fixed as present or absent. That level
    /// must not be below the rule's root.
    fn branch(&self, root: Root, place: u8, with: bool) -> Root {
        let step = self.steps[root as usize];
        match with {
            _ if step.place != place => root,
            true => step.with,
            false => step.without,
        }
    }

    fn once(
        &mut self,
        work: Work,
        make: impl FnOnce(&mut Self) -> Result<Root, Unanswered>,
    ) -> Result<Root, Unanswered> {
        self.count_look_up()?;
        if let Some(root) = self.done.get(&work) {
            return Ok(*root);
        }
        let root = make(self)?;
        self.done.insert(work, root);
        Ok(root)
    }

    /// Returns the rule that equals `yes` for the quorums of `which`, and `no` for all other sets.
    fn choice(&mut self, which: Root, yes: Root, no: Root) -> Result<Root, Unanswered> {
        match which {
            ALWAYS => return Ok(yes),
            NEVER => return Ok(no),
            _ if yes == no => return Ok(yes),
            _ if yes == ALWAYS && no == NEVER => return Ok(which),
            _ => {}
        }
        let Step { place, without, with } = self.steps[which as usize];
        if (without, with) == (NEVER, ALWAYS) && place < self.place_of(yes).min(self.place_of(no)) {
            return self.ask(place, no, yes);
        }
        self.once(Work::Choice(which, yes, no), |table| {
            let place =
                [which, yes, no].map(|root| table.place_of(root)).into_iter().min().unwrap_or(u8::MAX);
            let side = |table: &mut Self, with| {
                let [which, yes, no] = [which, yes, no].map(|root| table.branch(root, place, with));
                table.choice(which, yes, no)
            };
            let (without, with) = (side(table, false)?, side(table, true)?);
            table.ask(place, without, with)
        })
    }

    /// Returns the rule whose quorums satisfy both rules.
    pub fn both(&mut self, one: Root, other: Root) -> Result<Root, Unanswered> {
        self.choice(one, other, NEVER)
    }

    /// Builds the BDD of a quorum expression.
    pub fn rule(&mut self, rule: &Expr) -> Result<Root, Unanswered> {
        let (least, of) = match rule {
            Expr::Node(node) => {
                let place = self.order.iter().position(|own| own == node).unwrap_or_default();
                return self.ask(place as u8, NEVER, ALWAYS);
            }
            Expr::Choose(least, of) => (*least, of),
        };
        // enough[k]: at least k of the rules from this one on are satisfied.
        let mut enough = vec![NEVER; least + 1];
        enough[0] = ALWAYS;
        for (before, rule) in of.iter().enumerate().rev() {
            let own = self.rule(rule)?;
            // A smaller k is never needed, and a larger one cannot be reached.
            for k in (least.saturating_sub(before).max(1)..=least.min(of.len() - before)).rev() {
                enough[k] = self.choice(own, enough[k - 1], enough[k])?;
            }
        }
        Ok(enough[least])
    }

    /// Builds the BDD of a weighted vote. `weights` is indexed by node, and `threshold` must be at least 1.
    pub fn votes(&mut self, weights: &[u8], threshold: u32) -> Result<Root, Unanswered> {
        let total: u32 = weights.iter().copied().map(u32::from).sum();
        if threshold > total {
            return Ok(NEVER);
        }
        // enough[s]: the nodes from this level onwards have a weight of at least s.
        let mut enough = vec![NEVER; threshold as usize + 1];
        enough[0] = ALWAYS;
        let mut before = total as usize;
        for place in (0..self.order.len()).rev() {
            let weight = usize::from(weights[self.order[place].index()]);
            before -= weight;
            // A smaller sum is never needed, and adjacent sums often share a vertex.
            let mut last = ((NEVER, NEVER), NEVER);
            for sum in ((threshold as usize).saturating_sub(before).max(1)..enough.len()).rev() {
                let sides = (enough[sum], enough[sum.saturating_sub(weight)]);
                if sides != last.0 {
                    last = (sides, self.ask(place as u8, sides.0, sides.1)?);
                }
                enough[sum] = last.1;
            }
        }
        Ok(enough[threshold as usize])
    }

    /// Returns the rule that remains once the node at the given level is fixed as present or absent.
    fn given(&mut self, root: Root, place: u8, up: bool) -> Result<Root, Unanswered> {
        if self.place_of(root) >= place {
            return Ok(self.branch(root, place, up));
        }
        self.once(Work::Given(root, place, up), |table| {
            let step = table.steps[root as usize];
            let (without, with) = (table.given(step.without, place, up)?, table.given(step.with, place, up)?);
            table.ask(step.place, without, with)
        })
    }

    /// Returns the rule that remains if all of `nodes` are absent.
    pub fn without(&mut self, root: Root, nodes: NodeSet) -> Result<Root, Unanswered> {
        let places = (0..self.order.len()).filter(|place| nodes.contains(self.order[*place]));
        places
            .collect::<Vec<_>>()
            .into_iter()
            .try_fold(root, |root, place| self.given(root, place as u8, false))
    }

    /// The rule for sets that remain quorums when any one of their nodes fails.
    pub fn standing(&mut self, root: Root) -> Result<Root, Unanswered> {
        if root <= ALWAYS {
            return Ok(root);
        }
        self.once(Work::Standing(root), |table| {
            let step = table.steps[root as usize];
            let without = table.standing(step.without)?;
            // A set that contains this node must survive either another node's failure or this node's.
            let other = table.standing(step.with)?;
            let with = table.both(other, step.without)?;
            table.ask(step.place, without, with)
        })
    }

    /// Whether a rule stays the same when the two nodes are exchanged.
    pub fn alike(&mut self, root: Root, one: NodeId, other: NodeId) -> Result<bool, Unanswered> {
        let [one, other] = [one, other].map(|node| self.order.iter().position(|own| *own == node));
        let (Some(one), Some(other)) = (one, other) else { return Ok(false) };
        let mut only = |up: usize, down: usize| {
            let up = self.given(root, up as u8, true)?;
            self.given(up, down as u8, false)
        };
        Ok(only(one, other)? == only(other, one)?)
    }

    /// The rule for sets whose complement is a quorum.
    fn mirrored(&mut self, root: Root) -> Result<Root, Unanswered> {
        if root <= ALWAYS {
            return Ok(root);
        }
        self.once(Work::Mirrored(root), |table| {
            let step = table.steps[root as usize];
            let (without, with) = (table.mirrored(step.with)?, table.mirrored(step.without)?);
            table.ask(step.place, without, with)
        })
    }

    /// The minimal quorums of a rule, as a family of sets.
    pub fn minimal(&mut self, root: Root) -> Result<Root, Unanswered> {
        if root <= ALWAYS {
            return Ok(root);
        }
        self.once(Work::Minimal(root), |table| {
            let step = table.steps[root as usize];
            let without = table.minimal(step.without)?;
            let with = table.minimal(step.with)?;
            let needed = table.outside(with, step.without)?;
            table.family(step.place, without, needed)
        })
    }

    /// Returns the sets in `family` that are not quorums of `rule`.
    fn outside(&mut self, family: Root, rule: Root) -> Result<Root, Unanswered> {
        match (family, rule) {
            (NEVER, _) | (_, ALWAYS) => return Ok(NEVER),
            // The empty set is a quorum only if every set is.
            (_, NEVER) | (ALWAYS, _) => return Ok(family),
            _ => {}
        }
        self.once(Work::Outside(family, rule), |table| {
            let step = table.steps[family as usize];
            let place = table.place_of(rule);
            if place < step.place {
                let rule = table.branch(rule, place, false);
                return table.outside(family, rule);
            }
            let [no, yes] = [false, true].map(|with| table.branch(rule, step.place, with));
            let (without, with) = (table.outside(step.without, no)?, table.outside(step.with, yes)?);
            table.family(step.place, without, with)
        })
    }

    /// Finds a pair of disjoint quorums, one from each rule. The first is as small as possible, with ties broken by
    /// lowest node IDs. The second is chosen in the same way among the quorums that are disjoint from the first.
    pub fn disjoint(&mut self, one: Root, other: Root) -> Result<Option<(NodeSet, NodeSet)>, Unanswered> {
        let left_to_other = self.mirrored(other)?;
        let apart = self.both(one, left_to_other)?;
        let Some(first) = self.diagram(apart).earliest(NodeSet::EMPTY) else { return Ok(None) };
        Ok(self.diagram(other).earliest(first).map(|second| (first, second)))
    }

    /// Copies one rule or family of sets out of the table.
    pub fn diagram(&self, root: Root) -> Diagram {
        let mut seen = vec![false; root as usize + 1];
        seen[root as usize] = true;
        let mut steps = Vec::new();
        // A vertex only points to vertices that were created earlier.
        for place in (2..seen.len()).rev() {
            if seen[place] {
                let step = self.steps[place];
                seen[step.without as usize] = true;
                seen[step.with as usize] = true;
                steps.push((place as Root, step));
            }
        }
        steps.reverse();
        let mut places = vec![NEVER, ALWAYS];
        places.resize(seen.len().max(2), NEVER);
        steps.iter().zip(2..).for_each(|((old, _), new)| places[*old as usize] = new);
        let new = |old: Root| places[old as usize] as usize;
        let own = |(_, step): &(Root, Step)| Question {
            place: usize::from(step.place),
            node: self.order[usize::from(step.place)],
            without: new(step.without),
            with: new(step.with),
        };
        Diagram { nodes: self.order.len(), first: new(root), questions: steps.iter().map(own).collect() }
    }
}

/// A standalone, read-only decision diagram of a quorum rule or a family of sets.
pub(super) struct Diagram {
    nodes: usize,
    /// The root, which is 0 or 1 for a terminal, and otherwise an index into `decisions` plus 2.
    first: usize,
    /// The non-terminal vertices. Each one points only to earlier ones.
    questions: Vec<Question>,
}

struct Question {
    place: usize,
    node: NodeId,
    without: usize,
    with: usize,
}

impl Diagram {
    /// Computes a value for each vertex, bottom-up, from the values of its two children.
    fn values<T>(&self, ends: [T; 2], mut join: impl FnMut(&Question, &T, &T) -> T) -> Vec<T> {
        let mut values = Vec::with_capacity(self.questions.len() + 2);
        values.extend(ends);
        for question in &self.questions {
            let value = join(question, &values[question.without], &values[question.with]);
            values.push(value);
        }
        values
    }

    fn value<T>(&self, ends: [T; 2], join: impl FnMut(&Question, &T, &T) -> T) -> T {
        self.values(ends, join).swap_remove(self.first)
    }

    /// The rule without any quorum.
    pub fn never(nodes: usize) -> Self {
        Self { nodes, first: NEVER as usize, questions: Vec::new() }
    }

    /// Returns up to `limit` of the quorums with the fewest nodes.
    pub fn smallest(&self, limit: usize) -> Vec<NodeSet> {
        let fewest = self.values([None, Some(0u32)], |_, without, with| fewer(*without, *with));
        let mut found = Vec::new();
        let mut open = vec![(self.first, NodeSet::EMPTY)];
        while let Some((at, set)) = open.pop().filter(|_| found.len() < limit) {
            let Some(question) = at.checked_sub(2).map(|place| &self.questions[place]) else {
                found.extend((at == ALWAYS as usize).then_some(set));
                continue;
            };
            if fewest[question.without] == fewest[at] {
                open.push((question.without, set));
            }
            if fewest[question.with].map(|more| more + 1) == fewest[at] {
                open.push((question.with, set.or(NodeSet::only(question.node))));
            }
        }
        sort_quorums(&mut found);
        found
    }

    /// Returns the number of non-terminal vertices in the BDD.
    pub fn questions(&self) -> usize {
        self.questions.len()
    }

    /// Whether the rule has no quorum.
    pub fn is_never(&self) -> bool {
        self.first == NEVER as usize
    }

    /// Returns the smallest quorum that avoids the `absent` nodes, with ties broken by lowest node IDs.
    fn earliest(&self, absent: NodeSet) -> Option<NodeSet> {
        self.value([None, Some(NodeSet::EMPTY)], |question, without, with| {
            let with = with.filter(|_| !absent.contains(question.node));
            let with = with.map(|set| set.or(NodeSet::only(question.node)));
            without.iter().copied().chain(with).min_by_key(rank)
        })
    }

    /// The probability that the live nodes are a quorum, if each node is up with probability `up`.
    pub fn availability(&self, up: f64) -> f64 {
        self.value([0.0, 1.0], |_, without, with| (1.0 - up) * without + up * with)
    }

    /// Returns how many arbitrary node failures always leave a quorum, or `None` if there is no quorum.
    pub fn resilience(&self) -> Option<u32> {
        let enough_to_stop = self
            .value([0, u32::MAX], |_, without: &u32, with| with.min(&without.saturating_add(1)).to_owned());
        enough_to_stop.checked_sub(1)
    }

    /// Whether the set is a quorum.
    pub fn has(&self, set: NodeSet) -> bool {
        let mut at = self.first;
        while let Some(question) = at.checked_sub(2).map(|place| &self.questions[place]) {
            at = if set.contains(question.node) { question.with } else { question.without };
        }
        at == ALWAYS as usize
    }

    /// For each size from 0 on, the number of quorums of that size.
    pub fn by_size(&self) -> Vec<u128> {
        let place =
            |at: usize| at.checked_sub(2).map_or(self.nodes, |question| self.questions[question].place);
        // For each vertex, count by size the sets that lead to it. Only nodes above its level are counted.
        let mut coming = vec![Vec::new(); self.questions.len() + 2];
        coming[self.first] = with_any_of(place(self.first), vec![1u128]);
        for (at, question) in self.questions.iter().enumerate().rev() {
            let here = std::mem::take(&mut coming[at + 2]);
            let with = std::iter::once(0).chain(here.iter().copied()).collect();
            for (to, sizes) in [(question.without, here), (question.with, with)] {
                let sizes = with_any_of(place(to) - question.place - 1, sizes);
                let there = &mut coming[to];
                there.resize(there.len().max(sizes.len()), 0);
                there.iter_mut().zip(sizes).for_each(|(there, more)| *there += more);
            }
        }
        let mut quorums = coming.swap_remove(ALWAYS as usize);
        quorums.resize(self.nodes + 1, 0);
        quorums
    }

    /// For each node, the number of sets of other nodes that are a quorum only together with it.
    pub fn swings(&self) -> Vec<u128> {
        // Each count is of sets of all nodes, and is halved for each node that is fixed.
        let everything = 1u128 << self.nodes;
        let quorums = self.values([0, everything], |_, without, with| (without + with) / 2);
        let mut coming = vec![0u128; quorums.len()];
        coming[self.first] = everything;
        let mut swings = vec![0; self.nodes];
        for (place, question) in self.questions.iter().enumerate().rev() {
            let here = coming[place + 2];
            coming[question.without] += here / 2;
            coming[question.with] += here / 2;
            // The number of choices of earlier nodes that lead here, times the number of choices of later
            // nodes for which this node decides.
            let before = here >> (self.nodes - question.place);
            let after = (quorums[question.with] - quorums[question.without]) >> (question.place + 1);
            swings[question.node.index()] += before * after;
        }
        swings
    }

    /// Returns the lowest total price of any quorum, and that quorum. `price` is indexed by node.
    pub fn cheapest(&self, price: &[f64]) -> Option<(f64, NodeSet)> {
        let costs = self.values([f64::INFINITY, 0.0], |question, without, with| {
            f64::min(*without, with + price[question.node.index()])
        });
        let cost = costs[self.first];
        let (mut at, mut set) = (self.first, NodeSet::EMPTY);
        while let Some(question) = at.checked_sub(2).map(|place| &self.questions[place]) {
            let takes = costs[question.with] + price[question.node.index()] < costs[question.without];
            if takes {
                set.insert(question.node);
            }
            at = if takes { question.with } else { question.without };
        }
        cost.is_finite().then_some((cost, set))
    }

    /// The number of sets in a family, and their smallest and largest size.
    pub fn profile(&self) -> MinimalProfile {
        let ends = [0, 1].map(|count| MinimalProfile { count, size_min: 0, size_max: 0 });
        self.value(ends, |_, without, with| {
            let with = MinimalProfile {
                count: with.count,
                size_min: with.size_min + 1,
                size_max: with.size_max + 1,
            };
            match (without.count, with.count) {
                (0, _) => with,
                (_, 0) => *without,
                _ => MinimalProfile {
                    count: without.count + with.count,
                    size_min: without.size_min.min(with.size_min),
                    size_max: without.size_max.max(with.size_max),
                },
            }
        })
    }

    /// All sets of a family, in no particular order.
    pub fn sets(&self) -> Vec<NodeSet> {
        let mut found = Vec::new();
        let mut open = vec![(self.first, NodeSet::EMPTY)];
        while let Some((at, set)) = open.pop() {
            match at.checked_sub(2).map(|place| &self.questions[place]) {
                Some(question) => {
                    open.push((question.without, set));
                    open.push((question.with, set.or(NodeSet::only(question.node))));
                }
                None if at == ALWAYS as usize => found.push(set),
                None => {}
            }
        }
        found
    }
}

/// Returns the smallest quorum size at a vertex, given the smallest sizes in its two branches.
fn fewer(without: Option<u32>, with: Option<u32>) -> Option<u32> {
    let with = with.map(|more| more + 1);
    without.into_iter().chain(with).min()
}

/// Updates the counts of sets by size to include `nodes` more nodes, each of which may be present or absent.
fn with_any_of(nodes: usize, mut sizes: Vec<u128>) -> Vec<u128> {
    sizes.resize(sizes.len() + nodes, 0);
    for _ in 0..nodes {
        for size in (1..sizes.len()).rev() {
            sizes[size] += sizes[size - 1];
        }
    }
    sizes
}

//! Reports the load, capacity and latency of a quorum system's optimal strategies as JSON.

use super::report::named;
use super::spec::Row;
use super::{Measure, NodeCost, Strategist, Strategy, Unanswered, Wish};
use serde_json::{Map, Value, json};

/// The JSON report fields for the load metrics that assume identical nodes.
const OF_EQUAL_NODES: [&str; 4] = ["load", "load_exact", "load_f1_fr0.5", "network_load_opt"];
const OF_THESE_NODES: [&str; 3] = ["het_capacity", "latency_opt_ms", "latency_ms_at_1.25x_load_fr0.5_het"];
const OF_WISH: &str = "strategy";

/// The read fractions for which the load is reported, each with its JSON key.
const READS: [(&str, f64); 6] =
    [("0.0", 0.0), ("0.25", 0.25), ("0.5", 0.5), ("0.75", 0.75), ("0.9", 0.9), ("1.0", 1.0)];

/// The read fractions for which network load and latency are reported.
const FEW_READS: [(&str, f64); 3] = [("0.0", 0.0), ("0.5", 0.5), ("1.0", 1.0)];

/// Returns the fields that [`RuleQuery::strategy_report`] produces, depending on whether the query has node costs
/// and requests a strategy.
pub(super) fn fields(has_costs: bool, has_wish: bool) -> impl Iterator<Item = &'static str> {
    let of_costs = OF_THESE_NODES.into_iter().filter(move |_| has_costs);
    OF_EQUAL_NODES.into_iter().chain(of_costs).chain(has_wish.then_some(OF_WISH))
}

impl Row {
    pub(super) fn strategies(&self) -> Value {
        let equal = vec![NodeCost::default(); self.nodes.len()];
        let mut asker = Asker { strategist: Strategist::new(&self.rule, equal), unanswered: None };
        let mut told = asker.of_equal_nodes();
        if let Some(costs) = &self.costs {
            asker.strategist = Strategist::new(&self.rule, costs.clone());
            told.extend(asker.of_these_nodes());
        }
        if let Some(wish) = &self.wish {
            let best = asker.best(wish).map(|best| self.shown(&best));
            told.insert(OF_WISH.into(), best.into());
        }
        if let Some(why) = asker.unanswered {
            told.insert("no_strategy".into(), why.to_string().into());
        }
        told.into()
    }

    fn shown(&self, strategy: &Strategy) -> Value {
        let [load, network, latency] = strategy.worth;
        let [reads, writes] = strategy.quorums.each_ref().map(|quorums| {
            let asked =
                |(quorum, share): &(_, f64)| json!({ "quorum": named(*quorum, &self.nodes), "share": share });
            quorums.iter().map(asked).collect::<Value>()
        });
        let mut seen = json!({
            "load": load, "capacity": 1.0 / load, "network": network, "reads": reads, "writes": writes,
        });
        if self.costs.is_some() {
            seen["latency_ms"] = latency.into();
        }
        seen
    }
}

/// Runs a series of strategy searches, and remembers the error if one fails.
struct Asker {
    strategist: Result<Strategist, Unanswered>,
    unanswered: Option<Unanswered>,
}

impl Asker {
    /// Returns the optimal strategy, or `None` if there is none or the search fails. After a failure, all later
    /// calls also return `None`.
    fn best(&mut self, wish: &Wish) -> Option<Strategy> {
        let best = self.strategist.as_mut().map_err(|why| *why).and_then(|strategist| strategist.best(wish));
        best.unwrap_or_else(|why| {
            self.unanswered = Some(why);
            self.strategist = Err(why);
            None
        })
    }

    /// Finds the optimal strategy for each read fraction.
    fn by_reads(&mut self, reads: &[(&str, f64)], least: Measure) -> ByReads {
        let best =
            reads.iter().map(|(key, reads)| ((*key).to_owned(), self.best(&Wish::least(least, *reads))));
        ByReads(best.collect())
    }

    /// Computes the report's load and network load fields, assuming that all nodes have the same capacity.
    fn of_equal_nodes(&mut self) -> Map<String, Value> {
        let network = self.by_reads(&FEW_READS, Measure::Network);
        let loads = self.by_reads(&READS, Measure::Load);
        let failing = self.best(&Wish { failures: 1, ..Wish::least(Measure::Load, 0.5) });
        let [load, load_exact, load_failing, network_load] = OF_EQUAL_NODES.map(String::from);
        Map::from_iter([
            (load, loads.told(|best| best.worth[0].into())),
            (load_exact, loads.told(|best| best.load_exact.map(fraction).into())),
            (load_failing, failing.map(|best| best.worth[0]).into()),
            (network_load, network.told(|best| best.worth[1].into())),
        ])
    }

    /// Computes the fields that depend on the nodes' capacities and latencies.
    fn of_these_nodes(&mut self) -> Map<String, Value> {
        let loads = self.by_reads(&READS, Measure::Load);
        let latencies = self.by_reads(&FEW_READS, Measure::Latency);
        let soon = self.best(&Wish::least(Measure::Load, 0.5)).and_then(|best| {
            let most = vec![(Measure::Load, 1.25 * best.worth[0])];
            self.best(&Wish { most, ..Wish::least(Measure::Latency, 0.5) })
        });
        let [capacity, latency, latency_loaded] = OF_THESE_NODES.map(String::from);
        Map::from_iter([
            (capacity, loads.told(|best| rounded(1.0 / best.worth[0], 4).into())),
            (latency, latencies.told(|best| milliseconds(best.worth[2]).into())),
            (latency_loaded, soon.map(|best| milliseconds(best.worth[2])).into()),
        ])
    }
}

struct ByReads(Vec<(String, Option<Strategy>)>);

impl ByReads {
    /// Maps each read fraction to one metric of its strategy, or to null if there is no strategy.
    fn told(&self, figure: impl Fn(&Strategy) -> Value) -> Value {
        let one = |(key, best): &(String, Option<Strategy>)| {
            (key.clone(), best.as_ref().map(&figure).unwrap_or_default())
        };
        self.0.iter().map(one).collect::<Map<_, _>>().into()
    }
}

/// Rounds a value of 1 or more. Capacities and latencies are measurements, and more digits would suggest an
/// accuracy that they do not have.
fn rounded(value: f64, digits: usize) -> f64 {
    if value < 1.0 { value } else { format!("{value:.digits$}").parse().unwrap_or(value) }
}

/// Rounds a latency in ms, first to whole microseconds and then for display.
fn milliseconds(value: f64) -> f64 {
    rounded((value * 1e3).round() / 1e3, 2)
}

fn fraction((above, below): (u64, u64)) -> String {
    if below == 1 { above.to_string() } else { format!("{above}/{below}") }
}

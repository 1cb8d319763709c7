//! Reports the load, capacity and latency of a quorum system's optimal strategies as JSON.

use super::report::node_names_to_json;
use super::spec::RuleQuery;
use super::{Measure, NodeCost, QuorumAnalysisError, Strategy, StrategyOptimizer, StrategyRequest};
use serde_json::{Map, Value, json};

/// The JSON report fields for the load metrics that assume identical nodes.
const UNIFORM_NODE_FIELDS: [&str; 4] = ["load", "load_exact", "load_f1_fr0.5", "network_load_opt"];
const NODE_COST_FIELDS: [&str; 3] = ["het_capacity", "latency_opt_ms", "latency_ms_at_1.25x_load_fr0.5_het"];
const STRATEGY_FIELD: &str = "strategy";

/// The read fractions for which the load is reported, each with its JSON key.
const LOAD_READ_FRACTIONS: [(&str, f64); 6] =
    [("0.0", 0.0), ("0.25", 0.25), ("0.5", 0.5), ("0.75", 0.75), ("0.9", 0.9), ("1.0", 1.0)];

/// The read fractions for which network load and latency are reported.
const COARSE_READ_FRACTIONS: [(&str, f64); 3] = [("0.0", 0.0), ("0.5", 0.5), ("1.0", 1.0)];

/// Returns the fields that [`RuleQuery::strategy_report`] produces, depending on whether the query has node costs
/// and requests a strategy.
pub(super) fn field_names(has_costs: bool, has_request: bool) -> impl Iterator<Item = &'static str> {
    let of_costs = NODE_COST_FIELDS.into_iter().filter(move |_| has_costs);
    UNIFORM_NODE_FIELDS.into_iter().chain(of_costs).chain(has_request.then_some(STRATEGY_FIELD))
}

impl RuleQuery {
    pub(super) fn strategy_report(&self) -> Value {
        let equal = vec![NodeCost::default(); self.nodes.len()];
        let mut reporter =
            StrategyReporter { optimizer: StrategyOptimizer::new(&self.rule, equal), error: None };
        let mut report = reporter.uniform_node_metrics();
        if let Some(costs) = &self.costs {
            reporter.optimizer = StrategyOptimizer::new(&self.rule, costs.clone());
            report.extend(reporter.heterogeneous_node_metrics());
        }
        if let Some(request) = &self.wish {
            let best = reporter.optimize(request).map(|best| self.strategy_to_json(&best));
            report.insert(STRATEGY_FIELD.into(), best.into());
        }
        if let Some(why) = reporter.error {
            report.insert("no_strategy".into(), why.to_string().into());
        }
        report.into()
    }

    fn strategy_to_json(&self, strategy: &Strategy) -> Value {
        let [load, network, latency] = strategy.worth;
        let [reads, writes] = strategy.quorums.each_ref().map(|quorums| {
            let asked =
                |(quorum, share): &(_, f64)| json!({ "quorum": node_names_to_json(*quorum, &self.nodes), "share": share });
            quorums.iter().map(asked).collect::<Value>()
        });
        let mut report = json!({
            "load": load, "capacity": 1.0 / load, "network": network, "reads": reads, "writes": writes,
        });
        if self.costs.is_some() {
            report["latency_ms"] = latency.into();
        }
        report
    }
}

/// Runs a series of strategy searches, and remembers the error if one fails.
struct StrategyReporter {
    optimizer: Result<StrategyOptimizer, QuorumAnalysisError>,
    error: Option<QuorumAnalysisError>,
}

impl StrategyReporter {
    /// Returns the optimal strategy, or `None` if there is none or the search fails. After a failure, all later
    /// calls also return `None`.
    fn optimize(&mut self, request: &StrategyRequest) -> Option<Strategy> {
        let best = self.optimizer.as_mut().map_err(|why| *why).and_then(|optimizer| optimizer.best(request));
        best.unwrap_or_else(|why| {
            self.error = Some(why);
            self.optimizer = Err(why);
            None
        })
    }

    /// Finds the optimal strategy for each read fraction.
    fn optimize_for_read_fractions(
        &mut self,
        reads: &[(&str, f64)],
        least: Measure,
    ) -> StrategiesByReadFraction {
        let best = reads
            .iter()
            .map(|(key, reads)| ((*key).to_owned(), self.optimize(&StrategyRequest::least(least, *reads))));
        StrategiesByReadFraction(best.collect())
    }

    /// Computes the report's load and network load fields, assuming that all nodes have the same capacity.
    fn uniform_node_metrics(&mut self) -> Map<String, Value> {
        let network = self.optimize_for_read_fractions(&COARSE_READ_FRACTIONS, Measure::Network);
        let loads = self.optimize_for_read_fractions(&LOAD_READ_FRACTIONS, Measure::Load);
        let failing =
            self.optimize(&StrategyRequest { failures: 1, ..StrategyRequest::least(Measure::Load, 0.5) });
        let [load, load_exact, load_failing, network_load] = UNIFORM_NODE_FIELDS.map(String::from);
        Map::from_iter([
            (load, loads.metric_to_json(|best| best.worth[0].into())),
            (load_exact, loads.metric_to_json(|best| best.load_exact.map(format_fraction).into())),
            (load_failing, failing.map(|best| best.worth[0]).into()),
            (network_load, network.metric_to_json(|best| best.worth[1].into())),
        ])
    }

    /// Computes the fields that depend on the nodes' capacities and latencies.
    fn heterogeneous_node_metrics(&mut self) -> Map<String, Value> {
        let loads = self.optimize_for_read_fractions(&LOAD_READ_FRACTIONS, Measure::Load);
        let latencies = self.optimize_for_read_fractions(&COARSE_READ_FRACTIONS, Measure::Latency);
        let soon = self.optimize(&StrategyRequest::least(Measure::Load, 0.5)).and_then(|best| {
            let most = vec![(Measure::Load, 1.25 * best.worth[0])];
            self.optimize(&StrategyRequest { most, ..StrategyRequest::least(Measure::Latency, 0.5) })
        });
        let [capacity, latency, latency_loaded] = NODE_COST_FIELDS.map(String::from);
        Map::from_iter([
            (capacity, loads.metric_to_json(|best| round_measurement(1.0 / best.worth[0], 4).into())),
            (latency, latencies.metric_to_json(|best| round_latency_ms(best.worth[2]).into())),
            (latency_loaded, soon.map(|best| round_latency_ms(best.worth[2])).into()),
        ])
    }
}

struct StrategiesByReadFraction(Vec<(String, Option<Strategy>)>);

impl StrategiesByReadFraction {
    /// Maps each read fraction to one metric of its strategy, or to null if there is no strategy.
    fn metric_to_json(&self, metric: impl Fn(&Strategy) -> Value) -> Value {
        let one = |(key, best): &(String, Option<Strategy>)| {
            (key.clone(), best.as_ref().map(&metric).unwrap_or_default())
        };
        self.0.iter().map(one).collect::<Map<_, _>>().into()
    }
}

/// Rounds a value of 1 or more. Capacities and latencies are measurements, and more digits would suggest an
/// accuracy that they do not have.
fn round_measurement(value: f64, digits: usize) -> f64 {
    if value < 1.0 { value } else { format!("{value:.digits$}").parse().unwrap_or(value) }
}

/// Rounds a latency in ms, first to whole microseconds and then for display.
fn round_latency_ms(value: f64) -> f64 {
    round_measurement((value * 1e3).round() / 1e3, 2)
}

fn format_fraction((above, below): (u64, u64)) -> String {
    if below == 1 { above.to_string() } else { format!("{above}/{below}") }
}

//! The inputs of [`StrategyOptimizer`](super::StrategyOptimizer): the requirements for a strategy, and the nodes'
//! capacities and latencies.

/// The capacity and latency of a node.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct NodeCost {
    /// The number of reads that the node can serve per unit of time if it does nothing else.
    pub read_capacity: f64,
    /// The number of writes that the node can serve per unit of time if it does nothing else.
    pub write_capacity: f64,
    /// The node's response time.
    pub latency: f64,
}

impl Default for NodeCost {
    fn default() -> Self {
        Self { read_capacity: 1.0, write_capacity: 1.0, latency: 1.0 }
    }
}

/// A cost metric for a strategy that chooses quorums. Smaller values are better.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Measure {
    /// The share of its time that the busiest node spends on each request. The capacity
    /// of a system is 1 / load.
    Load,
    /// The average number of nodes contacted per request.
    Network,
    /// The average time until a quorum has answered.
    Latency,
}

/// The objective and constraints of a search for an optimal strategy.
#[derive(Clone, Debug, PartialEq)]
pub struct StrategyRequest {
    /// The fraction of requests that are reads, from 0 to 1.
    pub reads: f64,
    /// The measure to be minimised.
    pub least: Measure,
    /// Upper bounds on the metrics that are not being minimised, such as a maximum load.
    pub most: Vec<(Measure, f64)>,
    /// The number of arbitrary failures among the contacted nodes that must still leave a quorum.
    pub failures: u32,
}

impl StrategyRequest {
    /// Creates a request to minimise a measure for the given read fraction, without constraints.
    #[must_use]
    pub fn least(least: Measure, reads: f64) -> Self {
        Self { reads, least, most: Vec::new(), failures: 0 }
    }
}

//! The simulated world, its traces, and the quorum rules that it counts by.

mod long_runs;
mod long_traces;
mod quorum_oracle;
mod quorum_properties;
mod world;

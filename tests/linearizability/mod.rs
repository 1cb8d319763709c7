//! The linearizability checkers, and the histories that they read.

mod figures;
mod fuzz;
mod guarantees;
mod history_files;
mod items;
mod jepsen;
mod judgements;
mod long;
mod machines;
mod mistakes;
mod oracle;
mod overlap;
mod random;
mod runs;
mod threads;
mod totals;
mod versions;

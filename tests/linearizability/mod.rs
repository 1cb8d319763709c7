//! The linearizability checkers, and the histories that they read.

mod figures;
mod guarantees;
mod history_files;
mod items;
mod long;
mod machines;
mod oracle;
mod overlap;
mod random;
mod runs;

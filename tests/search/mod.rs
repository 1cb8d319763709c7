//! The search for failures.

mod find;
mod find_any;
mod taken_away;

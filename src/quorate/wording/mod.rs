//! Puts faults, outages, votes and outcomes into words. The narrator, the live panel, figures, badges and comparisons
//! choose what to say and build their own sentences, but take the clauses that they share from here.
//!
//! | To change what is said about | Edit |
//! |---|---|
//! | a fault | `fault` |
//! | an outage and its cause | `outage` |
//! | the votes that a node has and needs | `votes` |
//! | an outcome, such as a lost write, or a verdict | `outcome`, `verdict` |
//! | the difference between two runs | `comparison`, `table` |
//! | a field of a scenario; lists, durations and sentences | `field`; `phrases` |
//!
//! Texts refer to nodes by ID. A *clause* has no initial capital and no full stop.

crate::model::translations!(crate::wording);

mod comparison;
pub mod fault;
mod field;
pub mod outage;
mod outcome;
mod phrases;
mod table;
pub mod timing;
pub mod verdict;
pub(crate) mod votes;

pub use comparison::TradeOff;
pub(crate) use comparison::{SAME_OUTCOME, describe_difference};
pub use field::field_label;
pub(crate) use outcome::lost_writes;
pub use outcome::request;
pub(crate) use phrases::{
    as_clause, capitalised, duration, join_clauses, listed, ms, sentence, source, values,
};
pub use phrases::{first_sentence, listed_with_and};
pub use table::ChangeRow;

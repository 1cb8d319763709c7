//! Searches for counterexamples, shrinks them and exports them as tests.
//!
//! A flaw only shows under a particular order of deliveries, crashes and timeouts, and a run with that order is
//! usually too long to read. This module derives numbered fault schedules from a scenario, so that a number fully
//! determines a schedule ([`Schedules`]). It runs them one by one, on any number of machines ([`Finder`]). When a
//! schedule violates a property, everything unnecessary is removed from it ([`Shrinker`]). The result is an
//! ordinary scenario, which can be exported as a test ([`as_test`]).
//!
//! There are three families of schedules. In random schedules (`rounds`, `turns`, `targeted_faults`, `extras`),
//! nodes take turns being connected to just enough of the others. Themed schedules (`themes`) cause an unusual
//! event, probe the cluster at that moment, and then delay, duplicate or drop another message. Sweeps (`sweeps`)
//! systematically try single changes to a run: each message arrives late or twice at each later turning point, and
//! each node restarts between a disk write and its next messages, or stops at a turning point. There are also
//! special schedules for Byzantine nodes and their twins (`byzantine`), for scripts, whose tests can afford only a
//! few runs (`short_schedules`), and for systems that promote a replica after long timeouts (`failovers`).

crate::model::translations!(crate::search);

mod aims;
mod as_test;
mod brief;
mod change;
mod draft;
mod extras;
mod failovers;
mod find;
mod liars;
mod rounds;
mod schedule;
mod shrink;
mod sight;
mod simpler;
mod steps;
mod sweeps;
mod themes;
mod turns;

pub use as_test::as_test;
pub(crate) use change::postponed;
pub use find::{Coverage, Finder, Found, Options, Search, Shard};
pub use schedule::Schedules;
pub(crate) use shrink::end_at;
pub use shrink::{Shrinker, Shrunk, interesting};
pub(crate) use steps::explored;
pub use steps::{Odd, explorer, shortest, way_to};

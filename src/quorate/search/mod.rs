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

mod as_test;
mod byzantine;
mod explorer_replay;
mod explorer_scope;
mod extras;
mod failovers;
mod find;
mod mutations;
mod rounds;
mod schedule;
mod schedule_builder;
mod short_schedules;
mod shrink;
mod shrink_candidates;
mod sweeps;
mod targeted_faults;
mod themes;
mod trial_run;
mod turns;

pub use as_test::as_test;
pub use explorer_replay::{PathReplayError, explorer, scenario_reaching_state, shortest_counterexample};
pub(crate) use explorer_scope::Unexplored;
pub use find::{Coverage, FailingSchedule, Finder, FinderStatus, Options, Shard};
pub(crate) use mutations::with_events_delayed;
pub use schedule::Schedules;
pub(crate) use shrink::count_notable_events;
pub(crate) use shrink::truncate_scenario;
pub use shrink::{ShrinkResult, Shrinker};

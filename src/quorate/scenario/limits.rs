//! Upper and lower limits of everything in a scenario. Documents and the editing session use the same ones,
//! so whatever a session produces can be saved and shared.

use crate::model::Span;

/// The largest document, in bytes.
pub const DOCUMENT_MAX: usize = 256 * 1024;
/// The smallest number of nodes.
pub const NODES_MIN: usize = 1;
/// The most sites.
pub const SITES_MAX: usize = 16;
/// The highest priority of a node.
pub const PRIORITY_MAX: u16 = 1_000;
/// The most entries that a log starts with.
pub const LOG_MAX: usize = 200;
/// The highest term of such an entry.
pub const TERM_MAX: u32 = 1_000;
/// The longest name, in characters.
pub const ID_MAX: usize = 64;
/// The longest name of a node or a site, in characters.
pub const NAME_MAX: usize = 24;
/// The longest title, in characters.
pub const TITLE_MAX: usize = 120;
/// The longest text, in characters.
pub const TEXT_MAX: usize = 4_000;
/// The shortest run.
pub const DURATION_LEAST: Span = Span::ms(10);
/// The longest run.
pub const DURATION_MAX: Span = Span::ms(600_000);
/// The most faults of a scenario.
pub const FAULTS_MAX: usize = 200;
/// The latest end of a fault's window: one second past the longest run, so that a fault that starts at the
/// last moment still has a duration.
pub const UNTIL_MAX: Span = Span(DURATION_MAX.0 + 1_000_000);
/// The most changes of weights and thresholds in a scenario. Every pair of them has a joint rule, so the cost
/// grows quadratically.
pub const CHANGES_MAX: usize = 8;
/// The most interventions of a scenario.
pub const INTERVENTIONS_MAX: usize = 500;
/// The most lies of a scenario.
pub const LIES_MAX: usize = 200;
/// The most claims of a scenario.
pub const CLAIMS_MAX: usize = 64;
/// The most values of a field that a series of runs varies, or the most characters that give them.
pub const VALUES_MAX: usize = 100_000;
/// The most fields that a series varies or draws, or that one of its cases sets.
pub const PATHS_MAX: usize = 128;
/// The longest path of such a field, in characters.
pub const PATH_MAX: usize = 128;
/// The most published figures for one combination of values.
pub const FIGURES_MAX: usize = 32;
/// The most runs of a series for each combination of values.
pub const SEEDS_MAX: u32 = 100_000_000;
/// The most combinations of values for which published figures are given.
pub const PUBLISHED_MAX: usize = 1_000;
/// The most beats of a story.
pub const BEATS_MAX: usize = 32;
/// The most goals of a story. Checking a story runs the solution of each.
pub const GOALS_MAX: usize = 6;
/// The longest sentence of a story, in characters.
pub const SAY_MAX: usize = 240;
/// The most records of an ordinary run. A large run, one with more, is not told by a story or checked against a goal.
pub const TOLD_MAX: usize = 200_000;
/// The most answers to a question.
pub const ANSWERS_MAX: usize = 5;
/// The longest name of a student, in characters.
pub const STUDENT_MAX: usize = 255;
/// The highest difficulty of a goal.
pub const GRADE_MAX: u8 = 3;
/// The most that a clock can be ahead at the start.
pub const OFFSET_MAX: Span = DURATION_MAX;
/// The furthest that a clock can jump, in ms.
pub const JUMP_MAX: i64 = 600_000;
/// The greatest drift of a clock, in parts per million: half as fast again, or half as slow.
pub const DRIFT_MAX: i64 = 500_000;

/// The most clients of a scenario.
pub const CLIENTS_MAX: usize = 32;
/// The most requests of one client.
pub const LIMIT_MAX: u32 = u32::MAX;
/// The most requests that a client has under way at once.
pub const WINDOW_MAX: u16 = 1_000;
/// The most keys that requests spread over.
pub const KEYS_MAX: u8 = 100;
/// The shortest interval between the requests of a client that does not wait for answers. It is not zero, as
/// virtual time would then stand still.
pub const EVERY_LEAST: Span = Span(100);
/// The shortest time after which a client repeats a request.
pub const RETRY_LEAST: Span = Span::ms(1);

/// The most values of an empirical distribution.
pub const EMPIRICAL_MAX: usize = 1_000;
/// The most parts of a mixture of distributions.
pub const MIXED_MAX: usize = 8;
/// The greatest `sigma` of a log-normal distribution.
pub const SIGMA_MAX: f64 = 100.0;
/// The smallest `alpha` of a Pareto distribution.
pub const ALPHA_LEAST: f64 = 0.01;
/// The greatest `alpha` of a Pareto distribution.
pub const ALPHA_MAX: f64 = 100.0;

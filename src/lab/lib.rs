//! The library that all protocols are built on.
//!
//! To write a protocol, read it in this order:
//!
//! 1. [`model::Protocol`] is what a node implements: [`boot`](model::Protocol::boot) starts it,
//!    [`step`](model::Protocol::step) handles one [`Input`](model::Input), and nothing else changes it. It does no I/O,
//!    reads no clock and draws no random number.
//! 2. [`model::StepContext`] is what a handler gets: the configuration, the node's own time, and the
//!    [`Effects`](model::Effects) in which it sends messages, sets timers, writes to disk, answers clients, and gives
//!    the reason for each step.
//! 3. [`model::declare`] has the macros that declare messages, timers, settings and rules together with their
//!    display texts.
//! 4. [`quorum::Rule`] and [`quorum::Tally`] count votes, [`model::Log`] keeps and repairs a log, and
//!    [`machines::Machine`] is what the log is applied to.
//! 5. [`sim`] runs the nodes in a world with a network, disks, clocks, clients and faults, and records a
//!    [`Trace`](sim::Trace).
//! 6. [`check`] has the properties that are checked after every event, and [`explore`] visits all states of small
//!    systems.
//!
//! Each of these layers imports only those before it.

pub mod check;
pub mod explore;
pub mod machines;
pub mod model;
pub mod quorum;
pub mod sim;

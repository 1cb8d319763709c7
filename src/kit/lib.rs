//! Runs your own protocol in Quorate, with the playground, the CLI, share links, stories, the counterexample search
//! and the model checker.
//!
//! `quorate new my-protocol` writes a package that uses this crate. The package does three things:
//!
//! 1. It implements [`Protocol`](model::Protocol): a node as a state machine without I/O, clock or randomness. The
//!    macros of [`model::declare`] name its messages, timers, roles, settings and rules.
//! 2. It implements [`Listed`], which lists the protocol's scenarios and the properties that it guarantees.
//!    [`check`] provides the common properties.
//! 3. It passes the node's type to a [`Playground`], in its `main` and in its tests.
//!
//! To use an existing implementation, write an adapter for it. If the implementation cannot be cloned, wrap it in
//! [`Replayed`].
//!
//! # Mistakes
//!
//! | mistake | result |
//! |---|---|
//! | a rule, message or timer that is not declared | a compile error |
//! | a name that is used twice, a sentence with an unknown `{value}`, a broken scenario | a sentence at the start |
//! | a node panics, draws random numbers, or writes to a node that does not exist | the node stops, and the property `well-behaved` is violated with the reason |
//! | a step never ends | the same in the page; the command names the node and exits after five seconds |
//! | a safety property panics | it is violated with the reason |
//!
//! Each node runs twice and is cloned for every checkpoint, so it must not keep state behind a shared pointer such
//! as `Rc<RefCell>`. Defects are not caught in liveness properties, figures, `asks`, or handwritten `Clone`, `Hash`
//! and `Default` implementations. Infinite recursion aborts the CLI with Rust's stack overflow message, but the
//! playground usually recovers from it.
//!
//! Two setting IDs have a special meaning: [`model::COPIES`] and [`machines::MACHINE`].
//!
//! # Versions
//!
//! The items of this crate follow semantic versioning. `Spec`, `Details`, `Inspection` and `Goals` can gain fields in
//! any release, so end their literals with `..`, as the generated package does.

mod guard;
mod playground;
mod replayed;
#[cfg(not(target_arch = "wasm32"))]
mod site;
mod validate;

pub use playground::Playground;
pub use quorate::catalogue::{Details, Listed, Problem, ProtocolSummary, UnguaranteedProperty, scenarios};
pub use quorate::sim::{Nodes, ObservedClientEvent, ObservedStep};
pub use quorate::{check, machines, model, quorum};
pub use replayed::{Replay, Replayed};

/// The names that nearly every protocol needs.
pub mod prelude {
    pub use crate::model::declare::{
        choices, fields, flaws, messages, number, phases, range, reasons, roles, settings, span, switch,
        timers, variants,
    };
    pub use crate::model::{
        Command, Durable, Fact, Index, Input, Inspection, InspectorField, NodeId, NodeSet, Op, Outcome,
        PropertySpec, Protocol, RequestId, Setup, Span, SpanRange, Spec, StepContext, Value, Weight, Witness,
    };
    pub use crate::{Details, Listed, Nodes, ObservedStep, check, model, scenarios};
}

/// Creates a text that is the same in every interface language. The declaration macros also use this macro, so
/// import it by name.
///
/// To translate a protocol, write `quorate_kit::model::translations!(crate);` instead of this import, and add the files
/// that [`model::lang`] describes.
#[macro_export]
macro_rules! text {
    ($text:expr) => {
        $crate::model::Text::same($text)
    };
    ($name:expr, $text:expr) => {
        $crate::model::Text::same($text)
    };
}

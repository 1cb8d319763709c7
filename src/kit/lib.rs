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
//! as `Rc<RefCell>`. Defects are not caught in liveness properties, `asks`, or handwritten `Clone`, `Hash`
//! and `Default` implementations. Infinite recursion aborts the CLI with Rust's stack overflow message, but the
//! playground usually recovers from it.
//!
//! Two setting IDs have a special meaning: [`model::COPIES`] and [`machines::MACHINE`].
//!
//! # Versions
//!
//! This crate exports a chosen list of items, and that list is what stays: a protocol that uses only these items keeps
//! compiling with later releases. The other Quorate crates are internal, and can change in any release.
//!
//! `Spec`, `Details`, `Inspection` and `Goals` can gain fields, so end their literals with `..`, as the generated
//! package does. Enums can gain variants, and traits can gain methods that have a default.

mod guard;
mod playground;
mod replayed;
#[cfg(not(target_arch = "wasm32"))]
mod site;
mod validate;

pub use playground::Playground;
pub use quorate::catalogue::{
    Assumption, Details, Listed, Problem, ProtocolSummary, UnguaranteedProperty, scenarios,
};
pub use quorate::sim::{Nodes, ObservedClientEvent, ObservedStep};
pub use replayed::{Replay, Replayed};

/// The traits that a protocol implements, and the types in their signatures.
pub mod model {
    pub use quorate::model::{
        ActiveConfiguration, Arg, ArgKind, Ballot, Byzantine, COPIES, CausalContext, CellState, Citation,
        ClientId, Command, Durable, Effect, Effects, Entry, EntryId, EpochSpec, Fact, Forge, Forgery,
        ForkEvidence, Index, Input, Inspection, InspectorField, Key, LocalTime, Log, LogBase, Message,
        NodeId, NodeSet, Op, Outcome, OverlapRequirement, Packed, Phase, PropertySpec, Protocol,
        QuorumProgress, RegisterVersion, RequestId, Rule, Settings, Setup, SignedVote, Span, SpanRange, Spec,
        StateCell, StepContext, Term, Text, Time, TimerKind, Value, VoteLock, Weight, WithLog, Witness,
        translations,
    };

    /// The macros that declare the parts of a protocol, and the kinds of setting that `settings!` accepts.
    ///
    /// Each macro generates a Rust type, its codes in traces and the texts that the playground shows.
    pub mod declare {
        pub use quorate::model::declare::{
            choices, fields, flaws, messages, number, phases, range, reasons, roles, settings, span, switch,
            timers, variants,
        };
    }

    /// The types with which a protocol describes its diagram: a [`Layout`](picture::Layout) for the cluster and a
    /// [`Card`](picture::Card) for each node.
    ///
    /// A protocol that declares nothing is drawn as a ring of servers. To group nodes by their function, pass a
    /// [`NodeGroup`](picture::NodeGroup) for each function to [`Layout::group`](picture::Layout::group).
    pub mod picture {
        pub use quorate::model::picture::{
            Card, Chip, GroupArrangement, GroupFrame, Layout, LogDisplay, MessageLabelTemplate, NodeGroup,
            NodeShape,
        };
    }
}

/// The traits for safety properties, liveness properties and coverage points, and the common properties.
pub mod check {
    pub use quorate::check::{
        AGREEMENT, Agreement, ChosenStable, ElectionSafety, Eventually, Goals, LeaderAppendOnly,
        LeaderCompleteness, LogMatching, NoConflictingVotes, NoFork, Property, STATE_MACHINE_SAFETY,
        Sometimes, TimelyDecision, TimelyElection, TimelyReplies, Validity, WaitState,
    };

    /// The sequential models against which client replies are checked for linearizability.
    pub mod linear {
        pub use quorate::check::linear::Model;
    }
}

/// The state machines to which a protocol applies its decided commands.
pub mod machines {
    pub use quorate::machines::{Kv, MACHINE, Machine, MachineChoice, MachineSetup, Sessions};
}

/// A vote counter for a quorum [`Rule`](model::Rule).
pub mod quorum {
    pub use quorate::quorum::{Tally, VoteResult};
}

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
/// To translate a protocol, write `quorate_kit::model::translations!(crate);` instead of this import, and put a file
/// `zh.txt` beside it. Each line has the name of a text, or the English text itself, and the translation, as in
/// `rule.Lead = {me} 成为领导者。` A missing translation is a compile error that names the text.
#[macro_export]
macro_rules! text {
    ($text:expr) => {
        $crate::model::Text::same($text)
    };
    ($name:expr, $text:expr) => {
        $crate::model::Text::same($text)
    };
}

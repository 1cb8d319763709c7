//! The vocabulary every layer shares: ids, virtual time, ballots, logs, operations, and the
//! [`Protocol`] trait that a replica implements.

crate::model::translations!(crate::model);

mod ballot;
mod cell;
pub mod declare;
mod deeds;
mod expr;
mod figure;
mod fingerprint;
mod ids;
mod index;
mod initial;
mod inspection;
pub mod lang;
#[doc(hidden)]
pub mod late;
pub mod lie;
mod literals;
mod log;
#[doc(hidden)]
pub mod mvcc;
mod names;
mod operation;
pub mod picture;
mod protocol;
mod quote;
#[doc(hidden)]
pub mod rounds;
mod rule;
mod settings;
mod signed;
#[doc(hidden)]
pub mod sliced;
mod spec;
mod standing;
mod time;
mod topology;
mod transaction;
mod tree;
mod version_vector;
mod violation;
mod weight;
mod words;
mod write_path;

pub use crate::{languages, said, translations};
pub use ballot::Ballot;
pub use cell::{Cell, CellState};
pub use expr::Expr;
pub use figure::Figure;
pub use fingerprint::Fingerprint;
pub use ids::{NODES_MAX, NodeId, NodeSet};
pub use index::Index;
#[doc(hidden)]
pub use initial::InitialNode;
pub use inspection::{Access, Field, Gathering, Held, Inspection, Lease, Mass};
pub use lang::{Lang, Marks, Said, Text};
pub use lie::{Forge, Forgery, Lie};
pub use literals::Literals;
pub use log::{Base, Entry, EntryId, Log, Term};
pub use names::Names;
#[doc(hidden)]
pub use names::{Alias, AliasScope};
pub use operation::{ClientId, Command, Deed, Key, Op, Outcome, RequestId, Value};
#[doc(hidden)]
pub use protocol::Agent;
pub use protocol::{
    Durable, Effect, Effects, InForce, Input, Message, Numbering, Protocol, Setup, TimerKind, Turn, WithLog,
};
pub use quote::Quote;
#[doc(hidden)]
pub use quote::is_control;
pub use rule::{Phase, Rule, WEIGHT_MAX};
pub use settings::{
    ChoiceWord, LINKED_NODES, Setting, SettingGroup, SettingKind, SettingValue, Settings, link_bit,
};
pub use signed::{Evidence, Lock, SignedVote};
pub use spec::{
    Byzantine, COPIES, Epoch, FOLLOW, Flaw, MeetRule, MessageWord, PROMOTE, PhaseWord, RoleWord, Source,
    Spec, TimerWord, Tone,
};
pub use standing::{Fate, PropertyKind, Standing, Stuck, Undecided};
pub use time::{LocalTime, Span, SpanRange, Time};
pub use topology::{FaultKey, Heeds, Latency, Manner, Manners, PRIORITY_USUAL, Site, Topology};
pub use transaction::{Stored, Transaction, TransactionStage};
pub use tree::{DEPTH_MAX, NAMES, Path, TreeOp};
pub use version_vector::{Context, Version, VersionVector};
pub use violation::{PropertyWord, Violation, Witness};
pub use weight::Weight;
#[doc(hidden)]
pub use words::listed_with_and;
pub use words::{Arg, ArgKind, Fact, Milli, Notice, Packed, RuleWord, VECTOR_SHOWN, fill, shown};
#[doc(hidden)]
pub use write_path::{OutageCause, WritePath};

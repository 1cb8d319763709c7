//! The vocabulary every layer shares: ids, virtual time, ballots, logs, operations, and the
//! [`Protocol`] trait that a replica implements.

crate::model::translations!(crate::model);

mod ballot;
mod cell;
mod compact_sort;
pub mod declare;
mod expr;
mod facts;
mod fingerprint;
mod ids;
mod index;
mod initial;
mod inspection;
mod interned_text;
pub mod lang;
pub mod late;
pub mod lie;
mod literals;
mod log;
pub mod mvcc;
mod names;
mod operation;
mod operation_text;
pub mod picture;
mod prediction;
mod property_status;
mod protocol;
pub mod rounds;
mod rule;
mod settings;
mod signed;
pub mod sliced;
mod spec;
mod time;
mod topology;
mod transaction;
mod tree;
mod version_vector;
mod violation;
mod weight;
mod write_path;

pub use crate::{languages, said, translations};
pub use ballot::Ballot;
pub use cell::{CellState, StateCell};
pub use compact_sort::CompactSort;
pub use expr::Expr;
pub use facts::join_with_and;
pub use facts::{
    Arg, ArgKind, DISPLAYED_VECTOR_ENTRIES_MAX, Fact, Milli, NoticeLevel, Packed, RuleSpec, fill_template,
    write_arg,
};
pub use fingerprint::Fingerprint;
pub use ids::{NODES_MAX, NodeId, NodeSet};
pub use index::Index;
pub use initial::InitialNode;
pub use inspection::{
    Inspection, InspectorField, Lease, Mass, QuorumProgress, RegisterVersion, ResourceAccess,
};
pub use interned_text::InternedText;
pub use interned_text::is_control;
pub use lang::{Lang, LocalizedDisplay, Punctuation, Text};
pub use lie::{Forge, Forgery, Lie};
pub use literals::KeyValueLiterals;
pub use log::{Entry, EntryId, Log, LogBase, Term};
pub use names::Names;
pub use names::{Alias, AliasScope};
pub use operation::{ClientId, ClientOperation, Command, Key, Op, Outcome, RequestId, Value};
pub use prediction::PredictedMetric;
pub use property_status::{InconclusivePeriod, MissedDeadline, PropertyKind, PropertyResult, PropertyStatus};
pub use protocol::{
    ActiveConfiguration, Durable, Effect, Effects, Input, LegacyMessageNumbering, Message, Protocol, Setup,
    StepContext, TimerKind, WithLog,
};
pub use protocol::{DiskInputFilter, FailoverAgentInputFilter};
pub use rule::{Phase, Rule, WEIGHT_MAX};
pub use settings::{
    ChoiceSpec, LINKED_NODES, Setting, SettingGroup, SettingKind, SettingValue, Settings, link_bit,
};
pub use signed::{ForkEvidence, SignedVote, VoteLock};
pub use spec::{
    Byzantine, COPIES, Citation, EpochSpec, FOLLOW_TIMER_NAME, Flaw, MessageSpec, MessageTone,
    OverlapRequirement, PROMOTE_TIMER_NAME, PhaseSpec, PolledDeadline, RoleSpec, Spec, TimerSpec,
};
pub use time::{LocalTime, Span, SpanRange, Time};
pub use topology::{DEFAULT_PRIORITY, Latency, Site, Topology, TopologySupport};
pub use transaction::{StoredRegister, Transaction, TransactionStage};
pub(crate) use tree::FILE_NAME_COUNT;
pub use tree::{Path, TreeOp};
pub use version_vector::{CausalContext, Version, VersionVector};
pub use violation::{PropertySpec, Violation, Witness};
pub use weight::Weight;
pub use write_path::{OnDemandRecovery, OutageCause, WritePath};

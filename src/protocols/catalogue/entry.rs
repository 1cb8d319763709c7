//! Catalogue entries, and the lazy loading of their details.
//!
//! The protocols' details make up most of the page's code, but a first visit needs only one protocol. With the
//! `parts` feature, the catalogue therefore starts with only the names and the first protocol's details, without
//! its scenarios. The rest is in lazily loaded wasm parts, which call [`LoadableProtocol::fill`] to register one protocol
//! or [`fill`] to register all of them. Without the feature, everything is available from the start and these
//! functions have no effect.
//!
//! The `separate-first` feature also leaves out the first protocol's details. They are then registered like those of any
//! other protocol, or in a reduced form by [`register_first_protocol`].

use super::{BoundedSystemBuilder, Details, ENTRIES, Listed};
use crate::check::Monitor;
use crate::check::linear::Model;
use crate::explore::BoundedSystem;
use crate::model::late::{FunctionTable, LazyTable};
use crate::model::picture::Layout;
use crate::model::{NodeSet, Rule, Settings, Setup, Spec, Text, Time};
use crate::sim::{Plan, SimulatedRun};
use std::ops::Deref;
use std::sync::OnceLock;

/// A protocol in the catalogue. It holds the protocol's names and dereferences to its [`Details`].
#[derive(Clone, Debug)]
pub struct Entry {
    /// The protocol's ID in scenario files.
    pub id: &'static str,
    /// The protocol's display name.
    pub name: Text,
    /// The first problem that the protocol solves. Unlike the other details, it is known before the protocol is loaded.
    #[doc(hidden)]
    pub main_problem: Option<super::Problem>,
    preloaded: Option<ProtocolImpl>,
    lazily_loaded: OnceLock<ProtocolImpl>,
    pub(super) third_party: Option<ThirdPartyProtocol>,
}

/// A protocol's catalogue details, with type-erased functions that lay out its diagram and start its simulation.
#[derive(Clone, Copy, Debug)]
pub(super) struct ProtocolImpl {
    pub(super) details: &'static Details,
    pub(super) group_quorum_rules: fn(&Setup<'_>) -> Vec<Rule>,
    pub(super) layout: fn(&Setup<'_>) -> Layout,
    pub(super) start_run: fn(&'static Entry, Plan, &Settings, Time) -> Box<dyn SimulatedRun>,
}

impl ProtocolImpl {
    pub(super) const fn of<P: Listed>() -> Self {
        Self {
            details: const { &P::DETAILS },
            group_quorum_rules: super::group_quorum_rules::<P>,
            layout: |setup| P::layout(&P::configure(setup)),
            start_run: super::start_run::<P>,
        }
    }
}

/// The extra data in the entry of a protocol from another crate.
#[derive(Clone, Copy, Debug)]
pub(super) struct ThirdPartyProtocol {
    type_path: Option<&'static str>,
    pub(super) build_bounded_system: BoundedSystemBuilder,
}

impl Entry {
    /// Creates a protocol's catalogue entry. Unless `is_preloaded` is set, it holds only the names until the
    /// protocol's code is loaded.
    pub(super) const fn new(protocol: ProtocolImpl, is_preloaded: bool) -> Self {
        Self {
            id: protocol.details.spec.id,
            name: protocol.details.spec.name,
            main_problem: protocol.details.about.solves.first().copied(),
            preloaded: if is_preloaded { Some(protocol) } else { None },
            lazily_loaded: OnceLock::new(),
            third_party: None,
        }
    }

    /// Creates the entry for a protocol from another crate, to pass to [`register`]. `path` is the Rust path of its
    /// type.
    #[must_use]
    pub fn guest<P: Listed>(path: &'static str) -> Self {
        Self {
            third_party: Some(ThirdPartyProtocol {
                type_path: Some(path),
                build_bounded_system: BoundedSystem::new::<P>,
            }),
            ..Self::new(ProtocolImpl::of::<P>(), true)
        }
    }

    /// Creates an entry for a protocol whose details are built at run time, such as a script. The entry is leaked
    /// and is not added to the catalogue.
    #[must_use]
    pub fn unlisted<P: Listed>(details: Details) -> &'static Self {
        let protocol = ProtocolImpl { details: Box::leak(Box::new(details)), ..ProtocolImpl::of::<P>() };
        let third_party =
            Some(ThirdPartyProtocol { type_path: None, build_bounded_system: BoundedSystem::new::<P> });
        Box::leak(Box::new(Self { third_party, ..Self::new(protocol, true) }))
    }

    /// Creates an entry for a system that is only known from a recording. The entry is not in the catalogue and has
    /// no implementation, so it must not be simulated or explored.
    #[must_use]
    pub fn recorded(spec: &'static Spec, model: Model) -> &'static Self {
        let system = ProtocolImpl {
            details: Box::leak(Box::new(Details { model: Some(model), ..Details::from_spec(spec) })),
            group_quorum_rules: |_| Vec::new(),
            layout: |_| Layout::default(),
            start_run: |_, _, _, _| unreachable!("a recording is played, not simulated"),
        };
        Box::leak(Box::new(Self::new(system, true)))
    }

    /// Returns the Rust path of the protocol's type, if it comes from another crate.
    pub fn guest_path(&self) -> Option<&'static str> {
        self.third_party?.type_path
    }

    /// Returns the protocol's details, or `None` if they have not been loaded yet.
    pub fn details(&self) -> Option<&'static Details> {
        self.loaded_implementation().map(|protocol| protocol.details)
    }

    /// Returns the quorum rule of each group if the cluster consists of groups that decide separately, and an empty
    /// list otherwise.
    pub fn groups(&self, setup: &Setup<'_>) -> Vec<Rule> {
        (self.implementation().group_quorum_rules)(setup)
    }

    /// Returns the layout of the protocol's diagram.
    pub fn layout(&self, setup: &Setup<'_>) -> Layout {
        (self.implementation().layout)(setup)
    }

    /// Returns whether the protocol's code and all its scenarios have been loaded.
    #[doc(hidden)]
    pub fn is_fully_loaded(&self) -> bool {
        !cfg!(feature = "parts") || self.third_party.is_some() || self.lazily_loaded.get().is_some()
    }

    fn loaded_implementation(&self) -> Option<&ProtocolImpl> {
        let first =
            || Some(&FIRST_PROTOCOL.get_if_registered()?.0).filter(|first| first.details.spec.id == self.id);
        self.lazily_loaded.get().or(self.preloaded.as_ref()).or_else(first)
    }

    pub(super) fn implementation(&self) -> &ProtocolImpl {
        self.loaded_implementation().expect("a protocol is fetched before it is opened")
    }
}

/// The list of all protocols, which is frozen when it is first read. This is the type of [`PROTOCOLS`].
#[derive(Debug)]
pub struct Protocols(OnceLock<&'static [Entry]>);

static PROTOCOL_LIST: Protocols = Protocols(OnceLock::new());

/// Every protocol, in the order of the menus.
pub static PROTOCOLS: &Protocols = &PROTOCOL_LIST;

impl Deref for Protocols {
    type Target = [Entry];

    fn deref(&self) -> &[Entry] {
        self.0.get_or_init(|| &ENTRIES)
    }
}

impl<'a> IntoIterator for &'a Protocols {
    type Item = &'a Entry;
    type IntoIter = std::slice::Iter<'a, Entry>;

    fn into_iter(self) -> Self::IntoIter {
        self.iter()
    }
}

/// Adds protocols from other crates to the front of [`PROTOCOLS`], and returns whether the list now contains them.
/// The list is frozen after the first read or registration.
#[must_use]
pub fn register(guests: &[Entry]) -> bool {
    let all = PROTOCOL_LIST.0.get_or_init(|| [guests, &ENTRIES].concat().leak());
    guests.iter().all(|guest| all.iter().any(|known| known.guest_path() == guest.guest_path()))
}

impl PartialEq for Entry {
    fn eq(&self, other: &Self) -> bool {
        self.id == other.id
    }
}

impl Deref for Entry {
    type Target = Details;

    fn deref(&self) -> &Details {
        self.implementation().details
    }
}

/// The checks that are loaded lazily, because the page's first frame does not need them.
pub(super) struct LazyChecks {
    pub(super) with_byzantine_checks: fn(Monitor, NodeSet) -> Monitor,
}

impl FunctionTable for LazyChecks {
    const TABLE: &'static Self = &Self { with_byzantine_checks: Monitor::with_liars };
}

pub(super) static LAZY_CHECKS: LazyTable<LazyChecks> = LazyTable::empty();

/// Adds the linearizability check. Its code is as large as a protocol, so it is loaded with the protocols that use it.
pub(super) struct AddLinearizabilityCheck(pub(super) fn(Monitor, Model) -> Monitor);

impl FunctionTable for AddLinearizabilityCheck {
    const TABLE: &'static Self = &Self(Monitor::with_clients);
}

pub(super) static LINEARIZABILITY_CHECK: LazyTable<AddLinearizabilityCheck> = LazyTable::empty();

/// The first protocol, with only what its sandbox needs. It has no checks, because the playground repeats the run
/// with them once the rest is loaded.
struct FirstProtocol(ProtocolImpl);

const UNCHECKED_FIRST: &Details = &Details { properties: Vec::new, ..*super::FIRST.details };

impl FunctionTable for FirstProtocol {
    const TABLE: &'static Self = &Self(ProtocolImpl { details: UNCHECKED_FIRST, ..super::FIRST });
}

static FIRST_PROTOCOL: LazyTable<FirstProtocol> = LazyTable::empty();

/// Makes the first protocol's sandbox runnable in a build with the `separate-first` feature.
pub fn register_first_protocol() {
    FIRST_PROTOCOL.register();
}

/// Registers the details of every protocol and the lazily loaded checks.
pub fn fill() {
    fill_checks();
    LINEARIZABILITY_CHECK.register();
    crate::check::linear::register_collection_checkers();
    for (entry, protocol) in ENTRIES.iter().zip(super::ALL) {
        entry.lazily_loaded.get_or_init(|| *protocol);
    }
}

/// Registers the lazily loaded checks and state machines that the built-in protocols share.
pub fn fill_checks() {
    LAZY_CHECKS.register();
    crate::check::ServiceStatus::register_recovery_check();
    crate::machines::Machine::register_lazy_functions();
}

/// The details and the code of one built-in protocol.
#[derive(Debug)]
pub struct LoadableProtocol {
    protocol: ProtocolImpl,
    register_own_checks: fn(),
}

impl LoadableProtocol {
    pub(super) const fn of<P: Listed>() -> Self {
        let protocol = ProtocolImpl::of::<P>();
        let register_own_checks: fn() =
            if protocol.details.model.is_some() { || LINEARIZABILITY_CHECK.register() } else { || () };
        Self { protocol, register_own_checks }
    }

    /// Registers the protocol in the catalogue. Running it also requires [`fill_checks`].
    pub fn fill(&self) {
        (self.register_own_checks)();
        if let Some(entry) = ENTRIES.iter().find(|entry| entry.id == self.protocol.details.spec.id) {
            entry.lazily_loaded.get_or_init(|| self.protocol);
        }
    }
}

/// Generates the list of built-in protocols from their node types. Code that the initial download does not need
/// goes into separate lists.
macro_rules! entries {
    ($first:ident::$first_type:ident, $($folder:ident::$type:ident,)*) => {
        use entry::ProtocolImpl;

        const ALL: &[ProtocolImpl] =
            &[ProtocolImpl::of::<$crate::$first::$first_type>(), $(ProtocolImpl::of::<$crate::$folder::$type>()),*];

        /// The first protocol, without its scenarios and the checks of liveness.
        const FIRST: ProtocolImpl = ProtocolImpl {
            details: &Details {
                scenarios: &[],
                goals: |_| Goals::default(),
                ..*ALL[0].details
            },
            ..ALL[0]
        };

        static ENTRIES: [Entry; ALL.len()] = [
            Entry::new(if cfg!(feature = "parts") { FIRST } else { ALL[0] }, !cfg!(feature = "separate-first")),
            $(Entry::new(ProtocolImpl::of::<$crate::$folder::$type>(), !cfg!(feature = "parts"))),*
        ];

        /// One static per built-in protocol, so that a wasm part can link one protocol without the others.
        #[doc(hidden)]
        #[expect(non_upper_case_globals, reason = "they are named after the types of the nodes")]
        pub mod separate {
            use super::entry::LoadableProtocol;

            pub static $first_type: LoadableProtocol = LoadableProtocol::of::<$crate::$first::$first_type>();
            $(pub static $type: LoadableProtocol = LoadableProtocol::of::<$crate::$folder::$type>();)*
        }

        /// Passes the names in [`separate`] to another macro, in the order of the list.
        #[doc(hidden)]
        #[macro_export]
        macro_rules! with_protocol_names {
            ($then:ident) => { $then! { $first_type $($type)* } };
        }
        #[doc(hidden)]
        pub use with_protocol_names;

        #[cfg(test)]
        $crate::disk_tests::storms!($first::$first_type, $($folder::$type),*);

        /// The constructor of the model checker's system for each entry.
        static EXPLORE: &[BoundedSystemBuilder] = &[
            BoundedSystem::new::<$crate::$first::$first_type>,
            $(BoundedSystem::new::<$crate::$folder::$type>),*
        ];
    };
}
pub(super) use entries;

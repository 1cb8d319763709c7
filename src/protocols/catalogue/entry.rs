//! Catalogue entries, and the lazy loading of their details.
//!
//! The protocols' details make up most of the page's code, but a first visit needs only one protocol. With the
//! `parts` feature, the catalogue therefore starts with only the names and the first protocol's details, without
//! its scenarios. The rest is in lazily loaded wasm parts, which call [`Separate::fill`] to register one protocol
//! or [`fill`] to register all of them. Without the feature, everything is available from the start and these
//! functions have no effect.

use super::{Details, ENTRIES, Explore, Listed};
use crate::check::Monitor;
use crate::check::linear::Model;
use crate::explore::Bounded;
use crate::model::late::{Functions, Late};
use crate::model::picture::Layout;
use crate::model::{NodeSet, Rule, Settings, Setup, Spec, Text, Time};
use crate::sim::{Cluster, Plan};
use std::ops::Deref;
use std::sync::OnceLock;

/// A protocol in the catalogue. It holds the protocol's names and dereferences to its [`Details`].
#[derive(Clone, Debug)]
pub struct Entry {
    /// The protocol's ID in scenario files.
    pub id: &'static str,
    /// The protocol's display name.
    pub name: Text,
    there: Option<Runnable>,
    fetched: OnceLock<Runnable>,
    pub(super) guest: Option<Guest>,
}

/// A protocol's catalogue details, with type-erased functions that lay out its diagram and start its simulation.
#[derive(Clone, Copy, Debug)]
pub(super) struct Runnable {
    pub(super) details: &'static Details,
    pub(super) groups: fn(&Setup<'_>) -> Vec<Rule>,
    pub(super) layout: fn(&Setup<'_>) -> Layout,
    pub(super) start: fn(&'static Entry, Plan, &Settings, Time) -> Box<dyn Cluster>,
}

impl Runnable {
    pub(super) const fn of<P: Listed>() -> Self {
        Self {
            details: const { &P::DETAILS },
            groups: super::groups::<P>,
            layout: |setup| P::layout(&P::configure(setup)),
            start: super::start::<P>,
        }
    }
}

/// The extra data in the entry of a protocol from another crate.
#[derive(Clone, Copy, Debug)]
pub(super) struct Guest {
    path: Option<&'static str>,
    pub(super) explore: Explore,
}

impl Entry {
    /// Creates a protocol's catalogue entry. Unless `is_preloaded` is set, it holds only the names until the
    /// protocol's code is loaded.
    pub(super) const fn new(protocol: Runnable, is_there: bool) -> Self {
        Self {
            id: protocol.details.spec.id,
            name: protocol.details.spec.name,
            there: if is_there { Some(protocol) } else { None },
            fetched: OnceLock::new(),
            guest: None,
        }
    }

    /// Creates the entry for a protocol from another crate, to pass to [`register`]. `path` is the Rust path of its
    /// type.
    #[must_use]
    pub fn guest<P: Listed>(path: &'static str) -> Self {
        Self {
            guest: Some(Guest { path: Some(path), explore: Bounded::new::<P> }),
            ..Self::new(Runnable::of::<P>(), true)
        }
    }

    /// Creates an entry for a protocol whose details are built at run time, such as a script. The entry is leaked
    /// and is not added to the catalogue.
    #[must_use]
    pub fn unlisted<P: Listed>(details: Details) -> &'static Self {
        let protocol = Runnable { details: Box::leak(Box::new(details)), ..Runnable::of::<P>() };
        let guest = Some(Guest { path: None, explore: Bounded::new::<P> });
        Box::leak(Box::new(Self { guest, ..Self::new(protocol, true) }))
    }

    /// Creates an entry for a system that is only known from a recording. The entry is not in the catalogue and has
    /// no implementation, so it must not be simulated or explored.
    #[must_use]
    pub fn recorded(spec: &'static Spec, model: Model) -> &'static Self {
        let system = Runnable {
            details: Box::leak(Box::new(Details { model: Some(model), ..Details::bare(spec) })),
            groups: |_| Vec::new(),
            layout: |_| Layout::default(),
            start: |_, _, _, _| unreachable!("a recording is played, not simulated"),
        };
        Box::leak(Box::new(Self::new(system, true)))
    }

    /// Returns the Rust path of the protocol's type, if it comes from another crate.
    pub fn guest_path(&self) -> Option<&'static str> {
        self.guest?.path
    }

    /// Returns the protocol's details, or `None` if they have not been loaded yet.
    pub fn details(&self) -> Option<&'static Details> {
        self.loaded().map(|protocol| protocol.details)
    }

    /// Returns the quorum rule of each group if the cluster consists of groups that decide separately, and an empty
    /// list otherwise.
    pub fn groups(&self, setup: &Setup<'_>) -> Vec<Rule> {
        (self.runnable().groups)(setup)
    }

    /// Returns the layout of the protocol's diagram.
    pub fn layout(&self, setup: &Setup<'_>) -> Layout {
        (self.runnable().layout)(setup)
    }

    /// Returns whether the protocol's code and all its scenarios have been loaded.
    #[doc(hidden)]
    pub fn is_complete(&self) -> bool {
        !cfg!(feature = "parts") || self.guest.is_some() || self.fetched.get().is_some()
    }

    fn loaded(&self) -> Option<&Runnable> {
        self.fetched.get().or(self.there.as_ref())
    }

    pub(super) fn runnable(&self) -> &Runnable {
        self.loaded().expect("a protocol is fetched before it is opened")
    }
}

/// The list of all protocols, which is frozen when it is first read. This is the type of [`PROTOCOLS`].
#[derive(Debug)]
pub struct Protocols(OnceLock<&'static [Entry]>);

static LIST: Protocols = Protocols(OnceLock::new());

/// Every protocol, in the order of the menus.
pub static PROTOCOLS: &Protocols = &LIST;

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
    let all = LIST.0.get_or_init(|| [guests, &ENTRIES].concat().leak());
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
        self.runnable().details
    }
}

/// The checks that are loaded lazily, because the page's first frame does not need them.
pub(super) struct Checks {
    /// Adds the linearizability check, whose code is as large as a protocol and its simulator.
    pub(super) with_clients: fn(Monitor, Model) -> Monitor,
    pub(super) with_liars: fn(Monitor, NodeSet) -> Monitor,
}

impl Functions for Checks {
    const TABLE: &'static Self =
        &Self { with_clients: Monitor::with_clients, with_liars: Monitor::with_liars };
}

pub(super) static CHECKS: Late<Checks> = Late::empty();

/// Registers the details of every protocol and the lazily loaded checks.
pub fn fill() {
    fill_checks();
    crate::check::linear::fill();
    for (entry, protocol) in ENTRIES.iter().zip(super::ALL) {
        entry.fetched.get_or_init(|| *protocol);
    }
}

/// Registers the lazily loaded checks and state machines that the built-in protocols need.
#[doc(hidden)]
pub fn fill_checks() {
    CHECKS.fill();
    crate::check::Service::fill();
    crate::machines::Machine::fill();
}

/// The details and the code of one built-in protocol.
#[derive(Debug)]
pub struct Separate(pub(super) Runnable);

impl Separate {
    /// Registers the protocol in the catalogue. Running it also requires [`fill_checks`].
    pub fn fill(&self) {
        if let Some(entry) = ENTRIES.iter().find(|entry| entry.id == self.0.details.spec.id) {
            entry.fetched.get_or_init(|| self.0);
        }
    }
}

/// Generates the list of built-in protocols from their node types. Code that the initial download does not need
/// goes into separate lists.
macro_rules! entries {
    ($first:ident::$first_type:ident, $($folder:ident::$type:ident,)*) => {
        use entry::Runnable;

        const ALL: &[Runnable] =
            &[Runnable::of::<$crate::$first::$first_type>(), $(Runnable::of::<$crate::$folder::$type>()),*];

        /// The first protocol, without its scenarios and the checks of liveness.
        const FIRST: Runnable = Runnable {
            details: &Details {
                scenarios: &[],
                goals: |_| Goals::default(),
                ..*ALL[0].details
            },
            ..ALL[0]
        };

        static ENTRIES: [Entry; ALL.len()] = [
            Entry::new(if cfg!(feature = "parts") { FIRST } else { ALL[0] }, true),
            $(Entry::new(Runnable::of::<$crate::$folder::$type>(), !cfg!(feature = "parts"))),*
        ];

        /// One static per built-in protocol, so that a wasm part can link one protocol without the others.
        #[doc(hidden)]
        #[expect(non_upper_case_globals, reason = "they are named after the types of the nodes")]
        pub mod separate {
            use super::entry::{Runnable, Separate};

            pub static $first_type: Separate = Separate(Runnable::of::<$crate::$first::$first_type>());
            $(pub static $type: Separate = Separate(Runnable::of::<$crate::$folder::$type>());)*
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
        static EXPLORE: &[Explore] = &[
            Bounded::new::<$crate::$first::$first_type>,
            $(Bounded::new::<$crate::$folder::$type>),*
        ];
    };
}
pub(super) use entries;

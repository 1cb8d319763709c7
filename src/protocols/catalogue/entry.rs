//! A protocol in the list of all, and the details behind it.
//!
//! Problem: the details of all protocols are most of what the page would load, and a first visit needs
//! those of one. Idea: the list holds names. Built with the feature `parts`, only the first protocol has its
//! details from the start, without its scenarios; everything else lies in parts of the page that are
//! fetched later. There [`Separate::fill`] hands in one protocol, and [`fill`] all of them. Everywhere else all is there, and
//! these functions change nothing.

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

/// A protocol in the list of all: its names, and behind them its [`Details`].
#[derive(Clone, Debug)]
pub struct Entry {
    /// Its name in scenario files.
    pub id: &'static str,
    /// Its name for people.
    pub name: Text,
    there: Option<Runnable>,
    fetched: OnceLock<Runnable>,
    pub(super) guest: Option<Guest>,
}

/// The details of a protocol, and the code that is compiled for its type.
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

/// The additions to the entry of a protocol from another crate.
#[derive(Clone, Copy, Debug)]
pub(super) struct Guest {
    path: Option<&'static str>,
    pub(super) explore: Explore,
}

impl Entry {
    /// An entry that has its details from the start, or gets them later.
    pub(super) const fn new(protocol: Runnable, is_there: bool) -> Self {
        Self {
            id: protocol.details.spec.id,
            name: protocol.details.spec.name,
            there: if is_there { Some(protocol) } else { None },
            fetched: OnceLock::new(),
            guest: None,
        }
    }

    /// The entry of a protocol from another crate, for [`register`]. `path` names its type in Rust.
    #[must_use]
    pub fn guest<P: Listed>(path: &'static str) -> Self {
        Self {
            guest: Some(Guest { path: Some(path), explore: Bounded::new::<P> }),
            ..Self::new(Runnable::of::<P>(), true)
        }
    }

    /// The entry of a protocol whose details are made at run time, such as a script. It is in no list, and never freed.
    #[must_use]
    pub fn unlisted<P: Listed>(details: Details) -> &'static Self {
        let protocol = Runnable { details: Box::leak(Box::new(details)), ..Runnable::of::<P>() };
        let guest = Some(Guest { path: None, explore: Bounded::new::<P> });
        Box::leak(Box::new(Self { guest, ..Self::new(protocol, true) }))
    }

    /// The entry of a system that is only known from a recording. It is in no list and has no code, so it must not
    /// be opened or explored.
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

    /// The path of its type in Rust, if it comes from another crate.
    pub fn guest_path(&self) -> Option<&'static str> {
        self.guest?.path
    }

    /// Its details, if they are there.
    pub fn details(&self) -> Option<&'static Details> {
        self.loaded().map(|protocol| protocol.details)
    }

    /// The rule of each group, if the cluster consists of groups that decide separately; otherwise empty.
    pub fn groups(&self, setup: &Setup<'_>) -> Vec<Rule> {
        (self.runnable().groups)(setup)
    }

    /// The layout that the protocol declares for its picture.
    pub fn layout(&self, setup: &Setup<'_>) -> Layout {
        (self.runnable().layout)(setup)
    }

    /// Whether its code and all its scenarios are there.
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

/// The type of [`PROTOCOLS`]: a slice that is fixed when it is first read.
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

/// Puts protocols of other crates at the head of [`PROTOCOLS`]. Returns whether the list has them now: it cannot
/// change once it has been read or added to.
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

/// The checks that the first picture of the page does without.
pub(super) struct Checks {
    /// The check of the answers to clients takes as much code as a protocol and its simulator.
    pub(super) with_clients: fn(Monitor, Model) -> Monitor,
    pub(super) with_liars: fn(Monitor, NodeSet) -> Monitor,
}

impl Functions for Checks {
    const TABLE: &'static Self =
        &Self { with_clients: Monitor::with_clients, with_liars: Monitor::with_liars };
}

pub(super) static CHECKS: Late<Checks> = Late::empty();

/// Hands in the details of every protocol, and the late checks.
pub fn fill() {
    fill_checks();
    crate::check::linear::fill();
    for (entry, protocol) in ENTRIES.iter().zip(super::ALL) {
        entry.fetched.get_or_init(|| *protocol);
    }
}

/// Hands in the late checks and state machines that runs of the built-in protocols need.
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
    /// Hands the protocol in. Its runs also need [`fill_checks`].
    pub fn fill(&self) {
        if let Some(entry) = ENTRIES.iter().find(|entry| entry.id == self.0.details.spec.id) {
            entry.fetched.get_or_init(|| self.0);
        }
    }
}

/// Writes the list of the built-in protocols from the types of their nodes. Code that the first download does not
/// need goes into separate lists.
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

        /// Each built-in protocol on its own, so that a part of the page can name one without the others.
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

        /// The explorer's system for each entry.
        static EXPLORE: &[Explore] = &[
            Bounded::new::<$crate::$first::$first_type>,
            $(Bounded::new::<$crate::$folder::$type>),*
        ];
    };
}
pub(super) use entries;

//! The parts of a protocol, each declared once. Each declaration gives the Rust type, its code in a trace,
//! the table that pictures, documents and checks use, and the texts in every language.
//!
//! The declaration contains the English text. The [translations](super::lang) are in files beside it (`zh.txt`),
//! one line each: `rule.GrantVote = …`. [`Turn`](super::Turn) has the rest of what a
//! protocol needs; `protocols/vote` is the simplest example.
//!
//! | macro | declares |
//! |---|---|
//! | `reasons!` | the rules by which a node acts; the doc comment of a rule is the sentence that people read |
//! | `variants!` | the messages: an enum whose variants are structs, so that a handler takes a message whole |
//! | `messages!` | the names of the messages, how they are drawn, and their facts |
//! | `timers!`, `roles!`, `phases!` | the timers, roles and phases |
//! | `settings!`, `choices!`, `flaws!` | the settings, as a struct with one field each |
//! | `fields!` | the lines of a node's state in the inspector |

use super::{ArgKind, Packed, SettingKind, SettingValue, Settings, Span, SpanRange};
use std::ops::RangeInclusive;

/// The kind of a fact, taken from the return type of the function that reads it from a message.
pub const fn kind<M: 'static, T: Packed>(_fact: fn(&'static M) -> T) -> ArgKind {
    T::KIND
}

/// A range of lengths in ms: its limits and its default.
#[must_use]
pub const fn range(limits: RangeInclusive<u64>, usual: RangeInclusive<u64>) -> SettingKind {
    let default = SpanRange { least: Span::ms(*usual.start()), most: Span::ms(*usual.end()) };
    SettingKind::Range { least: Span::ms(*limits.start()), most: Span::ms(*limits.end()), default }
}

/// A length of time in ms: its limits and its default.
#[must_use]
pub const fn span(limits: RangeInclusive<u64>, usual: u64) -> SettingKind {
    let (least, most) = (Span::ms(*limits.start()), Span::ms(*limits.end()));
    SettingKind::Span { least, most, default: Span::ms(usual) }
}

/// A whole number: its limits and its default.
#[must_use]
pub const fn number(limits: RangeInclusive<u32>, usual: u32) -> SettingKind {
    SettingKind::Number { least: *limits.start(), most: *limits.end(), default: usual }
}

/// A switch with its default.
#[must_use]
pub const fn switch(default: bool) -> SettingKind {
    SettingKind::Switch { default }
}

/// A type that a setting's value can have.
pub trait Settable: Sized {
    /// The value converted to this type; `None` if the setting is of another kind.
    fn of(value: SettingValue) -> Option<Self>;
}

macro_rules! settable {
    ($($kind:ty: $variant:ident),*) => { $(
        impl Settable for $kind {
            fn of(value: SettingValue) -> Option<Self> {
                if let SettingValue::$variant(value) = value { Some(value) } else { None }
            }
        }
    )* };
}
settable!(Span: Span, SpanRange: Range, bool: Switch, u32: Number, u128: Links);

/// The value of the setting `id` in a run.
///
/// # Panics
/// If the setting is missing or of another kind than `T`: a mistake in the declaration, which the first run
/// of the protocol shows.
#[must_use]
pub fn set<T: Settable>(settings: &Settings, id: &str) -> T {
    settings.get(id).and_then(T::of).unwrap_or_else(|| unreachable!("setting `{id}` is of another kind"))
}

/// Declares the rules by which a node acts, each with its facts, its notice level and its place in the paper.
/// The doc comment is the sentence that people read, with `{me}` and the facts filled in.
///
/// ```ignore
/// reasons! {
///     /// The rules of Raft.
///     pub enum Why {
///         /// {me} votes for {candidate} in term {term}.
///         GrantVote { candidate: NodeId, term: Term } Step "Raft §5.2",
///     }
/// }
/// // zh.txt: rule.GrantVote = {me} 在任期 {term} 投票给 {candidate}。
/// ```
///
/// The codes of an `enum More after Why` follow those of `Why`, so that a public list of rules can stay as it is.
#[macro_export]
macro_rules! reasons {
    (
        $(#[$doc:meta])* $vis:vis enum $name:ident $(after $earlier:ident)? {
            $( $(#[doc = $en:literal])+ $rule:ident { $($field:ident: $kind:ty),* $(,)? } $notice:ident $cite:literal ),+ $(,)?
        }
    ) => {
        $(#[$doc])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        #[allow(missing_docs, reason = "the facts are named in the sentence")]
        $vis enum $name { $( $(#[doc = $en])+ $rule { $($field: $kind),* } ),+ }

        impl $name {
            /// The words of every rule, in the order of their codes.
            pub const WORDS: &'static [$crate::model::RuleWord] = &[$( $crate::model::RuleWord {
                name: stringify!($rule),
                cite: $cite,
                notice: $crate::model::Notice::$notice,
                args: &[$((stringify!($field), <$kind as $crate::model::Packed>::KIND)),*],
                text: text!(
                    concat!("rule.", stringify!($rule)), concat!($($en),+).trim_ascii()
                ),
            } ),+];
        }

        impl From<$name> for $crate::model::Fact {
            // Where a rule is named, the match folds to its one arm.
            #[cfg_attr(not(debug_assertions), inline(always))]
            fn from(why: $name) -> Self {
                #[derive(Clone, Copy)]
                enum Code { $($rule),+ }
                const FIRST: u8 = 0 $(+ $earlier::WORDS.len() as u8)?;
                match why {
                    $( $name::$rule { $($field),* } => {
                        Self::of(FIRST + Code::$rule as u8, &[$($crate::model::Packed::pack($field)),*])
                    } ),+
                }
            }
        }
    };
}

/// Declares an enum, each variant of which is a struct of the same name. Functions can then take a variant whole,
/// and `.into()` makes a struct the enum. The lines after the enum name fields that every variant has.
///
/// A protocol that has another one inside passes on its messages: `else` after the enum adds a variant for them, and
/// then there are no shared fields. `protocols/replicated_commit` is an example.
///
/// ```ignore
/// variants! {
///     /// What servers send each other.
///     pub enum Message {
///         /// The sender's vote.
///         Voted {
///             /// The sender's term.
///             term: Term,
///             /// Whether it votes for the receiver.
///             granted: bool,
///         },
///     }
///     /// The sender's term.
///     term: Term;
/// }
/// // turn.send(to, Voted { term, granted: true }); Message::Voted(voted) => self.on_voted(voted); message.term()
/// ```
#[macro_export]
macro_rules! variants {
    (
        $(#[$doc:meta])* $vis:vis enum $name:ident {
            $( $(#[$says:meta])+ $variant:ident { $( $(#[$what:meta])+ $field:ident: $kind:ty ),* $(,)? } ),+ $(,)?
        }
        $( else $(#[$inner_says:meta])+ $inner:ident($message:ty); )?
        $( $(#[$shared_says:meta])+ $shared:ident: $shared_kind:ty; )*
    ) => {
        $(#[$doc])*
        #[derive(Clone, Debug, PartialEq, Eq, Hash)]
        $vis enum $name { $( $(#[$says])+ $variant($variant), )+ $( $(#[$inner_says])+ $inner($message) )? }

        $(
            $(#[$says])+
            #[derive(Clone, Debug, PartialEq, Eq, Hash)]
            $vis struct $variant { $( $(#[$what])+ pub $field: $kind ),* }

            impl From<$variant> for $name {
                fn from(variant: $variant) -> Self {
                    Self::$variant(variant)
                }
            }
        )+

        impl $crate::model::Forge for $name {
            #[allow(unused_imports, unused_variables, reason = "a message need not have a field that a liar can change")]
            fn forge(&mut self, how: $crate::model::Forgery) -> bool {
                use $crate::model::lie::{Fixed as _, Part};
                match self {
                    $( Self::$variant(variant) => $( Part(&mut variant.$field).changed(how) || )* false, )+
                    $( Self::$inner(inner) => Part(inner).changed(how), )?
                }
            }
        }

        $crate::model::declare::variants!(@shared $vis $name [$($variant)+]
            $( { $(#[$shared_says])+ $shared: $shared_kind } )*);
    };
    (@shared $vis:vis $name:ident $variants:tt $( $shared:tt )*) => {
        impl $name {
            $( $crate::model::declare::variants!(@one $vis $variants $shared); )*
        }
    };
    (@one $vis:vis [$($variant:ident)+] { $(#[$says:meta])+ $shared:ident: $kind:ty }) => {
        $(#[$says])+
        #[must_use]
        $vis const fn $shared(&self) -> $kind {
            match self { $( Self::$variant(variant) => variant.$shared ),+ }
        }
    };
}

/// Declares how the messages of a type are shown, in the order of their codes. Each line has a pattern, the
/// name in the paper, a label for the picture, the tone, and the facts, the epoch first. A fact is a name
/// bound by the pattern, or has an expression after it. If one message is shown in several ways, each way has
/// its own name, and `as` gives the name in the paper.
///
/// ```ignore
/// messages! {
///     impl Message {
///         Self::Ask(Ask { motion, command }) => Ask "yes or no?" Plain { motion, value: command.op.value() },
///         Self::Answer(Answer { motion, yes: true }) => Yes "yes" Yes { motion },
///         Self::Answer(Answer { motion, yes: false }) => No "no" No { motion },
///     }
/// }
/// // Message::WORDS, and message.fact(); zh.txt: message.Ask = 赞成？
/// ```
#[macro_export]
macro_rules! messages {
    (
        impl $name:ident {
            $(
                $shape:pat $(if $guard:expr)? =>
                    $word:ident $(as $paper:literal)? $label:literal $tone:ident { $($fact:ident $(: $value:expr)?),* $(,)? }
            ),+ $(,)?
        }
        $( else $other:pat => $inner:expr; )?
    ) => {
        impl $name {
            /// The words of every message, in the order of their codes.
            #[allow(unused_variables, unreachable_patterns, reason = "a fact at a time, for its kind")]
            pub const WORDS: &'static [$crate::model::MessageWord] = &[$( $crate::model::MessageWord {
                name: $crate::model::declare::first!($($paper,)? stringify!($word)),
                label: text!(concat!("message.", stringify!($word)), $label),
                tone: $crate::model::Tone::$tone,
                args: &[$((
                    stringify!($fact),
                    $crate::model::declare::kind(|message: &'static Self| match message {
                        $shape => $crate::model::declare::first!($($value,)? $fact),
                        _ => unreachable!(),
                    }),
                )),*],
            } ),+];

            /// The message as a fact: the code of its word, and its values.
            #[inline]
            fn fact(&self) -> $crate::model::Fact {
                #[derive(Clone, Copy)]
                #[allow(clippy::upper_case_acronyms, reason = "named as in the papers")]
                enum Code { $($word),+ }
                match self {
                    $( $shape $(if $guard)? => $crate::model::Fact::of(
                        Code::$word as u8,
                        &[$($crate::model::Packed::pack($crate::model::declare::first!($($value,)? $fact))),*],
                    ), )+
                    $( $other => $inner, )?
                }
            }
        }
    };
}

/// Its first argument. A macro passes an optional value before the default.
#[macro_export]
macro_rules! first {
    ($first:expr $(, $($other:tt)*)?) => {
        $first
    };
}

/// Declares a protocol's timers and the labels of their arcs. A hidden timer has no arc, and cannot be made
/// to run out by hand. The line after `else` includes the timers of a protocol that runs inside this one.
#[macro_export]
macro_rules! timers {
    (
        $(#[$doc:meta])* $vis:vis enum $name:ident {
            $( $(#[$says:meta])+ $timer:ident $label:literal $arc:ident ),+ $(,)?
        }
        $( else $(#[$inside:meta])+ $inner:ident($kind:ty); )?
    ) => {
        $(#[$doc])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
        $vis enum $name { $( $(#[$says])+ $timer ),+ $( , $(#[$inside])+ $inner($kind) )? }

        impl $name {
            /// The words of every timer, in the order of their codes.
            pub const WORDS: &'static [$crate::model::TimerWord] = &[$( $crate::model::TimerWord {
                name: stringify!($timer),
                label: text!(concat!("timer.", stringify!($timer)), $label),
                shown: matches!($crate::model::declare::Arc::$arc, $crate::model::declare::Arc::Shown),
            } ),+];
        }

        impl $crate::model::TimerKind for $name {
            fn code(self) -> u8 {
                #[derive(Clone, Copy)]
                enum Code { $($timer),+ }
                match self {
                    $( Self::$timer => Code::$timer as u8, )+
                    $( Self::$inner(timer) => Self::WORDS.len() as u8 + timer.code(), )?
                }
            }
            fn from_code(code: u8) -> Option<Self> {
                let own = [$(Self::$timer),+].get(usize::from(code)).copied();
                $( let own = own.or_else(|| {
                    <$kind>::from_code(code.checked_sub(Self::WORDS.len() as u8)?).map(Self::$inner)
                }); )?
                own
            }
        }
    };
}

/// Whether a timer is shown as an arc around its node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Arc {
    /// It is drawn.
    Shown,
    /// It is not drawn.
    Hidden,
}

/// Declares the roles of a node, each with its name in claims and traces, its name for people, and its
/// [rank](super::RoleWord::rank), from 0 for an ordinary node to 3 for a lasting leader.
#[macro_export]
macro_rules! roles {
    (
        $(#[$doc:meta])* $vis:vis enum $name:ident {
            $( $(#[$says:meta])* $role:ident = $id:literal $label:literal $rank:literal ),+ $(,)?
        }
    ) => {
        $(#[$doc])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        #[allow(missing_docs, reason = "each is its own name")]
        $vis enum $name { $( $(#[$says])* $role ),+ }

        impl $name {
            /// The words of every role, in the order of their codes.
            pub const WORDS: &'static [$crate::model::RoleWord] = &[$( $crate::model::RoleWord {
                id: $id,
                name: text!(concat!("role.", $id), $label),
                rank: $rank,
            } ),+];
        }
    };
}

/// Declares the phases that need a quorum. Each becomes a constant with its index among the thresholds.
#[macro_export]
macro_rules! phases {
    ($( $(#[$doc:meta])+ $vis:vis $phase:ident = $id:literal $label:literal; )+) => {
        #[allow(non_camel_case_types, clippy::upper_case_acronyms, reason = "named as the constants")]
        enum PhasePlace { $($phase),+ }
        $( $(#[$doc])+ $vis const $phase: usize = PhasePlace::$phase as usize; )+

        /// The words of every phase, in this order.
        const PHASES: &[$crate::model::PhaseWord] = &[$( $crate::model::PhaseWord {
            id: $id,
            name: text!(concat!("phase.", $id), $label),
        } ),+];
    };
}

/// Declares a setting with a few options. The default is the first one, unless `usually` names another.
#[macro_export]
macro_rules! choices {
    (
        $(#[$doc:meta])* $vis:vis enum $name:ident $(usually $usual:ident)? {
            $( $(#[$says:meta])* $choice:ident = $id:literal $label:literal ),+ $(,)?
        }
    ) => {
        $(#[$doc])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
        #[allow(missing_docs, reason = "each is its own name")]
        $vis enum $name { $( $(#[$says])* $choice ),+ }

        impl $name {
            const OPTIONS: &'static [$crate::model::ChoiceWord] = &[$( $crate::model::ChoiceWord {
                id: $id,
                name: text!(concat!("choice.", $id), $label),
            } ),+];
            /// The kind of the setting: its options and its default.
            pub const KIND: $crate::model::SettingKind = $crate::model::SettingKind::Choice {
                options: Self::OPTIONS,
                default: $crate::model::declare::first!($(Self::$usual as u8,)? 0),
            };

            /// Its name for people.
            #[must_use]
            pub fn name(self) -> $crate::model::Text {
                Self::OPTIONS[self as usize].name
            }
        }

        impl $crate::model::declare::Settable for $name {
            fn of(value: $crate::model::SettingValue) -> Option<Self> {
                let $crate::model::SettingValue::Choice(place) = value else { return None };
                [$(Self::$choice),+].get(usize::from(place)).copied()
            }
        }
    };
}

/// Declares the settings of a protocol, one field each, with the name in scenario files, the name for people,
/// the heading and the kind. The doc comment is the help text that people read. A setting that several
/// protocols share is declared as a constant, and the field refers to it.
///
/// ```ignore
/// settings! {
///     /// What can be set.
///     pub struct Set {
///         /// How often a leader makes itself heard.
///         heartbeat: Span = ("heartbeat", "Heartbeat", Timing, span(1..=10_000, 50)),
///         work: SpanRange = (WORK),
///     }
/// }
/// settings! {
///     /// How long a client works between what it reads and what it writes.
///     pub const WORK = ("work", "Work under the lock", Timing, range(0..=60_000, 30..=50));
/// }
/// // Set::SETTINGS, and Set::of(settings); zh.txt: setting.heartbeat = 心跳间隔, help.heartbeat = …
/// ```
#[macro_export]
macro_rules! settings {
    (@one [$($help:literal)+] ($id:literal, $label:literal, $group:ident, $kind:expr)) => {
        $crate::model::Setting {
            id: $id,
            name: text!(concat!("setting.", $id), $label),
            help: text!(concat!("help.", $id), concat!($($help),+).trim_ascii()),
            group: $crate::model::SettingGroup::$group,
            kind: $kind,
        }
    };
    (@one [$($help:literal)*] ($shared:expr)) => { $shared };
    ($( $(#[doc = $help:literal])+ $vis:vis const $name:ident = $setting:tt; )+) => { $(
        $(#[doc = $help])+
        $vis const $name: $crate::model::Setting =
            $crate::model::declare::settings!(@one [$($help)+] $setting);
    )+ };
    (
        $(#[$doc:meta])* $vis:vis struct $name:ident {
            $( $(#[doc = $help:literal])* $field:ident: $kind:ty = $setting:tt ),+ $(,)?
        }
    ) => {
        $(#[$doc])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        #[allow(missing_docs, reason = "a setting of several protocols is described where it is declared")]
        $vis struct $name { $( $(#[doc = $help])* $vis $field: $kind ),+ }

        impl $name {
            /// All settings, in the order of the fields.
            pub const SETTINGS: &'static [$crate::model::Setting] =
                &[$( $crate::model::declare::settings!(@one [$($help)*] $setting) ),+];

            /// The values that a run uses.
            #[must_use]
            pub fn of(settings: &$crate::model::Settings) -> Self {
                let mut ids = Self::SETTINGS.iter().map(|setting| setting.id);
                let mut next = || ids.next().unwrap_or_default();
                Self { $( $field: $crate::model::declare::set(settings, next()) ),+ }
            }
        }
    };
}

/// Declares classic mistakes, one switch each, with the name in scenario files, a description, and the
/// property that it breaks.
#[macro_export]
macro_rules! flaws {
    (
        $(#[$doc:meta])* $vis:vis struct $name:ident {
            $( $(#[$says:meta])* $flaw:ident = $id:literal $label:literal breaks $breaks:literal ),+ $(,)?
        }
    ) => {
        $(#[$doc])*
        #[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
        #[allow(missing_docs, reason = "each is its own name")]
        $vis struct $name { $( $(#[$says])* $vis $flaw: bool ),+ }

        impl $name {
            /// All flaws, in the order of the fields.
            pub const FLAWS: &'static [$crate::model::Flaw] = &[$( $crate::model::Flaw {
                id: $id,
                name: text!(concat!("flaw.", $id), $label),
                breaks: $breaks,
            } ),+];

            /// The flaws that are on in a run.
            #[must_use]
            pub fn of(settings: &$crate::model::Settings) -> Self {
                Self { $( $flaw: settings.flaw($id) ),+ }
            }
        }
    };
}

/// Appends lines of a node's state for the inspector. `Disk` marks a value that survives a crash,
/// `Memory` one that does not.
#[macro_export]
macro_rules! fields {
    ($out:expr; $( $place:ident $name:literal = $value:expr ),+ $(,)?) => {{
        $( $out.push($crate::model::Field {
            name: text!(concat!("field.", $name), $name),
            value: $value.into(),
            durable: matches!($crate::model::declare::Place::$place, $crate::model::declare::Place::Disk),
        }); )+
    }};
}

/// The place where a part of a node's state is kept.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Place {
    /// On disk: it survives a crash.
    Disk,
    /// In memory: it is lost in a crash.
    Memory,
}

pub use {choices, fields, first, flaws, messages, phases, reasons, roles, settings, timers, variants};

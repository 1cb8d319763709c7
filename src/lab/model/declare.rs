//! Macros that declare the parts of a protocol. Each declaration generates a Rust type, its numeric code in traces,
//! its localised texts, and the metadata that diagrams, documentation and checks use.
//!
//! The declaration contains the English text. The [translations](super::lang) are in files beside it (`zh.txt`),
//! one line each: `rule.GrantVote = …`. [`StepContext`](super::StepContext) has the rest of what a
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

/// Infers the kind of a message argument from the return type of its accessor function.
pub const fn infer_arg_kind<M: 'static, T: Packed>(_fact: fn(&'static M) -> T) -> ArgKind {
    T::KIND
}

/// Describes a setting that is a range of durations, given its limits and default in ms.
#[must_use]
pub const fn range(limits: RangeInclusive<u64>, usual: RangeInclusive<u64>) -> SettingKind {
    let default = SpanRange { least: Span::ms(*usual.start()), most: Span::ms(*usual.end()) };
    SettingKind::Range { least: Span::ms(*limits.start()), most: Span::ms(*limits.end()), default }
}

/// Describes a duration setting, given its limits and default in ms.
#[must_use]
pub const fn span(limits: RangeInclusive<u64>, usual: u64) -> SettingKind {
    let (least, most) = (Span::ms(*limits.start()), Span::ms(*limits.end()));
    SettingKind::Span { least, most, default: Span::ms(usual) }
}

/// Describes an integer setting, given its limits and default.
#[must_use]
pub const fn number(limits: RangeInclusive<u32>, usual: u32) -> SettingKind {
    SettingKind::Number { least: *limits.start(), most: *limits.end(), default: usual }
}

/// Describes a boolean setting, given its default.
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
/// Panics if the setting is missing or is not of type `T`. Either is a mistake in the declaration, which shows up
/// the first time the protocol runs.
#[must_use]
pub fn setting_value<T: Settable>(settings: &Settings, id: &str) -> T {
    settings.get(id).and_then(T::of).unwrap_or_else(|| unreachable!("setting `{id}` is of another kind"))
}

/// Declares the rules that explain a node's actions. Each rule has arguments, a notice level and a citation of the
/// paper. Its doc comment is the sentence shown to users, with `{me}` and the arguments filled in.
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
/// With `enum More after Why`, the codes of `More` continue after those of `Why`. This lets you add rules without
/// changing a public enum.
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
            /// The metadata of each protocol rule (a reason for a node's action), indexed by the rule's code in traces.
            pub const WORDS: &'static [$crate::model::RuleSpec] = &[$( $crate::model::RuleSpec {
                name: stringify!($rule),
                cite: $cite,
                notice: $crate::model::NoticeLevel::$notice,
                args: &[$((stringify!($field), <$kind as $crate::model::Packed>::KIND)),*],
                text: text!(
                    concat!("rule.", stringify!($rule)), concat!($($en),+).trim_ascii()
                ),
            } ),+];
        }

        impl From<$name> for $crate::model::Fact {
            // When this is inlined for a known rule, the match reduces to a single arm.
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

/// Declares an enum in which each variant wraps a struct of the same name. Functions can take that struct as a
/// parameter, and `.into()` converts it to the enum. The lines after the enum list fields that every variant has.
///
/// A protocol that embeds another protocol can wrap its messages in an extra variant, declared with `else` after
/// the enum. Shared fields are then unavailable. See `protocols/replicated_commit` for an example.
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
/// // ctx.send(to, Voted { term, granted: true }); Message::Voted(voted) => self.on_voted(voted); message.term()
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
                use $crate::model::lie::{FieldToForge, Unforgeable as _};
                match self {
                    $( Self::$variant(variant) => $( FieldToForge(&mut variant.$field).changed(how) || )* false, )+
                    $( Self::$inner(inner) => FieldToForge(inner).changed(how), )?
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

/// Declares how messages are displayed, in the order of their codes. Each line has a pattern, the message's name in
/// the paper, a label for the diagram, a tone, and the arguments, starting with the epoch. An argument is either
/// bound by the pattern or followed by an expression. If a message is displayed in several ways, each needs its own
/// name, and `as` gives the name in the paper.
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
            /// The metadata of each kind of message, indexed by its code.
            #[allow(unused_variables, unreachable_patterns, reason = "a fact at a time, for its kind")]
            pub const WORDS: &'static [$crate::model::MessageSpec] = &[$( $crate::model::MessageSpec {
                name: $crate::model::declare::first!($($paper,)? stringify!($word)),
                label: text!(concat!("message.", stringify!($word)), $label),
                tone: $crate::model::MessageTone::$tone,
                args: &[$((
                    stringify!($fact),
                    $crate::model::declare::infer_arg_kind(|message: &'static Self| match message {
                        $shape => $crate::model::declare::first!($($value,)? $fact),
                        _ => unreachable!(),
                    }),
                )),*],
            } ),+];

            /// Encodes the message for the trace, as its code and its packed arguments.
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

/// Expands to its first argument. Other macros use it to choose an optional value over a default.
#[macro_export]
macro_rules! first {
    ($first:expr $(, $($other:tt)*)?) => {
        $first
    };
}

/// Declares a protocol's timers and the labels of their countdown arcs in the diagram. A hidden timer has no arc
/// and cannot be fired manually. The line after `else` includes the timers of an embedded protocol.
///
/// `by` names the setting that determines the timer, and `polls` declares a [deadline](super::PolledDeadline) that
/// the timer checks. The time bar shows both.
///
/// ```ignore
/// Heartbeat "heartbeat timer" Hidden by "heartbeat" polls "Suspect" as "failure detection" by "suspect",
/// // zh.txt: timer.Heartbeat = 心跳定时器, deadline.suspect = 故障检测
/// ```
#[macro_export]
macro_rules! timers {
    (
        $(#[$doc:meta])* $vis:vis enum $name:ident {
            $(
                $(#[$says:meta])+ $timer:ident $label:literal $arc:ident $(by $($setting:literal)|+)?
                $(polls $($rule:literal)|+ as $wait:literal by $deadline:literal)*
            ),+ $(,)?
        }
        $( else $(#[$inside:meta])+ $inner:ident($kind:ty); )?
    ) => {
        $(#[$doc])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
        $vis enum $name { $( $(#[$says])+ $timer ),+ $( , $(#[$inside])+ $inner($kind) )? }

        impl $name {
            /// The metadata of each timer, indexed by its code.
            pub const WORDS: &'static [$crate::model::TimerSpec] = &[$( $crate::model::TimerSpec {
                name: stringify!($timer),
                label: text!(concat!("timer.", stringify!($timer)), $label),
                shown: matches!($crate::model::declare::TimerVisibility::$arc, $crate::model::declare::TimerVisibility::Shown),
                settings: &[$($($setting),+)?],
                polls: &[$( $crate::model::PolledDeadline {
                    rules: &[$($rule),+],
                    label: text!(concat!("deadline.", $deadline), $wait),
                    setting: $deadline,
                } ),*],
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
pub enum TimerVisibility {
    /// The timer is drawn.
    Shown,
    /// The timer is not drawn.
    Hidden,
}

/// Declares the roles of a node. Each role has an ID for claims and traces, a display name, and a
/// [rank](super::RoleSpec::rank), from 0 for an ordinary node to 3 for a stable leader.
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
            /// The metadata of each role, indexed by its code.
            pub const WORDS: &'static [$crate::model::RoleSpec] = &[$( $crate::model::RoleSpec {
                id: $id,
                name: text!(concat!("role.", $id), $label),
                rank: $rank,
            } ),+];
        }
    };
}

/// Declares the phases that need a quorum. Each phase becomes a constant that indexes the list of quorum thresholds.
#[macro_export]
macro_rules! phases {
    ($( $(#[$doc:meta])+ $vis:vis $phase:ident = $id:literal $label:literal; )+) => {
        #[allow(non_camel_case_types, clippy::upper_case_acronyms, reason = "named as the constants")]
        enum PhasePlace { $($phase),+ }
        $( $(#[$doc])+ $vis const $phase: usize = PhasePlace::$phase as usize; )+

        /// The metadata of each phase, in declaration order.
        const PHASES: &[$crate::model::PhaseSpec] = &[$( $crate::model::PhaseSpec {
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
            const OPTIONS: &'static [$crate::model::ChoiceSpec] = &[$( $crate::model::ChoiceSpec {
                id: $id,
                name: text!(concat!("choice.", $id), $label),
            } ),+];
            /// The kind of the setting: its options and its default.
            pub const KIND: $crate::model::SettingKind = $crate::model::SettingKind::Choice {
                options: Self::OPTIONS,
                default: $crate::model::declare::first!($(Self::$usual as u8,)? 0),
            };

            /// Returns the option's display name.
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

/// Declares a protocol's settings as the fields of a struct. Each has an ID for scenario files, a display name, a
/// group and a kind. Its doc comment is the help text shown to users. A setting that several protocols share is
/// declared as a constant, which the field refers to.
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

            /// Reads the values from a run's settings.
            #[must_use]
            pub fn of(settings: &$crate::model::Settings) -> Self {
                let mut ids = Self::SETTINGS.iter().map(|setting| setting.id);
                let mut next = || ids.next().unwrap_or_default();
                Self { $( $field: $crate::model::declare::setting_value(settings, next()) ),+ }
            }
        }
    };
}

/// Declares flaws, which are classic protocol bugs that users can enable. Each is a boolean field with an ID for
/// scenario files, a description, and the property that it violates.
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

            /// Reads which flaws are enabled in a run's settings.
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
        $( $out.push($crate::model::InspectorField {
            name: text!(concat!("field.", $name), $name),
            value: $value.into(),
            durable: matches!($crate::model::declare::StorageLocation::$place, $crate::model::declare::StorageLocation::Disk),
        }); )+
    }};
}

/// The place where a part of a node's state is kept.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StorageLocation {
    /// On disk: it survives a crash.
    Disk,
    /// In memory: it is lost in a crash.
    Memory,
}

pub use {choices, fields, first, flaws, messages, phases, reasons, roles, settings, timers, variants};

//! Combines a system's own rules, messages and timers with those of the shared log shipping code.

/// Generates the tables for a system's `Spec`, and conversions from the shared messages and timers. The system must
/// declare `Why`, as well as `Message` and `Timer` with a `Shipping` variant. Its own messages that match the
/// `promises` patterns are held until earlier writes reach the disk.
macro_rules! with_shipping {
    (promises: $promises:pat $(, $some:pat if $condition:expr)?) => {
        use $crate::failover::shipping as shared;

        pub(super) const RULES: &[$crate::model::RuleSpec] = &$crate::inside::joined::<
            _,
            { shared::Shared::WORDS.len() + Why::WORDS.len() },
        >(shared::Shared::WORDS, Why::WORDS);
        pub(super) const MESSAGES: &[$crate::model::MessageSpec] = &$crate::inside::joined::<
            _,
            { Message::WORDS.len() + shared::Message::WORDS.len() },
        >(Message::WORDS, shared::Message::WORDS);
        pub(super) const TIMERS: &[$crate::model::TimerSpec] = &$crate::inside::joined::<
            _,
            { Timer::WORDS.len() + shared::Timer::WORDS.len() },
        >(Timer::WORDS, shared::Timer::WORDS);

        impl From<shared::Message> for Message {
            fn from(message: shared::Message) -> Self {
                Self::Shipping(message)
            }
        }

        impl From<shared::Timer> for Timer {
            fn from(timer: shared::Timer) -> Self {
                Self::Shipping(timer)
            }
        }

        impl $crate::model::Message for Message {
            fn brief(&self) -> $crate::model::Fact {
                self.fact()
            }

            fn promises(&self) -> bool {
                if let Self::Shipping(message) = self {
                    message.promises()
                } else {
                    matches!(self, $promises) $(|| matches!(self, $some if $condition))?
                }
            }

            fn bulk(&self) -> u32 {
                if let Self::Shipping(message) = self { message.bulk() } else { 0 }
            }
        }
    };
}
pub(super) use with_shipping;

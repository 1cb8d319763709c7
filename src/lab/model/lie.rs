//! Byzantine behaviour other than running a twin: altered messages and false replies to clients.
//!
//! Signatures are modelled, not computed. A Byzantine node can alter what it signs itself, but not what it forwards
//! from other nodes.

use super::{Ballot, Command, Entry, NodeId, Op, Term, Value, Version};
use std::sync::Arc;

/// A false message or reply from a Byzantine node or its twin, which is a second instance with the same identity.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Lie {
    /// One message is altered as it is sent.
    Message {
        /// The sender.
        from: NodeId,
        /// The recipient.
        to: NodeId,
        /// The [name](super::MessageSpec::name) of the message.
        kind: &'static str,
        /// Which message of this kind on this link is altered, counting from 1.
        nth: u32,
        /// How the message is altered.
        how: Forgery,
    },
    /// The node answers every read with [`Value::LIE`].
    Answers {
        /// The Byzantine node.
        from: NodeId,
    },
}

impl Lie {
    /// Returns the node or twin that lies.
    #[must_use]
    pub const fn teller(self) -> NodeId {
        let (Self::Message { from, .. } | Self::Answers { from }) = self;
        from
    }
}

/// A way in which a Byzantine node alters a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum Forgery {
    /// Replaces the value with [`Value::LIE`].
    Value,
    /// Increments the round, view, term or ballot.
    Later,
    /// Decrements the round, view, term or ballot.
    Earlier,
}

impl Forgery {
    /// All forgeries, with their names in scenario files.
    pub const NAMED: [(&'static str, Self); 3] =
        [("value", Self::Value), ("later", Self::Later), ("earlier", Self::Earlier)];

    /// Increments or decrements `round`, but not below `least`. Returns whether it changed.
    pub fn shift(self, round: &mut u32, least: u32) -> bool {
        let shifted = match self {
            Self::Value => None,
            Self::Later => round.checked_add(1),
            Self::Earlier => round.checked_sub(1).filter(|earlier| *earlier >= least),
        };
        shifted.map(|shifted| *round = shifted).is_some()
    }
}

/// A message or message field that a Byzantine node can alter. [`variants!`](super::declare::variants) implements
/// this trait for messages by altering the first field that supports the forgery.
pub trait Forge {
    /// Applies the forgery. Returns false and changes nothing if it does not apply to this value.
    fn forge(&mut self, how: Forgery) -> bool;
}

impl Forge for Value {
    fn forge(&mut self, how: Forgery) -> bool {
        how == Forgery::Value && std::mem::replace(self, Self::LIE) != Self::LIE
    }
}

impl Forge for Term {
    fn forge(&mut self, how: Forgery) -> bool {
        how.shift(&mut self.0, 1)
    }
}

impl Forge for Ballot {
    fn forge(&mut self, how: Forgery) -> bool {
        let mut round = self.round();
        let is_changed = how.shift(&mut round, 1);
        *self = Self::new(round, self.node());
        is_changed
    }
}

impl Forge for Command {
    fn forge(&mut self, how: Forgery) -> bool {
        let (Op::Write { value, .. } | Op::Cas { value, .. } | Op::Pair { value, .. }) = &mut self.op else {
            return false;
        };
        value.forge(how)
    }
}

impl Forge for Entry {
    fn forge(&mut self, how: Forgery) -> bool {
        self.command.forge(how)
    }
}

impl Forge for Version {
    fn forge(&mut self, how: Forgery) -> bool {
        self.value.forge(how)
    }
}

impl<T: Forge> Forge for Option<T> {
    fn forge(&mut self, how: Forgery) -> bool {
        self.as_mut().is_some_and(|inner| inner.forge(how))
    }
}

/// Alters only the second element. The first is its ballot or index.
impl<A, T: Forge> Forge for (A, T) {
    fn forge(&mut self, how: Forgery) -> bool {
        self.1.forge(how)
    }
}

/// Alters the last item that supports the forgery.
impl<T: Forge> Forge for [T] {
    fn forge(&mut self, how: Forgery) -> bool {
        self.iter_mut().rev().any(|item| item.forge(how))
    }
}

impl<T: Forge> Forge for Vec<T> {
    fn forge(&mut self, how: Forgery) -> bool {
        self.as_mut_slice().forge(how)
    }
}

impl<T: Forge + Clone> Forge for Arc<[T]> {
    fn forge(&mut self, how: Forgery) -> bool {
        Self::make_mut(self).forge(how)
    }
}

/// Wraps a message field of any type for `variants!`. Method resolution picks the inherent method if the type can
/// be forged, and falls back to [`Unforgeable`] otherwise.
pub struct FieldToForge<'a, T>(pub &'a mut T);

impl<T: Forge> FieldToForge<'_, T> {
    /// Applies the forgery to the wrapped message field, and returns whether it changed. See [`Forge::forge`].
    pub fn changed(self, how: Forgery) -> bool {
        self.0.forge(how)
    }
}

/// The fallback for a [`FieldToForge`] whose type cannot be forged.
pub trait Unforgeable: Sized {
    /// Returns false and leaves the message field unchanged, because its type cannot be forged.
    fn changed(self, _how: Forgery) -> bool {
        false
    }
}

impl<T> Unforgeable for FieldToForge<'_, T> {}

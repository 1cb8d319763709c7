//! The lies that a liar can tell besides running twice: changed messages, and false answers to clients.
//!
//! Signatures are modelled, not computed. A liar can change what it says in its own name, and nothing that it passes on.

use super::{Ballot, Command, Entry, NodeId, Op, Term, Value, Version};
use std::sync::Arc;

/// A lie of a liar or of its twin.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum Lie {
    /// One of its messages is changed as it is sent.
    Message {
        /// The sender.
        from: NodeId,
        /// The recipient.
        to: NodeId,
        /// The [name](super::MessageWord::name) of the message.
        kind: &'static str,
        /// Its number among those of its kind between the two, from 1.
        nth: u32,
        /// The change.
        how: Forgery,
    },
    /// It answers every read with [`Value::LIE`].
    Answers {
        /// The liar.
        from: NodeId,
    },
}

impl Lie {
    /// The instance that tells it.
    #[must_use]
    pub const fn teller(self) -> NodeId {
        let (Self::Message { from, .. } | Self::Answers { from }) = self;
        from
    }
}

/// A change of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum Forgery {
    /// Its value becomes [`Value::LIE`].
    Value,
    /// Its round, view, term or ballot is one more.
    Later,
    /// That is one less.
    Earlier,
}

impl Forgery {
    /// All changes, with their names in documents.
    pub const NAMED: [(&'static str, Self); 3] =
        [("value", Self::Value), ("later", Self::Later), ("earlier", Self::Earlier)];

    /// Changes a round that is at least `least`. Returns whether it differs now.
    pub fn shift(self, round: &mut u32, least: u32) -> bool {
        let shifted = match self {
            Self::Value => None,
            Self::Later => round.checked_add(1),
            Self::Earlier => round.checked_sub(1).filter(|earlier| *earlier >= least),
        };
        shifted.map(|shifted| *round = shifted).is_some()
    }
}

/// A message, or a part of one, that a liar can change. [`variants!`](super::declare::variants) implements it for
/// messages: the first field that takes the change gets it.
pub trait Forge {
    /// Makes the change. Returns false, and changes nothing, if there is nothing of that kind.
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

/// The first of a pair is the ballot or the index of the second, and stays.
impl<A, T: Forge> Forge for (A, T) {
    fn forge(&mut self, how: Forgery) -> bool {
        self.1.forge(how)
    }
}

/// Of a list, the last item that takes the change gets it.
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

/// A field of any type, for `variants!`. Its own method is chosen if the type can be forged, and else that of [`Fixed`].
#[doc(hidden)]
pub struct Part<'a, T>(pub &'a mut T);

impl<T: Forge> Part<'_, T> {
    /// See [`Forge::forge`].
    pub fn changed(self, how: Forgery) -> bool {
        self.0.forge(how)
    }
}

/// See [`Part`].
#[doc(hidden)]
pub trait Fixed: Sized {
    /// Changes nothing.
    fn changed(self, _how: Forgery) -> bool {
        false
    }
}

impl<T> Fixed for Part<'_, T> {}

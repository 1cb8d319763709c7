//! What a story step waits for: a claim to become true, or an anchor.

use super::anchor::{Anchor, AnchorForm};
use crate::scenario::Claim;
use crate::scenario::claims::claim::ClaimForm;
use crate::scenario::format::document::require_readers;
use crate::scenario::format::form::*;

/// What a story step waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Trigger {
    /// The event that makes a claim true. Events are counted from the previous step.
    Claim(Claim),
    /// A time, a message or a change of weights.
    Anchor(Anchor),
}

/// A step's trigger, and on which side of it the run stops.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StoryTrigger {
    /// What the step waits for.
    pub when: Trigger,
    /// Whether the run stops just before the event instead of after it.
    pub before: bool,
}

impl Trigger {
    pub(in crate::scenario) const fn claim(&self) -> Option<&Claim> {
        match self {
            Self::Claim(claim) => Some(claim),
            Self::Anchor(_) => None,
        }
    }

    pub(in crate::scenario) const fn anchor(self) -> Option<Anchor> {
        match self {
            Self::Claim(_) => None,
            Self::Anchor(anchor) => Some(anchor),
        }
    }

    /// Whether this is a claim that no event makes true, or that a later event can make false.
    pub(super) fn is_invalid(self) -> bool {
        self.claim().is_some_and(|claim| claim.at_least == 0 || claim.at_most.is_some())
    }
}

forms! {
    /// A claim or an anchor.
    pub(super) struct TriggerForm: Trigger {
        read(place, run) => match ClaimForm.read(place, run) {
            Ok(claim) => Ok(Trigger::Claim(claim)),
            Err(refusal) => (require_readers(place)?.read_anchor)(place, run, refusal).map(Trigger::Anchor),
        };
        write(trigger, run) => match trigger {
            Trigger::Claim(claim) => ClaimForm.write(claim, run),
            Trigger::Anchor(anchor) => AnchorForm.write(anchor, run),
        };
        schema(run) => schema::one_of([ClaimForm.schema(run), AnchorForm.schema(run)]);
    }
}

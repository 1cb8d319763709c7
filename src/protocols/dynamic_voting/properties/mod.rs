//! The properties specific to this protocol. Shared properties are in [`crate::check`].

mod primary_chain;
mod progress;

pub(super) use primary_chain::PrimaryChain;
pub(super) use progress::{PrimaryEventuallyForms, PrimaryTimelyReplies};

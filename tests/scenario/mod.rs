//! Documents, links, claims, stories and recordings.

mod claims;
mod documents;
mod gallery;
mod recordings;
mod refusals;
mod schema;
mod session;
mod stories;

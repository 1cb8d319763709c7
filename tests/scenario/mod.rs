//! Documents, links, claims, stories and recordings.

mod claims;
mod documents;
mod gallery;
mod recordings;
mod schema;
mod session;
mod stories;

//! Documents, links, claims, stories and recordings.

mod acts;
mod answers;
mod badge;
mod claims;
mod documents;
mod fields;
mod fuzz;
mod gallery;
mod legible;
mod liars;
mod manners;
mod names;
mod parameters;
mod pictures;
mod ranges;
mod recordings;
mod refusals;
mod schema;
mod second_opinions;
mod session;
mod sites;
mod stories;
mod summaries;
mod summary_properties;
mod verdicts;
mod what_changed;

//! The page: Yew components and access to the browser, nothing else. It names no protocol: names, phases,
//! roles and settings come from the tables of a `Spec`.
//!
//! One component owns the session and wall time. All panels read the session and act on it through a `Host`.
//! `picture` draws outside the virtual DOM, once per animation frame.
//!
//! Long computations run in a worker, which loads the same wasm: see `worker`.
//!
//! The page is a separate package, so that it is compiled for size and the library for speed, and so that the
//! library cannot depend on a browser.

#![cfg(target_arch = "wasm32")]

mod address;
mod app;
mod book;
mod breaks;
mod catalogue;
mod checkup;
mod compare;
mod controls;
mod dialog;
mod dom;
mod embed;
mod explore;
mod find;
mod gallery;
mod growing;
mod header;
mod host;
mod icons;
mod inspector;
mod keys;
mod lesson;
mod letters;
mod menu;
mod mode;
mod nav;
mod opening;
mod parts;
mod picture;
mod recording;
mod search;
mod searches;
mod setup;
mod share;
mod sliced;
mod steps;
mod storage;
mod sweep;
mod terms;
mod watch;
mod what_if;
mod words;
mod worker;

/// Starts the page. In a worker there is no window; there, the same wasm carries out long computations.
pub fn run() {
    if dom::window().is_some() { app::run() } else { worker::run() }
}

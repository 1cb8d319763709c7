//! The page: Yew components and access to the browser, nothing else. It names no protocol: names, phases,
//! roles and settings come from the tables of a `Spec`.
//!
//! One component owns the session and wall time. All panels read the session and act on it through a `Host`.
//! `stage` and `timeline` draw outside the virtual DOM, once per animation frame.
//!
//! The folders are floors: each imports only those before it in the list of `tests/project/layers.rs`, and reaches
//! the others through the `Host`.
//!
//! Long computations run in a worker, which loads the same wasm: see `platform::worker`.
//!
//! The page is a separate package, so that it is compiled for size and the library for speed, and so that the
//! library cannot depend on a browser.
//!
//! From the lowest layer to the highest, the folders are:
//!
//! | Folders | Contents |
//! |---|---|
//! | `words`, `platform` | Interface text; access to the DOM, files, wasm parts and the web worker |
//! | `host` | The session, storage, time slicing and shared types |
//! | `controls`, `canvas` | Sliders, lists, `Menu` and `Dialog`; drawing helpers |
//! | `script`, `stage`, `timeline`, `changes` | The code editor; the diagram; the timeline and outcome bar; the **What changed** table |
//! | `setup`, `lesson`, `survive`, `inspector`, `class` | The panels |
//! | `sandbox`, `watch`, `state`, `dialogs` | The controls and the panel of a live run; the story, its goals and the votes bar; the editor of the starting state; dialogs for the gallery, sharing and analyses |
//! | `figure` | An embed with one control |
//! | `shell` | The root component, frame loop, header, keyboard shortcuts and embedding |

#![cfg(target_arch = "wasm32")]

mod canvas;
mod changes;
mod class;
mod controls;
mod dialogs;
mod figure;
mod host;
mod inspector;
mod lesson;
mod platform;
mod sandbox;
mod script;
mod setup;
mod shell;
mod stage;
mod state;
mod survive;
mod timeline;
mod watch;
mod words;

/// Starts the page. In a worker there is no window; there, the same wasm carries out long computations.
pub fn run() {
    if platform::dom::window().is_some() { shell::app::run() } else { platform::worker::run() }
}

//! The web playground. This package contains only Yew components and browser access. It has no protocol-specific
//! code, because names, phases, roles and settings come from each protocol's `Spec`.
//!
//! The root component owns the session and the wall clock. All panels read and change the session through a `Host`.
//! `stage` and `timeline` draw outside the virtual DOM, once per animation frame.
//!
//! The folders form layers. Each imports only the folders listed before it in `tests/project/layers.rs`, and
//! reaches the others through the `Host`.
//!
//! Long computations run in a web worker, which loads the same wasm. See `platform::worker`.
//!
//! The playground is a separate package so that it can be optimised for size while the simulator is optimised for
//! speed, and so that the library cannot depend on a browser.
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

/// Starts the playground. In a web worker, which has no `window`, it runs a background computation instead.
pub fn run() {
    if platform::dom::window().is_some() { shell::app::run() } else { platform::worker::run() }
}

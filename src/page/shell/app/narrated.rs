//! The entry point of the stage, and the wasm part for a first visit.

use super::App;
use crate::platform::parts::{self, Missing, later};
use crate::watch::{Stage, StagePanels};
use quorate::model::late::{FunctionTable, LazyTable};
use yew::prelude::*;

struct RenderWatchView(fn(&App, StagePanels) -> Html);

impl FunctionTable for RenderWatchView {
    const TABLE: &'static Self = &Self(|app, panels| {
        html! { <Stage panel={app.panel_props()} column={app.column_props()} mode={app.mode} on_mode={&app.callbacks.set_mode} {panels} /> }
    });
}

static WATCH_VIEW: LazyTable<RenderWatchView> = LazyTable::empty();

/// Registers the stage. Only lazily loaded code may call this.
pub(super) fn register_watch_view() {
    WATCH_VIEW.register();
}

impl App {
    pub(super) fn view_stage(&self, panels: StagePanels) -> Html {
        WATCH_VIEW.get().expect("the stage is fetched before the first render").0(self, panels)
    }
}

/// Fetches the stage and the first protocol's sandbox. `index.html` preloads their files on a first visit.
pub(super) async fn fetch_sandbox() -> Result<(), Missing> {
    // Every page and embed shows the diagram. This keeps it in the main file, as calls between files are slower.
    std::hint::black_box::<fn(_) -> Html>(|props| html! { <crate::stage::ClusterDiagram ..props /> });
    parts::load_with_retries(open_sandbox).await
}

later! {
    sandbox: fn open_sandbox() -> () {
        register_watch_view();
        quorate::catalogue::register_first_protocol();
    }
}

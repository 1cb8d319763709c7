//! The entry point of the Watch view, and the wasm part for a first visit.

use super::App;
use super::rest::full_page_functions;
use crate::platform::parts::{self, Missing, later};
use crate::watch::WatchView;
use quorate::model::late::{FunctionTable, LazyTable};
use yew::prelude::*;

struct RenderWatchView(fn(&App) -> Html);

impl FunctionTable for RenderWatchView {
    const TABLE: &'static Self = &Self(|app| {
        let time_bar = full_page_functions().map(|rest| (rest.view_time_bar)(app));
        html! { <WatchView panel={app.panel_props()} mode={app.mode} on_mode={&app.callbacks.set_mode} {time_bar} /> }
    });
}

static WATCH_VIEW: LazyTable<RenderWatchView> = LazyTable::empty();

/// Registers the Watch view. Only lazily loaded code may call this.
pub(super) fn register_watch_view() {
    WATCH_VIEW.register();
}

pub(super) fn render_watch_view(app: &App) -> Html {
    WATCH_VIEW.get().expect("the Watch view is fetched before the first render").0(app)
}

/// Fetches the Watch view and the first protocol's sandbox. `index.html` preloads their files on a first visit.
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

//! The wasm part with the Sequence view. An embedded story fetches it only to show that view.

use crate::host::{Host, SequenceProps};
use crate::platform::parts::{self, Missing, later};
use crate::words::NOT_FETCHED;
use quorate::model::late::{FunctionTable, LazyTable};
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// Renders the Sequence view.
pub(super) struct RenderSequenceView(fn(SequenceProps) -> Html);

impl FunctionTable for RenderSequenceView {
    const TABLE: &'static Self = &Self(crate::stage::sequence::render_sequence_view);
}

pub(super) static SEQUENCE_VIEW: LazyTable<RenderSequenceView> = LazyTable::empty();

/// Registers the Sequence view and the editing code that it needs. Only lazily loaded code may call this.
pub(super) fn register_functions() {
    super::editing::register_functions();
    SEQUENCE_VIEW.register();
}

/// Fetches the Sequence view unless it is already loaded.
pub(super) async fn fetch() -> Result<(), Missing> {
    parts::load_with_retries(open).await
}

later! {
    sequence: fn open() -> () {
        register_functions();
    }
}

/// Renders the Sequence view of a figure, whose own part contains it.
pub(super) fn render_if_loaded(props: SequenceProps) -> Html {
    SEQUENCE_VIEW.get().map(|view| view.0(props)).unwrap_or_default()
}

/// Renders the Sequence view, or fetches it first.
pub(super) fn render(props: SequenceProps) -> Html {
    match SEQUENCE_VIEW.get() {
        Some(view) => view.0(props),
        None => html! { <SequenceLoader host={props.host} /> },
    }
}

#[derive(PartialEq, Properties)]
struct SequenceLoaderProps {
    host: Host,
}

/// Fetches the Sequence view. After a failure, choosing the view again starts another download.
#[component]
fn SequenceLoader(SequenceLoaderProps { host }: &SequenceLoaderProps) -> Html {
    let host = host.clone();
    use_effect_with((), move |()| {
        spawn_local(async move {
            if host.await_download(fetch()).await.is_err() {
                host.show_error(NOT_FETCHED.get(host.lang()));
            }
        });
    });
    html! { <div></div> }
}

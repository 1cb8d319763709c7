//! Fetches the bundles of `www/script/` when they are wanted, in the window and in a worker.

mod binding;

use quorate::script::sandbox;
use wasm_bindgen::prelude::*;

#[wasm_bindgen]
extern "C" {
    /// From `www/script/importer.js`. A page that was built without the bundles lacks it.
    #[wasm_bindgen(catch, js_name = importBundle)]
    async fn import_bundle(name: &str) -> Result<JsValue, JsValue>;

    #[wasm_bindgen(js_namespace = console, js_name = error)]
    fn log_error(cause: JsValue);

    type InterpreterBundle;
    #[wasm_bindgen(catch, method, js_name = loadInterpreter)]
    async fn load(this: &InterpreterBundle) -> Result<JsValue, JsValue>;
}

/// The exports of a bundle.
pub(crate) async fn import(name: &str) -> Result<JsValue, ()> {
    import_bundle(name).await.map_err(log_error)
}

/// Makes scripts run on this thread, unless they do already.
pub(crate) async fn load() -> Result<(), ()> {
    if !sandbox::is_ready() {
        let bundle: InterpreterBundle = import("interpreter").await?.unchecked_into();
        binding::install(bundle.load().await.map_err(log_error)?);
    }
    Ok(())
}

//! Loads the JavaScript bundles in `www/script/` on demand, on the main thread or in a worker.

mod binding;

use quorate::script::sandbox;
use wasm_bindgen::prelude::*;

#[wasm_bindgen]
extern "C" {
    /// Defined in `www/script/importer.js`. It is missing if the page was built without the bundles.
    #[wasm_bindgen(catch, js_name = importBundle)]
    async fn import_bundle(name: &str) -> Result<JsValue, JsValue>;

    #[wasm_bindgen(js_namespace = console, js_name = error)]
    fn log_error(cause: JsValue);

    type InterpreterBundle;
    #[wasm_bindgen(catch, method, js_name = loadInterpreter)]
    async fn load(this: &InterpreterBundle) -> Result<JsValue, JsValue>;
}

/// Imports a bundle and returns its exports.
pub(crate) async fn import(name: &str) -> Result<JsValue, ()> {
    import_bundle(name).await.map_err(log_error)
}

/// Loads the JavaScript interpreter for this thread, unless it is already loaded.
pub(crate) async fn load() -> Result<(), ()> {
    if !sandbox::is_ready() {
        let bundle: InterpreterBundle = import("interpreter").await?.unchecked_into();
        binding::install(bundle.load().await.map_err(log_error)?);
    }
    Ok(())
}

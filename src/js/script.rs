//! Loads the JavaScript interpreter when a scenario has scripted nodes.

#[path = "../page/platform/interpreter/binding.rs"]
mod binding;

use quorate::scenario::Scenario;
use quorate::script::sandbox;
use wasm_bindgen::prelude::*;

#[wasm_bindgen(raw_module = "../read.js")]
extern "C" {
    #[wasm_bindgen(catch, js_name = readInterpreter)]
    async fn read_interpreter() -> Result<JsValue, JsValue>;
}

/// Loads the interpreter if the scenario has a script and the interpreter is not loaded yet.
pub(crate) async fn ensure_interpreter(scenario: &Scenario) -> Result<(), JsValue> {
    if scenario.has_script() && !sandbox::is_ready() {
        binding::install(read_interpreter().await?);
    }
    Ok(())
}

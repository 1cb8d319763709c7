//! Binds `www/script/interpreter.js` to the library. The npm package compiles this file too.
//!
//! All exceptions from the interpreter are caught, so none unwinds through this wasm module.

use quorate::script::sandbox::{self, Interpreter};
use wasm_bindgen::prelude::*;

#[wasm_bindgen]
extern "C" {
    type Realms;
    #[wasm_bindgen(catch, method)]
    fn open(this: &Realms, prelude: &str, driver: &str, source: &str, limits: &[u32])
    -> Result<u32, JsValue>;
    #[wasm_bindgen(catch, method)]
    fn call(this: &Realms, realm: u32, input: &str) -> Result<String, JsValue>;
    #[wasm_bindgen(method)]
    fn bytes(this: &Realms, realm: u32) -> usize;
    #[wasm_bindgen(method)]
    fn polls(this: &Realms, realm: u32) -> u32;
    #[wasm_bindgen(method)]
    fn close(this: &Realms, realm: u32);
}

/// Registers the object returned by `loadInterpreter` as the script sandbox's interpreter.
pub(super) fn install(interpreter: JsValue) {
    sandbox::install(InterpreterBinding(interpreter.unchecked_into()));
}

struct InterpreterBinding(Realms);

impl Interpreter for InterpreterBinding {
    fn open(&self, prelude: &str, driver: &str, source: &str, limits: &[u32]) -> Result<u32, String> {
        self.0.open(prelude, driver, source, limits).map_err(exception_to_string)
    }

    fn call(&self, realm: u32, input: &str) -> Result<String, String> {
        self.0.call(realm, input).map_err(exception_to_string)
    }

    fn bytes(&self, realm: u32) -> usize {
        self.0.bytes(realm)
    }

    fn polls(&self, realm: u32) -> u32 {
        self.0.polls(realm)
    }

    fn close(&self, realm: u32) {
        self.0.close(realm);
    }
}

/// Converts a thrown value to an error string. Any value other than a string means that the browser ran out of
/// memory for an interpreter instance or its memory image.
fn exception_to_string(thrown: JsValue) -> String {
    thrown.as_string().unwrap_or_else(|| "memory".to_owned())
}

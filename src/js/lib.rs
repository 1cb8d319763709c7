//! JavaScript bindings that export the functions of `quorate::ask` from wasm. `index.js` and `node.js` load the
//! wasm module and pass its arguments as strings.
//!
//! The main wasm file contains only the code needed to run Raft. Everything else is in separate files (parts),
//! which are fetched on demand.
#![cfg(target_arch = "wasm32")]

mod script;

use js_sys::{Array, Error, JSON, Object, Reflect};
use quorate::ask::{self, ApiError};
use quorate::catalogue;
use quorate::model::Lang;
use quorate::scenario::{self, Scenario, from_json};
use serde::Serialize;
use serde_json::Value;
use serde_wasm_bindgen::Serializer;
use std::pin::Pin;
use std::time::Duration;
use wasm_bindgen::prelude::*;
use wasm_split_helpers::{SplitLoaderError, wasm_split};

/// Installs a hook that logs panics to the console, with their source location.
#[wasm_bindgen(start)]
pub fn start() {
    console_error_panic_hook::set_once();
}

/// The result of an API call, which may have to wait for a wasm part to load.
type ResponseFuture = Pin<Box<dyn Future<Output = Result<JsValue, JsValue>>>>;

/// The lazily loaded entry points that need the gallery or protocols other than Raft.
struct LazyEntryPoints {
    parse_scenario: fn(&str) -> Result<Scenario, ApiError>,
    dispatch_call: fn(String, String, String) -> ResponseFuture,
}

#[wasm_split(rest, fallible)]
fn open_rest() -> Result<LazyEntryPoints, SplitLoaderError> {
    catalogue::fill();
    scenario::register_readers();
    Ok(LazyEntryPoints {
        parse_scenario: ask::scenario,
        dispatch_call: |name, text, options| Box::pin(dispatch_call(name, text, options)),
    })
}

/// Calls the function named `name` in [`ask`].
async fn dispatch_call(name: String, text: String, options: String) -> Result<JsValue, JsValue> {
    let job = |job| JsValue::from(Job(job));
    if !matches!(name.as_str(), "check" | "survive" | "link")
        && let Ok(scenario) = ask::scenario(&text)
    {
        script::ensure_interpreter(&scenario).await?;
    }
    let value = match name.as_str() {
        "link" => {
            return require_loaded(open_link().await)?(&text, &options)
                .map(JsValue::from)
                .map_err(to_js_error);
        }
        "render" => {
            return require_loaded(open_render().await)?(&text, &options)
                .map(JsValue::from)
                .map_err(to_js_error);
        }
        "sweep" => return require_loaded(open_sweep().await)?(&text, &options).map(job).map_err(to_js_error),
        "find" => return require_loaded(open_find().await)?(&text, &options).map(job).map_err(to_js_error),
        "verify" => ask::scenario(&text).map(|scenario| ask::verify(&scenario)),
        "compare" => ask::scenario(&text).and_then(|scenario| ask::compare(&scenario, &options)),
        "check" => ask::check(&text, &options),
        "survive" => ask::survive(&text, &options),
        _ => unreachable!("index.js has no function {name}"),
    };
    to_js_object(&value.map_err(to_js_error)?)
}

type QuorumAnalysisFn = fn(&str) -> Result<JsValue, JsValue>;

#[wasm_split(quorum, fallible)]
fn open_quorum() -> Result<QuorumAnalysisFn, SplitLoaderError> {
    Ok(|system| {
        let mut analysis = ask::quorum(system).map_err(to_js_error)?;
        stringify_large_integers(&mut analysis);
        to_js_object(&analysis)
    })
}

/// An API function that takes a scenario's text and options. Each of these functions is in its own lazily loaded
/// wasm file.
type ScenarioApiFn<T> = fn(&str, &str) -> Result<T, ApiError>;

#[wasm_split(link, fallible)]
fn open_link() -> Result<ScenarioApiFn<String>, SplitLoaderError> {
    Ok(ask::link)
}

#[wasm_split(render, fallible)]
fn open_render() -> Result<ScenarioApiFn<String>, SplitLoaderError> {
    quorate::draw::fill();
    Ok(ask::render)
}

#[wasm_split(sweep, fallible)]
fn open_sweep() -> Result<ScenarioApiFn<ask::Job>, SplitLoaderError> {
    Ok(ask::sweep)
}

#[wasm_split(find, fallible)]
fn open_find() -> Result<ScenarioApiFn<ask::Job>, SplitLoaderError> {
    Ok(ask::find)
}

type DecodeFn = fn(Vec<u8>, &str) -> Result<JsValue, JsValue>;

#[wasm_split(text, fallible)]
fn open_text() -> Result<DecodeFn, SplitLoaderError> {
    Ok(|bytes, lang| {
        let lang = Lang::of(lang).unwrap_or(Lang::En);
        let decoded = scenario::decode_text("input", bytes, lang).map_err(|why| {
            to_js_error(ApiError { path: String::new(), sentence: why.get(lang).to_owned() })
        })?;
        Ok(decoded.text.into())
    })
}

/// Converts a failure to fetch a lazily loaded wasm file into a JavaScript error.
fn require_loaded<T>(fetched: Result<T, SplitLoaderError>) -> Result<T, JsValue> {
    Ok(fetched.map_err(|_| Error::new("Could not load one of Quorate's WebAssembly modules."))?)
}

/// Parses a scenario. If that fails with only the core loaded, fetches the remaining code and tries again.
async fn parse_scenario(text: &str) -> Result<Scenario, JsValue> {
    match from_json(text) {
        // Only the remaining code can redact a real cluster.
        Ok(scenario) if scenario.cluster.is_none() => Ok(scenario),
        _ => (require_loaded(open_rest().await)?.parse_scenario)(text).map_err(to_js_error),
    }
}

fn to_js_error(ApiError { path, sentence }: ApiError) -> JsValue {
    let error = Error::new(&sentence);
    // Setting a field of a plain object cannot fail.
    let _ = Reflect::set(&error, &"path".into(), &path.into());
    error.into()
}

fn to_js_object(value: &impl Serialize) -> Result<JsValue, JsValue> {
    Ok(value.serialize(&Serializer::json_compatible())?)
}

/// Converts integers that JavaScript cannot represent exactly to strings.
fn stringify_large_integers(value: &mut Value) {
    match value {
        Value::Number(number) if number.as_u64().is_some_and(|whole| whole > 1 << 53) => {
            *value = number.to_string().into();
        }
        Value::Array(items) => items.iter_mut().for_each(stringify_large_integers),
        Value::Object(fields) => fields.values_mut().for_each(stringify_large_integers),
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => {}
    }
}

/// Decodes the bytes of a file. See [`scenario::decode_text`].
#[wasm_bindgen]
pub async fn decode(bytes: Vec<u8>, lang: String) -> Result<JsValue, JsValue> {
    require_loaded(open_text().await)?(bytes, &lang)
}

/// Simulates a scenario and returns its trace and digest. See [`ask::run`].
#[wasm_bindgen]
pub async fn run(text: String, options: String) -> Result<Object, JsValue> {
    let scenario = parse_scenario(&text).await?;
    script::ensure_interpreter(&scenario).await?;
    let (run, lang) = ask::run(&scenario, &options).map_err(to_js_error)?;
    // Parsing JSON in the browser is faster than creating many small objects one by one.
    let trace = Array::new();
    for event in run.events(lang) {
        trace.push(&JSON::parse(&event.to_string())?);
    }
    let fields =
        [("digest", run.digest().into()), ("cut_short", run.cut_short.into()), ("trace", trace.into())];
    let error = run.defect().map(|defect| ("script_error", JsValue::from(defect.witness.sentence(lang))));
    let entries = fields.into_iter().chain(error).map(|(name, value)| Array::of2(&name.into(), &value));
    Object::from_entries(&entries.collect::<Array>())
}

/// Analyses a quorum system. See [`ask::quorum`].
#[wasm_bindgen]
pub async fn quorum(system: String) -> Result<JsValue, JsValue> {
    require_loaded(open_quorum().await)?(&system)
}

/// Calls a function of [`ask`] by name, for the functions that have no export of their own. More exports would make
/// the main wasm file larger.
#[wasm_bindgen]
pub async fn call(name: String, text: String, options: String) -> Result<JsValue, JsValue> {
    (require_loaded(open_rest().await)?.dispatch_call)(name, text, options).await
}

/// A parameter sweep or counterexample search in progress (see [`ask::Job`]). `index.js` drives the job, and must
/// free it unless it calls `answer`, which consumes it.
#[wasm_bindgen]
pub struct Job(ask::Job);

#[wasm_bindgen]
impl Job {
    /// Performs the next slice of the job's work. See [`ask::Job::advance`].
    pub fn advance(&mut self, elapsed_ms: f64) -> Result<bool, JsValue> {
        self.0.advance(Duration::from_micros((elapsed_ms * 1e3) as u64)).map_err(to_js_error)
    }

    /// Returns the job's progress as a JavaScript value. See [`ask::Job::progress`].
    pub fn progress(&self) -> Result<JsValue, JsValue> {
        json_to_js(self.0.progress())
    }

    /// Consumes the job and returns its result. See [`ask::Job::answer`].
    pub fn answer(self) -> Result<JsValue, JsValue> {
        json_to_js(self.0.answer())
    }
}

fn json_to_js(mut value: Value) -> Result<JsValue, JsValue> {
    stringify_large_integers(&mut value);
    JSON::parse(&value.to_string())
}

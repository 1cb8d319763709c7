//! The core for JavaScript: the functions of `quorate::ask`, exported from wasm. `index.js` and `node.js`
//! load it and pass strings in.
//!
//! The main file contains what Raft needs. Everything else is in separate files, which are fetched when a
//! function needs them.
#![cfg(target_arch = "wasm32")]

mod script;

use js_sys::{Array, Error, JSON, Object, Reflect};
use quorate::ask::{self, Wrong};
use quorate::catalogue;
use quorate::scenario::{self, Scenario, from_json};
use serde::Serialize;
use serde_json::Value;
use serde_wasm_bindgen::Serializer;
use std::pin::Pin;
use std::time::Duration;
use wasm_bindgen::prelude::*;
use wasm_split_helpers::{SplitLoaderError, wasm_split};

/// Makes panics appear in the console with their place in the code.
#[wasm_bindgen(start)]
pub fn start() {
    console_error_panic_hook::set_once();
}

/// An answer that may have to wait for a part.
type Answer = Pin<Box<dyn Future<Output = Result<JsValue, JsValue>>>>;

/// The functions that need the other protocols and the gallery.
struct Rest {
    scenario: fn(&str) -> Result<Scenario, Wrong>,
    answer: fn(String, String, String) -> Answer,
}

#[wasm_split(rest, fallible)]
fn open_rest() -> Result<Rest, SplitLoaderError> {
    catalogue::fill();
    scenario::fill();
    Ok(Rest { scenario: ask::scenario, answer: |name, text, options| Box::pin(answer(name, text, options)) })
}

/// Calls the function of [`ask`] that has this name.
async fn answer(name: String, text: String, options: String) -> Result<JsValue, JsValue> {
    let job = |job| JsValue::from(Job(job));
    if !matches!(name.as_str(), "check" | "survive" | "link")
        && let Ok(scenario) = ask::scenario(&text)
    {
        script::prepare(&scenario).await?;
    }
    let value = match name.as_str() {
        "link" => return part(open_link().await)?(&text, &options).map(JsValue::from).map_err(error),
        "render" => return part(open_render().await)?(&text, &options).map(JsValue::from).map_err(error),
        "sweep" => return part(open_sweep().await)?(&text, &options).map(job).map_err(error),
        "find" => return part(open_find().await)?(&text, &options).map(job).map_err(error),
        "verify" => ask::scenario(&text).map(|scenario| ask::verify(&scenario)),
        "compare" => ask::scenario(&text).and_then(|scenario| ask::compare(&scenario, &options)),
        "check" => ask::check(&text, &options),
        "survive" => ask::survive(&text, &options),
        _ => unreachable!("index.js has no function {name}"),
    };
    object(&value.map_err(error)?)
}

type Quorum = fn(&str) -> Result<JsValue, JsValue>;

#[wasm_split(quorum, fallible)]
fn open_quorum() -> Result<Quorum, SplitLoaderError> {
    Ok(|system| {
        let mut known = ask::quorum(system).map_err(error)?;
        hold(&mut known);
        object(&known)
    })
}

/// A function of a scenario's text and options. Each is a part of its own.
type Question<T> = fn(&str, &str) -> Result<T, Wrong>;

#[wasm_split(link, fallible)]
fn open_link() -> Result<Question<String>, SplitLoaderError> {
    Ok(ask::link)
}

#[wasm_split(render, fallible)]
fn open_render() -> Result<Question<String>, SplitLoaderError> {
    quorate::draw::fill();
    Ok(ask::render)
}

#[wasm_split(sweep, fallible)]
fn open_sweep() -> Result<Question<ask::Job>, SplitLoaderError> {
    Ok(ask::sweep)
}

#[wasm_split(find, fallible)]
fn open_find() -> Result<Question<ask::Job>, SplitLoaderError> {
    Ok(ask::find)
}

/// A part that was fetched, or an error if that failed.
fn part<T>(fetched: Result<T, SplitLoaderError>) -> Result<T, JsValue> {
    Ok(fetched.map_err(|_| Error::new("Could not load one of Quorate's WebAssembly modules."))?)
}

/// The scenario of a text. If it cannot be read with Raft alone, the rest is fetched.
async fn scenario(text: &str) -> Result<Scenario, JsValue> {
    match from_json(text) {
        Ok(scenario) => Ok(scenario),
        Err(_) => (part(open_rest().await)?.scenario)(text).map_err(error),
    }
}

fn error(Wrong { path, sentence }: Wrong) -> JsValue {
    let error = Error::new(&sentence);
    // Setting a field of a plain object cannot fail.
    let _ = Reflect::set(&error, &"path".into(), &path.into());
    error.into()
}

fn object(value: &impl Serialize) -> Result<JsValue, JsValue> {
    Ok(value.serialize(&Serializer::json_compatible())?)
}

/// Replaces whole numbers that JavaScript cannot represent exactly by strings.
fn hold(value: &mut Value) {
    match value {
        Value::Number(number) if number.as_u64().is_some_and(|whole| whole > 1 << 53) => {
            *value = number.to_string().into();
        }
        Value::Array(items) => items.iter_mut().for_each(hold),
        Value::Object(fields) => fields.values_mut().for_each(hold),
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => {}
    }
}

/// See [`scenario::encoding_of`].
#[wasm_bindgen]
pub fn encoding(bytes: &[u8]) -> String {
    scenario::encoding_of(bytes).to_owned()
}

/// See [`ask::run`].
#[wasm_bindgen]
pub async fn run(text: String, options: String) -> Result<Object, JsValue> {
    let scenario = scenario(&text).await?;
    script::prepare(&scenario).await?;
    let (run, lang) = ask::run(&scenario, &options).map_err(error)?;
    // Parsing JSON in the browser is faster than creating many small objects one by one.
    let trace = Array::new();
    for event in run.events(lang) {
        trace.push(&JSON::parse(&event.to_string())?);
    }
    let fields =
        [("digest", run.digest().into()), ("cut_short", run.cut_short.into()), ("trace", trace.into())];
    Object::from_entries(
        &fields.map(|(name, value)| Array::of2(&name.into(), &value)).into_iter().collect::<Array>(),
    )
}

/// See [`ask::quorum`].
#[wasm_bindgen]
pub async fn quorum(system: String) -> Result<JsValue, JsValue> {
    part(open_quorum().await)?(&system)
}

/// Calls any other function of [`ask`] by its name. An export for each would make the main file larger.
#[wasm_bindgen]
pub async fn call(name: String, text: String, options: String) -> Result<JsValue, JsValue> {
    (part(open_rest().await)?.answer)(name, text, options).await
}

/// See [`ask::Job`]. `index.js` carries it out, and frees it unless it takes the answer.
#[wasm_bindgen]
pub struct Job(ask::Job);

#[wasm_bindgen]
impl Job {
    /// See [`ask::Job::advance`].
    pub fn advance(&mut self, elapsed_ms: f64) -> Result<bool, JsValue> {
        self.0.advance(Duration::from_micros((elapsed_ms * 1e3) as u64)).map_err(error)
    }

    /// See [`ask::Job::progress`].
    pub fn progress(&self) -> Result<JsValue, JsValue> {
        parsed(self.0.progress())
    }

    /// See [`ask::Job::answer`].
    pub fn answer(self) -> Result<JsValue, JsValue> {
        parsed(self.0.answer())
    }
}

fn parsed(mut value: Value) -> Result<JsValue, JsValue> {
    hold(&mut value);
    JSON::parse(&value.to_string())
}

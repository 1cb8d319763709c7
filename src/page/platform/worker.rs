//! Runs long computations in a web worker, which executes the same wasm module as the page.
//!
//! The page sends the worker a request and the compiled module, so that nothing is fetched or compiled twice. Both
//! are sent as JavaScript values, not as text. The worker sends back a few progress reports per second. To cancel a
//! job, the page terminates the worker, which works at any time and frees its memory immediately.

use super::parts::later;
use super::{dom, interpreter};
use crate::words::NO_INTERPRETER;
use js_sys::{Object, Reflect};
use quorate::course::{Test, TestReport};
use quorate::scenario::{LocalizedText, from_json};
use quorate::task::{ExploreRequest, ExploreTarget, Task, TaskReport, TaskRequest, TaskUpdate};
use serde::Serialize;
use serde_wasm_bindgen::{Serializer, from_value};
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::spawn_local;
use web_sys::{DedicatedWorkerGlobalScope, Event, File, MessageEvent, Worker};

/// How long a worker computes before yielding to its event loop, in ms.
const TIME_SLICE_MS: f64 = 40.0;
/// The minimum interval between progress reports, in ms.
const REPORT_INTERVAL_MS: f64 = 120.0;

#[wasm_bindgen]
extern "C" {
    /// The URL of this script. wasm-bindgen can import a JavaScript value only as a thread-local.
    #[wasm_bindgen(thread_local_v2, js_namespace = ["import", "meta"], js_name = url)]
    static SCRIPT_URL: String;
}

/// An event that the page receives from a worker.
pub(crate) enum WorkerEvent {
    /// A progress report, which also indicates whether more reports will follow.
    Report(Box<TaskUpdate>),
    /// The worker did not start, or crashed.
    Failed,
}

/// A handle to a running worker. Dropping it terminates the worker.
pub(crate) struct WorkerHandle {
    worker: Worker,
    _heard: Closure<dyn FnMut(MessageEvent)>,
    _failed: Closure<dyn FnMut(Event)>,
}

impl WorkerHandle {
    /// Starts a worker for a request. Returns `None` if the browser does not allow workers here.
    pub(crate) fn start(request: &TaskRequest, on_event: impl Fn(WorkerEvent) + 'static) -> Option<Self> {
        Self::start_with_file(request, None, on_event)
    }

    /// Starts a worker for a request, with an optional file from which the worker reads a client history. Returns
    /// `None` if the worker cannot be started.
    pub(crate) fn start_with_file(
        request: &TaskRequest,
        file: Option<&File>,
        on_event: impl Fn(WorkerEvent) + 'static,
    ) -> Option<Self> {
        Self::spawn(to_js_value(request)?, file, move |update| {
            on_event(
                from_value(update)
                    .map_or(WorkerEvent::Failed, |update| WorkerEvent::Report(Box::new(update))),
            )
        })
    }

    /// Starts a worker that tests the script in a scenario's JSON. `on_event` receives each report and whether more
    /// will follow, or `None` if the worker failed.
    pub(crate) fn start_script_test(
        document: &str,
        on_event: impl Fn(Option<(TestReport, bool)>) + 'static,
    ) -> Option<Self> {
        Self::spawn(document.into(), None, move |update| on_event(from_value(update).ok()))
    }

    /// Spawns a worker and sends it the request. `on_event` receives each message, or `null` if the worker failed.
    fn spawn(request: JsValue, file: Option<&File>, on_event: impl Fn(JsValue) + 'static) -> Option<Self> {
        let address = dom::document()?.query_selector("[data-worker]").ok()??.get_attribute("data-worker")?;
        let worker = Worker::new(&address).ok()?;
        let on_event = Rc::new(on_event);
        let failed = Rc::clone(&on_event);
        let on_event = Closure::<dyn FnMut(MessageEvent)>::new(move |event: MessageEvent| {
            on_event(event.data());
        });
        let failed = Closure::<dyn FnMut(Event)>::new(move |event: Event| {
            // The error is handled here, so the browser need not report it.
            event.prevent_default();
            failed(JsValue::NULL);
        });
        worker.set_onmessage(Some(on_event.as_ref().unchecked_ref()));
        worker.set_onerror(Some(failed.as_ref().unchecked_ref()));
        let message = Object::new();
        let script = SCRIPT_URL.with(String::clone);
        let parts: [(&str, JsValue); 4] = [
            ("script", script.into()),
            ("wasm", wasm_bindgen::module()),
            ("order", request),
            ("file", file.cloned().into()),
        ];
        for (name, value) in parts {
            Reflect::set(&message, &name.into(), &value).ok()?;
        }
        // If the message cannot be sent, `job` is dropped, which terminates the worker.
        let job = Self { worker, _heard: on_event, _failed: failed };
        job.worker.post_message(&message).ok()?;
        Some(job)
    }
}

impl Drop for WorkerHandle {
    fn drop(&mut self) {
        self.worker.set_onmessage(None);
        self.worker.set_onerror(None);
        self.worker.terminate();
    }
}

/// Converts a request or a report to a JavaScript value. Seeds have 64 bits and are sent as BigInt.
fn to_js_value(payload: &impl Serialize) -> Option<JsValue> {
    payload.serialize(&Serializer::new().serialize_large_number_types_as_bigints(true)).ok()
}

/// The computation that a worker runs.
enum WorkerTask {
    Analysis(Task),
    ScriptTest(Box<Test>),
    /// The request contains a script, but the interpreter could not be downloaded.
    NoInterpreter,
}

impl WorkerTask {
    /// Reads the request that `worker.js` stored in the global scope. It is either an [`TaskRequest`] or the JSON of a
    /// scenario to test.
    async fn from_global_scope(scope: &DedicatedWorkerGlobalScope) -> Option<Self> {
        let request = Reflect::get(scope, &"order".into()).ok()?;
        if let Some(document) = request.as_string() {
            interpreter::load().await.ok()?;
            return Some(Self::ScriptTest(Box::new(Test::new(&from_json(&document).ok()?))));
        }
        let mut request: TaskRequest = from_value(request).ok()?;
        if let TaskRequest::Check(request) = &mut request
            && let Some(text) = Reflect::get(scope, &"text".into()).ok().and_then(|text| text.as_string())
        {
            request.text = text;
        }
        if runs_script(&request) && interpreter::load().await.is_err() {
            return Some(Self::NoInterpreter);
        }
        Some(Self::Analysis(Task::new(&request)))
    }

    /// Does a small amount of work, and returns whether there is more to do.
    fn advance(&mut self) -> bool {
        match self {
            Self::Analysis(task) => task.advance(),
            Self::ScriptTest(test) => test.advance(),
            Self::NoInterpreter => false,
        }
    }

    fn progress_report(&self, goes_on: bool, ms: u32) -> Option<JsValue> {
        let report = match self {
            Self::Analysis(task) => task.report(),
            Self::ScriptTest(test) => return to_js_value(&(test.report(), goes_on)),
            Self::NoInterpreter => {
                TaskReport::Refused(LocalizedText::each(|lang| NO_INTERPRETER.get(lang).to_owned()))
            }
        };
        to_js_value(&TaskUpdate { report, goes_on, ms })
    }
}

fn runs_script(request: &TaskRequest) -> bool {
    let document = match request {
        TaskRequest::Find(request) => &request.document,
        TaskRequest::Compare(request) => &request.document,
        TaskRequest::Sweep(request) => &request.document,
        TaskRequest::Systems(request) => &request.document,
        TaskRequest::Explore(ExploreRequest { what: ExploreTarget::Scenario { document, .. }, .. }) => {
            document
        }
        TaskRequest::Explore(_) | TaskRequest::Check(_) | TaskRequest::Strategy(_) => return false,
    };
    from_json(document).is_ok_and(|scenario| scenario.has_script())
}

struct WorkerState {
    scope: DedicatedWorkerGlobalScope,
    task: WorkerTask,
    started_at_ms: f64,
    last_report_ms: f64,
    next_slice_callback: Option<js_sys::Function>,
}

/// The worker's entry point. It downloads the code that only workers need, and starts the task.
pub(crate) fn run() {
    spawn_local(async {
        if work().await.is_err() {
            let scope: DedicatedWorkerGlobalScope = js_sys::global().unchecked_into();
            let _ = scope.post_message(&JsValue::NULL);
        }
    });
}

later! {
    work: fn work() -> () {
        quorate::catalogue::fill();
        quorate::scenario::register_readers();
        quorate::session::fill();
        quorate::session::register_narration();
        spawn_local(start_task());
    }
}

async fn start_task() {
    let scope: DedicatedWorkerGlobalScope = js_sys::global().unchecked_into();
    let Some(task) = WorkerTask::from_global_scope(&scope).await else {
        let _ = scope.post_message(&JsValue::NULL);
        return;
    };
    let state = Rc::new(RefCell::new(WorkerState {
        scope,
        task,
        started_at_ms: 0.0,
        last_report_ms: 0.0,
        next_slice_callback: None,
    }));
    let run_slice = {
        let state = Rc::clone(&state);
        Closure::<dyn FnMut()>::new(move || state.borrow_mut().run_slice())
    };
    state.borrow_mut().next_slice_callback = Some(run_slice.into_js_value().unchecked_into());
    state.borrow_mut().run_slice();
}

impl WorkerState {
    /// Computes for one time slice, sends a report if one is due, and schedules the next slice.
    fn run_slice(&mut self) {
        let start = self.now_ms();
        if self.started_at_ms == 0.0 {
            self.started_at_ms = start;
        }
        let mut has_more = true;
        while has_more && self.now_ms() - start < TIME_SLICE_MS {
            has_more = self.task.advance();
        }
        let now = self.now_ms();
        if !has_more || now - self.last_report_ms >= REPORT_INTERVAL_MS {
            self.last_report_ms = now;
            let update = self.task.progress_report(has_more, (now - self.started_at_ms) as u32);
            let _ = self.scope.post_message(&update.unwrap_or(JsValue::NULL));
        }
        if let (true, Some(again)) = (has_more, &self.next_slice_callback) {
            let _ = self.scope.set_timeout_with_callback(again);
        }
    }

    fn now_ms(&self) -> f64 {
        self.scope.performance().map_or(0.0, |clock| clock.now())
    }
}

//! Runs long computations in a web worker, which executes the same wasm module as the page.
//!
//! The page sends the worker a request and the compiled module, so that nothing is fetched or compiled twice. Both
//! are sent as JavaScript values, not as text. The worker sends back a few progress reports per second. To cancel a
//! job, the page terminates the worker, which works at any time and frees its memory immediately.

use super::parts::later;
use super::{dom, interpreter};
use crate::words::NO_INTERPRETER;
use js_sys::{Object, Reflect};
use quorate::compare::Downtime;
use quorate::course::{Test, TestReport};
use quorate::scenario::{Words, from_json};
use quorate::task::{ExploreOrder, Order, Report, Said, Task, What};
use serde::Serialize;
use serde_wasm_bindgen::{Serializer, from_value};
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::spawn_local;
use web_sys::{DedicatedWorkerGlobalScope, Event, File, MessageEvent, Worker};

/// How long a worker computes before yielding to its event loop, in ms.
const SLICE_MS: f64 = 40.0;
/// The minimum interval between progress reports, in ms.
const REPORT_MS: f64 = 120.0;

#[wasm_bindgen]
extern "C" {
    /// The URL of this script. wasm-bindgen can import a JavaScript value only as a thread-local.
    #[wasm_bindgen(thread_local_v2, js_namespace = ["import", "meta"], js_name = url)]
    static SCRIPT: String;
}

/// An event that the page receives from a worker.
pub(crate) enum Heard {
    /// A progress report, which also indicates whether more reports will follow. A protocol comparison adds each
    /// protocol's downtime.
    Said(Box<Said>, Vec<Downtime>),
    /// The worker did not start, or crashed.
    Failed,
}

/// A handle to a running worker. Dropping it terminates the worker.
pub(crate) struct Job {
    worker: Worker,
    _heard: Closure<dyn FnMut(MessageEvent)>,
    _failed: Closure<dyn FnMut(Event)>,
}

impl Job {
    /// Starts a worker for a request. Returns `None` if the browser does not allow workers here.
    pub(crate) fn start(order: &Order, heard: impl Fn(Heard) + 'static) -> Option<Self> {
        Self::start_with(order, None, heard)
    }

    /// Starts a worker for a request, with an optional file from which the worker reads a client history. Returns
    /// `None` if the worker cannot be started.
    pub(crate) fn start_with(
        order: &Order,
        file: Option<&File>,
        heard: impl Fn(Heard) + 'static,
    ) -> Option<Self> {
        Self::spawn(value(order)?, file, move |said| {
            heard(
                from_value(said)
                    .map_or(Heard::Failed, |(said, downtimes)| Heard::Said(Box::new(said), downtimes)),
            )
        })
    }

    /// Starts a worker that tests the script in a scenario's JSON. `on_event` receives each report and whether more
    /// will follow, or `None` if the worker failed.
    pub(crate) fn test(document: &str, heard: impl Fn(Option<(TestReport, bool)>) + 'static) -> Option<Self> {
        Self::spawn(document.into(), None, move |said| heard(from_value(said).ok()))
    }

    /// Spawns a worker and sends it the request. `on_event` receives each message, or `null` if the worker failed.
    fn spawn(order: JsValue, file: Option<&File>, heard: impl Fn(JsValue) + 'static) -> Option<Self> {
        let address = dom::document()?.query_selector("[data-worker]").ok()??.get_attribute("data-worker")?;
        let worker = Worker::new(&address).ok()?;
        let heard = Rc::new(heard);
        let failed = Rc::clone(&heard);
        let heard = Closure::<dyn FnMut(MessageEvent)>::new(move |event: MessageEvent| {
            heard(event.data());
        });
        let failed = Closure::<dyn FnMut(Event)>::new(move |event: Event| {
            // The error is handled here, so the browser need not report it.
            event.prevent_default();
            failed(JsValue::NULL);
        });
        worker.set_onmessage(Some(heard.as_ref().unchecked_ref()));
        worker.set_onerror(Some(failed.as_ref().unchecked_ref()));
        let message = Object::new();
        let script = SCRIPT.with(String::clone);
        let parts: [(&str, JsValue); 4] = [
            ("script", script.into()),
            ("wasm", wasm_bindgen::module()),
            ("order", order),
            ("file", file.cloned().into()),
        ];
        for (name, value) in parts {
            Reflect::set(&message, &name.into(), &value).ok()?;
        }
        // If the message cannot be sent, `job` is dropped, which terminates the worker.
        let job = Self { worker, _heard: heard, _failed: failed };
        job.worker.post_message(&message).ok()?;
        Some(job)
    }
}

impl Drop for Job {
    fn drop(&mut self) {
        self.worker.set_onmessage(None);
        self.worker.set_onerror(None);
        self.worker.terminate();
    }
}

/// Converts a request or a report to a JavaScript value. Seeds have 64 bits and are sent as BigInt.
fn value(crosses: &impl Serialize) -> Option<JsValue> {
    crosses.serialize(&Serializer::new().serialize_large_number_types_as_bigints(true)).ok()
}

/// The computation that a worker runs.
enum Work {
    Task(Task),
    Test(Box<Test>),
    /// The request contains a script, but the interpreter could not be downloaded.
    NoInterpreter,
}

impl Work {
    /// Reads the request that `worker.js` stored in the global scope. It is either an [`Order`] or the JSON of a
    /// scenario to test.
    async fn ordered(scope: &DedicatedWorkerGlobalScope) -> Option<Self> {
        let order = Reflect::get(scope, &"order".into()).ok()?;
        if let Some(document) = order.as_string() {
            interpreter::load().await.ok()?;
            return Some(Self::Test(Box::new(Test::new(&from_json(&document).ok()?))));
        }
        let mut order: Order = from_value(order).ok()?;
        if let Order::Check(order) = &mut order
            && let Some(text) = Reflect::get(scope, &"text".into()).ok().and_then(|text| text.as_string())
        {
            order.text = text;
        }
        if runs_script(&order) && interpreter::load().await.is_err() {
            return Some(Self::NoInterpreter);
        }
        Some(Self::Task(Task::new(&order)))
    }

    /// Does a small amount of work, and returns whether there is more to do.
    fn advance(&mut self) -> bool {
        match self {
            Self::Task(task) => task.advance(),
            Self::Test(test) => test.advance(),
            Self::NoInterpreter => false,
        }
    }

    fn report(&self, goes_on: bool, ms: u32) -> Option<JsValue> {
        let report = match self {
            Self::Task(task) => task.report(),
            Self::Test(test) => return value(&(test.report(), goes_on)),
            Self::NoInterpreter => Report::Refused(Words::each(|lang| NO_INTERPRETER.get(lang).to_owned())),
        };
        let downtimes = if let Self::Task(task) = self { task.downtimes() } else { &[] };
        value(&(Said { report, goes_on, ms }, downtimes))
    }
}

fn runs_script(order: &Order) -> bool {
    let document = match order {
        Order::Find(order) => &order.document,
        Order::Compare(order) => &order.document,
        Order::Sweep(order) => &order.document,
        Order::Systems(order) => &order.document,
        Order::Explore(ExploreOrder { what: What::Scenario { document, .. }, .. }) => document,
        Order::Explore(_) | Order::Check(_) | Order::Strategy(_) | Order::WhatIf(_) => return false,
    };
    from_json(document).is_ok_and(|scenario| scenario.has_script())
}

struct Working {
    scope: DedicatedWorkerGlobalScope,
    work: Work,
    began: f64,
    reported: f64,
    again: Option<js_sys::Function>,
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
        quorate::scenario::fill();
        quorate::session::fill();
        spawn_local(begin());
    }
}

async fn begin() {
    let scope: DedicatedWorkerGlobalScope = js_sys::global().unchecked_into();
    let Some(work) = Work::ordered(&scope).await else {
        let _ = scope.post_message(&JsValue::NULL);
        return;
    };
    let working = Rc::new(RefCell::new(Working { scope, work, began: 0.0, reported: 0.0, again: None }));
    let turn = {
        let working = Rc::clone(&working);
        Closure::<dyn FnMut()>::new(move || working.borrow_mut().turn())
    };
    working.borrow_mut().again = Some(turn.into_js_value().unchecked_into());
    working.borrow_mut().turn();
}

impl Working {
    /// Computes for one time slice, sends a report if one is due, and schedules the next slice.
    fn turn(&mut self) {
        let start = self.now_ms();
        if self.began == 0.0 {
            self.began = start;
        }
        let mut goes_on = true;
        while goes_on && self.now_ms() - start < SLICE_MS {
            goes_on = self.work.advance();
        }
        let now = self.now_ms();
        if !goes_on || now - self.reported >= REPORT_MS {
            self.reported = now;
            let said = self.work.report(goes_on, (now - self.began) as u32);
            let _ = self.scope.post_message(&said.unwrap_or(JsValue::NULL));
        }
        if let (true, Some(again)) = (goes_on, &self.again) {
            let _ = self.scope.set_timeout_with_callback(again);
        }
    }

    fn now_ms(&self) -> f64 {
        self.scope.performance().map_or(0.0, |clock| clock.now())
    }
}

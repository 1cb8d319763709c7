//! Runs scripts in the natively linked QuickJS, with a separate runtime for each node.
//!
//! This makes the same calls in the same order as `www/script/machine.js`. Every call is a step, so an endless
//! loop stops on the same line in both.

use std::cell::{Cell, OnceCell};
use std::rc::Rc;
use std::time::{Duration, Instant};

use rquickjs::context::intrinsic::{Eval, Json, MapSet, Promise, RegExp};
use rquickjs::function::IntoArgs;
use rquickjs::{Context, Ctx, Error, FromJs, Function, Module, Object, Runtime, Value};

use super::bytecode::evaluate_function;
use super::{
    Engine, Halt, HaltCause, INTERRUPT_POLLS_MAX, MEMORY_MAX, POLL_MS_MAX, PRELUDE, STEPS_PER_POLL,
    TIME_MS_MAX, stall,
};

/// The JavaScript stack limit. It is half of the smallest thread stack, which is the main thread's on Windows.
const STACK_BYTES: usize = 512 << 10;
/// Measuring memory walks the heap, so it is only repeated after the heap has grown by this much.
const REMEASURE_GROWTH_BYTES: usize = 384 << 10;
/// A heap that has once been measured is also measured after this many calls, as it may have shrunk.
const CALLS_PER_MEASUREMENT: u32 = 64;

pub(super) struct NativeEngine {
    context: Context,
    watchdog: Rc<Watchdog>,
    /// The heap size at the last measurement.
    measured_bytes: usize,
    calls_since_measurement: u32,
}

/// Tracks the steps and time that a script has used, out of the script's reach.
#[derive(Default)]
struct Watchdog {
    is_armed: Cell<bool>,
    interrupt_poll_count: Cell<u32>,
    last_poll: Cell<Option<Instant>>,
    elapsed: Cell<Duration>,
    /// The name of the first limit that was exceeded, as [`Halt::parse`] expects it.
    exceeded_limit: OnceCell<String>,
}

impl Watchdog {
    fn arm(&self) {
        self.is_armed.set(true);
        self.interrupt_poll_count.set(0);
        self.last_poll.set(None);
        self.elapsed.set(Duration::ZERO);
    }

    fn stop(&self, limit: &str) {
        self.exceeded_limit.get_or_init(|| limit.to_owned());
    }

    fn is_stopping(&self) -> bool {
        self.is_armed.get() && self.exceeded_limit.get().is_some()
    }

    /// Whether to interrupt the script.
    fn poll(&self) -> bool {
        self.interrupt_poll_count.set(self.interrupt_poll_count.get() + 1);
        let now = Instant::now();
        let gap = self.last_poll.replace(Some(now)).map_or(Duration::ZERO, |last| now - last);
        self.elapsed.set(self.elapsed.get() + gap.min(Duration::from_millis(POLL_MS_MAX.into())));
        if self.interrupt_poll_count.get() > INTERRUPT_POLLS_MAX {
            self.stop("steps");
        } else if self.elapsed.get().as_millis() > TIME_MS_MAX.into() {
            self.stop("clock");
        }
        self.is_stopping()
    }
}

impl NativeEngine {
    pub(super) fn open(driver: &str, source: &str) -> Result<Self, Halt> {
        let realm = Self::new().map_err(|_| Halt { cause: HaltCause::MemoryLimit, line: 0 })?;
        realm.run(|ctx| {
            install_prelude_and_driver(ctx, &realm.watchdog, driver)?;
            let (module, evaluated) = Module::declare(ctx.clone(), "node.js", source)?.eval()?;
            invoke_hook::<()>(ctx, "expect", (evaluated,))?;
            drain_jobs(ctx)?;
            invoke_hook::<()>(ctx, "load", (module.namespace()?,))
        })?;
        Ok(realm)
    }

    fn new() -> rquickjs::Result<Self> {
        let runtime = Runtime::new()?;
        runtime.set_memory_limit(MEMORY_MAX);
        runtime.set_max_stack_size(STACK_BYTES);
        let watchdog = Rc::new(Watchdog::default());
        let (polled, tracking) = (Rc::clone(&watchdog), Rc::clone(&watchdog));
        runtime.set_interrupt_handler(Some(Box::new(move || polled.poll())));
        runtime.set_host_promise_rejection_tracker(Some(Box::new(
            move |ctx, promise, reason, is_handled| {
                invoke_hook_or_stop::<()>(
                    &ctx,
                    &tracking,
                    if is_handled { "onHandled" } else { "onRejected" },
                    (promise, reason),
                );
            },
        )));
        let context = Context::custom::<(Eval, RegExp, Json, MapSet, Promise)>(&runtime)?;
        Ok(Self { context, watchdog, measured_bytes: 0, calls_since_measurement: 0 })
    }

    /// Returns whether the heap is larger than `bytes`. The only fast way to find out is to set that limit and
    /// attempt an allocation.
    fn heap_exceeds(&self, bytes: usize) -> bool {
        self.context.runtime().set_memory_limit(bytes);
        let is_refused = self
            .context
            .with(|ctx| rquickjs::String::from_str(ctx.clone(), "probe").map_err(|_| ctx.catch()).is_err());
        self.context.runtime().set_memory_limit(MEMORY_MAX);
        is_refused
    }

    /// Runs `work` under the limits for one event.
    fn run<T>(&self, work: impl FnOnce(&Ctx) -> rquickjs::Result<T>) -> Result<T, Halt> {
        self.watchdog.arm();
        self.context.with(|ctx| {
            let outcome = stall::run_monitored(|| {
                work(&ctx).map_err(|_| invoke_hook::<String>(&ctx, "describe", (ctx.catch(),)))
            });
            self.watchdog.is_armed.set(false);
            if let Some(limit) = self.watchdog.exceeded_limit.get() {
                return Err(Halt {
                    line: invoke_hook(&ctx, "lineOfStop", ()).unwrap_or(0),
                    ..Halt::parse(limit)
                });
            }
            outcome.map_err(|report| Halt::parse(report.as_deref().unwrap_or("memory")))
        })
    }
}

impl Engine for NativeEngine {
    fn call(&mut self, input: &str) -> Result<String, Halt> {
        self.run(|ctx| {
            invoke_hook::<()>(ctx, "begin", (input,))?;
            drain_jobs(ctx)?;
            invoke_hook(ctx, "end", ())
        })
    }

    fn polls(&self) -> u32 {
        self.watchdog.interrupt_poll_count.get()
    }

    fn bytes(&mut self) -> usize {
        self.calls_since_measurement += u32::from(self.measured_bytes > 0);
        if self.calls_since_measurement == CALLS_PER_MEASUREMENT
            || self.heap_exceeds(self.measured_bytes + REMEASURE_GROWTH_BYTES)
        {
            (self.measured_bytes, self.calls_since_measurement) =
                (self.context.runtime().memory_usage().malloc_size as usize, 0);
        }
        self.measured_bytes + REMEASURE_GROWTH_BYTES
    }
}

/// Runs the prelude and the driver.
fn install_prelude_and_driver<'js>(
    ctx: &Ctx<'js>,
    watchdog: &Rc<Watchdog>,
    driver: &str,
) -> rquickjs::Result<()> {
    let [stopping, before, after] = [(); 3].map(|()| Rc::clone(watchdog));
    let stop = Function::new(ctx.clone(), move |limit: String| stopping.stop(&limit))?;
    let hooks: Object = evaluate_function(ctx, PRELUDE)?.call((stop,))?;
    let frames: u32 = hooks.get("frames")?;
    hooks.set("idle", Function::new(ctx.clone(), || ())?)?;
    ctx.store_userdata(hooks).map_err(|_| Error::Unknown)?;
    // Unlike functions in JavaScript, these two are called even when the stack is full.
    let before = Function::new(ctx.clone(), move |ctx: Ctx<'js>| {
        invoke_hook_or_stop(&ctx, &before, "beforeTrace", ()).unwrap_or(frames)
    })?;
    let after = Function::new(ctx.clone(), move |ctx: Ctx<'js>, error: Value<'js>, sites: Value<'js>| {
        invoke_hook_or_stop::<()>(&ctx, &after, "afterTrace", (error, sites.clone()));
        if after.is_stopping() {
            force_interrupt(&ctx, &sites)?;
        }
        Ok::<_, Error>(sites)
    })?;
    invoke_hook(ctx, "start", (evaluate_function(ctx, driver)?, before, after))
}

/// Records where a script exceeded a limit, and uses up the steps until the next poll, so that the script's next
/// step is interrupted. Otherwise a loop around `new Promise`, which swallows interrupts, would never end.
fn force_interrupt<'js>(ctx: &Ctx<'js>, sites: &Value<'js>) -> rquickjs::Result<()> {
    let hooks = prelude_hooks(ctx)?;
    if hooks.get::<_, Value>("stoppedAt")?.is_null() {
        hooks.set("stoppedAt", sites)?;
    }
    let idle: Function = hooks.get("idle")?;
    while idle.call::<_, ()>(()).is_ok() {}
    ctx.catch();
    (1..STEPS_PER_POLL).try_for_each(|_| idle.call(()))
}

fn drain_jobs(ctx: &Ctx) -> rquickjs::Result<()> {
    ctx.drain_jobs().or_else(|error| Err(ctx.throw(error.into_value(ctx)?)))
}

/// Returns the JavaScript object with the hook functions that `prelude.js` defines.
fn prelude_hooks<'js>(ctx: &Ctx<'js>) -> rquickjs::Result<Object<'js>> {
    ctx.userdata::<Object>().map(|hooks| hooks.clone()).ok_or(Error::Unknown)
}

fn invoke_hook<'js, T: FromJs<'js>>(
    ctx: &Ctx<'js>,
    hook: &str,
    arguments: impl IntoArgs<'js>,
) -> rquickjs::Result<T> {
    prelude_hooks(ctx)?.get::<_, Function>(hook)?.call(arguments)
}

/// Invokes a hook that never throws by itself. A failure means that the stack or memory is exhausted, and stops the
/// script.
fn invoke_hook_or_stop<'js, T: FromJs<'js>>(
    ctx: &Ctx<'js>,
    watchdog: &Watchdog,
    hook: &str,
    arguments: impl IntoArgs<'js>,
) -> Option<T> {
    if watchdog.is_stopping() {
        return None;
    }
    let result = invoke_hook(ctx, hook, arguments).ok();
    if result.is_none() {
        let message = ctx.catch().as_exception().and_then(|error| error.message()).unwrap_or_default();
        watchdog.stop(if message.contains("call stack") { "depth" } else { "memory" });
    }
    result
}

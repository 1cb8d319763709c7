//! Runs untrusted JavaScript with resource limits and no access to the host.
//!
//! The engine is the same version of QuickJS-ng on every platform. Native builds link it (feature `scripts`). On
//! the web it is a separate wasm module, which the host passes to [`install`]. Both first run `prelude.js`, which
//! removes sources of nondeterminism. A script cannot catch a limit error and continue, with one exception: QuickJS
//! may not report a failed allocation while it holds the stack trace of an uncaught `Error`.
//!
//! Both engines count steps identically. Memory and stack usage depend on the platform, so a script that is close
//! to these limits may pass on one platform and be stopped on another. The `**` operator is also platform-specific,
//! so an inexact result may differ in its last bit.
//!
//! Native QuickJS frees chains of `WeakMap` entries recursively, without a stack check. The CLI therefore runs
//! scripts on threads with a stack of [`THREAD_STACK_BYTES`], and so should any program that runs untrusted
//! scripts.

#[cfg(all(feature = "scripts", not(target_arch = "wasm32")))]
mod bytecode;
mod hosted;
mod loops;
#[cfg(all(feature = "scripts", not(target_arch = "wasm32")))]
mod native;
#[cfg(all(feature = "scripts", not(target_arch = "wasm32")))]
mod stall;

use std::cell::Cell;

pub use hosted::{Interpreter, install};
#[cfg(all(feature = "scripts", not(target_arch = "wasm32")))]
pub use stall::on_stall;

/// The maximum number of interpreter steps per event. A step is a call or a jump, so one loop iteration takes two
/// or three.
pub const STEPS_MAX: u32 = 1_000_000;
/// The memory limit per node, in bytes.
const MEMORY_MAX: usize = 16 << 20;
/// The memory limit for all nodes on a thread, in bytes. Nodes that use more than 2 MiB are stopped early enough to
/// leave 2 MiB for every other node.
const TOTAL_MEMORY_MAX: usize = 512 << 20;
/// The call depth that ordinary functions can reach on every platform. The actual stack limit is somewhat higher.
pub const DEPTH_MAX: u32 = 400;
/// The wall-clock limit per event, as a last resort against slow steps. A run that exceeds it is inconclusive.
const TIME_MS_MAX: u32 = 3_000;
/// A thread stack size that no data structure within `MEMORY_MAX` can overflow. Only the used part takes up memory.
pub const THREAD_STACK_BYTES: usize = 8 * MEMORY_MAX;

/// The number of steps between QuickJS's calls to the interrupt handler.
const STEPS_PER_POLL: u32 = 10_000;
const INTERRUPT_POLLS_MAX: u32 = STEPS_MAX / STEPS_PER_POLL;
/// A node that uses at most this many bytes is never stopped because of other nodes' memory usage.
const GUARANTEED_BYTES_PER_NODE: usize = 2 << 20;
/// The total memory usage above which nodes that exceed `GUARANTEED_BYTES_PER_NODE` are stopped.
const SHARED_MEMORY_MAX: usize = TOTAL_MEMORY_MAX - crate::model::NODES_MAX * GUARANTEED_BYTES_PER_NODE;
/// The maximum time between two interrupt polls that counts towards a script's wall-clock limit, because the
/// process may have been suspended in between.
const POLL_MS_MAX: u32 = TIME_MS_MAX / 6;
const PRELUDE: &str = include_str!("prelude.js");

thread_local! {
    /// The memory usage of all live runtimes on this thread, as last measured.
    static TOTAL_BYTES: Cell<usize> = const { Cell::new(0) };
    /// The number of scripts that have exceeded the wall-clock limit.
    static WALL_CLOCK_TIMEOUTS: Cell<u64> = const { Cell::new(0) };
    /// The total number of interrupt polls on this thread.
    static INTERRUPT_POLL_COUNT: Cell<u64> = const { Cell::new(0) };
}

/// Returns the approximate number of interpreter steps executed on this thread.
pub(crate) fn interpreter_step_count() -> u64 {
    INTERRUPT_POLL_COUNT.get() * u64::from(STEPS_PER_POLL)
}

/// Calls `work`, which runs scripts. Returns `None` if a script exceeded a wall-clock limit, because the result is
/// then inconclusive.
pub(crate) fn run_unless_timed_out<T: Send + 'static>(
    work: impl FnOnce() -> T + Clone + Send + 'static,
) -> Option<T> {
    let timed = || {
        let before = WALL_CLOCK_TIMEOUTS.get();
        let result = work();
        (WALL_CLOCK_TIMEOUTS.get() == before).then_some(result)
    };
    run_isolated(timed).flatten()
}

/// Calls `work`, which runs scripts. Native builds use a separate thread, and abandon it and return `None` if it
/// stalls.
pub(crate) fn run_isolated<T: Send + 'static>(
    work: impl FnOnce() -> T + Clone + Send + 'static,
) -> Option<T> {
    #[cfg(all(feature = "scripts", not(target_arch = "wasm32")))]
    if !hosted::is_installed() {
        return stall::run_isolated(work);
    }
    Some(work())
}

/// Whether scripts can run on this thread.
pub fn is_ready() -> bool {
    cfg!(all(feature = "scripts", not(target_arch = "wasm32"))) || hosted::is_installed()
}

/// Why and where a script was stopped.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Halt {
    pub cause: HaltCause,
    /// The 1-based source line, or 0 if it is unknown.
    pub line: u32,
}

/// Why a script was stopped.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum HaltCause {
    /// The script threw this error, such as `TypeError: not a function`.
    Error(String),
    StepLimit,
    MemoryLimit,
    StackOverflow,
    /// The script exceeded [`TIME_MS_MAX`], possibly only because the machine is slow.
    WallClockTimeout,
    /// The script was about to notice that the driver had frozen a stored object as an optimisation. This is not an
    /// error in the script, and the call is retried without freezing.
    TouchedFrozenObject,
    NoInterpreter,
}

impl Halt {
    /// Reads `CAUSE LINE [MESSAGE]`, which is how JavaScript reports a halt.
    fn parse(report: &str) -> Self {
        let mut words = report.splitn(3, ' ');
        let (cause, line) = (words.next(), words.next());
        let cause = match cause {
            Some("steps") => HaltCause::StepLimit,
            Some("memory") => HaltCause::MemoryLimit,
            Some("depth") => HaltCause::StackOverflow,
            Some("clock") => HaltCause::WallClockTimeout,
            Some("frozen") => HaltCause::TouchedFrozenObject,
            Some("error") => HaltCause::Error(words.next().unwrap_or_default().to_owned()),
            _ => HaltCause::NoInterpreter,
        };
        Self { cause, line: line.and_then(|line| line.parse().ok()).unwrap_or(0) }
    }

    /// Counts a wall-clock timeout, and corrects the line number of an infinite loop.
    fn record_and_correct_line(mut self, source: &str) -> Self {
        WALL_CLOCK_TIMEOUTS
            .set(WALL_CLOCK_TIMEOUTS.get() + u64::from(self.cause == HaltCause::WallClockTimeout));
        if matches!(self.cause, HaltCause::StepLimit | HaltCause::WallClockTimeout) {
            self.line = loops::line_of_loop(source, self.line);
        }
        self
    }
}

/// A JavaScript context in the native or the hosted QuickJS engine.
trait Engine {
    fn call(&mut self, input: &str) -> Result<String, Halt>;
    /// Returns the memory usage in bytes, possibly slightly overestimated. This is called after every event.
    fn bytes(&mut self) -> usize;
    /// Returns the number of interrupt polls during the last call.
    fn polls(&self) -> u32;
}

/// One live JavaScript context, which shares nothing with any other.
pub(crate) struct JsRuntime {
    engine: Box<dyn Engine>,
    source: String,
    memory_bytes: usize,
}

impl JsRuntime {
    /// Evaluates `driver`, an expression `(lineOfCaller, freeze) => ({ load(exports), begin(text), end() })`,
    /// then the module `source`, whose exports go to `load`.
    pub(crate) fn open(driver: &str, source: &str) -> Result<Self, Halt> {
        if let Some((before, _)) = source.split_once('\0') {
            let cause = HaltCause::Error("SyntaxError: unexpected NUL character".to_owned());
            return Err(Halt { cause, line: before.split('\n').count() as u32 });
        }
        let engine = open_engine(driver, source).map_err(|halt| halt.record_and_correct_line(source))?;
        Ok(Self { engine, source: source.to_owned(), memory_bytes: 0 })
    }

    /// Calls `begin(input)`, runs all promise jobs, and returns the result of `end()`. The runtime must be dropped
    /// after an error.
    pub(crate) fn call(&mut self, input: &str) -> Result<String, Halt> {
        let output = self.engine.call(input).map_err(|halt| halt.record_and_correct_line(&self.source))?;
        INTERRUPT_POLL_COUNT.set(INTERRUPT_POLL_COUNT.get() + u64::from(self.engine.polls()));
        let bytes = self.engine.bytes();
        self.update_memory_usage(bytes);
        if bytes > GUARANTEED_BYTES_PER_NODE && TOTAL_BYTES.get() > SHARED_MEMORY_MAX {
            return Err(Halt { cause: HaltCause::MemoryLimit, line: 0 });
        }
        Ok(output)
    }

    fn update_memory_usage(&mut self, bytes: usize) {
        TOTAL_BYTES.set(TOTAL_BYTES.get().saturating_sub(self.memory_bytes).saturating_add(bytes));
        self.memory_bytes = bytes;
    }
}

impl Drop for JsRuntime {
    fn drop(&mut self) {
        self.update_memory_usage(0);
    }
}

fn open_engine(driver: &str, source: &str) -> Result<Box<dyn Engine>, Halt> {
    #[cfg(all(feature = "scripts", not(target_arch = "wasm32")))]
    if !hosted::is_installed() {
        return Ok(Box::new(native::NativeEngine::open(driver, source)?));
    }
    Ok(Box::new(hosted::HostedEngine::open(driver, source)?))
}

//! Runs a stranger's JavaScript so that it reaches nothing, and ends.
//!
//! The engine is QuickJS-ng, in the same version everywhere: linked in natively (feature `scripts`), and a wasm
//! of its own on the web, which the host hands to [`install`]. Both start from `prelude.js`, which removes what
//! would make runs differ. No script can catch a limit and go on, with one exception: while QuickJS holds the trace of
//! an uncaught `Error`, it may not report a failed allocation.
//!
//! Steps are counted alike in both. Memory and stack are counted in bytes, which depend on the machine, so a
//! script close to one of these limits may pass in one place and be stopped in another. The operator `**`
//! is the machine's own: a result that is not exact may differ in its last bit.
//!
//! Natively, QuickJS frees a chain of `WeakMap` entries by a recursion that it does not check. The command therefore
//! runs scripts on threads with a stack of [`THREAD_STACK_BYTES`], and so should any program that runs a stranger's.

mod hosted;
mod loops;
#[cfg(all(feature = "scripts", not(target_arch = "wasm32")))]
mod native;
#[cfg(all(feature = "scripts", not(target_arch = "wasm32")))]
mod stall;

use std::cell::Cell;

pub use hosted::{Interpreter, install};
#[cfg(all(feature = "scripts", not(target_arch = "wasm32")))]
pub use stall::{STALL_SECONDS, on_stall};

/// The most steps for one event. A step is a call or a jump, so a round of a loop takes two or three.
pub const STEPS_MAX: u32 = 1_000_000;
/// The most memory of one node, in bytes.
pub const MEMORY_MAX: usize = 16 << 20;
/// The most memory of all nodes of a thread, in bytes. Those with over 2 MiB are stopped early enough to leave
/// that much to each of the others.
pub const TOTAL_MEMORY_MAX: usize = 512 << 20;
/// How deeply calls of ordinary functions can nest on every machine. The stack ends some way beyond.
pub const DEPTH_MAX: u32 = 400;
/// The most real time for one event: the last resort against steps that are slow. A run that it stops decides nothing.
pub const TIME_MS_MAX: u32 = 3_000;
/// A stack that no data within [`MEMORY_MAX`] can fill. Only the part that is used takes memory.
pub const THREAD_STACK_BYTES: usize = 8 * MEMORY_MAX;

/// QuickJS asks its host whether to go on after this many steps.
const STEPS_PER_POLL: u32 = 10_000;
const POLLS_MAX: u32 = STEPS_MAX / STEPS_PER_POLL;
/// A node below this size is never stopped for what others have taken.
const MEMORY_GUARANTEED: usize = 2 << 20;
/// The memory in use at which larger nodes are stopped.
const SHARED_MEMORY_MAX: usize = TOTAL_MEMORY_MAX - crate::model::NODES_MAX * MEMORY_GUARANTEED;
/// The most time that counts from one poll to the next, as the process may have been suspended between them.
const POLL_MS_MAX: u32 = TIME_MS_MAX / 6;
const PRELUDE: &str = include_str!("prelude.js");

thread_local! {
    /// The memory of all live realms, as last measured.
    static TOTAL_BYTES: Cell<usize> = const { Cell::new(0) };
    /// The number of scripts that the clock has stopped.
    static CLOCK_STOPS: Cell<u64> = const { Cell::new(0) };
    /// The polls during all events so far.
    static POLLS: Cell<u64> = const { Cell::new(0) };
}

/// About how many steps the scripts of this thread have taken.
pub(crate) fn steps() -> u64 {
    POLLS.get() * u64::from(STEPS_PER_POLL)
}

/// Does `work`, which runs scripts; `None` if only a clock could stop one of them, so that the result proves nothing.
pub(crate) fn decided<T: Send + 'static>(work: impl FnOnce() -> T + Clone + Send + 'static) -> Option<T> {
    let timed = || {
        let before = CLOCK_STOPS.get();
        let result = work();
        (CLOCK_STOPS.get() == before).then_some(result)
    };
    isolated(timed).flatten()
}

/// Does `work`, which runs scripts. Natively it has a thread of its own; `None` if that stalls, and is left behind.
pub(crate) fn isolated<T: Send + 'static>(work: impl FnOnce() -> T + Clone + Send + 'static) -> Option<T> {
    #[cfg(all(feature = "scripts", not(target_arch = "wasm32")))]
    if !hosted::is_installed() {
        return stall::isolated(work);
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
    pub cause: Cause,
    /// The line in the source, from 1; 0 if unknown.
    pub line: u32,
}

/// Why a script was stopped.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Cause {
    /// What it threw, such as `TypeError: not a function`.
    Error(String),
    Steps,
    Memory,
    Depth,
    /// [`TIME_MS_MAX`] has passed, which a slow machine may be to blame for.
    Clock,
    /// It was about to learn that the driver has frozen an object. That is no fault of the script.
    Frozen,
    NoInterpreter,
}

impl Halt {
    /// Reads `CAUSE LINE [MESSAGE]`, which is how JavaScript reports a halt.
    fn parse(report: &str) -> Self {
        let mut words = report.splitn(3, ' ');
        let (cause, line) = (words.next(), words.next());
        let cause = match cause {
            Some("steps") => Cause::Steps,
            Some("memory") => Cause::Memory,
            Some("depth") => Cause::Depth,
            Some("clock") => Cause::Clock,
            Some("frozen") => Cause::Frozen,
            Some("error") => Cause::Error(words.next().unwrap_or_default().to_owned()),
            _ => Cause::NoInterpreter,
        };
        Self { cause, line: line.and_then(|line| line.parse().ok()).unwrap_or(0) }
    }

    /// Counts a stop by the clock, and moves the line of an endless loop onto the loop.
    fn noted(mut self, source: &str) -> Self {
        CLOCK_STOPS.set(CLOCK_STOPS.get() + u64::from(self.cause == Cause::Clock));
        if matches!(self.cause, Cause::Steps | Cause::Clock) {
            self.line = loops::line_of_loop(source, self.line);
        }
        self
    }
}

/// A context of one of the two engines.
trait Engine {
    fn call(&mut self, input: &str) -> Result<String, Halt>;
    /// Its memory, or a little more. This is asked after every call.
    fn bytes(&mut self) -> usize;
    /// How often it was polled during the last call.
    fn polls(&self) -> u32;
}

/// One live JavaScript context, which shares nothing with any other.
pub(crate) struct Realm {
    engine: Box<dyn Engine>,
    source: String,
    bytes: usize,
}

impl Realm {
    /// Evaluates `driver`, an expression `(lineOfCaller, freeze) => ({ load(exports), begin(text), end() })`,
    /// then the module `source`, whose exports go to `load`.
    pub(crate) fn open(driver: &str, source: &str) -> Result<Self, Halt> {
        if let Some((before, _)) = source.split_once('\0') {
            let cause = Cause::Error("SyntaxError: unexpected NUL character".to_owned());
            return Err(Halt { cause, line: before.split('\n').count() as u32 });
        }
        let engine = open_engine(driver, source).map_err(|halt| halt.noted(source))?;
        Ok(Self { engine, source: source.to_owned(), bytes: 0 })
    }

    /// Calls `begin(input)`, runs all promise jobs, and returns what `end()` gives. After an error the realm
    /// must be dropped.
    pub(crate) fn call(&mut self, input: &str) -> Result<String, Halt> {
        let output = self.engine.call(input).map_err(|halt| halt.noted(&self.source))?;
        POLLS.set(POLLS.get() + u64::from(self.engine.polls()));
        let bytes = self.engine.bytes();
        self.account(bytes);
        if bytes > MEMORY_GUARANTEED && TOTAL_BYTES.get() > SHARED_MEMORY_MAX {
            return Err(Halt { cause: Cause::Memory, line: 0 });
        }
        Ok(output)
    }

    fn account(&mut self, bytes: usize) {
        TOTAL_BYTES.set(TOTAL_BYTES.get().saturating_sub(self.bytes).saturating_add(bytes));
        self.bytes = bytes;
    }
}

impl Drop for Realm {
    fn drop(&mut self) {
        self.account(0);
    }
}

fn open_engine(driver: &str, source: &str) -> Result<Box<dyn Engine>, Halt> {
    #[cfg(all(feature = "scripts", not(target_arch = "wasm32")))]
    if !hosted::is_installed() {
        return Ok(Box::new(native::Native::open(driver, source)?));
    }
    Ok(Box::new(hosted::Hosted::open(driver, source)?))
}

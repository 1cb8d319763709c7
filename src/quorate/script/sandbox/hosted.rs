//! Runs scripts in an interpreter that the host provides, which on the web is `www/script/interpreter.js`.

use std::cell::RefCell;
use std::rc::Rc;

use super::{Engine, Halt, HaltCause, INTERRUPT_POLLS_MAX, MEMORY_MAX, POLL_MS_MAX, PRELUDE, TIME_MS_MAX};

/// A binding to `www/script/interpreter.js`. Each method calls the JavaScript function of the same name, and an
/// error is the string that it threw.
pub trait Interpreter {
    /// Creates an isolated JavaScript context (a realm), and returns its handle.
    fn open(&self, prelude: &str, driver: &str, source: &str, limits: &[u32]) -> Result<u32, String>;
    /// Passes an event to a realm, and returns its output.
    fn call(&self, realm: u32, input: &str) -> Result<String, String>;
    /// Returns the memory usage of a realm, in bytes.
    fn bytes(&self, realm: u32) -> usize;
    /// Returns how often QuickJS polled the interrupt handler during the realm's last call.
    fn polls(&self, _realm: u32) -> u32 {
        0
    }
    /// Frees a realm.
    fn close(&self, realm: u32);
}

thread_local! {
    static INSTALLED_INTERPRETER: RefCell<Option<Rc<dyn Interpreter>>> = const { RefCell::new(None) };
}

/// Sets the interpreter that runs this thread's scripts from now on.
pub fn install(interpreter: impl Interpreter + 'static) {
    INSTALLED_INTERPRETER.set(Some(Rc::new(interpreter)));
}

pub(super) fn is_installed() -> bool {
    INSTALLED_INTERPRETER.with_borrow(Option::is_some)
}

pub(super) struct HostedEngine {
    interpreter: Rc<dyn Interpreter>,
    realm_handle: u32,
}

impl HostedEngine {
    pub(super) fn open(driver: &str, source: &str) -> Result<Self, Halt> {
        let interpreter = INSTALLED_INTERPRETER
            .with_borrow(Clone::clone)
            .ok_or(Halt { cause: HaltCause::NoInterpreter, line: 0 })?;
        let limits = [INTERRUPT_POLLS_MAX, MEMORY_MAX as u32, TIME_MS_MAX, POLL_MS_MAX];
        let realm_handle =
            interpreter.open(PRELUDE, driver, source, &limits).map_err(|report| Halt::parse(&report))?;
        Ok(Self { interpreter, realm_handle })
    }
}

impl Engine for HostedEngine {
    fn call(&mut self, input: &str) -> Result<String, Halt> {
        self.interpreter.call(self.realm_handle, input).map_err(|report| Halt::parse(&report))
    }

    fn polls(&self) -> u32 {
        self.interpreter.polls(self.realm_handle)
    }

    fn bytes(&mut self) -> usize {
        self.interpreter.bytes(self.realm_handle)
    }
}

impl Drop for HostedEngine {
    fn drop(&mut self) {
        self.interpreter.close(self.realm_handle);
    }
}

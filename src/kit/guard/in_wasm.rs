//! Runs third-party code in WebAssembly. A panic causes a trap, which JavaScript can catch. A loop also traps when
//! it runs out of fuel (see `site::fuel`). No destructors run after a trap.

use super::CallSite;
use wasm_bindgen::prelude::*;

#[wasm_bindgen(inline_js = "
const FUEL = 5_000_000n;

export function refuel({ fuel }) {
  if (fuel.value > 0n) fuel.value = FUEL;
}

export function trapped({ fuel, stack }, work) {
  const before = [fuel.value, stack.value];
  fuel.value = FUEL;
  try {
    work();
  } catch (error) {
    if (fuel.value !== 0n) return String(error);
  } finally {
    [fuel.value, stack.value] = before;
  }
}")]
extern "C" {
    fn refuel(exports: JsValue);
    fn trapped(exports: JsValue, work: &mut dyn FnMut()) -> Option<String>;
}

/// Runs `work` and returns the error that aborted it, or `None` if it finished or ran out of fuel.
pub(super) fn run(_: CallSite, mut work: &mut dyn FnMut()) -> Option<String> {
    trapped(wasm_bindgen::exports(), &mut work)
}

/// Resets the budget of loop iterations (the fuel), so that a long computation is not mistaken for an infinite loop.
pub(crate) fn progress() {
    refuel(wasm_bindgen::exports());
}

/// Returns whether a caught panic should also be printed by the previous panic hook.
pub(super) const fn prints_panics() -> bool {
    false
}

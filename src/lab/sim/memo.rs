//! A cache for results that are derived from a finished run.

use std::any::Any;
use std::cell::RefCell;
use std::sync::Arc;

/// Holds one value of each type, so that higher layers can keep their results beside the run.
#[derive(Default)]
pub struct Memo(RefCell<Vec<Arc<dyn Any + Send + Sync>>>);

impl Memo {
    /// Returns the value of this type, which `compute` makes the first time.
    pub fn get_or<T: Any + Send + Sync>(&self, compute: impl FnOnce() -> T) -> Arc<T> {
        let known = self.0.borrow().iter().find_map(|value| Arc::clone(value).downcast().ok());
        known.unwrap_or_else(|| {
            let value = Arc::new(compute());
            self.0.borrow_mut().push(Arc::clone(&value) as _);
            value
        })
    }
}

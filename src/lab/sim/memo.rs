//! A cache for results that are derived from a finished run.

use std::any::Any;
use std::cell::RefCell;
use std::rc::Rc;

/// Holds one value of each type, so that higher layers can keep their results beside the run.
#[derive(Default)]
pub struct RunResultCache(RefCell<Vec<Rc<dyn Any>>>);

impl RunResultCache {
    /// Returns the value of this type, if there is one.
    #[must_use]
    pub(crate) fn get<T: Any>(&self) -> Option<Rc<T>> {
        self.0.borrow().iter().find_map(|value| Rc::clone(value).downcast().ok())
    }

    /// Returns the cached value of this type, calling `compute` the first time.
    pub fn get_or_insert_with<T: Any>(&self, compute: impl FnOnce() -> T) -> Rc<T> {
        self.get().unwrap_or_else(|| {
            let value = Rc::new(compute());
            self.0.borrow_mut().push(Rc::clone(&value) as _);
            value
        })
    }
}

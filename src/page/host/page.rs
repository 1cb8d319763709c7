//! The state that lasts as long as the page. An embedded page has a new host for each run; all have the same `Page`.

use super::Theme;
use super::asked::Asked;
use quorate::model::Lang;
use std::any::Any;
use std::cell::{Cell, RefCell};
use std::rc::Rc;

/// Clones are cheap and refer to the same state; two pages are equal if they do.
#[derive(Clone, Default)]
pub(crate) struct Page(Rc<Inner>);

#[derive(Default)]
struct Inner {
    /// Colours and language that the surrounding page has set by a message.
    look: Cell<(Option<Theme>, Option<Lang>)>,
    /// Not fields, which would name the types of higher floors, and pull their code into the first download.
    states: RefCell<Vec<Rc<dyn Any>>>,
}

impl PartialEq for Page {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl Page {
    /// The options in the address, with later changes by the surrounding page.
    pub(crate) fn asked(&self) -> Asked {
        let (asked, (theme, lang)) = (Asked::read(), self.0.look.get());
        Asked { theme: theme.or(asked.theme), lang: lang.or(asked.lang), ..asked }
    }

    /// Overrides the colours or the language of the address, also for later runs.
    pub(crate) fn set_look(&self, theme: Option<Theme>, lang: Option<Lang>) {
        let before = self.0.look.get();
        self.0.look.set((theme.or(before.0), lang.or(before.1)));
    }

    /// The page's one value of a type, which is made on first use. Each user declares a type of its own.
    pub(crate) fn state<T: Default + 'static>(&self) -> Rc<T> {
        let known = self.0.states.borrow().iter().find_map(|state| Rc::clone(state).downcast().ok());
        known.unwrap_or_else(|| {
            let state = Rc::<T>::default();
            self.0.states.borrow_mut().push(state.clone());
            state
        })
    }
}

//! State that lasts as long as the page. An embed creates a new `Host` for each run, and all of them share one `Page`.

use super::Theme;
use super::url_options::UrlOptions;
use quorate::model::Lang;
use std::any::Any;
use std::cell::{Cell, RefCell};
use std::rc::Rc;

/// A handle to the page's state. Cloning is cheap, and two handles are equal if they refer to the same state.
#[derive(Clone, Default)]
pub(crate) struct Page(Rc<PageInner>);

#[derive(Default)]
struct PageInner {
    /// The theme and language that the embedding page has set by posting a message.
    theme_and_lang_override: Cell<(Option<Theme>, Option<Lang>)>,
    /// The modules' page-wide state, with one value per type. The values are type-erased because named fields would
    /// depend on higher layers and pull their code into the initial download.
    states_by_type: RefCell<Vec<Rc<dyn Any>>>,
}

impl PartialEq for Page {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl Page {
    /// Returns the URL options, with any overrides from the embedding page.
    pub(crate) fn url_options(&self) -> UrlOptions {
        let (options, (theme, lang)) = (UrlOptions::from_current_url(), self.0.theme_and_lang_override.get());
        UrlOptions { theme: theme.or(options.theme), lang: lang.or(options.lang), ..options }
    }

    /// Overrides the theme or the language given in the URL, for this run and later ones.
    pub(crate) fn override_theme_and_lang(&self, theme: Option<Theme>, lang: Option<Lang>) {
        let before = self.0.theme_and_lang_override.get();
        self.0.theme_and_lang_override.set((theme.or(before.0), lang.or(before.1)));
    }

    /// Returns the page's single value of type `T`, creating it on first use. Each module declares its own type.
    pub(crate) fn state<T: Default + 'static>(&self) -> Rc<T> {
        let known = self.0.states_by_type.borrow().iter().find_map(|state| Rc::clone(state).downcast().ok());
        known.unwrap_or_else(|| {
            let state = Rc::<T>::default();
            self.0.states_by_type.borrow_mut().push(state.clone());
            state
        })
    }
}

//! The names of the nodes on show. Sentences are made with `S1`, `S2`…, and get these names on their way into the page.

use quorate::model::picture::Layout;
use quorate::model::{Lang, Names, NodeId};
use std::cell::RefCell;
use std::rc::Rc;

/// What the names were made from.
type Source = (Rc<Layout>, Lang);

thread_local! {
    static NAMES: RefCell<(Option<Source>, Names)> = RefCell::default();
}

/// Takes the names from the layout of the run on show.
pub(crate) fn take_names(layout: &Rc<Layout>, lang: Lang) {
    NAMES.with_borrow_mut(|(source, names)| {
        if !source.as_ref().is_some_and(|source| Rc::ptr_eq(&source.0, layout) && source.1 == lang) {
            (*source, *names) = (Some((Rc::clone(layout), lang)), layout.names(lang));
        }
    });
}

/// The name of a node.
pub(crate) fn name(node: NodeId) -> String {
    NAMES.with_borrow(|(_, names)| names.of(node))
}

/// A text about the run on show, with the name of each node in place of its id.
pub(crate) fn named(text: &str) -> String {
    NAMES.with_borrow(|(_, names)| names.apply(text))
}

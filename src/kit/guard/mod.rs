//! Keeps a defect in an outside protocol from taking the page or a search with it.
//!
//! A defect stops its node and violates the property `well-behaved`. It is then told, searched for and simplified like
//! any other failure.

quorate::model::translations!(crate::guard);

mod node;
mod properties;
#[cfg_attr(target_arch = "wasm32", path = "in_wasm.rs")]
#[cfg_attr(not(target_arch = "wasm32"), path = "native.rs")]
mod target;

pub(crate) use node::Guarded;
pub(crate) use target::progress;

use quorate::model::{Arg, NodeId, NodeSet, Text, Witness};
use std::cell::{Cell, RefCell};
use std::collections::BTreeSet;
use std::panic;
use std::rc::Rc;
use std::sync::Once;

/// A defect, in a sentence that names its place.
pub(crate) type Defect = Rc<Witness>;

/// A piece of outside code.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Place {
    /// A node, and the name of its input.
    Node(NodeId, &'static str),
    /// A function or a property, by its name.
    Code(&'static str),
}

/// The most characters of a panic's message that are shown.
const DETAIL_MAX: usize = 300;
const ENDLESS: Text = text!("{place} did not return. It seems to be stuck in an infinite loop.");
const PANICS: Text = text!("{place} panicked: {detail}");

thread_local! {
    static IS_GUARDED: Cell<bool> = const { Cell::new(false) };
    /// The message of the panic that ended the present attempt.
    static PANIC: Cell<Option<String>> = const { Cell::new(None) };
    /// Sentences hold only fixed texts, so each different detail is kept for good.
    static DETAILS: RefCell<BTreeSet<&'static str>> = const { RefCell::new(BTreeSet::new()) };
}

impl Place {
    /// A defect at this place. The sentence can have `{place}` and `{detail}`.
    fn defect(self, sentence: Text, detail: &str) -> Defect {
        let (place, nodes) = match self {
            Self::Node(node, input) => (format!("{node} ({input})"), NodeSet::only(node)),
            Self::Code(name) => (name.to_owned(), NodeSet::EMPTY),
        };
        let args = vec![("place", kept(place)), ("detail", kept(detail.chars().take(DETAIL_MAX).collect()))];
        Rc::new(Witness { args, nodes, ..Witness::plain(sentence) })
    }
}

/// Whether a witness tells of code that failed, rather than of a broken promise.
pub(crate) fn is_defect(witness: &Witness) -> bool {
    witness.text == PANICS || witness.text == ENDLESS
}

fn kept(text: String) -> Arg {
    DETAILS.with_borrow_mut(|known| {
        let text = known.get(text.as_str()).copied().unwrap_or_else(|| text.leak());
        known.insert(text);
        Arg::Word(Text::same(text))
    })
}

/// Runs outside code. After a defect, the values that it was changing may be broken: `work` should own them.
pub(crate) fn attempt<T>(place: Place, work: impl FnOnce() -> T) -> Result<T, Defect> {
    note_panics();
    let (mut work, mut result) = (Some(work), None);
    let was_guarded = IS_GUARDED.replace(true);
    let ended = target::run(place, &mut || result = work.take().map(|work| work()));
    IS_GUARDED.set(was_guarded);
    let why = PANIC.take().or(ended);
    result.ok_or_else(|| why.map_or_else(|| place.defect(ENDLESS, ""), |why| place.defect(PANICS, &why)))
}

/// Keeps the message of a panic in outside code, instead of printing it.
fn note_panics() {
    static ONCE: Once = Once::new();
    ONCE.call_once(|| {
        let usual = panic::take_hook();
        panic::set_hook(Box::new(move |panic| {
            if !IS_GUARDED.get() || target::prints_panics() {
                usual(panic);
            }
            if IS_GUARDED.get() {
                let payload = panic.payload();
                let message = payload.downcast_ref::<String>().map(String::as_str);
                let message = message.or(payload.downcast_ref::<&str>().copied()).unwrap_or_default();
                let (path, line) = panic.location().map_or(("", 0), |place| (place.file(), place.line()));
                // The folders differ between machines, and do not belong in a shared link.
                let file = path.rsplit(['/', '\\']).next().unwrap_or(path);
                PANIC.set(Some(format!("{file}:{line}: {message}")));
            }
        }));
    });
}

//! Prevents a defect in a third-party protocol, such as a panic, from crashing the playground or a search.
//!
//! A defect stops its node and violates the property `well-behaved`. It can then be narrated, searched for and
//! shrunk like any other violation.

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

/// A report of a bug in third-party code, which says where the bug occurred.
pub(crate) type Defect = Rc<Witness>;

/// Identifies the third-party code that is running, for use in error messages.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Place {
    /// A node, and the name of the input that it is handling.
    Node(NodeId, &'static str),
    /// The name of a function or property.
    Code(&'static str),
}

/// The maximum number of characters shown from a panic message.
const DETAIL_MAX: usize = 300;
const ENDLESS: Text = text!("{place} did not return. It seems to be stuck in an infinite loop.");
const PANICS: Text = text!("{place} panicked: {detail}");

thread_local! {
    static IS_GUARDED: Cell<bool> = const { Cell::new(false) };
    /// The message of the panic that aborted the current guarded call.
    static PANIC: Cell<Option<String>> = const { Cell::new(None) };
    /// Message arguments must be `'static`, so each distinct string is leaked once and reused.
    static DETAILS: RefCell<BTreeSet<&'static str>> = const { RefCell::new(BTreeSet::new()) };
}

impl Place {
    /// Creates a defect report for this call site. `sentence` may use the placeholders `{place}` and `{detail}`.
    fn defect(self, sentence: Text, detail: &str) -> Defect {
        let (place, nodes) = match self {
            Self::Node(node, input) => (format!("{node} ({input})"), NodeSet::only(node)),
            Self::Code(name) => (name.to_owned(), NodeSet::EMPTY),
        };
        let args = vec![("place", kept(place)), ("detail", kept(detail.chars().take(DETAIL_MAX).collect()))];
        Rc::new(Witness { args, nodes, ..Witness::plain(sentence) })
    }
}

/// Returns whether a witness reports a panic or an infinite loop, rather than a violated guarantee.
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

/// Runs third-party code and catches its defects. `work` should own the values that it modifies, because a defect
/// may leave them inconsistent.
pub(crate) fn attempt<T>(place: Place, work: impl FnOnce() -> T) -> Result<T, Defect> {
    note_panics();
    let (mut work, mut result) = (Some(work), None);
    let was_guarded = IS_GUARDED.replace(true);
    let ended = target::run(place, &mut || result = work.take().map(|work| work()));
    IS_GUARDED.set(was_guarded);
    let why = PANIC.take().or(ended);
    result.ok_or_else(|| why.map_or_else(|| place.defect(ENDLESS, ""), |why| place.defect(PANICS, &why)))
}

/// Installs a hook that stores the message of a panic in third-party code instead of printing it.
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
                // Directory paths differ between machines and should not appear in a shared link.
                let file = path.rsplit(['/', '\\']).next().unwrap_or(path);
                PANIC.set(Some(format!("{file}:{line}: {message}")));
            }
        }));
    });
}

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

pub(crate) use node::GuardedNode;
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
pub(crate) enum CallSite {
    /// A node, and the name of the input that it is handling.
    Node(NodeId, &'static str),
    /// The name of a function or property.
    Function(&'static str),
}

/// The maximum number of characters shown from a panic message.
const DETAIL_CHARS_MAX: usize = 300;
const INFINITE_LOOP_TEXT: Text = text!("{place} did not return. It seems to be stuck in an infinite loop.");
const PANICKED_TEXT: Text = text!("{place} panicked: {detail}");

thread_local! {
    static IN_GUARDED_CALL: Cell<bool> = const { Cell::new(false) };
    /// The message of the panic that aborted the current guarded call.
    static PANIC_MESSAGE: Cell<Option<String>> = const { Cell::new(None) };
    /// Message arguments must be `'static`, so each distinct string is leaked once and reused.
    static INTERNED_STRINGS: RefCell<BTreeSet<&'static str>> = const { RefCell::new(BTreeSet::new()) };
}

impl CallSite {
    /// Creates a defect report for this call site. `sentence` may use the placeholders `{place}` and `{detail}`.
    fn defect(self, sentence: Text, detail: &str) -> Defect {
        let (place, nodes) = match self {
            Self::Node(node, input) => (format!("{node} ({input})"), NodeSet::only(node)),
            Self::Function(name) => (name.to_owned(), NodeSet::EMPTY),
        };
        let args = vec![
            ("place", intern_arg(place)),
            ("detail", intern_arg(detail.chars().take(DETAIL_CHARS_MAX).collect())),
        ];
        Rc::new(Witness { args, nodes, ..Witness::plain(sentence) })
    }
}

/// Returns whether a witness reports a panic or an infinite loop, rather than a violated guarantee.
pub(crate) fn is_defect(witness: &Witness) -> bool {
    witness.text == PANICKED_TEXT || witness.text == INFINITE_LOOP_TEXT
}

fn intern_arg(text: String) -> Arg {
    INTERNED_STRINGS.with_borrow_mut(|known| {
        let text = known.get(text.as_str()).copied().unwrap_or_else(|| text.leak());
        known.insert(text);
        Arg::Word(Text::same(text))
    })
}

/// Runs third-party code and catches its defects. `work` should own the values that it modifies, because a defect
/// may leave them inconsistent.
pub(crate) fn run_guarded<T>(place: CallSite, work: impl FnOnce() -> T) -> Result<T, Defect> {
    install_panic_hook();
    let (mut work, mut result) = (Some(work), None);
    let was_guarded = IN_GUARDED_CALL.replace(true);
    let ended = target::run(place, &mut || result = work.take().map(|work| work()));
    IN_GUARDED_CALL.set(was_guarded);
    let why = PANIC_MESSAGE.take().or(ended);
    result.ok_or_else(|| {
        why.map_or_else(|| place.defect(INFINITE_LOOP_TEXT, ""), |why| place.defect(PANICKED_TEXT, &why))
    })
}

/// Installs a hook that stores the message of a panic in third-party code instead of printing it.
fn install_panic_hook() {
    static ONCE: Once = Once::new();
    ONCE.call_once(|| {
        let previous_hook = panic::take_hook();
        panic::set_hook(Box::new(move |panic| {
            if !IN_GUARDED_CALL.get() || target::prints_panics() {
                previous_hook(panic);
            }
            if IN_GUARDED_CALL.get() {
                let message = panic.payload_as_str().unwrap_or_default();
                let (path, line) = panic.location().map_or(("", 0), |place| (place.file(), place.line()));
                // Directory paths differ between machines and should not appear in a shared link.
                let file = path.rsplit(['/', '\\']).next().unwrap_or(path);
                PANIC_MESSAGE.set(Some(format!("{file}:{line}: {message}")));
            }
        }));
    });
}

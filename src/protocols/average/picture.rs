//! The diagram for average consensus: the graph, with each node's value.

use crate::model::picture::{Label, Layout};

const LABELS: &[Label] =
    &[Label::new("Value", text!("{level}")), Label::new("Push", text!("sum {sum}, weight {weight}"))];

pub(super) fn layout() -> Layout {
    Layout::default().labels(LABELS).numbers()
}

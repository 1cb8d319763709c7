//! The diagram for average consensus: the graph, with each node's value.

use crate::model::picture::{Layout, MessageLabelTemplate};

const LABELS: &[MessageLabelTemplate] = &[
    MessageLabelTemplate::new("Value", text!("{level}")),
    MessageLabelTemplate::new("Push", text!("sum {sum}, weight {weight}")),
];

pub(super) fn layout() -> Layout {
    Layout::default().labels(LABELS).numbers()
}

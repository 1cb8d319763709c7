//! Component props that several modules share.

use super::Host;
use quorate::model::Lang;
use quorate::scenario::Scenario;
use std::rc::Rc;
use yew::{Callback, Properties};

/// The properties common to all panels.
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct PanelProps {
    /// The session and the settings of the page.
    pub(crate) host: Host,
    /// Changes whenever the panel may have to be drawn again.
    pub(crate) version: u32,
    /// The interface language.
    pub(crate) lang: Lang,
}

/// The properties of a dialog that reads the session.
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct PanelDialogProps {
    pub(crate) panel: PanelProps,
    pub(crate) on_close: Callback<()>,
}

/// A shared value that is compared by address, which is fast.
#[derive(Clone)]
pub(crate) struct ByAddress<T = Scenario>(pub(crate) Rc<T>);

impl<T> PartialEq for ByAddress<T> {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

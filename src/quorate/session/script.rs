//! Changes of a script's source.

use super::{Edit, Session, Side};
use crate::scenario::{Refusal, Scenario};

/// The gesture of typing: an editor has its own, finer undo.
const TYPING: u32 = u32::MAX;

impl Session {
    /// Gives the nodes of the run with the focus another source, and runs it to the same moment. Changes in a row are
    /// undone together.
    ///
    /// # Errors
    /// If the source is too long.
    pub fn set_script(&mut self, source: &str) -> Result<(), Refusal> {
        if self.focused().scenario().script() == Some(source) {
            return Ok(());
        }
        let (is_second, mut result) = (self.focus == Side::Second, Ok(()));
        let turned =
            |scenario: &Scenario| if is_second { scenario.swapped() } else { Some(scenario.clone()) };
        // Like another protocol, it changes the whole run, and may leave interventions out.
        self.edit_by(&Edit::Protocol(self.scenario.entry), Some(TYPING), |before, _| {
            turned(&turned(before)?.with_script(source).map_err(|refusal| result = Err(refusal)).ok()?)
        });
        result
    }
}

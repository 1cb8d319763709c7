//! Applies edits to a script's source.

use super::changes::Scope;
use super::{Session, Side};
use crate::scenario::{Refusal, Scenario};
use std::rc::Rc;

/// The gesture ID that groups typing in the first run's script into one undo entry. The code editor has its own
/// finer-grained undo.
const TYPING: u32 = u32::MAX;

impl Session {
    pub(super) fn replace_script(&mut self, source: &str) -> Result<(), Refusal> {
        if self.focused().scenario().script() == Some(source) {
            return Ok(());
        }
        let (is_second, mut result) = (self.focus == Side::Second, Ok(()));
        let turned =
            |scenario: &Scenario| if is_second { scenario.swapped() } else { Some(scenario.clone()) };
        // Incomplete code may lack a message or timer name, which removes anything that refers to it. Start from
        // the scenario before the typing began, so that those items come back.
        let gesture = Some(TYPING - u32::from(is_second));
        let is_typing = self.gesture == gesture && self.allowed.is_none();
        let began = self.undo.last().filter(|_| is_typing).map(|state| Rc::clone(&state.scenario));
        let (opened, is_written) = (Rc::clone(&self.opened), self.is_written);
        self.edit_by(Scope::Actors, gesture, |before, _| {
            let before = began.as_deref().unwrap_or(before);
            let after =
                turned(&turned(before)?.with_script(source).map_err(|refusal| result = Err(refusal)).ok()?)?;
            Some(if is_written { after } else { after.said_anew(before, &opened) })
        });
        result
    }
}

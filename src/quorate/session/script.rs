//! Applies edits to a script's source.

use super::changes::EditScope;
use super::{Applied, GestureId, Rejected, Session, Side};
use crate::scenario::Scenario;
use std::rc::Rc;

/// The gesture ID that groups typing in the first run's script into one undo entry. The code editor has its own
/// finer-grained undo.
const TYPING_GESTURE_ID: GestureId = GestureId::MAX;

impl Session {
    pub(super) fn replace_script(&mut self, source: &str) -> Result<Applied, Rejected> {
        if self.focused().scenario().script() == Some(source) {
            return Ok(Applied::Unchanged);
        }
        let (is_second, mut invalid) = (self.focused_side == Side::Second, None);
        let swap_if_second =
            |scenario: &Scenario| if is_second { scenario.swapped() } else { Some(scenario.clone()) };
        // Incomplete code may lack a message or timer name, which removes anything that refers to it. Start from
        // the scenario before the typing began, so that those items come back.
        let gesture = Some(TYPING_GESTURE_ID - u32::from(is_second));
        let is_typing = self.last_gesture_id == gesture && self.editable_fields.is_none();
        let began = self.undo.last().filter(|_| is_typing).map(|state| Rc::clone(&state.scenario));
        let result = self.try_edit_with(EditScope::NodesOrProtocol, gesture, |before, _| {
            let before = began.as_deref().unwrap_or(before);
            let after = swap_if_second(
                &swap_if_second(before)?.with_script(source).map_err(|error| invalid = Some(error)).ok()?,
            )?;
            Some(after.with_annotations_of(before))
        });
        invalid.map_or(result, |error| Err(Rejected::Invalid(error)))
    }
}

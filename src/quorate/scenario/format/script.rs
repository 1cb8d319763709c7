//! The JSON format of a script's source code.

use super::form::*;
use crate::model::Settings;
use crate::script::{self, ID, SOURCE_MAX};
use serde_json::Value;

forms! {
    /// A text, or a list of its lines. It is read by [`read`], before all fields that name its messages.
    pub(super) struct ScriptSourceForm: Settings {
        read(place, run) => match run.script() {
            Some(_) => Ok(run.settings.clone()),
            None => Err(place.error(words!("omitted unless `protocol` is \"script\""))),
        };
        write(settings, _) => Json::list(settings.script().unwrap_or_default().split('\n'));
        schema(_) => json!({ "anyOf": [{ "type": "string" }, { "type": "array", "items": { "type": "string" } }] });
    }
}

/// Reads the `script` field and returns the default scenario for that script.
pub(super) fn read(fields: &Fields<'_>, nodes: usize) -> Result<Scenario, InputError> {
    let place = fields.required(ID);
    let lines =
        place.value().map(|value| value.as_array().map_or(std::slice::from_ref(value), Vec::as_slice));
    let lines: Option<Vec<&str>> = lines.and_then(|lines| lines.iter().map(Value::as_str).collect());
    // Normalise line endings, so that editors and the interpreter agree on line numbers.
    let source = lines.map(|lines| lines.join("\n").replace("\r\n", "\n").replace('\r', "\n"));
    let expected = || {
        words!("at most {most} KB of JavaScript, as a string or a list of lines", most = SOURCE_MAX / 1024)
    };
    let source = source.ok_or_else(|| place.error(expected()))?;
    if source.len() > SOURCE_MAX {
        return Err(place.limit_error(expected(), words!("{kb} KB", kb = source.len().div_ceil(1024))));
    }
    let mut run = Scenario::plain(script::protocol_entry(&source), nodes);
    run.settings.set_script(source.trim_start_matches('\u{feff}'));
    Ok(run)
}

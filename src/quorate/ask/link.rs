//! Builds the link that opens a scenario in the playground.

use super::{ApiError, JsonCursor, parse, parse_simulated_scenario, read_time_option};
use crate::model::Time;
use crate::scenario::{DURATION_MAX, LINK_MAX, Scenario, fragment_of, is_live_link, to_link};

/// Returns the share link for any text that [`scenario`](super::scenario()) accepts. The option `at` is the time in
/// ms at which the run opens. If the text is a link, `at` defaults to that link's time. The option `base` is the
/// URL of the playground. Without it, the link starts at `#`.
///
/// # Errors
/// Fails if the text is not a scenario, or if an option is unknown or invalid.
pub fn link(text: &str, options: &str) -> Result<String, ApiError> {
    let (scenario, linked) = parse_simulated_scenario(text)?;
    let options = parse(options)?;
    let options = JsonCursor::with_path("options", &options).read_fields(&["at", "base"])?;
    let at = read_time_option(&options, "at", DURATION_MAX)?;
    let base = options.get("base").map(|place| place.read_string(LINK_MAX)).transpose()?;
    Ok(scenario_url(base.unwrap_or_default(), &scenario, at.or(linked), text))
}

/// Returns the URL `base` with its fragment replaced by the encoded scenario. If the scenario's `source` is a live link,
/// so is the result.
pub(crate) fn scenario_url(base: &str, scenario: &Scenario, at: Option<Time>, source: &str) -> String {
    let is_live = !crate::scenario::standard_json(source).trim_start().starts_with('{')
        && source.contains('=')
        && is_live_link(&fragment_of(source).unwrap_or_else(|| source.to_owned()));
    let live = if is_live { "&live=1" } else { "" };
    format!("{}{}{live}", base.split('#').next().unwrap_or_default(), to_link(scenario, at))
}

//! Builds the link that opens a scenario in the playground.

use super::{ApiError, JsonCursor, parse, parse_simulated_scenario, read_time_option};
use crate::model::Time;
use crate::scenario::{DURATION_MAX, LINK_MAX, Scenario, to_link};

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
    Ok(scenario_url(base.unwrap_or_default(), &scenario, at.or(linked)))
}

/// Returns the URL `base` with its fragment replaced by the encoded scenario.
pub(crate) fn scenario_url(base: &str, scenario: &Scenario, at: Option<Time>) -> String {
    format!("{}{}", base.split('#').next().unwrap_or_default(), to_link(scenario, at))
}

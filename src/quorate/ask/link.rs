//! Builds the link that opens a scenario in the playground.

use super::{Place, Wrong, parse, simulated, time};
use crate::model::Time;
use crate::scenario::{DURATION_MAX, LINK_MAX, Scenario, to_link};

/// Returns the share link for any text that [`scenario`](super::scenario()) accepts. The option `at` is the time in
/// ms at which the run opens. If the text is a link, `at` defaults to that link's time. The option `base` is the
/// URL of the playground. Without it, the link starts at `#`.
///
/// # Errors
/// Fails if the text is not a scenario, or if an option is unknown or invalid.
pub fn link(text: &str, options: &str) -> Result<String, Wrong> {
    let (scenario, linked) = simulated(text)?;
    let options = parse(options)?;
    let options = Place::named("options", &options).fields(&["at", "base"])?;
    let at = time(&options, "at", DURATION_MAX)?;
    let base = options.get("base").map(|place| place.text(LINK_MAX)).transpose()?;
    Ok(address(base.unwrap_or_default(), &scenario, at.or(linked)))
}

/// Returns the URL `base` with its fragment replaced by the encoded scenario.
pub(crate) fn address(base: &str, scenario: &Scenario, at: Option<Time>) -> String {
    format!("{}{}", base.split('#').next().unwrap_or_default(), to_link(scenario, at))
}

//! The link that opens a scenario in the page.

use super::{Place, Wrong, parse, simulated, time};
use crate::model::Time;
use crate::scenario::{DURATION_MAX, LINK_MAX, Scenario, to_link};

/// The link for a text that [`scenario`](super::scenario()) reads. Options: `at`, the time in ms at which the run
/// opens, by default that of a given link; and `base`, the address of the page, without which the link begins at `#`.
///
/// # Errors
/// If the text is no scenario, or an option is unknown or has a wrong value.
pub fn link(text: &str, options: &str) -> Result<String, Wrong> {
    let (scenario, linked) = simulated(text)?;
    let options = parse(options)?;
    let options = Place::named("options", &options).fields(&["at", "base"])?;
    let at = time(&options, "at", DURATION_MAX)?;
    let base = options.get("base").map(|place| place.text(LINK_MAX)).transpose()?;
    Ok(address(base.unwrap_or_default(), &scenario, at.or(linked)))
}

/// The address of a page, with the scenario in place of its fragment.
pub(crate) fn address(base: &str, scenario: &Scenario, at: Option<Time>) -> String {
    format!("{}{}", base.split('#').next().unwrap_or_default(), to_link(scenario, at))
}

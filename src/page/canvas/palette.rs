//! The colours and fonts of the page for the canvas, read once per theme.

use crate::platform::dom;
use quorate::draw::Colour;
use web_sys::HtmlElement;
use yew::NodeRef;

/// The colours as computed by the browser.
#[derive(Default)]
pub(crate) struct Palette {
    /// The background colour of the probe when the colours were read.
    sign: String,
    expired: bool,
    /// Indexed by [`Colour::index`].
    colours: [String; Colour::NAMES.len()],
    pub(crate) sans: String,
}

impl Palette {
    /// The theme may have changed. The next picture looks, even while the run plays.
    pub(crate) const fn expire(&mut self) {
        self.expired = true;
    }

    /// Reads the colours if the theme has changed. Returns whether it has. The probe is an invisible element
    /// of the picture. To look at it costs time, so a run that plays does so only if the colours have expired.
    pub(crate) fn refresh(&mut self, probe: &NodeRef, playing: bool) -> bool {
        if !std::mem::take(&mut self.expired) && playing {
            return false;
        }
        let Some(probe) = probe.cast::<HtmlElement>() else { return false };
        let Some(window) = dom::window() else { return false };
        let Ok(Some(computed)) = window.get_computed_style(&probe) else { return false };
        let read = |name: &str| computed.get_property_value(name).unwrap_or_default();
        // The probe has the background of a panel, which differs between themes.
        let sign = read("background-color");
        if sign == self.sign {
            return false;
        }
        let style = probe.style();
        // Reading a custom property gives its source text, so it is applied to `color` and read from there.
        let colour = |name: &str| {
            let _ = style.set_property("color", &format!("var({name})"));
            read("color")
        };
        self.colours = Colour::NAMES.map(colour);
        let _ = style.remove_property("color");
        self.sans = or(read("--sans"), "system-ui, sans-serif");
        self.sign = sign;
        true
    }

    /// A colour as computed by the browser.
    pub(crate) fn colour(&self, colour: Colour) -> &str {
        &self.colours[colour.index()]
    }
}

fn or(text: String, other: &str) -> String {
    if text.trim().is_empty() { other.to_owned() } else { text.trim().to_owned() }
}

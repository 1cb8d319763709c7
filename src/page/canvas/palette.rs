//! The page's colours and fonts for use on a canvas. They are read again only when the theme changes.

use crate::platform::dom;
use quorate::draw::Colour;
use web_sys::HtmlElement;
use yew::NodeRef;

/// The theme's colours, as computed by the browser.
#[derive(Default)]
pub(crate) struct Palette {
    /// The panel background colour when the palette was last read. A different colour means that the theme has changed.
    theme_background: String,
    is_stale: bool,
    /// The computed CSS value of each theme colour, indexed by [`Colour::index`].
    colours: [String; Colour::NAMES.len()],
    pub(crate) sans_font_family: String,
}

impl Palette {
    /// Records that the theme may have changed, so that the next frame checks it even during playback.
    pub(crate) const fn invalidate(&mut self) {
        self.is_stale = true;
    }

    /// Rereads the colours if the theme has changed, and returns whether it has. `probe` is an invisible element in
    /// the diagram. Reading its style is slow, so the check is skipped during playback unless the palette was
    /// invalidated.
    pub(crate) fn refresh(&mut self, probe: &NodeRef, playing: bool) -> bool {
        if !std::mem::take(&mut self.is_stale) && playing {
            return false;
        }
        let Some(probe) = probe.cast::<HtmlElement>() else { return false };
        let Some(window) = dom::window() else { return false };
        let Ok(Some(computed)) = window.get_computed_style(&probe) else { return false };
        let read = |name: &str| computed.get_property_value(name).unwrap_or_default();
        // The probe has the background of a panel, which differs between themes.
        let background = read("background-color");
        if background == self.theme_background {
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
        self.sans_font_family = trimmed_or_fallback(read("--sans"), "system-ui, sans-serif");
        self.theme_background = background;
        true
    }

    /// Returns the computed CSS value of a colour.
    pub(crate) fn colour(&self, colour: Colour) -> &str {
        &self.colours[colour.index()]
    }
}

fn trimmed_or_fallback(text: String, fallback: &str) -> String {
    if text.trim().is_empty() { fallback.to_owned() } else { text.trim().to_owned() }
}

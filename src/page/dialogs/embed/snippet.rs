//! The code that embeds a scenario, as HTML, as Markdown and as a plain iframe.

use super::poster::{Poster, WIDTH};
use super::{Opening, STORY};
use crate::platform::dom;
use js_sys::encode_uri_component;
use quorate::model::{Lang, Time};
use quorate::scenario::of_moment;

/// The height of a figure in px, as in `embed.js`.
const FIGURE_HEIGHT: u32 = 400;
/// CSS that reserves space for the border and the button that `embed.js` adds to a player's poster.
const PLAYER_STYLE: &str = "<style>quorate-run:not(:defined, [vary]) { display: grid; margin: 1em 0; padding: 17px 17px 65px }</style>\n";

/// A scenario, and the options for embedding it.
pub(super) struct Snippet<'a> {
    /// The URL fragment of the scenario's share link.
    pub(super) link: &'a str,
    /// The scenario as JSON.
    pub(super) document: &'a str,
    pub(super) opening: Opening,
    /// The embed's `controls` attribute, which selects the playback controls that a player shows.
    pub(super) controls: &'a str,
    /// The embed's `vary` attribute, which names the parameter that readers of a figure can change, or `None` for a
    /// player.
    pub(super) vary: Option<&'a str>,
    /// The time from which a live player continues, or `None` for other players and for figures.
    pub(super) live_at: Option<Time>,
    pub(super) lang: Lang,
}

/// Escapes the value of an HTML attribute, and keeps it on one line.
fn escaped(text: &str) -> String {
    text.replace('&', "&amp;").replace('"', "&quot;").replace('<', "&lt;").replace('\n', " ")
}

impl Snippet<'_> {
    fn gallery_name(&self) -> Option<&str> {
        self.link.strip_prefix("#scenario=")
    }

    fn attributes(&self) -> String {
        let open = self.opening.name;
        // Remove quotes, which a Markdown code block cannot escape. A setting's option names mean the same without
        // them.
        match self.vary.map(|vary| escaped(&vary.replace('"', ""))) {
            Some(vary) if open == STORY.name => format!("vary=\"{vary}\""),
            Some(vary) => format!("vary=\"{vary}\" open=\"{open}\""),
            None => {
                let live = self.live_at.map(|at| format!(" at=\"{}\" live", at.as_ms())).unwrap_or_default();
                format!("open=\"{open}\" controls=\"{}\"{live}", self.controls)
            }
        }
    }

    /// Returns the `<quorate-run>` element and its script tag. The poster is a data URL, so that there is no second
    /// file to upload. The opening tag has its own line and no line is blank, so Markdown passes the code through
    /// unchanged.
    pub(super) fn html(&self, poster: Option<&Poster>) -> String {
        let base = dom::base_address();
        let home = escaped(base.rsplit_once('/').map_or(base.as_str(), |(home, _)| home));
        let (name, document) = match self.gallery_name() {
            Some(name) => (format!(" scenario=\"{name}\""), String::new()),
            // Escape `<`, so that the JSON cannot close the enclosing script element.
            None => (
                String::new(),
                format!(
                    "  <script type=\"application/json\">{}</script>\n",
                    self.document.replace('<', "\\u003c")
                ),
            ),
        };
        let (sheet, style) = match self.vary {
            Some(_) => {
                ("", format!(" style=\"display: block; margin: 1em 0; min-height: {FIGURE_HEIGHT}px\""))
            }
            None => (PLAYER_STYLE, String::new()),
        };
        let image = poster.map_or_else(String::new, |Poster { alt, url }| {
            format!(
                "  <img alt=\"{}\" width=\"{WIDTH}\" style=\"max-width: 100%\" src=\"{url}\">\n",
                escaped(alt)
            )
        });
        format!(
            "{sheet}<script src=\"{home}/embed.js\" async></script>\n\
             <quorate-run{name} {}{style}>\n{document}{image}</quorate-run>",
            self.attributes()
        )
    }

    pub(super) fn markdown(&self) -> String {
        format!("```quorate {}\n{}\n```", self.attributes(), self.gallery_name().unwrap_or(self.document))
    }

    pub(super) fn iframe(&self) -> String {
        let (address, height) = (escaped(&self.address("")), self.height());
        let style = if self.vary.is_some() { " style=\"border: 0\"" } else { "" };
        format!(
            "<iframe src=\"{address}\" title=\"Quorate\" width=\"100%\" height=\"{height}\" loading=\"lazy\"{style}></iframe>"
        )
    }

    /// Returns the iframe's URL, with `more` appended to its query string.
    pub(super) fn address(&self, more: &str) -> String {
        let kind = match self.vary {
            Some(vary) => format!("vary={}", encode_uri_component(vary)),
            None => format!("controls={}", self.controls),
        };
        let (base, lang) = (dom::base_address(), self.lang.code());
        format!("{base}?embed&{kind}&lang={lang}{more}{}", self.fragment())
    }

    fn fragment(&self) -> String {
        let live = crate::host::links::live_field(self.live_at.is_some());
        format!("{}{}{live}&open={}", self.link, of_moment(self.live_at), self.opening.name)
    }

    /// Returns the iframe's height in px.
    pub(super) const fn height(&self) -> u32 {
        if self.vary.is_some() { FIGURE_HEIGHT } else { self.opening.height }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_live_player_names_its_time() {
        let live = Snippet {
            link: "#scenario=raft/sandbox",
            document: "",
            opening: STORY,
            controls: "play",
            vary: None,
            live_at: Some(Time(1_200_500)),
            lang: Lang::En,
        };
        assert_eq!(live.attributes(), r#"open="watch" controls="play" at="1200.5" live"#);
        assert_eq!(live.fragment(), "#scenario=raft/sandbox&t=1200.5&live=1&open=watch");
        let fixed = Snippet { live_at: None, ..live };
        assert_eq!(fixed.attributes(), r#"open="watch" controls="play""#);
        assert_eq!(fixed.fragment(), "#scenario=raft/sandbox&open=watch");
    }
}

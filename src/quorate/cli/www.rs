//! The fixed files of the page, for programs that build it around a protocol of their own.

/// The page, with instructions for Trunk.
pub const INDEX: &str = include_str!("../../../index.html");

macro_rules! files {
    ($($name:literal)*) => { &[$(($name, include_str!(concat!("../../../www/", $name)))),*] };
}

/// The name and the text of each file that [`INDEX`] asks for.
pub const FILES: &[(&str, &str)] = files! {
    "base.css" "setup.css" "inspector.css" "dialogs.css" "survive.css" "script.css" "narrow.css" "picture.css"
    "timeline.css" "scene.css" "sequence.css" "watch.css" "live.css" "state.css" "present.css" "outcomes.css" "figure.css"
    "icon.svg" "manifest.json" "first.js" "sleep.js" "start.js" "worker.js" "embed.js" "slides.js"
};

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_files_are_those_that_the_page_names() {
        let named: Vec<&str> =
            INDEX.split("\"www/").skip(1).filter_map(|rest| rest.split('"').next()).collect();
        assert_eq!(named, FILES.iter().map(|(name, _)| *name).collect::<Vec<_>>());
    }
}

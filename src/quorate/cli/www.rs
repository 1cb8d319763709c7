//! The playground's static files, for programs that build a playground for their own protocol.

/// The playground's `index.html`, including its Trunk directives.
pub const INDEX: &str = include_str!("../../../index.html");

macro_rules! files {
    ($($name:literal)*) => { &[$(($name, include_str!(concat!("../../../www/", $name)))),*] };
}

/// The name and contents of each file that [`INDEX`] refers to.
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

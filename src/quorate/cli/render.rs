//! `quorate render`: a moment as a picture.

use super::find::spare_input;
use super::{Failure, source, span};
use crate::ask::render::{Shot, WIDTH_MAX, WIDTH_MIN, WIDTH_USUAL};
use crate::draw::{Picture, Show, Theme};
use crate::model::{Lang, Span, Time, said};
use crate::scenario::View;
use clap::{Args, ValueEnum};
use std::fs;
use std::io::{self, Write};
use std::path::PathBuf;

#[derive(Args)]
pub(crate) struct Render {
    /// A scenario file or a recording, `-` for standard input, the name of a gallery scenario, or a link.
    scenario: String,
    /// Draw the run at this time, in ms. By default, the time in the link, or else the telling moment of the
    /// run: the poster of its story, its start if it has one, or its first violation.
    #[arg(long, value_name = "MS", allow_negative_numbers = true)]
    at: Option<f64>,
    /// Draw an animation that starts at this time, in ms. Readers who prefer reduced motion see a still picture
    /// instead: the moment --at, or the start.
    #[arg(long, value_name = "MS", requires = "to")]
    from: Option<f64>,
    /// End the animation at this time, in ms.
    #[arg(long, value_name = "MS", requires = "from")]
    to: Option<f64>,
    /// Write to this file instead of standard output. A name that ends in .png gives a PNG picture, at twice the
    /// --width; this needs a build with `--features png`.
    #[arg(long, short, value_name = "FILE")]
    output: Option<PathBuf>,
    /// The part of the page to draw.
    #[arg(long, value_enum, default_value = "watch")]
    show: Part,
    /// The view on the stage. By default the scene, or the view that the story chooses at that moment.
    #[arg(long, value_enum, conflicts_with = "from")]
    view: Option<Sight>,
    /// The colours.
    #[arg(long, value_enum, default_value = "auto")]
    theme: Colours,
    /// The background of the picture.
    #[arg(long, value_enum, default_value = "own")]
    ground: Ground,
    /// The width in pixels. The height follows from it.
    #[arg(long, value_name = "PIXELS", default_value_t = WIDTH_USUAL)]
    #[arg(value_parser = clap::value_parser!(u16).range(i64::from(WIDTH_MIN)..=i64::from(WIDTH_MAX)))]
    width: u16,
}

#[derive(Clone, Copy, ValueEnum)]
enum Part {
    /// The stage as in Watch: names, votes and the leader.
    Watch,
    /// The stage with all details of the nodes.
    Stage,
    /// The timeline, with a lane for each node.
    Lanes,
    /// The stage, with the timeline below.
    Both,
}

#[derive(Clone, Copy, ValueEnum)]
enum Sight {
    /// The nodes with their state.
    Scene,
    /// A sequence diagram of the messages up to that moment.
    Sequence,
    /// The quorums alone.
    Quorums,
}

#[derive(Clone, Copy, ValueEnum)]
enum Colours {
    Light,
    Dark,
    /// Light or dark, as the reader's system is set.
    Auto,
}

#[derive(Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Ground {
    /// The ground of Quorate's page.
    Own,
    /// Nothing: the page around shows through.
    None,
}

impl Render {
    pub(crate) fn execute(&self, lang: Lang, out: &mut impl Write) -> Result<u8, Failure> {
        let (scenario, linked) = source::played(&self.scenario, lang)?;
        spare_input(&self.scenario, "--out", self.output.as_deref(), lang)?;
        let time = |option: &str, ms: Option<f64>| {
            let asked = ms.map(|ms| span(option, ms, Span(0)..=scenario.duration, lang)).transpose()?;
            Ok::<_, Failure>(asked.map(|at| Time(at.0)))
        };
        let film = time("--from", self.from)?.zip(time("--to", self.to)?);
        let view = self.view.map(|view| View::NAMED[view as usize].1);
        let shot = Shot { at: time("--at", self.at)?, linked, film, view };
        let picture = Picture {
            show: match self.show {
                Part::Watch => Show::Watch,
                Part::Stage => Show::Stage,
                Part::Lanes => Show::Lanes,
                Part::Both => Show::Both,
            },
            theme: match self.theme {
                Colours::Light => Theme::Light,
                Colours::Dark => Theme::Dark,
                Colours::Auto => Theme::Auto,
            },
            lang,
            width: f64::from(self.width),
            has_ground: self.ground == Ground::Own,
        };
        let is_png =
            self.output.as_ref().is_some_and(|file| file.extension().is_some_and(|end| end == "png"));
        if is_png && film.is_some() {
            return Err(Failure::Input(said!(lang, "Animations are always SVG: -o should not end in .png.")));
        }
        let text = shot.draw(&picture, &scenario).ok_or_else(|| {
            Failure::Input(said!(
                lang,
                "--from should be before --to and before the end of the run, and --at between them."
            ))
        })?;
        match &self.output {
            None => out.write_all(text.as_bytes())?,
            Some(file) => {
                let bytes = if is_png { pixels(&text, lang)? } else { text.into_bytes() };
                fs::write(file, bytes)
                    .map_err(|error| io::Error::new(error.kind(), format!("{}: {error}", file.display())))?;
            }
        }
        Ok(0)
    }
}

/// Converts a picture to PNG.
#[cfg(feature = "png")]
fn pixels(picture: &str, lang: Lang) -> Result<Vec<u8>, Failure> {
    super::png::png(picture, lang)
}

#[cfg(not(feature = "png"))]
fn pixels(_picture: &str, lang: Lang) -> Result<Vec<u8>, Failure> {
    Err(Failure::Input(said!(
        lang,
        "This build cannot write PNG: build it with `--features png`, or write an SVG."
    )))
}

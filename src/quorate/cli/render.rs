//! `quorate render`: draws a run as an SVG or PNG image, or a figure as an HTML file.

use super::progress::with_progress;
use super::{CliError, checked_span, output, print_diagnostic, source, time};
use crate::ask::render::{RenderSelection, WIDTH_DEFAULT, WIDTH_MAX, WIDTH_MIN, draw_story};
use crate::draw::figure::{FigureFile, FigureFileOptions};
use crate::draw::{Picture, PictureContent, SequenceExcerpt, Theme};
use crate::figure::Figure;
use crate::model::{Lang, Span, Time, said};
use crate::scenario::{LocalizedText, View};
use clap::{Args, ValueEnum};
use std::io::Write;
use std::path::PathBuf;

/// File extensions that imply a format other than SVG or PNG.
const UNSUPPORTED_EXTENSIONS: &str = "ai apng avi avif bmp csv doc docx drawio emf eps gif gz heic heif ico jfif jp2 jpeg jpg json \
    jsonl jxl m4v mkv mov mp4 mpeg mpg odg odp ogv pdf ppm ppt pptx ps psd svgz tex tga tif tiff webm webp wmf wmv zip";

#[derive(Args)]
pub(crate) struct RenderArgs {
    /// A scenario file or a recording, `-` for standard input, the name of a gallery scenario, or a link.
    scenario: String,
    /// Draw the run at this time, in ms. Defaults to the time in the link, if any. Otherwise a representative
    /// time is chosen, such as the story's `poster` step, the scenario's `start` time or the first violation.
    #[arg(long, value_name = "MS", value_parser = time::parse_ms, allow_negative_numbers = true)]
    at: Option<f64>,
    /// Draw an animation that starts at this time, in ms. Viewers who prefer reduced motion see a still image
    /// instead, taken at --at or at the start.
    #[arg(long, value_name = "MS", value_parser = time::parse_ms, requires = "to")]
    from: Option<f64>,
    /// End the animation at this time, in ms.
    #[arg(long, value_name = "MS", value_parser = time::parse_ms, requires = "from")]
    to: Option<f64>,
    /// Draw the scenario's story as a looping animation that shows each sentence long enough to read it.
    /// Viewers who prefer reduced motion see a single step instead.
    #[arg(long, conflicts_with_all = ["at", "from", "to", "view", "vary", "since", "hide"])]
    story: bool,
    /// Draw the story as numbered still images with captions, which also include each step's `more` text.
    /// The panels wrap to fit --width.
    #[arg(long, conflicts_with_all = ["at", "from", "to", "view", "vary", "since", "hide"])]
    panels: bool,
    /// Draw the poster for a figure with this `vary` attribute, such as `nodes=1..7` or `none`. It shows the
    /// diagram and the outcome for the figure's initial value.
    #[arg(long, value_name = "FIELD=VALUES", conflicts_with_all = ["from", "to"])]
    vary: Option<String>,
    /// Write the whole figure as one HTML file, with its control and a picture for each value. The file needs no
    /// other file and no network.
    #[arg(long, requires = "vary", conflicts_with_all = ["width", "ground", "show"])]
    html: bool,
    /// The label of the control in the HTML file. Defaults to the name of the field.
    #[arg(long, value_name = "TEXT", requires = "html")]
    label: Option<String>,
    /// What a tap changes in the HTML file of a Quorums figure: which nodes are down (`all`), the members of two
    /// groups (`quorums`) or nothing (`none`).
    #[arg(long, requires = "html", value_parser = ["all", "quorums", "none"])]
    edits: Option<String>,
    /// Write to this file instead of standard output. If the name ends in .png, a PNG image is written at
    /// twice the --width. PNG output requires a build with `--features png`. Other formats are not supported.
    #[arg(long, short, value_name = "FILE")]
    out: Option<PathBuf>,
    /// The part of the playground to draw.
    #[arg(long, value_enum, default_value = "watch")]
    show: PictureContent,
    /// The diagram view. Defaults to the view that the story selects at that time, or to the Scene view.
    #[arg(long, value_enum, conflicts_with = "from")]
    view: Option<ViewArg>,
    /// Begin the sequence diagram at this time, in ms. By default it begins after the cluster's start-up.
    /// Implies --view sequence.
    #[arg(long, value_name = "MS", value_parser = time::parse_ms, allow_negative_numbers = true, conflicts_with = "from")]
    since: Option<f64>,
    /// Leave these kinds of message out of the sequence diagram, such as `PreVote,Commit`. Their replies are
    /// left out too. Implies --view sequence.
    #[arg(long, value_name = "MESSAGES", conflicts_with = "from")]
    hide: Vec<String>,
    /// The colour theme.
    #[arg(long, value_enum, default_value = "auto")]
    theme: Theme,
    /// The background of the image.
    #[arg(long, value_enum, default_value = "own")]
    ground: BackgroundArg,
    /// The width in pixels. The height is calculated automatically.
    #[arg(long, value_name = "PIXELS", default_value_t = WIDTH_DEFAULT)]
    #[arg(value_parser = clap::value_parser!(u16).range(i64::from(WIDTH_MIN)..=i64::from(WIDTH_MAX)))]
    width: u16,
}

#[derive(Clone, Copy, ValueEnum)]
enum ViewArg {
    /// The nodes with their state.
    Scene,
    /// A sequence diagram of the rounds from --since to --at, with the story's notes and a closing sentence.
    Sequence,
    /// Only the quorums.
    Quorums,
    /// Where the time went: the outage at --at, or else the last write sent by then. Without --at, the longest
    /// outage, or else the last write.
    Time,
}

#[derive(Clone, Copy, PartialEq, Eq, ValueEnum)]
enum BackgroundArg {
    /// The playground's background colour.
    Own,
    /// A transparent background.
    None,
}

impl RenderArgs {
    pub(crate) fn execute(&self, lang: Lang, out: &mut impl Write) -> Result<u8, CliError> {
        output::check_paths(&[&self.scenario], &[("--out", self.out.as_deref())], lang)?;
        let is_png = self.is_png(lang)?;
        let is_story = self.story || self.panels;
        if (is_story || self.vary.is_some())
            && matches!(self.show, PictureContent::Lanes | PictureContent::Both)
        {
            return Err(CliError::Input(said!(
                lang,
                "Stories and figures have no timeline, so --show must be `watch` or `stage`."
            )));
        }
        let is_sequence =
            matches!(self.view, Some(ViewArg::Sequence)) || self.since.is_some() || !self.hide.is_empty();
        let (scenario, link_time) = source::load_playable_with(&self.scenario, lang, &|scenario| {
            let vary = self.vary.as_ref().filter(|_| is_sequence)?;
            Some(Figure::new(scenario, vary, View::Sequence).ok()?.scenario_to_verify())
        })?;
        let time = |option: &str, ms: Option<f64>| {
            let asked =
                ms.map(|ms| checked_span(option, ms, Span(0)..=scenario.duration, lang)).transpose()?;
            Ok::<_, CliError>(asked.map(|at| Time(at.0)))
        };
        let animation_range = time("--from", self.from)?.zip(time("--to", self.to)?);
        let shows_time = matches!(self.view, Some(ViewArg::Time));
        if shows_time {
            source::require_simulated("--view time", &scenario, lang)?;
        }
        let view = self.view.map(|view| match view {
            // The time bar is checked like the Scene view, which has no options of its own.
            ViewArg::Scene | ViewArg::Time => View::Scene,
            ViewArg::Sequence => View::Sequence,
            ViewArg::Quorums => View::Quorums,
        });
        let hide = self.hide.join(",");
        let excerpt = SequenceExcerpt { since: time("--since", self.since)?, hidden_messages: &hide };
        let shot = RenderSelection { at: time("--at", self.at)?, link_time, animation_range, view, excerpt };
        let picture = Picture {
            show: if shows_time { PictureContent::Time } else { self.show },
            theme: self.theme,
            lang,
            width: f64::from(self.width),
            has_ground: self.ground == BackgroundArg::Own,
        };
        let refused = |why: LocalizedText| CliError::Input(why.get(lang).to_owned());
        shot.validate(&scenario).map_err(|(_, why)| refused(why))?;
        let drawing = |seconds| said!(lang, "drawing ({seconds} s elapsed)", seconds);
        let text = with_progress(drawing, || match &self.vary {
            Some(vary) if self.html => {
                let figure = shot.figure(&scenario, vary)?;
                let [label, edits] =
                    [&self.label, &self.edits].map(|text| text.as_deref().unwrap_or_default());
                let options =
                    FigureFileOptions { label, edits, excerpt, shows_time, theme: picture.theme, lang };
                Ok(Some(self.draw_file(&figure, options)))
            }
            Some(vary) => shot.draw_figure(&picture, &scenario, vary).map(Some),
            None if is_story => draw_story(&picture, &scenario, self.panels).map(Some),
            None => shot.draw(&picture, &scenario),
        });
        let text = text.map_err(refused)?.ok_or_else(|| {
            CliError::Input(said!(
                lang,
                "--from must be earlier than both --to and the end of the run, and --at must be between \
                 --from and --to."
            ))
        })?;
        match &self.out {
            None => out.write_all(text.as_bytes())?,
            Some(file) => {
                let bytes = if is_png { pixels(&text, lang)? } else { text.into_bytes() };
                output::write(file, bytes)?;
            }
        }
        Ok(0)
    }

    /// Draws a figure's HTML file, and tells the writer how to show it in a page.
    fn draw_file(&self, figure: &Figure, options: FigureFileOptions) -> String {
        let (mut file, lang) = (FigureFile::new(figure, options), options.lang);
        let text = loop {
            if let Some(text) = file.advance() {
                break text;
            }
        };
        if let Some(name) = self.out.as_ref().and_then(|path| path.file_name()) {
            let element = file.iframe(&name.to_string_lossy());
            print_diagnostic(&said!(lang, "To show the file in a page, add: {element}", element));
        }
        text
    }

    /// Returns whether the output file is a PNG image. Fails if its extension implies a format that cannot be written.
    fn is_png(&self, lang: Lang) -> Result<bool, CliError> {
        let Some(file) = &self.out else { return Ok(false) };
        let extension = file.extension().unwrap_or_default().to_string_lossy().to_lowercase();
        let is_animation = self.from.is_some() || self.story && !self.panels;
        match extension.as_str() {
            "png" | "svg" if self.html => Err(CliError::Input(said!(
                lang,
                "--html writes an HTML file, so the -o file name must not end in .{extension}.",
                extension
            ))),
            "png" if is_animation => Err(CliError::Input(said!(
                lang,
                "Animations are always SVG, so the -o file name must not end in .png."
            ))),
            "png" if !cfg!(feature = "png") => Err(png_unsupported_error(lang)),
            own if UNSUPPORTED_EXTENSIONS.split(' ').any(|other| other == own) => {
                Err(CliError::Input(said!(
                    lang,
                    "{file}: .{extension} files are not supported. Use .svg, or .png for a still image.",
                    file = file.display().to_string(),
                    extension
                )))
            }
            own => Ok(own == "png"),
        }
    }
}

/// Converts a picture to PNG.
#[cfg(feature = "png")]
fn pixels(picture: &str, lang: Lang) -> Result<Vec<u8>, CliError> {
    super::png::png(picture, lang)
}

#[cfg(not(feature = "png"))]
fn pixels(_picture: &str, lang: Lang) -> Result<Vec<u8>, CliError> {
    Err(png_unsupported_error(lang))
}

fn png_unsupported_error(lang: Lang) -> CliError {
    CliError::Input(said!(
        lang,
        "This build does not support PNG. Rebuild with `--features png`, or use SVG instead."
    ))
}

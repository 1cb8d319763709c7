//! Renders a run as SVG: a still image, an animation, its story or a figure.

use super::{ApiError, JsonCursor, Run, parse, parse_scenario_and_time, read_lang_option, read_time_option};
use crate::draw::{Picture, PictureContent, SequenceExcerpt, StillSequence, Theme};
use crate::figure::Figure;
use crate::history::recording;
use crate::model::{Lang, Time};
use crate::scenario::{Fields, InputError, LocalizedText, Scenario, View, words};
use crate::sim::RunPosition;
use crate::survive::reason_not_simulated;
use crate::view::sequence::unknown_message_error;

/// The minimum, default and maximum width of an image in pixels.
pub(crate) const WIDTH_MIN: u16 = 240;
pub(crate) const WIDTH_DEFAULT: u16 = 800;
pub(crate) const WIDTH_MAX: u16 = 4_000;
/// The maximum length in characters of the render option `vary`, which lists the parameter values of an interactive
/// figure.
const VARY_OPTION_CHARS_MAX: usize = 4_000;
/// The maximum length in characters of the render option `hide`, which lists the message types to omit from a
/// sequence diagram.
const HIDE_OPTION_CHARS_MAX: usize = 1_000;

const PICTURE_CONTENT_CHOICES: [(&str, PictureContent); 4] = [
    ("watch", PictureContent::Watch),
    ("stage", PictureContent::Stage),
    ("lanes", PictureContent::Lanes),
    ("both", PictureContent::Both),
];
const THEMES: [(&str, Theme); 3] = [("light", Theme::Light), ("dark", Theme::Dark), ("auto", Theme::Auto)];
const BACKGROUND_CHOICES: [(&str, bool); 2] = [("own", true), ("none", false)];

/// The part of a run that a picture shows.
pub(crate) struct RenderSelection<'a> {
    /// The time to show. For an animation, this is the frame shown to readers who prefer reduced motion.
    pub at: Option<Time>,
    /// The time specified in the scenario's link.
    pub link_time: Option<Time>,
    /// The start and the end of an animation.
    pub animation_range: Option<(Time, Time)>,
    /// The kind of diagram to draw in a still image, or `None` to let the scenario's story choose.
    pub view: Option<View>,
    /// The start time and the hidden message types of a sequence diagram.
    pub excerpt: SequenceExcerpt<'a>,
}

impl RenderSelection<'_> {
    /// Returns the requested view. Selecting an excerpt of the run implies the sequence diagram.
    fn view(&self) -> Option<View> {
        self.view.or((self.excerpt != SequenceExcerpt::default()).then_some(View::Sequence))
    }

    /// Validates the options `since` and `hide`. The error holds the name of the invalid option and a message.
    pub(crate) fn validate(&self, scenario: &Scenario) -> Result<(), (&'static str, LocalizedText)> {
        let SequenceExcerpt { since, hidden_messages } = self.excerpt;
        if self.excerpt != SequenceExcerpt::default() && self.view() != Some(View::Sequence) {
            let option = if since.is_some() { "since" } else { "hide" };
            return Err((option, words!("`{option}` only applies to the Sequence view.", option)));
        }
        if let Some((since, at)) = since.zip(self.at.or(self.link_time)).filter(|(since, at)| since > at) {
            let [since, at] = [since, at].map(Time::as_ms);
            return Err((
                "since",
                words!("`since` is {since} ms, which is after the time of the image, {at} ms.", since, at),
            ));
        }
        match unknown_message_error(scenario.spec(), hidden_messages, Lang::En) {
            Some(_) => Err((
                "hide",
                LocalizedText::each(|lang| {
                    unknown_message_error(scenario.spec(), hidden_messages, lang).unwrap_or_default()
                }),
            )),
            None => Ok(()),
        }
    }

    /// Runs the scenario and draws it as a still image or an animation. Returns `None` if the animation's time
    /// range is empty or does not contain `at`. Fails if the run reaches a size limit before the time to draw.
    pub(crate) fn draw(
        &self,
        picture: &Picture,
        scenario: &Scenario,
    ) -> Result<Option<String>, LocalizedText> {
        let Run { cluster: mut run, cut_short } = Run::of(scenario);
        let asked = self.at.or(self.link_time);
        if cut_short && self.animation_range.map(|(_, until)| until).or(asked) > Some(run.computed()) {
            return Err(crate::scenario::describe_size_limit(&*run));
        }
        let Some((from, until)) = self.animation_range else {
            return Ok(Some(picture.draw_poster(scenario, &mut *run, asked, self.view(), self.excerpt)));
        };
        let (at, end) = (self.at.unwrap_or(from), until.min(run.end()));
        Ok((from <= at && at <= until && from < end).then(|| {
            run.seek(RunPosition::Time(at));
            picture.film(scenario, &mut *run, from, end)
        }))
    }

    /// Makes the figure with the attribute `vary`.
    pub(crate) fn figure(&self, scenario: &Scenario, vary: &str) -> Result<Figure, LocalizedText> {
        Ok(Figure::new(scenario, vary, self.view().unwrap_or(View::Scene))?
            .with_time(self.at.or(self.link_time)))
    }

    /// Draws the initial state of an interactive figure as SVG. `vary` specifies the scenario parameter that the
    /// figure lets readers change.
    pub(crate) fn draw_figure(
        &self,
        picture: &Picture,
        scenario: &Scenario,
        vary: &str,
    ) -> Result<String, LocalizedText> {
        let figure = self.figure(scenario, vary)?;
        let scenario = figure.scenario(figure.initial_index());
        let mut run = Run::of(&scenario).cluster;
        let statement =
            figure.apply_caption(figure.initial_index(), figure.describe_outcome(&scenario, &*run));

        let still = (figure.view() == View::Sequence)
            .then(|| StillSequence::new(&figure, &scenario, &*run, statement.at, self.excerpt));
        let shown = still.map_or(Time(0)..=Time(u64::MAX), |still| still.shown_times(&figure));
        let sentence = figure.closing_sentence(&statement, &*run, shown);
        Ok(picture.draw_figure(
            &scenario,
            &mut *run,
            (statement.at, self.excerpt),
            &figure,
            sentence.get(picture.lang),
        ))
    }
}

/// Runs the scenario and draws its narrated story as SVG: as still panels if `has_panels` is set, and otherwise as
/// a looping animation.
pub(crate) fn draw_story(
    picture: &Picture,
    scenario: &Scenario,
    has_panels: bool,
) -> Result<String, LocalizedText> {
    if scenario.story.is_empty() {
        return Err(words!("This scenario has no story to draw. Add a `story` with at least one step."));
    }
    let run = &mut *Run::of(scenario).cluster;
    let drawn = if has_panels {
        picture.draw_story_panels(scenario, run)
    } else {
        picture.draw_story_animation(scenario, run)
    };
    drawn.ok_or_else(|| {
        words!("The run does not reach any sentence or question of the story, so there is nothing to draw.")
    })
}

/// Draws a recording, or a text that [`scenario`](super::scenario()) reads, as SVG. The options are those of
/// `quorate render`: `at`, `since`, `from` and `to` in ms, `story`, `panels`, `vary`, `show`, `view`, `hide`, `theme`, `ground`, `width` and `lang`.
///
/// # Errors
/// Returns an error if the text does not describe a run, or if an option is unknown or has an invalid value.
pub fn render(text: &str, options: &str) -> Result<String, ApiError> {
    let (scenario, link_time) = parse_runnable_scenario(text)?;
    let options = parse(options)?;
    let known = [
        "at", "from", "to", "story", "panels", "vary", "show", "view", "theme", "ground", "width", "lang",
        "since", "hide",
    ];
    let options = JsonCursor::with_path("options", &options).read_fields(&known)?;
    // The time bar is not a diagram, so it is checked like the Scene view, which has no options of its own.
    let views = View::NAMED.map(|(name, view)| (name, (view, false)));
    let view =
        read_choice_option(&options, "view", &[&views[..], &[("time", (View::Scene, true))]].concat())?;
    let (view, shows_time) = (view.map(|(view, _)| view), view.is_some_and(|(_, is_time)| is_time));
    let width = options.get("width").map(|place| place.read_u32(WIDTH_MIN.into(), WIDTH_MAX.into()));
    let show = read_choice_option(&options, "show", &PICTURE_CONTENT_CHOICES)?;
    let picture = Picture {
        show: if shows_time { PictureContent::Time } else { show.unwrap_or(PictureContent::Watch) },
        theme: read_choice_option(&options, "theme", &THEMES)?.unwrap_or(Theme::Auto),
        lang: read_lang_option(&options)?,
        width: width.transpose()?.unwrap_or(WIDTH_DEFAULT.into()).into(),
        has_ground: read_choice_option(&options, "ground", &BACKGROUND_CHOICES)?.unwrap_or(true),
    };
    let at = read_time_option(&options, "at", scenario.duration)?;
    let animation_range = read_animation_range(&options, &scenario)?;
    let hidden_messages = options.get("hide");
    let hidden_messages =
        hidden_messages.as_ref().map_or(Ok(""), |place| place.read_string(HIDE_OPTION_CHARS_MAX))?;
    let excerpt =
        SequenceExcerpt { since: read_time_option(&options, "since", scenario.duration)?, hidden_messages };
    let shot = RenderSelection { at, link_time, animation_range, view, excerpt };
    let is_set = |name| options.get(name).map_or(Ok(false), |place| place.read_bool());
    let (is_story, has_panels) = (is_set("story")?, is_set("panels")?);
    let refused = |path: &str, why: LocalizedText| ApiError {
        path: path.to_owned(),
        sentence: why.get(Lang::En).to_owned(),
    };
    let forbid = |names: &[&str], expected: &str| {
        // Stories and figures have no timeline.
        read_choice_option(&options, "show", &PICTURE_CONTENT_CHOICES[..2])?;
        names.iter().try_for_each(|name| options.forbid(name, LocalizedText::only(Lang::En, expected)))
    };
    shot.validate(&scenario).map_err(|(option, why)| refused(&format!("options.{option}"), why))?;
    if is_story || has_panels {
        forbid(&["at", "from", "view", "vary", "since", "hide"], "omitted for a story")?;
        return draw_story(&picture, &scenario, has_panels).map_err(|why| refused("story", why));
    }
    if let Some(vary) = options.get("vary") {
        forbid(&["from"], "omitted for a figure")?;
        return shot
            .draw_figure(&picture, &scenario, vary.read_string(VARY_OPTION_CHARS_MAX)?)
            .map_err(|why| refused("options.vary", why));
    }
    shot.draw(&picture, &scenario).map_err(|why| refused("", why))?.ok_or_else(|| {
        let is_outside = animation_range
            .zip(at)
            .is_some_and(|((from, until), at)| from < until && !(from..=until).contains(&at));
        let (name, expected) = match is_outside {
            true => ("at", "a time between `from` and `to`"),
            false => ("from", "a time before `to` and before the end of the run"),
        };
        options.required(name).error(LocalizedText::only(Lang::En, expected)).into()
    })
}

/// Parses a runnable scenario or a recording. Also returns the time that a link points to, if any.
fn parse_runnable_scenario(text: &str) -> Result<(Scenario, Option<Time>), ApiError> {
    if recording::is_recording(text) {
        let recorded =
            recording::read(text.as_bytes()).map_err(|bad| ApiError::from_history_error(&bad, Lang::En))?;
        return Ok((recorded, None));
    }
    let (scenario, linked) = parse_scenario_and_time(text)?;
    match reason_not_simulated(&scenario) {
        Some(why) => Err(ApiError { path: String::new(), sentence: why.get(Lang::En).to_owned() }),
        None => Ok((scenario, linked)),
    }
}

/// Reads the `from` and `to` times of an animation. They must be given together, and without `view`, `since` or `hide`.
fn read_animation_range(
    options: &Fields<'_>,
    scenario: &Scenario,
) -> Result<Option<(Time, Time)>, InputError> {
    if !options.has("from") && !options.has("to") {
        return Ok(None);
    }
    for name in ["view", "since", "hide"] {
        options.forbid(name, LocalizedText::only(Lang::En, "omitted for an animation"))?;
    }
    let end = |name| super::read_time(&options.required(name), scenario.duration);
    Ok(Some((end("from")?, end("to")?)))
}

/// Reads an option that takes one of the names in a table.
fn read_choice_option<T: Copy>(
    options: &Fields<'_>,
    name: &str,
    table: &[(&str, T)],
) -> Result<Option<T>, InputError> {
    let names: Vec<&str> = table.iter().map(|(name, _)| *name).collect();
    Ok(super::read_choice_option(options, name, &names)?.map(|place| table[place].1))
}

//! Renders a run as SVG: a still image, an animation, its story or a figure.

use super::{Place, Run, Wrong, lang, opened, parse, time};
use crate::draw::{Excerpt, Picture, Show, Theme};
use crate::figure::Figure;
use crate::history::recording;
use crate::model::{Lang, Time};
use crate::scenario::{Fields, Refusal, Scenario, View, Words, words};
use crate::sim::Moment;
use crate::survive::lacks_run;
use crate::view::sequence::unknown_kind;

/// The minimum, default and maximum width of an image in pixels.
pub(crate) const WIDTH_MIN: u16 = 240;
pub(crate) const WIDTH_USUAL: u16 = 800;
pub(crate) const WIDTH_MAX: u16 = 4_000;
/// The maximum length in characters of the render option `vary`, which lists the parameter values of an interactive
/// figure.
const VARY_MAX: usize = 4_000;
/// The maximum length in characters of the render option `hide`, which lists the message types to omit from a
/// sequence diagram.
const HIDE_MAX: usize = 1_000;

const SHOWS: [(&str, Show); 4] =
    [("watch", Show::Watch), ("stage", Show::Stage), ("lanes", Show::Lanes), ("both", Show::Both)];
const THEMES: [(&str, Theme); 3] = [("light", Theme::Light), ("dark", Theme::Dark), ("auto", Theme::Auto)];
const GROUNDS: [(&str, bool); 2] = [("own", true), ("none", false)];

/// The part of a run that a picture shows.
pub(crate) struct Shot<'a> {
    /// The time to show. For an animation, this is the frame shown to readers who prefer reduced motion.
    pub at: Option<Time>,
    /// The time specified in the scenario's link.
    pub linked: Option<Time>,
    /// The start and the end of an animation.
    pub film: Option<(Time, Time)>,
    /// The kind of diagram to draw in a still image, or `None` to let the scenario's story choose.
    pub view: Option<View>,
    /// The start time and the hidden message types of a sequence diagram.
    pub excerpt: Excerpt<'a>,
}

impl Shot<'_> {
    /// Returns the requested view. Selecting an excerpt of the run implies the sequence diagram.
    fn view(&self) -> Option<View> {
        self.view.or((self.excerpt != Excerpt::default()).then_some(View::Sequence))
    }

    /// Validates the options `since` and `hide`. The error holds the name of the invalid option and a message.
    pub(crate) fn check(&self, scenario: &Scenario) -> Result<(), (&'static str, Words)> {
        let Excerpt { since, hide } = self.excerpt;
        if self.excerpt != Excerpt::default() && self.view() != Some(View::Sequence) {
            let option = if since.is_some() { "since" } else { "hide" };
            return Err((option, words!("`{option}` only applies to the Sequence view.", option)));
        }
        if let Some((since, at)) = since.zip(self.at.or(self.linked)).filter(|(since, at)| since > at) {
            let [since, at] = [since, at].map(Time::as_ms);
            return Err((
                "since",
                words!("`since` is {since} ms, which is after the time of the image, {at} ms.", since, at),
            ));
        }
        match unknown_kind(scenario.spec(), hide, Lang::En) {
            Some(_) => Err((
                "hide",
                Words::each(|lang| unknown_kind(scenario.spec(), hide, lang).unwrap_or_default()),
            )),
            None => Ok(()),
        }
    }

    /// Runs the scenario and draws it as a still image or an animation. Returns `None` if the animation's time
    /// range is empty or does not contain `at`.
    pub(crate) fn draw(&self, picture: &Picture, scenario: &Scenario) -> Option<String> {
        let mut run = Run::of(scenario).cluster;
        let Some((from, until)) = self.film else {
            return Some(picture.poster(
                scenario,
                &mut *run,
                self.at.or(self.linked),
                self.view(),
                self.excerpt,
            ));
        };
        let (at, end) = (self.at.unwrap_or(from), until.min(run.end()));
        (from <= at && at <= until && from < end).then(|| {
            run.seek(Moment::Time(at));
            picture.film(scenario, &mut *run, from, end)
        })
    }

    /// Draws the initial state of an interactive figure as SVG. `vary` specifies the scenario parameter that the
    /// figure lets readers change.
    pub(crate) fn figure(&self, picture: &Picture, scenario: &Scenario, vary: &str) -> Result<String, Words> {
        let view = self.view().unwrap_or(View::Scene);
        let figure = Figure::new(scenario, vary, view)?.with_moment(self.at.or(self.linked));
        let scenario = figure.scenario(figure.initial());
        let mut run = Run::of(&scenario).cluster;
        let statement = figure.captioned(figure.initial(), figure.statement(&scenario, &*run));

        Ok(picture.figure(
            &scenario,
            &mut *run,
            (statement.at, self.at.or(self.linked), self.excerpt),
            &figure,
            statement.sentence.get(picture.lang),
        ))
    }
}

/// Runs the scenario and draws its narrated story as SVG: as still panels if `has_panels` is set, and otherwise as
/// a looping animation.
pub(crate) fn story(picture: &Picture, scenario: &Scenario, has_panels: bool) -> Result<String, Words> {
    if scenario.story.is_empty() {
        return Err(words!("This scenario has no story to draw. Add a `story` with at least one step."));
    }
    let run = &mut *Run::of(scenario).cluster;
    let drawn = if has_panels { picture.panels(scenario, run) } else { picture.story(scenario, run) };
    drawn.ok_or_else(|| {
        words!("The run does not reach any sentence or question of the story, so there is nothing to draw.")
    })
}

/// Draws a recording, or a text that [`scenario`](super::scenario()) reads, as SVG. The options are those of
/// `quorate render`: `at`, `since`, `from` and `to` in ms, `story`, `panels`, `vary`, `show`, `view`, `hide`, `theme`, `ground`, `width` and `lang`.
///
/// # Errors
/// Returns an error if the text does not describe a run, or if an option is unknown or has an invalid value.
pub fn render(text: &str, options: &str) -> Result<String, Wrong> {
    let (scenario, linked) = played(text)?;
    let options = parse(options)?;
    let known = [
        "at", "from", "to", "story", "panels", "vary", "show", "view", "theme", "ground", "width", "lang",
        "since", "hide",
    ];
    let options = Place::named("options", &options).fields(&known)?;
    let width = options.get("width").map(|place| place.count(WIDTH_MIN.into(), WIDTH_MAX.into()));
    let picture = Picture {
        show: named(&options, "show", &SHOWS)?.unwrap_or(Show::Watch),
        theme: named(&options, "theme", &THEMES)?.unwrap_or(Theme::Auto),
        lang: lang(&options)?,
        width: width.transpose()?.unwrap_or(WIDTH_USUAL.into()).into(),
        has_ground: named(&options, "ground", &GROUNDS)?.unwrap_or(true),
    };
    let at = time(&options, "at", scenario.duration)?;
    let (film, view) = (film(&options, &scenario)?, named(&options, "view", &View::NAMED)?);
    let hide = options.get("hide");
    let hide = hide.as_ref().map_or(Ok(""), |place| place.text(HIDE_MAX))?;
    let excerpt = Excerpt { since: time(&options, "since", scenario.duration)?, hide };
    let shot = Shot { at, linked, film, view, excerpt };
    let is_set = |name| options.get(name).map_or(Ok(false), |place| place.flag());
    let (is_story, has_panels) = (is_set("story")?, is_set("panels")?);
    let refused =
        |path: &str, why: Words| Wrong { path: path.to_owned(), sentence: why.get(Lang::En).to_owned() };
    let forbid = |names: &[&str], expected: &str| {
        // Stories and figures have no timeline.
        named(&options, "show", &SHOWS[..2])?;
        names.iter().try_for_each(|name| options.forbid(name, Words::only(Lang::En, expected)))
    };
    shot.check(&scenario).map_err(|(option, why)| refused(&format!("options.{option}"), why))?;
    if is_story || has_panels {
        forbid(&["at", "from", "view", "vary", "since", "hide"], "omitted for a story")?;
        return story(&picture, &scenario, has_panels).map_err(|why| refused("story", why));
    }
    if let Some(vary) = options.get("vary") {
        forbid(&["from"], "omitted for a figure")?;
        return shot
            .figure(&picture, &scenario, vary.text(VARY_MAX)?)
            .map_err(|why| refused("options.vary", why));
    }
    shot.draw(&picture, &scenario).ok_or_else(|| {
        let is_outside =
            film.zip(at).is_some_and(|((from, until), at)| from < until && !(from..=until).contains(&at));
        let (name, expected) = match is_outside {
            true => ("at", "a time between `from` and `to`"),
            false => ("from", "a time before `to` and before the end of the run"),
        };
        options.need(name).refuse(Words::only(Lang::En, expected)).into()
    })
}

/// Parses a runnable scenario or a recording. Also returns the time that a link points to, if any.
fn played(text: &str) -> Result<(Scenario, Option<Time>), Wrong> {
    if recording::is_recording(text) {
        let recorded = recording::read(text.as_bytes()).map_err(|bad| Wrong::of_line(&bad, Lang::En))?;
        return Ok((recorded, None));
    }
    let (scenario, linked) = opened(text)?;
    match lacks_run(&scenario) {
        Some(why) => Err(Wrong { path: String::new(), sentence: why.get(Lang::En).to_owned() }),
        None => Ok((scenario, linked)),
    }
}

/// Reads the `from` and `to` times of an animation. They must be given together, and without `view`, `since` or `hide`.
fn film(options: &Fields<'_>, scenario: &Scenario) -> Result<Option<(Time, Time)>, Refusal> {
    if !options.has("from") && !options.has("to") {
        return Ok(None);
    }
    for name in ["view", "since", "hide"] {
        options.forbid(name, Words::only(Lang::En, "omitted for an animation"))?;
    }
    let end = |name| super::moment(&options.need(name), scenario.duration);
    Ok(Some((end("from")?, end("to")?)))
}

/// Reads an option that takes one of the names in a table.
fn named<T: Copy>(options: &Fields<'_>, name: &str, table: &[(&str, T)]) -> Result<Option<T>, Refusal> {
    let names: Vec<&str> = table.iter().map(|(name, _)| *name).collect();
    Ok(super::choice(options, name, &names)?.map(|place| table[place].1))
}

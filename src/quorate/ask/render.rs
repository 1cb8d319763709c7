//! A moment of a run, or a part of it, as an SVG picture.

use super::{Place, Run, Wrong, lang, opened, parse, time};
use crate::draw::{Picture, Seen, Show, Theme};
use crate::history::recording;
use crate::model::{Lang, Time};
use crate::scenario::{Fields, Refusal, Scenario, View, Words};
use crate::sim::{Cluster, Frame, Moment};
use crate::survive::lacks_run;
use crate::tell::{Tale, poster};

/// The width of a picture in pixels: the least, the default and the most.
pub(crate) const WIDTH_MIN: u16 = 240;
pub(crate) const WIDTH_USUAL: u16 = 800;
pub(crate) const WIDTH_MAX: u16 = 4_000;

const SHOWS: [(&str, Show); 4] =
    [("watch", Show::Watch), ("stage", Show::Stage), ("lanes", Show::Lanes), ("both", Show::Both)];
const THEMES: [(&str, Theme); 3] = [("light", Theme::Light), ("dark", Theme::Dark), ("auto", Theme::Auto)];
const GROUNDS: [(&str, bool); 2] = [("own", true), ("none", false)];

/// The part of a run that a picture shows.
pub(crate) struct Shot {
    /// The moment; of an animation, the one for readers who prefer reduced motion.
    pub at: Option<Time>,
    /// The moment that the scenario's link names.
    pub linked: Option<Time>,
    /// The start and the end of an animation.
    pub film: Option<(Time, Time)>,
    /// The view of a still picture; `None`: the one that the story chooses.
    pub view: Option<View>,
}

impl Shot {
    /// Runs the scenario and draws it. `None` if the animation is empty, or `at` is outside it.
    pub(crate) fn draw(&self, picture: &Picture, scenario: &Scenario) -> Option<String> {
        let mut run = Run::of(scenario).cluster;
        let Some((from, until)) = self.film else { return Some(self.still(picture, scenario, &mut *run)) };
        let (at, end) = (self.at.unwrap_or(from), until.min(run.end()));
        (from <= at && at <= until && from < end).then(|| {
            run.seek(Moment::Time(at));
            picture.film(scenario, &mut *run, from, end)
        })
    }

    fn still(&self, picture: &Picture, scenario: &Scenario, run: &mut dyn Cluster) -> String {
        let at = self.at.or(self.linked);
        // While a story is told, the picture stops at the event of the stop, not at the last event of that
        // time.
        let stop = match at {
            None => poster(scenario, run),
            Some(at) => {
                let tale = Tale::of(scenario, &scenario.story, true, run);
                tale.stops().iter().find(|stop| stop.at == at && picture.show == Show::Watch).copied()
            }
        };
        run.seek(stop.map_or(Moment::Time(at.unwrap_or(scenario.start)), |stop| stop.moment(run)));
        let mut frame = Frame::default();
        run.frame(&mut frame);
        let seen = Seen { scenario, run, frame: &frame, stop, won: None };
        match self.view {
            None => picture.draw(&seen),
            Some(view) => picture.draw_as(&seen, Default::default(), view),
        }
    }
}

/// Draws a recording, or a text that [`scenario`](super::scenario()) reads, as SVG. The options are those of
/// `quorate render`: `at`, `from` and `to` in ms, `show`, `view`, `theme`, `ground`, `width` and `lang`.
///
/// # Errors
/// If the text has no run, or an option is unknown or has a wrong value.
pub fn render(text: &str, options: &str) -> Result<String, Wrong> {
    let (scenario, linked) = played(text)?;
    let options = parse(options)?;
    let known = ["at", "from", "to", "show", "view", "theme", "ground", "width", "lang"];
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
    let shot = Shot { at, linked, film, view };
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

/// Reads a scenario that has a run, or a recording.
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

/// Reads the two ends of an animation, which come together and without a `view`.
fn film(options: &Fields<'_>, scenario: &Scenario) -> Result<Option<(Time, Time)>, Refusal> {
    if !options.has("from") && !options.has("to") {
        return Ok(None);
    }
    options.forbid("view", Words::only(Lang::En, "omitted for an animation"))?;
    let end = |name| super::moment(&options.need(name), scenario.duration);
    Ok(Some((end("from")?, end("to")?)))
}

/// Reads an option that takes one of the names in a table.
fn named<T: Copy>(options: &Fields<'_>, name: &str, table: &[(&str, T)]) -> Result<Option<T>, Refusal> {
    let names: Vec<&str> = table.iter().map(|(name, _)| *name).collect();
    Ok(super::choice(options, name, &names)?.map(|place| table[place].1))
}

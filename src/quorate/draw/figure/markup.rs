//! Writes the HTML of a figure's file. Its elements and classes are those of `src/page/figure`, so that both use
//! `www/figure.css`. `www/figure-file.js` puts the states into it.

use super::{FigureFile, TappedNodes, bar};
use crate::draw::stylesheet::STYLESHEET_SOURCES;
use crate::draw::svg::escape_xml as escape;
use crate::draw::{Picture, PictureContent, Shape, Theme};
use crate::figure::Figure;
use crate::model::{Lang, Time, said};
use crate::scenario::{View, escape_controls};
use serde_json::json;
use std::collections::BTreeMap;
use std::fmt::Write as _;

const FIGURE_STYLES: [&str; 3] = [
    include_str!("../../../../www/outcomes.css"),
    include_str!("../../../../www/figure.css"),
    include_str!("../../../../www/figure-file.css"),
];
const SCRIPT: &str = include_str!("../../../../www/figure-file.js");
/// The width in px of the picture that is shown if a policy blocks the file's styles.
const UNSTYLED_WIDTH_PX: f64 = 340.0;

/// What a figure shows for one value of its control and one set of taps.
pub(super) struct DrawnState {
    pub index: usize,
    pub taps: TappedNodes,
    pub at: Time,
    /// The scenario as JSON, for the link to the playground.
    pub scenario: String,
    pub label: String,
    /// The narrow and the wide picture.
    pub pictures: [Shape; 2],
    pub bars: [Shape; 2],
    pub hint: Option<String>,
    pub sentence: String,
    pub tone: &'static str,
}

impl DrawnState {
    /// Returns the HTML of the elements that have the attribute `data-slot`, in their order in the file.
    fn slots(&self, figure: &Figure, lang: Lang) -> [String; 6] {
        let both = |shapes: &[Shape]| {
            let mut out = String::new();
            shapes.iter().for_each(|shape| write_shape(&mut out, shape));
            out
        };
        let value = if figure.has_slider() { figure.value_text(self.index, lang) } else { String::new() };
        let hint = self.hint.as_deref().unwrap_or_default();
        [
            both(&self.pictures),
            escape(hint),
            escape(&self.label),
            escape(&value),
            both(&self.bars),
            escape(&self.sentence),
        ]
    }
}

fn write_shape(out: &mut String, shape: &Shape) {
    let class = Some(("class", shape.class.trim())).filter(|(_, class)| !class.is_empty());
    let _ = write!(out, "<{}", shape.tag);
    for (name, value) in
        class.into_iter().chain(shape.attributes.iter().map(|(name, value)| (*name, value.as_str())))
    {
        let _ = write!(out, " {name}=\"{}\"", escape(value));
    }
    let _ = write!(out, ">{}", escape(&shape.text));
    shape.inside.iter().for_each(|inner| write_shape(out, inner));
    let _ = write!(out, "</{}>", shape.tag);
}

/// Returns the states as JSON. They share most of their tags and lines, so a text is a list of indices into `parts`.
fn states_json(file: &FigureFile) -> String {
    let (mut parts, mut known) = (Vec::new(), BTreeMap::new());
    let mut compress = |text: &str| {
        Vec::from_iter(text.split_inclusive(['>', '\n']).map(|part| {
            *known.entry(part.to_owned()).or_insert_with(|| {
                parts.push(part.to_owned());
                parts.len() - 1
            })
        }))
    };
    let states = Vec::from_iter(file.states.iter().map(|state| {
        json!({
            "value": state.index,
            "taps": state.taps.to_string(),
            "at": state.at.as_ms(),
            "tone": state.tone,
            "scenario": compress(&state.scenario),
            "slots": state.slots(file.figure, file.options.lang).map(|slot| compress(&slot)),
        })
    }));
    // A writer's text must not end the script element, begin a comment in it, or control a terminal.
    let json = json!({ "first": file.figure.initial_index(), "parts": parts, "states": states }).to_string();
    escape_controls(&json).replace("</s", "\\u003c/s").replace("</S", "\\u003c/S").replace("<!", "\\u003c!")
}

/// Returns a slider, a switch or a row of buttons.
fn control(figure: &Figure, count: usize, lang: Lang) -> String {
    let (index, described) = (figure.initial_index(), r#"aria-describedby="figure-outcomes""#);
    if figure.has_slider() {
        let last = count - 1;
        return format!(
            r#"<input id="figure-value" type="range" min="0" max="{last}" value="{index}" autocomplete="off" {described}>"#
        );
    }
    let hidden = if count == 2 { r#" aria-hidden="true" tabindex="-1""# } else { "" };
    let choices = String::from_iter((0..count).map(|own| {
        let (is_pressed, text) = (own == index, escape(&figure.value_text(own, lang)));
        format!(r#"<button id="figure-choice-{own}" data-value="{own}" aria-pressed="{is_pressed}"{hidden}><span>{text}</span></button>"#)
    }));
    let on = figure.switched_on_index();
    match count {
        0 => choices,
        2 => format!(
            r#"<div class="figure-switch">{choices}<button id="figure-value" role="switch" data-on="{on}" aria-labelledby="figure-label figure-choice-{on}" {described}></button></div>"#
        ),
        _ => format!(
            r#"<div class="figure-choices" role="group" aria-labelledby="figure-label" {described}>{choices}</div>"#
        ),
    }
}

/// Draws the first state without a style sheet, which a Content-Security-Policy may block.
fn unstyled_picture(file: &FigureFile, first: &DrawnState) -> String {
    let lang = file.options.lang;
    let picture = Picture {
        show: if file.options.shows_time { PictureContent::Time } else { PictureContent::Watch },
        theme: Theme::Light,
        lang,
        width: UNSTYLED_WIDTH_PX,
        has_ground: true,
    };
    let scenario = file.figure.scenario(first.index);
    let (mut run, _) = scenario.run_with_size_limit();
    let about = file.figure.describe_outcome(&scenario, &*run).at;
    picture.draw_figure(&scenario, &mut *run, (about, file.options.excerpt), file.figure, &first.sentence)
}

pub(super) fn document(file: &FigureFile) -> String {
    let (figure, lang) = (file.figure, file.options.lang);
    let first =
        file.states.iter().find(|state| state.index == figure.initial_index()).expect("it is always drawn");
    let [picture, hint, label, value, bar, sentence] = first.slots(figure, lang);
    let count = figure.control().map_or(0, |control| control.value_count());
    let flag = |is_set: bool, text: &'static str| if is_set { text } else { "" };
    format!(
        r#"<!doctype html>
<html lang="{code}" data-theme="{theme}">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<link rel="icon" href="data:,">
<title>{title}</title>
<style>{styles}</style>
<div class="figure-unstyled">{unstyled}</div>
<main class="figure is-drawn{sequence}" hidden>
<div class="figure-picture"><div class="pic-stage" data-slot>{picture}</div><p class="figure-hint" aria-hidden="true" data-slot>{hint}</p></div>
<div class="figure-row">
<button id="figure-play" class="btn quiet"{no_play}><svg class="icon" viewBox="0 0 24 24" aria-hidden="true"><path d="M7 4l13 8-13 8z"/></svg><span>{play}</span></button>
<p><label id="figure-label" for="figure-value" data-slot>{label}</label> <b aria-hidden="true" data-slot>{value}</b></p>
<a class="btn quiet" target="_blank" rel="noopener" aria-label="{open_whole}" title="{open_whole}">{open} ↗</a>
</div>
<div><div class="figure-control" style="--count: {count}" inert{no_control}><div data-slot>{bar}</div>{control}<p id="figure-outcomes" hidden>{outcomes}</p></div></div>
<p class="figure-sentence {tone}{unused}" role="status" data-slot>{sentence}</p>
<div><p class="figure-status" role="status" data-loading="{loading}" data-failed="{failed}"></p></div>
</main>
<script type="application/json" id="states">{states}</script>
<script type="module">{SCRIPT}</script>
"#,
        code = lang.code(),
        theme = match file.options.theme {
            Theme::Light => "light",
            Theme::Dark => "dark",
            Theme::Auto => "auto",
        },
        title = escape(&file.title()),
        styles = String::from_iter(STYLESHEET_SOURCES.into_iter().chain(FIGURE_STYLES)),
        unstyled = unstyled_picture(file, first),
        sequence = flag(figure.view() == View::Sequence, " is-sequence"),
        no_play = flag(figure.view() == View::Quorums || file.options.shows_time, " hidden"),
        no_control = flag(count == 0, " hidden"),
        unused = flag(first.hint.is_none() && !figure.has_caption_text(), " is-unused"),
        play = said!(lang, "Play"),
        open = said!(lang, "Open"),
        open_whole = said!(lang, "Open in Quorate"),
        loading = said!(lang, "Loading…"),
        failed = said!(lang, "The simulator did not load. Try again."),
        control = control(figure, count, lang),
        outcomes = escape(&bar::describe_outcomes(figure, &file.ranges, lang)),
        tone = first.tone,
        states = states_json(file),
    )
}

//! Loads the scenario of a run embedded in a page, and validates its attributes.

use super::{Attribute, EmbeddedRun, EmbeddedScenarioSource, SourceMappedText};
use crate::cli::source;
use crate::figure::Figure;
use crate::model::{Lang, said};
use crate::scenario::{
    DOCUMENT_MAX, DURATION_MAX, EDITABLE_FIELDS, FoundInput, InputError, LocalizedText, Scenario, View,
    syntax_hints,
};
use crate::survive::{from_address, from_json, from_link};
use crate::view::sequence::unknown_message_error;
use percent_encoding::{NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};
use serde_json::Value;
use serde_json::value::RawValue;
use std::collections::BTreeMap;
use std::path::{Component, Path, PathBuf};

/// The attributes that have a fixed set of valid values, with those values.
const ATTRIBUTE_CHOICES: [(&str, &[&str]); 5] = [
    ("open", &["watch", "workbench", "present", "stage", "lanes", "split", "sequence", "quorums", "time"]),
    ("view", &["split", "stage", "lanes", "sequence", "quorums", "time"]),
    ("controls", &["full", "play", "none"]),
    ("load", &["click", "visible", "now"]),
    ("theme", &["host", "light", "dark", "auto"]),
];

/// The options of an embedded run.
const OPTIONS: &str = "at autoplay controls edits fit hide keys label lang live load open poster scenario since slide \
                       src theme vary view";
/// The attributes that HTML, frameworks and site generators use on any element or code block.
const FOREIGN_ATTRIBUTES: &str = "caption class classname dir editable height hidden hl_lines id ignore key language \
                                  linenos linenums markdown name ref role slot style tabindex title width";

/// The name of the gallery scenario to use when an embedded run has the `live` attribute but specifies no scenario.
const DEFAULT_LIVE_SCENARIO: &str = "raft/sandbox";

/// The boolean attribute with this name, unless it is absent or turned off.
fn enabled_flag<'a>(attributes: &'a [Attribute], name: &str) -> Option<&'a Attribute> {
    attributes.iter().find(|flag| flag.name == name && !matches!(flag.value.as_str(), "0" | "false"))
}

fn is_live(attributes: &[Attribute]) -> bool {
    enabled_flag(attributes, "live").is_some()
}

/// An error in an embedded run, with its byte offset in the page.
pub(crate) struct EmbeddedRunError {
    pub(crate) offset: usize,
    pub(crate) message: String,
}

/// Loads the scenario of an embedded run. Returns `None` if it is not available locally, for example because it is
/// at a remote URL.
pub(crate) fn load_scenario(
    run: &EmbeddedRun,
    page: &Path,
    lang: Lang,
) -> Result<Option<Scenario>, EmbeddedRunError> {
    let to_error =
        |error: &InputError| EmbeddedRunError { offset: run.offset, message: error.sentence(lang) };
    match &run.source {
        EmbeddedScenarioSource::Inline(text) if syntax_hints::looks_like_document(&text.text) => {
            from_json(&text.text).map(Some).map_err(|error| locate_error(text, &error, lang))
        }
        EmbeddedScenarioSource::Inline(text) if text.text.trim().is_empty() && is_live(&run.attributes) => {
            gallery_scenario(DEFAULT_LIVE_SCENARIO).map(Some).map_err(|error| to_error(&error))
        }
        EmbeddedScenarioSource::Inline(text) => {
            gallery_scenario(text.text.trim()).map(Some).map_err(|error| to_error(&error))
        }
        EmbeddedScenarioSource::Link(fragment) => match from_address(fragment) {
            Ok(found) => Ok(found.map(|(scenario, _)| scenario)),
            Err(error) => Err(to_error(&error)),
        },
        EmbeddedScenarioSource::File(address) if address.contains("://") || address.starts_with("//") => {
            Ok(None)
        }
        EmbeddedScenarioSource::File(address) => {
            let file = resolve_local_file(page, address).ok_or_else(|| {
                to_error(&InputError {
                    path: "src".into(),
                    expected: LocalizedText::from(text!(
                        "the path of a scenario file, relative to this page"
                    )),
                    found: FoundInput::Value(LocalizedText::each(|_| format!("“{address}”"))),
                })
            })?;
            let (scenario, _) = source::load_without_warnings(&file.display().to_string(), lang)
                .map_err(|failure| EmbeddedRunError { offset: run.offset, message: failure.to_string() })?;
            Ok(Some(scenario))
        }
    }
}

/// The gallery scenario with this name.
fn gallery_scenario(name: &str) -> Result<Scenario, InputError> {
    let found = from_link(&format!("scenario={}", utf8_percent_encode(name, NON_ALPHANUMERIC)));
    match found {
        Ok(Some((scenario, _))) => Ok(scenario),
        Ok(None) => unreachable!("the link has the field"),
        Err(error) => Err(InputError { path: "scenario".into(), ..error }),
    }
}

/// Resolves a URL in a page to an existing local file. Many hosts serve `guide.md` as `guide/`, so relative URLs
/// are also tried from there. A URL that starts with `/` is tried from each ancestor folder of the page, because
/// any of them may be the site's root.
fn resolve_local_file(page: &Path, address: &str) -> Option<PathBuf> {
    let address = address.split(['?', '#']).next().unwrap_or_default();
    let address = percent_decode_str(address).decode_utf8_lossy();
    let candidates: Vec<PathBuf> = match address.strip_prefix('/') {
        Some(rest) => page.ancestors().skip(1).map(|folder| folder.join(rest)).collect(),
        None => vec![page.with_file_name(&*address), page.with_extension("").join(&*address)],
    };
    candidates.into_iter().map(|path| normalise_path(&path)).find(|path| path.is_file())
}

/// Removes parts such as `guide/..` from a path, as the folder may not exist.
fn normalise_path(path: &Path) -> PathBuf {
    let mut plain = PathBuf::new();
    for part in path.components() {
        let is_inside = matches!(plain.components().next_back(), Some(Component::Normal(_)));
        if part == Component::ParentDir && is_inside {
            plain.pop();
        } else {
            plain.push(part);
        }
    }
    plain
}

/// Converts a scenario parsing error to an error with a position in the page.
pub(crate) fn locate_error(text: &SourceMappedText, refusal: &InputError, lang: Lang) -> EmbeddedRunError {
    let json = &crate::scenario::standard_json(&text.text);
    let broken = if json.len() <= DOCUMENT_MAX { serde_json::from_str::<Value>(json).err() } else { None };
    let Some(error) = broken else {
        return EmbeddedRunError {
            offset: text.source_offset(field_offset(json, &refusal.path)),
            message: refusal.sentence(lang),
        };
    };
    let why = match syntax_hints::explain_syntax_error(json, &error) {
        Some(slip) => said!(lang, "Expected a scenario in JSON, but found {slip}.", slip = slip.get(lang)),
        None => {
            let why = error.to_string();
            let why = why.rsplit_once(" at line ").map_or(why.as_str(), |(why, _)| why);
            said!(lang, "The scenario is not valid JSON: {why}.", why)
        }
    };
    EmbeddedRunError { offset: text.source_offset(syntax_hints::error_offset(json, &error)), message: why }
}

/// The position of a field such as `faults[2].until` in a JSON document, or of its closest ancestor that
/// exists.
pub(crate) fn field_offset(json: &str, field: &str) -> usize {
    let json = &*crate::scenario::strip_comments(json);
    let mut value = json.trim_start();
    for step in field.split(['.', '[']).filter(|step| !step.is_empty()) {
        let inner = match step.strip_suffix(']').map(str::parse) {
            Some(Ok::<usize, _>(number)) => {
                let items = serde_json::from_str::<Vec<&RawValue>>(value).unwrap_or_default();
                items.get(number).copied()
            }
            _ => serde_json::from_str::<BTreeMap<String, &RawValue>>(value).unwrap_or_default().remove(step),
        };
        let Some(inner) = inner else { break };
        value = inner.get();
    }
    value.as_ptr().addr() - json.as_ptr().addr()
}

/// Builds the interactive figure for a run with the `vary` attribute, or returns `None` if the run is not a figure.
/// Invalid figure attributes give an error.
pub(crate) fn build_figure(
    attributes: &[Attribute],
    scenario: &Scenario,
    lang: Lang,
) -> Option<Result<Figure, EmbeddedRunError>> {
    let get = |name: &str| attributes.iter().find(|attribute| attribute.name == name);
    if let (Some(autoplay), None) = (enabled_flag(attributes, "autoplay"), get("vary")) {
        let message = said!(lang, "`autoplay` applies only to figures. Add `vary`, or remove `autoplay`.");
        return Some(Err(EmbeddedRunError { offset: autoplay.offset, message }));
    }
    let open = get("open").or_else(|| get("view"));
    if let (Some(open), None) = (open.filter(|open| open.value == "time"), get("vary")) {
        let message = said!(lang, "Only figures show the time bar alone. Add `vary`, which may be `none`.");
        return Some(Err(EmbeddedRunError { offset: open.offset, message }));
    }
    let vary = get("vary")?;
    if is_live(attributes) {
        let message = said!(lang, "`live` does not apply to figures. Remove either `live` or `vary`.");
        return Some(Err(EmbeddedRunError { offset: vary.offset, message }));
    }
    let view = View::NAMED.into_iter().find(|(name, _)| open.is_some_and(|open| open.value == *name));
    let figure = Figure::new(scenario, &vary.value, view.map_or(View::Scene, |(_, view)| view));
    Some(
        figure.map_err(|message| EmbeddedRunError {
            offset: vary.offset,
            message: message.get(lang).to_owned(),
        }),
    )
}

pub(super) fn is_option(name: &str) -> bool {
    OPTIONS.split(' ').any(|option| option == name)
}

/// Returns an error for each attribute of a run that is unknown or has an invalid value.
pub(crate) fn attribute_errors(run: &EmbeddedRun, scenario: &Scenario, lang: Lang) -> Vec<EmbeddedRunError> {
    // An address may have parameters of the playground or of its host.
    let is_foreign = |name: &str| {
        matches!(run.source, EmbeddedScenarioSource::Link(_))
            || name.contains(['-', ':', '@'])
            || name.starts_with("on")
            || FOREIGN_ATTRIBUTES.split(' ').any(|foreign| foreign.eq_ignore_ascii_case(name))
    };
    let unknown = run.attributes.iter().filter(|own| !is_option(&own.name) && !is_foreign(&own.name));
    let unknown = unknown.map(|Attribute { name, offset, .. }| {
        let list = OPTIONS.replace(' ', ", ");
        let message = said!(lang, "`{name}` is not an option. The options are: {list}.", name, list);
        EmbeddedRunError { offset: *offset, message }
    });
    unknown
        .chain(invalid_value_errors(&run.attributes, scenario, lang))
        .chain(empty_range_error(&run.attributes, lang))
        .collect()
}

/// Returns an error if `since` is after `at`.
fn empty_range_error(attributes: &[Attribute], lang: Lang) -> Option<EmbeddedRunError> {
    let time = |name: &str| {
        let attribute = attributes.iter().find(|attribute| attribute.name == name)?;
        Some((attribute.offset, attribute.value.parse::<f64>().ok()?))
    };
    let ((offset, since), (_, at)) = time("since").zip(time("at")).filter(|(since, at)| since.1 > at.1)?;
    let message = said!(
        lang,
        "`since` is {since} ms, which is after `at`, {at} ms, so the diagram is empty.",
        since,
        at
    );
    Some(EmbeddedRunError { offset, message })
}

/// Returns an error for each attribute that has an invalid value.
fn invalid_value_errors(attributes: &[Attribute], scenario: &Scenario, lang: Lang) -> Vec<EmbeddedRunError> {
    let expected = |Attribute { name, value, .. }: &Attribute| {
        let one_of = |values: &[&str]| {
            LocalizedText::each(|lang| said!(lang, "one of {list}", list = values.join(lang.marks().list)))
        };
        if let Some((_, values)) = ATTRIBUTE_CHOICES.iter().find(|(known, _)| known == name) {
            return (!values.contains(&value.as_str())).then(|| one_of(values));
        }
        let end = if is_live(attributes) { DURATION_MAX } else { scenario.duration }.as_ms();
        match name.as_str() {
            // Some generators write a boolean attribute as `live="live"`.
            "live" | "autoplay"
                if !["", name.as_str(), "1", "true", "0", "false"].contains(&value.as_str()) =>
            {
                Some(one_of(&["true", "false"]))
            }
            "at" | "since" if value.is_empty() => None,
            "at" | "since" if value.parse::<f64>().is_err() => {
                Some(LocalizedText::each(|lang| said!(lang, "a number of milliseconds without a unit")))
            }
            "at" | "since" if !value.parse().is_ok_and(|at: f64| (0.0..=end).contains(&at)) => {
                Some(LocalizedText::each(|lang| {
                    said!(lang, "a time from 0 to {end} ms (the end of the run)", end)
                }))
            }
            "hide" => unknown_message_error(scenario.spec(), value, Lang::En)
                .map(|_| one_of(&scenario.spec().message_kinds().map(|(_, name)| name).collect::<Vec<_>>())),
            "edits" if !["all", "none"].contains(&value.as_str()) => {
                let is_known = value.split(',').all(|field| EDITABLE_FIELDS.contains(&field));
                (!is_known).then(|| one_of(&[&["all", "none"][..], EDITABLE_FIELDS].concat()))
            }
            _ => None,
        }
    };
    let error = |attribute: &Attribute| {
        let found = format!("“{}”", attribute.value);
        let error = InputError {
            path: attribute.name.clone(),
            expected: expected(attribute)?,
            found: FoundInput::Value(LocalizedText::new(found.clone(), found)),
        };
        Some(EmbeddedRunError { offset: attribute.offset, message: error.sentence(lang) })
    };
    attributes.iter().filter_map(error).collect()
}

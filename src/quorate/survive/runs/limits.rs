//! Checks that a generated run is within the limits of a scenario, so that a link to it can be opened.
//!
//! Names, weights, thresholds and priorities are valid by construction, and all times are within the duration.

use crate::model::{Lang, SettingKind, SettingValue, Span};
use crate::scenario::{
    DOCUMENT_MAX, DURATION_MAX, DURATION_MIN, FAULTS_MAX, FoundInput, InputError, JsonCursor,
    MANUAL_ACTIONS_MAX, SITES_MAX, Scenario, TEXT_MAX, to_json, too_large, words,
};

/// Checks the limits that a large cluster, slow links or a long sequence of steps can exceed.
pub(super) fn check(run: &Scenario) -> Result<(), InputError> {
    check_span("duration", run.duration, DURATION_MIN, DURATION_MAX)?;
    // Racks are shown as sites, and a cluster can have more racks than sites.
    check_count("sites", run.sites.len(), SITES_MAX)?;
    check_count("faults", run.faults.len(), FAULTS_MAX)?;
    check_count("by_hand", run.manual_actions.len(), MANUAL_ACTIONS_MAX)?;
    for lang in Lang::ALL {
        JsonCursor::with_path("text", &run.text.own(*lang).as_str().into()).read_string(TEXT_MAX)?;
    }
    check_settings(run)?;
    run.check_quorums()?;
    let bytes = to_json(run).len();
    if bytes > DOCUMENT_MAX { Err(too_large(bytes)) } else { Ok(()) }
}

fn check_settings(run: &Scenario) -> Result<(), InputError> {
    run.spec().settings.iter().try_for_each(|setting| {
        let path = format!("settings.{}", setting.id);
        match (setting.kind, run.settings.get(setting.id)) {
            (SettingKind::Span { least, most, .. }, Some(SettingValue::Span(span))) => {
                check_span(&path, span, least, most)
            }
            (SettingKind::Range { least, most, .. }, Some(SettingValue::Range(range))) => {
                check_span(&path, range.most, least, most)
            }
            (SettingKind::Number { least, most, .. }, Some(SettingValue::Number(number))) => {
                JsonCursor::with_path(&path, &number.into()).read_u32(least, most).map(drop)
            }
            _ => Ok(()),
        }
    })
}

fn check_span(path: &str, span: Span, least: Span, most: Span) -> Result<(), InputError> {
    JsonCursor::with_path(path, &span.as_ms().into()).read_duration(least, most).map(drop)
}

fn check_count(path: &str, count: usize, most: usize) -> Result<(), InputError> {
    if count <= most {
        return Ok(());
    }
    let (expected, found) = (words!("at most {most} entries", most), words!("{count} entries", count));
    Err(InputError { path: path.into(), expected, found: FoundInput::Value(found) })
}

//! `quorate protocols`: lists the available protocols, with the names of their settings, flaws, messages and
//! properties.

use super::CliError;
use crate::catalogue::{Entry, PROTOCOLS};
use crate::model::PropertyKind;
use crate::model::{Lang, MessageSpec, SettingKind, Span, Text};
use crate::scenario::gallery;
use serde_json::{Value, json};
use std::io::Write;

/// Prints one line per protocol, or a full description of each protocol as JSON.
pub(crate) fn list(json: bool, lang: Lang, out: &mut impl Write) -> Result<u8, CliError> {
    if json {
        writeln!(out, "{}", json_array(PROTOCOLS.iter(), |entry| protocol_to_json(entry, lang)))?;
    } else {
        PROTOCOLS.iter().try_for_each(|entry| writeln!(out, "{:20} {}", entry.id, entry.name.get(lang)))?;
    }
    Ok(0)
}

fn json_array<T>(items: impl IntoIterator<Item = T>, one: impl Fn(T) -> Value) -> Value {
    items.into_iter().map(one).collect()
}

/// The type, range and default of a setting. Times are in ms.
fn setting_kind_to_json(kind: &SettingKind) -> Value {
    let ms =
        |span: Span| if span.0.is_multiple_of(1_000) { json!(span.0 / 1_000) } else { json!(span.as_ms()) };
    match *kind {
        SettingKind::Span { least, most, default } => {
            json!({ "type": "time", "min": ms(least), "max": ms(most), "default": ms(default) })
        }
        SettingKind::Range { least, most, default } => {
            let default = [default.least, default.most].map(ms);
            json!({ "type": "range", "min": ms(least), "max": ms(most), "default": default })
        }
        SettingKind::Number { least, most, default } => {
            json!({ "type": "integer", "min": least, "max": most, "default": default })
        }
        SettingKind::Switch { default } => json!({ "type": "boolean", "default": default }),
        SettingKind::Choice { options, default } => {
            let choices = json_array(options, |option| option.id.into());
            json!({ "type": "choice", "default": choices[usize::from(default)], "choices": choices })
        }
        SettingKind::Links => json!({ "type": "links", "default": [] }),
    }
}

fn protocol_to_json(entry: &Entry, lang: Lang) -> Value {
    let item = |id: &str, name: &str, about: &str| json!({ "id": id, "name": name, "about": about });
    let word = |id: &str, name: Text, about: &str| item(id, name.get(lang), about);
    let (spec, properties) = (entry.spec, entry.property_specs());
    let properties = |wanted: PropertyKind| {
        let of_kind = properties.iter().filter(|(kind, _)| *kind == wanted);
        json_array(of_kind, |(_, one)| word(one.id, one.name, one.statement.get(lang)))
    };
    let facts = |one: &MessageSpec| one.args.iter().map(|(name, _)| *name).collect::<Vec<_>>().join(", ");
    let scenarios = gallery().iter().filter(|(_, scenario)| scenario.entry == entry);
    json!({
        "id": entry.id,
        "name": entry.name.get(lang),
        "about": spec.summary.get(lang),
        "scenarios": json_array(scenarios, |(id, one)| item(id, one.title.get(lang), "")),
        "phases": json_array(spec.phases, |one| word(one.id, one.name, "")),
        "settings": json_array(spec.settings, |one| {
            let mut setting = word(one.id, one.name, one.help.get(lang));
            setting["values"] = setting_kind_to_json(&one.kind);
            setting
        }),
        "flaws": json_array(spec.flaws, |one| word(one.id, one.name, one.breaks)),
        "roles": json_array(spec.roles, |one| word(one.id, one.name, "")),
        "messages": json_array(spec.messages, |one| word(one.name, one.label, &facts(one))),
        "timers": json_array(spec.timers, |one| word(one.name, one.label, "")),
        "rules": json_array(spec.rules, |one| word(one.name, one.text, one.cite)),
        "violated": properties(PropertyKind::Always),
        "stuck": properties(PropertyKind::Eventually),
        "reached": properties(PropertyKind::Sometimes),
    })
}

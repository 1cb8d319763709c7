//! The JSON format of a protocol's settings and flaws. Their names, ranges and defaults come from the protocol.

use super::form::*;
use crate::model::{LINKED_NODES, NodeId, SettingKind, SettingValue, Settings, link_bit};

/// The maximum number of links in a protocol setting that lists links, which is one per pair of nodes.
const LINKS_MAX: usize = LINKED_NODES * (LINKED_NODES - 1) / 2;

forms! {
    /// The settings that differ from their defaults, by name.
    pub(in crate::scenario) struct SettingsForm: Settings {
        read(place, run) => {
            let names: Vec<&str> = run.spec().settings.iter().map(|setting| setting.id).collect();
            let (fields, mut settings) = (place.read_fields(&names)?, run.settings.clone());
            for setting in run.spec().settings.iter().filter(|setting| fields.has(setting.id)) {
                settings.set(setting.id, SettingValueForm(&setting.kind).read_field(&fields, setting.id, run)?);
            }
            Ok(settings)
        };
        write(settings, run) => {
            let mut out = OrderedJsonObject::default();
            for setting in run.spec().settings {
                if let Some(SettingValue::Span(span)) = settings.get(setting.id).filter(|_| !run.as_written.is_key)
                    && let Some(ms) = run.ms_that_resemble_seconds(setting.id, span)
                {
                    out.put(setting.id, format!("{ms}ms"));
                } else if let Some(value) = settings.get(setting.id) {
                    with_default(&setting.kind).write_field(&mut out, setting.id, &value, run);
                }
            }
            out.into()
        };
        schema(run) => {
            let all = run.spec().settings.iter();
            let all = all.map(|setting| (setting.id, setting.help.en, with_default(&setting.kind).schema(run)));
            schema::protocol_specific("object", schema::object(all, false))
        };
    }

    /// New values for the settings that can change during a run, by name.
    pub(super) struct LiveSettingsForm: Vec<(&'static str, SettingValue)> {
        read(place, run) => {
            let fields = place.read_fields(&Vec::from_iter(run.entry.live_settings().map(|setting| setting.id)))?;
            let given = run.entry.live_settings().filter(|setting| fields.has(setting.id));
            given.map(|setting| {
                let (value, own) = (SettingValueForm(&setting.kind).read_field(&fields, setting.id, run)?, fields.required(setting.id));
                match value.durations().and_then(|range| run.ms_that_resemble_seconds(setting.id, range.least)) {
                    Some(number) if own.as_number().is_some() => Err(own.error(words!("a time with a unit, such as \"{number}s\" or \"{number}ms\"", number))),
                    Some(_) | None => Ok((setting.id, value)),
                }
            }).collect()
        };
        write(values, run) => {
            let mut out = OrderedJsonObject::default();
            for setting in run.entry.live_settings() {
                let Some((id, value)) = values.iter().find(|(id, _)| *id == setting.id) else { continue };
                match value.durations().and_then(|range| run.ms_that_resemble_seconds(id, range.least)) {
                    Some(ms) => out.put(setting.id, format!("{ms}ms")),
                    None => SettingValueForm(&setting.kind).write_field(&mut out, setting.id, value, run),
                }
            }
            out.into()
        };
        schema(run) => {
            let all = run.entry.live_settings().map(|setting| (setting.id, setting.help.en, SettingValueForm(&setting.kind).schema(run)));
            schema::protocol_specific("object", schema::object(all, false))
        };
    }

    /// The settings that single writes have for themselves, by the value written: `{"b": {"wait": 1}}`.
    pub(in crate::scenario) struct PerWriteSettingsForm: Settings {
        read(place, run) => {
            let (ids, mut settings) = (run.entry.per_write_settings, run.settings.clone());
            if ids.is_empty() {
                return Err(place.error(words!("omitted, because this protocol has no per-write settings")));
            }
            let refusal = || place.error(words!("an object that maps written values (a, b…) to settings"));
            let names = place.value().and_then(|all| all.as_object()).ok_or_else(refusal)?.keys();
            let names: Vec<&str> = names.map(String::as_str).collect();
            for (name, own) in place.read_fields(&names)?.iter() {
                let (write, fields) = (super::operation::parse_value(name, run).ok_or_else(refusal)?, own.read_fields(ids)?);
                for setting in run.spec().settings.iter().filter(|setting| fields.has(setting.id)) {
                    settings.set_write_override(write, setting.id, SettingValueForm(&setting.kind).read_field(&fields, setting.id, run)?);
                }
            }
            Ok(settings)
        };
        write(settings, run) => {
            let mut out = OrderedJsonObject::default();
            for own in settings.write_overrides().chunk_by(|one, other| one.0 == other.0) {
                let mut fields = OrderedJsonObject::default();
                for setting in run.spec().settings {
                    let value = own.iter().find(|(_, id, _)| *id == setting.id);
                    value.into_iter().for_each(|(.., value)| SettingValueForm(&setting.kind).write_field(&mut fields, setting.id, value, run));
                }
                out.put(super::operation::format_value(own[0].0, run), fields);
            }
            out.into()
        };
        schema(run) => {
            let own = run.spec().settings.iter().filter(|setting| run.entry.per_write_settings.contains(&setting.id));
            let own = schema::object(own.map(|setting| (setting.id, setting.help.en, SettingValueForm(&setting.kind).schema(run))), false);
            let each = json!({ "propertyNames": schema::pattern("^[a-z]{1,7}$"), "additionalProperties": own });
            schema::protocol_specific("object", if run.entry.per_write_settings.is_empty() { json!({ "not": {} }) } else { each })
        };
    }

    /// The value of a setting.
    struct SettingValueForm(kind: &'static SettingKind): SettingValue {
        read(place, run) => Ok(match *kind {
            SettingKind::Span { least, most, .. } => SettingValue::Span(place.read_duration(least, most)?),
            SettingKind::Range { least, most, .. } => SettingValue::Range(place.read_duration_range(least, most)?),
            SettingKind::Switch { .. } => SettingValue::Switch(place.read_bool()?),
            SettingKind::Number { least, most, .. } => SettingValue::Number(place.read_u32(least, most)?),
            SettingKind::Choice { .. } => SettingValue::Choice(read_option(place, &option_ids(kind))? as u8),
            SettingKind::Links => SettingValue::Links(LinkSetForm.read(place, run)?),
        });
        write(value, run) => match *value {
            SettingValue::Span(span) => Json::ms(span),
            SettingValue::Range(range) => Json::range(range),
            SettingValue::Switch(on) => on.into(),
            SettingValue::Number(number) => number.into(),
            SettingValue::Choice(index) => option_ids(kind).get(usize::from(index)).copied().unwrap_or("?").into(),
            SettingValue::Links(bits) => LinkSetForm.write(&bits, run),
        };
        schema(run) => match *kind {
            SettingKind::Span { least, most, .. } => DurationForm(least, most).schema(run),
            SettingKind::Range { least, most, .. } => DurationRangeForm(least, most).schema(run),
            SettingKind::Switch { .. } => BoolForm.schema(run),
            SettingKind::Number { least, most, .. } => IntegerForm(least, most).schema(run),
            SettingKind::Choice { .. } => {
                let (names, bare): (_, Vec<_>) = (option_ids(kind), option_ids(kind).into_iter().filter_map(unquoted_option).collect());
                schema::merged(schema::string_enum(&names), json!({ "enum": bare }))
            }
            SettingKind::Links => LinkSetForm.schema(run),
        };
    }

    /// Links that a person drew between nodes: `[["S1", "S2"], ["S2", "S3"]]`.
    struct LinkSetForm: u128 {
        read(place, run) => place.read_list(0, LINKS_MAX)?.iter().try_fold(0, |bits, link| {
            let ends = link.read_node_set(2, LINKED_NODES, &run.names)?;
            let mut each = ends.iter().map(NodeId::index);
            match (each.next(), each.next(), each.next()) {
                (Some(a), Some(b), None) => Ok(bits | link_bit(a, b)),
                _ => Err(link.error(words!("two nodes"))),
            }
        });
        write(bits, run) => {
            let pairs = (1..LINKED_NODES).flat_map(|b| (0..b).map(move |a| (a, b)));
            let drawn = pairs.filter(|(a, b)| bits & link_bit(*a, *b) != 0);
            Json::list(drawn.map(|(a, b)| Json::list([a, b].map(|end| super::names::unambiguous_id(NodeId::at(end), run)))))
        };
        schema(run) => ListForm(ListForm(NodeForm, 2, 2), 0, LINKS_MAX).schema(run);
    }

    /// The names of the flaws that are switched on.
    pub(in crate::scenario) struct FlawsForm: Settings {
        read(place, run) => {
            let (names, mut settings) = (run.flaw_ids(), run.settings.clone());
            for place in place.read_list(0, names.len())? {
                let flaw = names[place.read_choice(&names)?];
                if settings.flaw(flaw) {
                    return Err(place.error(words!("a flaw that is not already in the list")));
                }
                settings.set_flaw(flaw, true);
            }
            Ok(settings)
        };
        write(settings, _) => Json::list(settings.flaws());
        schema(run) => json!({ "type": "array", "uniqueItems": true, "items": schema::protocol_specific_enum(&run.flaw_ids()) });
    }
}

/// Reads one of a setting's options, quoted or not, and returns its index.
fn read_option(place: &JsonCursor<'_>, names: &[&str]) -> Result<usize, InputError> {
    let is_bare = |name: &&str| unquoted_option(name).is_some_and(|bare| place.value() == Some(&bare));
    names.iter().position(is_bare).map_or_else(|| place.read_choice(names), Ok)
}

/// Returns the unquoted JSON value for an option, as a real system's configuration would write it, such as `1`, or
/// `true` for `on`.
fn unquoted_option(name: &str) -> Option<serde_json::Value> {
    match name {
        "on" | "off" => Some((name == "on").into()),
        _ => name.parse::<u64>().ok().map(Into::into),
    }
}

fn with_default(kind: &'static SettingKind) -> WithDefault<SettingValueForm> {
    SettingValueForm(kind).or(kind.default_value())
}

fn option_ids(kind: &SettingKind) -> Vec<&'static str> {
    let SettingKind::Choice { options, .. } = kind else { return Vec::new() };
    options.iter().map(|option| option.id).collect()
}

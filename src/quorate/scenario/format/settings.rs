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
            let (fields, mut settings) = (place.fields(&names)?, run.settings.clone());
            for setting in run.spec().settings.iter().filter(|setting| fields.has(setting.id)) {
                settings.set(setting.id, Setting(&setting.kind).take(&fields, setting.id, run)?);
            }
            Ok(settings)
        };
        write(settings, run) => {
            let mut out = Object::default();
            for setting in run.spec().settings {
                if let Some(value) = settings.get(setting.id) {
                    with_default(&setting.kind).put(&mut out, setting.id, &value, run);
                }
            }
            out.into()
        };
        schema(run) => {
            let all = run.spec().settings.iter();
            let all = all.map(|setting| (setting.id, setting.help.en, with_default(&setting.kind).schema(run)));
            schema::own("object", schema::object(all, false))
        };
    }

    /// The settings that single writes have for themselves, by the value written: `{"b": {"wait": 1}}`.
    pub(in crate::scenario) struct OfWrites: Settings {
        read(place, run) => {
            let (ids, mut settings) = (run.entry.per_write, run.settings.clone());
            if ids.is_empty() {
                return Err(place.refuse(words!("omitted, because this protocol has no per-write settings")));
            }
            let refusal = || place.refuse(words!("an object that maps written values (a, b…) to settings"));
            let names = place.value().and_then(|all| all.as_object()).ok_or_else(refusal)?.keys();
            let names: Vec<&str> = names.map(String::as_str).collect();
            for (name, own) in place.fields(&names)?.iter() {
                let (write, fields) = (super::operation::value_of(name, run).ok_or_else(refusal)?, own.fields(ids)?);
                for setting in run.spec().settings.iter().filter(|setting| fields.has(setting.id)) {
                    settings.set_for(write, setting.id, Setting(&setting.kind).take(&fields, setting.id, run)?);
                }
            }
            Ok(settings)
        };
        write(settings, run) => {
            let mut out = Object::default();
            for own in settings.of_writes().chunk_by(|one, other| one.0 == other.0) {
                let mut fields = Object::default();
                for setting in run.spec().settings {
                    let value = own.iter().find(|(_, id, _)| *id == setting.id);
                    value.into_iter().for_each(|(.., value)| Setting(&setting.kind).put(&mut fields, setting.id, value, run));
                }
                out.put(super::operation::written_value(own[0].0, run), fields);
            }
            out.into()
        };
        schema(run) => {
            let own = run.spec().settings.iter().filter(|setting| run.entry.per_write.contains(&setting.id));
            let own = schema::object(own.map(|setting| (setting.id, setting.help.en, Setting(&setting.kind).schema(run))), false);
            let each = json!({ "propertyNames": schema::pattern("^[a-z]{1,7}$"), "additionalProperties": own });
            schema::own("object", if run.entry.per_write.is_empty() { json!({ "not": {} }) } else { each })
        };
    }

    /// The value of a setting.
    struct Setting(kind: &'static SettingKind): SettingValue {
        read(place, run) => Ok(match *kind {
            SettingKind::Span { least, most, .. } => SettingValue::Span(place.span(least, most)?),
            SettingKind::Range { least, most, .. } => SettingValue::Range(place.range(least, most)?),
            SettingKind::Switch { .. } => SettingValue::Switch(place.flag()?),
            SettingKind::Number { least, most, .. } => SettingValue::Number(place.count(least, most)?),
            SettingKind::Choice { .. } => SettingValue::Choice(choice(place, &options(kind))? as u8),
            SettingKind::Links => SettingValue::Links(Drawn.read(place, run)?),
        });
        write(value, run) => match *value {
            SettingValue::Span(span) => Json::ms(span),
            SettingValue::Range(range) => Json::range(range),
            SettingValue::Switch(on) => on.into(),
            SettingValue::Number(number) => number.into(),
            SettingValue::Choice(index) => options(kind).get(usize::from(index)).copied().unwrap_or("?").into(),
            SettingValue::Links(bits) => Drawn.write(&bits, run),
        };
        schema(run) => match *kind {
            SettingKind::Span { least, most, .. } => Length(least, most).schema(run),
            SettingKind::Range { least, most, .. } => Range(least, most).schema(run),
            SettingKind::Switch { .. } => Flag.schema(run),
            SettingKind::Number { least, most, .. } => Whole(least, most).schema(run),
            SettingKind::Choice { .. } => {
                let (names, bare): (_, Vec<_>) = (options(kind), options(kind).into_iter().filter_map(bare).collect());
                schema::with(schema::names(&names), json!({ "enum": bare }))
            }
            SettingKind::Links => Drawn.schema(run),
        };
    }

    /// Links that a person drew between nodes: `[["S1", "S2"], ["S2", "S3"]]`.
    struct Drawn: u128 {
        read(place, run) => place.items(0, LINKS_MAX)?.iter().try_fold(0, |bits, link| {
            let ends = link.node_set(2, LINKED_NODES, &run.names)?;
            let mut each = ends.iter().map(NodeId::index);
            match (each.next(), each.next(), each.next()) {
                (Some(a), Some(b), None) => Ok(bits | link_bit(a, b)),
                _ => Err(link.refuse(words!("two nodes"))),
            }
        });
        write(bits, run) => {
            let pairs = (1..LINKED_NODES).flat_map(|b| (0..b).map(move |a| (a, b)));
            let drawn = pairs.filter(|(a, b)| bits & link_bit(*a, *b) != 0);
            Json::list(drawn.map(|(a, b)| Json::list([a, b].map(|end| super::names::reference(NodeId::at(end), run)))))
        };
        schema(run) => List(List(Node, 2, 2), 0, LINKS_MAX).schema(run);
    }

    /// The names of the flaws that are switched on.
    pub(in crate::scenario) struct Flaws: Settings {
        read(place, run) => {
            let (names, mut settings) = (flaws(run), run.settings.clone());
            for place in place.items(0, names.len())? {
                let flaw = names[place.choice(&names)?];
                if settings.flaw(flaw) {
                    return Err(place.refuse(words!("a flaw that is not already in the list")));
                }
                settings.set_flaw(flaw, true);
            }
            Ok(settings)
        };
        write(settings, _) => Json::list(settings.flaws());
        schema(run) => json!({ "type": "array", "uniqueItems": true, "items": schema::own_names(&flaws(run)) });
    }
}

/// Reads one of a setting's options, quoted or not, and returns its index.
fn choice(place: &Place<'_>, names: &[&str]) -> Result<usize, Refusal> {
    let is_bare = |name: &&str| bare(name).is_some_and(|bare| place.value() == Some(&bare));
    names.iter().position(is_bare).map_or_else(|| place.choice(names), Ok)
}

/// Returns the unquoted JSON value for an option, as a real system's configuration would write it, such as `1`, or
/// `true` for `on`.
fn bare(name: &str) -> Option<serde_json::Value> {
    match name {
        "on" | "off" => Some((name == "on").into()),
        _ => name.parse::<u64>().ok().map(Into::into),
    }
}

fn with_default(kind: &'static SettingKind) -> Or<Setting> {
    Setting(kind).or(kind.default_value())
}

fn options(kind: &SettingKind) -> Vec<&'static str> {
    let SettingKind::Choice { options, .. } = kind else { return Vec::new() };
    options.iter().map(|option| option.id).collect()
}

fn flaws(run: &Scenario) -> Vec<&'static str> {
    run.spec().flaws.iter().map(|flaw| flaw.id).collect()
}

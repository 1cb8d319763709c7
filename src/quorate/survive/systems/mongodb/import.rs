//! The output of MongoDB's `rs.conf()`: from `mongosh`, from the legacy shell, or as Extended JSON. The argument of
//! `rs.initiate` is read too, with the members that are added and removed after it.

use super::shell;
use crate::scenario::{Refusal, Words, words};
use crate::survive::input::json;
use crate::survive::input::lists::replaces;
use crate::survive::input::source::{Line, in_place, left_out, line_at, lines, quoted, refuse_line, whole};
use crate::survive::input::{Report, names};
use crate::survive::model::{Cluster, Member, System};
use serde_json::{Value, json};
use std::ops::Range;

/// The tags that name a site, best first, in lower case and without separators.
const SITE_TAGS: [&str; 9] =
    ["dc", "datacenter", "datacentre", "site", "region", "location", "zone", "availabilityzone", "az"];

/// The fields that a member may have.
#[rustfmt::skip]
const FIELDS: [&str; 12] = [
    "_id", "host", "arbiterOnly", "buildIndexes", "hidden", "priority", "tags", "secondaryDelaySecs", "slaveDelay",
    "votes", "horizons", "newlyAdded",
];

/// The most other fields of a member. Each gets a note, for whose line the text is searched.
const UNKNOWN_MAX: usize = 20;

/// The most calls of `rs.add` and its like that are followed.
const CHANGES_MAX: usize = 200;

/// Whether a text has the members of a replica set. Those of `rs.status()` count too, to be refused by name.
pub(super) fn is_config(text: &str) -> bool {
    let has = |key| places(text, key).next().is_some();
    has("host") && (has("members") || has("arbiterOnly")) || has("members") && has("stateStr")
}

/// Reads the replica set.
pub(super) fn read(text: &str, report: &mut Report) -> Result<Cluster, Refusal> {
    let notes = &mut report.notes;
    let (session, configs) = (text, configs(text));
    let read = |range: &Range<usize>| shell::to_json(&session[range.clone()]).0;
    let last = configs.last().cloned().unwrap_or(session.find('{').unwrap_or(0)..session.len());
    let text = in_place(session, last.start, &read(&last));
    let value = json::parse(&text, 0)?;
    let config = value.get("config").unwrap_or(&value);
    let members = json::items(config.get("members").unwrap_or(config));
    if members.iter().any(|member| member.get("stateStr").is_some()) {
        return Err(whole(
            words!("the output of `rs.conf()`"),
            words!("that of `rs.status()`, which has no votes"),
        ));
    }
    let most = System::MongoDb.nodes_max();
    if !(1..=most).contains(&members.len()) {
        return Err(json::refuse(
            "members".into(),
            words!("a list of 1 to {most} members", most),
            &config["members"],
        ));
    }
    let differs = |range: &&Range<usize>| json::parse(&read(range), 0).ok().as_ref() != Some(&value);
    let other = configs.iter().find(differs);
    notes.extend(other.map(|other| replaces(line_at(session, last.start), line_at(session, other.start))));
    let mut set = Vec::new();
    for (index, member) in members.iter().enumerate() {
        set.push((Listed { text: &text, members, index }.member(notes)?, member.clone()));
    }
    change(&mut set, session, last.end, notes)?;
    let (mut nodes, members): (Vec<Member>, Vec<Value>) = set.into_iter().unzip();
    names::assign(&mut nodes, |index| format!("mongo-{}", index + 1));
    let settings = &config["settings"];
    let default_w = &settings["getLastErrorDefaults"]["w"];
    for (key, is_set) in [
        ("chainingAllowed", settings["chainingAllowed"] == false),
        ("protocolVersion", number(&config["protocolVersion"]) == Some(0.0)),
        (
            "getLastErrorModes",
            settings["getLastErrorModes"].as_object().is_some_and(|modes| !modes.is_empty()),
        ),
        (
            "getLastErrorDefaults",
            !default_w.is_null() && default_w != "majority" && number(default_w) != Some(1.0),
        ),
    ] {
        if let Some(at) = places(&text, key).next().filter(|_| is_set) {
            notes.push(Line { number: line_at(&text, at), text: key }.not_modelled());
        }
    }
    let mut cluster = Cluster::new(System::MongoDb, nodes);
    place(&mut cluster, &members, notes);
    Ok(cluster)
}

/// Where a session has the configurations of a set, among other objects; failing those, its `rs.status()`.
fn configs(text: &str) -> Vec<Range<usize>> {
    let (mut found, mut end) = (Vec::new(), 0);
    while let Some(start) = text[end..].find(['{', '[']).map(|at| end + at) {
        // The brackets of a prompt open no list.
        let is_list = text[start..].strip_prefix('[').map(|rest| rest.trim_start().starts_with('{'));
        end = start + if is_list == Some(false) { 1 } else { shell::to_json(&text[start..]).1 };
        let value = &text[start..end];
        if is_config(value) && (is_list.is_some() || places(value, "members").next().is_some()) {
            found.push(start..end);
        }
    }
    let is_status = |range: &Range<usize>| places(&text[range.clone()], "stateStr").next().is_some();
    if !found.iter().all(is_status) {
        found.retain(|range| !is_status(range));
    }
    found
}

/// Follows the calls of `rs.add`, `rs.addArb` and `rs.remove` after the offset `from`. Other changes are noted.
fn change(
    set: &mut Vec<(Member, Value)>,
    text: &str,
    from: usize,
    notes: &mut Vec<Words>,
) -> Result<(), Refusal> {
    let (first, mut calls) = (line_at(text, from), 0);
    let (mut followed, mut others, mut offset) = (Vec::new(), Vec::new(), from);
    for line in lines(&text[from..]) {
        let start = offset + text[offset..].find(line.text).unwrap_or(0);
        offset = start + line.text.len();
        let line = Line { number: first + line.number - 1, ..line };
        let code = line.text.split("//").next().unwrap_or_default();
        let mut is_other = code.contains("rs.reconfig")
            || code.contains(".members") && code.contains(['=', '(']) && !code.contains("rs.");
        for (at, _) in code.match_indices("rs.") {
            let name = ["addArb", "add", "remove"]
                .into_iter()
                .find(|name| code[at + 3..].starts_with(&format!("{name}(")));
            let Some(name) = name else { continue };
            let argument = start + at + name.len() + "rs.(".len();
            calls += 1;
            match calls <= CHANGES_MAX && call(set, name, text, argument, notes)? {
                true => followed.push(line.number),
                false => is_other = true,
            }
        }
        others.extend(is_other.then_some(line));
    }
    if let Some(line) = followed.first() {
        notes.push(words!(
            "Line {line}: from here on, members are added or removed; each call is taken to have succeeded.",
            line
        ));
    }
    notes.extend(left_out(others));
    Ok(())
}

/// Carries out a call whose argument is at the offset `at`, if that is a host or a member and not a variable.
fn call(
    set: &mut Vec<(Member, Value)>,
    name: &str,
    text: &str,
    at: usize,
    notes: &mut Vec<Words>,
) -> Result<bool, Refusal> {
    let (argument, length) = shell::to_json(&text[at..]);
    let Ok(mut member) = json::parse(&argument, 0) else { return Ok(false) };
    if member.is_string() {
        member = json!({ "host": member });
    }
    let Some(host) = member["host"].as_str() else { return Ok(false) };
    let plain = |host: &str| host.trim_end_matches(":27017").to_owned();
    match (name, set.iter().position(|(node, _)| plain(&node.name) == plain(host))) {
        ("remove", Some(index)) => drop(set.remove(index)),
        ("add" | "addArb", None) => {
            if name == "addArb" || text[at + length..].trim_start_matches([',', ' ']).starts_with("true") {
                member["arbiterOnly"] = true.into();
            }
            let listed = Listed {
                text: &in_place(text, at, &argument),
                members: std::slice::from_ref(&member),
                index: 0,
            };
            set.push((listed.member(notes)?, member));
        }
        _ => return Ok(false),
    }
    Ok(true)
}

/// A member in the list, with the text from which its lines are found.
struct Listed<'a> {
    text: &'a str,
    members: &'a [Value],
    index: usize,
}

impl Listed<'_> {
    fn member(&self, notes: &mut Vec<Words>) -> Result<Member, Refusal> {
        let host = &self.members[self.index]["host"];
        let refuse = || json::refuse(format!("members[{}].host", self.index), words!("a text"), host);
        let mut node = Member::new(host.as_str().ok_or_else(refuse)?);
        let is_vote = |votes: &f64| [0.0, 1.0].contains(votes);
        let votes = self.field("votes", |value| number(value).filter(is_vote), || words!("0 or 1"))?;
        let is_priority = |priority: &f64| (0.0..=1000.0).contains(priority);
        let priority = self.field(
            "priority",
            |value| number(value).filter(is_priority),
            || words!("a number from 0 to 1000"),
        )?;
        node.arbiter = self.flag("arbiterOnly")?;
        node.learner = votes == Some(0.0);
        let mut is_delayed = false;
        for key in ["secondaryDelaySecs", "slaveDelay"] {
            if self.field(key, number, || words!("a number"))?.is_some_and(|delay| delay > 0.0) {
                is_delayed = true;
                if !node.learner {
                    notes.push(words!(
                        "Line {line}: this member votes and is delayed; a majority write that needs it waits for the delay, which is not modelled.",
                        line = self.line(key)
                    ));
                }
            }
        }
        if self.flag("newlyAdded")? {
            notes.push(Line { number: self.line("newlyAdded"), text: "newlyAdded" }.not_modelled());
        }
        let keys = self.members[self.index].as_object().into_iter().flat_map(|member| member.keys());
        let unknown: Vec<_> = keys.filter(|key| !FIELDS.contains(&key.as_str())).collect();
        if unknown.len() > UNKNOWN_MAX {
            let expected = words!("a member with at most {UNKNOWN_MAX} unknown fields", UNKNOWN_MAX);
            return Err(refuse_line(
                self.line("host"),
                expected,
                words!("one with {count}", count = unknown.len()),
            ));
        }
        notes.extend(unknown.iter().filter_map(|key| left_out([Line { number: self.line(key), text: key }])));
        // None of these can be primary, whatever its priority: old versions print 1 for an arbiter.
        let is_passive = self.flag("hidden")? || node.arbiter || node.learner || is_delayed;
        node.priority = if is_passive { 0.0 } else { priority.unwrap_or(1.0) };
        Ok(node)
    }

    fn flag(&self, key: &str) -> Result<bool, Refusal> {
        let read = |value: &Value| value.as_bool().or_else(|| number(value).map(|number| number != 0.0));
        Ok(self.field(key, read, || words!("true or false"))? == Some(true))
    }

    fn field<T>(
        &self,
        key: &str,
        read: impl Fn(&Value) -> Option<T>,
        kind: fn() -> Words,
    ) -> Result<Option<T>, Refusal> {
        let Some(value) = self.members[self.index].get(key) else { return Ok(None) };
        let expected = || words!("`{key}` with {kind}", key, kind = kind());
        read(value)
            .map(Some)
            .ok_or_else(|| refuse_line(self.line(key), expected(), quoted(&value.to_string())))
    }

    /// The line of one of this member's fields.
    fn line(&self, key: &str) -> usize {
        let earlier = self.members[..self.index].iter().filter(|member| member.get(key).is_some()).count();
        line_at(self.text, places(self.text, key).nth(earlier).unwrap_or(0))
    }
}

/// The offsets at which `key` stands as a key, quoted or not.
fn places<'a>(text: &'a str, key: &'a str) -> impl Iterator<Item = usize> {
    text.match_indices(key).map(|(at, _)| at).filter(move |&at| {
        let after = text[at + key.len()..].trim_start_matches(['"', '\'', '”', '’', ' ', '\t']);
        after.starts_with(':') && !text[..at].ends_with(char::is_alphanumeric)
    })
}

/// Reads `1`, `Long('1')` or `{"$numberInt": "1"}`.
fn number(value: &Value) -> Option<f64> {
    let wrapped =
        value.as_object().and_then(|object| object.iter().find(|(key, _)| key.starts_with("$number")));
    let value = wrapped.map_or(value, |(_, inner)| inner);
    value.as_f64().or_else(|| value.as_str()?.parse().ok())
}

/// Takes the sites from the best tag that tells members apart, or else from the best that there is.
fn place(cluster: &mut Cluster, members: &[Value], notes: &mut Vec<Words>) {
    let candidates: Vec<Vec<_>> =
        SITE_TAGS.iter().map(|wanted| members.iter().map(|member| tag(member, wanted)).collect()).collect();
    let differs = |tags: &&Vec<Option<(&str, &str)>>| {
        let mut sites = tags.iter().flatten().map(|(_, site)| site);
        sites.next().is_some_and(|first| sites.any(|site| site != first))
    };
    let any = || candidates.iter().find(|tags| tags.iter().any(Option::is_some));
    let Some(tags) = candidates.iter().find(differs).or_else(any) else { return };
    let mut taken = cluster.nodes.iter().map(|node| node.name.clone()).collect();
    let mut seen = Vec::new();
    for (node, tag) in cluster.nodes.iter_mut().zip(tags) {
        let Some((key, site)) = *tag else { continue };
        if seen.is_empty() {
            notes.push(words!("The sites are taken from the tag {tag}.", tag = quoted(key)));
        }
        if !seen.contains(&site) {
            seen.push(site);
            let name = names::public(site).unwrap_or_else(|| format!("site-{}", seen.len()));
            cluster.sites.push(names::unique(&name, &mut taken));
        }
        node.site = seen.iter().position(|known| *known == site);
    }
}

/// The key and the value of a member's tag.
fn tag<'a>(member: &'a Value, wanted: &str) -> Option<(&'a str, &'a str)> {
    let mut tags = member["tags"].as_object()?.iter();
    let (key, value) = tags.find(|(key, _)| key.replace(['_', '-'], "").eq_ignore_ascii_case(wanted))?;
    Some((key, value.as_str()?))
}

pub(super) fn is_object(head: &str, keys: &[String]) -> bool {
    (keys.is_empty() || json::has_any(keys, &["members", "config", "_id", "ok"])) && is_config(head)
}

#[cfg(test)]
mod tests {
    use crate::survive::import::tests::{MONGO, notes, refusal, summary};

    #[test]
    fn both_shells_and_extended_json_give_the_same_members() {
        for text in MONGO {
            assert_eq!(
                summary(text),
                "db-1 1 priority=2.5 at east, db-2 1 priority=0 at west, mongo-3 1 arbiter priority=0, backup learner priority=0 at west"
            );
            assert_eq!(notes(text), "The sites are taken from the tag `dc`.");
        }
    }

    #[test]
    fn other_wrappings_of_the_members() {
        for text in [
            "rs.initiate({_id: 'rs', members: [{_id: 0, host: 'a:1'}]})",
            "{ config: { members: [ { host: 'a:1', tags: [Object] } ] }, ok: 1 }",
            "rs0> rs.conf().members\n[\n  { host: 'a:1', arbiterOnly: false }\n]",
            "> rs.add('a')\n{ ok: 1 }\n> rs.conf()\n{ members: [ { host: \x1b[32m'a:1'\x1b[39m } ] }\n> rs.conf()",
        ] {
            assert_eq!(summary(text), "a 1", "{text}");
        }
    }

    #[test]
    fn a_session_that_builds_the_set() {
        let start = "rs.initiate({_id: 'rs', members: [\n{host: 'a'},\n{host: 'b', arbiterOnly: true}\n]})\n";
        assert_eq!(summary(start), "a 1, b 1 arbiter priority=0");
        let text = format!(
            "{start}rs.remove('b:27017'); rs.add('c')\n{{ ok: 1 }}\n// rs.add('x')\nrs.addArb(\"d\")\nrs.add({{\nhost: 'e', votes: 0}})"
        );
        assert_eq!(summary(&text), "a 1, c 1, d 1 arbiter priority=0, e learner priority=0");
        assert!(notes(&text).starts_with("Line 5: from here on"));
        for other in ["rs.add(host)", "rs.remove('z')", "cfg.members[0].votes = 0", "rs.reconfig(cfg)"] {
            assert!(notes(&format!("{start}{other}")).starts_with("Line 5: `"), "{other}");
        }
        let later =
            format!("{start}{{members: [{{host: 'z'}}]}}\n{{members: [{{name: 'z', stateStr: 'PRIMARY'}}]}}");
        assert_eq!(summary(&later), "z 1");
        assert!(notes(&later).starts_with("Line 5: another list"));
    }

    #[test]
    fn a_delayed_voter_and_custom_write_concerns_are_noted() {
        let text = "{members: [{host: 'a', slaveDelay: 0},\n{host: 'b', slaveDelay: NumberLong(60)}],\n\
                    settings: {getLastErrorModes: {two: {dc: 2}}}}";
        assert!(notes(text).starts_with("Line 2: this member votes and is delayed"));
        assert!(notes(text).contains("Line 3: `getLastErrorModes` is not modelled"));
    }

    #[test]
    fn a_misspelt_field_is_noted() {
        assert!(
            notes("{members: [{host: 'a'},\n{host: 'b', vote: 0}]}")
                .starts_with("Line 2: `vote` is left out")
        );
        assert_eq!(
            notes("{members: [{host: 'b', _comment: 'x',\nvote: 0}]}"),
            "Line 1: `_comment` is left out of the answer. Line 2: `vote` is left out of the answer."
        );
        let fields = (0..=super::UNKNOWN_MAX).map(|key| format!(", k{key}: 0")).collect::<Vec<_>>().concat();
        assert_eq!(refusal(&format!("{{members: [\n{{host: 'a'{fields}}}]}}")).path, "line 2");
    }

    #[test]
    fn mistakes_are_refused_with_their_line() {
        for rest in
            ["{host: 'b', votes: 2}]}", "{host: 'b', priority: -1}]}", "...]}", "{host: 'b}]}", "{host: 'b'"]
        {
            assert_eq!(
                refusal(&format!("> rs.conf()\n{{members: [{{host: 'a', votes: 1}},\n{rest}")).path,
                "line 3"
            );
        }
        assert!(
            refusal("{members: [{name: 'a:1', stateStr: 'PRIMARY'}]}").to_string().contains("rs.status()")
        );
    }
}

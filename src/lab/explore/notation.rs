//! Parses a specification's constants from text such as `acceptors=3,values=2,ballots=2`.

use super::constants::{ACCEPTORS, Constant, Constants};
use super::error::ExploreError;
use super::models::Specification;
use super::quorums::Quorums;

impl Constants {
    /// Parses constants. `text` is a comma-separated list of `name=value` pairs. Each item in `systems` is a quorum
    /// system written as a set of sets. `{{a1,a2},{a3}}` applies to all of the model's quorum systems, and
    /// `q1={{a1}}` only to the one named `q1`.
    ///
    /// Omitted values use their defaults, which are one vote per acceptor and majority quorums. `weights=3:1:1:1`
    /// sets the votes, and `q1=4` sets the threshold of the quorum system `q1`.
    ///
    /// TLC's model notation is also accepted, as in `Acceptor=4 Ballot=0..1 Quorum={{a1,a2},{a3,a4}}`. Names are
    /// case-insensitive and can be singular or plural. A set or range stands for its number of elements, and quorum
    /// systems can appear among the constants.
    ///
    /// ```
    /// use quorate_lab::explore::{Constants, model};
    /// let paxos = model("paxos").expect("a specification");
    /// let one = Constants::read(paxos, "acceptors=4,ballots=2", &["{{a1,a2},{a3,a4}}"]);
    /// let other = Constants::read(paxos, "Acceptor=4 Ballot={0,1} Quorum={{a1,a2},{a3,a4}}", &[]);
    /// assert_eq!(one.expect("constants"), other.expect("constants"));
    /// ```
    ///
    /// # Errors
    /// Returns an error that describes the problem if the text is invalid.
    pub fn read(model: &Specification, text: &str, systems: &[&str]) -> Result<Self, ExploreError> {
        let mut values: Vec<(&'static str, u32)> =
            model.constants.iter().map(|constant| (constant.id, constant.default)).collect();
        let mut weights: Option<Vec<u8>> = None;
        let mut thresholds: Vec<Option<u32>> = vec![None; model.quorums.len()];
        let mut has_acceptor_count = false;
        let mut systems = systems.to_vec();
        for part in split_assignments(text) {
            let (name, found) = part.split_once('=').unwrap_or((part, ""));
            let (name, found) = (name.trim(), found.trim());
            let number = |least: u32, most: u32| {
                let number = parse_count(found).filter(|number| (least..=most).contains(number));
                number.ok_or_else(|| ExploreError::Number {
                    name: name.into(),
                    least,
                    most,
                    found: found.into(),
                })
            };
            if let Some(index) = model.constants.iter().position(|constant| names_match(constant.id, name)) {
                let Constant { id, least, most, .. } = model.constants[index];
                values[index].1 = number(least, most)?;
                has_acceptor_count |= id == ACCEPTORS;
            } else if let Some(index) = model.quorums.iter().position(|phase| names_match(phase, name)) {
                if found.starts_with('{') {
                    systems.push(part);
                } else {
                    thresholds[index] = Some(number(1, u32::MAX)?);
                }
            } else if names_match("weights", name) && !model.quorums.is_empty() {
                weights = Some(parse_weights(found, model)?);
            } else {
                return Err(ExploreError::Unknown { name: name.into(), known: list_valid_names(model) });
            }
        }
        if let Some(weights) = &weights {
            let index = values.iter().position(|(id, _)| *id == ACCEPTORS);
            let count = index.map_or(0, |index| values[index].1 as usize);
            if has_acceptor_count && count != weights.len() {
                let found = weights.iter().map(u8::to_string).collect::<Vec<_>>().join(":");
                return Err(ExploreError::Weights { found, most: count as u32 });
            }
            if let Some(index) = index {
                values[index].1 = weights.len() as u32;
            }
        }
        let mut constants = Self { model_id: model.id, values, quorums: Vec::new() };
        let acceptors = constants.get(ACCEPTORS) as usize;
        let weights = weights.unwrap_or_else(|| vec![1; acceptors]);
        let total: u32 = weights.iter().map(|weight| u32::from(*weight)).sum();
        if !model.quorums.is_empty() {
            reject_duplicate_systems(model, &systems)?;
        }
        for (index, phase) in model.quorums.iter().enumerate() {
            let named = |wanted: &dyn Fn(&str) -> bool| {
                let mut pairs = systems.iter().map(|system| system.split_once('=').unwrap_or(("", system)));
                pairs.find_map(|(name, sets)| wanted(name.trim()).then_some(sets))
            };
            let own = named(&|name| names_match(phase, name)).or_else(|| named(&str::is_empty));
            constants.quorums.push(match own {
                Some(sets) => Quorums::parse(sets, acceptors)?,
                None => Quorums::weighted(&weights, thresholds[index].unwrap_or(total / 2 + 1))?,
            });
        }
        let mut stray =
            systems.iter().filter_map(|system| system.split_once('=')).map(|(name, _)| name.trim());
        if let Some(name) =
            stray.find(|name| !name.is_empty() && !model.quorums.iter().any(|q| names_match(q, name)))
        {
            return Err(ExploreError::Unknown { name: name.into(), known: list_valid_names(model) });
        }
        if model.quorums.is_empty() && !systems.is_empty() {
            return Err(ExploreError::Unknown { name: "quorums".into(), known: list_valid_names(model) });
        }
        Ok(constants)
    }
}

/// Returns an error if two quorum systems have the same name or are both unnamed.
fn reject_duplicate_systems(model: &Specification, systems: &[&str]) -> Result<(), ExploreError> {
    let name = |system: &&str| system.split_once('=').map_or("", |(name, _)| name.trim()).to_owned();
    let names: Vec<String> = systems.iter().map(name).collect();
    for (index, name) in names.iter().enumerate() {
        if names[..index].iter().any(|before| names_match(before, name)) {
            let name = if name.is_empty() { model.quorums.join(", ") } else { name.clone() };
            return Err(ExploreError::Twice { name });
        }
    }
    Ok(())
}

/// Splits text into assignments at commas and whitespace outside braces.
fn split_assignments(text: &str) -> impl Iterator<Item = &str> {
    let mut depth = 0i32;
    let between = move |c: char| {
        depth += i32::from(c == '{') - i32::from(c == '}');
        depth <= 0 && (c == ',' || c.is_whitespace())
    };
    text.split(between).map(str::trim).filter(|part| !part.is_empty())
}

/// Returns whether two names are equal, ignoring case and a plural "s".
fn names_match(one: &str, other: &str) -> bool {
    let bare = |name: &str| name.strip_suffix(['s', 'S']).unwrap_or(name).to_ascii_lowercase();
    one == other || bare(one) == bare(other)
}

/// Parses a number, or counts the elements of a range such as `0..2` or a set such as `{v1,v2}`.
fn parse_count(text: &str) -> Option<u32> {
    if let Some((from, to)) = text.split_once("..") {
        let (from, to): (u32, u32) = (from.trim().parse().ok()?, to.trim().parse().ok()?);
        return to.checked_sub(from)?.checked_add(1);
    }
    if let Some(inner) = text.strip_prefix('{') {
        let inner = inner.strip_suffix('}')?;
        return u32::try_from(inner.split(',').filter(|one| !one.trim().is_empty()).count()).ok();
    }
    text.parse().ok()
}

fn list_valid_names(model: &Specification) -> String {
    let mut known: Vec<&str> = model.constants.iter().map(|constant| constant.id).collect();
    known.extend(model.quorums);
    if !model.quorums.is_empty() {
        known.push("weights");
    }
    known.join(", ")
}

fn parse_weights(found: &str, model: &Specification) -> Result<Vec<u8>, ExploreError> {
    let most = model.constants.iter().find(|c| c.id == ACCEPTORS).map_or(0, |constant| constant.most);
    let wrong = || ExploreError::Weights { found: found.into(), most };
    let weights: Result<Vec<u8>, ExploreError> =
        found.split(':').map(|w| w.trim().parse().map_err(|_| wrong())).collect();
    weights.and_then(|list| if list.len() <= most as usize { Ok(list) } else { Err(wrong()) })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::explore::model;
    use crate::model::Lang;

    #[test]
    fn a_quorum_system_is_given_once() {
        let read = |systems: &[&str]| Constants::read(model("fpaxos").expect("a model"), "", systems);
        for (systems, name) in [
            (&["{{a1,a2}}", "{{a1,a2},{a3}}"][..], "q1, q2"),
            (&["q1={{a1}}", "Q1={{a2}}"], "Q1"),
            (&["q1={{a1}}", "q2={{a2}}", "q1={{a1}}"], "q1"),
        ] {
            let refused = read(systems).expect_err(name);
            assert_eq!(refused, ExploreError::Twice { name: name.into() });
            assert!([Lang::En, Lang::Zh].iter().all(|lang| refused.sentence(*lang).contains(name)));
        }
        assert!(read(&["{{a1,a2}}", "q2={{a1}}"]).is_ok() && read(&["q2={{a1}}", "q1={{a1}}"]).is_ok());
    }

    #[test]
    fn a_system_with_a_name_comes_before_one_for_all() {
        let model = model("fpaxos").expect("a model");
        let read = |systems: &[&str]| Constants::read(model, "", systems).expect("constants");
        assert_eq!(read(&["{{a1,a2}}", "q1={{a1}}"]), read(&["q1={{a1}}", "{{a1,a2}}"]));
        assert_eq!(read(&["{{a1,a2}}", "q1={{a1}}"]).quorums(0).to_string(), "{{a1}}");
    }

    #[test]
    fn constants_may_be_written_as_tlc_has_them() {
        let read = |id, text, systems: &[&str]| Constants::read(model(id).expect("a model"), text, systems);
        let commit = read("paxos-commit", "RM=2 Acceptor=3 Ballot={0,1}", &[]).expect("constants");
        assert_eq!(commit, read("paxos-commit", "rms=2,acceptors=3,ballots=2", &[]).expect("constants"));
        let two = read("fpaxos", "acceptors=2, values=2, ballots=3", &["q1={{a1},{a2}}", "q2={{a1,a2}}"]);
        let same =
            read("fpaxos", "Acceptor={a1, a2},Value=0..1,Ballot=0..2,Q1={{a1},{a2}},Q2={{a1,a2}}", &[]);
        assert_eq!(two.expect("constants"), same.expect("constants"));
        for bad in ["acceptors", "acceptors=", "acceptors={a1", "acceptors=3..1", "ballots=0..", "}", "rm=2"]
        {
            let refused = read("paxos", bad, &[]).expect_err(bad);
            assert!(!refused.sentence(Lang::En).is_empty() && !refused.sentence(Lang::Zh).is_empty());
        }
    }
}

//! Builds the search index from the texts that describe each item, and assigns their ranking weights.

use super::index::{Index, LABEL};
use super::{Item, Kind, items, text};
use crate::catalogue::{Entry, NEAREST, PROTOCOLS};
use crate::model::Lang;
use crate::scenario::Scenario;

const SYSTEM: f64 = 11.0;
const PROTOCOL: f64 = 10.5;
const TOPIC: f64 = 10.0;
/// The amount by which a topic's weight decreases for each successive scenario listed under it.
const TOPIC_STEP: f64 = 0.5;
const TITLE: f64 = 8.0;
const DESCRIPTION: f64 = 3.0;
const DETAIL: f64 = 2.0;
const BACKGROUND: f64 = 1.0;

pub(super) fn index() -> Index {
    let (mut index, all) = (Index::default(), items(Lang::En));
    let mut answers = Vec::new();
    for line in text::lines(include_str!("topics.list")) {
        if let Some(names) = line.strip_prefix('[') {
            let names = names.trim_end_matches(']').split(' ').zip(0..);
            answers = names
                .flat_map(|(name, rank)| named(&all, name, TOPIC - TOPIC_STEP * f64::from(rank)))
                .collect();
        } else {
            line.split(',').for_each(|phrase| index.add(phrase, &answers));
        }
    }
    for (system, story) in NEAREST {
        index.add(system, &named(&all, story, SYSTEM));
    }
    for entry in PROTOCOLS {
        add_protocol(&mut index, entry, &all);
    }
    for (place, item) in all.iter().enumerate() {
        index.add(&item.name, &[(place, LABEL)]);
        match item.kind {
            Kind::Scenario(scenario) => add_scenario(&mut index, scenario, place),
            Kind::Cluster(cluster) => index.add(cluster.document, &[(place, BACKGROUND)]),
            Kind::Exercise => {}
        }
    }
    for lang in Lang::ALL.iter().copied() {
        for (place, item) in items(lang).iter().enumerate() {
            index.add(item.title, &[(place, TITLE)]);
        }
    }
    index
}

/// Pairs `weight` with the index of each item that is called `name` or whose name starts with `name/`.
fn named(all: &[Item], name: &str, weight: f64) -> Vec<(usize, f64)> {
    let is_named = |item: &Item| item.name == name || item.name.split('/').next() == Some(name);
    (0..all.len()).filter(|place| is_named(&all[*place])).map(|place| (place, weight)).collect()
}

fn add_scenario(index: &mut Index, scenario: &Scenario, place: usize) {
    let properties =
        scenario.claims.iter().filter_map(|claim| claim.what.property()).map(|it| (it.id, it.name));
    let flaws = scenario.spec().flaws.iter().filter(|flaw| scenario.settings.flaw(flaw.id));
    for (id, name) in properties.chain(flaws.map(|flaw| (flaw.id, flaw.name))) {
        for passage in Lang::ALL.iter().map(|lang| name.get(*lang)).chain([id]) {
            index.add(passage, &[(place, DETAIL)]);
        }
    }
    for lang in Lang::ALL.iter().copied() {
        index.add(scenario.text.own(lang), &[(place, DESCRIPTION)]);
        for step in &scenario.story {
            index.add(step.say.own(lang), &[(place, DETAIL)]);
        }
    }
}

/// Indexes a protocol's name and keywords for all its scenarios, and its other vocabulary for its introductory
/// scenario only.
fn add_protocol(index: &mut Index, entry: &Entry, all: &[Item]) {
    let (spec, scenarios) = (entry.spec, entry.scenarios);
    let each = |weight| scenarios.iter().flat_map(|(name, _)| named(all, name, weight)).collect::<Vec<_>>();
    let Some(&(introduction, _)) = each(DETAIL).first() else { return };
    index.add(entry.keywords, &each(DETAIL));
    for lang in Lang::ALL.iter().copied() {
        index.add(spec.name.get(lang), &each(PROTOCOL));
        index.add(spec.summary.get(lang), &[(introduction, DETAIL)]);
    }
    let messages = spec.messages.iter().map(|it| (it.name, it.label));
    let names = messages
        .chain(spec.roles.iter().map(|it| (it.id, it.name)))
        .chain(spec.settings.iter().map(|it| (it.id, it.name)))
        .chain(entry.words().into_iter().map(|(_, it)| (it.id, it.name)));
    for (id, name) in names {
        for passage in Lang::ALL.iter().map(|lang| name.get(*lang)).chain([id]) {
            index.add(passage, &[(introduction, BACKGROUND)]);
        }
    }
    for source in spec.sources {
        index.add(&source.to_string(), &[(introduction, BACKGROUND)]);
    }
}

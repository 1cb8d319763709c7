//! Names the edits that a headline answers.

use crate::model::{Lang, NodeSet, join_with_and, said};
use crate::scenario::{Scenario, ScenarioDifference};
use crate::wording::{fault, field_label, listed_with_and};

/// The most edits that one sentence names.
const NAMED_MAX: usize = 3;

/// Returns whether an edit changes which sets of nodes are quorums.
pub(super) fn changes_votes(edit: ScenarioDifference, original: &Scenario, edited: &Scenario) -> bool {
    use ScenarioDifference::{Field, Nodes, Thresholds, Weight};
    matches!(edit, Weight(_) | Thresholds | Nodes | Field("quorums" | "arbiters"))
        || edit == Field("changes") && original.changes != edited.changes
}

/// Says what the user has changed, added and removed.
pub(super) fn describe(
    edits: &[ScenarioDifference],
    original: &Scenario,
    edited: &Scenario,
    lang: Lang,
) -> String {
    let [mut changed, mut added, mut removed] = [const { Vec::new() }; 3];
    let reweighed: NodeSet = edits
        .iter()
        .filter_map(|edit| if let ScenarioDifference::Weight(node) = edit { Some(*node) } else { None })
        .collect();
    let nodes = listed_with_and(reweighed, lang);
    changed.extend((!reweighed.is_empty()).then(|| match edited.layout().has_numbers {
        true => said!(lang, "the starting value of {nodes}", nodes),
        false => said!(lang, "the votes of {nodes}", nodes),
    }));
    let spec = edited.spec();
    for edit in edits {
        // What the edit is about, as it is named in the original and in the edited scenario.
        let in_both = |name: String| [Some(name.clone()), Some(name)];
        let [before, now] = match *edit {
            ScenarioDifference::Weight(_) => continue,
            ScenarioDifference::Thresholds => in_both(said!(lang, "the quorum threshold")),
            ScenarioDifference::Nodes => in_both(said!(lang, "the number of nodes")),
            ScenarioDifference::Setting(index) => {
                in_both(said!(lang, "the setting “{name}”", name = spec.settings[index].name))
            }
            ScenarioDifference::Flaw(index) => [original, edited].map(|scenario| {
                let flaw = &spec.flaws[index];
                scenario.settings.flaw(flaw.id).then(|| said!(lang, "the flaw “{name}”", name = flaw.name))
            }),
            ScenarioDifference::Fault((old, new)) => {
                [(original, old), (edited, new)].map(|(scenario, index)| {
                    index
                        .filter(|index| scenario.faults[*index].enabled)
                        .map(|index| name_fault(scenario, index, lang))
                })
            }
            ScenarioDifference::ManualAction((old, new)) => {
                [old, new].map(|index| index.map(|_| said!(lang, "a manual action")))
            }
            ScenarioDifference::Field("changes") if changes_votes(*edit, original, edited) => {
                in_both(said!(lang, "the weights or thresholds during the run"))
            }
            ScenarioDifference::Field("changes") => {
                in_both(said!(lang, "the timing or priorities during the run"))
            }
            ScenarioDifference::Field(name) => in_both(field_label(name, lang)),
        };
        if before == now {
            changed.extend(now);
        } else {
            removed.extend(before);
            added.extend(now);
        }
    }
    // A fault whose delay or rate has changed keeps its name.
    changed.extend(added.extract_if(.., |name| removed.contains(name)));
    removed.retain(|name| !changed.contains(name));
    let groups = [
        (text!("You changed {what}."), changed),
        (text!("You added {what}."), added),
        (text!("You removed {what}."), removed),
    ];
    let sentences = groups.into_iter().filter(|(_, names)| !names.is_empty()).map(|(text, mut names)| {
        if names.len() > NAMED_MAX {
            let count = names.drain(NAMED_MAX - 1..).count();
            names.push(said!(lang, "{count} other things", count));
        }
        text.with(lang, &[("what", &join_with_and(&names, lang))])
    });
    Vec::from_iter(sentences).join(lang.marks().space)
}

/// Quotes the title of a fault. If it is the first of a whole site's faults, the title names the site.
fn name_fault(scenario: &Scenario, index: usize, lang: Lang) -> String {
    let kind = &scenario.faults[index].kind;
    let title = format!("“{}”", fault::title(kind, scenario.instances(), lang));
    let node = kind.node().filter(|_| scenario.site_fault_len(&scenario.faults[index..]) > 1);
    match node.and_then(|node| Some((node, scenario.sites.iter().find(|site| site.nodes.contains(node))?))) {
        Some((node, site)) => title.replace(&node.to_string(), &site.name),
        None => title,
    }
}

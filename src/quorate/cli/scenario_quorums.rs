//! Analyses and judges every quorum rule that a scenario uses, for `quorate quorum`.

use crate::ask::judge_quorum_report;
use crate::model::{Lang, NodeId, NodeSet, Phase, Rule, join_with_and, said};
use crate::quorum::fork_sides;
use crate::quorum::spec::RuleQuery;
use crate::scenario::Scenario;
use crate::verdict::Judgement;
use serde_json::{Map, Value, json};

/// Returns one result for each pair of phases whose quorums must overlap, in each group of nodes that has its own
/// quorums, at the start and after each change of weights.
///
/// # Errors
/// Fails if the protocol has no fixed quorums, or if they are too large to analyse.
pub(super) fn analyse(scenario: &Scenario, lang: Lang) -> Result<Vec<(Judgement, Value)>, String> {
    let (spec, names) = (scenario.spec(), scenario.names(lang));
    let (pairs, doubt) = (phase_pairs(scenario, lang)?, reason_for_no_verdict(scenario, lang));
    let byzantine_nodes: NodeSet = scenario.twins.iter().copied().collect();
    let mut results = Vec::new();
    for change in std::iter::once(None).chain(scenario.changes.iter().map(Some)) {
        let rules =
            change.map_or_else(|| scenario.rules(), |change| scenario.starting_with(&change.rule).rules());
        let unsafe_change = change.and_then(|change| scenario.disjoint_across_change(change)).map(|quorums| {
            let [old, new] = quorums.map(|quorum| names.apply(&quorum.to_string()));
            said!(lang, "The change is unsafe, because the old quorum {old} does not overlap the new quorum {new}.", old, new)
        });
        for (rule, &pair) in rules.iter().flat_map(|rule| pairs.iter().map(move |pair| (rule, pair))) {
            let nodes = NodeId::all(rule.originals()).map(|node| names.of(node)).collect();
            let mut answer = analyse_phase_pair(rule, pair, nodes)?;
            let (mut judgement, mut reason) = (judge_quorum_report(&answer), None);
            if judgement == Judgement::Passed {
                let fork = can_fork(rule, pair, byzantine_nodes)
                    .then(|| describe_fork(scenario, byzantine_nodes, lang));
                reason = fork.or_else(|| unsafe_change.clone());
                if reason.is_some() {
                    (judgement, answer["valid"]) = (Judgement::Failed, false.into());
                }
            }
            // Disjoint quorums are no failure of a protocol that does not rely on their overlap.
            if doubt.is_some() && (judgement == Judgement::Passed || spec.must_meet.is_empty()) {
                (judgement, reason) = (Judgement::NoVerdict, doubt.clone());
            }
            answer["protocol"] = spec.id.into();
            answer["phases"] = json!({ "read": spec.phases[pair.0].id, "write": spec.phases[pair.1].id });
            answer["at"] = json!(change.map(|change| change.at.as_ms()));
            (answer["judgement"], answer["reason"]) = (json!(judgement), reason.into());
            results.push((judgement, answer));
        }
    }
    Ok(results)
}

/// Returns the pairs of phases to treat as the read and the write.
fn phase_pairs(scenario: &Scenario, lang: Lang) -> Result<Vec<(Phase, Phase)>, String> {
    let spec = scenario.spec();
    if let Some(why) = crate::survive::reason_not_simulated(scenario) {
        return Err(why.get(lang).to_owned());
    } else if scenario.has_per_key_replicas() {
        return Err(said!(
            lang,
            "each key has its own replicas and quorums. To analyse them, describe them as a `threshold` or \
             `weighted` system."
        ));
    }
    let Some(last) = spec.phases.len().checked_sub(1) else {
        return Err(said!(lang, "{protocol} has no fixed quorums to analyse.", protocol = spec.id));
    };
    let mut pairs: Vec<_> = spec.must_meet.iter().map(|pair| (pair.a, pair.b)).collect();
    pairs.sort_by_key(|(read, write)| read == write);
    // If the protocol needs no overlap, its first phase is the read and its last phase is the write.
    Ok(if pairs.is_empty() { vec![(0, last)] } else { pairs })
}

/// Returns why overlapping quorums would not show that the scenario's quorums are safe.
fn reason_for_no_verdict(scenario: &Scenario, lang: Lang) -> Option<String> {
    if scenario.spec().must_meet.is_empty() {
        Some(said!(lang, "This protocol does not rely on overlapping quorums."))
    } else if scenario.settings.flaws().next().is_some() {
        Some(said!(
            lang,
            "A flaw is enabled, so the run may use other quorums. Remove `flaws` to get a verdict."
        ))
    } else if !scenario.twins.is_empty() && scenario.quorums.is_some() {
        Some(said!(
            lang,
            "Byzantine nodes can be analysed only with weights and thresholds, not with `quorums`."
        ))
    } else {
        scenario.warnings().first().map(|ambiguity| ambiguity.get(lang).to_owned())
    }
}

/// Returns whether two quorums can overlap in Byzantine nodes alone.
fn can_fork(rule: &Rule, pair: (Phase, Phase), byzantine_nodes: NodeSet) -> bool {
    // `fork_sides` knows only weights and thresholds.
    !byzantine_nodes.is_empty()
        && rule.phase_exprs().is_empty()
        && fork_sides(rule, &[pair], byzantine_nodes).is_some()
}

fn describe_fork(scenario: &Scenario, byzantine_nodes: NodeSet, lang: Lang) -> String {
    let names = scenario.names(lang);
    let nodes = join_with_and(&Vec::from_iter(byzantine_nodes.iter().map(|node| names.of(node))), lang);
    said!(
        lang,
        "The quorums are unsafe, because two of them can share only Byzantine nodes ({nodes}).",
        nodes
    )
}

/// Analyses two phases of a quorum rule as the read and the write.
fn analyse_phase_pair(rule: &Rule, pair: (Phase, Phase), nodes: Vec<String>) -> Result<Value, String> {
    let pair = [pair.0, pair.1];
    let others = pair.map(|phase| rule.phase_expr(phase).cloned());
    let is_mixed = others[0].is_some() != others[1].is_some();
    let rule = Rule::new(rule.weights(), &pair.map(|phase| rule.threshold(phase).0)).with(others.into());
    let query = RuleQuery { asked: Map::new(), rule, nodes, costs: None, wish: None };
    let mut answer = query.report().map_err(|why| why.to_string())?;
    if is_mixed && let Some(fields) = answer.as_object_mut() {
        // Vote thresholds are meaningless for a phase that has a custom quorum expression.
        fields.retain(|field, _| !matches!(field.as_str(), "r" | "w") && !field.ends_with("rule_holds"));
    }
    Ok(answer)
}

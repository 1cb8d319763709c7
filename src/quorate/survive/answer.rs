//! The JSON interface, which reads a cluster and answers one question about it.

use crate::model::Lang;
use crate::scenario::{InputError, JsonCursor, parse, words};
use crate::survive::import::{ImportedCluster, import};
use crate::survive::model::private::conceal_name;
use crate::survive::model::{FailureStep, NODES_MAX, STEPS_MAX};
use serde_json::{Value, json};

/// Analyses a cluster file or a configuration file, and returns the result as JSON.
///
/// `options` is empty or a JSON object. It may contain `lang`, and `steps` such as `[{"stop": ["db-1"]}, {"lose":
/// ["east", "10.0.0.5"]}]`. With `steps`, the result describes the cluster after them. Otherwise, it is the output
/// of [`FaultToleranceReport::to_json`](super::FaultToleranceReport::to_json).
///
/// # Errors
/// If the cluster or the options are invalid.
pub fn answer(text: &str, options: &str) -> Result<Value, InputError> {
    let options = if options.trim().is_empty() { json!({}) } else { parse(options)? };
    let options = JsonCursor::root(&options).read_fields(&["lang", "steps"])?;
    let lang = options.get("lang").map(|place| place.read_choice(Lang::CODES)).transpose()?;
    let lang = lang.map_or_else(Lang::default, |index| Lang::ALL[index]);
    let imported = import(text)?;
    let cluster = &imported.cluster;
    let answer = match options.get("steps") {
        Some(steps) => {
            let steps = steps.read_list(0, STEPS_MAX)?;
            let steps = steps
                .iter()
                .map(|step| parse_failure_step(&imported, step).map_err(conceal_name))
                .collect::<Result<Vec<_>, _>>()?;
            cluster.outcome_after_steps_json(&steps, lang)?
        }
        None => cluster.survey().to_json(cluster, lang),
    };
    Ok(with_notes(answer, &imported, lang))
}

/// Returns the text of each of the cluster's unconfirmed assumptions.
#[cfg(feature = "cli")]
pub(crate) fn unconfirmed_assumptions(
    cluster: &super::model::Cluster,
) -> Vec<crate::scenario::LocalizedText> {
    let all =
        super::model::analysis::ClusterAnalysis::from_cluster(cluster).map(|analysis| analysis.assumptions());
    all.into_iter().flatten().filter(|own| own.id.is_some()).map(|own| own.text).collect()
}

/// Adds the notes and the addresses of an import to a result.
pub(crate) fn with_notes(mut answer: Value, imported: &ImportedCluster, lang: Lang) -> Value {
    for own in imported.addresses.chunk_by(|a, b| a.node == b.node) {
        answer["addresses"][&own[0].node] = own.iter().map(|own| own.host_and_port.as_str()).collect();
    }
    if let Some(all) = answer["notes"].as_array_mut() {
        all.extend(imported.notes.iter().map(|note| json!(note.get(lang))));
    }
    answer
}

fn parse_failure_step(imported: &ImportedCluster, place: &JsonCursor<'_>) -> Result<FailureStep, InputError> {
    let fields = place.read_fields(&["lose", "stop"])?;
    let clean = fields.has("stop");
    if clean {
        fields.forbid("lose", words!("in a step of its own"))?;
    }
    let mut losses = Vec::new();
    for name in fields.required(if clean { "stop" } else { "lose" }).read_list(1, NODES_MAX)? {
        losses.extend(
            imported
                .parse_failure_step(name.str_or_empty(), clean)
                .map_err(|error| name.error(error.expected))?
                .losses,
        );
    }
    Ok(FailureStep { losses, clean })
}

//! Reads and writes scenario files, a JSON format that is designed to be written by hand.
//!
//! Times are in milliseconds with up to three decimals, and nodes are named `S1`, `S2` and so on. Omitted fields
//! take their defaults, so a file contains only what is specific to its scenario. Files are untrusted, so every
//! number, list length and name is validated, and unknown fields are rejected.

use super::byzantine::{ByzantineNodesForm, LIES_FORM};
use super::changes::ChangesForm;
use super::client::ClientForm;
use super::conditions::{CLOCKS_FORM, NetworkForm, is_skewed};
use super::distribution::DistributionForm;
use super::fault::FAULTS_FORM;
use super::field_flags::*;
use super::form::*;
use super::manual_action::ManualActionForm;
use super::names::NodeNamesForm;
use super::quorums::QuorumsForm;
#[cfg(not(target_arch = "wasm32"))]
use super::schema::{ObjectSchemaBuilder, merged, with_default};
use super::script::ScriptSourceForm;
use super::settings::{FlawsForm, PerWriteSettingsForm, SettingsForm};
use super::sites::{
    ArbitersForm, InitialLeaderForm, LatenciesForm, LearnersForm, PrioritiesForm, RealClusterForm, SitesForm,
};
use super::state::{LogsForm, NODE_STATES_FORM};
use super::vocabulary::TerminologyForm;
use super::votes::{EqualWeightsForm, ThresholdsForm, WEIGHTS_FORM, has_single_replica};
use crate::catalogue::{self, Entry, PROTOCOLS};
use crate::machines::MachineKind;
use crate::model::late::{FunctionTable, LazyTable};
use crate::model::{NodeSet, Rule};
use crate::scenario::ambiguity::{Omissions, ReplacedId};
use crate::scenario::captions::CAPTIONS_FORM;
use crate::scenario::claims::claim::CLAIMS_FORM;
use crate::scenario::series::BoxedSweepForm;
use crate::scenario::side_by_side::{SecondRunForm, default_second_scenario};
use crate::scenario::story::StoryForm;
use crate::scenario::story::anchor::{self, Anchor};
use crate::scenario::story::handout::HandoutForm;
use crate::scenario::story::placement::StoryPosition;
use crate::scenario::story::unfit::UNFIT_FORM;
use crate::scenario::{
    CLIENTS_MAX, Claim, DURATION_MAX, DURATION_MIN, ID_MAX, LINK_MAX, MANUAL_ACTIONS_MAX, SecondProtocol,
    TEXT_MAX, TITLE_MAX,
};
use crate::script;
use serde_json::Value;

/// The document version that is written and accepted.
const FORMAT_VERSION: u32 = 1;
/// The largest seed that every JSON parser represents exactly as a number. Larger seeds are written as strings.
const SEED_NUMBER_MAX: u64 = 1 << 53;
/// The default number of nodes, used if a file has neither `nodes` nor `weights` and does not list more `names`.
pub const DEFAULT_NODE_COUNT: usize = 5;
/// The JSON key of a scenario's protocol. It is read first, because the other fields' defaults depend on it.
const PROTOCOL_KEY: &str = "protocol";

document! {
    |run|
    /// The URL of this schema, for use by editors. It is dropped when the scenario is saved.
    "$schema": IgnoredFieldForm;
    /// The file format version.
    "version" [REQUIRED USED_BY_EXEC]: VersionForm;
    /// The scenario's name in the gallery.
    "id" [ANNOTATION]: ScenarioIdForm => id;
    /// A one-line title.
    "title" [ANNOTATION]: LocalizedTextForm(TITLE_MAX) => title;
    /// A paragraph that tells the reader what to look for.
    "text" [ANNOTATION]: LocalizedTextForm(TEXT_MAX) => text;
    /// The protocol that the nodes run.
    "protocol" [REQUIRED PER_PROTOCOL CLUSTER_MODEL]: ProtocolForm => entry;
    /// The number of nodes. Each has weight 1, unless `weights` gives a weight for each.
    "nodes" [ALIAS USED_BY_EXEC]: EqualWeightsForm => weights,
        written if run.weights.iter().all(|weight| *weight == 1)
            && (run.weights.len() != DEFAULT_NODE_COUNT || run.lists_some_nodes() && !run.as_written.is_key);
    /// The weight of each node.
    "weights" [GOAL_EDITABLE CLUSTER_MODEL USED_BY_EXPLORER]: WEIGHTS_FORM => weights;
    /// The node names, in order. They are displayed instead of `S1`, `S2`… and can be used wherever a node is
    /// expected.
    "names" [DISPLAY_ONLY]: NodeNamesForm => names;
    /// Your own words for roles and for the client of manual requests. They do not change the run.
    "words" [DISPLAY_ONLY]: LazyForm(TerminologyForm, |late| late.read_terminology), by terminology and set_terminology;
    /// The Byzantine nodes. A twin can be used in place of a node in faults, manual actions, claims and
    /// stories, and as a client's `target`.
    "liars" [TOPOLOGY CLUSTER_MODEL]: ByzantineNodesForm => twins;
    /// Messages that Byzantine nodes and their twins falsify. To withhold a message, drop it in `by_hand`.
    "lies" [RARE]: LIES_FORM => lies;
    /// The sites and their nodes. A site name can be used in place of a node in faults, in claims and as a
    /// client's `target`.
    "sites" [TOPOLOGY CLUSTER_MODEL USED_BY_EXEC USED_BY_EXPLORER]: SitesForm => sites,
        equal if |a, b| a.len() == b.len() && a.iter().all(|site| b.contains(site));
    /// The one-way delays between sites. If set, the delay within a site is 0.2 to 0.6 ms, unless the network
    /// specifies a `delay`.
    "latencies" [RARE TOPOLOGY USED_BY_EXEC USED_BY_EXPLORER]: LatenciesForm => latencies;
    /// Nodes that store data but do not vote. Their weight is set to 0.
    "learners" [ALIAS]: LearnersForm => weights, written if false;
    /// Nodes that vote but store no data and never become the leader.
    "arbiters" [RARE TOPOLOGY CLUSTER_MODEL USED_BY_EXPLORER]: ArbitersForm => arbiters,
        written if !run.arbiters.is_empty() && run.supports_topology(|heeds| heeds.arbiters);
    /// Election priorities, keyed by node. The default is 1. A leader transfers leadership to a node with a
    /// higher priority. A node with priority 0 never becomes the leader.
    "priorities" [RARE TOPOLOGY CLUSTER_MODEL USED_BY_EXPLORER]: PrioritiesForm => priorities,
        written if !run.priorities.is_empty() && run.supports_topology(|heeds| heeds.priorities);
    /// The initial leader. This node starts an election as soon as the run begins.
    "leader" [RARE TOPOLOGY USED_BY_EXPLORER]: InitialLeaderForm.optional() => leader,
        written if run.leader.is_some() && run.supports_topology(|heeds| heeds.leader);
    /// The quorum threshold for each phase. Defaults to more than half of the total weight, or more than half
    /// of the default replication factor if that is smaller. Byzantine fault-tolerant protocols default to
    /// more than two thirds.
    "thresholds" [GOAL_EDITABLE PER_PROTOCOL CLUSTER_MODEL USED_BY_EXPLORER]: ThresholdsForm(default_thresholds(run)) => thresholds,
        written if run.thresholds != default_thresholds(run) || run.as_written.pinned_phases != 0 || has_single_replica(run);
    /// A quorum system to use instead of weighted voting.
    "quorums" [GOAL_EDITABLE PER_PROTOCOL RARE CLUSTER_MODEL USED_BY_EXPLORER]: QuorumsForm => quorums;
    /// The protocol's settings.
    "settings" [GOAL_EDITABLE PER_PROTOCOL USED_BY_EXPLORER]: LazyForm(SettingsForm, |late| late.read_settings) => settings, equal if |a, b| a.has_values_of(b);
    /// Settings for individual writes, keyed by the value written.
    "write_settings" [PER_PROTOCOL RARE USED_BY_EXPLORER]: PerWriteSettingsForm => settings, equal if |a, b| a.write_overrides() == b.write_overrides();
    /// The protocol flaws (deliberate bugs) to enable.
    "flaws" [GOAL_EDITABLE PER_PROTOCOL USED_BY_EXPLORER]: LazyForm(FlawsForm, |late| late.read_flaws) => settings, equal if |a, b| a.flaws().eq(b.flaws());
    /// The random seed.
    "seed" [GOAL_EDITABLE USED_BY_EXEC USED_BY_EXPLORER]: SeedForm => seed;
    /// The duration of the run.
    "duration" [GOAL_EDITABLE USED_BY_EXEC USED_BY_EXPLORER]: DurationForm(DURATION_MIN, DURATION_MAX) => duration;
    /// The point in time shown when the scenario opens.
    "start" [ANNOTATION]: TIME_FORM => start;
    /// The links between nodes, and between clients and nodes.
    "network" [GOAL_EDITABLE USED_BY_EXEC USED_BY_EXPLORER]: NetworkForm => network;
    /// The disk write latency.
    "disk" [GOAL_EDITABLE]: DistributionForm => disk;
    /// Clock offset and drift, keyed by node.
    "clocks" [GOAL_EDITABLE RARE]: CLOCKS_FORM => clocks, written if run.clocks.iter().any(is_skewed);
    /// The initial log of each node, given as the term, round or epoch of each entry. The entries are no-ops. Unless
    /// `state` says otherwise, none is known to be committed, and every node starts in the highest term listed.
    /// Multi-Paxos allows any order, and `null` for an empty slot.
    "logs" [GOAL_EDITABLE RARE]: LogsForm => logs, written if run.accepts_initial_logs() && run.logs.iter().any(|log| !log.is_empty());
    /// Whether timers and client retries fire automatically or must be triggered manually.
    "timers" [GOAL_EDITABLE PER_PROTOCOL USED_BY_EXPLORER]: ChoiceForm([("run", false), ("by-hand", true)]) => timers_by_hand;
    /// Whether clients write consecutive values (a, b, c). By default, they skip some values, which are left for manual
    /// requests.
    "consecutive_values" [USED_BY_EXPLORER]: BoolForm => consecutive_values;
    /// The clients. Defaults to one client with default settings.
    "clients" [GOAL_EDITABLE USED_BY_EXEC USED_BY_EXPLORER]: ListForm(LazyForm(ClientForm, |late| late.read_client), 0, CLIENTS_MAX), by named_clients and set_named_clients;
    /// The faults.
    "faults" [GOAL_EDITABLE USED_BY_EXEC USED_BY_EXPLORER]: FAULTS_FORM => faults;
    /// Changes of weights, thresholds, timing and priorities during the run.
    "changes" [PER_PROTOCOL RARE]: ChangesForm, by all_changes and set_all_changes;
    /// Manual actions on individual messages and nodes.
    "by_hand" [GOAL_EDITABLE PER_PROTOCOL USED_BY_EXPLORER]: ListForm(ManualActionForm, 0, MANUAL_ACTIONS_MAX) => manual_actions;
    /// Claims about the run, which are checked by tests.
    "claims" [PER_PROTOCOL ANNOTATION]: ScenarioClaimsForm => claims;
    /// A second protocol to run under the same conditions. Specify its name, or an object with its
    /// configuration.
    "beside" [RARE]: SecondRunForm.optional(), by second_run and set_second_run;
    /// A step-by-step narration of the run.
    "story" [LAST ANNOTATION]: StoryForm => story;
    /// Whether the run was changed after the story was written. Each step is then shown with a note that says so.
    "outdated" [ANNOTATION]: BoolForm => is_outdated;
    /// The playhead of a saved sandbox. The playground opens such a file as a run that does not end.
    "live" [ANNOTATION]: TIME_FORM.optional() => live_playhead;
    /// The claims, captions, sweep or real cluster that an edit has made invalid, as they were written.
    "unfit" [RARE ANNOTATION]: UNFIT_FORM => unfit;
    /// Your own sentences, labels and claims for the values of a figure's control.
    "captions" [RARE ANNOTATION]: CAPTIONS_FORM => captions;
    /// A parameter sweep for `quorate sweep`, which repeats the run with different field values and seeds.
    "sweep" [RARE ANNOTATION]: BoxedSweepForm.optional() => sweep;
    /// The real cluster that this run models, in the format used by `quorate survive`. The playground shows
    /// the cluster's results table next to the run.
    "cluster" [RARE DISPLAY_ONLY]: RealClusterForm.optional() => cluster;
    /// The next lesson: the name of a gallery scenario, or a link.
    "next" [ANNOTATION]: StringForm(LINK_MAX) => next;
    /// Marks the lesson as a student handout. Its goals do not need solutions, and the playground records the
    /// student's answers.
    "handout" [RARE ANNOTATION]: HandoutForm.optional() => handout;
    /// The JavaScript that the nodes run if the protocol is `script`, as a string or a list of lines.
    "script" [GOAL_EDITABLE PER_PROTOCOL RARE USED_BY_EXPLORER]: ScriptSourceForm => settings, equal if |a, b| a.script() == b.script();
    /// The starting state in Raft or Paxos besides `logs`, keyed by node. It must satisfy the protocol's invariants.
    "state" [GOAL_EDITABLE]: NODE_STATES_FORM => state;
}

/// The scenario fields that determine the run, and that the solution to a lesson's goal may change.
pub const EDITABLE_FIELDS: &[&str] = &marked::<{ count(GOAL_EDITABLE) }>(GOAL_EDITABLE);
/// The fields that the second protocol of a side-by-side scenario sets separately.
pub(in crate::scenario) const PER_PROTOCOL_FIELDS: [&str; count(PER_PROTOCOL)] = marked(PER_PROTOCOL);
/// The fields that are adjusted when the node count changes, and that only a goal's choice can change.
pub(in crate::scenario) const TOPOLOGY_FIELDS: [&str; count(TOPOLOGY)] = marked(TOPOLOGY);
/// The fields that define a scenario as the model of a real cluster.
pub(in crate::scenario) const CLUSTER_MODEL_FIELDS: [&str; count(CLUSTER_MODEL)] = marked(CLUSTER_MODEL);

/// Returns the fields that have none of these flags.
pub(in crate::scenario) fn fields_without_flags(marks: FieldFlags) -> impl Iterator<Item = &'static str> {
    FIELDS.iter().zip(MARKS).filter(move |(_, own)| *own & marks == 0).map(|(name, _)| *name)
}

/// Returns the fields that affect the scenario's run, but that `quorate exec` cannot apply. The program replaces the
/// protocol, which every scenario names.
#[cfg(feature = "cli")]
pub(crate) fn fields_unsupported_by_exec(run: &Scenario) -> Vec<&'static str> {
    let plain = Scenario::plain(run.entry, run.weights.len());
    fields_without_flags(USED_BY_EXEC | REQUIRED | ANNOTATION | DISPLAY_ONLY)
        .filter(|name| is_written(name, run, &plain))
        .collect()
}

/// Returns the fields that the scenario sets but the explorer ignores.
pub(crate) fn fields_ignored_by_explorer(run: &Scenario) -> Vec<&'static str> {
    let plain = Scenario::plain(run.entry, run.weights.len());
    fields_without_flags(USED_BY_EXPLORER | REQUIRED | ALIAS | ANNOTATION | DISPLAY_ONLY)
        .filter(|name| is_written(name, run, &plain))
        .collect()
}

/// Parses a scenario from JSON.
///
/// # Errors
/// Fails if the text is not JSON or not a valid scenario. The error names the field and the expected value. Never
/// panics.
pub fn from_json(text: &str) -> Result<Scenario, InputError> {
    ensure_runnable(read_text(text)?)
}

fn read_text(text: &str) -> Result<Scenario, InputError> {
    let run = read_with_any_state(&crate::scenario::parse(text)?)?;
    let Some(late) = READERS.get().filter(|_| run.sites.len() > 1) else { return Ok(run) };
    Ok((late.order_sites)(run, text))
}

/// Like [`from_json`], but the starting state may violate an invariant. Such a scenario can be shown, but not run.
///
/// # Errors
/// Fails if the scenario is invalid for any other reason.
pub fn from_json_with_any_state(text: &str) -> Result<Scenario, InputError> {
    let run = read_text(text)?;
    // Other protocols have no editor that could show the violation.
    if run.entry.starting_state_kind.is_some() { Ok(run) } else { ensure_runnable(run) }
}

/// Reads a document from parsed JSON.
pub(in crate::scenario) fn read(value: &Value) -> Result<Scenario, InputError> {
    ensure_runnable(read_with_any_state(value)?)
}

fn ensure_runnable(run: Scenario) -> Result<Scenario, InputError> {
    run.check_state_if_loaded().map_err(|violation| violation.input_error)?;
    Ok(run)
}

fn read_with_any_state(value: &Value) -> Result<Scenario, InputError> {
    let fields = JsonCursor::root(value).read_fields(FIELDS)?;
    check_version(&fields.required("version"))?;
    let names = value["names"].as_array().map_or(0, Vec::len);
    let mut run = default_scenario(&fields, names.clamp(DEFAULT_NODE_COUNT, crate::model::NODES_MAX))?;
    if let Some(late) = READERS.get() {
        run.vocabulary.manual_values = (late.collect_manual_value_names)(value);
    }
    if let (Some(nodes), Some(weights)) = (fields.get("nodes"), fields.get("weights")) {
        let count = WEIGHTS_FORM.read(&weights, &run)?.len() as u32;
        nodes
            .read_u32(count, count)
            .map_err(|_| nodes.error(words!("{count}, the number of `weights`", count)))?;
    }
    // `network` may name messages of the second protocol, which is read in full later.
    let second = fields.get("beside").and_then(|place| default_second_scenario(&place, &run).ok());
    run.beside = second.map(|second| Box::new(SecondProtocol::from_scenario(second)));
    read_fields(&fields, &mut run)?;
    if run.id == crate::scenario::LEVELS_ID || crate::scenario::levels::index_of(&run.id).is_some() {
        // A file that began as a copy of a level is its author's own lesson.
        run.id.clear();
    }
    // State machines other than these two load on demand, through `catalogue::fill_checks`. It is always called
    // together with the registration of the readers, so the readers show whether those machines are available.
    if !matches!(MachineKind::of(&run.settings), MachineKind::Kv | MachineKind::Register) {
        require_readers(&fields.required("settings"))?;
    }
    if let Some(late) = READERS.get() {
        (late.check_names)(&run)?;
        run.as_written.omissions = (late.find_omissions)(value, &run);
    }
    Ok(run)
}

/// Returns the default scenario for the protocol that these fields name.
pub(in crate::scenario) fn default_scenario(
    fields: &Fields<'_>,
    nodes: usize,
) -> Result<Scenario, InputError> {
    let name = fields.required(PROTOCOL_KEY);
    if name.str_or_empty().eq_ignore_ascii_case(script::ID) {
        (SCRIPT_READERS.get().ok_or_else(|| not_loaded_error(&name))?.read_script)(fields, nodes)
    } else {
        Ok(Scenario::plain(read_protocol(&name)?, nodes))
    }
}

/// Reads the fields that are present into a scenario that holds the defaults.
pub(in crate::scenario) fn read_fields(fields: &Fields<'_>, run: &mut Scenario) -> Result<(), InputError> {
    read_stage::<0>(fields, run)?;
    if !fields.has("thresholds") {
        run.thresholds = default_thresholds(run);
    }
    let phases = |field: &str, is_it: fn(&serde_json::Value) -> bool| {
        let own = fields.get(field).and_then(|place| place.value());
        let phases = run.spec().phases.iter().zip(0..u8::BITS);
        phases
            .map(|(phase, bit)| u8::from(own.and_then(|own| own.get(phase.id)).is_some_and(is_it)) << bit)
            .sum()
    };
    let dual_rule_phases =
        phases("quorums", |rule| rule.as_str().map(str::trim) == Some(super::quorums::DUAL));
    run.as_written = crate::scenario::QuorumNotation {
        pinned_phases: phases("thresholds", |_| true),
        dual_rule_phases,
        ..Default::default()
    };
    if has_single_replica(run) {
        // The default threshold assumes the default number of replicas.
        let is_unwritten = |phase: &usize| run.as_written.pinned_phases >> phase & 1 == 0;
        (0..run.thresholds.len()).filter(is_unwritten).for_each(|phase| run.thresholds[phase] = 1);
    }
    let first = |mark: FieldFlags| {
        FIELDS
            .iter()
            .zip(MARKS)
            .filter(|(_, marks)| *marks & mark != 0)
            .find_map(|(name, _)| fields.get(name))
    };
    if let Some(place) = first(RARE) {
        (require_readers(&place)?.read_rare_fields)(fields, run)?;
    }
    if let Some(place) = first(LAST) {
        let read =
            if cfg!(feature = "story") { read_stage::<LAST> } else { require_readers(&place)?.read_story };
        read(fields, run)?;
    }
    Ok(())
}

/// Serialises a scenario as compact JSON, for links.
#[must_use]
pub fn to_json(scenario: &Scenario) -> String {
    Json::from(write_fields(FIELDS, scenario)).compact()
}

/// Serialises a handout for the key under which a student's work is stored. These bytes must never change, so they
/// lack what [`to_json`] writes only to avoid an [ambiguity](crate::scenario::Ambiguity).
pub(crate) fn to_key_json(handout: &Scenario) -> String {
    let mut handout = handout.clone();
    handout.as_written.is_key = true;
    to_json(&handout)
}

/// Serialises a scenario as indented JSON, for files. A very large scenario is written on one line, so that it
/// stays within the input size limit.
#[must_use]
pub fn to_json_pretty(scenario: &Scenario) -> String {
    let json = Json::from(write_fields(FIELDS, scenario));
    let compact = json.compact();
    let pretty = (compact.len() <= crate::scenario::DOCUMENT_MAX / 2).then(|| json.pretty());
    pretty.filter(|pretty| pretty.len() <= crate::scenario::DOCUMENT_MAX).unwrap_or(compact)
}

/// Writes these fields, except for those that have their default.
pub(in crate::scenario) fn write_fields(names: &[&'static str], run: &Scenario) -> OrderedJsonObject {
    let (plain, mut out) = (Scenario::plain(run.entry, run.weights.len()), OrderedJsonObject::default());
    for name in names.iter().filter(|name| is_required(name) || is_written(name, run, &plain)) {
        out.put(*name, write_field(name, run));
    }
    out
}

/// Returns the JSON schema of scenario files.
#[cfg(not(target_arch = "wasm32"))]
pub(in crate::scenario) fn schema(run: &Scenario) -> Value {
    let whole = serde_json::json!({
        "title": "Quorate scenario",
        "description": "Describes a simulated cluster, its quorums and faults, and claims about the run. Times are in \
             milliseconds, with microsecond precision.",
    });
    merged(describe_fields(FIELDS, run).schema(), whole)
}

/// Builds the schema of an object with these fields.
#[cfg(not(target_arch = "wasm32"))]
pub(in crate::scenario) fn describe_fields(names: &[&str], run: &Scenario) -> ObjectSchemaBuilder {
    let (plain, mut shapes) = (Scenario::plain(run.entry, DEFAULT_NODE_COUNT), ObjectSchemaBuilder::new());
    for name in names {
        let (description, schema) = describe_field(name, run);
        let schema =
            if is_required(name) { schema } else { with_default(schema, &write_field(name, &plain)) };
        shapes.add(name, description, schema, is_required(name));
    }
    shapes
}

fn is_required(name: &str) -> bool {
    const { marked::<{ count(REQUIRED) }>(REQUIRED) }.contains(&name)
}

fn default_thresholds(run: &Scenario) -> Vec<u32> {
    run.spec().default_thresholds(&run.weights)
}

pub(in crate::scenario) type FieldReader<T> = fn(&JsonCursor<'_>, &Scenario) -> Result<T, InputError>;

/// Wraps a field's JSON format so that the playground loads its parser on demand from [`LazyReaders`]. Used for
/// fields that the opening story does not need.
struct LazyForm<F: Form>(F, fn(&LazyReaders) -> FieldReader<F::Value>);

impl<F: Form> Form for LazyForm<F> {
    type Value = F::Value;

    fn read(&self, place: &JsonCursor<'_>, run: &Scenario) -> Result<F::Value, InputError> {
        if cfg!(feature = "story") {
            self.1(require_readers(place)?)(place, run)
        } else {
            self.0.read(place, run)
        }
    }

    fn write(&self, value: &F::Value, run: &Scenario) -> Json {
        self.0.write(value, run)
    }

    #[cfg(not(target_arch = "wasm32"))]
    fn schema(&self, run: &Scenario) -> Value {
        self.0.schema(run)
    }
}

/// Parsing functions that the page loads on demand, because its first frame does not need them.
pub(in crate::scenario) struct LazyReaders {
    /// Reads the [`RARE`] fields into a scenario.
    read_rare_fields: fn(&Fields<'_>, &mut Scenario) -> Result<(), InputError>,
    /// Reads the story into a scenario.
    read_story: fn(&Fields<'_>, &mut Scenario) -> Result<(), InputError>,
    read_claims: FieldReader<Vec<Claim>>,
    /// The name and the JSON text of each level.
    pub level_documents: &'static [(&'static str, &'static str)],
    /// Parses a story step's anchor, which specifies the point in the run at which the step is shown.
    pub read_anchor: fn(&JsonCursor<'_>, &Scenario, InputError) -> Result<Anchor, InputError>,
    /// Finds the position in a run that a story step's anchor refers to.
    pub find_anchor:
        fn(Anchor, bool, bool, StoryPosition, &dyn crate::sim::SimulatedRun) -> Option<StoryPosition>,
    /// Reads the scenario that a link leads to.
    pub read_link: fn(&str) -> Option<Scenario>,
    /// Validates a node's name, which requires the Unicode tables.
    pub node_name_error: fn(&str, crate::model::NodeId, &[String]) -> Option<LocalizedText>,
    /// Parses the scenario's custom terms for roles and the manual client. The next three functions collect, check
    /// and apply custom names.
    read_terminology: FieldReader<crate::scenario::vocabulary::Terminology>,
    collect_manual_value_names: fn(&Value) -> Vec<String>,
    check_names: fn(&Scenario) -> Result<(), InputError>,
    pub aliases: fn(&Scenario, crate::model::Lang) -> Vec<crate::model::Alias>,
    find_omissions: fn(&Value, &Scenario) -> Omissions,
    /// Finds the node IDs in the author's text that are displayed as names.
    pub replaced_ids: fn(&Scenario) -> Vec<ReplacedId>,
    /// Reads the starting state of a node.
    pub read_node_state: FieldReader<crate::scenario::state::NodeState>,
    /// Checks the starting state against the invariants.
    pub check_state: fn(&Scenario) -> crate::scenario::state::InvariantResult,
    pub initial_state: fn(&Scenario) -> crate::scenario::state::InitialLogsAndNodes,
    /// Reads the liars.
    pub read_byzantine_nodes: FieldReader<Vec<crate::model::NodeId>>,
    pub read_sites: FieldReader<Vec<crate::model::Site>>,
    /// Sorts the sites into the order in which they appear in the JSON text.
    order_sites: fn(Scenario, &str) -> Scenario,
    read_client: FieldReader<(crate::sim::ClientPlan, crate::scenario::vocabulary::ClientNames)>,
    read_settings: FieldReader<crate::model::Settings>,
    read_flaws: FieldReader<crate::model::Settings>,
    pub parse_time_with_unit: fn(&str) -> Option<f64>,
    /// Parses a delay distribution from JSON.
    pub read_distribution: FieldReader<crate::sim::Delay>,
    /// Extends a quorum rule with quorums that exclude arbiters, which vote but store no data.
    pub add_quorums_without_arbiters: fn(&Rule, usize, NodeSet) -> Option<Rule>,
    /// Formats an invalid value for an error message.
    pub format_value: fn(&Value) -> String,
    /// Extracts the JSON from a Markdown code block.
    pub strip_code_fence: fn(&str) -> std::borrow::Cow<'_, str>,
    /// Explains why a text is not valid JSON.
    pub explain_syntax_error: fn(&str, &serde_json::Error) -> Option<crate::model::Text>,
}

impl FunctionTable for LazyReaders {
    const TABLE: &'static Self = &Self {
        read_rare_fields: read_stage::<RARE>,
        read_story: read_stage::<LAST>,
        read_claims: |place, run| CLAIMS_FORM.read(place, run),
        level_documents: crate::scenario::levels::DOCUMENTS,
        read_anchor: anchor::read,
        find_anchor: Anchor::find,
        read_link: |fragment| Some(super::link::from_link(fragment).ok()??.0),
        node_name_error: super::names::node_name_error,
        read_terminology: |place, run| TerminologyForm.read(place, run),
        collect_manual_value_names: super::vocabulary::manual_request_value_names,
        check_names: super::vocabulary::check_names,
        aliases: crate::scenario::vocabulary::aliases,
        find_omissions: Omissions::find,
        replaced_ids: Scenario::replaced_ids,
        read_node_state: super::state::read_node_state,
        check_state: Scenario::check_state,
        initial_state: crate::scenario::state::for_simulator,
        read_byzantine_nodes: super::byzantine::read,
        read_sites: super::sites::read,
        order_sites: |run, text| run.with_site_order(&super::json::keys_in_source_order(text, "sites")),
        read_client: |place, run| ClientForm.read(place, run),
        read_settings: |place, run| SettingsForm.read(place, run),
        read_flaws: |place, run| FlawsForm.read(place, run),
        parse_time_with_unit: super::duration::parse_with_unit,
        read_distribution: super::distribution::read_distribution,
        add_quorums_without_arbiters: crate::scenario::sites::without_arbiters,
        format_value: Value::to_string,
        strip_code_fence: super::fence::strip_code_fence,
        explain_syntax_error: super::syntax_hints::explain_syntax_error,
    };
}

/// The lazily loaded readers. In a code-split page, [`register_readers`] installs them, so their code is in the
/// wasm part that calls it.
pub(in crate::scenario) static READERS: LazyTable<LazyReaders> = LazyTable::empty();

/// Returns the lazily loaded readers, or an error for the field at `place` if they are not loaded yet.
pub(in crate::scenario) fn require_readers(
    place: &JsonCursor<'_>,
) -> Result<&'static LazyReaders, InputError> {
    READERS.get().ok_or_else(|| not_loaded_error(place))
}

fn not_loaded_error(place: &JsonCursor<'_>) -> InputError {
    place.error(words!("omitted until the page has loaded"))
}

/// The lazily loaded readers for scripts, which an embed of a built-in protocol does not need.
pub(in crate::scenario) struct ScriptReaders {
    /// Builds the exercise scenario with the given name.
    pub read_exercise: fn(&str) -> Option<Scenario>,
    /// Parses the `script` field and returns the default scenario for that script with the given number of nodes.
    read_script: fn(&Fields<'_>, usize) -> Result<Scenario, InputError>,
    /// Returns a copy of a scenario with a different script.
    pub replace_script: fn(&Scenario, &str) -> Result<Scenario, InputError>,
}

impl FunctionTable for ScriptReaders {
    const TABLE: &'static Self = &Self {
        read_exercise: crate::scenario::exercises::build_by_name,
        read_script: super::script::read,
        replace_script: Scenario::with_script,
    };
}

pub(in crate::scenario) static SCRIPT_READERS: LazyTable<ScriptReaders> = LazyTable::empty();

/// Registers all lazily loaded readers, so that a code-split page can parse any scenario.
pub fn register_readers() {
    register_built_in_readers();
    SCRIPT_READERS.register();
}

/// Registers the lazily loaded readers for scenarios without a script.
pub fn register_built_in_readers() {
    READERS.register();
    crate::quorum::register_expr_analysis();
}

forms! {
    /// A value that is not kept.
    struct IgnoredFieldForm: () {
        read(_, _) => Ok(());
        write(_, _) => "".into();
        schema(_) => json!({ "type": "string" });
    }

    /// The file format version.
    struct VersionForm: () {
        read(place, _) => check_version(place);
        write(_, _) => FORMAT_VERSION.into();
        schema(_) => json!({ "const": FORMAT_VERSION });
    }

    /// A name in the gallery.
    struct ScenarioIdForm: String {
        read(place, _) => read_id(place);
        write(id, _) => id.as_str().into();
        schema(_) => schema::pattern(&format!("^[a-z0-9/-]{{0,{ID_MAX}}}$"));
    }

    /// The name of a protocol.
    pub(in crate::scenario) struct ProtocolForm: &'static Entry {
        read(place, run) => if run.script().is_some() { Ok(run.entry) } else { read_protocol(place) };
        write(entry, _) => entry.spec.id.into();
        schema(_) => schema::string_enum(&protocol_names());
    }

    /// A scenario's claims. Stories contain claims too, so the two readers are loaded together.
    struct ScenarioClaimsForm: Vec<Claim> {
        read(place, run) => if cfg!(feature = "story") { CLAIMS_FORM.read(place, run) } else { (require_readers(place)?.read_claims)(place, run) };
        write(claims, run) => CLAIMS_FORM.write(claims, run);
        schema(run) => CLAIMS_FORM.schema(run);
    }

    /// A seed: a number, or its digits as a text.
    struct SeedForm: u64 {
        read(place, _) => read_seed(place);
        write(seed, _) => if *seed <= SEED_NUMBER_MAX { (*seed).into() } else { seed.to_string().into() };
        schema(run) => json!({ "anyOf": [IntegerForm(0, SEED_NUMBER_MAX as i64).schema(run), schema::pattern("^[0-9]{1,20}$")] });
    }
}

pub(crate) fn check_version(place: &JsonCursor<'_>) -> Result<(), InputError> {
    place
        .read_u32(FORMAT_VERSION, FORMAT_VERSION)
        .map(drop)
        .map_err(|_| place.error(words!("1, the only supported format version")))
}

fn protocol_names() -> Vec<&'static str> {
    PROTOCOLS.iter().map(|entry| entry.id).chain([script::ID]).collect()
}

pub(in crate::scenario) fn read_protocol(place: &JsonCursor<'_>) -> Result<&'static Entry, InputError> {
    let names = protocol_names();
    let found = names.iter().position(|name| name.eq_ignore_ascii_case(place.str_or_empty()));
    let found = found.map_or_else(|| place.read_choice(&names), Ok)?;
    if names[found] == script::ID {
        return Err(place.error(words!("an object with `protocol` and `script`")));
    }
    let entry = catalogue::find(names[found]).filter(|entry| entry.details().is_some());
    entry.ok_or_else(|| place.error(words!("a protocol that has been loaded")))
}

fn read_id(place: &JsonCursor<'_>) -> Result<String, InputError> {
    let fits = |id: &&str| {
        id.len() <= ID_MAX && id.bytes().all(|c| matches!(c, b'a'..=b'z' | b'0'..=b'9' | b'-' | b'/'))
    };
    place.value().and_then(Value::as_str).filter(fits).map(str::to_owned).ok_or_else(|| {
        place.error(words!("a name of at most {ID_MAX} characters (a–z, 0–9, - and /)", ID_MAX))
    })
}

pub(crate) fn read_seed(place: &JsonCursor<'_>) -> Result<u64, InputError> {
    let number = match place.value() {
        Some(Value::Number(number)) => number.as_u64().filter(|seed| *seed <= SEED_NUMBER_MAX),
        // Digits only: `parse` would also accept a sign.
        Some(Value::String(text)) if text.len() <= 20 && text.bytes().all(|digit| digit.is_ascii_digit()) => {
            text.parse().ok()
        }
        None | Some(Value::String(_) | Value::Null | Value::Bool(_) | Value::Array(_) | Value::Object(_)) => {
            None
        }
    };
    number.ok_or_else(|| {
        place.error(words!(
            "an integer from 0 to 2⁵³, or a string containing an integer up to {max}",
            max = u64::MAX
        ))
    })
}

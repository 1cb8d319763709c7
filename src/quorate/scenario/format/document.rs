//! Reads and writes scenario files, a JSON format that is designed to be written by hand.
//!
//! Times are in milliseconds with up to three decimals, and nodes are named `S1`, `S2` and so on. Omitted fields
//! take their defaults, so a file contains only what is specific to its scenario. Files are untrusted, so every
//! number, list length and name is validated, and unknown fields are rejected.

use super::client::ClientForm;
use super::conditions::{CLOCKS, NetworkForm, is_wrong};
use super::fault::FAULTS;
use super::form::*;
use super::hand::Hand;
use super::law::Law;
use super::liars::{LIES, Liars};
use super::marks::*;
use super::names::NodeNames;
use super::quorums::QuorumsForm;
#[cfg(not(target_arch = "wasm32"))]
use super::schema::{Shapes, with, with_default};
use super::script::Source;
use super::settings::{Flaws, OfWrites, SettingsForm};
use super::sites::{Arbiters, FirstLeader, Latencies, Learners, Modelled, Priorities, Sites};
use super::state::{Logs, STATES};
use super::vocabulary::TermsForm;
use super::votes::{ChangeForm, EqualWeights, Thresholds, WEIGHTS, has_one_copy};
use crate::catalogue::{self, Entry, PROTOCOLS};
use crate::model::late::{Functions, Late};
use crate::model::{NodeSet, Rule};
use crate::scenario::beside::{Second, plain_second};
use crate::scenario::captions::CAPTIONS;
use crate::scenario::claims::claim::CLAIMS;
use crate::scenario::series::Sweep;
use crate::scenario::story::anchor::{self, Anchor};
use crate::scenario::story::handout::HandoutForm;
use crate::scenario::story::told::Told;
use crate::scenario::story::{Story, stagings};
use crate::scenario::{
    Beside, CHANGES_MAX, CLIENTS_MAX, DURATION_LEAST, DURATION_MAX, ID_MAX, INTERVENTIONS_MAX, LINK_MAX,
    TEXT_MAX, TITLE_MAX,
};
use crate::script;
use serde_json::Value;

/// The document version that is written and accepted.
const VERSION: u32 = 1;
/// The largest seed that every JSON parser represents exactly as a number. Larger seeds are written as strings.
const SEED_NUMBER_MAX: u64 = 1 << 53;
/// The default number of nodes, used if a file has neither `nodes` nor `weights` and does not list more `names`.
pub const NODES_USUAL: usize = 5;
/// The JSON key of a scenario's protocol. It is read first, because the other fields' defaults depend on it.
const PROTOCOL: &str = "protocol";

document! {
    |run|
    /// The URL of this schema, for use by editors. It is dropped when the scenario is saved.
    "$schema": Ignored;
    /// The file format version.
    "version" [REQUIRED EXEC]: Version;
    /// The scenario's name in the gallery.
    "id" [SAID]: Id => id;
    /// A one-line title.
    "title" [SAID]: Translated(TITLE_MAX) => title;
    /// A paragraph that tells the reader what to look for.
    "text" [SAID]: Translated(TEXT_MAX) => text;
    /// The protocol that the nodes run.
    "protocol" [REQUIRED OWN MODEL]: Protocol => entry;
    /// The number of nodes, each with weight 1.
    "nodes" [ALIAS EXEC]: EqualWeights => weights,
        written if run.weights.len() != NODES_USUAL && run.weights.iter().all(|weight| *weight == 1);
    /// The weight of each node.
    "weights" [RUN MODEL EXPLORED]: WEIGHTS => weights;
    /// The node names, in order. They are displayed instead of `S1`, `S2`… and can be used wherever a node is
    /// expected.
    "names" [SHOWN]: NodeNames => names;
    /// Your own words for roles and for the client of manual requests. They do not change the run.
    "words" [SHOWN]: Fetched(TermsForm, |late| late.terms), by terms and set_terms;
    /// The Byzantine nodes. A twin can be used in place of a node in faults, manual actions, claims and
    /// stories, and as a client's `target`. The explorer ignores this field.
    "liars" [FITTED MODEL]: Liars => twins;
    /// Messages that Byzantine nodes and their twins falsify. To withhold a message, drop it in `by_hand`.
    "lies" [RARE]: LIES => lies;
    /// The sites and their nodes. A site name can be used in place of a node in faults, in claims and as a
    /// client's `target`.
    "sites" [FITTED MODEL EXEC EXPLORED]: Sites => sites,
        equal if |a, b| a.len() == b.len() && a.iter().all(|site| b.contains(site));
    /// The one-way delays between sites. If set, the delay within a site is 0.2 to 0.6 ms, unless the network
    /// specifies a `delay`.
    "latencies" [RARE FITTED EXEC EXPLORED]: Latencies => latencies;
    /// Nodes that store data but do not vote. Their weight is set to 0.
    "learners" [ALIAS]: Learners => weights, written if false;
    /// Nodes that vote but store no data and never become the leader.
    "arbiters" [RARE FITTED MODEL EXPLORED]: Arbiters => arbiters,
        written if !run.arbiters.is_empty() && run.heeds(|heeds| heeds.arbiters);
    /// Election priorities, keyed by node. The default is 1. A leader transfers leadership to a node with a
    /// higher priority. A node with priority 0 never becomes the leader.
    "priorities" [RARE FITTED MODEL EXPLORED]: Priorities => priorities,
        written if !run.priorities.is_empty() && run.heeds(|heeds| heeds.priorities);
    /// The initial leader. This node starts an election as soon as the run begins.
    "leader" [RARE FITTED EXPLORED]: FirstLeader.optional() => leader,
        written if run.leader.is_some() && run.heeds(|heeds| heeds.leader);
    /// The quorum threshold for each phase. Defaults to more than half of the total weight, or more than half
    /// of the default replication factor if that is smaller. Byzantine fault-tolerant protocols default to
    /// more than two thirds.
    "thresholds" [RUN OWN MODEL EXPLORED]: Thresholds(usual_thresholds(run)) => thresholds,
        written if run.thresholds != usual_thresholds(run) || run.as_written.thresholds != 0 || has_one_copy(run);
    /// A quorum system to use instead of weighted voting.
    "quorums" [RUN OWN RARE MODEL EXPLORED]: QuorumsForm => quorums;
    /// The protocol's settings.
    "settings" [RUN OWN EXPLORED]: Fetched(SettingsForm, |late| late.settings) => settings, equal if |a, b| a.has_values_of(b);
    /// Settings for individual writes, keyed by the value written.
    "write_settings" [OWN RARE EXPLORED]: OfWrites => settings, equal if |a, b| a.of_writes() == b.of_writes();
    /// The protocol flaws (deliberate bugs) to enable.
    "flaws" [RUN OWN EXPLORED]: Fetched(Flaws, |late| late.flaws) => settings, equal if |a, b| a.flaws().eq(b.flaws());
    /// The random seed.
    "seed" [RUN EXEC EXPLORED]: Seed => seed;
    /// The duration of the run.
    "duration" [RUN EXEC EXPLORED]: Length(DURATION_LEAST, DURATION_MAX) => duration;
    /// The point in time shown when the scenario opens.
    "start" [SAID]: MOMENT => start;
    /// The links between nodes, and between clients and nodes.
    "network" [RUN EXEC]: NetworkForm => network;
    /// The disk write latency.
    "disk" [RUN]: Law => disk;
    /// Clock offset and drift, keyed by node.
    "clocks" [RUN RARE]: CLOCKS => clocks, written if run.clocks.iter().any(is_wrong);
    /// The initial log of each node, given as the term, round or epoch of each entry. The entries are no-ops. Unless
    /// `state` says otherwise, none is known to be committed, and every node starts in the highest term listed.
    /// Multi-Paxos allows any order, and `null` for an empty slot. The explorer ignores this field.
    "logs" [RUN RARE]: Logs => logs, written if run.takes_logs() && run.logs.iter().any(|log| !log.is_empty());
    /// Whether timers and client retries fire automatically or must be triggered manually.
    "timers" [RUN OWN EXPLORED]: Choice([("run", false), ("by-hand", true)]) => timers_by_hand;
    /// Whether clients write consecutive values (a, b, c). By default, they skip some values, which are left for manual
    /// requests.
    "consecutive_values" [EXPLORED]: Flag => consecutive_values;
    /// The clients. Defaults to one client with default settings.
    "clients" [RUN EXEC]: List(Fetched(ClientForm, |late| late.client), 0, CLIENTS_MAX), by named_clients and set_named_clients;
    /// The faults.
    "faults" [RUN EXEC]: FAULTS, by fault_specs and set_faults;
    /// Changes of weights and thresholds during the run.
    "changes" [OWN RARE]: List(ChangeForm, 0, CHANGES_MAX) => changes;
    /// Manual actions on individual messages and nodes.
    "by_hand" [RUN OWN]: List(Hand, 0, INTERVENTIONS_MAX) => interventions;
    /// Claims about the run, which are checked by tests.
    "claims" [OWN SAID]: CLAIMS => claims;
    /// A second protocol to run under the same conditions. Specify its name, or an object with its
    /// configuration.
    "beside" [RARE]: Second.optional(), by second and set_second;
    /// A step-by-step narration of the run.
    "story" [LAST SAID]: Story => story;
    /// Your own sentences, labels and claims for the values of a figure's control.
    "captions" [RARE SAID]: CAPTIONS => captions;
    /// A parameter sweep for `quorate sweep`, which repeats the run with different field values and seeds.
    "sweep" [RARE SAID]: Sweep.optional() => sweep;
    /// The real cluster that this run models, in the format used by `quorate survive`. The playground shows
    /// the cluster's results table next to the run.
    "cluster" [RARE SHOWN]: Modelled.optional() => cluster;
    /// The next lesson: the name of a gallery scenario, or a link.
    "next" [SAID]: Plain(LINK_MAX) => next;
    /// Marks the lesson as a student handout. Its goals do not need solutions, and the playground records the
    /// student's answers.
    "handout" [RARE SAID]: HandoutForm.optional() => handout;
    /// The JavaScript that the nodes run if the protocol is `script`, as a string or a list of lines.
    "script" [RUN OWN RARE EXPLORED]: Source => settings, equal if |a, b| a.script() == b.script();
    /// The starting state in Raft or Paxos besides `logs`, keyed by node. It must satisfy the protocol's invariants. The
    /// explorer ignores this field.
    "state" [RUN]: STATES => state;
}

/// The scenario fields that determine the run, and that the solution to a lesson's goal may change.
pub const EDITABLE: &[&str] = &marked::<{ count(RUN) }>(RUN);
/// The fields that the second protocol of a side-by-side scenario sets separately.
pub(in crate::scenario) const OF_PROTOCOL: [&str; count(OWN)] = marked(OWN);
/// The fields that are adjusted when the node count changes, and that no goal lets the reader edit.
pub(in crate::scenario) const OF_TOPOLOGY: [&str; count(FITTED)] = marked(FITTED);
/// The fields that define a scenario as the model of a real cluster.
pub(in crate::scenario) const OF_MODEL: [&str; count(MODEL)] = marked(MODEL);

/// Returns the fields that have none of these flags.
pub(in crate::scenario) fn unmarked(marks: Marks) -> impl Iterator<Item = &'static str> {
    FIELDS.iter().zip(MARKS).filter(move |(_, own)| *own & marks == 0).map(|(name, _)| *name)
}

/// Returns the fields that the scenario sets but `quorate exec` ignores.
#[cfg(feature = "cli")]
pub(crate) fn beyond_exec(run: &Scenario) -> Vec<&'static str> {
    let plain = Scenario::plain(run.entry, run.weights.len());
    unmarked(EXEC).filter(|name| is_required(name) || is_written(name, run, &plain)).collect()
}

/// Returns the fields that the scenario sets but the explorer ignores.
pub(crate) fn beyond_explorer(run: &Scenario) -> Vec<&'static str> {
    let plain = Scenario::plain(run.entry, run.weights.len());
    unmarked(EXPLORED | REQUIRED | ALIAS | SAID | SHOWN)
        .filter(|name| is_written(name, run, &plain))
        .collect()
}

/// Parses a scenario from JSON.
///
/// # Errors
/// Fails if the text is not JSON or not a valid scenario. The error names the field and the expected value. Never
/// panics.
pub fn from_json(text: &str) -> Result<Scenario, Refusal> {
    runnable(read_text(text)?)
}

fn read_text(text: &str) -> Result<Scenario, Refusal> {
    let run = read_with_any_state(&crate::scenario::parse(text)?)?;
    let Some(late) = READERS.get().filter(|_| run.sites.len() > 1) else { return Ok(run) };
    Ok((late.order_sites)(run, text))
}

/// Like [`from_json`], but the starting state may violate an invariant. Such a scenario can be shown, but not run.
///
/// # Errors
/// Fails if the scenario is invalid for any other reason.
pub fn from_json_with_any_state(text: &str) -> Result<Scenario, Refusal> {
    let run = read_text(text)?;
    // Other protocols have no editor that could show the violation.
    if run.entry.state.is_some() { Ok(run) } else { runnable(run) }
}

/// Reads a document from parsed JSON.
pub(in crate::scenario) fn read(value: &Value) -> Result<Scenario, Refusal> {
    runnable(read_with_any_state(value)?)
}

fn runnable(run: Scenario) -> Result<Scenario, Refusal> {
    run.check_state().map_err(|violation| violation.refusal)?;
    Ok(run)
}

fn read_with_any_state(value: &Value) -> Result<Scenario, Refusal> {
    let fields = Place::root(value).fields(FIELDS)?;
    version(&fields.need("version"))?;
    let names = value["names"].as_array().map_or(0, Vec::len);
    let mut run = plain(&fields, names.clamp(NODES_USUAL, crate::model::NODES_MAX))?;
    if let Some(late) = READERS.get() {
        run.vocabulary.manual_values = (late.manual_values)(value);
    }
    if fields.has("weights") {
        fields
            .forbid("nodes", words!("omitted, because `weights` already determines the number of nodes"))?;
    }
    // `network` may name messages of the second protocol, which is read in full later.
    let second = fields.get("beside").and_then(|place| plain_second(&place, &run).ok());
    run.beside = second.map(|second| Box::new(Beside::of(second)));
    read_fields(&fields, &mut run)?;
    READERS.get().map_or(Ok(()), |late| (late.check_names)(&run))?;
    Ok(run)
}

/// Returns the default scenario for the protocol that these fields name.
pub(in crate::scenario) fn plain(fields: &Fields<'_>, nodes: usize) -> Result<Scenario, Refusal> {
    let name = fields.need(PROTOCOL);
    if name.word().eq_ignore_ascii_case(script::ID) {
        (SCRIPT_READERS.get().ok_or_else(|| not_loaded(&name))?.script)(fields, nodes)
    } else {
        Ok(Scenario::plain(entry(&name)?, nodes))
    }
}

/// Reads the fields that are present into a scenario that holds the defaults.
pub(in crate::scenario) fn read_fields(fields: &Fields<'_>, run: &mut Scenario) -> Result<(), Refusal> {
    read_stage::<0>(fields, run)?;
    if !fields.has("thresholds") {
        run.thresholds = usual_thresholds(run);
    }
    let phases = |field: &str, is_it: fn(&serde_json::Value) -> bool| {
        let own = fields.get(field).and_then(|place| place.value());
        let phases = run.spec().phases.iter().zip(0..u8::BITS);
        phases
            .map(|(phase, bit)| u8::from(own.and_then(|own| own.get(phase.id)).is_some_and(is_it)) << bit)
            .sum()
    };
    let duals = phases("quorums", |rule| rule.as_str().map(str::trim) == Some(super::quorums::DUAL));
    run.as_written =
        crate::scenario::AsWritten { thresholds: phases("thresholds", |_| true), duals, second: None };
    if has_one_copy(run) {
        // The default threshold assumes the default number of replicas.
        let is_unwritten = |phase: &usize| run.as_written.thresholds >> phase & 1 == 0;
        (0..run.thresholds.len()).filter(is_unwritten).for_each(|phase| run.thresholds[phase] = 1);
    }
    let first = |mark: Marks| {
        FIELDS
            .iter()
            .zip(MARKS)
            .filter(|(_, marks)| *marks & mark != 0)
            .find_map(|(name, _)| fields.get(name))
    };
    if let Some(place) = first(RARE) {
        (needed(&place)?.rare)(fields, run)?;
    }
    if let Some(place) = first(LAST) {
        let read = if cfg!(feature = "story") { read_story } else { needed(&place)?.story };
        read(fields, run)?;
    }
    Ok(())
}

fn read_story(fields: &Fields<'_>, run: &mut Scenario) -> Result<(), Refusal> {
    read_stage::<LAST>(fields, run)?;
    run.stagings = stagings(&fields.need("story"), run)?;
    Ok(())
}

/// Serialises a scenario as compact JSON, for links.
#[must_use]
pub fn to_json(scenario: &Scenario) -> String {
    Json::from(write_fields(FIELDS, scenario)).compact()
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
pub(in crate::scenario) fn write_fields(names: &[&'static str], run: &Scenario) -> Object {
    let (plain, mut out) = (Scenario::plain(run.entry, run.weights.len()), Object::default());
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
        "dependentSchemas": { "weights": { "properties": { "nodes": false } } },
    });
    with(describe_fields(FIELDS, run).schema(), whole)
}

/// Builds the schema of an object with these fields.
#[cfg(not(target_arch = "wasm32"))]
pub(in crate::scenario) fn describe_fields(names: &[&str], run: &Scenario) -> Shapes {
    let (plain, mut shapes) = (Scenario::plain(run.entry, NODES_USUAL), Shapes::new());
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

fn usual_thresholds(run: &Scenario) -> Vec<u32> {
    run.spec().usual(&run.weights)
}

pub(in crate::scenario) type Reader<T> = fn(&Place<'_>, &Scenario) -> Result<T, Refusal>;

/// Wraps a field's JSON format so that the playground loads its parser on demand from [`LazyReaders`]. Used for
/// fields that the opening story does not need.
struct Fetched<F: Form>(F, fn(&Readers) -> Reader<F::Value>);

impl<F: Form> Form for Fetched<F> {
    type Value = F::Value;

    fn read(&self, place: &Place<'_>, run: &Scenario) -> Result<F::Value, Refusal> {
        if cfg!(feature = "story") { self.1(needed(place)?)(place, run) } else { self.0.read(place, run) }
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
pub(in crate::scenario) struct Readers {
    /// Reads the [`RARE`] fields into a scenario.
    rare: fn(&Fields<'_>, &mut Scenario) -> Result<(), Refusal>,
    /// Reads the story into a scenario.
    story: fn(&Fields<'_>, &mut Scenario) -> Result<(), Refusal>,
    /// Parses a story step's anchor, which specifies the point in the run at which the step is shown.
    pub anchor: fn(&Place<'_>, &Scenario, Refusal) -> Result<crate::scenario::Claim, Refusal>,
    /// Finds the position in a run that a story step's anchor refers to.
    pub find_anchor: fn(Anchor, bool, bool, Told, &dyn crate::sim::Cluster) -> Option<Told>,
    /// Reads the scenario that a link leads to.
    pub linked: fn(&str) -> Option<Scenario>,
    /// Validates a node's name, which requires the Unicode tables.
    pub unfit: fn(&str, crate::model::NodeId, &[String]) -> Option<Words>,
    /// Parses the scenario's custom terms for roles and the manual client. The next three functions collect, check
    /// and apply custom names.
    terms: Reader<crate::scenario::vocabulary::Terms>,
    manual_values: fn(&Value) -> Vec<String>,
    check_names: fn(&Scenario) -> Result<(), Refusal>,
    pub aliases: fn(&Scenario, crate::model::Lang) -> Vec<crate::model::Alias>,
    /// Checks whether the starting state is valid.
    pub is_runnable: fn(&Scenario) -> bool,
    pub initial: fn(&Scenario) -> crate::scenario::state::Initial,
    /// Reads the liars.
    pub liars: Reader<Vec<crate::model::NodeId>>,
    /// Reads the sites.
    pub sites: Reader<Vec<crate::model::Site>>,
    /// Sorts the sites into the order in which they appear in the JSON text.
    order_sites: fn(Scenario, &str) -> Scenario,
    client: Reader<(crate::sim::ClientPlan, crate::scenario::vocabulary::ClientNames)>,
    settings: Reader<crate::model::Settings>,
    flaws: Reader<crate::model::Settings>,
    /// Parses a time with a unit.
    pub with_unit: fn(&str) -> Option<f64>,
    /// Parses a delay distribution from JSON.
    pub law: Reader<crate::sim::Delay>,
    /// Extends a quorum rule with quorums that exclude arbiters, which vote but store no data.
    pub without_arbiters: fn(&Rule, usize, NodeSet) -> Option<Rule>,
    /// Formats an invalid value for an error message.
    pub written: fn(&Value) -> String,
    /// Extracts the JSON from a Markdown code block.
    pub unfenced: fn(&str) -> std::borrow::Cow<'_, str>,
    /// Explains why a text is not valid JSON.
    pub slip: fn(&str, &serde_json::Error) -> Option<crate::model::Text>,
}

impl Functions for Readers {
    const TABLE: &'static Self = &Self {
        rare: read_stage::<RARE>,
        story: read_story,
        anchor: anchor::read,
        find_anchor: Anchor::find,
        linked: |fragment| Some(super::link::from_link(fragment).ok()??.0),
        unfit: super::names::unfit,
        terms: |place, run| TermsForm.read(place, run),
        manual_values: super::vocabulary::manual_values,
        check_names: super::vocabulary::check,
        aliases: crate::scenario::vocabulary::aliases,
        is_runnable: |run| run.check_state().is_ok(),
        initial: crate::scenario::state::for_run,
        liars: super::liars::read,
        sites: super::sites::read,
        order_sites: |run, text| run.with_site_order(&super::json::keys_of(text, "sites")),
        client: |place, run| ClientForm.read(place, run),
        settings: |place, run| SettingsForm.read(place, run),
        flaws: |place, run| Flaws.read(place, run),
        with_unit: super::duration::with_unit,
        law: super::law::read_any,
        without_arbiters: crate::scenario::sites::without_arbiters,
        written: Value::to_string,
        unfenced: super::fence::unfenced,
        slip: super::slip::slip,
    };
}

/// The lazily loaded readers. In a code-split page, [`register_readers`] installs them, so their code is in the
/// wasm part that calls it.
pub(in crate::scenario) static READERS: Late<Readers> = Late::empty();

/// Returns the lazily loaded readers, or an error for the field at `place` if they are not loaded yet.
pub(in crate::scenario) fn needed(place: &Place<'_>) -> Result<&'static Readers, Refusal> {
    READERS.get().ok_or_else(|| not_loaded(place))
}

fn not_loaded(place: &Place<'_>) -> Refusal {
    place.refuse(words!("omitted until the page has loaded"))
}

/// The lazily loaded readers for scripts, which an embed of a built-in protocol does not need.
pub(in crate::scenario) struct ScriptReaders {
    /// Builds the exercise scenario with the given name.
    pub exercise: fn(&str) -> Option<Scenario>,
    /// Parses the `script` field and returns the default scenario for that script with the given number of nodes.
    script: fn(&Fields<'_>, usize) -> Result<Scenario, Refusal>,
    /// Returns a copy of a scenario with a different script.
    pub rewritten: fn(&Scenario, &str) -> Result<Scenario, Refusal>,
}

impl Functions for ScriptReaders {
    const TABLE: &'static Self = &Self {
        exercise: crate::scenario::exercises::read,
        script: super::script::read,
        rewritten: Scenario::with_script,
    };
}

pub(in crate::scenario) static SCRIPT_READERS: Late<ScriptReaders> = Late::empty();

/// Registers all lazily loaded readers, so that a code-split page can parse any scenario.
pub fn fill() {
    fill_built_in();
    SCRIPT_READERS.fill();
}

/// Registers the lazily loaded readers for scenarios without a script.
#[doc(hidden)]
pub fn fill_built_in() {
    READERS.fill();
    crate::quorum::fill();
}

forms! {
    /// A value that is not kept.
    struct Ignored: () {
        read(_, _) => Ok(());
        write(_, _) => "".into();
        schema(_) => json!({ "type": "string" });
    }

    /// The file format version.
    struct Version: () {
        read(place, _) => version(place);
        write(_, _) => VERSION.into();
        schema(_) => json!({ "const": VERSION });
    }

    /// A name in the gallery.
    struct Id: String {
        read(place, _) => name(place);
        write(id, _) => id.as_str().into();
        schema(_) => schema::pattern(&format!("^[a-z0-9/-]{{0,{ID_MAX}}}$"));
    }

    /// The name of a protocol.
    pub(in crate::scenario) struct Protocol: &'static Entry {
        read(place, run) => if run.script().is_some() { Ok(run.entry) } else { entry(place) };
        write(entry, _) => entry.spec.id.into();
        schema(_) => schema::names(&protocol_names());
    }

    /// A seed: a number, or its digits as a text.
    struct Seed: u64 {
        read(place, _) => seed(place);
        write(seed, _) => if *seed <= SEED_NUMBER_MAX { (*seed).into() } else { seed.to_string().into() };
        schema(run) => json!({ "anyOf": [Whole(0, SEED_NUMBER_MAX as i64).schema(run), schema::pattern("^[0-9]{1,20}$")] });
    }
}

pub(crate) fn version(place: &Place<'_>) -> Result<(), Refusal> {
    let is_known =
        place.is(|version| version.as_f64() == Some(VERSION.into())) || matches!(place.word(), "1" | "1.0");
    if is_known { Ok(()) } else { Err(place.refuse(words!("1, the only supported format version"))) }
}

fn protocol_names() -> Vec<&'static str> {
    PROTOCOLS.iter().map(|entry| entry.id).chain([script::ID]).collect()
}

pub(in crate::scenario) fn entry(place: &Place<'_>) -> Result<&'static Entry, Refusal> {
    let names = protocol_names();
    let found = names.iter().position(|name| name.eq_ignore_ascii_case(place.word()));
    let found = found.map_or_else(|| place.choice(&names), Ok)?;
    if names[found] == script::ID {
        return Err(place.refuse(words!("an object with `protocol` and `script`")));
    }
    let entry = catalogue::find(names[found]).filter(|entry| entry.details().is_some());
    entry.ok_or_else(|| place.refuse(words!("a protocol that has been loaded")))
}

fn name(place: &Place<'_>) -> Result<String, Refusal> {
    let fits = |id: &&str| {
        id.len() <= ID_MAX && id.bytes().all(|c| matches!(c, b'a'..=b'z' | b'0'..=b'9' | b'-' | b'/'))
    };
    place.value().and_then(Value::as_str).filter(fits).map(str::to_owned).ok_or_else(|| {
        place.refuse(words!("a name of at most {ID_MAX} characters (a–z, 0–9, - and /)", ID_MAX))
    })
}

pub(crate) fn seed(place: &Place<'_>) -> Result<u64, Refusal> {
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
        place.refuse(words!(
            "an integer from 0 to 2⁵³, or a string containing an integer up to {max}",
            max = u64::MAX
        ))
    })
}

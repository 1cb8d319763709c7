//! Scenarios, which hold everything about a run that a user can edit, save, share and replay.
//!
//! A shared link must reproduce its author's run exactly, and malformed input must be harmless. A [`Scenario`] is
//! therefore typed and always valid. Files, links and gallery entries are either parsed into one, or rejected with
//! an error that names the field and the expected value.

// These modules have their own translations, so they are declared before this module's translations.
pub(crate) mod exercises;
pub mod state;

crate::model::translations!(crate::scenario);

#[macro_use]
mod format;

mod ambiguity;
mod byzantine;
mod captions;
mod claims;
mod deviation;
mod encoding;
mod error;
mod faults;
mod gallery;
mod layout;
mod levels;
mod limits;
mod parameter;
mod published;
mod quorum_notation;
mod recording;
mod sandbox;
mod script;
mod series;
mod side_by_side;
mod sites;
mod story;
mod timing;
mod tours;
mod vocabulary;
mod votes;
mod warnings;
mod words;

pub use crate::verdict::MissingQuorumOverlap;
pub use ambiguity::Ambiguity;
pub use captions::FigureCaption;
pub use claims::claim::{Claim, ClaimBound, DecisionScope, EventPattern, FaultSelector};
pub use claims::occurrences::OccurrenceIndex;
pub(crate) use claims::replay::describe_size_limit;
pub use claims::replay::{ClaimResult, replay};
pub(crate) use claims::review::grade_untrusted_copy;
pub use claims::review::{StoryCheckResult, StoryChecker, StoryProblem, grade_goals, is_short};
pub use claims::trial::{Defeat, GoalTrial};
#[cfg(feature = "cli")]
pub(crate) use claims::verify::CAPTIONS_FIELD;
pub use claims::verify::Verification;
pub use deviation::ScenarioDifference;
pub(crate) use encoding::has_byte;
pub use encoding::{DecodedText, decode_text};
pub use error::{FoundInput, InputError};
pub(crate) use faults::preempt_clean_shutdowns;
pub(crate) use format::comments::strip_comments;
pub(crate) use format::conditions::trim_per_node_values;
#[cfg(feature = "cli")]
pub(crate) use format::document::fields_unsupported_by_exec;
pub(crate) use format::document::read_seed;
pub use format::document::{
    DEFAULT_NODE_COUNT, EDITABLE_FIELDS, from_json, register_readers, to_json, to_json_pretty,
};
pub(crate) use format::document::{check_version, fields_ignored_by_explorer, to_key_json};
pub use format::document::{from_json_with_any_state, register_built_in_readers};
pub use format::duration::parse_typed_time;
pub(crate) use format::duration::{as_ms, parse_ms};
pub use format::fault::describe_kind as describe_fault_kind;
pub(crate) use format::fence::FencedText;
pub use format::json::too_large;
pub(crate) use format::json::{JsonVisitor, parse, standard_json, unquoted};
pub use format::link::{
    LINK_MAX, from_address, from_link, goal_link_params, lesson_of, time_link_param, to_link,
};
pub(crate) use format::link::{decode_payload, encode_payload, fragment_of, link_param, parse_time};
pub use format::link::{
    from_link_with_any_state, is_levels_link, is_live_link, link_has_original, original_from_link,
    original_link_param, protocols_in_link,
};
pub(crate) use format::names::sanitize_names;
pub use format::quorums::Quorums;
pub(crate) use format::reader::{Fields, JsonCursor, excerpt, excerpt_for_error};
#[cfg(not(target_arch = "wasm32"))]
pub use format::schema::schema;
pub(crate) use format::syntax_hints;
pub use gallery::{find, gallery, gallery_summary, read};
pub use layout::View;
pub(crate) use layout::shadows_node_id;
pub use levels::{LEVEL_COUNT, LEVEL_STEPS, LEVELS_ID, LEVELS_TOUR_ID, level_id, levels_lesson};
pub use limits::*;
pub use parameter::Parameter;
pub use published::PUBLISHED_EXPERIMENTS;
pub use quorum_notation::QuorumNotation;
pub use recording::{Legend, Recording};
pub(crate) use sandbox::LOOK_AHEAD_TIMEOUTS;
pub use sandbox::{BRIEF_PAUSE, NetworkCondition};
pub use series::{SweepSpec, SweepStatistic};
pub use side_by_side::{Fork, SecondProtocol};
pub(crate) use sites::{one_expr_per_vote, resolve_node_or_site, site_id_of, site_member};
pub use story::anchor::Anchor;
pub use story::attacks::Attacks;
pub use story::handout::Handout;
pub(crate) use story::handout::fingerprint;
pub use story::permissions::GoalChoice;
pub use story::placement::{StoryPosition, locate_story_steps};
pub use story::trigger::{StoryTrigger, Trigger};
pub use story::unfit::UnfitPart;
pub use story::{CHOICE_FIELD, Goal, Question, ReaderTask, Solution, StoryStep};
pub use tours::GalleryTour;
pub use vocabulary::CustomNames;
pub(crate) use words::words;
pub use words::{LocalizedText, escape_controls};

use crate::catalogue::{self, Entry};
use crate::model::{
    Latency, Lie, NodeId, NodeSet, PhaseSpec, PredictedMetric, Settings, Setup, Site, Span, Spec, Term, Time,
    Witness,
};
use crate::quorum::Rule;
use crate::sim::{
    ClientPlan, Clock, Delay, Fault, ManualAction, Network, Plan, PlannedReconfiguration, SettingsChange,
    SimulatedRun,
};
use std::sync::Arc;

/// Everything that determines a run, together with the author's annotations. The parsers return only valid
/// scenarios. Fields may be added, so construct a scenario with struct update syntax (`..`).
#[derive(Clone, Debug, PartialEq)]
pub struct Scenario {
    /// The name in the gallery, such as `raft/leader-crash`; empty if the scenario does not come from there.
    pub id: String,
    /// The title, in one line.
    pub title: LocalizedText,
    /// The scenario's description, which tells the reader what to watch for in the run.
    pub text: LocalizedText,
    /// The catalogue entry of the protocol that the nodes run.
    pub entry: &'static Entry,
    /// A weight for each node; its length is the number of nodes.
    pub weights: Vec<u8>,
    /// Custom node names, in node order. A node whose entry is missing or empty is named after its function or its ID.
    pub names: Vec<String>,
    /// The names of clients, values and roles.
    pub vocabulary: CustomNames,
    /// The Byzantine nodes, each of which runs as two instances. Their twins take the IDs after the last node, in
    /// this order.
    pub twins: Vec<NodeId>,
    /// The messages and replies that the Byzantine nodes and their twins falsify. This list also applies to the
    /// second protocol.
    pub lies: Vec<Lie>,
    /// The sites that host the nodes, ordered by their first node. Empty sites come last, ordered by name.
    pub sites: Vec<Site>,
    /// The latencies between sites.
    pub latencies: Vec<Latency>,
    /// The nodes that vote, hold no data and never lead.
    pub arbiters: NodeSet,
    /// The election priorities, in node order. Nodes beyond the end of the list have priority 1.
    pub priorities: Vec<u16>,
    /// The initial leader.
    pub leader: Option<NodeId>,
    /// The JSON description of the real cluster that this scenario models. See [`crate::survive`].
    pub cluster: Option<Arc<serde_json::Value>>,
    /// The number of votes that a quorum needs in each phase of the protocol.
    pub thresholds: Vec<u32>,
    /// The quorum system, or `None` if vote thresholds define all quorums.
    pub quorums: Option<Quorums>,
    /// Records what the scenario file set explicitly or left open, and which quorum rules it wrote as `dual`.
    pub as_written: QuorumNotation,
    /// The protocol's settings, switches and flaws.
    pub settings: Settings,
    /// The random seed.
    pub seed: u64,
    /// Length of the run.
    pub duration: Span,
    /// The position of the playhead when the scenario is opened.
    pub start: Time,
    /// The delay, loss, duplication and order of messages.
    pub network: Network,
    /// The time that a write to disk takes.
    pub disk: Delay,
    /// The clock of each node. Nodes beyond the end of the list have an exact one.
    pub clocks: Vec<Clock>,
    /// The terms of the entries that each node starts with. Nodes beyond the end of the list start with none.
    pub logs: Vec<Vec<Term>>,
    /// Each node's starting state, apart from its log. Nodes beyond the end of the list use the default.
    pub state: Vec<state::NodeState>,
    /// Whether timeouts and client retries happen only when triggered manually.
    pub timers_by_hand: bool,
    /// The clients and the requests that they send.
    pub clients: Vec<ClientPlan>,
    /// Whether clients write consecutive values (a, b, c) instead of skipping the values reserved for manual requests.
    pub consecutive_values: bool,
    /// The faults, enabled or not.
    pub faults: Vec<Fault>,
    /// Changes of weights and thresholds during the run.
    pub changes: Vec<PlannedReconfiguration>,
    /// Changes of timing and priorities during the run, sorted by time. In a file, they are entries of `changes` too.
    pub settings_changes: Vec<SettingsChange>,
    /// The manual actions on messages and nodes.
    pub manual_actions: Vec<ManualAction>,
    /// The author's claims about the run; tests replay them.
    pub claims: Vec<Claim>,
    /// A second protocol that runs under the same conditions.
    pub beside: Option<Box<SecondProtocol>>,
    /// The story steps that narrate the run.
    pub story: Vec<StoryStep>,
    /// The captions that a figure shows for the values of its control.
    pub captions: Vec<FigureCaption>,
    /// A parameter sweep, which specifies the fields to vary and what to measure.
    pub sweep: Option<Box<SweepSpec>>,
    /// The next lesson, as a gallery name or a link. Empty if there is none.
    pub next: String,
    /// The handout data, if this is a student's copy of a lesson.
    pub handout: Option<Handout>,
    /// Whether the run was changed after the story was written, and the author has not checked the story since.
    pub is_outdated: bool,
    /// The playhead of a saved sandbox. The playground opens such a file as a run that does not end.
    pub live_playhead: Option<Time>,
    /// The annotations that an edit has made invalid, apart from those in story steps.
    pub unfit: Vec<UnfitPart>,
    /// The run of a real cluster, which is played instead of a simulation. A scenario that has one cannot be
    /// changed, searched, or written as a document or link.
    pub recording: Option<Arc<Recording>>,
}

impl Scenario {
    /// Creates a fault-free scenario with `nodes` nodes of weight 1, the default thresholds and one client.
    #[must_use]
    pub fn plain(entry: &'static Entry, nodes: usize) -> Self {
        let weights = vec![1; nodes];
        Self {
            id: String::new(),
            title: LocalizedText::default(),
            text: LocalizedText::default(),
            entry,
            thresholds: entry.spec.default_thresholds(&weights),
            weights,
            names: Vec::new(),
            vocabulary: CustomNames::default(),
            twins: Vec::new(),
            lies: Vec::new(),
            sites: Vec::new(),
            latencies: Vec::new(),
            arbiters: NodeSet::EMPTY,
            priorities: Vec::new(),
            leader: None,
            cluster: None,
            quorums: None,
            as_written: QuorumNotation::default(),
            settings: Settings::defaults(entry.spec.settings),
            seed: 1,
            duration: DURATION_DEFAULT,
            start: Time(0),
            network: Network { fifo: entry.fifo, ..Network::default() },
            disk: Delay::NONE,
            clocks: Vec::new(),
            logs: Vec::new(),
            state: Vec::new(),
            timers_by_hand: false,
            clients: vec![ClientPlan::default()],
            consecutive_values: false,
            faults: Vec::new(),
            changes: Vec::new(),
            settings_changes: Vec::new(),
            manual_actions: Vec::new(),
            claims: Vec::new(),
            beside: None,
            story: Vec::new(),
            captions: Vec::new(),
            sweep: None,
            next: String::new(),
            handout: None,
            is_outdated: false,
            live_playhead: None,
            unfit: Vec::new(),
            recording: None,
        }
    }

    /// The protocol's description.
    #[must_use]
    pub fn spec(&self) -> &'static Spec {
        self.entry.spec
    }

    /// Returns the IDs of the flaws that the protocol offers.
    pub(crate) fn flaw_ids(&self) -> Vec<&'static str> {
        self.spec().flaws.iter().map(|flaw| flaw.id).collect()
    }

    /// Returns the IDs of the settings that, apart from the votes, determine the outcome of a run.
    pub fn key_setting_ids(&self) -> impl Iterator<Item = &'static str> + use<> {
        self.entry.deciding.iter().chain(self.entry.other_key_settings).copied()
    }

    /// Every node, without the twins.
    pub fn nodes(&self) -> impl DoubleEndedIterator<Item = NodeId> + ExactSizeIterator + Clone + use<> {
        NodeId::all(self.weights.len())
    }

    /// Returns the scenario's quorum rule.
    #[must_use]
    pub fn rule(&self) -> Rule {
        self.build_full_rule(&self.votes())
    }

    /// Extends a rule of weights and thresholds with the scenario's quorum system and arbiters.
    fn build_full_rule(&self, votes: &Rule) -> Rule {
        self.exclude_arbiters(match &self.quorums {
            Some(quorums) => votes.with(quorums.of_phases(self.spec())),
            None => votes.clone(),
        })
    }

    /// Returns a quorum rule built only from the node weights and vote thresholds. A unanimous phase needs the
    /// total weight.
    #[must_use]
    pub fn votes(&self) -> Rule {
        let total = self.weights.iter().copied().map(u32::from).sum();
        let needed = |(phase, threshold): (&PhaseSpec, &u32)| {
            if phase.is_unanimous() { total } else { *threshold }
        };
        let thresholds: Vec<u32> = self.spec().phases.iter().zip(&self.thresholds).map(needed).collect();
        Rule::new(&self.weights, &thresholds)
    }

    /// Builds the simulator's input, omitting disabled faults.
    #[must_use]
    pub fn plan(&self) -> Plan {
        let late = format::document::READERS.get().filter(|_| self.has_starting_state());
        let (logs, initial_states) =
            late.map_or_else(|| (self.logs.clone(), Vec::new()), |late| (late.initial_state)(self));
        let of_run = |votes: &Rule| self.build_full_rule(votes).with_twins(&self.twins);
        let kept = |change: &PlannedReconfiguration| PlannedReconfiguration {
            rule: of_run(&change.rule),
            ..change.clone()
        };
        Plan {
            topology: self.topology(),
            network: self.network.clone(),
            disk: self.disk.clone(),
            clocks: self.clocks.clone(),
            logs,
            initial_states,
            lies: self.lies.clone(),
            faults: self.faults.iter().filter(|fault| fault.enabled).cloned().collect(),
            manual_actions: self.manual_actions.clone(),
            changes: self.changes.iter().map(kept).collect(),
            settings_changes: self.settings_changes.clone(),
            timers_by_hand: self.timers_by_hand,
            clients: self.clients.clone(),
            consecutive_values: self.consecutive_values,
            ..Plan::calm(of_run(&self.votes()), self.seed)
        }
    }

    /// Returns whether the protocol guarantees a property in this scenario.
    #[must_use]
    pub fn promises(&self, property: &str) -> bool {
        self.entry.promises(property, &self.plan(), &self.settings)
    }

    /// Says what the real system does with settings that cannot work as intended. The run does the same, so this is a
    /// note and not one of the [warnings](Self::warnings).
    #[must_use]
    pub fn settings_warning(&self) -> Option<Witness> {
        self.successive_settings().find_map(|settings| self.warning_about(&settings))
    }

    pub(crate) fn warning_about(&self, settings: &Settings) -> Option<Witness> {
        self.entry.setup_warning?(&Setup::new(&self.rule(), &self.topology(), settings))
    }

    /// The quorum rules of the run: a single one for all nodes, or one per group, in which nodes outside the
    /// group have no weight.
    #[must_use]
    pub fn rules(&self) -> Vec<Rule> {
        let rule = self.rule();
        let groups = self.entry.groups(&Setup::new(&rule, &self.topology(), &self.settings));
        if groups.is_empty() { vec![rule] } else { groups }
    }

    /// Starts a run that checks the protocol's properties, and computes it up to its first event.
    #[must_use]
    pub fn run(&self) -> Box<dyn SimulatedRun> {
        if let Some(recording) = &self.recording {
            return (recording.start_playback)(self);
        }
        catalogue::open(self.entry, self.plan(), &self.settings, Time(self.duration.0))
    }

    /// Like [`Self::run`], for a run that is only measured. It is faster, because it keeps few checkpoints to seek from.
    pub(crate) fn run_to_measure(&self) -> Box<dyn SimulatedRun> {
        let mut run = self.run();
        run.thin_checkpoints();
        run
    }

    /// Returns the metrics that theory predicts for this configuration, with the values measured so far in `run`.
    #[must_use]
    pub fn figures(&self, run: &dyn SimulatedRun) -> Vec<PredictedMetric> {
        let (rule, topology) = (self.rule(), self.topology());
        let setup = Setup::new(&rule, &topology, &self.settings);
        self.entry.figures.map_or_else(Vec::new, |of| of(&setup, run))
    }
}

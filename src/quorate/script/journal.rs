//! Records every step (handler call) that scripted nodes have taken, and holds the JavaScript runtimes that execute
//! new steps.

use super::defect::{Defect, RUN_TOO_LARGE};
use super::node::Timer;
use super::sandbox::{Halt, HaltCause, JsRuntime};
use super::step::{NodeIdentity, ScriptState, ScriptStepResult};
use std::collections::BTreeMap;
use std::rc::Rc;

const DRIVER_JS: &str = include_str!("driver.js");
const DISK_JS: &str = include_str!("disk.js");

/// The journal size, in bytes, at which the run stops because it is too long.
const JOURNAL_BYTES_MAX: usize = 128 << 20;
/// The nominal size of a journal entry, excluding its effects and timers. Sizes are fixed, so that the journal's
/// limit is the same on every platform.
const NOMINAL_ENTRY_BYTES: usize = 512;
const NOMINAL_EFFECT_BYTES: usize = 96;
/// The maximum number of consecutive steps that a node may take without time advancing.
const ZERO_TIME_STEPS_MAX: u32 = 2_000;
/// The maximum number of steps that are replayed to show `node.state`.
const INSPECTION_REPLAY_STEPS_MAX: usize = 3_000;

/// The input that triggers one step of a scripted node.
pub(super) struct ScriptInput {
    /// The input in the JSON format that `driver.js` expects.
    pub(super) json: Rc<str>,
    pub(super) fired_timer: Option<Timer>,
    /// The number of consecutive timers, requests and self-addressed messages since time last advanced.
    pub(super) zero_time_steps: u32,
}

/// One recorded step of a node, with its input and outcome.
#[derive(Debug)]
pub(super) struct JournalEntry {
    pub(super) index: usize,
    /// The index of the node's previous step, or `None` if this step starts the node.
    previous_step: Option<usize>,
    pub(super) input: Rc<str>,
    pub(super) outcome: ScriptStepResult,
}

/// Cached JavaScript runtimes, each with the index of its last step, least recently used first.
type RuntimeCache = Vec<(usize, JsRuntime)>;

/// A script's source code, and the options for starting its runtimes.
#[derive(Default)]
struct Program {
    source: String,
    /// Whether to stop freezing stored log entries, which `disk.js` does to write the disk incrementally. This is
    /// set once the script touches a frozen entry, and new runtimes then write the whole disk.
    is_freezing_disabled: bool,
}

/// The recorded steps of all scripted nodes in a run.
#[derive(Default)]
pub(super) struct Journal {
    program: Program,
    pub(super) entries: Vec<Rc<JournalEntry>>,
    entry_by_input: BTreeMap<(Option<usize>, Rc<str>), usize>,
    runtimes: RuntimeCache,
    /// A separate runtime for inspecting state, because inspection can run the script's getters.
    inspection_runtimes: RuntimeCache,
    approx_bytes: usize,
    /// The steps that nodes have taken since a replay last collected them, including those that were already recorded.
    pub(super) replayed: Option<Vec<Rc<JournalEntry>>>,
}

impl Journal {
    pub(super) fn new(source: &str) -> Self {
        Self {
            program: Program { source: source.to_owned(), is_freezing_disabled: false },
            ..Self::default()
        }
    }

    pub(super) fn source(&self) -> &str {
        &self.program.source
    }

    pub(super) const fn is_full(&self) -> bool {
        self.approx_bytes > JOURNAL_BYTES_MAX
    }

    /// Returns the journal entry for handling `input` after the entry at index `previous_step`, and runs the script
    /// if there is none yet. `before` is the node's state before the input.
    pub(super) fn step(
        &mut self,
        member: NodeIdentity,
        previous_step: Option<usize>,
        before: &ScriptState,
        input: ScriptInput,
    ) -> Rc<JournalEntry> {
        let index =
            *self.entry_by_input.entry((previous_step, Rc::clone(&input.json))).or_insert(self.entries.len());
        if index == self.entries.len() {
            let mut outcome = ScriptStepResult::new(member, before.clone(), input.fired_timer);
            match self.execute_step(previous_step, &input, &mut outcome) {
                Ok(realm) => self.runtimes.push((index, realm)),
                Err(defect) => outcome.stop(before, &defect),
            }
            // Keep two runtimes per node, in case it has a twin. Any others belong to past incarnations.
            if self.runtimes.len() > 2 * member.node_count {
                self.runtimes.remove(0);
            }
            let parts = outcome.effects.len() + outcome.state.timers.len();
            self.approx_bytes +=
                NOMINAL_ENTRY_BYTES + input.json.len() + outcome.patched_bytes + NOMINAL_EFFECT_BYTES * parts;
            self.entries.push(Rc::new(JournalEntry { index, previous_step, input: input.json, outcome }));
        }
        if let Some(replayed) = &mut self.replayed {
            replayed.push(Rc::clone(&self.entries[index]));
        }
        Rc::clone(&self.entries[index])
    }

    fn execute_step(
        &mut self,
        earlier: Option<usize>,
        input: &ScriptInput,
        outcome: &mut ScriptStepResult,
    ) -> Result<JsRuntime, Defect> {
        if input.zero_time_steps > ZERO_TIME_STEPS_MAX {
            return Err(Defect::new(
                text!(
                    "simulated time cannot advance, because the node keeps triggering itself with \
                     messages, timers or redirects."
                ),
                "",
            ));
        }
        // The simulator checks only occasionally whether the journal is full.
        if self.approx_bytes > 2 * JOURNAL_BYTES_MAX {
            return Err(Defect::new(RUN_TOO_LARGE, JOURNAL_BYTES_MAX >> 20));
        }
        let (runtime, missed) = take_nearest_runtime(&mut self.runtimes, &self.entries, earlier);
        let answer = self.program.call(runtime, &missed, &input.json);
        let DriverResponse { runtime, call_log, thrown } = match answer {
            Err(Halt { cause: HaltCause::TouchedFrozenObject, .. }) => self.program.call(
                None,
                &take_nearest_runtime(&mut Vec::new(), &self.entries, earlier).1,
                &input.json,
            ),
            answer => answer,
        }?;
        self.approx_bytes += call_log.len();
        outcome.apply_calls(&call_log)?;
        if earlier.is_none() {
            let mut missing = call_log.lines().filter_map(|call| call.strip_prefix("missing\t0\t"));
            missing.try_for_each(|handler| check_missing_export(handler, &self.program.source))?;
        }
        thrown.map_or(Ok(runtime), |halt| Err(halt.into()))
    }

    /// Repeats the handler call at journal index `number` in a separate runtime, and returns the source line of the
    /// statement that `probe` selects (see `driver.js`).
    pub(super) fn find_line_with_probe(&self, number: usize, probe: &str) -> Option<u32> {
        let (entry, probe) = (self.entries.get(number)?, format!(r#"["probe",0,null,{probe}]"#));
        let (_, mut missed) = take_nearest_runtime(&mut Vec::new(), &self.entries, entry.previous_step);
        missed.insert(0, &probe);
        let mut program = Program { source: self.program.source.clone(), is_freezing_disabled: true };
        let DriverResponse { call_log, thrown, .. } = program.call(None, &missed, &entry.input).ok()?;
        let noted = call_log.lines().find_map(|call| call.strip_prefix("probe\t")?.trim_end().parse().ok());
        noted.or(thrown.map(|halt| halt.line))
    }

    /// Returns the formatted fields of `node.state` after a step, or `None` if that fails or needs too long a replay.
    pub(super) fn inspect_state(&mut self, entry: &JournalEntry) -> Option<Vec<(String, String)>> {
        let number = if entry.outcome.state.defect.is_some() { entry.previous_step? } else { entry.index };
        let (runtime, missed) =
            take_nearest_runtime(&mut self.inspection_runtimes, &self.entries, Some(number));
        if missed.len() > INSPECTION_REPLAY_STEPS_MAX {
            return None;
        }
        let DriverResponse { runtime, call_log, .. } =
            match self.program.call(runtime, &missed, r#"["inspect"]"#) {
                Err(Halt { cause: HaltCause::TouchedFrozenObject, .. }) => return self.inspect_state(entry),
                answer => answer.ok()?,
            };
        self.inspection_runtimes = vec![(number, runtime)];
        let fields = call_log.lines().find_map(|call| call.strip_prefix("state\t")?.split_once('\t'))?;
        serde_json::from_str(fields.1).ok()
    }
}

/// Reports a missing `export` if the script declares an otherwise unused function with the name of a missing handler.
fn check_missing_export(handler: &str, source: &str) -> Result<(), Defect> {
    let code = source.lines().map(|line| line.split("//").next().unwrap_or_default());
    let uses = code
        .flat_map(|line| line.split(|c: char| !c.is_alphanumeric()))
        .filter(|word| *word == handler)
        .count();
    let mut is_comment = false;
    let declares = |line: &str| {
        let was_comment = is_comment;
        is_comment = line.rfind("/*") > line.rfind("*/") || was_comment && !line.contains("*/");
        let head = line.trim_start_matches("async ").split('(').next().unwrap_or_default();
        !was_comment && head.trim_end().strip_prefix("function ") == Some(handler)
    };
    match source.lines().position(declares).filter(|_| uses == 1) {
        Some(line) => {
            Err(Defect::new(text!("`function {detail}` is missing the `export` keyword."), handler)
                .with_default_line(line as u32 + 1))
        }
        None => Ok(()),
    }
}

/// Removes and returns the cached runtime that is closest before `step`, if any, with the inputs that it must
/// replay, latest first.
fn take_nearest_runtime<'a>(
    realms: &mut RuntimeCache,
    entries: &'a [Rc<JournalEntry>],
    mut step: Option<usize>,
) -> (Option<JsRuntime>, Vec<&'a str>) {
    let mut missed = Vec::new();
    while let Some(number) = step {
        if let Some(place) = realms.iter().rposition(|(last, _)| *last == number) {
            return (Some(realms.remove(place).1), missed);
        }
        missed.push(&*entries[number].input);
        step = entries[number].previous_step;
    }
    (None, missed)
}

/// The result of passing one input to a JavaScript runtime.
struct DriverResponse {
    runtime: JsRuntime,
    call_log: String,
    /// The exception that ended the step, if any.
    thrown: Option<Halt>,
}

impl Program {
    /// Replays the `missed` inputs in the given runtime, or in a new one, and then passes it `input`.
    /// [`HaltCause::TouchedFrozenObject`] disables freezing in all new runtimes.
    fn call(
        &mut self,
        runtime: Option<JsRuntime>,
        missed: &[&str],
        input: &str,
    ) -> Result<DriverResponse, Halt> {
        let answer = runtime.map_or_else(|| self.start_runtime(), Ok).and_then(|mut runtime| {
            missed.iter().rev().try_for_each(|input| runtime.call(input).map(drop))?;
            let call_log = runtime.call(input)?;
            let has_thrown = call_log.ends_with("thrown\t0\t\n");
            match has_thrown.then(|| runtime.call(r#"["throw"]"#).err()).flatten() {
                Some(halt @ Halt { cause: HaltCause::TouchedFrozenObject, .. }) => Err(halt),
                thrown => Ok(DriverResponse { runtime, call_log, thrown }),
            }
        });
        self.is_freezing_disabled |=
            matches!(answer, Err(Halt { cause: HaltCause::TouchedFrozenObject, .. }));
        answer
    }

    fn start_runtime(&self) -> Result<JsRuntime, Halt> {
        let freeze = if self.is_freezing_disabled { "() => false" } else { "freeze" };
        // QuickJS would scan the files twice if they were in parentheses.
        let files = format!("const driver = {DRIVER_JS}, disk = {DISK_JS};");
        let driver = format!("(line, freeze) => {{ {files} return driver(line, disk({freeze})); }}");
        JsRuntime::open(&driver, &self.source)
    }
}

impl std::fmt::Debug for Journal {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "Journal({} steps)", self.entries.len())
    }
}

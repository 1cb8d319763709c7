//! Records every step (handler call) that scripted nodes have taken, and holds the JavaScript runtimes that execute
//! new steps.

use super::defect::{Defect, RUN_TOO_LARGE};
use super::node::Timer;
use super::sandbox::{Cause, Halt, Realm};
use super::step::{Member, Outcome, State};
use std::collections::BTreeMap;
use std::rc::Rc;

const DRIVER: &str = include_str!("driver.js");
const DISK: &str = include_str!("disk.js");

/// The journal size, in bytes, at which the run stops because it is too long.
const BYTES_MAX: usize = 128 << 20;
/// The nominal size of a journal entry, excluding its effects and timers. Sizes are fixed, so that the journal's
/// limit is the same on every platform.
const STEP_BYTES: usize = 512;
const EFFECT_BYTES: usize = 96;
/// The maximum number of consecutive steps that a node may take without time advancing.
const SPINS_MAX: u32 = 2_000;
/// The maximum number of steps that are replayed to show `node.state`.
const INSPECTED_MAX: usize = 3_000;

/// The input that triggers one step of a scripted node.
pub(super) struct Stimulus {
    /// The input in the JSON format that `driver.js` expects.
    pub(super) json: Rc<str>,
    pub(super) fired: Option<Timer>,
    /// The number of consecutive timers, requests and self-addressed messages since time last advanced.
    pub(super) spins: u32,
}

/// One recorded step of a node, with its input and outcome.
#[derive(Debug)]
pub(super) struct Page {
    /// The entry's index in the journal.
    pub(super) number: usize,
    /// The index of the node's previous step, or `None` if this step starts the node.
    earlier: Option<usize>,
    pub(super) input: Rc<str>,
    pub(super) outcome: Outcome,
}

/// Cached JavaScript runtimes, each with the index of its last step, least recently used first.
type Realms = Vec<(usize, Realm)>;

/// A script's source code, and the options for starting its runtimes.
#[derive(Default)]
struct Program {
    source: String,
    /// Whether to stop freezing stored log entries, which `disk.js` does to write the disk incrementally. This is
    /// set once the script touches a frozen entry, and new runtimes then write the whole disk.
    minds_freezing: bool,
}

/// The recorded steps of all scripted nodes in a run.
#[derive(Default)]
pub(super) struct Journal {
    program: Program,
    pub(super) pages: Vec<Rc<Page>>,
    known: BTreeMap<(Option<usize>, Rc<str>), usize>,
    realms: Realms,
    /// A separate runtime for inspecting state, because inspection can run the script's getters.
    inspected: Realms,
    bytes: usize,
}

impl Journal {
    pub(super) fn new(source: &str) -> Self {
        Self { program: Program { source: source.to_owned(), minds_freezing: false }, ..Self::default() }
    }

    pub(super) const fn is_full(&self) -> bool {
        self.bytes > BYTES_MAX
    }

    /// Returns the journal entry for handling `input` after the entry at index `previous_step`, and runs the script
    /// if there is none yet. `before` is the node's state before the input.
    pub(super) fn step(
        &mut self,
        member: Member,
        earlier: Option<usize>,
        before: &State,
        input: Stimulus,
    ) -> Rc<Page> {
        let number = *self.known.entry((earlier, Rc::clone(&input.json))).or_insert(self.pages.len());
        if number == self.pages.len() {
            let mut outcome = Outcome::new(member, before.clone(), input.fired);
            match self.interpret(earlier, &input, &mut outcome) {
                Ok(realm) => self.realms.push((number, realm)),
                Err(defect) => outcome.stop(before, &defect),
            }
            // Keep two runtimes per node, in case it has a twin. Any others belong to past incarnations.
            if self.realms.len() > 2 * member.nodes {
                self.realms.remove(0);
            }
            let parts = outcome.effects.len() + outcome.state.timers.len();
            self.bytes += STEP_BYTES + input.json.len() + outcome.patched_bytes + EFFECT_BYTES * parts;
            self.pages.push(Rc::new(Page { number, earlier, input: input.json, outcome }));
        }
        Rc::clone(&self.pages[number])
    }

    fn interpret(
        &mut self,
        earlier: Option<usize>,
        input: &Stimulus,
        outcome: &mut Outcome,
    ) -> Result<Realm, Defect> {
        if input.spins > SPINS_MAX {
            return Err(Defect::new(
                text!(
                    "simulated time cannot advance, because the node keeps triggering itself with \
                     messages, timers or redirects."
                ),
                "",
            ));
        }
        // The simulator checks only occasionally whether the journal is full.
        if self.bytes > 2 * BYTES_MAX {
            return Err(Defect::new(RUN_TOO_LARGE, BYTES_MAX >> 20));
        }
        let (realm, missed) = nearest(&mut self.realms, &self.pages, earlier);
        let answer = self.program.call(realm, &missed, &input.json);
        let Answer { realm, list, thrown } = match answer {
            Err(Halt { cause: Cause::Frozen, .. }) => {
                self.program.call(None, &nearest(&mut Vec::new(), &self.pages, earlier).1, &input.json)
            }
            answer => answer,
        }?;
        self.bytes += list.len();
        outcome.read(&list)?;
        if earlier.is_none() {
            let mut missing = list.lines().filter_map(|call| call.strip_prefix("missing\t0\t"));
            missing.try_for_each(|handler| refuse_unexported(handler, &self.program.source))?;
        }
        thrown.map_or(Ok(realm), |halt| Err(halt.into()))
    }

    /// Repeats the handler call at journal index `number` in a separate runtime, and returns the source line of the
    /// statement that `probe` selects (see `driver.js`).
    pub(super) fn probe(&self, number: usize, probe: &str) -> Option<u32> {
        let (page, probe) = (self.pages.get(number)?, format!(r#"["probe",0,null,{probe}]"#));
        let (_, mut missed) = nearest(&mut Vec::new(), &self.pages, page.earlier);
        missed.insert(0, &probe);
        let mut program = Program { source: self.program.source.clone(), minds_freezing: true };
        let Answer { list, thrown, .. } = program.call(None, &missed, &page.input).ok()?;
        let noted = list.lines().find_map(|call| call.strip_prefix("probe\t")?.trim_end().parse().ok());
        noted.or(thrown.map(|halt| halt.line))
    }

    /// Returns the formatted fields of `node.state` after a step, or `None` if that fails or needs too long a replay.
    pub(super) fn state(&mut self, page: &Page) -> Option<Vec<(String, String)>> {
        let number = if page.outcome.state.defect.is_some() { page.earlier? } else { page.number };
        let (realm, missed) = nearest(&mut self.inspected, &self.pages, Some(number));
        if missed.len() > INSPECTED_MAX {
            return None;
        }
        let Answer { realm, list, .. } = match self.program.call(realm, &missed, r#"["inspect"]"#) {
            Err(Halt { cause: Cause::Frozen, .. }) => return self.state(page),
            answer => answer.ok()?,
        };
        self.inspected = vec![(number, realm)];
        let fields = list.lines().find_map(|call| call.strip_prefix("state\t")?.split_once('\t'))?;
        serde_json::from_str(fields.1).ok()
    }
}

/// Reports a missing `export` if the script declares an otherwise unused function with the name of a missing handler.
fn refuse_unexported(handler: &str, source: &str) -> Result<(), Defect> {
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
                .at(line as u32 + 1))
        }
        None => Ok(()),
    }
}

/// Removes and returns the cached runtime that is closest before `step`, if any, with the inputs that it must
/// replay, latest first.
fn nearest<'a>(
    realms: &mut Realms,
    pages: &'a [Rc<Page>],
    mut step: Option<usize>,
) -> (Option<Realm>, Vec<&'a str>) {
    let mut missed = Vec::new();
    while let Some(number) = step {
        if let Some(place) = realms.iter().rposition(|(last, _)| *last == number) {
            return (Some(realms.remove(place).1), missed);
        }
        missed.push(&*pages[number].input);
        step = pages[number].earlier;
    }
    (None, missed)
}

/// The result of passing one input to a JavaScript runtime.
struct Answer {
    realm: Realm,
    list: String,
    /// The exception that ended the step, if any.
    thrown: Option<Halt>,
}

impl Program {
    /// Replays the `missed` inputs in the given runtime, or in a new one, and then passes it `input`.
    /// [`HaltCause::TouchedFrozenObject`] disables freezing in all new runtimes.
    fn call(&mut self, realm: Option<Realm>, missed: &[&str], input: &str) -> Result<Answer, Halt> {
        let answer = realm.map_or_else(|| self.open(), Ok).and_then(|mut realm| {
            missed.iter().rev().try_for_each(|input| realm.call(input).map(drop))?;
            let list = realm.call(input)?;
            let has_thrown = list.ends_with("thrown\t0\t\n");
            match has_thrown.then(|| realm.call(r#"["throw"]"#).err()).flatten() {
                Some(halt @ Halt { cause: Cause::Frozen, .. }) => Err(halt),
                thrown => Ok(Answer { realm, list, thrown }),
            }
        });
        self.minds_freezing |= matches!(answer, Err(Halt { cause: Cause::Frozen, .. }));
        answer
    }

    fn open(&self) -> Result<Realm, Halt> {
        let freeze = if self.minds_freezing { "() => false" } else { "freeze" };
        // QuickJS would scan the files twice if they were in parentheses.
        let files = format!("const driver = {DRIVER}, disk = {DISK};");
        let driver = format!("(line, freeze) => {{ {files} return driver(line, disk({freeze})); }}");
        Realm::open(&driver, &self.source)
    }
}

impl std::fmt::Debug for Journal {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "Journal({} steps)", self.pages.len())
    }
}

//! The steps that the nodes of a run have taken, and the interpreters that can take further ones.

use super::defect::{Defect, RUN_TOO_LARGE};
use super::node::Timer;
use super::sandbox::{Cause, Halt, Realm};
use super::step::{Member, Outcome, State};
use std::collections::BTreeMap;
use std::rc::Rc;

const DRIVER: &str = include_str!("driver.js");
const DISK: &str = include_str!("disk.js");

/// The size of a journal at which its run stops as too long, in bytes.
const BYTES_MAX: usize = 128 << 20;
/// The size that counts for a step, and for each of its effects and timers. It must not depend on the target.
const STEP_BYTES: usize = 512;
const EFFECT_BYTES: usize = 96;
/// The most steps in a row that a node takes at one moment.
const SPINS_MAX: u32 = 2_000;
/// The most steps that are replayed to show `node.state`.
const INSPECTED_MAX: usize = 3_000;

/// An input of a node.
pub(super) struct Stimulus {
    /// The input as the driver takes it.
    pub(super) json: Rc<str>,
    pub(super) fired: Option<Timer>,
    /// The number of timers, requests and own messages in a row since time last passed.
    pub(super) spins: u32,
}

/// A step after a certain history.
#[derive(Debug)]
pub(super) struct Page {
    /// Its index in the journal.
    pub(super) number: usize,
    /// The step before it; `None` for a start.
    earlier: Option<usize>,
    pub(super) input: Rc<str>,
    pub(super) outcome: Outcome,
}

/// Realms, each with the step that it took last. The one that was used last comes last.
type Realms = Vec<(usize, Realm)>;

/// A script, and how its realms are opened.
#[derive(Default)]
struct Program {
    source: String,
    /// Whether it has touched an entry that `disk.js` had frozen. New realms then freeze nothing, and write the whole disk.
    minds_freezing: bool,
}

/// All steps of a run.
#[derive(Default)]
pub(super) struct Journal {
    program: Program,
    pub(super) pages: Vec<Rc<Page>>,
    known: BTreeMap<(Option<usize>, Rc<str>), usize>,
    realms: Realms,
    /// Looking at a state can run the script's getters, so it has a realm that the run never uses.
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

    /// The step that follows another, after which the node was in the state `before`.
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
            // Each node may have a twin. The others belong to lives that have ended.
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
        // The run only asks now and then whether the journal is full.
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

    /// Repeats a step in a separate realm with a probe of `driver.js`, and returns the line that the probe finds.
    pub(super) fn probe(&self, number: usize, probe: &str) -> Option<u32> {
        let (page, probe) = (self.pages.get(number)?, format!(r#"["probe",0,null,{probe}]"#));
        let (_, mut missed) = nearest(&mut Vec::new(), &self.pages, page.earlier);
        missed.insert(0, &probe);
        let mut program = Program { source: self.program.source.clone(), minds_freezing: true };
        let Answer { list, thrown, .. } = program.call(None, &missed, &page.input).ok()?;
        let noted = list.lines().find_map(|call| call.strip_prefix("probe\t")?.trim_end().parse().ok());
        noted.or(thrown.map(|halt| halt.line))
    }

    /// The fields of `node.state` after a step, as texts; `None` if that takes too long, or fails.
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

/// A function that is named like a handler which the script lacks, and that nothing uses, was meant to be exported.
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

/// Takes the realm that is nearest before a step, if there is one, and lists the inputs since, the latest first.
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

/// What a realm has done with an input.
struct Answer {
    realm: Realm,
    list: String,
    /// The error that has ended the list.
    thrown: Option<Halt>,
}

impl Program {
    /// Hands a realm, or else a new one, the inputs that it has missed and then `input`. After [`Cause::Frozen`],
    /// a new realm will not halt for that cause.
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

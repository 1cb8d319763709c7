//! The opponent of a goal, which is a sweep of faults. The goal's claims must hold in every run of the sweep.
//!
//! ```json
//! {"faults": [[], [{"crash": "S1", "from": 300}], [{"partition": [["S1", "S2"]], "from": 300}]],
//!  "repeat": 5, "every": 20, "seeds": 2}
//! ```

use crate::model::{Span, Time};
use crate::scenario::format::fault::FAULTS_FORM;
use crate::scenario::format::form::*;
use crate::scenario::format::reader::format_ms;
use crate::scenario::{ATTACKS_MAX, DURATION_MAX, FAULTS_MAX, FoundInput};
use crate::sim::Fault;
use serde_json::Value;

/// The scenario fields that each attack sets, whatever the reader's copy has in them.
pub(super) const ATTACK_FIELDS: [&str; 2] = ["faults", "seed"];

/// The attacks that a reader's repair must survive.
#[derive(Clone, Debug, PartialEq)]
pub struct Attacks {
    /// The faults of each kind of attack. They are kept as JSON, because a choice may move nodes between sites.
    pub faults: Vec<Value>,
    /// How many times each kind of attack is made, each time `every` later.
    pub repeat: u32,
    /// The time between two repetitions.
    pub every: Span,
    /// The number of seeds with which each attack is made.
    pub seeds: u32,
}

impl Attacks {
    /// Returns the scenario of each attack on `repair`, a copy of `lesson`. Its faults are added to the lesson's.
    ///
    /// # Errors
    /// Fails if a fault is not valid for `repair`, or begins too late to happen.
    pub fn against(&self, lesson: &Scenario, repair: &Scenario) -> Result<Vec<Scenario>, InputError> {
        let (repair, mut runs) =
            (Scenario { start: lesson.start, ..repair.without_annotations() }, Vec::new());
        for (index, written) in self.faults.iter().enumerate() {
            let place = JsonCursor::with_path(&format!("attacks.faults[{index}]"), written);
            let own = FAULTS_FORM.read(&place, &repair)?;
            if lesson.faults.len() + own.len() > FAULTS_MAX {
                return Err(place.error(words!("at most {FAULTS_MAX} faults, with the lesson's", FAULTS_MAX)));
            }
            for count in 0..if own.is_empty() { 1 } else { self.repeat } {
                let later = |at: Time| at + Span(self.every.0 * u64::from(count));
                let moved = own.iter().map(|fault| Fault {
                    from: later(fault.from),
                    until: fault.until.map(later),
                    ..fault.clone()
                });
                if let Some(late) = moved.clone().find(|fault| fault.from.0 >= repair.duration.0) {
                    let [at, end] = [Span(late.from.0), repair.duration].map(format_ms);
                    return Err(InputError {
                        found: FoundInput::Value(words!("a fault at {at} ms", at)),
                        ..place.error(words!("faults that begin before the run ends at {end} ms", end))
                    });
                }
                let faults = Vec::from_iter(lesson.faults.iter().cloned().chain(moved));
                runs.extend((0..self.seeds).map(|offset| Scenario {
                    faults: faults.clone(),
                    seed: lesson.seed.wrapping_add(offset.into()),
                    ..repair.clone()
                }));
            }
        }
        Ok(runs)
    }
}

object! {
    /// A sweep of faults.
    pub(super) struct AttacksForm: Attacks, |fields, run|
    [Attacks { faults, repeat, every, seeds }] => {
        /// The kinds of attack, each a list of faults. An empty list is a run without an attack.
        faults: ListForm(UncheckedFaultsForm, 1, ATTACKS_MAX as usize);
        /// How many times each kind of attack is made.
        repeat: IntegerForm(1, ATTACKS_MAX).or(1),
            wrong if faults.len() as u32 * repeat > ATTACKS_MAX => describe_attack_limit();
        /// How much later each repetition begins than the one before.
        every: DurationForm(Span::ms(1), DURATION_MAX).or(Span::ms(10));
        /// The number of seeds with which each attack is made, counting up from the scenario's.
        seeds: IntegerForm(1, ATTACKS_MAX).or(1),
            wrong if faults.len() as u32 * repeat * seeds > ATTACKS_MAX => describe_attack_limit();
    }
}

forms! {
    /// A list of faults that is checked when it is used.
    struct UncheckedFaultsForm: Value {
        read(place, _) => place.read_list(0, FAULTS_MAX).map(|_| place.value().cloned().unwrap_or_default());
        write(faults, _) => faults.clone().into();
        schema(run) => FAULTS_FORM.schema(run);
    }
}

fn describe_attack_limit() -> LocalizedText {
    words!("small enough for at most {ATTACKS_MAX} attacks in all", ATTACKS_MAX)
}

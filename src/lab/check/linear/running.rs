//! An online linearizability checker, which updates its verdict after every invocation and return.
//!
//! It combines two methods. Tracking an object's possible [configurations](super::configurations) works if few
//! operations overlap. Tracking a register's [zones](super::zones) works for any number of overlapping operations,
//! provided that the written values are distinct. If neither works, the object is undecided until a response
//! reveals its contents or, for an object with several keys, until no operation is pending. Other objects are not
//! affected.

use super::configurations::{Configurations, Pending, Standing};
use super::explained::explained_briefly;
use super::verdict::Failure;
use super::why::Why;
use super::zones::{Fits, Zones};
use super::{Answer, Call, Datum, Doing, Model, Object};
use std::collections::{BTreeMap, BTreeSet};

/// Whether the history observed so far is linearizable.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum SoFar {
    /// Some order of the operations explains all responses so far.
    Linearizable,
    /// The check is inconclusive, because too many operations on one object overlap.
    Undecided,
    /// The history is not linearizable, and later events cannot change this.
    Not,
}

/// The checker's state for one object, which is a key or a group of keys that are written together.
#[derive(Clone, Debug)]
struct Track {
    run: Configurations,
    /// The indices of the operations on this object.
    places: Vec<u32>,
    /// The event number of the last return of an operation that may have changed the object.
    changed: u64,
    /// The pending operation, if it has not overlapped any other operation so far.
    alone: Option<u32>,
    /// What is known about the violation, once the object is found not to be linearizable.
    why: Option<Why>,
    /// The operation whose response last allowed the check to restart, and the value that it revealed.
    shown: Option<(u32, Datum)>,
}

impl Track {
    fn new(object: &Object) -> Self {
        let run = Configurations::new(object.first());
        Self { run, places: Vec::new(), changed: 0, alone: None, why: None, shown: None }
    }

    /// Applies the result of the fast check for unique values (the zone check) to a finished operation. Records a
    /// conflict, or disables that check if a value was duplicated.
    fn hear(&mut self, zones: &mut Option<Zones>, said: Option<Fits>, place: u32) {
        match said {
            None | Some(Ok(Ok(()))) => {}
            Some(Ok(Err(clash))) => {
                self.why.get_or_insert(Why { stuck: Some(place), clash: Some(clash), deepest: 0 });
            }
            Some(Err(_)) => *zones = None,
        }
    }
}

/// Checks a history for linearizability while it is being recorded.
///
/// Events must be reported in the order in which they happen. Only this order affects the verdict. Their times are
/// only used to report when each operation takes effect.
///
/// ```
/// use quorate_lab::check::linear::{Answer, Datum, Doing, Lineariser, Model, Object, SoFar};
/// let mut run = Lineariser::new(Object::new(Model::Register));
/// let write = run.called(10, 0, 0, Doing::Write(Datum(7)));
/// let read = run.called(11, 1, 0, Doing::Read);
/// assert_eq!(run.returned(15, read, Answer::Value(Datum(7))), SoFar::Linearizable);
/// assert_eq!(run.points(), [Some(10), Some(11)]);
/// let late = run.called(16, 2, 0, Doing::Read);
/// assert_eq!(run.returned(17, late, Answer::Value(Datum::NIL)), SoFar::Not);
/// assert_eq!(run.failure().map(|failure| failure.unordered), Some(vec![read, late]));
/// # let _ = write;
/// ```
#[derive(Clone, Debug)]
pub struct Lineariser {
    object: Object,
    keys: BTreeMap<u32, Track>,
    /// Maps each key that was merged into another key's object to the key that represents that object.
    joined: BTreeMap<u32, u32>,
    /// For each key, the state of the fast check for registers with unique values, or `None` while the key's
    /// written values are not distinct.
    registers: BTreeMap<u32, Option<Zones>>,
    calls: Vec<Call>,
    /// The time of each event, indexed by event number. `event_numbers` holds the numbers of each operation's
    /// invocation and return.
    pub(super) moments: Vec<u64>,
    numbers: Vec<(u64, Option<u64>)>,
    /// Whether each operation turned out not to have happened.
    pub(super) void: Vec<bool>,
    /// The work limit for handling one invocation or response, measured as the total size of the search states copied.
    effort: u64,
    copied: u64,
    /// The objects for which the check is currently inconclusive.
    undecided: BTreeSet<u32>,
    is_broken: bool,
}

/// The default limit on the linearizability checker's work for one response, measured as the total size of the
/// search states copied. This takes a few milliseconds at most.
pub const EFFORT_MAX: u64 = 1 << 13;

/// An inconclusive check is only restarted if at most this many operations are pending.
const FEW: usize = 8;

impl Lineariser {
    /// Creates a checker with an empty history and the default work limit.
    #[must_use]
    pub fn new(object: Object) -> Self {
        Self::with(object, EFFORT_MAX)
    }

    /// Creates a checker that may copy search states of total size `work_per_event_max` for each invocation or
    /// response.
    #[must_use]
    pub fn with(object: Object, effort: u64) -> Self {
        Self {
            object,
            keys: BTreeMap::new(),
            joined: BTreeMap::new(),
            registers: BTreeMap::new(),
            calls: Vec::with_capacity(super::CALLS),
            moments: Vec::new(),
            numbers: Vec::new(),
            void: Vec::new(),
            effort,
            copied: 0,
            undecided: BTreeSet::new(),
            is_broken: false,
        }
    }

    /// Records an invocation by `process`, and returns the operation's index in invocation order.
    pub fn called(&mut self, at: u64, process: u32, key: u32, doing: Doing) -> u32 {
        if let Doing::Both { other, .. } = doing {
            self.join(key, other);
        }
        let place = self.calls.len() as u32;
        self.calls.push(Call { process, key, doing, called: at, returned: None });
        self.numbers.push((self.moments.len() as u64, None));
        self.moments.push(at);
        self.void.push(false);
        let call = self.numbered_call(place);
        for key in registers(&call) {
            let zones = self.registers.entry(key).or_insert_with(|| Zones::new(&self.object));
            if zones.as_mut().is_some_and(|zones| zones.called(&self.object, place, &call).is_err()) {
                *zones = None;
            }
        }
        let object = self.known_as(key);
        let track = self.keys.entry(object).or_insert_with(|| Track::new(&self.object));
        track.places.push(place);
        track.alone = track.run.is_idle().then_some(place);
        let pending = Pending { place, process, key, doing };
        track.run.called(&mut self.object, pending, self.effort, &mut self.copied);
        self.judge(object);
        place
    }

    /// Returns an operation with its times replaced by event numbers, because only the order of events matters.
    fn numbered_call(&self, place: u32) -> Call {
        let (call, (called, returned)) = (self.calls[place as usize], self.numbers[place as usize]);
        let returned = call.returned.zip(returned).map(|((_, told), at)| (at, told));
        Call { called, returned, ..call }
    }

    fn known_as(&self, key: u32) -> u32 {
        self.joined.get(&key).copied().unwrap_or(key)
    }

    /// Merges the objects of two keys into one, and rechecks all of their operations together.
    fn join(&mut self, one: u32, other: u32) {
        let (one, other) = (self.known_as(one), self.known_as(other));
        if one == other {
            return;
        }
        self.joined.values_mut().filter(|known| **known == other).for_each(|known| *known = one);
        self.joined.insert(other, one);
        let mut track = Track::new(&self.object);
        for before in [one, other].into_iter().filter_map(|key| self.keys.remove(&key)) {
            track.places.extend(before.places);
            track.why = track.why.or(before.why);
        }
        self.undecided.remove(&other);
        track.places.sort_unstable();
        let mut events = Vec::new();
        for place in track.places.iter().filter(|place| !self.void[**place as usize]) {
            let call = self.numbered_call(*place);
            events.push((call.called, *place, None));
            events.extend(call.returned.map(|(at, told)| (at, *place, Some(told))));
        }
        events.sort_by_cached_key(|(at, ..)| *at);
        for (_, place, told) in events {
            let Call { process, key, doing, .. } = self.calls[place as usize];
            let (run, object) = (&mut track.run, &mut self.object);
            match told {
                None => {
                    run.called(object, Pending { place, process, key, doing }, self.effort, &mut self.copied)
                }
                Some(told) => run.returned(object, place, told, self.effort, &mut self.copied),
            }
        }
        if track.run.standing() == Standing::Broken {
            track.why.get_or_insert(Why::default());
        }
        self.keys.insert(one, track);
        self.judge(one);
    }

    /// Records that an operation returned with the given response. Does nothing if the operation is not pending.
    pub fn returned(&mut self, at: u64, place: u32, told: Answer) -> SoFar {
        let now = self.moments.len() as u64;
        let Some(call) = self.under_way(place) else { return self.so_far() };
        call.returned = Some((at, told));
        self.numbers[place as usize].1 = Some(now);
        self.moments.push(at);
        let call = self.numbered_call(place);
        let Call { process, key, doing, called, .. } = call;
        let object = self.known_as(key);
        let Some(track) = self.keys.get_mut(&object) else { return self.so_far() };
        for key in registers(&call) {
            let zones = self.registers.entry(key).or_default();
            let said = zones.as_mut().map(|known| known.returned(&self.object, place, &call, told, now));
            track.hear(zones, said, place);
        }
        // A check that becomes inconclusive at this event can only restart at a later event.
        let is_lost = track.run.standing() == Standing::Lost;
        track.run.returned(&mut self.object, place, told, self.effort, &mut self.copied);
        if track.run.standing() == Standing::Broken {
            track.why.get_or_insert(Why { stuck: Some(place), ..Why::default() });
        }
        let is_alone = track.alone.take() == Some(place);
        let is_one = !self.joined.values().any(|known| *known == object);
        if is_one
            && track.run.standing() != Standing::Broken
            && called >= track.changed
            && let Some(state) = self.object.reveals(process, key, doing, told)
        {
            let zones = self.registers.entry(key).or_default();
            let is_sure = zones.as_mut().is_some_and(Zones::is_sure);
            if is_lost && !is_sure && track.run.under_way().count() <= FEW {
                track.run.restart(state);
                let is_written = self.object.model() != Model::Once;
                let value = self.object.holds(key, state).filter(|_| is_written);
                track.shown = value.map(|value| (place, value));
            }
            if is_alone && track.run.standing() == Standing::Fits {
                match zones {
                    Some(zones) => zones.trust(),
                    None => {
                        *zones = self
                            .object
                            .holds(key, state)
                            .and_then(|value| Zones::holding(&self.object, value))
                    }
                }
            }
        }
        if !self.object.observes(doing, told) {
            track.changed = now;
        }
        self.judge(object);
        self.so_far()
    }

    /// Records that an operation was rejected and had no effect. Does nothing if the operation is not pending.
    pub fn refused(&mut self, place: u32) -> SoFar {
        let Some(call) = self.under_way(place).copied() else { return self.so_far() };
        self.void[place as usize] = true;
        let object = self.known_as(call.key);
        let Some(track) = self.keys.get_mut(&object) else { return self.so_far() };
        for key in registers(&call) {
            let zones = self.registers.entry(key).or_default();
            let said = zones.as_mut().map(|known| known.refused(&self.object, place, call.doing));
            track.hear(zones, said, place);
        }
        track.run.refused(place);
        if track.run.standing() == Standing::Broken {
            track.why.get_or_insert(Why::default());
        }
        self.judge(object);
        self.so_far()
    }

    fn under_way(&mut self, place: u32) -> Option<&mut Call> {
        let is_void = self.void.get(place as usize).copied().unwrap_or_default();
        self.calls.get_mut(place as usize).filter(|call| call.returned.is_none() && !is_void)
    }

    /// Updates the verdict on an object after an event.
    fn judge(&mut self, object: u32) {
        let Some(track) = self.keys.get(&object) else { return };
        let is_decided = match track.run.standing() {
            Standing::Fits | Standing::Broken => true,
            Standing::Lost => {
                let is_one = !self.joined.values().any(|known| *known == object);
                let zones = self.registers.get_mut(&object).and_then(Option::as_mut);
                is_one && zones.is_some_and(Zones::is_sure)
            }
        };
        self.is_broken |= track.why.is_some();
        if is_decided {
            self.undecided.remove(&object);
        } else {
            self.undecided.insert(object);
        }
    }

    /// Returns whether the history recorded so far is linearizable.
    #[must_use]
    pub fn so_far(&self) -> SoFar {
        match (self.is_broken, self.undecided.is_empty()) {
            (true, _) => SoFar::Not,
            (false, false) => SoFar::Undecided,
            (false, true) => SoFar::Linearizable,
        }
    }

    /// Returns the shared object, such as a register, that the history is checked against.
    #[must_use]
    pub const fn object(&self) -> &Object {
        &self.object
    }

    /// All operations, in the order of their calls.
    #[must_use]
    pub fn calls(&self) -> &[Call] {
        &self.calls
    }

    /// Returns the total size of the search states copied so far, which accounts for most of the checker's work.
    #[must_use]
    pub const fn copied(&self) -> u64 {
        self.copied
    }

    /// Returns each operation's earliest linearization point in a valid order. An entry is `None` if the operation
    /// has not taken effect yet, or if no valid order is known for its key.
    #[must_use]
    pub fn points(&self) -> Vec<Option<u64>> {
        let mut points = vec![None; self.calls.len()];
        for (at, place) in self.timed() {
            points[place as usize] = Some(at);
        }
        points
    }

    /// Returns the operations that have taken effect so far, sorted by their times in [`Lineariser::points`].
    #[must_use]
    pub fn order(&self) -> Vec<u32> {
        self.timed().into_iter().map(|(_, place)| place).collect()
    }

    /// Returns the time at which each operation takes effect and its index, in linearization order.
    fn timed(&self) -> Vec<(u64, u32)> {
        let (mut timed, calls) = (Vec::new(), self.numbered());
        for (object, track) in &self.keys {
            if track.why.is_some() {
                continue;
            }
            let zones = self.registers.get(object).and_then(Option::as_ref);
            let order = track.run.order(&self.calls);
            let order = order.or_else(|| zones?.order(&self.object, &calls, &self.happened(track)));
            let mut now = 0;
            for place in order.unwrap_or_default() {
                now = self.calls[place as usize].called.max(now);
                timed.push((now, place));
            }
        }
        // The sort is stable, so operations on the same key keep their order.
        timed.sort_by_cached_key(|(at, _)| *at);
        timed
    }

    /// Returns all operations with their times replaced by event numbers, because only the order of events matters.
    pub(super) fn numbered(&self) -> Vec<Call> {
        (0..self.calls.len() as u32).map(|place| self.numbered_call(place)).collect()
    }

    /// Returns the indices of the operations on an object, excluding rejected ones.
    fn happened(&self, track: &Track) -> Vec<u32> {
        track.places.iter().copied().filter(|place| !self.void[*place as usize]).collect()
    }

    /// Returns the violation, if there is one. If several keys are not linearizable, returns the earliest
    /// violation. This runs another search, so it is slower than reading the verdict.
    #[must_use]
    pub fn failure(&self) -> Option<Failure> {
        let mut calls = self.numbered();
        let failures = self.keys.values().filter_map(|track| {
            let why = track.why.clone()?;
            let mut places = self.happened(track);
            let start = track.shown.map(|(shown, _)| calls[shown as usize].called);
            let matters = |place: &u32| {
                start.is_none_or(|start| calls[*place as usize].returned.is_none_or(|(at, _)| at > start))
            };
            // Ignore the operations that finished before the check restarted, unless the conflict involves one of them.
            let shown = track.shown.filter(|_| why.clash.iter().flatten().all(matters));
            if let Some((shown, value)) = shown {
                places.retain(matters);
                // Treat the operation that revealed the value as a write of that value.
                let call = &mut calls[shown as usize];
                call.doing = Doing::Write(value);
                call.returned = call.returned.map(|(at, _)| (at, Answer::Done));
            }
            let mut failure = explained_briefly(&self.object, &calls, &places, why)?;
            if let Some((shown, _)) = shown.filter(|(shown, _)| !failure.unordered.contains(shown)) {
                failure.unordered.push(shown);
                failure.unordered.sort_by_cached_key(|place| calls[*place as usize].called);
            }
            Some(failure)
        });
        failures.min_by_key(|failure| self.numbers[failure.stuck as usize].1)
    }
}

/// Returns the keys that an operation accesses.
fn registers(call: &Call) -> impl Iterator<Item = u32> + use<> {
    let other = if let Doing::Both { other, .. } = call.doing { Some(other) } else { None };
    std::iter::once(call.key).chain(other.filter(|other| *other != call.key))
}

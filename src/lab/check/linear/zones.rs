//! Checks the history of a register in log-linear time, provided that all written values are distinct (Gibbons and
//! Korach, *Testing Shared Memories*, 1997, §4).
//!
//! Problem: the order of overlapping writes is unknown, and there are too many orders to try.
//!
//! Idea: the operation that writes a value and the operations that observe it form a *cluster*. A cluster is
//! contiguous in any valid order, because no value is written twice. A compare-and-set, an append that was read, or
//! a decided proposal directly follows the value that it found, which links clusters into a *chain*. Only two times
//! matter for a chain: its first return, by which it must have begun, and its last invocation, before which it
//! cannot end. The interval between them is its *zone*. A chain must precede another if its first return is before
//! the other's last invocation. The history is linearizable if and only if no two chains must each precede the
//! other, and the chains can then be sorted by the start of their zones. Zones only widen as the history grows, so
//! each event only needs a comparison with the neighbouring zones.
//!
//! Limitation: a failed compare-and-set does not reveal which value it found. It stays unresolved until it is
//! consistent with every possible order.

use super::appends::{Appends, Repeated};
use super::{Answer, Call, Datum, Doing, Model, Object};
use std::collections::BTreeMap;

/// An event time, and the operation that was invoked or returned at that time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Mark {
    at: u64,
    place: u32,
}

/// A sentinel for a missing index into the operations, the value clusters or the cluster chains.
const NONE: u32 = u32::MAX;
const START: Mark = Mark { at: 0, place: NONE };
/// The number of most recent unresolved compare-and-sets that are rechecked whenever a value is observed.
const RECENT: usize = 64;
const NEVER: Mark = Mark { at: u64::MAX, place: NONE };

/// The value that the register must have held immediately before a write, such as the expected value of a
/// compare-and-set.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Needs {
    Nothing,
    Value(Datum),
    Cluster(u32),
}

/// A value, with the operations that write and observe it.
#[derive(Clone, Copy, Debug)]
struct Cluster {
    /// The operation that writes the value, and its invocation time.
    writer: Mark,
    needs: Needs,
    /// The index of the chain of directly consecutive values that contains this value, or [`NO_INDEX`] until the
    /// value is known to have been written.
    chain: u32,
    before: u32,
    after: u32,
    /// The first return of an operation that writes or sees the value.
    first: Mark,
    /// The last call of an operation that writes or sees the value.
    last: Mark,
    /// The earliest return of an operation on a value that follows this value in its chain. By then, this value
    /// must have been overwritten.
    over: Mark,
}

impl Cluster {
    const fn new(writer: Mark, needs: Needs) -> Self {
        Self {
            writer,
            needs,
            chain: NONE,
            before: NONE,
            after: NONE,
            first: NEVER,
            last: writer,
            over: NEVER,
        }
    }
}

/// A sequence of register values that must directly follow each other, for example because of compare-and-sets,
/// with the time bounds of their operations.
#[derive(Clone, Copy, Debug)]
struct Chain {
    head: u32,
    first: Mark,
    last: Mark,
}

/// A compare-and-set that failed because the register did not hold the value of `expected_cluster`.
#[derive(Clone, Copy, Debug)]
struct Doubt {
    not: u32,
    called: Mark,
    returned: u64,
}

/// The indices of operations whose responses contradict each other.
pub(super) type Clash = Vec<u32>;

/// The result of checking a response. The inner error lists conflicting operations, and the outer error means that
/// the zone check does not apply.
pub(super) type Fits = Result<Result<(), Clash>, Repeated>;

const FITS: Fits = Ok(Ok(()));

/// Incrementally checks that a register with unique written values is linearizable, by comparing the time interval
/// (zone) that each value occupies. All times are event numbers.
#[derive(Clone, Debug)]
pub(super) struct Zones {
    is_once: bool,
    first: Datum,
    known: BTreeMap<Datum, u32>,
    /// The index of written and appended strings, which is created at the first append.
    appends: Option<Appends>,
    /// Whether the register's history so far contains a compare-and-set.
    compares: bool,
    clusters: Vec<Cluster>,
    chains: Vec<Chain>,
    /// The indices of the value chains that must occupy the register for a whole interval, from their first return
    /// to their last invocation (a forward zone), keyed by that return time. These intervals do not overlap.
    lasting: BTreeMap<u64, u32>,
    /// The indices of the value chains whose operations all overlap in time (a backward zone), keyed by the time of
    /// their first return.
    brief: BTreeMap<u64, u32>,
    /// The completed appends that have not been read yet, keyed by return time.
    unread: BTreeMap<u64, u32>,
    doubts: Vec<Doubt>,
    /// Whether there were earlier operations that are not recorded here.
    is_late: bool,
}

impl Zones {
    /// Creates a checker for a register with its initial value, or returns `None` if the object is not a register.
    pub(super) fn new(object: &Object) -> Option<Self> {
        let is_register = matches!(
            object.model(),
            Model::Register | Model::CasRegister | Model::Kv | Model::Store | Model::Once
        );
        let mut clusters = Vec::with_capacity(super::CLUSTERS);
        clusters.push(Cluster { chain: 0, first: START, ..Cluster::new(START, Needs::Nothing) });
        is_register.then(|| Self {
            is_once: object.model() == Model::Once,
            first: object.initial(),
            known: BTreeMap::from([(object.initial(), 0)]),
            appends: None,
            compares: false,
            clusters,
            chains: vec![Chain { head: 0, first: START, last: START }],
            lasting: BTreeMap::new(),
            brief: BTreeMap::from([(0, 0)]),
            unread: BTreeMap::new(),
            doubts: Vec::new(),
            is_late: false,
        })
    }

    /// Creates a checker that starts in the middle of a history, when the register holds `value` and no operation
    /// is pending.
    pub(super) fn holding(object: &Object, value: Datum) -> Option<Self> {
        let mut zones = Self::new(object).filter(|zones| !zones.is_once)?;
        (zones.known, zones.is_late) = (BTreeMap::from([(value, 0)]), true);
        Some(zones)
    }

    /// Records an invocation. Returns an error if it makes the zone check inapplicable, for example by repeating a
    /// value.
    pub(super) fn called(&mut self, object: &Object, place: u32, call: &Call) -> Result<(), Repeated> {
        let writer = Mark { at: call.called + 1, place };
        let cluster = self.clusters.len() as u32;
        let (value, needs) = match call.doing {
            Doing::Write(value) if self.is_once => (value, Needs::Value(self.first)),
            Doing::Write(value) | Doing::Both { value, .. } => (value, Needs::Nothing),
            // Appends and compare-and-sets cannot be combined, because the appends do not show which string a
            // compare-and-set found.
            Doing::Cas { .. } if self.appends.is_some() => return Err(Repeated),
            Doing::Append(_) if self.compares => return Err(Repeated),
            Doing::Cas { expect, value } => {
                self.compares = true;
                if expect == value {
                    return Ok(());
                }
                (value, Needs::Value(expect))
            }
            Doing::Append(value) => {
                if self.appends.is_none() {
                    self.appends = Some(Appends::new(object, &self.known)?);
                }
                self.clusters.push(Cluster::new(writer, Needs::Nothing));
                return self
                    .appends
                    .iter_mut()
                    .try_for_each(|appends| appends.append(object, value, cluster));
            }
            Doing::Read
            | Doing::Put(_)
            | Doing::Take
            | Doing::Add(_)
            | Doing::Remove(_)
            | Doing::Has(_)
            | Doing::Acquire
            | Doing::Release
            | Doing::Return(_)
            | Doing::Tree(_) => return Ok(()),
        };
        self.clusters.push(Cluster::new(writer, needs));
        if self.known.insert(value, cluster).is_some() {
            return Err(Repeated);
        }
        self.appends.iter_mut().try_for_each(|appends| appends.write(object, value, cluster))
    }

    /// Records a return and checks that its response is consistent with the history.
    pub(super) fn returned(
        &mut self,
        object: &Object,
        place: u32,
        call: &Call,
        told: Answer,
        at: u64,
    ) -> Fits {
        let (called, at) = (Mark { at: call.called + 1, place }, at + 1);
        match (call.doing, told) {
            (Doing::Read, Answer::Value(value)) => self.saw(object, value, called, at),
            // The value that was read is not known.
            (Doing::Read, Answer::Done) => FITS,
            (Doing::Write(value) | Doing::Both { value, .. } | Doing::Cas { value, .. }, Answer::Done) => {
                self.saw(object, value, called, at)
            }
            // The proposal learned the decided value, which may not be its own.
            (Doing::Write(own), Answer::Value(value)) if self.is_once && value != self.first => {
                let lost = if own == value { FITS } else { self.refused(object, place, call.doing) };
                if lost == FITS { self.saw(object, value, called, at) } else { lost }
            }
            (Doing::Cas { expect, .. }, Answer::Differs) => {
                let failed = self.refused(object, place, call.doing);
                if failed == FITS { self.saw_not(expect, called, at) } else { failed }
            }
            (Doing::Append(value), Answer::Done) => {
                let known = self.appends.as_ref().and_then(|appends| appends.number(object, value));
                let Some(cluster) = known else { return Err(Repeated) };
                if self.clusters[cluster as usize].chain != NONE {
                    return Ok(self.joins(cluster, called, at));
                }
                self.clusters[cluster as usize].first = Mark { at, place };
                self.unread.insert(at, place);
                Ok(self.is_after_all(at, place))
            }
            // This response is impossible for a register.
            _ => Ok(Err(vec![place])),
        }
    }

    /// Records that an operation did not happen.
    pub(super) fn refused(&mut self, object: &Object, place: u32, doing: Doing) -> Fits {
        let appended = |value| self.appends.as_ref().and_then(|appends| appends.number(object, value));
        let (cluster, value) = match doing {
            Doing::Cas { expect, value } if expect == value => return FITS,
            Doing::Write(value) | Doing::Both { value, .. } | Doing::Cas { value, .. } => {
                (self.known.get(&value).copied(), value)
            }
            Doing::Append(value) => (appended(value), value),
            Doing::Read
            | Doing::Put(_)
            | Doing::Take
            | Doing::Add(_)
            | Doing::Remove(_)
            | Doing::Has(_)
            | Doing::Acquire
            | Doing::Release
            | Doing::Return(_)
            | Doing::Tree(_) => return FITS,
        };
        let Some(cluster) = cluster else { return Err(Repeated) };
        let Cluster { chain, first, over, .. } = self.clusters[cluster as usize];
        if chain != NONE {
            // If no read saw the value, an operation that replaced it did.
            let seen = if first == NEVER { over } else { first };
            return Ok(Err(clash([place, seen.place].into_iter())));
        }
        if let Doing::Append(_) = doing {
            self.appends.iter_mut().for_each(|appends| appends.unappend(object, value));
        } else {
            self.known.remove(&value);
            self.appends.iter_mut().for_each(|appends| appends.unwrite(object, value));
        }
        FITS
    }

    /// Returns whether the history so far is definitely linearizable, which requires that no failed compare-and-set
    /// or unread append is unresolved.
    pub(super) fn is_sure(&mut self) -> bool {
        while let Some(doubt) = self.doubts.last() {
            if !self.is_settled(doubt) {
                return false;
            }
            self.doubts.pop();
        }
        self.unread.is_empty() || self.only_grows()
    }

    /// Discards the unresolved compare-and-sets, because another check has verified all responses so far.
    pub(super) fn trust(&mut self) {
        self.doubts.clear();
    }

    /// Returns whether the register has only been appended to, and never overwritten.
    fn only_grows(&self) -> bool {
        self.known.len() == 1
    }

    /// Checks an append that returned at `at` but appears in no read. If the register is never overwritten, it
    /// conflicts with any read or observed append that was invoked later.
    fn is_after_all(&self, at: u64, place: u32) -> Result<(), Clash> {
        let last = self.chains[0].last;
        if self.only_grows() && at < last.at { Err(vec![place, last.place]) } else { Ok(()) }
    }

    /// Handles the return of an operation that found or wrote a value.
    fn saw(&mut self, object: &Object, value: Datum, called: Mark, at: u64) -> Fits {
        let cluster = match &self.appends {
            None => self.known.get(&value).copied(),
            Some(appends) => match appends.path(object, value)? {
                None => None,
                Some(path) => {
                    for pair in path.windows(2) {
                        let (before, cluster) =
                            (Needs::Cluster(pair[0]), &mut self.clusters[pair[1] as usize]);
                        if cluster.needs != Needs::Nothing && cluster.needs != before {
                            let other = [cluster.last.place, cluster.writer.place];
                            return Ok(Err(clash([called.place].into_iter().chain(other))));
                        }
                        cluster.needs = before;
                    }
                    path.last().copied()
                }
            },
        };
        let Some(cluster) = cluster else { return Ok(Err(vec![called.place])) };
        Ok(self.wake(cluster, called).and_then(|latest| {
            self.joins(cluster, called, at)?;
            let Cluster { chain, first, .. } = self.clusters[cluster as usize];
            self.widen(chain, first, latest)?;
            // A value that was read may have been appended later than a value that was not.
            self.lacks_none(chain)
        }))
    }

    /// Rechecks the earliest completed but unread append after a chain has changed.
    fn lacks_none(&self, chain: u32) -> Result<(), Clash> {
        match self.unread.first_key_value() {
            Some((at, place)) if chain == 0 => self.is_after_all(*at, *place),
            Some(_) | None => Ok(()),
        }
    }

    /// Marks a value and all of its required predecessors as definitely written. Returns the latest invocation
    /// among their writers and `reader`.
    fn wake(&mut self, cluster: u32, reader: Mark) -> Result<Mark, Clash> {
        let (mut path, mut next) = (Vec::new(), cluster);
        while self.clusters[next as usize].chain == NONE {
            path.push(next);
            let writer = self.clusters[next as usize].writer.place;
            let before = match self.clusters[next as usize].needs {
                Needs::Nothing => break,
                Needs::Cluster(before) => Some(before),
                Needs::Value(value) => self.known.get(&value).copied(),
            };
            match before {
                // Either the predecessors form a cycle, or a required predecessor was never written.
                Some(_) if path.len() > self.clusters.len() => return Err(vec![reader.place, writer]),
                None => return Err(clash([reader.place, writer].into_iter())),
                Some(before) => next = before,
            }
        }
        let mut before = if self.clusters[next as usize].chain == NONE { NONE } else { next };
        let mut latest = reader;
        for next in path.into_iter().rev() {
            let Cluster { writer, first, .. } = self.clusters[next as usize];
            let chain = if before == NONE {
                self.chains.push(Chain { head: next, first, last: writer });
                self.chains.len() as u32 - 1
            } else {
                let Cluster { chain, after, .. } = self.clusters[before as usize];
                if after != NONE {
                    let other = self.clusters[after as usize];
                    let places =
                        [reader.place, writer.place, other.writer.place, other.last.place, other.first.place];
                    return Err(clash(places.into_iter()));
                }
                self.clusters[before as usize].after = next;
                chain
            };
            let cluster = &mut self.clusters[next as usize];
            (cluster.chain, cluster.before) = (chain, before);
            (before, latest) = (next, latest.max(writer));
            if first != NEVER {
                // This append had returned before it was read.
                self.unread.remove(&first.at);
                self.joins(next, writer, first.at)?;
            } else {
                self.starts(next, writer)?;
            }
        }
        Ok(latest)
    }

    /// Adds an operation that has returned to the cluster of the value that it wrote or saw.
    fn joins(&mut self, cluster: u32, called: Mark, at: u64) -> Result<(), Clash> {
        let first = Mark { at, place: called.place };
        self.starts(cluster, called)?;
        self.ends(cluster, first)?;
        let chain = self.clusters[cluster as usize].chain;
        self.widen(chain, first, called)?;
        self.lacks_none(chain)?;
        let Cluster { first, last, .. } = self.clusters[cluster as usize];
        let is_wrong =
            |doubt: &&Doubt| doubt.not == cluster && first.at < doubt.called.at && doubt.returned < last.at;
        match self.doubts.iter().rev().take(RECENT).find(is_wrong) {
            Some(doubt) => Err(clash([doubt.called.place, first.place, last.place].into_iter())),
            None => Ok(()),
        }
    }

    /// Records the invocation of an operation that wrote or saw the value `cluster`. Reports a conflict if an
    /// operation on a later value had already returned.
    fn starts(&mut self, cluster: u32, called: Mark) -> Result<(), Clash> {
        let known = &mut self.clusters[cluster as usize];
        known.last = known.last.max(called);
        let over = known.over;
        if over.at < called.at { Err(self.between(cluster, called, over)) } else { Ok(()) }
    }

    /// Records the return of an operation that wrote or saw the value `cluster`. Reports a conflict if an operation
    /// on an earlier value was invoked afterwards.
    fn ends(&mut self, cluster: u32, returned: Mark) -> Result<(), Clash> {
        let known = &mut self.clusters[cluster as usize];
        known.first = known.first.min(returned);
        let mut before = known.before;
        while before != NONE && returned < self.clusters[before as usize].over {
            let earlier = &mut self.clusters[before as usize];
            earlier.over = returned;
            let last = earlier.last;
            if returned.at < last.at {
                return Err(self.between(before, last, returned));
            }
            before = earlier.before;
        }
        Ok(())
    }

    /// Returns the conflicting operations when an operation on the value `cluster` was invoked after an operation
    /// on one of its successor values had returned.
    fn between(&self, cluster: u32, called: Mark, over: Mark) -> Clash {
        let mut places = vec![called.place, over.place];
        let mut next = cluster;
        while next != NONE {
            let Cluster { writer, first, after, .. } = self.clusters[next as usize];
            places.push(writer.place);
            if next != cluster && first == over {
                break;
            }
            next = after;
        }
        clash(places.into_iter())
    }

    /// Extends the time interval (zone) of a chain of consecutive values to include an operation. Reports a
    /// conflict if the chain can no longer be ordered relative to another chain.
    fn widen(&mut self, chain: u32, returned: Mark, called: Mark) -> Result<(), Clash> {
        let before = self.chains[chain as usize];
        let now = Chain { first: before.first.min(returned), last: before.last.max(called), ..before };
        if now.first.at == before.first.at && now.last.at == before.last.at && before.first != NEVER {
            return Ok(());
        }
        self.chains[chain as usize] = now;
        let is_lasting = before.first.at < before.last.at;
        let old = if is_lasting { &mut self.lasting } else { &mut self.brief };
        old.remove(&before.first.at);
        let seen = if is_lasting && now.first == before.first { before.last.at } else { now.first.at };
        if let Some(other) = self.against(now.first.at, now.last.at, seen) {
            let places = [chain, other].into_iter().flat_map(|chain| self.ends_of(chain)).collect::<Vec<_>>();
            return Err(clash(places.into_iter()));
        }
        let new = if now.first.at < now.last.at { &mut self.lasting } else { &mut self.brief };
        new.insert(now.first.at, chain);
        Ok(())
    }

    /// Finds a chain of values that would have to come both before and after a chain whose first return is at
    /// `first` and whose last invocation is at `last`. The latter chain must not be in the zone maps. Backward
    /// zones that returned before `seen` have already been checked.
    fn against(&self, first: u64, last: u64, seen: u64) -> Option<u32> {
        let is_against = |(_, chain): &(&u64, &u32)| first < self.chains[**chain as usize].last.at;
        let lasting = self.lasting.range(..last).next_back().filter(is_against);
        // Each backward zone in this range either conflicts with the zone or was in progress when the zone began.
        let from = if first < last { seen.min(last) } else { last };
        let brief = self.brief.range(from..last).rev().find(is_against);
        // The later chain gives the clearer explanation.
        lasting.max(brief).map(|(_, chain)| *chain)
    }

    /// Returns the first operation to return and the last to be invoked in a chain of consecutive values, and the
    /// writes between them.
    fn ends_of(&self, chain: u32) -> Vec<u32> {
        let Chain { head, first, last } = self.chains[chain as usize];
        let (mut places, mut next, mut ends) = (vec![first.place, last.place], head, 0);
        while next != NONE && ends < 2 {
            let cluster = self.clusters[next as usize];
            ends += u8::from(cluster.first == first) + u8::from(cluster.last == last);
            if ends > 0 {
                places.push(cluster.writer.place);
            }
            next = cluster.after;
        }
        places
    }

    /// Handles a compare-and-set that did not find the expected value.
    fn saw_not(&mut self, value: Datum, called: Mark, returned: u64) -> Fits {
        // The register cannot have held a value that no operation has tried to write.
        let Some(not) = self.known.get(&value).copied() else { return FITS };
        let doubt = Doubt { not, called, returned };
        if !self.is_settled(&doubt) {
            self.doubts.push(doubt);
        }
        FITS
    }

    /// Returns whether a failed compare-and-set is consistent with every order, because the register cannot have
    /// held the expected value throughout the operation.
    fn is_settled(&self, doubt: &Doubt) -> bool {
        let Doubt { not, called, returned } = *doubt;
        let Cluster { writer, chain, before, over, .. } = self.clusters[not as usize];
        if called.at < writer.at || over.at < returned {
            return true;
        }
        if chain == NONE {
            return false;
        }
        if before != NONE && called.at < self.clusters[before as usize].last.at {
            return true;
        }
        let Chain { first, last, .. } = self.chains[chain as usize];
        // The zone as it would be if the value had been seen at the call and at the return.
        let (first, last) = (first.at.min(called.at), last.at.max(returned));
        let earlier = self.lasting.range(..last).rev().map(|(_, other)| *other);
        let mut lasting = earlier.filter(|other| *other != chain).take(1);
        let is_before = |other: u32| first < self.chains[other as usize].last.at;
        lasting.any(is_before)
            || self.brief.range(first..last).any(|(_, other)| *other != chain && is_before(*other))
    }

    /// Returns the cluster indices of all values that were definitely written, in the order in which the register
    /// held them.
    fn line(&self) -> impl Iterator<Item = u32> + '_ {
        let mut chains: Vec<&Chain> = self.chains.iter().filter(|chain| chain.first != NEVER).collect();
        chains.sort_by_cached_key(|chain| chain.first.min(chain.last));
        let next = |cluster: &u32| Some(self.clusters[*cluster as usize].after).filter(|next| *next != NONE);
        chains.into_iter().flat_map(move |chain| std::iter::successors(Some(chain.head), next))
    }

    /// Maps each write's operation index to the likely position of its value in the register's history. The search
    /// tries lower positions first.
    pub(super) fn ranks(&self) -> BTreeMap<u32, u32> {
        self.line().map(|cluster| self.clusters[cluster as usize].writer.place).zip(0..).collect()
    }

    /// Returns a linearization of all operations that took effect, or `None` if the order of the zones does not
    /// explain every response.
    pub(super) fn order(&self, object: &Object, calls: &[Call], places: &[u32]) -> Option<Vec<u32>> {
        if self.is_late {
            return None;
        }
        // For each cluster, its position in the order and the time from which the register holds its value.
        let (mut turns, mut times, mut now) = (vec![NONE; self.clusters.len()], Vec::new(), 0);
        for cluster in self.line() {
            let Cluster { writer, last, .. } = self.clusters[cluster as usize];
            turns[cluster as usize] = times.len() as u32;
            now = now.max(writer.at);
            times.push((now, cluster));
            now = now.max(last.at);
        }
        let there = |at: u64| times.partition_point(|(from, _)| *from <= at).saturating_sub(1);
        let mut steps = Vec::with_capacity(places.len());
        let cluster_of = |value: Datum| match &self.appends {
            None => self.known.get(&value).copied(),
            Some(appends) => appends.path(object, value).ok()??.last().copied(),
        };
        for place in places {
            let call = &calls[*place as usize];
            let at = call.called + 1;
            let value = match (call.doing, call.returned) {
                (Doing::Read | Doing::Write(_), Some((_, Answer::Value(value)))) => cluster_of(value),
                (Doing::Read, Some(_)) => {
                    // The read may have seen one of the unread appends, which are ordered last.
                    let is_late = !self.unread.is_empty() && self.chains[0].last.at < at;
                    steps.push((if is_late { times.len() } else { there(at) }, 1, at, *place));
                    continue;
                }
                (Doing::Cas { expect, .. }, Some((returned, Answer::Differs))) => {
                    let (turn, not) = (there(at), self.known.get(&expect));
                    let (turn, from) = match times.get(turn + 1) {
                        Some((from, _)) if Some(&times[turn].1) == not => (turn + 1, *from),
                        None if Some(&times[turn].1) == not => return None,
                        Some(_) | None => (turn, at),
                    };
                    if returned + 1 < from {
                        return None;
                    }
                    steps.push((turn, 1, from, *place));
                    continue;
                }
                (Doing::Append(value), _) => self.appends.as_ref()?.number(object, value),
                (Doing::Write(value) | Doing::Both { value, .. } | Doing::Cas { value, .. }, _) => {
                    self.known.get(&value).copied()
                }
                _ => None,
            };
            let turn = value.map_or(NONE, |cluster| turns[cluster as usize]);
            let is_writer =
                value.is_some_and(|cluster| self.clusters[cluster as usize].writer.place == *place);
            match turn {
                // An operation that never returned need not have happened. An append that was
                // never read comes last.
                _ if call.returned.is_none() && !(is_writer && turn != NONE) => {}
                NONE if self.only_grows() => steps.push((times.len(), 1, at, *place)),
                NONE => return None,
                turn => steps.push((turn as usize, u8::from(!is_writer), at, *place)),
            }
        }
        steps.sort_unstable();
        Some(steps.into_iter().map(|(.., place)| place).collect())
    }
}

/// Sorts and deduplicates operation indices, and removes the placeholder for the writer of the initial value.
fn clash(places: impl Iterator<Item = u32>) -> Clash {
    let mut places: Vec<u32> = places.filter(|place| *place != NONE).collect();
    places.sort_unstable();
    places.dedup();
    places
}

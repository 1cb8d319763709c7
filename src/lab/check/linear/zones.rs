//! A register whose written values are all distinct, decided in log-linear time (Gibbons and Korach, *Testing
//! Shared Memories*, 1997, §4).
//!
//! Problem: the order of overlapping writes is unknown, and there are too many orders to try.
//!
//! Idea: the operation that writes a value and those that see it form a *cluster*. No other value interrupts
//! it, because no value comes back. A compare-and-set, an append that was read, and the proposal that was
//! decided come right after the value that they found; such clusters form a *chain*. Only two moments of a
//! chain matter: the first return in it, by which it has begun, and the last call in it, up to which it goes
//! on. Between them lies its *zone*. A chain must come before another if it has begun before the other's last
//! call. So there is an order if and only if no two chains must each come before the other, and then the
//! chains can be ordered by the beginnings of their zones. As a history grows, zones only become wider, so
//! each event costs only a comparison with the neighbours.
//!
//! What is left out: a compare-and-set that found *another* value does not show which one. Such answers are
//! kept as doubts until they fit in every order.

use super::appends::{Appends, Repeated};
use super::{Answer, Call, Datum, Doing, Model, Object};
use std::collections::BTreeMap;

/// A moment, and the operation that was called or returned at it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Mark {
    at: u64,
    place: u32,
}

/// Stands for no operation, no cluster or no chain.
const NONE: u32 = u32::MAX;
const START: Mark = Mark { at: 0, place: NONE };
/// The number of doubts that are checked whenever a value is seen.
const RECENT: usize = 64;
const NEVER: Mark = Mark { at: u64::MAX, place: NONE };

/// The value that must have been present just before another one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Needs {
    Nothing,
    Value(Datum),
    Cluster(u32),
}

/// A value, with the operations that write it and see it.
#[derive(Clone, Copy, Debug)]
struct Cluster {
    /// The operation that writes it, and the time of its call.
    writer: Mark,
    needs: Needs,
    /// The chain of the cluster; [`NONE`] as long as it is not certain that the value was written.
    chain: u32,
    before: u32,
    after: u32,
    /// The first return of an operation that writes or sees the value.
    first: Mark,
    /// The last call of an operation that writes or sees the value.
    last: Mark,
    /// The first return of such an operation in any later cluster of the chain.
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

/// A sequence of clusters that directly follow each other.
#[derive(Clone, Copy, Debug)]
struct Chain {
    head: u32,
    first: Mark,
    last: Mark,
}

/// A compare-and-set that found another value than that of the cluster `not`.
#[derive(Clone, Copy, Debug)]
struct Doubt {
    not: u32,
    called: Mark,
    returned: u64,
}

/// Operations whose answers contradict each other.
pub(super) type Clash = Vec<u32>;

/// Whether the answers fit, or the operations that contradict each other.
pub(super) type Fits = Result<Result<(), Clash>, Repeated>;

const FITS: Fits = Ok(Ok(()));

/// The history of a register so far. Moments are the numbers of events.
#[derive(Clone, Debug)]
pub(super) struct Zones {
    is_once: bool,
    first: Datum,
    known: BTreeMap<Datum, u32>,
    /// The appends, from the first one on.
    appends: Option<Appends>,
    /// Whether there was a compare-and-set.
    compares: bool,
    clusters: Vec<Cluster>,
    chains: Vec<Chain>,
    /// The chains whose last call comes after their first return, by this return. Their zones do not overlap.
    lasting: BTreeMap<u64, u32>,
    /// The other chains, by their first return.
    brief: BTreeMap<u64, u32>,
    /// The appends that have returned and were not read yet, by their return.
    unread: BTreeMap<u64, u32>,
    doubts: Vec<Doubt>,
    /// Whether there were earlier operations that are not recorded here.
    is_late: bool,
}

impl Zones {
    /// A register with its initial value; `None` if the object is not a register.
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

    /// A register that holds this value, whoever wrote it, while no operation is under way.
    pub(super) fn holding(object: &Object, value: Datum) -> Option<Self> {
        let mut zones = Self::new(object).filter(|zones| !zones.is_once)?;
        (zones.known, zones.is_late) = (BTreeMap::from([(value, 0)]), true);
        Some(zones)
    }

    /// Records a call.
    pub(super) fn called(&mut self, object: &Object, place: u32, call: &Call) -> Result<(), Repeated> {
        let writer = Mark { at: call.called + 1, place };
        let cluster = self.clusters.len() as u32;
        let (value, needs) = match call.doing {
            Doing::Write(value) if self.is_once => (value, Needs::Value(self.first)),
            Doing::Write(value) | Doing::Both { value, .. } => (value, Needs::Nothing),
            // A list of appends does not show the text that a compare-and-set found.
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

    /// Records a return, and checks whether the answer fits.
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
            // A proposal that lost.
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
            // No register gives this answer.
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

    /// Whether it is certain that all answers so far fit, because no doubt is left.
    pub(super) fn is_sure(&mut self) -> bool {
        while let Some(doubt) = self.doubts.last() {
            if !self.is_settled(doubt) {
                return false;
            }
            self.doubts.pop();
        }
        self.unread.is_empty() || self.only_grows()
    }

    /// Drops all doubts, because all answers so far are known to fit from elsewhere.
    pub(super) fn trust(&mut self) {
        self.doubts.clear();
    }

    /// Whether no value is ever overwritten, but only appended to.
    fn only_grows(&self) -> bool {
        self.known.len() == 1
    }

    /// Checks an append that returned at `at` and was not read: it must not lie before the last call of the
    /// initial chain if that chain cannot be overwritten.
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

    /// Checks the earliest append that has returned and was not read, after a change of a chain.
    fn lacks_none(&self, chain: u32) -> Result<(), Clash> {
        match self.unread.first_key_value() {
            Some((at, place)) if chain == 0 => self.is_after_all(*at, *place),
            Some(_) | None => Ok(()),
        }
    }

    /// Marks a value as certainly written, and so all the values that it needs. Returns the latest
    /// call of their writers.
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
                // The values need each other, or the value needed was never written.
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

    /// Adds the call of an operation to a cluster. No operation of a later cluster may
    /// have returned before it.
    fn starts(&mut self, cluster: u32, called: Mark) -> Result<(), Clash> {
        let known = &mut self.clusters[cluster as usize];
        known.last = known.last.max(called);
        let over = known.over;
        if over.at < called.at { Err(self.between(cluster, called, over)) } else { Ok(()) }
    }

    /// Adds the return of an operation to a cluster. No operation of an earlier cluster
    /// may be called after it.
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

    /// The contradiction of an operation of a cluster that was called after one of a later cluster of
    /// the chain had returned.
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

    /// Widens the zone of a chain to include an operation.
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

    /// A chain that would have to come both before and after a chain with this zone, which must not be in the
    /// maps itself. Brief chains that returned before `seen` are known to fit.
    fn against(&self, first: u64, last: u64, seen: u64) -> Option<u32> {
        let is_against = |(_, chain): &(&u64, &u32)| first < self.chains[**chain as usize].last.at;
        let lasting = self.lasting.range(..last).next_back().filter(is_against);
        // Each of these contradicts the zone, or was under way when it began.
        let from = if first < last { seen.min(last) } else { last };
        let brief = self.brief.range(from..last).rev().find(is_against);
        // The later chain explains more.
        lasting.max(brief).map(|(_, chain)| *chain)
    }

    /// The operations that determine the ends of a chain's zone, and the writers between them.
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
        // A value that no operation has tried to write was not there.
        let Some(not) = self.known.get(&value).copied() else { return FITS };
        let doubt = Doubt { not, called, returned };
        if !self.is_settled(&doubt) {
            self.doubts.push(doubt);
        }
        FITS
    }

    /// Whether in no order the value can have been present during the whole time from the call to the return.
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

    /// All clusters that were written, in the order in which the zones begin.
    fn line(&self) -> impl Iterator<Item = u32> + '_ {
        let mut chains: Vec<&Chain> = self.chains.iter().filter(|chain| chain.first != NEVER).collect();
        chains.sort_by_cached_key(|chain| chain.first.min(chain.last));
        let next = |cluster: &u32| Some(self.clusters[*cluster as usize].after).filter(|next| *next != NONE);
        chains.into_iter().flat_map(move |chain| std::iter::successors(Some(chain.head), next))
    }

    /// The rank of each writer in that order: those with a low one are tried first.
    pub(super) fn ranks(&self) -> BTreeMap<u32, u32> {
        self.line().map(|cluster| self.clusters[cluster as usize].writer.place).zip(0..).collect()
    }

    /// An order of all operations that happened; `None` if the order of the zones does
    /// not explain all doubts.
    pub(super) fn order(&self, object: &Object, calls: &[Call], places: &[u32]) -> Option<Vec<u32>> {
        if self.is_late {
            return None;
        }
        // For each cluster, its place in the order, and the time from which its value is present.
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
                    // The value that it has read may be one of the appends that come last.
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

/// The operations in order, each once, without the placeholder for the writer of the initial value.
fn clash(places: impl Iterator<Item = u32>) -> Clash {
    let mut places: Vec<u32> = places.filter(|place| *place != NONE).collect();
    places.sort_unstable();
    places.dedup();
    places
}

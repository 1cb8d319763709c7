//! Tracks every state that an object could be in at the current point of a run.
//!
//! A candidate state, or *configuration*, consists of an object state and, for each pending operation, either the
//! fact that it has taken effect or the responses that it could have received. Operations only take effect when a
//! return forces them to (Lowe 2017, *just-in-time linearization*). Read-only operations cause no branching,
//! because it is enough to record the responses that were possible since their invocation. Configurations therefore
//! only differ in how they order overlapping writes, and completed operations are discarded.
//!
//! If the configurations become too numerous or too large, they are all dropped. The check restarts as soon as a
//! response reveals the state. If several keys form one object, the check instead restarts with unknown contents
//! when no operation is pending, and the first read of each key reveals its value.

use super::part::Hashes;
use super::paths::{Paths, Place};
use super::{Answer, Datum, Doing, Object, State};
use std::collections::HashMap;

/// An operation that has been invoked but has not returned.
#[derive(Clone, Copy, Debug)]
pub(super) struct Pending {
    pub(super) place: u32,
    pub(super) process: u32,
    pub(super) key: u32,
    pub(super) doing: Doing,
}

/// Whether a pending operation has taken effect in one candidate state of the linearizability search.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Slot {
    /// The operation has taken effect and produced this response.
    Done(Answer),
    /// The operation has not taken effect. The list contains the responses that it could have received without
    /// visibly changing the state, each with its position in the linearization.
    Waits(Vec<(Answer, Place)>),
    /// Nothing is known about the operation. It may return any response, and may still take effect.
    Free,
}

/// A possible state of the object and of the pending operations.
#[derive(Clone, Debug)]
struct Configuration {
    state: State,
    /// The status of each pending operation, in the same order as the list of pending operations.
    slots: Vec<Slot>,
    path: u32,
    /// The ID, in the linearization tree, of the last node on this candidate's path at which an operation took effect.
    effect: u32,
}

/// Whether an object's history is linearizable so far, according to its candidate states.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Standing {
    /// Some order of the operations explains all responses.
    Fits,
    /// Unknown, because the search became too expensive.
    Lost,
    /// No order of the operations explains all responses.
    Broken,
}

/// All states that an object and its pending operations could be in, given the history so far.
#[derive(Clone, Debug)]
pub(super) struct Configurations {
    pending: Vec<Pending>,
    list: Vec<Configuration>,
    paths: Paths,
    standing: Standing,
    /// Whether the linearizability check gave up and later restarted, in which case the stored linearizations do
    /// not cover the whole history.
    is_late: bool,
}

impl Configuration {
    /// Records the responses that each unapplied operation could receive in the current state without changing that
    /// state.
    fn see(&mut self, object: &mut Object, pending: &[Pending]) {
        for (slot, pending) in self.slots.iter_mut().zip(pending) {
            let Slot::Waits(seen) = slot else { continue };
            let answers = object.seen(self.state, pending.process, pending.key, pending.doing);
            for answer in answers.into_iter().flatten() {
                remember(seen, answer, Place::After(self.effect));
            }
        }
    }

    /// Returns the configuration after applying a pending operation. Returns `None` if the operation is already
    /// applied, or if it neither changes the state nor could hide another write.
    fn with_effect(
        &self,
        object: &mut Object,
        pending: &[Pending],
        which: usize,
        paths: &mut Paths,
    ) -> Option<Self> {
        let Pending { place, process, key, doing } = pending[which];
        let (state, answer) = object.apply(self.state, process, key, doing);
        // Even a write of the current value hides any writes immediately before it.
        let hides = || {
            object.model().is_blind(doing)
                && self.slots.iter().zip(pending).enumerate().any(|(other, (slot, pending))| {
                    other != which && !matches!(slot, Slot::Done(_)) && object.model().is_blind(pending.doing)
                })
        };
        if matches!(self.slots[which], Slot::Done(_)) || state == self.state && !hides() {
            return None;
        }
        let mut after = self.clone();
        after.state = state;
        after.path = paths.step(self.path, place, Place::Here);
        after.effect = after.path;
        after.slots[which] = Slot::Done(answer);
        if object.model().is_blind(doing) {
            // A write just before this one is overwritten at once, so it may have happened unseen.
            for (slot, pending) in after.slots.iter_mut().zip(pending) {
                if let Slot::Waits(seen) = slot
                    && object.model().is_blind(pending.doing)
                {
                    remember(seen, Answer::Done, Place::Before(after.effect));
                }
            }
        }
        after.see(object, pending);
        Some(after)
    }

    /// Sets the value of a key whose contents were unknown.
    fn learn(&mut self, object: &mut Object, pending: &[Pending], key: u32, value: Datum) {
        self.state = object.learned(self.state, key, value);
        for (slot, _) in self.slots.iter_mut().zip(pending).filter(|(_, pending)| pending.key == key) {
            let Slot::Waits(seen) = slot else { continue };
            for (answer, _) in seen {
                if Object::tells(*answer, Answer::Value(value)).is_some() {
                    *answer = Answer::Value(value);
                }
            }
        }
    }

    /// Removes the status of an operation that has returned.
    fn without(mut self, which: usize) -> Self {
        self.slots.remove(which);
        self
    }

    /// Returns the cost of copying this search state, based on its number of pending operations and their possible
    /// responses.
    fn weight(&self) -> u64 {
        let weight = |slot: &Slot| match slot {
            Slot::Waits(seen) => 1 + seen.len(),
            Slot::Done(_) | Slot::Free => 1,
        };
        1 + self.slots.iter().map(weight).sum::<usize>() as u64
    }

    /// Writes a deduplication key for this search state to `key`. It ignores the possible responses of operations
    /// that have not taken effect.
    fn key(&self, key: &mut Vec<u64>) {
        key.clear();
        key.push(u64::from(self.state.0));
        key.extend(self.slots.iter().map(|slot| match slot {
            Slot::Waits(_) | Slot::Free => 0,
            Slot::Done(Answer::Done) => 1,
            Slot::Done(Answer::Differs) => 2,
            Slot::Done(Answer::Late) => 3,
            Slot::Done(Answer::Names(names)) => 4 + u64::from(*names),
            Slot::Done(Answer::Value(value)) => 1 << 32 | u64::from(value.0),
        }));
    }

    /// Returns whether this search state can explain every response that `other` can. Both must have the same
    /// deduplication key.
    fn has_seen_as_much(&self, other: &Self) -> bool {
        self.slots.iter().zip(&other.slots).all(|(mine, others)| match (mine, others) {
            (Slot::Waits(mine), Slot::Waits(others)) => {
                others.iter().all(|(answer, _)| mine.iter().any(|(own, _)| own == answer))
            }
            (Slot::Waits(_), Slot::Free) => false,
            (Slot::Free | Slot::Done(_), _) | (_, Slot::Done(_)) => true,
        })
    }
}

/// Adds a possible response, keeping only the first position in the linearization at which it was possible.
fn remember(seen: &mut Vec<(Answer, Place)>, answer: Answer, place: Place) {
    if !seen.iter().any(|(known, _)| *known == answer) {
        seen.push((answer, place));
    }
}

/// A set of linearizability search states. It rejects a new state if an existing one can explain all of the same
/// responses.
#[derive(Default)]
struct Found {
    list: Vec<Configuration>,
    known: HashMap<Box<[u64]>, Vec<u32>, Hashes>,
    key: Vec<u64>,
}

impl Found {
    /// Adds a search state unless an existing one can explain all of its responses. Returns whether it was added.
    fn add(&mut self, new: Configuration) -> bool {
        new.key(&mut self.key);
        let Some(alike) = self.known.get_mut(self.key.as_slice()) else {
            self.known.insert(self.key.as_slice().into(), vec![self.list.len() as u32]);
            self.list.push(new);
            return true;
        };
        if alike.iter().any(|place| self.list[*place as usize].has_seen_as_much(&new)) {
            return false;
        }
        alike.push(self.list.len() as u32);
        self.list.push(new);
        true
    }
}

impl Configurations {
    /// Creates a single candidate in which the object has the state `first` and no operation is pending.
    pub(super) fn new(first: State) -> Self {
        let start =
            Configuration { state: first, slots: Vec::new(), path: Paths::START, effect: Paths::START };
        let (list, paths) = (vec![start], Paths::default());
        Self { pending: Vec::new(), list, paths, standing: Standing::Fits, is_late: false }
    }

    pub(super) const fn standing(&self) -> Standing {
        self.standing
    }

    /// Returns whether no operation is pending.
    pub(super) const fn is_idle(&self) -> bool {
        self.pending.is_empty()
    }

    /// Returns the history indices of the pending operations.
    pub(super) fn under_way(&self) -> impl Iterator<Item = u32> + '_ {
        self.pending.iter().map(|pending| pending.place)
    }

    /// Returns a valid order of all operations that took effect, if one is known.
    pub(super) fn order(&self, calls: &[super::Call]) -> Option<Vec<u32>> {
        let first = self.list.first().filter(|_| !self.is_late)?;
        Some(self.paths.order(first.path, calls))
    }

    fn lose(&mut self) {
        self.standing = Standing::Lost;
        (self.list, self.paths) = (Vec::new(), Paths::default());
    }

    /// Restarts the check from a state that the object is known to have had during an operation that just returned.
    /// No other operation that returned in the meantime may have changed the state. Pending operations may or may
    /// not have already taken effect.
    pub(super) fn restart(&mut self, state: State) {
        let slots = vec![Slot::Free; self.pending.len()];
        self.list = vec![Configuration { state, slots, path: Paths::START, effect: Paths::START }];
        (self.paths, self.standing, self.is_late) = (Paths::default(), Standing::Fits, true);
    }

    /// Handles an invocation. `copied` accumulates the cost of copying configurations. The check gives up if a
    /// single invocation or return costs more than `effort`.
    pub(super) fn called(&mut self, object: &mut Object, new: Pending, effort: u64, copied: &mut u64) {
        if self.standing == Standing::Lost
            && self.is_idle()
            && let Some(state) = object.unknown()
        {
            self.restart(state);
        }
        self.pending.push(new);
        if (self.pending.len() * self.list.len()) as u64 > effort {
            self.lose();
        }
        *copied += self.list.len() as u64;
        for configuration in &mut self.list {
            let seen =
                object.seen(configuration.state, new.process, new.key, new.doing).into_iter().flatten();
            let after = Place::After(configuration.effect);
            configuration.slots.push(Slot::Waits(seen.map(|answer| (answer, after)).collect()));
        }
    }

    fn settle(&mut self, which: usize, found: Vec<Configuration>) {
        self.pending.remove(which);
        self.list = found;
        if self.list.is_empty() {
            self.standing = Standing::Broken;
        }
        let heads = self.list.iter_mut().map(|configuration| {
            let seen = configuration.slots.iter_mut().filter_map(|slot| match slot {
                Slot::Waits(seen) => Some(seen.iter_mut().map(|(_, place)| place)),
                Slot::Done(_) | Slot::Free => None,
            });
            (&mut configuration.path, &mut configuration.effect, seen.flatten())
        });
        self.paths.tidy(heads);
    }

    /// Removes a pending operation that was rejected and had no effect.
    pub(super) fn refused(&mut self, place: u32) {
        let Some(which) = self.pending.iter().position(|pending| pending.place == place) else { return };
        if self.standing != Standing::Fits {
            self.pending.remove(which);
            return;
        }
        let before = std::mem::take(&mut self.list);
        let waits = |configuration: &Configuration| !matches!(configuration.slots[which], Slot::Done(_));
        let mut found = Found::default();
        for configuration in before.into_iter().filter(waits) {
            found.add(configuration.without(which));
        }
        self.settle(which, found.list);
    }

    /// Handles the return of the operation at history index `place`, keeping only the candidates that explain
    /// `response`. Adds the work to `copied`, and gives up if it exceeds `effort`.
    pub(super) fn returned(
        &mut self,
        object: &mut Object,
        place: u32,
        told: Answer,
        effort: u64,
        copied: &mut u64,
    ) {
        let Some(which) = self.pending.iter().position(|pending| pending.place == place) else { return };
        if self.standing != Standing::Fits {
            self.pending.remove(which);
            return;
        }
        let before = std::mem::take(&mut self.list);
        let Pending { key, doing, .. } = self.pending[which];
        let observes = object.observes(doing, told);
        let mut found = Found::default();
        // The configurations reached by applying other operations first. Any of them might explain this operation's
        // response.
        let mut reached = Found::default();
        for configuration in before {
            if let Slot::Done(answer) = &configuration.slots[which] {
                if object.agrees(doing, told, *answer) {
                    found.add(configuration.without(which));
                }
            } else {
                reached.add(configuration);
            }
        }
        let (mut next, most) = (0, copied.saturating_add(effort));
        while let Some(configuration) = reached.list.get(next).cloned() {
            next += 1;
            let (weight, state) = (configuration.weight(), object.weight(configuration.state));
            *copied += weight + state;
            if *copied > most {
                self.pending.remove(which);
                self.lose();
                return;
            }
            let mut is_explained = false;
            let at = match &configuration.slots[which] {
                Slot::Waits(seen) => {
                    let fits = seen.iter().filter(|(answer, _)| object.agrees(doing, told, *answer));
                    // Prefer a response with a known value, because it adds no assumption about the state.
                    fits.min_by_key(|(answer, _)| Object::tells(*answer, told).is_some()).copied()
                }
                Slot::Free => object.says(doing, told).then_some((told, Place::After(Paths::START))),
                Slot::Done(_) => None,
            };
            if let Some((seen, at)) = at {
                let mut explained = configuration.clone();
                explained.path = self.paths.step(configuration.path, place, at);
                let news = Object::tells(seen, told);
                if let Some(value) = news {
                    explained.learn(object, &self.pending, key, value);
                }
                found.add(explained.without(which));
                is_explained = news.is_none();
            }
            if !observes
                && let Some(after) = configuration.with_effect(object, &self.pending, which, &mut self.paths)
                && let Slot::Done(answer) = after.slots[which]
                && object.agrees(doing, told, answer)
            {
                found.add(after.without(which));
            }
            // If the operation is read-only and its response is explained, no other operation has to take effect
            // yet. The same holds for a write that overlaps only other writes, because no operation can observe
            // their effects before it.
            let is_alone = || {
                object.model().is_blind(doing)
                    && self.pending.iter().zip(&configuration.slots).all(|(pending, slot)| {
                        matches!(slot, Slot::Done(_)) || object.model().is_blind(pending.doing)
                    })
            };
            if observes && is_explained || is_alone() {
                continue;
            }
            for other in (0..self.pending.len()).filter(|other| *other != which) {
                if let Some(after) = configuration.with_effect(object, &self.pending, other, &mut self.paths)
                {
                    *copied += weight;
                    reached.add(after);
                }
                *copied += state;
                if *copied > most {
                    self.pending.remove(which);
                    self.lose();
                    return;
                }
            }
        }
        self.settle(which, found.list);
    }
}

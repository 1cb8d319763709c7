//! Explains a history that has no order: finds the first answer that no order allows, and a minimal set of
//! operations that contradict each other.

use super::guide::{Guide, Search};
use super::part::{Found, Part, Spent};
use super::verdict::{Budget, Failure};
use super::why::Why;
use super::{Answer, Call, Doing, Model, Object};
use std::collections::BTreeSet;

/// The number of operations that may be examined to find few that contradict each other.
pub(super) const SHRINKING: u64 = 1_000_000;
/// The limits for explaining a wrong answer while a run goes on, which take a few ms.
const BRIEFLY: Budget = Budget { looks: 100_000, words: 1 << 20 };

/// The history of one key, for asking whether it has an order if some answers are ignored.
struct Question<'a> {
    object: &'a mut Object,
    calls: Vec<Call>,
    /// The time of each return, and the operation, in the order of time.
    returns: Vec<(u64, u32)>,
    spent: Spent,
}

impl Question<'_> {
    /// Looks for an order of the history up to the return number `first`. If `counts` is given, only the
    /// answers of these operations count.
    fn ask(&mut self, first: usize, counts: Option<&[bool]>) -> Found {
        let returns = &self.returns[..first];
        let end = returns.last().map_or(0, |(at, _)| *at);
        let counts = |place: u32| counts.is_none_or(|counts| counts[place as usize]);
        let mut calls = self.calls.clone();
        calls.iter_mut().for_each(|call| call.returned = None);
        for (_, place) in returns.iter().filter(|(_, place)| counts(*place)) {
            calls[*place as usize].returned = self.calls[*place as usize].returned;
        }
        let places: Vec<u32> =
            (0..calls.len() as u32).filter(|place| calls[*place as usize].called <= end).collect();
        // An operation that has returned but does not count may have happened any number of times.
        let mut ended = vec![false; calls.len()];
        returns.iter().for_each(|(_, place)| ended[*place as usize] = !counts(*place));
        // Preparing the search takes longer than examining an operation.
        self.spent.looks += 8 * places.len() as u64;
        // An operation on a queue or a stack happens at most once, as if it had not returned.
        let is_once = matches!(self.object.model(), Model::Queue | Model::Stack);
        let guide = if ended.contains(&true) && !is_once {
            Guide::Ranks(None)
        } else {
            Guide::new(self.object, &calls, &places)
        };
        let mut search = match guide {
            Guide::Order(order) => return Found::Order(order),
            Guide::Never(_) => return Found::Nothing,
            Guide::Ranks(ranks) => {
                let model = self.object.model();
                let object = std::mem::replace(self.object, Object::new(model));
                let free = |place: u32| ended[place as usize];
                Search::Part(Box::new(Part::new(object, &calls, &places, ranks.as_ref(), free)))
            }
            Guide::Pairs(pairs) => Search::Pairs(pairs),
        };
        self.spent.forget();
        // A single question may use three quarters of the remaining budget.
        let mut spent = self.spent;
        spent.budget.looks -= (spent.budget.looks.saturating_sub(spent.looks)) * 3 / 4;
        let found = search.search(&mut spent);
        (self.spent.looks, self.spent.configurations) = (spent.looks, spent.configurations);
        if let Some(object) = search.into_object() {
            *self.object = object;
        }
        found
    }
}

/// The largest number of operations for which the contradicting ones are searched while a run goes on.
const MANY: usize = 2_000;

/// Explains briefly why a key has no order: in a few ms, however long the history is, and without an order of
/// the earlier operations.
pub(super) fn explained_briefly(
    object: &Object,
    calls: &[Call],
    places: &[u32],
    why: Why,
) -> Option<Failure> {
    let relevant = why.clash.as_ref().and_then(|clash| relevant(object, calls, places, clash));
    let places = relevant.as_deref().unwrap_or(places);
    if places.len() <= MANY {
        return Some(explained(&mut object.clone(), calls, places, why, BRIEFLY, SHRINKING));
    }
    // Without better knowledge, the operations that overlap the answer are named.
    let (key, stuck) = (calls[why.stuck? as usize].key, why.stuck?);
    let Call { called, returned, .. } = calls[stuck as usize];
    let end = returned?.0;
    let overlaps = |place: &u32| {
        let call = &calls[*place as usize];
        call.called <= end && call.returned.is_none_or(|(at, _)| called <= at)
    };
    let unordered = places.iter().copied().filter(overlaps).collect();
    Some(Failure { key, stuck, prefix: Vec::new(), unordered, is_exact: false })
}

/// Extends a set of operations on a register by the writes that their answers depend on. No other operations
/// can explain these answers. `None` if this does not apply.
fn relevant(object: &Object, calls: &[Call], places: &[u32], clash: &[u32]) -> Option<Vec<u32>> {
    if object.model() == Model::Once {
        return None;
    }
    let mut wanted = BTreeSet::new();
    for place in clash {
        match (calls[*place as usize].doing, calls[*place as usize].returned) {
            (Doing::Read | Doing::Take, Some((_, Answer::Value(value)))) => _ = wanted.insert(value),
            (Doing::Cas { expect, .. }, Some((_, Answer::Done)) | None) => _ = wanted.insert(expect),
            (Doing::Read | Doing::Write(_), _) => {}
            _ => return None,
        }
    }
    loop {
        let before = wanted.len();
        for place in places {
            if let Doing::Cas { expect, value } = calls[*place as usize].doing
                && wanted.contains(&value)
            {
                wanted.insert(expect);
            }
        }
        if wanted.len() == before {
            break;
        }
    }
    let is_relevant = |place: &u32| {
        let doing = calls[*place as usize].doing;
        clash.contains(place)
            || matches!(doing, Doing::Write(value) | Doing::Cas { value, .. } | Doing::Put(value) if wanted.contains(&value))
    };
    let relevant: Vec<u32> = places.iter().copied().filter(is_relevant).collect();
    relevant.iter().any(|place| calls[*place as usize].returned.is_some()).then_some(relevant)
}

/// Explains why a key has no order. No two of its events may be at the same time. Of the budget, at most
/// `shrinking` operations are examined to make the contradicting operations few.
pub(super) fn explained(
    object: &mut Object,
    all: &[Call],
    places: &[u32],
    why: Why,
    budget: Budget,
    shrinking: u64,
) -> Failure {
    let calls: Vec<Call> = places.iter().map(|place| all[*place as usize]).collect();
    let returned = |(place, call): (usize, &Call)| Some((call.returned?.0.max(call.called), place as u32));
    let mut returns: Vec<(u64, u32)> = calls.iter().enumerate().filter_map(returned).collect();
    returns.sort_unstable();
    let mut question = Question { object, calls, returns, spent: Spent::new(budget) };
    let local = |place: &u32| places.iter().position(|known| known == place);
    let known = why.stuck.and_then(|stuck| {
        let stuck = local(&stuck)? as u32;
        question.returns.iter().position(|(_, place)| *place == stuck)
    });
    let mut clash =
        why.clash.as_ref().map(|clash| clash.iter().filter_map(|place| Some(local(place)? as u32)).collect());
    let (mut first, mut is_sure) = match known {
        Some(known) => (known + 1, true),
        None => {
            let all = question.returns.len();
            first_wrong(&mut question, why.deepest as usize, all)
        }
    };
    let mut prefix = if budget != BRIEFLY { question.ask(first - 1, None) } else { Found::Paused };
    if prefix == Found::Nothing {
        // The contradiction existed before it was noticed.
        (first, is_sure) = first_wrong(&mut question, 0, first - 1);
        (clash, prefix) = (None, question.ask(first - 1, None));
    }
    let prefix = if let Found::Order(order) = prefix { order } else { Vec::new() };
    let whole = |local: u32| places[local as usize];
    let prefix = prefix.into_iter().map(whole).collect();
    // If the contradicting operations are known, only a few others matter.
    if let (true, Some(clash)) = (is_sure && clash.is_some() && budget != BRIEFLY, &why.clash)
        && let Some(few) = relevant(question.object, all, places, clash)
    {
        let brief = explained(question.object, all, &few, why.clone(), BRIEFLY, SHRINKING);
        // A clash may rest on others that show that an operation without an answer took effect.
        if brief.is_exact {
            return Failure { prefix, ..brief };
        }
    }
    question.spent.budget.looks = budget.looks.min(question.spent.looks + shrinking);
    let mut unordered = if is_sure { unordered(&mut question, first, clash) } else { None };
    // A brief explanation may have been given too few operations to contradict each other.
    if is_sure && unordered.is_none() && budget != BRIEFLY {
        let mut all: Vec<u32> = question.returns[..first].iter().map(|(_, place)| *place).collect();
        all.sort_by_cached_key(|place| question.calls[*place as usize].called);
        unordered = Some(all);
    }
    let is_exact = unordered.is_some();
    let stuck = question.returns[first - 1].1;
    let unordered = unordered.unwrap_or_else(|| overlapping(&question, first));
    Failure {
        key: question.calls[stuck as usize].key,
        stuck: whole(stuck),
        prefix,
        unordered: unordered.into_iter().map(whole).collect(),
        is_exact,
    }
}

/// The length of the shortest prefix of returns that has no order, given that a prefix of length `good` has
/// one and a prefix of length `bad` has none. Also returns whether this is certain.
fn first_wrong(question: &mut Question<'_>, mut good: usize, mut bad: usize) -> (usize, bool) {
    let mut step = 1;
    while good + 1 < bad {
        let next = good + step.min((bad - good) / 2);
        match question.ask(next, None) {
            Found::Order(_) => (good, step) = (next, step * 2),
            Found::Nothing => bad = next,
            Found::Exhausted | Found::Paused => return (good + 1, false),
        }
    }
    (bad, true)
}

/// The operations that overlap the last return of a prefix.
fn overlapping(question: &Question<'_>, first: usize) -> Vec<u32> {
    let (end, stuck) = question.returns[first - 1];
    let begin = question.calls[stuck as usize].called;
    let overlaps =
        |call: &Call| call.called <= end && call.returned.is_none_or(|(returned, _)| returned >= begin);
    let places = (0..).zip(&question.calls).filter(|(_, call)| overlaps(call)).map(|(place, _)| place);
    let mut places: Vec<u32> = places.collect();
    places.sort_by_cached_key(|place| question.calls[*place as usize].called);
    places
}

/// Given a prefix of returns that no order explains, finds its last return and a minimal set of operations
/// that already contradict each other, whenever and however often the others happened. If `among` is given,
/// only these operations are tried first. `None` if the search takes too long.
fn unordered(question: &mut Question<'_>, first: usize, among: Option<Vec<u32>>) -> Option<Vec<u32>> {
    let stuck = question.returns[first - 1].1;
    // The other operations, the latest call first, because those that are close in time explain most.
    let is_there = |place: &u32| among.as_ref().is_none_or(|among| among.contains(place));
    let mut others: Vec<u32> =
        question.returns[..first - 1].iter().map(|(_, place)| *place).filter(is_there).collect();
    others.sort_unstable();
    others.sort_by_cached_key(|place| question.calls[*place as usize].called);
    others.reverse();
    let mut counts = vec![false; question.calls.len()];
    counts[stuck as usize] = true;
    // The operations kept so far have no order together with the first `end` of the others.
    let mut end = others.len();
    let mut excludes = |counts: &[bool], latest: usize| {
        if question.spent.looks > question.spent.budget.looks {
            return None;
        }
        let mut counts = counts.to_vec();
        others[..latest].iter().for_each(|place| counts[*place as usize] = true);
        match question.ask(first, Some(&counts)) {
            Found::Nothing => Some(true),
            Found::Order(_) => Some(false),
            Found::Exhausted | Found::Paused => None,
        }
    };
    if among.is_some() && !excludes(&counts, end)? {
        let all = vec![true; question.calls.len()];
        let contradicts = question.ask(first, Some(&all)) == Found::Nothing;
        return if contradicts { unordered(question, first, None) } else { None };
    }
    while end > 0 && !excludes(&counts, 0)? {
        // Tries the nearest operations first, because they explain most.
        let (mut too_few, mut step) = (0, 1);
        while too_few + 1 < end {
            let next = too_few + step.min((end - too_few) / 2);
            if excludes(&counts, next)? { end = next } else { (too_few, step) = (next, step * 2) }
        }
        // Without this operation there is an order, so it is needed.
        end -= 1;
        counts[others[end] as usize] = true;
    }
    let mut kept: Vec<u32> = (0..).zip(&counts).filter(|(_, counts)| **counts).map(|(n, _)| n).collect();
    kept.sort_by_cached_key(|place| question.calls[*place as usize].called);
    Some(kept)
}

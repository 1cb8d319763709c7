//! Explains why a history is not linearizable, by finding the first impossible response and a minimal set of
//! conflicting operations.

use super::guide::{Guide, Search};
use super::part::{Found, Part, Spent};
use super::verdict::{Budget, Failure};
use super::why::Why;
use super::{Answer, Call, Doing, Model, Object};
use std::collections::BTreeSet;

/// The budget for minimising the set of conflicting operations, as a number of operations examined.
pub(super) const SHRINKING: u64 = 1_000_000;
/// The budget for explaining a violation during a run, which corresponds to a few milliseconds.
const BRIEFLY: Budget = Budget { looks: 100_000, words: 1 << 20 };

/// Tests whether prefixes of one key's history are linearizable, optionally ignoring some responses.
struct Question<'a> {
    object: &'a mut Object,
    calls: Vec<Call>,
    /// The time and operation index of each return, in chronological order.
    returns: Vec<(u64, u32)>,
    spent: Spent,
}

impl Question<'_> {
    /// Searches for a linearization of the history's first `first` returns. If `counts` is given, only the
    /// responses of the operations that it selects are checked.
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
        // A completed operation whose response is ignored may have happened any number of times.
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
        // A single search may use a quarter of the remaining budget.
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

/// The maximum number of operations that are searched for a conflicting set during a run.
const MANY: usize = 2_000;

/// Explains why a key's history is not linearizable within a few milliseconds, regardless of its length. The result
/// does not include a linearization of the earlier operations.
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
    // As a fallback, report the operations that overlap the one with the impossible response.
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

/// Extends a set of register operations with the writes that their responses depend on. No other operations can
/// explain these responses. Returns `None` if the model or the operations are not supported.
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

/// Explains why a key's history is not linearizable. All of its events must have distinct times. At most
/// `shrinking` of the budget is spent on minimising the set of conflicting operations.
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
        // A conflict may depend on other operations that prove that an operation with no response took effect.
        if brief.is_exact {
            return Failure { prefix, ..brief };
        }
    }
    question.spent.budget.looks = budget.looks.min(question.spent.looks + shrinking);
    let mut unordered = if is_sure { unordered(&mut question, first, clash) } else { None };
    // A quick explanation may have been given a subset of the operations that contains no conflict.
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

/// Returns the length of the shortest non-linearizable prefix of the returns, and whether that length is certain.
/// The prefix of length `good` must be linearizable, and the prefix of length `bad` must not be.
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

/// Returns the operations that overlap the last operation to return in a prefix.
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

/// Finds a minimal set of conflicting operations in a non-linearizable prefix, including the last operation to
/// return. They conflict no matter when or how often the other operations happened. The operations in `among`, if
/// given, are tried first. Returns `None` if the search exceeds its budget.
fn unordered(question: &mut Question<'_>, first: usize, among: Option<Vec<u32>>) -> Option<Vec<u32>> {
    let stuck = question.returns[first - 1].1;
    // Sort the other operations by latest invocation first, because those closest in time give the clearest
    // explanation.
    let is_there = |place: &u32| among.as_ref().is_none_or(|among| among.contains(place));
    let mut others: Vec<u32> =
        question.returns[..first - 1].iter().map(|(_, place)| *place).filter(is_there).collect();
    others.sort_unstable();
    others.sort_by_cached_key(|place| question.calls[*place as usize].called);
    others.reverse();
    let mut counts = vec![false; question.calls.len()];
    counts[stuck as usize] = true;
    // Invariant: the operations kept so far, together with the first `end` of the others, are not linearizable.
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
        // Try the nearest operations first, because they give the clearest explanation.
        let (mut too_few, mut step) = (0, 1);
        while too_few + 1 < end {
            let next = too_few + step.min((end - too_few) / 2);
            if excludes(&counts, next)? { end = next } else { (too_few, step) = (next, step * 2) }
        }
        // The conflict disappears without this operation, so keep it.
        end -= 1;
        counts[others[end] as usize] = true;
    }
    let mut kept: Vec<u32> = (0..).zip(&counts).filter(|(_, counts)| **counts).map(|(n, _)| n).collect();
    kept.sort_by_cached_key(|place| question.calls[*place as usize].called);
    Some(kept)
}

//! Analyses a history before searching it. The result is a linearization, a proof that none exists, or a hint about
//! which operations to try first. No search is needed if all values in the history are distinct.

use super::items::Items;
use super::pairs::Pairs;
use super::part::{Found, Part, Spent};
use super::why::{NoOrder, Why};
use super::zones::Zones;
use super::{Call, Datum, Doing, Model, Object, elements, lines, nested};
use crate::model::late::{Functions, Late};
use std::collections::BTreeMap;

/// The result of analysing the operations on one key before searching.
pub(super) enum Guide {
    /// An order of the operations that explains all responses.
    Order(Vec<u32>),
    /// No order of the operations explains all responses.
    Never(Why),
    /// The history needs a backtracking search. The optional map gives a rank for each operation index, and lower
    /// ranks are tried first.
    Ranks(Option<BTreeMap<u32, u32>>),
    /// A search over the order of a queue's put and take pairs is needed.
    Pairs(Box<Pairs>),
}

/// A search for a valid order, either of individual operations or of put and take pairs.
pub(super) enum Search {
    Part(Box<Part>),
    Pairs(Box<Pairs>),
}

impl Search {
    /// Runs the search, or continues it after a pause.
    pub(super) fn search(&mut self, spent: &mut Spent) -> Found {
        match self {
            Self::Part(part) => part.search(spent),
            Self::Pairs(pairs) => {
                (COLLECTIONS.get().expect("the table that made the pairs").search)(pairs, spent)
            }
        }
    }

    /// After a failed search, returns how many of the history's first responses are known to be linearizable.
    pub(super) const fn deepest(&self) -> u32 {
        match self {
            Self::Part(part) => part.deepest(),
            Self::Pairs(_) => 0,
        }
    }

    /// Returns the model of the shared object being checked, if the search took ownership of it.
    pub(super) fn into_object(self) -> Option<Object> {
        match self {
            Self::Part(part) => Some(part.into_object()),
            Self::Pairs(_) => None,
        }
    }
}

impl From<NoOrder> for Guide {
    fn from(reason: NoOrder) -> Self {
        match reason {
            NoOrder::Never(why) => Self::Never(why),
            NoOrder::Unknown => Self::Ranks(None),
        }
    }
}

impl Guide {
    /// Analyses the operations at the given indices of `calls`. All of their events must have distinct times.
    pub(super) fn new(object: &Object, calls: &[Call], places: &[u32]) -> Self {
        let model = object.model();
        if !matches!(model, Model::Queue | Model::Stack | Model::Set) {
            return register(object, calls, places);
        }
        COLLECTIONS.get().map_or(Self::Ranks(None), |late| (late.guide)(model, calls, places))
    }
}

/// The fast checks for queues, stacks and sets. They are loaded lazily, because no built-in protocol provides these
/// objects.
struct Collections {
    guide: fn(Model, &[Call], &[u32]) -> Guide,
    search: fn(&mut Pairs, &mut Spent) -> Found,
}

impl Functions for Collections {
    const TABLE: &'static Self = &Self { guide: collection, search: Pairs::search };
}

static COLLECTIONS: Late<Collections> = Late::empty();

/// Registers the fast checks for queues, stacks and sets. This is needed when the wasm is split into lazily loaded
/// parts.
#[doc(hidden)]
pub fn fill() {
    COLLECTIONS.fill();
}

fn collection(model: Model, calls: &[Call], places: &[u32]) -> Guide {
    if model == Model::Set {
        return match is_one_element(calls, places) {
            true => elements::order(calls, places).map_or_else(Guide::Never, Guide::Order),
            false => Guide::Ranks(None),
        };
    }
    match Items::new(calls, places) {
        Ok(items) if model == Model::Stack => nested::order(items).map_or_else(Guide::from, Guide::Order),
        Ok(items) => lines::order(items).map_or(Guide::Never(Why::default()), Guide::Order),
        Err(NoOrder::Unknown) if model == Model::Queue => {
            Pairs::new(calls, places).map_or(Guide::Ranks(None), |pairs| Guide::Pairs(Box::new(pairs)))
        }
        Err(reason) => reason.into(),
    }
}

/// Returns the set element that an operation refers to, or `None` if it is not a set operation.
pub(super) const fn element(doing: Doing) -> Option<Datum> {
    if let Doing::Add(value) | Doing::Remove(value) | Doing::Has(value) = doing { Some(value) } else { None }
}

fn is_one_element(calls: &[Call], places: &[u32]) -> bool {
    let mut elements = places.iter().map(|place| element(calls[*place as usize].doing));
    let first = elements.next();
    elements.all(|element| Some(element) == first)
}

fn register(object: &Object, calls: &[Call], places: &[u32]) -> Guide {
    let Some(mut zones) = Zones::new(object) else { return Guide::Ranks(None) };
    let mut events = Vec::with_capacity(2 * places.len());
    for place in places {
        let call = &calls[*place as usize];
        if let Doing::Both { .. } = call.doing {
            return Guide::Ranks(None);
        }
        events.push((call.called, *place, None));
        events.extend(call.returned.map(|(at, told)| (at, *place, Some(told))));
    }
    if places.iter().any(|place| calls[*place as usize].key != calls[places[0] as usize].key) {
        return Guide::Ranks(None);
    }
    events.sort_by_cached_key(|(at, ..)| *at);
    for (at, place, told) in events {
        let call = &calls[place as usize];
        let fits = match told {
            None => zones.called(object, place, call).map(Ok),
            Some(told) => zones.returned(object, place, call, told, at),
        };
        match fits {
            Err(_) => return Guide::Ranks(None),
            Ok(Err(clash)) => {
                return Guide::Never(Why { stuck: Some(place), clash: Some(clash), deepest: 0 });
            }
            Ok(Ok(())) => {}
        }
    }
    match zones.order(object, calls, places) {
        Some(order) => Guide::Order(order),
        None => Guide::Ranks(Some(zones.ranks())),
    }
}

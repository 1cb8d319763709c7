//! The knowledge about a history before any order is tried: an order, the certainty that there is
//! none, or at least a good sequence in which to try the operations. It is complete if all values in
//! the history are distinct.

use super::items::Items;
use super::pairs::Pairs;
use super::part::{Found, Part, Spent};
use super::why::{NoOrder, Why};
use super::zones::Zones;
use super::{Call, Datum, Doing, Model, Object, elements, lines, nested};
use crate::model::late::{Functions, Late};
use std::collections::BTreeMap;

/// The knowledge about the operations on one key.
pub(super) enum Guide {
    /// An order that explains all answers.
    Order(Vec<u32>),
    /// There is no order.
    Never(Why),
    /// The rank of each operation, if known: those with a low one are tried first.
    Ranks(Option<BTreeMap<u32, u32>>),
    /// An order of pairs has to be searched for.
    Pairs(Box<Pairs>),
}

/// A search for an order of operations, or of pairs of them.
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

    /// The number of first returns that are known to be explained together, if there is no order.
    pub(super) const fn deepest(&self) -> u32 {
        match self {
            Self::Part(part) => part.deepest(),
            Self::Pairs(_) => 0,
        }
    }

    /// The object, if the search has borrowed it.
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
    /// Examines the operations at some indices of `calls`. No two of their events may be at the same time.
    pub(super) fn new(object: &Object, calls: &[Call], places: &[u32]) -> Self {
        let model = object.model();
        if !matches!(model, Model::Queue | Model::Stack | Model::Set) {
            return register(object, calls, places);
        }
        COLLECTIONS.get().map_or(Self::Ranks(None), |late| (late.guide)(model, calls, places))
    }
}

/// The guides for queues, stacks and sets, which no built-in protocol offers.
struct Collections {
    guide: fn(Model, &[Call], &[u32]) -> Guide,
    search: fn(&mut Pairs, &mut Spent) -> Found,
}

impl Functions for Collections {
    const TABLE: &'static Self = &Self { guide: collection, search: Pairs::search };
}

static COLLECTIONS: Late<Collections> = Late::empty();

/// Makes the fast checks of queues, stacks and sets available in a page that is split into parts.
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

/// The value of a set that an operation concerns.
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

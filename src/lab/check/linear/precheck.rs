//! Analyses a history before searching it. The result is a linearization, a proof that none exists, or a hint about
//! which operations to try first. No search is needed if all values in the history are distinct.

use super::items::CollectionHistory;
use super::key_search::{BudgetUsage, KeySearchResult, SingleKeySearch};
use super::pairs::PutTakePairSearch;
use super::violation_hint::{FastCheckError, ViolationHint};
use super::zones::UniqueValueRegisterChecker;
use super::{Call, Datum, Model, Object, ObjectOperation, elements, queue_order, stack_order};
use crate::model::late::{FunctionTable, LazyTable};
use std::collections::BTreeMap;

/// The result of analysing the operations on one key before searching.
pub(super) enum PrecheckResult {
    /// An order of the operations that explains all responses.
    Linearizable(Vec<u32>),
    /// No order of the operations explains all responses.
    NotLinearizable(ViolationHint),
    /// The history needs a backtracking search. The optional map gives a rank for each operation index, and lower
    /// ranks are tried first.
    NeedsSearch(Option<BTreeMap<u32, u32>>),
    /// A search over the order of a queue's put and take pairs is needed.
    NeedsPairSearch(Box<PutTakePairSearch>),
}

/// A search for a valid order, either of individual operations or of put and take pairs.
pub(super) enum LinearizationSearch {
    General(Box<SingleKeySearch>),
    QueuePairs(Box<PutTakePairSearch>),
}

impl LinearizationSearch {
    /// Runs the search, or continues it after a pause.
    pub(super) fn search(&mut self, spent: &mut BudgetUsage) -> KeySearchResult {
        match self {
            Self::General(part) => part.search(spent),
            Self::QueuePairs(pairs) => {
                (COLLECTION_CHECKERS.get().expect("the table that made the pairs").search_pairs)(pairs, spent)
            }
        }
    }

    /// After a failed search, returns how many of the history's first responses are known to be linearizable.
    pub(super) const fn valid_prefix_len(&self) -> u32 {
        match self {
            Self::General(part) => part.valid_prefix_len(),
            Self::QueuePairs(_) => 0,
        }
    }

    /// Returns the model of the shared object being checked, if the search took ownership of it.
    pub(super) fn into_object(self) -> Option<Object> {
        match self {
            Self::General(part) => Some(part.into_object()),
            Self::QueuePairs(_) => None,
        }
    }
}

impl From<FastCheckError> for PrecheckResult {
    fn from(reason: FastCheckError) -> Self {
        match reason {
            FastCheckError::NotLinearizable(why) => Self::NotLinearizable(why),
            FastCheckError::NeedsSearch => Self::NeedsSearch(None),
        }
    }
}

impl PrecheckResult {
    /// Analyses the operations at the given indices of `calls`. All of their events must have distinct times.
    pub(super) fn new(object: &Object, calls: &[Call], op_indices: &[u32]) -> Self {
        let model = object.model();
        if !matches!(model, Model::Queue | Model::Stack | Model::Set) {
            return precheck_register(object, calls, op_indices);
        }
        COLLECTION_CHECKERS
            .get()
            .map_or(Self::NeedsSearch(None), |late| (late.precheck)(model, calls, op_indices))
    }
}

/// The fast checks for queues, stacks and sets. They are loaded lazily, because no built-in protocol provides these
/// objects.
struct CollectionCheckers {
    precheck: fn(Model, &[Call], &[u32]) -> PrecheckResult,
    search_pairs: fn(&mut PutTakePairSearch, &mut BudgetUsage) -> KeySearchResult,
}

impl FunctionTable for CollectionCheckers {
    const TABLE: &'static Self =
        &Self { precheck: precheck_collection, search_pairs: PutTakePairSearch::search };
}

static COLLECTION_CHECKERS: LazyTable<CollectionCheckers> = LazyTable::empty();

/// Registers the fast checks for queues, stacks and sets. This is needed when the wasm is split into lazily loaded
/// parts.
pub fn register_collection_checkers() {
    COLLECTION_CHECKERS.register();
}

fn precheck_collection(model: Model, calls: &[Call], op_indices: &[u32]) -> PrecheckResult {
    if model == Model::Set {
        return match all_target_same_element(calls, op_indices) {
            true => elements::linearize(calls, op_indices)
                .map_or_else(PrecheckResult::NotLinearizable, PrecheckResult::Linearizable),
            false => PrecheckResult::NeedsSearch(None),
        };
    }
    match CollectionHistory::new(calls, op_indices) {
        Ok(items) if model == Model::Stack => {
            stack_order::linearize(items).map_or_else(PrecheckResult::from, PrecheckResult::Linearizable)
        }
        Ok(items) => queue_order::linearize(items)
            .map_or(PrecheckResult::NotLinearizable(ViolationHint::default()), PrecheckResult::Linearizable),
        Err(FastCheckError::NeedsSearch) if model == Model::Queue => {
            PutTakePairSearch::new(calls, op_indices).map_or(PrecheckResult::NeedsSearch(None), |pairs| {
                PrecheckResult::NeedsPairSearch(Box::new(pairs))
            })
        }
        Err(reason) => reason.into(),
    }
}

/// Returns the set element that an operation refers to, or `None` if it is not a set operation.
pub(super) const fn target_element(operation: ObjectOperation) -> Option<Datum> {
    if let ObjectOperation::Add(value) | ObjectOperation::Remove(value) | ObjectOperation::Has(value) =
        operation
    {
        Some(value)
    } else {
        None
    }
}

fn all_target_same_element(calls: &[Call], op_indices: &[u32]) -> bool {
    let mut elements = op_indices.iter().map(|op_index| target_element(calls[*op_index as usize].doing));
    let first = elements.next();
    elements.all(|element| Some(element) == first)
}

fn precheck_register(object: &Object, calls: &[Call], op_indices: &[u32]) -> PrecheckResult {
    let Some(mut zones) = UniqueValueRegisterChecker::new(object) else {
        return PrecheckResult::NeedsSearch(None);
    };
    let mut events = Vec::with_capacity(2 * op_indices.len());
    for op_index in op_indices {
        let call = &calls[*op_index as usize];
        if let ObjectOperation::Both { .. } = call.doing {
            return PrecheckResult::NeedsSearch(None);
        }
        events.push((call.called, *op_index, None));
        events.extend(call.returned.map(|(at, response)| (at, *op_index, Some(response))));
    }
    if op_indices.iter().any(|op_index| calls[*op_index as usize].key != calls[op_indices[0] as usize].key) {
        return PrecheckResult::NeedsSearch(None);
    }
    events.sort_by_cached_key(|(at, ..)| *at);
    for (at, op_index, response) in events {
        let call = &calls[op_index as usize];
        let fits = match response {
            None => zones.on_invoke(object, op_index, call).map(Ok),
            Some(response) => zones.on_return(object, op_index, call, response, at),
        };
        match fits {
            Err(_) => return PrecheckResult::NeedsSearch(None),
            Ok(Err(conflict)) => {
                return PrecheckResult::NotLinearizable(ViolationHint {
                    failing_op: Some(op_index),
                    conflicting_ops: Some(conflict),
                    valid_prefix_len: 0,
                });
            }
            Ok(Ok(())) => {}
        }
    }
    match zones.linearization(object, calls, op_indices) {
        Some(order) => PrecheckResult::Linearizable(order),
        None => PrecheckResult::NeedsSearch(Some(zones.search_ranks())),
    }
}

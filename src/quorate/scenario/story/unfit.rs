//! Carries annotations over to an edited scenario.
//!
//! An annotation may name a node, site, client, role or rule that the edited scenario does not have. It is then kept
//! as JSON in an `unfit` list, so that the file still opens, and it returns to its field after an edit that makes it
//! valid again. The reader of each field decides what is valid.

use super::trigger::{StoryTrigger, TriggerForm};
use super::{ReaderTask, StoryStep};
use crate::model::NodeSet;
use crate::scenario::CLAIMS_MAX;
use crate::scenario::captions::{CAPTIONS_MAX, CaptionForm};
use crate::scenario::claims::claim::{CLAIMS_FORM, ClaimForm};
use crate::scenario::format::form::*;
use crate::scenario::series::BoxedSweepForm;
use serde_json::Value;
use std::mem::take;

/// The maximum length of a scenario's `unfit` list. It is far more than its claims and captions can fill.
const UNFIT_MAX: usize = 1_024;
const STEP_FIELDS: &[&str] = &["when", "before", "show", "heard", "goal"];

pub(in crate::scenario) const UNFIT_FORM: ListForm<UnfitPartForm> =
    ListForm(UnfitPartForm(&["claims", "beside", "captions", "sweep", "cluster"]), 0, UNFIT_MAX);
pub(super) const UNFIT_IN_STEP_FORM: ListForm<UnfitPartForm> =
    ListForm(UnfitPartForm(STEP_FIELDS), 0, STEP_FIELDS.len());

/// A part of a scenario or story step that is not valid for the scenario, and is kept as it was written.
#[derive(Clone, Debug, PartialEq)]
pub struct UnfitPart {
    /// The field that the part belongs to. For `beside`, it is a claim about the second run.
    field: &'static str,
    value: Value,
}

impl UnfitPart {
    fn write<F: Form>(field: &'static str, form: &F, value: &F::Value, run: &Scenario) -> Self {
        Self { field, value: form.write(value, run).to_value() }
    }

    fn read<F: Form>(&self, form: &F, run: &Scenario) -> Option<F::Value> {
        form.read(&JsonCursor::root(&self.value), run).ok()
    }

    /// Whether this describes a real cluster, which says nothing about the run that could be checked.
    pub(in crate::scenario) fn is_cluster(&self) -> bool {
        self.field == "cluster"
    }

    /// Whether a story step can have only one of the two parts.
    fn competes_with(&self, other: &Self) -> bool {
        self.field == other.field || [self, other].iter().all(|part| matches!(part.field, "when" | "before"))
    }
}

impl std::fmt::Display for UnfitPart {
    fn fmt(&self, out: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(out, "\"{}\": {}", self.field, Json::from(self.value.clone()).compact())
    }
}

forms! {
    /// An object with exactly one of these fields, whose value is not checked.
    pub(in crate::scenario) struct UnfitPartForm(names: &'static [&'static str]): UnfitPart {
        read(place, _) => {
            let fields = place.read_fields(names)?;
            let field = fields.one_of(names)?;
            Ok(UnfitPart { field, value: fields.required(field).value().cloned().unwrap_or_default() })
        };
        write(part, _) => {
            let mut out = OrderedJsonObject::default();
            out.put(part.field, Json::from(part.value.clone()));
            out.into()
        };
        schema(_) => json!({ "type": "object", "propertyNames": { "enum": names }, "minProperties": 1, "maxProperties": 1 });
    }
}

impl Scenario {
    /// Returns this scenario with the annotations of `source`. Those that are not valid here are marked as unfit.
    pub(crate) fn with_annotations_of(mut self, source: &Self) -> Self {
        // Node IDs stay valid if a node is renamed later.
        let from = Self { names: Vec::new(), ..source.clone() };
        let parts = from.parts_with_references(self.cluster.is_none());
        let mut story = Vec::from_iter(from.story.iter().map(|step| step.carried_over(&from, &self)));
        for step in story.iter_mut().filter(|_| !self.names.starts_with(&source.names)) {
            // A removed node loses its name, so a solution can find it again only by its ID.
            if let ReaderTask::Reach(goal) = &mut step.task
                && goal.solution.apply_to(&self).is_err()
            {
                goal.solution = goal.solution.with_names(source, &[]);
            }
        }
        let Self { id, title, text, start, next, mut handout, is_outdated, live_playhead, .. } = from;
        handout.iter_mut().for_each(|own| own.renames = own.renames.and(NodeSet::full(self.instances())));
        self = Self { id, title, text, start, story, next, handout, is_outdated, live_playhead, ..self };
        (self.claims, self.captions, self.sweep, self.unfit) = Default::default();
        self.beside.iter_mut().for_each(|beside| beside.claims.clear());
        for part in parts {
            if self.restore(&part).is_none() && !self.unfit.contains(&part) {
                self.unfit.push(part);
            }
        }
        self
    }

    /// Returns whether this scenario has the annotations of `source`, and no others.
    pub(crate) fn has_annotations_of(&self, source: &Self) -> bool {
        let carried = self.clone().with_annotations_of(source);
        // Parts that were unfit for a while have moved to the end of their lists.
        let [own, other] = [self, &carried].map(|scenario| scenario.parts_with_references(false));
        own.len() == other.len()
            && own.iter().all(|part| other.contains(part))
            && (&self.title, &self.text, &self.next) == (&carried.title, &carried.text, &carried.next)
            && self.story == carried.story
    }

    /// Marks the real cluster as one that this scenario does not model.
    pub(in crate::scenario) fn set_cluster_aside(&mut self) {
        self.unfit.extend(self.cluster_part());
        self.cluster = None;
    }

    /// Returns the files of the real clusters, including those that are marked as unfit.
    pub(crate) fn cluster_files_mut(&mut self) -> impl Iterator<Item = &mut Value> {
        let unfit = self.unfit.iter_mut().filter(|part| part.is_cluster()).map(|part| &mut part.value);
        self.cluster.iter_mut().map(std::sync::Arc::make_mut).chain(unfit)
    }

    fn cluster_part(&self) -> Option<UnfitPart> {
        Some(UnfitPart { field: "cluster", value: self.cluster.as_deref()?.clone() })
    }

    /// Returns the parts outside the story that an edit can make invalid, including those that are unfit already.
    fn parts_with_references(&self, with_cluster: bool) -> Vec<UnfitPart> {
        let mut parts = Vec::new();
        for (field, run) in [("claims", Some(self)), ("beside", self.swapped().as_ref())] {
            let Some(run) = run else { continue };
            parts.extend(run.claims.iter().map(|claim| UnfitPart::write(field, &ClaimForm, claim, run)));
        }
        parts.extend(self.captions.iter().map(|own| UnfitPart::write("captions", &CaptionForm, own, self)));
        parts.extend(self.sweep.iter().map(|own| UnfitPart::write("sweep", &BoxedSweepForm, own, self)));
        parts.extend(self.cluster_part().filter(|_| with_cluster));
        parts.extend(self.unfit.iter().cloned());
        parts
    }

    /// Puts a part into its field, or returns `None` if it is not valid there.
    fn restore(&mut self, part: &UnfitPart) -> Option<()> {
        match part.field {
            "claims" if self.claims.len() < CLAIMS_MAX => self.claims.push(part.read(&ClaimForm, self)?),
            "beside" => {
                let second = self.swapped().filter(|second| second.claims.len() < CLAIMS_MAX)?;
                self.beside.as_mut()?.claims.push(part.read(&ClaimForm, &second)?);
            }
            "captions" if self.captions.len() < CAPTIONS_MAX => {
                self.captions.push(part.read(&CaptionForm, self)?)
            }
            "sweep" if self.sweep.is_none() => self.sweep = Some(part.read(&BoxedSweepForm, self)?),
            "cluster" if self.cluster.as_deref() == Some(&part.value) => {}
            _ => return None,
        }
        Some(())
    }
}

impl StoryStep {
    /// Returns this step of the scenario `from` as a step of the scenario `to`.
    fn carried_over(&self, from: &Scenario, to: &Scenario) -> Self {
        let (mut step, mut parts) = (self.clone(), Vec::new());
        if let Some(StoryTrigger { when, before }) = step.trigger.take() {
            parts.push(UnfitPart::write(if before { "before" } else { "when" }, &TriggerForm, &when, from));
        }
        for (field, nodes) in [("show", take(&mut step.show)), ("heard", take(&mut step.heard))] {
            // The step is about these nodes, even if they form a site and later move to another.
            let value = nodes.iter().map(|node| NodeForm.write(&node, from).to_value()).collect();
            parts.extend((!nodes.is_empty()).then_some(UnfitPart { field, value }));
        }
        if let ReaderTask::Reach(goal) = &mut step.task
            && !goal.claims.is_empty()
        {
            parts.push(UnfitPart::write("goal", &CLAIMS_FORM, &take(&mut goal.claims), from));
        }
        // A value that the author has set since then replaces the unfit one.
        for old in take(&mut step.unfit) {
            if !parts.iter().any(|part| part.competes_with(&old)) {
                parts.push(old);
            }
        }
        parts.retain(|part| step.restore(part, to).is_none());
        parts.sort_by_cached_key(|part| {
            STEP_FIELDS.iter().take_while(|field| **field != part.field).count() as u64
        });
        Self { unfit: parts, ..step }
    }

    /// Puts a part into its field, or returns `None` if it is not valid there.
    fn restore(&mut self, part: &UnfitPart, run: &Scenario) -> Option<()> {
        let is_anchored = self.is_anchored();
        match (part.field, &mut self.task) {
            ("when" | "before", _) => {
                let when = part.read(&TriggerForm, run).filter(|when| !when.is_invalid())?;
                let is_allowed = self.heard.is_empty() || when.anchor().is_none();
                self.trigger =
                    Some(is_allowed.then_some(StoryTrigger { when, before: part.field == "before" })?);
            }
            ("show", _) => self.show = part.read(&NodeSetForm, run)?,
            ("heard", _) if !is_anchored => self.heard = part.read(&NodeSetForm, run)?,
            ("goal", ReaderTask::Reach(goal)) => goal.claims = part.read(&CLAIMS_FORM, run)?,
            _ => return None,
        }
        Some(())
    }
}

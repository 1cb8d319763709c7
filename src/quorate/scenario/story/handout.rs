//! Handouts are the copies of a lesson that students receive. They contain no solutions, and each student signs a
//! copy by entering their name.

use super::{ReaderTask, Solution};
use crate::model::{Lang, NodeId, NodeSet};
use crate::scenario::STUDENT_NAME_MAX;
use crate::scenario::format::form::*;

/// The pool of node names for personalised handouts.
const NODE_NAME_POOL: [&str; 32] = [
    "Ant", "Ape", "Auk", "Bat", "Bee", "Boa", "Cat", "Cod", "Cow", "Doe", "Dog", "Eel", "Elk", "Emu", "Ewe",
    "Fox", "Gnu", "Hen", "Hog", "Jay", "Kea", "Koi", "Moa", "Owl", "Pig", "Pug", "Ram", "Rat", "Ray", "Roe",
    "Tui", "Yak",
];

/// The metadata of a student's copy of a lesson.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Handout {
    /// Whether the handout is personalised, so that an answer counts only for the student whose name is on it.
    pub varies: bool,
    /// The nodes whose names are chosen by hashing the student's name.
    pub renames: NodeSet,
    /// The name of the student who owns this copy. It is empty until the student enters it.
    pub student: String,
    /// Distinguishes handouts of the same exercise; may be empty.
    pub id: String,
}

object! {
    /// A student's copy of a lesson.
    pub(in crate::scenario) struct HandoutForm: Handout, |fields, run|
    [Handout { varies, renames, student, id }] => {
        /// Whether a submission counts only for the student who signed it.
        varies: BoolForm.or(false);
        /// The nodes whose names are generated from the student's name.
        renames: NodeSetForm.or(NodeSet::EMPTY);
        /// The name of the student who owns this copy. The playground prompts for it.
        student: StringForm(STUDENT_NAME_MAX).or(String::new());
        /// Distinguishes handouts of the same exercise.
        id: StringForm(STUDENT_NAME_MAX).or(String::new());
    }
}

impl Scenario {
    /// Returns the students' version of the lesson. It omits the solutions, their explanations and the link to the
    /// next lesson, which would reveal that lesson's solutions.
    #[must_use]
    pub fn handed_out(&self, varies: bool) -> Self {
        let mut copy = Self { id: String::new(), next: String::new(), ..self.signed("") };
        for story_step in &mut copy.story {
            if let ReaderTask::Reach(goal) = &mut story_step.task {
                goal.solution = Solution::default().allowing_all_of(&goal.solution);
                goal.why = LocalizedText::default();
            }
        }
        crate::scenario::trim_per_node_values(&mut copy.names, self.weights.len());
        let names = copy.names(Lang::En);
        let is_bare = |node: &NodeId| varies && names.apply(&node.to_string()) == node.to_string();
        let renames = copy.nodes().filter(is_bare).collect();
        copy.handout = Some(Handout { varies, renames, ..Handout::default() });
        copy
    }

    /// Returns a handout personalised for `student`, or the unsigned handout if the name is empty. Other scenarios
    /// are returned unchanged.
    #[must_use]
    pub fn signed(&self, student: &str) -> Self {
        let mut copy = self.clone();
        let Some(handout) = &mut copy.handout else { return copy };
        let words: Vec<&str> =
            student.split(|letter: char| letter.is_whitespace() || letter.is_control()).collect();
        let name = words.into_iter().filter(|word| !word.is_empty()).collect::<Vec<_>>().join(" ");
        handout.student = name.chars().take(STUDENT_NAME_MAX).collect::<String>().trim_end().to_owned();
        if !handout.renames.is_empty() {
            let (nodes, student) = (handout.renames, handout.student.to_lowercase());
            copy.personalize_node_names(nodes, &student);
        }
        copy
    }

    /// Chooses node names by hashing the student's name. Names do not affect the run, so the story and its goals
    /// remain valid.
    fn personalize_node_names(&mut self, nodes: NodeSet, student: &str) {
        self.names.resize(self.weights.len(), String::new());
        let nodes = nodes.and(NodeSet::full(self.weights.len()));
        nodes.iter().for_each(|node| self.names[node.index()].clear());
        let sites = self.sites.iter().map(|site| &site.name);
        let taken: Vec<String> = self.names.iter().chain(sites).map(|name| name.to_lowercase()).collect();
        let mut free: Vec<&str> =
            NODE_NAME_POOL.into_iter().filter(|name| !taken.contains(&name.to_lowercase())).collect();
        free.sort_by_cached_key(|name| fingerprint(&format!("{name}{student}")));
        for (node, name) in nodes.iter().zip(free).filter(|_| !student.is_empty()) {
            name.clone_into(&mut self.names[node.index()]);
        }
        crate::scenario::trim_per_node_values(&mut self.names, self.weights.len());
    }

    /// Whether the story has a question or a goal.
    #[must_use]
    pub fn has_tasks(&self) -> bool {
        self.story.iter().any(|story_step| story_step.task != ReaderTask::Listen && !story_step.is_draft())
    }
}

/// A hash of a text (FNV-1a) that is the same on every machine and in every release.
pub(crate) fn fingerprint(text: &str) -> u64 {
    text.bytes()
        .fold(0xcbf2_9ce4_8422_2325, |hash, byte| (hash ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3))
}

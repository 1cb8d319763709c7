//! A class: what a student does with a handout ([`Work`]), and the grades of all who hand that in ([`Grading`]).
//!
//! Nothing in an answer is believed but the student's choices: every attempt at a goal is run again, on the teacher's
//! lesson, and all code for an exercise is tested.

crate::model::translations!(crate::class);

mod editions;
mod grades;
mod grading;
mod handed;
mod heading;
mod homework;
mod links;
mod list;
mod manifest;
mod names;
mod work;

pub use editions::original_of;
pub use grades::{Attempt, Grades, Person, Problem, Source};
pub use grading::Grading;
pub use homework::{exercise_set_by, is_assignable};
pub use links::is_class_list;
pub use manifest::scorm_manifest;
pub use work::Work;

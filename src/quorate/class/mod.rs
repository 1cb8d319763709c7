//! Classroom support: a student's work on a handout ([`StudentWork`]), and the grading of a class's submissions ([`Grading`]).
//!
//! Grading trusts only the student's choices, never the results that a submission claims. Every attempt at a goal
//! is rerun on the teacher's lesson, and all exercise code is tested.

crate::model::translations!(crate::class);

mod editions;
mod grades;
mod grading;
mod heading;
mod homework;
mod links;
mod list;
mod manifest;
mod names;
mod submission;
mod work;

pub use editions::{edition_with_goal, original_lesson};
pub use grades::{Attempt, Grades, GradingProblem, LessonSource, Person};
pub use grading::Grading;
pub use homework::{assigned_exercise, is_assignable};
pub use links::is_class_list;
pub use manifest::scorm_manifest;
pub use work::StudentWork;

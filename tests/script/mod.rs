//! Nodes in JavaScript.

mod causes;
mod course;
mod disk;
mod node;
mod sandbox;
mod together;

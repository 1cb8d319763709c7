//! Nodes in JavaScript.

mod causes;
mod course;
mod disk;
mod misled;
mod node;
mod sandbox;
mod together;

//! Nodes in JavaScript.

mod course;
mod disk;
mod node;
mod sandbox;
mod together;

//! Nodes in JavaScript.

mod course;
mod node;
mod sandbox;
mod together;

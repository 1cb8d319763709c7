//! The repository itself: its layers, translations and READMEs.

mod complete;
mod languages;
mod layers;
mod readme;
mod styles;
mod systems;
mod terms;

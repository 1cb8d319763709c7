//! The exhaustive search of small systems.

mod bounded;
mod oracle;

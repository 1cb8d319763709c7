//! The browser: its document, files and workers, and the loading of the page in parts.

pub(crate) mod dom;
pub(crate) mod files;
pub(crate) mod interpreter;
pub(crate) mod parts;
pub(crate) mod visibility;
pub(crate) mod worker;

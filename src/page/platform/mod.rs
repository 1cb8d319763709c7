//! The browser: its document, storage and workers, and the loading of the page in parts.

pub(crate) mod dom;
pub(crate) mod files;
pub(crate) mod interpreter;
pub(crate) mod parts;
pub(crate) mod sliced;
pub(crate) mod storage;
pub(crate) mod worker;

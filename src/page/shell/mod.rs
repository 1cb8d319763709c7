//! The application shell: the root component, the header and menus, keyboard shortcuts, URL handling and embedding.

pub(crate) mod address;
pub(crate) mod app;
mod embed;
mod files;
mod frames;
pub(crate) mod header;
pub(crate) mod keys;
pub(crate) mod opening;
mod review;
mod status;
mod tools;

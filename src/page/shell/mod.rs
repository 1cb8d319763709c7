//! The frame of the page: the root component, the header and menus, the keyboard, the address, and embedding.

pub(crate) mod address;
pub(crate) mod app;
mod embed;
mod files;
mod frames;
pub(crate) mod header;
pub(crate) mod keys;
pub(crate) mod nav;
pub(crate) mod opening;
mod review;
mod status;
mod tools;

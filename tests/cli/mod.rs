//! The command, run as from a shell.

mod commands;
mod compare;
mod exec;
mod files;
mod find;
mod installed;
mod interrupt;
mod judgements;
mod links;
mod orientation;
mod outputs;
mod pages;
mod render;
mod survive;
mod sweep;
mod tell;
mod time;
mod transcript;

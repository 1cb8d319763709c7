//! A folder for each node, which survives its crashes and is removed after the run.

use crate::cli::CliError;
use crate::cli::output::write_error;
use std::hash::{BuildHasher, RandomState};
use std::path::PathBuf;
use std::{env, fs, process};

pub(super) struct NodeDataDirs(PathBuf);

impl NodeDataDirs {
    pub(crate) fn new() -> Result<Self, CliError> {
        let root = env::temp_dir().join(format!("quorate-{:x}", RandomState::new().hash_one(process::id())));
        fs::create_dir(&root).map_err(|error| write_error(&root, &error))?;
        Ok(Self(root))
    }

    pub(crate) fn dir_for(&self, node: &str) -> Result<PathBuf, CliError> {
        let folder = self.0.join(node);
        fs::create_dir_all(&folder).map_err(|error| write_error(&folder, &error))?;
        Ok(folder)
    }

    pub(crate) fn wipe(&self, node: &str) -> Result<(), CliError> {
        let folder = self.dir_for(node)?;
        fs::remove_dir_all(&folder).map_err(|error| write_error(&folder, &error))
    }
}

impl Drop for NodeDataDirs {
    fn drop(&mut self) {
        let _ = fs::remove_dir_all(&self.0);
    }
}

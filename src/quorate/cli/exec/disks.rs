//! A folder for each node, which survives its crashes and is removed after the run.

use crate::cli::Failure;
use crate::cli::output::unwritable;
use std::hash::{BuildHasher, RandomState};
use std::path::PathBuf;
use std::{env, fs, process};

pub(super) struct Disks(PathBuf);

impl Disks {
    pub fn new() -> Result<Self, Failure> {
        let root = env::temp_dir().join(format!("quorate-{:x}", RandomState::new().hash_one(process::id())));
        fs::create_dir(&root).map_err(|error| unwritable(&root, &error))?;
        Ok(Self(root))
    }

    pub fn of(&self, node: &str) -> Result<PathBuf, Failure> {
        let folder = self.0.join(node);
        fs::create_dir_all(&folder).map_err(|error| unwritable(&folder, &error))?;
        Ok(folder)
    }

    pub fn wipe(&self, node: &str) -> Result<(), Failure> {
        let folder = self.of(node)?;
        fs::remove_dir_all(&folder).map_err(|error| unwritable(&folder, &error))
    }
}

impl Drop for Disks {
    fn drop(&mut self) {
        let _ = fs::remove_dir_all(&self.0);
    }
}

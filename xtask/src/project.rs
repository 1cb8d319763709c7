//! Paths in the repository.

use std::env;
use std::path::{MAIN_SEPARATOR, Path, PathBuf};

use crate::process::{XtaskError, XtaskResult};

/// The repository that this task works on.
pub struct Project {
    root: PathBuf,
}

impl Project {
    /// The repository that contains this crate.
    pub fn find() -> XtaskResult<Self> {
        let own = env::var_os("CARGO_MANIFEST_DIR")
            .map_or_else(|| PathBuf::from(env!("CARGO_MANIFEST_DIR")), PathBuf::from);
        match own.parent() {
            Some(root) => Ok(Self::at(root.to_owned())),
            None => Err(XtaskError::new("The xtask crate is not inside a repository.")),
        }
    }

    /// The repository in the given folder.
    pub fn at(root: PathBuf) -> Self {
        Self { root }
    }

    /// A path inside the repository.
    pub fn path(&self, relative: &str) -> PathBuf {
        self.root.join(relative)
    }

    /// A path in the ignored folder `.tools/`, which contains everything installed for this project.
    pub fn tools_path(&self, relative: &str) -> PathBuf {
        self.root.join(".tools").join(relative)
    }

    /// Formats a path for display, relative to the repository root if it is inside the repository.
    pub fn display_path(&self, path: &Path) -> String {
        let path = path.strip_prefix(&self.root).unwrap_or(path);
        path.display().to_string().replace(MAIN_SEPARATOR, "/")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn paths_are_shown_from_the_root() {
        let project = Project { root: PathBuf::from("/repo") };
        assert_eq!(project.display_path(&project.tools_path("bin/trunk")), ".tools/bin/trunk");
        assert_eq!(project.display_path(Path::new("/usr/bin/trunk")), "/usr/bin/trunk");
    }
}

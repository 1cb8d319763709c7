//! The operations of a small file system, small enough for a log entry.

use super::Value;
use std::fmt;

/// A path in the tree: up to four names, each a letter from `a` to `o`; the root has none. Each name takes
/// four bits, the first name the lowest.
///
/// ```
/// use quorate_lab::model::Path;
/// let path = Path::parse("/a/c").unwrap();
/// assert_eq!(path.to_string(), "/a/c");
/// assert_eq!((path.depth(), path.parent()), (2, Path::parse("/a")));
/// assert!(path.is_under(Path::ROOT) && !Path::ROOT.is_under(path));
/// assert_eq!(Path::parse("/a/b/c/d/e"), None);
/// ```
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default, Debug)]
pub struct Path(pub u16);

/// The largest number of names in a path.
pub(crate) const DEPTH_MAX: u32 = 4;
/// The number of distinct file or directory names.
pub(crate) const FILE_NAME_COUNT: u8 = 15;

impl Path {
    /// The root.
    pub const ROOT: Self = Self(0);

    /// The number of names in the path.
    #[must_use]
    pub const fn depth(self) -> u32 {
        (u16::BITS - self.0.leading_zeros()).div_ceil(4)
    }

    /// Returns the parent directory, or `None` for the root.
    #[must_use]
    pub const fn parent(self) -> Option<Self> {
        let depth = self.depth();
        if depth == 0 { None } else { Some(Self(self.0 & !(0xf << (4 * (depth - 1))))) }
    }

    /// Returns the last component, where 0 is `a`, or `None` for the root.
    #[must_use]
    pub const fn name(self) -> Option<u8> {
        let depth = self.depth();
        if depth == 0 { None } else { Some((self.0 >> (4 * (depth - 1)) & 0xf) as u8 - 1) }
    }

    /// The path of the entry `name`, counted from 0, in this directory; `None` if it would be too deep or
    /// there is no such name.
    #[must_use]
    pub const fn child(self, name: u8) -> Option<Self> {
        let depth = self.depth();
        if depth >= DEPTH_MAX || name >= FILE_NAME_COUNT {
            return None;
        }
        Some(Self(self.0 | (name as u16 + 1) << (4 * depth)))
    }

    /// Whether the path is this directory or lies in it, at any depth.
    #[must_use]
    pub const fn is_under(self, directory: Self) -> bool {
        let depth = directory.depth();
        let mask = if depth >= DEPTH_MAX { u16::MAX } else { (1 << (4 * depth)) - 1 };
        self.0 & mask == directory.0
    }

    /// The new path when the directory `from`, which is this path or contains it, moves to `to`; `None` if it
    /// would be too deep.
    #[must_use]
    pub(crate) const fn moved(self, from: Self, to: Self) -> Option<Self> {
        let (above, below) = (to.depth(), self.depth() - from.depth());
        if above + below > DEPTH_MAX {
            return None;
        }
        let rest = if below == 0 { 0 } else { self.0 >> (4 * from.depth()) };
        Some(Self(to.0 | if rest == 0 { 0 } else { rest << (4 * above) }))
    }

    /// Whether the bits form a valid path, with no empty component in the middle.
    #[must_use]
    pub(crate) const fn is_whole(self) -> bool {
        let (mut rest, mut whole) = (self.0, true);
        while rest != 0 {
            whole = whole && rest & 0xf != 0;
            rest >>= 4;
        }
        whole
    }

    /// Parses a path as written by [`fmt::Display`], such as `/`, `/a` or `/a/b`.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        let names = text.strip_prefix('/')?;
        if names.is_empty() {
            return Some(Self::ROOT);
        }
        names.split('/').try_fold(Self::ROOT, |path, name| match name.as_bytes() {
            [letter] => path.child(letter.checked_sub(b'a')?),
            _ => None,
        })
    }
}

impl fmt::Display for Path {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.0 == 0 {
            return f.write_str("/");
        }
        for place in 0..self.depth() {
            let name = (self.0 >> (4 * place) & 0xf) as u8;
            write!(f, "/{}", if name == 0 { '?' } else { char::from(b'a' + name - 1) })?;
        }
        Ok(())
    }
}

/// An operation on the replicated file system.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum TreeOp {
    /// Creates an empty file; the path must be free.
    Make(Path),
    /// Creates a directory; the path must be free.
    MakeDir(Path),
    /// Writes a value into an existing file.
    Put(Path, Value),
    /// Moves a file or a directory with all its contents, atomically. The target must be free and not inside
    /// the source.
    Move(Path, Path),
    /// Removes a file or an empty directory.
    Remove(Path),
    /// Lists the names in a directory.
    List(Path),
}

/// Formats as, for example, `make /a/b`, `/a/b=c` or `/a → /b`.
impl fmt::Display for TreeOp {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Make(path) => write!(f, "make {path}"),
            Self::MakeDir(path) => write!(f, "mkdir {path}"),
            Self::Put(path, value) => write!(f, "{path}={value}"),
            Self::Move(from, to) => write!(f, "{from} → {to}"),
            Self::Remove(path) => write!(f, "rm {path}"),
            Self::List(path) => write!(f, "ls {path}"),
        }
    }
}

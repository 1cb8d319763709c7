//! A small file system with directories, files that hold a value, and atomic renames.

use super::Sessions;
use crate::model::{Command, Op, Outcome, Path, RequestId, TreeOp, Value};
use std::collections::BTreeMap;

/// A file or directory in the file system.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum FileSystemItem {
    /// A directory.
    Dir,
    /// A file with its value; `None` if nothing was written into it.
    File(Option<Value>),
}

/// A directory tree that applies each request at most once. An operation that is invalid for the current tree
/// changes nothing and returns [`Outcome::Differs`].
///
/// ```
/// use quorate_lab::machines::Namespace;
/// use quorate_lab::model::{Command, ClientId, Op, Outcome, Path, RequestId, TreeOp};
/// let (mut tree, mut seq) = (Namespace::default(), 0);
/// let mut ask = |op| {
///     seq += 1;
///     tree.apply(&Command { request: RequestId { client: ClientId(0), seq }, op: Op::Tree(op) })
/// };
/// let path = |text| Path::parse(text).unwrap();
/// assert_eq!(ask(TreeOp::MakeDir(path("/a"))), Outcome::Done);
/// assert_eq!(ask(TreeOp::Make(path("/a/b"))), Outcome::Done);
/// assert_eq!(ask(TreeOp::Move(path("/a"), path("/c"))), Outcome::Done);
/// assert_eq!(ask(TreeOp::List(path("/c"))), Outcome::Names(0b10));
/// assert_eq!(ask(TreeOp::Move(path("/c"), path("/c/d"))), Outcome::Differs, "never into itself");
/// ```
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Namespace {
    /// All items except the root, which always exists.
    items: BTreeMap<Path, FileSystemItem>,
    pub(super) applied_requests: Sessions,
    /// The requests that failed because their operation was invalid for the tree.
    failed_requests: Sessions,
}

impl Namespace {
    /// The approximate size of the items in a message, in bytes.
    pub(super) fn approx_bytes(&self) -> u32 {
        8 * self.items.len() as u32 + self.failed_requests.bytes()
    }

    /// Applies a command and returns its outcome. A request that was applied before changes nothing.
    pub fn apply(&mut self, command: &Command) -> Outcome {
        let Command { request, op } = *command;
        match op {
            Op::Tree(TreeOp::List(path)) => {
                // Reading again is harmless, and necessary to answer a retry.
                self.applied_requests.insert(request);
                self.list(path)
            }
            Op::Tree(_) if !self.applied_requests.insert(request) => self.previous_outcome(request),
            Op::Tree(op) => {
                if self.try_apply(op) {
                    return Outcome::Done;
                }
                self.failed_requests.insert(request);
                Outcome::Differs
            }
            Op::Noop | Op::Clock { .. } => Outcome::Done,
            Op::Read { .. }
            | Op::Write { .. }
            | Op::Cas { .. }
            | Op::ReadAt { .. }
            | Op::Acquire { .. }
            | Op::Prolong { .. }
            | Op::Release { .. }
            | Op::Pair { .. }
            | Op::End { .. }
            | Op::Reweigh { .. } => Outcome::Refused,
        }
    }

    /// Applies the operation to the tree if it is valid. Returns whether it succeeded.
    fn try_apply(&mut self, op: TreeOp) -> bool {
        match op {
            TreeOp::Make(path) => self.create_item(path, FileSystemItem::File(None)),
            TreeOp::MakeDir(path) => self.create_item(path, FileSystemItem::Dir),
            TreeOp::Put(path, value) => match self.items.get_mut(&path) {
                Some(FileSystemItem::File(held)) => {
                    *held = Some(value);
                    true
                }
                Some(FileSystemItem::Dir) | None => false,
            },
            TreeOp::Move(from, to) => self.rename(from, to),
            TreeOp::Remove(path) => self.has_no_children(path) && self.items.remove(&path).is_some(),
            TreeOp::List(_) => false,
        }
    }

    fn create_item(&mut self, path: Path, item: FileSystemItem) -> bool {
        let can_create = self.can_create(path);
        if can_create {
            self.items.insert(path, item);
        }
        can_create
    }

    /// Atomically moves an item and all its descendants. Returns whether it succeeded.
    fn rename(&mut self, from: Path, to: Path) -> bool {
        if from == Path::ROOT || !self.items.contains_key(&from) || to.is_under(from) || !self.can_create(to)
        {
            return false;
        }
        let moved = self.subtree(from).map(|(path, item)| Some((path, path.moved(from, to)?, item)));
        let Some(moved) = moved.collect::<Option<Vec<_>>>() else { return false };
        for (old, _, _) in &moved {
            self.items.remove(old);
        }
        self.items.extend(moved.into_iter().map(|(_, new, item)| (new, item)));
        true
    }

    /// Whether an item can be created at the path: the path is free, and its directory exists.
    fn can_create(&self, path: Path) -> bool {
        let parent = path.is_whole().then(|| path.parent()).flatten();
        !self.items.contains_key(&path)
            && parent.is_some_and(|parent| {
                parent == Path::ROOT
                    || self.items.get(&parent).is_some_and(|item| *item == FileSystemItem::Dir)
            })
    }

    fn has_no_children(&self, path: Path) -> bool {
        self.subtree(path).all(|(other, _)| other == path)
    }

    /// The item at a path, and all items below it at any depth.
    fn subtree(&self, path: Path) -> impl Iterator<Item = (Path, FileSystemItem)> + '_ {
        self.items().filter(move |(other, _)| other.is_under(path))
    }

    /// The names in a directory, or the contents of a file.
    fn list(&self, path: Path) -> Outcome {
        match self.items.get(&path) {
            Some(FileSystemItem::File(value)) => Outcome::Value(*value),
            Some(FileSystemItem::Dir) => Outcome::Names(self.child_name_bits(path)),
            None if path == Path::ROOT => Outcome::Names(self.child_name_bits(path)),
            None => Outcome::Differs,
        }
    }

    fn child_name_bits(&self, directory: Path) -> u16 {
        let inside = self.items.keys().filter(|path| path.parent() == Some(directory));
        inside.filter_map(|path| path.name()).fold(0, |names, name| names | 1 << name)
    }

    /// All items except the root.
    pub fn items(&self) -> impl Iterator<Item = (Path, FileSystemItem)> + '_ {
        self.items.iter().map(|(path, item)| (*path, *item))
    }

    /// Executes a read, or returns `None` if `op` is not a read.
    #[must_use]
    pub(crate) fn read(&self, op: Op) -> Option<Outcome> {
        if let Op::Tree(TreeOp::List(path)) = op { Some(self.list(path)) } else { None }
    }

    fn previous_outcome(&self, request: RequestId) -> Outcome {
        if self.failed_requests.contains(request) { Outcome::Differs } else { Outcome::Done }
    }

    /// Returns the response to a retried request that was already applied. Returns `None` for a read, which is
    /// executed again instead.
    #[must_use]
    pub fn answer(&self, request: RequestId, op: Op) -> Option<Outcome> {
        let changes = matches!(op, Op::Tree(_)) && self.read(op).is_none();
        (changes && self.applied_requests.contains(request)).then(|| self.previous_outcome(request))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::ClientId;
    use std::collections::BTreeMap;

    fn command(seq: u32, op: TreeOp) -> Command {
        Command { request: RequestId { client: ClientId(0), seq }, op: Op::Tree(op) }
    }

    /// A simple implementation of the same file system, with nested directories, and paths as lists of names.
    #[derive(Clone, Debug, PartialEq)]
    enum Plain {
        File(Option<Value>),
        Dir(BTreeMap<u8, Plain>),
    }

    fn names(path: Path) -> Vec<u8> {
        let mut names: Vec<u8> =
            std::iter::successors(Some(path), |path| path.parent()).filter_map(Path::name).collect();
        names.reverse();
        names
    }

    impl Plain {
        fn at(&mut self, names: &[u8]) -> Option<&mut Self> {
            names.iter().try_fold(self, |place, name| match place {
                Self::Dir(inside) => inside.get_mut(name),
                Self::File(_) => None,
            })
        }

        fn depth(&self) -> usize {
            match self {
                Self::File(_) => 0,
                Self::Dir(inside) => inside.values().map(|item| 1 + item.depth()).max().unwrap_or(0),
            }
        }

        fn put(&mut self, names: &[u8], item: Self) -> bool {
            let Some((last, parent)) = names.split_last() else { return false };
            match self.at(parent) {
                Some(Self::Dir(inside)) if !inside.contains_key(last) => {
                    inside.insert(*last, item);
                    true
                }
                _ => false,
            }
        }

        fn apply(&mut self, op: TreeOp) -> Outcome {
            let mut trial = self.clone();
            let done = match op {
                TreeOp::Make(path) => trial.put(&names(path), Self::File(None)),
                TreeOp::MakeDir(path) => trial.put(&names(path), Self::Dir(BTreeMap::new())),
                TreeOp::Put(path, value) => match trial.at(&names(path)) {
                    Some(Self::File(held)) => {
                        *held = Some(value);
                        true
                    }
                    _ => false,
                },
                TreeOp::Move(from, to) => {
                    let (from, to) = (names(from), names(to));
                    let item = trial.take(&from);
                    // The item has been taken out, so it cannot be put below itself.
                    let fits = !to.starts_with(&from);
                    item.is_some_and(|item| fits && to.len() + item.depth() <= 4 && trial.put(&to, item))
                }
                TreeOp::Remove(path) => trial.take(&names(path)).is_some_and(|item| item.depth() == 0),
                TreeOp::List(path) => {
                    return match self.at(&names(path)) {
                        Some(Self::Dir(inside)) => {
                            Outcome::Names(inside.keys().fold(0, |names, name| names | 1 << name))
                        }
                        Some(Self::File(value)) => Outcome::Value(*value),
                        None => Outcome::Differs,
                    };
                }
            };
            if done {
                *self = trial;
            }
            if done { Outcome::Done } else { Outcome::Differs }
        }

        fn take(&mut self, names: &[u8]) -> Option<Self> {
            let (last, parent) = names.split_last()?;
            match self.at(parent)? {
                Self::Dir(inside) => inside.remove(last),
                Self::File(_) => None,
            }
        }
    }

    #[test]
    fn the_same_as_directories_in_directories() {
        let (mut tree, mut plain) = (Namespace::default(), Plain::Dir(BTreeMap::new()));
        let (mut state, mut done) = (11u64, [0; 6]);
        let mut draw = |below: u64| {
            state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
            (state >> 33) % below
        };
        for seq in 1..=40_000 {
            let mut path = || {
                let mut path = Path::ROOT;
                for _ in 0..draw(5) {
                    path = path.child(draw(3) as u8).unwrap();
                }
                path
            };
            let (from, to) = (path(), path());
            // Operations that make room for others are drawn more often.
            let kind = [0, 1, 1, 1, 2, 3, 3, 3, 4, 5][draw(10) as usize];
            let op = match kind {
                0 => TreeOp::Make(from),
                1 => TreeOp::MakeDir(from),
                2 => TreeOp::Put(from, Value(seq)),
                3 => TreeOp::Move(from, to),
                4 => TreeOp::Remove(from),
                _ => TreeOp::List(from),
            };
            let outcome = tree.apply(&command(seq, op));
            assert_eq!(outcome, plain.apply(op), "{op}");
            assert_eq!(tree.list(Path::ROOT), plain.apply(TreeOp::List(Path::ROOT)));
            done[kind] += u32::from(outcome.is_yes());
        }
        assert!(done.iter().all(|count| *count > 50), "each kind is done often: {done:?}");
    }

    #[test]
    fn a_directory_moves_with_all_that_is_in_it_and_a_retry_moves_nothing() {
        let path = |text| Path::parse(text).unwrap();
        let mut tree = Namespace::default();
        let ops = [
            TreeOp::MakeDir(path("/a")),
            TreeOp::Make(path("/a/b")),
            TreeOp::Put(path("/a/b"), Value(3)),
            TreeOp::Move(path("/a"), path("/c")),
        ];
        for (seq, op) in (1..).zip(ops) {
            assert_eq!(tree.apply(&command(seq, op)), Outcome::Done, "{op}");
        }
        assert_eq!(tree.apply(&command(5, TreeOp::List(path("/c/b")))), Outcome::Value(Some(Value(3))));
        assert_eq!(tree.apply(&command(6, TreeOp::List(path("/a")))), Outcome::Differs);
        let before = tree.clone();
        assert_eq!(tree.apply(&command(4, ops[3])), Outcome::Done, "as it was told before");
        assert_eq!(tree, before);
        assert_eq!(tree.apply(&command(7, TreeOp::Remove(path("/c")))), Outcome::Differs, "not empty");
        assert_eq!(tree.apply(&command(8, TreeOp::Move(path("/c"), path("/c/d")))), Outcome::Differs);
    }
}

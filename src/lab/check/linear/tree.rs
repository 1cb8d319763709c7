//! The sequential specification of a small file system, whose state maps each path to an item.

use super::shapes::{Shape, held, hold};
use super::{Answer, Datum};
use crate::model::{Path, TreeOp};

/// An item is encoded as `DIRECTORY`, as `EMPTY_FILE`, or as `FILE_VALUE_OFFSET` plus the value that the file contains.
const DIR: u64 = 0;
const EMPTY: u64 = 1;
const VALUE: u64 = 2;

/// Applies an operation. Returns the new tree, if the operation modified it, and the response.
pub(super) fn apply(tree: &[(u32, u64)], op: TreeOp) -> (Option<Shape>, Answer) {
    let after = match op {
        TreeOp::List(path) => return (None, list(tree, path)),
        TreeOp::Make(path) => with(tree, path, EMPTY),
        TreeOp::MakeDir(path) => with(tree, path, DIR),
        TreeOp::Put(path, value) => held(tree, path.0.into()).filter(|item| *item != DIR).map(|_| {
            let mut after = tree.to_vec();
            hold(&mut after, path.0.into(), VALUE + u64::from(value.0));
            after
        }),
        TreeOp::Move(from, to) => renamed(tree, from, to),
        TreeOp::Remove(path) => {
            let is_bare = below(tree, path).all(|(other, _)| other == path);
            held(tree, path.0.into())
                .filter(|_| is_bare)
                .map(|_| tree.iter().copied().filter(|(other, _)| *other != u32::from(path.0)).collect())
        }
    };
    let answer = if after.is_some() { Answer::Done } else { Answer::Differs };
    (after, answer)
}

/// The names in a directory, or the contents of a file.
fn list(tree: &[(u32, u64)], path: Path) -> Answer {
    match held(tree, path.0.into()) {
        None if path != Path::ROOT => Answer::Differs,
        None | Some(DIR) => {
            let inside = below(tree, path).filter(|(other, _)| other.parent() == Some(path));
            Answer::Names(
                inside.filter_map(|(other, _)| other.name()).fold(0, |names, name| names | 1 << name),
            )
        }
        Some(EMPTY) => Answer::Value(Datum::NIL),
        Some(value) => Answer::Value(Datum((value - VALUE) as u32)),
    }
}

/// The item at a path, and all items below it at any depth.
fn below(tree: &[(u32, u64)], path: Path) -> impl Iterator<Item = (Path, u64)> + '_ {
    let items = tree.iter().map(|(other, item)| (Path(*other as u16), *item));
    items.filter(move |(other, _)| other.is_under(path))
}

/// The tree after an item is added; `None` if the path is taken or its directory does not exist.
fn with(tree: &[(u32, u64)], path: Path, item: u64) -> Option<Shape> {
    let parent = path.parent().filter(|_| path.is_whole())?;
    let has_place = parent == Path::ROOT || held(tree, parent.0.into()) == Some(DIR);
    if !has_place || held(tree, path.0.into()).is_some() {
        return None;
    }
    let mut after = tree.to_vec();
    hold(&mut after, path.0.into(), item);
    Some(after)
}

/// Returns the tree after moving a file or a directory with its contents. Returns `None` if the source does not
/// exist, or if the target is inside the source, already exists, has no parent directory or is too deep.
fn renamed(tree: &[(u32, u64)], from: Path, to: Path) -> Option<Shape> {
    let item = held(tree, from.0.into())?;
    if to.is_under(from) {
        return None;
    }
    let mut after = with(tree, to, item)?;
    after.retain(|(path, _)| !Path(*path as u16).is_under(from));
    for (path, item) in below(tree, from) {
        hold(&mut after, path.moved(from, to)?.0.into(), item);
    }
    Some(after)
}

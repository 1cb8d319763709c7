//! The sequential specification of a small file system, whose state maps each path to an item.

use super::map_states::{MapState, map_get, map_insert};
use super::{Datum, ObjectResponse};
use crate::model::{Path, TreeOp};

/// An item is encoded as `DIRECTORY`, as `EMPTY_FILE`, or as `FILE_VALUE_OFFSET` plus the value that the file contains.
const DIRECTORY: u64 = 0;
const EMPTY_FILE: u64 = 1;
const FILE_VALUE_OFFSET: u64 = 2;

/// Applies an operation. Returns the new tree, if the operation modified it, and the response.
pub(super) fn apply(tree: &[(u32, u64)], op: TreeOp) -> (Option<MapState>, ObjectResponse) {
    let after = match op {
        TreeOp::List(path) => return (None, read_path(tree, path)),
        TreeOp::Make(path) => create_item(tree, path, EMPTY_FILE),
        TreeOp::MakeDir(path) => create_item(tree, path, DIRECTORY),
        TreeOp::Put(path, value) => {
            map_get(tree, path.0.into()).filter(|item| *item != DIRECTORY).map(|_| {
                let mut after = tree.to_vec();
                map_insert(&mut after, path.0.into(), FILE_VALUE_OFFSET + u64::from(value.0));
                after
            })
        }
        TreeOp::Move(from, to) => move_item(tree, from, to),
        TreeOp::Remove(path) => {
            let has_no_children = subtree_items(tree, path).all(|(other, _)| other == path);
            map_get(tree, path.0.into())
                .filter(|_| has_no_children)
                .map(|_| tree.iter().copied().filter(|(other, _)| *other != u32::from(path.0)).collect())
        }
    };
    let answer = if after.is_some() { ObjectResponse::Done } else { ObjectResponse::Differs };
    (after, answer)
}

/// The names in a directory, or the contents of a file.
fn read_path(tree: &[(u32, u64)], path: Path) -> ObjectResponse {
    match map_get(tree, path.0.into()) {
        None if path != Path::ROOT => ObjectResponse::Differs,
        None | Some(DIRECTORY) => {
            let inside = subtree_items(tree, path).filter(|(other, _)| other.parent() == Some(path));
            ObjectResponse::Names(
                inside.filter_map(|(other, _)| other.name()).fold(0, |names, name| names | 1 << name),
            )
        }
        Some(EMPTY_FILE) => ObjectResponse::Value(Datum::NIL),
        Some(value) => ObjectResponse::Value(Datum((value - FILE_VALUE_OFFSET) as u32)),
    }
}

/// The item at a path, and all items below it at any depth.
fn subtree_items(tree: &[(u32, u64)], path: Path) -> impl Iterator<Item = (Path, u64)> + '_ {
    let items = tree.iter().map(|(other, item)| (Path(*other as u16), *item));
    items.filter(move |(other, _)| other.is_under(path))
}

/// The tree after an item is added; `None` if the path is taken or its directory does not exist.
fn create_item(tree: &[(u32, u64)], path: Path, item: u64) -> Option<MapState> {
    let parent = path.parent().filter(|_| path.is_whole())?;
    let has_parent = parent == Path::ROOT || map_get(tree, parent.0.into()) == Some(DIRECTORY);
    if !has_parent || map_get(tree, path.0.into()).is_some() {
        return None;
    }
    let mut after = tree.to_vec();
    map_insert(&mut after, path.0.into(), item);
    Some(after)
}

/// Returns the tree after moving a file or a directory with its contents. Returns `None` if the source does not
/// exist, or if the target is inside the source, already exists, has no parent directory or is too deep.
fn move_item(tree: &[(u32, u64)], from: Path, to: Path) -> Option<MapState> {
    let item = map_get(tree, from.0.into())?;
    if to.is_under(from) {
        return None;
    }
    let mut after = create_item(tree, to, item)?;
    after.retain(|(path, _)| !Path(*path as u16).is_under(from));
    for (path, item) in subtree_items(tree, from) {
        map_insert(&mut after, path.moved(from, to)?.0.into(), item);
    }
    Some(after)
}

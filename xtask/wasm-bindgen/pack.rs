//! Reduces the number of files. The splitter writes one for every set of parts that share code, which makes hundreds.

use std::cmp::Reverse;
use std::collections::{BTreeMap, HashMap};
use std::fs;
use std::path::Path;

use anyhow::{Result, ensure};

use crate::merge;

/// The most files that are left. With fewer, a part fetches more code that it does not need.
const FILES_MAX: usize = 80;
/// The extra cost of each byte that these parts download but do not use. For other parts, such a byte costs 1.
/// Every first visit waits for `sandbox`, and every embed loads `player`.
const EXTRA_WEIGHTS: [(&str, u64); 2] = [("sandbox", 500), ("player", 24)];

/// The names of the files that each part needs.
pub type Needed = BTreeMap<String, Vec<String>>;

/// Files that become one.
struct Pack {
    /// Their sizes and names.
    files: Vec<(u64, String)>,
    bytes: u64,
    /// A bit for each part that needs one of them.
    parts: u64,
    /// The one that has the entry of a part, if any. The new file keeps its name.
    entry: Option<String>,
}

impl Pack {
    /// The bytes that the parts of another pack would fetch in vain if it were joined with this one. `weights` has the
    /// bit and the extra weight of each part in [`EXTRA_WEIGHTS`].
    fn waste_for(&self, other: &Self, weights: &[(u64, u64)]) -> u64 {
        let parts = other.parts & !self.parts;
        let mut weight = u64::from(parts.count_ones());
        for (bit, extra) in weights {
            weight += if parts & bit == 0 { 0 } else { *extra };
        }
        self.bytes * weight
    }
}

/// Merges the files in a folder, and returns which of the new files each part needs.
pub fn pack(folder: &Path, needed: HashMap<String, Vec<String>>) -> Result<Needed> {
    let mut needed: Needed = needed.into_iter().collect();
    ensure!(needed.len() <= u64::BITS as usize, "there are too many parts");
    let path = |name: &str| folder.join(format!("{name}.wasm"));
    let mut users = BTreeMap::<String, u64>::new();
    for (part, files) in needed.values_mut().enumerate() {
        files.drain(..).for_each(|name| *users.entry(name).or_default() |= 1 << part);
    }
    let mut packs = Vec::new();
    for (name, parts) in users {
        let bytes = merge::size(&fs::read(path(&name))?)?;
        let entry = name.starts_with("split_").then(|| name.clone());
        packs.push(Pack { files: vec![(bytes, name)], bytes, parts, entry });
    }
    let bit = |name: &str| needed.keys().position(|part| part == name).map_or(0, |part| 1 << part);
    let weights = EXTRA_WEIGHTS.map(|(name, extra)| (bit(name), extra));
    while packs.len() > FILES_MAX {
        join_cheapest(&mut packs, &weights);
    }
    for Pack { mut files, parts, entry, .. } in packs {
        files.sort_by_key(|(bytes, _)| Reverse(*bytes));
        let name = entry.as_ref().unwrap_or(&files[0].1);
        let modules = files.iter().map(|(_, name)| fs::read(path(name))).collect::<Result<Vec<_>, _>>()?;
        files.iter().try_for_each(|(_, name)| fs::remove_file(path(name)))?;
        fs::write(path(name), merge::merge(&modules)?)?;
        let users = needed.values_mut().enumerate().filter(|(part, _)| parts >> part & 1 == 1);
        users.for_each(|(_, files)| files.push(name.clone()));
    }
    Ok(needed)
}

/// Joins the two packs for which that wastes least.
fn join_cheapest(packs: &mut Vec<Pack>, weights: &[(u64, u64)]) {
    let mut best = (u64::MAX, 0, 0);
    for (second, other) in packs.iter().enumerate() {
        for (first, one) in packs[..second].iter().enumerate() {
            let waste = one.waste_for(other, weights) + other.waste_for(one, weights);
            if waste < best.0 && (one.entry.is_none() || other.entry.is_none()) {
                best = (waste, first, second);
            }
        }
    }
    let other = packs.remove(best.2);
    let one = &mut packs[best.1];
    one.files.extend(other.files);
    one.entry = one.entry.take().or(other.entry);
    one.bytes += other.bytes;
    one.parts |= other.parts;
}

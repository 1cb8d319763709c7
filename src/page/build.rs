//! Prepares the page's wasm for being split.

use std::env;
use std::fs;
use std::hash::{DefaultHasher, Hash, Hasher};

/// The tools that process the compiled wasm.
const TOOLS: [&str; 5] = [
    "../../xtask/wasm-bindgen/main.rs",
    "../../xtask/wasm-bindgen/merge.rs",
    "../../xtask/wasm-bindgen/pack.rs",
    "../../xtask/wasm-bindgen/Cargo.lock",
    "../../xtask/src/optimise.rs",
];

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    if env::var_os("CARGO_FEATURE_SPLIT").is_none() {
        return;
    }
    // The splitter needs the relocations to see which function uses which.
    println!("cargo::rustc-link-arg-bins=--emit-relocs");
    // Trunk names the files by a hash of what is linked here. The build id makes that hash depend on the
    // tools as well, so that files processed by other tools do not share a name in caches.
    let mut tools = DefaultHasher::new();
    for file in TOOLS {
        println!("cargo::rerun-if-changed={file}");
        fs::read(file).unwrap_or_default().hash(&mut tools);
    }
    println!("cargo::rustc-link-arg-bins=--build-id=0x{:016x}", tools.finish());
}

//! Sets the linker flags needed to split the playground's wasm into lazily loaded parts.

use std::env;
use std::fs;
use std::hash::{DefaultHasher, Hash, Hasher};

/// The source files of the tools that post-process the compiled wasm.
const WASM_TOOL_SOURCES: [&str; 5] = [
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
    // The splitter needs the relocations to build the call graph.
    println!("cargo::rustc-link-arg-bins=--emit-relocs");
    // Trunk names its output files after a hash of the linked binary. The build ID makes that hash depend on the
    // tools too, so that files processed by different tool versions have different names in caches.
    let mut tools = DefaultHasher::new();
    for file in WASM_TOOL_SOURCES {
        println!("cargo::rerun-if-changed={file}");
        fs::read(file).unwrap_or_default().hash(&mut tools);
    }
    println!("cargo::rustc-link-arg-bins=--build-id=0x{:016x}", tools.finish());
}

//! Binds wasm to JavaScript. Trunk runs this program in place of `wasm-bindgen`. If the wasm was linked for
//! splitting, it is first split at its `#[wasm_split]` functions: the main part is written where Trunk
//! expects the whole wasm, the others into a folder that Trunk copies unchanged.

mod merge;
mod pack;

use std::collections::BTreeSet;
use std::fs;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, anyhow, bail, ensure};
use wasm_bindgen_cli_support::Bindgen;
use wasm_split_cli_support::{Options, transform};

/// Marks wasm that was linked with relocations, which the splitter needs.
const TO_BE_SPLIT: &[u8] = b"reloc.CODE";
/// The script that loads the parts.
const LOADER: &str = "load.js";
/// A line for each split point, with the files that it needs: `raft: chunk_0 raft`.
const NEEDED: &str = "needed.txt";
/// The code with which the splitter's loader imports `initSync` from the script of the main part. Trunk renames that
/// script, so the script passes the function to the loader instead.
const IMPORT: &str = "import { initSync } from \"./main.js\";";
/// `instantiate` also works with servers that do not know the MIME type of wasm.
const CONNECT: &str = "let initSync;
export function connect(main) { initSync = main; }
async function instantiate(asked, imports) {
    const answer = await asked;
    if (!answer.ok) throw new Error(`${answer.status} for ${answer.url}`);
    if (answer.headers.get('Content-Type') === 'application/wasm') {
        return WebAssembly.instantiateStreaming(answer, imports);
    }
    return WebAssembly.instantiate(await answer.arrayBuffer(), imports);
}";
/// The start of the splitter's list of files, which is replaced: a comment before a chunk, or else the first part.
const LIST: [&str; 2] = ["\n/* ", "\nexport const __wasm_split_load_"];
/// The functions that the new list uses. Files can be instantiated in any order, as none runs before all are there.
/// A network error does not name its file, so the name is read from the source of the function that fetches it.
const LOAD: &str = "
const failed = (ask) => (cause) => { throw new Error(`${/[^/\"]*[.]wasm/.exec(ask)} did not load: ${cause}`); };
const file = (ask) => makeLoad(() => (imports) => instantiate(ask(), imports).catch(failed(ask)), []);
const part = (...needed) => wrapAsyncCb(() => Promise.all(needed.map((index) => files[index]())));";

fn main() -> Result<()> {
    let Some(order) = Order::read(std::env::args().skip(1))? else {
        println!("wasm-bindgen {}", env!("CARGO_PKG_VERSION"));
        return Ok(());
    };
    let wasm = fs::read(&order.input).with_context(|| format!("cannot read {}", order.input.display()))?;
    let snippets = order.folder.join("snippets");
    // Otherwise Trunk would also copy the parts of earlier builds.
    if snippets.exists() {
        fs::remove_dir_all(&snippets)?;
    }
    if wasm.windows(TO_BE_SPLIT.len()).any(|bytes| bytes == TO_BE_SPLIT) {
        split(&order, &wasm, &snippets)
    } else {
        bind(&order, &order.input)
    }
}

fn split(order: &Order, wasm: &[u8], snippets: &Path) -> Result<()> {
    // Parts only work with the main part that they were split from, so the folder is named by a hash of the
    // whole wasm.
    let name = format!("split-{:016x}", hash(wasm));
    let parts = snippets.join(&name);
    fs::create_dir_all(&parts)?;
    let main = parts.join("main");
    let loader = format!("./snippets/{name}/{LOADER}");
    let mut options = Options::new(wasm);
    options.output_dir = &order.folder;
    options.main_out_path = &main;
    options.link_name = &loader;
    options.main_module = "./main.js";
    let split = transform(options).map_err(|error| anyhow!("cannot split the wasm: {error:#}"))?;
    for part in &split.split_modules {
        fs::rename(part, parts.join(part.file_name().context("a part without a name")?))?;
    }
    let needed = pack::pack(&parts, split.prefetch_map)?;
    let lines = needed.iter().map(|(point, files)| format!("{point}: {}\n", files.join(" ")));
    fs::write(parts.join(NEEDED), lines.collect::<String>())?;

    bind(order, &main)?;
    fs::remove_file(&main)?;
    if split.split_modules.is_empty() {
        return Ok(fs::remove_dir_all(snippets.join(&name))?);
    }

    let path = parts.join(LOADER);
    let script = fs::read_to_string(&path)?;
    fs::write(&path, rewritten(&script, &needed)?)?;
    let path = order.folder.join(format!("{}.js", order.name));
    let script = fs::read_to_string(&path)?;
    fs::write(&path, format!("{script}\nimport {{ connect }} from \"{loader}\";\nconnect(initSync);\n"))?;
    Ok(())
}

/// The splitter's loader, with the files that are left after packing.
fn rewritten(loader: &str, needed: &pack::Needed) -> Result<String> {
    let functions = &loader[..LIST.iter().find_map(|start| loader.find(start)).unwrap_or_default()];
    let expected = [IMPORT, "function makeLoad(fetcher, deps)", "function wrapAsyncCb(callee)"];
    ensure!(expected.iter().all(|code| functions.contains(code)), "the splitter's loader is another one now");
    let files: BTreeSet<_> = needed.values().flatten().collect();
    let mut script = functions.replace(IMPORT, CONNECT) + LOAD + "\nconst files = [\n";
    for name in &files {
        // Bundlers and quorate.html find the files by this pattern.
        script += &format!("file(() => fetch(new URL(\"./{name}.wasm\", import.meta.url))),\n");
    }
    script += "];\n";
    for (part, own) in needed {
        let own = files.iter().enumerate().filter(|(_, name)| own.contains(name));
        let indices: Vec<_> = own.map(|(index, _)| index.to_string()).collect();
        script += &format!("export const __wasm_split_load_{part} = part({});\n", indices.join(","));
    }
    Ok(script)
}

fn bind(order: &Order, wasm: &Path) -> Result<()> {
    let mut bindgen = Bindgen::new();
    bindgen.input_path(wasm).out_name(&order.name).web(true)?.typescript(false);
    // The parts put their functions into the table of the main part, which is one of these exports.
    bindgen.keep_lld_exports(true).demangle(false);
    let mut output = bindgen.generate_output()?;
    for function in output.wasm_mut().funcs.iter_mut() {
        function.name = function.name.as_deref().map(sortable_name);
    }
    // Each import's name ends in a hash, which gzip cannot compress, in both files. Its index is just as unique.
    let mut renamed = Vec::new();
    for (index, import) in output.wasm_mut().imports.iter_mut().enumerate() {
        if let Some((stem, _)) =
            import.name.rsplit_once('_').filter(|(stem, hash)| stem.starts_with("__wbg_") && hash.len() == 16)
        {
            let short = format!("{stem}_{index}");
            renamed.push((std::mem::replace(&mut import.name, short.clone()), short));
        }
    }
    output.emit(&order.folder)?;
    let path = order.folder.join(format!("{}.js", order.name));
    let script = fs::read_to_string(&path)?;
    Ok(fs::write(path, renamed.iter().fold(script, |script, (long, short)| script.replace(long, short)))?)
}

/// Returns a function's readable name, with its trait first if it has one. wasm-opt orders functions by name, and the
/// implementations of one trait method resemble each other, so gzip compresses them better side by side.
fn sortable_name(symbol: &str) -> String {
    let name = format!("{:#}", rustc_demangle::demangle(symbol));
    let name = name.trim_start_matches('<');
    match name.rsplit_once(" as ") {
        Some((implementor, method)) => format!("{method} for {implementor}"),
        None => name.to_owned(),
    }
}

/// The arguments of `wasm-bindgen` that are used here.
struct Order {
    input: PathBuf,
    folder: PathBuf,
    name: String,
}

impl Order {
    /// Parses the arguments; `None` if only the version is asked for.
    fn read(arguments: impl Iterator<Item = String>) -> Result<Option<Self>> {
        let (mut input, mut folder, mut name) = (None, None, None);
        for argument in arguments {
            match argument.split_once('=').unwrap_or((&argument, "")) {
                ("--version" | "-V", "") => return Ok(None),
                ("--target", "web") | ("--no-typescript", "") => {}
                ("--out-dir", path) => folder = Some(PathBuf::from(path)),
                ("--out-name", text) => name = Some(text.to_owned()),
                _ if !argument.starts_with('-') => input = Some(PathBuf::from(argument)),
                _ => bail!("{argument} is not known here: this wasm-bindgen is only for Quorate's page"),
            }
        }
        Ok(Some(Self {
            input: input.context("no wasm file was named")?,
            folder: folder.context("--out-dir is missing")?,
            name: name.context("--out-name is missing")?,
        }))
    }
}

fn hash(wasm: &[u8]) -> u64 {
    let mut hasher = DefaultHasher::new();
    wasm.hash(&mut hasher);
    hasher.finish()
}

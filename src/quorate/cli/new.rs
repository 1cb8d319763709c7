//! `quorate new`: writes a package for a protocol of one's own.

use super::Failure;
use crate::catalogue;
use crate::model::{Lang, Spec, said};
use std::fs;
use std::io::Write;
use std::path::Path;

/// The files of the package. Its protocol is called `my-protocol` in them.
const FILES: [(&str, &str); 6] = [
    ("Cargo.toml", include_str!("template/package.toml")),
    ("README.md", include_str!("template/README.md")),
    (".gitignore", "/target\n/dist\n"),
    ("src/lib.rs", include_str!("template/src/lib.rs")),
    ("src/main.rs", include_str!("template/src/main.rs")),
    ("scenarios/first.json", include_str!("template/scenarios/first.json")),
];

/// The words that Rust or Cargo do not allow as the name of a package.
const RESERVED: &str = "abstract alloc as async await become box break build const continue core crate deps do dyn else \
    enum examples extern false final fn for gen if impl in incremental let loop macro match mod move mut override priv \
    pub ref return self static std struct super test trait true try type typeof unsafe unsized use virtual where while \
    yield quorate quorate-kit quorate-lab quorate-page quorate-protocols";

pub(crate) fn package(folder: &Path, lang: Lang, out: &mut impl Write) -> Result<u8, Failure> {
    let (id, path) =
        (folder.file_name().and_then(|name| name.to_str()).unwrap_or_default(), folder.display());
    let refusal = if !Spec::is_id(id) {
        said!(
            lang,
            "{path}: the name should be lower-case letters, digits and hyphens, such as my-protocol.",
            path
        )
    } else if catalogue::find(id).is_some() || RESERVED.split(' ').any(|word| word == id) {
        said!(lang, "{path}: this name is taken; try my-{id}.", path, id)
    } else if fs::read_dir(folder).is_ok_and(|mut files| files.next().is_some()) {
        said!(lang, "{path}: the folder should be new or empty.", path)
    } else {
        write(folder, id).map_err(|error| Failure::Input(format!("{path}: {error}.")))?;
        let said = said!(lang, "Your protocol is in {path}/src/lib.rs. To check it and to watch it:", path);
        writeln!(out, "{said}\n\n  cd {path}\n  cargo test\n  cargo run -- serve")?;
        return Ok(0);
    };
    Err(Failure::Input(refusal))
}

fn write(folder: &Path, id: &str) -> std::io::Result<()> {
    let name = id[..1].to_uppercase() + &id[1..].replace('-', " ");
    for (file, text) in FILES {
        let text = text.replace("my-protocol", id).replace("my_protocol", &id.replace('-', "_"));
        let file = folder.join(file);
        fs::create_dir_all(file.parent().unwrap_or(folder))?;
        fs::write(file, text.replace("My protocol", &name).replace("\"KIT\"", &kit()))?;
    }
    Ok(())
}

/// The dependency on the kit: the clone that this command was built from if it is still there, or else its release.
fn kit() -> String {
    let beside = Path::new(env!("CARGO_MANIFEST_DIR")).join("src/kit");
    if beside.is_dir() {
        format!("{{ path = {} }}", serde_json::Value::from(beside.to_string_lossy()))
    } else {
        format!("\"{}\"", env!("CARGO_PKG_VERSION"))
    }
}

//! `quorate new`: creates a scenario file, or a Cargo package for a custom protocol.

use super::page::SOURCE_DIR;
use super::{CliError, output, source};
use crate::catalogue;
use crate::model::{Lang, Spec, said};
use crate::scenario::{Scenario, to_json_pretty};
use std::fs;
use std::io::{ErrorKind, Write};
use std::path::Path;

/// The template files of the package, which use `my-protocol` as a placeholder for its name.
const TEMPLATE_FILES: [(&str, &str); 6] = [
    ("Cargo.toml", include_str!("template/package.toml")),
    ("README.md", include_str!("template/README.md")),
    (".gitignore", "/target\n/dist\n"),
    ("src/lib.rs", include_str!("template/src/lib.rs")),
    ("src/main.rs", include_str!("template/src/main.rs")),
    ("scenarios/first.json", include_str!("template/scenarios/first.json")),
];

/// The words that Rust or Cargo do not allow as the name of a package.
const RESERVED_PACKAGE_NAMES: &str = "abstract alloc as async await become box break build const continue core crate deps do dyn else \
    enum examples extern false final fn for gen if impl in incremental let loop macro match mod move mut override priv \
    pub ref return self static std struct super test trait true try type typeof unsafe unsized use virtual where while \
    yield quorate quorate-kit quorate-lab quorate-page quorate-protocols";

pub(crate) fn create(
    path: &Path,
    from: Option<&str>,
    lang: Lang,
    out: &mut impl Write,
) -> Result<u8, CliError> {
    if path.extension().is_some_and(|ending| ending.eq_ignore_ascii_case("json")) {
        create_scenario(path, from.unwrap_or(crate::catalogue::PROTOCOLS[0].id), lang, out)
    } else if from.is_some() {
        Err(CliError::Input(said!(lang, "--from requires a file name that ends in .json.")))
    } else {
        create_package(path, lang, out)
    }
}

fn create_scenario(file: &Path, from: &str, lang: Lang, out: &mut impl Write) -> Result<u8, CliError> {
    let text = match catalogue::find(from) {
        Some(entry) => starter_scenario(entry.id, lang),
        None => to_json_pretty(&Scenario { id: String::new(), ..source::load_scenario(from, lang)?.0 }),
    };
    let path = file.display();
    // Reserving the name first ensures that no other file is replaced.
    fs::File::create_new(file).map_err(|error| match error.kind() == ErrorKind::AlreadyExists {
        true => CliError::Input(said!(lang, "{path}: the file already exists.", path)),
        false => output::write_error(file, &error),
    })?;
    output::write(file, text).inspect_err(|_| _ = fs::remove_file(file))?;
    let said = said!(lang, "Created {path}. To watch it while you edit:", path);
    writeln!(out, "{said}\n\n  quorate serve {path} --open")?;
    Ok(0)
}

/// A short scenario with a fault and a story, which is valid for every protocol.
fn starter_scenario(protocol: &str, lang: Lang) -> String {
    let title = said!(lang, "A node crashes");
    let up = said!(lang, "All nodes are running.");
    let down = said!(lang, "One node crashes.");
    format!(
        r#"{{
  "version": 1,
  "title": "{title}",
  "protocol": "{protocol}",
  "nodes": 5,
  "duration": 2000,
  "faults": [{{"crash": "S1", "from": 1000}}],
  "story": [
    {{"when": {{"at": 500}}, "say": "{up}"}},
    {{"when": {{"fault": "crash"}}, "say": "{down}"}}
  ]
}}
"#
    )
}

fn create_package(folder: &Path, lang: Lang, out: &mut impl Write) -> Result<u8, CliError> {
    let (id, path) =
        (folder.file_name().and_then(|name| name.to_str()).unwrap_or_default(), folder.display());
    let error = if !Spec::is_id(id) {
        said!(
            lang,
            "{path}: the name must consist of lower-case letters, digits and hyphens, such as my-protocol.",
            path
        )
    } else if catalogue::find(id).is_some() || RESERVED_PACKAGE_NAMES.split(' ').any(|word| word == id) {
        said!(lang, "{path}: this name is already taken. Try my-{id}.", path, id)
    } else if folder.is_file() || fs::read_dir(folder).is_ok_and(|mut files| files.next().is_some()) {
        said!(lang, "{path}: the folder must be new or empty.", path)
    } else {
        write_template_files(folder, id)?;
        let said = said!(lang, "Your protocol is in {path}/src/lib.rs. To test it and watch it run:", path);
        writeln!(out, "{said}\n\n  cd {path}\n  cargo test\n  cargo run -- serve")?;
        return Ok(0);
    };
    Err(CliError::Input(error))
}

fn write_template_files(folder: &Path, id: &str) -> Result<(), CliError> {
    let name = id[..1].to_uppercase() + &id[1..].replace('-', " ");
    for (file, text) in TEMPLATE_FILES {
        let text = text.replace("my-protocol", id).replace("my_protocol", &id.replace('-', "_"));
        let file = folder.join(file);
        output::create_folder(file.parent().unwrap_or(folder))?;
        output::write(&file, text.replace("My protocol", &name).replace("\"KIT\"", &kit_dependency()))?;
    }
    Ok(())
}

/// Returns the Cargo dependency specification for `quorate-kit`: the git commit or local clone from which this
/// binary was built or, failing that, its version.
fn kit_dependency() -> String {
    let (source, quoted) = (Path::new(SOURCE_DIR), |text: &str| serde_json::Value::from(text));
    let installed = std::env::current_exe()
        .ok()
        .and_then(|program| fs::read_to_string(program.parent()?.with_file_name(".crates.toml")).ok());
    if let Some((address, commit)) = installed.as_deref().and_then(installed_git_source) {
        format!("{{ git = {}, rev = {} }}", quoted(address), quoted(commit))
    } else if source.join("src/kit").is_dir() && !source.join(".cargo-ok").exists() {
        // `.cargo-ok` marks a folder in Cargo's cache, which is unsuitable because Cargo eventually deletes it.
        format!("{{ path = {} }}", quoted(&source.join("src/kit").to_string_lossy()))
    } else {
        format!("\"{}\"", env!("CARGO_PKG_VERSION"))
    }
}

/// Finds this binary's repository URL and commit in Cargo's list of installed packages, if it was installed from git.
fn installed_git_source(installed: &str) -> Option<(&str, &str)> {
    let line = installed.lines().find_map(|line| line.strip_prefix("\"quorate "))?;
    let (address, commit) = line.split_once(" (git+")?.1.split_once(")\" =")?.0.rsplit_once('#')?;
    Some((address.split('?').next()?, commit))
}

#[cfg(test)]
mod tests {
    #[test]
    fn the_commit_is_that_of_an_install_from_git() {
        let list = |source| {
            format!("[v1]\n\"quorate-x 1.0.0 (git+a#b)\" = []\n\"quorate 0.1.0 ({source})\" = [\"quorate\"]")
        };
        let from_git = list("git+https://example.org/quorate?tag=v0.1.0#3aeb9aff");
        assert_eq!(super::installed_git_source(&from_git), Some(("https://example.org/quorate", "3aeb9aff")));
        assert_eq!(super::installed_git_source(&list("path+file:///quorate")), None);
    }
}

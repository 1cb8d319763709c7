//! Checks that imports point in one direction: each layer only uses the layers listed for it, and each
//! folder of the page only those before it.

mod source;

use crate::support::folders::all_files_of_type;
use source::{imports, lines, reached};
use std::fs;
use std::path::{Path, PathBuf};

/// A layer, and the other layers that it may import.
const LAYERS: &[(&str, &[&str])] = &[
    ("model", &[]),
    ("quorum", &["model"]),
    ("machines", &["model"]),
    ("protocols", &["model", "quorum", "machines"]),
    ("sim", &["model", "quorum"]),
    ("check", &["model", "quorum", "sim"]),
    ("explore", &["model", "quorum", "sim", "check"]),
    ("catalogue", &["model", "quorum", "machines", "protocols", "sim", "check", "explore"]),
    ("script", &["model", "sim", "check", "catalogue"]),
    ("verdict", &["model", "quorum", "sim", "check"]),
    ("explain", &["model", "verdict"]),
    ("wording", &["model", "sim", "verdict", "explain"]),
    (
        "scenario",
        &[
            "model",
            "quorum",
            "machines",
            "protocols",
            "sim",
            "check",
            "catalogue",
            "script",
            "verdict",
            "wording",
        ],
    ),
    ("critical_path", &["model", "sim", "verdict", "wording", "scenario"]),
    ("survive", &["model", "quorum", "sim", "verdict", "catalogue", "scenario"]),
    ("lookup", &["model", "catalogue", "scenario", "survive"]),
    ("history", &["model", "sim", "check", "verdict", "catalogue", "scenario"]),
    ("search", &["model", "quorum", "sim", "check", "explore", "catalogue", "verdict", "scenario"]),
    ("compare", &["model", "quorum", "sim", "check", "verdict", "catalogue", "scenario"]),
    ("sweep", &["model", "sim", "check", "verdict", "explain", "scenario", "search", "compare"]),
    (
        "task",
        &[
            "model",
            "quorum",
            "sim",
            "check",
            "explore",
            "catalogue",
            "verdict",
            "scenario",
            "history",
            "search",
            "compare",
            "sweep",
        ],
    ),
    ("rounds", &["model", "sim"]),
    ("view", &["model", "quorum", "sim", "check", "script", "verdict", "explain", "wording", "rounds"]),
    (
        "cause",
        &["model", "sim", "verdict", "explain", "wording", "scenario", "critical_path", "rounds", "view"],
    ),
    ("figure", &["model", "sim", "verdict", "explain", "wording", "scenario", "sweep", "view", "cause"]),
    ("diagnosis", &["model", "sim", "script", "scenario"]),
    (
        "tell",
        &[
            "model",
            "sim",
            "check",
            "verdict",
            "explain",
            "wording",
            "scenario",
            "survive",
            "diagnosis",
            "rounds",
            "view",
            "cause",
        ],
    ),
    (
        "status",
        &[
            "model",
            "quorum",
            "sim",
            "catalogue",
            "verdict",
            "explain",
            "wording",
            "scenario",
            "rounds",
            "view",
            "cause",
            "tell",
        ],
    ),
    (
        "draw",
        &[
            "model",
            "sim",
            "verdict",
            "critical_path",
            "explain",
            "scenario",
            "rounds",
            "view",
            "figure",
            "tell",
        ],
    ),
    (
        "ask",
        &[
            "critical_path",
            "model",
            "quorum",
            "sim",
            "check",
            "catalogue",
            "verdict",
            "scenario",
            "survive",
            "history",
            "search",
            "compare",
            "sweep",
            "rounds",
            "view",
            "figure",
            "draw",
        ],
    ),
    ("course", &["model", "sim", "script", "verdict", "scenario", "search", "diagnosis"]),
    ("class", &["model", "verdict", "scenario", "draw", "ask", "course"]),
    (
        "session",
        &[
            "critical_path",
            "model",
            "quorum",
            "sim",
            "check",
            "verdict",
            "explain",
            "wording",
            "catalogue",
            "scenario",
            "sweep",
            "survive",
            "view",
            "cause",
            "tell",
            "status",
        ],
    ),
    (
        "page",
        &[
            "critical_path",
            "status",
            "cause",
            "rounds",
            "lookup",
            "figure",
            "model",
            "quorum",
            "sim",
            "check",
            "explore",
            "catalogue",
            "scenario",
            "history",
            "search",
            "compare",
            "sweep",
            "task",
            "ask",
            "script",
            "course",
            "class",
            "session",
            "survive",
            "verdict",
            "explain",
            "wording",
            "view",
            "tell",
            "draw",
        ],
    ),
    (
        "cli",
        &[
            "critical_path",
            "session",
            "lookup",
            "figure",
            "wording",
            "model",
            "quorum",
            "sim",
            "check",
            "explore",
            "catalogue",
            "script",
            "verdict",
            "scenario",
            "history",
            "search",
            "compare",
            "sweep",
            "ask",
            "class",
            "course",
            "survive",
            "view",
            "tell",
            "draw",
        ],
    ),
    ("js", &["model", "catalogue", "script", "scenario", "draw", "ask"]),
];

/// The layers that are separate packages and see the library as another crate.
const OUTSIDE: [&str; 2] = ["page", "js"];

/// The folders of the page. Each imports only those before it.
const FLOORS: &[&str] = &[
    "words",
    "platform",
    "host",
    "controls",
    "canvas",
    "script",
    "stage",
    "timeline",
    "changes",
    "setup",
    "lesson",
    "survive",
    "inspector",
    "class",
    "sandbox",
    "watch",
    "state",
    "dialogs",
    "figure",
    "shell",
];

/// The ways to use another folder's code without a path to it.
const BYPASSES: [&str; 4] = ["macro_use", "macro_export", "#[path", "include!"];

/// The files of a layer, except those that only contain tests, which may import anything. A protocol's entry
/// and its own properties are in the protocol's folder, but belong to the catalogue.
fn files_of(layer: &str) -> Vec<PathBuf> {
    let src = Path::new(env!("CARGO_MANIFEST_DIR")).join("src");
    let mut files = Vec::new();
    for package in ["", "lab", "protocols", "quorate"] {
        let folder = src.join(package).join(layer);
        if folder.is_dir() {
            files.extend(all_files_of_type(&folder, "rs"));
        }
    }
    let is_entry = |file: &PathBuf| {
        ["entry.rs", "properties.rs", "properties"].iter().any(|name| file.iter().any(|part| part == *name))
    };
    match layer {
        "protocols" => {
            let catalogue = src.join("protocols/catalogue");
            files.retain(|file| !is_entry(file) && !file.starts_with(&catalogue));
        }
        "catalogue" => {
            let protocols = all_files_of_type(&src.join("protocols"), "rs");
            files.extend(protocols.into_iter().filter(is_entry));
        }
        _ => {}
    }
    files.retain(|file| {
        let name = file.file_name().and_then(|name| name.to_str()).unwrap_or_default();
        let in_tests = file.components().any(|part| part.as_os_str() == "tests" || part.as_os_str() == "rig");
        file.exists() && !in_tests && !["rig.rs", "testing.rs"].contains(&name) && !name.ends_with("tests.rs")
    });
    assert!(!files.is_empty(), "layer `{layer}` has no files");
    files
}

#[test]
fn imports_point_one_way() {
    let mut checked = 0;
    for (place, (layer, allowed)) in LAYERS.iter().enumerate() {
        let before: Vec<&str> = LAYERS[..place].iter().map(|(name, _)| *name).collect();
        assert!(allowed.iter().all(|name| before.contains(name)), "`{layer}` uses what stands after it");
        let root = if OUTSIDE.contains(layer) { "quorate::" } else { "crate::" };
        for file in files_of(layer) {
            let source = fs::read_to_string(&file).expect("readable source");
            for (line, name) in imports(&source, root) {
                let known = LAYERS.iter().any(|(known, _)| *known == name);
                let file = file.display();
                assert!(
                    !known || name == *layer || allowed.contains(&name.as_str()),
                    "{file}:{line}: `{layer}` must not import `{name}`"
                );
                checked += 1;
            }
        }
    }
    assert!(checked > 200, "the search for imports finds them: {checked}");
}

/// What a file, given by its path in `src/page`, uses of anything but its own floor and those before it.
fn above_its_floor(file: &Path, source: &str) -> Vec<(usize, String)> {
    let module = file.with_extension("");
    let floor = FLOORS.iter().position(|floor| module.starts_with(floor));
    let allowed = &FLOORS[..=floor.unwrap_or_else(|| panic!("{} is on no floor", file.display()))];
    let mut found = reached(source, module.iter().count() - usize::from(module.ends_with("mod")));
    found.retain(|(_, name)| !allowed.contains(&name.as_str()));
    for (number, line) in lines(source, false) {
        found
            .extend(BYPASSES.iter().filter(|way| line.contains(*way)).map(|way| (number, (*way).to_owned())));
    }
    found
}

#[test]
fn the_page_has_floors() {
    let page = Path::new(env!("CARGO_MANIFEST_DIR")).join("src/page");
    for floor in FLOORS {
        assert!(page.join(floor).is_dir(), "the page has no folder `{floor}`");
    }
    let mut faults = Vec::new();
    for path in files_of("page") {
        let source = fs::read_to_string(&path).expect("readable source");
        let file = path.strip_prefix(&page).expect("a file of the page");
        if ["lib.rs", "main.rs", "build.rs"].iter().any(|root| file == Path::new(root)) {
            assert!(!source.contains("macro_use"), "{} gives macros to other floors", file.display());
            continue;
        }
        for (line, name) in above_its_floor(file, &source) {
            faults.push(format!("src/page/{}:{line}: must not use `{name}`", file.display()));
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn every_way_to_a_higher_floor_is_found() {
    let cases: [(&str, &str, &[&str]); 14] = [
        ("host/mod.rs", "pub(crate) use crate::{host::Tab, words::say,};", &[]),
        ("host/mod.rs", "pub(super) use super::platform::dom; // crate::shell", &[]),
        ("host/mod.rs", "use crate::{words, controls::{Dialog, Slider}};", &["controls"]),
        ("host/mod.rs", "pub(crate) use crate::stage::Stage;", &["stage"]),
        ("host/mod.rs", "enum Wish { Reveal(super::inspector::Tab) }", &["inspector"]),
        // This is `host::inspector`.
        ("host/tab.rs", "use super::inspector::Tab;", &[]),
        ("host/tab.rs", "use super::super::inspector::Tab;", &["inspector"]),
        ("host/tab.rs", "use self::super::{Host, super::{shell, words}};", &["shell"]),
        ("dialogs/sweep/mod.rs", "html! { <super::super::shell::Menu /> }", &["shell"]),
        ("words/mod.rs", "macro_rules! up { () => { $crate::canvas::words::PLAY } }", &["canvas"]),
        ("watch/mod.rs", "#[macro_export]\nmacro_rules! down { () => {} }", &["macro_export"]),
        // What `lib.rs` re-exports may come from any floor.
        ("stage/mod.rs", "use crate::App;", &["App"]),
        ("stage/mod.rs", "use super::*;", &["*"]),
        ("stage/diagram_state.rs", "use crate as page;", &["*"]),
    ];
    for (file, source, expected) in cases {
        let found: Vec<String> =
            above_its_floor(Path::new(file), source).into_iter().map(|(_, name)| name).collect();
        assert_eq!(found, expected, "{file}: {source}");
    }
}

/// The modules of `survive`. Each imports only those before it.
const SURVIVE: &[&str] =
    &["model", "input", "simulation", "systems", "table", "import", "runs", "presets", "links", "answer"];

#[test]
fn survive_has_layers_and_only_systems_name_a_system() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("src/quorate/survive");
    let systems = quorate::survive::System::ALL;
    for system in systems {
        assert!(root.join("systems").join(format!("{system:?}").to_lowercase()).is_dir(), "{system:?}");
    }
    for path in files_of("survive").into_iter().filter(|path| *path != root.join("mod.rs")) {
        let source = fs::read_to_string(&path).expect("readable source");
        let module = path.strip_prefix(&root).expect("a file of survive").with_extension("");
        let layer = SURVIVE.iter().position(|layer| module.starts_with(layer));
        let layer = layer.unwrap_or_else(|| panic!("{} is in no layer", path.display()));
        // Treat `survive` as the root of a crate.
        let inner = source.replace("crate::", "outer::").replace("outer::survive::", "crate::");
        for (line, name) in reached(&inner, module.iter().count() - usize::from(module.ends_with("mod"))) {
            let is_allowed = SURVIVE[..=layer].contains(&name.as_str());
            assert!(is_allowed, "{}:{line}: must not import `{name}`", path.display());
        }
        for (number, line) in lines(&source, false).into_iter().filter(|_| SURVIVE[layer] != "systems") {
            let named = systems.iter().find(|system| line.contains(&format!("System::{system:?}")));
            assert_eq!(named, None, "{}:{number}", path.display());
        }
    }
}

#[test]
fn only_the_catalogue_names_a_protocol() {
    let names = quorate::catalogue::PROTOCOLS.iter().flat_map(|entry| [entry.spec.id, entry.spec.name.en]);
    let literals: Vec<String> = names.map(|name| format!("\"{}\"", name.to_lowercase())).collect();
    for layer in [
        "model", "quorum", "machines", "sim", "check", "scenario", "history", "search", "compare", "sweep",
        "verdict", "task", "ask", "session", "view", "draw", "page", "cli", "js", "lookup",
    ] {
        for file in files_of(layer) {
            let source = fs::read_to_string(&file).expect("readable source");
            for (number, line) in lines(&source, true).into_iter().filter(|(_, line)| line.contains('"')) {
                let line = line.to_lowercase();
                for literal in &literals {
                    assert!(!line.contains(literal), "{}:{number}: names {literal}", file.display());
                }
            }
        }
    }
}

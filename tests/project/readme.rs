//! The READMEs and `docs/protocols.md` describe the protocols as the catalogue does, and the catalogue's papers
//! are those that the modules cite.

use quorate::catalogue::PROTOCOLS;
use quorate::model::Citation;
use std::fs;
use std::path::{Path, PathBuf};

const NUMBERS: [&str; 12] = [
    "ten",
    "eleven",
    "twelve",
    "thirteen",
    "fourteen",
    "fifteen",
    "sixteen",
    "seventeen",
    "eighteen",
    "nineteen",
    "twenty",
    "twenty-one",
];

/// Compares a file with what it should be, or writes that.
fn is_up_to_date(name: &str, written: impl Fn(&str) -> String) {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(name);
    let text = fs::read_to_string(&path).expect("the README is there");
    let expected = written(&text);
    if std::env::var_os("QUORATE_BLESS").is_some() {
        fs::write(path, expected).expect("the README is written");
    } else {
        assert!(
            text == expected,
            "{name} is not what the catalogue says: run this test with QUORATE_BLESS=1"
        );
    }
}

/// A text with the part between two others replaced.
fn replaced(text: &str, before: &str, by: &str, after: &str) -> String {
    let (head, rest) = text.split_once(before).unwrap_or_else(|| panic!("`{before}` is missing"));
    let (_, tail) = rest.split_once(after).unwrap_or_else(|| panic!("`{after}` is missing"));
    [head, before, by, after, tail].concat()
}

/// All protocols but the three that the sentence names.
fn with_number(text: &str) -> String {
    let others = PROTOCOLS.len() - ["Raft", "Paxos", "Zab"].len();
    let number = NUMBERS.get(others - 10).map_or_else(|| others.to_string(), |word| (*word).to_owned());
    replaced(text, "Raft, Paxos, Zab and ", &number, " ")
}

/// The folder of a protocol, whose description names its id.
fn folder(id: &str) -> String {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let forms = [format!("id: \"{id}\","), format!("Spec::named(\"{id}\",")];
    let is_its = |path: &PathBuf| {
        fs::read_to_string(path.join("spec.rs"))
            .is_ok_and(|text| forms.iter().any(|form| text.contains(form)))
    };
    let within = |folder| fs::read_dir(root.join(folder)).expect("a folder").flatten().map(|one| one.path());
    let mut folders = ["src/protocols", "src/protocols/failover"].into_iter().flat_map(within);
    let found = folders.find(is_its).unwrap_or_else(|| panic!("no folder describes {id}"));
    found.strip_prefix(root).expect("within").to_str().expect("a name").replace('\\', "/")
}

/// A paper by surnames and year: `Howard et al. 2016`.
fn cited(source: &Citation) -> String {
    let surname = |name: &str| {
        let parts: Vec<&str> = name.split(' ').skip_while(|part| part.ends_with('.')).collect();
        parts.join(" ")
    };
    let names: Vec<String> = source.by.split(", ").map(surname).collect();
    let names = match names.as_slice() {
        [first, _, _, ..] => format!("{first} et al."),
        few => few.join(", "),
    };
    format!("{names} {}", source.year)
}

fn table() -> String {
    let row = |entry: &quorate::catalogue::Entry| {
        let papers: Vec<String> = entry.spec.sources.iter().map(cited).collect();
        let (name, folder, first) = (entry.name.en, folder(entry.id), entry.scenarios[0].0);
        format!("| {name} | {} | [`{folder}`](../{folder}) | `{first}` |\n", papers.join("; "))
    };
    PROTOCOLS.iter().map(row).collect()
}

#[test]
fn the_documentation_lists_the_protocols_of_the_catalogue() {
    let head = "| protocol | papers | code | first scenario |\n|---|---|---|---|\n";
    is_up_to_date("docs/protocols.md", |text| replaced(text, head, &table(), "\nAll protocols"));
}

#[test]
fn the_readmes_count_the_protocols() {
    let count = PROTOCOLS.len().to_string();
    is_up_to_date("docs/README.zh.md", |text| replaced(text, "Raft、Paxos、Zab 等 ", &count, " "));
    is_up_to_date("README.md", with_number);
    is_up_to_date("src/js/README.md", with_number);
}

/// The works that a module cites in italics under *References*: authors and the beginning of the title, without
/// emphasis.
fn references(folder: &str) -> Vec<String> {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(folder).join("mod.rs");
    let text = fs::read_to_string(path).expect("a module");
    let (_, list) = text.split_once("//! # References\n").unwrap_or_else(|| panic!("{folder} cites nothing"));
    let lines =
        list.lines().map_while(|line| line.strip_prefix("//!")).take_while(|line| !line.starts_with(" #"));
    let list = lines.map(str::trim).collect::<Vec<_>>().join(" ").replace('\\', "");
    let items = list.split(" - ").filter_map(|item| {
        let (by, rest) = item.split_once(", *")?;
        // A star within a title is no end of it: `R*`.
        let end = rest.find("*,").or_else(|| rest.find("* ("))?;
        Some(format!("{by}, {}", &rest[..end]))
    });
    items.collect()
}

#[test]
fn the_papers_of_a_protocol_are_those_that_its_module_cites() {
    let folders: std::collections::BTreeSet<String> =
        PROTOCOLS.iter().map(|entry| folder(entry.id)).collect();
    for one in folders {
        let entries = PROTOCOLS.iter().filter(|entry| folder(entry.id) == one);
        let papers: Vec<String> =
            entries.flat_map(|entry| entry.spec.sources).map(ToString::to_string).collect();
        let cited = references(&one);
        for item in &cited {
            assert!(
                papers.iter().any(|paper| paper.starts_with(item)),
                "{one}: no SPEC lists {item}: {papers:#?}"
            );
        }
        for paper in &papers {
            assert!(
                cited.iter().any(|item| paper.starts_with(item)),
                "{one}: the module does not cite {paper}: {cited:#?}"
            );
        }
    }
}

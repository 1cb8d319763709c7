//! A missing translation is a compile error; this test finds translations that nothing uses.

use crate::support::folders::all_files_of_type;
use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

#[test]
fn every_line_of_a_language_file_is_asked_for_once() {
    let languages = all_files_of_type(&Path::new(env!("CARGO_MANIFEST_DIR")).join("src"), "txt");
    assert!(languages.len() > 10, "{languages:?}");
    for language in languages {
        let mut sources = all_files_of_type(language.parent().expect("a folder"), "rs");
        // The comments of exercises are translated too.
        let has_comments = language.parent().is_some_and(|folder| folder.ends_with("exercises"));
        if has_comments {
            sources.extend(all_files_of_type(language.parent().expect("a folder"), "js"));
        }
        let source: String = sources.iter().map(|file| fs::read_to_string(file).expect("a source")).collect();
        let words: BTreeSet<&str> = source.split(|c: char| !c.is_alphanumeric() && c != '_').collect();
        // A text may go on in the next line.
        let texts: String =
            source.split("\\\n").map(str::trim_start).collect::<String>().replace("\\\"", "\"");
        let is_comment = |name: &str| has_comments && source.contains(&format!(" {name}\n"));
        let is_text = |name: &str| texts.contains(&format!("\"{name}\"")) || is_comment(name);
        // Rules, messages and timers are looked up by the name of their variant, texts of the page by that of their
        // constant, and everything else by a string.
        let is_asked = |name: &&str| {
            let said = name.split_once('.').map_or(*name, |(_, said)| said);
            is_text(name) || !name.contains(' ') && words.contains(said) || !said.is_empty() && is_text(said)
        };
        let mut names = BTreeSet::new();
        let file = fs::read_to_string(&language).expect("a language file");
        for line in file.lines().filter(|line| !line.is_empty() && !line.starts_with('#')) {
            let name = line.match_indices(" = ").map(|(end, _)| &line[..end]).find(is_asked);
            let name = name.unwrap_or_else(|| panic!("{}: nothing asks for `{line}`", language.display()));
            assert!(names.insert(name), "{}: `{name}` stands twice", language.display());
        }
    }
}

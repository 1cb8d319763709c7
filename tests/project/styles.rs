//! Rules for the style sheets.

use std::fs;
use std::path::Path;

/// One such rule makes Chromium restyle the whole page whenever any text or element in it is replaced.
#[test]
fn a_rule_that_depends_on_has_names_the_elements_that_it_styles() {
    let files = fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("www")).expect("a folder").flatten();
    for path in files.map(|file| file.path()).filter(|path| path.extension() == Some("css".as_ref())) {
        let sheet = fs::read_to_string(&path).expect("a style sheet");
        for selector in without_arguments(&sheet).split(['{', '}', ',']).filter(|part| part.contains(":has"))
        {
            let subject = selector.split_whitespace().last().unwrap_or_default();
            let is_named = !subject.starts_with([':', '*'])
                || [":is", ":where"].iter().any(|list| subject.starts_with(list));
            assert!(is_named, "{}: `{}` needs a class or a tag name", path.display(), selector.trim());
        }
    }
}

/// Removes everything in parentheses.
fn without_arguments(sheet: &str) -> String {
    let mut depth = 0;
    let is_outside = |c: &char| {
        depth += i32::from(*c == '(') - i32::from(*c == ')');
        depth == 0 && *c != ')'
    };
    sheet.chars().filter(is_outside).collect()
}

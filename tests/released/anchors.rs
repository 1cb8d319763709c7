//! Links to the sections of a released book still lead to an anchor in the same chapter.
#![cfg(feature = "cli")]

use super::{frozen, root, text};
use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd};
use std::collections::BTreeSet;
use std::path::Path;

/// The ID that mdBook derives from the text of a heading.
fn heading_id(heading: &str) -> String {
    let heading = heading.trim().to_lowercase().replace(char::is_whitespace, "-");
    heading.chars().filter(|letter| letter.is_alphanumeric() || matches!(letter, '-' | '_')).collect()
}

/// The IDs of the headings and HTML elements in a chapter. mdBook numbers a heading that repeats an earlier one.
fn anchors(markdown: &str) -> BTreeSet<String> {
    let (mut anchors, mut heading) = (BTreeSet::new(), None::<String>);
    for event in Parser::new_ext(markdown, Options::ENABLE_HEADING_ATTRIBUTES) {
        if let Event::Start(Tag::Heading { id, .. }) = &event {
            heading = id.is_none().then(String::new);
            anchors.extend(id.as_deref().map(str::to_owned));
        } else if let (Event::Text(part) | Event::Code(part), Some(heading)) = (&event, &mut heading) {
            heading.push_str(part);
        } else if let (Event::End(TagEnd::Heading(_)), Some(id)) =
            (&event, heading.as_deref().map(heading_id))
        {
            let mut ids = std::iter::once(id.clone()).chain((1..).map(|number| format!("{id}-{number}")));
            let unused = ids.find(|id| !anchors.contains(id));
            anchors.extend(unused);
            heading = None;
        } else if let Event::Html(html) | Event::InlineHtml(html) = &event {
            let ids = html.split(" id=\"").skip(1).filter_map(|rest| rest.split_once('"'));
            anchors.extend(ids.map(|(id, _)| id.to_owned()));
        }
    }
    anchors
}

#[test]
fn chapters_keep_their_anchors() {
    let book = Path::new(env!("CARGO_MANIFEST_DIR")).join("docs/book");
    let mut lost = Vec::new();
    for file in frozen("anchors.txt").into_iter().chain([root().join("earlier-anchors.txt")]) {
        for line in text(&file).lines() {
            let (chapter, released) = line.split_once(' ').expect("a chapter and its anchors");
            let today = anchors(&text(&book.join(chapter)));
            lost.extend(
                released.split(' ').filter(|id| !today.contains(*id)).map(|id| format!("{chapter}#{id}")),
            );
        }
    }
    assert!(lost.is_empty(), "put <a id=\"…\"></a> before the section that replaces each of {lost:#?}");
}

#[test]
fn anchors_come_from_headings_and_elements_but_not_from_code() {
    let chapter = "# 1. What `if`?\n\n<a id=\"old\"></a>\n\n## 0–8 分钟 · 小结\n## Run\n## Run\n## Raft {#own}\n\n\
                   ```html\n# Comment\n<p id=\"example\">\n```\n";
    let expected = ["1-what-if", "old", "08-分钟--小结", "run", "run-1", "own"];
    assert_eq!(anchors(chapter), expected.map(str::to_owned).into());
}

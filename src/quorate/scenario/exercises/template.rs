//! Generates an exercise's skeleton and solution from one template, which is the solution with these markers:
//!
//! ```js
//! // TODO: The task. In the solution it is a plain comment.
//! // STUB: onlyInTheSkeleton();
//! onlyInTheSolution();
//! // END
//! ```
//!
//! Comments are translated line by line, and wrapped. Type annotations are left out.

use super::TRANSLATIONS;
use crate::model::Lang;

/// The width of the editor, in columns.
const WRAP_COLUMNS: usize = 76;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ExerciseVariant {
    Skeleton,
    Solution,
}

pub(super) fn render_source(template: &str, variant: ExerciseVariant, lang: Lang) -> String {
    let is_skeleton = variant == ExerciseVariant::Skeleton;
    let (mut source, mut is_hidden) = (String::new(), false);
    for line in template.lines().filter(|line| !line.starts_with("/** @")) {
        let (indent, code) = line.split_at(line.len() - line.trim_start().len());
        let shown = if let Some(task) = code.strip_prefix("// TODO: ") {
            is_hidden = is_skeleton;
            Some([if is_skeleton { "// TODO: " } else { "// " }, translate_comment(task, lang)])
        } else if let Some(stub) = code.strip_prefix("// STUB: ") {
            is_skeleton.then_some(["", stub])
        } else if code == "// END" {
            is_hidden = false;
            None
        } else {
            let comment = code.strip_prefix("// ").map(|comment| ["// ", translate_comment(comment, lang)]);
            (!is_hidden).then_some(comment.unwrap_or(["", code]))
        };
        match shown {
            Some(["", code]) => source.extend([indent, code, "\n"]),
            Some([mark, comment]) => push_wrapped_comment(&mut source, indent, mark, comment),
            None => {}
        }
    }
    source
}

fn translate_comment(comment: &str, lang: Lang) -> &str {
    let mut lines = TRANSLATIONS[lang as usize].iter();
    lines.find_map(|line| line.strip_prefix(comment)?.strip_prefix(" = ")).unwrap_or(comment)
}

fn push_wrapped_comment(source: &mut String, indent: &str, mark: &str, comment: &str) {
    let width = |text: &str| text.chars().map(|c| if c.is_ascii() { 1 } else { 2 }).sum::<usize>();
    let mut line = [indent, mark].concat();
    for word in comment.split_inclusive([' ', '，', '。', '：', '；']) {
        if width(&line) + width(word.trim_end()) > WRAP_COLUMNS {
            source.extend([line.trim_end(), "\n"]);
            line = [indent, "// "].concat();
        }
        line.push_str(word);
    }
    source.extend([&line, "\n"]);
}

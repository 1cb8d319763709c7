//! Reads Kafka's properties files, and the equivalent environment variables.

use crate::survive::input::ImportReport;
use crate::survive::input::source::{InputLine, non_blank_lines};

/// The properties whose names have no dot.
const SINGLE_WORD_PROPERTIES: [&str; 4] = ["listeners", "acks", "retries", "port"];

pub(in crate::survive) struct KafkaProperty<'a> {
    pub line: InputLine<'a>,
    /// The name as it appears in a properties file.
    pub name: String,
    pub value: String,
}

/// Parses all properties, and marks their lines as understood in the report.
pub(in crate::survive) fn parse_all<'a>(text: &'a str, report: &mut ImportReport) -> Vec<KafkaProperty<'a>> {
    let (mut all, mut rest) = (Vec::new(), non_blank_lines(text));
    while let Some(line) = rest.next() {
        let Some(mut own) = parse_property(line) else { continue };
        report.mark_handled(line);
        while own.value.ends_with('\\')
            && let Some(next) = rest.next()
        {
            own.value.pop();
            own.value.push_str(next.text);
            report.mark_handled(next);
        }
        all.push(own);
    }
    all
}

pub(in crate::survive) fn parse_property(line: InputLine<'_>) -> Option<KafkaProperty<'_>> {
    let (key, value) =
        line.text.trim_start_matches("export ").trim_start_matches("- ").split_once(['=', ':'])?;
    let variable = key.trim().strip_prefix("KAFKA_").map(|rest| rest.trim_start_matches("CFG_"));
    let name =
        variable.map_or_else(|| key.trim().to_owned(), |name| name.to_ascii_lowercase().replace('_', "."));
    let is_word = |word: &str| {
        word.starts_with(|c: char| c.is_ascii_lowercase())
            && word.chars().all(|c| c.is_ascii_alphanumeric() || matches!(c, '-' | '_'))
    };
    let is_known =
        variable.is_some() || name.contains('.') || SINGLE_WORD_PROPERTIES.contains(&name.as_str());
    // Other programs' output has lines such as `host.example:2379, …`.
    let is_assignment =
        line.text[..line.text.len() - value.len()].ends_with('=') || value.starts_with([' ', '\t']);
    let value = value.trim().trim_matches(['"', '\'']).to_owned();
    (is_known && is_assignment && name.split('.').all(is_word)).then_some(KafkaProperty { line, name, value })
}

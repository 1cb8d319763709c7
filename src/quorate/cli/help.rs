//! Groups the subcommands in the help text.

use clap::Command;
use std::fmt::Write;

/// The subcommands grouped by purpose, in display order. A program may lack some of them.
const SUBCOMMAND_GROUPS: [(&str, &[&str]); 6] = [
    ("Watch a run", &["serve", "list", "tell", "run"]),
    ("Test a scenario", &["verify", "find", "sweep", "compare", "explore"]),
    ("Analyse a real system", &["survive", "quorum", "check", "exec"]),
    ("Learn and teach", &["exercise", "test", "grade"]),
    ("Share a run", &["link", "unlink", "render", "site", "build"]),
    ("Build your own", &["new", "protocols", "schema"]),
];

/// Returns `command` with its subcommands grouped in the help text.
pub(super) fn with_grouped_help(command: Command) -> Command {
    let (groups, style) = (format_subcommand_groups(&command), *command.get_styles().get_header());
    command.help_template(format!(
        "{{about-with-newline}}\n{{usage-heading}} {{usage}}\n\n{groups}{style}Options:{style:#}\n{{options}}{{after-help}}"
    ))
}

/// Formats the list of subcommands for the help text. Ungrouped subcommands come last.
fn format_subcommand_groups(command: &Command) -> String {
    let line = |own: &Command| (own.get_name().to_owned(), own.get_about().unwrap_or_default().to_string());
    let grouped = SUBCOMMAND_GROUPS.map(|(heading, names)| {
        (heading, names.iter().filter_map(|name| command.find_subcommand(name)).map(line).collect::<Vec<_>>())
    });
    let is_grouped =
        |own: &Command| SUBCOMMAND_GROUPS.iter().any(|(_, names)| names.contains(&own.get_name()));
    let others = command.get_subcommands().filter(|own| !is_grouped(own)).map(line);
    let help = ("help".to_owned(), "Print the options and examples for a subcommand".to_owned());
    let width = command.get_subcommands().map(|own| own.get_name().len()).max().unwrap_or(0);
    let (header, literal) = (command.get_styles().get_header(), command.get_styles().get_literal());
    let mut text = String::new();
    for (heading, lines) in grouped.into_iter().chain([("Other", others.chain([help]).collect())]) {
        if lines.is_empty() {
            continue;
        }
        // Writing to a String cannot fail.
        let _ = writeln!(text, "{header}{heading}:{header:#}");
        for (name, about) in lines {
            let _ = writeln!(text, "  {literal}{name:width$}{literal:#}  {about}");
        }
        text.push('\n');
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cli::command;

    #[test]
    fn groups_list_what_a_program_has() {
        let mut kit = with_grouped_help(command().subcommand(Command::new("dance").about("Move")));
        let help = kit.render_help().to_string();
        assert!(help.contains("Other:\n  dance ") && help.contains("Learn and teach:\n  grade "), "{help}");
        assert!(!help.contains("\n  exercise "), "{help}");
    }
}

//! The table of `patronictl list` or `topology`, with the YAML of `patronictl show-config` before or after it.

use crate::scenario::{Refusal, words};
use crate::survive::input::settings::{Settings, is_comment, refuse, switch};
use crate::survive::input::source::{Line, lines, whole};
use crate::survive::input::{Report, names};
use crate::survive::model::{Cluster, Member, System};

/// Settings and tags that could change the answer.
const UNUSED: [&str; 18] = [
    "synchronous_node_count",
    "synchronous_standby_names",
    "maximum_lag_on_syncnode",
    "synchronous_mode",
    "synchronous_commit",
    "failsafe_mode",
    "nofailover",
    "nosync",
    "nostream",
    "failover_priority",
    "sync_priority",
    "replicatefrom",
    "recovery_min_apply_delay",
    "standby_cluster",
    "check_timeline",
    "Maintenance mode",
    "pause",
    "fsync",
];
/// The states of a member that runs.
const RUNNING: [&str; 3] = ["running", "streaming", "in archive recovery"];

/// The cells of a row, with single spaces.
fn cells(line: Line<'_>) -> Vec<String> {
    let inner =
        line.text.strip_prefix(['|', '│']).into_iter().flat_map(|rest| rest.split_terminator(['|', '│']));
    inner.map(|cell| cell.split_whitespace().collect::<Vec<_>>().join(" ")).collect()
}

fn is_header(cells: &[String]) -> bool {
    ["Member", "Role", "State"].iter().all(|name| cells.iter().any(|cell| cell == name))
}

/// Whether a text has the table of the members.
pub(super) fn is_list(text: &str) -> bool {
    lines(text).any(|line| is_header(&cells(line)))
}

/// Whether a text has Patroni's settings, or its members in another form.
pub(super) fn is_part(text: &str) -> bool {
    ["loop_wait:", "synchronous_mode:", "maximum_lag_on_failover:", "\"Member\":", "Cluster\tMember"]
        .iter()
        .any(|sign| text.contains(sign))
}

/// Reads the last table, and the settings.
pub(super) fn read(text: &str, report: &mut Report) -> Result<Cluster, Refusal> {
    let notes = &mut report.notes;
    let mut headers = lines(text).filter(|line| is_header(&cells(*line)));
    let first = headers.next().ok_or_else(|| {
        whole(
            words!("the table of `patronictl list`, beside the output of `show-config`"),
            words!("a text without it"),
        )
    })?;
    let header = headers.last().unwrap_or(first);
    if header.number != first.number {
        notes
            .push(words!("Line {line}: of several tables, only this last one counts.", line = header.number));
    }
    let (columns, mut settings) = (cells(header), Settings::new(System::Patroni, notes));
    let (mut nodes, mut has_leader, mut mode) = (Vec::new(), false, None);
    for line in lines(text).filter(|line| !is_comment(*line)) {
        let row = cells(line);
        if row.is_empty() {
            setting(line, &mut settings)?;
            continue;
        } else if line.number <= header.number {
            continue;
        } else if row.len() != columns.len() {
            return Err(refuse(line, words!("a whole row of the table")));
        }
        settings.name_any(
            line,
            UNUSED.into_iter().filter(|name| row.iter().any(|cell| cell.contains(&format!("{name}:")))),
        );
        let cell = |name: &str| columns.iter().position(|own| own == name).map_or("", |at| row[at].as_str());
        // Further tags of a member have rows of their own.
        if cell("Member").is_empty() {
            continue;
        }
        let node = Member {
            started: RUNNING.contains(&cell("State")),
            ..Member::new(cell("Member").trim_start_matches(['+', ' ']))
        };
        match cell("Role") {
            "Leader" if !has_leader && node.started => {
                has_leader = true;
                nodes.insert(0, node);
                continue;
            }
            "Sync Standby" | "Sync standby" => mode = Some("on"),
            "Quorum Standby" => mode = Some("quorum"),
            "Replica" | "" => {}
            _ => {
                return Err(refuse(
                    line,
                    words!("a standby, or the only leader of a cluster that takes writes"),
                ));
            }
        }
        let lags = columns
            .iter()
            .zip(&row)
            .any(|(name, cell)| name.contains("Lag") && cell.parse::<f64>().is_ok_and(|mb| mb >= 1.0));
        if lags {
            settings.notes.push(words!(
                "Line {line}: this standby lags, and is taken to have caught up.",
                line = line.number
            ));
        }
        nodes.push(node);
    }
    if !has_leader {
        return Err(refuse(header, words!("followed by a row with a leader that runs")));
    }
    let is_synchronous =
        settings.options.get("synchronous_mode").is_some_and(|own| own != "off" && own != false);
    settings.notes.extend(match mode {
        Some("on") if nodes.len() > 2 => Some(words!(
            "The synchronous standby changes over time, so the table allows for any standby in that role."
        )),
        None if is_synchronous && nodes[1..].iter().any(|node| node.started) => Some(words!(
            "No standby is synchronous in this list, so none would be promoted now. The table takes one to \
             have caught up."
        )),
        Some(_) | None => None,
    });
    if let Some(mode) = mode.filter(|_| !settings.options.contains_key("synchronous_mode")) {
        settings.take(header, "synchronous_mode", mode)?;
    }
    if !is_part(text) {
        settings.notes.push(words!(
            "Without the output of `patronictl show-config`, the settings are taken to be the \
                 defaults, apart from what the roles show."
        ));
    }
    names::assign(&mut nodes, |index| format!("pg-{}", index + 1));
    Ok(settings.finish(Cluster::new(System::Patroni, nodes)))
}

/// Reads a line of YAML, at any depth.
fn setting(line: Line<'_>, settings: &mut Settings<'_>) -> Result<(), Refusal> {
    let (name, value) = line.text.split_once(':').unwrap_or((line.text, ""));
    let value = value.split_whitespace().next().unwrap_or_default();
    let is_usual = match name {
        "synchronous_node_count" | "fsync" => switch(value) == Some(true),
        "nofailover" | "nosync" | "nostream" | "pause" | "check_timeline" => switch(value) == Some(false),
        _ => false,
    };
    if !is_usual && !settings.take(line, name, value)? {
        settings.name_any(line, UNUSED);
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use crate::survive::import;
    use crate::survive::import::tests::{PATRONI, notes, refusal, summary};

    #[test]
    fn the_leader_comes_first_and_the_settings_are_used() {
        assert_eq!(summary(PATRONI), "pg-b 1, pg-a 1, pg-3 1 unstarted, store 1 arbiter");
        let options = import(PATRONI).expect("a cluster").cluster.options;
        assert!(
            options["synchronous_mode"] == "on" && options["failsafe_mode"] == true && options["ttl"] == 20
        );
        let (table, _) = PATRONI.split_once("failsafe").expect("settings");
        assert_eq!(import(table).expect("a cluster").cluster.options["synchronous_mode"], "on");
        let role = notes(PATRONI);
        assert!(
            role.starts_with("The synchronous standby changes") && role.matches('.').count() == 1,
            "{role}"
        );
        assert!(notes(table).starts_with(&format!("{role} Without the output")));
    }

    #[test]
    fn what_could_change_the_answer_is_named_or_refused() {
        for (text, said) in [
            (PATRONI.replace("clonefrom", "nofailover"), "`nofailover` is not used"),
            (format!("{PATRONI} Maintenance mode: on"), "`Maintenance mode` is not used"),
            (format!("{PATRONI}synchronous_node_count: 2"), "`synchronous_node_count` is not used"),
            (PATRONI.replace("  0 |", " 64 |"), "this standby lags"),
            (PATRONI.repeat(2), "only this last one counts"),
        ] {
            assert!(notes(&text).contains(said), "{said}: {}", notes(&text));
        }
        for (old, new, path) in [
            ("Leader", "Standby Leader", "line 5"),
            ("Leader", "Replica", "line 2"),
            ("Sync Standby", "Leader", "line 5"),
        ] {
            assert_eq!(refusal(&PATRONI.replace(old, new)).path, path, "{new}");
        }
    }
}

//! Separates the output of `patronictl show-config` from each `patroni.yml`, even if they were concatenated.

use super::yaml::{self, Block};
use crate::scenario::{Refusal, words};
use crate::survive::input::Report;
use crate::survive::input::settings::{is_among, refuse};
use crate::survive::input::source::{Line, is_filter, lines};

/// The top-level keys of `patroni.yml`, apart from `postgresql`.
const LOCAL: &str = "scope name namespace log restapi ctl bootstrap watchdog tags citus etcd etcd3 consul zookeeper \
    exhibitor kubernetes raft thread_pool_size thread_stack_size";
/// The keys under `postgresql` that identify a `patroni.yml`.
const LOCAL_POSTGRESQL: &str = "listen connect_address data_dir authentication";
/// The keys that nearly every dynamic configuration has.
const TIMEOUTS: &str = "ttl loop_wait retry_timeout";
/// The top-level keys of Patroni's dynamic configuration, apart from those in `TIMEOUT_KEYS`.
const DYNAMIC: &str = "postgresql pause failsafe_mode synchronous_mode synchronous_mode_strict synchronous_node_count \
    synchronous_cross_site maximum_lag_on_failover maximum_lag_on_syncnode max_timelines_history check_timeline \
    primary_start_timeout primary_stop_timeout master_start_timeout master_stop_timeout primary_race_backoff \
    standby_cluster slots ignore_slots member_slots_ttl";
/// Keys that are at the top level only if the indentation has been lost.
const NESTED: &str =
    "dcs parameters connect_address nofailover nosync synchronous_commit synchronous_standby_names";

pub(super) struct Setting<'a> {
    pub line: Line<'a>,
    /// The setting's YAML keys from the top level down, joined by dots.
    pub path: String,
    pub value: String,
}

impl Setting<'_> {
    pub fn text(&self) -> &str {
        yaml::unquoted(&self.value)
    }
}

#[derive(Default)]
pub(super) struct File<'a> {
    keys: Vec<&'a str>,
    pub settings: Vec<Setting<'a>>,
}

impl<'a> File<'a> {
    pub fn get(&self, path: &str) -> Option<&Setting<'a>> {
        self.settings.iter().rfind(|own| own.path == path)
    }

    pub fn text(&self, path: &str) -> &str {
        self.get(path).map_or("", Setting::text)
    }

    fn add(&mut self, block: &Block<'a>) {
        self.keys.push(block.key);
        for entry in &block.entries {
            entry.flatten(&mut |path, value| {
                if !["", "null", "~", "{}"].contains(&value) {
                    // PostgreSQL ignores the case of parameter names.
                    let path =
                        if path.contains("postgresql.parameters.") { path.to_lowercase() } else { path };
                    self.settings.push(Setting { line: entry.line, path, value: value.into() });
                }
            });
        }
    }
}

#[derive(Default)]
pub(super) struct Files<'a> {
    /// The output of `patronictl show-config`, or a part of it.
    pub dynamic: Option<File<'a>>,
    /// The `patroni.yml` files, one for each pasted server.
    pub local: Vec<File<'a>>,
    /// Whether the whole dynamic configuration was pasted, so that an absent setting has its default.
    pub is_complete: bool,
}

fn is_local(block: &Block<'_>) -> bool {
    let mut keys = block.entries.iter().filter_map(|entry| entry.path.get(1));
    is_among(block.key, LOCAL) || block.key == "postgresql" && keys.any(|key| is_among(key, LOCAL_POSTGRESQL))
}

/// Whether a text contains a `patroni.yml`.
pub(super) fn has_local(text: &str) -> bool {
    let is_sign =
        |block: &&Block<'_>| is_among(block.key, "scope restapi bootstrap postgresql") && is_local(block);
    (text.contains("restapi:") || text.contains("scope:"))
        && yaml::blocks(text).iter().filter(is_sign).count() > 1
}

pub(super) fn read<'a>(text: &'a str, report: &mut Report) -> Result<Files<'a>, Refusal> {
    let (mut blocks, mut files) = (yaml::blocks(text), Files::default());
    if let Some(block) = blocks.iter().find(|block| is_among(block.key, NESTED)) {
        report.flag(block.lines[0]);
        report.notes.push(words!(
            "Line {line}: this key belongs below another key. Paste the YAML with its original indentation.",
            line = block.lines[0].number
        ));
    }
    // A comment that mentions a failover is not a command at a root prompt.
    let is_command =
        |text: &str| ["patronictl", "etcdctl", "psql", "curl"].iter().any(|tool| text.contains(tool));
    lines(text)
        .filter(|line| line.text.starts_with('#') && !is_command(line.text))
        .for_each(|line| report.account(line));
    blocks.retain(|block| [LOCAL, TIMEOUTS, DYNAMIC].iter().any(|list| is_among(block.key, list)));
    blocks.iter().flat_map(|block| &block.lines).for_each(|line| report.account(*line));
    let prompts: Vec<_> = lines(text)
        .filter(|line| {
            line.is_prompt() && yaml::pair(line.text).is_none() && !line.text.starts_with('-')
                || line.text.starts_with("# patronictl") && line.text.contains("show-config")
        })
        .collect();
    let origin =
        |line: Line<'_>| (report.file_of(line), prompts.partition_point(|own| own.number < line.number));
    let pasted: Vec<_> = blocks.chunk_by(|a, b| origin(a.lines[0]) == origin(b.lines[0])).collect();
    for blocks in pasted {
        let (start, known) = (blocks[0].lines[0], files.dynamic_keys().len());
        let prompt = prompts[..prompts.partition_point(|own| own.number < start.number)].last();
        let command = prompt.filter(|own| !report.separates(**own, start)).map_or("", |own| own.text);
        files.add(blocks, report);
        files.is_complete |= is_whole_output(command, &files.dynamic_keys()[known..]);
    }
    let mut scopes = files.local.iter().filter_map(|file| file.get("scope"));
    if let Some(other) = scopes.next().and_then(|first| scopes.find(|own| own.text() != first.text())) {
        return Err(refuse(other.line, words!("the same `scope` as in the first `patroni.yml`")));
    }
    Ok(files)
}

/// Whether the keys that a command printed are the whole dynamic configuration. The command is empty if it is unknown.
fn is_whole_output(command: &str, keys: &[&str]) -> bool {
    let timeouts = TIMEOUTS.split(' ').filter(|key| keys.contains(key)).count();
    !keys.is_empty() && command.contains("show-config") && !command.contains('|')
        || timeouts > 1 && !command.split([' ', '\t', '|']).any(is_filter)
}

impl<'a> Files<'a> {
    fn dynamic_keys(&self) -> &[&'a str] {
        self.dynamic.as_ref().map_or(&[], |file| &file.keys)
    }

    /// Sorts the top-level YAML blocks of one pasted text into the dynamic configuration and the `patroni.yml`
    /// files. A repeated key starts another `patroni.yml`.
    fn add(&mut self, blocks: &[Block<'a>], report: &mut Report) {
        let runs: Vec<_> = blocks.chunk_by(|a, b| is_local(a) == is_local(b)).collect();
        let mut local = File::default();
        for (index, run) in runs.iter().enumerate() {
            let is_inside =
                index > 0 && runs.get(index + 1).is_some_and(|next| !local.keys.contains(&next[0].key));
            let is_dynamic =
                runs.len() == 1 || !is_inside && run.iter().any(|block| is_among(block.key, TIMEOUTS));
            for block in *run {
                let line = block.lines[0].number;
                if is_local(block) || !is_dynamic && block.key == "postgresql" {
                    if local.keys.contains(&block.key) {
                        self.local.push(std::mem::take(&mut local));
                    }
                    local.add(block);
                } else if is_dynamic {
                    self.dynamic.get_or_insert_default().add(block);
                } else {
                    // At either end of the file, this could also be a part of the dynamic configuration.
                    if !is_inside {
                        report.flag(block.lines[0]);
                    }
                    report.notes.push(words!("Line {line}: `{name}` was not used, because it appears to be at the top level of `patroni.yml`, where Patroni ignores it.", line, name = block.key));
                }
            }
        }
        self.local.extend((!local.keys.is_empty()).then_some(local));
    }
}

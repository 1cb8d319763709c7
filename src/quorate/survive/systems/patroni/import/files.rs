//! Separates the output of `patronictl show-config` from each `patroni.yml`, even if they were concatenated.

use super::yaml::{self, TopLevelBlock};
use crate::scenario::{InputError, words};
use crate::survive::input::ImportReport;
use crate::survive::input::settings::{matches_word_list, redacted_line_error};
use crate::survive::input::source::{InputLine, is_filter, non_blank_lines};

/// The top-level keys of `patroni.yml`, apart from `postgresql`.
const LOCAL_CONFIG_KEYS: &str = "scope name namespace log restapi ctl bootstrap watchdog tags citus etcd etcd3 consul zookeeper \
    exhibitor kubernetes raft thread_pool_size thread_stack_size";
/// The keys under `postgresql` that identify a `patroni.yml`.
const LOCAL_POSTGRESQL_KEYS: &str = "listen connect_address data_dir authentication";
/// The keys that nearly every dynamic configuration has.
const TIMEOUT_KEYS: &str = "ttl loop_wait retry_timeout";
/// The top-level keys of Patroni's dynamic configuration, apart from those in `TIMEOUT_KEYS`.
const DYNAMIC_CONFIG_KEYS: &str = "postgresql pause failsafe_mode synchronous_mode synchronous_mode_strict synchronous_node_count \
    synchronous_cross_site maximum_lag_on_failover maximum_lag_on_syncnode max_timelines_history check_timeline \
    primary_start_timeout primary_stop_timeout master_start_timeout master_stop_timeout primary_race_backoff \
    standby_cluster slots ignore_slots member_slots_ttl";
/// Keys that are at the top level only if the indentation has been lost.
const NESTED_ONLY_KEYS: &str =
    "dcs parameters connect_address nofailover nosync synchronous_commit synchronous_standby_names";

pub(super) struct YamlSetting<'a> {
    pub line: InputLine<'a>,
    /// The setting's YAML keys from the top level down, joined by dots.
    pub path: String,
    pub value: String,
}

impl YamlSetting<'_> {
    pub(crate) fn unquoted_value(&self) -> &str {
        yaml::unquoted(&self.value)
    }
}

#[derive(Default)]
pub(super) struct PatroniConfigFile<'a> {
    top_level_keys: Vec<&'a str>,
    pub settings: Vec<YamlSetting<'a>>,
}

impl<'a> PatroniConfigFile<'a> {
    pub(crate) fn get(&self, path: &str) -> Option<&YamlSetting<'a>> {
        self.settings.iter().rfind(|own| own.path == path)
    }

    pub(crate) fn value_at(&self, path: &str) -> &str {
        self.get(path).map_or("", YamlSetting::unquoted_value)
    }

    fn add_block(&mut self, block: &TopLevelBlock<'a>) {
        self.top_level_keys.push(block.key);
        for entry in &block.entries {
            entry.flatten(&mut |path, value| {
                if !["", "null", "~", "{}"].contains(&value) {
                    // PostgreSQL ignores the case of parameter names.
                    let path =
                        if path.contains("postgresql.parameters.") { path.to_lowercase() } else { path };
                    self.settings.push(YamlSetting { line: entry.line, path, value: value.into() });
                }
            });
        }
    }
}

#[derive(Default)]
pub(super) struct PatroniConfigs<'a> {
    /// The output of `patronictl show-config`, or a part of it.
    pub dynamic_config: Option<PatroniConfigFile<'a>>,
    /// The `patroni.yml` files, one for each pasted server.
    pub local_configs: Vec<PatroniConfigFile<'a>>,
    /// Whether the whole dynamic configuration was pasted, so that an absent setting has its default.
    pub has_full_dynamic_config: bool,
}

fn is_local_config(block: &TopLevelBlock<'_>) -> bool {
    let mut keys = block.entries.iter().filter_map(|entry| entry.path.get(1));
    matches_word_list(block.key, LOCAL_CONFIG_KEYS)
        || block.key == "postgresql" && keys.any(|key| matches_word_list(key, LOCAL_POSTGRESQL_KEYS))
}

/// Whether a text contains a `patroni.yml`.
pub(super) fn has_patroni_yml(text: &str) -> bool {
    let is_sign = |block: &&TopLevelBlock<'_>| {
        matches_word_list(block.key, "scope restapi bootstrap postgresql") && is_local_config(block)
    };
    (text.contains("restapi:") || text.contains("scope:"))
        && yaml::parse_blocks(text).iter().filter(is_sign).count() > 1
}

pub(super) fn parse_configs<'a>(
    text: &'a str,
    report: &mut ImportReport,
) -> Result<PatroniConfigs<'a>, InputError> {
    let (mut blocks, mut files) = (yaml::parse_blocks(text), PatroniConfigs::default());
    if let Some(block) = blocks.iter().find(|block| matches_word_list(block.key, NESTED_ONLY_KEYS)) {
        report.mark_unread_config(block.lines[0]);
        report.notes.push(words!(
            "Line {line}: this key belongs below another key. Paste the YAML with its original indentation.",
            line = block.lines[0].number
        ));
    }
    // A comment that mentions a failover is not a command at a root prompt.
    let is_command =
        |text: &str| ["patronictl", "etcdctl", "psql", "curl"].iter().any(|tool| text.contains(tool));
    non_blank_lines(text)
        .filter(|line| line.text.starts_with('#') && !is_command(line.text))
        .for_each(|line| report.mark_handled(line));
    blocks.retain(|block| {
        [LOCAL_CONFIG_KEYS, TIMEOUT_KEYS, DYNAMIC_CONFIG_KEYS]
            .iter()
            .any(|list| matches_word_list(block.key, list))
    });
    blocks.iter().flat_map(|block| &block.lines).for_each(|line| report.mark_handled(*line));
    let prompts: Vec<_> = non_blank_lines(text)
        .filter(|line| {
            line.is_prompt() && yaml::split_key_value(line.text).is_none() && !line.text.starts_with('-')
                || line.text.starts_with("# patronictl") && line.text.contains("show-config")
        })
        .collect();
    let origin = |line: InputLine<'_>| {
        (report.file_index(line), prompts.partition_point(|own| own.number < line.number))
    };
    let pasted: Vec<_> = blocks.chunk_by(|a, b| origin(a.lines[0]) == origin(b.lines[0])).collect();
    for blocks in pasted {
        let (start, known) = (blocks[0].lines[0], files.dynamic_keys().len());
        let prompt = prompts[..prompts.partition_point(|own| own.number < start.number)].last();
        let command =
            prompt.filter(|own| !report.in_different_files(**own, start)).map_or("", |own| own.text);
        files.add_blocks(blocks, report);
        files.has_full_dynamic_config |= is_full_dynamic_config(command, &files.dynamic_keys()[known..]);
    }
    let mut scopes = files.local_configs.iter().filter_map(|file| file.get("scope"));
    if let Some(other) =
        scopes.next().and_then(|first| scopes.find(|own| own.unquoted_value() != first.unquoted_value()))
    {
        return Err(redacted_line_error(
            other.line,
            words!("the same `scope` as in the first `patroni.yml`"),
        ));
    }
    Ok(files)
}

/// Whether the keys that a command printed are the whole dynamic configuration. The command is empty if it is unknown.
fn is_full_dynamic_config(command: &str, keys: &[&str]) -> bool {
    let timeouts = TIMEOUT_KEYS.split(' ').filter(|key| keys.contains(key)).count();
    !keys.is_empty() && command.contains("show-config") && !command.contains('|')
        || timeouts > 1 && !command.split([' ', '\t', '|']).any(is_filter)
}

impl<'a> PatroniConfigs<'a> {
    fn dynamic_keys(&self) -> &[&'a str] {
        self.dynamic_config.as_ref().map_or(&[], |file| &file.top_level_keys)
    }

    /// Sorts the top-level YAML blocks of one pasted text into the dynamic configuration and the `patroni.yml`
    /// files. A repeated key starts another `patroni.yml`.
    fn add_blocks(&mut self, blocks: &[TopLevelBlock<'a>], report: &mut ImportReport) {
        let runs: Vec<_> = blocks.chunk_by(|a, b| is_local_config(a) == is_local_config(b)).collect();
        let mut local = PatroniConfigFile::default();
        for (index, run) in runs.iter().enumerate() {
            let is_inside = index > 0
                && runs.get(index + 1).is_some_and(|next| !local.top_level_keys.contains(&next[0].key));
            let is_dynamic = runs.len() == 1
                || !is_inside && run.iter().any(|block| matches_word_list(block.key, TIMEOUT_KEYS));
            for block in *run {
                let line = block.lines[0].number;
                if is_local_config(block) || !is_dynamic && block.key == "postgresql" {
                    if local.top_level_keys.contains(&block.key) {
                        self.local_configs.push(std::mem::take(&mut local));
                    }
                    local.add_block(block);
                } else if is_dynamic {
                    self.dynamic_config.get_or_insert_default().add_block(block);
                } else {
                    // At either end of the file, this could also be a part of the dynamic configuration.
                    if !is_inside {
                        report.mark_unread_config(block.lines[0]);
                    }
                    report.notes.push(words!("Line {line}: `{name}` was not used, because it appears to be at the top level of `patroni.yml`, where Patroni ignores it.", line, name = block.key));
                }
            }
        }
        self.local_configs.extend((!local.top_level_keys.is_empty()).then_some(local));
    }
}

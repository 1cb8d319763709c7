//! Exports a trace incrementally, in formats that other programs can read.

use super::{csv, event};
use crate::model::{ClientId, Lang, Spec};
use crate::sim::{Record, RecordDetail, RecordKind, Trace};
use std::collections::BTreeMap;
use std::fmt::Write as _;

/// The file format of an exported trace.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TraceFormat {
    /// Plain text with one line per trace record, in which arrows show messages.
    Text,
    /// A JSON object per line.
    Json,
    /// A table with a row per event.
    Csv,
    /// A log with vector clocks, which ShiViz draws as a space-time diagram.
    ShiViz,
}

const CSV_HEADER: &str = "ms,event,kind,node,peer,name,line\n";

/// The first line of a ShiViz log, which is the regular expression that ShiViz uses to parse the rest.
const SHIVIZ_HEADER: &str = "(?<host>\\S*) (?<clock>{.*})\\n(?<event>.*)\n\n";

impl TraceFormat {
    /// All formats with their names and file extensions.
    pub const ALL: [(Self, &'static str, &'static str); 4] = [
        (Self::Text, "text", "txt"),
        (Self::Json, "json", "jsonl"),
        (Self::Csv, "csv", "csv"),
        (Self::ShiViz, "shiviz", "log"),
    ];
}

/// A trace export in progress.
#[derive(Debug)]
pub struct Export {
    format: TraceFormat,
    lang: Lang,
    next_record: usize,
    clocks: VectorClocks,
}

impl Export {
    /// Starts an export. `lang` is the language of the explanations in the JSON format.
    #[must_use]
    pub fn new(format: TraceFormat, lang: Lang) -> Self {
        Self { format, lang, next_record: 0, clocks: VectorClocks::default() }
    }

    /// Appends the next records, up to the given number. Returns whether there are more.
    pub fn write(&mut self, trace: &Trace, spec: &Spec, records_max: usize, out: &mut String) -> bool {
        match self.format {
            TraceFormat::Csv if self.next_record == 0 => out.push_str(CSV_HEADER),
            TraceFormat::ShiViz if self.next_record == 0 => out.push_str(SHIVIZ_HEADER),
            TraceFormat::Text | TraceFormat::Json | TraceFormat::Csv | TraceFormat::ShiViz => {}
        }
        let records = trace.records();
        let until = self.next_record.saturating_add(records_max).min(records.len());
        for (index, record) in records.iter().enumerate().take(until).skip(self.next_record) {
            // Writing to a String cannot fail.
            let _ = match self.format {
                TraceFormat::Text => writeln!(out, "{}", trace.line(record, spec)),
                TraceFormat::Json => {
                    writeln!(
                        out,
                        "{}",
                        event::record_to_json(trace, trace.event_of(index), record, spec, self.lang)
                    )
                }
                TraceFormat::Csv => writeln!(out, "{}", format_csv_row(trace, index, spec)),
                TraceFormat::ShiViz => {
                    let clock = self.clocks.tick(index, record);
                    writeln!(out, "{clock}\n{}", trace.line(record, spec))
                }
            };
        }
        self.next_record = until;
        until < records.len()
    }
}

/// Formats the trace record at `index` as a CSV row.
fn format_csv_row(trace: &Trace, index: usize, spec: &Spec) -> String {
    let record = &trace.records()[index];
    let name = match record.detail() {
        RecordDetail::Send { .. } | RecordDetail::Arrive { .. } | RecordDetail::Vanish { .. } => {
            let message = trace.message(record, spec);
            message.and_then(|name| spec.messages.get(usize::from(name.kind))).map(|word| word.name)
        }
        RecordDetail::Because { rule } => spec.rules.get(usize::from(rule.code)).map(|rule| rule.name),
        RecordDetail::Timer { timer } | RecordDetail::Hand { timer, .. } => {
            spec.timers.get(usize::from(timer)).map(|timer| timer.name)
        }
        RecordDetail::Role { role, .. } => spec.roles.get(usize::from(role)).map(|role| role.id),
        RecordDetail::Decide { .. } | RecordDetail::Written | RecordDetail::Level { .. } => None,
        RecordDetail::Boot | RecordDetail::Crash { .. } | RecordDetail::Pause | RecordDetail::Resume => None,
        RecordDetail::Call { .. } | RecordDetail::Return { .. } => None,
        RecordDetail::LostRequest { .. } | RecordDetail::LostAnswer { .. } => None,
        RecordDetail::Fault { .. } | RecordDetail::Change { .. } => None,
    };
    let peer = if record.peer == record.node { String::new() } else { record.peer.to_string() };
    let (at, event, kind) = (record.at(), trace.event_of(index), record.kind.name());
    let (name, line) = (csv::escape_cell(name.unwrap_or_default()), csv::quoted(&trace.line(record, spec)));
    format!("{at},{event},{kind},{},{peer},{name},{line}", record.node)
}

/// The number of known events of each host, keyed by host name.
type VectorClock = BTreeMap<String, u32>;

/// The vector clocks of all hosts.
#[derive(Debug, Default)]
struct VectorClocks {
    hosts: BTreeMap<String, VectorClock>,
    /// The clocks of in-flight messages, keyed by the index of their send record.
    in_flight: BTreeMap<usize, VectorClock>,
}

impl VectorClocks {
    /// Advances the clocks for an event, and returns its host and clock in ShiViz's format: `S1 {"S1":2,"S3":5}`.
    fn tick(&mut self, index: usize, record: &Record) -> String {
        let (kind, node) = (record.kind, record.node.to_string());
        let host = host_name(record);
        let learnt = match record.sent() {
            Some(sent) => self.in_flight.remove(&sent),
            None if kind == RecordKind::Return => self.hosts.get(&node).cloned(),
            None => None,
        };
        let own = self.hosts.entry(host.clone()).or_default();
        // A lost message does not pass on its sender's clock.
        merge(own, &learnt.filter(|_| kind != RecordKind::Vanish).unwrap_or_default());
        *own.entry(host.clone()).or_default() += 1;
        let clock = own.clone();
        let entries: Vec<_> = clock.iter().map(|(host, count)| format!("\"{host}\":{count}")).collect();
        let text = format!("{host} {{{}}}", entries.join(","));
        if kind == RecordKind::Send {
            self.in_flight.insert(index, clock);
        } else if kind == RecordKind::Call {
            // The node receives the client's request in the same event.
            merge(self.hosts.entry(node).or_default(), &clock);
        }
        text
    }
}

/// Returns the ShiViz host of an event: a node, a client, or `world` for faults and configuration changes.
fn host_name(record: &Record) -> String {
    let client = |id: ClientId| format!("c{}", id.0 + 1);
    match record.detail() {
        RecordDetail::Call { command, .. } | RecordDetail::LostRequest { command, .. } => {
            client(command.request.client)
        }
        RecordDetail::Return { request, .. } | RecordDetail::LostAnswer { request, .. } => {
            client(request.client)
        }
        RecordDetail::Fault { .. } | RecordDetail::Change { .. } => "world".to_owned(),
        RecordDetail::Send { .. }
        | RecordDetail::Arrive { .. }
        | RecordDetail::Vanish { .. }
        | RecordDetail::Timer { .. }
        | RecordDetail::Because { .. }
        | RecordDetail::Role { .. }
        | RecordDetail::Decide { .. }
        | RecordDetail::Written
        | RecordDetail::Boot
        | RecordDetail::Crash { .. }
        | RecordDetail::Pause
        | RecordDetail::Resume
        | RecordDetail::Hand { .. }
        | RecordDetail::Level { .. } => record.node.to_string(),
    }
}

fn merge(own: &mut VectorClock, other: &VectorClock) {
    for (host, count) in other {
        let known = own.entry(host.clone()).or_default();
        *known = (*known).max(*count);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ask::{Run, scenario};

    fn written(format: TraceFormat, records_max: usize) -> (Run, String) {
        let run = Run::of(&scenario("raft/leader-crash").expect("a scenario"));
        let (mut export, mut out) = (Export::new(format, Lang::En), String::new());
        while export.write(run.cluster.trace(), run.cluster.spec(), records_max, &mut out) {}
        (run, out)
    }

    #[test]
    fn a_file_is_the_same_in_pieces_of_any_size() {
        for (format, name, _) in TraceFormat::ALL {
            let (run, whole) = written(format, usize::MAX);
            assert!(whole == written(format, 7).1, "{name}");
            let records = run.cluster.trace().records().len();
            let lines = match format {
                TraceFormat::ShiViz => 2 + records * 2,
                TraceFormat::Csv => 1 + records,
                TraceFormat::Text | TraceFormat::Json => records,
            };
            assert_eq!(whole.lines().count(), lines, "{name}");
        }
    }

    #[test]
    fn a_row_has_a_cell_for_each_head() {
        let (_, table) = written(TraceFormat::Csv, usize::MAX);
        let grant = table.lines().find(|line| line.contains("GrantVote")).expect("a vote");
        assert!(
            grant.ends_with(",because,S2,,GrantVote,\"166.848 S2 : GrantVote candidate=S1 term=1\""),
            "{grant}"
        );
    }

    /// The definition of vector clocks: each host counts its own events without a gap, and an arrival knows all
    /// that its sender knew.
    #[test]
    fn clocks_order_an_arrival_after_its_sending() {
        let (run, log) = written(TraceFormat::ShiViz, usize::MAX);
        let lines: Vec<&str> = log.lines().skip(2).step_by(2).collect();
        let clocks: Vec<(&str, BTreeMap<String, u32>)> = lines
            .iter()
            .map(|line| line.split_once(' ').expect("a host"))
            .map(|(host, clock)| (host, serde_json::from_str(clock).expect("JSON")))
            .collect();
        let mut own: BTreeMap<&str, u32> = BTreeMap::new();
        for (host, clock) in &clocks {
            *own.entry(host).or_default() += 1;
            assert_eq!(clock[*host], own[host], "{host}");
        }
        let mut arrivals = 0;
        for (index, record) in run.cluster.trace().records().iter().enumerate() {
            if let RecordDetail::Arrive { sent } = record.detail() {
                arrivals += 1;
                let sent = &clocks[sent].1;
                assert!(sent.iter().all(|(host, count)| clocks[index].1[host] >= *count), "{}", lines[index]);
            }
        }
        assert!(arrivals > 100);
    }
}

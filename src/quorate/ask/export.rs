//! Exports a trace incrementally, in formats that other programs can read.

use super::{csv, event};
use crate::model::{ClientId, Lang, Spec};
use crate::sim::{Detail, Kind, Record, Trace};
use std::collections::BTreeMap;
use std::fmt::Write as _;

/// The file format of an exported trace.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Format {
    /// Plain text with one line per trace record, in which arrows show messages.
    Text,
    /// A JSON object per line.
    Json,
    /// A table with a row per event.
    Csv,
    /// A log with vector clocks, which ShiViz draws as a space-time diagram.
    ShiViz,
}

const HEADS: &str = "ms,event,kind,node,peer,name,line\n";

/// The first line of a ShiViz log, which is the regular expression that ShiViz uses to parse the rest.
const EXPRESSION: &str = "(?<host>\\S*) (?<clock>{.*})\\n(?<event>.*)\n\n";

impl Format {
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
    format: Format,
    lang: Lang,
    next: usize,
    clocks: Clocks,
}

impl Export {
    /// Starts an export. `lang` is the language of the explanations in the JSON format.
    #[must_use]
    pub fn new(format: Format, lang: Lang) -> Self {
        Self { format, lang, next: 0, clocks: Clocks::default() }
    }

    /// Appends the next records, up to the given number. Returns whether there are more.
    pub fn write(&mut self, trace: &Trace, spec: &Spec, most: usize, out: &mut String) -> bool {
        match self.format {
            Format::Csv if self.next == 0 => out.push_str(HEADS),
            Format::ShiViz if self.next == 0 => out.push_str(EXPRESSION),
            Format::Text | Format::Json | Format::Csv | Format::ShiViz => {}
        }
        let records = trace.records();
        let until = self.next.saturating_add(most).min(records.len());
        for (place, record) in records.iter().enumerate().take(until).skip(self.next) {
            // Writing to a String cannot fail.
            let _ = match self.format {
                Format::Text => writeln!(out, "{}", trace.line(record, spec)),
                Format::Json => {
                    writeln!(out, "{}", event::object(trace, trace.event_of(place), record, spec, self.lang))
                }
                Format::Csv => writeln!(out, "{}", row(trace, place, spec)),
                Format::ShiViz => {
                    let clock = self.clocks.tick(place, record);
                    writeln!(out, "{clock}\n{}", trace.line(record, spec))
                }
            };
        }
        self.next = until;
        until < records.len()
    }
}

/// Formats the trace record at `index` as a CSV row.
fn row(trace: &Trace, place: usize, spec: &Spec) -> String {
    let record = &trace.records()[place];
    let name = match record.detail() {
        Detail::Send { .. } | Detail::Arrive { .. } | Detail::Vanish { .. } => {
            let message = trace.message(record, spec);
            message.and_then(|name| spec.messages.get(usize::from(name.kind))).map(|word| word.name)
        }
        Detail::Because { rule } => spec.rules.get(usize::from(rule.code)).map(|rule| rule.name),
        Detail::Timer { timer } | Detail::Hand { timer, .. } => {
            spec.timers.get(usize::from(timer)).map(|timer| timer.name)
        }
        Detail::Role { role, .. } => spec.roles.get(usize::from(role)).map(|role| role.id),
        Detail::Decide { .. } | Detail::Written | Detail::Level { .. } => None,
        Detail::Boot | Detail::Crash { .. } | Detail::Pause | Detail::Resume => None,
        Detail::Call { .. } | Detail::Return { .. } => None,
        Detail::LostRequest { .. } | Detail::LostAnswer { .. } => None,
        Detail::Fault { .. } | Detail::Change { .. } => None,
    };
    let peer = if record.peer == record.node { String::new() } else { record.peer.to_string() };
    let (at, event, kind) = (record.at(), trace.event_of(place), record.kind.name());
    let (name, line) = (csv::cell(name.unwrap_or_default()), csv::quoted(&trace.line(record, spec)));
    format!("{at},{event},{kind},{},{peer},{name},{line}", record.node)
}

/// The number of known events of each host, keyed by host name.
type Clock = BTreeMap<String, u32>;

/// The vector clocks of all hosts.
#[derive(Debug, Default)]
struct Clocks {
    hosts: BTreeMap<String, Clock>,
    /// The clocks of in-flight messages, keyed by the index of their send record.
    sent: BTreeMap<usize, Clock>,
}

impl Clocks {
    /// Advances the clocks for an event, and returns its host and clock in ShiViz's format: `S1 {"S1":2,"S3":5}`.
    fn tick(&mut self, place: usize, record: &Record) -> String {
        let (kind, node) = (record.kind, record.node.to_string());
        let host = host(record);
        let learnt = match kind {
            Kind::Arrive | Kind::Vanish => record.sent().and_then(|sent| self.sent.remove(&sent)),
            Kind::Return => self.hosts.get(&node).cloned(),
            Kind::Send | Kind::Call | Kind::Unheard | Kind::Timer | Kind::Because | Kind::Role => None,
            Kind::Decide | Kind::Written | Kind::Boot | Kind::Crash | Kind::Pause | Kind::Resume => None,
            Kind::Fault | Kind::Change | Kind::Hand | Kind::Level => None,
        };
        let own = self.hosts.entry(host.clone()).or_default();
        // A lost message does not pass on its sender's clock.
        merge(own, &learnt.filter(|_| kind != Kind::Vanish).unwrap_or_default());
        *own.entry(host.clone()).or_default() += 1;
        let clock = own.clone();
        let entries: Vec<_> = clock.iter().map(|(host, count)| format!("\"{host}\":{count}")).collect();
        let text = format!("{host} {{{}}}", entries.join(","));
        if kind == Kind::Send {
            self.sent.insert(place, clock);
        } else if kind == Kind::Call {
            // The node receives the client's request in the same event.
            merge(self.hosts.entry(node).or_default(), &clock);
        }
        text
    }
}

/// Returns the ShiViz host of an event: a node, a client, or `world` for faults and configuration changes.
fn host(record: &Record) -> String {
    let client = |id: ClientId| format!("c{}", id.0 + 1);
    match record.detail() {
        Detail::Call { command, .. } | Detail::LostRequest { command, .. } => client(command.request.client),
        Detail::Return { request, .. } | Detail::LostAnswer { request, .. } => client(request.client),
        Detail::Fault { .. } | Detail::Change { .. } => "world".to_owned(),
        Detail::Send { .. }
        | Detail::Arrive { .. }
        | Detail::Vanish { .. }
        | Detail::Timer { .. }
        | Detail::Because { .. }
        | Detail::Role { .. }
        | Detail::Decide { .. }
        | Detail::Written
        | Detail::Boot
        | Detail::Crash { .. }
        | Detail::Pause
        | Detail::Resume
        | Detail::Hand { .. }
        | Detail::Level { .. } => record.node.to_string(),
    }
}

fn merge(own: &mut Clock, other: &Clock) {
    for (host, count) in other {
        let known = own.entry(host.clone()).or_default();
        *known = (*known).max(*count);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ask::{Run, scenario};

    fn written(format: Format, most: usize) -> (Run, String) {
        let run = Run::of(&scenario("raft/leader-crash").expect("a scenario"));
        let (mut export, mut out) = (Export::new(format, Lang::En), String::new());
        while export.write(run.cluster.trace(), run.cluster.spec(), most, &mut out) {}
        (run, out)
    }

    #[test]
    fn a_file_is_the_same_in_pieces_of_any_size() {
        for (format, name, _) in Format::ALL {
            let (run, whole) = written(format, usize::MAX);
            assert!(whole == written(format, 7).1, "{name}");
            let records = run.cluster.trace().records().len();
            let lines = match format {
                Format::ShiViz => 2 + records * 2,
                Format::Csv => 1 + records,
                Format::Text | Format::Json => records,
            };
            assert_eq!(whole.lines().count(), lines, "{name}");
        }
    }

    #[test]
    fn a_row_has_a_cell_for_each_head() {
        let (_, table) = written(Format::Csv, usize::MAX);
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
        let (run, log) = written(Format::ShiViz, usize::MAX);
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
        for (place, record) in run.cluster.trace().records().iter().enumerate() {
            if let Detail::Arrive { sent } = record.detail() {
                arrivals += 1;
                let sent = &clocks[sent].1;
                assert!(sent.iter().all(|(host, count)| clocks[place].1[host] >= *count), "{}", lines[place]);
            }
        }
        assert!(arrivals > 100);
    }
}

//! Parses a recording incrementally, so that a large file never blocks the playground.

use super::LINEARIZABILITY_MODEL;
use super::clients::ClientEventParser;
use super::events::RecordedEvents;
use super::head::RecordingHeader;
use super::line::{JsonLine, check_limit};
use super::literals;
use super::names::ProtocolSpecBuilder;
use super::player::RecordingPlayer;
use crate::catalogue::Entry;
use crate::history::BadHistory;
use crate::model::{Lang, NodeId, Span, Text, Time};
use crate::scenario::{DURATION_MIN, FAULTS_MAX, LocalizedText, Recording, Scenario, words};
use crate::sim::Health;
use std::sync::Arc;

/// The maximum number of lines in a recording.
pub(crate) const LINES_MAX: usize = 200_000;
/// The maximum size of a recording.
const BYTES_MAX: usize = 64 << 20;
const LINE_BYTES_MAX: usize = 65_536;
/// The maximum number of messages in flight at the same time.
pub(crate) const IN_FLIGHT_MAX: usize = 2_000;

/// The health states in which a node may be for an event, and their description for error messages.
type HealthRequirement = (&'static [Health], Text);
const MUST_BE_UP: HealthRequirement = (&[Health::Up], text!("a node that is neither down nor paused"));
const MUST_BE_ALIVE: HealthRequirement = (&[Health::Up, Health::Paused], text!("a node that is not down"));
const MUST_BE_DOWN: HealthRequirement = (&[Health::Crashed], text!("a node that is down"));
const MUST_BE_PAUSED: HealthRequirement = (&[Health::Paused], text!("a node that is paused"));

/// A streaming parser that accepts a recording in chunks of any size.
#[derive(Default)]
pub struct Reader {
    /// The number of complete lines so far.
    lines_read: u32,
    bytes_read: usize,
    partial_line: Vec<u8>,
    body: Option<BodyParser>,
}

impl Reader {
    /// Reads the next bytes of the file.
    ///
    /// # Errors
    /// Fails if a line is invalid. The reader must not be used after an error.
    pub fn feed(&mut self, bytes: &[u8]) -> Result<(), BadHistory> {
        for piece in bytes.split_inclusive(|byte| *byte == b'\n') {
            let number = self.lines_read + 1;
            self.bytes_read += piece.len();
            check_limit(number, number as usize, LINES_MAX, text!("lines"))?;
            check_limit(number, self.bytes_read, BYTES_MAX, text!("bytes"))?;
            check_limit(
                number,
                self.partial_line.len() + piece.len(),
                LINE_BYTES_MAX,
                text!("bytes per line"),
            )?;
            self.partial_line.extend_from_slice(piece);
            if piece.ends_with(b"\n") {
                self.end_line()?;
            }
        }
        Ok(())
    }

    /// Finishes parsing and returns a scenario that plays the recording.
    ///
    /// # Errors
    /// Fails if the last line is invalid or the file is empty.
    pub fn finish(mut self) -> Result<Scenario, BadHistory> {
        self.end_line()?;
        self.body.ok_or_else(|| BadHistory::for_whole_file(words!("The file is empty")))?.finish()
    }

    fn end_line(&mut self) -> Result<(), BadHistory> {
        self.lines_read += 1;
        let text = std::str::from_utf8(&self.partial_line)
            .map_err(|_| BadHistory::at_line(self.lines_read, words!("the text is not valid UTF-8")))?;
        let text = text.trim_start_matches('\u{feff}').trim();
        if !text.is_empty() {
            let line = JsonLine::parse(self.lines_read, text)?;
            match &mut self.body {
                Some(body) => body.read(&line)?,
                None => self.body = Some(BodyParser::new(RecordingHeader::read(&line)?)),
            }
        }
        self.partial_line.clear();
        Ok(())
    }
}

/// Parses the event lines that follow the header.
struct BodyParser {
    header: RecordingHeader,
    protocol_spec_builder: ProtocolSpecBuilder,
    clients: ClientEventParser,
    recorded: RecordedEvents,
    last_line_time: Time,
    /// The earliest timestamp for the next client call or reply, which keeps the timestamps of client events unique.
    next_client_time: Time,
}

impl BodyParser {
    fn new(header: RecordingHeader) -> Self {
        let recorded = RecordedEvents::new(header.node_names.len());
        Self {
            header,
            protocol_spec_builder: ProtocolSpecBuilder::default(),
            clients: ClientEventParser::new(),
            recorded,
            last_line_time: Time(0),
            next_client_time: Time(0),
        }
    }

    fn read(&mut self, line: &JsonLine<'_>) -> Result<(), BadHistory> {
        self.last_line_time = line.read_time("at", self.last_line_time)?;
        self.recorded.advance_to(self.last_line_time);
        match line.fields.get("type").and_then(|name| name.as_str()).unwrap_or_default() {
            "send" => self.read_send(line)?,
            "role" => self.read_role(line)?,
            "crash" => self.recorded.crash(self.read_node(line, MUST_BE_ALIVE)?),
            "restart" => self.recorded.start_node(self.read_node(line, MUST_BE_DOWN)?),
            "pause" => self.recorded.pause(self.read_node(line, MUST_BE_UP)?),
            "resume" => self.recorded.resume(self.read_node(line, MUST_BE_PAUSED)?),
            "partition" => self.recorded.partition(self.header.parse_partition(line)?),
            "heal" => self.recorded.heal(),
            "invoke" | "ok" | "differs" | "fail" | "info" => self.read_client_event(line)?,
            _ => {
                let types = words!(
                    "send, role, crash, restart, pause, resume, partition, heal, invoke, ok, differs, fail or info"
                );
                return Err(line.field_error("type", types));
            }
        }
        check_limit(line.number, self.recorded.faults.len(), FAULTS_MAX, text!("faults"))
    }

    /// Reads a line's `node` field and checks that the node is in an allowed health state.
    fn read_node(
        &self,
        line: &JsonLine<'_>,
        (allowed, what): HealthRequirement,
    ) -> Result<NodeId, BadHistory> {
        let node = self.header.parse_node(line, "node")?;
        if allowed.contains(&self.recorded.latest_state(node).health) {
            Ok(node)
        } else {
            Err(line.field_error("node", what.into()))
        }
    }

    fn read_send(&mut self, line: &JsonLine<'_>) -> Result<(), BadHistory> {
        let link = [self.header.parse_node(line, "from")?, self.header.parse_node(line, "to")?];
        let is_lost = line.has("lost");
        if is_lost == line.has("arrives") {
            return Err(BadHistory::at_line(
                line.number,
                words!("expected a time in either `arrives` or `lost`"),
            ));
        }
        let ends = line.read_time(if is_lost { "lost" } else { "arrives" }, self.last_line_time)?;
        self.recorded.send(link, self.protocol_spec_builder.parse_message(line)?, ends, is_lost);
        check_limit(
            line.number,
            self.recorded.in_flight_count(),
            IN_FLIGHT_MAX,
            text!("messages in flight at the same time"),
        )
    }

    fn read_role(&mut self, line: &JsonLine<'_>) -> Result<(), BadHistory> {
        let (node, name) = (self.read_node(line, MUST_BE_UP)?, line.read_name("role")?);
        let leads = self.header.leader_roles.contains(&name);
        self.recorded.set_role(
            node,
            self.protocol_spec_builder.intern_role(line, name)?,
            line.read_epoch()?,
            leads,
        );
        Ok(())
    }

    /// Reads a call or reply and gives it a unique timestamp. A run is checked by timestamps and a history by line
    /// order, and both checks must reach the same verdict.
    fn read_client_event(&mut self, line: &JsonLine<'_>) -> Result<(), BadHistory> {
        let (node, detail) = self.clients.read(line, &self.header)?;
        self.recorded.advance_to(self.next_client_time);
        self.recorded.push_event(node, &[detail]);
        self.next_client_time = self.recorded.now + Span(1);
        Ok(())
    }

    fn finish(self) -> Result<Scenario, BadHistory> {
        let Self { header, protocol_spec_builder, clients, mut recorded, .. } = self;
        let legend = clients.finish(header.node_names.clone())?;
        recorded.key_value_literals = literals::from_legend(&legend);
        recorded.advance_to(recorded.last_message_end());
        let (spec, recorded) = (protocol_spec_builder.build(&header), Arc::new(recorded));
        Ok(Scenario {
            title: header
                .title
                .map_or_else(|| words!("A recording"), |title| LocalizedText::only(Lang::En, title)),
            text: spec.summary.into(),
            duration: Span(recorded.now.0).max(DURATION_MIN),
            clients: Vec::new(),
            faults: recorded.faults.clone(),
            recording: Some(Arc::new(Recording {
                legend,
                layout: header.layout.clone(),
                start_playback: Box::new(move |scenario| {
                    Box::new(RecordingPlayer::new(Arc::clone(&recorded), scenario))
                }),
            })),
            ..Scenario::plain(Entry::recorded(spec, LINEARIZABILITY_MODEL), header.node_names.len())
        })
    }
}

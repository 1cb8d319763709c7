//! Parses a recording incrementally, so that a large file never blocks the playground.

use super::MODEL;
use super::clients::Clients;
use super::head::Head;
use super::line::{Line, limit};
use super::literals;
use super::names::Names;
use super::player::Player;
use super::tape::Tape;
use crate::catalogue::Entry;
use crate::history::BadHistory;
use crate::model::{Lang, NodeId, Span, Text, Time};
use crate::scenario::{DURATION_LEAST, FAULTS_MAX, Planned, Recording, Scenario, Words, words};
use crate::sim::Health;
use std::sync::Arc;

/// The maximum number of lines in a recording.
pub(crate) const LINES_MAX: usize = 200_000;
/// The maximum size of a recording.
const BYTES_MAX: usize = 64 << 20;
const LINE_MAX: usize = 65_536;
/// The maximum number of messages in flight at the same time.
pub(crate) const UNDER_WAY_MAX: usize = 2_000;

/// The health states in which a node may be for an event, and their description for error messages.
type Condition = (&'static [Health], Text);
const UP: Condition = (&[Health::Up], text!("a node that is neither down nor paused"));
const ALIVE: Condition = (&[Health::Up, Health::Paused], text!("a node that is not down"));
const DOWN: Condition = (&[Health::Crashed], text!("a node that is down"));
const PAUSED: Condition = (&[Health::Paused], text!("a node that is paused"));

/// A streaming parser that accepts a recording in chunks of any size.
#[derive(Default)]
pub struct Reader {
    /// The number of complete lines so far.
    lines: u32,
    bytes: usize,
    rest: Vec<u8>,
    body: Option<Body>,
}

impl Reader {
    /// Reads the next bytes of the file.
    ///
    /// # Errors
    /// Fails if a line is invalid. The reader must not be used after an error.
    pub fn feed(&mut self, bytes: &[u8]) -> Result<(), BadHistory> {
        for piece in bytes.split_inclusive(|byte| *byte == b'\n') {
            let number = self.lines + 1;
            self.bytes += piece.len();
            limit(number, number as usize, LINES_MAX, text!("lines"))?;
            limit(number, self.bytes, BYTES_MAX, text!("bytes"))?;
            limit(number, self.rest.len() + piece.len(), LINE_MAX, text!("bytes per line"))?;
            self.rest.extend_from_slice(piece);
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
        self.body.ok_or_else(|| BadHistory::whole(words!("The file is empty")))?.finish()
    }

    fn end_line(&mut self) -> Result<(), BadHistory> {
        self.lines += 1;
        let text = std::str::from_utf8(&self.rest)
            .map_err(|_| BadHistory::at(self.lines, words!("the text is not valid UTF-8")))?;
        let text = text.trim_start_matches('\u{feff}').trim();
        if !text.is_empty() {
            let line = Line::parse(self.lines, text)?;
            match &mut self.body {
                Some(body) => body.read(&line)?,
                None => self.body = Some(Body::new(Head::read(&line)?)),
            }
        }
        self.rest.clear();
        Ok(())
    }
}

/// Parses the event lines that follow the header.
struct Body {
    head: Head,
    names: Names,
    clients: Clients,
    tape: Tape,
    at: Time,
    /// The earliest timestamp for the next client call or reply, which keeps the timestamps of client events unique.
    free: Time,
}

impl Body {
    fn new(head: Head) -> Self {
        let tape = Tape::new(head.nodes.len());
        Self { head, names: Names::default(), clients: Clients::new(), tape, at: Time(0), free: Time(0) }
    }

    fn read(&mut self, line: &Line<'_>) -> Result<(), BadHistory> {
        self.at = line.time("at", self.at)?;
        self.tape.pass(self.at);
        match line.fields.get("type").and_then(|name| name.as_str()).unwrap_or_default() {
            "send" => self.send(line)?,
            "role" => self.role(line)?,
            "crash" => self.tape.crash(self.node(line, ALIVE)?),
            "restart" => self.tape.start(self.node(line, DOWN)?),
            "pause" => self.tape.pause(self.node(line, UP)?),
            "resume" => self.tape.resume(self.node(line, PAUSED)?),
            "partition" => self.tape.partition(self.head.groups(line)?),
            "heal" => self.tape.heal(),
            "invoke" | "ok" | "differs" | "fail" | "info" => self.client(line)?,
            _ => {
                let types = words!(
                    "send, role, crash, restart, pause, resume, partition, heal, invoke, ok, differs, fail or info"
                );
                return Err(line.wrong("type", types));
            }
        }
        limit(line.number, self.tape.faults.len(), FAULTS_MAX, text!("faults"))
    }

    /// Reads a line's `node` field and checks that the node is in an allowed health state.
    fn node(&self, line: &Line<'_>, (allowed, what): Condition) -> Result<NodeId, BadHistory> {
        let node = self.head.node(line, "node")?;
        if allowed.contains(&self.tape.latest(node).health) {
            Ok(node)
        } else {
            Err(line.wrong("node", what.into()))
        }
    }

    fn send(&mut self, line: &Line<'_>) -> Result<(), BadHistory> {
        let link = [self.head.node(line, "from")?, self.head.node(line, "to")?];
        let is_lost = line.has("lost");
        if is_lost == line.has("arrives") {
            return Err(BadHistory::at(line.number, words!("expected a time in either `arrives` or `lost`")));
        }
        let ends = line.time(if is_lost { "lost" } else { "arrives" }, self.at)?;
        self.tape.send(link, self.names.message(line)?, ends, is_lost);
        limit(line.number, self.tape.under_way(), UNDER_WAY_MAX, text!("messages in flight at the same time"))
    }

    fn role(&mut self, line: &Line<'_>) -> Result<(), BadHistory> {
        let (node, name) = (self.node(line, UP)?, line.name("role")?);
        let leads = self.head.leaders.contains(&name);
        self.tape.role(node, self.names.role(line, name)?, line.epoch()?, leads);
        Ok(())
    }

    /// Reads a call or reply and gives it a unique timestamp. A run is checked by timestamps and a history by line
    /// order, and both checks must reach the same verdict.
    fn client(&mut self, line: &Line<'_>) -> Result<(), BadHistory> {
        let (node, detail) = self.clients.read(line, &self.head)?;
        self.tape.pass(self.free);
        self.tape.event(node, &[detail]);
        self.free = self.tape.now + Span(1);
        Ok(())
    }

    fn finish(self) -> Result<Scenario, BadHistory> {
        let Self { head, names, clients, mut tape, .. } = self;
        let legend = clients.finish(head.nodes.clone())?;
        tape.literals = literals::of(&legend);
        tape.pass(tape.all_ended());
        let (spec, tape) = (names.spec(&head), Arc::new(tape));
        Ok(Scenario {
            title: head.title.map_or_else(|| words!("A recording"), |title| Words::only(Lang::En, title)),
            text: spec.summary.into(),
            duration: Span(tape.now.0).max(DURATION_LEAST),
            clients: Vec::new(),
            faults: tape
                .faults
                .iter()
                .map(|fault| Planned { fault: fault.to_released(), enabled: true })
                .collect(),
            recording: Some(Arc::new(Recording {
                legend,
                layout: head.layout.clone(),
                play: Box::new(move |scenario| Box::new(Player::new(Arc::clone(&tape), scenario))),
            })),
            ..Scenario::plain(Entry::recorded(spec, MODEL), head.nodes.len())
        })
    }
}

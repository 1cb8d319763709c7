//! The names of a time bar's parts, and the sentences about it. They refer to nodes by ID.

use super::walk::{Stretch, Wait};
use super::{OutageRange, Part, PartKind, TimeBar, TimedRun};
use crate::model::{Command, Lang, MessageTone, NodeId, Op, OutageCause, Span, said};
use crate::scenario::{LocalizedText, words};
use crate::sim::{InputKind, Link, Record, RecordDetail};
use crate::verdict::{Impairment, RequestStatus};
use crate::wording::{self, fault, outage, sentence};

/// Formats a length as every view of a time bar does: whole milliseconds, or one decimal below 10 ms and from 10 s.
#[must_use]
pub fn format_length(length: Span) -> String {
    match length.0 {
        1..100 => format!("{} ms", length.as_ms()),
        0..10_000 => format!("{} ms", ((length.0 + 50) / 100) as f64 / 10.0),
        10_000..9_999_500 => format!("{} ms", wording::ms(length)),
        9_999_500.. => format!("{} s", ((length.0 + 50_000) / 100_000) as f64 / 10.0),
    }
}

impl<'a> TimedRun<'a> {
    pub(super) fn part(self, Stretch { wait, from, until, event, count }: Stretch) -> Part {
        let setting = match wait {
            Wait::Input(Link { input: InputKind::Timer(code), .. }) | Wait::FailedElection(code) => {
                self.setting_of_timer(code)
            }
            Wait::Deadline(deadline) => Some(deadline.setting),
            Wait::Input(_) | Wait::Redirect | Wait::Held(_) | Wait::Unlinked(..) => None,
        };
        let (kind, mut name) = match wait {
            Wait::Input(link) => self.name_input(link),
            Wait::Redirect => (PartKind::Client, words!("redirect")),
            Wait::Deadline(deadline) => (PartKind::Timer, deadline.label.into()),
            Wait::FailedElection(_) => (PartKind::Timer, words!("failed election")),
            Wait::Held(kind) => (PartKind::Fault, LocalizedText::each(|lang| fault::state(kind, lang))),
            Wait::Unlinked(cause, end) => self.name_unlinked(cause, end),
        };
        if let Some(setting) = setting.filter(|id| name.en.split(' ').all(|word| word != *id)) {
            name = words!("{name} (set by “{setting}”)", name, setting);
        }
        if count > 1 {
            name = LocalizedText::each(|lang| format!("{count} × {}", name.get(lang)));
        }
        Part { kind, name, setting, from, until, event }
    }

    fn setting_of_timer(self, code: u8) -> Option<&'static str> {
        let spec = self.run.spec();
        let mut ids = spec.timers.get(usize::from(code))?.settings.iter().copied();
        ids.find(|id| spec.settings.iter().any(|setting| setting.id == *id))
    }

    /// Returns the record in which a link's message was sent, or `None` if the input is not a message.
    pub(super) fn send_record(self, link: Link) -> Option<&'a Record> {
        let trace = self.run.trace();
        trace.sending(trace.event(link.event).first().filter(|_| link.input == InputKind::Message)?)
    }

    fn name_input(self, link: Link) -> (PartKind, LocalizedText) {
        let node = link.node;
        match link.input {
            InputKind::Message => (PartKind::Message, self.name_message(link).unwrap_or_default()),
            InputKind::Timer(code) => {
                let timer = self.run.spec().timers[usize::from(code)];
                // A script's timer has only a bare name.
                let name = match timer.label.get(Lang::En) != timer.name {
                    true => words!("{node}’s {timer}", node, timer = timer.label),
                    false => words!("{node}’s timer “{timer}”", node, timer = timer.label),
                };
                (PartKind::Timer, name)
            }
            InputKind::DiskWrite => (PartKind::Disk, words!("{node}’s disk write", node)),
            InputKind::Request => (PartKind::Client, words!("request")),
            InputKind::Reply => (PartKind::Client, words!("reply")),
            InputKind::ClientTimeout => (PartKind::Client, words!("the client’s own timeout")),
        }
    }

    /// Names an answer by its sender, and any other message by its receiver.
    fn name_message(self, link: Link) -> Option<LocalizedText> {
        let sent = self.send_record(link)?;
        let spec_of = |sent: &Record| self.run.spec().messages.get(usize::from(sent.sends()?.code));
        let is_vote = |sent: &Record| {
            spec_of(sent).is_some_and(|spec| matches!(spec.tone, MessageTone::Yes | MessageTone::No))
        };
        let previous = self.run.trace().links(link.cause).find(|own| own.input != InputKind::DiskWrite);
        let request =
            previous.and_then(|previous| self.send_record(previous)).filter(|previous| !is_vote(previous));
        let is_answer = is_vote(sent) || request.is_some_and(|request| request.node == sent.peer);
        let message = spec_of(sent)?.name;
        let (other, node) = if is_answer { (sent.peer, sent.node) } else { (sent.node, sent.peer) };
        let site_of = |node: NodeId| self.scenario.sites.iter().find(|site| site.nodes.contains(node));
        let node = match site_of(node).filter(|site| !site.nodes.contains(other)) {
            Some(site) => words!("{node} in {site}", node, site = site.name),
            None => LocalizedText::each(|_| node.to_string()),
        };
        Some(match is_answer {
            true => words!("{message} from {node}", message, node),
            false => words!("{message} to {node}", message, node),
        })
    }

    /// Names a wait by the outage's cause, and by the action of the scenario that ends it.
    fn name_unlinked(self, cause: Option<OutageCause>, end: Option<u32>) -> (PartKind, LocalizedText) {
        let first = end.and_then(|event| self.run.trace().event(event).first());
        let state = LocalizedText::each(|lang| match cause {
            // A leader that reaches no quorum may still be in office.
            Some(OutageCause::NoLeader) => said!(lang, "no working leader"),
            Some(cause) => outage::label(cause, lang),
            None => said!(lang, "no reply"),
        });
        let action = match first.map(|record| (record.node, record.detail())) {
            Some((_, RecordDetail::Fault { which, opens })) => {
                let kind = Impairment::from_fault(&self.run.faults()[which], self.run.rule().nodes()).kind;
                LocalizedText::each(|lang| fault::transition(kind, opens, lang))
            }
            Some((node, RecordDetail::Hand { timer, .. })) => {
                let timer = self.run.spec().timers[usize::from(timer)].label;
                words!("the manual “{timer}” on {node}", timer, node)
            }
            Some((
                _,
                RecordDetail::Change { .. }
                | RecordDetail::Call { command: Command { op: Op::Reweigh { .. }, .. }, .. },
            )) => words!("the weights are changed"),
            Some((_, RecordDetail::Call { .. })) => {
                return (PartKind::Client, words!("wait for the next client request"));
            }
            Some(_) | None => return (PartKind::Fault, state),
        };
        (PartKind::Fault, words!("{state} until {action}", state, action))
    }
}

impl Part {
    /// Returns the name with the length, such as “S3’s election timeout 217 ms”.
    #[must_use]
    pub fn describe(&self, lang: Lang) -> String {
        format!("{} {}", self.name.get(lang), format_length(self.length()))
    }
}

impl TimeBar {
    /// Says how long the write or the outage took.
    #[must_use]
    pub fn title(&self, lang: Lang) -> String {
        let time = format_length(self.length());
        let Some(write) = &self.write else {
            return match self.is_open {
                true => said!(lang, "The outage has not ended after {time}.", time),
                false => said!(lang, "The outage lasted {time}.", time),
            };
        };
        let clause = match write.outcome {
            RequestStatus::Succeeded | RequestStatus::SucceededAfterRetry => text!("{write} took {time}"),
            RequestStatus::Refused => text!("{write} was rejected after {time}"),
            RequestStatus::TimedOut => text!("{write} timed out after {time}"),
            RequestStatus::Open => text!("{write} has no reply after {time}"),
        };
        sentence(clause.with(lang, &[("write", &wording::request(write, lang)), ("time", &time)]), lang)
    }

    /// Returns the title of one of two bars that are compared. One of the runs may have no such bar.
    #[must_use]
    pub fn title_of(bar: Option<&Self>, lang: Lang) -> String {
        bar.map_or_else(|| said!(lang, "There is no such outage."), |bar| bar.title(lang))
    }

    /// Says how long after an outage the next write was acknowledged, if one was.
    #[must_use]
    pub fn describe_then(&self, lang: Lang) -> Option<String> {
        let time = format_length(self.then.last()?.until - self.until);
        Some(said!(lang, "The next write was acknowledged {time} later.", time))
    }

    /// Returns the bar as text: the sum of its parts, and then the parts after an outage.
    #[must_use]
    pub fn describe_parts(&self, lang: Lang) -> String {
        let sum = |parts: &[Part]| Vec::from_iter(parts.iter().map(|part| part.describe(lang))).join(" + ");
        match self.then.is_empty() {
            true => sum(&self.parts),
            false => said!(lang, "{parts}; then {then}", parts = sum(&self.parts), then = sum(&self.then)),
        }
    }
}

impl OutageRange {
    /// Says how long the outage lasts in other runs.
    #[must_use]
    pub fn describe(&self, lang: Lang) -> String {
        let (runs, least, most) = (self.runs, format_length(self.least), format_length(self.most));
        match (self.has_open_outage, least == most) {
            (true, _) => said!(lang, "In {runs} other runs: {least} to more than {most}.", runs, least, most),
            (false, true) => said!(lang, "In {runs} other runs: always {least}.", runs, least),
            (false, false) => said!(lang, "In {runs} other runs: {least} to {most}.", runs, least, most),
        }
    }
}

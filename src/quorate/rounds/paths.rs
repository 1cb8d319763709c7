//! Finds the messages on critical paths.

use super::{MessageRole, RoundMessage, RoundResult, Rounds};
use crate::sim::{InputKind, Link, RecordDetail, RecordKind, SimulatedRun};
use std::collections::BTreeMap;

impl Rounds {
    /// Marks each message that a reply to a client, a new leader or a won round waited for, and adds those that were
    /// skipped as heartbeats. The path of a reply goes back to its request, as in the time bar. Any other path ends
    /// at a timer.
    pub(crate) fn with_critical_paths(mut self, run: &dyn SimulatedRun) -> Self {
        let (trace, records) = (run.trace(), run.trace().records());
        let mut ends = trace.select(self.records.clone(), &[RecordKind::Return, RecordKind::Role], &[]);
        ends.retain(|end| records[*end].kind == RecordKind::Return || records[*end].leads());
        let tallies =
            self.rounds.iter().filter(|round| !round.is_all_to_all()).filter_map(|round| round.tally());
        ends.extend(
            tallies.filter(|tally| tally.result == RoundResult::Won).filter_map(|tally| tally.end_record),
        );

        let mut arrival_by_send = BTreeMap::new();
        for end in ends {
            let call = if let RecordDetail::Return { request, .. } = records[end].detail() {
                run.history().events(request).map(|events| events.call)
            } else {
                None
            };
            let is_on_path = |link: &Link| match call {
                Some(call) => link.event > call,
                None => !matches!(link.input, InputKind::Timer(_) | InputKind::ClientTimeout),
            };
            let links = trace.links(trace.event_of(end)).take_while(is_on_path);
            for link in links.filter(|link| link.input == InputKind::Message) {
                let arrival = trace.records_until(link.event - 1);
                let sent = records[arrival].sent().filter(|sent| *sent >= self.records.start);
                if sent.is_none_or(|sent| arrival_by_send.insert(sent, arrival).is_some() && call.is_none()) {
                    break;
                }
            }
        }
        for message in &mut self.messages {
            message.is_critical = arrival_by_send.remove(&message.send_record).is_some();
        }
        self.messages.extend(arrival_by_send.into_iter().filter_map(|(send_record, arrival)| {
            Some(RoundMessage {
                send_record,
                end_record: Some(arrival),
                from: records[send_record].node,
                to: records[arrival].node,
                contents: records[send_record].sends()?,
                role: MessageRole::Request,
                round: None,
                request: None,
                is_counted: false,
                is_critical: true,
            })
        }));
        self
    }
}

//! The client history that is stored in each explored state.

use crate::check::linear::{ClientHistoryChecker, Model, OnlineVerdict};
use crate::model::{Command, Outcome, RequestId, Time};

/// All client requests so far, in the order in which they were sent.
///
/// A logical clock records only the relative order of requests and replies. It advances when a reply follows a
/// request, or vice versa. Two runs therefore reach the same state even if their replies arrived in a different
/// order, provided that no request was sent in between.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct LogicalHistory {
    /// The current logical time. Requests have even times, and replies have odd times.
    logical_time: u16,
    requests: Vec<RecordedRequest>,
}

#[derive(Clone, Debug, Hash)]
struct RecordedRequest {
    sent_at: u16,
    reply: Option<(u16, Outcome)>,
}

impl LogicalHistory {
    /// Records that a client makes the next request.
    pub(super) fn record_request(&mut self) {
        self.logical_time += self.logical_time % 2;
        self.requests.push(RecordedRequest { sent_at: self.logical_time, reply: None });
    }

    /// Records a reply. Only the first definitive reply to a request counts.
    pub(super) fn record_reply(&mut self, request: RequestId, outcome: Outcome) {
        if matches!(outcome, Outcome::Redirect(_) | Outcome::Unknown) {
            return;
        }
        let index = request.seq.checked_sub(1).map_or(usize::MAX, |index| index as usize);
        let Some(recorded) = self.requests.get_mut(index).filter(|recorded| recorded.reply.is_none()) else {
            return;
        };
        self.logical_time |= 1;
        recorded.reply = Some((self.logical_time, outcome));
    }

    /// Returns whether the history is linearizable with respect to `model`.
    pub(super) fn is_linearizable(&self, requested: &[Command], model: Model) -> bool {
        let mut clients = ClientHistoryChecker::thorough(model);
        (0..=self.logical_time).all(|tick| {
            let at = Time(tick.into());
            (0..).zip(self.requests.iter().zip(requested)).all(|(index, (recorded, command))| {
                if recorded.sent_at == tick {
                    clients.called(at, command);
                }
                match recorded.reply {
                    Some((then, outcome)) if then == tick => {
                        clients.returned(at, index, outcome) != OnlineVerdict::Not
                    }
                    Some(_) | None => true,
                }
            })
        })
    }

    /// Returns the approximate heap size in bytes.
    pub(super) fn approx_heap_bytes(&self) -> usize {
        self.requests.len() * size_of::<RecordedRequest>()
    }
}

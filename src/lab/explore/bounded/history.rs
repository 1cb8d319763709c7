//! The client history that is stored in each explored state.

use crate::check::linear::{Clients, Model, SoFar};
use crate::model::{Command, Outcome, RequestId, Time};

/// All client requests so far, in the order in which they were sent.
///
/// A logical clock records only the relative order of requests and replies. It advances when a reply follows a
/// request, or vice versa. Two runs therefore reach the same state even if their replies arrived in a different
/// order, provided that no request was sent in between.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct History {
    /// The current logical time. Requests have even times, and replies have odd times.
    turn: u16,
    asked: Vec<Asked>,
}

#[derive(Clone, Debug, Hash)]
struct Asked {
    turn: u16,
    told: Option<(u16, Outcome)>,
}

impl History {
    /// Records that a client makes the next request.
    pub(super) fn called(&mut self) {
        self.turn += self.turn % 2;
        self.asked.push(Asked { turn: self.turn, told: None });
    }

    /// Records a reply. Only the first definitive reply to a request counts.
    pub(super) fn told(&mut self, request: RequestId, outcome: Outcome) {
        if matches!(outcome, Outcome::Redirect(_) | Outcome::Unknown) {
            return;
        }
        let place = request.seq.checked_sub(1).map_or(usize::MAX, |place| place as usize);
        let Some(asked) = self.asked.get_mut(place).filter(|asked| asked.told.is_none()) else { return };
        self.turn |= 1;
        asked.told = Some((self.turn, outcome));
    }

    /// Returns whether the history is linearizable with respect to `model`.
    pub(super) fn fits(&self, requested: &[Command], model: Model) -> bool {
        let mut clients = Clients::thorough(model);
        (0..=self.turn).all(|turn| {
            let at = Time(turn.into());
            (0..).zip(self.asked.iter().zip(requested)).all(|(place, (asked, command))| {
                if asked.turn == turn {
                    clients.called(at, command);
                }
                match asked.told {
                    Some((then, outcome)) if then == turn => {
                        clients.returned(at, place, outcome) != SoFar::Not
                    }
                    Some(_) | None => true,
                }
            })
        })
    }

    /// Returns the approximate heap size in bytes.
    pub(super) fn weight(&self) -> usize {
        self.asked.len() * size_of::<Asked>()
    }
}

//! Commit wait (§4.1.2) hides a commit until its timestamp has certainly passed. Any later transaction therefore
//! gets a higher timestamp, provided that its clock is within the error bound.

use super::{Envelope, Timer, Turn, Versioned, Why};
use crate::model::mvcc::Event;
use crate::model::{NodeId, Outcome, RequestId, Span};

/// The minimum duration of the commit-wait timer. On a fast clock, a shorter timer could expire without any
/// simulated time passing.
const WAIT_MIN: Span = Span(10);

/// A message or client reply that reveals a commit, and is therefore held back until commit wait ends.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) enum Output {
    Send(NodeId, Envelope),
    Reply(RequestId, Outcome),
}

/// The outputs that are held back, each with the timestamp that it waits for.
pub(super) type CommitWait = Vec<(u32, Output)>;

impl Versioned {
    /// Sends `output` as soon as the timestamp `at` has certainly passed.
    pub(super) fn reveal(&mut self, turn: &mut Turn<'_>, at: u32, output: Output) {
        match turn.config.mvcc.filter(|options| at > 0 && turn.now < options.after(at)) {
            None => self.emit(turn, output),
            Some(options) if options.flaws.no_commit_wait => {
                turn.because(Why::SkipWait { at });
                self.emit(turn, output);
            }
            Some(_) => {
                turn.because(Why::CommitWait { at });
                if self.wait.iter().all(|(_, held)| *held != output) {
                    self.wait.push((at, output));
                    self.set_wait_timer(turn);
                }
            }
        }
    }

    pub(super) fn on_commit_wait(&mut self, turn: &mut Turn<'_>) {
        let has_passed = |at| turn.config.mvcc.is_none_or(|options| options.after(at) <= turn.now);
        let over: CommitWait = self.wait.extract_if(.., |(at, _)| has_passed(*at)).collect();
        turn.because(
            over.iter().map(|(at, _)| *at).max().map_or(Why::WaitGoesOn {}, |at| Why::WaitOver { at }),
        );
        over.into_iter().for_each(|(_, output)| self.emit(turn, output));
        self.set_wait_timer(turn);
    }

    fn set_wait_timer(&self, turn: &mut Turn<'_>) {
        if let Some((options, at)) = turn.config.mvcc.zip(self.wait.iter().map(|(at, _)| *at).min()) {
            turn.set_timer(Timer::CommitWait, (options.after(at) - turn.now).max(WAIT_MIN));
        }
    }

    fn emit(&mut self, turn: &mut Turn<'_>, output: Output) {
        match output {
            Output::Send(to, message) => turn.send(to, message),
            Output::Reply(request, outcome) => {
                if outcome == Outcome::Done && turn.config.mvcc.is_some() {
                    self.inner.server.versions.events.push(Event::Acknowledged(request));
                }
                turn.reply(request, outcome);
            }
        }
    }
}

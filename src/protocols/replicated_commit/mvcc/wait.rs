//! Commit wait (§4.1.2) hides a commit until its timestamp has certainly passed. Any later transaction therefore
//! gets a higher timestamp, provided that its clock is within the error bound.

use super::{MvccMessage, MvccNode, StepContext, Timer, Why};
use crate::model::mvcc::MvccEvent;
use crate::model::{NodeId, Outcome, RequestId, Span};

/// The minimum duration of the commit-wait timer. On a fast clock, a shorter timer could expire without any
/// simulated time passing.
const WAIT_MIN: Span = Span(10);

/// A message or client reply that reveals a commit, and is therefore held back until commit wait ends.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) enum DelayedOutput {
    Send(NodeId, MvccMessage),
    Reply(RequestId, Outcome),
}

/// The outputs that are held back, each with the timestamp that it waits for.
pub(super) type CommitWaitQueue = Vec<(u32, DelayedOutput)>;

impl MvccNode {
    /// Sends `output` as soon as the timestamp `at` has certainly passed.
    pub(super) fn send_after_commit_wait(
        &mut self,
        ctx: &mut StepContext<'_>,
        at: u32,
        output: DelayedOutput,
    ) {
        match ctx.config.mvcc.filter(|options| at > 0 && ctx.now < options.commit_wait_end(at)) {
            None => self.emit(ctx, output),
            Some(options) if options.flaws.no_commit_wait => {
                ctx.because(Why::SkipWait { at });
                self.emit(ctx, output);
            }
            Some(_) => {
                ctx.because(Why::CommitWait { at });
                if self.commit_wait_queue.iter().all(|(_, held)| *held != output) {
                    self.commit_wait_queue.push((at, output));
                    self.set_wait_timer(ctx);
                }
            }
        }
    }

    pub(super) fn on_commit_wait(&mut self, ctx: &mut StepContext<'_>) {
        let has_passed = |at| ctx.config.mvcc.is_none_or(|options| options.commit_wait_end(at) <= ctx.now);
        let over: CommitWaitQueue =
            self.commit_wait_queue.extract_if(.., |(at, _)| has_passed(*at)).collect();
        ctx.because(
            over.iter().map(|(at, _)| *at).max().map_or(Why::WaitGoesOn {}, |at| Why::WaitOver { at }),
        );
        over.into_iter().for_each(|(_, output)| self.emit(ctx, output));
        self.set_wait_timer(ctx);
    }

    fn set_wait_timer(&self, ctx: &mut StepContext<'_>) {
        if let Some((options, at)) =
            ctx.config.mvcc.zip(self.commit_wait_queue.iter().map(|(at, _)| *at).min())
        {
            ctx.set_timer(Timer::CommitWait, (options.commit_wait_end(at) - ctx.now).max(WAIT_MIN));
        }
    }

    fn emit(&mut self, ctx: &mut StepContext<'_>, output: DelayedOutput) {
        match output {
            DelayedOutput::Send(to, message) => ctx.send(to, message),
            DelayedOutput::Reply(request, outcome) => {
                if outcome == Outcome::Done && ctx.config.mvcc.is_some() {
                    self.inner.server.versions.events.push(MvccEvent::Acknowledged(request));
                }
                ctx.reply(request, outcome);
            }
        }
    }
}

//! Long computations that are written as plain loops, and carried out in short slices so that the page never blocks.

use std::future::{Future, poll_fn};
use std::pin::Pin;
use std::task::{Context, Poll, Waker};

/// A computation that calls [`pause`] between its slices, and awaits nothing else.
pub struct SlicedComputation<T>(Pin<Box<dyn Future<Output = T>>>);

impl<T> SlicedComputation<T> {
    /// Wraps a computation without starting it.
    pub fn new(work: impl Future<Output = T> + 'static) -> Self {
        Self(Box::pin(work))
    }

    /// Computes one slice, and returns the result after the last one. It must not be called after that.
    pub fn run_slice(&mut self) -> Option<T> {
        match self.0.as_mut().poll(&mut Context::from_waker(Waker::noop())) {
            Poll::Ready(result) => Some(result),
            Poll::Pending => None,
        }
    }

    /// Computes all remaining slices.
    #[must_use]
    pub fn finish(mut self) -> T {
        loop {
            if let Some(result) = self.run_slice() {
                return result;
            }
        }
    }
}

/// Ends the current time slice and yields to the caller.
pub async fn pause() {
    let mut has_paused = false;
    poll_fn(|_| if std::mem::replace(&mut has_paused, true) { Poll::Ready(()) } else { Poll::Pending }).await;
}

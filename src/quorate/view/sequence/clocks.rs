//! Computes logical clocks and the happens-before relation, considering only the messages that are drawn.

use super::{Diagram, MarkKind, SequenceStep};

impl SequenceStep {
    /// Whether a message was lost here, so that nothing was received.
    pub(crate) fn is_loss(&self) -> bool {
        self.mark
            .as_ref()
            .is_some_and(|mark| matches!(mark.kind, MarkKind::ReceiverDown | MarkKind::MessageLost(_)))
    }

    /// Returns whether a node or client sends or receives a message at this step.
    pub(crate) fn is_send_or_receive(&self) -> bool {
        !self.is_loss() && (self.has_outgoing_arrow || !self.incoming_arrows.is_empty())
    }
}

impl Diagram {
    /// Returns each step's direct predecessors: the previous event in its lane and the steps that sent its incoming
    /// messages.
    fn direct_predecessors(&self) -> Vec<Vec<usize>> {
        let mut last = vec![None; self.lanes.len()];
        let causes = |(place, step): (usize, &SequenceStep)| {
            let senders = step.incoming_arrows.iter().map(|arrow| self.arrows[*arrow].from_step);
            let before = if step.is_send_or_receive() { last[step.lane].replace(place) } else { None };
            senders.chain(before).collect()
        };
        self.steps.iter().enumerate().map(causes).collect()
    }

    /// Gives each event its Lamport clock, or its vector clock in the order of the lanes.
    pub(crate) fn add_clocks(&mut self, is_vector: bool) {
        let (causes, width) = (self.direct_predecessors(), if is_vector { self.lanes.len() } else { 1 });
        let mut clocks: Vec<Vec<u32>> = Vec::with_capacity(self.steps.len());
        for (step, causes) in self.steps.iter_mut().zip(causes) {
            let own = if is_vector { step.lane } else { 0 };
            let count = |place: usize| {
                causes.iter().map(|cause| clocks[*cause][place]).max().unwrap_or(0) + u32::from(place == own)
            };
            let clock: Vec<u32> = (0..width).map(count).collect();
            if step.is_send_or_receive() {
                let counts = clock.iter().map(u32::to_string).collect::<Vec<_>>().join(",");
                step.clock = if is_vector { format!("[{counts}]") } else { counts };
            }
            clocks.push(clock);
        }
    }

    /// Returns a flag for each step that says whether it is `chosen` or happened before `chosen`.
    pub(crate) fn causal_past(&self, chosen: usize) -> Vec<bool> {
        let mut past: Vec<bool> = (0..self.steps.len()).map(|step| step == chosen).collect();
        for (place, causes) in self.direct_predecessors().into_iter().enumerate().rev() {
            if past[place] {
                causes.into_iter().for_each(|cause| past[cause] = true);
            }
        }
        past
    }
}

//! Adds the labels that only a still diagram has room for. It is not to scale, so without times a control that changes
//! timing might have no visible effect.

use super::{ArrowStyle, ColouredText, Diagram, Divider, MarkKind, SequenceColour, StepOrdering};
use crate::model::{Fact, Lang, Span, Time, said};
use crate::rounds::Rounds;
use crate::sim::{ManualAction, RecordDetail, RecordKind, SimulatedRun};
use crate::view::scene::wording::SceneFormatter;

fn rounded_ms(span: Span) -> f64 {
    if span < Span::ms(10) { (span.as_ms() * 10.0).round() / 10.0 } else { span.as_ms().round() }
}

impl SceneFormatter<'_> {
    /// The label of a message without its arguments.
    fn short_label(&self, message: Fact) -> String {
        let word = self.spec.messages.get(usize::from(message.code));
        word.map_or("", |word| word.label.get(self.lang)).trim_end_matches(" ✓").to_owned()
    }
}

impl Diagram {
    /// Adds the times of faults. If the diagram `is_about_timing`, also adds those of manual actions, and the latency of
    /// each request.
    pub(crate) fn add_times(
        &mut self,
        run: &dyn SimulatedRun,
        lang: Lang,
        is_vertical: bool,
        is_about_timing: bool,
    ) {
        let plan = run.plan();
        for step in self.steps.iter_mut().filter(|step| step.at > Time(0)) {
            let time = (step.at.as_ms() * 10.0).round() / 10.0;
            let timed = |what: &str| said!(lang, "{what} at {time} ms", what, time);
            if let Some(mark) =
                step.mark.as_mut().filter(|mark| matches!(mark.kind, MarkKind::Fault(Some(_))))
            {
                // Put the time where it does not make the diagram longer.
                match is_vertical || step.note.is_some() {
                    true => mark.note.text = timed(&mark.note.text),
                    false => {
                        step.note =
                            Some(ColouredText { text: format!("{time} ms"), colour: SequenceColour::Bad })
                    }
                }
                continue;
            }
            let Some(note) = &mut step.note else { continue };
            let is_client = step.divider.is_none() && self.lanes[step.lane].nodes.is_empty();
            let record = &run.trace().records()[step.record];
            let is_manual = is_about_timing
                && step.order == StepOrdering::Global
                && (is_client || step.heading.is_some())
                && plan.manual_actions.iter().any(|action| {
                    action.at() == Some(step.at)
                        || !is_client && matches!(action, ManualAction::PutOff { .. })
                });
            let recovers =
                step.divider.is_none() && matches!(record.kind, RecordKind::Boot | RecordKind::Resume);
            if let RecordDetail::Return { request, .. } = record.detail()
                && let Some(place) = run
                    .history()
                    .operation_index(request)
                    .filter(|_| is_about_timing && is_client && !step.is_failure)
            {
                let time = rounded_ms(step.at - run.history().operations()[place as usize].called);
                note.text = said!(lang, "{what} after {time} ms", what = note.text.as_str(), time);
            } else if is_manual || recovers || step.divider == Some(Divider::Fault) {
                note.text = timed(&note.text);
            }
        }
    }

    /// Names each request that takes more than twice as long as another of the same broadcast, where it arrives.
    pub(crate) fn add_delays(&mut self, words: &SceneFormatter) {
        let requests = self.arrows.iter().filter(|arrow| arrow.style == ArrowStyle::Request);
        let flights = requests.filter_map(|arrow| {
            let (sent, to) = (&words.run.trace().records()[arrow.send_record?], arrow.to_step?);
            Some((arrow.from_step, to, sent, (self.steps[to].at - sent.at()).0))
        });
        let flights: Vec<_> = flights.collect();
        for (from, to, sent, own) in &flights {
            if flights.iter().any(|(other_from, .., other)| other_from == from && *own > 2 * other)
                && let Some(mark) = self.steps[*to].mark.as_mut().filter(|mark| mark.note.text.is_empty())
                && mark.kind != MarkKind::CountedVote
                && let Some(fact) = sent.sends()
            {
                mark.note.text = said!(words.lang, "late {message}", message = words.short_label(fact));
            }
        }
    }

    /// Labels each vote that has no text with the name of its reply.
    pub(crate) fn add_reply_names(&mut self, words: &SceneFormatter) {
        for arrow in self.arrows.iter().filter(|arrow| arrow.style != ArrowStyle::Request) {
            if let Some(reply) = arrow.send_record.and_then(|sent| words.run.trace().records()[sent].sends())
                && let Some(mark) =
                    self.steps[arrow.from_step].mark.as_mut().filter(|mark| mark.note.text.is_empty())
                && matches!(mark.kind, MarkKind::CountedVote | MarkKind::UncountedVote)
                && arrow.heading.is_none_or(|round| !self.headings[round].is_all_to_all)
            {
                mark.note.text = words.short_label(reply);
            }
        }
    }

    /// Labels each vote with its round-trip time, and draws the votes in their real order.
    pub(crate) fn add_round_trips(&mut self, run: &dyn SimulatedRun, rounds: &Rounds, lang: Lang) {
        let at = |record: usize| run.trace().records()[record].at();
        for arrow in self.arrows.iter().filter(|arrow| arrow.style == ArrowStyle::Request) {
            let Some((sent, step)) = arrow.send_record.zip(arrow.to_step.map(|to| &mut self.steps[to]))
            else {
                continue;
            };
            let mut replies = rounds.messages.iter();
            let reply = replies.find(|reply| {
                reply.request.is_some_and(|request| rounds.messages[request].send_record == sent)
            });
            if let Some(end) = reply
                .filter(|reply| reply.loss_reason(run.trace()).is_none())
                .and_then(|reply| reply.end_record)
                && let Some(mark) = step.mark.as_mut().filter(|mark| mark.note.text.is_empty())
                && matches!(mark.kind, MarkKind::CountedVote | MarkKind::UncountedVote)
                && self.lanes[step.lane].nodes.len() == 1
            {
                mark.note.text = said!(lang, "RTT {time} ms", time = rounded_ms(at(end) - at(sent)));
                step.order = StepOrdering::Global;
            }
        }
    }
}

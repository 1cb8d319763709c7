//! The details that the sequence diagram's menus show for a message or a response.

use crate::model::picture::Layout;
use crate::model::{Arg, ArgKind, Fact, Lang, Time, said, write_arg};
use crate::sim::{LossReason, MessageName, RecordDetail, RecordFilter, RecordKind, SimulatedRun};
use crate::view::scene::wording::SceneFormatter;

/// Describes each rule that fires in an event, together with its citation.
#[must_use]
pub fn describe_event_rules(run: &dyn SimulatedRun, event: u32, lang: Lang) -> Vec<(String, String)> {
    let sentence = |record: &crate::sim::Record| {
        let (rule, spec) = (record.rule()?, run.spec());
        let word = spec.rules.get(usize::from(rule.code))?;
        Some((
            crate::view::commands::describe_rule(record, run, lang)?,
            crate::wording::source(word.cite, lang),
        ))
    };
    run.trace().event(event).iter().filter_map(sentence).collect()
}

/// The information in the trace about one message.
#[derive(Clone, Debug)]
pub struct MessageDetails {
    /// The message's type and packed arguments.
    pub fact: Fact,
    /// The message's label in the diagram, including any log entries that it carries.
    pub label: String,
    /// The time at which the message was sent.
    pub sent: Time,
    /// The name and formatted value of each field.
    pub fields: Vec<(&'static str, String)>,
    /// A description of when the message was sent and whether it was delivered.
    pub delivery_description: String,
    /// Whether the message was lost.
    pub is_lost: bool,
}

impl MessageDetails {
    /// Looks up a message, or returns `None` if it has not been sent by the run's current position.
    #[must_use]
    pub fn find(run: &dyn SimulatedRun, layout: &Layout, name: MessageName, lang: Lang) -> Option<Self> {
        let (trace, spec) = (run.trace(), run.spec());
        let now = trace.records_until(run.moment().1);
        let sent =
            trace.last(0..now, &RecordFilter::of(&[RecordKind::Send]).at(name.from), &mut |_, record| {
                record.peer == name.to && trace.message(record, spec) == Some(name)
            })?;
        let ends = RecordFilter::of(&[RecordKind::Arrive, RecordKind::Vanish]).at(name.to);
        let end = trace
            .first(sent..now, &ends, &mut |_, record| record.sent() == Some(sent))
            .map(|end| &trace.records()[end]);
        let (record, MessageName { from, to, .. }) = (&trace.records()[sent], name);
        let fact = record.sends()?;
        let field = |((name, kind), word): (&(&'static str, ArgKind), u32)| {
            let mut value = String::new();
            write_arg(&mut value, Arg::Packed(*kind, word), lang);
            (*name, value)
        };
        let fields =
            spec.messages.get(usize::from(fact.code))?.args.iter().zip(fact.args).map(field).collect();
        let ms = |at: Time| (at.as_ms() * 10.0).round() / 10.0;
        let at = end.map_or(0.0, |end| ms(end.at()));
        let loss =
            end.and_then(
                |end| if let RecordDetail::Vanish { why, .. } = end.detail() { Some(why) } else { None },
            );
        let outcome = match loss {
            None if end.is_none() => said!(lang, "It is still in flight."),
            None => said!(lang, "It arrived at {at} ms.", at),
            Some(LossReason::Down) => said!(lang, "It was lost at {at} ms because {to} was down.", at, to),
            Some(LossReason::Cut) => said!(lang, "It was lost at {at} ms because the link was cut.", at),
            Some(LossReason::Broken) => {
                said!(lang, "It was lost at {at} ms because the connection broke.", at)
            }
            Some(LossReason::Hand) => said!(lang, "It was dropped manually."),
            Some(LossReason::Chance) => said!(lang, "The network lost it."),
        };
        let delivery_description =
            said!(lang, "{from} sent it to {to} at {at} ms.", from, to, at = ms(record.at()))
                + lang.marks().space
                + &outcome;
        let label = SceneFormatter::new(run, layout, lang).message_label(from, &fact);
        Some(Self { fact, label, sent: record.at(), fields, delivery_description, is_lost: loss.is_some() })
    }
}

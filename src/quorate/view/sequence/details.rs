//! What the menus of a sequence diagram say about a message or an answer.

use crate::model::picture::Layout;
use crate::model::{Arg, ArgKind, Fact, Lang, Time, said, shown};
use crate::sim::{Cluster, Detail, Kind, Loss, MessageName, Sieve};
use crate::view::scene::wording::Wording;

/// The sentences of the rules that fire in an event, with their sources.
#[must_use]
pub fn rules_of(run: &dyn Cluster, event: u32, lang: Lang) -> Vec<(String, &'static str)> {
    let sentence = |record: &crate::sim::Record| {
        let (rule, spec) = (record.rule()?, run.spec());
        let word = spec.rules.get(usize::from(rule.code))?;
        Some((crate::view::commands::rule_sentence(record, run, lang)?, word.cite))
    };
    run.trace().event(event).iter().filter_map(sentence).collect()
}

/// All that the trace knows about a message.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct MessageDetails {
    /// Its kind and facts.
    pub fact: Fact,
    /// Its label in the diagram, which also names the entries that it carries.
    pub label: String,
    /// The time at which it was sent.
    pub sent: Time,
    /// The name and value of each of its fields.
    pub fields: Vec<(&'static str, String)>,
    /// A sentence about its way.
    pub journey: String,
    /// Whether it was lost.
    pub is_lost: bool,
}

impl MessageDetails {
    /// The details of a message that was sent up to the moment on show.
    #[must_use]
    pub fn of(run: &dyn Cluster, layout: &Layout, name: MessageName, lang: Lang) -> Option<Self> {
        let (trace, spec) = (run.trace(), run.spec());
        let now = trace.records_until(run.moment().1);
        let sent = trace.last(0..now, &Sieve::of(&[Kind::Send]).at(name.from), &mut |_, record| {
            record.peer == name.to && trace.message(record, spec) == Some(name)
        })?;
        let ends = Sieve::of(&[Kind::Arrive, Kind::Vanish]).at(name.to);
        let end = trace
            .first(sent..now, &ends, &mut |_, record| record.sent() == Some(sent))
            .map(|end| &trace.records()[end]);
        let (record, MessageName { from, to, .. }) = (&trace.records()[sent], name);
        let fact = record.sends()?;
        let field = |((name, kind), word): (&(&'static str, ArgKind), u32)| {
            let mut value = String::new();
            shown(&mut value, Arg::Packed(*kind, word), lang);
            (*name, value)
        };
        let fields =
            spec.messages.get(usize::from(fact.code))?.args.iter().zip(fact.args).map(field).collect();
        let ms = |at: Time| (at.as_ms() * 10.0).round() / 10.0;
        let at = end.map_or(0.0, |end| ms(end.at()));
        let loss =
            end.and_then(|end| if let Detail::Vanish { why, .. } = end.detail() { Some(why) } else { None });
        let fate = match loss {
            None if end.is_none() => said!(lang, "It is still in flight."),
            None => said!(lang, "It arrived at {at} ms.", at),
            Some(Loss::Down) => said!(lang, "It was lost at {at} ms because {to} was down.", at, to),
            Some(Loss::Cut) => said!(lang, "It was lost at {at} ms because the link was cut.", at),
            Some(Loss::Broken) => said!(lang, "It was lost at {at} ms because the connection broke.", at),
            Some(Loss::Hand) => said!(lang, "It was dropped manually."),
            Some(Loss::Chance) => said!(lang, "The network lost it."),
        };
        let journey = said!(lang, "{from} sent it to {to} at {at} ms.", from, to, at = ms(record.at()))
            + lang.marks().space
            + &fate;
        let label = Wording::new(run, layout, lang).message(from, &fact);
        Some(Self { fact, label, sent: record.at(), fields, journey, is_lost: loss.is_some() })
    }
}

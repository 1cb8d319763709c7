//! Shows which session guarantees held and how stale the reads were, whether or not the history is linearizable.

use crate::controls::icons::{Icon, icon};
use crate::host::sliced::{IncrementalTask, use_time_sliced};
use crate::host::{Host, PanelProps};
use crate::words::{self, localize};
use quorate::check::guarantees::{
    GUARANTEES, GuaranteeViolation, SessionGuaranteeChecker, SessionGuaranteeReport, Staleness,
};
use quorate::model::{Command, Lang, Op, Outcome, PropertySpec, Text, Time, Value};
use quorate::session::Session;
use quorate::sim::Operation;
use std::collections::BTreeSet;
use yew::prelude::*;

/// The number of calls and replies processed between checks of the time budget.
const EVENTS_PER_BATCH: usize = 200;
/// The maximum number of stale reads in the table. The most recent ones are shown.
const LISTED_STALE_READS_MAX: usize = 12;

/// Returns the time at which a read received its reply.
fn reply_time(session: &Session, read: u32) -> Option<Time> {
    let operation = session.run().history().operations().get(read as usize)?;
    operation.returned.map(|(at, _, _)| at)
}

/// A run's session guarantee violations and the staleness of its reads, with their times.
#[derive(Default, PartialEq)]
struct GuaranteeResults {
    violations: Vec<(Time, GuaranteeViolation)>,
    reads: Vec<(Time, Staleness, Command)>,
    /// The reason why the run cannot be checked, if there is one.
    skip_reason: Option<Text>,
    /// A value whose reads and writes were not checked, because it was written more than once.
    ignored_value: Option<Value>,
}

/// Returns the values that may have been written to the same key twice. A read of such a value does not identify
/// the write that it observed.
fn repeated_values(operations: &[Operation]) -> BTreeSet<Value> {
    let is_void = |one: &Operation| matches!(one.returned, Some((_, _, Outcome::Refused | Outcome::Differs)));
    let ops = operations.iter().filter(|one| !is_void(one)).map(|one| one.command.op);
    let mut written = BTreeSet::new();
    let writes = ops.filter_map(|op| op.key().zip(op.value()));
    writes.filter(|write| !written.insert(*write)).map(|(_, value)| value).collect()
}

/// Turns an operation into a no-op if it writes or returns `value`.
fn noop_if_uses_value(value: Value, mut operation: Operation) -> Operation {
    let (op, outcome) = (&mut operation.command.op, operation.returned.map(|(_, _, outcome)| outcome));
    if op.value() == Some(value) || outcome == Some(Outcome::Value(Some(value))) {
        *op = Op::Noop;
    }
    operation
}

impl GuaranteeResults {
    fn start_check(session: &Session) -> Option<IncrementalTask<Self>> {
        let skipped = |why| -> Option<IncrementalTask<Self>> {
            Some(Box::new(move |_| Some(Self { skip_reason: Some(why), ..Self::default() })))
        };
        if session.is_large() {
            return skipped(words::LARGE_LEFT_OUT);
        }
        let all = session.run().history().operations();
        let repeated = if session.plays_recording() { repeated_values(all) } else { BTreeSet::new() };
        // `quorate exec` repeats only the value 0, so all other values can still be checked.
        let ignored_value = repeated.first().copied();
        if repeated.len() > 1 {
            return skipped(words::recording::VALUES_REPEAT);
        }
        let operations = Vec::from_iter(
            all.iter().map(|one| ignored_value.map_or(*one, |value| noop_if_uses_value(value, *one))),
        );
        let mut judging = SessionGuaranteeChecker::new(&operations, session.run().end());
        Some(Box::new(move |session| {
            Some(Self {
                ignored_value,
                ..Self::from_sessions(session, judging.advance(&operations, EVENTS_PER_BATCH)?)
            })
        }))
    }

    fn from_sessions(
        session: &Session,
        SessionGuaranteeReport { lapses, reads }: SessionGuaranteeReport,
    ) -> Self {
        let at = |read| reply_time(session, read).unwrap_or(Time(0));
        let command = |read: u32| session.run().history().operations()[read as usize].command;
        Self {
            violations: lapses.into_iter().map(|lapse| (at(lapse.read), lapse)).collect(),
            reads: reads.into_iter().map(|read| (at(read.read), read, command(read.read))).collect(),
            ..Self::default()
        }
    }
}

fn render_jump_button(host: &Host, at: Time, lang: Lang, name: &str) -> Html {
    let label = localize(words::GO_TO_POINT, lang, &[("name", name), ("at", &words::format_time(at))]);
    let onclick = host.callback(move |host, _| host.pause_at(at));
    html! { <button class="btn small" type="button" title={label.clone()} aria-label={label} {onclick}>{ words::GO.get(lang) }</button> }
}

/// Shows whether each session guarantee has held up to the playhead, and lists the stale reads.
#[component]
pub(crate) fn SessionGuaranteesPanel(props: &PanelProps) -> Html {
    let PanelProps { host, lang, .. } = props;
    let lang = *lang;
    let now = host.read(|session| session.frame().at);
    let results = use_time_sliced(host, (), GuaranteeResults::start_check);
    let Some(results) = results else { return html! { <p class="hint" /> } };
    if let Some(why) = results.skip_reason {
        return html! { <p class="hint">{ why.get(lang) }</p> };
    }
    if results.reads.is_empty() {
        return html! { <p class="hint">{ words::NO_READS.get(lang) }</p> };
    }
    let line = |word: &&PropertySpec| guarantee_card(host, word, &results, now, lang);
    let past_reads = || results.reads.iter().filter(|(at, _, _)| *at <= now);
    let stale = || past_reads().filter(|(_, read, _)| read.versions > 0);
    let (versions, behind) = (
        stale().map(|(_, read, _)| read.versions).max().unwrap_or(0),
        stale().map(|(_, read, _)| read.behind.0).max().unwrap_or(0),
    );
    let head = if stale().next().is_none() {
        localize(words::NONE_STALE, lang, &[("n", &past_reads().count().to_string())])
    } else {
        localize(
            words::SOME_STALE,
            lang,
            &[
                ("m", &stale().count().to_string()),
                ("n", &past_reads().count().to_string()),
                ("v", &versions.to_string()),
                ("time", &words::format_span(behind)),
            ],
        )
    };
    let named = |(at, read, command): &(Time, Staleness, Command)| {
        (
            *at,
            *read,
            format!(
                "{} {}",
                command.request,
                host.read(|session| session.run().literals().format_op(command.op))
            ),
        )
    };
    let old: Vec<_> = stale().rev().take(LISTED_STALE_READS_MAX).map(named).collect();
    html! {
        <section class="check-group" aria-label={words::SESSION_GUARANTEES.get(lang)}>
            <h2>{ words::SESSION_GUARANTEES.get(lang) }</h2>
            <ul class="cards">{ for GUARANTEES.iter().map(line) }</ul>
            <p class="hint">{ head }</p>
            if let Some(value) = results.ignored_value {
                <p class="hint">{ localize(words::recording::VALUE_REPEATS, lang, &[("value", &host.read(|session| session.run().literals().format_value(value)))]) }</p>
            }
            if !old.is_empty() {
                <table class="operations">
                    <thead>
                        <tr>
                            <th scope="col">{ words::STALE_READ.get(lang) }</th>
                            <th scope="col">{ words::STALE_VERSIONS.get(lang) }</th>
                            <th scope="col">{ words::STALE_BEHIND.get(lang) }</th>
                            <th scope="col">{ words::OP_ANSWER.get(lang) }</th>
                        </tr>
                    </thead>
                    <tbody>{ for old.iter().map(|(at, read, name)| html! {
                        <tr key={read.read}>
                            <th scope="row">{ name }</th>
                            <td class="no">{ read.versions }</td>
                            <td>{ words::format_span(read.behind.0) }</td>
                            <td>{ render_jump_button(host, *at, lang, name) }</td>
                        </tr>
                    }) }</tbody>
                </table>
            }
        </section>
    }
}

/// Renders the status of one session guarantee at `now`, with the evidence for its first violation.
fn guarantee_card(
    host: &Host,
    word: &PropertySpec,
    results: &GuaranteeResults,
    now: Time,
    lang: Lang,
) -> Html {
    let lapses = || results.violations.iter().filter(|(_, lapse)| lapse.guarantee.id == word.id);
    let broken = lapses().filter(|(at, _)| *at <= now).count();
    let first = lapses().next();
    let name = word.name.get(lang);
    let (class, sign, state) = match first {
        None => ("good", Icon::Check, words::KEPT.get(lang).to_owned()),
        Some((at, _)) if broken == 0 => {
            ("later", Icon::Clock, localize(words::LAPSES_LATER, lang, &[("at", &words::format_time(*at))]))
        }
        Some((at, _)) => (
            "bad",
            Icon::Cross,
            localize(words::LAPSES, lang, &[("n", &broken.to_string()), ("at", &words::format_time(*at))]),
        ),
    };
    let why = first.map(|(at, lapse)| {
        html! {
            <div class="witness">
                <p>{ host.apply_names(&host.read(|session| lapse.witness.describe_with_literals(session.run().literals(), lang))) }</p>
                <div>{ render_jump_button(host, *at, lang, name) }</div>
            </div>
        }
    });
    html! {
        <li key={word.id} class={classes!("card", "property", "promise", class)}>
            <div class="check" title={words::capitalize(word.statement.get(lang))}>
                { icon(sign) }
                <b>{ name }</b>
                <span class="state">{ state }</span>
            </div>
            <div>{ why }</div>
        </li>
    }
}

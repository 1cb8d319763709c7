//! Shows which session guarantees held and how stale the reads were, whether or not the history is linearizable.

use crate::controls::icons::{Icon, icon};
use crate::host::sliced::{Work, use_sliced};
use crate::host::{Host, PanelProps};
use crate::words::{self, say};
use quorate::check::guarantees::{GUARANTEES, Judging, Lapse, Sessions, Staleness};
use quorate::model::{Command, Lang, Op, Outcome, PropertyWord, Text, Time, Value};
use quorate::session::{Action, Session};
use quorate::sim::Operation;
use std::collections::BTreeSet;
use yew::prelude::*;

/// The number of calls and replies processed between checks of the time budget.
const SLICE: usize = 200;
/// The maximum number of stale reads in the table. The most recent ones are shown.
const LISTED: usize = 12;

/// Returns the time at which a read received its reply.
fn answered(session: &Session, read: u32) -> Option<Time> {
    let operation = session.run().history().operations().get(read as usize)?;
    operation.returned.map(|(at, _, _)| at)
}

/// A run's session guarantee violations and the staleness of its reads, with their times.
#[derive(Default, PartialEq)]
struct Given {
    lapses: Vec<(Time, Lapse)>,
    reads: Vec<(Time, Staleness, Command)>,
    /// The reason why the run cannot be checked, if there is one.
    unjudged: Option<Text>,
    /// A value whose reads and writes were not checked, because it was written more than once.
    left_out: Option<Value>,
}

/// Returns the values that may have been written to the same key twice. A read of such a value does not identify
/// the write that it observed.
fn repeated(operations: &[Operation]) -> BTreeSet<Value> {
    let is_void = |one: &Operation| matches!(one.returned, Some((_, _, Outcome::Refused | Outcome::Differs)));
    let ops = operations.iter().filter(|one| !is_void(one)).map(|one| one.command.op);
    let mut written = BTreeSet::new();
    let writes = ops.filter_map(|op| op.key().zip(op.value()));
    writes.filter(|write| !written.insert(*write)).map(|(_, value)| value).collect()
}

/// Turns an operation into a no-op if it writes or returns `value`.
fn without(value: Value, mut operation: Operation) -> Operation {
    let (op, outcome) = (&mut operation.command.op, operation.returned.map(|(_, _, outcome)| outcome));
    if op.value() == Some(value) || outcome == Some(Outcome::Value(Some(value))) {
        *op = Op::Noop;
    }
    operation
}

impl Given {
    fn begin(session: &Session) -> Option<Work<Self>> {
        let unjudged = |why| -> Option<Work<Self>> {
            Some(Box::new(move |_| Some(Self { unjudged: Some(why), ..Self::default() })))
        };
        if session.is_large() {
            return unjudged(words::LARGE_LEFT_OUT);
        }
        let all = session.run().history().operations();
        let repeated = if session.plays_recording() { repeated(all) } else { BTreeSet::new() };
        // `quorate exec` repeats only the value 0, so all other values can still be checked.
        let left_out = repeated.first().copied();
        if repeated.len() > 1 {
            return unjudged(words::recording::VALUES_REPEAT);
        }
        let operations =
            Vec::from_iter(all.iter().map(|one| left_out.map_or(*one, |value| without(value, *one))));
        let mut judging = Judging::new(&operations, session.run().end());
        Some(Box::new(move |session| {
            Some(Self { left_out, ..Self::of(session, judging.advance(&operations, SLICE)?) })
        }))
    }

    fn of(session: &Session, Sessions { lapses, reads }: Sessions) -> Self {
        let at = |read| answered(session, read).unwrap_or(Time(0));
        let command = |read: u32| session.run().history().operations()[read as usize].command;
        Self {
            lapses: lapses.into_iter().map(|lapse| (at(lapse.read), lapse)).collect(),
            reads: reads.into_iter().map(|read| (at(read.read), read, command(read.read))).collect(),
            ..Self::default()
        }
    }
}

fn go(host: &Host, at: Time, lang: Lang, name: &str) -> Html {
    let host = host.clone();
    let label = say(words::GO_TO_POINT, lang, &[("name", name), ("at", &words::moment(at))]);
    let onclick = Callback::from(move |_: MouseEvent| {
        host.act(Action::Pause);
        host.act(Action::Seek(at));
    });
    html! { <button class="btn small" type="button" title={label.clone()} aria-label={label} {onclick}>{ words::GO.get(lang) }</button> }
}

/// Shows whether each session guarantee has held up to the playhead, and lists the stale reads.
#[component]
pub(crate) fn Promises(props: &PanelProps) -> Html {
    let PanelProps { host, lang, .. } = props;
    let lang = *lang;
    let now = host.read(|session| session.frame().at);
    let given = use_sliced(host, (), Given::begin);
    let Some(given) = given else { return html! { <p class="hint" /> } };
    if let Some(why) = given.unjudged {
        return html! { <p class="hint">{ why.get(lang) }</p> };
    }
    if given.reads.is_empty() {
        return html! { <p class="hint">{ words::NO_READS.get(lang) }</p> };
    }
    let line = |word: &&PropertyWord| guarantee_card(host, word, &given, now, lang);
    let seen = || given.reads.iter().filter(|(at, _, _)| *at <= now);
    let stale = || seen().filter(|(_, read, _)| read.versions > 0);
    let (versions, behind) = (
        stale().map(|(_, read, _)| read.versions).max().unwrap_or(0),
        stale().map(|(_, read, _)| read.behind.0).max().unwrap_or(0),
    );
    let head = if stale().next().is_none() {
        say(words::NONE_STALE, lang, &[("n", &seen().count().to_string())])
    } else {
        say(
            words::SOME_STALE,
            lang,
            &[
                ("m", &stale().count().to_string()),
                ("n", &seen().count().to_string()),
                ("v", &versions.to_string()),
                ("time", &words::span(behind)),
            ],
        )
    };
    let named = |(at, read, asked): &(Time, Staleness, Command)| {
        (
            *at,
            *read,
            format!("{} {}", asked.request, host.read(|session| session.run().literals().op(asked.op))),
        )
    };
    let old: Vec<_> = stale().rev().take(LISTED).map(named).collect();
    html! {
        <section class="check-group" aria-label={words::SESSION_GUARANTEES.get(lang)}>
            <h2>{ words::SESSION_GUARANTEES.get(lang) }</h2>
            <ul class="cards">{ for GUARANTEES.iter().map(line) }</ul>
            <p class="hint">{ head }</p>
            if let Some(value) = given.left_out {
                <p class="hint">{ say(words::recording::VALUE_REPEATS, lang, &[("value", &host.read(|session| session.run().literals().value(value)))]) }</p>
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
                            <td>{ words::span(read.behind.0) }</td>
                            <td>{ go(host, *at, lang, name) }</td>
                        </tr>
                    }) }</tbody>
                </table>
            }
        </section>
    }
}

/// Renders the status of one session guarantee at `now`, with the evidence for its first violation.
fn guarantee_card(host: &Host, word: &PropertyWord, given: &Given, now: Time, lang: Lang) -> Html {
    let lapses = || given.lapses.iter().filter(|(_, lapse)| lapse.guarantee.id == word.id);
    let broken = lapses().filter(|(at, _)| *at <= now).count();
    let first = lapses().next();
    let name = word.name.get(lang);
    let (class, sign, state) = match first {
        None => ("good", Icon::Check, words::KEPT.get(lang).to_owned()),
        Some((at, _)) if broken == 0 => {
            ("later", Icon::Clock, say(words::LAPSES_LATER, lang, &[("at", &words::moment(*at))]))
        }
        Some((at, _)) => (
            "bad",
            Icon::Cross,
            say(words::LAPSES, lang, &[("n", &broken.to_string()), ("at", &words::moment(*at))]),
        ),
    };
    let why = first.map(|(at, lapse)| {
        html! {
            <div class="witness">
                <p>{ host.named(&host.read(|session| lapse.witness.literal_sentence(session.run().literals(), lang))) }</p>
                <div>{ go(host, *at, lang, name) }</div>
            </div>
        }
    });
    html! {
        <li key={word.id} class={classes!("card", "property", "promise", class)}>
            <div class="check" title={words::capital(word.statement.get(lang))}>
                { icon(sign) }
                <b>{ name }</b>
                <span class="state">{ state }</span>
            </div>
            <div>{ why }</div>
        </li>
    }
}

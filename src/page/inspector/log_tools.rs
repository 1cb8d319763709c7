//! Search and copy tools for the logs. The browser's own tools see only the rendered entries, whereas these cover
//! the whole log.

use crate::controls::input_value;
use crate::host::Host;
use crate::platform::dom;
use crate::words::{self, say};
use quorate::model::{Index, Lang, Op};
use quorate::session::Session;
use yew::prelude::*;

pub(super) fn length(session: &Session) -> u32 {
    session.frame().nodes.iter().map(|node| node.last).max().unwrap_or(0)
}

/// Returns the short label for a log entry's cell.
pub(super) fn cell_text(op: Op) -> String {
    match op {
        Op::Write { value, .. } => value.to_string(),
        Op::Cas { value, .. } => format!("→{value}"),
        Op::Noop
        | Op::Read { .. }
        | Op::ReadAt { .. }
        | Op::Acquire { .. }
        | Op::Prolong { .. }
        | Op::Release { .. }
        | Op::Pair { .. }
        | Op::Reweigh { .. }
        | Op::Clock { .. }
        | Op::End { .. }
        | Op::Tree(_) => op.to_string(),
    }
}

/// Returns the operation in each node's log at `index`.
fn column(session: &Session, index: u32) -> impl Iterator<Item = Option<Op>> {
    let nodes = session.frame().nodes.iter();
    nodes.map(move |node| Some(session.run().inspect(node.id).held(Index(index))?.command.op))
}

/// Finds a log index for a query. A valid index matches itself. Otherwise, returns the next entry after `after`
/// whose label equals the query, or else whose operation contains it. The search wraps around.
fn find(session: &Session, typed: &str, after: u32) -> Option<u32> {
    let (length, typed) = (length(session), typed.trim().to_lowercase());
    let first = |fits: &dyn Fn(Op) -> bool| {
        (after + 1..=length)
            .chain(1..=after.min(length))
            .find(|index| column(session, *index).flatten().any(fits))
    };
    let index = typed.parse().ok().filter(|index| (1..=length).contains(index));
    index
        .or_else(|| first(&|op| cell_text(op).to_lowercase() == typed))
        .or_else(|| first(&|op| op.to_string().to_lowercase().contains(&typed)))
}

/// Formats all logs as tab-separated text, with a row for each index and a column for each node.
fn as_text(session: &Session) -> String {
    let names = session.frame().nodes.iter().map(|node| format!("\t{}", node.id));
    let mut text: String = names.collect();
    for index in 1..=length(session) {
        text.push_str(&format!("\n{index}"));
        for op in column(session, index) {
            text.push('\t');
            text.extend(op.map(|op| op.to_string()));
        }
    }
    text + "\n"
}

#[derive(PartialEq, Properties)]
pub(super) struct LogToolsProps {
    pub(super) host: Host,
    pub(super) lang: Lang,
    /// The log index of the latest search result.
    pub(super) found: Option<u32>,
    pub(super) on_found: Callback<Option<u32>>,
    pub(super) is_hidden: bool,
}

#[component]
pub(super) fn LogTools(props: &LogToolsProps) -> Html {
    let &LogToolsProps { ref host, lang, found, ref on_found, is_hidden } = props;
    let (typed, said) = (use_state(String::new), use_state(String::new));
    let oninput = {
        let (typed, said, on_found) = (typed.setter(), said.setter(), on_found.clone());
        Callback::from(move |event: InputEvent| {
            typed.set(input_value(&event));
            said.set(String::new());
            on_found.emit(None);
        })
    };
    let onsubmit = {
        let (host, typed, said, on_found) = (host.clone(), (*typed).clone(), said.setter(), on_found.clone());
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            let next = host.read(|session| find(session, &typed, found.unwrap_or(0)));
            said.set(if next.is_some() {
                String::new()
            } else {
                say(words::LOG_NONE, lang, &[("words", &typed)])
            });
            on_found.emit(next);
        })
    };
    let copy = {
        let (host, said) = (host.clone(), said.setter());
        Callback::from(move |_: MouseEvent| {
            let said = said.clone();
            dom::copy(&host.read(as_text), move |done| {
                said.set(if done { words::COPIED } else { words::COPY_FAILED }.get(lang).to_owned());
            });
        })
    };
    let label = words::LOG_FIND.get(lang);
    let at = found
        .filter(|_| said.is_empty())
        .map(|index| say(words::LOG_FOUND, lang, &[("index", &index.to_string())]));
    html! {
        <div class="log-tools" hidden={is_hidden}>
            <form class="claim-form" {onsubmit}>
                <input type="search" class="text-box" aria-label={label} placeholder={label} spellcheck="false" autocomplete="off" autocapitalize="off" value={(*typed).clone()} {oninput} />
                <button class="btn small" type="submit" disabled={typed.trim().is_empty()}>{ words::LOG_NEXT.get(lang) }</button>
                <button class="btn small" type="button" onclick={copy}>{ words::LOG_COPY.get(lang) }</button>
            </form>
            <p class="hint" role="status">{ at.unwrap_or_else(|| (*said).clone()) }</p>
        </div>
    }
}

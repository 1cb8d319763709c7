//! Search and copy tools for the logs. The browser's own tools see only the rendered entries, whereas these cover
//! the whole log.

use crate::controls::input_value;
use crate::host::Host;
use crate::platform::dom;
use crate::words::{self, localize};
use quorate::model::{Index, Lang, Op};
use quorate::session::Session;
use yew::prelude::*;

pub(super) fn longest_log_len(session: &Session) -> u32 {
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
fn operations_at(session: &Session, index: u32) -> impl Iterator<Item = Option<Op>> {
    let nodes = session.frame().nodes.iter();
    nodes.map(move |node| Some(session.run().inspect(node.id).held(Index(index))?.command.op))
}

/// Finds a log index for a query. A valid index matches itself. Otherwise, returns the next entry after `after`
/// whose label equals the query, or else whose operation contains it. The search wraps around.
fn find_log_index(session: &Session, query: &str, after: u32) -> Option<u32> {
    let (length, query) = (longest_log_len(session), query.trim().to_lowercase());
    let first = |fits: &dyn Fn(Op) -> bool| {
        (after + 1..=length)
            .chain(1..=after.min(length))
            .find(|index| operations_at(session, *index).flatten().any(fits))
    };
    let index = query.parse().ok().filter(|index| (1..=length).contains(index));
    index
        .or_else(|| first(&|op| cell_text(op).to_lowercase() == query))
        .or_else(|| first(&|op| op.to_string().to_lowercase().contains(&query)))
}

/// Formats all logs as tab-separated text, with a row for each index and a column for each node.
fn logs_as_tsv(session: &Session) -> String {
    let names = session.frame().nodes.iter().map(|node| format!("\t{}", node.id));
    let mut text: String = names.collect();
    for index in 1..=longest_log_len(session) {
        text.push_str(&format!("\n{index}"));
        for op in operations_at(session, index) {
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
    let (typed, status) = (use_state(String::new), use_state(String::new));
    let oninput = {
        let (typed, status, on_found) = (typed.setter(), status.setter(), on_found.clone());
        Callback::from(move |event: InputEvent| {
            typed.set(input_value(&event));
            status.set(String::new());
            on_found.emit(None);
        })
    };
    let onsubmit = {
        let (host, typed, status, on_found) =
            (host.clone(), (*typed).clone(), status.setter(), on_found.clone());
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            let next = host.read(|session| find_log_index(session, &typed, found.unwrap_or(0)));
            status.set(if next.is_some() {
                String::new()
            } else {
                localize(words::LOG_NONE, lang, &[("words", &typed)])
            });
            on_found.emit(next);
        })
    };
    let copy = {
        let (host, status) = (host.clone(), status.setter());
        Callback::from(move |_: MouseEvent| {
            let status = status.clone();
            dom::copy_to_clipboard(&host.read(logs_as_tsv), move |done| {
                status.set(if done { words::COPIED } else { words::COPY_FAILED }.get(lang).to_owned());
            });
        })
    };
    let label = words::LOG_FIND.get(lang);
    let at = found
        .filter(|_| status.is_empty())
        .map(|index| localize(words::LOG_FOUND, lang, &[("index", &index.to_string())]));
    html! {
        <div class="log-tools" hidden={is_hidden}>
            <form class="claim-form" {onsubmit}>
                <input type="search" class="text-box" aria-label={label} placeholder={label} spellcheck="false" autocomplete="off" autocapitalize="off" value={(*typed).clone()} {oninput} />
                <button class="btn small" type="submit" disabled={typed.trim().is_empty()}>{ words::LOG_NEXT.get(lang) }</button>
                <button class="btn small" type="button" onclick={copy}>{ words::LOG_COPY.get(lang) }</button>
            </form>
            <p class="hint" role="status">{ at.unwrap_or_else(|| (*status).clone()) }</p>
        </div>
    }
}

//! Shows the round that decided the outcome, as one votes bar for the original run and one for the edited run.
//! Clicking it opens that round in the Sequence view.

use crate::host::Host;
use crate::stage::WantedRound;
use quorate::cause::{Share, VotesBar};
use quorate::model::{Lang, Text, said};
use quorate::rounds::Answer;
use quorate::scenario::View;
use quorate::session::{Action, WhatChanged};
use yew::prelude::*;

/// The maximum number of voters whose names fit in a bar.
const NAMED_MAX: usize = 9;

pub(super) fn round(host: &Host, changed: &WhatChanged, lang: Lang) -> Option<Html> {
    let [original, edited] = &changed.cause.round.as_ref()?.bars;
    let main = edited.as_ref().or(original.as_ref())?;
    let onclick = {
        let (host, until, start) = (host.clone(), main.period.1, edited.as_ref().map(|bar| bar.start));
        move |_| {
            host.act(Action::Pause);
            host.act(Action::Seek(until));
            host.state::<WantedRound>().0.set(start);
            host.set_view(Some(View::Sequence));
        }
    };
    let asker =
        said!(lang, "{node} at {ms} ms", node = host.name(main.asker), ms = main.period.0.as_ms().round());
    let rows = [(text!("Original"), original), (text!("Yours"), edited)];
    let hint = text!("Show this round in the Sequence view").get(lang);
    Some(html! {
        <button class="deciding" type="button" title={hint} aria-description={hint} aria-disabled={changed.is_pending.to_string()} onclick={(!changed.is_pending).then(|| Callback::from(onclick))}>
            <span class="deciding-title"><b>{ host.named(main.title.get(lang)) }</b>{ " · " }{ asker }</span>
            { for rows.into_iter().map(|(name, bar)| row(host, name, bar.as_ref(), main, lang)) }
        </button>
    })
}

fn row(host: &Host, name: Text, bar: Option<&VotesBar>, main: &VotesBar, lang: Lang) -> Html {
    let Some(bar) = bar else {
        return html! { <><span>{ name.get(lang) }</span><span class="deciding-none">{ text!("no such round").get(lang) }</span></> };
    };
    let total = bar.shares.iter().map(|share| share.votes).sum::<u32>().max(bar.needed).max(1);
    let threshold = format!("--needed: {:.1}%", 100.0 * f64::from(bar.needed) / f64::from(total));
    let note = Some(bar.note.get(lang)).filter(|note| !note.is_empty());
    // The two runs may have different requesters.
    let asker = (bar.asker != main.asker).then(|| format!("{}{}", host.name(bar.asker), lang.marks().colon));
    let result = host.named(&note.map_or(bar.summary.get(lang).to_owned(), |note| format!("✓ {note}")));
    let result = asker.unwrap_or_default() + &result;
    // Votes that are missing for the same reason share a cell, which leaves room to show that reason.
    let groups = bar.shares.chunk_by(|one, next| {
        one.answer != Answer::Yes && (one.answer, &one.note) == (next.answer, &next.note)
    });
    html! {
        <>
            <span>{ name.get(lang) }</span>
            <span class="deciding-bar" style={threshold}>{ for groups.map(|group| cell(host, group, bar.shares.len() <= NAMED_MAX, lang)) }</span>
            <span class={if bar.is_won { "won" } else { "failed" }}>{ result }</span>
        </>
    }
}

fn cell(host: &Host, group: &[Share], is_named: bool, lang: Lang) -> Html {
    let (share, votes) = (&group[0], group.iter().map(|one| one.votes).sum::<u32>());
    let fate = match share.answer {
        Answer::Yes => text!("counted"),
        Answer::Late => text!("late"),
        Answer::No => text!("says no"),
        Answer::Down => text!("down"),
        Answer::Cut => text!("cut off"),
        Answer::Lost => text!("lost"),
        Answer::DiskStalled => text!("disk stalled"),
        Answer::Waiting | _ => text!("no reply"),
    };
    let name = Vec::from_iter(group.iter().map(|one| host.name(one.node).to_string())).join(" ");
    let note = host.named(share.note.get(lang));
    let is_obstacle = !matches!(share.answer, Answer::Yes | Answer::Late | Answer::Waiting);
    let detail = if note.is_empty() && share.answer != Answer::Yes { fate.get(lang) } else { &note };
    let whole = format!("{name}{}{} {note}", lang.marks().colon, fate.get(lang));
    html! {
        <span class={classes!(share.answer.name(), is_obstacle.then_some("missing"))} style={format!("flex-grow: {votes}")} title={whole.trim().to_owned()} role="img" aria-label={whole.trim().to_owned()}>
            if is_named { <span>{ name }</span> }
            if is_named || group.len() > 1 { <span>{ detail }</span> }
        </span>
    }
}

//! Shows the round that decided the outcome, as one votes bar for the original run and one for the edited run.
//! Clicking it opens that round in the Sequence view.

use crate::host::Host;
use crate::stage::RoundToSelect;
use quorate::cause::{VoterSegment, VotesBar};
use quorate::model::{Lang, Text, said};
use quorate::rounds::VoterResponse;
use quorate::scenario::View;
use quorate::session::{Action, WhatChanged};
use yew::prelude::*;

/// The maximum number of voters whose names fit in a bar.
const NAMED_VOTERS_MAX: usize = 9;

pub(super) fn render_deciding_round(host: &Host, changed: &WhatChanged, lang: Lang) -> Option<Html> {
    let [original, edited] = &changed.cause.round.as_ref()?.bars;
    let main = edited.as_ref().or(original.as_ref())?;
    let onclick = {
        let (host, until, start) = (host.clone(), main.period.1, edited.as_ref().map(|bar| bar.start_record));
        move |_| {
            host.dispatch(Action::Pause);
            host.dispatch(Action::Seek(until));
            host.shared_state::<RoundToSelect>().0.set(start);
            host.set_view(Some(View::Sequence));
        }
    };
    let requester = said!(
        lang,
        "{node} at {ms} ms",
        node = host.node_name(main.requester),
        ms = main.period.0.as_ms().round()
    );
    let rows = [(text!("Original"), original), (text!("Yours"), edited)];
    let hint = text!("Show this round in the Sequence view").get(lang);
    Some(html! {
        <button class="deciding" type="button" title={hint} aria-description={hint} aria-disabled={changed.is_cause_pending.to_string()} onclick={(!changed.is_cause_pending).then(|| Callback::from(onclick))}>
            <span class="deciding-title"><b>{ host.apply_names(main.title.get(lang)) }</b>{ " · " }{ requester }</span>
            { for rows.into_iter().map(|(name, bar)| render_votes_bar(host, name, bar.as_ref(), main, lang)) }
        </button>
    })
}

fn render_votes_bar(host: &Host, name: Text, bar: Option<&VotesBar>, main: &VotesBar, lang: Lang) -> Html {
    let Some(bar) = bar else {
        return html! { <><span>{ name.get(lang) }</span><span class="deciding-none">{ text!("no such round").get(lang) }</span></> };
    };
    let total = bar.segments.iter().map(|share| share.votes).sum::<u32>().max(bar.votes_needed).max(1);
    let threshold = format!("--needed: {:.1}%", 100.0 * f64::from(bar.votes_needed) / f64::from(total));
    let note = Some(bar.outcome_note.get(lang)).filter(|note| !note.is_empty());
    // The two runs may have different requesters.
    let requester = (bar.requester != main.requester)
        .then(|| format!("{}{}", host.node_name(bar.requester), lang.marks().colon));
    let result = host.apply_names(&note.map_or(bar.summary.get(lang).to_owned(), |note| format!("✓ {note}")));
    let result = requester.unwrap_or_default() + &result;
    // Votes that are missing for the same reason share a cell, which leaves room to show that reason.
    let groups = bar.segments.chunk_by(|one, next| {
        one.answer != VoterResponse::Yes && (one.answer, &one.reply_note) == (next.answer, &next.reply_note)
    });
    html! {
        <>
            <span>{ name.get(lang) }</span>
            <span class={classes!("deciding-bar", (!bar.is_won).then_some("short"))} style={threshold}>{ for groups.map(|group| render_voter_group(host, group, bar.segments.len() <= NAMED_VOTERS_MAX, lang)) }</span>
            <span class={if bar.is_won { "won" } else { "failed" }}>{ result }</span>
        </>
    }
}

fn render_voter_group(host: &Host, group: &[VoterSegment], is_named: bool, lang: Lang) -> Html {
    let (share, votes) = (&group[0], group.iter().map(|one| one.votes).sum::<u32>());
    let outcome = match share.answer {
        VoterResponse::Yes => text!("counted"),
        VoterResponse::Late => text!("late"),
        VoterResponse::No => text!("says no"),
        VoterResponse::Down => text!("down"),
        VoterResponse::Cut => text!("cut off"),
        VoterResponse::Lost => text!("lost"),
        VoterResponse::DiskStalled => text!("disk stalled"),
        VoterResponse::Waiting | _ => text!("no reply"),
    };
    let name = Vec::from_iter(group.iter().map(|one| host.node_name(one.node).to_string())).join(" ");
    let note = host.apply_names(share.reply_note.get(lang));
    let is_obstacle =
        !matches!(share.answer, VoterResponse::Yes | VoterResponse::Late | VoterResponse::Waiting);
    let detail =
        if note.is_empty() && share.answer != VoterResponse::Yes { outcome.get(lang) } else { &note };
    let whole = format!("{name}{}{} {note}", lang.marks().colon, outcome.get(lang));
    html! {
        <span class={classes!(share.answer.name(), is_obstacle.then_some("missing"))} style={format!("flex-grow: {votes}")} title={whole.trim().to_owned()} role="img" aria-label={whole.trim().to_owned()}>
            if is_named { <span>{ name }</span> }
            if is_named || group.len() > 1 { <span>{ detail }</span> }
        </span>
    }
}

//! Shows the round that decided the outcome, as one votes bar for the original run and one for the edited run.
//! Clicking it opens that round in the Sequence view.

use crate::host::Host;
use crate::stage::RoundToSelect;
use quorate::cause::{VoterSegment, VotesBar};
use quorate::model::{Lang, Text, said};
use quorate::rounds::VoterResponse;
use quorate::scenario::View;
use quorate::session::{Playback, WhatChanged};
use yew::prelude::*;

/// The maximum number of voters whose names fit in a bar.
const NAMED_VOTERS_MAX: usize = 9;

pub(super) fn render_deciding_round(host: &Host, changed: &WhatChanged, lang: Lang) -> Option<Html> {
    let [original, edited] = &changed.cause.round.as_ref()?.bars;

    let onclick = {
        let (host, until, start) =
            (host.clone(), edited.period.1, changed.cause.scope.is_none().then_some(edited.start_record));
        move |_| {
            host.perform(Playback::Pause);
            host.perform(Playback::Seek(until));
            host.shared_state::<RoundToSelect>().0.set(start);
            host.set_view(Some(View::Sequence));
        }
    };
    let requester = said!(
        lang,
        "{node} at {ms} ms",
        node = host.node_name(edited.requester),
        ms = edited.period.0.as_ms().round()
    );
    let rows = [(text!("Original"), original), (text!("Yours"), edited)];
    let hint = text!("Show this round in the Sequence view").get(lang);
    Some(html! {
        <button class="deciding" type="button" title={hint} aria-description={hint} aria-disabled={changed.is_cause_pending.to_string()} onclick={(!changed.is_cause_pending).then(|| Callback::from(onclick))}>
            <span class="deciding-title"><b>{ host.apply_names(edited.title.get(lang)) }</b>{ " · " }{ requester }</span>
            { for rows.into_iter().map(|(name, bar)| render_votes_bar(host, name, bar, lang)) }
        </button>
    })
}

fn render_votes_bar(host: &Host, name: Text, bar: &VotesBar, lang: Lang) -> Html {
    let total = bar.segments.iter().map(|share| share.votes).sum::<u32>().max(bar.votes_needed).max(1);
    let threshold = format!("--needed: {:.1}%", 100.0 * f64::from(bar.votes_needed) / f64::from(total));
    // Votes that are missing for the same reason share a cell, which leaves room to show that reason.
    let groups =
        bar.segments.chunk_by(|one, next| one.answer != VoterResponse::Yes && one.answer == next.answer);
    html! {
        <>
            <span>{ name.get(lang) }</span>
            <span class={classes!("deciding-bar", (!bar.is_won).then_some("short"))} style={threshold}>{ for groups.map(|group| render_voter_group(host, group, bar.segments.len() <= NAMED_VOTERS_MAX, lang)) }</span>
            <span class={if bar.is_won { "won" } else { "failed" }}>{ bar.summary.get(lang) }</span>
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
        VoterResponse::Waiting => text!("no reply"),
    };
    let name = Vec::from_iter(group.iter().map(|one| host.node_name(one.node).to_string())).join(" ");

    let is_obstacle =
        !matches!(share.answer, VoterResponse::Yes | VoterResponse::Late | VoterResponse::Waiting);

    let whole = format!("{name}{}{}", lang.marks().colon, outcome.get(lang));
    html! {
        <span class={classes!(share.answer.name(), is_obstacle.then_some("missing"))} style={format!("flex-grow: {votes}")} title={whole.clone()} role="img" aria-label={whole}>
            if is_named { <span>{ name }</span> }
            if share.answer != VoterResponse::Yes && (is_named || group.len() > 1) { <span>{ outcome.get(lang) }</span> }
        </span>
    }
}

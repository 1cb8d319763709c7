//! Shows one votes bar for a round of the original run, and one for the edited run. Clicking them opens the edited
//! run's round in the Sequence view.

use crate::host::Host;
use crate::stage::RoundToSelect;
use quorate::cause::{VoterSegment, VotesBar};
use quorate::critical_path::format_length;
use quorate::model::{Lang, Text, said};
use quorate::rounds::{RoundResult, VoterResponse};
use quorate::scenario::View;
use yew::prelude::*;

/// The maximum number of voters whose names fit in a bar.
const NAMED_VOTERS_MAX: usize = 9;

pub(super) fn render_votes_bars(host: &Host, bars @ [original, edited]: &[VotesBar; 2], lang: Lang) -> Html {
    let (until, start) = (edited.period.1, edited.start_record);
    let onclick = host.callback(move |host, _| {
        host.pause_at(until);
        host.shared_state::<RoundToSelect>().0.set(Some(start));
        host.set_view(Some(View::Sequence));
    });
    let is_same_round = (&original.title, original.requester) == (&edited.title, edited.requester);
    let render_row = |(index, bar): (usize, &VotesBar)| {
        let (node, shown) = (host.node_name(bar.requester), if is_same_round { edited } else { bar });
        let requester = said!(lang, "{node} at {ms} ms", node, ms = shown.period.0.as_ms().round());
        html! {
            <>
                if index == 0 || !is_same_round {
                    <span class="deciding-title"><b>{ host.apply_names(bar.title.get(lang)) }</b>{ " · " }{ requester }</span>
                }
                { render_votes_bar(host, super::RUN_NAMES[index], bar, lang) }
            </>
        }
    };
    let hint = text!("Show this round in the Sequence view").get(lang);
    html! {
        <button class="deciding" type="button" title={hint} aria-description={hint} {onclick}>
            { for bars.iter().enumerate().map(render_row) }
        </button>
    }
}

fn render_votes_bar(host: &Host, name: Text, bar: &VotesBar, lang: Lang) -> Html {
    let threshold = bar.votes_needed.map(|needed| {
        let total = bar.segments.iter().map(|share| share.votes).sum::<u32>().max(needed).max(1);
        format!("--needed: {:.1}%", 100.0 * f64::from(needed) / f64::from(total))
    });
    let tone = match bar.result {
        RoundResult::Won => Some("won"),
        RoundResult::Refused | RoundResult::Abandoned => Some("failed"),
        RoundResult::Open => None,
    };
    let is_won = bar.result == RoundResult::Won;
    // Votes that are missing for the same reason share a cell, which leaves room to show that reason.
    let groups =
        bar.segments.chunk_by(|one, next| one.answer != VoterResponse::Yes && one.answer == next.answer);
    html! {
        <>
            <span>{ name.get(lang) }</span>
            <span class={classes!("deciding-bar", (!is_won).then_some("short"))} style={threshold}>{ for groups.map(|group| render_voter_group(host, group, bar.segments.len() <= NAMED_VOTERS_MAX, lang)) }</span>
            <span><span class={tone}>{ bar.summary(lang) }</span>{ " " }{ is_won.then(|| format_length(bar.length())) }</span>
        </>
    }
}

fn render_voter_group(host: &Host, group: &[VoterSegment], is_named: bool, lang: Lang) -> Html {
    let (share, votes) = (&group[0], group.iter().map(|one| one.votes).sum::<u32>());
    let outcome = share.outcome();
    let name = Vec::from_iter(group.iter().map(|one| host.node_name(one.node).to_string())).join(" ");
    let whole = format!("{name}{}{}", lang.marks().colon, outcome.get(lang));
    html! {
        <span class={classes!(share.answer.name(), share.is_blocked().then_some("missing"))} style={format!("flex-grow: {votes}")} title={whole.clone()} role="img" aria-label={whole}>
            if is_named { <span>{ name }</span> }
            if share.answer != VoterResponse::Yes && (is_named || group.len() > 1) { <span>{ outcome.get(lang) }</span> }
        </span>
    }
}

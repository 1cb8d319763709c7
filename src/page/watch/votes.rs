//! The votes that have just formed a quorum, with a box for each.

use crate::words::{self, say};
use quorate::model::Lang;
use quorate::view::{Answer, TallyRing};
use yew::prelude::*;

/// The most votes that are shown as boxes; beyond that, only the sum is given.
const BOXES_MAX: u32 = 16;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct VotesProps {
    pub(super) ring: Option<TallyRing>,
    pub(super) lang: Lang,
}

/// The votes of a node in words: how many it has and needs, and who gave them.
pub(crate) fn votes_words(ring: &TallyRing, lang: Lang) -> String {
    let (who, n, needed) = (ring.gatherer.to_string(), ring.weight.to_string(), ring.threshold.to_string());
    say(words::VOTES_NAME, lang, &[("who", &who), ("n", &n), ("needed", &needed), ("sum", &ring.sum())])
}

#[component]
pub(super) fn Votes(props: &VotesProps) -> Html {
    let VotesProps { ring, lang } = props;
    let Some(ring) = ring else { return html! { <div class="votes"></div> } };
    let yes = ring.shares.iter().filter(|share| share.answer == Answer::Yes);
    let owners = yes.flat_map(|share| (0..ring.weight_of(share)).map(|_| share.node.to_string()));
    let owners: Vec<String> = owners.collect();
    let boxes = (0..ring.total.min(BOXES_MAX)).map(|place| {
        let owner = owners.get(place as usize).cloned();
        let enough = (place + 1 == ring.threshold).then_some("enough");
        html! { <i key={place} class={classes!(owner.is_some().then_some("yes"), enough)}>{ owner.unwrap_or_default() }</i> }
    });
    html! {
        <div class={classes!("votes", "on", format!("hue-{}", ring.hue))} role="img" aria-label={votes_words(ring, *lang)}>
            <p><span class="votes-sum">{ format!("{} = ", ring.sum()) }</span><b>{ say(words::VOTES_SUM, *lang, &[("n", &ring.weight.to_string())]) }</b></p>
            if ring.total <= BOXES_MAX { <div class="votes-boxes">{ for boxes }</div> }
            <small>{ say(words::VOTES_NEEDS, *lang, &[("n", &ring.threshold.to_string())]) }</small>
        </div>
    }
}

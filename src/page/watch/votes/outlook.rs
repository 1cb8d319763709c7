//! Summarises what the votes guarantee in every run: whether quorums overlap, and how many crashes the cluster
//! tolerates.

use crate::host::Host;
use crate::platform::dom;
use crate::words::{self, say};
use quorate::model::{Lang, NodeId, NodeSet, Rule, Text};
use quorate::quorum::survival_by_votes;
use quorate::scenario::Scenario;
use quorate::session::{Intent, Session};
use yew::prelude::*;

pub(super) struct Outlook {
    text: String,
    /// The CSS class: `good`, `warn`, `bad`, or none.
    class: &'static str,
    /// Whether the quorums are unsafe, so that a counterexample search could find a safety violation.
    can_break: bool,
    /// The label of the button that restores the default thresholds, or `None` if they are already in use.
    usual: Option<Text>,
}

pub(super) fn of(host: &Host, scenario: &Scenario, lang: Lang) -> Outlook {
    let (spec, rules) = (scenario.spec(), scenario.rules());
    let is_usual = scenario.quorums.is_some() || scenario.thresholds == spec.usual(&scenario.weights);
    let usual = if spec.byzantine.is_some() { words::USE_TWO_THIRDS } else { words::USE_MAJORITY };
    let usual = Some(usual).filter(|_| !is_usual);
    let said = |class, can_break, text: String| Outlook { text, class, can_break, usual };
    let plain = |text: Text| text.get(lang).to_owned();
    let votes = scenario.votes();
    let needed = votes.thresholds().into_iter().max().unwrap_or(0);
    if spec.phases.is_empty() {
        return said("", false, plain(words::NO_FIXED_QUORUM));
    } else if scenario.quorums.is_none() && votes.total().0 == 0 {
        return said("bad", false, plain(words::NO_VOTES));
    } else if scenario.quorums.is_none() && needed > votes.total().0 {
        let values = [("n", &*needed.to_string()), ("total", &*votes.total().to_string())];
        return said("bad", false, say(words::TOO_FEW_VOTES, lang, &values));
    } else if scenario.gap().is_some() {
        return said("bad", true, plain(words::CAN_MISS));
    } else if spec.phases.iter().all(|phase| phase.is_unanimous()) {
        return said("", false, plain(words::ALL_NEEDED));
    } else if spec.must_meet.is_empty() {
        return said("", false, plain(words::NEED_NOT_MEET));
    }
    let named = |text: Text, node: Option<NodeId>| {
        say(text, lang, &[("node", &node.map(|node| host.name(node)).unwrap_or_default())])
    };
    let forker = host.lone_forker(scenario);
    if forker.is_some() {
        return said("bad", true, named(words::FORKS_ALONE, forker));
    }
    let phases: Vec<usize> = (0..spec.phases.len()).collect();
    let by_votes = rules.iter().filter(|rule| rule.others().is_empty());
    let mut essential = NodeSet::EMPTY;
    let tolerated = by_votes.map(|rule| {
        let survival = survival_by_votes(rule, &phases);
        essential = essential.or(rule.voters().minus(survival.single));
        survival.any
    });
    let survives = tolerated.min().map(|any| match any {
        0 => say(
            if essential.len() == 1 { words::NEEDS_NODE } else { words::NEEDS_NODES },
            lang,
            &[("node", &host.listed(essential, lang))],
        ),
        1 => plain(words::OUTLIVES_ONE),
        _ => say(words::OUTLIVES, lang, &[("n", &any.to_string())]),
    });
    let change = scenario.changes.iter().map(|change| change.at).min();
    let change = change.map(|at| say(words::VOTES_CHANGE, lang, &[("at", &words::moment(at))]));
    // Two quorums of the same phase often do not need to overlap.
    let is_majority = |rule: &Rule| rule.thresholds().into_iter().all(|votes| 2 * votes > rule.total().0);
    let meet = plain(match (scenario.quorums.is_none() && rules.iter().all(is_majority), rules.len()) {
        (false, _) => words::NEEDED_MEET,
        (true, 1) => words::ALL_MEET,
        (true, _) => words::MEET_IN_GROUPS,
    });
    let is_brief = essential.is_empty() && survives.is_some() && host.read(Session::is_live);
    said(
        if essential.is_empty() { "good" } else { "warn" },
        false,
        (!is_brief)
            .then_some(meet)
            .into_iter()
            .chain(survives)
            .chain(change)
            .collect::<Vec<_>>()
            .join(lang.marks().space),
    )
}

impl Outlook {
    /// Returns whether the text rates the quorum configuration as good, risky or bad, rather than being a neutral note.
    pub(super) const fn has_verdict(&self) -> bool {
        !self.class.is_empty()
    }

    /// Renders the button that restores the default thresholds, if custom thresholds are in use and the verdict is bad.
    pub(super) fn mend(&self, host: &Host, lang: Lang) -> Option<Html> {
        let text = self
            .usual
            .filter(|_| self.class == "bad" && host.read(|session| session.may_edit("thresholds")))?;
        let host = host.clone();
        let onclick = move |_| {
            // This button is about to disappear. Focus a segment first, in case no threshold marker is focusable.
            dom::focus(".votes-part");
            dom::focus(".votes-mark");
            host.perform(Intent::Unpin);
        };
        Some(html! { <button class="text-button" type="button" {onclick}>{ text.get(lang) }</button> })
    }

    pub(super) fn view(&self, host: &Host, lang: Lang) -> Html {
        // Showing a failure opens another scenario, which a goal or an embed may forbid.
        let show = (self.can_break && host.read(Session::may_rename)).then(|| {
            let host = host.clone();
            html! { <button class="btn primary" type="button" onclick={move |_| host.show_failure()}>{ words::SHOW_BREAK.get(lang) }</button> }
        });
        html! { <div class={classes!("votes-outlook", self.class)}><p role="status">{ &self.text }</p>{ for show }</div> }
    }
}

//! Summarises what the votes guarantee in every run: whether quorums overlap, and how many crashes the cluster
//! tolerates.

use crate::host::Host;
use crate::words::{self, localize};
use quorate::model::{Lang, NodeId, NodeSet, Rule, Text};
use quorate::quorum::crash_tolerance_by_weight;
use quorate::scenario::Scenario;
use quorate::session::Session;
use yew::prelude::*;

pub(super) struct QuorumGuarantees {
    text: String,
    /// The CSS class: `good`, `warn`, `bad`, or none.
    css_class: &'static str,
    /// Whether the quorums are unsafe, so that a counterexample search could find a safety violation.
    can_violate_safety: bool,
}

pub(super) fn describe_guarantees(host: &Host, scenario: &Scenario, lang: Lang) -> QuorumGuarantees {
    let (spec, rules) = (scenario.spec(), scenario.rules());
    let summary =
        |css_class, can_violate_safety, text| QuorumGuarantees { text, css_class, can_violate_safety };
    let plain = |text: Text| text.get(lang).to_owned();
    let votes = scenario.votes();
    let needed = votes.thresholds().into_iter().max().unwrap_or(0);
    if spec.phases.is_empty() {
        return summary("", false, plain(words::NO_FIXED_QUORUM));
    } else if scenario.quorums.is_none() && votes.total().0 == 0 {
        return summary("bad", false, plain(words::NO_VOTES));
    } else if scenario.quorums.is_none() && needed > votes.total().0 {
        let values = [("n", &*needed.to_string()), ("total", &*votes.total().to_string())];
        return summary("bad", false, localize(words::TOO_FEW_VOTES, lang, &values));
    } else if scenario.find_disjoint_quorums().is_some() {
        return summary("bad", true, plain(words::CAN_MISS));
    } else if spec.phases.iter().all(|phase| phase.is_unanimous()) {
        return summary("", false, plain(words::ALL_NEEDED));
    } else if spec.must_meet.is_empty() {
        return summary("", false, plain(words::NEED_NOT_MEET));
    }
    let named = |text: Text, node: Option<NodeId>| {
        localize(text, lang, &[("node", &node.map(|node| host.node_name(node)).unwrap_or_default())])
    };
    let forker = host.lazy().and_then(|lazy| (lazy.node_that_can_fork_alone)(scenario));
    if forker.is_some() {
        return summary("bad", true, named(words::FORKS_ALONE, forker));
    }
    // The rest is about a cluster without faults. It would mislead where faults are added live.
    if host.read(Session::are_actions_live) {
        return summary("", false, String::new());
    }
    let phases: Vec<usize> = (0..spec.phases.len()).collect();
    let by_votes = rules.iter().filter(|rule| rule.phase_exprs().is_empty());
    let mut essential = NodeSet::EMPTY;
    let tolerated = by_votes.map(|rule| {
        let survival = crash_tolerance_by_weight(rule, &phases);
        essential = essential.or(rule.voters().minus(survival.single));
        survival.any
    });
    let survives = tolerated.min().map(|any| match any {
        0 => localize(
            if essential.len() == 1 { words::NEEDS_NODE } else { words::NEEDS_NODES },
            lang,
            &[("node", &host.format_node_list(essential, lang))],
        ),
        1 => plain(words::OUTLIVES_ONE),
        _ => localize(words::OUTLIVES, lang, &[("n", &any.to_string())]),
    });
    let change = scenario.changes.iter().map(|change| change.at).min();
    let change = change.map(|at| localize(words::VOTES_CHANGE, lang, &[("at", &words::format_time(at))]));
    // Two quorums of the same phase often do not need to overlap.
    let is_majority = |rule: &Rule| rule.thresholds().into_iter().all(|votes| 2 * votes > rule.total().0);
    let meet = plain(match (scenario.quorums.is_none() && rules.iter().all(is_majority), rules.len()) {
        (false, _) => words::NEEDED_MEET,
        (true, 1) => words::ALL_MEET,
        (true, _) => words::MEET_IN_GROUPS,
    });
    let sentences = Vec::from_iter([meet].into_iter().chain(survives).chain(change));
    summary(if essential.is_empty() { "good" } else { "warn" }, false, sentences.join(lang.marks().space))
}

impl QuorumGuarantees {
    /// Returns whether the text rates the quorum configuration as good, risky or bad, rather than being a neutral note.
    pub(super) const fn has_verdict(&self) -> bool {
        !self.css_class.is_empty()
    }

    pub(super) fn view(&self, host: &Host, lang: Lang) -> Html {
        let mut note =
            host.read(|session| session.status()?.change_note.clone()).filter(|_| host.are_votes_live());
        // In Present mode, the steps show what becomes of a pending change, so the note must not give that away.
        if let Some(note) =
            note.as_mut().filter(|note| note.is_pending && host.read(|session| session.live_step().is_some()))
        {
            (note.text, note.is_warning) = (words::CHANGE_NEEDS_BOTH.into(), false);
        }
        // The note has its own warning about quorums that need not overlap.
        let own = (!(self.can_violate_safety && note.as_ref().is_some_and(|note| note.is_warning)))
            .then_some(self.text.as_str());
        let sentences =
            note.iter().map(|note| note.text.get(lang)).chain(own.filter(|text| !text.is_empty()));
        let text = Vec::from_iter(sentences).join(lang.marks().space);
        let (text, class) = match &note {
            Some(note) => (
                host.apply_names(&text),
                if note.is_warning && self.css_class.is_empty() { "warn" } else { self.css_class },
            ),
            None => (text, self.css_class),
        };
        // Showing a failure opens another scenario, which a goal or an embed may forbid.
        let show = (self.can_violate_safety && note.is_none() && host.read(Session::may_rename)).then(|| {
            html! { <button class="btn primary" type="button" onclick={host.callback(|host, _: MouseEvent| host.find_counterexample())}>{ words::SHOW_BREAK.get(lang) }</button> }
        });
        html! { <div class={classes!("votes-outlook", class)}><p role="status">{ text }</p>{ for show }</div> }
    }
}

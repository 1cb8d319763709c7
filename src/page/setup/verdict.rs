//! Describes the safety and fault tolerance of the weights and thresholds. The verdict covers only the quorum rule.
//! If the run fails despite a safe rule, the verdict says so and omits the check mark.

use super::byzantine_verdict::ByzantineVerdict;
use super::{SetupSectionProps, render_slider_row};
use crate::controls::SliderScale;
use crate::controls::icons::{Icon, icon};
use crate::controls::terms::render_with_tooltips;
use crate::host::Host;
use crate::words::{self, localize};
use quorate::model::{Lang, NodeSet, Spec};
use quorate::quorum::{self, PhasePairOverlap, Rule};
use quorate::verdict::Finding;
use yew::prelude::*;

/// The probability that a node is up, at each position of the slider.
const NODE_UP_PROBABILITIES: [f64; 9] = [0.5, 0.8, 0.9, 0.95, 0.98, 0.99, 0.995, 0.999, 0.9999];

/// Shows the verdict on the quorum rule, or one verdict per group if groups decide separately.
#[component]
pub(super) fn QuorumVerdicts(props: &SetupSectionProps) -> Html {
    let (scenario, lang) = (&props.scenario.0, props.lang);
    let (rules, spec) = (scenario.rules(), scenario.spec());
    let (groups, trouble) = (rules.len() > 1, props.trouble);
    let each = rules.into_iter().enumerate().map(|(place, rule)| {
        let group = groups.then(|| rule.voters());
        html! { <RuleVerdict key={place} host={props.host.clone()} {rule} {group} spec={SpecById(spec)} {trouble} {lang} /> }
    });
    let change = scenario.changes.iter().map(|change| change.at).min();
    let change = change.map(|at| {
        html! { <p class="hint">{ localize(words::VOTES_CHANGE, lang, &[("at", &words::format_time(at))]) }</p> }
    });
    html! { <>if spec.byzantine.is_some() { <ByzantineVerdict ..props.clone() /> }{ for each }{ for change }</> }
}

/// A protocol spec that is compared by its ID.
#[derive(Clone, Copy)]
pub(crate) struct SpecById(pub(crate) &'static Spec);

impl PartialEq for SpecById {
    fn eq(&self, other: &Self) -> bool {
        self.0.id == other.0.id
    }
}

#[derive(Clone, PartialEq, Properties)]
struct RuleVerdictProps {
    host: Host,
    rule: Rule,
    /// The group of nodes that the quorum rule applies to, or `None` for all nodes.
    group: Option<NodeSet>,
    spec: SpecById,
    trouble: Option<Finding>,
    lang: Lang,
}

#[component]
fn RuleVerdict(props: &RuleVerdictProps) -> Html {
    let RuleVerdictProps { host, rule, group, spec: SpecById(spec), trouble, lang } = props;
    let (lang, among) = (*lang, group.unwrap_or(NodeSet::full(rule.nodes())));
    let up = use_state(|| 5u64);
    let pairs: Vec<_> = spec.must_meet.iter().map(|pair| (pair.a, pair.b)).collect();
    let analysis = use_memo((rule.clone(), pairs), |(rule, pairs)| quorum::verdict(rule, pairs));
    let impossible = analysis.phases.iter().position(|phase| !phase.possible);
    let safe = analysis.is_safe();

    let mut heads = overlap_statements(props, &analysis);
    let mut notes: Vec<String> = Vec::new();
    let quorums = rule.phases() > 0;
    if let Some(phase) = impossible {
        let total = rule.total().to_string();
        let name = spec
            .phases
            .get(phase)
            .map_or_else(String::new, |word| words::mid_sentence_case(word.name.get(lang)));
        heads.insert(
            0,
            (localize(words::IMPOSSIBLE, lang, &[("phase", &name), ("total", &total)]), String::new()),
        );
    }
    if quorums && impossible.is_none() {
        notes.push(describe_crash_tolerance(host, &analysis.survival, among, lang));
        notes.extend(describe_smallest_quorums(host, &analysis, spec, lang));
    }
    if quorums {
        notes.extend(describe_powerless_nodes(host, &analysis, among, lang));
    }

    let p = NODE_UP_PROBABILITIES.get(*up as usize).copied().unwrap_or(0.99);
    let every: Vec<usize> = (0..rule.phases()).collect();
    let availability = quorum::availability(rule, &every, p);
    let set_up = Callback::from(move |(place, _): (u64, u32)| up.set(place));
    let up_text = format!("{} %", words::format_number(p * 100.0, 2));
    let place = NODE_UP_PROBABILITIES.iter().position(|known| *known == p).unwrap_or(0) as u64;
    let scale = SliderScale::Linear { min: 0, max: NODE_UP_PROBABILITIES.len() as u64 - 1 };
    let good = safe && impossible.is_none();
    let fine = |head: &(String, String)| {
        good || analysis
            .meetings
            .iter()
            .any(|pair| pair.meeting.meets && describe_overlap(host, pair, spec, lang) == head.0)
    };
    let aside = trouble.filter(|_| good).map(|finding| {
        localize(words::RULE_ALONE, lang, &[("run", &words::findings::describe_finding(finding, lang))])
    });
    let (class, mark) = match (good, &aside) {
        (false, _) => ("bad", Icon::Cross),
        (true, None) => ("good", Icon::Check),
        (true, Some(_)) => ("aside", Icon::BalanceScale),
    };
    notes.extend(aside);
    let heads = heads.iter().map(|head| html! {
        <li key={head.0.clone()} class={fine(head).then_some("fine")}>{ render_with_tooltips(&host.format_author_text(&head.0), lang) }<small>{ head.1.clone() }</small></li>
    });
    let notes = notes.iter().map(|note| html! { <li key={note.clone()}>{ note }</li> });
    html! {
        <div class="verdict-block">
            if let Some(group) = group {
                <p>{ localize(words::AMONG, lang, &[("nodes", &host.format_node_list(*group, lang))]) }</p>
            }
            <div class={classes!("verdict", class)} role="status">
                { icon(mark) }
                <div>
                    <ul class="verdict-heads">{ for heads }</ul>
                    <ul class="verdict-notes">{ for notes }</ul>
                </div>
            </div>
            if quorums {
                { render_slider_row(host, None, words::AVAILABILITY.get(lang), place, up_text, scale, set_up) }
                <p class="alive">{ describe_availability(availability, lang) }</p>
            }
        </div>
    }
}

/// Returns a statement and its consequence for each pair of phases whose quorums must overlap. Violations come first.
fn overlap_statements(props: &RuleVerdictProps, analysis: &quorum::QuorumAnalysis) -> Vec<(String, String)> {
    let RuleVerdictProps { host, rule, spec: SpecById(spec), .. } = props;
    let lang = props.lang;
    let mut heads: Vec<(String, String)> = Vec::new();
    let pairs = || analysis.meetings.iter().zip(spec.must_meet);
    for (pair, must) in pairs().filter(|(pair, _)| !pair.meeting.meets) {
        heads.push((
            describe_overlap(host, pair, spec, lang),
            localize(words::SO_WRONG, lang, &[("why", must.why.get(lang))]),
        ));
    }
    for (pair, _) in pairs().filter(|(pair, _)| pair.meeting.meets) {
        let note = if pair.meeting.rule_holds || !rule.phase_exprs().is_empty() {
            String::new()
        } else {
            describe_threshold_sum(pair, rule, lang)
        };
        heads.push((describe_overlap(host, pair, spec, lang), note));
    }
    if rule.phases() == 0 {
        heads.push((words::NO_QUORUMS.get(lang).to_owned(), String::new()));
    } else if heads.is_empty() {
        heads.push((words::NOTHING_MUST_MEET.get(lang).to_owned(), String::new()));
    }
    heads
}

fn describe_overlap(host: &Host, pair: &PhasePairOverlap, spec: &Spec, lang: Lang) -> String {
    let name = |phase: usize| {
        spec.phases.get(phase).map_or_else(String::new, |word| words::mid_sentence_case(word.name.get(lang)))
    };
    let (a, b) = (&*name(pair.a), &*name(pair.b));
    match (&pair.meeting.disjoint, pair.a == pair.b) {
        (None, true) => localize(words::MEET_SELF, lang, &[("a", a)]),
        (None, false) => localize(words::MEET_BOTH, lang, &[("a", a), ("b", b)]),
        (Some((one, other)), same) => {
            let (one, other) = (host.format_node_set(*one), host.format_node_set(*other));
            let text = if same { words::APART_SELF } else { words::APART_BOTH };
            localize(text, lang, &[("one", &one), ("other", &other), ("a", a), ("b", b)])
        }
    }
}

fn describe_threshold_sum(pair: &PhasePairOverlap, rule: &Rule, lang: Lang) -> String {
    let [r, w, total] = [rule.threshold(pair.a), rule.threshold(pair.b), rule.total()].map(|n| n.to_string());
    localize(words::RULE_NOTE, lang, &[("r", &r), ("w", &w), ("total", &total)])
}

fn describe_crash_tolerance(
    host: &Host,
    survival: &quorum::QuorumCrashTolerance,
    among: NodeSet,
    lang: Lang,
) -> String {
    let largest = survival.largest.and(among);
    let (any, n) = (survival.any as usize, survival.any.to_string());
    let nodes = host.format_node_list(largest, lang);
    let text = match (any, largest.len()) {
        (0, 0) => words::SURVIVES_NONE,
        (0, 1) => words::SURVIVES_SOME,
        (0, _) => words::SURVIVES_SOME_TOGETHER,
        (1, 1) => words::SURVIVES_ANY_ONE,
        (1, _) => words::SURVIVES_ANY_ONE_AND,
        (any, most) if most > any => words::SURVIVES_ANY_AND,
        _ => words::SURVIVES_ANY,
    };
    localize(text, lang, &[("n", &n), ("nodes", &nodes)])
}

fn describe_smallest_quorums(
    host: &Host,
    analysis: &quorum::QuorumAnalysis,
    spec: &Spec,
    lang: Lang,
) -> Vec<String> {
    let set_text = |phase: &quorum::PhaseAnalysis| {
        let first = host.format_node_sum(phase.smallest.first().copied().unwrap_or(NodeSet::EMPTY));
        let others = phase.smallest.len().saturating_sub(1);
        match (others, phase.smallest_more) {
            (0, _) => first,
            (_, true) => localize(words::OR_MANY, lang, &[("set", &first)]),
            (n, false) => localize(words::OR_OTHERS, lang, &[("set", &first), ("n", &n.to_string())]),
        }
    };
    let alike = analysis
        .phases
        .windows(2)
        .all(|pair| pair[0].threshold == pair[1].threshold && pair[0].smallest == pair[1].smallest);
    if alike {
        let first = analysis.phases.first().map(set_text);
        return first.map(|set| localize(words::SMALLEST, lang, &[("set", &set)])).into_iter().collect();
    }
    let each = analysis.phases.iter().zip(spec.phases);
    each.map(|(phase, word)| {
        localize(
            words::SMALLEST_TO,
            lang,
            &[("phase", &words::mid_sentence_case(word.name.get(lang))), ("set", &set_text(phase))],
        )
    })
    .collect()
}

/// Returns a sentence that lists the nodes whose votes never matter in any phase, or `None` if there are no such nodes.
fn describe_powerless_nodes(
    host: &Host,
    analysis: &quorum::QuorumAnalysis,
    among: NodeSet,
    lang: Lang,
) -> Option<String> {
    let mut phases = analysis.phases.iter().filter(|phase| phase.possible);
    let first = phases.next()?.idle;
    let idle = phases.fold(first, |idle, phase| idle.and(phase.idle)).and(among);
    (!idle.is_empty())
        .then(|| localize(words::IDLE_ONE, lang, &[("nodes", &host.format_node_list(idle, lang))]))
}

fn describe_availability(availability: f64, lang: Lang) -> String {
    let percent = if availability >= 1.0 - 1e-12 {
        // Availability is never exactly 100 %, but any further nines are lost to rounding.
        "> 99.9999999999 %".to_owned()
    } else if availability >= 0.9999 {
        // Shows as many decimals as there are nines, and one more.
        let nines = (-(1.0 - availability).log10()).floor() as usize;
        format!("{:.*} %", nines - 1, availability * 100.0)
    } else {
        format!("{} %", words::format_number(availability * 100.0, 2))
    };
    let text = localize(words::ALIVE, lang, &[("percent", &percent)]);
    let seconds = (1.0 - availability) * 365.25 * 86_400.0;
    let (unit, n) = match seconds {
        s if s < 1.0 => return format!("{text}{}", lang.marks().stop),
        s if s < 120.0 => (words::SECONDS, s),
        s if s < 7_200.0 => (words::MINUTES, s / 60.0),
        s if s < 172_800.0 => (words::HOURS, s / 3_600.0),
        s => (words::DAYS, s / 86_400.0),
    };
    let time = localize(unit, lang, &[("n", &words::format_number(n, usize::from(n < 10.0)))]);
    let down = localize(words::DOWN_YEAR, lang, &[("time", &time)]);
    localize(words::ALIVE_DOWN, lang, &[("alive", &text), ("down", &down)])
}

/// Prevents a mouse press from taking the focus away from the current slider. Otherwise, the text shown for the
/// focused slider would disappear and shift the button away from the pointer.
#[allow(clippy::needless_pass_by_value, reason = "a listener owns its event")]
pub(super) fn keep_focus(event: MouseEvent) {
    event.prevent_default();
}

//! Shows the status of every property at the playhead.

use super::Tab;
use super::promises::Promises;
use crate::controls::icons::{Icon, icon};
use crate::controls::terms::explained;
use crate::host::{Host, PanelProps};
use crate::lesson::Claims;
use crate::platform::dom;
use crate::words::{self, say};
use quorate::model::{Fate, Lang, NodeSet, PropertyKind, Standing as Stands, Text, Time, Witness};
use quorate::session::{Action, Selection, Session, Side};
use quorate::sim::Cluster;
use quorate::verdict::Finding;
use quorate::view::{Badge, Check, Face, behind, turning_point};
use yew::prelude::*;

/// The element ID of the card for the selected violation or missed deadline.
const CHOSEN: &str = "chosen-check";

/// A property and its status at the playhead.
#[derive(Clone, PartialEq)]
struct Seen {
    stands: Stands,
    check: Check,
    /// The lagging nodes, if they are the only reason that the property missed its deadline.
    behind: Option<NodeSet>,
    /// Whether the property missed its deadline although the cluster is not stuck.
    is_harmless: bool,
    /// Whether the property was skipped because it does not apply to the run.
    is_skipped: bool,
    /// The time at which the property's result is determined, and the evidence if it is violated or misses its
    /// deadline.
    turn: Option<(Time, Option<Witness>)>,
}

impl Seen {
    fn face(&self) -> Face {
        if self.is_harmless { Face::Open } else { self.check.face() }
    }

    fn sign(&self) -> Icon {
        if self.is_harmless { Icon::Clock } else { sign(self.check) }
    }
}

fn seen(session: &Session) -> Vec<Seen> {
    let (run, frame) = (session.run(), session.frame());
    let is_skipped = |stands: &Stands| {
        run.undecided().iter().any(|doubt| doubt.property == stands.word && doubt.is_skipped())
    };
    let of = |stands: Stands| Seen {
        check: Check::of(&stands, run, frame),
        behind: behind(&stands, run),
        is_harmless: matches!(stands.fate, Fate::Stuck(place) if !quorate::check::is_stuck(run, &run.stuck()[place])),
        is_skipped: is_skipped(&stands),
        turn: turning_point(&stands, run)
            .filter(|_| !is_skipped(&stands))
            .map(|(at, witness)| (at, witness.cloned())),
        stands,
    };
    run.standings().into_iter().map(of).collect()
}

/// Returns the selection that highlights a property's violation or missed deadline.
const fn selected_by(fate: Fate) -> Selection {
    match fate {
        Fate::Broken(place) => Selection::Violation(place),
        Fate::Stuck(place) => Selection::Stuck(place),
        Fate::Open | Fate::True { .. } => Selection::Nothing,
    }
}

fn jump(host: &Host, fate: Fate, at: Time) -> Callback<MouseEvent> {
    let host = host.clone();
    Callback::from(move |_| go_to(&host, fate, at))
}

/// Moves the playhead to the event that decides a property, and selects it.
fn go_to(host: &Host, fate: Fate, at: Time) {
    host.act(Action::Pause);
    host.act(Action::Seek(at));
    if let Fate::True { at: when, event, .. } = fate
        && when == at
    {
        // Other events may have the same timestamp, so seek to the exact trace record.
        let record = host.read(|session| {
            let trace = session.run().trace();
            trace.event(event).first().map(|_| trace.records_until(event - 1))
        });
        if let Some(record) = record {
            host.act(Action::SeekRecord(record));
        }
    }
    if selected_by(fate) != Selection::Nothing {
        host.act(Action::Select(selected_by(fate)));
    }
}

/// A small button that shows the run's verdict. Clicking it opens the Checks tab and jumps to the violation, if any.
#[component]
pub(crate) fn ChecksPill(props: &PanelProps) -> Html {
    let PanelProps { host, lang, .. } = props;
    let lang = *lang;
    let (badge, goal, computed) = host.read(|session| {
        let (here, beside) = match session.focus() {
            Side::First => (Side::First, Side::Second),
            Side::Second => (Side::Second, Side::First),
        };
        let own = (here, session.focused(), session.focused().badge());
        // If there are two runs, the one with the worse outcome is shown.
        let other = session.lab(beside).map(|lab| (beside, lab, lab.badge()));
        let (side, lab, badge) = other.filter(|(.., other)| other.outcome() < own.2.outcome()).unwrap_or(own);
        let goal = badge.finding.map(|finding| (side, decided_at(finding, lab.run())));
        (badge, goal, session.computing().is_none())
    });
    let click = {
        let host = host.clone();
        Callback::from(move |_: MouseEvent| {
            if let Some((side, (fate, at))) = goal {
                host.act(Action::Look(side));
                go_to(&host, fate, at);
            }
            host.reveal(Tab::Checks);
        })
    };
    let text = words::findings::badge(&badge, computed, lang);
    let loss = if badge.also_loses { words::AND_LOST.get(lang) } else { "" };
    let whole = AttrValue::from(text.clone() + loss);
    let count = match badge.finding {
        Some(_) => (1 + badge.others).to_string(),
        None if badge.unchecked > 0 => format!("{}/{}", badge.properties, badge.properties + badge.unchecked),
        None => badge.properties.to_string(),
    };
    html! {
        <button class={classes!("pill", "checks-pill", class(badge.face))} type="button" aria-label={whole.clone()} title={whole} onclick={click}>
            { icon(mark(badge.face)) }
            <span class="not-phone">{ text }<span class="checks-loss">{ loss }</span></span>
            <span class="phone-only">{ count }</span>
        </button>
    }
}

/// Returns the status of a finding's property, if it has one, and the time at which the finding is decided.
fn decided_at(finding: Finding, run: &dyn Cluster) -> (Fate, Time) {
    let stands = run.standings().into_iter().find(|stands| Some(stands.word) == finding.property());
    let turn = stands.and_then(|stands| Some((stands.fate, turning_point(&stands, run)?.0)));
    turn.unwrap_or((Fate::Open, run.computed()))
}

const fn mark(face: Face) -> Icon {
    match face {
        Face::Good | Face::Open => Icon::Check,
        Face::Bad => Icon::Cross,
        Face::Later => Icon::Clock,
        Face::Unknown => Icon::Help,
    }
}

/// Renders the run's problems that do not belong to any checked property, and a note on skipped checks.
fn at_end(session: &Session, lang: Lang) -> Html {
    let (verdict, run) = (session.focused().verdict(), session.run());
    let of_end = verdict.findings.iter().filter(|finding| finding.property().is_none());
    let item = |finding: &Finding| {
        let (face, text) =
            (Badge::face_of(*finding, run, session.frame()), words::findings::sentence(*finding, lang));
        html! { <li class={classes!("check", class(face))}>{ icon(mark(face)) }<span>{ text }</span></li> }
    };
    let unchecked = words::findings::unchecked(session, lang).map(|text| {
        html! { <li class="check unknown">{ icon(Icon::Help) }<span>{ text }</span></li> }
    });
    let items: Vec<Html> = of_end.map(item).chain(unchecked).collect();
    html! { <div>if !items.is_empty() { <ul class="check-group">{ for items }</ul> }</div> }
}

const fn class(face: Face) -> &'static str {
    match face {
        Face::Good => "good",
        Face::Bad => "bad",
        Face::Later => "later",
        Face::Open => "open",
        Face::Unknown => "unknown",
    }
}

const fn sign(check: Check) -> Icon {
    match check {
        Check::Holds | Check::Came(_) => Icon::Check,
        Check::Broken(_) => Icon::Cross,
        Check::Stuck(_) => Icon::Halt,
        Check::Breaks(_) | Check::WillBeStuck(_) | Check::Comes(_) | Check::Waits(_) => Icon::Clock,
        Check::NotJudged(_) | Check::Never => Icon::Dash,
        Check::Undecided(_) | Check::Partly(_) => Icon::Help,
    }
}

fn state(host: &Host, seen: &Seen, lang: Lang) -> String {
    let (text, at) = seen.check.text(seen.stands.kind);
    let text = if seen.is_harmless { words::ONLY_LATE } else { text };
    let text = if seen.is_skipped { words::NOT_CHECKED } else { text };
    let (text, nodes) =
        seen.behind.map_or((text, String::new()), |nodes| (words::LEFT_BEHIND, host.listed(nodes, lang)));
    say(text, lang, &[("at", &at.map(words::moment).unwrap_or_default()), ("nodes", &nodes)])
}

/// A compact property list for the Why tab. It shows the safety properties and any property that missed its deadline.
#[component]
pub(crate) fn Brief(props: &PanelProps) -> Html {
    let lang = props.lang;
    let all = props.host.read(seen);
    let of_note = |seen: &&Seen| match (seen.stands.kind, seen.stands.fate) {
        (PropertyKind::Always, _) | (_, Fate::Stuck(_)) => true,
        (_, Fate::Open | Fate::Broken(_) | Fate::True { .. }) => false,
    };
    let line = |seen: &Seen| {
        let state = state(&props.host, seen, lang);
        let later = if seen.check == Check::Holds { String::new() } else { state.clone() };
        html! {
            <li key={seen.stands.word.id} class={classes!("check", class(seen.face()))} title={state.clone()}>
                { icon(seen.sign()) }
                <span>{ words::capital(seen.stands.word.name.get(lang)) }</span>
                <span class="unseen">{ state }</span>
                <small aria-hidden="true">{ later }</small>
            </li>
        }
    };
    html! {
        <section class="part" aria-label={words::CHECKS_TITLE.get(lang)}>
            <h2>{ words::CHECKS_TITLE.get(lang) }</h2>
            <ul class="checks">{ for all.iter().filter(of_note).map(line) }</ul>
            { props.host.read(|session| at_end(session, lang)) }
        </section>
    }
}

/// The groups of properties, in the order in which they are shown.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Group {
    Always,
    Clients,
    Eventually,
    Sometimes,
}

impl Group {
    const ALL: [Self; 4] = [Self::Always, Self::Clients, Self::Eventually, Self::Sometimes];

    const fn of(stands: &Stands) -> Self {
        match stands.kind {
            PropertyKind::Always if stands.of_clients => Self::Clients,
            PropertyKind::Always => Self::Always,
            PropertyKind::Eventually => Self::Eventually,
            PropertyKind::Sometimes => Self::Sometimes,
        }
    }

    const fn name(self) -> Text {
        match self {
            Self::Always => words::ALWAYS,
            Self::Clients => words::SEEN_BY_CLIENTS,
            Self::Eventually => words::EVENTUALLY,
            Self::Sometimes => words::SOMETIMES,
        }
    }
}

/// All properties with their descriptions and status, and the witness of each violation.
#[component]
pub(crate) fn Checks(props: &PanelProps) -> Html {
    let lang = props.lang;
    let (all, computed, calm, selected) = props.host.read(|session| {
        let run = session.run();
        (seen(session), run.computed(), run.plan().calm_from(run.end()), session.selection())
    });
    use_effect_with(selected, |_| dom::scroll_into_sight(CHOSEN));
    let group = |group: Group| {
        let of_it = || all.iter().filter(|seen| Group::of(&seen.stands) == group);
        if of_it().next().is_none() && group != Group::Clients {
            return html! { <div key={group.name().en} /> };
        }
        let hint = match group {
            Group::Always => say(words::CHECKED_TO, lang, &[("at", &words::moment(computed))]),
            Group::Clients => words::CLIENTS_HINT.get(lang).to_owned(),
            Group::Eventually if calm == Time(0) => words::CALM_ALWAYS.get(lang).to_owned(),
            Group::Eventually => say(words::CALM_FROM, lang, &[("at", &words::moment(calm))]),
            Group::Sometimes => words::SOMETIMES_HINT.get(lang).to_owned(),
        };
        html! {
            <section key={group.name().en} class="check-group" aria-label={group.name().get(lang)}>
                <h2>{ group.name().get(lang) }</h2>
                <p class="hint">{ hint }</p>
                <ul class="cards">{ for of_it().map(|seen| card(props, seen, selected)) }</ul>
                if group == Group::Clients {
                    <Promises ..props.clone() />
                }
            </section>
        }
    };
    html! {
        <section class="part" aria-label={words::CHECKS_TITLE.get(lang)}>
            { props.host.read(|session| at_end(session, lang)) }
            if all.is_empty() {
                <p class="hint">{ words::NO_CHECKS.get(lang) }</p>
            }
            { for Group::ALL.into_iter().map(group) }
            if !props.host.read(Session::plays_recording) { <Claims ..props.clone() /> }
        </section>
    }
}

fn card(props: &PanelProps, seen: &Seen, selected: Selection) -> Html {
    let lang = props.lang;
    let Seen { stands, .. } = seen;
    let own = selected_by(stands.fate);
    let chosen = own != Selection::Nothing && own == selected;
    let point = stands.kind == PropertyKind::Sometimes;
    let classes = classes!(
        "card",
        "property",
        class(seen.face()),
        chosen.then_some("chosen"),
        point.then_some("point"),
        (stands.kind != PropertyKind::Always).then_some("timed")
    );
    html! {
        <li key={stands.word.id} id={chosen.then_some(CHOSEN)} class={classes}>
            <div class="check">
                { icon(seen.sign()) }
                <b>{ words::capital(stands.word.name.get(lang)) }</b>
                <span class="state">{ state(&props.host, seen, lang) }</span>
                <span class="check-jump">{ came(props, seen) }</span>
            </div>
            <p>{ explained(&props.host.named(&words::capital(stands.word.statement.get(lang))), lang) }</p>
            <p class="unpromised">{ unpromised(props, stands) }</p>
            <div>{ witness(props, seen) }</div>
        </li>
    }
}

/// Explains why the protocol does not guarantee a property. Returns an empty string if it does.
fn unpromised(props: &PanelProps, stands: &Stands) -> String {
    if stands.promised {
        return String::new();
    }
    let lang = props.lang;
    props.host.read(|session| {
        let scenario = session.focused().scenario();
        let plan = scenario.plan();
        if let Some(why) = scenario.entry.unmet(stands.word.id, &plan, &scenario.settings) {
            return say(words::NOT_PROMISED_HERE, lang, &[("why", &why.get(lang).replace('`', ""))]);
        }
        let Some(known) =
            scenario.entry.unpromised(stands.word.id).filter(|_| scenario.entry.tolerates(&plan))
        else {
            let why = scenario.spec().byzantine.map_or(words::NOT_WITH_LIARS, |_| words::TOO_MANY_LIARS);
            return why.get(lang).to_owned();
        };
        let text = say(words::NOT_PROMISED, lang, &[("why", &words::capital(known.why.get(lang)))]);
        if known.assumes.is_empty() {
            return text;
        }
        let list = |texts: Vec<Text>| {
            let texts: Vec<&str> = texts.into_iter().map(|text| text.get(lang)).collect();
            texts.join(lang.marks().list)
        };
        let assumed = list(known.assumes.iter().map(|one| one.text()).collect());
        let broken =
            list(known.assumes.iter().filter_map(|one| one.broken_by(&plan, &scenario.settings)).collect());
        let said = if broken.is_empty() { words::ASSUMED } else { words::ASSUMED_IN_VAIN };
        say(said, lang, &[("text", &text), ("assumed", &assumed), ("broken", &broken)])
    })
}

/// Renders a button that jumps to the time at which a property became true.
fn came(props: &PanelProps, seen: &Seen) -> Html {
    let Some((at, None)) = seen.turn else { return html! { <span /> } };
    let name = say(
        words::GO_TO_POINT,
        props.lang,
        &[("name", seen.stands.word.name.get(props.lang)), ("at", &words::moment(at))],
    );
    html! {
        <button class="btn small" type="button" title={name.clone()} aria-label={name} onclick={jump(&props.host, seen.stands.fate, at)}>{ words::GO.get(props.lang) }</button>
    }
}

fn witness(props: &PanelProps, seen: &Seen) -> Html {
    let lang = props.lang;
    let Some((at, Some(witness))) = &seen.turn else { return html! { <span /> } };
    let quorums = witness.quorums.map(|(one, other)| {
        html! {
            <p class="two-quorums">
                { words::TWO_QUORUMS.get(lang) }{ lang.marks().colon }<b>{ props.host.braced(one) }</b>{ " · " }<b>{ props.host.braced(other) }</b>
            </p>
        }
    });
    let nodes = (witness.nodes != NodeSet::EMPTY)
        .then(|| say(words::CONCERNS, lang, &[("nodes", &props.host.listed(witness.nodes, lang))]));
    let go = match seen.stands.kind {
        PropertyKind::Eventually => words::JUMP_TO_STUCK,
        PropertyKind::Always | PropertyKind::Sometimes => words::JUMP_TO,
    };
    html! {
        <div class="witness">
            <p>{ props.host.named(&witness.sentence(lang)) }</p>
            <div>{ quorums }</div>
            <small>{ nodes }</small>
            <div><button class="btn small" type="button" onclick={jump(&props.host, seen.stands.fate, *at)}>{ go.get(lang) }</button></div>
        </div>
    }
}

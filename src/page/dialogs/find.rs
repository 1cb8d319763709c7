//! The tab for finding a counterexample. It tries random schedules based on the open scenario, and shrinks the
//! first one that violates a property.

use super::search::{
    CopyButton, Figure, SearchProps, button, cancel_button, count, elapsed, figures, heard, rate, subject,
    trouble, unchecked,
};
use crate::controls::Segments;
use crate::controls::icons::{Icon, icon};
use crate::controls::progress::bar;
use crate::host::Host;
use crate::host::searches::{Kind, Search, Searches, Stands, use_searches};
use crate::platform::dom;
use crate::words::{self, say, search as texts};
use quorate::model::{Lang, Text, Time};
use quorate::scenario::{Scenario, Words, from_json, to_json, to_json_pretty, to_link};

use quorate::search::as_test;
use quorate::session::Action;
use quorate::task::{FindOrder, FindReport, Found, Order, Report, Size, Stage};
use yew::prelude::*;

/// The options for the maximum number of schedules to try.
const LIMITS: [u64; 3] = [2_000, 20_000, 100_000];
const USUAL: usize = 1;

#[component]
pub(crate) fn Find(props: &SearchProps) -> Html {
    use_searches(&props.searches);
    let lang = props.panel.lang;
    let limit = use_state(|| if is_script(props) { 0 } else { USUAL });
    let search = props.searches.look(Kind::Find);
    let start = {
        let (searches, host, limit) = (props.searches.clone(), props.panel.host.clone(), *limit);
        Callback::from(move |_: MouseEvent| start(&host, &searches, LIMITS[limit], Scenario::untold))
    };
    use_opening(props, search.as_ref());
    let going = search.as_ref().is_some_and(|search| search.stands == Stands::Going);
    let options = LIMITS.map(|n| AttrValue::from(count(n))).to_vec();
    let pick = {
        let limit = limit.clone();
        Callback::from(move |place| limit.set(place))
    };
    let name = if search.is_none() { texts::FIND_START } else { texts::FIND_AGAIN };
    let primary = search.as_ref().is_none_or(|one| found(one).is_none());
    html! {
        <div class="search-body">
            <p class="lead">{ texts::FIND_LEAD.get(lang) }</p>
            <div>{ search.is_none().then(|| varied(props)) }</div>
            <p class="hint" hidden={!(going && props.searches.opens_failure())}>{ texts::FIND_OPENS.get(lang) }</p>
            <div class="search-form">
                <div class="row wrap">
                    <span class="row-label">{ texts::FIND_LIMIT.get(lang) }</span>
                    <Segments label={texts::FIND_LIMIT.get(lang)} {options} chosen={Some(*limit)} on_pick={pick} />
                    // The button stays the same element, so that it keeps the focus when its meaning changes.
                    { if going { cancel_button(props, Kind::Find) } else { button(lang, name, Icon::Search, primary, start) } }
                </div>
            </div>
            <div>{ search.map(|search| state(props, &search)) }</div>
        </div>
    }
}

/// Returns whether the nodes are scripts, which are slow to search and have no flaws to enable.
fn is_script(props: &SearchProps) -> bool {
    props.panel.host.read(|session| session.focused().scenario().script().is_some())
}

/// Starts a search based on the open scenario, after transforming it with `prepare`.
fn start(host: &Host, searches: &Searches, schedules: u64, around: fn(&Scenario) -> Scenario) {
    let (document, subject) = host.read(|session| {
        let title = |lang| words::title(session, lang);
        (to_json(&around(session.focused().scenario())), Words::each(title))
    });
    let last = searches.look(Kind::Find);
    let seed = following(last.as_ref().map(|last| &*last.order), &document);
    searches.start(Kind::Find, Order::Find(FindOrder { document, seed, schedules }), subject);
}

/// Starts a search whose counterexample opens automatically if the dialog is still open. In a Byzantine
/// fault-tolerant protocol, nodes with enough votes to fork the log are first made Byzantine.
pub(crate) fn start_and_open(host: &Host, searches: &Searches) {
    searches.set_opens_failure(true);
    start(host, searches, LIMITS[USUAL], |scenario| {
        let liars = scenario
            .spec()
            .byzantine
            .and_then(|_| scenario.forkers(&scenario.thirds()))
            .filter(|liars| scenario.has_room_for(*liars));
        liars.map_or_else(|| scenario.untold(), |liars| scenario.with_liars(liars))
    });
}

/// Opens the counterexample found by [`start_and_open`], paused at the violation. It is played from the start
/// instead in a narrated view, or if it is a Byzantine fork, which takes few steps. Nothing opens after the dialog
/// is closed, because that would interrupt the user.
#[hook]
fn use_opening(props: &SearchProps, search: Option<&Search>) {
    let searches = props.searches.clone();
    use_effect_with((), move |()| move || searches.set_opens_failure(false));
    let done = search.filter(|search| search.stands == Stands::Done && props.searches.opens_failure());
    let failure = done.and_then(found).map(|found| (found.document.clone(), Time(found.at_us)));
    let host = props.panel.host.clone();
    use_effect_with(failure, move |failure| {
        if let Some((document, at)) = failure
            && let Ok(scenario) = from_json(document)
        {
            let (at, action, text) = match host.is_told() || scenario.spec().byzantine.is_some() {
                true => (Time(0), Action::Play, texts::FIND_PLAYS),
                false => (*at, Action::Pause, texts::FIND_OPENED),
            };
            host.act(Action::Open(Box::new(scenario), Some(at)));
            host.act(action);
            if host.is_told() {
                host.watch()
            } else {
                host.show_stage()
            }
            host.notify(text.get(host.lang()));
        }
    });
}

/// Returns the seed for the next search, so that repeating a search on the same scenario tries different schedules.
fn following(last: Option<&Order>, document: &str) -> u64 {
    if let Some(Order::Find(order)) = last
        && order.document == document
    {
        return order.seed + 1;
    }
    0
}

fn found(search: &Search) -> Option<&Found> {
    let Some(Report::Find(report)) = search.report.as_deref() else { return None };
    report.found.as_ref()
}

/// Renders a list of what the counterexample search varies between its random schedules, and what it keeps fixed.
fn varied(props: &SearchProps) -> Html {
    let lang = props.panel.lang;
    let flaws = props.panel.host.read(|session| {
        let scenario = session.focused().scenario();
        let on = scenario.spec().flaws.iter().filter(|flaw| scenario.settings.flaw(flaw.id));
        on.map(|flaw| flaw.name.get(lang)).collect::<Vec<_>>()
    });
    let flaws = if flaws.is_empty() {
        texts::FIND_NO_FLAW.get(lang).to_owned()
    } else {
        let names = flaws.join(lang.marks().list);
        say(texts::FIND_FLAWS, lang, &[("names", &names)])
    };
    html! {
        <ul class="plain-list">
            <li>{ texts::FIND_VARIES.get(lang) }</li>
            <li>{ texts::FIND_KEEPS.get(lang) }</li>
            <li hidden={is_script(props)}>{ flaws }</li>
        </ul>
    }
}

fn state(props: &SearchProps, search: &Search) -> Html {
    let lang = props.panel.lang;
    if let Some(why) = trouble(search, lang) {
        return html! { <p class="trouble" role="alert">{ why }</p> };
    }
    let Some(Report::Find(report)) = search.report.as_deref() else {
        let words = if search.stands == Stands::Going { texts::STARTING } else { texts::CANCELLED };
        return html! {
            <div>
                { heard(words.get(lang)) }
                <p class="hint">{ words.get(lang) }</p>
            </div>
        };
    };
    let going = search.stands == Stands::Going;
    let (said, part) = match (going, report.stage, &report.found) {
        (true, Stage::Searching, _) => {
            (texts::FIND_GOING, Some(report.tried as f64 / report.limit.max(1) as f64))
        }
        (true, Stage::Shrinking | Stage::Over, _) => (texts::FIND_SHRINKING, None),
        (false, _, Some(_)) => (texts::FIND_FOUND, None),
        (false, Stage::Over, None) => (texts::FIND_NOTHING, None),
        (false, Stage::Searching | Stage::Shrinking, None) => (texts::FIND_CANCELLED, None),
    };
    let said = say(said, lang, &[("n", &count(report.tried))]);
    html! {
        <div class="search-state">
            { heard(&said) }
            { subject(search, lang) }
            <p class="search-said" aria-hidden="true">{ said.clone() }</p>
            <div class="search-line">{ going.then(|| bar(lang, texts::FIND, part)) }</div>
            { tally(search, report, lang) }
            <div>{ unchecked(props) }</div>
            <div>{ report.found.as_ref().map(|found| result(props, search, report, found)) }</div>
            <div>{ (report.found.is_none()).then(|| never(search, report, lang)) }</div>
        </div>
    }
}

fn tally(search: &Search, report: &FindReport, lang: Lang) -> Html {
    let fired = report.rules.saturating_sub(report.never.len() as u32);
    let rules = say(texts::N_OF_M, lang, &[("n", &fired.to_string()), ("m", &report.rules.to_string())]);
    let mut list = vec![
        Figure(texts::TRIED, count(report.tried)),
        Figure(texts::PER_SECOND, rate(report.tried, search.counted_ms)),
        Figure(texts::RULES_FIRED, rules),
        elapsed(search),
    ];
    if report.undecided > 0 {
        list.push(Figure(texts::FIND_UNDECIDED, count(report.undecided)));
    }
    if report.stage != Stage::Searching {
        list.push(Figure(texts::SHRINK_TRIES, count(report.tries)));
    }
    figures(lang, list)
}

/// Renders the protocol rules that did not fire in any schedule and were therefore not tested.
fn never(search: &Search, report: &FindReport, lang: Lang) -> Html {
    if search.stands == Stands::Going || report.never.is_empty() {
        return html! { <span /> };
    }
    let rule = |[name, cite]: &[String; 2]| {
        html! { <li key={name.clone()}><code>{ name.clone() }</code>{ " · " }{ cite.clone() }</li> }
    };
    html! {
        <details class="fold">
            <summary><h3>{ say(texts::NEVER_FIRED, lang, &[("n", &report.never.len().to_string())]) }</h3></summary>
            <ul class="plain-list">{ for report.never.iter().map(rule) }</ul>
        </details>
    }
}

fn result(props: &SearchProps, search: &Search, report: &FindReport, found: &Found) -> Html {
    let lang = props.panel.lang;
    let quorums = found.quorums.as_ref().map(|[one, other]| {
        html! {
            <p class="two-quorums">{ words::TWO_QUORUMS.get(lang) }{ lang.marks().colon }<b>{ props.panel.host.named(one) }</b>{ " · " }<b>{ props.panel.host.named(other) }</b></p>
        }
    });
    let schedule = say(texts::SCHEDULE_NO, lang, &[("n", &count(found.schedule))]);
    let name = words::capital(found.name.get(lang));
    html! {
        <section class="found" aria-label={texts::FIND_FOUND_NAME.get(lang)}>
            <div class="card property bad">
                <div class="check">{ icon(Icon::Cross) }<b>{ name }</b><span class="state">{ schedule }</span></div>
                <p>{ props.panel.host.named(found.sentence.get(lang)) }</p>
                <div>{ quorums }</div>
            </div>
            { sizes(report, found, lang) }
            <div>{ (search.stands != Stands::Going).then(|| take_away(props, found)) }</div>
        </section>
    }
}

/// Renders the size of the counterexample before and after shrinking.
fn sizes(report: &FindReport, found: &Found, lang: Lang) -> Html {
    let (first, now) = (&found.first, &found.size);
    let row = |name: Text, of: fn(&Size) -> String| {
        html! {
            <tr key={name.en}><th scope="row">{ name.get(lang) }</th><td>{ of(first) }</td><td>{ of(now) }</td></tr>
        }
    };
    let rows = [
        row(texts::SIZE_EVENTS, |size| count(size.events.into())),
        row(texts::SIZE_NODES, |size| size.nodes.to_string()),
        row(texts::SIZE_FAULTS, |size| size.faults.to_string()),
        row(texts::SIZE_COMMANDS, |size| size.commands.to_string()),
        row(texts::SIZE_LENGTH, |size| words::span(size.length_us)),
    ];
    let after = if report.stage == Stage::Shrinking { texts::SIZE_NOW } else { texts::SIZE_AFTER };
    html! {
        <table class="sizes">
            <thead><tr><td /><th scope="col">{ texts::SIZE_BEFORE.get(lang) }</th><th scope="col">{ after.get(lang) }</th></tr></thead>
            <tbody>{ for rows }</tbody>
        </table>
    }
}

/// Renders the buttons that open, save and copy the counterexample.
fn take_away(props: &SearchProps, found: &Found) -> Html {
    let lang = props.panel.lang;
    let at = Time(found.at_us);
    // Parse the JSON only when a button is pressed, because that is slow for a large scenario.
    let document = found.document.clone();
    let scenario = Callback::from(move |()| from_json(&document).ok());
    let open = {
        let (host, on_close, scenario) = (props.panel.host.clone(), props.on_close.clone(), scenario.clone());
        Callback::from(move |_: MouseEvent| {
            let Some(scenario) = scenario.emit(()) else { return };
            host.act(Action::Open(Box::new(scenario), Some(at)));
            on_close.emit(());
        })
    };
    let save = {
        let (scenario, property) = (scenario.clone(), found.property.clone());
        Callback::from(move |_: MouseEvent| {
            let Some(scenario) = scenario.emit(()) else { return };
            let name = format!("quorate-{}-{property}.json", scenario.spec().id);
            let _ = dom::save_file(&name, "application/json", &to_json_pretty(&scenario));
        })
    };
    let link = {
        let (scenario, link) = (scenario.clone(), move |it| dom::base_address() + &to_link(&it, Some(at)));
        Callback::from(move |()| scenario.emit(()).map(link).unwrap_or_default())
    };
    let test = Callback::from(move |()| scenario.emit(()).map(|it| as_test(&it)).unwrap_or_default());
    html! {
        <div class="buttons take-away">
            { button(lang, texts::OPEN_FOUND, Icon::Play, true, open) }
            if dom::has_address() {
                <CopyButton name={texts::COPY_LINK} text={link} {lang} />
            }
            { button(lang, texts::SAVE_FOUND, Icon::Download, false, save) }
            <CopyButton name={texts::COPY_TEST} text={test} {lang} />
        </div>
    }
}

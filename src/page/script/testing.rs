//! The *Test* button: runs the checks of the open code in the worker, lists them, and plays the smallest failure.

use super::{click, drafts, editor, homework, rerun, source, ways, words};
use crate::controls::icons::{Icon, icon};
use crate::controls::progress::bar;
use crate::host::searches::Stands;
use crate::host::{Host, Shown, Step};
use crate::platform::dom;
use crate::platform::worker::Job;
use crate::words::search::{CANCEL, CANCELLED};
use crate::words::{NOT_OPENED, say};
use quorate::course::{Check, Exercise, TestReport, exercise_of};
use quorate::model::{Lang, Time};
use quorate::scenario::{Scenario, from_json, to_json};
use quorate::session::{Action, Session};
use std::cell::RefCell;
use std::rc::{Rc, Weak};
use yew::prelude::*;

/// If a test has more checks than this, only the failed checks are listed.
const LISTED_MAX: usize = 5;

/// A test of the user's code, and its progress.
#[derive(Clone)]
struct Tested {
    scenario: Rc<Scenario>,
    code: Rc<str>,
    exercise: Option<&'static Exercise>,
    report: Option<Rc<TestReport>>,
    stands: Stands,
}

/// The page's test state. It outlives the panel, which is recreated when the mode changes.
#[derive(Default)]
struct Tests {
    last: RefCell<Option<Tested>>,
    /// The most recently opened failing scenario, and the scenario whose test produced it.
    played: RefCell<Option<(Weak<Scenario>, Rc<Scenario>)>>,
    job: RefCell<Option<Job>>,
}

fn last(host: &Host) -> Option<Tested> {
    host.state::<Tests>().last.borrow().clone()
}

/// Cancels and discards the last test.
pub(super) fn clear(host: &Host) {
    let tests = host.state::<Tests>();
    tests.job.take();
    tests.last.take();
    tests.played.take();
}

impl Tested {
    /// Returns the last test if it belongs to the open exercise.
    fn of(host: &Host) -> Option<Self> {
        let open = ways::place_of(exercise_of(&host.read(source)));
        last(host).filter(|test| ways::place_of(test.exercise) == open)
    }

    fn checks(&self) -> &[Check] {
        self.report.as_ref().map_or(&[], |report| &report.checks)
    }

    /// Returns the scenario JSON of the smallest failing run.
    fn failure(&self) -> Option<&str> {
        Some(&self.report.as_ref()?.failure.as_ref()?.document)
    }

    fn is_passed(&self) -> bool {
        let is_clean = self.checks().iter().all(|check| check.passed == Some(true));
        self.stands == Stands::Done && self.failure().is_none() && is_clean
    }

    /// Whether the code is the reference solution. Comments are ignored, because they vary by language and release.
    fn is_solution(&self, exercise: &Exercise) -> bool {
        fn statements(code: &str) -> impl Iterator<Item = &str> {
            code.lines().filter(|line| !line.trim_start().starts_with("//"))
        }
        exercise.solution(Lang::En).script().is_some_and(|code| statements(code).eq(statements(&self.code)))
    }

    /// Returns a sentence that describes the test's status, and its CSS class.
    fn verdict(&self, lang: Lang) -> (String, &'static str) {
        let report = self.report.as_deref();
        let (text, class) = match (self.stands, report.and_then(|report| report.failure.as_ref())) {
            (Stands::Going, _) if report.is_some_and(|report| report.is_shrinking) => (words::SHRINKING, ""),
            (Stands::Going, _) => (words::TESTING, ""),
            (Stands::Cancelled, _) => (CANCELLED, ""),
            (Stands::Done, Some(failure)) => {
                return (
                    failure.sentence.get(lang).to_owned(),
                    if failure.is_undecided { "" } else { "bad" },
                );
            }
            (Stands::Done, None) if self.is_passed() && self.exercise.is_none() => {
                (words::NONE_FAILED, "good")
            }
            (Stands::Done, None) if self.is_passed() => (words::ALL_PASSED, "good"),
            (Stands::Done | Stands::Failed, _) => (words::TEST_BROKE, "bad"),
        };
        (say(text, lang, &[("n", &report.map_or(0, |report| report.tried).to_string())]), class)
    }
}

/// Whether the code can be tested. Testing is disabled in a lesson with goals, because the goals already check the
/// code and opening a failing run would replace the lesson.
pub(super) fn is_offered(session: &Session) -> bool {
    session.may_edit("script") && session.origin().goals().next().is_none()
}

/// Tests the code in the editor.
pub(super) fn start(host: &Host) {
    if !host.read(is_offered) {
        return;
    }
    editor::handle(host).inspect(|editor| editor.flush());
    let code = host.read(source);
    if let Some(why) = homework::objection(host) {
        return host.complain(why);
    }
    // A shrunk run has lost most clients and faults, so a search around it would find little.
    let before = before_failure(host).and_then(|before| before.with_script(&code).ok()).map(Rc::new);
    let scenario = before.unwrap_or_else(|| host.read(|session| Rc::clone(session.focused().scenario())));
    let hearer = host.clone();
    let job = Job::test(&to_json(&scenario), move |heard| match heard {
        Some((report, true)) => update(&hearer, Stands::Going, Some(report)),
        Some((report, false)) => finish(&hearer, report),
        None => update(&hearer, Stands::Failed, None),
    });
    let stands = if job.is_some() { Stands::Going } else { Stands::Failed };
    let tests = host.state::<Tests>();
    tests.last.replace(Some(Tested {
        scenario,
        exercise: exercise_of(&code),
        code: code.into(),
        report: None,
        stands,
    }));
    tests.job.replace(job);
    host.refresh();
}

fn update(host: &Host, stands: Stands, report: Option<TestReport>) {
    let tests = host.state::<Tests>();
    if let Some(test) = tests.last.take() {
        tests.last.replace(Some(Tested { stands, report: report.map(Rc::new).or(test.report), ..test }));
    }
    if stands != Stands::Going {
        tests.job.take();
    }
    host.refresh();
}

fn finish(host: &Host, report: TestReport) {
    update(host, Stands::Done, Some(report));
    let Some(test) = last(host) else { return };
    editor::handle(host).inspect(|editor| editor.flush());
    if let Some(exercise) = test.exercise.filter(|exercise| test.is_passed() && !test.is_solution(exercise)) {
        drafts::keep_passed(host, exercise, &test.code);
    }
    let is_mended = test.is_passed() && host.read(source) == *test.code;
    if is_mended && before_failure(host).is_some() {
        // The title of the open run says that the test has failed.
        match test.exercise {
            Some(_) => ways::open_with(host, test.exercise, Some(test.code.to_string())),
            None => host.act(Action::Open(Box::new((*test.scenario).clone()), None)),
        }
    } else if !dom::has_dialog() {
        play_failure(host, &test);
    }
}

/// Returns the scenario that was being tested when the open failing run was found, or `None` if no failing run is open.
fn before_failure(host: &Host) -> Option<Rc<Scenario>> {
    let (failure, tested) = host.state::<Tests>().played.borrow().clone()?;
    host.read(|session| failure.ptr_eq(&Rc::downgrade(session.opened()))).then_some(tested)
}

/// Plays a test's failing run. Does nothing if the code has been edited since, because the run contains the tested
/// code and would overwrite the edits.
fn play_failure(host: &Host, test: &Tested) {
    let Some(document) = test.failure().filter(|_| host.read(source) == *test.code) else { return };
    let lang = host.lang();
    match from_json(document) {
        Ok(scenario) => homework::open(host, Scenario { start: Time(0), ..scenario }),
        Err(why) => return host.complain(say(NOT_OPENED, lang, &[("why", &why.sentence(lang))])),
    }
    if !host.is_embedded() {
        host.watch();
    }
    // Unlike `Play`, this leaves time to read the first sentence.
    host.act(Action::Replay);
    let opened = host.read(|session| Rc::downgrade(session.opened()));
    host.state::<Tests>().played.replace(Some((opened, Rc::clone(&test.scenario))));
    dom::focus_soon("go-on".to_owned());
    // On a phone, the diagram is above the code.
    dom::find(".page").inspect(|page| page.set_scroll_top(0));
}

/// Renders the *Test* button, which becomes *Cancel* during a test. Both use the same element so that it keeps the
/// focus.
pub(super) fn button(host: &Host, lang: Lang) -> Html {
    let (name, mark, onclick) = match Tested::of(host).filter(|test| test.stands == Stands::Going) {
        Some(_) => (CANCEL, Icon::Close, click(host, |host| update(host, Stands::Cancelled, None))),
        None => (words::TEST, Icon::Play, click(host, start)),
    };
    html! { <button class="btn primary" type="button" title={words::TEST_HELP.get(lang)} {onclick}>{ icon(mark) }{ name.get(lang) }</button> }
}

/// Renders the progress or result of the last test.
pub(super) fn result(host: &Host, lang: Lang) -> Option<Html> {
    let test = Tested::of(host)?;
    let is_current = host.read(source) == *test.code;
    let rerun = before_failure(host).filter(|_| test.stands == Stands::Done && !is_current);
    let failed = test.exercise.and(test.checks().iter().find(|check| check.passed == Some(false)));
    let failed = failed.map(|check| check.name.get(lang));
    let rerun = rerun.and_then(|_| host.read(|session| rerun::verdict(host, session, failed, lang)));
    let is_rerun = rerun.is_some();
    let (verdict, class) = rerun.unwrap_or_else(|| test.verdict(lang));
    let (lead, rest) = verdict.split_at(quorate::tell::first_sentence(&verdict).len());
    let part = test.report.as_ref().filter(|report| !report.is_shrinking);
    let part = part.map(|report| f64::from(report.tried) / f64::from(report.total.max(1)));
    // Hide the passed checks while the user fixes the code, to leave more room for the editor.
    let (all, is_short) = (test.checks(), test.checks().len() <= LISTED_MAX);
    let checks =
        all.iter().filter(|check| is_current && is_short || !is_rerun && check.passed == Some(false));
    let passed = (is_current && !is_short).then(|| {
        let passed = all.iter().filter(|check| check.passed == Some(true)).count();
        say(words::SOME_PASSED, lang, &[("n", &passed.to_string()), ("all", &all.len().to_string())])
    });
    let next = match test.stands {
        Stands::Going => Some(bar(lang, words::TEST, part)),
        Stands::Done if is_current => onward(host, &test, lang),
        Stands::Done => Some(html! { <p class="hint">{ words::OUTDATED.get(lang) }</p> }),
        Stands::Cancelled | Stands::Failed => None,
    };
    Some(html! {
        <div class="code-test" role="group" aria-label={words::RESULT.get(lang)}>
            <p class={classes!("code-verdict", class)} role="status"><b>{ lead.to_owned() }</b>{ rest.to_owned() }</p>
            <ul>{ for checks.map(|one| check(one, lang)) }{ for passed.map(|passed| html! { <li>{ passed }</li> }) }</ul>
            <div>{ next }{ line_button(host, &test, lang).filter(|_| is_current) }</div>
        </div>
    })
}

/// Renders a button that moves the cursor to the script line that caused the test to fail. Returns `None` if a
/// script error stopped a node, because the panel has a separate button for that.
fn line_button(host: &Host, test: &Tested, lang: Lang) -> Option<Html> {
    let has_defect = host.read(|session| quorate::script::defect(session.run()).is_some());
    let line = test.report.as_ref()?.failure.as_ref()?.line.filter(|_| !has_defect)?;
    let onclick = click(host, move |host| _ = editor::handle(host).inspect(|editor| editor.go_to(line)));
    Some(
        html! { <button class="btn" type="button" {onclick}>{ say(words::LINE, lang, &[("n", &line.to_string())]) }</button> },
    )
}

fn check(check: &Check, lang: Lang) -> Html {
    let (class, mark, said) = match check.passed {
        Some(true) => ("good", Icon::Check, words::PASSED),
        Some(false) => ("bad", Icon::Cross, words::FAILED),
        None => ("", Icon::Dash, words::NOT_RUN),
    };
    html! { <li {class}><span role="img" aria-label={said.get(lang)}>{ icon(mark) }</span>{ check.name.get(lang).to_owned() }</li> }
}

/// Renders the button shown after a test, which plays the failure, submits the code or opens the next exercise.
fn onward(host: &Host, test: &Tested, lang: Lang) -> Option<Html> {
    let (name, onclick) = if test.failure().is_some() {
        let test = test.clone();
        (words::WATCH_FAILURE.get(lang).to_owned(), click(host, move |host| play_failure(host, &test)))
    } else if host.read(homework::handout).is_some() {
        (words::HAND_IN_CODE.get(lang).to_owned(), host.shows(Shown::Class(Step::HandIn)))
    } else {
        let next = ways::all().nth(ways::place_of(test.exercise) + 1);
        let next = next.filter(|_| test.is_passed() && !host.is_embedded())?;
        (
            say(words::NEXT, lang, &[("title", &ways::title(next, lang))]),
            click(host, move |host| ways::enter(host, next)),
        )
    };
    Some(html! { <button class="btn" type="button" {onclick}>{ name }</button> })
}

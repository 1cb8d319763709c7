//! The *Test* button: runs the checks of the open code in the worker, lists them, and plays the smallest failure.

use super::{drafts, editor, exercises, homework, rerun, source_code, words};
use crate::controls::icons::{Icon, icon};
use crate::controls::progress::render_progress_bar;
use crate::host::searches::SearchStatus;
use crate::host::{ClassroomDialog, DialogKind, Host};
use crate::platform::dom;
use crate::platform::worker::WorkerHandle;
use crate::words::search::{CANCEL, CANCELLED};
use crate::words::{NOT_OPENED, localize};
use quorate::course::{Exercise, TestCheck, TestReport, exercise_of};
use quorate::model::{Lang, Time};
use quorate::scenario::{Scenario, from_json, to_json};
use quorate::session::{Open, Playback, Session};
use quorate::verdict::Judgement;
use std::cell::RefCell;
use std::rc::{Rc, Weak};
use yew::prelude::*;

/// If a test has more checks than this, only the failed checks are listed.
const LISTED_MAX: usize = 5;

/// A test of the user's code, and its progress.
#[derive(Clone)]
struct CodeTest {
    scenario: Rc<Scenario>,
    code: Rc<str>,
    exercise: Option<&'static Exercise>,
    report: Option<Rc<TestReport>>,
    status: SearchStatus,
}

/// The page's test state. It outlives the panel, which is recreated when the mode changes.
#[derive(Default)]
struct TestingState {
    last_test: RefCell<Option<CodeTest>>,
    /// The most recently opened failing scenario, and the scenario whose test produced it.
    opened_failure: RefCell<Option<(Weak<Scenario>, Rc<Scenario>)>>,
    job: RefCell<Option<WorkerHandle>>,
}

fn last_test(host: &Host) -> Option<CodeTest> {
    host.shared_state::<TestingState>().last_test.borrow().clone()
}

/// Cancels and discards the last test.
pub(super) fn clear(host: &Host) {
    let tests = host.shared_state::<TestingState>();
    tests.job.take();
    tests.last_test.take();
    tests.opened_failure.take();
}

impl CodeTest {
    /// Returns the last test if it belongs to the open exercise.
    fn for_open_exercise(host: &Host) -> Option<Self> {
        let open = exercises::index_of(exercise_of(&host.read(source_code)));
        last_test(host).filter(|test| exercises::index_of(test.exercise) == open)
    }

    fn checks(&self) -> &[TestCheck] {
        self.report.as_ref().map_or(&[], |report| &report.checks)
    }

    /// Returns the scenario JSON of the smallest failing run.
    fn failing_scenario_json(&self) -> Option<&str> {
        Some(&self.report.as_ref()?.failure.as_ref()?.document)
    }

    fn is_passed(&self) -> bool {
        self.status == SearchStatus::Done
            && self.report.as_ref().is_some_and(|report| report.judgement() == Judgement::Passed)
    }

    /// Whether the code is the reference solution. Comments are ignored, because they vary by language and release.
    fn is_solution(&self, exercise: &Exercise) -> bool {
        fn statements(code: &str) -> impl Iterator<Item = &str> {
            code.lines().filter(|line| !line.trim_start().starts_with("//"))
        }
        exercise.solution(Lang::En).script().is_some_and(|code| statements(code).eq(statements(&self.code)))
    }

    /// Returns a sentence that describes the test's status, and its CSS class.
    fn describe_status(&self, lang: Lang) -> (String, &'static str) {
        let report = self.report.as_deref();
        let (text, class) = match (self.status, report.and_then(|report| report.failure.as_ref())) {
            (SearchStatus::Running, _) if report.is_some_and(|report| report.is_shrinking) => {
                (words::SHRINKING, "")
            }
            (SearchStatus::Running, _) => (words::TESTING, ""),
            (SearchStatus::Cancelled, _) => (CANCELLED, ""),
            (SearchStatus::Done, Some(failure)) => {
                return (
                    failure.sentence.get(lang).to_owned(),
                    if failure.is_undecided { "" } else { "bad" },
                );
            }
            (SearchStatus::Done, None) if self.is_passed() && self.exercise.is_none() => {
                (words::NONE_FAILED, "good")
            }
            (SearchStatus::Done, None) if self.is_passed() => (words::ALL_PASSED, "good"),
            (SearchStatus::Done | SearchStatus::Failed, _) => (words::TEST_BROKE, "bad"),
        };
        (localize(text, lang, &[("n", &report.map_or(0, |report| report.tried).to_string())]), class)
    }
}

/// Whether the code can be tested. Testing is disabled in a lesson with goals, because the goals already check the
/// code and opening a failing run would replace the lesson.
pub(super) fn can_test(session: &Session) -> bool {
    session.may_edit("script") && session.origin().goals().next().is_none()
}

/// Tests the code in the editor.
pub(super) fn start(host: &Host) {
    if !host.read(can_test) {
        return;
    }
    editor::loaded_editor(host).inspect(|editor| editor.flush());
    let code = host.read(source_code);
    if let Some(why) = homework::validation_error(host) {
        return host.show_error(why);
    }
    // A shrunk run has lost most clients and faults, so a search around it would find little.
    let before = scenario_before_failure(host).and_then(|before| before.with_script(&code).ok()).map(Rc::new);
    let scenario = before.unwrap_or_else(|| host.read(|session| Rc::clone(session.focused().scenario())));
    let job_host = host.clone();
    let job = WorkerHandle::start_script_test(&to_json(&scenario), move |progress| match progress {
        Some((report, true)) => update_status(&job_host, SearchStatus::Running, Some(report)),
        Some((report, false)) => finish(&job_host, report),
        None => update_status(&job_host, SearchStatus::Failed, None),
    });
    let status = if job.is_some() { SearchStatus::Running } else { SearchStatus::Failed };
    let tests = host.shared_state::<TestingState>();
    tests.last_test.replace(Some(CodeTest {
        scenario,
        exercise: exercise_of(&code),
        code: code.into(),
        report: None,
        status,
    }));
    tests.job.replace(job);
    host.refresh();
}

fn update_status(host: &Host, status: SearchStatus, report: Option<TestReport>) {
    let tests = host.shared_state::<TestingState>();
    if let Some(test) = tests.last_test.borrow_mut().as_mut() {
        test.status = status;
        test.report = report.map(Rc::new).or(test.report.take());
    }
    if status != SearchStatus::Running {
        tests.job.take();
    }
    host.refresh();
}

fn finish(host: &Host, report: TestReport) {
    update_status(host, SearchStatus::Done, Some(report));
    let Some(test) = last_test(host) else { return };
    editor::loaded_editor(host).inspect(|editor| editor.flush());
    if let Some(exercise) = test.exercise.filter(|exercise| test.is_passed() && !test.is_solution(exercise)) {
        drafts::record_passing_code(host, exercise, &test.code);
    }
    let is_fixed = test.is_passed() && host.read(source_code) == *test.code;
    if is_fixed && scenario_before_failure(host).is_some() {
        // The title of the open run says that the test has failed.
        match test.exercise {
            Some(_) => exercises::open_with_code(host, test.exercise, Some(test.code.to_string())),
            None => host.perform(Open::Scenario(Box::new((*test.scenario).clone()), None)),
        }
    } else if !dom::has_open_dialog() {
        play_failure(host, &test);
    }
}

/// Returns the scenario that was being tested when the open failing run was found, or `None` if no failing run is open.
fn scenario_before_failure(host: &Host) -> Option<Rc<Scenario>> {
    let (failure, tested) = host.shared_state::<TestingState>().opened_failure.borrow().clone()?;
    host.read(|session| failure.ptr_eq(&Rc::downgrade(session.opened()))).then_some(tested)
}

/// Plays a test's failing run. Does nothing if the code has been edited since, because the run contains the tested
/// code and would overwrite the edits.
fn play_failure(host: &Host, test: &CodeTest) {
    let Some(document) = test.failing_scenario_json().filter(|_| host.read(source_code) == *test.code) else {
        return;
    };
    let lang = host.lang();
    match from_json(document) {
        Ok(scenario) => homework::open_with_same_handout(host, Scenario { start: Time(0), ..scenario }),
        Err(why) => return host.show_error(localize(NOT_OPENED, lang, &[("why", &why.sentence(lang))])),
    }
    if !host.is_embedded() {
        host.show_watch_view();
    }
    // Unlike `Play`, this leaves time to read the first sentence.
    host.perform(Playback::Replay);
    let opened = host.read(|session| Rc::downgrade(session.opened()));
    host.shared_state::<TestingState>().opened_failure.replace(Some((opened, Rc::clone(&test.scenario))));
    dom::focus_soon("go-on".to_owned());
    // On a phone, the diagram is above the code.
    dom::query_selector(".page").inspect(|page| page.set_scroll_top(0));
}

/// Renders the *Test* button, which becomes *Cancel* during a test. Both use the same element so that it keeps the
/// focus.
pub(super) fn render_test_button(host: &Host, lang: Lang) -> Html {
    let is_running =
        CodeTest::for_open_exercise(host).is_some_and(|test| test.status == SearchStatus::Running);
    let (name, mark, onclick) = if is_running {
        (CANCEL, Icon::Close, host.callback(|host, _| update_status(host, SearchStatus::Cancelled, None)))
    } else {
        (words::TEST, Icon::Play, host.callback(|host, _| start(host)))
    };
    html! { <button class="btn primary" type="button" title={crate::platform::dom::with_platform_keys(words::TEST_HELP.get(lang))} {onclick}>{ icon(mark) }{ name.get(lang) }</button> }
}

/// Renders the progress or result of the last test.
pub(super) fn render_result(host: &Host, lang: Lang) -> Option<Html> {
    let test = CodeTest::for_open_exercise(host)?;
    let is_current = host.read(source_code) == *test.code;
    let rerun = scenario_before_failure(host).filter(|_| test.status == SearchStatus::Done && !is_current);
    let failed = test.exercise.and(test.checks().iter().find(|check| check.passed == Some(false)));
    let failed = failed.map(|check| check.name.get(lang));
    let rerun = rerun.and_then(|_| host.read(|session| rerun::describe_outcome(host, session, failed, lang)));
    let is_rerun = rerun.is_some();
    let (verdict, class) = rerun.unwrap_or_else(|| test.describe_status(lang));
    let verdict = verdict.replace('`', "");
    let (lead, rest) = verdict.split_at(quorate::tell::first_sentence(&verdict).len());
    let part = test.report.as_ref().filter(|report| !report.is_shrinking);
    let part = part.map(|report| f64::from(report.tried) / f64::from(report.total.max(1)));
    // Hide the passed checks while the user fixes the code, to leave more room for the editor.
    let (all, is_short) = (test.checks(), test.checks().len() <= LISTED_MAX);
    let checks =
        all.iter().filter(|check| is_current && is_short || !is_rerun && check.passed == Some(false));
    let passed = (is_current && !is_short).then(|| {
        let passed = all.iter().filter(|check| check.passed == Some(true)).count();
        localize(words::SOME_PASSED, lang, &[("n", &passed.to_string()), ("all", &all.len().to_string())])
    });
    let next = match test.status {
        SearchStatus::Running => Some(render_progress_bar(lang, words::TEST, part)),
        SearchStatus::Done if is_current => render_next_button(host, &test, lang),
        SearchStatus::Done => Some(html! { <p class="hint">{ words::OUTDATED.get(lang) }</p> }),
        SearchStatus::Cancelled | SearchStatus::Failed => None,
    };
    Some(html! {
        <div class="code-test" role="group" aria-label={words::RESULT.get(lang)}>
            <p class={classes!("code-verdict", class)} role="status"><b>{ lead.to_owned() }</b>{ rest.to_owned() }</p>
            <ul>{ for checks.map(|one| render_check(one, lang)) }{ for passed.map(|passed| html! { <li>{ passed }</li> }) }</ul>
            <div>{ next }{ render_line_button(host, &test, lang).filter(|_| is_current) }</div>
        </div>
    })
}

/// Renders a button that moves the cursor to the script line that caused the test to fail. Returns `None` if a
/// script error stopped a node, because the panel has a separate button for that.
fn render_line_button(host: &Host, test: &CodeTest, lang: Lang) -> Option<Html> {
    let has_defect = host.read(|session| quorate::script::defect(session.run()).is_some());
    let line = test.report.as_ref()?.failure.as_ref()?.line.filter(|_| !has_defect)?;
    let onclick =
        host.callback(move |host, _| _ = editor::loaded_editor(host).inspect(|editor| editor.go_to(line)));
    Some(
        html! { <button class="btn" type="button" {onclick}>{ localize(words::LINE, lang, &[("n", &line.to_string())]) }</button> },
    )
}

fn render_check(check: &TestCheck, lang: Lang) -> Html {
    let (class, mark, said) = match check.passed {
        Some(true) => ("good", Icon::Check, words::PASSED),
        Some(false) => ("bad", Icon::Cross, words::FAILED),
        None => ("", Icon::Dash, words::NOT_RUN),
    };
    html! { <li {class}><span role="img" aria-label={said.get(lang)}>{ icon(mark) }</span>{ check.name.get(lang).to_owned() }</li> }
}

/// Renders the button shown after a test, which plays the failure, submits the code or opens the next exercise.
fn render_next_button(host: &Host, test: &CodeTest, lang: Lang) -> Option<Html> {
    let (name, onclick) = if test.failing_scenario_json().is_some() {
        let test = test.clone();
        (words::WATCH_FAILURE.get(lang).to_owned(), host.callback(move |host, _| play_failure(host, &test)))
    } else if host.read(homework::current_handout).is_some() {
        (
            words::HAND_IN_CODE.get(lang).to_owned(),
            host.show_dialog_on_click(DialogKind::Classroom(ClassroomDialog::HandIn)),
        )
    } else {
        let next = exercises::all().nth(exercises::index_of(test.exercise) + 1);
        let next = next.filter(|_| test.is_passed() && !host.is_embedded())?;
        (
            localize(words::NEXT, lang, &[("title", &exercises::title(next, lang))]),
            host.callback(move |host, _| exercises::open_in_editor(host, next)),
        )
    };
    Some(html! { <button class="btn" type="button" {onclick}>{ name }</button> })
}

//! `quorate tell`: prints what the playground says about a run, or about an edit.

use super::{CliError, print_diagnostic, source};
use crate::ask::Run;
use crate::critical_path::{TimeBar, TimedRun};
use crate::model::{Lang, said};
use crate::scenario::{Scenario, original_from_link};
use crate::session::{Open, Session};
use crate::sim::SimulatedRun;
use crate::tell::{Narration, narrated_outages, reading_ms};
use crate::verdict::RunSummary;
use std::io::Write;

/// Prints the answer to an edit if the scenario has an original, and otherwise its narration.
pub(crate) fn tell(
    name: &str,
    original: Option<&str>,
    lang: Lang,
    out: &mut impl Write,
) -> Result<u8, CliError> {
    let (scenario, _) = source::load_playable(name, lang)?;
    let linked = source::link_fragment(name).and_then(|fragment| original_from_link(&fragment));
    let before = match original {
        Some(original) => Some(source::load_scenario(original, lang)?.0),
        None => linked.transpose().map_err(|error| CliError::invalid_scenario("link", &error, lang))?,
    };
    if let Some(before) = before {
        source::require_simulated(name, &scenario, lang)?;
        if print_answer(&scenario, before, lang, out)? {
            return Ok(0);
        } else if let Some(original) = original {
            return Err(CliError::Input(said!(
                lang,
                "{original}: there is nothing to compare. The two scenarios must differ, and must have the same protocol and script.",
                original = source::display_name(original)
            )));
        }
    }
    print_narration(name, &scenario, lang, out)
}

/// Prints the headline, the edits, the reason, the cost and the bars. Returns `false` if the scenarios cannot be compared.
fn print_answer(
    edited: &Scenario,
    original: Scenario,
    lang: Lang,
    out: &mut impl Write,
) -> Result<bool, CliError> {
    let mut session = Session::new(edited.without_annotations(), None);
    session.perform(Open::MadeFrom(Box::new(original)).into()).expect("only edits are rejected");
    session.compute_to_completion();
    let Some(changed) = session.what_changed() else { return Ok(false) };
    let (cause, names) = (&changed.cause, edited.names(lang));
    let mut lines = [vec![changed.headline.get(lang).to_owned()], cause.sentences(lang)].concat();
    lines.extend(
        edited.describe_final_slow_heartbeat(Some(&changed.original)).map(|text| text.get(lang).to_owned()),
    );
    lines.extend(changed.comparison.trade_off(lang).map(|cost| cost.label + &cost.text));
    lines.extend(cause.cost_reason.as_ref().map(|reason| reason.sentence(lang)));
    let describe_time = |bar: &Option<TimeBar>| {
        let parts = bar.as_ref().map(|bar| format!("\n    {}", bar.describe_parts(lang)));
        TimeBar::title_of(bar.as_ref(), lang) + &parts.unwrap_or_default()
    };
    let votes = cause.votes_bars.as_ref().map(|bars| bars.each_ref().map(|bar| bar.describe(lang)));
    for [before, now] in
        votes.into_iter().chain(cause.time_bars.as_ref().map(|bars| bars.each_ref().map(describe_time)))
    {
        lines.extend([
            String::new(),
            said!(lang, "Original: {before}", before),
            said!(lang, "Yours: {now}", now),
        ]);
    }
    for line in &lines {
        writeln!(out, "{}", names.apply(line))?;
    }
    Ok(true)
}

/// Prints one line per narration step, with the simulated time, the reading time and the caption.
fn print_narration(
    name: &str,
    scenario: &Scenario,
    lang: Lang,
    out: &mut impl Write,
) -> Result<u8, CliError> {
    let Run { cluster: run, cut_short } = Run::of(scenario);
    let (names, indent) = (scenario.names(lang), format!("\n{:29}", ""));
    // An author's line break must not look like the start of another step.
    let indented = |text: &str| names.apply(text).replace('\n', &indent);
    for stop in Narration::of(scenario, &scenario.story, true, &*run).steps() {
        let caption = stop.caption(scenario, &*run, lang);
        let (at, s) = (stop.at.as_ms(), reading_ms(&caption.text) / 1e3);
        writeln!(
            out,
            "{at:>9.3} ms  {}  {}",
            said!(lang, "(read {s} s)", s = format!("{s:>4.1}")),
            indented(&caption.text)
        )?;
        if !caption.small.is_empty() {
            writeln!(out, "{:29}{}", "", indented(&caption.small))?;
        }
    }
    print_outages(scenario, &*run, lang, out)?;
    if let Some(text) = scenario.describe_final_slow_heartbeat(None) {
        writeln!(out, "\n{}", text.get(lang))?;
    }
    if cut_short {
        out.flush()?;
        print_diagnostic(&said!(
            lang,
            "{name}: the run grew too large and stopped at {at} ms.",
            name,
            at = run.computed()
        ));
    }
    Ok(0)
}

/// Prints where the time of each narrated outage went. The longest one is also measured in other runs.
fn print_outages(
    scenario: &Scenario,
    run: &dyn SimulatedRun,
    lang: Lang,
    out: &mut impl Write,
) -> Result<(), CliError> {
    let (summary, names) = (RunSummary::of(run), scenario.names(lang));
    let Some(timed) = TimedRun::new(scenario, run, &summary) else { return Ok(()) };
    let longest = summary.longest_outages(1);
    for outage in narrated_outages(&summary) {
        let bar = timed.outage(outage);
        let range = longest.contains(&outage).then(|| timed.range(outage)?.finish()).flatten();
        let sentences =
            [Some(bar.title(lang)), bar.describe_then(lang), range.map(|range| range.describe(lang))];
        let sentences = Vec::from_iter(sentences.into_iter().flatten()).join(lang.marks().space);
        writeln!(out, "\n{:>9.3} ms  {sentences}", bar.from.as_ms())?;
        writeln!(out, "{:14}{}", "", names.apply(&bar.describe_parts(lang)))?;
    }
    Ok(())
}

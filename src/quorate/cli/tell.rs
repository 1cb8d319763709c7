//! `quorate tell`: prints the narration that the playground shows for a run.

use super::{CliError, print_diagnostic, source};
use crate::ask::Run;
use crate::model::{Lang, said};
use crate::tell::{Narration, reading_ms};
use std::io::Write;

/// Prints one line per narration step, with the simulated time, the reading time and the caption.
pub(crate) fn print_narration(name: &str, lang: Lang, out: &mut impl Write) -> Result<u8, CliError> {
    let (scenario, _) = source::load_playable(name, lang)?;
    let Run { cluster: run, cut_short } = Run::of(&scenario);
    let names = scenario.names(lang);
    for stop in Narration::of(&scenario, &scenario.story, true, &*run).steps() {
        let caption = stop.caption(&scenario, &*run, lang);
        let (at, s) = (stop.at.as_ms(), reading_ms(&caption.text) / 1e3);
        writeln!(out, "{at:>9.3} ms  {s:>4.1} s  {}", names.apply(&caption.text))?;
        if !caption.small.is_empty() {
            writeln!(out, "{:22}{}", "", names.apply(&caption.small))?;
        }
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

//! Finds the line of the code that caused what is on show.

use quorate::model::Time;
use quorate::script::{defect, line_of, line_of_message};
use quorate::session::{Selection, Session};
use quorate::sim::Kind;
use quorate::tell::{wrong_event, wrong_line};

/// The event and the line of the step that went wrong.
fn wrong_step(session: &Session) -> Option<(u32, u32)> {
    session.computing().is_none().then(|| wrong_line(session.focused().scenario(), session.run()))?
}

/// The line that stopped a node, or else the line of the step that went wrong.
pub(super) fn wrong(session: &Session) -> Option<u32> {
    defect(session.run()).map(|(line, _)| line).or_else(|| Some(wrong_step(session)?.1))
}

/// The line that sent the selected message.
pub(super) fn of_selection(session: &Session) -> Option<u32> {
    let Selection::Message(name) = session.selection() else { return None };
    let flight = session.frame().flights.iter().find(|flight| flight.name() == name)?;
    line_of_message(&flight.brief)
}

/// The line of the record that was `sought`, while its step is on show; or else that of the selected message; or else the
/// wrong line of the step, or the last one that sent a message in the step, or did anything.
pub(super) fn cause(session: &Session, sought: Option<usize>) -> Option<u32> {
    let (run, event) = (session.run(), session.frame().event);
    let records = run.trace().records_until(event.checked_sub(1)?)..run.trace().records_until(event);
    let line = |record| line_of(run, record);
    let chosen = sought.filter(|record| records.contains(record)).and_then(line);
    // No step is marked before the run has begun, so that code opens at its top.
    let step = records.rev().filter(|_| session.frame().at > Time(0));
    let sends = step.clone().filter(|record| run.trace().records()[*record].kind == Kind::Send);
    chosen.or_else(|| of_selection(session)).or_else(|| {
        // At the step that went wrong, any highlighted line would look like the mistake.
        if session.computing().is_none() && wrong_event(session.focused().scenario(), run) == Some(event) {
            return wrong_step(session).map(|(_, line)| line);
        }
        sends.chain(step).find_map(line)
    })
}

//! Finds the line of the script that caused the current event or failure.

use quorate::model::Time;
use quorate::script::{defect, line_of, line_of_message};
use quorate::session::{Selection, Session};
use quorate::sim::RecordKind;
use quorate::tell::{faulty_event, faulty_event_and_line};

/// Returns the number of the event that caused the run to fail, and the script line responsible.
fn displayed_faulty_event_and_line(session: &Session) -> Option<(u32, u32)> {
    session
        .computing()
        .is_none()
        .then(|| faulty_event_and_line(session.focused().scenario(), session.run()))?
}

/// Returns the line whose error stopped a node, or else the line of the step that caused the failure.
pub(super) fn faulty_line(session: &Session) -> Option<u32> {
    defect(session.run()).map(|(line, _)| line).or_else(|| Some(displayed_faulty_event_and_line(session)?.1))
}

/// Returns the number of the script line that sent the selected message.
pub(super) fn selected_message_line(session: &Session) -> Option<u32> {
    let Selection::Message(name) = session.selection() else { return None };
    let flight = session.frame().flights.iter().find(|flight| flight.name() == name)?;
    line_of_message(&flight.brief)
}

/// Returns the source line to highlight for the current step. In order of preference, this is the line of
/// `seek_record` if it belongs to the step, the line that sent the selected message, the step's faulty line, its
/// last line that sent a message, or its last line with any effect.
pub(super) fn line_to_highlight(session: &Session, seek_record: Option<usize>) -> Option<u32> {
    let (run, event) = (session.run(), session.frame().event);
    let records = run.trace().records_until(event.checked_sub(1)?)..run.trace().records_until(event);
    let line = |record| line_of(run, record);
    let chosen = seek_record.filter(|record| records.contains(record)).and_then(line);
    // Nothing is highlighted before the run starts, so that the editor opens at the top.
    let step = records.rev().filter(|_| session.frame().at > Time(0));
    let sends = step.clone().filter(|record| run.trace().records()[*record].kind == RecordKind::Send);
    chosen.or_else(|| selected_message_line(session)).or_else(|| {
        // At the faulty step, highlight only the faulty line, because any other line would be mistaken for the bug.
        if session.computing().is_none() && faulty_event(session.focused().scenario(), run) == Some(event) {
            return displayed_faulty_event_and_line(session).map(|(_, line)| line);
        }
        sends.chain(step).find_map(line)
    })
}

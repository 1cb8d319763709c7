//! Finds the line of the code that caused what is on show.

use quorate::model::Time;
use quorate::script::{line_of, line_of_message};
use quorate::session::{Selection, Session};
use quorate::sim::Kind;

/// The line that sent the selected message.
pub(super) fn of_selection(session: &Session) -> Option<u32> {
    let Selection::Message(name) = session.selection() else { return None };
    let flight = session.frame().flights.iter().find(|flight| flight.name() == name)?;
    line_of_message(&flight.brief)
}

/// The line of the last step: that of the record that was `sought`, if it belongs to the step, or else the last line
/// that sent a message in it, or did anything. Before the run has begun there is none, so that code opens at its top.
pub(super) fn of_step(session: &Session, sought: Option<usize>) -> Option<u32> {
    let (run, event) = (session.run(), session.frame().event);
    let records = run.trace().records_until(event.checked_sub(1)?)..run.trace().records_until(event);
    let sought = sought.filter(|record| records.contains(record));
    let own = records.rev().filter(|_| session.frame().at > Time(0));
    let sends = own.clone().filter(|record| run.trace().records()[*record].kind == Kind::Send);
    sought.into_iter().chain(sends).chain(own).find_map(|record| line_of(run, record))
}

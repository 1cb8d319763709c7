//! Formats the verdict on a run as text.

use crate::words::{self, capital, moment, say};
use quorate::model::{Lang, Text};
use quorate::session::Session;
use quorate::verdict::{Finding, not_checked};
use quorate::view::{Badge, Face};

/// Returns the text of the badge that summarises a run's property checks, without the suffix about a lost write
/// ([`words::AND_LOST`]).
pub(crate) fn badge(badge: &Badge, is_computed: bool, lang: Lang) -> String {
    let with = |more: Text, text: String, count: usize| with_count(more, text, count, lang);
    let Some(finding) = badge.finding else {
        let holds = match badge.properties {
            0 => words::HOLDS_NONE,
            1 => words::HOLDS_ONE,
            _ if is_computed => words::HOLDS_MANY,
            _ => words::HOLDS_SO_FAR,
        };
        let text = say(holds, lang, &[("n", &badge.properties.to_string())]);
        return with(words::AND_BEHIND, with(words::AND_UNCHECKED, text, badge.unchecked), badge.behind);
    };
    let text = match finding {
        Finding::LostWrite => words::WRITE_LOST,
        Finding::Broken(..) if badge.face == Face::Later => words::BREAKS_LATER,
        Finding::Broken(..) => words::BROKEN,
        Finding::Missed(..) if badge.face == Face::Later => words::STUCK_LATER,
        Finding::Missed(..) => words::STUCK,
        Finding::NoService => words::NO_SERVICE,
        Finding::ServiceUndecided => words::SERVICE_UNDECIDED,
        Finding::CutShort(_) => words::UNFINISHED,
        Finding::Undecided(..) => words::UNDECIDED,
    };
    with(words::AND_OTHERS, filled(text, finding, lang), badge.others)
}

/// Appends a count to `text` using the template `more`, unless the count is 0.
pub(crate) fn with_count(more: Text, text: String, count: usize, lang: Lang) -> String {
    if count == 0 { text } else { say(more, lang, &[("text", &text), ("n", &count.to_string())]) }
}

/// Describes a problem found in a run, such as a lost write, in a sentence that is true regardless of the
/// playhead's position.
pub(crate) fn sentence(finding: Finding, lang: Lang) -> String {
    let text = match finding {
        Finding::LostWrite => words::RUN_LOSES,
        Finding::Broken(..) => words::RUN_BREAKS,
        Finding::Missed(..) => words::RUN_MISSES,
        Finding::NoService => words::RUN_NO_SERVICE,
        Finding::ServiceUndecided => words::RUN_SERVICE_UNDECIDED,
        Finding::CutShort(_) => words::RUN_UNFINISHED,
        Finding::Undecided(..) => words::RUN_UNDECIDED,
    };
    filled(text, finding, lang)
}

/// Returns a note that lists the checks that do not apply to the focused run, if there are any.
pub(crate) fn unchecked(session: &Session, lang: Lang) -> Option<String> {
    let verdict = session.focused().verdict();
    not_checked(verdict.unchecked.iter().map(|check| (check.property.name.get(lang), check.why.en)), lang)
}

fn filled(text: Text, finding: Finding, lang: Lang) -> String {
    let name = finding.property().map(|property| capital(property.name.get(lang))).unwrap_or_default();
    let at = finding.at().map(moment).unwrap_or_default();
    say(text, lang, &[("name", &name), ("at", &at)])
}

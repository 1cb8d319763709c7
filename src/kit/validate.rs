//! Checks a protocol's declarations for errors that the compiler cannot detect.

use crate::guard::{CallSite, run_guarded};
use quorate::catalogue::{Entry, PROTOCOLS};
use quorate::model::{Fact, Lang, PropertyKind, SettingKind, Spec};
use quorate::scenario;

/// The maximum number of entries in a `Spec` table, because an entry's code is one byte.
const TABLE_ENTRIES_MAX: usize = 255;
/// The maximum number of timers, and of safety properties, because the explorer stores each set as a bit mask.
const BITMASK_ENTRIES_MAX: usize = 32;

/// Returns a message for each error in the declarations of a registered protocol.
pub(crate) fn declaration_errors(entry: &'static Entry) -> Vec<String> {
    let mut found = DeclarationErrors::default();
    found.check_names(entry.spec);
    found.check_fact_args(entry.spec);
    found.check_settings(entry.spec);
    found.check_properties(entry);
    // Scenarios can only be parsed if all of the checks above pass.
    if found.0.is_empty() {
        found.check_layout(entry);
        found.check_scenarios(entry);
    }
    found.0.iter().map(|mistake| format!("{}: {mistake}", entry.id)).collect()
}

#[derive(Default)]
struct DeclarationErrors(Vec<String>);

/// Records an error unless the condition holds.
macro_rules! expect {
    ($found:ident, $holds:expr, $($sentence:tt)+) => {
        $found.0.extend((!$holds).then(|| format!($($sentence)+)))
    };
}

impl DeclarationErrors {
    fn check_layout(&mut self, entry: &'static Entry) {
        let plain = scenario::Scenario::plain(entry, scenario::DEFAULT_NODE_COUNT);
        self.0.extend(plain.layout().mistake(entry.spec));
    }

    fn check_names(&mut self, spec: &Spec) {
        expect!(
            self,
            Spec::is_id(spec.id),
            "`id` must start with a letter and contain only lower-case letters, digits and hyphens."
        );
        let same_id_count = PROTOCOLS.iter().filter(|entry| entry.id == spec.id).count();
        expect!(self, same_id_count == 1, "another protocol already uses this `id`.");
        self.check_table("roles", spec.roles.iter().map(|role| role.id), TABLE_ENTRIES_MAX);
        self.check_table("phases", spec.phases.iter().map(|phase| phase.id), TABLE_ENTRIES_MAX);
        self.check_table("timers", spec.timers.iter().map(|timer| timer.name), BITMASK_ENTRIES_MAX);
        self.check_table("settings", spec.settings.iter().map(|setting| setting.id), TABLE_ENTRIES_MAX);
        self.check_table("flaws", spec.flaws.iter().map(|flaw| flaw.id), TABLE_ENTRIES_MAX);
        // The compiler already ensures that these names are unique, except for those of a nested protocol.
        for (table, lines) in [("rules", spec.rules.len()), ("messages", spec.messages.len())] {
            expect!(
                self,
                lines <= TABLE_ENTRIES_MAX,
                "`{table}` must have at most {TABLE_ENTRIES_MAX} entries."
            );
        }
        let are_known = spec.must_meet.iter().all(|rule| rule.a.max(rule.b) < spec.phases.len());
        expect!(self, are_known, "`must_meet` refers to a phase that is not in `phases`.");
    }

    fn check_table<'a>(&mut self, table: &str, names: impl Iterator<Item = &'a str>, most: usize) {
        let names: Vec<&str> = names.collect();
        expect!(self, names.len() <= most, "`{table}` must have at most {most} entries.");
        for (place, name) in names.iter().enumerate() {
            expect!(self, !names[..place].contains(name), "`{table}` contains `{name}` twice.");
        }
    }

    fn check_fact_args(&mut self, spec: &Spec) {
        let most = Fact::default().args.len();
        let messages = spec.messages.iter().map(|word| (word.name, word.args));
        for (name, facts) in messages.chain(spec.rules.iter().map(|rule| (rule.name, rule.args))) {
            expect!(self, facts.len() <= most, "`{name}` must show at most {most} values.");
        }
        for rule in spec.rules {
            let pieces = Lang::ALL.iter().flat_map(|lang| rule.text.get(*lang).split('{').skip(1));
            let mut named = pieces.filter_map(|piece| piece.split('}').next());
            if let Some(name) =
                named.find(|name| *name != "me" && rule.args.iter().all(|(known, _)| known != name))
            {
                self.0.push(format!(
                    "the description of `{}` uses {{{name}}}, which is not one of its fields.",
                    rule.name
                ));
            }
        }
    }

    fn check_settings(&mut self, spec: &Spec) {
        for setting in spec.settings {
            let fits = match setting.kind {
                SettingKind::Span { least, most, default } => [least, default, most].is_sorted(),
                SettingKind::Range { least, most, default } => {
                    [least, default.least, default.most, most].is_sorted()
                }
                SettingKind::Number { least, most, default } => [least, default, most].is_sorted(),
                SettingKind::Choice { options, default } => usize::from(default) < options.len(),
                SettingKind::Switch { .. } | SettingKind::Links => true,
            };
            expect!(self, fits, "the default value of `{}` must be within its limits.", setting.id);
        }
    }

    fn check_properties(&mut self, entry: &Entry) {
        let words = match run_guarded(CallSite::Function("Listed::DETAILS"), || entry.property_specs()) {
            Ok(words) => words,
            Err(defect) => return self.0.push(defect.sentence(Lang::En)),
        };
        self.check_table("properties", words.iter().map(|(_, word)| word.id), TABLE_ENTRIES_MAX);
        let safety = words.iter().filter(|(kind, _)| *kind == PropertyKind::Always);
        let known: Vec<&str> = safety.map(|(_, word)| word.id).collect();
        expect!(
            self,
            known.len() <= BITMASK_ENTRIES_MAX,
            "a protocol can have at most {BITMASK_ENTRIES_MAX} safety properties."
        );
        let flaws = entry.spec.flaws.iter().map(|flaw| (flaw.id, flaw.breaks));
        for (place, name) in flaws.chain(entry.unpromised.iter().map(|one| ("unpromised", one.property))) {
            expect!(
                self,
                known.contains(&name),
                "`{place}` must be one of {}, not {name}.",
                known.join(", ")
            );
        }
    }

    fn check_scenarios(&mut self, entry: &Entry) {
        let id = entry.id;
        self.check_table("scenarios", entry.scenarios.iter().map(|(name, _)| *name), usize::MAX);
        for (name, document) in entry.scenarios {
            expect!(self, name.starts_with(&format!("{id}/")), "{name}: the name must begin with {id}/.");
            match scenario::from_json(document) {
                Ok(read) => {
                    expect!(self, read.id == *name, "{name}: `id` must be \"{name}\".");
                    expect!(self, read.entry == entry, "{name}: `protocol` must be \"{id}\".");
                }
                Err(refusal) => self.0.push(format!("scenario {name}: {refusal}")),
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::prelude::*;
    use crate::text;

    #[test]
    fn the_built_in_protocols_have_no_mistake() {
        assert_eq!(PROTOCOLS.iter().flat_map(declaration_errors).collect::<Vec<_>>(), [""; 0]);
    }

    #[test]
    fn a_layout_that_names_a_missing_role_is_reported() {
        use quorate::model::picture::{Layout, NodeGroup, NodeShape};
        type Raft = quorate::protocols::raft::Raft;

        #[derive(Clone, Debug, PartialEq, Eq, Hash)]
        struct Node;

        impl Protocol for Node {
            type Message = <Raft as Protocol>::Message;
            type Timer = <Raft as Protocol>::Timer;
            type Durable = ();
            type Config = ();

            const SPEC: &'static Spec =
                &Spec { roles: Raft::SPEC.roles, ..Spec::named("mine", text!("Mine")) };

            fn configure(_: &Setup<'_>) {}

            fn boot((): (), _: &mut StepContext<'_, Self>) -> Self {
                Self
            }

            fn step(&mut self, _: Input<Self>, _: &mut StepContext<'_, Self>) {}

            fn inspect(&self) -> Inspection<'_> {
                Inspection::default()
            }

            fn layout((): &()) -> Layout {
                Layout::default().group(
                    NodeGroup::new(NodeSet::full(3), NodeShape::Card).stepping(&[&["leader"], &["boss"]]),
                )
            }
        }

        impl Listed for Node {
            const DETAILS: Details = Details::of::<Self>();
        }

        let mut found = DeclarationErrors::default();
        found.check_layout(Box::leak(Box::new(Entry::guest::<Node>("Node"))));
        assert_eq!(found.0, ["the steps of `layout` name the role `boss`, which is not in `roles`."]);
    }

    #[test]
    #[allow(dead_code, reason = "only the tables are read")]
    fn each_mistake_gets_a_sentence() {
        reasons! {
            enum Why {
                /// {me} asks {nobody}.
                Ask { a: u32, b: u32, c: u32, d: u32, e: u32 } Step "",
            }
        }
        settings! {
            struct Set {
                /// The wait.
                wait: Span = ("wait", "Wait", Timing, span(1..=10, 11)),
                /// The same again.
                again: bool = ("wait", "Again", Switch, switch(true)),
            }
        }
        let spec = Spec { rules: Why::WORDS, settings: Set::SETTINGS, ..Spec::named("raft", text!("Mine")) };
        let mut found = DeclarationErrors::default();
        found.check_names(&spec);
        found.check_fact_args(&spec);
        found.check_settings(&spec);
        let expected = [
            "`settings` contains `wait` twice.",
            "`Ask` must show at most 4 values.",
            "the description of `Ask` uses {nobody}, which is not one of its fields.",
            "the default value of `wait` must be within its limits.",
        ];
        assert_eq!(found.0, expected);
    }
}

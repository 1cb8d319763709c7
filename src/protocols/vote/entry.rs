//! The catalogue entry for the weighted vote: its guarantees, its checked properties and the scenarios that
//! demonstrate them.

use crate::catalogue::{Details, Listed, Problem, ProtocolSummary, SandboxDefaults, scenarios};

use super::properties::{CARRIED, DecisionsHaveEnoughVotes, REJECTED, VotersLearnOutcome};
use super::{DECIDE, Set, Vote};
use crate::check::{
    AGREEMENT, Agreement, ClientAnswered, Goals, KnownToAll, ProgressRequirements, TimelyReplies, Validity,
};
use crate::model::{Protocol, SettingValue, Span};

impl Listed for Vote {
    const DETAILS: Details = Details {
        about: ProtocolSummary {
            problem: text!(
                "about.problem",
                "deciding a yes-or-no question by a weighted vote that one coordinator counts"
            ),
            solves: &[Problem::Vote],
            guarantees: text!("about.guarantees", "every decision is backed by enough votes"),
            cost: text!("about.cost", "one round trip from the coordinator to the voters"),
            tolerates: text!(
                "about.tolerates",
                "voter failures, as long as enough votes remain, but not a coordinator failure"
            ),
            misreadings: &[text!(
                "misreading",
                "Voting alone is not consensus. If the coordinator fails, the voters are left in doubt and \
                 cannot safely hold a new vote."
            )],
        },
        properties: || {
            vec![
                Box::new(DecisionsHaveEnoughVotes::new(DECIDE)),
                Box::new(Agreement::new(&AGREEMENT)),
                Box::new(Validity::new()),
            ]
        },
        goals: |setup| Goals {
            eventually: {
                let set = Set::of(setup.settings);
                let (retry, doubt) = (set.retry.most.0, set.doubt.most.0);
                vec![
                    (Box::new(VotersLearnOutcome::new(PROGRESS_REQUIREMENTS)), Span(retry + doubt)),
                    (
                        Box::new(TimelyReplies::new(PROGRESS_REQUIREMENTS).answered_by_target().one_by_one()),
                        Span(2 * retry),
                    ),
                ]
            },
            sometimes: vec![
                Box::new(CARRIED),
                Box::new(REJECTED),
                Box::new(KnownToAll::default()),
                Box::new(ClientAnswered),
            ],
        },
        scenarios: scenarios![
            "vote/" in "scenarios/":
            "weights-decide",
            "in-doubt",
            "blocked",
            "counts-heads",
            "counts-twice",
        ],
        keywords: "weighted voting Gifford 加权投票",
        sandbox: SandboxDefaults::symmetric(&[1; 5])
            .with_settings(const { &[("no_voters", SettingValue::Number(1))] }),
        ..Details::of::<Self>()
    };
}

const PROGRESS_REQUIREMENTS: ProgressRequirements = ProgressRequirements::new(Vote::SPEC, &[DECIDE]);

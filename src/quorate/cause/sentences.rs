//! Puts a [`Reason`] into words. Each reason has one or more forms, from the most to the least detailed, and a sentence
//! uses the first that is short enough.

use super::reason::{
    AveragingReason, Delivery, Ending, LeaseOutcome, LostWrite, Obstacle, Parting, QuorumReason, Reason,
    Shift, Shortfall, Step, Successor, Wait, Win,
};
use crate::model::{Lang, NodeSet, Span, Time, said};
use crate::scenario::LocalizedText;
use crate::verdict::Impairment;
use crate::wording::{
    self, as_clause, fault, first_sentence, join_clauses, listed_with_and, ms, outage, votes,
};

/// The most English words in the sentence that answers an edit.
const WORDS_MAX: usize = 25;

impl Reason {
    /// Returns the most detailed sentence of at most [`WORDS_MAX`] words, if there is one.
    pub(super) fn short_sentence(&self) -> Option<LocalizedText> {
        let form = self.short_form()?;
        Some(LocalizedText::each(|lang| wording::sentence(self.form(form, lang), lang)))
    }

    /// Returns the most detailed short clause or, failing that, the shortest one.
    pub(crate) fn clause(&self, lang: Lang) -> String {
        self.form(self.short_form().unwrap_or(usize::MAX), lang)
    }

    fn short_form(&self) -> Option<usize> {
        self.forms(Lang::En).iter().position(|form| form.split_whitespace().count() <= WORDS_MAX)
    }

    fn form(&self, index: usize, lang: Lang) -> String {
        // Chinese has a space after the name of a node, but none after a full-width parenthesis.
        self.forms(lang)
            .into_iter()
            .take(index.saturating_add(1))
            .next_back()
            .unwrap_or_default()
            .replace("） ", "）")
    }

    /// Returns the same forms in every language.
    fn forms(&self, lang: Lang) -> Vec<String> {
        let nodes = |nodes: &NodeSet| listed_with_and(*nodes, lang);
        let state = |fault: &Impairment| fault::state(fault.kind, lang);
        let form = match self {
            Self::Shortfall(shortfall) => return shortfall.forms(lang),
            Self::Step(step) => return step.forms(lang),
            Self::Witness(witness) => return quotations(&witness.sentence(lang)),
            Self::Parting(parting) => return parting.forms(lang),
            Self::LostWrite(lost) => return lost.forms(lang),
            Self::NowWon { win, before, has_new_quorum } => {
                return win.contrast(before, *has_new_quorum, lang);
            }
            Self::NowFails { shortfall, before } => {
                let Shortfall { round, votes, needed, obstacles, .. } = shortfall;
                let count = said!(
                    lang,
                    "{node} has only {votes} votes for “{title}”, which now needs {needed} instead of {before}",
                    node = round.node,
                    votes,
                    title = round.title,
                    needed,
                    before = before.needed
                );
                let contrast = [so(&shortfall.obstacles(lang), count.clone(), lang), count];
                let contrast =
                    contrast.into_iter().filter(|_| *needed > before.needed && !obstacles.is_empty());
                return contrast.chain(shortfall.forms(lang)).collect();
            }
            Self::OtherVoters { win, before, step } => {
                let (title, voters, others) =
                    (win.round.title.get(lang), nodes(&win.voters), nodes(&before.voters));
                let cause = said!(lang, "“{title}” now succeeds with {voters}", title, voters);
                let effects =
                    step.iter().flat_map(|step| step.forms(lang)).map(|step| so(&cause, step, lang));
                let count = said!(
                    lang,
                    "“{title}” needs {needed} of {total} votes, and now gets them from {voters} instead of {others}",
                    title,
                    needed = win.needed,
                    total = win.total,
                    voters,
                    others
                );
                return effects.chain([count]).collect();
            }
            Self::InOriginal(reason, shift) => {
                let forms = reason
                    .forms(lang)
                    .into_iter()
                    .map(|clause| said!(lang, "in the original run, {clause}", clause));
                let shifted = |clause: String| {
                    Some(said!(lang, "{clause}; now {shift}", clause, shift = shift.as_ref()?.clause(lang)))
                };
                return forms.clone().filter_map(shifted).chain(forms).collect();
            }
            Self::Retimed(step, before) => {
                let (ms, before) = (time_ms(step.at), time_ms(*before));
                let quotes = step
                    .forms(lang)
                    .into_iter()
                    .map(|step| said!(lang, "at {ms} ms instead of {before} ms, {step}", ms, before, step));
                return quotes
                    .chain([said!(
                        lang,
                        "{node} now times out at {ms} ms instead of {before} ms",
                        node = step.node,
                        ms,
                        before
                    )])
                    .collect();
            }
            Self::OtherEnd(end) => said!(
                lang,
                "both runs are the same until {ms} ms, where one of them ends",
                ms = time_ms(*end)
            ),
            Self::UnusedSetting(name) => said!(
                lang,
                "this run never gets into a situation in which the old and the new “{name}” lead to different steps",
                name = name.get(lang)
            ),
            Self::IdleFault(from, until) => said!(
                lang,
                "between {from} ms and {until} ms, there is no message or timeout for this fault to affect, so the run stays the same",
                from = time_ms(*from),
                until = time_ms(*until)
            ),
            Self::SameEnd(shift, until) => said!(
                lang,
                "now {shift}, which moves the start of the outage, but the outage still lasts until {ms} ms",
                shift = shift.clause(lang),
                ms = time_ms(*until)
            ),
            Self::Wait(wait) => so(&states(&wait.faults, lang), wait.clause(lang), lang),
            Self::Unavailable(faults, cause) if faults.is_empty() => {
                said!(lang, "writes are unavailable because {cause}", cause = outage::cause(*cause, lang))
            }
            Self::Unavailable(faults, cause) => so(&states(faults, lang), outage::cause(*cause, lang), lang),
            Self::InDoubt(faults, blocked) => join_clauses(
                &Vec::from_iter(
                    [states(faults, lang), outage::in_doubt(*blocked, lang)]
                        .into_iter()
                        .filter(|clause| !clause.is_empty()),
                ),
                lang,
            ),
            Self::Leaderless(faults, successor) => {
                so(&states(faults, lang), describe_successor(*successor, lang), lang)
            }
            Self::OnlyArbiters { leader, arbiters } => said!(
                lang,
                "{leader} still leads, but cannot commit, because its quorum includes an arbiter ({arbiters}), which stores no data",
                leader,
                arbiters = nodes(arbiters)
            ),
            Self::NeverStands { voter, candidate } => said!(
                lang,
                "{voter} refuses to vote for {candidate}, but has priority 0 and so never stands for election itself",
                voter,
                candidate
            ),
            Self::Undelivered { request, node, fault } => said!(
                lang,
                "{request} is sent to {node} while {state}",
                request = wording::request(request, lang),
                node,
                state = state(fault)
            ),
            Self::Interrupted { request, fault } => said!(
                lang,
                "{event} while it is handling {request}",
                event = fault::transition(fault.kind, true, lang),
                request = wording::request(request, lang)
            ),
            Self::Lease { holder, fault, outcome } => {
                // The beginning of a partition names no node.
                let event = if fault.stops_node(*holder) {
                    fault::transition(fault.kind, true, lang)
                } else {
                    state(fault)
                };
                match outcome {
                    LeaseOutcome::NotHeld => {
                        said!(lang, "{event} at a time when it does not hold the lock", event)
                    }
                    LeaseOutcome::Valid => said!(
                        lang,
                        "{event} while it holds the lock, but the lease outlasts the fault",
                        event
                    ),
                    LeaseOutcome::Expires(at) => said!(
                        lang,
                        "{event} while it holds the lock, and the lease expires at {ms} ms, during the fault",
                        event,
                        ms = time_ms(*at)
                    ),
                    LeaseOutcome::Abandoned => {
                        said!(lang, "{event} while it holds the lock, so the lock is not released", event)
                    }
                }
            }
            Self::Averaging(AveragingReason::StartingValues { sum, before }) => said!(
                lang,
                "the nodes converge to the mean of their starting values, whose sum is now {sum} instead of {before}",
                sum,
                before
            ),
            Self::Averaging(AveragingReason::OneSidedUpdate(fault)) => so(
                &state(fault),
                said!(lang, "only one of two neighbours updates its value, which shifts the mean"),
                lang,
            ),
            Self::Quorums(reason) => return reason.forms(lang),
            Self::Luck => said!(
                lang,
                "this may be luck: the difference depends on random timeouts and delays, and with some other seeds it disappears or is reversed"
            ),
            Self::Margin { faults, votes, needed, total } => said!(
                lang,
                "{state}, but {margin}",
                state = states(faults, lang),
                margin = votes::margin(*votes, *needed, *total, lang)
            ),
            Self::AfterRequests(fault) => said!(
                lang,
                "{event} only after the last request has been answered",
                event = fault::transition(fault.kind, true, lang)
            ),
            Self::AfterViolation { at, parted } => said!(
                lang,
                "the violation happens at {ms} ms, and the change has no effect until {parted} ms",
                ms = time_ms(*at),
                parted = time_ms(*parted)
            ),
            Self::Identical => {
                said!(
                    lang,
                    "the change has no effect on the course of this run: every message, timeout and step happens at the same time as before"
                )
            }
        };
        vec![form]
    }
}

fn time_ms(at: Time) -> u64 {
    ms(Span(at.0))
}

/// Joins a cause, which may be empty, with its effect.
fn so(cause: &str, effect: String, lang: Lang) -> String {
    if cause.is_empty() { effect } else { said!(lang, "{cause}, so {effect}", cause, effect) }
}

fn states(faults: &[Impairment], lang: Lang) -> String {
    join_clauses(&fault::states(&Vec::from_iter(faults.iter().map(|fault| fault.kind)), lang), lang)
}

/// Quotes a text in full, and by its first sentence.
fn quotations(text: &str) -> Vec<String> {
    vec![as_clause(text), as_clause(first_sentence(text))]
}

fn describe_successor(successor: Option<Successor>, lang: Lang) -> String {
    let Some(Successor { node, after, has_timed_out }) = successor else {
        return said!(lang, "the cluster loses its leader, and no other node takes over before the run ends");
    };
    match has_timed_out {
        true => said!(
            lang,
            "there is no working leader until {node} times out after {ms} ms and is elected",
            node,
            ms = ms(after)
        ),
        false => said!(
            lang,
            "there is no working leader until {node} takes over {ms} ms later",
            node,
            ms = ms(after)
        ),
    }
}

impl Step {
    fn forms(&self, lang: Lang) -> Vec<String> {
        quotations(self.text.get(lang))
    }
}

impl Wait {
    pub(crate) fn clause(&self, lang: Lang) -> String {
        votes::wait(self.node, self.voter, ms(self.length), self.count, lang)
    }
}

impl Shift {
    fn clause(self, lang: Lang) -> String {
        let event = fault::transition(self.fault.kind, self.is_start, lang);
        if self.is_later {
            said!(lang, "{event} later", event)
        } else {
            said!(lang, "{event} earlier", event)
        }
    }
}

impl Shortfall {
    fn obstacles(&self, lang: Lang) -> String {
        let faults =
            Vec::from_iter(self.obstacles.iter().filter_map(|(_, obstacle)| Some(obstacle.fault()?.kind)));
        let voters = |is_wanted: fn(&Obstacle) -> bool| -> NodeSet {
            self.obstacles.iter().filter(|(_, obstacle)| is_wanted(obstacle)).map(|(node, _)| *node).collect()
        };
        let refusers = voters(|own| matches!(own, Obstacle::Refused(_)));
        let others = [
            (refusers, if refusers.len() == 1 { text!("{nodes} refuses") } else { text!("{nodes} refuse") }),
            (voters(|own| *own == Obstacle::OtherValue), text!("the vote of {nodes} is for something else")),
            (
                voters(|own| *own == Obstacle::Dropped),
                text!("messages to or from {nodes} are dropped manually"),
            ),
            (voters(|own| *own == Obstacle::Lost), text!("messages to or from {nodes} are lost")),
            (voters(|own| *own == Obstacle::Silent), text!("no vote comes from {nodes}")),
        ];
        let others = others
            .into_iter()
            .filter(|(nodes, _)| !nodes.is_empty())
            .map(|(nodes, text)| text.with(lang, &[("nodes", &listed_with_and(nodes, lang))]));
        join_clauses(&Vec::from_iter(fault::states(&faults, lang).into_iter().chain(others)), lang)
    }

    fn forms(&self, lang: Lang) -> Vec<String> {
        let (node, title, obstacles) = (self.round.node, self.round.title.get(lang), self.obstacles(lang));
        let count = votes::shortfall(node, self.votes, self.needed, title, lang);
        let late = self
            .obstacles
            .iter()
            .filter_map(|(_, own)| if let Obstacle::Late(takes, _) = own { Some(ms(*takes)) } else { None })
            .max();
        let effect = match (self.ending, late) {
            (Ending::TimedOut(waited), Some(late)) => said!(
                lang,
                "the votes for “{title}” take at least {late} ms, but {node} gives up after {ms} ms",
                title,
                late,
                node,
                ms = ms(waited)
            ),
            (Ending::Stopped(stop), Some(_)) => said!(
                lang,
                "{event} before the votes for “{title}” arrive",
                event = fault::transition(stop.kind, true, lang),
                title
            ),
            (_, Some(late)) => said!(lang, "the votes for “{title}” take at least {late} ms", title, late),
            (Ending::Stopped(stop), None) if obstacles.is_empty() => {
                said!(
                    lang,
                    "{event} when it has {votes} of the {needed} votes that it needs for “{title}”",
                    event = fault::transition(stop.kind, true, lang),
                    votes = self.votes,
                    needed = self.needed,
                    title
                )
            }
            (Ending::Overtaken(rival), None) if obstacles.is_empty() => {
                said!(lang, "{node} abandons “{title}” because of a message from {rival}", node, title, rival)
            }
            _ => count,
        };
        let fails = said!(lang, "“{title}” fails", title);
        let refusals = self
            .refusal
            .iter()
            .map(|step| as_clause(step.text.get(lang)))
            .flat_map(|step| [said!(lang, "{fails}: {step}", fails, step), step]);
        let (counted, brief) = (
            so(&obstacles, effect.clone(), lang),
            if late.is_some() { effect } else { so(&obstacles, fails.clone(), lang) },
        );
        // A refusal says more than the count, unless a fault is to blame too.
        match self.faults().is_empty() {
            true => refusals.chain([counted, brief]).collect(),
            false => vec![counted, brief],
        }
    }
}

impl Win {
    fn contrast(&self, before: &Shortfall, has_new_quorum: bool, lang: Lang) -> Vec<String> {
        let (title, Self { votes, total, needed, .. }) = (self.round.title.get(lang), self);
        if has_new_quorum {
            let voters = listed_with_and(self.voters, lang);
            return vec![said!(
                lang,
                "with {votes} of {total} votes, {voters} can now complete “{title}”, which needs {needed}",
                votes,
                total,
                voters,
                title,
                needed
            )];
        }
        let now = |before| said!(lang, "in the original run, {before}; now that round succeeds", before);
        before.forms(lang).into_iter().map(now).collect()
    }
}

impl LostWrite {
    fn forms(&self, lang: Lang) -> Vec<String> {
        let (write, node) = (wording::request(&self.write, lang), self.successor);
        if let Some(fault) = self.fault.filter(|_| self.holders.contains(node)) {
            return vec![said!(
                lang,
                "{event} and loses its copy of {write}, and then takes over without it",
                event = fault::transition(fault.kind, true, lang),
                write
            )];
        }
        let stored = said!(
            lang,
            "{write} is acknowledged but reaches only {holders}",
            write,
            holders = listed_with_and(self.holders, lang)
        );
        let takeover = match self.electors {
            Some(electors) => said!(
                lang,
                "{node} is elected without it by {electors}",
                node,
                electors = listed_with_and(electors, lang)
            ),
            None => said!(lang, "{node} takes over without it", node),
        };
        let clause = join_clauses(&[stored, takeover], lang);
        vec![so(&states(self.fault.as_slice(), lang), clause.clone(), lang), clause]
    }
}

impl QuorumReason {
    fn forms(self, lang: Lang) -> Vec<String> {
        let form = match self {
            Self::Disjoint(quorums, harm) => {
                let gap = votes::disjoint(quorums, lang);
                return vec![so(&gap, harm.get(lang).to_owned(), lang), gap];
            }
            Self::LoneOverlap(node) => said!(
                lang,
                "two quorums may have only {node} in common, and it could cast conflicting votes",
                node
            ),
            Self::Overlap(shared) => said!(
                lang,
                "any two quorums now share at least {shared} votes, and one of those must be honest",
                shared
            ),
            Self::Heaviest { nodes, votes, needed } if votes < needed => said!(
                lang,
                "a quorum needs {needed} votes, and even the heaviest smaller group ({nodes}) has only {votes}",
                needed,
                nodes = listed_with_and(nodes, lang),
                votes
            ),
            Self::Heaviest { nodes, votes, needed } => said!(
                lang,
                "{nodes} can form a quorum alone, with {votes} votes ({needed} needed)",
                nodes = listed_with_and(nodes, lang),
                votes,
                needed
            ),
            Self::Fatal { nodes, left, needed } => said!(
                lang,
                "a quorum needs {needed} votes, but losing {nodes} would leave {left}",
                needed,
                nodes = listed_with_and(nodes, lang),
                left
            ),
            Self::SameQuorums => said!(
                lang,
                "the votes have changed, but exactly the same groups of nodes form a quorum as before"
            ),
            Self::Unanimous => said!(lang, "every participant must agree, so weights make no difference"),
            Self::Unweighted => {
                said!(lang, "no node counts weighted votes in this run, so weights make no difference")
            }
        };
        vec![form]
    }
}

impl Delivery {
    fn clause(&self, lang: Lang) -> String {
        let (label, from, to) = (self.label.get(lang), self.from, listed_with_and(self.to, lang));
        match self.arrives_in_edited {
            true => said!(lang, "{from}’s “{label}” reaches {to}", from, label, to),
            false => said!(lang, "{from}’s “{label}” does not reach {to}", from, label, to),
        }
    }
}

impl Parting {
    fn forms(&self, lang: Lang) -> Vec<String> {
        let cause = match self.boundary {
            Some((shift, at)) => {
                // Rounding must not move the boundary past the user's own time.
                let event = fault::transition(shift.fault.kind, shift.is_start, lang);
                if shift.is_later {
                    said!(lang, "now {event} later than {ms} ms", event, ms = at.0.saturating_sub(1) / 1_000)
                } else {
                    said!(lang, "now {event} earlier than {ms} ms", event, ms = at.0.div_ceil(1_000))
                }
            }
            None => match (self.added_fault, &self.step) {
                (Some(fault), Some((step, _))) if !fault.overlaps(step.at, step.at) => {
                    fault::transition(fault.kind, true, lang)
                }
                (fault, _) => states(fault.as_slice(), lang),
            },
        };
        let quote = |(step, is_edited): &(Step, bool)| {
            let is_edited = *is_edited;
            step.forms(lang).into_iter().map(move |step| {
                if is_edited { step } else { said!(lang, "this no longer happens: {step}", step) }
            })
        };
        let steps = Vec::from_iter(self.step.iter().flat_map(quote));
        let round = self.round.as_ref().map(|(round, is_won)| {
            // The delivery may have named the round already.
            let is_named = self
                .delivery
                .as_ref()
                .is_some_and(|own| (own.from, &own.label) == (round.node, &round.title));
            votes::outcome(round.node, (!is_named).then_some(round.title.get(lang)), *is_won, lang)
        });
        let delivery = self.delivery.as_ref().map(|own| own.clause(lang));
        let then = |first: &Option<String>, second: &String| {
            Some(join_clauses(&[first.clone()?, second.clone()], lang))
        };
        let effects = Vec::from_iter(
            round
                .iter()
                .filter_map(|round| steps.iter().find_map(|step| then(&Some(round.clone()), step)))
                .chain(round.clone())
                .chain(steps.clone()),
        );
        let chains =
            effects.iter().filter_map(|effect| then(&delivery, effect)).map(|chain| so(&cause, chain, lang));
        // The reader knows the edit, so a long sentence keeps the chain of effects and leaves out their cause.
        let without_cause = effects.iter().filter_map(|effect| {
            Some(so(&said!(lang, "now {event}", event = delivery.as_ref()?), effect.clone(), lang))
        });
        // A message that makes the difference says more than a distant step that disappears.
        let is_gone = self.round.is_none() && !matches!(self.step, Some((_, true)));
        let single = delivery
            .iter()
            .filter(|_| is_gone)
            .chain(&effects)
            .chain(&delivery)
            .map(|effect| so(&cause, effect.clone(), lang));
        chains.chain(without_cause).chain(single).collect()
    }
}

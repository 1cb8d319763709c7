//! Shows the stake behind each signed vote and, after a fork, the conflicting votes that identify the Byzantine nodes.

use super::quorums::{SceneQuorum, SceneQuorums};
use super::wording::{ChipFill, EMPTY_SYMBOL, FormattedChip, SceneFormatter};
use crate::model::{Arg, ForkEvidence, NodeId, NodeSet, SignedVote, said};
use crate::sim::Frame;
use std::collections::BTreeMap;

/// The maximum number of bars in the panel that shows the stake behind each signed vote. After a fork, the
/// conflicting votes replace the last two bars.
pub(crate) const BARS_MAX: usize = 4;

/// The side panel for a Byzantine protocol, which shows the stake behind the votes for the latest block height or
/// sequence number, or for the height at which the log forked.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct StakePanel {
    /// A heading that names the height or sequence number.
    pub title: String,
    pub bars: Vec<StakeBar>,
    pub evidence: Option<ConflictingVotes>,
    /// The current phase's signers as quorum outlines, which replace the stake bars if the page already shows the
    /// votes elsewhere.
    pub quorums: SceneQuorums,
}

/// A bar that shows the stake of the nodes that signed one vote.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct StakeBar {
    /// A description of the signed vote.
    pub title: String,
    pub weight_label: String,
    pub hue: u8,
    pub highlight_keys: String,
    /// Each signer, its fraction of the total weight, and whether it is Byzantine. Byzantine nodes come first.
    pub signers: Vec<(NodeId, f64, bool)>,
    /// The quorum threshold as a fraction of the total weight, and its label.
    pub threshold: (f64, String),
    pub is_quorum: bool,
}

/// Two conflicting votes signed by the same node.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct ConflictingVotes {
    pub title: String,
    pub votes: [(String, FormattedChip); 2],
    /// A label that lists the other nodes that signed conflicting votes.
    pub other_culprits: String,
}

pub(super) fn build_stake_panel(words: &SceneFormatter, frame: &Frame) -> StakePanel {
    let evidence = words.run.evidence().filter(|evidence| evidence.event <= frame.event);
    let evidence = evidence.filter(|evidence| evidence.certificates.len() == 2);
    let tallies =
        evidence.map_or_else(|| latest_signed_votes(words, frame), |evidence| evidence.certificates.clone());
    let (Some((first, _)), Some(own)) = (tallies.first(), words.spec.byzantine) else {
        return StakePanel { title: said!(words.lang, "no votes yet"), ..StakePanel::default() };
    };
    let place = format!("{} {}", own.slot.get(words.lang), first.slot);
    let mut bars: Vec<StakeBar> =
        tallies.iter().map(|(vote, signers)| build_stake_bar(words, vote, *signers)).collect();
    let quorums = current_phase_quorums(words, &tallies, &bars);
    let Some(evidence) = evidence else {
        return StakePanel {
            title: said!(words.lang, "signed at {place}", place),
            bars,
            evidence: None,
            quorums,
        };
    };
    if bars[0].hue == bars[1].hue {
        bars[1].hue = bars[0].hue % crate::view::HUES + 1;
    }
    StakePanel {
        title: said!(words.lang, "fork at {place}", place),
        bars,
        evidence: describe_evidence(words, evidence),
        quorums,
    }
}

/// Returns the last two tallies of the current phase as quorums. This is the latest phase in which more than half
/// of the stake has voted, falling back to the round's first phase.
fn current_phase_quorums(
    words: &SceneFormatter,
    tallies: &[(SignedVote, NodeSet)],
    bars: &[StakeBar],
) -> SceneQuorums {
    let (rule, round) = (words.run.rule(), tallies.last().map(|(vote, _)| vote.round));
    let of_round = || tallies.iter().zip(bars).filter(move |((vote, _), _)| Some(vote.round) == round);
    let of_phase = |phase| of_round().filter(move |((vote, _), _)| Some(vote.phase) == phase);
    let is_under_way = |phase: &u8| {
        let signers = of_phase(Some(*phase)).fold(NodeSet::EMPTY, |all, ((_, own), _)| all.or(*own));
        2 * rule.weight(rule.identities(signers)).0 > rule.total().0
    };
    let mut phases = of_round().map(|((vote, _), _)| vote.phase);
    let phase = phases.clone().rfind(is_under_way).or_else(|| phases.next());
    let mut quorums = SceneQuorums::default();
    for ((_, members), bar) in of_phase(phase).rev().take(2) {
        let needed = (!bar.is_quorum).then(|| format!("{}{}", words.lang.marks().comma, bar.threshold.1));
        quorums.add(SceneQuorum {
            members: *members,
            hue: bar.hue,
            title: bar.title.clone(),
            detail: bar.weight_label.clone() + &needed.unwrap_or_default(),
            is_complete: bar.is_quorum,
            slot: None,
        });
    }
    quorums
}

/// Returns the most recent votes and their signers for the first uncommitted slot, or for the latest slot if all
/// are committed.
fn latest_signed_votes(words: &SceneFormatter, frame: &Frame) -> Vec<(SignedVote, NodeSet)> {
    let mut all: BTreeMap<SignedVote, NodeSet> = BTreeMap::new();
    for node in &frame.nodes {
        let signed = words.run.inspect(node.id).signed.iter();
        for vote in signed.filter(|vote| usize::from(vote.phase) < words.spec.phases.len()) {
            let plain = SignedVote::new(vote.slot, vote.round, vote.phase, vote.command);
            all.entry(plain).or_default().insert(node.id);
        }
    }
    let committed =
        frame.nodes.iter().map(|node| words.run.inspect(node.id).commit).max().unwrap_or_default();
    // Where a round is an epoch, it spans all slots, and only the latest one can still commit.
    let is_epoch = words.spec.byzantine.is_some_and(|own| own.round == words.spec.epoch.name);
    let live = all.keys().filter(|_| is_epoch).map(|vote| vote.round).max().unwrap_or(0);
    let mut slots = all.keys().filter(|vote| vote.round >= live).map(|vote| vote.slot);
    let slot = slots.clone().find(|slot| *slot > committed).or_else(|| slots.next_back());
    let mut last: Vec<_> =
        all.into_iter().rev().filter(|(vote, _)| Some(vote.slot) == slot).take(BARS_MAX).collect();
    last.reverse();
    last
}

/// Returns a tag for the value that a vote supports, such as `a`, `read` or `nil`.
fn vote_value_tag(words: &SceneFormatter, vote: &SignedVote) -> FormattedChip {
    let text = match vote.command {
        None => said!(words.lang, "nil"),
        Some(command) if command == crate::model::Command::NOOP => EMPTY_SYMBOL.to_owned(),
        Some(command) => words.entry_label(NodeId(0), vote.slot, command),
    };
    let hue = vote.value().map_or(0, |value| words.epoch_hue(value.colour()));
    FormattedChip {
        highlight_keys: SceneFormatter::highlight_key(Arg::from(vote.value())).unwrap_or_default(),
        ..FormattedChip::new(text, hue, ChipFill::Solid)
    }
}

/// The round or view of a vote: `round 2`.
fn format_round(words: &SceneFormatter, vote: &SignedVote) -> String {
    let name = words.spec.byzantine.map_or(words.spec.epoch.name, |own| own.round);
    format!("{} {}", name.get(words.lang), vote.round)
}

fn build_stake_bar(words: &SceneFormatter, vote: &SignedVote, signers: NodeSet) -> StakeBar {
    let (rule, lang, phase) = (words.run.rule(), words.lang, usize::from(vote.phase));
    let (FormattedChip { text, hue, highlight_keys, .. }, signers) =
        (vote_value_tag(words, vote), rule.identities(signers));
    let did = words.layout.quorums.iter().find(|(own, _)| *own == phase);
    let did = did.map_or_else(
        || format!("{} {text}", words.phase_name(phase)),
        |(_, did)| words.fill_template(*did, &|_| text.clone()),
    );
    let ((weight, needed), total) = (rule.count(phase, signers), rule.total());
    let share = |weight: crate::model::Weight| (f64::from(weight.0) / f64::from(total.0.max(1))).min(1.0);
    let in_order = signers.and(rule.liars()).iter().chain(signers.minus(rule.liars()).iter());
    StakeBar {
        title: format!("{did}{}{}", lang.marks().comma, format_round(words, vote)),
        weight_label: said!(lang, "{weight} of {total}", weight, total),
        hue,
        highlight_keys,
        signers: in_order
            .map(|node| (node, share(rule.weight_of(node)), rule.liars().contains(node)))
            .collect(),
        threshold: (share(needed), said!(lang, "needs {needed}", needed)),
        is_quorum: weight >= needed,
    }
}

fn describe_evidence(words: &SceneFormatter, evidence: &ForkEvidence) -> Option<ConflictingVotes> {
    let (lang, ((node, votes), others)) = (words.lang, evidence.convicted.split_first()?);
    let row = |vote: &SignedVote| {
        (
            format!(
                "{}{}{}",
                words.phase_name(vote.phase.into()),
                lang.marks().comma,
                format_round(words, vote)
            ),
            vote_value_tag(words, vote),
        )
    };
    let names = words.names.apply(&crate::view::names::nodes(others.iter().map(|(node, _)| *node), lang));
    let node = words.names.of(*node);
    Some(ConflictingVotes {
        title: match votes[0].round == votes[1].round {
            true => said!(lang, "Evidence: {node} signed both", node),
            false => said!(lang, "Evidence: {node} ignored its lock", node),
        },
        votes: votes.each_ref().map(row),
        other_culprits: if others.is_empty() {
            String::new()
        } else {
            said!(lang, "also at fault: {names}", names)
        },
    })
}

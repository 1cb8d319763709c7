//! Localised names of nodes, messages, quorums and faults, for labels, tooltips and screen readers.

use super::tally::QuorumTally;
use crate::model::{Arg, Fact, Lang, NodeId, Spec, Text, Time, join_with_and, said, write_arg};
use crate::quorum::Rule;
use crate::sim::{Fault, Health, MessageName, MessageSelector, NodeFrame};

/// The label for a crashed node.
pub const CRASHED: Text = text!("crashed");
/// The label for a paused node.
pub const PAUSED: Text = text!("paused");

/// Returns a short note if a node is running, but its disk is stalled at time `at`.
#[must_use]
pub fn disk_status(faults: &[Fault], node: &NodeFrame, at: Time, lang: Lang) -> Option<String> {
    let is_stalled = node.health == Health::Up && faults.iter().any(|fault| fault.stalls_disk(node.id, at));
    is_stalled.then(|| said!(lang, "disk stalled"))
}

/// The maximum number of nodes to list by name. Larger sets are shown as a count.
pub(crate) const LISTED_MAX: usize = 8;

/// Formats an epoch, such as `term 3` or `任期 3`.
#[must_use]
pub fn epoch(spec: &Spec, epoch: u32, lang: Lang) -> String {
    let mut out = spec.epoch.name.get(lang).to_owned();
    out.push(' ');
    write_arg(&mut out, Arg::Packed(spec.epoch.kind, epoch), lang);
    out
}

/// Returns the name of a node's role, or its health if it is crashed or paused.
#[must_use]
pub fn role(spec: &Spec, node: &NodeFrame, lang: Lang) -> &'static str {
    match node.health {
        Health::Crashed => CRASHED.get(lang),
        Health::Paused => PAUSED.get(lang),
        Health::Up => spec.roles.get(usize::from(node.role)).map_or("", |word| word.name.get(lang)),
    }
}

/// A node with its role, epoch and weight: `S3, candidate, term 3, 1 vote`.
#[must_use]
pub fn node(spec: &Spec, node: &NodeFrame, lang: Lang) -> String {
    let role = role(spec, node, lang);
    // Before the first epoch there is nothing to name.
    let epoch = (node.epoch > 0).then(|| epoch(spec, node.epoch, lang));
    let parts: Vec<&str> = std::iter::once(role).chain(epoch.as_deref()).collect();
    let weight = if spec.phases.is_empty() {
        said!(lang, "weight {weight}", weight = node.weight)
    } else {
        said!(lang, "{votes} votes", votes = node.weight)
    };
    let comma = lang.marks().comma;
    format!("{}{comma}{}{comma}{weight}", node.id, parts.join(comma))
}

/// Returns the name that the protocol's paper uses for a message type.
#[must_use]
pub fn message_type_name(spec: &Spec, brief: &Fact) -> &'static str {
    spec.messages.get(usize::from(brief.code)).map_or("?", |word| word.name)
}

/// Formats a message identifier as in the trace, such as `S3 → S1 RequestVote #2`, or `m17` if only its number is
/// known.
#[must_use]
pub fn message_id(spec: &Spec, message: MessageSelector, lang: Lang) -> String {
    let MessageName { from, to, kind, nth, copy } = match message {
        MessageSelector::Named(name) => name,
        MessageSelector::Numbered(number) => return format!("m{number}"),
    };
    let word = spec.messages.get(usize::from(kind)).map_or("?", |word| word.name);
    let copy = if copy { text!("copy", " (copy)").get(lang) } else { "" };
    format!("{from} → {to} {word} #{nth}{copy}")
}

/// A list of nodes: `S1, S4 and S5`.
#[must_use]
pub(crate) fn nodes(set: impl IntoIterator<Item = NodeId>, lang: Lang) -> String {
    join_with_and(&set.into_iter().map(|node| node.to_string()).collect::<Vec<_>>(), lang)
}

/// Formats a list of nodes, or only their count if the list is too long.
pub(crate) fn nodes_or_count(list: &[NodeId], lang: Lang) -> String {
    match list.len() {
        0..=LISTED_MAX => nodes(list.iter().copied(), lang),
        count => said!(lang, "{count} nodes", count),
    }
}

/// Describes which nodes formed a quorum and, unless `is_count_stated`, how many votes were needed. If any weight
/// differs from 1, each node is followed by its weight.
#[must_use]
pub(crate) fn quorum(tally: &QuorumTally, is_count_stated: bool, lang: Lang) -> String {
    let name = |&(node, share): &(NodeId, u32)| match tally.is_weighted {
        true => said!(lang, "{node} ({share})", node, share),
        false => node.to_string(),
    };
    let who = match tally.counted.len() {
        0..=LISTED_MAX => join_with_and(&tally.counted.iter().map(name).collect::<Vec<_>>(), lang),
        count => said!(lang, "{count} nodes", count),
    };
    let QuorumTally { weight, total, threshold, .. } = tally;
    let is_all = threshold == total && *total > 1;
    let text = match (is_count_stated, is_all) {
        (true, _) => said!(lang, "{who} voted yes.", who),
        (false, true) => said!(lang, "{who} voted yes (all {total} votes are needed).", who, total),
        (false, false) => said!(
            lang,
            "{who} voted yes ({weight} of {total} votes, {threshold} needed).",
            who,
            weight,
            total,
            threshold
        ),
    };
    let Some(QuorumTally { weight, total, threshold, .. }) = tally.next.as_deref() else { return text };
    let next = said!(
        lang,
        "Under the new weights, that is {weight} of {total} votes ({threshold} needed).",
        weight,
        total,
        threshold
    );
    text + lang.marks().space + &next
}

/// Returns the name of a phase for use inside a sentence.
pub(crate) fn phase(spec: &Spec, phase: usize, lang: Lang) -> String {
    mid_sentence_case(spec.phases.get(phase).map_or("", |word| word.name.get(lang)))
}

/// The weights of a rule, in the order of the nodes: `3 2 1 1 1`.
#[must_use]
pub(crate) fn weights(rule: &Rule) -> String {
    rule.weights().iter().map(u8::to_string).collect::<Vec<_>>().join(" ")
}

/// Lowercases a name for use in the middle of a sentence. `Prepare` becomes `prepare`, but `PreVote` is unchanged.
#[must_use]
pub fn mid_sentence_case(name: &str) -> String {
    let word = name.split(' ').next().unwrap_or_default();
    if word.chars().skip(1).any(|letter| letter.is_ascii_uppercase()) {
        return name.to_owned();
    }
    let mut chars = name.chars();
    chars.next().map_or_else(String::new, |first| format!("{}{}", first.to_ascii_lowercase(), chars.as_str()))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::{NodeSet, Time};
    use crate::sim::FaultKind;
    use crate::view::testing::{SPEC, frame};
    use crate::wording::fault::title_with_times;

    #[test]
    fn nodes_have_names_in_both_languages() {
        let mut frame = frame(&[1, 3]);
        assert_eq!(node(&SPEC, &frame.nodes[1], Lang::En), "S2, follower, term 3, 3 votes");
        frame.nodes[1].health = Health::Crashed;
        assert_eq!(node(&SPEC, &frame.nodes[1], Lang::Zh), "S2，已崩溃，任期 3，3 票");
        let some = [NodeId(0), NodeId(3), NodeId(4)];
        assert_eq!(nodes(some, Lang::En), "S1, S4 and S5");
        assert_eq!(nodes(some, Lang::Zh), "S1、S4 和 S5");
    }

    #[test]
    fn windows_say_what_and_when() {
        let crash = FaultKind::crash(NodeId(0));
        let what = Fault::new(crash, Time::ms(1010), Some(Time::ms(1600)));
        assert_eq!(title_with_times(&what, 5, true, Lang::En), "Crash of S1 from 1010 to 1600 ms");
        assert_eq!(title_with_times(&what, 5, false, Lang::Zh), "S1 崩溃，1010 至 1600 ms，已停用");
        let groups = vec![[NodeId(3), NodeId(4)].into_iter().collect()];
        let what = Fault::new(FaultKind::Partition { groups }, Time(0), None);
        assert_eq!(
            title_with_times(&what, 5, true, Lang::En),
            "Partition isolating S4 and S5 from 0 ms onwards"
        );
        let back = FaultKind::Jump { nodes: NodeSet::only(NodeId(2)), by_ms: -250 };
        let what = Fault::new(back, Time::ms(40), Some(Time::ms(90)));
        assert_eq!(title_with_times(&what, 5, true, Lang::En), "Clock {S3} −250 ms from 40 to 90 ms");
        assert_eq!(title_with_times(&what, 5, true, Lang::Zh), "时钟跳变 {S3} −250 ms，40 至 90 ms");
    }
}

//! Technical terms that a newcomer may not know, each with a one-line explanation.

use crate::model::{Lang, Text};

/// A term with its explanation.
struct GlossaryTerm {
    /// The term's spellings, as a comma-separated list of whole lowercase words.
    spellings: Text,
    definition: Text,
}

macro_rules! terms {
    ($($forms:literal $means:literal;)*) => {
        &[$(GlossaryTerm { spellings: text!($forms), definition: text!($means) }),*]
    };
}

/// All terms. An explanation must be true for every protocol that uses the term.
const GLOSSARY_TERMS: &[GlossaryTerm] = terms! {
    "acceptor, acceptors" "A node that votes on proposals.";
    "ballot, ballots" "A numbered attempt to choose a value. Higher ballots take precedence.";
    "candidate, candidates" "A node that is requesting votes to become leader.";
    "commit, commits, committed" "To make a change permanent, so that a crash cannot undo it.";
    "configuration, configurations" "The cluster’s members and the number of votes each one has.";
    "coordinator, coordinators" "The node that manages a request or transaction across the other nodes.";
    "entry, entries" "A single record in a log.";
    "epoch, epochs" "A numbered period of leadership. A later epoch supersedes earlier ones.";
    "flaw, flaws" "A well-known protocol bug that you can enable deliberately.";
    "follower, followers" "A node that replicates the leader’s updates.";
    "heartbeat, heartbeats" "A periodic message that shows that the sender is still alive.";
    "height, heights" "A block’s position in the chain.";
    "high watermark" "The log offset up to which all in-sync replicas have the data.";
    "in doubt" "The state of a participant that has voted but does not yet know the outcome.";
    "index" "The position of an entry in the log.";
    "isr" "The in-sync replicas, which must all store a write before it is committed.";
    "joint configuration" "A transitional configuration in which every decision needs a quorum of both the old and the new \
         configuration.";
    "leader, leaders" "The node that orders requests for the cluster.";
    "learner, learners" "A node that learns decisions but does not vote.";
    "lease, leases" "A permission that expires automatically after a set time.";
    "linearizable" "Each operation appears to take effect atomically, at some point between its request and its reply.";
    "log, logs" "The ordered sequence of entries that a node stores.";
    "motion, motions" "A proposed value that the nodes vote on.";
    "no-op, no-ops" "A command that changes nothing.";
    "partition, partitions" "A network fault that splits the nodes into groups that cannot reach each other.";
    "primary, primaries" "The node that serves clients and replicates their writes to the other nodes.";
    "primary component, primary components" "The only group of nodes allowed to serve clients. A new primary component needs a majority of the \
         previous one.";
    "proposer, proposers" "A node that proposes a value for the other nodes to accept.";
    "quorum, quorums" "A set of nodes with enough votes to make a decision.";
    "round, rounds" "One exchange of messages between the nodes.";
    "round trip, round trips" "A request and its reply.";
    "shard, shards" "A subset of the data that is stored separately from the rest.";
    "siblings" "Concurrent versions of a value. All of them are kept.";
    "sloppy quorum" "A quorum in which fallback nodes may replace unresponsive ones.";
    "slot, slots" "A numbered log position that holds one command.";
    "snapshot, snapshots" "A saved copy of the state that replaces the log entries that produced it.";
    "stake, stakes" "A validator’s voting power.";
    "tag, tags" "The version number of a written value. The highest tag is the newest.";
    "term, terms" "A numbered period with at most one leader.";
    "wal timeline" "In PostgreSQL, a numbered branch of the WAL history. Each promotion starts a new one.";
    "timeout, timeouts" "How long a node or client waits before it gives up or tries again.";
    "token, tokens" "A number that is issued with a lock and increases with every grant.";
    "transaction, transactions" "A group of changes that are applied either completely or not at all.";
    "version, versions" "A written value, together with a record of the earlier writes that its writer had seen.";
    "version vector, version vectors" "A set of counters, one per node, that records which writes a version includes.";
    "view, views" "A numbered period during which one node is the primary.";
};

/// Splits text into segments so that the first occurrence of each glossary term is a separate segment, paired with
/// its definition.
#[must_use]
pub fn annotate_terms(text: &str, lang: Lang) -> Vec<(&str, Option<&'static str>)> {
    let mut found: Vec<(usize, usize, usize)> = Vec::new();
    let lowercase = text.to_ascii_lowercase();
    for (place, term) in GLOSSARY_TERMS.iter().enumerate() {
        for form in term.spellings.get(lang).split(", ") {
            let ends = |from: &usize| is_whole_word(&lowercase, *from, from + form.len(), lang);
            let places = lowercase.match_indices(form).map(|(from, _)| from).filter(ends);
            found.extend(places.map(|from| (from, from + form.len(), place)));
        }
    }
    // If two terms start at the same position, prefer the longer term.
    found.sort_by_cached_key(|(_, until, _)| !(*until as u64));
    found.sort_by_cached_key(|(from, ..)| *from as u64);
    let (mut pieces, mut at, mut annotated) = (Vec::new(), 0, Vec::new());
    let mut taken = 0;
    for (from, until, place) in found {
        if from < taken {
            continue;
        }
        taken = until;
        if annotated.contains(&place) {
            continue;
        }
        annotated.push(place);
        if at < from {
            pieces.push((&text[at..from], None));
        }
        pieces.push((&text[from..until], GLOSSARY_TERMS.get(place).map(|term| term.definition.get(lang))));
        at = until;
    }
    if at < text.len() {
        pieces.push((&text[at..], None));
    }
    pieces
}

/// Whether a match is a whole word. Chinese has no spaces, so there every match counts.
fn is_whole_word(text: &str, from: usize, until: usize, lang: Lang) -> bool {
    let part = |letter: Option<char>| letter.is_some_and(|letter| letter.is_alphanumeric() || letter == '-');
    lang == Lang::Zh || !(part(text[..from].chars().next_back()) || part(text[until..].chars().next()))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::catalogue::PROTOCOLS;

    fn terms(text: &str, lang: Lang) -> Vec<&str> {
        let pieces = annotate_terms(text, lang);
        assert_eq!(pieces.iter().map(|(piece, _)| *piece).collect::<String>(), text, "nothing is lost");
        pieces.into_iter().filter(|(_, means)| means.is_some()).map(|(piece, _)| piece).collect()
    }

    #[test]
    fn a_term_is_explained_where_it_comes_first() {
        let text = "S1 leads term 1. Terms end; one round trip determines a quorum, and a round is short.";
        assert_eq!(terms(text, Lang::En), ["term", "round trip", "quorum", "round"]);
        assert_eq!(terms("版本向量只增不减，版本不变。", Lang::Zh), ["版本向量", "版本"]);
        assert!(terms("", Lang::En).is_empty() && terms("It is S1’s catalogue.", Lang::En).is_empty());
    }

    #[test]
    fn what_counts_the_time_of_a_protocol_is_explained() {
        for entry in PROTOCOLS {
            for lang in [Lang::En, Lang::Zh] {
                let name = entry.spec.epoch.name.get(lang);
                assert!(!terms(name, lang).is_empty(), "{}: {name}", entry.spec.id);
            }
        }
    }
}

//! The protocol rules that a node reports to explain its actions. Each rule cites the paper that it comes from.

use crate::model::declare::reasons;
use crate::model::{Ballot, Key, NodeId, Value, Weight};

reasons! {
    /// Why a node acts.
    pub enum Why {
        /// {me} starts with an empty disk.
        Start {} Routine "Dynamo §4.3",
        /// {me} restarts with {kept} versions on disk, plus {held} stored on behalf of other nodes.
        Restart { kept: u32, held: u32 } Step "Dynamo §4.6",
        /// {me} coordinates a read of {key}. It queries all replicas and replies once a quorum (at least
        /// {needed} votes) has responded.
        CoordinateRead { key: Key, needed: Weight } Step "Dynamo §4.5",
        /// {me} writes “{value}” to {key} as version {version}, replacing the versions that the client has
        /// seen. It waits for a quorum (at least {needed} votes).
        CoordinateWrite { version: Ballot, key: Key, value: Value, needed: Weight } Step "Dynamo §4.4, §4.5",
        /// {me} writes “{value}” to {key} as version {version} and waits for a quorum (at least {needed}
        /// votes). This is a blind write, so it replaces nothing.
        WriteBlind { version: Ballot, key: Key, value: Value, needed: Weight } Step "Dynamo §4.4",
        /// {me} recognises a retry of the write of “{value}” to {key}. It reuses version {version} and waits
        /// for a quorum (at least {needed} votes) to store it.
        WriteAgain { version: Ballot, key: Key, value: Value, needed: Weight } Step "Dynamo §4.5",
        /// {me} has already acknowledged this write of “{value}” to {key}, so it repeats its reply.
        DoneAlready { key: Key, value: Value } Step "Dynamo §4.5",
        /// {me} is already processing this request for {key}.
        UnderWay { key: Key } Routine "Dynamo §4.5",
        /// {me} replies to {to} with {count} versions of {key}.
        TellVersions { key: Key, to: NodeId, count: u32 } Routine "Dynamo §4.5",
        /// As the fallback for {owner} in a sloppy quorum, {me} replies to {to} with {count} versions of
        /// {key}.
        TellHeld { key: Key, to: NodeId, owner: NodeId, count: u32 } Step "Dynamo §4.6",
        /// {me} stores version {version} of {key} (“{value}”), received from {from}.
        Keep { version: Ballot, key: Key, value: Value, from: NodeId } Step "Dynamo §4.5",
        /// {me} stores version {version} of {key} (“{value}”), which replaces {replaced} versions that the
        /// writer had seen.
        Replace { version: Ballot, key: Key, value: Value, replaced: u32 } Step "Dynamo §4.4",
        /// {me} keeps versions {version} (“{value}”) and {other} of {key} as siblings, because the two writes
        /// were concurrent.
        Conflict { version: Ballot, key: Key, value: Value, other: Ballot } Notable "Dynamo §4.4",
        /// {me} discards version {loser} of {key} because the concurrent version {winner} has a later
        /// timestamp, and the last writer wins.
        Overrule { winner: Ballot, loser: Ballot, key: Key } Notable "Dynamo §6.1",
        /// {me} already has version {version} of {key}.
        KnownAlready { version: Ballot, key: Key } Routine "Dynamo §4.5",
        /// {me} ignores version {version} of {key} because it already has version {newer}, which supersedes
        /// it.
        Old { version: Ballot, key: Key, newer: Ballot } Step "Dynamo §4.4",
        /// {from} has stored version {version} on disk. The write now has {weight} of the {needed} votes
        /// needed.
        CountStored { from: NodeId, version: Ballot, weight: Weight, needed: Weight } Step "Dynamo §4.5",
        /// {from} has stored the write on behalf of {owner}. The write now has {weight} of the {needed} votes
        /// needed.
        CountHeld { from: NodeId, owner: NodeId, weight: Weight, needed: Weight } Step "Dynamo §4.6",
        /// {me} acknowledges the client's write of “{value}” to {key}, because replicas with {weight} votes
        /// have stored version {version}.
        Written { version: Ballot, key: Key, value: Value, weight: Weight } Notable "Dynamo §4.5",
        /// {from} has replied with {count} versions. The read now has {weight} of the {needed} votes needed.
        CountFound { from: NodeId, count: u32, weight: Weight, needed: Weight } Step "Dynamo §4.5",
        /// {me} replies that {key} does not exist, because none of the replicas that responded ({weight}
        /// votes) has it.
        ReadNothing { key: Key, weight: Weight } Notable "Dynamo §4.5",
        /// {me} returns “{value}” because {version} is the newest version of {key} on the replicas that
        /// responded ({weight} votes).
        ReadOne { key: Key, value: Value, version: Ballot, weight: Weight } Notable "Dynamo §4.5",
        /// {me} returns {count} values for {key}, including “{first}” and “{second}”. They were written
        /// concurrently, so the client must merge them.
        ReadSiblings { key: Key, first: Value, second: Value, count: u32 } Notable "Dynamo §4.4, §6.1",
        /// {me} performs a read repair, sending the missing version {version} of {key} to {keeper}.
        Repair { keeper: NodeId, version: Ballot, key: Key } Step "Dynamo §5, read repair",
        /// Because the flaw is enabled, {me} replaces all its versions of {key}, even concurrent ones, with
        /// version {version} (“{value}”).
        RepairReplaces { version: Ballot, key: Key, value: Value } Notable "Dynamo §5 (broken)",
        /// {me} does not have enough replies for {key}, so it resends the request to {keeper} and any other
        /// replicas that have not responded.
        AskAgain { key: Key, keeper: Option<NodeId> } Step "Dynamo §4.5",
        /// {owner} has not responded to the request for {key}, so {me} uses {stand_in} as a fallback.
        AskStandIn { stand_in: NodeId, owner: NodeId, key: Key } Notable "Dynamo §4.6",
        /// {me} has already replied to the client's request for {key}, so it stops waiting for {keeper}.
        LeaveOut { key: Key, keeper: Option<NodeId> } Routine "Dynamo §4.5",
        /// {me} gives up because it cannot reach enough replicas of {key}. The client must retry.
        GiveUp { key: Key } Step "Dynamo §4.5",
        /// {me} stores version {version} of {key} with a hint, so that it can hand it off when {owner} is
        /// reachable again.
        HoldFor { version: Ballot, key: Key, owner: NodeId } Notable "Dynamo §4.6",
        /// {me} tries to hand off {count} versions that it stored for other nodes. It contacts {owner} first.
        HandOff { count: u32, owner: NodeId } Step "Dynamo §4.6",
        /// {owner} now has version {version} of {key}, so {me} deletes its hinted copy.
        HandedOver { version: Ballot, key: Key, owner: NodeId } Notable "Dynamo §4.6",
        /// {me} starts anti-entropy by sending {to} a checksum for each key that they share ({keys} in
        /// total).
        Compare { to: NodeId, keys: u32 } Routine "Dynamo §4.7",
        /// {me} and {from} have the same versions of all the keys that they share.
        Same { from: NodeId } Routine "Dynamo §4.7",
        /// {me} and {from} exchange their versions of {key} because the checksums differ. In total, they
        /// disagree on {keys} of their keys.
        Differ { from: NodeId, keys: u32, key: Key } Step "Dynamo §4.7",
        /// {me} ignores a late reply from {from} about {key} because it is no longer needed.
        IgnoredAnswer { from: NodeId, key: Key } Routine "Dynamo §4.5",
        /// {me} is not a replica of {key}, so it ignores the version from {from}.
        NotMine { from: NodeId, key: Key } Step "Dynamo §4.2",
        /// {me} has no requests in progress.
        NothingOpen {} Routine "Dynamo §4.5",
        /// {me} has no hints to hand off.
        NothingHeld {} Routine "Dynamo §4.6",
        /// {me} skips this round of anti-entropy.
        NobodyToCompare {} Routine "Dynamo §4.7",
        /// {me} keeps waiting for the replicas of {key} because it is too early to retry.
        StillWaits { key: Key } Routine "Dynamo §4.5",
        /// {me} supports only reads and writes of single keys. Conditional operations require consensus.
        IgnoredRequest {} Step "Dynamo §2.3",
        /// No replica of {key} has any votes, so no quorum is possible. {me} reports this to the client
        /// immediately.
        NobodyCounts { key: Key } Notable "Dynamo §4.5",
        /// {me} tells {to} that it has {count} versions of {key}. It sends only the version numbers, not the
        /// values.
        TellNames { key: Key, to: NodeId, count: u32 } Routine "Gifford 1979",
        /// {from} has reported its version numbers for {key}. The read has {weight} of the {needed} votes
        /// needed. It must also get the latest value.
        CountNames { from: NodeId, key: Key, weight: Weight, needed: Weight } Step "Gifford 1979",
        /// A quorum ({weight} votes) has reported its version numbers for {key}. {me} already has the newest
        /// values, so it does not need to fetch them.
        FoundCurrent { key: Key, weight: Weight } Step "Gifford 1979",
    }
}

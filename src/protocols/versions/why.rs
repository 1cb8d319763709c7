//! Why a node acts: every rule, and where the papers have it.

use crate::model::declare::reasons;
use crate::model::{Ballot, Key, NodeId, Value, Weight};

reasons! {
    /// Why a node acts.
    pub enum Why {
        /// {me} starts with nothing on its disk.
        Start {} Routine "Dynamo §4.3",
        /// {me} is back with {kept} versions of its own and {held} held for others.
        Restart { kept: u32, held: u32 } Step "Dynamo §4.6",
        /// {me} coordinates a read of {key}: it asks all replicas, and answers once it has heard a quorum (at least
        /// {needed} votes).
        CoordinateRead { key: Key, needed: Weight } Step "Dynamo §4.5",
        /// {me} takes {key} = {value} as version {version}. It replaces what its client had read, and is
        /// done once a quorum has stored it (at least {needed} votes).
        CoordinateWrite { version: Ballot, key: Key, value: Value, needed: Weight } Step "Dynamo §4.4, §4.5",
        /// {me} takes {key} = {value} as version {version}. Its client had read nothing, so it replaces
        /// nothing. It is done once a quorum has stored it (at least {needed} votes).
        WriteBlind { version: Ballot, key: Key, value: Value, needed: Weight } Step "Dynamo §4.4",
        /// {me} knows this write of {key} = {value} as {version}: it makes no second version, and only sees
        /// to it that a quorum stores it (at least {needed} votes).
        WriteAgain { version: Ballot, key: Key, value: Value, needed: Weight } Step "Dynamo §4.5",
        /// {me} has answered this write of {key} = {value} before, and does so again.
        DoneAlready { key: Key, value: Value } Step "Dynamo §4.5",
        /// {me} is at this request for {key} already.
        UnderWay { key: Key } Routine "Dynamo §4.5",
        /// {me} tells {to} all that it has of {key} (versions: {count}).
        TellVersions { key: Key, to: NodeId, count: u32 } Routine "Dynamo §4.5",
        /// {me} answers {to} in {owner}'s place with what it holds of {key} (versions: {count}): a sloppy
        /// quorum.
        TellHeld { key: Key, to: NodeId, owner: NodeId, count: u32 } Step "Dynamo §4.6",
        /// {me} keeps {version} of {key} ({value}), from {from}.
        Keep { version: Ballot, key: Key, value: Value, from: NodeId } Step "Dynamo §4.5",
        /// {me} keeps {version} of {key} ({value}), and drops what its writer had seen (versions:
        /// {replaced}).
        Replace { version: Ballot, key: Key, value: Value, replaced: u32 } Step "Dynamo §4.4",
        /// {me} keeps both {version} of {key} ({value}) and {other}: neither writer had seen the other's,
        /// so they are siblings.
        Conflict { version: Ballot, key: Key, value: Value, other: Ballot } Notable "Dynamo §4.4",
        /// {me} drops {loser} of {key}, although nobody had replaced it: {winner} has the later clock, and
        /// the later clock wins.
        Overrule { winner: Ballot, loser: Ballot, key: Key } Notable "Dynamo §6.1",
        /// {me} has {version} of {key} already.
        KnownAlready { version: Ballot, key: Key } Routine "Dynamo §4.5",
        /// {me} does not take {version} of {key}: it has {newer}, whose writer had seen and replaced it.
        Old { version: Ballot, key: Key, newer: Ballot } Step "Dynamo §4.4",
        /// {from} has {version} on disk: {weight} of the {needed} votes needed.
        CountStored { from: NodeId, version: Ballot, weight: Weight, needed: Weight } Step "Dynamo §4.5",
        /// {from} holds it for {owner}, and counts in its place: {weight} of the {needed} votes needed.
        CountHeld { from: NodeId, owner: NodeId, weight: Weight, needed: Weight } Step "Dynamo §4.6",
        /// {me} tells the client that {key} = {value} is written: replicas with {weight} votes have
        /// {version}.
        Written { version: Ballot, key: Key, value: Value, weight: Weight } Notable "Dynamo §4.5",
        /// {from} has told what it has (versions: {count}): {weight} of the {needed} votes needed.
        CountFound { from: NodeId, count: u32, weight: Weight, needed: Weight } Step "Dynamo §4.5",
        /// {me} answers that there is no {key}: the replicas that it asked ({weight} votes) have nothing.
        ReadNothing { key: Key, weight: Weight } Notable "Dynamo §4.5",
        /// {me} answers {value}: of all that replicas with {weight} votes have of {key}, {version} is the
        /// newest.
        ReadOne { key: Key, value: Value, version: Ballot, weight: Weight } Notable "Dynamo §4.5",
        /// {me} answers with {count} values of {key}, {first} and {second} among them: no writer had seen
        /// the others, so the client has to merge them.
        ReadSiblings { key: Key, first: Value, second: Value, count: u32 } Notable "Dynamo §4.4, §6.1",
        /// {keeper} did not have {version} of {key}: {me} sends it, so that the next read finds it.
        Repair { keeper: NodeId, version: Ballot, key: Key } Step "Dynamo §5, read repair",
        /// {me} replaces all that it has of {key} by {version} ({value}), even what the writer of {version}
        /// had not seen (the flaw).
        RepairReplaces { version: Ballot, key: Key, value: Value } Notable "Dynamo §5 (broken)",
        /// {me} has not heard from enough replicas of {key}: it asks {keeper} and all others that are silent
        /// again.
        AskAgain { key: Key, keeper: Option<NodeId> } Step "Dynamo §4.5",
        /// {owner} does not answer for {key}: {me} asks {stand_in} to stand in for it.
        AskStandIn { stand_in: NodeId, owner: NodeId, key: Key } Notable "Dynamo §4.6",
        /// The client has its answer about {key}; {me} waits no longer for {keeper}.
        LeaveOut { key: Key, keeper: Option<NodeId> } Routine "Dynamo §4.5",
        /// {me} cannot reach enough replicas of {key} and gives up: its client has to ask again.
        GiveUp { key: Key } Step "Dynamo §4.5",
        /// {me} holds {version} of {key} for {owner}, with a hint to hand it over when {owner} can be
        /// reached.
        HoldFor { version: Ballot, key: Key, owner: NodeId } Notable "Dynamo §4.6",
        /// {me} tries to hand over the {count} versions that it holds for others, starting with {owner}.
        HandOff { count: u32, owner: NodeId } Step "Dynamo §4.6",
        /// {owner} has {version} of {key} now: {me} need not hold it any longer.
        HandedOver { version: Ballot, key: Key, owner: NodeId } Notable "Dynamo §4.6",
        /// {me} compares with {to}: a sum for each of the keys that both keep ({keys}).
        Compare { to: NodeId, keys: u32 } Routine "Dynamo §4.7",
        /// {me} and {from} have the same versions of all keys that both keep.
        Same { from: NodeId } Routine "Dynamo §4.7",
        /// {me} and {from} differ in {key} (keys that differ: {keys}): they give each other what they have.
        Differ { from: NodeId, keys: u32, key: Key } Step "Dynamo §4.7",
        /// {from}'s answer about {key} comes late: {me} does not wait for it any more.
        IgnoredAnswer { from: NodeId, key: Key } Routine "Dynamo §4.5",
        /// {me} is no replica of {key}, and does not keep what {from} sends.
        NotMine { from: NodeId, key: Key } Step "Dynamo §4.2",
        /// {me} has no request under way.
        NothingOpen {} Routine "Dynamo §4.5",
        /// {me} holds nothing for others.
        NothingHeld {} Routine "Dynamo §4.6",
        /// {me} compares with nobody.
        NobodyToCompare {} Routine "Dynamo §4.7",
        /// {me} has not waited long for the replicas of {key} yet, and goes on.
        StillWaits { key: Key } Routine "Dynamo §4.5",
        /// {me} only reads and writes single keys: whatever has to compare first needs consensus.
        IgnoredRequest {} Step "Dynamo §2.3",
        /// No replica of {key} has a vote any more: whatever they have counts for nothing, and {me} tells the
        /// client so at once.
        NobodyCounts { key: Key } Notable "Dynamo §4.5",
        /// {me} tells {to} the names of its versions of {key} ({count}), without their values.
        TellNames { key: Key, to: NodeId, count: u32 } Routine "Gifford 1979",
        /// {from} has named its versions of {key}: {weight} of the {needed} votes needed. A copy with these versions is
        /// needed as well.
        CountNames { from: NodeId, key: Key, weight: Weight, needed: Weight } Step "Gifford 1979",
        /// {me} has every version of {key} that replicas with {weight} votes have named, or a later one: it
        /// need not wait for their values.
        FoundCurrent { key: Key, weight: Weight } Step "Gifford 1979",
    }
}

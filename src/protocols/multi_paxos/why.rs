//! The rules that explain a node's actions, each with a citation of its source.

use crate::model::declare::reasons;
use crate::model::{Ballot, Index, NodeId, Value, Weight};

reasons! {
    /// The rules of Multi-Paxos.
    pub enum Why {
        // Starting.
        /// {me} starts with no promises and no accepted commands.
        Start {} Step "Paxos Made Simple §2.5",
        /// {me} restarts and recovers its promise for ballot {promised} and its log up to slot {last}. The
        /// commands up to slot {chosen} are known to be chosen.
        Restart { promised: Ballot, chosen: Index, last: Index } Step "Paxos Made Simple §2.5",
        // Phase 1.
        /// {me} times out waiting for a leader, so it starts ballot {ballot}. A single Prepare request covers
        /// slot {first} and all later slots.
        Prepare { ballot: Ballot, first: Index } Notable "Paxos Made Simple §3",
        /// {me} has no quorum yet, so it resends its Prepare request for slot {first} onwards. It reuses
        /// ballot {ballot} to avoid deposing a leader that it cannot reach.
        PrepareAgain { ballot: Ballot, first: Index } Step "Paxos Made Simple §3",
        /// {me} promises not to accept a ballot lower than {ballot} in any slot. It has no accepted commands
        /// from slot {first} onwards.
        Promise { ballot: Ballot, first: Index } Step "Paxos Made Simple §2.2, phase 1(b)",
        /// {me} promises not to accept a ballot lower than {ballot} in any slot. It reports {reported}
        /// commands from slot {first} onwards.
        PromiseReporting { ballot: Ballot, first: Index, reported: u32 } Step "Paxos Made Simple §3",
        /// {me} has already promised ballot {ballot}, so it resends its promise.
        PromiseAgain { ballot: Ballot } Step "Paxos Made Simple §2.2, phase 1(b)",
        /// {me} rejects {from}'s message for ballot {ballot} because it has already promised ballot
        /// {promised}.
        Refuse { from: NodeId, ballot: Ballot, promised: Ballot } Step "Paxos Made Simple §2.2, P1a",
        /// {me} receives {from}'s promise for ballot {ballot}, which reports no accepted commands.
        CountPromise { from: NodeId, ballot: Ballot } Step "Paxos Made Simple §2.2, phase 2(a)",
        /// {me} receives {from}'s promise for ballot {ballot}, which reports the contents of {reported}
        /// slots.
        CountReport { from: NodeId, ballot: Ballot, reported: u32 } Step "Paxos Made Simple §2.2, phase 2(a)",
        /// {from} promises ballot {ballot} but has compacted its log before slot {first}, so {me} needs its
        /// snapshot first.
        AwaitSnapshot { from: NodeId, ballot: Ballot, first: Index } Step "Paxos Made Moderately Complex §4.2",
        /// {me} learns about ballot {ballot} from {to} and abandons its own ballot, {mine}.
        GiveUp { to: NodeId, ballot: Ballot, mine: Ballot } Step "Paxos Made Moderately Complex §2.4",
        /// {me} steps down as the leader of ballot {mine} because {to} has promised a higher ballot,
        /// {ballot}.
        StepDown { to: NodeId, ballot: Ballot, mine: Ballot } Notable "Paxos Made Moderately Complex §2.5",
        /// {from} has promised ballot {ballot}, which is higher than {mine}. {me} makes the same promise so
        /// that its next ballot will be higher than both.
        HearHigher { from: NodeId, ballot: Ballot, mine: Ballot } Step "Paxos Made Moderately Complex §2.5",
        // A new leader.
        /// {me} becomes the leader of ballot {ballot} with {weight} votes ({threshold} needed). The promises
        /// cover slot {first} and all later slots.
        BecomeLeader { ballot: Ballot, first: Index, weight: Weight, threshold: Weight }
            Notable "Paxos Made Simple §3",
        /// {me} re-proposes the command in slot {slot} ({value}) in ballot {ballot} because it was
        /// accepted in ballot {earlier} and may have been chosen.
        ProposeAgain { slot: Index, ballot: Ballot, earlier: Ballot, value: Option<Value> }
            Notable "Paxos Made Simple §3; §2.2, P2c",
        /// {me} fills slot {slot} with a no-op in ballot {ballot} because later slots are in use and no
        /// promise reported a command for this one.
        FillGap { slot: Index, ballot: Ballot } Notable "Paxos Made Simple §3",
        /// {me} does not re-propose the command in slot {slot} ({value}) because it is already known
        /// to be chosen.
        KnowChosen { slot: Index, value: Option<Value> } Step "Paxos Made Simple §3",
        /// Because the flaw is enabled, {me} postpones the {reported} commands reported in phase 1 and
        /// proposes new commands starting at slot {first}.
        DeferReports { first: Index, reported: u32 } Notable "against Paxos Made Simple §3",
        // Phase 2.
        /// {me} proposes request {seq} from client {client} for slot {slot} in ballot {ballot}. Phase 1 is
        /// already complete, so only phase 2 is needed.
        Propose { client: u32, seq: u32, slot: Index, ballot: Ballot } Step "Paxos Made Simple §3",
        /// {me} has not promised a ballot higher than {ballot}, so it accepts the command for slot {slot}
        /// ({value}).
        Accept { slot: Index, ballot: Ballot, value: Option<Value> } Step "Paxos Made Simple §2.2, P1a",
        /// {me} has not promised a ballot higher than {ballot}, so it replaces the old value in slot {slot}
        /// ({before}) with the proposed value ({value}).
        AcceptInstead { slot: Index, ballot: Ballot, value: Option<Value>, before: Option<Value> }
            Step "Paxos Made Simple §2.2, P1a",
        /// {me} already has the command for slot {slot} ({value}), so it resends its reply to the
        /// leader of ballot {ballot}.
        AcceptAgain { slot: Index, ballot: Ballot, value: Option<Value> } Step "Paxos Made Simple §2.2, P1a",
        /// {me} records that {from} accepted the command for slot {slot} in ballot {ballot}.
        CountAccepted { from: NodeId, slot: Index, ballot: Ballot } Routine "Paxos Made Moderately Complex §2.3",
        /// The command in slot {slot} ({value}) is chosen because a quorum has accepted it in {me}'s
        /// ballot {ballot}.
        Choose { slot: Index, ballot: Ballot, value: Option<Value> } Notable "Paxos Made Simple §2.2, P2",
        /// The command in slot {slot} ({value}) is chosen in ballot {ballot}, but {me} must wait for
        /// slot {gap} before executing it.
        ChooseBehindGap { slot: Index, ballot: Ballot, value: Option<Value>, gap: Index }
            Notable "Paxos Made Simple §3",
        /// {me} is notified that {from} accepted the command for slot {slot} in ballot {ballot}, but it has
        /// already executed that command.
        KnewAccepted { from: NodeId, slot: Index, ballot: Ballot } Routine "Paxos Made Moderately Complex §2.3",
        /// {me} sends heartbeats as the leader of ballot {ballot}, announcing that all commands up to slot
        /// {chosen} are chosen.
        SendHeartbeats { ballot: Ballot, chosen: Index } Routine "Paxos Made Moderately Complex §3",
        /// {me} times out waiting for a quorum to accept its proposal for slot {slot}, so it resends the
        /// proposal in ballot {ballot}.
        SendAgain { slot: Index, ballot: Ballot } Step "Paxos Made Simple §2.4",
        /// {me} steps down as the leader of ballot {ballot} because no quorum acknowledged slot {slot} within
        /// an election timeout. Another node may be better connected.
        MakeRoom { slot: Index, ballot: Ballot } Notable "Paxos Made Moderately Complex §3",
        // Following and learning.
        /// {me} recognises {leader} as the leader of ballot {ballot}.
        Follow { leader: NodeId, ballot: Ballot } Step "Paxos Made Moderately Complex §3",
        /// {me} receives a heartbeat from {leader}, the leader of ballot {ballot}.
        HearHeartbeat { leader: NodeId, ballot: Ballot } Routine "Paxos Made Moderately Complex §3",
        /// {me} learns from {leader} that the command it accepted for slot {first} in ballot {ballot} is
        /// chosen. It executes the chosen commands up to the first gap.
        HearChosen { leader: NodeId, first: Index, ballot: Ballot } Step "Paxos Made Simple §2.3; §3",
        /// {me} asks {whom} which command was chosen in slot {first}.
        AskChosen { whom: NodeId, first: Index } Step "Paxos Made Simple §2.3",
        /// {me} sends {to} the chosen commands from slot {first} onwards.
        TellChosen { to: NodeId, first: Index, last: Index } Step "Paxos Made Simple §2.3",
        /// {me} cannot tell {to} which command was chosen in slot {first} because it does not know either.
        NothingToTell { to: NodeId, first: Index } Step "Paxos Made Simple §2.3",
        /// {me} receives the chosen commands up to slot {last} from {from} and executes them.
        LearnChosen { from: NodeId, first: Index, last: Index } Step "Paxos Made Simple §2.3; §3",
        /// {me} ignores the commands from {from} because it has already executed them or is missing earlier
        /// ones.
        KnewChosen { from: NodeId } Routine "Paxos Made Simple §2.3",
        /// Because the flaw is enabled, {me} executes the command in slot {slot} ({value}) without
        /// knowing what was chosen in slot {gap}.
        SkipGap { slot: Index, gap: Index, value: Option<Value> } Notable "against Paxos Made Simple §3",
        // Snapshots.
        /// {me} takes a snapshot up to slot {index} and discards {slots} slots.
        TakeSnapshot { index: Index, slots: u32 } Step "Paxos Made Moderately Complex §4.2",
        /// {me} sends {to} its snapshot up to slot {index} because it has already discarded slots that {to}
        /// needs.
        SendSnapshot { to: NodeId, index: Index } Step "Paxos Made Moderately Complex §4.2",
        /// {me} installs {from}'s snapshot up to slot {index} and keeps any later slots.
        InstallSnapshot { from: NodeId, index: Index } Step "Paxos Made Moderately Complex §4.2",
        // Leases.
        /// {me} cannot promise ballot {ballot} to {from} yet because a lease that it acquired or granted in
        /// ballot {promised} may still be valid.
        RefuseBound { from: NodeId, ballot: Ballot, promised: Ballot } Step "Paxos Made Live §5.2",
        /// {me} does not start an election yet because the lease that it granted in ballot {promised} may
        /// still be valid.
        StayBound { promised: Ballot } Step "Paxos Made Live §5.2",
        /// {me} learns that {from} cannot promise ballot {ballot} until the current lease expires.
        CountBound { from: NodeId, ballot: Ballot } Step "Paxos Made Live §5.2",
        /// {me} cannot reach a quorum for ballot {ballot} because too many nodes must wait for a lease to
        /// expire. It waits for the next timeout.
        AwaitLease { ballot: Ballot } Step "Paxos Made Live §5.2",
        /// {from} acknowledges a heartbeat from {me}, the leader of ballot {ballot}, and grants it a lease.
        CountHeard { from: NodeId, ballot: Ballot } Routine "Paxos Made Live §5.2",
        /// {me} immediately serves read {seq} for client {client} from its local state as of slot {chosen}.
        /// Its lease is still valid according to its own clock.
        ReadUnderLease { client: u32, seq: u32, chosen: Index } Step "Paxos Made Moderately Complex §4.5",
        // Clients.
        /// {me} has already executed request {seq} from client {client}, so it resends the reply.
        AnswerRetry { client: u32, seq: u32 } Step "Paxos Made Moderately Complex §2.1",
        /// {me} is already processing request {seq} from client {client}, so it does not propose it again.
        AwaitRetry { client: u32, seq: u32 } Step "Paxos Made Moderately Complex §2.1",
        /// {me}'s window of {window} slots is full, so request {seq} from client {client} waits until the
        /// oldest pending command is chosen.
        AwaitWindow { client: u32, seq: u32, window: u32 } Step "Paxos Made Simple §3",
        /// {me} is not the leader, so it redirects the client to {leader}.
        Redirect { leader: NodeId } Step "Paxos Made Simple §3",
        /// {me} is not the leader and does not know which node is.
        NoLeader {} Step "Paxos Made Simple §3",
        // What comes too late, or oddly.
        /// {me} ignores {from}'s late message for ballot {ballot}.
        IgnoreLate { from: NodeId, ballot: Ballot } Routine "Paxos Made Simple §2.2",
        /// {me} ignores a message from {from} because ballot {ballot} does not belong to the sender.
        IgnoreStranger { from: NodeId, ballot: Ballot } Step "Paxos Made Simple §2.4",
        /// {me} does not accept the command for slot {slot} because that slot is too far ahead. Its log ends
        /// at slot {last}.
        RefuseFar { slot: Index, last: Index } Step "Paxos Made Simple §3",
        /// {me} ignores a timer that does not apply to its current role.
        IgnoreTimer {} Routine "Paxos Made Simple §3",
    }
}

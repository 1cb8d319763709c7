//! Why a node acts: every rule, and where the papers have it.

use crate::model::declare::reasons;
use crate::model::{Ballot, Index, NodeId, Value, Weight};

reasons! {
    /// The rules of Multi-Paxos.
    pub enum Why {
        // Starting.
        /// {me} starts: it has promised and accepted nothing.
        Start {} Step "Paxos Made Simple §2.5",
        /// {me} starts from its disk, which has the promise for {promised} and the slots up to {last}; those up to
        /// {chosen} are known to be chosen.
        Restart { promised: Ballot, chosen: Index, last: Index } Step "Paxos Made Simple §2.5",
        // Phase 1.
        /// {me} has waited too long for a leader: it prepares ballot {ballot}, in one message for slot
        /// {first} and all that follow.
        Prepare { ballot: Ballot, first: Index } Notable "Paxos Made Simple §3",
        /// {me} has no quorum for {ballot} yet, and has heard of no higher ballot. It asks again, from slot
        /// {first} on, in the same ballot: so it cannot depose a leader that it does not hear.
        PrepareAgain { ballot: Ballot, first: Index } Step "Paxos Made Simple §3",
        /// {me} promises, for all slots, to accept nothing below {ballot}. From slot {first} on it has
        /// accepted nothing.
        Promise { ballot: Ballot, first: Index } Step "Paxos Made Simple §2.2, phase 1(b)",
        /// {me} promises, for all slots, to accept nothing below {ballot}, and reports what it holds from
        /// slot {first} on: {reported} commands.
        PromiseReporting { ballot: Ballot, first: Index, reported: u32 } Step "Paxos Made Simple §3",
        /// {me} has promised {ballot} already and says so again.
        PromiseAgain { ballot: Ballot } Step "Paxos Made Simple §2.2, phase 1(b)",
        /// {me} refuses what {from} sends in {ballot}: it has promised {promised}.
        Refuse { from: NodeId, ballot: Ballot, promised: Ballot } Step "Paxos Made Simple §2.2, P1a",
        /// {me} counts {from}'s promise for {ballot}; {from} has nothing to report.
        CountPromise { from: NodeId, ballot: Ballot } Step "Paxos Made Simple §2.2, phase 2(a)",
        /// {me} counts {from}'s promise for {ballot} and hears what {from} holds in {reported} slots.
        CountReport { from: NodeId, ballot: Ballot, reported: u32 } Step "Paxos Made Simple §2.2, phase 2(a)",
        /// {from} promises {ballot}, but reports from slot {first} on only: what came before is in its
        /// snapshot, and {me} needs that first.
        AwaitSnapshot { from: NodeId, ballot: Ballot, first: Index } Step "Paxos Made Moderately Complex §4.2",
        /// {me} hears of ballot {ballot} from {to} and gives up {mine}.
        GiveUp { to: NodeId, ballot: Ballot, mine: Ballot } Step "Paxos Made Moderately Complex §2.4",
        /// {me} no longer leads {mine}: {to} has promised the higher ballot {ballot}.
        StepDown { to: NodeId, ballot: Ballot, mine: Ballot } Notable "Paxos Made Moderately Complex §2.5",
        /// {from} has promised {ballot}, above {mine}. {me} promises it too, so that its next ballot is
        /// higher.
        HearHigher { from: NodeId, ballot: Ballot, mine: Ballot } Step "Paxos Made Moderately Complex §2.5",
        // A new leader.
        /// {me} leads in {ballot}: it has promises of {weight} votes, and {threshold} are needed. They are
        /// good for slot {first} and all that follow.
        BecomeLeader { ballot: Ballot, first: Index, weight: Weight, threshold: Weight }
            Notable "Paxos Made Simple §3",
        /// {me} proposes {value} again in slot {slot}, in {ballot}: it was accepted there in {earlier}, so
        /// it may have been chosen.
        ProposeAgain { slot: Index, ballot: Ballot, earlier: Ballot, value: Option<Value> }
            Notable "Paxos Made Simple §3; §2.2, P2c",
        /// {me} fills slot {slot} with a no-op in {ballot}: no promise reports anything for it, but later
        /// slots are in use.
        FillGap { slot: Index, ballot: Ballot } Notable "Paxos Made Simple §3",
        /// Slot {slot} ({value}) is known to be chosen: {me} need not propose it again.
        KnowChosen { slot: Index, value: Option<Value> } Step "Paxos Made Simple §3",
        /// {me} leaves the {reported} commands reported to it for later, and starts with new ones in slot
        /// {first} (the flaw).
        DeferReports { first: Index, reported: u32 } Notable "against Paxos Made Simple §3",
        // Phase 2.
        /// {me} proposes request {seq} of client {client} in slot {slot}, in {ballot}. Phase 1 is done, so
        /// phase 2 is enough.
        Propose { client: u32, seq: u32, slot: Index, ballot: Ballot } Step "Paxos Made Simple §3",
        /// {me} has promised nothing above {ballot}: it accepts the command of slot {slot} (value:
        /// {value}).
        Accept { slot: Index, ballot: Ballot, value: Option<Value> } Step "Paxos Made Simple §2.2, P1a",
        /// {me} accepts another command in slot {slot} (value: {value}, before: {before}), as {ballot} is
        /// not below its promise.
        AcceptInstead { slot: Index, ballot: Ballot, value: Option<Value>, before: Option<Value> }
            Step "Paxos Made Simple §2.2, P1a",
        /// {me} holds the command of slot {slot} already (value: {value}) and says so again to the leader
        /// of {ballot}.
        AcceptAgain { slot: Index, ballot: Ballot, value: Option<Value> } Step "Paxos Made Simple §2.2, P1a",
        /// {me} counts that {from} accepted slot {slot} in {ballot}.
        CountAccepted { from: NodeId, slot: Index, ballot: Ballot } Routine "Paxos Made Moderately Complex §2.3",
        /// The command in slot {slot} is chosen (value: {value}): a quorum has accepted it in {me}'s ballot
        /// {ballot}.
        Choose { slot: Index, ballot: Ballot, value: Option<Value> } Notable "Paxos Made Simple §2.2, P2",
        /// The command in slot {slot} is chosen in {ballot} (value: {value}), but {me} has to wait for slot
        /// {gap} before it can execute it.
        ChooseBehindGap { slot: Index, ballot: Ballot, value: Option<Value>, gap: Index }
            Notable "Paxos Made Simple §3",
        /// {from} has accepted slot {slot} in {ballot}, too; {me} has executed it already.
        KnewAccepted { from: NodeId, slot: Index, ballot: Ballot } Routine "Paxos Made Moderately Complex §2.3",
        /// {me} sends heartbeats as leader of {ballot}: all slots up to {chosen} are chosen.
        SendHeartbeats { ballot: Ballot, chosen: Index } Routine "Paxos Made Moderately Complex §3",
        /// {me} has not heard in time that a quorum accepted slot {slot}: it sends the proposal of {ballot}
        /// again.
        SendAgain { slot: Index, ballot: Ballot } Step "Paxos Made Simple §2.4",
        /// {me} no longer leads {ballot}: for an election time-out, it has not heard that a quorum accepted
        /// slot {slot}. Others may be heard better.
        MakeRoom { slot: Index, ballot: Ballot } Notable "Paxos Made Moderately Complex §3",
        // Following and learning.
        /// {me} hears that {leader} leads in {ballot} and follows it.
        Follow { leader: NodeId, ballot: Ballot } Step "Paxos Made Moderately Complex §3",
        /// {me} hears that {leader} still leads in {ballot}.
        HearHeartbeat { leader: NodeId, ballot: Ballot } Routine "Paxos Made Moderately Complex §3",
        /// {me} hears from {leader} that slot {first} is chosen, and has accepted it in the same ballot,
        /// {ballot}: it executes what it holds, up to the first gap.
        HearChosen { leader: NodeId, first: Index, ballot: Ballot } Step "Paxos Made Simple §2.3; §3",
        /// {me} does not know what was chosen in slot {first}, and asks {whom}.
        AskChosen { whom: NodeId, first: Index } Step "Paxos Made Simple §2.3",
        /// {me} tells {to} what was chosen from slot {first} on.
        TellChosen { to: NodeId, first: Index, last: Index } Step "Paxos Made Simple §2.3",
        /// {me} cannot tell {to} what was chosen in slot {first}: it does not know either.
        NothingToTell { to: NodeId, first: Index } Step "Paxos Made Simple §2.3",
        /// {me} learns from {from} what was chosen up to slot {last}, and executes it.
        LearnChosen { from: NodeId, first: Index, last: Index } Step "Paxos Made Simple §2.3; §3",
        /// {me} has executed everything that {from} tells it of, or lacks what comes before.
        KnewChosen { from: NodeId } Routine "Paxos Made Simple §2.3",
        /// {me} executes slot {slot} ({value}) although it does not know what is chosen in slot {gap} (the
        /// flaw).
        SkipGap { slot: Index, gap: Index, value: Option<Value> } Notable "against Paxos Made Simple §3",
        // Snapshots.
        /// {me} keeps the state after slot {index} and drops {slots} slots.
        TakeSnapshot { index: Index, slots: u32 } Step "Paxos Made Moderately Complex §4.2",
        /// {to} needs slots that {me} has dropped: it gets the state after slot {index}.
        SendSnapshot { to: NodeId, index: Index } Step "Paxos Made Moderately Complex §4.2",
        /// {me} takes the state after slot {index} from {from}; what it holds beyond stays.
        InstallSnapshot { from: NodeId, index: Index } Step "Paxos Made Moderately Complex §4.2",
        // Leases.
        /// {me} does not promise {ballot} to {from} yet: a lease in {promised}, its own or one that it
        /// granted, may still hold.
        RefuseBound { from: NodeId, ballot: Ballot, promised: Ballot } Step "Paxos Made Live §5.2",
        /// {me} does not stand for election yet: the lease that it granted in {promised} may still hold.
        StayBound { promised: Ballot } Step "Paxos Made Live §5.2",
        /// {from} may not promise {me}'s ballot {ballot} yet: it is bound by a lease.
        CountBound { from: NodeId, ballot: Ballot } Step "Paxos Made Live §5.2",
        /// {me} cannot get a quorum for {ballot}, as too many are bound by a lease: it waits for the next
        /// time-out.
        AwaitLease { ballot: Ballot } Step "Paxos Made Live §5.2",
        /// {from} has heard {me}, leader of {ballot}, and grants it a lease.
        CountHeard { from: NodeId, ballot: Ballot } Routine "Paxos Made Live §5.2",
        /// {me} answers read {seq} of client {client} at once, from its state after slot {chosen}: by its
        /// own clock its lease still holds, so nobody else should lead yet.
        ReadUnderLease { client: u32, seq: u32, chosen: Index } Step "Paxos Made Moderately Complex §4.5",
        // Clients.
        /// {me} has executed request {seq} of client {client} already and answers again.
        AnswerRetry { client: u32, seq: u32 } Step "Paxos Made Moderately Complex §2.1",
        /// Request {seq} of client {client} is under way at {me} already: it is not proposed twice.
        AwaitRetry { client: u32, seq: u32 } Step "Paxos Made Moderately Complex §2.1",
        /// {window} slots are under way: request {seq} of client {client} waits at {me} until the oldest open
        /// slot is chosen.
        AwaitWindow { client: u32, seq: u32, window: u32 } Step "Paxos Made Simple §3",
        /// {me} does not lead and sends the client to {leader}.
        Redirect { leader: NodeId } Step "Paxos Made Simple §3",
        /// {me} does not lead and knows of no leader.
        NoLeader {} Step "Paxos Made Simple §3",
        // What comes too late, or oddly.
        /// {me} no longer needs what {from} says about {ballot}.
        IgnoreLate { from: NodeId, ballot: Ballot } Routine "Paxos Made Simple §2.2",
        /// {me} ignores {from}: ballot {ballot} is not its own to propose in.
        IgnoreStranger { from: NodeId, ballot: Ballot } Step "Paxos Made Simple §2.4",
        /// {me} accepts nothing in slot {slot}: it is too far beyond {last}, the last slot that it holds.
        RefuseFar { slot: Index, last: Index } Step "Paxos Made Simple §3",
        /// {me} was not waiting for this time-out: nothing changes.
        IgnoreTimer {} Routine "Paxos Made Simple §3",
    }
}

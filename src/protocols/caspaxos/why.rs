//! The rules that explain a node's actions, each with a citation of its source.

use crate::model::declare::reasons;
use crate::model::{Ballot, Key, NodeId, Value};

reasons! {
    /// Why a node acts.
    pub enum Why {
        /// {me} starts with no promises and no accepted values.
        Start {} Routine "CASPaxos §2.1",
        /// {me} restarts and recovers the state of {registers} registers and its last round number ({round})
        /// from disk. Any pending client requests are lost.
        Restart { registers: u32, round: u32 } Step "CASPaxos §2.1",
        /// {me} has already received this request for key {key}.
        WaitsAlready { key: Key } Routine "CASPaxos §2.2",
        /// {me} is busy with key {key}, so it queues the new request behind {ahead} requests.
        Queue { key: Key, ahead: u32 } Step "CASPaxos §2.2",
        /// {me} skips the prepare phase for key {key} because a quorum already promised ballot {ballot} when
        /// it accepted {me}'s previous change.
        SkipPrepare { key: Key, ballot: Ballot } Step "CASPaxos §2.2.1",
        /// {me} starts ballot {ballot} for key {key} and asks each acceptor for a promise and its current
        /// value.
        StartBallot { key: Key, ballot: Ballot } Step "CASPaxos §2.2",
        /// {me} receives {from}'s promise for ballot {ballot}, which reports that acceptor's value ({value})
        /// as of ballot {earlier}.
        CountPromise { from: NodeId, ballot: Ballot, earlier: Ballot, value: Option<Value> } Step "CASPaxos §2.2",
        /// {me} applies the client's change to the quorum's latest value ({old}, from ballot {earlier}) and
        /// proposes “{value}” in ballot {ballot}.
        Change { ballot: Ballot, old: Option<Value>, earlier: Ballot, value: Option<Value> }
            Notable "CASPaxos §2.2",
        /// Because the flaw is enabled, {me} uses the first state it received (from ballot {earlier}),
        /// ignores the other replies and proposes {key} = {value} in ballot {ballot}.
        ChangeFirst { key: Key, ballot: Ballot, earlier: Ballot, value: Option<Value> }
            Notable "against CASPaxos §2.2",
        /// {me} re-proposes {key} = {value} from ballot {earlier} in ballot {ballot}, because a read must
        /// return a value that a quorum has accepted.
        Identity { key: Key, ballot: Ballot, earlier: Ballot, value: Option<Value> } Step "CASPaxos §2.2",
        /// {me} leaves {key} = {value} unchanged in ballot {ballot} because the compare-and-set expected a
        /// different value.
        ChangeDiffers { key: Key, ballot: Ballot, value: Option<Value> } Step "CASPaxos §2.2",
        /// {me}'s ballot {sent} failed, but the latest state already includes its change ({key} = {value}).
        /// It proposes that state unchanged to avoid applying the change twice.
        TookEffect { key: Key, sent: Ballot, value: Option<Value> } Notable "CASPaxos §2.2",
        /// {me} tells the client that the outcome is unknown. Its own ballot failed, and it cannot tell
        /// whether {key} = {value} from ballot {earlier} includes the client's change.
        CannotTell { key: Key, earlier: Ballot, value: Option<Value> } Notable "CASPaxos §2.2",
        /// {me} records that {from} accepted the proposal for key {key} in ballot {ballot}.
        CountAccepted { key: Key, from: NodeId, ballot: Ballot } Step "CASPaxos §2.2",
        /// {me} replies to the client because a quorum has accepted {key} = {value} in ballot {ballot}. All
        /// later changes will build on this state.
        Chosen { key: Key, ballot: Ballot, value: Option<Value> } Notable "CASPaxos §2.2",
        /// {me} also returns {key} = {value} for a queued read. The read arrived before ballot {ballot} was
        /// sent, so it does not need a separate ballot.
        ReadAlong { key: Key, ballot: Ballot, value: Option<Value> } Step "CASPaxos §2.2",
        /// {me} learns that {from} rejected ballot {ballot} for key {key} after promising ballot {promised}.
        /// The remaining acceptors can still form a quorum.
        CountNack { key: Key, from: NodeId, ballot: Ballot, promised: Ballot } Step "CASPaxos §2.1",
        /// {me} abandons ballot {ballot} for key {key} and backs off because too many acceptors have promised
        /// ballot {promised}. This is failure number {lost} in a row.
        BackOff { key: Key, ballot: Ballot, promised: Ballot, lost: u32 } Notable "CASPaxos §2.1",
        /// {me} finishes backing off and retries the request for key {key} with a ballot higher than {heard}.
        TryAgain { key: Key, heard: Ballot } Step "CASPaxos §2.1",
        /// {me} keeps waiting because the retry delay for key {key} has not elapsed yet.
        StillWaits { key: Key } Routine "CASPaxos §2.1",
        /// {me} resends its request for key {key} to the {silent} nodes that did not reply. It has seen no
        /// ballot higher than {ballot}, so it assumes that messages were lost.
        AskAgain { key: Key, ballot: Ballot, silent: u32 } Step "CASPaxos §2.1",
        /// {me} times out waiting for a quorum to promise ballot {ballot} for key {key}, so it tries a higher
        /// ballot.
        NoQuorumPromised { key: Key, ballot: Ballot } Step "CASPaxos §2.1",
        /// {me} times out waiting for a quorum to accept ballot {ballot} for key {key}, so it starts a higher
        /// ballot to find out whether its proposal was accepted.
        NoQuorumAccepted { key: Key, ballot: Ballot } Step "CASPaxos §2.1",
        /// {me} promises not to accept any ballot lower than {ballot} for key {key}. It reports that {key} =
        /// {value} as of ballot {earlier}.
        Promise { key: Key, ballot: Ballot, earlier: Ballot, value: Option<Value> } Step "CASPaxos §2.2",
        /// {me} has already promised ballot {ballot} for key {key}, so it resends its promise.
        PromiseAgain { key: Key, ballot: Ballot } Step "CASPaxos §2.2",
        /// {me} rejects ballot {ballot} for key {key} because it has already promised a higher ballot,
        /// {promised}.
        RefusePrepare { key: Key, ballot: Ballot, promised: Ballot } Step "CASPaxos §2.2",
        /// {me} ignores a late Prepare request because it has already accepted ballot {ballot} for key {key}.
        LatePrepare { key: Key, ballot: Ballot } Routine "CASPaxos §2.2",
        /// {me} has not promised a ballot higher than {ballot}, so it accepts {key} = {value}. It also makes
        /// an advance promise for ballot {next} (0 means no promise).
        Accept { key: Key, ballot: Ballot, value: Option<Value>, next: Ballot } Step "CASPaxos §2.2",
        /// {me} has already accepted {key} = {value} in ballot {ballot}, so it resends its reply.
        AcceptAgain { key: Key, ballot: Ballot, value: Option<Value> } Step "CASPaxos §2.2",
        /// {me} rejects {key} = {value} in ballot {ballot} because it has already promised ballot {promised}.
        RefuseAccept { key: Key, ballot: Ballot, promised: Ballot, value: Option<Value> } Step "CASPaxos §2.2",
        /// {me} ignores {from}'s promise because it is no longer preparing ballot {ballot} for key {key}.
        IgnoredPromise { key: Key, from: NodeId, ballot: Ballot } Routine "CASPaxos §2.2",
        /// {me} no longer needs {from}'s acceptance of ballot {ballot} for key {key}, but it can still use an
        /// attached promise for the next ballot.
        LateAccepted { key: Key, from: NodeId, ballot: Ballot } Routine "CASPaxos §2.2.1",
        /// {me} ignores {from}'s rejection because ballot {ballot} for key {key} is already over.
        IgnoredNack { key: Key, from: NodeId, ballot: Ballot } Routine "CASPaxos §2.1",
        /// {me} has no proposal in progress, so there is nothing to retry.
        IgnoredRetry {} Routine "CASPaxos §2.1",
        /// {me} rejects the request because registers support only read, write and compare-and-set.
        IgnoredRequest {} Step "CASPaxos §2.2",
    }
}

//! The rules that explain a node's actions, each with a citation of its source.

use crate::model::declare::reasons;
use crate::model::{Ballot, Key, NodeId, Value};

reasons! {
    /// Why a node acts.
    pub enum Why {
        /// {me} starts with no stored values.
        Start {} Routine "Attiya et al. 1995",
        /// {me} restarts with {registers} registers on disk. Any operations that it was coordinating are
        /// lost, and may or may not have taken effect.
        Restart { registers: u32 } Step "Lynch and Shvartsman 1997",
        /// {me} is already processing this operation on {key}.
        UnderWay { key: Key } Routine "Attiya et al. 1995",
        /// Before writing “{value}”, {me} asks a read quorum for the highest tag of {key}.
        AskBeforeWriting { key: Key, value: Value } Step "Lynch and Shvartsman 1997",
        /// {me} starts a read of {key} by asking a read quorum for their tags and values.
        AskToRead { key: Key } Step "Attiya et al. 1995",
        /// {me} writes “{value}” with tag {tag} immediately. It is the only writer of {key}, so no higher tag
        /// can exist.
        WriteAlone { key: Key, tag: Ballot, value: Value } Step "Attiya et al. 1995",
        /// Because the flaw is enabled, {me} writes “{value}” to {key} with its own next tag, {tag}, although
        /// another node may have used a higher tag.
        WriteUnasked { key: Key, tag: Ballot, value: Value } Notable "against Attiya et al. 1995 §3",
        /// Only the designated writer ({writer}) may write {key}, so {me} redirects the client.
        NotTheWriter { key: Key, writer: Option<NodeId> } Step "Attiya et al. 1995",
        /// {me} learns that {from} has {key} = {value} with tag {tag}.
        CountAnswer { key: Key, from: NodeId, tag: Ballot, value: Option<Value> } Step "Attiya et al. 1995",
        /// The highest tag for {key} in the read quorum is {newest}, so {me} writes “{value}” with the next
        /// tag, {tag}.
        WriteNewer { key: Key, newest: Ballot, tag: Ballot, value: Value } Step "Lynch and Shvartsman 1997",
        /// {me} found {key} = {value} (tag {tag}). Before replying, it writes the value back to a write
        /// quorum, so that no later read returns an older one.
        WriteBack { key: Key, tag: Ballot, value: Option<Value> } Notable "Attiya et al. 1995",
        /// {me} skips the write-back because a write quorum already has {key} = {value} with tag {tag}. No
        /// later read can miss it.
        ReadAgreed { key: Key, tag: Ballot, value: Option<Value> } Step "Attiya et al. 1995",
        /// Because the flaw is enabled, {me} returns {key} = {value} (tag {tag}) without writing it back. The
        /// next read may return an older value.
        ReadBlindly { key: Key, tag: Ballot, value: Option<Value> } Notable "against Attiya et al. 1995 §3",
        /// {me} replies to {to} that it has {key} = {value} with tag {tag}.
        TellWhatIsHeld { key: Key, to: NodeId, tag: Ballot, value: Option<Value> } Step "Attiya et al. 1995",
        /// {me} stores {key} = {value} because tag {tag} is higher than its current tag.
        Store { key: Key, tag: Ballot, value: Option<Value> } Step "Attiya et al. 1995",
        /// {me} already has {key} = {value} with tag {tag}, so it only sends an acknowledgement.
        StoredAlready { key: Key, tag: Ballot, value: Option<Value> } Routine "Attiya et al. 1995",
        /// {me} acknowledges the write with tag {tag} but keeps {key} = {value}, which has the higher tag
        /// {own}.
        HasNewer { key: Key, tag: Ballot, own: Ballot, value: Option<Value> } Step "Attiya et al. 1995",
        /// {me} records that {from} has stored {key} with tag {tag} or higher.
        CountStored { key: Key, from: NodeId, tag: Ballot } Step "Attiya et al. 1995",
        /// {me} acknowledges the client's write of “{value}” to {key}, because a write quorum now has tag
        /// {tag} or higher.
        Written { key: Key, tag: Ballot, value: Value } Notable "Lynch and Shvartsman 1997",
        /// {me} returns {key} = {value} to the client, because a write quorum now has tag {tag} or higher.
        Read { key: Key, tag: Ballot, value: Option<Value> } Notable "Attiya et al. 1995",
        /// {me} has {operations} operations in progress and resends its requests to the replicas that have
        /// not replied.
        AskAgain { operations: u32 } Step "Attiya et al. 1995",
        /// {me} ignores a late reply from {from} about {key} (tag {tag}) because it already has a quorum.
        LateAnswer { key: Key, from: NodeId, tag: Ballot } Routine "Attiya et al. 1995",
        /// {me} ignores a late acknowledgement from {from} for {key} (tag {tag}) because it is no longer
        /// needed.
        LateStored { key: Key, from: NodeId, tag: Ballot } Routine "Attiya et al. 1995",
        /// {me} has no operations in progress, so there is nothing to resend.
        IgnoredResend {} Routine "Attiya et al. 1995",
        /// {me} supports only reads and writes. Compare-and-set requires consensus.
        IgnoredRequest {} Step "Attiya et al. 1995 §2",
    }
}

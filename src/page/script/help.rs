//! The node's interface, as the editor completes it and the panel lists it.

use quorate::model::{Lang, Text};
use yew::prelude::*;

/// Each signature with its help.
pub(super) const INTERFACE: &[(&str, Text)] = &[
    ("start(node)", START),
    ("message(node, from, body)", MESSAGE),
    ("timer(node, name)", TIMER),
    ("request(node, id, op)", REQUEST),
    ("node.me", NODE_ME),
    ("node.nodes", NODE_NODES),
    ("node.others", NODE_OTHERS),
    ("node.weights", NODE_WEIGHTS),
    ("node.isQuorum(names)", NODE_IS_QUORUM),
    ("node.send(to, body)", NODE_SEND),
    ("node.broadcast(body)", NODE_BROADCAST),
    ("node.setTimer(name, least, most)", NODE_SET_TIMER),
    ("node.cancelTimer(name)", NODE_CANCEL_TIMER),
    ("node.now", NODE_NOW),
    ("node.state", NODE_STATE),
    ("node.disk", NODE_DISK),
    ("node.reply(id, answer)", NODE_REPLY),
    ("node.show(fields)", NODE_SHOW),
    ("node.say(text)", NODE_SAY),
    ("console.log(...values)", CONSOLE_LOG),
    ("op.f", OP_F),
    ("op.key", OP_KEY),
    ("op.value", OP_VALUE),
    ("op.from", OP_FROM),
    ("op.to", OP_TO),
];

/// The whole interface, folded.
pub(super) fn view(lang: Lang) -> Html {
    let entry = |(signature, help): &(&'static str, Text)| {
        html! { <><dt class="mono">{ *signature }</dt><dd>{ help.get(lang) }</dd></> }
    };
    html! {
        <details class="code-task">
            <summary>{ TITLE.get(lang) }</summary>
            <div class="code-interface" tabindex="0" role="group" aria-label={TITLE.get(lang)}>
                <dl>{ for INTERFACE.iter().map(entry) }</dl>
            </div>
        </details>
    }
}

crate::words::words! {
    TITLE: "The node’s interface";
    START: "Runs at the start, and after each restart.";
    MESSAGE: "Runs when a message arrives.";
    TIMER: "Runs when a timer fires.";
    REQUEST: "Runs when a client asks. Answer with node.reply.";
    NODE_ME: "The name of this node, such as \"S1\".";
    NODE_NODES: "The names of all nodes, this one too.";
    NODE_OTHERS: "The names of all other nodes.";
    NODE_WEIGHTS: "The weight of each node, by name.";
    NODE_IS_QUORUM: "Whether the nodes in this array or Set are a quorum, by the scenario’s weights and rules.";
    NODE_SEND: "Sends JSON to one node. body.type names the message.";
    NODE_BROADCAST: "Sends JSON to all other nodes.";
    NODE_SET_TIMER: "Starts or restarts a timer. It fires once, after least to most ms; most is optional.";
    NODE_CANCEL_TIMER: "Stops a timer.";
    NODE_NOW: "The time on this node’s clock, in ms.";
    NODE_STATE: "An object in memory. A crash loses it.";
    NODE_DISK: "JSON that survives a crash. It is stored before the step’s messages and replies leave.";
    NODE_REPLY: "Answers a client: with value for a read, an empty object for a write or cas, refused for a failed cas, or redirect.";
    NODE_SHOW: "Tells the picture and the checks about role, term, leads, votes, log, commit and decided. Other fields appear on the node.";
    NODE_SAY: "Has the narrator say a sentence.";
    CONSOLE_LOG: "Writes a line into the trace.";
    OP_F: "The operation: \"read\", \"write\" or \"cas\".";
    OP_KEY: "The key. One that was never written reads as null.";
    OP_VALUE: "The value of a write.";
    OP_FROM: "The value that a cas expects.";
    OP_TO: "The value that a cas writes.";
}

//! Documentation of the JavaScript node API, for the editor's autocompletion and the help panel.

use quorate::model::{Lang, Text};
use yew::prelude::*;

/// Each API signature with its help text.
pub(super) const NODE_API_DOCS: &[(&str, Text)] = &[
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

/// Renders the API reference as a collapsed section.
pub(super) fn render_api_reference(lang: Lang) -> Html {
    let entry = |(signature, help): &(&'static str, Text)| {
        html! { <><dt class="mono">{ *signature }</dt><dd>{ help.get(lang) }</dd></> }
    };
    html! {
        <details class="code-task">
            <summary>{ TITLE.get(lang) }</summary>
            <div class="code-interface" tabindex="0" role="group" aria-label={TITLE.get(lang)}>
                <dl>{ for NODE_API_DOCS.iter().map(entry) }</dl>
            </div>
        </details>
    }
}

crate::words::words! {
    TITLE: "Node API";
    START: "Runs at startup and after each restart.";
    MESSAGE: "Runs when a message arrives.";
    TIMER: "Runs when a timer fires.";
    REQUEST: "Runs when a client request arrives. Respond with node.reply.";
    NODE_ME: "The name of this node, such as \"S1\".";
    NODE_NODES: "The names of all nodes, including this one.";
    NODE_OTHERS: "The names of all other nodes.";
    NODE_WEIGHTS: "The weight of each node, by name.";
    NODE_IS_QUORUM: "Returns whether the nodes in the given array or Set form a quorum under the scenario’s weights and rules.";
    NODE_SEND: "Sends a JSON message to one node. body.type is the message name.";
    NODE_BROADCAST: "Sends a JSON message to all other nodes.";
    NODE_SET_TIMER: "Starts or restarts a timer. It fires once, after a random delay between “least” and “most” ms. The “most” argument is optional.";
    NODE_CANCEL_TIMER: "Stops a timer.";
    NODE_NOW: "The time on this node’s clock, in ms.";
    NODE_STATE: "An in-memory object that is lost when the node crashes.";
    NODE_DISK: "JSON data that survives a crash. It is persisted before the handler’s messages and replies are sent.";
    NODE_REPLY: "Replies to a client. Set “value” for a read, “refused” for a failed cas, or “redirect” to redirect the client. Pass an empty object for a successful write or cas.";
    NODE_SHOW: "Reports state to the diagram and the checks, using the fields “role”, “term”, “leads”, “votes”, “log”, “commit” and “decided”. Any other fields are displayed on the node.";
    NODE_SAY: "Adds a sentence to the narration.";
    CONSOLE_LOG: "Writes a line to the trace.";
    OP_F: "The operation: \"read\", \"write\" or \"cas\".";
    OP_KEY: "The key. Reading a key that was never written returns null.";
    OP_VALUE: "The value to write.";
    OP_FROM: "The value that a cas expects.";
    OP_TO: "The value that a cas writes.";
}

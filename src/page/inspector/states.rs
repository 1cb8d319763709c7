//! Shows what each node has promised, accepted and decided, for protocols without a log.

use super::{epoch_colour_class, format_arg};
use crate::host::{Host, PanelProps};
use crate::words;
use quorate::check::linear::Model;
use quorate::model::{Arg, ArgKind, Command, Inspection, Lang, NodeId, Spec};
use quorate::session::{Playback, Selection, Session};
use quorate::view::names;
use yew::prelude::*;

struct NodeStateRow {
    node: NodeId,
    role: &'static str,
    promised_ballot: Option<u32>,
    accepted: Option<(u32, Command)>,
    decided: Option<Command>,
}

#[component]
pub(crate) fn NodeStateTable(props: &PanelProps) -> Html {
    let PanelProps { host, lang, .. } = props;
    let lang = *lang;
    let (spec, rows) = host.read(|session| (session.run().spec(), collect_rows(session, lang)));
    // Registers have their own table, and their values are never final.
    let registers = host.read(|session| {
        let model = session.focused().scenario().entry.model;
        matches!(model, Some(Model::Register | Model::CasRegister | Model::Kv))
    });
    // Omit an empty decision column if the nodes store other items, and the ballot column if they make no promises.
    let stores_items = host.read(|session| {
        let mut cells = Vec::new();
        session.scenario().nodes().any(|node| {
            session.run().cells(node, &mut cells);
            !cells.is_empty()
        })
    });
    let ballots = !registers && !stores_items && spec.epoch.kind == ArgKind::Ballot;
    let promises = !registers
        && (ballots && spec.phases.len() > 1 || rows.iter().any(|row| row.promised_ballot.is_some()));
    let accepts = !registers && (ballots || rows.iter().any(|row| row.accepted.is_some()));
    let decided: Vec<_> = rows.iter().filter_map(|row| row.decided).collect();
    let decides = !registers && (!stores_items || !decided.is_empty());
    let agree = decided.windows(2).all(|pair| pair[0] == pair[1]);
    let name = |node: NodeId| {
        let select = host.perform_on_click(Playback::Select(Selection::Node(node)).into());
        html! { <button type="button" class="plain" onclick={select}>{ host.node_name(node) }</button> }
    };
    // If only the role column remains, a list is enough.
    if !(promises || accepts || decides) {
        let role = |row: &NodeStateRow| html! { <li key={row.node.0}><b>{ name(row.node) }</b>{ " " }{ host.apply_names(row.role) }</li> };
        return html! { <ul class="role-list" aria-label={words::STATE.get(lang)}>{ for rows.iter().map(role) }</ul> };
    }
    let row = |row: &NodeStateRow| {
        html! {
            <tr key={row.node.0}>
                <th scope="row">{ name(row.node) }</th>
                <td class="role">{ host.apply_names(row.role) }</td>
                if promises {
                    <td>{ render_ballot(host, spec, row.promised_ballot, lang) }</td>
                }
                if accepts {
                    <td>{ render_accepted(host, spec, row.accepted, lang) }</td>
                }
                if decides {
                    <td>{ render_decision(host, row.decided, agree, lang) }</td>
                }
            </tr>
        }
    };
    html! {
        <div class="log-scroll" tabindex="0" role="group" aria-label={words::STATE.get(lang)}>
            <table class="states">
                <thead>
                    <tr>
                        <th scope="col">{ words::NODE_HEAD.get(lang) }</th>
                        <th scope="col">{ words::STATE.get(lang) }</th>
                        if promises {
                            <th scope="col">{ words::PROMISED.get(lang) }</th>
                        }
                        if accepts {
                            <th scope="col">{ words::ACCEPTED.get(lang) }</th>
                        }
                        if decides {
                            <th scope="col">{ words::DECIDED.get(lang) }</th>
                        }
                    </tr>
                </thead>
                <tbody>{ for rows.iter().map(row) }</tbody>
            </table>
        </div>
    }
}

fn collect_rows(session: &Session, lang: Lang) -> Vec<NodeStateRow> {
    let (run, spec) = (session.run(), session.run().spec());
    let nodes = session.frame().nodes.iter();
    nodes
        .map(|node| {
            let Inspection { promised, accepted, decided, .. } = run.inspect(node.id);
            NodeStateRow {
                node: node.id,
                role: names::role(spec, node, lang),
                promised_ballot: promised.map(quorate::model::Ballot::bits),
                accepted: accepted.map(|(ballot, command)| (ballot.bits(), command)),
                decided,
            }
        })
        .collect()
}

fn render_ballot(host: &Host, spec: &Spec, bits: Option<u32>, lang: Lang) -> Html {
    match bits.filter(|bits| *bits != 0) {
        None => html! { <span class="faint">{ "–" }</span> },
        Some(bits) => {
            let text = format_arg(Arg::Packed(ArgKind::Ballot, bits), lang);
            html! { <span class={classes!("tag", epoch_colour_class(spec.epoch.kind, bits))}>{ host.apply_names(&text) }</span> }
        }
    }
}

fn render_accepted(host: &Host, spec: &Spec, accepted: Option<(u32, Command)>, lang: Lang) -> Html {
    let Some((bits, command)) = accepted else { return html! { <span class="faint">{ "–" }</span> } };
    html! {
        <span class="accepted">{ render_ballot(host, spec, Some(bits), lang) }<b>{ if command == Command::NOOP { String::new() } else { format_command(host, command) } }</b></span>
    }
}

fn render_decision(host: &Host, decided: Option<Command>, agree: bool, lang: Lang) -> Html {
    let Some(command) = decided else { return html! { <span class="faint">{ "–" }</span> } };
    let title = (!agree).then(|| words::VIOLATES.get(lang));
    html! {
        <b class={classes!("decided", (!agree).then_some("bad"))} {title}>{ if agree { "" } else { "≠ " } }{ format_command(host, command) }</b>
    }
}

fn format_command(host: &Host, command: Command) -> String {
    command.op.value().map_or_else(|| command.op.to_string(), |value| host.value_name(value))
}

//! The form that edits a real cluster: its system, its nodes and the system's options.

use super::source::name_for_address;
use super::{SharedAnalysis, replace_cluster, words};
use crate::controls::icons::{Icon, icon};
use crate::controls::{NumberBox, Picker, TextBox, Toggle, edit_state};
use crate::host::Host;
use crate::words::localize;
use quorate::model::{Lang, Text};
use quorate::quorum::Stake;
use quorate::survive::{Attribute, Cluster, Member, OptionKind, OptionSpec, System};
use serde_json::Value;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct ClusterEditorProps {
    pub(super) host: Host,
    pub(super) known: SharedAnalysis,
    /// Whether the form prompts for the nodes' sites, in which case it starts expanded.
    pub(super) asks: bool,
    pub(super) lang: Lang,
}

impl ClusterEditorProps {
    /// Returns a callback that applies `edit` to a copy of the cluster and opens the copy.
    fn edit_callback<T: 'static>(&self, edit: impl Fn(&mut Cluster, T) + 'static) -> Callback<T> {
        let (host, known) = (self.host.clone(), self.known.clone());
        Callback::from(move |value| {
            let mut cluster = known.0.cluster.clone();
            edit(&mut cluster, value);
            replace_cluster(&host, &cluster);
        })
    }

    /// Renders a table cell with a text field for one attribute of a node.
    fn render_text_cell(
        &self,
        index: usize,
        label: Text,
        value: String,
        edit: fn(&mut Cluster, usize, &str),
    ) -> Html {
        let name = format!("{}: {}", self.known.0.cluster.nodes[index].name, label.get(self.lang));
        let host = self.host.clone();
        let on_change = self.edit_callback(move |cluster, text: String| {
            edit(cluster, index, &name_for_address(&host, text.trim()))
        });
        let list = (label == words::SITE).then_some("survive-sites");
        html! { <td><TextBox class="number" label={name} {list} {value} {on_change} /></td> }
    }

    /// Returns the heading and the node's cell for each column that the system supports.
    fn render_node_cells(&self, index: usize, node: &Member) -> Vec<(Text, Html)> {
        let cluster = &self.known.0.cluster;
        let site = node.site.and_then(|site| cluster.sites.get(site)).cloned().unwrap_or_default();
        let mut cells = Vec::new();
        let mut add = |attribute: Option<Attribute>, label, value, edit| {
            if attribute.is_none_or(|attribute| cluster.system.has(attribute)) {
                cells.push((label, self.render_text_cell(index, label, value, edit)));
            }
        };
        add(None, words::NAME, node.name.clone(), |cluster, index, text| cluster.rename_node(index, text));
        add(None, words::SITE, site, |cluster, index, text| cluster.move_to_site(index, text));
        add(Some(Attribute::Host), words::HOST, node.host.clone(), Cluster::set_host);
        // Non-numeric input is mapped to an out-of-range value so that the error message states the valid range.
        add(Some(Attribute::Votes), words::VOTES, node.votes.to_string(), |cluster, index, text| {
            cluster.nodes[index].votes = Stake::new(text.parse().unwrap_or(u64::MAX).into());
        });
        add(Some(Attribute::Priority), words::PRIORITY, node.priority.to_string(), |cluster, index, text| {
            cluster.nodes[index].priority = text.parse().unwrap_or(-1.0);
        });
        let group = node.group.map(|group| group.to_string()).unwrap_or_default();
        add(Some(Attribute::Group), words::GROUP, group, |cluster, index, text| {
            cluster.set_quorum_group(index, text.parse().ok())
        });
        add(Some(Attribute::Rack), words::RACK, node.rack.clone(), |cluster, index, text| {
            cluster.nodes[index].rack = text.into();
        });
        if cluster.system.has(Attribute::Lag) {
            let label = format!("{}: {}", node.name, words::LAG.get(self.lang));
            let on_change = self.edit_callback(move |cluster, lag: Option<f64>| {
                cluster.nodes[index].lag = lag.unwrap_or(0.0) as u64
            });
            let field = html! { <NumberBox {label} value={Some(node.lag as f64)} min={0.0} max={1e15} {on_change} /> };
            cells.push((words::LAG, html! { <td>if !node.arbiter { { field } }</td> }));
        }
        cells.extend(self.render_replication_cell(index, node).map(|cell| (words::REPLICATION, cell)));
        cells.extend(self.render_role_cell(index, node).map(|cell| (words::DUTY, cell)));
        cells
    }

    /// Renders the picker that sets whether a replica is, or may become, synchronous.
    fn render_replication_cell(&self, index: usize, node: &Member) -> Option<Html> {
        let system = Some(self.known.0.cluster.system).filter(|system| system.has(Attribute::NoSync))?;
        let names = [words::DEFAULT, words::NOSYNC]
            .into_iter()
            .chain(system.has(Attribute::Sync).then_some(words::SYNC));
        let options: Vec<AttrValue> = names.map(|name| name.get(self.lang).into()).collect();
        let on_pick = self.edit_callback(move |cluster, picked: usize| {
            (cluster.nodes[index].nosync, cluster.nodes[index].sync) = (picked == 1, picked == 2);
        });
        let label = format!("{}: {}", node.name, words::REPLICATION.get(self.lang));
        let chosen = if node.sync { 2 } else { usize::from(node.nosync) };
        Some(html! { <td>if !node.arbiter { <Picker {label} {options} {chosen} {on_pick} /> }</td> })
    }

    /// Renders the picker that makes a node a voter, an arbiter or a learner.
    fn render_role_cell(&self, index: usize, node: &Member) -> Option<Html> {
        let system = self.known.0.cluster.system;
        let own = [
            (System::Redis, [words::SERVER, words::SENTINEL]),
            (System::Patroni, [words::VOTER, words::STORE]),
            (System::Kafka, [words::BROKER, words::CONTROLLER]),
        ];
        let own = own.into_iter().find(|(own, _)| *own == system);
        let [voter, arbiter] = own.map_or([words::VOTER, words::ARBITER], |(_, names)| names);
        let others = [(arbiter, Attribute::Arbiter), (words::LEARNER, Attribute::Learner)];
        let (name, other) = others.into_iter().find(|(_, attribute)| system.has(*attribute))?;
        let options = vec![voter.get(self.lang).into(), AttrValue::from(name.get(self.lang))];
        let on_pick = self.edit_callback(move |cluster, picked: usize| {
            cluster.set_member_role(index, (picked == 1).then_some(other));
        });
        let (label, chosen) =
            (format!("{}: {}", node.name, words::DUTY.get(self.lang)), node.arbiter || node.learner);
        Some(html! { <td><Picker {label} {options} chosen={usize::from(chosen)} {on_pick} /></td> })
    }

    fn render_node_table(&self) -> Html {
        let (cluster, lang) = (&self.known.0.cluster, self.lang);
        let line = |(index, node): (usize, &Member)| {
            let label = localize(words::REMOVE, lang, &[("node", &node.name)]);
            let onclick = self.edit_callback(move |cluster, _: MouseEvent| cluster.remove_node(index));
            let remove = html! {
                <td><button class="btn icon-only" type="button" aria-label={label} disabled={cluster.nodes.len() == 1} {onclick}>{ icon(Icon::Close) }</button></td>
            };
            html! { <tr>{ for self.render_node_cells(index, node).into_iter().map(|(_, cell)| cell).chain([remove]) }</tr> }
        };
        let heads =
            cluster.nodes.first().map(|node| self.render_node_cells(0, node)).unwrap_or_default().into_iter();
        let heads = heads.map(|(head, _)| html! { <th scope="col">{ head.get(lang) }</th> });
        html! {
            <table>
                <thead><tr>{ for heads.chain([html! { <td /> }]) }</tr></thead>
                <tbody>{ for cluster.nodes.iter().enumerate().map(line) }</tbody>
            </table>
        }
    }

    fn render_number_field(
        &self,
        label: String,
        value: Option<f64>,
        on_change: Callback<Option<f64>>,
    ) -> Html {
        html! {
            <label class="survive-line">
                <span>{ label.clone() }</span>
                <NumberBox {label} {value} min={0.0} max={f64::from(u32::MAX)} {on_change} />
            </label>
        }
    }

    /// Renders the controls for an option, labelled with the name that the real system uses.
    fn render_option(&self, word: &OptionSpec) -> Vec<Html> {
        let (cluster, id) = (&self.known.0.cluster, word.id);
        let value = cluster.options.get(id).cloned().unwrap_or_default();
        let set = self.edit_callback(move |cluster, value: Option<Value>| match value {
            Some(value) => drop(cluster.options.insert(id.to_owned(), value)),
            None => drop(cluster.options.remove(id)),
        });
        match word.kind {
            OptionKind::Flag => {
                let on = value == true || value == 1;
                vec![
                    html! { <Toggle label={id} {on} on_switch={set.reform(|on: bool| on.then_some(1.into()))} /> },
                ]
            }
            OptionKind::Choice(choices) => {
                let usual = words::DEFAULT.get(self.lang);
                let options: Vec<AttrValue> =
                    [usual].iter().chain(choices).map(|name| (*name).into()).collect();
                let chosen = choices.iter().position(|name| value == *name).map_or(0, |index| index + 1);
                let on_pick = set.reform(move |index: usize| Some(choices[index.checked_sub(1)?].into()));
                vec![
                    html! { <label class="survive-line"><span>{ id }</span><Picker label={id} {options} {chosen} {on_pick} /></label> },
                ]
            }
            OptionKind::PerSite if !cluster.sites.is_empty() => {
                let of = |site: &String| value.get(site).unwrap_or(&value).as_u64();
                let all: serde_json::Map<_, _> =
                    cluster.sites.iter().filter_map(|site| Some((site.clone(), of(site)?.into()))).collect();
                let one = |site: &String| {
                    let (all, own) = (all.clone(), site.clone());
                    let on_change = set.reform(move |number: Option<f64>| {
                        let mut all = all.clone();
                        all.insert(own.clone(), (number.unwrap_or(0.0) as u64).into());
                        Some(all.into())
                    });
                    self.render_number_field(
                        format!("{id}: {site}"),
                        of(site).map(|number| number as f64),
                        on_change,
                    )
                };
                cluster.sites.iter().map(one).collect()
            }
            OptionKind::Text => {
                let on_change = set.reform(|text: String| Some(text.trim().into()));
                let value = value.as_str().unwrap_or_default().to_owned();
                vec![
                    html! { <label class="survive-line"><span>{ id }</span><TextBox class="number" {value} {on_change} /></label> },
                ]
            }
            OptionKind::Number | OptionKind::PerSite => {
                let on_change = set.reform(|number: Option<f64>| Some((number? as u64).into()));
                vec![self.render_number_field(id.to_owned(), value.as_f64(), on_change)]
            }
        }
    }
}

#[component]
pub(super) fn ClusterEditor(props: &ClusterEditorProps) -> Html {
    let (cluster, lang) = (&props.known.0.cluster, props.lang);
    let is_open = use_state_eq(|| false);
    if props.asks {
        is_open.set(true);
    }
    let toggle = edit_state(&is_open, |is_open, _: MouseEvent| *is_open = !*is_open);
    let systems: Vec<AttrValue> = System::ALL.iter().map(|system| system.name().into()).collect();
    let chosen = System::ALL.iter().position(|system| *system == cluster.system).unwrap_or(0);
    let on_pick =
        props.edit_callback(|cluster, index: usize| *cluster = cluster.with_system(System::ALL[index]));
    let add = props.edit_callback(|cluster, _: MouseEvent| {
        *cluster = cluster.add(cluster.nodes.last().and_then(|node| node.site));
    });
    html! {
        <div class="survive-editor">
            if props.asks {
                <p class="survive-weak">{ words::ASKS.get(lang) }</p>
            } else {
                <button class="btn" type="button" aria-expanded={is_open.to_string()} onclick={toggle}>{ words::EDIT.get(lang) }</button>
            }
            if *is_open {
                <div>
                    <label class="survive-line">
                        <span>{ words::SYSTEM.get(lang) }</span>
                        <Picker label={words::SYSTEM.get(lang)} options={systems} {chosen} {on_pick} />
                    </label>
                    <div class="survive-nodes">{ props.render_node_table() }</div>
                    <datalist id="survive-sites">{ for cluster.sites.iter().map(|site| html! { <option value={site.clone()} /> }) }</datalist>
                    <button class="btn" type="button" onclick={add}>{ words::ADD.get(lang) }</button>
                    <div>{ for cluster.system.options().iter().flat_map(|word| props.render_option(word)) }</div>
                </div>
            }
        </div>
    }
}

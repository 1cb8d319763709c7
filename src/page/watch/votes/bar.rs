//! Draws the votes of one group of nodes as a bar. Horizontal lengths are percentages of the bar's width.

use crate::canvas::shapes::element;
use crate::controls::handle::Handle;
use crate::host::Host;
use crate::words::{self, say};
use quorate::draw::{Shape, round};
use quorate::model::{Lang, NodeId, NodeSet, PhaseWord, Rule};
use quorate::scenario::Parameter;
use quorate::view::Count;
use yew::prelude::*;

/// The maximum number of node segments in the votes bar. In larger clusters, the nodes with small weights share one
/// segment.
const PARTS_MAX: usize = 15;
/// The segment width of a node with no votes. It shrinks if there are many such nodes.
const IDLE: f64 = 9.0;
/// The heights of a threshold's label row and of the bar.
const HEIGHTS: (f64, f64) = (1.7, 2.4);
/// The minimum and maximum drag distance that changes a weight by one vote.
const PER_VOTE: (f64, f64) = (3.0, 36.0);

pub(super) struct Bar<'a> {
    pub(super) host: &'a Host,
    pub(super) lang: Lang,
    pub(super) rule: &'a Rule,
    /// The nodes that the bar shows.
    pub(super) nodes: NodeSet,
    pub(super) phases: &'static [PhaseWord],
    pub(super) count: &'a Count,
    /// The width of the votes bar, in px.
    pub(super) width: f64,
    /// Whether each phase has its own threshold marker.
    pub(super) is_split: bool,
    /// Whether the bar shows the whole cluster rather than one group of nodes. A group's quorum thresholds are
    /// derived from the cluster's and cannot be edited.
    pub(super) is_whole: bool,
    /// The node whose weight the user is currently adjusting.
    pub(super) handled: Option<NodeId>,
}

fn percent(share: f64) -> String {
    round(share) + "%"
}

fn em(length: f64) -> String {
    round(length) + "em"
}

impl Bar<'_> {
    pub(super) fn view(&self) -> Html {
        let (rule, total) = (self.rule, self.rule.total().0);
        let is_own = |node: &NodeId| {
            self.nodes.len() <= PARTS_MAX
                || Some(*node) == self.handled
                || rule.weight_of(*node).0 as usize * PARTS_MAX > total as usize
        };
        let own: NodeSet = self.nodes.iter().filter(is_own).collect();
        let idle = own.minus(rule.voters());
        let stub = if total == 0 { 100.0 } else { 45.0_f64.min(IDLE * idle.len() as f64) };
        let most = rule.thresholds().into_iter().fold(total.max(1), u32::max);
        let vote = (100.0 - stub) / f64::from(most);
        let marks = if self.is_split { rule.phases() } else { rule.phases().min(1) };
        let top = HEIGHTS.0 * marks as f64;
        // Keep each side of a partition together, and put nodes without votes last.
        let (mut x, mut starts, mut walls) = (0.0, vec![0.0; rule.nodes()], Vec::new());
        let sides = self.count.sides.iter().copied().chain([self.nodes]);
        let mut left = own.minus(idle);
        for side in sides.map(|side| side.and(own)) {
            let members = side.and(left);
            walls.extend((x > 0.0 && !members.is_empty()).then_some(x));
            for node in members.iter() {
                starts[node.index()] = x;
                x += vote * f64::from(rule.weight_of(node).0);
            }
            left = left.minus(side);
        }
        let narrow = stub / idle.len().max(1) as f64;
        idle.iter()
            .zip(0_u8..)
            .for_each(|(node, place)| starts[node.index()] = 100.0 - stub + narrow * f64::from(place));
        let width_of = |node: NodeId| {
            if idle.contains(node) { narrow } else { vote * f64::from(rule.weight_of(node).0) }
        };
        let part = |node: NodeId| {
            let (weight, name) = (rule.weight_of(node).0, self.host.name(node));
            let wide = width_of(node);
            let label = if weight == 1 { name.clone() } else { format!("{name} · {weight}") };
            let shape =
                self.part(NodeSet::only(node), (starts[node.index()], wide), top, [label, name.clone()]);
            let (votes, total) = (weight.to_string(), total.to_string());
            let [called, ..] = self.host.weight_names(node, self.lang);
            html! {
                <Handle
                    key={node.index()}
                    host={self.host.clone()}
                    parameter={Parameter::Weight(node)}
                    class="votes-part"
                    name={called}
                    text={say(words::VOTES_SHARE, self.lang, &[("n", &votes), ("total", &total)])}
                    pixels={(self.width * vote / 100.0).clamp(PER_VOTE.0, PER_VOTE.1)}
                    is_stop=true
                >
                    { shape }
                </Handle>
            }
        };
        let small = self.nodes.minus(own);
        let others = (!small.is_empty()).then(|| {
            let label = say(words::VOTES_OTHERS, self.lang, &[("n", &small.len().to_string())]);
            self.part(
                small,
                (x, vote * f64::from(rule.weight(small).0)),
                top,
                [label, small.len().to_string()],
            )
        });
        let wall = |x: f64| line("votes-wall", x, (top - 0.2, top + HEIGHTS.1 + 0.2));
        html! {
            <div>
                <svg class="votes-bar" width="100%" height={em(top + HEIGHTS.1 + 0.3)}>
                    { element(hatch()) }
                    <g>{ for own.iter().map(part) }</g>
                    <g>{ for others.into_iter().chain(walls.into_iter().map(wall)) }</g>
                    <g>{ for (0..marks).filter(|_| total > 0).map(|phase| self.mark(phase, vote, top)) }</g>
                </svg>
                { self.steppers(|node| (starts[node.index()], width_of(node))) }
            </div>
        }
    }

    /// Renders the segment for a set of nodes, with a coloured stripe for each quorum that includes any of them.
    fn part(&self, nodes: NodeSet, (x, wide): (f64, f64), top: f64, labels: [String; 2]) -> Html {
        let share = |members: NodeSet| {
            f64::from(self.rule.weight(members.and(nodes)).0) / f64::from(self.rule.weight(nodes).0.max(1))
        };
        let stripes = self.count.quorums.iter().map(|(members, hue)| (share(*members), *hue));
        let stripes: Vec<(f64, u8)> = stripes.filter(|(share, _)| *share > 0.0).collect();
        let is_down = nodes.minus(self.count.down).is_empty();
        let class = match () {
            () if is_down => "down",
            () if stripes.iter().any(|(share, _)| *share > 0.6) => "yes",
            () => "",
        };
        let room = self.width * wide / 100.0 - 6.0;
        let fits = |label: &String| {
            label.chars().map(|c| if c.is_ascii() { 7.6 } else { 13.0 }).sum::<f64>() <= room
        };
        let text =
            Shape { text: labels.into_iter().find(fits).unwrap_or_default(), ..Shape::new("text", "") };
        let rect = |class: String, wide: f64, y: f64, high: f64| {
            let rect = Shape::new("rect", class).with("x", percent(x)).with("y", em(y)).with("rx", "6");
            rect.with("width", percent(wide)).with("height", em(high))
        };
        let high = HEIGHTS.1 / stripes.len() as f64;
        let mut shapes = vec![rect("votes-box".into(), wide, top, HEIGHTS.1)];
        for (place, (share, hue)) in stripes.into_iter().enumerate() {
            shapes.push(rect(format!("votes-fill hue-{hue}"), wide * share, top + high * place as f64, high));
        }
        shapes.push(text.with("x", percent(x + wide / 2.0)).with("y", em(top + HEIGHTS.1 / 2.0)));
        element(Shape::group(class, shapes))
    }

    /// Renders the threshold marker of one phase, or the shared marker of all phases.
    fn mark(&self, phase: usize, vote: f64, top: f64) -> Html {
        let (needed, word) = (self.rule.threshold(phase).0, &self.phases[phase]);
        let (x, y) = (vote * f64::from(needed), HEIGHTS.0 * phase as f64);
        let (votes, total) = (needed.to_string(), self.rule.total().to_string());
        let text = say(words::VOTES_SHARE, self.lang, &[("n", &votes), ("total", &total)]);
        let (name, short) = match self.is_split {
            true => (say(words::QUORUM_OF, self.lang, &[("phase", word.name.get(self.lang))]), word.name),
            false => (words::QUORUM.get(self.lang).to_owned(), words::QUORUM),
        };
        let label = format!("{}{}{text}", short.get(self.lang), self.lang.marks().colon);
        // Put the label on the side away from the previous marker's line if there is room.
        let is_left = match phase.checked_sub(1).map(|above| self.rule.threshold(above).0) {
            Some(above) if above < needed => x > 68.0,
            Some(above) if above > needed => x > 32.0,
            Some(_) | None => x > 45.0,
        };
        let label = Shape { text: label, ..Shape::new("text", if is_left { "end" } else { "" }) };
        let label = label.with("x", percent(x)).with("dx", if is_left { "-12" } else { "12" });
        let knob = Shape::new("circle", "").with("cx", percent(x)).with("cy", em(y + 0.8)).with("r", "7");
        let shapes = html! {
            <>{ line("", x, (y + 0.8, top + HEIGHTS.1 + 0.25)) }{ element(label.with("y", em(y + 0.8))) }{ element(knob) }</>
        };
        if word.is_unanimous() || !self.is_whole {
            return html! { <g key={phase} class="votes-mark fixed">{ shapes }</g> };
        }
        html! {
            <Handle
                key={phase}
                host={self.host.clone()}
                parameter={Parameter::Threshold(self.is_split.then_some(phase))}
                class="votes-mark"
                {name}
                {text}
                pixels={self.width * vote / 100.0}
                is_stop=true
            >
                { shapes }
            </Handle>
        }
    }
}

fn line(class: &'static str, x: f64, (top, bottom): (f64, f64)) -> Html {
    let line = Shape::new("line", class).with("x1", percent(x)).with("x2", percent(x));
    element(line.with("y1", em(top)).with("y2", em(bottom)))
}

/// Returns the fill pattern for a node that is down.
fn hatch() -> Shape {
    let pattern =
        Shape { inside: vec![Shape::path("hatch-line", "M0 0V7".into())], ..Shape::new("pattern", "") };
    let pattern = pattern.with("id", "votes-hatch").with("width", "7").with("height", "7");
    pattern.with("patternUnits", "userSpaceOnUse").with("patternTransform", "rotate(45)")
}

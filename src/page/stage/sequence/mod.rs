//! The Sequence view: a scrollable sequence diagram that follows the playhead, with menus for messages and replies.
//! This module is loaded lazily.
//!
//! The playground lays out a few hundred requests at a time, so the cost does not depend on the length of the run.
//! Figures and embeds show their [still diagram](super::Still) in the same view.

mod crashes;
mod viewport;

use super::svg_elements::{InteractiveShapes, UserAction};
use super::{OpenMenu, SelectedRoundVoters, SequenceViewHeight};
use crate::canvas::shapes::{render_keyed, render_memoised};
use crate::canvas::surface::SizeObserver;
use crate::canvas::words;
use crate::controls::icons::{Icon, icon};
use crate::host::{ByAddress, ContextMenuAnchor, Host, SequenceProps};
use crate::platform::dom;
use crashes::CrashSlider;
use quorate::draw::{DiagramInput, Drawing, SequenceDrawing, Shape, TapTarget};
use quorate::model::Text;
use quorate::session::{Command, Playback, Selection, Session, Side};
use quorate::tell::ExplanationTopic;
use std::cell::RefCell;
use std::rc::{Rc, Weak};
use viewport::SequenceViewport;
use wasm_bindgen::JsCast as _;
use web_sys::{Element, SvgElement};
use yew::prelude::*;

pub(crate) fn render_sequence_view(props: SequenceProps) -> Html {
    html! { <SequenceView ..props /> }
}

/// The viewport of each of the two runs that is shown in the Sequence view.
#[derive(Default)]
struct ShownViewports([RefCell<Weak<RefCell<SequenceViewport>>>; 2]);

/// Draws the part of a run's Sequence view that is on the screen, or returns `None` if it has another view.
pub(crate) fn draw_visible_sequence(host: &Host, side: Side, input: &DiagramInput) -> Option<Shape> {
    let viewport = host.shared_state::<ShownViewports>().0[side as usize].borrow().upgrade()?;
    let viewport = viewport.borrow();
    let input = DiagramInput { selected: viewport.selected, ..*input };
    Some(viewport.sequence()?.draw_viewport(&input, viewport.visible_range()))
}

/// The state shared by the Sequence view's event handlers.
#[derive(Clone)]
struct SequenceHandlers {
    props: Rc<RefCell<SequenceProps>>,
    viewport: Rc<RefCell<SequenceViewport>>,
    menu_setter: UseStateSetter<Option<OpenMenu>>,
    rerender: UseForceUpdateHandle,
}

impl SequenceHandlers {
    fn host(&self) -> Host {
        self.props.borrow().host.clone()
    }

    /// Applies `change` to the viewport, and renders again if it returns `true`.
    fn update_viewport(&self, change: impl FnOnce(&mut SequenceViewport, &Session, &SequenceProps) -> bool) {
        if self.host().read(|session| change(&mut self.viewport.borrow_mut(), session, &self.props.borrow()))
        {
            self.rerender.force_update();
        }
    }

    /// Selects the tapped target. Tapping empty space or the selected target clears the selection.
    fn on_tap(&self, target: Option<TapTarget>, return_focus_to: Option<SvgElement>) {
        let (host, side) = (self.host(), self.props.borrow().side);
        let target = target.filter(|target| self.viewport.borrow().selected != Some(*target));
        host.perform(Playback::Look(side));
        if target.is_some() {
            host.perform(Playback::Pause);
        }
        if let Some(TapTarget::Message(name)) = target {
            host.perform(Playback::Select(Selection::Message(name)));
            host.perform(Command::Explain(ExplanationTopic::Message(name)));
        } else {
            host.perform(Playback::Select(Selection::Nothing));
        }
        if self.props.borrow().told && return_focus_to.is_none() {
            // Frees the arrow keys for the story.
            dom::blur_active_element();
        }
        self.viewport.borrow_mut().selected =
            target.filter(|target| !matches!(target, TapTarget::Message(_)));
        let has_menu = |target: &TapTarget| matches!(target, TapTarget::Message(_) | TapTarget::Reply(_));
        self.menu_setter
            .set(target.filter(has_menu).map(|about| OpenMenu { target: about, return_focus_to }));
        host.refresh();
    }

    /// The message under the pointer.
    fn message_at(&self, event: &MouseEvent) -> Option<TapTarget> {
        let (viewport, props) = (self.viewport.borrow(), self.props.borrow());
        props.host.read(|session| {
            let sight = Some(props.draw_context(session)).filter(|sight| !sight.is_figure)?;
            viewport.sequence()?.message_at(&sight, viewport.pointer_position(event)?)
        })
    }

    /// Scrolls along the time axis with the mouse wheel, laying out more messages when an end is reached.
    fn on_wheel(&self, event: &WheelEvent) {
        let is_sideways = event.delta_x().abs() > event.delta_y().abs();
        let by = if is_sideways { event.delta_x() } else { event.delta_y() };
        // The wheel over an embed scrolls the page around it.
        if event.ctrl_key() || by == 0.0 || self.host().is_embedded() && !is_sideways {
            return;
        }
        self.update_viewport(|viewport, session, props| {
            if !is_sideways && !viewport.is_vertical() {
                event.prevent_default();
                viewport.scroll_by(if event.delta_mode() == WheelEvent::DOM_DELTA_PIXEL {
                    by
                } else {
                    30.0 * by
                });
            }
            viewport.on_scroll(session, props) | viewport.load_more_at_edge(by > 0.0, session, props)
        });
    }
}

#[component]
fn SequenceView(props: &SequenceProps) -> Html {
    let SequenceProps { host, lang, .. } = props;
    let (strip, latest) = (use_mut_ref(SequenceViewport::default), use_mut_ref(|| props.clone()));
    latest.replace(props.clone());
    let open = use_state_eq(|| None::<OpenMenu>);
    let hands = SequenceHandlers {
        props: latest,
        viewport: Rc::clone(&strip),
        menu_setter: open.setter(),
        rerender: use_force_update(),
    };
    let on_deed = {
        let hands = hands.clone();
        use_callback((), move |action, ()| {
            if let UserAction::Tap(target, from) = action {
                hands.on_tap(Some(target), from);
            }
        })
    };

    let (area, crashes, selection) = host.read(|session| {
        let mut strip = strip.borrow_mut();
        strip.prepare_render(session, props);
        let (sight, selection) = (props.draw_context(session), session.selection());
        let stays = |about: &TapTarget| {
            strip.selected == Some(*about)
                || matches!(selection, Selection::Message(name) if *about == TapTarget::Message(name))
        };
        let area = open
            .as_ref()
            .map(|open| open.target)
            .filter(stays)
            .and_then(|about| strip.bounding_box(&sight, about));
        let may_move =
            session.may_edit("faults") && !session.plays_recording() && !session.playback().playing;
        (area, strip.sequence().filter(|_| may_move).map(|sequence| sequence.crash_markers()), selection)
    });
    use_painting_and_scrolling(&hands);
    let strip = strip.borrow();
    use_shared_layout(host, &strip);
    if open.is_some() && area.is_none() {
        open.set(None);
    }
    let menu = area.zip(open.as_ref()).map(|(area, open)| context_menu(props, &hands, open, area));
    let listener = |handler: fn(&SequenceHandlers, &MouseEvent)| {
        let hands = hands.clone();
        Callback::from(move |event: MouseEvent| handler(&hands, &event))
    };
    let onclick = listener(|hands, event| hands.on_tap(hands.message_at(event), None));
    let onmousemove = listener(|hands, event| {
        let cursor = if hands.message_at(event).is_some() { "pointer" } else { "" };
        dom::set_css_property(&hands.viewport.borrow().scroller, "cursor", cursor);
    });
    let onscroll = {
        let hands = hands.clone();
        move |_: Event| hands.update_viewport(SequenceViewport::on_scroll)
    };
    let onkeydown = deselect_on_escape(hands.clone());
    let Some(sequence) = strip.sequence() else { return Html::default() };
    let (drawing, zoom, (wide, high)) = (&strip.drawing, sequence.zoom(), sequence.size());
    let chosen = if let Selection::Message(name) = selection {
        Some(TapTarget::Message(name))
    } else {
        strip.selected
    };
    let crashes = crashes.into_iter().flatten().map(|(fault, area)| {
        html! { <CrashSlider key={fault} hands={crashes::HandlersProp(hands.clone())} {fault} {area} /> }
    });
    let class = classes!(
        "sq-view",
        sequence.is_vertical().then_some("vertical"),
        strip.scrolls().then_some("scrolls")
    );
    // Without focusable shapes, the keyboard needs the scroller itself.
    let is_tab_stop = sequence.overflows() && drawing.things.is_empty();
    let scale = format!("scale({zoom:.4})");
    html! {
        <>
            <div {class} ref={strip.container.clone()} {onkeydown}>
                <div class="sq-scroller" ref={strip.scroller.clone()} tabindex={if is_tab_stop { "0" } else { "-1" }} role={is_tab_stop.then_some("region")} aria-label={is_tab_stop.then(|| words::VIEW_SEQUENCE.get(*lang))} {onscroll} {onclick} {onmousemove}>
                    <svg class="pic-nodes" ref={strip.svg.clone()} width={format!("{wide:.0}")} height={format!("{high:.0}")} role="group" aria-label={words::SEQUENCE.get(*lang)}>
                        <g transform={scale.clone()}>
                            <g aria-hidden="true">
                                <Layers drawing={ByAddress(Rc::clone(drawing))} />
                                { render_keyed(sequence.draw_headings(strip.visible_range())) }
                            </g>
                            <InteractiveShapes things={drawing.things.clone()} {chosen} stop={strip.tab_stop()} {on_deed} />
                        </g>
                        <g>{ for crashes }</g>
                    </svg>
                </div>
                <svg class="sq-names" aria-hidden="true"><g transform={scale.clone()}>{ render_memoised(sequence.draw_lane_names()) }</g></svg>
                { render_footer(&hands, &strip, sequence, scale) }
                <ol class="unseen" aria-label={words::ROUNDS.get(*lang)}>
                    { for drawing.spoken.iter().map(|line| html! { <li>{ line }</li> }) }
                </ol>
            </div>
            <div class="pic-over">{ for menu }</div>
        </>
    }
}

#[derive(PartialEq, Properties)]
struct LayersProps {
    drawing: ByAddress<Drawing>,
}

/// The layers of a drawing. Only the tiles that have changed are rendered again.
#[component]
fn Layers(LayersProps { drawing }: &LayersProps) -> Html {
    drawing.0.under.iter().cloned().map(render_keyed).collect()
}

/// Renders the legend and, if the diagram scrolls, the buttons that jump to either end. `scale` is an SVG transform.
fn render_footer(
    hands: &SequenceHandlers,
    viewport: &SequenceViewport,
    sequence: &SequenceDrawing,
    scale: String,
) -> Html {
    html! {
        <div class="sq-foot">
            <svg aria-hidden="true"><g transform={scale}>{ render_memoised(sequence.draw_legend()) }</g></svg>
            if viewport.scrolls() {
                { jump_button(hands, words::SCROLL_TO_START, Icon::SkipToFirst, viewport.is_at_start(), false) }
                { jump_button(hands, words::SCROLL_TO_NOW, Icon::SkipToLast, viewport.follows_playhead(), true) }
            }
        </div>
    }
}

/// Updates the diagram in every animation frame, handles the mouse wheel, and positions the diagram after each render.
#[hook]
fn use_painting_and_scrolling(hands: &SequenceHandlers) {
    let viewport = Rc::clone(&hands.viewport);
    let hands = hands.clone();
    // The elements exist only once there is a layout, which a figure waits for.
    let has_layout = hands.viewport.borrow().sequence().is_some();
    use_effect_with(has_layout, move |_| {
        let (host, scroller) = (hands.host(), hands.viewport.borrow().scroller.cast::<Element>());
        let side = hands.props.borrow().side;
        host.shared_state::<ShownViewports>().0[side as usize].replace(Rc::downgrade(&hands.viewport));
        let painting = hands.clone();
        let painter = host
            .on_paint(Rc::new(move |_: &Session| painting.update_viewport(SequenceViewport::needs_layout)));
        let (viewport, svg) = (Rc::clone(&hands.viewport), hands.viewport.borrow().svg.cast::<Element>());
        let growth = svg
            .and_then(|svg| SizeObserver::new(&svg, move || viewport.borrow_mut().apply_scroll_position()));
        let on_wheel =
            move |event: Event| event.dyn_ref().into_iter().for_each(|event| hands.on_wheel(event));
        let wheel = scroller.map(|scroller| dom::Listener::new(&scroller, "wheel", on_wheel));
        move || {
            drop((painter, growth, wheel));
            host.shared_state::<SelectedRoundVoters>().0.take();
            host.refresh();
        }
    });
    use_effect(move || viewport.borrow_mut().sync_to_dom());
}

/// Shares the votes of the selected round and the diagram's preferred height with the other panels.
#[hook]
fn use_shared_layout(host: &Host, viewport: &SequenceViewport) {
    let (votes, wanted) = (viewport.selected_round_voters(), viewport.preferred_height.1);
    let host = host.clone();
    use_effect_with((votes, wanted), move |_| {
        host.shared_state::<SelectedRoundVoters>().0.set(votes);
        if wanted > 0 {
            host.shared_state::<SequenceViewHeight>().0.set(wanted);
        }
        host.refresh();
    });
}

/// Renders the open menu next to its subject, which occupies `area`.
fn context_menu(
    props: &SequenceProps,
    hands: &SequenceHandlers,
    OpenMenu { target: about, return_focus_to: from }: &OpenMenu,
    area: [f64; 4],
) -> Html {
    let SequenceProps { host, side, told, size, .. } = props;
    let (hands, focus) = (hands.clone(), from.clone());
    let close = Callback::from(move |()| {
        focus.iter().for_each(|from| _ = from.focus());
        hands.on_tap(None, focus.clone());
    });
    let anchor = ContextMenuAnchor {
        target: *about,
        run_side: *side,
        target_bounds: area,
        diagram_size: *size,
        node_bounds: Vec::new(),
        partition_groups: Vec::new(),
        is_narrated: *told,
        opened_by_keyboard: from.is_some(),
        on_close: close,
        on_switch_target: Callback::noop(),
    };
    host.render_lazily(|lazy| (lazy.render_context_menu)(host, &anchor))
}

fn deselect_on_escape(hands: SequenceHandlers) -> impl Fn(KeyboardEvent) {
    move |event: KeyboardEvent| {
        if event.key() == "Escape" && hands.viewport.borrow().selected.is_some() {
            event.stop_propagation();
            hands.on_tap(None, event.target_dyn_into());
        }
    }
}

/// Renders a button that scrolls to the start of the diagram or to the playhead.
fn jump_button(hands: &SequenceHandlers, name: Text, which: Icon, is_there: bool, to_end: bool) -> Html {
    let name = name.get(hands.props.borrow().lang);
    let hands = hands.clone();
    let onclick = move |_| {
        hands
            .update_viewport(|viewport, session, props| viewport.jump_to_start_or_end(to_end, session, props))
    };
    html! { <button type="button" title={name} aria-label={name} aria-disabled={is_there.to_string()} {onclick}>{ icon(which) }</button> }
}

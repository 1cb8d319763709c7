//! The Sequence view: a scrollable sequence diagram that follows the playhead, with menus for messages and replies.
//! This module is loaded lazily.
//!
//! Only a few hundred requests are laid out at a time, so the cost does not depend on the length of the run.

mod crashes;
mod strip;

use super::things::{Deed, Layers, Things};
use super::{ChosenRound, Open, WantedHeight};
use crate::canvas::shapes::element;
use crate::canvas::surface::Grip;
use crate::canvas::words;
use crate::controls::icons::{Icon, icon};
use crate::host::{Host, Place, SequenceProps};
use crate::platform::dom;
use crashes::Crash;
use quorate::draw::Target;
use quorate::model::Text;
use quorate::session::{Action, Selection, Session};
use quorate::tell::Topic;
use std::cell::RefCell;
use std::rc::Rc;
use strip::Strip;
use wasm_bindgen::JsCast as _;
use web_sys::{Element, SvgElement};
use yew::prelude::*;

pub(crate) fn sequence(props: SequenceProps) -> Html {
    html! { <Sequence ..props /> }
}

/// The state shared by the Sequence view's event handlers.
#[derive(Clone)]
struct Hands {
    props: Rc<RefCell<SequenceProps>>,
    strip: Rc<RefCell<Strip>>,
    open: UseStateSetter<Option<Open>>,
    again: UseForceUpdateHandle,
}

impl Hands {
    fn host(&self) -> Host {
        self.props.borrow().host.clone()
    }

    /// Applies `change` to the viewport, and renders again if it returns `true`.
    fn change(&self, change: impl FnOnce(&mut Strip, &Session, &SequenceProps) -> bool) {
        if self.host().read(|session| change(&mut self.strip.borrow_mut(), session, &self.props.borrow())) {
            self.again.force_update();
        }
    }

    /// Selects the tapped target. Tapping empty space or the selected target clears the selection.
    fn tap(&self, target: Option<Target>, from: Option<SvgElement>) {
        let (host, side) = (self.host(), self.props.borrow().side);
        let target = target.filter(|target| self.strip.borrow().chosen != Some(*target));
        host.act(Action::Look(side));
        if target.is_some() {
            host.act(Action::Pause);
        }
        if let Some(Target::Message(name)) = target {
            host.act(Action::Select(Selection::Message(name)));
            host.act(Action::Ask(Topic::Message(name)));
        } else {
            host.act(Action::Select(Selection::Nothing));
        }
        if self.props.borrow().told && from.is_none() {
            // Frees the arrow keys for the story.
            dom::leave_focus();
        }
        self.strip.borrow_mut().chosen = target.filter(|target| !matches!(target, Target::Message(_)));
        let has_menu = |target: &Target| matches!(target, Target::Message(_) | Target::Answer(_));
        self.open.set(target.filter(has_menu).map(|about| Open { about, from }));
        host.refresh();
    }

    /// The message under the pointer.
    fn message_at(&self, event: &MouseEvent) -> Option<Target> {
        let (strip, props) = (self.strip.borrow(), self.props.borrow());
        props.host.read(|session| strip.sequence()?.message_at(&props.sight(session), strip.point(event)?))
    }

    /// Scrolls along the time axis with the mouse wheel, laying out more messages when an end is reached.
    fn on_wheel(&self, event: &WheelEvent) {
        let is_sideways = event.delta_x().abs() > event.delta_y().abs();
        let by = if is_sideways { event.delta_x() } else { event.delta_y() };
        // The wheel over an embed scrolls the page around it.
        if event.ctrl_key() || by == 0.0 || self.host().is_embedded() && !is_sideways {
            return;
        }
        self.change(|strip, session, props| {
            if !is_sideways && !strip.is_vertical() {
                event.prevent_default();
                strip.scroll_by(if event.delta_mode() == WheelEvent::DOM_DELTA_PIXEL {
                    by
                } else {
                    30.0 * by
                });
            }
            strip.on_scroll(session, props) | strip.load_beyond(by > 0.0, session, props)
        });
    }
}

#[component]
fn Sequence(props: &SequenceProps) -> Html {
    let SequenceProps { host, lang, .. } = props;
    let (strip, latest) = (use_mut_ref(Strip::default), use_mut_ref(|| props.clone()));
    latest.replace(props.clone());
    let open = use_state_eq(|| None::<Open>);
    let hands =
        Hands { props: latest, strip: Rc::clone(&strip), open: open.setter(), again: use_force_update() };
    use_painting_and_scrolling(&hands);
    let on_deed = {
        let hands = hands.clone();
        use_callback((), move |deed, ()| {
            if let Deed::Tap(target, from) = deed {
                hands.tap(Some(target), from);
            }
        })
    };

    let (area, crashes, selection) = host.read(|session| {
        let mut strip = strip.borrow_mut();
        strip.follow(session, props);
        let (sight, selection) = (props.sight(session), session.selection());
        let stays = |about: &Target| {
            strip.chosen == Some(*about)
                || matches!(selection, Selection::Message(name) if *about == Target::Message(name))
        };
        let area =
            open.as_ref().map(|open| open.about).filter(stays).and_then(|about| strip.area(&sight, about));
        let may_move =
            session.may_edit("faults") && !session.plays_recording() && !session.playback().playing;
        (area, strip.sequence().filter(|_| may_move).map(|sequence| sequence.crashes()), selection)
    });
    let strip = strip.borrow();
    use_shared_layout(host, &strip);
    if open.is_some() && area.is_none() {
        open.set(None);
    }
    let menu = area.zip(open.as_ref()).map(|(area, open)| context_menu(props, &hands, open, area));
    let listener = |heard: fn(&Hands, &MouseEvent)| {
        let hands = hands.clone();
        Callback::from(move |event: MouseEvent| heard(&hands, &event))
    };
    let onclick = listener(|hands, event| hands.tap(hands.message_at(event), None));
    let onmousemove = listener(|hands, event| {
        let cursor = if hands.message_at(event).is_some() { "pointer" } else { "" };
        dom::set_property(&hands.strip.borrow().scroller, "cursor", cursor);
    });
    let onscroll = {
        let hands = hands.clone();
        move |_: Event| hands.change(Strip::on_scroll)
    };
    let onkeydown = deselect_on_escape(hands.clone());
    let Some(sequence) = strip.sequence() else { return Html::default() };
    let (drawing, zoom, (wide, high)) = (&strip.drawing, sequence.zoom(), sequence.size());
    let chosen =
        if let Selection::Message(name) = selection { Some(Target::Message(name)) } else { strip.chosen };
    let crashes = crashes.into_iter().flatten().map(|(fault, area)| {
        html! { <Crash key={fault} hands={crashes::Held(hands.clone())} {fault} {area} /> }
    });
    let class = classes!(
        "sq-view",
        strip.is_vertical().then_some("vertical"),
        sequence.is_upright().then_some("upright")
    );
    let scale = format!("scale({zoom:.4})");
    html! {
        <>
            <div {class} ref={strip.view.clone()} {onkeydown}>
                <div class="sq-scroller" ref={strip.scroller.clone()} tabindex="-1" {onscroll} {onclick} {onmousemove}>
                    <svg class="pic-nodes" ref={strip.sheet.clone()} width={format!("{wide:.0}")} height={format!("{high:.0}")} role="group" aria-label={words::SEQUENCE.get(*lang)}>
                        <g transform={scale.clone()}>
                            <g aria-hidden="true"><Layers shapes={drawing.under.clone()} /></g>
                            <Things things={drawing.things.clone()} {chosen} stop={strip.tab_stop()} {on_deed} />
                        </g>
                        <g>{ for crashes }</g>
                    </svg>
                </div>
                if !sequence.wraps() {
                    <svg class="sq-names" aria-hidden="true"><g transform={scale.clone()}>{ element(sequence.names()) }</g></svg>
                }
                <div class="sq-foot">
                    <svg aria-hidden="true"><g transform={scale}>{ element(sequence.key()) }</g></svg>
                    if !sequence.wraps() {
                        { jump_button(&hands, words::SCROLL_TO_START, Icon::First, strip.is_at_start(), false) }
                        { jump_button(&hands, words::SCROLL_TO_NOW, Icon::Last, strip.is_following(), true) }
                    }
                </div>
                <ol class="unseen" aria-label={words::ROUNDS.get(*lang)}>
                    { for drawing.spoken.iter().map(|line| html! { <li>{ line }</li> }) }
                </ol>
            </div>
            <div class="pic-over">{ for menu }</div>
        </>
    }
}

/// Updates the diagram in every animation frame, handles the mouse wheel, and positions the diagram after each render.
#[hook]
fn use_painting_and_scrolling(hands: &Hands) {
    let strip = Rc::clone(&hands.strip);
    let hands = hands.clone();
    use_effect_with((), move |()| {
        let (host, scroller) = (hands.host(), hands.strip.borrow().scroller.cast::<Element>());
        let painting = hands.clone();
        let painter = host.on_paint(Rc::new(move |_: &Session| painting.change(Strip::is_due)));
        let on_wheel =
            move |event: Event| event.dyn_ref().into_iter().for_each(|event| hands.on_wheel(event));
        let wheel = scroller.map(|scroller| Grip::new(&scroller, "wheel", on_wheel));
        move || {
            drop((painter, wheel));
            host.state::<ChosenRound>().0.take();
            host.refresh();
        }
    });
    use_effect(move || strip.borrow_mut().place());
}

/// Shares the votes of the selected round and the diagram's preferred height with the other panels.
#[hook]
fn use_shared_layout(host: &Host, strip: &Strip) {
    let (votes, wanted) = (strip.votes(), strip.first_height);
    let host = host.clone();
    use_effect_with((votes, wanted), move |_| {
        host.state::<ChosenRound>().0.set(votes);
        host.state::<WantedHeight>().0.set(wanted);
        host.refresh();
    });
}

/// Renders the open menu next to its subject, which occupies `area`.
fn context_menu(props: &SequenceProps, hands: &Hands, Open { about, from }: &Open, area: [f64; 4]) -> Html {
    let SequenceProps { host, side, told, size, .. } = props;
    let (hands, focus) = (hands.clone(), from.clone());
    let close = Callback::from(move |()| {
        focus.iter().for_each(|from| _ = from.focus());
        hands.tap(None, focus.clone());
    });
    let (sides, by_key, turn) = (Vec::new(), from.is_some(), Callback::noop());
    host.answer(&Place {
        about: *about,
        side: *side,
        area,
        size: *size,
        sides,
        told: *told,
        by_key,
        close,
        turn,
    })
}

fn deselect_on_escape(hands: Hands) -> impl Fn(KeyboardEvent) {
    move |event: KeyboardEvent| {
        if event.key() == "Escape" && hands.strip.borrow().chosen.is_some() {
            event.stop_propagation();
            hands.tap(None, event.target_dyn_into());
        }
    }
}

/// Renders a button that scrolls to the start of the diagram or to the playhead.
fn jump_button(hands: &Hands, name: Text, which: Icon, is_there: bool, to_end: bool) -> Html {
    let name = name.get(hands.props.borrow().lang);
    let hands = hands.clone();
    let onclick = move |_| hands.change(|strip, session, props| strip.jump(to_end, session, props));
    html! { <button type="button" title={name} aria-label={name} aria-disabled={is_there.to_string()} {onclick}>{ icon(which) }</button> }
}

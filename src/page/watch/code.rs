//! The overlays with which a presenter can cover the diagram: a black screen, or a QR code of the link.

use super::Veil;
use crate::host::{ByAddress, PanelProps, links};
use crate::platform::dom;
use crate::words;
use qrcodegen::{QrCode, QrCodeEcc};
use quorate::scenario::to_link;
use quorate::session::Session;
use std::fmt::Write as _;
use std::rc::Rc;
use yew::prelude::*;

/// The width of the quiet zone around the QR code, in modules.
const EDGE: i32 = 3;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct CodeProps {
    pub(crate) panel: PanelProps,
    pub(crate) veil: Veil,
    pub(crate) on_veil: Callback<Veil>,
}

#[component]
pub(crate) fn Code(props: &CodeProps) -> Html {
    let PanelProps { host, lang, .. } = &props.panel;
    let wanted = props.veil == Veil::Code;
    // While a goal is being attempted, the QR code links to the lesson rather than the attempt.
    let scenario = host.read(|session| {
        let is_lesson = session.goal().is_some();
        ByAddress(Rc::clone(if is_lesson { session.origin() } else { session.scenario() }))
    });
    // Encode once per scenario, and only while the QR code is shown.
    let code = use_memo((scenario, wanted), |(scenario, wanted)| {
        let fragment = || {
            host.read(|session| match links::has_original(session) {
                true => links::link(host, session, Some(session.frame().at)),
                false => to_link(&scenario.0, None),
            })
        };
        let link = (*wanted && scenario.0.recording.is_none() && dom::has_address())
            .then(|| format!("{}{}", dom::base_address(), fragment()));
        link.and_then(|link| QrCode::encode_text(&link, QrCodeEcc::Low).ok())
    });
    // A click dismisses the overlay.
    let onclick = props.on_veil.reform(|_: MouseEvent| Veil::None);
    match props.veil {
        Veil::None => html! { <div class="veil"></div> },
        Veil::Black => html! { <div class="veil on black" {onclick}></div> },
        Veil::Code => {
            let drawn = (*code).as_ref().map(|code| {
                let side = code.size() + 2 * EDGE;
                html! {
                    <svg viewBox={format!("0 0 {side} {side}")} role="img" aria-label={words::PRESENT_LINK.get(*lang)}>
                        <rect class="code-ground" width="100%" height="100%" />
                        <path class="code-ink" d={squares(code)} />
                    </svg>
                }
            });
            let text = match (&drawn, dom::has_address()) {
                (Some(_), _) => words::PRESENT_LINK,
                (None, _) if host.read(Session::plays_recording) => words::recording::RECORDING_NO_LINK,
                (None, true) => words::PRESENT_LONG,
                (None, false) => words::SHARE_FILE_LEAD,
            };
            html! { <div class="veil on code" {onclick}>{ for drawn }<p>{ text.get(*lang) }</p></div> }
        }
    }
}

/// Returns the QR code's dark modules as one SVG path.
fn squares(code: &QrCode) -> String {
    let mut path = String::new();
    for y in 0..code.size() {
        for x in (0..code.size()).filter(|x| code.get_module(*x, y)) {
            // Writing to a String cannot fail.
            let _ = write!(path, "M{} {}h1v1h-1z", x + EDGE, y + EDGE);
        }
    }
    path
}

//! The overlays with which a presenter can cover the diagram: a black screen, or a QR code of the link.

use super::PresenterOverlay;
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
const QR_MARGIN_MODULES: i32 = 3;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct PresenterOverlayViewProps {
    pub(crate) panel: PanelProps,
    pub(crate) veil: PresenterOverlay,
    pub(crate) on_veil: Callback<PresenterOverlay>,
}

#[component]
pub(crate) fn PresenterOverlayView(props: &PresenterOverlayViewProps) -> Html {
    let PanelProps { host, lang, .. } = &props.panel;
    let wanted = props.veil == PresenterOverlay::QrCode;
    // While a goal is being attempted, the QR code links to the lesson rather than the attempt.
    let scenario = host.read(|session| {
        let is_lesson = session.goal().is_some();
        ByAddress(Rc::clone(if is_lesson { session.origin() } else { session.scenario() }))
    });
    // Encode once per scenario, and only while the QR code is shown.
    let code = use_memo((scenario, wanted), |(scenario, wanted)| {
        let fragment = || {
            host.read(|session| match links::should_include_original(session) {
                true => links::share_link(host, session, Some(session.frame().at)),
                false => to_link(&scenario.0, None),
            })
        };
        let link = (*wanted && scenario.0.recording.is_none() && dom::has_shareable_url())
            .then(|| format!("{}{}", dom::base_url(), fragment()));
        link.and_then(|link| QrCode::encode_text(&link, QrCodeEcc::Low).ok())
    });
    // A click dismisses the overlay.
    let onclick = props.on_veil.reform(|_: MouseEvent| PresenterOverlay::None);
    match props.veil {
        PresenterOverlay::None => html! { <div class="veil"></div> },
        PresenterOverlay::BlackScreen => html! { <div class="veil on black" {onclick}></div> },
        PresenterOverlay::QrCode => {
            let drawn = (*code).as_ref().map(|code| {
                let side = code.size() + 2 * QR_MARGIN_MODULES;
                html! {
                    <svg viewBox={format!("0 0 {side} {side}")} role="img" aria-label={words::PRESENT_LINK.get(*lang)}>
                        <rect class="code-ground" width="100%" height="100%" />
                        <path class="code-ink" d={qr_code_path(code)} />
                    </svg>
                }
            });
            let text = match (&drawn, dom::has_shareable_url()) {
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
fn qr_code_path(code: &QrCode) -> String {
    let mut path = String::new();
    for y in 0..code.size() {
        for x in (0..code.size()).filter(|x| code.get_module(*x, y)) {
            // Writing to a String cannot fail.
            let _ = write!(path, "M{} {}h1v1h-1z", x + QR_MARGIN_MODULES, y + QR_MARGIN_MODULES);
        }
    }
    path
}

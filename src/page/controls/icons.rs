//! Icons based on Lucide (ISC licence).

use yew::prelude::*;

/// The available icons.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Icon {
    Close,
    Check,
    Cross,
    Undo,
    Dice,
    Plus,
    Trash,
    Copy,
    Download,
    Upload,
    Disk,
    BalanceScale,
    Help,
    Clock,
    StopSign,
    Dash,
    Search,
    Play,
    Pause,
    Pencil,
    ArrowUp,
    ArrowDown,
    Link,
    SkipToFirst,
    SkipToLast,
}

impl Icon {
    const fn svg_path(self) -> &'static str {
        match self {
            Self::Close | Self::Cross => "M6 6l12 12M18 6L6 18",
            Self::Pause => "M9 6v12M15 6v12",
            Self::Check => "M5 13l4 4L19 7",
            Self::Undo => "M9 14L4 9l5-5M4 9h10.5a5.5 5.5 0 0 1 0 11H11",
            Self::Dice => {
                "M5 3h14a2 2 0 0 1 2 2v14a2 2 0 0 1-2 2H5a2 2 0 0 1-2-2V5a2 2 0 0 1 2-2M8 8h.01M16 8h.01M12 12h.01M8 16h.01M16 16h.01"
            }
            Self::Plus => "M12 5v14M5 12h14",
            Self::Trash => "M4 7h16M9 7V4h6v3M6 7l1 13h10l1-13M10 11v5M14 11v5",
            Self::Copy => {
                "M10 8h9a2 2 0 0 1 2 2v9a2 2 0 0 1-2 2h-9a2 2 0 0 1-2-2v-9a2 2 0 0 1 2-2M4 16a2 2 0 0 1-1-2V5a2 2 0 0 1 2-2h9a2 2 0 0 1 2 1"
            }
            Self::Download => "M12 3v12M7 11l5 5 5-5M4 20h16",
            Self::Upload => "M12 16V4M7 9l5-5 5 5M4 20h16",
            Self::Disk => "M4 6c0-4 16-4 16 0v12c0 4-16 4-16 0zM4 6c0 4 16 4 16 0M4 12c0 4 16 4 16 0",
            Self::BalanceScale => "M12 4v16M8 20h8M5 7h14M5 7l-3 7h6zM19 7l-3 7h6z",
            Self::Clock => "M12 3a9 9 0 1 0 0 18 9 9 0 0 0 0-18M12 7v5l3 2",
            Self::StopSign => "M8 3h8l5 5v8l-5 5H8l-5-5V8zM8 12h8",
            Self::Link => "M9 17H7A5 5 0 0 1 7 7h2M15 7h2a5 5 0 1 1 0 10h-2M8 12h8",
            Self::SkipToFirst => "M5 5v14M20 12H9M14 7l-5 5 5 5",
            Self::SkipToLast => "M19 5v14M4 12h11M10 7l5 5-5 5",
            Self::Dash => "M6 12h12",
            Self::Search => "M10.5 4a6.5 6.5 0 1 0 0 13 6.5 6.5 0 0 0 0-13M15.5 15.5L21 21",
            Self::Play => "M7 4l13 8-13 8z",
            Self::ArrowUp => "M12 19V5M6 11l6-6 6 6",
            Self::ArrowDown => "M12 5v14M6 13l6 6 6-6",
            Self::Pencil => "M4 20l1-5L16 4l4 4L9 19zM14 6l4 4",
            Self::Help => {
                "M12 3a9 9 0 1 0 0 18 9 9 0 0 0 0-18M9.2 9a3 3 0 0 1 5.8 1c0 2-3 2.5-3 4M12 17.5h.01"
            }
        }
    }
}

/// Renders a decorative icon. The enclosing element must provide the accessible name.
pub(crate) fn icon(which: Icon) -> Html {
    html! {
        <svg class="icon" viewBox="0 0 24 24" aria-hidden="true" focusable="false">
            <path d={which.svg_path()} />
        </svg>
    }
}

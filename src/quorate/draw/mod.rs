//! Converts the layouts of [`crate::view`] into shapes and text, for both the playground and SVG files.
//!
//! Anything clickable is made of [`Shape`]s, which become DOM elements. Moving or numerous items are drawn with a
//! [`Pen`], which is a canvas in the playground. An exported file contains both as SVG, styled by the playground's
//! stylesheet.
//!
//! | what | file |
//! |---|---|
//! | the scene, the sequence diagram and the quorums | [`Stage`] |
//! | bars, arrows and marks on the lanes | `lanes` |
//! | names, times and faults around them | `around` |
//! | styles from the page's stylesheet | `sheet` |
//! | a moment as a file | `picture` |
//! | the plain SVG that PDF converters read | `portable`, `outline` |
//! | a part of a run as an animation | `film` |
//! | the still that stands in for an embed or a figure | `poster` |
//! | a story as a loop or as panels | `story` |
//! | text below a diagram | `caption` |

crate::model::translations!(crate::draw);

mod around;
mod caption;
#[cfg_attr(not(test), deprecated = "use `Stage`")]
mod compat;
mod film;
mod lanes;
mod outline;
mod pen;
mod picture;
mod portable;
mod poster;
mod shape;
mod sheet;
mod stage;
mod story;
mod svg;

pub use around::{
    AXIS, broken, flag, hatches, label_room, name, name_size, named, pane, pane_label, sign, ticks,
};
#[allow(deprecated, reason = "they keep their paths")]
pub use compat::*;
pub use lanes::{Bars, mark_at};
pub use pen::{Colour, Label, Letters, Line, Pen};
pub use picture::{Picture, Seen, Show};
pub use shape::{Shape, round};
pub use stage::{Clocks, Drawing, Moment, Sight, Stage, Target, Thing, Tie, fill, tied};
#[doc(hidden)]
pub use stage::{CrashPosition, Excerpt, Sequence, SequenceFigure};
pub use svg::Theme;
pub(crate) use svg::escaped as xml_escaped;

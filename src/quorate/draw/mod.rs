//! Drawing: turns the pictures of [`crate::view`] into lines, colours and letters, both for the page and for
//! files.
//!
//! Everything that can be clicked is made of [`Shape`]s, which become elements of the page. Moving or
//! numerous things are drawn with a [`Pen`], which on the page is a canvas. A file contains both as SVG,
//! styled by the page's own sheet.
//!
//! | what | file |
//! |---|---|
//! | nodes and links | `nodes` |
//! | messages and timers | `flights` |
//! | bars, arrows and marks on the lanes | `lanes` |
//! | names, times and faults around them | `around` |
//! | styles from the page's stylesheet | `sheet` |
//! | a moment as a file | `picture` |
//! | a part of a run as an animation | `film` |

crate::model::translations!(crate::draw);

mod around;
mod film;
mod flights;
mod lanes;
mod nodes;
mod pen;
mod picture;
mod shape;
mod sheet;
mod svg;

pub use around::{AXIS, broken, flag, hatches, name, name_size, pane, pane_label, sign, ticks};
pub use flights::{Flights, Look};
pub use lanes::{Bars, mark_at};
pub use nodes::{around, links, node};
pub use pen::{Colour, Label, Letters, Line, Pen};
pub use picture::{Picture, Seen, Show};
pub use shape::{Shape, round};
pub use svg::Theme;

//! Stores the labels of messages as images, so that a frame only copies them and need not measure texts.

use super::brush::Brush;
use super::palette::Palette;
use super::surface::Surface;
use quorate::draw::Label;
use quorate::model::{Lang, Spec};
use std::collections::BTreeMap;
use web_sys::CanvasRenderingContext2d;

/// The width of the sheet with the labels, in CSS pixels.
const SHEET_WIDTH: f64 = 512.0;
/// The height of the sheet, in CSS pixels.
const SHEET_HEIGHT: f64 = 512.0;
/// The space between two labels, in CSS pixels.
const GAP: f64 = 2.0;

/// The position of a label on the sheet, in CSS pixels.
#[derive(Clone, Copy, Debug)]
struct Sprite {
    x: f64,
    y: f64,
    width: f64,
    height: f64,
}

/// All labels drawn so far, for one protocol, language and theme.
pub(crate) struct Sprites {
    sheet: Surface,
    known: BTreeMap<(u8, u8), Sprite>,
    free: (f64, f64),
    of: (&'static str, Lang),
    ratio: f64,
    scale: f64,
}

impl Sprites {
    pub(crate) fn new(spec: &Spec, lang: Lang, scale: f64) -> Option<Self> {
        let mut sheet = Surface::hidden()?;
        sheet.clear(SHEET_WIDTH, SHEET_HEIGHT);
        let ratio = sheet.ratio();
        Some(Self { sheet, known: BTreeMap::new(), free: (0.0, 0.0), of: (spec.id, lang), ratio, scale })
    }

    /// Whether the labels belong to this protocol and language and have the right resolution.
    pub(crate) fn serve(&self, spec: &Spec, lang: Lang, scale: f64) -> bool {
        self.of == (spec.id, lang) && self.scale == scale && self.ratio == super::surface::ratio()
    }

    /// The position of a label on the sheet. It is drawn when it is first needed.
    fn get(&mut self, palette: &Palette, label: &Label) -> Sprite {
        let key = (label.code, label.ink.index() as u8);
        if let Some(sprite) = self.known.get(&key) {
            return *sprite;
        }
        let mut brush = Brush { canvas: &self.sheet.pen, palette, sprites: None };
        let (width, height) = label.size(&mut brush);
        if self.free.0 + width > SHEET_WIDTH {
            self.free = (0.0, self.free.1 + 22.0 * self.scale);
        }
        if self.free.1 + height > SHEET_HEIGHT {
            // The sheet is full, which is not expected. All labels are drawn again.
            self.known.clear();
            self.free = (0.0, 0.0);
            self.sheet.pen.clear_rect(0.0, 0.0, SHEET_WIDTH, SHEET_HEIGHT);
        }
        let (x, y) = self.free;
        self.free.0 += width + GAP;
        label.draw(&mut brush, (x + width / 2.0, y + height / 2.0));
        let sprite = Sprite { x, y, width, height };
        self.known.insert(key, sprite);
        sprite
    }

    /// The width and height of a label.
    pub(crate) fn size(&mut self, palette: &Palette, label: &Label) -> (f64, f64) {
        let Sprite { width, height, .. } = self.get(palette, label);
        (width, height)
    }

    /// Copies a label, centred on a point and aligned to device pixels so that it stays sharp. Returns its
    /// width and height.
    pub(crate) fn draw(
        &mut self,
        onto: &CanvasRenderingContext2d,
        palette: &Palette,
        label: &Label,
        (x, y): (f64, f64),
    ) -> (f64, f64) {
        let sprite = self.get(palette, label);
        let ratio = self.ratio;
        let whole = |at: f64| (at * ratio).round() / ratio;
        let _ = onto.draw_image_with_html_canvas_element_and_sw_and_sh_and_dx_and_dy_and_dw_and_dh(
            self.sheet.canvas(),
            sprite.x * ratio,
            sprite.y * ratio,
            sprite.width * ratio,
            sprite.height * ratio,
            whole(x - sprite.width / 2.0),
            whole(y - sprite.height / 2.0),
            sprite.width,
            sprite.height,
        );
        (sprite.width, sprite.height)
    }
}

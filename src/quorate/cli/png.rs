//! Converts SVG images to PNG.

use super::CliError;
use crate::model::{Lang, said};
use resvg::tiny_skia::{Pixmap, Transform};
use resvg::usvg::{Options, Tree};
use std::io;

/// Pixels per SVG unit, chosen so that text is sharp on high-resolution screens.
const PIXELS: f32 = 2.0;
/// Fonts that are likely to be installed, in order of preference.
const FONTS: [&str; 6] = ["Inter", "Noto Sans", "DejaVu Sans", "Liberation Sans", "Helvetica", "Arial"];

/// Converts an SVG image to PNG, using the system fonts.
pub(crate) fn png(picture: &str, lang: Lang) -> Result<Vec<u8>, CliError> {
    let mut options = Options::default();
    let fonts = options.fontdb_mut();
    fonts.load_system_fonts();
    let has =
        |name: &&&str| fonts.faces().any(|face| face.families.iter().any(|(family, _)| family == **name));
    let Some(font) = FONTS.iter().find(has).map(|name| (*name).to_owned()).or_else(|| {
        let face = fonts.faces().next()?;
        face.families.first().map(|(family, _)| family.clone())
    }) else {
        return Err(CliError::Input(said!(
            lang,
            "Rendering a PNG image requires a font, but no fonts are installed."
        )));
    };
    fonts.set_sans_serif_family(&font);
    options.font_family = font;
    let drawn = Tree::from_str(picture, &options).ok().and_then(|tree| {
        let size = tree.size().to_int_size().scale_by(PIXELS)?;
        let mut pixels = Pixmap::new(size.width(), size.height())?;
        resvg::render(&tree, Transform::from_scale(PIXELS, PIXELS), &mut pixels.as_mut());
        pixels.encode_png().ok()
    });
    // The SVG was written by this command and its width is limited, so this is not expected to fail.
    drawn.ok_or_else(|| io::Error::other("the image could not be converted to PNG").into())
}

//! Reads the files that users open, regardless of their encoding and line endings.

use super::parts::{self, later};
use crate::words;
use js_sys::{Array, Uint8Array};
use quorate::history::BYTES_MAX;
use quorate::model::Lang;
use quorate::scenario::{DecodedText, LocalizedText, decode_text};
use wasm_bindgen::UnwrapThrowExt;
use wasm_bindgen_futures::JsFuture;
use web_sys::File;

type DecodeFn = fn(&str, Vec<u8>, Lang) -> Result<DecodedText, LocalizedText>;

later! {
    text: fn load_decoder() -> DecodeFn {
        decode_text
    }
}

/// Reads a file as text. The error is a sentence for the user.
pub(crate) async fn read_text(file: &File, lang: Lang) -> Result<DecodedText, String> {
    // No kind of file may be larger than a history.
    if file.size() > BYTES_MAX as f64 {
        return Err(words::UNREADABLE.get(lang).to_owned());
    }
    let buffer = JsFuture::from(file.array_buffer()).await.map_err(|_| words::UNREADABLE.get(lang))?;
    let decode = parts::load_with_retries(load_decoder).await.map_err(|_| words::NOT_FETCHED.get(lang))?;
    decode(&file.name(), Uint8Array::new(&buffer).to_vec(), lang).map_err(|why| why.get(lang).to_owned())
}

/// Creates a UTF-8 file, which a worker or a reader of chunks can take.
pub(crate) fn utf8_file(name: &str, text: &str) -> File {
    File::new_with_u8_array_sequence(&Array::of1(&Uint8Array::from(text.as_bytes())), name).unwrap_throw()
}

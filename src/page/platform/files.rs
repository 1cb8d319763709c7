//! Reads the files that users open, regardless of their encoding and line endings.

use js_sys::{Array, JsString, RegExp, Uint8Array};
use quorate::scenario::encoding_of;
use wasm_bindgen::prelude::*;
use web_sys::{Blob, File, FileReader};

/// The number of leading bytes used to detect a file's encoding and line endings.
const ENCODING_SNIFF_BYTES: i32 = 1 << 20;
/// The maximum size of a file that is converted to UTF-8, in bytes. Browsers do not support longer strings.
const CONVERTIBLE_BYTES_MAX: f64 = 5e8;

/// Reads a file as UTF-8 and passes the text to `done`, or `None` on failure.
pub(crate) fn read_text(file: &Blob, done: impl FnOnce(Option<String>) + 'static) {
    run_file_reader(|reader| reader.read_as_text(file), move |text| done(text.as_string()));
}

/// Returns whether a file starts with the ZIP signature, as a spreadsheet workbook does.
pub(crate) fn is_archive(head: &str) -> bool {
    head.starts_with("PK\u{3}\u{4}")
}

/// Converts a file to UTF-8, replaces each lone `\r` with `\n`, and passes the result to `done`. A file that needs
/// no conversion or cannot be read is passed on unchanged.
pub(crate) fn convert_to_utf8(file: &File, done: impl FnOnce(File) + 'static) {
    let file = file.clone();
    let Ok(head) = file.slice_with_i32_and_i32(0, ENCODING_SNIFF_BYTES) else { return done(file) };
    run_file_reader(
        |reader| reader.read_as_array_buffer(&head),
        move |head| {
            let mut head = if head.is_object() { Uint8Array::new(&head).to_vec() } else { Vec::new() };
            if head.len() == ENCODING_SNIFF_BYTES as usize {
                // The sample may end in the middle of a character.
                head.truncate(head.iter().rposition(u8::is_ascii).unwrap_or(0));
            }
            let encoding = encoding_of(&head);
            let has_returns = head.windows(2).any(|pair| pair[0] == b'\r' && pair[1] != b'\n');
            if encoding == "utf-8" && !has_returns || file.size() > CONVERTIBLE_BYTES_MAX {
                return done(file);
            }
            let saved = file.clone();
            run_file_reader(
                |reader| reader.read_as_text_with_label(&saved, encoding),
                move |text| done(normalise_line_endings(text, &file.name()).unwrap_or(file)),
            );
        },
    );
}

/// Creates a file from `text`, replacing each lone `\r` with `\n`. The text is never copied into wasm memory.
fn normalise_line_endings(text: JsValue, name: &str) -> Option<File> {
    let text = text.dyn_into::<JsString>().ok()?.replace_by_pattern(&RegExp::new("\\r(?!\\n)", "g"), "\n");
    File::new_with_str_sequence(&Array::of1(&text), name).ok()
}

/// Starts a `FileReader` and passes its result to `done`, or `null` on failure.
fn run_file_reader(
    start: impl FnOnce(&FileReader) -> Result<(), JsValue>,
    done: impl FnOnce(JsValue) + 'static,
) {
    let Ok(reader) = FileReader::new() else { return done(JsValue::NULL) };
    let finished = reader.clone();
    let closure = Closure::once_into_js(move || done(finished.result().unwrap_or(JsValue::NULL)));
    reader.set_onloadend(Some(closure.unchecked_ref()));
    let _ = start(&reader);
}

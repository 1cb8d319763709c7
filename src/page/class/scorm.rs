//! SCORM 1.2 support. Builds the package for a learning platform, and binds to `scorm.js`, which talks to the platform.

use crate::platform::dom;
use crate::platform::parts::{self, later};
use js_sys::{Array, Reflect, Uint8Array};
use quorate::class::{StudentWork, scorm_manifest};
use quorate::model::Lang;
use quorate::scenario::{Scenario, to_link};
use rawzip::{CompressionMethod, ZipArchiveWriter};
use std::io::{self, Write as _};
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;

/// The maximum length of `cmi.suspend_data` that a platform is required to store.
const SUSPEND_DATA_LEN_MAX: usize = 4_096;

#[wasm_bindgen]
extern "C" {
    /// The learning platform (LMS) object that `scorm.js` exposes.
    pub(super) type Lms;

    #[wasm_bindgen(method, getter)]
    pub(super) fn student(this: &Lms) -> String;

    #[wasm_bindgen(method, getter)]
    pub(super) fn work(this: &Lms) -> String;

    /// Returns an ID that distinguishes the student's current attempt from their other attempts.
    #[wasm_bindgen(method, getter)]
    pub(super) fn attempt(this: &Lms) -> String;

    /// Returns whether the platform records the work. If it does not, a report succeeds but has no effect.
    #[wasm_bindgen(method, getter, js_name = isForCredit)]
    pub(super) fn is_for_credit(this: &Lms) -> bool;

    #[wasm_bindgen(method)]
    fn save(this: &Lms, work: &str, score: f64, is_complete: bool) -> bool;
}

impl Lms {
    fn global_object() -> Option<JsValue> {
        Reflect::get(&dom::window()?.into(), &"quorateLms".into()).ok()
    }

    /// Returns the learning platform that hosts the page, if any.
    pub(super) fn find() -> Option<Self> {
        Self::global_object().filter(JsValue::is_object).map(JsCast::unchecked_into)
    }

    /// Returns whether the page was loaded from a SCORM package but no platform responds.
    pub(super) fn is_missing() -> bool {
        Self::global_object().is_some_and(|value| value.is_null())
    }

    /// Sends a student's work and score to the learning platform, and returns whether it accepted them.
    pub(super) fn report_work(&self, work: &StudentWork, handout: &Scenario) -> bool {
        let mut tasks = handout
            .questions()
            .map(|(story_step, _)| story_step)
            .chain(handout.goals().map(|(story_step, _)| story_step));
        let is_complete = tasks.all(|story_step| work.is_done(story_step));
        self.save(&work.packed_within(SUSPEND_DATA_LEN_MAX), work.score(handout), is_complete)
    }
}

later! {
    scorm: fn load_package_builder() -> fn(&Scenario, Lang, &[u8]) -> Option<Vec<u8>> {
        build_package
    }
}

/// Saves a handout as a SCORM package. Returns `None` if the page could not be fetched.
pub(super) async fn save_package(handout: &Scenario, lang: Lang) -> Option<()> {
    let link = to_link(handout, None);
    let page = dom::fetch_standalone_page(
        &link,
        &format!(r#"<script src="scorm.js" data-lesson="{link}"></script>"#),
    )
    .await?;
    let page = web_sys::Blob::new_with_str_sequence(&page).ok()?;
    let page = Uint8Array::new(&JsFuture::from(page.array_buffer()).await.ok()?).to_vec();
    let bytes = parts::load_with_retries(load_package_builder).await.ok()?(handout, lang, &page)?;
    let name = format!("quorate-{}-scorm.zip", handout.spec().id);
    dom::save_file_chunks(&name, "application/zip", &Array::of1(&Uint8Array::from(bytes.as_slice())))
}

fn build_package(handout: &Scenario, lang: Lang, page: &[u8]) -> Option<Vec<u8>> {
    let mut zip = ZipArchiveWriter::new(Vec::new());
    let (manifest, script) = (scorm_manifest(handout, lang), include_str!("scorm.js"));
    for (name, bytes) in
        [("imsmanifest.xml", manifest.as_bytes()), ("index.html", page), ("scorm.js", script.as_bytes())]
    {
        // Many platforms are written in Java, whose ZIP reader rejects streamed entries that are not deflated.
        let (mut entry, config) =
            zip.new_file(name).compression_method(CompressionMethod::DEFLATE).start().ok()?;
        let mut checksum = config.wrap(io::sink());
        checksum.write_all(bytes).ok()?;
        entry.write_all(&miniz_oxide::deflate::compress_to_vec(bytes, 1)).ok()?;
        entry.finish(checksum.finish().ok()?.1).ok()?;
    }
    zip.finish().ok()
}

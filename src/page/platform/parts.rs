//! Splits the page into parts, which are fetched when they are needed.
//!
//! A function written with [`later`] is the entry to such a part: all code that only this function needs is
//! in a file of its own. This requires the feature `split` and a tool that splits the wasm;
//! `cargo xtask build` provides both. Without them the page is a single file and everything is there from the
//! start.

use super::dom;

/// The error if a part cannot be fetched.
#[cfg(feature = "split")]
pub(crate) use wasm_split_helpers::SplitLoaderError as Missing;

/// The error if a part cannot be fetched, which cannot happen without parts.
#[cfg(not(feature = "split"))]
pub(crate) type Missing = std::convert::Infallible;

/// The times between attempts to fetch a part, in ms.
const AGAIN_MS: [i32; 3] = [300, 1_000, 3_000];

/// Defines a function in a separate part of the page. Calling it fetches the part if necessary:
/// `later! { part: fn name() -> Type { … } }` gives `async fn name() -> Result<Type, Missing>`.
macro_rules! later {
    ($part:ident: fn $name:ident() -> $type:ty $body:block) => {
        #[cfg(feature = "split")]
        #[wasm_split_helpers::wasm_split($part, fallible)]
        fn $name() -> Result<$type, $crate::platform::parts::Missing> {
            Ok($body)
        }

        #[cfg(not(feature = "split"))]
        async fn $name() -> Result<$type, $crate::platform::parts::Missing> {
            Ok($body)
        }
    };
}
pub(crate) use later;

/// Calls such a function, and tries again a few times if its part cannot be fetched.
pub(crate) async fn fetch<T>(open: impl AsyncFn() -> Result<T, Missing>) -> Result<T, Missing> {
    for wait in AGAIN_MS {
        match open().await {
            Ok(found) => return Ok(found),
            Err(_) => dom::sleep(wait).await,
        }
    }
    open().await
}

/// Fetches a part and the late style sheets. When both are there, calls the function that the part returns.
pub(crate) async fn fill_with_styles(open: impl AsyncFn() -> Result<fn(), Missing>) -> Result<(), Missing> {
    let styles = dom::late_styles();
    let fill = fetch(open).await?;
    // Continues even if a style sheet failed: a page that looks odd is better than none.
    _ = styles.await;
    fill();
    Ok(())
}

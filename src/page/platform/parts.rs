//! Splits the playground's wasm into parts that are downloaded on demand.
//!
//! A function defined with [`later`] is the entry point of a part. All code that only this function needs goes into
//! a separate file. This requires the `split` feature and a wasm splitting tool, both of which `cargo xtask build`
//! provides. Without them, all code is in one file and is loaded at start-up.

use super::dom;

/// The error returned if a lazily loaded wasm file cannot be downloaded.
#[cfg(feature = "split")]
pub(crate) use wasm_split_helpers::SplitLoaderError as Missing;

/// Without the `split` feature, nothing is downloaded, so loading cannot fail.
#[cfg(not(feature = "split"))]
pub(crate) type Missing = std::convert::Infallible;

/// The delays before each retry of a failed download, in ms.
const RETRY_DELAYS_MS: [i32; 3] = [300, 1_000, 3_000];

/// Defines a function in a separate wasm part, which is downloaded on the first call.
/// `later! { part: fn name() -> Type { … } }` expands to `async fn name() -> Result<Type, Missing>`.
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

/// Calls a function defined with `later!`, retrying a few times if the wasm file that contains it cannot be downloaded.
pub(crate) async fn load_with_retries<T>(
    entry_point: impl AsyncFn() -> Result<T, Missing>,
) -> Result<T, Missing> {
    for wait in RETRY_DELAYS_MS {
        match entry_point().await {
            Ok(found) => return Ok(found),
            Err(_) => dom::sleep(wait).await,
        }
    }
    entry_point().await
}

/// Downloads a lazily loaded wasm file and the deferred style sheets, and then calls the initialiser that
/// `entry_point` returns.
pub(crate) async fn load_with_styles(
    entry_point: impl AsyncFn() -> Result<fn(), Missing>,
) -> Result<(), Missing> {
    let styles = dom::load_deferred_styles();
    let fill = load_with_retries(entry_point).await?;
    // Continue even if a style sheet failed, because a badly styled page is better than no page.
    _ = styles.await;
    fill();
    Ok(())
}

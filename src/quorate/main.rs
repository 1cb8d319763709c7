//! The entry point of the `quorate` command.

#[cfg(feature = "page")]
const PAGE: Option<&[u8]> = Some(include_bytes!("../../page.tar.gz"));
#[cfg(not(feature = "page"))]
const PAGE: Option<&[u8]> = None;

fn main() -> std::process::ExitCode {
    quorate::cli::main(PAGE)
}

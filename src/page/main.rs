//! The entry point of the playground with the built-in protocols.

fn main() {
    #[cfg(target_arch = "wasm32")]
    {
        console_error_panic_hook::set_once();
        quorate_page::run();
    }
}

mod library;

// Written by `quorate find --test`. It reproduces a failure, so `#[should_panic]` is added.
mod exported;

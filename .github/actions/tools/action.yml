name: Tools
description: Installs Rust and Node. `cargo xtask` installs the other tools.
runs:
  using: composite
  steps:
    # A fixed compiler: a newer one has other lints, and changes the size of the first download.
    - shell: bash
      env:
        VERSION: 1.100.1
      run: |
        rustup toolchain install "$VERSION" --no-self-update --profile minimal --component clippy,rustfmt
        rustup default "$VERSION"
    - uses: actions/setup-node@v5
      with:
        node-version: 26

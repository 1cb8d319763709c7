"""The build backend (PEP 517): maturin's, after packing the page and the licences that the command carries.

A checkout makes both anew for each build, from the page that `QUORATE_PAGE` names or else from its own. A source
distribution contains them. The environment is passed on as it is, with Cargo's variables.
"""

import os
import shutil
import subprocess
import sys
from collections.abc import Mapping
from pathlib import Path
from typing import Any

import maturin

Settings = Mapping[str, Any] | None

#: A frontend calls each hook in the root of the source.
PAGE = Path("page.tar.gz")
TOOLS = {"cargo": "Rust (https://rustup.rs)", "node": "Node 26 or newer (https://nodejs.org)"}

os.environ["MATURIN_NO_MISSING_BUILD_BACKEND_WARNING"] = "1"


def _is_checkout() -> bool:
    return Path("xtask").is_dir()


def _check_tools() -> None:
    missing = [name for program, name in TOOLS.items() if not shutil.which(program)]
    if missing and _is_checkout():
        sys.exit(f"Building Quorate from its repository needs {' and '.join(missing)} on the PATH.")


def _run(*command: str) -> None:
    if code := subprocess.run(command).returncode:
        sys.exit(f"Cannot package the playground: `{' '.join(command)}` failed with exit code {code}; see above.")


def _pack_page() -> None:
    is_named = bool(os.environ.get("QUORATE_PAGE"))
    if _is_checkout():
        _check_tools()
        PAGE.unlink(missing_ok=True)
        if not is_named:
            _run("cargo", "xtask", "build")
        _run("node", ".github/release.mjs", "wheel")
    elif not PAGE.is_file():
        sys.exit(f"This source distribution lacks {PAGE}. Build it with `python -m build --sdist`, not with maturin.")
    elif is_named:
        print("QUORATE_PAGE is ignored because a source distribution includes the playground.", file=sys.stderr)


def get_requires_for_build_wheel(config_settings: Settings = None) -> list[str]:
    """The first hook to be called, so a missing tool is named before anything is built."""
    _check_tools()
    return maturin.get_requires_for_build_wheel(config_settings)


def build_wheel(wheel_directory: str, config_settings: Settings = None, metadata_directory: str | None = None) -> str:
    _pack_page()
    return maturin.build_wheel(wheel_directory, config_settings, metadata_directory)


def build_editable(
    wheel_directory: str, config_settings: Settings = None, metadata_directory: str | None = None
) -> str:
    _pack_page()
    return maturin.build_editable(wheel_directory, config_settings, metadata_directory)


def build_sdist(sdist_directory: str, config_settings: Settings = None) -> str:
    _pack_page()
    return maturin.build_sdist(sdist_directory, config_settings)


get_requires_for_build_editable = get_requires_for_build_wheel
get_requires_for_build_sdist = maturin.get_requires_for_build_sdist
prepare_metadata_for_build_editable = maturin.prepare_metadata_for_build_editable
prepare_metadata_for_build_wheel = maturin.prepare_metadata_for_build_wheel

"""Finds and runs the command `quorate`."""

import os
import shutil
import subprocess
import sysconfig
from functools import cache
from importlib import metadata
from pathlib import Path


class QuorateError(Exception):
    """A run is invalid or stale, or the command failed. The message has a line for each problem."""


@cache
def executable() -> str:
    """The path of the command: the one installed with this package, even if its environment is not activated."""
    try:
        files = metadata.files("quorate-playground") or []
    except metadata.PackageNotFoundError:
        files = []
    folders = [str(Path(file.locate()).parent) for file in files if file.name in ("quorate", "quorate.exe")]
    folders += [sysconfig.get_path("scripts"), *os.get_exec_path()]
    found = shutil.which("quorate", path=os.pathsep.join(folders))
    if found is None:
        raise QuorateError("The command `quorate` is missing. Install the package quorate-playground again.")
    return str(Path(found).resolve())


def quorate(*arguments: str | Path, stdin: str = "", cwd: Path | None = None) -> str:
    """Runs the command and returns its standard output. Raises `QuorateError` if it fails."""
    done = subprocess.run(
        [executable(), *arguments], input=stdin, cwd=cwd, capture_output=True, encoding="utf-8", errors="replace"
    )
    if done.returncode != 0:
        # `verify` prints broken claims on standard output, among the runs that are fine.
        broken = [line for line in done.stdout.splitlines() if line.startswith("broken ")]
        problems = "\n".join(broken + done.stderr.splitlines())
        raise QuorateError(problems or f"`quorate {arguments[0]}` failed with exit code {done.returncode}.")
    return done.stdout

"""Finds and runs the command `quorate`."""

import os
import shutil
import subprocess
import sysconfig
from collections import deque
from collections.abc import Callable, Iterable
from functools import cache
from importlib import metadata
from pathlib import Path

#: How many of the command's last lines an error repeats. They have the cause; a build of the page says much before it.
CAUSE_LINES = 20


class QuorateError(Exception):
    """A run is invalid or stale, or the command failed. The message has a line for each problem."""


class NoVerdictError(QuorateError):
    """Nothing is invalid or stale, but a run is ambiguous or could not be checked completely."""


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
        raise QuorateError("The `quorate` command is missing. Reinstall the quorate-playground package.")
    return str(Path(found).resolve())


def quorate(*arguments: str | Path, stdin: str = "", cwd: Path | None = None) -> str:
    """Runs the command and returns its standard output. Raises `QuorateError` if it fails."""
    done = subprocess.run(
        [executable(), *arguments], input=stdin, cwd=cwd, capture_output=True, encoding="utf-8", errors="replace"
    )
    if done.returncode != 0:
        # `verify` prints its findings on standard output, among the runs that are fine.
        findings = [line for line in done.stdout.splitlines() if line.startswith(("broken ", "no verdict "))]
        problems = findings + done.stderr.splitlines()
        if problems and all(line.startswith("no verdict ") for line in problems):
            raise NoVerdictError("\n".join(problems))
        raise QuorateError("\n".join(problems) or f"`quorate {arguments[0]}` failed with exit code {done.returncode}.")
    return done.stdout


def start(*arguments: str | Path, stdout: int, stderr: int) -> subprocess.Popen[str]:
    """Starts a subcommand that needs the page. A command that does not carry it builds it first, for minutes."""
    command = [executable(), *arguments]
    return subprocess.Popen(
        command, stdin=subprocess.DEVNULL, stdout=stdout, stderr=stderr, encoding="utf-8", errors="replace"
    )


def pass_on(lines: Iterable[str], say: Callable[[str], object]) -> str:
    """Says each line as it comes. Returns the last ones, for the message of an error."""
    last: deque[str] = deque(maxlen=CAUSE_LINES)
    for line in filter(None, map(str.rstrip, lines)):
        say(line)
        last.append(line)
    return "\n".join(last)


def write_page(folder: Path, say: Callable[[str], object]) -> None:
    """Runs `quorate site`, and passes its progress on to `say`. Raises `QuorateError` if it fails."""
    with start("site", folder, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE) as process:
        cause = pass_on(process.stderr or (), say)
    if process.returncode != 0:
        raise QuorateError(f"`quorate site` failed with exit code {process.returncode}.\n{cause}".strip())

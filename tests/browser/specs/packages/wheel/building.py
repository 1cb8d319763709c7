"""Runs a statement with a command that builds its page, and fails at that once the file `heard` exists."""

import shlex
import sys
from pathlib import Path

from quorate_playground import command

script = Path("building").resolve()
script.write_text(f"""#!/bin/sh
case "$1" in site | serve) ;; *) exec {shlex.quote(command.executable())} "$@" ;; esac
echo "quorate: building the page" >&2
until [ -e heard ]; do /bin/sleep 0.1; done
echo "quorate: no space left" >&2
exit 2
""")
script.chmod(0o755)
vars(command)["executable"] = lambda: str(script)
exec(sys.argv.pop(1))

"""Runs the cells given as arguments in a Jupyter kernel, and prints their outputs as one line of JSON.

The kernel is shut down when standard input ends.
"""

import json
import sys
from typing import Any

from jupyter_client.manager import start_new_kernel

outputs: list[object] = []


def collect(message: dict[str, Any]) -> None:
    if message["msg_type"] in ("execute_result", "error"):
        outputs.append(message["content"])


manager, client = start_new_kernel(startup_timeout=600)
for cell in sys.argv[1:]:
    client.execute_interactive(cell, output_hook=collect, stop_on_error=False, allow_stdin=False)
print(json.dumps(outputs), flush=True)
sys.stdin.read()
client.stop_channels()
manager.shutdown_kernel()

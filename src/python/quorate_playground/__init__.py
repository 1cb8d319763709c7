"""Quorate for Python: `show` for notebooks, and the modules `mkdocs` and `sphinx` for documentation sites."""

from .command import QuorateError
from .notebook import show

__all__ = ["QuorateError", "show"]

"""Finds the `<quorate-run>` elements in HTML, and rewrites them without touching the rest."""

import hashlib
import re
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass, replace
from html.parser import HTMLParser
from pathlib import Path

from .command import QuorateError
from .run import Run, image


@dataclass
class Element:
    """A run in a piece of HTML."""

    run: Run
    #: The start tag as it is written, and its offset in the HTML.
    tag: str
    offset: int
    #: Whether the author gave it a poster.
    has_poster: bool = False

    def with_posters(self, run: Run, document: Path | None, lang: str, publish: Callable[[str, str], str]) -> str:
        """The start tag of `run`, with the figure file and the image that the author has not supplied.

        `document` is the file that `src` names. `publish` takes a text and a suffix, and returns the file's address.
        """
        written = run.with_document(document) if document else run
        # A figure works without its file.
        with suppress(QuorateError):
            if "poster" not in run.attributes and (html := written.figure_file(lang)):
                run = run.with_attributes(poster=publish(html, ".html"))
        if self.has_poster:
            return run.start_tag()
        svg = written.poster(lang)
        return run.start_tag() + image(svg, publish(svg, ".svg"))


class _Parser(HTMLParser):
    def __init__(self, html: str) -> None:
        super().__init__()
        self.elements: list[Element] = []
        self._line_offsets = [0, *(end.end() for end in re.finditer("\n", html))]
        self._open: Element | None = None
        self._is_in_script = False

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        if tag == "quorate-run":
            line, column = self.getpos()
            run = Run({name: value or "" for name, value in attrs})
            self._open = Element(run, self.get_starttag_text() or "", self._line_offsets[line - 1] + column)
            self.elements.append(self._open)
        elif tag == "script":
            self._is_in_script = True
        elif self._open:
            self._open.has_poster = True

    def handle_endtag(self, tag: str) -> None:
        self._is_in_script = False
        if tag == "quorate-run":
            self._open = None

    def handle_data(self, data: str) -> None:
        if self._open and self._is_in_script:
            self._open.run = replace(self._open.run, script=self._open.run.script + data)
        elif self._open and data.strip():
            self._open.has_poster = True


def elements(html: str) -> list[Element]:
    """The runs in `html`, in order. The last one need not be closed."""
    if "<quorate-run" not in html:
        return []
    parser = _Parser(html)
    parser.feed(html)
    parser.close()
    return parser.elements


def rewrite(html: str, start_tag: Callable[[Element], str]) -> str:
    """Replaces the start tag of each run with what `start_tag` returns for it."""
    parts, end = [], 0
    for element in elements(html):
        parts += [html[end : element.offset], start_tag(element)]
        end = element.offset + len(element.tag)
    return "".join([*parts, html[end:]])


def place(source: Path, text: str, first_line: int = 1) -> str:
    """`source:line` for the first line from `first_line` on that contains the start of `text`.

    Only the file is named if the text is not in it, as when another file was included.
    """
    try:
        lines = source.read_text(encoding="utf-8", errors="replace").split("\n")
    except OSError:
        lines = []
    start = text.split("\n")[0].strip()
    found = (number for number, line in enumerate(lines, 1) if number >= first_line and start in line)
    return next((f"{source}:{number}" for number in found), str(source))


def store(site: Path, folder: str, text: str, suffix: str) -> str:
    """Writes a file that is named after its contents into a folder of the site. Returns its path from `site`."""
    data = text.encode()
    path = f"{folder}/{hashlib.sha256(data).hexdigest()[:16]}{suffix}"
    (site / folder).mkdir(parents=True, exist_ok=True)
    (site / path).write_bytes(data)
    return path

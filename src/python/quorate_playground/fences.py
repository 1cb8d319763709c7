"""A Python-Markdown extension that turns `quorate` code blocks into `<quorate-run>` elements."""

import re

from markdown import Extension, Markdown
from markdown.preprocessors import Preprocessor

from .run import Run, fence_options

#: The margin is the indentation of a list, an admonition or a tab, or the marks of a quotation.
OPENING = re.compile(r"(?P<margin>[ >]*)(?P<fence>`{3,}(?=[^`]*$)|~{3,}) *(?P<info>.*)")
LANGUAGE = re.compile(r"quorate($|[ {,])|\{(.* )?\.quorate[ }]")
#: After snippets are included (32) and whitespace is normalised (30); before other code blocks are read (25).
PRIORITY = 27


class Fences(Extension):
    """Works with and without `pymdownx.superfences`, whose highlighter drops the language of a block."""

    def extendMarkdown(self, md: Markdown) -> None:
        md.preprocessors.register(_Preprocessor(md), "quorate", PRIORITY)


class _Preprocessor(Preprocessor):
    def run(self, lines: list[str]) -> list[str]:
        result: list[str] = []
        start = 0
        while start < len(lines):
            opening = OPENING.fullmatch(lines[start])
            end = _closing_line(lines, start, opening) if opening else None
            if opening and end and LANGUAGE.match(opening["info"]):
                margin = opening["margin"]
                scenario = "\n".join(line.removeprefix(margin.rstrip()) for line in lines[start + 1 : end])
                options = fence_options(opening["info"])
                result += [margin.rstrip(), margin + self.md.htmlStash.store(Run.of(scenario, options).html())]
                if end + 1 < len(lines) and lines[end + 1].strip(" >"):
                    result.append(margin.rstrip())
            else:
                # A block in another language is passed as a whole: it may show a `quorate` block as an example.
                result += lines[start : (end or start) + 1]
            start = (end or start) + 1
        return result


def _closing_line(lines: list[str], start: int, opening: re.Match[str]) -> int | None:
    closing = opening["margin"] + opening["fence"]
    return next((end for end in range(start + 1, len(lines)) if lines[end].rstrip() == closing), None)

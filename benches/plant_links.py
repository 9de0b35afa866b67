#!/usr/bin/env python3
"""Plants copy-and-paste mistakes in the links of formatted Rootform dialects, one at a time, and counts those that
`rf lint -D mistakes` reports and stops. Only a temporary copy of each dialect is changed."""

import argparse
import json
import random
import re
import shutil
import subprocess
import tempfile
from collections.abc import Iterator
from dataclasses import dataclass, replace
from pathlib import Path

LINK = re.compile(r'^  (?:context|relation|contribution)(?: "[^"]*")? \{\n.*?^  \}$', re.MULTILINE | re.DOTALL)
FIELD = re.compile(r"^    (\w+) *= (.*)$", re.MULTILINE)
MATCH = re.compile(r"\n+    match \{\n.*?^    \}", re.MULTILINE | re.DOTALL)
# The start of a `context` block, up to its label or its `as`.
CONTEXT = re.compile(r'  context (?:"[^"]*" \{\n|\{\n    as *= .*\n)')
KINDS = ("via", "to", "index", "match", "context", "repeat")

# The path, line, lint, and level of a diagnostic.
Report = tuple[Path, int, str, str]


@dataclass(frozen=True)
class Link:
    path: Path
    line: int
    text: str
    # The number of lines that it has in the file.
    height: int

    def field(self, name: str) -> str:
        fields: dict[str, str] = dict(FIELD.findall(self.text))
        return fields.get(name, "")

    def with_field(self, name: str, value: str) -> "Link":
        return replace(self, text=re.sub(rf"(?m)^(    {name} *= ).*$", lambda found: found[1] + value, self.text))

    def context(self) -> str:
        found = CONTEXT.match(self.text)
        return found[0] if found else ""

    def nearest(self, others: list["Link"]) -> "Link":
        return min(others, key=lambda other: (other.path != self.path, abs(other.line - self.line)))


def read_links(dialect: Path) -> Iterator[Link]:
    for path in sorted(dialect.rglob("*.rf.hcl")):
        text = path.read_text()
        for found in LINK.finditer(text):
            link = Link(path, text.count("\n", 0, found.start()) + 1, found[0], found[0].count("\n") + 1)
            if link.field("via").startswith("source."):
                yield link


def mistakes(dialect: Path) -> Iterator[tuple[str, Link]]:
    """Yields each link with each kind of mistake that it can have. `README.md` describes them."""
    links = [(link, link.field("to"), link.field("via")) for link in read_links(dialect)]
    for link, to, via in links:
        if "[0]." in via:
            yield "index", link.with_field("via", via.replace("[0].", ".", 1))

        others = [other for other, other_to, other_via in links if other_to != to and other_via != via]
        if others:
            for name in ("via", "to"):
                yield name, link.with_field(name, link.nearest(others).field(name))

        if MATCH.search(link.text):
            yield "match", replace(link, text=MATCH.sub("", link.text))

        context = link.context()
        neighbors = [other for other in others if other.context() and other.context().split() != context.split()]
        if context and neighbors:
            yield "context", replace(link, text=link.text.replace(context, link.nearest(neighbors).context()))

        other_null = '"indeterminate"' if link.field("on_null") == '"absent"' else '"absent"'
        yield "repeat", replace(link, text=f"{link.text}\n\n{link.with_field('on_null', other_null).text}")


def reports(program: Path, dialect: Path) -> set[Report]:
    command = [str(program), "lint", "--no-config", "-D", "mistakes", "--format", "json"]
    output = json.loads(subprocess.run(command, check=False, cwd=dialect, capture_output=True).stdout)
    return {
        (dialect / found["path"], found["span"]["start"]["line"], found["lint"], found["level"])
        for found in output["diagnostics"]
    }


def new_levels(program: Path, dialect: Path, wrong: Link, known: set[Report]) -> set[str]:
    """Returns the levels of the diagnostics in a changed link that aren't `known`."""
    original = wrong.path.read_text()
    lines = original.split("\n")
    lines[wrong.line - 1 : wrong.line - 1 + wrong.height] = [wrong.text]

    wrong.path.write_text("\n".join(lines))
    found = reports(program, dialect)
    wrong.path.write_text(original)

    # The change may move an old diagnostic to another line of the link.
    def in_link(all_reports: set[Report], height: int) -> set[tuple[str, str]]:
        link_lines = range(wrong.line, wrong.line + height)
        return {(lint, level) for path, line, lint, level in all_reports if path == wrong.path and line in link_lines}

    return {level for _, level in in_link(found, wrong.text.count("\n") + 1) - in_link(known, wrong.height)}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=Path)
    parser.add_argument("dialects", type=Path, help="a directory that has a directory for each dialect")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--count", type=int, default=100, help="the number of mistakes of each kind")
    parser.add_argument("--show", action="store_true", help="print the mistakes that get no report")
    options = parser.parse_args()
    program, rng = options.program.resolve(), random.Random(options.seed)

    with tempfile.TemporaryDirectory() as directory:
        root = Path(directory).resolve()
        (root / ".git").mkdir()
        originals = [manifest.parent for manifest in sorted(options.dialects.glob("*/dialect.rf.hcl"))]
        dialects = [Path(shutil.copytree(original, root / original.name)) for original in originals]
        known = {dialect: reports(program, dialect) for dialect in dialects}
        candidates = [(dialect, kind, link) for dialect in dialects for kind, link in mistakes(dialect)]

        for kind in KINDS:
            pool = [(dialect, link) for dialect, other_kind, link in candidates if other_kind == kind]
            sample = rng.sample(pool, min(options.count, len(pool)))
            reported = stopped = 0
            for dialect, link in sample:
                levels = new_levels(program, dialect, link, known[dialect])
                reported += bool(levels)
                stopped += "error" in levels
                if options.show and not levels:
                    print(f"  {link.path.relative_to(root)}:{link.line}: {link.field('via')} to {link.field('to')}")
            print(f"{kind}: {reported} of {len(sample)} reported, {stopped} stopped")


if __name__ == "__main__":
    main()

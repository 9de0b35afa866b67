#!/usr/bin/env python3
"""Plants copy-and-paste mistakes in the links of formatted Rootform dialects, one at a time, and counts those that
`rf lint -D mistakes` stops. Only a temporary copy of each dialect is changed."""

import argparse
import json
import random
import re
import shutil
import subprocess
import tempfile
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass, replace
from pathlib import Path

LINK = re.compile(r'^  (?:context|relation|contribution)(?: "[^"]*")? \{\n.*?^  \}$', re.MULTILINE | re.DOTALL)
FIELD = re.compile(r"^    (to|via) *= (.*)$", re.MULTILINE)
KINDS = ("via", "to", "index")


@dataclass(frozen=True)
class Link:
    path: Path
    line: int
    text: str

    def field(self, name: str) -> str:
        fields: dict[str, str] = dict(FIELD.findall(self.text))
        return fields.get(name, "")

    def with_field(self, name: str, value: str) -> "Link":
        return replace(self, text=self.text.replace(f"= {self.field(name)}\n", f"= {value}\n", 1))


def read_links(dialect: Path) -> Iterator[Link]:
    for path in sorted(dialect.rglob("*.rf.hcl")):
        text = path.read_text()
        for found in LINK.finditer(text):
            link = Link(path, text.count("\n", 0, found.start()) + 1, found[0])
            if link.field("via").startswith("source."):
                yield link


def mistakes(dialect: Path) -> Iterator[tuple[str, Link]]:
    """Yields each link with a dropped `[0]`, and with the `to` or `via` of the nearest link that differs in both."""
    links = [(link, link.field("to"), link.field("via")) for link in read_links(dialect)]
    for link, to, via in links:
        if "[0]." in via:
            yield "index", link.with_field("via", via.replace("[0].", ".", 1))

        others = [other for other, other_to, other_via in links if other_to != to and other_via != via]
        if others:
            nearest = min(others, key=lambda other: (other.path != link.path, abs(other.line - link.line)))
            for name in ("via", "to"):
                yield name, link.with_field(name, nearest.field(name))


def errors(program: Path, dialect: Path) -> set[tuple[Path, int, str]]:
    command = [str(program), "lint", "--no-config", "-D", "mistakes", "--format", "json"]
    report = json.loads(subprocess.run(command, check=False, cwd=dialect, capture_output=True).stdout)
    failures = (found for found in report["diagnostics"] if found["level"] == "error")
    return {(dialect / found["path"], found["span"]["start"]["line"], found["lint"]) for found in failures}


def is_stopped(program: Path, dialect: Path, wrong: Link, known: set[tuple[Path, int, str]]) -> bool:
    """Checks whether a changed link contains an error that isn't `known`."""
    original = wrong.path.read_text()
    lines = original.split("\n")
    last_line = wrong.line + wrong.text.count("\n")
    lines[wrong.line - 1 : last_line] = [wrong.text]

    wrong.path.write_text("\n".join(lines))
    new = errors(program, dialect) - known
    wrong.path.write_text(original)
    return any(path == wrong.path and wrong.line <= line <= last_line for path, line, _ in new)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=Path)
    parser.add_argument("dialects", type=Path, help="a directory that has a directory for each dialect")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--count", type=int, default=100, help="the number of mistakes of each kind")
    parser.add_argument("--show", action="store_true", help="print the mistakes that pass")
    options = parser.parse_args()
    program, rng = options.program.resolve(), random.Random(options.seed)
    stopped: Counter[str] = Counter()

    with tempfile.TemporaryDirectory() as directory:
        root = Path(directory).resolve()
        (root / ".git").mkdir()
        originals = [manifest.parent for manifest in sorted(options.dialects.glob("*/dialect.rf.hcl"))]
        dialects = [Path(shutil.copytree(original, root / original.name)) for original in originals]
        known = {dialect: errors(program, dialect) for dialect in dialects}
        candidates = [(dialect, kind, link) for dialect in dialects for kind, link in mistakes(dialect)]

        for kind in KINDS:
            pool = [(dialect, link) for dialect, other_kind, link in candidates if other_kind == kind]
            sample = rng.sample(pool, min(options.count, len(pool)))
            for dialect, link in sample:
                if is_stopped(program, dialect, link, known[dialect]):
                    stopped[kind] += 1
                elif options.show:
                    print(f"  {link.path.relative_to(root)}:{link.line}: {link.field('via')} to {link.field('to')}")
            print(f"{kind}: {stopped[kind]} of {len(sample)} stopped")


if __name__ == "__main__":
    main()

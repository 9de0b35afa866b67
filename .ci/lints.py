#!/usr/bin/env python3
"""Prints the tables of docs/lints.md, from the output of `rf lints --format json` on standard input."""

import json
import sys
from typing import Any

Lint = dict[str, Any]
SEVERAL = "Several languages"
HEADINGS = {"all": "All languages", "with a schema": "Only with a schema"}


def heading_of(lint: Lint) -> str:
    first, *others = lint["languages"]
    return SEVERAL if others else HEADINGS.get(first, f"Only {first}")


def print_row(cells: list[str]) -> None:
    print("|", " | ".join(cell.replace("|", "\\|") for cell in cells), "|")


def print_section(heading: str, lints: list[Lint]) -> None:
    columns = ["Lint", "Finds", "Group", "Fix"] + (["Languages"] if heading == SEVERAL else [])
    print(f"\n## {heading}\n")
    print_row(columns)
    print_row(["---"] * len(columns))

    for lint in lints:
        link = f"[`{lint['name']}`](../lints/{lint['name'].replace('-', '_')}/page.md)"
        cells = [link, lint["summary"], lint["group"], lint["fix"], ", ".join(lint["languages"])]
        print_row(cells[: len(columns)])


def main() -> None:
    sections: dict[str, list[Lint]] = {}
    for lint in json.load(sys.stdin):
        sections.setdefault(heading_of(lint), []).append(lint)

    for heading, lints in sections.items():
        print_section(heading, lints)
    print()


main()

#!/usr/bin/env python3
"""Prints the picture of the README: a run of `rf` on a sample, as SVG with the colors of a terminal.

usage: .ci/picture.py RF > docs/picture.svg
"""

import html
import re
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
ARGUMENTS = ["check", "samples/untidy/stages"]
ESCAPE = re.compile(r"\x1b\[(\d+)m")
RESET = "0"
STYLES = {
    "1": "font-weight:bold",
    "33": "fill:#f0c060",
    "91": "fill:#ff8a80",
    "92": "fill:#98d07f",
    "94": "fill:#7fb4f5",
    "96": "fill:#6fd6dc",
}
CHARACTER_WIDTH = 8.5
LINE_HEIGHT = 19
MARGIN = 16


def run(program: Path) -> list[str]:
    """Runs the command in the checkout. Returns it with its output."""
    command = [str(program), *ARGUMENTS, "--color=always"]
    done = subprocess.run(command, cwd=ROOT, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)
    return [" ".join(["$ rf", *ARGUMENTS]), *done.stdout.decode().splitlines()]


def spans(line: str) -> str:
    styles: list[str] = []
    markup = ""
    for index, piece in enumerate(ESCAPE.split(line)):
        if index % 2 == 1:
            styles = [] if piece == RESET else [*styles, STYLES[piece]]
        elif piece and styles:
            markup += f'<tspan style="{";".join(styles)}">{html.escape(piece)}</tspan>'
        else:
            markup += html.escape(piece)
    return markup


def main() -> None:
    lines = run(Path(sys.argv[1]).resolve())
    width = round(max(len(ESCAPE.sub("", line)) for line in lines) * CHARACTER_WIDTH) + 2 * MARGIN
    height = len(lines) * LINE_HEIGHT + 2 * MARGIN
    print(f'<svg xmlns="http://www.w3.org/2000/svg" width="{width}" height="{height}" viewBox="0 0 {width} {height}">')
    print('<rect width="100%" height="100%" rx="6" fill="#161923"/>')
    print('<g fill="#d8dae5" font-family="Menlo, Consolas, DejaVu Sans Mono, monospace" font-size="14">')
    for number, line in enumerate(lines, start=1):
        print(f'<text x="{MARGIN}" y="{MARGIN + number * LINE_HEIGHT - 5}" xml:space="preserve">{spans(line)}</text>')
    print("</g>\n</svg>")


if __name__ == "__main__":
    main()

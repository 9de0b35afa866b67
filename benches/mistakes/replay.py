#!/usr/bin/env python3
"""Counts the real mistakes that `rf lint` finds in the parents of the commits that repaired them."""

import argparse
import json
import posixpath
import subprocess
import tempfile
from collections import Counter
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from clone import Clone

ADVICE_GROUPS = ("style", "pedantic")
# These come and go with any edit of a line, and do not describe the mistake in it.
INCIDENTAL_LINTS = ("unused-definition", "deprecated-attribute", "deprecated-block", "legacy-index")

Diagnostic = dict[str, Any]


@dataclass(frozen=True)
class Mistake:
    repository: str
    commit: str
    file: str
    # The lines in the parent of the commit at which a report would help.
    lines: list[int]
    knowledge: str
    description: str

    @staticmethod
    def parse(line: str) -> "Mistake":
        row = json.loads(line)
        return Mistake(row["repo"], row["commit"], row["file"], row["lines"], row["class"], row["what"])

    def is_described_by(self, diagnostic: Diagnostic) -> bool:
        if diagnostic["group"] in ADVICE_GROUPS or diagnostic["lint"] in INCIDENTAL_LINTS:
            return False
        places = [diagnostic, *diagnostic["related"]]
        return any(at["path"] == self.file and at["span"]["start"]["line"] in self.lines for at in places)


def lint(program: Path, clone: Clone, commit: str, module: str) -> list[Diagnostic]:
    with tempfile.TemporaryDirectory() as directory:
        root = Path(directory).resolve()
        (root / ".git").mkdir()
        clone.export(commit, clone.needed_directories(commit, module), root)
        command = [str(program), "lint", "--no-config", "--no-ignore", "--format", "json", module]
        done = subprocess.run(command, cwd=root, capture_output=True, timeout=300, check=False)
    if done.returncode not in (0, 1):
        raise RuntimeError(f"rf on {module} at {commit}: {done.stderr.decode().strip()}")
    diagnostics: list[Diagnostic] = json.loads(done.stdout)["diagnostics"]
    return diagnostics


def identity(diagnostic: Diagnostic) -> tuple[str, str, str]:
    return diagnostic["lint"], diagnostic["path"], diagnostic["message"]


def find_report(program: Path, clone: Clone, mistake: Mistake) -> Diagnostic | None:
    """Returns a diagnostic that describes the mistake, and that the repair removes."""
    module = posixpath.dirname(mistake.file) or "."
    before = lint(program, clone, f"{mistake.commit}^", module)
    candidates = [diagnostic for diagnostic in before if mistake.is_described_by(diagnostic)]
    if not candidates:
        return None
    after = lint(program, clone, mistake.commit, module)
    removed = Counter(map(identity, before)) - Counter(map(identity, after))
    return next((diagnostic for diagnostic in candidates if identity(diagnostic) in removed), None)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=Path)
    parser.add_argument("mistakes", type=Path, help="a list such as development.jsonl")
    parser.add_argument("clones", type=Path, help="directory with clones named owner+name")
    parser.add_argument("--verbose", action="store_true", help="print the result of each mistake")
    options = parser.parse_args()
    total: Counter[str] = Counter()
    found: Counter[str] = Counter()
    for mistake in map(Mistake.parse, options.mistakes.read_text().splitlines()):
        report = find_report(options.program.resolve(), Clone.of(options.clones, mistake.repository), mistake)
        total[mistake.knowledge] += 1
        found[mistake.knowledge] += report is not None
        if options.verbose:
            result = f"{report['lint']}: {report['message']}" if report else "missed"
            print(f"{mistake.commit[:10]} {mistake.description} -> {result}", flush=True)
    for knowledge, count in total.most_common():
        print(f"{knowledge:16}{found[knowledge]:4} of {count}")
    print(f"{'all':16}{found.total():4} of {total.total()}")


if __name__ == "__main__":
    main()

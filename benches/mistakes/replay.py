#!/usr/bin/env python3
"""Counts the real mistakes that `rf lint` finds in the parents of the commits that repaired them.

With `--compare`, also counts those that `terraform validate` and `tflint` find. This needs `unshare`."""

import argparse
import json
import posixpath
import tempfile
from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass
from functools import partial
from pathlib import Path

import offline
import tools
from clone import Clone
from tools import Copy, Diagnostic

Tool = Callable[[Copy], list[Diagnostic]]
FOUND = "found"
ELSEWHERE = "found at another line"
MISSED = "missed"
JUDGED = (FOUND, ELSEWHERE, MISSED)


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

    @property
    def module(self) -> str:
        # The module that reads a variable file can be anywhere, so the whole repository is checked.
        if self.file.endswith(".tfvars"):
            return "."
        return posixpath.dirname(self.file) or "."

    def is_described_by(self, diagnostic: Diagnostic) -> bool:
        return any((self.file, line) in diagnostic.places for line in self.lines)


@dataclass(frozen=True)
class Result:
    # One of `JUDGED`, or the reason why the tool could not judge the mistake.
    outcome: str
    message: str = ""

    @property
    def is_found(self) -> bool:
        return self.outcome in (FOUND, ELSEWHERE)


def check(tool: Tool, clone: Clone, commit: str, module: str, day: str) -> list[Diagnostic]:
    with tempfile.TemporaryDirectory() as directory:
        root = Path(directory).resolve()
        (root / ".git").mkdir()
        clone.export(commit, clone.needed_directories(commit, module) | clone.value_files(commit), root)
        return tool(Copy(root, module, day))


def identity(diagnostic: Diagnostic) -> tuple[str, str]:
    return diagnostic.path, diagnostic.message


def judge(tool: Tool, clone: Clone, mistake: Mistake, module: str) -> Result:
    """Looks for a diagnostic that describes the mistake, and that the repair removes."""
    day = clone.text("show", "--no-patch", "--format=%cs", mistake.commit).strip()
    before = check(tool, clone, f"{mistake.commit}^", module, day)
    candidates = [(FOUND, diagnostic) for diagnostic in before if mistake.is_described_by(diagnostic)]
    errors = [diagnostic for diagnostic in before if diagnostic.is_fatal]
    # An error that the repair removes shows the mistake to the user, wherever it points.
    candidates += [(ELSEWHERE, error) for error in reversed(errors)]
    if candidates:
        after = check(tool, clone, mistake.commit, module, day)
        removed = Counter(map(identity, before)) - Counter(map(identity, after))
        for outcome, diagnostic in candidates:
            if identity(diagnostic) in removed:
                return Result(outcome, diagnostic.message)
    if not errors:
        return Result(MISSED)
    lacks_provider = any("Failed to query available provider" in error.message for error in errors)
    return Result("provider not available" if lacks_provider else "other errors", errors[-1].message)


def needs_remote_module(clone: Clone, mistake: Mistake) -> bool:
    text = clone.text("show", f"{mistake.commit}^:{mistake.file}")
    for call in offline.remote_calls(text):
        first = text.count("\n", 0, call.start()) + 1
        if any(first <= line <= first + call[0].count("\n") for line in mistake.lines):
            return True
    return mistake.knowledge == "remote-module"


def judge_other(tool: Tool, clone: Clone, mistake: Mistake) -> Result:
    """Judges a tool that only reads Terraform. It gets a second try in a root module that calls the module."""

    def run(copy: Copy) -> list[Diagnostic]:
        offline.remove_encrypted_values(copy.root)
        offline.unquote_types(copy.root, mistake.file, mistake.lines)
        return tool(copy)

    if not mistake.file.endswith(".tf"):
        return Result("not Terraform")
    result = judge(run, clone, mistake, mistake.module)
    if not result.is_found and (roots := clone.root_callers(f"{mistake.commit}^", mistake.module)):
        second = judge(run, clone, mistake, min(roots))
        if second.outcome in JUDGED:
            result = second
    if not result.is_found and needs_remote_module(clone, mistake):
        return Result("remote module")
    return result


def print_comparison(rows: list[dict[str, Result]]) -> None:
    judged = [row for row in rows if all(result.outcome in JUDGED for result in row.values())]
    for title, subset in (("all mistakes", rows), ("judged by all tools", judged)):
        print(f"\n{title}: {len(subset)}")
        for tool in rows[0]:
            outcomes = Counter(row[tool].outcome for row in subset)
            print(f"  {tool:10}" + ", ".join(f"{outcome}: {count}" for outcome, count in sorted(outcomes.items())))
        finders = Counter(", ".join(tool for tool in row if row[tool].is_found) for row in subset)
        for names, count in finders.most_common():
            print(f"  {count:4} found by: {names or 'no tool'}")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=Path)
    parser.add_argument("mistakes", type=Path, help="a list such as development.jsonl")
    parser.add_argument("clones", type=Path, help="directory with clones named owner+name")
    parser.add_argument("--flags", type=str.split, default=[], help="more flags for rf, as in --flags='-A warnings'")
    parser.add_argument("--verbose", action="store_true", help="print the result of each mistake")
    parser.add_argument("--compare", type=Path, metavar="PLUGINS", help="providers, laid out as for `-plugin-dir`")
    parser.add_argument("--cache", type=Path, help="keeps answers of the other tools; empty it when they change")
    options = parser.parse_args()
    others: dict[str, Tool] = {}
    if options.compare:
        others["validate"] = partial(tools.validate, options.compare.resolve(), options.cache)
        others["tflint"] = partial(tools.tflint, options.cache)
    if options.cache:
        options.cache.mkdir(parents=True, exist_ok=True)
    total: Counter[str] = Counter()
    found: Counter[str] = Counter()
    rows = []
    for mistake in map(Mistake.parse, options.mistakes.read_text().splitlines()):
        clone = Clone.of(options.clones, mistake.repository)
        own = judge(partial(tools.rf, options.program.resolve(), options.flags), clone, mistake, mistake.module)
        results = {name: judge_other(tool, clone, mistake) for name, tool in others.items()}
        rows.append({"rf": own} | results)
        total[mistake.knowledge] += 1
        found[mistake.knowledge] += own.is_found
        if options.verbose:
            print(f"{mistake.commit[:10]} {mistake.description} -> {own.message or own.outcome}", flush=True)
            for name, result in results.items():
                print(f"    {name}: {result.outcome}", *result.message.splitlines()[:1], sep=": ", flush=True)
    for knowledge, count in total.most_common():
        print(f"{knowledge:16}{found[knowledge]:4} of {count}")
    print(f"{'all':16}{found.total():4} of {total.total()}")
    if others:
        print_comparison(rows)


if __name__ == "__main__":
    main()

#!/usr/bin/env -S python3 -B
"""Compares `rf lint` with `terraform plan` and `terraform test` on generated configurations."""

import argparse
import json
import os
import shutil
import subprocess
import sys
import tempfile
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path
from typing import Any

from generate import TEST_FILE, Configuration, Run

WORKERS = 2
MIN_FOUND_PERCENT = 97
PLAN = ["terraform", "plan", "-json", "-input=false", "-lock=false", "-refresh=false"]
TEST = ["terraform", "test", "-json"]
FAILURE_LINTS = {
    "exposed-value", "failed-validation", "invalid-call", "invalid-index", "invalid-reference", "invalid-repetition",
    "invalid-template", "late-repetition", "missing-argument", "missing-attribute", "missing-file", "missing-instance",
    "syntax-error", "unknown-attribute", "unknown-symbol", "wrong-type",
}  # fmt: skip
# A rejected value can be reported at the variable, at the argument, or in a variable file.
VARIABLE_LINTS = {"failed-validation", "wrong-type"}
VARIABLE_ERRORS = {"Invalid value for variable", "Invalid value for input variable"}

Diagnostic = dict[str, Any]


def run(
    command: list[str], directory: Path, statuses: tuple[int, ...] = (0, 1), workspace: str = "default"
) -> subprocess.CompletedProcess[str]:
    environment = os.environ | {"CHECKPOINT_DISABLE": "1", "TF_WORKSPACE": workspace}
    done = subprocess.run(
        command, cwd=directory, env=environment, capture_output=True, text=True, timeout=60, check=False
    )
    if done.returncode not in statuses:
        raise RuntimeError(f"{command} exited with {done.returncode} in {directory.name}: {done.stderr}")
    return done


def lint(program: Path, directory: Path) -> list[Diagnostic]:
    output = run([str(program), "lint", "--format", "json", "."], directory).stdout
    return [report for report in json.loads(output)["diagnostics"] if report["lint"] in FAILURE_LINTS]


def plan(directory: Path, runs: list[Run]) -> list[Diagnostic]:
    """Returns the errors of the first plan that fails, or those of the test."""
    run(["terraform", "get"], directory, statuses=(0,))
    command = TEST if (directory / TEST_FILE).exists() else PLAN
    for one in runs:
        done = run([*command, *one.flags], directory, workspace=one.workspace)
        if done.returncode != 0:
            events = [json.loads(line) for line in done.stdout.splitlines()]
            errors = [event["diagnostic"] for event in events if event["@level"] == "error" and "diagnostic" in event]
            if not errors:
                raise RuntimeError(f"plan failed without a diagnostic in {directory.name}: {done.stderr}")
            # Terraform evaluates in parallel, so its order varies.
            return sorted(errors, key=describe_error)
    return []


def describe_error(error: Diagnostic) -> str:
    place = error.get("range")
    return f"{error['summary']} at " + (f"{place['filename']}:{place['start']['line']}" if place else "no place")


def describe_report(report: Diagnostic) -> str:
    return f"{report['lint']} at {report['path']}:{report['span']['start']['line']}: {report['message']}"


def matches(report: Diagnostic, error: Diagnostic) -> bool:
    if report["lint"] in VARIABLE_LINTS and error["summary"] in VARIABLE_ERRORS:
        return True
    place = error.get("range")
    if place is None or place["filename"] != report["path"]:
        return False
    return bool(place["start"]["line"] <= report["span"]["start"]["line"] <= place["end"]["line"])


def judge(reports: list[Diagnostic], errors: list[Diagnostic]) -> tuple[str, str]:
    """Returns the verdict, and a description if the two tools disagree."""
    if not errors:
        # An attribute that is left out makes another input than the planned ones. `witnesses.py` tests such reports.
        alarms = [report for report in reports if " left out in `var." not in report["message"]]
        return ("false alarm", describe_report(alarms[0])) if alarms else ("clean", "")
    is_found = any(matches(report, error) for report in reports for error in errors)
    return ("found", "") if is_found else ("miss", describe_error(errors[0]))


def compare(options: argparse.Namespace, index: int) -> tuple[str, str]:
    configuration = Configuration(f"{options.seed}/{index}")
    with tempfile.TemporaryDirectory(prefix=f"plans-{index}-") as name:
        directory = Path(name)
        configuration.write(directory)
        verdict, description = judge(lint(options.rf.resolve(), directory), plan(directory, configuration.runs))
        if description and options.keep:
            shutil.copytree(directory, options.keep / f"{options.seed}-{index}", dirs_exist_ok=True)
    return verdict, description


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("rf", type=Path, help="path of the program")
    parser.add_argument("--count", type=int, default=500, help="number of configurations")
    parser.add_argument("--seed", type=int, default=0)
    parser.add_argument("--keep", type=Path, metavar="DIR", help="keep false alarms and misses in this directory")
    options = parser.parse_args()
    with ThreadPoolExecutor(WORKERS) as pool:
        results = list(pool.map(partial(compare, options), range(options.count)))
    for index, (verdict, description) in enumerate(results):
        if description:
            print(f"{index}: {verdict}: {description}")
    totals = Counter(verdict for verdict, _ in results)
    found, failing, false_alarms = totals["found"], totals["found"] + totals["miss"], totals["false alarm"]
    print(f"false alarms: {false_alarms} of {options.count - failing} configurations that succeed")
    print(f"found: {found} of {failing} configurations that fail (at least {MIN_FOUND_PERCENT}% are required)")
    return int(false_alarms > 0 or 100 * found < MIN_FOUND_PERCENT * failing)


if __name__ == "__main__":
    sys.exit(main())

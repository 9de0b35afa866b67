#!/usr/bin/env -S python3 -B
"""Plants one mistake in generated Terragrunt repositories, and compares `rf` with the plans of the real `terragrunt`."""

import argparse
import json
import os
import random
import sys
import tempfile
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from typing import Any

from compare import WORKERS, run
from unit_families import Repository, handover, imported_inputs, includes, reads, stacks

# The share of the rejected repositories that `rf` has to report.
LEAST_SHARE = 0.9

FAMILIES = {
    "reads": reads.generate,
    "imported-inputs": imported_inputs.generate,
    "includes": includes.generate,
    "handover": handover.generate,
    "stacks": stacks.generate,
}


@dataclass
class Verdict:
    # The messages of the first plan that fails.
    rejection: str | None
    reports: list[str]
    # The variables to which `rf eval` and the plan give different values.
    wrong_values: list[str]
    # The reasons why `rf` has left something unchecked.
    gaps: list[str]


def judge(program: Path, repository: Repository) -> Verdict:
    with tempfile.TemporaryDirectory() as name:
        root = Path(name)
        run(["git", "init", "--quiet"], root, statuses=(0,))
        for path, text in repository.files.items():
            (root / path).parent.mkdir(parents=True, exist_ok=True)
            (root / path).write_text(text)

        # `rf` runs first, so that it sees nothing that Terragrunt has generated.
        lint = run([str(program), "lint", "--format", "json", "-A", "unused-definition", "-A", "style"], root)
        output = json.loads(lint.stdout)
        reports = [report["message"] for report in output["diagnostics"]]
        verdict = Verdict(None, reports, [], [gap["reason"] for gap in output["not_checked"]])

        for target in (root / target for target in repository.targets):
            values = {name: evaluate(program, name, target) for name in repository.variables}
            if values:
                add_output(target, repository.variables)

            stack_command = ["stack", "run", "--"] if (target / "terragrunt.stack.hcl").exists() else []
            plan = run(["terragrunt", *stack_command, *repository.command, "-input=false"], target)
            if plan.returncode != 0:
                verdict.rejection = plan.stderr
                break

            planned = planned_values(target) if values else {}
            verdict.wrong_values += [
                f"{name} is {planned[name]!r}, not {value!r}" for name, value in values.items() if value != planned[name]
            ]
        return verdict


def evaluate(program: Path, variable: str, unit: Path) -> Any:
    """Returns the value of a variable according to `rf eval`, or else all that it says."""
    output = run([str(program), "eval", "--format", "json", "--show-files", f"var.{variable}"], unit).stdout
    result = json.loads(output)["results"][0]
    return result if result["unknown"] or result["hidden"] or result["errors"] else result["value"]


def add_output(unit: Path, variables: tuple[str, ...]) -> None:
    """Adds an output with the converted values. Under `variables`, a plan only has them before the conversion."""
    values = ", ".join(f"{name} = var.{name}" for name in variables)
    (unit / "compared.tf").write_text(f'output "compared" {{\n  value = {{ {values} }}\n}}\n')


def planned_values(unit: Path) -> Any:
    [plan] = unit.glob(".terragrunt-cache/**/plan")
    shown = run(["terraform", "show", "-json", "plan"], plan.parent, statuses=(0,))
    return json.loads(shown.stdout)["planned_values"]["outputs"]["compared"]["value"]


def compare_family(program: Path, family: str, count: int, seed: int) -> bool:
    """Prints how `rf` does on the repositories of one family, and returns whether that is good enough."""
    generator = random.Random(seed)
    samples: list[tuple[Repository, str]] = []
    for _ in range(count):
        repository = FAMILIES[family](generator)
        samples += [(repository, "unchanged"), repository.with_mistake(generator)]

    with ThreadPoolExecutor(WORKERS) as pool:
        verdicts = list(pool.map(partial(judge, program), [repository for repository, _ in samples]))

    counts: Counter[str] = Counter()
    for (repository, change), verdict in zip(samples, verdicts, strict=True):
        if verdict.rejection is None:
            counts["values"] += len(repository.variables)
            for claim in verdict.reports + verdict.wrong_values:
                counts["false"] += 1
                print(f"false: {change}: {claim}")
        elif change == "unchanged":
            raise RuntimeError(f"Terragrunt rejects an unchanged repository: {verdict.rejection}")
        else:
            counts["rejected"] += 1
            counts["found"] += bool(verdict.reports)
            if not verdict.reports:
                print(f"missed: {change}; not checked: {verdict.gaps or 'nothing is listed'}")

    print(
        f"{family}: found {counts['found']} of {counts['rejected']} rejected repositories;",
        f"compared values: {counts['values']}; false reports or values: {counts['false']}",
    )
    return counts["false"] == 0 and counts["rejected"] > 0 and counts["found"] >= LEAST_SHARE * counts["rejected"]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("rf", type=Path, help="path of the program")
    parser.add_argument("--count", type=int, default=10, help="number of repositories of each family")
    parser.add_argument("--family", choices=FAMILIES, action="append", help="only this family; can be repeated")
    parser.add_argument("--seed", type=int, default=0)
    options = parser.parse_args()

    os.environ.update(TG_TF_PATH="terraform", TG_NON_INTERACTIVE="true", TF_CLI_CONFIG_FILE=os.devnull)
    results = [
        compare_family(options.rf.resolve(), family, options.count, options.seed)
        for family in options.family or FAMILIES
    ]
    return int(not all(results))


if __name__ == "__main__":
    sys.exit(main())

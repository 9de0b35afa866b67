#!/usr/bin/env -S python3 -B
"""Checks that the fixes for types and versions leave the real `terraform init` and `plan` of generated modules as they are."""

import argparse
import json
import random
import sys
import tempfile
from pathlib import Path

from compare import run

VALUES = ['"a"', '"02"', '""', "2", "1.5", "true", '"true"', "null", '["a", 1]', "{ a = 1 }"]
# Without a type, these stay text. A type would change some of them, as `1.30` to `1.3`.
COMMAND_LINE_VALUES = ["1.30", "007", "1", "true", "a"]
INPUTS = [f"x = {value}" for value in VALUES] + [f"-var=x={value}" for value in COMMAND_LINE_VALUES]
DEFAULTS = ["", "", "", "default = 2", "default = true"]
OUTPUTS = [
    '"name-${X}"',
    "upper(X)",
    "X + 1",
    'X ? "on" : "off"',
    'X == null ? "none" : "is ${X}"',
    'X == "a"',
    'X == "2"',
    'upper(X != "" ? X : "empty")',
    'upper(coalesce(X, "none"))',
    'try("is ${X}", "several")',
    'format("%#v", X)',
    'join(",", X)',
    "jsonencode(X)",
    "X",
]
ARGUMENTS = ["prefix = X", "length = X", "keepers = X", "keepers = { a = X }", "keepers = merge(X, { b = 1 })"]


def write_module(generator: random.Random, directory: Path) -> None:
    lines = ['provider "random" {}', f'variable "x" {{ {generator.choice(DEFAULTS)} }}']
    reference = generator.choice(["var.x", "local.x"])
    if reference == "local.x":
        lines.append("locals { x = var.x }")

    for number, use in enumerate(generator.sample(OUTPUTS + ARGUMENTS, generator.randint(1, 2))):
        header, item = ('resource "random_pet"', use) if use in ARGUMENTS else ("output", f"value = {use}")
        lines.append(f'{header} "use{number}" {{ {item.replace("X", reference)} }}')
    (directory / "main.tf").write_text("\n".join(lines) + "\n")


def plans(plugins: Path, inputs: list[str], directory: Path) -> dict[str, str]:
    """Returns the plan for each input that has one. An input is a flag or a variable file, which `rf` does not see."""
    run(["terraform", "init", "-backend=false", f"-plugin-dir={plugins}"], directory)
    results = {}
    for given in inputs:
        (directory / "input").write_text(given)
        flag = given if given.startswith("-") else "-var-file=input"
        # On a busy machine, waiting for the lock would add a line to the output.
        plan = run(["terraform", "plan", "-no-color", "-lock=false", flag], directory, statuses=(0, 1))
        if plan.returncode == 0:
            results[given] = plan.stdout
    (directory / "input").unlink(missing_ok=True)
    return results


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("rf", type=Path, help="path of the program")
    parser.add_argument("plugins", type=Path, help="directory with the provider `random`")
    parser.add_argument("--count", type=int, default=10, help="number of modules")
    parser.add_argument("--seed", type=int, default=0)
    options = parser.parse_args()

    generator, plugins = random.Random(options.seed), options.plugins.resolve()
    version = json.loads(run(["terraform", "version", "-json"], Path.cwd()).stdout)["terraform_version"]
    typed = compared = failed = 0
    for _ in range(options.count):
        with tempfile.TemporaryDirectory(prefix="housekeeping-") as name:
            directory = Path(name)
            write_module(generator, directory)
            (directory / ".terraform-version").write_text(version)

            before = plans(plugins, INPUTS, directory)
            run([str(options.rf.resolve()), "lint", "--fix", "--unsafe-fixes"], directory, statuses=(0, 1))
            text = (directory / "main.tf").read_text()

            typed += "type =" in text
            compared += len(before)
            if "~>" not in text or "required_version" not in text or plans(plugins, list(before), directory) != before:
                failed += 1
                print(text)

    print(f"{failed} of {options.count} modules differ in {compared} plans; {typed} have got a type")
    return int(failed > 0 or typed == 0)


if __name__ == "__main__":
    sys.exit(main())

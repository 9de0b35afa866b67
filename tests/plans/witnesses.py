#!/usr/bin/env -S python3 -B
"""Checks that the real `terraform plan` fails with each witness that `rf lint` shows for generated modules."""

import argparse
import json
import random
import re
import sys
import tempfile
from pathlib import Path

from compare import run

MODULE = """
variable "a" { default = false }
variable "b" { default = false }
variable "mode" { default = "off" }
variable "teams" { type = map(object({ title = optional(string), size = optional(number) })) }
locals {
  on    = CONDITION
  sizes = { off = 0, small = 1 }
}
resource "terraform_data" "node" { count = CONDITION ? 1 : 0 }
resource "terraform_data" "user" {
  count = local.on ? 1 : 0
  input = USE
}
resource "terraform_data" "team" {
  for_each = TEAMS
  input    = TITLE
}
output "value" { value = CONDITION ? USE : null }
"""
CHOICES = {
    "CONDITION": ["var.a", "var.a", "var.a && !var.b", "var.a || var.b", 'var.mode == "large"', 'var.mode == "small"'],
    "USE": [
        "terraform_data.node[1].id",
        "try(terraform_data.node[1].id, 0)",
        "local.sizes[var.mode]",
        'cidrhost(var.b ? "10.0.0/8" : "10.0.0.0/8", 1)',
        "1",
    ],
    "TEAMS": [
        "var.teams",
        "{ for key, team in var.teams : upper(key) => team }",
        "{ for key, team in var.teams : key => team if team.title != null }",
        "{ for key, team in var.teams : key => team if team.size > 0 }",
    ],
    "TITLE": [
        "upper(each.value.title)",
        'try(upper(each.value.title), "")',
        'each.value.size == null ? "" : upper(each.value.title)',
        '"${each.key}-${coalesce(each.value.title, "none")}-${each.value.size}"',
    ],
}


def compare(program: Path, generator: random.Random, directory: Path) -> list[bool]:
    """Returns for each witness whether the plan fails in the reported line."""
    text = re.sub("|".join(CHOICES), lambda word: generator.choice(CHOICES[word[0]]), MODULE)
    (directory / "main.tf").write_text(text)
    output = run([str(program), "lint", "--format=json", "main.tf"], directory, statuses=(0, 1)).stdout

    results = []
    for found in json.loads(output)["diagnostics"]:
        _, _, change = found["message"].partition(", with ")
        if change:
            team = {name: value for name, value in (("title", "a"), ("size", 1)) if f"`{name}` left" not in change}
            lines = [*re.findall(r"`(\w+ = .*?)`", change), f"teams = {json.dumps({'red': team})}"]
            (directory / "witness").write_text("\n".join(lines))
            plan = run(["terraform", "plan", "-no-color", "-var-file=witness"], directory, statuses=(0, 1))
            results.append(f"main.tf line {found['span']['start']['line']}," in plan.stderr)
            if not results[-1]:
                print(found["message"], text)
    return results


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("rf", type=Path, help="path of the program")
    parser.add_argument("--count", type=int, default=40, help="number of modules")
    parser.add_argument("--seed", type=int, default=0)
    options = parser.parse_args()

    generator = random.Random(options.seed)
    with tempfile.TemporaryDirectory(prefix="witnesses-") as name:
        results = [ok for _ in range(options.count) for ok in compare(options.rf.resolve(), generator, Path(name))]
    print(f"confirmed: {sum(results)} of {len(results)} witnesses")
    return int(not results or not all(results))


if __name__ == "__main__":
    sys.exit(main())

#!/usr/bin/env python3
"""Plants one mistake in generated Terragrunt repositories, and compares `rf lint` with the real `terragrunt render`."""

import argparse
import json
import random
import subprocess
import sys
import tempfile
from collections import Counter
from pathlib import Path

from compare import run

# The share of the rejected repositories that `rf` has to report.
LEAST_SHARE = 0.9

STAGES = ["dev", "prod"]

# The ways to read a value. Each gives a string for the files of `base_files`.
READS = [
    "local.env.locals.tier",
    'local.env.locals["tier"]',
    "local.env.locals.zones[1]",
    "local.env.locals.tags.team",
    "local.settings.network.cidr",
    'local.settings["replicas"][local.env.locals.tier]',
    "local.settings.subnets[1].name",
    "local.accounts[local.env.locals.stage].id",
    'cidrsubnet(local.settings.network.cidr, 8, 1)',
    'join(",", [for subnet in local.settings.subnets : subnet.name])',
    'try(local.env.locals.owner, "none")',
    'lookup(local.env.locals.tags, "team", "none")',
    'regex("^[a-z]+-([0-9])$", local.env.locals.region)[0]',
    'templatefile("${get_repo_root()}/name.tftpl", local.env.locals.tags)',
    'fileexists("extra.yaml") ? yamldecode(file("extra.yaml")).name : "none"',
]

# Each mistake is the end of a path, a text in that file, and its replacement. `None` removes the file.
MISTAKES: list[tuple[str, str, str | None]] = [
    ("env.hcl", "tier ", "size "),
    ("env.hcl", '["a", "b"]', '["a"]'),
    ("env.hcl", "team", "squad"),
    ("env.hcl", '"small"', '"tiny"'),
    ("env.hcl", 'stage  = "', 'stage  = "old-'),
    ("env.hcl", '"west-1"', '"west"'),
    ("env.hcl", "", None),
    ("settings.yaml", "cidr:", "range:"),
    ("settings.yaml", "/16", ""),
    ("settings.yaml", "  - name: b\n", ""),
    ("settings.yaml", "  - name: b", "  - title: b"),
    ("settings.yaml", "  cidr", "\tcidr"),
    ("settings.yaml", "network:", "network"),
    ("settings.yaml", "", None),
    ("accounts.json", '"prod"', '"production"'),
    ("accounts.json", '"id"', '"number"'),
    ("accounts.json", "}}", "},}"),
    ("name.tftpl", "team", "owner"),
    ("root.hcl", "local.settings", "local.setting"),
    ("root.hcl", "env.hcl", "stage.hcl"),
]

ENV = """locals {{
  stage  = "{stage}"
  tier   = "small"
  region = "west-1"
  zones  = ["a", "b"]
  tags   = {{ team = "shop" }}
}}
"""

SETTINGS = "network:\n  cidr: 10.0.0.0/16\nreplicas:\n  small: 1\nsubnets:\n  - name: a\n  - name: b\n"

LOCALS = """locals {{
  env      = read_terragrunt_config(find_in_parent_folders("env.hcl"))
  settings = yamldecode(file(find_in_parent_folders("settings.yaml")))
  accounts = jsondecode(file("${{get_repo_root()}}/accounts.json"))
{values}}}
"""

INCLUDE = 'include "root" {\n  path = find_in_parent_folders("root.hcl")\n}\n'


def reading_config(generator: random.Random) -> str:
    """Returns a configuration that reads some values, in its local values or in a block."""
    reads = generator.sample(READS, 5)
    values = "".join(f"  value_{index} = {read}\n" for index, read in enumerate(reads[1:]))
    block = f'generate "note" {{\n  path = "note.txt"\n  if_exists = "overwrite"\n  contents = "-${{{reads[0]}}}"\n}}\n'
    return LOCALS.format(values=values) + block


def base_files(generator: random.Random) -> dict[str, str]:
    """Returns the files of a valid repository. The values are read in the shared file, or in a unit."""
    is_shared = generator.random() < 0.7
    files = {
        "accounts.json": json.dumps({stage: {"id": "1"} for stage in STAGES}),
        "name.tftpl": "team-${team}",
        "live/root.hcl": reading_config(generator) if is_shared else "inputs = {}\n",
    }
    for stage in STAGES:
        files[f"live/{stage}/env.hcl"] = ENV.format(stage=stage)
        files[f"live/{stage}/settings.yaml"] = SETTINGS
        files[f"live/{stage}/app/terragrunt.hcl"] = INCLUDE + ("" if is_shared else reading_config(generator))
    return files


def with_mistake(files: dict[str, str], generator: random.Random) -> tuple[dict[str, str], str]:
    """Returns a copy of a repository with one change, and the description of that change."""
    while True:
        name, old, new = generator.choice(MISTAKES)
        paths = [path for path, text in files.items() if path.endswith(name) and old in text]
        if paths:
            break

    path = generator.choice(paths)
    changed = dict(files)
    if new is None:
        del changed[path]
    else:
        changed[path] = files[path].replace(old, new, 1)
    return changed, f"{path}: {old!r} -> {new!r}"


def judge(program: Path, files: dict[str, str]) -> tuple[bool, bool]:
    """Returns whether Terragrunt rejects any unit of a repository, and whether `rf` reports anything."""
    with tempfile.TemporaryDirectory() as name:
        root = Path(name)
        subprocess.run(["git", "init", "--quiet", name], check=True)
        for path, text in files.items():
            (root / path).parent.mkdir(parents=True, exist_ok=True)
            (root / path).write_text(text)

        lint = run([str(program), "lint", "--format", "json", "-A", "unused-definition", "-A", "style"], root)
        renders = (run(["terragrunt", "render"], root / "live" / stage / "app") for stage in STAGES)
        return any(render.returncode != 0 for render in renders), bool(json.loads(lint.stdout)["diagnostics"])


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("rf", type=Path, help="path of the program")
    parser.add_argument("--count", type=int, default=20, help="number of repositories")
    parser.add_argument("--seed", type=int, default=0)
    options = parser.parse_args()

    generator = random.Random(options.seed)
    counts: Counter[str] = Counter()
    for _ in range(options.count):
        files = base_files(generator)
        changed_files, change = with_mistake(files, generator)

        for description, repository in [("unchanged", files), (change, changed_files)]:
            is_rejected, is_reported = judge(options.rf.resolve(), repository)
            counts["rejected"] += is_rejected
            counts["found"] += is_rejected and is_reported
            counts["false"] += is_reported and not is_rejected
            if is_rejected != is_reported:
                print("missed" if is_rejected else "false", description, sep=": ")

    print(f"found {counts['found']} of {counts['rejected']} rejected repositories; false reports: {counts['false']}")
    has_enough = counts["rejected"] > 0 and counts["found"] >= LEAST_SHARE * counts["rejected"]
    return int(counts["false"] > 0 or not has_enough)


if __name__ == "__main__":
    sys.exit(main())

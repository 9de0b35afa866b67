#!/usr/bin/env python3
"""Checks that ten times the input needs about ten times the instructions, and not a hundred times.

usage: growth.py RF [INPUT...]

Each list of `rf-lint.toml` has an input with its name, which also has the files that the entries select. A list without
an input is an error. Needs valgrind.
"""

import json
import re
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

Files = dict[str, str]

# The first size gives the fixed cost, which is subtracted.
SIZES = (1, 61, 601)
# Sorting, and comparisons that take a few instructions, may grow a little faster than the input.
MAX_GROWTH = 15
COUNTER = ["valgrind", "--tool=cachegrind", "--cache-sim=no", "--cachegrind-out-file=/dev/null"]

CONFIG = "rf-lint.toml"
MODULE = 'variable "stage" { type = string }\noutput "name" { value = upper(var.stage) }\n'
VARIABLE = 'variable "v#" { type = string }\noutput "v#" { value = var.v# }\n'
ENVIRONMENTS = "[[terraform.environments]]\n"
LINT = 'lint "l#" {\nblocks = ["app#"]\ncondition = self.port > 0\nmessage = "no port"\n}\n'
MIGRATION = 'migration "m#" {\nblocks = ["app"]\nfrom = "old#"\nto = "new#"\n}\n'
DIALECT = 'dialect "d#" {\nversion = "0.1.0"\nprovider "hashicorp/aws" { version = "= 6.0.0" }\n}\n'
EXPORT = '{"format_version": "1.0", "provider_schemas": {"example.com/team/p#": {}}}'


class Input:
    """Builds the parts of an input of one size. Each `#` in a text stands for the number of its copy."""

    def __init__(self, size: int) -> None:
        self.size = size

    def each(self, text: str) -> list[str]:
        return [text.replace("#", str(number)) for number in range(self.size)]

    def text(self, text: str) -> str:
        return "".join(self.each(text))

    def files(self, path: str, text: str) -> Files:
        return dict(zip(self.each(path), self.each(text)))

    def modules(self) -> Files:
        return self.files("m#/main.tf", MODULE)

    def apps(self) -> Files:
        return self.files("a#/app.hcl", "port = 1\n")


def own_rules(rules: str, app: str) -> Files:
    return {CONFIG: 'custom-lints = ["team.lint.hcl"]', "team.lint.hcl": rules, "app.hcl": app}


def one_table(settings: str) -> Files:
    return {CONFIG: f'{ENVIRONMENTS}modules = ["."]\n{settings}'}


INPUTS: dict[str, Callable[[Input], Files]] = {
    "custom-lints": lambda n: {
        CONFIG: f"custom-lints = {n.each('l#.lint.hcl')}",
        **n.files("l#.lint.hcl", LINT),
        "app.hcl": "app0 { port = 1 }\n",
    },
    "files.include": lambda n: {CONFIG: f"files.include = {n.each('a#/*.conf')}", **n.files("a#/a.conf", "a = 1\n")},
    "files.exclude": lambda n: {CONFIG: f"files.exclude = {n.each('a#/old/**')}", **n.apps()},
    "files.languages": lambda n: {CONFIG: f"files.languages = {n.each('terraform')}", **n.modules()},
    "link.dialects": lambda n: {CONFIG: f"link.dialects = {n.each('d#')}", **n.files("d#/dialect.rf.hcl", DIALECT)},
    "overrides": lambda n: {
        CONFIG: n.text('[[overrides]]\nfiles = ["a#/**"]\nlints.style = "allow"\nfmt.order = false\n'),
        **n.apps(),
    },
    "overrides.files": lambda n: {
        CONFIG: f'[[overrides]]\nfiles = {n.each("a#/*.hcl")}\nlints.style = "allow"',
        **n.apps(),
    },
    "schema": lambda n: {
        CONFIG: n.text('[[schema]]\nfiles = ["a#/app.hcl"]\npath = "s#.schema.hcl"\n'),
        **n.files("s#.schema.hcl", 'body {\nattribute "port" {}\n}\n'),
        **n.apps(),
    },
    "schema.files": lambda n: {
        CONFIG: f'[[schema]]\nfiles = {n.each("a#/*.hcl")}\npath = "app.schema.hcl"',
        "app.schema.hcl": 'body {\nattribute "port" {}\n}\n',
        **n.apps(),
    },
    "schema-map": lambda n: {
        CONFIG: "[schema-map]\n" + n.text('"https://example.com/s#/" = "schemas"\n'),
        "schemas/app.schema.hcl": 'body {\nattribute "port" {}\n}\n',
        **n.files("a#/app.hcl", '__schema = "https://example.com/s#/app.schema.hcl"\nport = 1\n'),
    },
    "terraform.provider-schemas": lambda n: {
        CONFIG: f"terraform.provider-schemas = {n.each('exports/p#.json')}",
        **n.files("exports/p#.json", EXPORT),
        **n.modules(),
    },
    "terraform.generated-files": lambda n: {
        CONFIG: f"terraform.generated-files = {n.each('m#/shared.tf')}",
        **n.modules(),
    },
    "terraform.environments": lambda n: {
        CONFIG: n.text(f'{ENVIRONMENTS}modules = ["m#"]\nnames = ["dev"]\nvariables.stage = "s#"\n'),
        **n.modules(),
    },
    "terraform.environments.modules": lambda n: {
        CONFIG: f'{ENVIRONMENTS}modules = {n.each("m#")}\nnames = ["dev"]\nvar-files = ["shared/{{name}}.tfvars"]',
        "shared/dev.tfvars": 'stage = "dev"\n',
        **n.modules(),
    },
    "terraform.environments.names": lambda n: {
        **one_table(f'names = {n.each("e#")}\nvar-files = ["env/{{name}}.tfvars"]'),
        **n.files("env/e#.tfvars", 'stage = "s#"\n'),
        "main.tf": MODULE,
    },
    "terraform.environments.var-files": lambda n: {
        **one_table(f'names = ["dev"]\nvar-files = {n.each("env/v#.tfvars")}'),
        **n.files("env/v#.tfvars", 'v# = "a"\n'),
        "main.tf": n.text(VARIABLE),
    },
    "terraform.environments.variables": lambda n: {
        **one_table('names = ["dev"]\n' + n.text('variables.v# = "a"\n')),
        "main.tf": n.text(VARIABLE),
    },
    "guessed-environments": lambda n: {**n.files("env/e#.tfvars", 'stage = "s#"\n'), "main.tf": MODULE},
    "migrations": lambda n: own_rules(n.text(MIGRATION), "app { old1 = 1 }\n"),
    "migrated-blocks": lambda n: own_rules(MIGRATION.replace("#", ""), n.text("app { old = # }\n")),
    "references": lambda n: {"main.tf": n.text(VARIABLE) + f'output "all" {{ value = [{n.text("var.v#, ")}] }}\n'},
    "test-runs": lambda n: {
        "main.tf": n.text(VARIABLE),
        "main.tftest.hcl": "variables {\n" + n.text('v# = "a"\n') + "}\n" + n.text('run "r#" {}\n'),
    },
}


def lists_in(node: dict[str, Any], schema: dict[str, Any], path: tuple[str, ...] = ()) -> Iterator[str]:
    """Yields the names of the settings that can have any number of entries, in a part of the JSON Schema."""
    if "$ref" in node:
        *_, table, name = node["$ref"].split("/")
        node = schema[table][name]

    # The keys of `[lints]` are the names of lints, which `custom-lints` has.
    is_map = node.get("type") == "object" and "properties" not in node
    if node.get("type") == "array" or is_map:
        yield ".".join(path)

    for key, setting in node.get("items", node).get("properties", {}).items():
        if isinstance(setting, dict):
            yield from lists_in(setting, schema, (*path, key))


def count(program: Path, files: Files) -> int:
    """Returns the instructions of `rf check` in a repository with these files."""
    with tempfile.TemporaryDirectory() as directory:
        Path(directory, ".git").mkdir()
        for name, text in files.items():
            path = Path(directory, name)
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_text(text)

        command = [*COUNTER, str(program), "check", "--format", "concise", "-j1"]
        done = subprocess.run(command, cwd=directory, capture_output=True, text=True, check=False)

    if done.returncode not in (0, 1):
        sys.exit(f"`rf check` ended with {done.returncode}:\n{done.stderr}")
    return int(re.findall(r"I +refs: +([\d,]+)", done.stderr)[0].replace(",", ""))


def main() -> None:
    program = Path(sys.argv[1]).resolve()
    names = sys.argv[2:] or list(INPUTS)

    schema = json.loads(subprocess.check_output([program, "init", "--schema"]))
    if missing := sorted(set(lists_in(schema, schema)) - set(INPUTS)):
        sys.exit(f"these lists have no input: {', '.join(missing)}")

    def measure(name: str) -> list[int]:
        fixed, *totals = (count(program, INPUTS[name](Input(size))) for size in SIZES)
        return [total - fixed for total in totals]

    too_costly = []
    print("| input | small | large | growth |\n| --- | ---: | ---: | ---: |")
    with ThreadPoolExecutor(2) as threads:
        for name, (small, large) in zip(names, threads.map(measure, names)):
            print(f"| `{name}` | {small / 1e6:,.0f} M | {large / 1e6:,.0f} M | {large / small:.1f} |")
            if large > MAX_GROWTH * small:
                too_costly.append(name)

    if too_costly:
        sys.exit(f"these inputs grow by more than {MAX_GROWTH} times: {', '.join(too_costly)}")


if __name__ == "__main__":
    main()

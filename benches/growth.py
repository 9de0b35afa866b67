#!/usr/bin/env python3
"""Checks that ten times the input needs about ten times the instructions, and not a hundred times.

Each list of `rf-lint.toml` has an input with its name, which also has the files that the entries select. A list without
an input is an error. Needs GNU time, and valgrind unless you pass --time.
"""

import argparse
import json
import re
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any, NamedTuple

Files = dict[str, str]

# Sorting, and comparisons that take a few instructions, may grow a little faster than the input.
MAX_GROWTH = 15
MAX_MEMORY = 300_000_000
COUNTER = ["valgrind", "--tool=cachegrind", "--cache-sim=no", "--cachegrind-out-file=/dev/null"]
# `getrusage` would include the memory of this script.
MEMORY_METER = ["/usr/bin/time", "--format=%M"]
TIMED_RUNS = 3

HOOK = "check --affected --force-exclude"
UNSAFE_FIXES = "lint --fix --unsafe-fixes"

CONFIG = "rf-lint.toml"
MODULE = 'variable "stage" { type = string }\noutput "name" { value = upper(var.stage) }\n'
VARIABLE = 'variable "v#" { type = string }\noutput "v#" { value = var.v# }\n'
ENVIRONMENTS = "[[terraform.environments]]\n"
LINT = 'lint "l#" {\nblocks = ["app#"]\ncondition = self.port > 0\nmessage = "no port"\n}\n'
MIGRATION = 'migration "m#" {\nblocks = ["app"]\nfrom = "old#"\nto = "new#"\n}\n'
DIALECT = 'dialect "d#" {\nversion = "0.1.0"\nprovider "hashicorp/aws" { version = "= 6.0.0" }\n}\n'
EXPORT = '{"format_version": "1.0", "provider_schemas": {"example.com/team/p#": {}}}'
MAP_VARIABLE = 'variable "setting_#" {\n  type = map(any)\n}\n'
FIXABLE_VALUES = '"${lookup(var.setting_#, "a")}", var.setting_#.b.0, true ? 1 : 2'
COSTLY_VALIDATION = """variable "name" {
  validation {
    condition = alltrue([for i in range(60) : alltrue([for j in range(60) : alltrue([
      for k in range(60) : "${i}${j}${k}" != var.name
    ])])])
    error_message = "No."
  }
}
"""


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


class Benchmark(NamedTuple):
    """An input, the arguments of `rf` for it, and the smaller of its two sizes.

    An argument with a `#` is repeated for each number. An input that `has_fixes` must have more of them as it grows,
    so that a cap on their number can't hide their cost.
    """

    files: Callable[[Input], Files]
    command: str = "lint"
    size: int = 1000
    has_fixes: bool = False
    max_growth: int = MAX_GROWTH

    def arguments(self, n: Input) -> list[str]:
        return [argument for word in self.command.split() for argument in (n.each(word) if "#" in word else [word])]


class Measurement(NamedTuple):
    instructions: int
    memory: int
    fixes: int


def own_rules(rules: str, app: str) -> Files:
    return {CONFIG: 'custom-lints = ["team.lint.hcl"]', "team.lint.hcl": rules, "app.hcl": app}


def one_table(settings: str) -> Files:
    return {CONFIG: f'{ENVIRONMENTS}modules = ["."]\n{settings}'}


def own_order(n: Input) -> str:
    """Returns the settings for many block types, and a long list for one that every module has."""
    others = n.text('fmt.attribute-order.b# = ["a"]\n')
    return f"fmt.canonical = true\nfmt.attribute-order.output = {n.each('a#')}\n{others}"


INPUTS: dict[str, Callable[[Input], Files]] = {
    "custom-lints": lambda n: {
        CONFIG: f"custom-lints = {n.each('l#.lint.hcl')}",
        **n.files("l#.lint.hcl", LINT),
        "app.hcl": "app0 { port = 1 }\n",
    },
    "files.include": lambda n: {CONFIG: f"files.include = {n.each('a#/*.conf')}", **n.files("a#/a.conf", "a = 1\n")},
    "files.exclude": lambda n: {CONFIG: f"files.exclude = {n.each('a#/old/**')}", **n.apps()},
    "files.languages": lambda n: {CONFIG: f"files.languages = {n.each('terraform')}", **n.modules()},
    "fmt.attribute-order": lambda n: {CONFIG: own_order(n), **n.modules()},
    "overrides.fmt.attribute-order": lambda n: {
        CONFIG: f'[[overrides]]\nfiles = ["**"]\n{own_order(n)}',
        **n.modules(),
    },
    "fmt.sort-attributes": lambda n: {CONFIG: f"fmt.sort-attributes = {n.each('locals')}", **n.modules()},
    "overrides.fmt.sort-attributes": lambda n: {
        CONFIG: f'[[overrides]]\nfiles = ["**"]\nfmt.sort-attributes = {n.each("locals")}',
        **n.modules(),
    },
    "fmt.sort-blocks": lambda n: {CONFIG: f"fmt.sort-blocks = {n.each('variable')}", **n.modules()},
    "overrides.fmt.sort-blocks": lambda n: {
        CONFIG: f'[[overrides]]\nfiles = ["**"]\nfmt.sort-blocks = {n.each("variable")}',
        **n.modules(),
    },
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
    "terraform.source-map": lambda n: {
        CONFIG: "[terraform.source-map]\n" + n.text('"example.com/acme/m#" = "m#"\n'),
        **n.files("live#/main.tf", 'module "m" {\n  source = "git::https://example.com/acme/m#.git?ref=v1"\n}\n'),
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
    "unknown-concepts": lambda n: {
        "dialect.rf.hcl": DIALECT.replace("#", ""),
        "rules.rf.hcl": n.text('concept "c#" {}\nrule "r#" {\nmatch { type = "aws_vpc" }\nas = concept.cc#\n}\n'),
    },
    "unknown-nomad-names": lambda n: {
        "web.nomad.hcl": n.text('variable "value#" {\ndefault = "x"\n}\n')
        + 'job "web" {\ngroup "all" {\n'
        + n.text('task "t#" {\ndriver = var.valu#\n}\n')
        + "}\n}\n"
    },
    "packer-sources": lambda n: {
        "image.pkr.hcl": n.text('source "null" "s#" {}\nbuild {\nsource "source.null.s#" {}\n}\n')
    },
    "moved-blocks": lambda n: {
        "main.tf": n.text('resource "terraform_data" "n#" {}\n')
        + n.text("moved {\nfrom = terraform_data.o#\nto = terraform_data.n#\n}\n")
    },
    "test-runs": lambda n: {
        "main.tf": n.text(VARIABLE),
        "main.tftest.hcl": "variables {\n" + n.text('v# = "a"\n') + "}\n" + n.text('run "r#" {}\n'),
    },
}


def migrated_calls(n: Input) -> Files:
    return {
        CONFIG: 'custom-lints = ["team.lint.hcl"]',
        "team.lint.hcl": 'migration "m" {\nblocks = ["module"]\nfrom = "days"\nto = "hours"\nvalue = old * 24\n}\n',
        "queue/main.tf": 'variable "hours" { type = number }\noutput "hours" { value = var.hours }\n',
        "main.tf": n.text('module "m#" {\n  source = "./queue"\n  days   = #\n}\n'),
    }


def readers_of_one_file(n: Input) -> Files:
    reader = 'output "size" {\n  value = jsondecode(file("${path.module}/../all.json")).m#.size\n}\n'
    return {"all.json": json.dumps({name: {"size": 1} for name in n.each("m#")}), **n.files("m#/main.tf", reader)}


def errors_on_one_line(n: Input) -> Files:
    return {"main.tf.json": json.dumps({"output": {name: {"value": "${var.none}"} for name in n.each("o#")}})}


def upgraded_callers(n: Input) -> Files:
    """Returns a module that indexes each of its variables, and a caller for each."""
    provider = 'terraform {\n  required_providers {\n    aws = { source = "hashicorp/aws", version = "~> 5.0" }\n  }\n}\n'
    variables = n.text('variable "v#" { default = [1] }\noutput "v#" { value = var.v#[0] }\n')
    caller = provider + 'module "shared" {\n  source = "../shared"\n}\n'
    return {"shared/main.tf": provider + variables, **n.files("m#/main.tf", caller)}


def outputs(n: Input, value: str) -> Files:
    return {"variables.tf": n.text(MAP_VARIABLE), "outputs.tf": n.text(f'output "o#" {{\n  value = {value}\n}}\n')}


def fixes_in_one_value(n: Input) -> Files:
    items = n.text(f"    {FIXABLE_VALUES},\n")
    return {"variables.tf": n.text(MAP_VARIABLE), "outputs.tf": f'output "o" {{\n  value = [\n{items}  ]\n}}\n'}


def local_values(text: str) -> Files:
    return {"main.tf": f"locals {{\n{text}}}\n"}


def broken_line(item: str) -> Benchmark:
    """Returns a benchmark with one long line of items, in a file whose secrets have to be guessed."""
    return Benchmark(lambda n: local_values(f"  a = {{{n.text(item)}}}\n  @\n"))


def nested_wrappers(path: str, template: str) -> Benchmark:
    """Returns a benchmark with a value that is far past the nesting limit, in place of the `@` in `template`."""
    return Benchmark(lambda n: {path: template.replace("@", n.text('"${') + "a.b" + n.text('}"'))}, size=4000)


def fixable_items(item: str, brackets: str) -> Benchmark:
    """Returns a benchmark with one collection, in which each item has a fix."""

    def files(n: Input) -> Files:
        items = n.text(f"    {item}\n")
        output = f'output "o" {{\n  value = {brackets[0]}\n{items}  {brackets[1]}\n}}\n'
        return {"variables.tf": n.text(VARIABLE), "main.tf": output}

    # hcl-edit itself is quadratic in larger objects.
    return Benchmark(files, size=100, has_fixes=True)


def wrong_container_fields(n: Input) -> Files:
    entries = n.text('{ name = "V#", value = # },\n')
    definitions = f'container_definitions = jsonencode([{{ name = "app", environment = [\n{entries}] }}])'
    return {"main.tf": f'resource "aws_ecs_task_definition" "app" {{\nfamily = "app"\n{definitions}\n}}\n'}


def constant_conditionals(n: Input) -> str:
    lines = n.text('line ${true ? "a#" : "b"}\n')
    return f'output "o" {{\n  value = <<EOT\n{lines}EOT\n}}\n'


def copies(n: Input) -> Files:
    entries = Input(2000).text("key_# = #,")
    return local_values(f"all = {{ {entries} }}\n" + n.text("c# = merge(local.all, { z = # })\n"))


def validations(n: Input) -> Files:
    calls = n.text('module "m#" {\nsource = "./called"\nname = "n#"\n}\n')
    return {"main.tf": calls, "called/main.tf": COSTLY_VALIDATION}


def recorded_instances(n: Input) -> Files:
    """Returns a block whose instances all fail, and a baseline entry for them that has to be compared and replaced."""
    entry = {"path": "main.tf", "item": "resource.terraform_data.a.input", "lint": "wrong-type", "source": "5d1dde99"}
    instances = {"*": dict.fromkeys(n.each("#"), 1)}
    return {
        "main.tf": 'resource "terraform_data" "a" {\n  for_each = local.a\n  input = 1 + each.value\n}\n',
        # For a map, hcl-edit's comparison of each key with all earlier ones would hide the cost of the baseline.
        "locals.tf": "locals {\n  a = toset([\n" + n.text('"key_#",\n') + "])\n}\n",
        "rf-baseline.jsonl": '{"version":1}\n' + json.dumps({**entry, "message": "", "instances": instances}),
    }


def templates(n: Input) -> Files:
    calls = n.text('t# = templatefile("${path.module}/page.tftpl", { port = # })\n')
    return {**local_values(calls), "page.tftpl": 'line ${port} ${lower("A")}\n' * 5000}


def patterns(n: Input) -> Files:
    return local_values(n.text(r'r# = regex("^[\\p{L}\\p{N}_]{1,255}$|n#", "a")' + "\n"))


def dependency_cycle(n: Input) -> Files:
    return {
        f"u{unit}/terragrunt.hcl": f'dependency "next" {{\nconfig_path = "../u{(unit + 1) % n.size}"\n}}\n'
        for unit in range(n.size)
    }


def roots_with_data(n: Input) -> Files:
    module = 'output "policy" { value = file("${path.module}/../../data/p#.json") }\n'
    return {**n.files("roots/r#/main.tf", module), **n.files("data/p#.json", "{}")}


def generated(n: Input, *flags: str) -> Files:
    with tempfile.TemporaryDirectory() as directory:
        script = Path(__file__).with_name("generate.py")
        subprocess.run([sys.executable, script, directory, "--files", str(n.size), *flags], check=True)
        return {str(path.relative_to(directory)): path.read_text() for path in Path(directory).rglob("*.*")}


def stack(n: Input, stage: str) -> Files:
    """Returns a stack whose units depend on the first one. Each passes `stage` to its module."""
    block = f'unit "u#" {{\nsource = "../units/app"\npath = "u#"\nvalues = {{ stage = {stage} }}\n}}\n'
    source = 'terraform { source = "${get_repo_root()}/module" }\n'
    return {
        "live/terragrunt.stack.hcl": 'unit "base" {\nsource = "../units/base"\npath = "base"\n}\n' + n.text(block),
        "units/base/terragrunt.hcl": source + 'inputs = { stage = "base" }\n',
        "units/app/terragrunt.hcl": source
        + 'dependency "base" { config_path = "../base" }\ninputs = { stage = upper(values.stage) }\n',
        "module/main.tf": MODULE,
    }


def untidy_file(n: Input) -> Files:
    """Returns a file that needs every rewrite of the canonical form, in the reverse of its schema's order."""
    block = 'service s# {\ncheck {}\nkind = true ? "a#" : "b"\n}\n'
    attributes = "".join(reversed(n.each('a# = "${env.A#}" // note\n')))
    wrappers = n.text('"${var.v#}",\n')
    return {
        "app.schema.hcl": "body {\n" + n.text('attribute "a#" {}\n') + "}\n",
        "app.hcl": f'__schema = "app.schema.hcl"\n{n.text(block)}{attributes}all = [\n{wrappers}]\n',
    }


def body_with_sections(n: Input) -> Files:
    """Returns one block with many headings, markers, and lines of commented-out code, and an order for its names."""
    section = '// --- Part # ---\nb# {}\n// old# = 1\na# = 1\n// [START s#]\nc# {}\nd# = 1 // tflint-ignore: all\n\n'
    return {
        CONFIG: f"fmt.attribute-order.app = {n.each('a#')}",
        "app.hcl": "app {\n" + n.text(section) + n.text("// [END s#]\n") + "}\n",
    }


def unused_copies(n: Input) -> Files:
    """Returns a module that only has local values. Nothing uses them, so each gets a fix that removes it."""
    return {"main.tf": "locals {\nbase = { a = 1 }\n" + n.text("u# = merge(local.base, { z = # })\n") + "}\n"}


def units_of_one_module(n: Input, input_name: str = "size") -> Files:
    """Returns Terragrunt units that share a module, an include, and a dependency."""
    source = 'terraform {\n  source = "../../module"\n}\n'
    include = 'include "root" {\n  path = find_in_parent_folders("root.hcl")\n}\n'
    dependency = 'dependency "network" {\n  config_path = "../network"\n}\n'
    return {
        "root.hcl": 'inputs = {\n  stage = "dev"\n}\n',
        "module/main.tf": MODULE + 'variable "size" { default = 1 }\noutput "size" { value = var.size }\n',
        "live/network/terragrunt.hcl": include + source,
        **n.files("live/u#/terragrunt.hcl", f"{include}{source}{dependency}inputs = {{\n  {input_name} = #\n}}\n"),
    }


def units_with_generated_mistake(n: Input) -> Files:
    """Returns Terragrunt units that each generate their own text, with a removed argument in five providers."""
    tags = 'default_tags {\ntags = { Unit = "${path_relative_to_include()}" }\n}\n'
    aliases = ["", *(f'alias = "region{number}"\n' for number in range(4))]
    providers = "".join(f'provider "aws" {{\n{alias}skip_get_ec2_platforms = true\n{tags}}}\n' for alias in aliases)
    settings = f'path = "providers.tf"\nif_exists = "overwrite"\ncontents = <<EOT\n{providers}EOT\n'
    requirement = 'aws = { source = "hashicorp/aws", version = "~> 6.0" }'

    units = units_of_one_module(n)
    units["root.hcl"] += f'generate "providers" {{\n{settings}}}\n'
    units["module/aws.tf"] = f'terraform {{\nrequired_providers {{\n{requirement}\n}}\n}}\nresource "aws_vpc" "a" {{}}\n'
    return units


def modules_among_other_files(n: Input) -> Files:
    module = 'variable "unused" {}\noutput "limits" { value = "${file("limits.json")}" }\n'
    return {**n.files("m#/main.tf", module), **n.files("m#/limits.json", "{}\n"), **n.files("app/p#/main.go", "")}


def rootform_slips(n: Input) -> Files:
    """Returns a dialect in one file, in which each rule has five slips of punctuation."""
    rule = """rule "r#" {
  match = { type = aws_vpc }
  relation "uses" {
    to       = "rf.concept.subnet"
    via      = [source.id]
    on_null  = absent
    on_empty = "absent"
  }
}
"""
    return {"d/dialect.rf.hcl": DIALECT.replace("#", "") + n.text(rule)}


def copied_links(n: Input) -> Files:
    """Returns a dialect whose links all lead to one concept with many rules, apart from one wrong copy for each name."""
    link = 'relation "{}" {{\nto = {}\nvia = source.t#_id\non_null = "absent"\non_empty = "absent"\n}}\n'
    rule = 'rule "r#" {\nmatch { type = "shop_t#" }\nas = concept.thing\nendpoint { attributes = ["id"] }\n'
    rule += link.format("uses", "concept.thing") + link.format("reads", "rf.concept.subnet") + "}\n"
    subnet = 'concept "thing" {}\nrule "net" {\nmatch { type = "shop_net" }\nas = rf.concept.subnet\n}\n'
    manifest = DIALECT.replace("#", "").replace("hashicorp/aws", "example/shop")
    return {"d/dialect.rf.hcl": manifest + subnet, **n.files("d/r#.rf.hcl", rule)}


def lost_matches(n: Input) -> Files:
    """Returns a dialect in which each concept is the target of three links, one of which is a wrong copy."""
    link = 'context "{}" {{\nto = concept.c#\nvia = source.{}_c#_id\non_null = "absent"\non_empty = "absent"\n{}}}\n'
    match = 'match {\nby = target.id\nstrategy = "exact"\n}\n'
    target = 'concept "c#" {}\nrule "t#" {\nmatch { type = "shop_c#" }\nas = concept.c#\n'
    target += 'identity { attributes = ["id"] }\nendpoint { attributes = ["id"] }\n}\n'
    usual = 'rule "a#" {\nmatch { type = "shop_a#" }\n' + link.format("home", "x", match) + link.format("home", "y", match)
    copy = 'rule "b#" {\nmatch { type = "shop_b#" }\n' + link.format("supply", "z", "")
    manifest = DIALECT.replace("#", "").replace("hashicorp/aws", "example/shop")
    return {"d/dialect.rf.hcl": manifest, **n.files("d/r#.rf.hcl", target + usual + "}\n" + copy + "}\n")}


def quoted_literals(n: Input) -> Files:
    return {"main.tf": n.text('resource "aws_sqs_queue" "q#" {\n  delay_seconds = "30"\n  fifo_queue = "false"\n}\n')}


def template_files(n: Input) -> Files:
    block = 'data "template_file" "t#" {\n  template = file("boot.tpl")\n  vars = { port = "p#" }\n}\n'
    return {"main.tf": n.text(block + 'output "t#" { value = data.template_file.t#.rendered }\n'), "boot.tpl": "${port}\n"}


def rootform_projects(n: Input) -> Files:
    """Returns projects that each select their own dialect and pack, and one pack that they all share."""

    def selection(key: str, name: str, path: str) -> dict[str, object]:
        digest = "sha256:" + "0" * 64
        return {key: name, "version": "0.1.0", "content_digest": digest, "source": {"local": {"path": path}}}

    lock = {
        "format_version": "1",
        "dialects": [selection("owner", "d", "../d")],
        "policy_packs": [selection("name", "own", "../p"), selection("name", "shared", "../../shared")],
        "excluded_owners": ["aws"],
        "replacements": [],
    }
    rule = 'rule "vpc" {\nmatch { type = "aws_vpc" }\nas = rf.concept.virtual-network\n}\n'
    policy = 'policy "none" {\ntarget { rules = [d.rule.vpc] }\nassert = false\nmessage = "No."\n}\n'
    return {
        "shared/pack.rf.hcl": 'policy_pack "shared" { version = "0.1.0" }\n' + policy,
        **n.files("e#/infra/rootform.lock", json.dumps(lock)),
        **n.files("e#/d/dialect.rf.hcl", DIALECT.replace("#", "") + rule),
        **n.files("e#/p/pack.rf.hcl", 'policy_pack "own" { version = "0.1.0" }\n' + policy),
    }


def old_name(kind: str, old: str, new: str, settings: str = "") -> str:
    return f'{kind} "{old}" {{\ndeprecated = true\nreplaced_by = "{new}"\n{settings}}}\n'


def with_schema(body: str, files: Files) -> Files:
    config = '[[schema]]\nfiles = ["conf/**"]\npath = "app.schema.hcl"\n'
    return {CONFIG: config, "app.schema.hcl": f"body {{\n{body}}}\n", **files}


def renamed_attributes(n: Input) -> Files:
    body = n.text('attribute "new#" { required = true }\n' + old_name("attribute", "old#", "new#"))
    return with_schema(body, {"conf/a.hcl": n.text("old# = 1\n")})


def with_backends(files: Files) -> Files:
    """Adds a schema in which `backend` has become `upstream`, and its `servers` have become `hosts`."""
    labels = 'label_names = ["name"]\n'
    hosts = 'attribute "hosts" {}\n' + old_name("attribute", "servers", "hosts")
    upstream = f'block_header "upstream" {{\n{labels}unique_labels = true\nbody {{\n{hosts}}}\n}}\n'
    route = f'block_header "route" {{\n{labels}open = true\n}}\n'
    return with_schema(upstream + old_name("block_header", "backend", "upstream", labels) + route, files)


def nested_renames(n: Input) -> Files:
    """Returns nested blocks whose two types have different bodies, so that each level needs a trial."""
    refs = 'block_header "group" { ref = block_header.group }\n'
    refs += old_name("block_header", "section", "group", "ref = block_header.section\n")
    group = f'block_header "group" {{\nid = "group"\nbody {{\n{refs}}}\n}}\n'
    section = old_name("block_header", "section", "group", f'id = "section"\nbody {{\n{refs}}}\n')
    return with_schema(group + section, {"conf/a.hcl": n.text("section {\n") + n.text("}\n")})


BACKEND = 'backend "b#" {\n  servers = ["backend.h#"]\n}\n'
ROUTE = 'route "r#" {\n  to = backend.b#\n}\n'

COUNTED = {
    "renamed-attributes": Benchmark(renamed_attributes, "lint --fix", size=200, has_fixes=True),
    "renamed-blocks": Benchmark(
        lambda n: with_backends({"conf/a.hcl": n.text(BACKEND) + n.text(ROUTE)}), "lint --fix", size=200, has_fixes=True
    ),
    "renames-in-files": Benchmark(
        lambda n: with_backends(n.files("conf/a#.hcl", BACKEND + ROUTE)), "lint --fix", size=50, has_fixes=True
    ),
    "nested-renames": Benchmark(nested_renames, "lint --format concise", size=19),
    "rootform-projects": Benchmark(rootform_projects, "lint --format concise", size=20),
    "changed-locks": Benchmark(rootform_projects, f"{HOOK} e#/infra/rootform.lock", size=20),
    "copied-links": Benchmark(copied_links, "lint --format concise", size=200, max_growth=12),
    "lost-matches": Benchmark(lost_matches, "lint", size=100, has_fixes=True, max_growth=12),
    "quoted-literals": Benchmark(quoted_literals, "lint --fix", size=200, has_fixes=True),
    "template-files": Benchmark(template_files, UNSAFE_FIXES, size=50, has_fixes=True),
    "changed-root": Benchmark(units_of_one_module, f"{HOOK} root.hcl", size=210),
    "changed-units": Benchmark(units_of_one_module, f"{HOOK} root.hcl live/u#/terragrunt.hcl", size=210),
    "changed-other-files": Benchmark(
        modules_among_other_files, f"{HOOK} m#/main.tf m#/limits.json app/p#/main.go", size=210
    ),
    "generated-mistake": Benchmark(units_with_generated_mistake, "lint --format concise", size=80),
    "fixed-units": Benchmark(lambda n: units_of_one_module(n, "szie"), UNSAFE_FIXES, size=210, has_fixes=True),
    # The larger map has more keys than hcl-edit is given.
    "large-map": fixable_items('k# = "${var.v#}" // note', "{}")._replace(size=210),
    "rootform-slips": Benchmark(rootform_slips, "lint --fix", size=40, has_fixes=True),
    "canonical-form": Benchmark(untidy_file, "fmt --canonical", size=300),
    "sorted-sections": Benchmark(body_with_sections, "fmt --canonical", size=200),
    "unused-locals": Benchmark(unused_copies, "lint --format concise", size=600),
    "stack-instances": Benchmark(lambda n: stack(n, '"s#"'), size=100),
    "failing-instances": Benchmark(lambda n: stack(n, "[#]"), size=100),
    **{name: Benchmark(files, "check --format concise", size=60) for name, files in INPUTS.items()},
    # Up to 1,000 definitions, each unknown name is compared with all of them for a suggestion.
    "unknown-concepts": Benchmark(INPUTS["unknown-concepts"], "check --format concise", size=2000),
    "migrated-calls": Benchmark(migrated_calls, UNSAFE_FIXES, size=60, has_fixes=True),
    "changed-files": Benchmark(roots_with_data, "environments --affected data/p#.json", size=300),
    "decoded-file": Benchmark(readers_of_one_file, size=160),
    "errors-on-one-line": Benchmark(errors_on_one_line, "lint --format concise", size=1600),
    "upgraded-callers": Benchmark(upgraded_callers, "upgrade aws=6 --diff m0", size=20),
    "commented-entries": fixable_items('k# = "${var.v#}" // note', "{}"),
    "entries-with-colons": fixable_items('"k#" : "${var.v#}"', "{}"),
    # hcl-edit compares each key with all earlier ones. For templates, that alone exceeds the usual limit.
    "wrapped-keys": fixable_items('"${var.v#}" = 1', "{}")._replace(max_growth=25),
    "commented-elements": fixable_items('"${var.v#}", // note', "[]"),
    "borrowed-functions": fixable_items("!isnull(var.v#), // note", "[]"),
    "swapped-arguments": fixable_items('join([var.v#], ","),', "[]")._replace(command=UNSAFE_FIXES),
    # A module gets at most 100 suggestions.
    "wrong-prefixes": fixable_items("local.v#,", "[]")._replace(size=9),
    "blocks-as-attributes": Benchmark(lambda n: local_values(n.text("m# {\n  a = 1\n}\n")), size=100, has_fixes=True),
    "container-fields": Benchmark(wrong_container_fields, size=100),
    # Each fix parses its whole heredoc again, so a heredoc with more than 100 conditionals gets none.
    "conditionals-in-heredoc": Benchmark(
        lambda n: n.files("m#/main.tf", constant_conditionals(Input(10))), "lint --fix", size=10, has_fixes=True
    ),
    "too-many-conditionals": Benchmark(lambda n: {"main.tf": constant_conditionals(n)}, "lint --fix", size=100),
    "broken-line-of-entries": broken_line("k# = 1, ")._replace(size=3000),
    "needless-code": Benchmark(
        lambda n: {
            "main.tf": 'variable "a" {\n  type = string\n}\n'
            + n.text('output "o#" {\n  value = [merge({ a = 1 }), var.a != "" ? var.a : "", (var.a == "b") == false]\n}\n')
        },
        "lint --fix --unsafe-fixes --diff",
    ),
    "unused-locals-between-markers": Benchmark(
        lambda n: {"main.tf": "locals {\n" + n.text("  // begin u#\n  u# = 1\n  // end u#\n") + "}\n"}, size=200
    ),
    "nested-wrappers-in-rootform": nested_wrappers("a.rf.hcl", 'rule "a" {\n  as = @\n}\n'),
    "nested-wrappers-in-terraform": nested_wrappers("main.tf", "locals {\n  a = @\n}\n"),
    "nested-wrappers-in-plain-hcl": nested_wrappers("a.hcl", "a = @\n"),
    "broken-line-of-secrets": broken_line('k# = sensitive("a"), '),
}

TIMED = {
    "fmt-plain": Benchmark(generated, "fmt --check"),
    "fmt-rootform": Benchmark(lambda n: generated(n, "--rootform"), "fmt --check"),
    "lint-rootform": Benchmark(lambda n: generated(n, "--rootform")),
    "copied-file": Benchmark(lambda n: {"variables.tf": n.text(MAP_VARIABLE), "copy.tf": n.text(MAP_VARIABLE)}),
    "misspelled-references": Benchmark(lambda n: outputs(n, "var.seting_#")),
    "fixes": Benchmark(lambda n: outputs(n, f"[{FIXABLE_VALUES}]"), "lint --fix"),
    "fixes-as-diff": Benchmark(lambda n: outputs(n, f"[{FIXABLE_VALUES}]"), "lint --diff"),
    "fixes-in-one-value": Benchmark(fixes_in_one_value, "lint --fix"),
    "migrated-calls": COUNTED["migrated-calls"]._replace(size=600),
    "changed-files": COUNTED["changed-files"],
    # These cost much more than the size of their text.
    "copies": Benchmark(copies, size=3000),
    "recorded-instances": Benchmark(recorded_instances, "lint --write-baseline", size=199),
    "validations": Benchmark(validations, size=30),
    "templates": Benchmark(templates, size=30),
    "patterns": Benchmark(patterns, size=150),
    "dependency-cycle": Benchmark(dependency_cycle, size=300),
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


def write(files: Files, directory: str) -> None:
    for name, text in files.items():
        path = Path(directory, name)
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)


def run(command: list[str], directory: str) -> subprocess.CompletedProcess[str]:
    """Runs a command. Its standard error has the results of valgrind and GNU time."""
    done = subprocess.run(command, cwd=directory, capture_output=True, text=True, check=False)
    if done.returncode not in (0, 1):
        sys.exit(f"`{' '.join(command)}` ended with {done.returncode}:\n{done.stderr}")
    return done


def run_on(files: Files, command: list[str]) -> subprocess.CompletedProcess[str]:
    """Runs a command in a new repository with the `files`."""
    with tempfile.TemporaryDirectory() as directory:
        Path(directory, ".git").mkdir()
        write(files, directory)
        return run(command, directory)


def peak_memory(log: str) -> int:
    """Returns the bytes that GNU time has printed."""
    return int(log.splitlines()[-1]) * 1024


def count_fixes(files: Files, command: list[str]) -> int:
    """Returns the number of fixes that a command applies, or else the number that it offers."""
    if "--fix" in command:
        applied = re.search(r"([\d,]+) problems? fixed", run_on(files, command).stderr)
        return int(applied[1].replace(",", "")) if applied else 0

    summary = json.loads(run_on(files, [*command, "--format=json"]).stdout)["summary"]
    return int(summary["fixable"] + summary["unsafely_fixable"])


def measure(program: Path, benchmark: Benchmark, n: Input) -> Measurement:
    files, command = benchmark.files(n), [str(program), *benchmark.arguments(n), "-j1"]
    counts = run_on(files, [*COUNTER, *command]).stderr
    return Measurement(
        instructions=int(re.findall(r"I +refs: +([\d,]+)", counts)[0].replace(",", "")),
        memory=peak_memory(run_on(files, [*MEMORY_METER, *command]).stderr),
        fixes=count_fixes(files, command) if benchmark.has_fixes else 0,
    )


def time_and_memory(program: Path, arguments: list[str], files: Files) -> tuple[float, int]:
    """Returns the seconds of the fastest run, and the highest memory use in bytes."""
    seconds, memory = [], []
    with tempfile.TemporaryDirectory() as directory:
        for number in range(TIMED_RUNS):
            if number == 0 or "--fix" in arguments:
                write(files, directory)

            start = time.perf_counter()
            log = run([*MEMORY_METER, str(program), *arguments], directory).stderr
            seconds.append(time.perf_counter() - start)
            memory.append(peak_memory(log))
    return min(seconds), max(memory)


def print_times(program: Path, benchmarks: dict[str, Benchmark]) -> None:
    print("| input | items | size | time | time per item | memory |\n| --- | ---: | ---: | ---: | ---: | ---: |")
    for name, benchmark in benchmarks.items():
        for size in (benchmark.size, 10 * benchmark.size):
            files = benchmark.files(Input(size))
            seconds, memory = time_and_memory(program, benchmark.arguments(Input(size)), files)
            print(
                f"| `{name}` | {size:,} | {sum(map(len, files.values())) / 1e6:.1f} MB | {seconds * 1e3:,.0f} ms "
                f"| {seconds / size * 1e6:,.1f} µs | {memory / 1e6:.0f} MB |"
            )


def check_instructions(program: Path, benchmarks: dict[str, Benchmark]) -> None:
    schema = json.loads(subprocess.check_output([program, "init", "--schema"]))
    if missing := sorted(set(lists_in(schema, schema)) - set(INPUTS)):
        sys.exit(f"these lists have no input: {', '.join(missing)}")

    def measure_sizes(benchmark: Benchmark) -> list[Measurement]:
        # The first size gives the fixed cost, which is subtracted.
        fixed, *totals = (measure(program, benchmark, Input(1 + factor * benchmark.size)) for factor in (0, 1, 10))
        return [Measurement(m.instructions - fixed.instructions, m.memory, m.fixes - fixed.fixes) for m in totals]

    failures = []
    print("| input | small | large | growth | memory |\n| --- | ---: | ---: | ---: | ---: |")
    with ThreadPoolExecutor(2) as threads:
        for name, (small, large) in zip(benchmarks, threads.map(measure_sizes, benchmarks.values())):
            print(
                f"| `{name}` | {small.instructions / 1e6:,.0f} M | {large.instructions / 1e6:,.0f} M "
                f"| {large.instructions / small.instructions:.1f} | {large.memory / 1e6:.0f} MB |"
            )
            failures += [f"`{name}` {failure}" for failure in find_failures(benchmarks[name], small, large)]

    if failures:
        sys.exit("\n".join(failures))


def find_failures(benchmark: Benchmark, small: Measurement, large: Measurement) -> Iterator[str]:
    if large.instructions > benchmark.max_growth * small.instructions:
        yield f"grows by more than {benchmark.max_growth} times"
    if large.memory > MAX_MEMORY:
        yield f"needs more than {MAX_MEMORY / 1e6:.0f} MB"
    if benchmark.has_fixes and not 0 < 10 * small.fixes <= large.fixes:
        yield f"should have ten times the fixes, but goes from {small.fixes} to {large.fixes}"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", metavar="RF", type=Path)
    parser.add_argument("names", metavar="INPUT", nargs="*", help="measure only these inputs")
    parser.add_argument("--time", action="store_true", help="print time and memory, by default of larger inputs")
    parser.add_argument("--size", type=int, help="the smaller of the two sizes")
    args = parser.parse_intermixed_args()

    defaults = TIMED if args.time else COUNTED
    known = COUNTED | TIMED | defaults
    if unknown := [name for name in args.names if name not in known]:
        parser.error(f"unknown input `{unknown[0]}`: expected one of {', '.join(known)}")

    benchmarks = {name: known[name]._replace(size=args.size or known[name].size) for name in args.names or defaults}
    report = print_times if args.time else check_instructions
    report(args.program.resolve(), benchmarks)


if __name__ == "__main__":
    main()

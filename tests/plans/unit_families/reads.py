"""Generates units that read their values from other files."""

import json
import random

from . import Mistake, Repository

STAGES = ["dev", "prod"]

# The ways to read a value. Each gives a string for the files of `generate`.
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

MISTAKES: list[Mistake] = [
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


def generate(generator: random.Random) -> Repository:
    """Returns a valid repository. The values are read in the shared file, or in a unit."""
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
        files[f"live/{stage}/app/main.tf"] = 'output "done" {\n  value = true\n}\n'
    return Repository(files, [f"live/{stage}/app" for stage in STAGES], MISTAKES)

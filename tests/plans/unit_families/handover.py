"""Generates a unit that depends on what Terragrunt copies, generates, and passes to Terraform as text."""

import random

from . import Mistake, Repository

# Types of variables, each with the inputs that it accepts. `None` stands for a variable without a type.
INPUTS: dict[str | None, list[str]] = {
    None: ['"blue"', "3", "true", '["a", "b"]', "{ a = 1 }", "null"],
    "string": ['"blue"', "1.5", "false", '{ a = ["b"] }', "null"],
    "number": ["3", '"3"', "null"],
    "bool": ["true", '"false"'],
    "any": ['"[1, 2]"', '"1-2"', '"true"', 'jsonencode("blue")', "7", 'toset(["b", "a"])', "{ a = [1] }", "null"],
    "list(string)": ['["a", 1]', '"[1, 2]"', 'toset(["b", "a"])'],
    "map(number)": ['{ a = "1" }', '"{ a = 2 }"'],
}

# The files that may set the variable `winner`, each to its own path.
VARIABLE_FILES = [
    "modules/app/terraform.tfvars",
    "modules/app/b.auto.tfvars",
    "live/app/terraform.tfvars",
    "live/app/a.auto.tfvars",
    "live/app/c.auto.tfvars",
]

EXTRA_ARGUMENTS = [
    'env_vars = { TF_VAR_winner = "env_vars" }',
    'arguments = ["-var", "winner=arguments"]',
    'required_var_files = ["required.tfvars"]',
]

MISTAKES: list[Mistake] = [
    # The copy.
    ("terragrunt.hcl", "modules//app", "modules/app"),
    ("terragrunt.hcl", '["app/.keys"]', "[]"),
    ("terragrunt.hcl", '["app/.keys"]', '[".keys"]'),
    ("terragrunt.hcl", "  include_in_copy", '  exclude_from_copy = ["common"]\n  include_in_copy'),
    ("live/app/legacy.tf", "", None),
    # Generated files.
    ("root.hcl", '"pins.tf"', '"versions.tf"'),
    ("root.hcl", '"pins.tf"', '"generated/pins.tf"'),
    ("root.hcl", '"overwrite"', '"overwrite_terragrunt"'),
    ("root.hcl", '"overwrite"', '"error"'),
    ("root.hcl", "required_providers", "required_provider"),
    ("root.hcl", '  path      = "pins.tf"', '  comment_prefix = "-- "\n  path      = "pins.tf"'),
    # The backend.
    ("root.hcl", "workspace_dir", "workspaces_dir"),
    ("root.hcl", '  generate = { path = "backend.tf", if_exists = "skip" }\n', ""),
    ("app/main.tf", '  backend "local" {}\n', ""),
    ("app/main.tf", "terraform {\n}", 'terraform {\n  backend "local" {}\n}'),
    # Inputs.
    ("terragrunt.hcl", 'color = jsonencode("blue")', 'color = "blue"'),
    ("terragrunt.hcl", 'color = jsonencode("blue")', 'color = ""'),
    ("terragrunt.hcl", '{ team = "shop" }', '{ team = "%%{shop}" }'),
    ("app/main.tf", "  type = map(string)\n", ""),
    # Paths and functions.
    ("root.hcl", 'file("owner.txt")', 'file("note.tftpl")'),
    ("root.hcl", '"../region.hcl"', '"region.hcl"'),
    ("note.tftpl", "upper(name)", 'get_env("STAGE", name)'),
]

PINS = 'terraform {\n  required_providers {\n    terraform = { source = "terraform.io/builtin/terraform" }\n  }\n}\n'

MODULE = """variable "color" {
  type = any
}

variable "tags" {
  type = map(string)
}

variable "note" {}

variable "owner" {}

variable "winner" {}

output "result" {
  value = [var.tags.team, file("${path.module}/.keys/deploy.pub")]
}
"""

# The ways in which the module needs its sibling.
SIBLING_USES = [
    'module "common" {\n  source = "../common"\n}\n',
    'output "banner" {\n  value = file("${path.module}/../common/banner.txt")\n}\n',
]

ROOT = """remote_state {{
  backend = "local"
{generate}  config = {{ workspace_dir = "states" }}
}}

generate "pins" {{
  path      = "pins.tf"
  if_exists = "overwrite"
  contents  = <<-EOT
{pins}EOT
}}

inputs = {{
  owner = "${{file("owner.txt")}}-${{read_terragrunt_config("../region.hcl").locals.region}}"
}}
"""

UNIT = """include "root" {{
  path = find_in_parent_folders("root.hcl")
}}

terraform {{
  source = "../../modules//app"
  include_in_copy = ["app/.keys"]

  extra_arguments "values" {{
    commands = ["plan"]
{arguments}  }}
}}

inputs = {{
  color = jsonencode("blue")
  tags = {{ team = "shop" }}
  note = templatefile("note.tftpl", {{ name = "shop" }})
  winner = {winner}
{inputs}}}
"""


def generate(generator: random.Random) -> Repository:
    """Returns a valid repository with one unit."""
    types = {f"value_{index}": generator.choice(list(INPUTS)) for index in range(6)}
    variables = "".join(
        f'variable "{name}" {{ type = {kind} }}\n' if kind else f'variable "{name}" {{}}\n'
        for name, kind in types.items()
    )
    unit = UNIT.format(
        arguments="".join(f"    {setting}\n" for setting in EXTRA_ARGUMENTS if generator.random() < 0.2),
        winner=generator.choice(['"inputs"', "null"]),
        inputs="".join(f"  {name} = {generator.choice(INPUTS[kind])}\n" for name, kind in types.items()),
    )

    # Either the module has the `backend` block, or `remote_state` generates it.
    backend, generate_backend = generator.choice(
        [('  backend "local" {}\n', ""), ("", '  generate = { path = "backend.tf", if_exists = "skip" }\n')]
    )

    files = {
        "modules/app/main.tf": f"terraform {{\n{backend}}}\n" + MODULE + variables + generator.choice(SIBLING_USES),
        "modules/app/pins.tf": PINS,
        "modules/app/.keys/deploy.pub": "public",
        "modules/common/main.tf": 'output "team" {\n  value = "shop"\n}\n',
        "modules/common/banner.txt": "welcome",
        "live/root.hcl": ROOT.format(generate=generate_backend, pins=PINS),
        "live/region.hcl": 'locals {\n  region = "west"\n}\n',
        "live/owner.txt": "sales",
        "live/app/terragrunt.hcl": unit,
        "live/app/note.tftpl": "for ${upper(name)}",
        "live/app/required.tfvars": 'winner = "required_var_files"\n',
    }
    files |= {path: f'winner = "{path}"\n' for path in VARIABLE_FILES if generator.random() < 0.3}

    # A unit that replaces definitions is listed as not evaluated, so it has no values to compare.
    if generator.random() < 0.1:
        files["modules/app/legacy.tf"] = 'variable "legacy_id" {}\n'
        files["live/app/legacy.tf"] = "# This unit has no legacy ID.\n"
        return Repository(files, ["live/app"], MISTAKES)
    return Repository(files, ["live/app"], MISTAKES, (*types, "color", "tags", "note", "owner", "winner"))

"""Generates a stack of two units, whose values pass through a catalog into their modules."""

import random

from . import Mistake, Repository

MISTAKES: list[Mistake] = [
    # The values.
    ("terragrunt.stack.hcl", "cidr = ", "range = "),
    ("terragrunt.stack.hcl", "0.0/16", "0.0"),
    ("terragrunt.stack.hcl", "tier = ", "size = "),
    ("terragrunt.stack.hcl", '"small"', '"tiny"'),
    ("terragrunt.stack.hcl", "replicas = 2", "replicas = 0"),
    ("terragrunt.stack.hcl", "replicas = 2", 'replicas = "two"'),
    ("terragrunt.stack.hcl", '["a", "b"]', '["a"]'),
    ("terragrunt.stack.hcl", '["a", "b"]', '{ a = "b" }'),
    # The places.
    ("terragrunt.stack.hcl", "units/app", "units/web"),
    ("terragrunt.stack.hcl", 'path   = "network"', 'path   = "base/network"'),
    ("terragrunt.stack.hcl", 'path   = "network"', 'path   = "app"'),
    ("terragrunt.stack.hcl", '"../network"', '"../../network"'),
    ("terragrunt.hcl", "modules//", "modules//old/"),
    ("terragrunt.hcl", '"root.hcl"', '"base.hcl"'),
    ("env.hcl", "", None),
    ("env.hcl", "stage", "name"),
    # The units.
    ("terragrunt.hcl", "values.cidr", "values.range"),
    ("terragrunt.hcl", "  cidr =", "  cidr_block ="),
    ("terragrunt.hcl", "  tier = values.tier\n", ""),
    ("terragrunt.hcl", "outputs.subnet", "outputs.subnets"),
    ("network/terragrunt.hcl", "inputs", 'dependencies {\n  paths = ["../app"]\n}\n\ninputs'),
    # The modules.
    ("app/main.tf", "small = 1", "medium = 1"),
    ("app/main.tf", 'variable "stage" {}', 'variable "stage" {}\n\nvariable "owner" {}'),
]

NETWORK_MODULE = """variable "stage" {}

variable "cidr" {
  type = string
}

output "subnet" {
  value = cidrsubnet(var.cidr, 8, 1)
}
"""

APP_MODULE = """variable "stage" {}

variable "subnet" {}

variable "tier" {}

variable "zones" {
  type = list(string)
}

variable "replicas" {
  type = number

  validation {
    condition     = var.replicas > 0
    error_message = "There must be a replica."
  }
}

output "placement" {
  value = [{ small = 1, large = 4 }[var.tier], var.zones[1]]
}
"""

ROOT = 'inputs = {\n  stage = read_terragrunt_config(find_in_parent_folders("env.hcl")).locals.stage\n}\n'

UNIT_START = """include "root" {{
  path = find_in_parent_folders("root.hcl")
}}

terraform {{
  source = "{root}/modules//{name}"
}}

"""

NETWORK_UNIT = "inputs = {\n  cidr = values.cidr\n}\n"

APP_UNIT = """dependency "network" {{
  config_path  = values.network_path
  mock_outputs = {{ subnet = "10.0.1.0/24" }}
}}

inputs = {{
  subnet = dependency.network.outputs.subnet
  tier = values.tier
  zones = values.zones
  replicas = {replicas}
}}
"""

REPLICAS = ["values.replicas", "try(values.replicas, 1)", 'lookup(values, "replicas", 1)']

UNITS = """unit "network" {{
  source = "{root}/units/network"
  path   = "network"
  values = {{ cidr = {cidr} }}
{setting}}}

unit "app" {{
  source = "{root}/units/app"
  path   = "app"
  values = {{ tier = {tier}, replicas = 2, zones = ["a", "b"], network_path = "../network" }}
{setting}}}
"""

OUTER_STACK = """stack "shop" {
  source = "../../stacks/shop"
  path   = "shop"
  values = { cidr = "10.0.0.0/16", tier = "small" }
}
"""


def generate(generator: random.Random) -> Repository:
    """Returns a valid repository. Its stack has the units itself, or through a nested stack."""
    is_nested = generator.random() < 0.4
    is_hidden = generator.random() < 0.7
    setting = "" if is_hidden else "  no_dot_terragrunt_stack = true\n"

    # A relative path starts where its file is generated.
    stack_depth = 4 if is_nested else 2
    unit_depth = stack_depth + (2 if is_hidden else 1)
    from_stack, from_unit = (
        generator.choice(["${get_repo_root()}", "/".join([".."] * depth)]) for depth in (stack_depth, unit_depth)
    )

    app_unit = APP_UNIT.format(replicas=generator.choice(REPLICAS))
    files = {
        "modules/network/main.tf": NETWORK_MODULE,
        "modules/app/main.tf": APP_MODULE,
        "units/network/terragrunt.hcl": UNIT_START.format(root=from_unit, name="network") + NETWORK_UNIT,
        "units/app/terragrunt.hcl": UNIT_START.format(root=from_unit, name="app") + app_unit,
        "live/root.hcl": ROOT,
        "live/prod/env.hcl": 'locals {\n  stage = "prod"\n}\n',
    }

    cidr, tier = ("values.cidr", "values.tier") if is_nested else ('"10.0.0.0/16"', '"small"')
    units = UNITS.format(root=from_stack, setting=setting, cidr=cidr, tier=tier)
    files["live/prod/terragrunt.stack.hcl"] = OUTER_STACK if is_nested else units
    if is_nested:
        files["stacks/shop/terragrunt.stack.hcl"] = units
    return Repository(files, ["live/prod"], MISTAKES)

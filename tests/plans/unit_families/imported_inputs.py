"""Generates units whose inputs come from other files."""

import random

from . import Mistake, Repository

# The type of each variable, and its value as HCL, YAML and JSON all accept it.
VARIABLES = {
    "replicas": ("number", "3"),
    "is_public": ("bool", "true"),
    "zones": ("list(string)", '["a", "b"]'),
    "ports": ("list(number)", "[80, 443]"),
    "limits": ("map(number)", '{ "cpu": 2 }'),
    "disk": ("object({ size = number })", '{ "size": 20 }'),
}

WRONG_VALUES = [
    ("3", '"three"'),
    ("3", "[3]"),
    ("true", '"yes"'),
    ('["a", "b"]', '"a"'),
    ('["a", "b"]', '{ "a": "b" }'),
    ("443", '"https"'),
    ('"cpu": 2', '"cpu": "two"'),
    ('"size": 20', '"space": 20'),
    ('{ "size": 20 }', "[20]"),
]

YAML = 'yamldecode(file(find_in_parent_folders("stage.yaml")))'
JSON = 'jsondecode(file(find_in_parent_folders("stage.json")))'
READ = 'read_terragrunt_config(find_in_parent_folders("stage.hcl"))'
EXPOSED = 'include "stage" {\n  path = find_in_parent_folders("stage.hcl")\n  expose = true\n}\n'

# The name of a file with the values, the code that a unit needs for it, and the expression for all values.
IMPORTS = [
    ("stage.hcl", f"locals {{\n  stage = {READ}\n}}\n", "local.stage.locals"),
    ("stage.hcl", "", f"{READ}.locals"),
    ("stage.hcl", EXPOSED, "include.stage.locals"),
    ("stage.yaml", f"locals {{\n  stage = {YAML}\n}}\n", "local.stage"),
    ("stage.json", f"locals {{\n  stage = {JSON}\n}}\n", "local.stage"),
]


def values_file(name: str) -> str:
    values = {variable: value for variable, (_, value) in VARIABLES.items()}
    if name.endswith(".hcl"):
        return "locals {\n" + "".join(f"  {key} = {value}\n" for key, value in values.items()) + "}\n"
    if name.endswith(".yaml"):
        return "".join(f"{key}: {value}\n" for key, value in values.items())
    return "{" + ", ".join(f'"{key}": {value}' for key, value in values.items()) + "}\n"


def generate(generator: random.Random) -> Repository:
    """Returns a valid repository. Its unit passes the values one by one, as a whole, or in a `merge`."""
    name, code, values = generator.choice(IMPORTS)
    one_by_one = "{\n" + "".join(f"  {variable} = {values}.{variable}\n" for variable in VARIABLES) + "}"
    inputs = generator.choice([one_by_one, values, f"merge({values}, {{}})"])

    variables = (f'variable "{variable}" {{\n  type = {kind}\n}}\n' for variable, (kind, _) in VARIABLES.items())
    files = {
        f"live/{name}": values_file(name),
        "live/app/terragrunt.hcl": f"{code}inputs = {inputs}\n",
        "live/app/main.tf": "".join(variables),
    }
    mistakes: list[Mistake] = [(name, right, wrong) for right, wrong in WRONG_VALUES]
    return Repository(files, ["live/app"], mistakes)

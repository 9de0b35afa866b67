"""Generates units whose dependencies and inputs are spread over included files."""

import random

from . import Mistake, Repository

DB = 'output "host" {\n  value = "db.test"\n}\n\noutput "ports" {\n  value = [5432]\n}\n'
CACHE = 'output "endpoint" {\n  value = "cache.test"\n}\n'
APP = 'variable "address" {\n  type = string\n}\n\nvariable "ports" {\n  type = list(number)\n}\n'

INPUTS = "inputs = {\n  address = dependency.db.outputs.host\n  ports   = dependency.db.outputs.ports\n}\n"
ON_APP = 'dependencies {\n  paths = ["../app"]\n}\n'
ON_CACHE = 'dependencies {\n  paths = ["../cache"]\n}\n'


def dependency(*settings: str) -> str:
    return 'dependency "db" {\n' + "".join(f"  {setting}\n" for setting in settings) + "}\n"


TO_DB = 'config_path = "../db"'
TO_CACHE = 'config_path = "../cache"'

# A merge strategy, the `dependency` block of the shared file, and the block that takes precedence.
MERGES = [
    ("shallow", dependency(TO_DB), ""),
    ("shallow", "", dependency(TO_DB)),
    ("shallow", dependency(TO_CACHE), dependency(TO_DB)),
    ("deep", dependency(TO_DB), ""),
    ("deep", "", dependency(TO_DB)),
    ("deep", dependency(TO_CACHE), dependency(TO_DB)),
    ("deep", dependency(TO_DB), dependency(TO_DB, 'mock_outputs = { host = "mock" }')),
    (
        "deep",
        dependency(TO_CACHE, "skip_outputs = true", 'mock_outputs = { host = "mock" }'),
        dependency(TO_CACHE, "mock_outputs = { ports = [1] }"),
    ),
]

MISTAKES: list[Mistake] = [
    (".hcl", "outputs.host", "outputs.hots"),
    (".hcl", "outputs.host", "outputs.endpoint"),
    (".hcl", "outputs.ports", "outputs.host"),
    (".hcl", "db.outputs.ports", "db.ports"),
    (".hcl", "dependency.db.outputs.host", "dependency.database.outputs.host"),
    (".hcl", "address =", "adress ="),
    (".hcl", TO_DB, 'config_path = "../database"'),
    (".hcl", TO_DB, TO_CACHE),
    (".hcl", "ports = [1]", 'ports = "none"'),
    (".hcl", '["../cache"]', '["../redis"]'),
    ("db/main.tf", 'output "host"', 'output "hostname"'),
    ("stores.hcl", "# order\n", ON_APP),
    ("app/terragrunt.hcl", '"no_merge"', '"shallow"'),
]


def include(name: str, strategy: str) -> str:
    return f'include "{name}" {{\n  path = "../../_common/{name}.hcl"\n  merge_strategy = "{strategy}"\n}}\n'


def generate(generator: random.Random) -> Repository:
    """Returns a valid repository, in which `app` needs the outputs of `db`."""
    strategy, shared_block, overriding_block = generator.choice(MERGES)

    # A later include overrides an earlier one, just as the unit does.
    parts = {"shared": shared_block, "later": "", "unit": ""}
    parts[generator.choice(["later", "unit"])] += overriding_block
    parts[generator.choice(list(parts))] += INPUTS
    parts[generator.choice(list(parts))] += ON_CACHE

    includes = include("shared", strategy) + include("later", "shallow") + include("unused", "no_merge")
    files = {
        "_common/shared.hcl": parts["shared"],
        "_common/later.hcl": parts["later"],
        "_common/unused.hcl": ON_APP,
        "_common/stores.hcl": "# order\n",
        "live/app/terragrunt.hcl": includes + parts["unit"],
        "live/app/main.tf": APP,
        "live/db/terragrunt.hcl": "",
        "live/db/main.tf": DB,
        "live/cache/terragrunt.hcl": include("stores", "shallow"),
        "live/cache/main.tf": CACHE,
    }

    # A dependency only has outputs once it is applied, and only a run of all units finds each cycle.
    return Repository(files, ["live"], MISTAKES, command=("run", "--all", "--", "apply"))

"""Runs each script in `benches` with a tiny input, so that a change which breaks one fails at once.

Needs the debug build, and the tools that `.ci/run program` installs.
"""

import json
import os
import re
import shlex
import subprocess
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[2]
RF = ROOT / "target/debug/rf"

MODULE = """\
terraform {
  required_providers {
    random = { source = "hashicorp/random" }
  }
}

variable "length" {
  type = number
}

resource "random_string" "suffix" {
  length      = var.length
  min_numeric = 2
}
"""

DIALECT = """\
dialect "cloud" {
  version = "1.0.0"

  provider "hashicorp/aws" {
    version = "= 6.46.0"
  }
}
"""

RULE = """
rule "{name}" {{
  match {{
    type = "{type}"
  }}

  context {{
    as       = rf.context.network
    to       = rf.concept.{to}
    via      = source.{via}
    on_null  = "absent"
    on_empty = "absent"
  }}
}}
"""

# Each command, and a pattern that shows that it has reached its result.
COMMANDS = {
    "compare.sh 10": r"\| `rf lint \.` \|",
    "completion.py {rf} {module}/main.tf": r"without closing brackets: [1-9]",
    "generate.py {empty} --files 2 && {rf} fmt --check {empty} && ls -R {empty}": r"\.tf\n",
    "generate.py {empty} --rootform --files 100 --per-root 10 && {rf} check {empty}": "no problems found",
    "generate_schema.py {empty} --files 2 --declarations 20 && {rf} lint {empty}": "no problems found",
    "growth.py {rf} files.exclude --size 2": r"\| `files.exclude` \|",
    "growth.py {rf} --time fmt-rootform fixes --size 1": r"\| `fixes` \| 10 \|",
    "instructions.py {rf} --only fmt-json": r"\d instructions",
    "mistakes/draw.py {clones} acme/site": r"\+ +length += var\.length",
    "mistakes/replay.py {rf} {clones}/mistakes.jsonl {clones}": r"all +1 of 1",
    "plant.py {rf} {module}": "1 planted, 1 reported",
    "plant_links.py {rf} {dialects}": "via: 2 of 2 reported, 2 stopped",
    "plant_values.py {rf} target/tools/plugins {module} --count 1": r"provider random +[1-9]",
    "server.py --rf {rf} --modules 2 --keys 10": r"median: \d",
}


@pytest.fixture(scope="module")
def clones(tmp_path_factory):
    """Returns a directory with one repository, whose last commit repairs a typo, and with a list of that mistake."""
    directory = tmp_path_factory.mktemp("clones")
    clone = directory / "acme+site"
    clone.mkdir()

    def git(*args):
        command = ["git", "-c", "user.name=test", "-c", "user.email=test@localhost", *args]
        # `draw.py` only takes the commits of certain years.
        environment = os.environ | {"GIT_COMMITTER_DATE": "2024-01-01T00:00:00Z"}
        return subprocess.check_output(command, cwd=clone, env=environment, text=True).strip()

    git("init", "--quiet")
    for text, subject in [(MODULE.replace("var.length", "var.lenght"), "Add a suffix"), (MODULE, "Fix a typo")]:
        (clone / "main.tf").write_text(text)
        git("add", ".")
        git("commit", "--message", subject)

    place = {"repo": "acme/site", "commit": git("rev-parse", "HEAD"), "file": "main.tf", "lines": [12]}
    (directory / "mistakes.jsonl").write_text(json.dumps(place | {"class": "names", "what": "a typo"}))
    return directory


@pytest.fixture(scope="module")
def dialects(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Returns a directory with one dialect, in which neither type has the `via` of the other link."""
    directory = tmp_path_factory.mktemp("dialects")
    (directory / "cloud").mkdir()
    subnet = RULE.format(name="range", type="aws_subnet", to="virtual-network", via="vpc_id")
    server = RULE.format(name="server", type="aws_instance", to="subnet", via="subnet_id")
    (directory / "cloud/dialect.rf.hcl").write_text(DIALECT + subnet + server)
    return directory


@pytest.mark.parametrize("command", COMMANDS)
def test_a_script_reaches_its_result(command, clones, dialects, tmp_path):
    paths = {"rf": RF, "clones": clones, "dialects": dialects, "module": clones / "acme+site", "empty": tmp_path}
    line = "benches/" + command.format_map({name: shlex.quote(str(path)) for name, path in paths.items()})
    environment = os.environ | {"RF": str(RF), "CHECKPOINT_DISABLE": "1"}

    done = subprocess.run(["bash", "-c", line], cwd=ROOT, env=environment, capture_output=True, text=True, check=False)

    output = done.stdout + done.stderr
    assert done.returncode == 0, output
    assert re.search(COMMANDS[command], output), output


def test_each_script_has_a_command():
    files = [path for path in (ROOT / "benches").rglob("*") if path.is_file()]
    scripts = {path for path in files if path.read_bytes().startswith(b"#!")}
    assert scripts == {ROOT / "benches" / command.split()[0] for command in COMMANDS}

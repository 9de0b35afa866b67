#!/usr/bin/env -S python3 -B
"""Compares the values that `rf eval` knows with those of `terraform console`, for generated configurations and calls."""

import argparse
import json
import os
import re
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path
from typing import Any

from calls import Calls
from compare import WORKERS, run
from generate import TEST_FILE, Configuration, Run

CALLS_AT_ONCE = 500

DECLARATION = re.compile(
    r'^(?:variable "(?P<var>\w+)"|module "(?P<module>\w+)"|locals \{\s+(?P<local>\w+))', re.MULTILINE
)


def addresses(directory: Path) -> list[str]:
    """Returns the variables, local values and calls of the root module."""
    text = "\n".join(path.read_text() for path in sorted(directory.glob("*.tf")))
    return [f"{found.lastgroup}.{found.group(str(found.lastgroup))}" for found in DECLARATION.finditer(text)]


def known_values(program: Path, directory: Path, one: Run) -> dict[str, Any]:
    """Returns the values of which `rf` shows all parts."""
    flags = [f"-{flag}" if flag.startswith("-") else flag for flag in one.flags]
    values = {}
    for address in addresses(directory):
        command = [str(program), "eval", "--format=json", f"--workspace={one.workspace}", *flags, address]
        output = run(command, directory, statuses=(0, 1, 2)).stdout
        for result in json.loads(output)["results"] if output else []:
            if not result["unknown"] and not result["hidden"]:
                values[address] = result["value"]
    return values


def real_values(directory: Path, flags: list[str], workspace: str, wanted: list[str]) -> dict[str, Any] | None:
    """Returns `None` if the plan fails."""
    entries = ", ".join(f'"{address}" = {address}' for address in wanted)
    done = subprocess.run(
        ["terraform", "console", "-plan", "-no-color", *flags],
        input=f"jsonencode({{{entries}}})\n",
        cwd=directory,
        env=os.environ | {"CHECKPOINT_DISABLE": "1", "TF_WORKSPACE": workspace},
        capture_output=True,
        text=True,
        timeout=60,
        check=False,
    )
    if done.returncode != 0 or "Error: " in done.stdout + done.stderr:
        return None
    # The console prints the string as HCL, which doubles the first character of `${` and `%{`.
    line = done.stdout.splitlines()[-1].replace("$${", "${").replace("%%{", "%{")
    return dict(json.loads(json.loads(line))) if line.startswith('"') else dict.fromkeys(wanted, line)


def compare(options: argparse.Namespace, index: int) -> tuple[int, list[str]]:
    """Returns the number of compared values, and a description of each difference."""
    configuration = Configuration(f"{options.seed}/{index}")
    compared, differences = 0, []
    with tempfile.TemporaryDirectory(prefix=f"console-{index}-") as name:
        directory = Path(name)
        configuration.write(directory)
        (directory / TEST_FILE).unlink(missing_ok=True)
        run(["terraform", "get"], directory, statuses=(0,))

        for one in configuration.runs:
            known = known_values(options.rf.resolve(), directory, one)
            for address, real in (real_values(directory, one.flags, one.workspace, list(known)) or {}).items():
                compared += 1
                if real != known[address]:
                    differences.append(f"{index}: {address} is {known[address]!r}, but should be {real!r}")
    return compared, differences


def compare_calls(options: argparse.Namespace, index: int) -> tuple[int, list[str]]:
    """Like `compare`, for random calls. A call that fails must fail in both programs, but is not counted."""
    generator = Calls(f"{options.seed}/{index}")
    calls = [generator.call() for _ in range(CALLS_AT_ONCE)]
    with tempfile.TemporaryDirectory(prefix=f"calls-{index}-") as name:
        directory = Path(name)
        lines = "".join(f'try(jsonencode({call}), "fails"),\n' for call in calls)
        (directory / "main.tf").write_text(f'output "all" {{ value = local.all }}\nlocals {{\nall = [{lines}]\n}}\n')
        output = run([str(options.rf.resolve()), "eval", "--format=json", "local.all"], directory, statuses=(0,))
        real = real_values(directory, [], "default", ["local.all"])
    assert real, "Terraform rejects the calls"

    rows = zip(calls, json.loads(output.stdout)["results"][0]["value"], real["local.all"], strict=True)
    known = [(call, ours, theirs) for call, ours, theirs in rows if ours is not None]
    differences = [f"{call} is {ours}, but should be {theirs}" for call, ours, theirs in known if ours != theirs]
    return sum(ours != "fails" for _, ours, _ in known), differences


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("rf", type=Path, help="path of the program")
    parser.add_argument("--count", type=int, default=60, help="number of configurations")
    parser.add_argument("--calls", type=int, default=8000, help="number of random calls")
    parser.add_argument("--seed", type=int, default=0)
    options = parser.parse_args()

    with ThreadPoolExecutor(WORKERS) as pool:
        results = list(pool.map(partial(compare, options), range(options.count)))
        results += pool.map(partial(compare_calls, options), range(options.calls // CALLS_AT_ONCE))
    compared = sum(count for count, _ in results)
    differences = [line for _, lines in results for line in lines]
    print(*differences, f"different: {len(differences)} of {compared} values", sep="\n")
    return int(bool(differences) or compared == 0)


if __name__ == "__main__":
    sys.exit(main())

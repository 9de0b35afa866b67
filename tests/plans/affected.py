#!/usr/bin/env -S python3 -B
"""Changes one file of generated repositories, and checks that the recipe of the manual lists each root whose real
`terraform plan` or `terragrunt render` differs."""

import argparse
import json
import os
import random
import subprocess
import sys
import tempfile
import textwrap
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path
from typing import NamedTuple

from compare import WORKERS, run

MANUAL = Path(__file__).resolve().parents[2] / "docs" / "ci.md"

# Each file has this text in a value, and a change replaces it.
MARKER = "before"

# The ways to read a file. `UP` leads to the top of the repository, and `FILE` is a name in `DIR`.
TERRAFORM_READS = [
    'file("${path.module}/UP/DIR/FILE")',
    'file("UP/DIR/FILE")',
    'filemd5("${path.root}/UP/DIR/${var.name}")',
    'file(format("%s/UP/DIR/%s", path.module, var.name))',
    'file(join("/", [local.top, "DIR", var.name]))',
    'file("${dirname(abspath("${local.top}/x"))}/DIR/FILE")',
    'file("${var.directory}/${var.name}")',
    'file(var.name == "" ? "none" : "${local.top}/DIR/FILE")',
    '[for name in fileset(local.top, "DIR/**") : file("${local.top}/${name}")]',
    '[for name in fileset(var.directory, "*") : file("${var.directory}/${name}")]',
    'templatefile("${local.top}/texts/DIR.tpl", { top = local.top, name = var.name })',
    'file("${local.top}/${jsondecode(file("${local.top}/texts/index.json")).DIR}")',
]
TERRAGRUNT_READS = [
    'file("${get_repo_root()}/DIR/FILE")',
    'file(find_in_parent_folders("DIR/FILE"))',
    'file("${get_terragrunt_dir()}/UP/DIR/${get_env("UNSET", "FILE")}")',
    'read_terragrunt_config(find_in_parent_folders("shared.hcl")).locals',
    'read_terragrunt_config("${get_repo_root()}/live/${get_env("UNSET", "shared")}.hcl").locals',
    'read_tfvars_file("${get_repo_root()}/live/${get_env("UNSET", "prod")}.tfvars")',
    'run_cmd("--terragrunt-quiet", "cat", "${get_repo_root()}/DIR/FILE")',
]
SOURCES = ['"UP/lib/NAME"', '"${local.library}/NAME"', 'format("%s/NAME", local.library)']


class Job(NamedTuple):
    """An entry of the matrix."""

    root: str
    environment: str


class Repository:
    """Two root modules, two libraries and a Terragrunt unit that read the same data.

    One root may call the other, and a root may take a required variable from a second variable file.
    """

    def __init__(self, seed: str) -> None:
        self.random = random.Random(seed)
        self.name = self.random.choice(["a.json", "notes.md", "key"])
        self.roots = ["apps/web", self.random.choice(["apps/db", ".deploy/db"]), "live/unit"]
        self.files = {"texts/index.json": json.dumps({name: f"{name}/{self.name}" for name in ("one", "two")})}
        for directory in ("one", "two"):
            self.files[f"{directory}/{self.name}"] = MARKER
            self.files[f"texts/{directory}.tpl"] = MARKER + '${file("${top}/' + directory + '/${name}")}'

        self.add_module("lib/inner", None)
        self.add_module("lib/outer", "inner")
        # The variable files with which each root module is planned. The first one names its environment.
        self.variable_files: dict[str, list[str]] = {}
        self.add_root(self.roots[0])
        if self.random.random() < 0.3:
            self.add_called_root(self.roots[1], caller=self.roots[0])
        else:
            self.add_root(self.roots[1])

        self.files["live/prod.tfvars"] = f'tag = "{MARKER}"\n'
        self.files["live/shared.hcl"] = f'locals {{\n  a = ["{MARKER}", {self.fill(TERRAGRUNT_READS[:2])}]\n}}\n'
        self.files["live/root.hcl"] = f'inputs = {{ a = ["{MARKER}", {self.fill(TERRAGRUNT_READS)}] }}\n'
        self.files["live/unit/terragrunt.hcl"] = (
            'include "root" {\n  path = find_in_parent_folders("root.hcl")\n}\n'
            f'inputs = {{ b = ["{MARKER}", {self.fill(TERRAGRUNT_READS)}] }}\n'
        )

    def fill(self, forms: list[str]) -> str:
        form = self.random.choice(forms).replace("UP", "../..")
        return form.replace("DIR", self.random.choice(["one", "two"])).replace("FILE", self.name)

    def add_module(self, directory: str, called: str | None) -> None:
        lines = [f'variable "{name}" {{ default = "" }}' for name in ("name", "directory", "tag")]
        lines.append(self.fill(['locals {\n  top = "${path.module}/UP"\n  library = "UP/lib"\n}']))
        lines.append(f'output "own" {{ value = ["{MARKER}", var.tag, {self.fill(TERRAFORM_READS)}] }}')
        if called:
            source = self.fill(SOURCES).replace("NAME", called)
            lines.append(f'module "m" {{\n  source = {source}\n  name = var.name\n  directory = var.directory\n}}')
            lines.append('output "called" { value = module.m }')
        self.files[f"{directory}/main.tf"] = "\n".join(lines) + "\n"

    def add_root(self, root: str) -> None:
        self.add_module(root, self.random.choice([None, "inner", "outer"]))
        self.files[f"{root}/env/prod.tfvars"] = self.fill([f'name = "FILE"\ndirectory = "UP/DIR"\ntag = "{MARKER}"\n'])
        self.variable_files[root] = ["env/prod.tfvars"]

        layer = self.random.choice([None, "images.tfvars", "env/release.tfvars", f"../{Path(root).name}.tfvars"])
        if layer:
            self.files[f"{root}/image.tf"] = 'variable "image" {}\noutput "image" { value = var.image }\n'
            self.files[os.path.normpath(f"{root}/{layer}")] = f'image = "{MARKER}"\n'
            self.variable_files[root].append(layer)

    def add_called_root(self, root: str, caller: str) -> None:
        """Only its provider and its lock file show that it is a root."""
        self.files[f"{root}/main.tf"] = f'provider "terraform" {{}}\noutput "own" {{ value = "{MARKER}" }}\n'
        self.files[f"{root}/.terraform.lock.hcl"] = "# Built-in providers are not locked.\n"
        self.files[f"{caller}/peer.tf"] = f'module "peer" {{ source = "../../{root}" }}\n'
        self.variable_files[root] = []

    def file_to_change(self) -> str:
        """Prefers data, which has the most ways to be read, and the rarer kinds of roots."""
        paths = [path for path, text in self.files.items() if MARKER in text]

        def weight(path: str) -> int:
            is_rare = self.files[path].startswith(("image", "provider"))
            return 5 if self.name in path or is_rare else 1

        return self.random.choices(paths, [weight(path) for path in paths])[0]

    def job(self, root: str) -> Job:
        """Returns the job that plans a root."""
        if root not in self.variable_files:
            return Job(root, Path(root).name)
        files = self.variable_files[root]
        return Job(root, files[0].removesuffix(".tfvars") if files else "default")


def git(directory: Path, *arguments: str) -> None:
    run(["git", "-c", "user.name=rf", "-c", "user.email=rf@example.com", *arguments], directory, statuses=(0,))


def real_result(root: Path, variable_files: list[str]) -> str:
    if (root / "terragrunt.hcl").exists():
        return run(["terragrunt", "render", "--json"], root, statuses=(0,)).stdout
    if not (root / ".terraform").exists():
        run(["terraform", "get"], root, statuses=(0,))
    flags = [f"-var-file={path}" for path in variable_files]
    return run(["terraform", "plan", "-no-color", "-lock=false", *flags], root, statuses=(0,)).stdout


def listed_jobs(program: Path, directory: Path, base: str) -> set[Job] | None:
    """Runs the recipe as GitHub does. Returns `None` if it fails."""
    script = textwrap.dedent(MANUAL.read_text().split("run: |\n")[1].split("\n  plan:")[0])
    with tempfile.TemporaryDirectory() as scratch:
        output = Path(scratch, "output")
        Path(scratch, "rf").symlink_to(program)
        variables = {"GITHUB_BASE_REF": base, "GITHUB_OUTPUT": str(output), "RUNNER_TEMP": scratch}
        environment = os.environ | variables | {"PATH": scratch + os.pathsep + os.environ["PATH"]}
        command = ["bash", "-eo", "pipefail", "-c", script]
        if subprocess.run(command, cwd=directory, env=environment, capture_output=True, check=False).returncode:
            return None
        return {Job(job["path"], job["name"]) for job in json.loads(output.read_text().removeprefix("matrix="))}


def compare(options: argparse.Namespace, index: int) -> tuple[set[Job], set[Job]]:
    """Returns the jobs whose results differ, and those that are listed."""
    repository = Repository(f"{options.seed}/{index}")
    with tempfile.TemporaryDirectory(prefix=f"affected-{index}-") as name:
        top = Path(name)
        for path, text in repository.files.items():
            (top / path).parent.mkdir(parents=True, exist_ok=True)
            (top / path).write_text(text)
        git(top, "init")
        git(top, "add", ".")
        git(top, "commit", "-m", "base")
        git(top, "update-ref", "refs/remotes/origin/main", "HEAD")

        def results() -> dict[str, str]:
            return {root: real_result(top / root, repository.variable_files.get(root, [])) for root in repository.roots}

        before = results()

        changed = repository.file_to_change()
        (top / changed).write_text(repository.files[changed].replace(MARKER, "after"))
        git(top, "commit", "-am", "change")
        different = {repository.job(root) for root, result in results().items() if result != before[root]}

        start = top / repository.random.choice([".", "apps"])
        listed = listed_jobs(options.rf.resolve(), start, "main")
        assert listed is not None, "the recipe fails"
        assert listed_jobs(options.rf.resolve(), start, "unfetched") is None, "the recipe passes without its base"
    for job in different - listed:
        print(f"{index}: `{changed}` changes `{job.environment}` of `{job.root}`, which is not listed")
    return different, listed


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("rf", type=Path, help="path of the program")
    parser.add_argument("--count", type=int, default=20, help="number of repositories")
    parser.add_argument("--seed", type=int, default=0)
    options = parser.parse_args()

    with ThreadPoolExecutor(WORKERS) as pool:
        results = list(pool.map(partial(compare, options), range(options.count)))
    changed = sum(len(different) for different, _ in results)
    missed = sum(len(different - listed) for different, listed in results)
    needless = sum(len(listed - different) for different, listed in results)
    print(f"missed: {missed} of {changed} changed roots; {needless} more are listed")
    return int(missed > 0 or changed == 0)


if __name__ == "__main__":
    sys.exit(main())

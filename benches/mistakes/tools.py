"""Runs `rf lint`, `terraform validate` and `tflint` on a commit, and returns their diagnostics in a common form."""

import hashlib
import json
import os
import posixpath
import re
import subprocess
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import offline

ADVICE_GROUPS = ("style", "pedantic")
# These come and go with any edit of a line, and do not describe the mistake in it.
INCIDENTAL_LINTS = ("unused-definition", "deprecated-attribute", "deprecated-block", "legacy-index")
# The other rules of the default preset are about style, or about unused or deprecated names.
TFLINT_MISTAKES = ("terraform_empty_list_equality", "terraform_map_duplicate_keys")

Json = dict[str, Any]


@dataclass(frozen=True)
class Diagnostic:
    """A diagnostic that is not advice."""

    path: str
    message: str
    # The files and lines that the diagnostic points at.
    places: frozenset[tuple[str, int]]
    # Whether the tool may have skipped other checks because of it.
    is_fatal: bool = False


@dataclass(frozen=True)
class Copy:
    """The temporary copy of a commit, and the module in it that is checked."""

    root: Path
    module: str
    # The day of the repair, which limits the version of the provider.
    day: str

    def run(self, command: str, cache: Path | None, config: str = "") -> str:
        """Returns the output of a command that runs in the module without a network, or the cached output."""
        paths = [path for path in self.root.rglob("*.tf") if path.is_file()]
        files = {str(path.relative_to(self.root)): path.read_text() for path in paths}
        key = hashlib.sha256(json.dumps([command, config, self.module, files], sort_keys=True).encode()).hexdigest()
        answer = (cache or self.root) / key
        if not answer.exists():
            (self.root / ".terraformrc").write_text(config)
            # `GOGC` spends memory to make the large providers start faster.
            env = {"PATH": os.environ["PATH"], "HOME": str(self.root), "CHECKPOINT_DISABLE": "1", "GOGC": "400"}
            arguments = ["unshare", "--map-root-user", "--net", *command.split()]
            done = subprocess.run(arguments, cwd=self.root / self.module, env=env, capture_output=True, check=False)
            if not done.stdout:
                raise RuntimeError(f"{command} in {self.module}: {done.stderr.decode().strip()}")
            answer.write_bytes(done.stdout.replace(bytes(self.root), b"."))
        return answer.read_text()

    def diagnostic(self, message: str, span: Json | None, is_fatal: bool) -> Diagnostic:
        """Converts a diagnostic of HCL. One at the start of a block or of a multi-line value covers all of it."""
        # A line number in a message would make it look as if the repair removed it.
        message = re.sub(r"(?<=\.tf):[\d,-]+", "", message)
        if not span:
            return Diagnostic("", message, frozenset(), is_fatal)
        path = posixpath.normpath(posixpath.join(self.module, span["filename"]))
        first = span["start"]["line"]
        last = span["end"]["line"]
        if (self.root / path).is_file():
            rest = "\n".join((self.root / path).read_text(errors="replace").split("\n")[first - 1 :])
            if block := re.match(r"( *)\S.*[{[(] *\n(?:.*\n)*?\1[})\]]", rest):
                last = max(last, first + block[0].count("\n"))
        return Diagnostic(path, message, frozenset((path, line) for line in range(first, last + 1)), is_fatal)


def rf(program: Path, flags: list[str], copy: Copy) -> list[Diagnostic]:
    command = [str(program), "lint", "--no-config", "--no-ignore", "--format", "json", *flags, copy.module]
    done = subprocess.run(command, cwd=copy.root, capture_output=True, timeout=300, check=False)
    if done.returncode not in (0, 1):
        raise RuntimeError(f"rf on {copy.module}: {done.stderr.decode().strip()}")
    diagnostics = []
    for found in json.loads(done.stdout)["diagnostics"]:
        if found["group"] not in ADVICE_GROUPS and found["lint"] not in INCIDENTAL_LINTS:
            places = frozenset((at["path"], at["span"]["start"]["line"]) for at in [found, *found["related"]])
            diagnostics.append(Diagnostic(found["path"], f"{found['lint']}: {found['message']}", places))
    return diagnostics


def validate(plugins: Path, cache: Path | None, copy: Copy) -> list[Diagnostic]:
    """Returns the diagnostics of `init` and of `validate`, which reports syntax errors even if `init` fails."""
    offline.prepare(copy.root)
    config = offline.provider_overrides(plugins, copy.root / copy.module, copy.day)
    # `init` is quick, and `validate` needs the files that it writes, so it is not cached.
    log = copy.run("terraform init -backend=false -plugin-dir . -json", None, config)
    reports = [event["diagnostic"] for event in map(json.loads, log.splitlines()) if "diagnostic" in event]
    reports += json.loads(copy.run("terraform validate -no-tests -json", cache, config))["diagnostics"]
    diagnostics = []
    for found in reports:
        is_error = found["severity"] == "error"
        is_advice = not is_error and "deprecated" in found["summary"].lower()
        if not is_advice and found["summary"] != "Module not installed":
            diagnostics.append(copy.diagnostic(f"{found['summary']}: {found['detail']}", found.get("range"), is_error))
    return list(dict.fromkeys(diagnostics))


def tflint(cache: Path | None, copy: Copy) -> list[Diagnostic]:
    """Returns the errors that stop `tflint`, and the issues of its bundled rules."""
    offline.hide_workspace(copy.root)
    answer = json.loads(copy.run(f"tflint --config {os.devnull} --format json", cache))
    errors = [copy.diagnostic(found["message"], found.get("range"), True) for found in answer["errors"]]
    issues = [found for found in answer["issues"] if found["rule"]["name"] in TFLINT_MISTAKES]
    return errors + [copy.diagnostic(found["message"], found["range"], False) for found in issues]

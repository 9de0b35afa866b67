#!/usr/bin/env python3
"""Plants mistakes in the resources of Terraform modules, and counts how many of those that `terraform validate`
rejects are reported by `rf lint`. Each module must use one provider, and call no other module.

`rf` gets the module with one mistake at a time: once locked to the release that `validate` has, and once with its
constraints and its lock file as they are. `validate` is slow, and skips what depends on a failed resource.
So it gets the unchanged module and many changed resources under new names, on which nothing depends."""

import argparse
import hashlib
import json
import os
import random
import re
import shutil
import subprocess
import tempfile
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

Json = dict[str, Any]
LOCK = ".terraform.lock.hcl"
PER_RUN = 60  # Mistakes that one run of `validate` judges.
NOT_CODE = re.compile(r'"(?:\\.|\$\{[^}]*\}|[^"\\\n])*"|(?:#|//)[^\n]*|/\*.*?\*/|<<-?(\w+)\n.*?\n\s*\1\b', re.DOTALL)
HEADER = re.compile(r'(resource|data)\s+"(\w+)"\s+"[\w-]+"\s*\{[^}]*$')
# The other rules of the default preset are about style, or about unused or deprecated names.
TFLINT_MISTAKES = ("terraform_empty_list_equality", "terraform_map_duplicate_keys")
SAMPLES = {"string": '"example"', "number": "1", "bool": "true"}


@dataclass(frozen=True)
class Mistake:
    kind: str
    file: str
    resource: range  # Lines, counted from 0.
    place: str
    lines: range
    replacement: tuple[str, ...]

    def apply(self, lines: list[str], part: range) -> list[str]:
        return [*lines[part.start : self.lines.start], *self.replacement, *lines[self.lines.stop : part.stop]]


@dataclass
class Terraform:
    plugins: Path
    cache: Path
    scratch: Path
    locks: dict[str, str] = field(default_factory=dict)

    def ask(self, command: str, module: Path, files: dict[str, str]) -> Json:
        """Runs a command in a copy of the module, unless the cache has the answer. Runs `init` once per provider."""
        files = unconstrained(files)
        key = hashlib.sha256(json.dumps(files, sort_keys=True).encode()).hexdigest()
        answer, provider = self.cache / f"{key}.{command.split()[0]}", provider_of(files)
        if not answer.exists() or provider not in self.locks:
            copy = write_copy(module, files, self.scratch / "terraform")
            lock = copy / LOCK
            env = os.environ | {"CHECKPOINT_DISABLE": "1", "TF_DATA_DIR": str(self.scratch / "data" / provider)}
            if provider not in self.locks:
                init = ["terraform", "init", "-backend=false", "-plugin-dir", str(self.plugins)]
                subprocess.run(init, check=True, cwd=copy, env=env, stdout=subprocess.DEVNULL)
                self.locks[provider] = lock.read_text()
            lock.write_text(self.locks[provider])
            arguments = ["terraform", *command.split(), "-json"]
            run = subprocess.run(arguments, check=False, cwd=copy, env=env, stdout=subprocess.PIPE)
            answer.write_text(json.dumps(json.loads(run.stdout)))
        return dict(json.loads(answer.read_text()))


def provider_of(files: dict[str, str]) -> str:
    return str(re.findall(r'source\s*=\s*"hashicorp/(\w+)"', "".join(files.values()))[0])


def unconstrained(files: dict[str, str]) -> dict[str, str]:
    """Returns the files without the lock file, and with constraints for providers that allow any release."""

    def relax(entry: re.Match[str]) -> str:
        return re.sub(r'(version\s*=\s*)"[^"]*"', r'\1">= 0"', entry.group())

    requirement = r'\{[^{}]*source\s*=\s*"hashicorp/\w+"[^{}]*\}'
    return {name: re.sub(requirement, relax, text) for name, text in files.items() if name != LOCK}


def write_copy(module: Path, files: dict[str, str], copy: Path) -> Path:
    shutil.rmtree(copy, ignore_errors=True)
    shutil.copytree(module, copy, ignore=shutil.ignore_patterns(".terraform*", "*.tf"))
    for name, text in files.items():
        (copy / name).write_text(text)
    return copy


def lint(program: Path, module: Path, files: dict[str, str], scratch: Path) -> Json:
    command = [str(program), "lint", "--no-config", "--format", "json"]
    run = subprocess.run(command, check=False, cwd=write_copy(module, files, scratch / "rf"), capture_output=True)
    return dict(json.loads(run.stdout))


def items(code: list[str], body: range) -> Iterator[range]:
    """Splits lines without strings and comments into arguments and blocks."""
    start, depth = body.start, 0
    for at in body:
        depth += sum(map(code[at].count, "{[(")) - sum(map(code[at].count, "}])"))
        if depth == 0:
            yield range(start, at + 1)
            start = at + 1


def wrong_values(value: str, kind: object, rng: random.Random) -> dict[str, str]:
    """Returns changed values by the kind of change. In a list of strings, the first one is changed."""
    if found := re.match(r'(\[?\s*")([^"$%\\]+)("(?:,.*|\s*\].*)?)$', value):
        before, text, after = found.groups()
        at = rng.randrange(len(text))
        texts = {
            "misspell": text[:at] + rng.choice(["", text[at] * 2, "q"]) + text[at + 1 :],
            "change case": text.upper() if text.islower() else text.lower(),
            "long string": text + "a" * rng.choice([70, 300, 5000]),
            "odd character": text[:at] + rng.choice(" !*/_.@é") + text[at:],
            "empty string": "",
            "other word": rng.choice(["standard-plus", "Automatic", "LEGACY_MODE"]),
        }
        return {name: before + new + after for name, new in texts.items() if new != text}
    if value.isdigit():
        return {"huge number": rng.choice(["99999", "999999999"]), "negative number": rng.choice(["-1", "-50"])}
    strings = ['""', '"example"', '"Not valid!"', f'"{"a" * 300}"']
    literals = {"string": strings, "number": ["-1", "999999999"]}.get(str(kind))
    return {"literal for expression": rng.choice(literals)} if literals else {}


def changes(
    lines: list[str], code: list[str], block: range, schema: Json, path: str, rng: random.Random
) -> Iterator[tuple[str, str, range, list[str]]]:
    """Yields the kind, the place, the old lines and the new lines of possible changes in a block."""
    arguments, blocks, present = schema.get("attributes", {}), schema.get("block_types", {}), set()
    for item in items(code, block[1:-1]):
        if not (found := re.match(r'\s*(?:dynamic\s+"?)?(\w+)"?\s*([={])\s*(.*?)\s*(?:\s#.*)?$', lines[item.start])):
            continue
        name, sign, value = found.groups()
        place = f"{path}.{name}"
        present.add(name)
        if sign == "=" and name in arguments and not value.startswith("<<"):
            if arguments[name].get("optional"):
                yield "remove argument", place, item, []
            for kind, new in wrong_values(value, arguments[name].get("type"), rng).items():
                yield kind, place, item[:1] if value[0] == "[" else item, [f"{name} = {new}"]
        elif name in blocks and code[item.start].split()[0] != "dynamic":
            if not blocks[name].get("min_items"):
                yield "remove block", place, item, []
            yield "repeat block", place, item, lines[item.start : item.stop] * 2
            if len(item) > 1:
                yield from changes(lines, code, item, blocks[name]["block"], place, rng)
    for name, argument in arguments.items():
        kind = argument.get("type")
        sample = '["example"]' if kind in (["list", "string"], ["set", "string"]) else SAMPLES.get(str(kind))
        if sample and argument.get("optional") and name not in present and name != "id":
            yield "add argument", f"{path}.{name}", range(block[-1], block[-1]), [f"{name} = {sample}"]


def possible_mistakes(files: dict[str, str], schemas: Json, rng: random.Random) -> list[Mistake]:
    """Returns the mistakes in a random order, in which the kinds take turns."""
    mistakes = []
    for file, text in files.items():
        masked = NOT_CODE.sub(lambda found: "(" + "\n" * found.group().count("\n") + ")", text)
        lines, code = text.split("\n"), masked.split("\n")
        for block in items(code, range(len(code))):
            if header := HEADER.match(lines[block.start]):
                group, prefix = ("data_source", "data.") if header[1] == "data" else ("resource", "")
                schema = schemas[f"{group}_schemas"][header[2]]["block"]
                for kind, place, old, new in changes(lines, code, block, schema, prefix + header[2], rng):
                    mistakes.append(Mistake(kind, file, block, place, old, tuple(new)))
    rng.shuffle(mistakes)
    kinds = sorted({mistake.kind for mistake in mistakes})
    turns = {each: turn for kind in kinds for turn, each in enumerate(m for m in mistakes if m.kind == kind)}
    return sorted(mistakes, key=turns.__getitem__)


def plant(files: dict[str, str], mistakes: list[Mistake]) -> dict[str, str]:
    """Returns a new file for each mistake, with the changed resource under a new name."""
    planted = {}
    for number, mistake in enumerate(mistakes):
        text = "\n".join(mistake.apply(files[mistake.file].split("\n"), mistake.resource))
        planted[f"planted_{number}.tf"] = re.sub(r'"\s*\{', f'_planted_{number}" {{', text, count=1) + "\n"
    return planted


def judge(terraform: Terraform, module: Path, files: dict[str, str], planted: dict[str, str]) -> list[list[str]]:
    """Returns the errors of `validate` for each planted file."""
    errors: dict[str, list[str]] = {name: [] for name in planted}
    for found in terraform.ask("validate", module, files | planted)["diagnostics"]:
        if found["severity"] == "error":
            message = " ".join(f"{found['summary']}: {found['detail']}".split())
            if found.get("range", {}).get("filename") not in errors:
                raise SystemExit(f"{module.name}: error outside the planted resources: {message}")
            errors[found["range"]["filename"]].append(message)
    return list(errors.values())


def tflint_files(module: Path, files: dict[str, str], scratch: Path) -> set[str]:
    """Returns the files in which the bundled rules of `tflint` report a mistake."""
    command = ["tflint", "--config", os.devnull, "--format", "json"]
    run = subprocess.run(command, check=False, cwd=write_copy(module, files, scratch / "tflint"), capture_output=True)
    answer = json.loads(run.stdout)
    if answer["errors"]:
        raise SystemExit(f"{module.name}: `tflint` stopped: {answer['errors'][0]['message']}")
    return {found["range"]["filename"] for found in answer["issues"] if found["rule"]["name"] in TFLINT_MISTAKES}


def new_reports(before: Json, after: Json, mistake: Mistake) -> list[Json]:
    """Returns what `rf` reports in the changed resource, and did not report there before."""

    def inside(reports: list[Json], growth: int) -> list[Json]:
        lines = range(mistake.resource.start + 1, mistake.resource.stop + 1 + growth)
        return [found for found in reports if found["path"] == mistake.file and found["span"]["start"]["line"] in lines]

    known = {found["message"] for found in inside(before["diagnostics"], 0)}
    growth = len(mistake.replacement) - len(mistake.lines)
    return [found for found in inside(after["diagnostics"], growth) if found["message"] not in known]


def outcome_as_it_is(before: Json, after: Json, mistake: Mistake) -> str:
    """Returns what `rf` says about a mistake with the versions that the module allows."""
    if new_reports(before, after, mistake):
        return "reported"
    lacks_schema = any(omission["kind"] == "resources" for omission in after["not_checked"])
    return "listed" if lacks_schema or after["not_checked"] != before["not_checked"] else "silent"


def measure(
    options: argparse.Namespace, terraform: Terraform, module: Path, schemas: Json, turn: int
) -> Iterator[tuple[str, str, list[str]]]:
    """Plants the next mistakes in a module, and prints disagreements.

    Yields the kind and the outcome of each mistake, and the further counts that it adds to."""
    program = options.program.resolve()
    files, rng = read(module), random.Random(f"{options.seed} {module.name}")
    if not terraform.ask("validate", module, files)["valid"]:
        raise SystemExit(f"{module.name}: `terraform validate` rejects the unchanged module")

    def lint_locked(texts: dict[str, str]) -> Json:
        locked = unconstrained(texts) | {LOCK: terraform.locks[provider_of(files)]}
        return lint(program, module, locked, terraform.scratch)

    before, before_as_it_is = lint_locked(files), lint(program, module, files, terraform.scratch)
    for found in before["diagnostics"]:
        if found["level"] == "error" and turn == 0:
            print(f"false: {module.name}/{found['path']}:{found['span']['start']['line']}: {describe(found)}")
    mistakes = possible_mistakes(files, schemas, rng)[turn * PER_RUN : (turn + 1) * PER_RUN]
    planted = plant(files, mistakes)
    reported = tflint_files(module, files | planted, terraform.scratch) if options.tflint else set()
    for mistake, name, rejections in zip(mistakes, planted, judge(terraform, module, files, planted), strict=True):
        lines = files[mistake.file].split("\n")
        changed = files | {mistake.file: "\n".join(mistake.apply(lines, range(len(lines))))}
        reports = new_reports(before, lint_locked(changed), mistake)
        errors = [found for found in reports if found["level"] == "error"]
        if rejections:
            outcome = "error" if errors else "warning" if reports else "missed"
        else:
            outcome = "only rf" if errors else "accepted"
        if outcome not in ("error", "accepted"):
            print(f"{outcome}: {module.name}/{mistake.file}:{mistake.lines.start + 1}: {mistake.kind}: {mistake.place}")
            shown = [f"+ {line}" for line in mistake.replacement[:1]] or [f"- {lines[mistake.lines.start]}"]
            for line in shown + [f"validate: {text}" for text in rejections] + [f"rf: {describe(r)}" for r in reports]:
                print("    " + re.sub(r"a{40,}", lambda run: f"<{len(run.group())} times a>", line))

        further = ["tflint"] if rejections and name in reported else []
        if rejections and reports:
            as_it_is = lint(program, module, changed, terraform.scratch)
            further.append(outcome_as_it_is(before_as_it_is, as_it_is, mistake))
        if "silent" in further:
            print(f"silent: {module.name}/{mistake.file}:{mistake.lines.start + 1}: {describe(reports[0])}")
        yield mistake.kind, outcome, further


def describe(found: Json) -> str:
    return f"{found['level']}[{found['lint']}] {found['message']}"


def read(module: Path) -> dict[str, str]:
    return {path.name: path.read_text() for path in sorted([*module.glob("*.tf"), *module.glob(LOCK)])}


def rejected(total: Counter[str]) -> int:
    return total["error"] + total["warning"] + total["missed"]


def print_totals(totals: dict[str, Counter[str]]) -> None:
    columns = ["error", "warning", "missed", "only rf"]
    print(f"\n{'':32}" + "".join(f"{name:>9}" for name in ["planted", "rejected", "found", *columns]))
    for name, total in sorted(totals.items()):
        share = f"{1 - total['missed'] / rejected(total):.1%}" if rejected(total) else "-"
        cells = [total.total(), rejected(total), share, *(total[column] for column in columns)]
        print(f"{name:32}" + "".join(f"{cell:>9}" for cell in cells))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=Path)
    parser.add_argument("plugins", type=Path, help="the directory for `terraform init -plugin-dir`")
    parser.add_argument("modules", type=Path, nargs="+")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--count", type=int, default=500, help="the least number of rejected mistakes")
    parser.add_argument("--cache", type=Path, help="keeps answers of terraform; empty it when terraform changes")
    parser.add_argument("--tflint", action="store_true", help="also count the rejected mistakes that tflint reports")
    options = parser.parse_args()
    providers: dict[str, list[Path]] = {}
    for module in options.modules:
        providers.setdefault(provider_of(read(module)), []).append(module)
    totals: dict[str, Counter[str]] = {}
    further: Counter[str] = Counter()
    with tempfile.TemporaryDirectory() as scratch:
        terraform = Terraform(options.plugins.resolve(), options.cache or Path(scratch), Path(scratch))
        terraform.cache.mkdir(parents=True, exist_ok=True)
        for provider, modules in providers.items():
            (schemas,) = terraform.ask("providers schema", modules[0], read(modules[0]))["provider_schemas"].values()
            total = totals[f"provider {provider}"] = Counter()
            turn, planted = 0, -1
            # Each provider gets an equal share of the count, unless its modules run out of mistakes.
            while rejected(total) * len(providers) < options.count and total.total() > planted:
                planted = total.total()
                for module in modules:
                    for kind, outcome, counts in measure(options, terraform, module, schemas, turn):
                        further.update(counts)
                        for name in (f"provider {provider}", f"change: {kind}", "total"):
                            totals.setdefault(name, Counter())[outcome] += 1
                turn += 1
    print_totals(totals)
    as_it_is = ", ".join(f"{further[outcome]} {outcome}" for outcome in ("reported", "listed", "silent"))
    print(f"\nof the found mistakes, with the constraints and lock files as they are: {as_it_is}")
    if options.tflint:
        print(f"\ntflint reports {further['tflint']} of the {rejected(totals['total'])} rejected mistakes")


if __name__ == "__main__":
    main()

#!/usr/bin/env python3
"""Plants one misspelled reference in each Terraform module of a repository, and counts those that
`rf lint` reports. Fails if one is neither reported nor in a module that is listed as not checked."""

import argparse
import json
import random
import re
import shutil
import subprocess
import sys
import tempfile
from dataclasses import dataclass
from pathlib import Path

# A reference at the start of a value, where it is neither in a comment nor plain text. The addresses in
# `from` and `to` need not exist.
REFERENCE = re.compile(
    r'^[ \t]*(?!from |to )[\w-]+[ \t]*=[ \t]*(?:"\$\{|\[)?'
    r"(?:var|local|module|(?:data\.)?(?P<type>[a-z0-9]+_\w+))\.(?P<name>[A-Za-z_][\w-]*)",
    re.MULTILINE,
)
# Text in which a line that looks like an attribute is none.
NOT_CODE = re.compile(r"^[ \t]*/\*.*?\*/|<<-?(\w+)\r?\n.*?^[ \t]*\1\r?$", re.MULTILINE | re.DOTALL)


@dataclass
class Typo:
    path: Path
    line: int
    name: str


def misspell(name: str, rng: random.Random) -> str:
    """Leaves out, doubles or replaces a letter, or swaps it with the next character."""
    at = rng.choice([at for at, character in enumerate(name) if character.isalpha()])
    before, letter, after = name[:at], name[at], name[at + 1 :]
    changes = [after, letter * 2 + after, "q" + after, after[:1] + letter + after[1:]]
    typos = [before + change for change in changes]
    return rng.choice([typo for typo in typos if typo != name and typo[:1].isalpha()] or [name + "q"])


def references(text: str) -> list[re.Match[str]]:
    masked = NOT_CODE.sub(lambda found: re.sub(r"[^\n]", " ", found.group()), text)
    return list(REFERENCE.finditer(masked))


def read(path: Path) -> str:
    return path.read_bytes().decode("utf-8", "surrogateescape")


def plant(module: Path, rng: random.Random) -> Typo | None:
    """Misspells a reference in a file that belongs only to this module."""
    paths = [path for path in sorted(module.glob("*.tf")) if path.is_file() and not path.is_symlink()]
    texts = {path: read(path) for path in paths}
    places = [(path, found) for path, text in texts.items() for found in references(text)]
    whole = "\n".join(texts.values())
    rng.shuffle(places)
    for path, found in places:
        name = misspell(found["name"], rng)
        is_taken = re.search(rf"\b{name}\b", whole)
        # The variable of a loop looks like the type of a resource.
        is_iterator = found["type"] and f'"{found["type"]}" "{found["name"]}"' not in whole
        if is_taken or is_iterator:
            continue
        before, after = texts[path][: found.start("name")], texts[path][found.end("name") :]
        path.write_bytes((before + name + after).encode("utf-8", "surrogateescape"))
        return Typo(path, before.count("\n") + 1, name)
    return None


def measure(program: Path, repository: Path, seed: int) -> bool:
    """Prints the result for one repository. Returns whether no typo has passed in silence."""
    rng = random.Random(seed)
    with tempfile.TemporaryDirectory() as directory:
        root = Path(directory).resolve() / "repository"
        shutil.copytree(repository, root, symlinks=True, ignore=shutil.ignore_patterns(".git"))
        (root / ".git").mkdir()
        visible = (path for path in root.rglob("*.tf") if "/." not in f"/{path.relative_to(root)}")
        modules = sorted({path.parent for path in visible})
        typos = [typo for module in modules if (typo := plant(module, rng))]
        command = [str(program), "lint", "--no-config", "--no-ignore", "--format", "json"]
        report = json.loads(subprocess.run(command, check=False, cwd=root, capture_output=True).stdout)
        messages: dict[tuple[Path, int], str] = {}
        for found in report["diagnostics"]:
            place = ((root / found["path"]).resolve(), found["span"]["start"]["line"])
            messages[place] = messages.get(place, "") + found["message"]
        omissions = report.get("not_checked", [])
        listed = {root / entry["path"] for entry in omissions if entry["kind"] in ("file", "names", "values")}
        missed = [typo for typo in typos if typo.name not in messages.get((typo.path, typo.line), "")]
        silent = [typo for typo in missed if not listed & {typo.path, typo.path.parent}]
        reported = len(typos) - len(missed)
        print(f"{repository.name}: {len(typos)} planted, {reported} reported, {len(silent)} silent")
        for typo in missed:
            verdict = "silent" if typo in silent else "listed"
            print(f"  {verdict}: {typo.path.relative_to(root)}:{typo.line}: {typo.name}")
        return not silent


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=Path)
    parser.add_argument("repositories", type=Path, nargs="+")
    parser.add_argument("--seed", type=int, default=1)
    options = parser.parse_args()
    results = [measure(options.program.resolve(), path, options.seed) for path in options.repositories]
    return int(not all(results))


if __name__ == "__main__":
    sys.exit(main())

#!/usr/bin/env python3
"""Prints the notices of the code and data of others that the program for a target contains."""

import argparse
import json
import subprocess
import sys
from collections import defaultdict
from collections.abc import Sequence
from pathlib import Path
from typing import Any

HERE = Path(__file__).resolve().parent
SEPARATOR = "\n" + "=" * 80 + "\n"
LICENSE_NAMES = ("LICENSE", "LICENCE", "COPYING", "COPYRIGHT", "NOTICE", "UNLICENSE")
# Debian and Ubuntu have this file, and the published packages are built on Ubuntu.
LGPL = Path("/usr/share/common-licenses/LGPL-2.1")
GLIBC = """\
The GNU C Library (LGPL-2.1-or-later), copyright Free Software Foundation, Inc.

It is linked into this program. Its source is at https://sourceware.org/glibc/. To use another version
of it, compile rf from its source, which is the crate rf-lint of the same version.
"""

RUST = """\
The standard library of Rust (MIT OR Apache-2.0), copyright The Rust Project Developers
https://github.com/rust-lang/rust

Below are the licenses of the other libraries, each after the names of those that it applies to.
"""

Package = dict[str, Any]


def linked_packages(target: str, features: Sequence[str]) -> list[Package]:
    """Returns the dependencies without those that only tests and build scripts need."""

    def cargo(*args: str) -> str:
        command = ["cargo", *args, "--locked", "--quiet", *features]
        return subprocess.run(command, cwd=HERE, stdout=subprocess.PIPE, encoding="utf-8", check=True).stdout

    tree = cargo("tree", "--target", target, "--edges", "normal,no-proc-macro", "--prefix", "none")
    linked = {tuple(line.split()[:2]) for line in tree.splitlines()[1:]}
    packages = json.loads(cargo("metadata", "--format-version", "1", "--filter-platform", target))["packages"]
    return [package for package in packages if (package["name"], f"v{package['version']}") in linked]


def license_texts(package: Package) -> list[str]:
    """Returns the licenses in a crate, including those of the code and tables that it has copied."""
    paths = sorted(Path(package["manifest_path"]).parent.rglob("*"))
    licenses = [path for path in paths if path.name.upper().startswith(LICENSE_NAMES) and path.is_file()]
    if not licenses:
        return [f"The crate has no license file. Its source is at {package['repository']}."]
    return [path.read_text(encoding="utf-8").strip() for path in licenses]


def notices(target: str, features: Sequence[str] = (), has_glibc: bool = False) -> str:
    """Returns the text. `features` are flags of cargo, and `has_glibc` is whether it is linked statically."""
    sections = [(HERE.parent / "src/NOTICES.txt").read_text(encoding="utf-8"), RUST]
    if has_glibc:
        sections.append(f"{GLIBC}\n{LGPL.read_text() if LGPL.exists() else 'See https://www.gnu.org/licenses/.'}\n")
    crates_by_text: dict[str, set[str]] = defaultdict(set)
    for package in linked_packages(target, features):
        for text in license_texts(package):
            crates_by_text[text].add(f"{package['name']} {package['version']} ({package['license']})\n")
    sections.extend(f"{''.join(sorted(crates))}\n{text}\n" for text, crates in crates_by_text.items())
    return SEPARATOR.join(sections)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("target")
    parser.add_argument("--no-default-features", action="store_true")
    options = parser.parse_args()
    features = ["--no-default-features"] if options.no_default_features else []
    sys.stdout.buffer.write(notices(options.target, features).encode())


if __name__ == "__main__":
    main()

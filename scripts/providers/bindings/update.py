"""Rewrites a list of bindings so that it has the newest wheel for each major version of its providers.

usage: update.py BINDINGS.txt DIRECTORY     (wheels are downloaded to DIRECTORY, and nothing in them is run)
"""

import hashlib
import subprocess
import sys
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import NamedTuple

from read import read_provider

# The `cdktf-` packages are no longer published, so their lines never change.
MAINTAINED_PREFIX = "cdktn-"


class Binding(NamedTuple):
    """One line of the list."""

    name: str
    version: str
    requirement: str
    sha256: str

    def version_numbers(self) -> list[int]:
        return [int(number) for number in self.version.split(".")]


def download(name: str, requirement: str, wheels: Path) -> Binding:
    """Downloads the newest wheel that satisfies `requirement` to `wheels/SHA256`, where `.ci/providers` looks for it."""
    with TemporaryDirectory(dir=wheels) as directory:
        pip = [sys.executable, "-m", "pip", "--quiet", "--disable-pip-version-check"]
        flags = ["--no-deps", "--only-binary", ":all:", "--dest", directory]
        subprocess.run([*pip, "download", *flags, requirement], check=True)

        (wheel,) = Path(directory).iterdir()
        sha256 = hashlib.sha256(wheel.read_bytes()).hexdigest()
        (wheels / sha256).mkdir(exist_ok=True)
        wheel = wheel.replace(wheels / sha256 / wheel.name)

    package, package_version, *_ = wheel.name.split("-")
    return Binding(name, read_provider(wheel)["version"], f"{package.replace('_', '-')}=={package_version}", sha256)


def newest_of_each_major(bindings: list[Binding]) -> list[Binding]:
    """If two wheels have the same provider version, the later one in the list wins."""
    newest = {}
    for binding in sorted(bindings, key=lambda binding: (binding.name, binding.version_numbers())):
        newest[binding.name, binding.version_numbers()[0]] = binding
    return list(newest.values())


def main() -> None:
    path, wheels = map(Path, sys.argv[1:])
    wheels.mkdir(parents=True, exist_ok=True)
    bindings = [Binding(*line.split()) for line in path.read_text().splitlines()]

    # A new major version of a provider starts a new major version of its package. So ask for the end of each listed
    # series, and for the newest wheel overall.
    requirements = {}
    for binding in bindings:
        package, _, version = binding.requirement.partition("==")
        if package.startswith(MAINTAINED_PREFIX):
            requirements[f"{package}=={version.split('.')[0]}.*"] = binding.name
            requirements[package] = binding.name

    bindings += [download(name, requirement, wheels) for requirement, name in requirements.items()]
    path.write_text("".join(" ".join(binding) + "\n" for binding in newest_of_each_major(bindings)))


if __name__ == "__main__":
    main()

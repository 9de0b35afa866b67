"""Reads commits from the clone of a repository. The clone is never changed."""

import posixpath
import re
import subprocess
from collections.abc import Iterable
from dataclasses import dataclass
from pathlib import Path

LOCAL_SOURCE = r'^[[:space:]]*source[[:space:]]*=[[:space:]]*"\.'
SYMLINK_MODE = "120000"

# The directories of a calling and a called module.
Call = tuple[str, str]


def reachable(start: set[str], edges: set[Call]) -> set[str]:
    seen = set(start)
    while new := {target for source, target in edges if source in seen} - seen:
        seen |= new
    return seen


@dataclass(frozen=True)
class Clone:
    directory: Path

    @staticmethod
    def of(clones: Path, repository: str) -> "Clone":
        """Returns the clone of `owner/name`, which is the directory `owner+name` in `clones`."""
        return Clone(clones / repository.replace("/", "+"))

    def run(self, *args: str, stdin: bytes = b"", statuses: tuple[int, ...] = (0,)) -> bytes:
        command = ["git", "-C", str(self.directory), *args]
        done = subprocess.run(command, input=stdin, capture_output=True, check=False)
        if done.returncode not in statuses:
            raise RuntimeError(f"git {args[0]} in {self.directory}: {done.stderr.decode().strip()}")
        return done.stdout

    def text(self, *args: str, statuses: tuple[int, ...] = (0,)) -> str:
        return self.run(*args, statuses=statuses).decode(errors="replace")

    def calls(self, commit: str) -> set[Call]:
        """Returns a call for each local `source`."""
        lines = self.text("grep", "-zE", LOCAL_SOURCE, commit, "--", "*.tf", statuses=(0, 1))
        calls = set()
        for path, source in re.findall(r'^[^:\n]*:([^\0\n]*)\0[^"\n]*"([^"\n]*)', lines, re.MULTILINE):
            caller = posixpath.dirname(path) or "."
            calls.add((caller, posixpath.normpath(posixpath.join(caller, source))))
        return calls

    def needed_directories(self, commit: str, module: str) -> set[str]:
        """Returns the module, its callers, which give it inputs and providers, and all that they call."""
        # Terragrunt can generate files in any module, and include files from anywhere.
        if "terragrunt.hcl\n" in self.text("ls-tree", "-r", "--name-only", commit):
            return {"."}
        calls = self.calls(commit)
        callers = reachable({module}, {(called, caller) for caller, called in calls})
        return {name for name in reachable(callers, calls) if not name.startswith("..")}

    def value_files(self, commit: str) -> set[str]:
        """Returns all variable files. `-var-file` can give them to a module from any directory."""
        names = self.text("ls-tree", "-rz", "--name-only", commit).split("\0")
        return {name for name in names if name.endswith(".tfvars")}

    def root_callers(self, commit: str, module: str) -> set[str]:
        """Returns the direct and indirect callers of a module that are not called themselves."""
        calls = self.calls(commit)
        callers = reachable({module}, {(called, caller) for caller, called in calls})
        return callers - {module} - {called for _, called in calls}

    def export(self, commit: str, paths: Iterable[str], root: Path) -> None:
        """Writes files and the targets of their symlinks. Those that a partial clone lacks are empty."""
        listing = self.text("ls-tree", "-rz", commit, "--", *paths)
        entries = re.findall(r"(\d+) blob (\w+)\t([^\0]*)\0", listing)
        links = []
        for (mode, _, name), content in zip(entries, self.blobs([blob for _, blob, _ in entries])):
            path = root / name
            if path.is_symlink() or not path.parent.resolve().is_relative_to(root):
                continue
            path.parent.mkdir(parents=True, exist_ok=True)
            if mode == SYMLINK_MODE:
                path.symlink_to(content.decode())
                links.append(path)
            else:
                path.write_bytes(content)
        targets = {link.resolve() for link in links if not link.exists()}
        if names := [str(path.relative_to(root)) for path in targets if path.is_relative_to(root)]:
            self.export(commit, names, root)

    def blobs(self, names: list[str]) -> Iterable[bytes]:
        data = self.run("cat-file", "--batch", stdin="".join(f"{name}\n" for name in names).encode())
        header = 0
        for _ in names:
            start = data.index(b"\n", header) + 1
            size = data[header:start].split()[-1]
            if size == b"missing":
                yield b""
                header = start
            else:
                yield data[start : start + int(size)]
                header = start + int(size) + 1

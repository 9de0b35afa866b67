"""Generators of Terragrunt repositories, one for each family of mistakes."""

import random
from dataclasses import dataclass, replace

# The end of a path, a text in that file, and its replacement. `None` removes the file.
Mistake = tuple[str, str, str | None]


@dataclass(frozen=True)
class Repository:
    files: dict[str, str]
    # The directories of the units or stacks that are planned.
    targets: list[str]
    mistakes: list[Mistake]
    # The variables whose values `rf eval` has to know in each target.
    variables: tuple[str, ...] = ()
    # The arguments with which Terragrunt runs each target.
    command: tuple[str, ...] = ("plan", "-out=plan")

    def with_mistake(self, generator: random.Random) -> tuple["Repository", str]:
        """Returns a copy with one change, and the description of that change."""
        while True:
            name, old, new = generator.choice(self.mistakes)
            paths = [path for path, text in self.files.items() if path.endswith(name) and old in text]
            if paths:
                break

        path = generator.choice(paths)
        files = dict(self.files)
        if new is None:
            del files[path]
        else:
            files[path] = files[path].replace(old, new, 1)
        return replace(self, files=files, variables=()), f"{path}: {old!r} -> {new!r}"

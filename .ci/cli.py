#!/usr/bin/env python3
"""Prints the sections of docs/cli.md, from the help of each command.

usage: .ci/cli.py RF
"""

import re
import subprocess
import sys
import textwrap
from collections import defaultdict

HEADING = re.compile(r"^([A-Z][\w ]*):$\n", re.MULTILINE)
# A description starts either next to the name or below it.
ENTRY = re.compile(r"^ {2,6}(\S+(?: \S+)*)(.*\n(?: {10}.*\n|\n(?= {10}))*)", re.MULTILINE)

# The command that describes each flag, by the name and the meaning of that flag.
Described = dict[tuple[str, str], str]


def link(command: str) -> str:
    return f"[`{command}`](#{command.replace(' ', '-')})"


def paragraphs(text: str) -> list[str]:
    """Returns the paragraphs of a help text as Markdown."""
    result = []
    for paragraph in re.split(r"\n\s*\n|\n(?=\s*\[(?:default|possible values|env):)", text.strip()):
        line = " ".join(paragraph.split())
        if note := re.fullmatch(r"\[([\w ]+): (.*)\]", line):
            line = f"{note[1].capitalize()}: `{note[2].replace(', ', '`, `')}`"

        # Bare flags would lose a dash to smart punctuation.
        parts = line.split("`")
        parts[::2] = [re.sub(r"(?<![\w-])(--?[A-Za-z][\w=-]*)", r"`\1`", part) for part in parts[::2]]
        line = "`".join(parts)

        if line.startswith("Possible values: - "):
            result.append(re.sub(r" - ([\w-]+): ", r"\n- `\1`: ", line))
        elif line:
            result.append(line if line.endswith(".") else line + ".")
    return result


def meaning(name: str, description: str) -> str:
    """Returns the part of a description that tells two flags with the same name apart."""
    return description if name.startswith("--format") else paragraphs(description)[0].split(" [")[0].rstrip(".")


def print_entry(name: str, description: str) -> None:
    print(f"\n- `{name}`")
    for paragraph in paragraphs(description):
        print(f"\n{textwrap.indent(paragraph, '  ')}")


def print_flags(command: str, sections: dict[str, str], described: Described) -> None:
    """Prints the arguments and flags in `sections`, and only names those that are already described."""
    shared = defaultdict(list)
    for heading, section in sections.items():
        new_entries = []
        for name, description in ENTRY.findall(section):
            if name == "-h, --help":
                continue

            owner = described.setdefault((name, meaning(name, description)), command)
            if owner == command:
                new_entries.append((name, description))
            else:
                shared[owner].append(f"`{re.sub(r'( |.=)<.*', '', name)}`")

        if new_entries:
            print(f"\n**{heading}**")
        for name, description in new_entries:
            print_entry(name, description)

    for owner, names in shared.items():
        print(f"\nAs in {link(owner)}: {', '.join(names)}.")


def print_command(rf: str, words: list[str], described: Described) -> None:
    text = subprocess.run([rf, "help", *words], capture_output=True, text=True, check=True).stdout
    opening, *rest = HEADING.split(text)
    sections = dict(zip(rest[::2], rest[1::2], strict=True))
    subcommands = [name for name in re.findall(r"^  (\w+)", sections.pop("Commands", ""), re.MULTILINE) if name != "help"]

    command = " ".join(["rf", *words])
    if words:
        about, usage = opening.split("Usage: ")
        print(f"\n{'#' * (len(words) + 1)} `{command}`\n")
        print("\n\n".join(paragraphs(about)))
        print(f"\n```text\n{usage.strip()}\n```")

        # These are laid out as tables, which can be followed by prose.
        sections.pop("Exit codes", None)
        for heading in ("Examples", "Initialization options"):
            if heading in sections:
                table, _, prose = sections.pop(heading).partition("\n\n")
                print(f"\n**{heading}**\n\n```text\n{textwrap.dedent(table).strip()}\n```")
                print("".join(f"\n{paragraph}\n" for paragraph in paragraphs(prose)), end="")
        print_flags(command, sections, described)
    else:
        print("\n" + " · ".join(link(f"rf {name}") for name in subcommands))

    for name in subcommands:
        print_command(rf, [*words, name], described)


if __name__ == "__main__":
    print_command(sys.argv[1], [], {})
    print()

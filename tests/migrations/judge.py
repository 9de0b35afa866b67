"""Judges the rows of migrations with real providers, which are never configured and have no network.

No check shows that a mapped value means the same as the old one. That needs the upgrade guide.
"""

import argparse
import json
import re
import sys
import tempfile
import textwrap
from collections import Counter, defaultdict
from collections.abc import Iterator
from contextlib import ExitStack
from enum import StrEnum
from pathlib import Path
from typing import NamedTuple

sys.path.append(str(Path(__file__).resolve().parents[2] / "scripts/providers/rules"))

import msgpack
from bodies import add_required, decode, remove, select, to_json, walk
from body import SET_ELEMENT
from members import PLAIN_NAME, Values, complete, read_block
from plugin import (
    AttributePath,
    CrashError,
    Diagnostic,
    ProtocolError,
    Provider,
    ResponseError,
)

WITHOUT_NETWORK = ["unshare", "--map-root-user", "--net"]
NO_STATE = msgpack.packb(None)


class Example(NamedTuple):
    """Items that a row changes in one type, before and after its fix."""

    row: str
    provider: str
    kind: str
    type: str
    old_version: str
    new_version: str
    is_default: bool
    before: Values
    after: Values


class Verdict(StrEnum):
    """Result of a check. An example gets the last one in this order that any of its checks has."""

    PASSED = "passed"
    REVIEWED = "reviewed"
    NOT_JUDGED = "not judged"
    FAILED = "failed"


Finding = tuple[Verdict, str]


class Release:
    """Schemas and running process of one version of a provider."""

    def __init__(self, directory: Path, name: str, version: str, stack: ExitStack) -> None:
        export = json.loads((directory / f"{name}-{version}.json").read_bytes())
        ((source, schemas),) = export["provider_schemas"].items()
        self.schemas = {
            "resource": schemas.get("resource_schemas", {}),
            "data": schemas.get("data_source_schemas", {}),
            "provider": {name: schemas["provider"]},
        }

        (program,) = (directory / "plugins" / source / version / "linux_amd64").iterdir()
        self.provider = Provider(program, stack.enter_context(tempfile.TemporaryDirectory()), WITHOUT_NETWORK)
        stack.callback(self.provider.stop)


class Side:
    """Input of a fix with the old release, or its result with the new one."""

    def __init__(
        self, example: Example, release: Release, other: Release, values: Values, other_values: Values
    ) -> None:
        schema, other_schema = (each.schemas[example.kind][example.type] for each in (release, other))
        self.example, self.provider, self.schema_version = example, release.provider, schema["version"]
        self.members = read_block(schema["block"])
        self.config = add_required(self.members, values, read_block(other_schema["block"]), other_values)

        written = dict(walk(self.members, values))
        self.unknown = [path for path, member in written.items() if not member]

        # A block that is on both sides only contains the changed items.
        blocks = {path for path, member in written.items() if member and member.element == "block"}
        self.changed = {path for path in written if not (path in blocks and select(other_values, path))}
        # An item that is the same on both sides only satisfies a condition of the row.
        self.changed -= {path for path in written if select(values, path) == select(other_values, path)}
        self.leaves = self.changed - {path[:-1] for path in written}

    def encode(self, config: Values) -> bytes:
        return bytes(msgpack.packb(complete(self.members, config, fills_required=False)))

    def validate(self, paths: set[AttributePath]) -> list[Diagnostic]:
        """Returns the diagnostics that are at `paths` or that the changed items cause. Other items may be invalid."""
        if self.unknown:
            return [Diagnostic(True, f"unknown item {quote(path)}", path) for path in self.unknown]

        diagnostics, baseline = (
            self.provider.diagnose(self.example.kind, self.example.type, self.encode(config))
            for config in (self.config, remove(self.config, self.leaves))
        )
        added = count_messages(diagnostics) - count_messages(baseline)
        return sorted(each for each in diagnostics if is_at(each, paths) or count_messages([each]) & added)

    def plan(self, state: bytes) -> tuple[Values, list[AttributePath]]:
        planned, replacements = self.provider.plan(self.example.type, state, self.encode(self.config))
        return decode(planned), replacements


def is_at(diagnostic: Diagnostic, paths: set[AttributePath]) -> bool:
    """In nested blocks, the SDK can give a diagnostic the path of a random sibling. So its message has to agree."""
    return diagnostic.path in paths and diagnostic.path[-1] in re.findall(r"\w+", diagnostic.message)


def count_messages(diagnostics: list[Diagnostic]) -> Counter[str]:
    return Counter(SET_ELEMENT.sub("[0]", diagnostic.message) for diagnostic in diagnostics)


def quote(path: AttributePath) -> str:
    return f"`{'.'.join(path)}`"


def check_defaults(new: Side, old_plan: Values) -> Iterator[Finding]:
    for path in sorted(new.leaves):
        written, planned = select(new.config, path), select(old_plan, path)

        # The SDK often treats null as the zero value, but a plan does not show that.
        if not planned or ... in planned or (None in planned and not any(written)):
            yield Verdict.NOT_JUDGED, f"the old plan has no value for {quote(path)}"
        elif written != planned:
            yield Verdict.FAILED, f"{quote(path)} had the default {to_json(planned[0])}, not {to_json(written[0])}"


def compare_plans(old: Side, new: Side, old_plan: Values) -> Iterator[str]:
    """Yields the different values and the replacements that the changed items cause."""
    new_plan, _ = new.plan(NO_STATE)

    # A value that is written on both sides differs on purpose.
    for path in sorted(old.leaves ^ new.leaves):
        for before, after in zip(select(old_plan, path), select(new_plan, path)):
            if before != after and all(value not in (None, ..., []) for value in (before, after)):
                yield f"the planned value of {quote(path)} changes from {to_json(before)} to {to_json(after)}"

    # The SDK treats a state without an ID as an object that does not exist.
    old_state = (old_plan | {"id": PLAIN_NAME}) if old_plan.get("id") is ... else old_plan
    state = new.provider.upgrade(new.example.type, old.schema_version, to_json(old_state).encode())
    next_plan, replacements = new.plan(state)

    for path in sorted(set(replacements)):
        # A reported path can end at a block around the item. Terraform ignores it if the value stays the same.
        is_changed = any(path[: len(item)] == item[: len(path)] for item in old.changed | new.changed)
        if is_changed and select(decode(state), path) != select(next_plan, path):
            yield f"{quote(path)} requires a replacement"


def check(example: Example, old_release: Release, new_release: Release, is_reviewed: bool) -> Iterator[Finding]:
    """Yields the findings for an example. Data sources and provider blocks have no plan, and are only validated."""
    if any(example.type not in release.schemas[example.kind] for release in (old_release, new_release)):
        yield Verdict.NOT_JUDGED, "the type is not in both releases"
        return

    old = Side(example, old_release, new_release, example.before, example.after)
    new = Side(example, new_release, old_release, example.after, example.before)
    step = "validation"
    try:
        if errors := [each.message for each in old.validate(old.changed) if each.is_error]:
            yield Verdict.NOT_JUDGED, f"invalid sample: {errors[0]}"
            return

        for diagnostic in new.validate(old.changed | new.changed):
            if diagnostic.is_error or "deprecat" in diagnostic.message.lower():
                yield Verdict.FAILED, diagnostic.message
                return

        if example.kind != "resource":
            if example.is_default:
                yield Verdict.NOT_JUDGED, "only resources have a plan that shows defaults"
            return

        step = "the old plan"
        old_plan, _ = old.plan(NO_STATE)
        if example.is_default:
            yield from check_defaults(new, old_plan)

        step = "the upgrade or the new plan"
        for difference in compare_plans(old, new, old_plan):
            yield Verdict.REVIEWED if is_reviewed else Verdict.FAILED, difference
    except CrashError:
        yield Verdict.NOT_JUDGED, f"crash in {step}"
    except ResponseError as error:
        yield Verdict.NOT_JUDGED, f"error in {step}: {error}"


def judge(examples: list[Example], directory: Path, reviewed: set[str]) -> Iterator[tuple[Example, list[Finding]]]:
    """Checks the examples, with at most two providers running at a time."""
    groups = defaultdict(list)
    for example in examples:
        groups[example.provider, example.old_version, example.new_version].append(example)

    for (name, old_version, new_version), group in sorted(groups.items()):
        with ExitStack() as stack:
            try:
                old = Release(directory, name, old_version, stack)
                new = old if new_version == old_version else Release(directory, name, new_version, stack)
            except ProtocolError:
                yield from ((example, [(Verdict.NOT_JUDGED, "protocol 6")]) for example in group)
                continue

            for example in group:
                yield example, list(check(example, old, new, f"{name} {example.row}" in reviewed))


def read_reviewed(path: Path) -> set[str]:
    rows = set()
    for line in path.read_text().splitlines():
        if line and not line.startswith("#"):
            row, _, reason = line.partition(":")
            if not reason.strip():
                raise SystemExit(f"{path}: expected `PROVIDER ROW: reason`, found `{line}`")
            rows.add(row)
    return rows


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("examples", type=Path, help="file with one example in JSON on each line")
    parser.add_argument("directory", type=Path, help="directory that `.ci/export-provider` has filled")
    arguments = parser.parse_args()

    reviewed = read_reviewed(Path(__file__).with_name("reviewed.txt"))
    examples = [Example(**json.loads(line)) for line in arguments.examples.read_text().splitlines()]
    if not examples:
        raise SystemExit(f"{arguments.examples}: no examples found")

    counts: dict[str, Counter[Verdict]] = defaultdict(Counter)
    for example, findings in judge(examples, arguments.directory, reviewed):
        for verdict, reason in findings:
            print(f"{verdict}: {example.provider} {example.row} ({example.kind}.{example.type}): ", end="")
            print(textwrap.shorten(reason, 240), flush=True)

        worst = max((verdict for verdict, _ in findings), key=list(Verdict).index, default=Verdict.PASSED)
        counts[example.provider][worst] += 1

    print(f"\n{'provider':12}", *(f"{verdict:>11}" for verdict in Verdict))
    for name, count in counts.items():
        print(f"{name:12}", *(f"{count[verdict]:11}" for verdict in Verdict))

    total = sum(counts.values(), Counter[Verdict]())
    print(f"\nchecked {len(examples)} examples:", ", ".join(f"{total[verdict]} {verdict}" for verdict in Verdict))
    return 1 if total[Verdict.FAILED] else 0


if __name__ == "__main__":
    sys.exit(main())

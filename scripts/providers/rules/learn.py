"""Learns the rules of a Terraform provider by probing its validation, and prints them as JSON.

Run it in an empty network namespace: unshare -rn python3 -B learn.py PROVIDER_PROGRAM EXPORT.json > RULES.json
"""

import argparse
import json
import re
import sys
from collections import Counter
from collections.abc import Callable, Iterator
from dataclasses import replace
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

from argument import Argument
from body import Body
from combinations import learn_combinations
from members import count_arguments, read_block
from plugin import CrashError, Provider
from templates import UNKNOWN_KEY, Rules
from values import learn_values

SECTIONS = {"resource": "resource_schemas", "data": "data_source_schemas"}
MAX_DEPTH = 5
# Calls for larger types are slow, so their nested blocks are skipped.
MAX_ARGUMENTS = 1000


def survive_crashes(body: Body, learn: Callable[[Body], Rules]) -> Rules:
    """Repeats a step with the required arguments if the provider panics, and skips it if that happens again."""
    for attempt in (body, replace(body, fills_required=True)):
        try:
            return learn(attempt)
        except CrashError:
            continue
    print(f"skipped a step in `{'.'.join((body.type_name, *body.path))}`: the provider crashed", file=sys.stderr)
    return {}


def learn_argument(body: Body, name: str, partners: list[str], dropped: Counter[str]) -> Rules:
    return learn_values(Argument(body, name, partners), dropped)


def learn_id(body: Body) -> Rules:
    """The SDK adds an optional `id` to the schema of each type that has none, but rejects it."""
    added = body.errors(body.samples(["id"])) - body.errors({})
    return {"is_read_only": True} if any(message.startswith(UNKNOWN_KEY) for message in added) else {}


def learn_body(body: Body, max_depth: int, dropped: Counter[str]) -> Iterator[tuple[tuple[str, ...], Rules]]:
    """Yields the paths and rules of a body and all that it contains. A block occurs as a member and as a body."""
    combinations = survive_crashes(body, partial(learn_combinations, dropped=dropped))
    yield body.path, combinations.get("", {})
    for name in body.names:
        rules = combinations.get(name, {})
        partners, element = rules.get("requires", []), body.members[name].element
        if name == "id" and not body.path and (read_only := survive_crashes(body, learn_id)):
            rules = read_only
        elif element in ("string", "number"):
            rules |= survive_crashes(body, partial(learn_argument, name=name, partners=partners, dropped=dropped))
        elif element == "block" and len(body.path) < max_depth:
            yield from learn_body(body.enter(name, partners), max_depth, dropped)
        yield (*body.path, name), rules


def learn_type(body: Body, dropped: Counter[str]) -> dict[str, Rules]:
    max_depth = MAX_DEPTH if count_arguments(body.members) <= MAX_ARGUMENTS else 0
    by_path: dict[str, Rules] = {}
    for path, rules in learn_body(body, max_depth, dropped):
        if rules:
            by_path.setdefault(".".join(path), {}).update(rules)
    return by_path


def learn_provider(provider: Provider, export: dict[str, Any], only: str) -> dict[str, dict[str, dict[str, Rules]]]:
    (schemas,) = export["provider_schemas"].values()
    result: dict[str, dict[str, dict[str, Rules]]] = {kind: {} for kind in SECTIONS}
    kept: Counter[str] = Counter()
    dropped: Counter[str] = Counter()
    for kind, section in SECTIONS.items():
        for name, schema in sorted(schemas.get(section, {}).items()):
            if not re.search(only, name):
                continue
            if by_path := learn_type(Body(provider, kind, name, read_block(schema["block"])), dropped):
                result[kind][name] = by_path
                kept.update(key for rules in by_path.values() for key in rules)
    print(f"calls: {provider.calls}, crashes: {provider.crashes}", file=sys.stderr)
    print(f"kept: {dict(sorted(kept.items()))}\ndropped: {dict(sorted((+dropped).items()))}", file=sys.stderr)
    return result


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=Path, help="executable of the provider")
    parser.add_argument("export", type=Path, help="output of `terraform providers schema -json` for that release")
    parser.add_argument("--only", metavar="REGEX", default="", help="probe only the types that match")
    arguments = parser.parse_args()
    export = json.loads(arguments.export.read_bytes())
    with TemporaryDirectory() as directory:
        provider = Provider(arguments.program, directory)
        try:
            result = learn_provider(provider, export, arguments.only)
        finally:
            provider.stop()
    print(json.dumps(result, indent=1, sort_keys=True))


if __name__ == "__main__":
    main()

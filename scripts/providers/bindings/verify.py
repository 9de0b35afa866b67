"""Fails if bindings differ from the export of the same release in a name, a type or what is required.

usage: verify.py WHEEL EXPORT.json
"""

import sys
from collections.abc import Iterator
from pathlib import Path

from convert import definitions, plain_type, read_export
from read import Json, read_wheel


def facts(path: str, body: Json) -> Iterator[tuple[str, object]]:
    for name, item in body.get("attributes", {}).items():
        flags = [flag for flag in ("required", "optional", "computed") if item.get(flag)]
        yield f"{path}.{name}", (plain_type(item, is_strict=True), flags)
    for name, item in body.get("block_types", {}).items():
        yield f"{path}.{name}", (item["nesting_mode"], item.get("min_items", 0) > 0, item.get("max_items") == 1)
        yield from facts(f"{path}.{name}", item["block"])


def main() -> int:
    wheel, export = map(Path, sys.argv[1:])
    found, expected = (
        dict(fact for key, body in definitions(schemas).items() for fact in facts(".".join(key), body))
        for schemas in (read_wheel(wheel)[1], read_export(export))
    )
    different = sorted(path for path in found | expected if found.get(path) != expected.get(path))
    for path in different:
        print(f"{path}: expected {expected.get(path)}, found {found.get(path)}")
    print(f"{export.stem}: {len(different)} of {len(expected)} members differ in the bindings")
    return int(bool(different))


if __name__ == "__main__":
    sys.exit(main())

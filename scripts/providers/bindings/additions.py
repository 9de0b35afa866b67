"""Writes an export with only the types and members that a variant, such as `google-beta`, adds to its original.

usage: additions.py VARIANT_WHEEL ORIGINAL_WHEEL NAME-VERSION.json
"""

import json
import sys
from pathlib import Path

from convert import complete, definitions, inner, members
from read import SECTIONS, Json, read_wheel


def keep_additions(body: Json, original: Json) -> bool:
    """Removes the members that `original` has too, unless they contain additions. Returns whether any are left."""
    shared = members(original)
    for group in ("attributes", "block_types"):
        body[group] = {
            name: item
            for name, item in body.get(group, {}).items()
            if name not in shared or keep_additions(inner(item), inner(shared[name]))
        }
    return bool(members(body))


def main() -> None:
    variant_wheel, original_wheel, output = map(Path, sys.argv[1:])
    provider, schemas = read_wheel(variant_wheel)
    name = provider["name"].rpartition("/")[2]
    if output.stem != f"{name}-{provider['version']}":
        sys.exit(f"expected {output.stem} in {variant_wheel.name}, found {name}-{provider['version']}")

    original = definitions(read_wheel(original_wheel)[1])
    for (section, type_name), body in definitions(schemas).items():
        if keep_additions(body, original.get((section, type_name), {})):
            complete(body, {}, {})
        elif section in SECTIONS.values():
            del schemas[section][type_name]

    schemas["is_from_bindings"] = True
    output.write_text(json.dumps({"format_version": "1.0", "provider_schemas": {provider["name"]: schemas}}))


if __name__ == "__main__":
    main()

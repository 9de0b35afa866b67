#!/usr/bin/env python3
"""Prints the tables of docs/settings.md, from the JSON Schema of `rf-lint.toml` on standard input."""

import json
import sys
from typing import Any

Schema = dict[str, Any]
TYPES = {"array": "a list", "boolean": "`true` or `false`", "integer": "a number", "object": "a table"}


def values(setting: Schema) -> str:
    if "enum" in setting:
        return ", ".join(f"`{json.dumps(value)}`" for value in setting["enum"])
    if "enum" in setting.get("items", {}):
        return f"a list of {values(setting['items'])}"
    if "minimum" in setting:
        return f"{setting['minimum']} to {setting['maximum']}"
    if "allOf" in setting:
        return "a list of globs" if setting["allOf"][0]["$ref"].endswith("globs") else "a table of lints"
    return TYPES.get(setting.get("type", "array"), "a string")


def print_table(settings: dict[str, Schema]) -> None:
    print("\n| Key | Description | Value | Default |\n| --- | --- | --- | --- |")
    for name, setting in settings.items():
        default = f"`{json.dumps(setting['default'])}`" if "default" in setting else ""
        meaning = setting["description"]
        print(f"| `{name}` | {meaning[0].upper()}{meaning[1:].removesuffix('.')}. | {values(setting)} | {default} |")


def keys_of(setting: Schema) -> dict[str, Schema]:
    """Returns the keys of a table or of an array of tables."""
    return dict(setting.get("items", setting).get("properties", {}))


def print_section(path: list[str], table: Schema) -> None:
    name = ".".join(path)
    title = "Top level" if not path else f"`[[{name}]]`" if table["type"] == "array" else f"`[{name}]`"
    print(f"\n## {title}")
    if path:
        print(f"\n{table['description']}")

    # The `fmt` of an override has the same keys as `[fmt]`.
    nested = {key: value for key, value in keys_of(table).items() if keys_of(value) and path != ["overrides"]}
    print_table({key: value for key, value in keys_of(table).items() if key not in nested})
    for key, value in nested.items():
        print_section([*path, key], value)


def main() -> None:
    schema = json.load(sys.stdin)
    print_section([], schema)

    print('\n## Lint options\n\nSet options alongside the level: `near-limit = { level = "warn", percent = 90 }`. Every lint and group also accepts [`fix`](linting.md#limiting-fixes).')
    for name, lint in schema["definitions"]["lints"]["properties"].items():
        options = {key: value for key, value in keys_of(lint["anyOf"][1]).items() if key not in ("level", "fix")}
        is_tflint_alias = "_" in name
        if options and not is_tflint_alias:
            print(f"\n### `{name}`")
            print_table(options)
    print()


if __name__ == "__main__":
    main()

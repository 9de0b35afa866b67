#!/usr/bin/env python3
"""Prints the sections of docs/settings.md, from the JSON Schema of `rf-lint.toml` on standard input."""

import json
import re
import sys
from typing import Any

Schema = dict[str, Any]
TYPES = {"array": "a list of strings", "boolean": "`true` or `false`", "integer": "a number", "object": "a table"}

# The keys that need another key of their table, which their example shows too.
COMPANIONS = {
    "fmt.attribute-order": "canonical",
    "fmt.line-width": "style",
    "overrides.files": "lints",
    "terraform.version": "tool",
}


def values(setting: Schema) -> str:
    if "enum" in setting:
        return "one of " + ", ".join(f"`{json.dumps(value)}`" for value in setting["enum"])
    if "enum" in setting.get("items", {}):
        return f"a list of {values(setting['items']).removeprefix('one of ')}"
    if "minimum" in setting:
        number = f"a number from {setting['minimum']} to {setting['maximum']}"
        return f"{number}, or a string" if "string" in setting["type"] else number
    if "allOf" in setting:
        return "a list of globs" if setting["allOf"][0]["$ref"].endswith("globs") else "a table of lints"
    return TYPES.get(setting.get("type", "array"), "a string")


def toml(value: object) -> str:
    if isinstance(value, dict):
        return "{ " + ", ".join(assignment(key, item) for key, item in value.items()) + " }"
    return json.dumps(value)


def assignment(key: str, value: object) -> str:
    return f"{key if re.fullmatch(r'[a-z-]+', key) else json.dumps(key)} = {toml(value)}"


def header(path: list[str], table: Schema) -> str:
    name = ".".join(path)
    return f"[[{name}]]" if table["type"] == "array" else f"[{name}]"


def keys_of(table: Schema) -> dict[str, Schema]:
    """Returns the keys of a table or of an array of tables."""
    return dict(table.get("items", table).get("properties", {}))


def required_keys(table: Schema) -> list[str]:
    return list(table.get("items", table).get("required", []))


def example(path: list[str], table: Schema, key: str) -> str:
    """Returns a whole configuration that sets `key`."""
    examples = {name: setting["examples"][0] for name, setting in keys_of(table).items() if "examples" in setting}
    if not path and isinstance(examples[key], dict):
        return "\n".join([f"[{key}]", *(assignment(*entry) for entry in examples[key].items())])

    companion = COMPANIONS.get(".".join([*path, key]))
    names = dict.fromkeys([*required_keys(table), *([companion] if companion else []), key])
    lines = [assignment(name, examples[name]) for name in names]
    return "\n".join([header(path, table), *lines] if path else lines)


def print_key(path: list[str], table: Schema, key: str) -> None:
    setting = keys_of(table)[key]
    meaning = setting["description"]
    default = f"`{json.dumps(setting['default'])}`" if "default" in setting else "none"

    print(f"\n### `{'.'.join([*path, key])}`")
    print(f"\n{meaning[0].upper()}{meaning[1:].removesuffix('.')}.")
    print(f"\n- Type: {values(setting)}")
    print("- Required" if key in required_keys(table) else f"- Default: {default}")
    print(f"\n```toml\n{example(path, table, key)}\n```")


def print_section(path: list[str], table: Schema) -> None:
    print(f"\n## `{header(path, table)}`\n\n{table['description']}" if path else "\n## Top level")

    # The `fmt` of an override has the same keys as `[fmt]`.
    nested = {key: value for key, value in keys_of(table).items() if keys_of(value) and path != ["overrides"]}
    for key in keys_of(table):
        if key not in nested:
            print_key(path, table, key)
    for key, value in nested.items():
        print_section([*path, key], value)


def main() -> None:
    schema = json.load(sys.stdin)
    print_section([], schema)

    print("\n## Lint options\n")
    print('You can also set options alongside the level: `near-limit = { level = "warn", percent = 90 }`.')
    print("Every lint and group accepts [`fix`](linter.md#fixes) too.")
    for name, lint in schema["definitions"]["lints"]["properties"].items():
        table = lint["anyOf"][1]
        is_tflint_alias = "_" in name
        for key in keys_of(table):
            if key not in ("level", "fix") and not is_tflint_alias:
                print_key(["lints", name], table, key)
    print()


if __name__ == "__main__":
    main()

"""Writes an export and its rules for the bindings in a wheel. What they lack comes from the nearest real exports.

usage: convert.py WHEEL NAME-VERSION.json [EXPORT.json...]     (exports of other providers are skipped)
"""

import json
import sys
from pathlib import Path
from typing import Any

from read import SECTIONS, Json, read_wheel

DEPRECATION = ("deprecated", "deprecation_message")
SECRECY = ("sensitive", "write_only")
RULE_SECTIONS = {"resource": "resource_schemas", "data": "data_source_schemas"}
# The deprecations of azurerm 5 that no export has.
DEPRECATED_IN_AZURERM_5 = [
    ("azurerm_databricks_workspace", "managed_disk_cmk_key_vault_id"),
    ("azurerm_databricks_workspace", "managed_services_cmk_key_vault_id"),
    ("azurerm_databricks_workspace_root_dbfs_customer_managed_key", "key_vault_id"),
]


def read_export(path: Path | None) -> Json:
    return next(iter(json.loads(path.read_bytes())["provider_schemas"].values())) if path else {}


def definitions(schemas: Json) -> dict[tuple[str, str], Json]:
    """Returns the bodies by their section and name."""
    types = {(key, name): item["block"] for key in SECTIONS.values() for name, item in schemas.get(key, {}).items()}
    return types | {("provider", ""): inner(schemas.get("provider", {}))}


def inner(item: Json) -> Json:
    return item.get("block") or item.get("nested_type") or {}


def members(body: Json) -> dict[str, Json]:
    return {**body.get("attributes", {}), **body.get("block_types", {})}


def is_argument(item: Json) -> bool:
    return "optional" in item or "computed" not in item


def only(item: Json, keys: tuple[str, ...]) -> Json:
    return {key: item[key] for key in keys if key in item}


def plain_type(item: Json, is_strict: bool) -> Any:
    """Returns the type of an attribute. Unless `is_strict`, objects accept what a nested attribute does too."""
    if not (nested := item.get("nested_type")):
        return item["type"]
    parts = members(nested)
    of = ["object", {name: plain_type(part, is_strict) for name, part in parts.items()}]
    if not is_strict:
        of.append([name for name, part in parts.items() if not part.get("required")])
    return of if nested["nesting_mode"] == "single" else [nested["nesting_mode"], of]


def complete(body: Json, earlier: Json, later: Json) -> None:
    """Adds the facts of the same body in two exports. A later one does not show what is deprecated already."""
    body.update(only(earlier, DEPRECATION))
    before, after = members(earlier), members(later)
    for name, item in members(body).items():
        old, new = before.get(name, {}), after.get(name, {})
        known = old or new
        if item.get("is_cut_off") and known:
            del body["attributes"][name]
            body["block_types" if "block" in known else "attributes"][name] = known
            known.get("block", known)["is_inherited"] = True
            continue

        own = item.get("block", item)
        own.update(only(known, SECRECY), is_new=not known)
        # An argument is also deprecated before it becomes read-only.
        if is_argument(item) == is_argument(old):
            own.update(only(old.get("block", old), DEPRECATION))
        if "block" in item:
            complete(own, inner(old), inner(new))
            if not item["max_items"] and old.get("max_items", 0) > 1:
                item["max_items"] = old["max_items"]
        elif "nested_type" in item and "nested_type" in known:
            complete(inner(item), inner(old), inner(new))
        elif "nested_type" in item:
            item["type"] = plain_type(item, is_strict="type" in known)
            if '"write_only"' in json.dumps(item.pop("nested_type")):
                item["write_only"] = True
        if '"dynamic"' in json.dumps(item.get("type")) and isinstance(known.get("type"), list):
            item.update(type=known["type"], is_inherited=True)


def arguments(item: Json) -> dict[str, Json]:
    """Returns the parts of a member that can be set, including those of plain objects."""
    of = item.get("type")
    while isinstance(of, list):
        of = of[1]
    if isinstance(of, dict):
        return {name: {"type": part} for name, part in of.items()}
    return {name: part for name, part in members(inner(item)).items() if is_argument(part)}


def form(item: Json) -> str:
    """Returns the type without the parts of its objects. It is empty for a block."""
    return str(item.get("type", "")).partition("{")[0]


def inherit_rules(path: str, rules: Json, item: Json, old: Json) -> Json:
    """Returns the rules for a path in two releases of a definition, without those that the changes put in doubt."""
    siblings: Json = {}
    for name in filter(None, path.split(".")):
        siblings = arguments(item)
        item, old = siblings.get(name, {}), arguments(old).get(name, {})
    if not item or form(item) != form(old):
        return {}

    kept, parts = dict(rules), arguments(item)
    for key in rules.keys() & {"conflicts", "requires"}:
        kept[key] = [name for name in rules[key] if name in siblings]
    # An added argument can be a further alternative, which `rf` only allows for if it `is_new`.
    old_parts = {name for name, part in parts.items() if not part.get("block", part).get("is_new")}
    if old_parts != arguments(old).keys():
        kept.update(exactly_one=[], at_least_one=[])
    return {key: value for key, value in kept.items() if value != []}


def version(path: Path) -> list[int]:
    return [int(number) for number in path.stem.rpartition("-")[2].split(".")]


def main() -> None:
    wheel, output, *exports = map(Path, sys.argv[1:])
    provider, schemas = read_wheel(wheel)
    name = provider["name"].rpartition("/")[2]
    if output.stem != f"{name}-{provider['version']}":
        sys.exit(f"expected {output.stem} in {wheel.name}, found {name}-{provider['version']}")

    own = [path for path in exports if path.stem.rpartition("-")[0] == name]
    base = max((path for path in own if version(path) <= version(output)), key=version, default=None)
    following = min((path for path in own if version(path) > version(output)), key=version, default=None)
    earlier = read_export(base)
    before, after = definitions(earlier), definitions(read_export(following))
    for key, body in definitions(schemas).items():
        complete(body, before.get(key, {}), after.get(key, {}))
    if output.stem.startswith("azurerm-5."):
        for type_name, argument in DEPRECATED_IN_AZURERM_5:
            schemas["resource_schemas"][type_name]["block"]["attributes"][argument]["deprecated"] = True

    schemas = earlier | {section: found for section, found in schemas.items() if found} | {"is_from_bindings": True}
    learned = base.with_suffix(".rules") if base else None
    rules = json.loads(learned.read_bytes()) if learned and learned.exists() else {}
    for kind, types in rules.items():
        for type_name, by_path in types.items():
            new, old = (release[RULE_SECTIONS[kind]].get(type_name, {}) for release in (schemas, earlier))
            types[type_name] = {at: kept for at in by_path if (kept := inherit_rules(at, by_path[at], new, old))}
    output.with_suffix(".rules").write_text(json.dumps(rules))
    output.write_text(json.dumps({"format_version": "1.0", "provider_schemas": {provider["name"]: schemas}}))


if __name__ == "__main__":
    main()

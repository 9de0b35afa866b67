"""Reads the schema of a provider from a wheel with its CDK bindings. Nothing in the wheel is run.

The result has the form of an export, with every attribute of objects as a `nested_type`.
"""

import base64
import json
import re
import tarfile
import zipfile
from collections import defaultdict
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path
from typing import IO, Any

Json = dict[str, Any]

SECTIONS = {
    "Resource": "resource_schemas",
    "DataSource": "data_source_schemas",
    "EphemeralResource": "ephemeral_resource_schemas",
}
TYPES = {"string": "string", "number": "number", "boolean": "bool", "stringmap": ["map", "string"]}

DECLARATION = re.compile(r"\nexport (?:class|interface|function) (\w+)")
DEFINITION = re.compile(r' extends \w+\.Terraform(\w+) .*?tfResourceType = "([\w-]+)"', re.DOTALL)
# A member of a class, with the code up to the end of its getter.
GETTER = re.compile(r"\n  // (\S+) - computed: (\w+), optional: \w+, required: (\w+)\n(.*?)\n  }", re.DOTALL)
# An argument in the function that writes HCL.
ARGUMENT = re.compile(
    r'\n +"?([\w-]+)"?: {\n +value: (.*(?:struct!\.|this\._)(\w+).*)\n.*\n +type: "(\w+)",\n +storageClassType: "(\w*)"'
)


@dataclass
class Member:
    # The name of a class, or of a type such as `stringList`.
    kind: str
    # The outermost collection, or another word if there is none.
    layer: str
    flags: Json = field(default_factory=dict)


def writer_of(name: str) -> str:
    return f"{name[:1].lower()}{name[1:]}ToHclTerraform"


def read_getter(code: str) -> Member:
    found = re.search(r"= new (?:\w+\.)?(\w+)\(", code) or re.search(r"this\.get(\w+)Attribute\(", code)
    kind = found[1] if found else "unknown"
    if kind.endswith("List"):
        is_set = "Fn.tolist(" in code or '", true)' in code
        return Member("stringList" if kind == "List" else kind, "set" if is_set else "list")
    return Member(kind.removesuffix("OutputReference"), "map" if kind.endswith("Map") else "single")


def read_members(interface: str, getters: str, writer: str) -> dict[str, Member]:
    """The getters lack the blocks of a `provider` block, and the writer lacks what only the provider sets."""
    members = {}
    for name, computed, required, code in GETTER.findall(getters):
        members[name] = read_getter(code)
        members[name].flags = {"computed": computed == "true", "required": required == "true"}
    for name, value, key, layer, kind in ARGUMENT.findall(writer):
        flags = members[name].flags if name in members else {"required": f"\n  readonly {key}:" in interface}
        flags["optional"] = not flags["required"]
        # Older bindings do not mark these.
        flags["write_only"] = "markWriteOnly" in value or name.endswith("_wo")
        flags["is_repeated"] = "Mapper" in value
        members[name] = Member(kind, layer, flags)
    return members


def read_body(code: dict[str, str], path: tuple[str, ...]) -> Json:
    """`code` has the declarations of a definition, and `path` the classes from the outermost to that of the body."""
    own = path[-1]
    if len(path) == 1:
        interface = code[re.findall(r"id: string, config: (\w+)", code[own])[0]]
        members = read_members(interface, code[own], code[own])
    else:
        interface, writer = code[own], code[writer_of(own)]
        members = read_members(interface, code.get(f"{own}OutputReference", ""), writer)

    body: Json = {"attributes": {}, "block_types": {}}
    for name, member in members.items():
        is_repeated = member.flags.pop("is_repeated", False)
        flags = {flag: True for flag, is_set in member.flags.items() if is_set}
        layer = member.layer if member.layer in ("list", "set", "map") else "single"
        element = member.kind if layer == "single" else re.sub("(List|Map)$", "", member.kind)

        if member.kind == "any" or element in path:
            body["attributes"][name] = {"type": "dynamic", "optional": True, "is_cut_off": True}
        elif of := TYPES.get(element.lower()):
            body["attributes"][name] = flags | {"type": of if layer == "single" else [layer, of]}
        elif writer_of(element) not in code:
            # `anyMap` stands for any value, and an inner list can be a set.
            body["attributes"][name] = flags | {"type": "dynamic"}
        elif f"/**\n  * {name} block\n" in interface:
            body["block_types"][name] = {
                "block": read_body(code, (*path, element)),
                "nesting_mode": layer,
                "min_items": int("required" in flags),
                "max_items": int(not is_repeated and layer != "single"),
            }
        else:
            nested = read_body(code, (*path, element)) | {"nesting_mode": layer}
            body["attributes"][name] = flags | {"nested_type": nested}
    return body


def package_files(path: Path) -> Iterator[tuple[str, IO[bytes]]]:
    """Yields the names and contents of the files in the npm package that a wheel wraps."""
    with zipfile.ZipFile(path) as wheel:
        (package,) = (name for name in wheel.namelist() if name.endswith(".tgz"))
        with tarfile.open(fileobj=wheel.open(package), mode="r|gz") as archive:
            for entry in archive:
                if file := archive.extractfile(entry):
                    yield entry.name, file


def read_provider(path: Path) -> Json:
    """Returns the `name` and the `version` of the provider that a wheel was generated from."""
    manifest = next(json.load(file) for name, file in package_files(path) if name == "package/package.json")
    return dict(manifest["cdktf"]["provider"])


def read_wheel(path: Path) -> tuple[Json, Json]:
    """Returns the `name` and the `version` of the provider, and its schemas."""
    directories: dict[str, dict[str, str]] = defaultdict(dict)
    for name, file in package_files(path):
        if found := re.fullmatch(r"package/lib/([^/]+)/.*\.js", name):
            source_map = json.loads(base64.b64decode(file.read().rpartition(b"base64,")[2]))
            parts = DECLARATION.split(source_map["sourcesContent"][0])
            directories[found[1]].update(zip(parts[1::2], parts[2::2], strict=True))

    schemas: Json = {section: {} for section in SECTIONS.values()}
    for code in directories.values():
        for name, text in code.items():
            if not (found := DEFINITION.match(text)):
                continue
            body = read_body(code, (name,))
            if found[1] == "Provider":
                del body["attributes"]["alias"]
                schemas["provider"] = {"block": body}
            else:
                schemas[SECTIONS[found[1]]][found[2]] = {"block": body}
    return read_provider(path), schemas

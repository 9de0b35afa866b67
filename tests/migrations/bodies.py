"""Operations on the partial bodies of examples and on planned states."""

import json
from collections.abc import Iterator
from typing import Any

import msgpack
from members import Member, Values, collect, sample
from plugin import AttributePath

Members = dict[str, Member]


def as_bodies(value: Any) -> list[Values]:
    """Returns the bodies of a type of blocks. A single block may be written without a list."""
    return [body for body in (value if isinstance(value, list) else [value]) if isinstance(body, dict)]


def walk(members: Members, values: Values, parent: AttributePath = ()) -> Iterator[tuple[AttributePath, Member | None]]:
    """Yields the path of each written item, and its member if the schema has one."""
    for name, value in values.items():
        path, member = (*parent, name), members.get(name)
        yield path, member

        if member and member.element == "block":
            for body in as_bodies(value):
                yield from walk(member.children, body, path)


def select(values: Values, path: AttributePath) -> list[Any]:
    """Returns the values at a path, one for each block that has it."""
    found: list[Any] = [values]
    for name in path:
        found = [body[name] for value in found for body in as_bodies(value) if name in body]
    return found


def remove(value: Any, paths: set[AttributePath], parent: AttributePath = ()) -> Any:
    """Returns a copy without the items at these paths."""
    if isinstance(value, list):
        return [remove(element, paths, parent) for element in value]
    if isinstance(value, dict):
        return {name: remove(value[name], paths, (*parent, name)) for name in value if (*parent, name) not in paths}
    return value


def add_required(members: Members, values: Values, other_members: Members, other_values: Values) -> Values:
    """Adds the items that either release requires, except those that the fix adds or removes."""
    result = {}
    for name, member in members.items():
        other, value = other_members.get(name, member), values.get(name)
        is_required = member.is_settable and (member.is_required or other.is_required)
        if is_required and value is None and name not in other_values:
            value = sample(member)

        if member.element == "block" and (bodies := as_bodies(value)):
            other_body = next(iter(as_bodies(other_values.get(name))), {})
            bodies = [add_required(member.children, body, other.children, other_body) for body in bodies]
            result[name] = collect(member, bodies)
        elif value is not None:
            result[name] = convert(value, member.element)
    return result


def convert(value: Any, element: str) -> Any:
    """Converts between primitive types, as Terraform does before it calls a provider."""
    if isinstance(value, list):
        return [convert(each, element) for each in value]
    if element == "string" and isinstance(value, bool | int | float):
        return json.dumps(value)
    return value == "true" if element == "bool" and value in ("true", "false") else value


def decode(state: bytes) -> Values:
    """Decodes a state. Unknown values become `...`."""
    return dict(msgpack.unpackb(state, ext_hook=lambda _code, _data: ...))


def to_json(value: Any) -> str:
    """Encodes a value. Unknown values become null."""
    return json.dumps(value, default=lambda _: None)

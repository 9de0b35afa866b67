"""Members of blocks, read from the output of `terraform providers schema -json`, and values for them."""

from dataclasses import dataclass
from typing import Any

# Arguments and blocks that are set in a body, by name. The value for a type of blocks is a list of bodies.
Values = dict[str, Any]
PLAIN_NAME = "abcdefgh"
COLLECTIONS = ("list", "set", "map")


@dataclass(frozen=True)
class Member:
    """Argument or type of blocks."""

    # `string`, `number`, `bool`, `block` or `other`. For a collection, the type of its elements.
    element: str
    collection: str | None
    children: dict[str, "Member"]
    is_settable: bool = True
    is_required: bool = False
    is_attribute: bool = True
    min_items: int | None = None
    max_items: int | None = None


def read_block(block: dict[str, Any]) -> dict[str, Member]:
    members = {}
    for name, attribute in block.get("attributes", {}).items():
        is_required = attribute.get("required", False)
        members[name] = read_attribute(attribute["type"], is_required or "optional" in attribute, is_required)
    for name, nested in block.get("block_types", {}).items():
        mode, min_items = nested["nesting_mode"], nested.get("min_items")
        members[name] = Member(
            "block",
            mode if mode in COLLECTIONS else None,
            read_block(nested["block"]),
            is_required=bool(min_items),
            is_attribute=False,
            min_items=min_items,
            max_items=nested.get("max_items"),
        )
    return dict(sorted(members.items()))


def read_attribute(type_: Any, is_settable: bool, is_required: bool) -> Member:
    """Reads an attribute. A list or set of objects becomes a type of blocks."""
    collection, element = type_ if type_[0] in COLLECTIONS else (None, type_)
    if collection in ("list", "set") and element[0] == "object":
        children = {name: read_attribute(field, True, False) for name, field in sorted(element[1].items())}
        return Member("block", collection, children, is_settable, is_required)
    if element in ("string", "number", "bool"):
        return Member(element, collection, {}, is_settable, is_required)
    return Member("other", collection, {}, False, is_required)


def count_arguments(members: dict[str, Member]) -> int:
    return sum(count_arguments(member.children) or 1 for member in members.values() if member.is_settable)


def collect(member: Member, elements: list[Any]) -> Any:
    """Returns the value of `member` that has these elements."""
    if member.collection == "map":
        return {f"key{index}": element for index, element in enumerate(elements)}
    return elements if member.collection else elements[0]


def sample(member: Member, count: int = 1) -> Any:
    """Returns a value with `count` elements. They differ if possible, because sets drop duplicates."""
    return collect(member, [sample_element(member, index) for index in range(count)])


def sample_element(member: Member, index: int) -> Any:
    if member.element != "block":
        return {"string": f"{PLAIN_NAME}{index or ''}", "number": index + 1, "bool": index == 0}[member.element]
    children = [(name, child) for name, child in member.children.items() if child.is_settable]
    if index == 0 or not children:
        return {}
    name, child = min(children, key=lambda item: ("string", "number", "block", "bool").index(item[1].element))
    return {name: collect(child, [sample_element(child, index)])}


def empty_sample(member: Member) -> Any:
    """Returns the emptiest value that still counts as set."""
    if member.element == "block":
        return sample(member)
    return collect(member, []) if member.collection else {"string": "", "number": 0, "bool": False}[member.element]


def complete(members: dict[str, Member], values: Values, fills_required: bool) -> Values:
    """Adds the absent members as Terraform does: null, or an empty collection of blocks."""
    result = {}
    for name, member in members.items():
        is_filled = fills_required and member.is_required and member.is_settable
        value = values.get(name, sample(member) if is_filled else None)
        if value is None:
            value = collect(member, []) if member.collection and not member.is_attribute else None
        elif member.element == "block":
            bodies = value.values() if member.collection == "map" else value if member.collection else [value]
            value = collect(member, [complete(member.children, body, fills_required) for body in bodies])
        result[name] = value
    return result

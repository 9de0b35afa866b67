"""Validation of one body of a resource or data source."""

import re
from collections import Counter
from dataclasses import dataclass, field, replace

import msgpack
from members import Member, Values, collect, complete, sample
from plugin import Provider

# Paths in messages of the framework contain the value of a set element, which changes with every probe.
SET_ELEMENT = re.compile(r"\[Value\((?!\*).*?\)\]", re.DOTALL)


@dataclass(frozen=True)
class Body:
    """Body of a type or of a nested block. Only the blocks on the way to it are set, with their partners."""

    provider: Provider
    kind: str
    type_name: str
    members: dict[str, Member]
    path: tuple[str, ...] = ()
    parent: "Body | None" = None
    partners: Values = field(default_factory=dict)
    fills_required: bool = False
    cache: dict[bytes, Counter[str]] = field(default_factory=dict)

    @property
    def names(self) -> list[str]:
        """Returns the names of the members that can be set."""
        return [name for name, member in self.members.items() if member.is_settable]

    def samples(self, names: list[str]) -> Values:
        return {name: sample(self.members[name]) for name in names}

    def enter(self, name: str, partners: list[str]) -> "Body":
        """Returns the body of a nested block."""
        children = self.members[name].children
        return replace(self, members=children, path=(*self.path, name), parent=self, partners=self.samples(partners))

    def with_outer_members(self) -> "Body":
        """Returns this body with all members of the outer bodies set."""
        if not self.parent:
            return self
        return replace(self, parent=self.parent.with_outer_members(), partners=self.parent.samples(self.parent.names))

    def errors(self, values: Values) -> Counter[str]:
        """Returns all errors of the type if this body contains `values`."""
        body = self
        while body.parent:
            name = body.path[-1]
            values = {**body.partners, name: collect(body.parent.members[name], [values])}
            body = body.parent
        config = msgpack.packb(complete(body.members, values, self.fills_required))
        if config not in self.cache:
            messages = self.provider.validate(self.kind, self.type_name, config)
            self.cache[config] = Counter(sorted(SET_ELEMENT.sub("[0]", message) for message in messages))
        return self.cache[config]

    def resolve(self, path: str) -> str | None:
        """Returns the member that a path such as `a.0.b` or `a[0].c.<.b` refers to, if it is in this body."""
        steps: list[str] = []
        for step in re.sub(r"\[\d+\]|\.\d+\b", "", path).split("."):
            steps = steps[:-1] if step == "<" else [*steps, step]
        return steps[-1] if steps and tuple(steps[:-1]) == self.path and steps[-1] in self.names else None

"""Probes of the combinations and counts of the members of a body, each with its confirm step."""

from collections import Counter, defaultdict
from itertools import pairwise

from body import Body
from members import Values, empty_sample, sample
from templates import Candidate, Rules, parse_combination_message

MANY_ELEMENTS = 120
# The framework needs minutes for 120 blocks in nested sets.
MANY_BLOCKS = 11


def learn_combinations(body: Body, dropped: Counter[str]) -> dict[str, Rules]:
    """Returns the confirmed rules by the name of the member. Those of the body itself have the name `""`."""
    probes = Combinations(body, dropped)
    probes.learn_required()
    probes.learn_groups("exactly_one")
    probes.learn_groups("at_least_one")
    for name in body.names:
        probes.learn_partners(name)
    probes.learn_conflicts()
    for name in body.names:
        probes.learn_count(name)
    return probes.rules


class Combinations:
    """Probes of one body, and the rules that they have confirmed so far."""

    def __init__(self, body: Body, dropped: Counter[str]) -> None:
        self.body, self.dropped = body, dropped
        self.rules: dict[str, Rules] = defaultdict(dict)

    def reported(self, kind: str, values: Values) -> list[Candidate]:
        """Returns the candidates of one kind that only name members of the body, with their paths resolved."""
        candidates = []
        for candidate in map(parse_combination_message, self.body.errors(values)):
            if candidate and candidate.kind == kind:
                owner = self.body.resolve(candidate.owner) if candidate.owner else ""
                names = list(map(self.body.resolve, candidate.paths))
                if owner is not None and None not in names:
                    candidates.append(candidate._replace(owner=owner, paths=tuple(sorted(filter(None, names)))))
        return candidates

    def variants(self, names: list[str]) -> list[Values]:
        """Returns two ways to set members, so that rules that depend on the values are not confirmed."""
        return [self.body.samples(names), {name: empty_sample(self.body.members[name]) for name in names}]

    def with_partners(self, names: list[str]) -> list[str]:
        """Adds the required partners, because the SDK reports nothing else about a member without them."""
        return sorted({*names, *(partner for name in names for partner in self.rules[name].get("requires", []))})

    def resolvers(self, candidate: Candidate) -> list[str]:
        """Returns the members that each resolve an error of the empty body."""
        before = self.reported(candidate.kind, {}).count(candidate)
        after = {name: self.reported(candidate.kind, self.body.samples([name])) for name in self.body.names}
        return [name for name, candidates in after.items() if candidates.count(candidate) < before]

    def keep(self, kind: str, is_confirmed: bool) -> bool:
        self.dropped[kind] += not is_confirmed
        return is_confirmed

    def learn_required(self) -> None:
        for candidate in self.reported("is_required", {}):
            name = candidate.owner
            if self.body.members[name].is_required:
                continue
            if self.keep("is_required", self.resolvers(candidate) == [name]):
                self.rules[name]["is_required"] = True

    def learn_groups(self, kind: str) -> None:
        groups = {self.find_group(candidate) for candidate in self.reported(kind, {})}
        if confirmed := [list(group) for group in sorted(groups) if self.keep(kind, self.confirm_group(kind, group))]:
            self.rules[""][kind] = confirmed

    def find_group(self, candidate: Candidate) -> tuple[str, ...]:
        """Returns the members of a group. The framework leaves out the member that has the rule."""
        group = self.resolvers(candidate)
        unnamed = set(group) - set(candidate.paths)
        if len(unnamed) > 1 or not set(candidate.paths) <= set(group):
            return ()
        if not candidate.owner and not unnamed:
            # The member that has the rule may be one that is never set, or one of an outer body.
            outer = Combinations(self.body.with_outer_members(), self.dropped)
            has_unset = any(member.element == "other" for member in self.body.members.values())
            if has_unset or candidate not in outer.reported(candidate.kind, {}):
                return ()
        return tuple(group)

    def confirm_group(self, kind: str, group: tuple[str, ...]) -> bool:
        def fails(values: Values) -> bool:
            return any(set(candidate.paths) <= set(group) for candidate in self.reported(kind, values))

        singles = [values for name in group for values in self.variants([name])]
        pairs = [values for pair in pairwise([*group, *group[:1]]) for values in self.variants(list(pair))]
        if not group or any(map(fails, singles)):
            return False
        return kind == "at_least_one" or len(group) == 1 or all(map(fails, pairs))

    def learn_partners(self, name: str) -> None:
        def missing(values: Values) -> set[str]:
            own = [each for each in self.reported("requires", values) if (each.owner or name) == name]
            return {partner for each in own if each.owner or name in each.paths for partner in each.paths} - {name}

        partners = sorted(missing(self.body.samples([name])) - missing({}))
        if not partners:
            return
        broken = [values for left in partners for values in self.variants(sorted({name, *partners} - {left}))]
        if self.keep("requires", all(map(missing, broken)) and not any(map(missing, self.variants([name, *partners])))):
            self.rules[name]["requires"] = partners

    def conflicts(self, values: Values) -> set[tuple[str, str]]:
        """Returns the pairs of a member that has a rule and a member that conflicts with it."""
        return {
            (owner, other)
            for candidate in self.reported("conflicts", values)
            for owner in ([candidate.owner] if candidate.owner else candidate.paths)
            for other in candidate.paths
            if owner != other
        }

    def learn_conflicts(self) -> None:
        for name in sorted({owner for owner, _ in self.conflicts(self.body.samples(self.body.names))}):
            # The SDK only names the first conflict of a member.
            others: set[str] = set()
            while True:
                values = self.body.samples([each for each in self.body.names if each not in others])
                if not (found := {other for owner, other in self.conflicts(values) if owner == name} - others):
                    break
                others |= found
            for other in sorted(others):
                if self.keep("conflicts", self.confirm_conflict(name, other)):
                    self.rules[name].setdefault("conflicts", []).append(other)

    def confirm_conflict(self, name: str, other: str) -> bool:
        alone = self.with_partners([name])
        fails = all((name, other) in self.conflicts(values) for values in self.variants([*alone, other]))
        return fails and (name, other) not in self.conflicts(self.body.samples(alone))

    def learn_count(self, name: str) -> None:
        member = self.body.members[name]
        if not member.collection or member.max_items == 1:
            return
        partners = self.body.samples(self.with_partners([name]))

        def limits(count: int) -> list[Candidate]:
            values = {**partners, name: sample(member, count)}
            return [candidate for candidate in self.reported("count", values) if candidate.owner == name]

        def confirm(bound: float | None, step: int) -> int | None:
            if bound is None or bound + step < 0:
                return None
            count = int(bound)
            return count if self.keep("count", not limits(count) and len(limits(count + step)) == 1) else None

        # No blocks are the same as an absent member, which `is_required` covers.
        fewest = 0 if member.is_attribute else 1
        low = next((each.min for each in limits(fewest) if each.min not in (None, member.min_items)), None)
        counts = [2, MANY_BLOCKS if member.element == "block" else MANY_ELEMENTS]
        highs = (each.max for count in counts for each in limits(count) if each.max is not None)
        high = None if member.max_items else next(highs, None)
        count = [confirm(low if low and low > fewest else None, -1), confirm(high, 1)]
        if count != [None, None]:
            self.rules[name]["count"] = count

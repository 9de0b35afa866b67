"""Probes of names whose messages are prose."""

import re
from bisect import bisect_left

from argument import Argument
from formats import EXCEPTIONS
from members import PLAIN_NAME
from templates import Rules

# Other strings may have a grammar that allows a character only in places that no probe finds.
NAME_ARGUMENT = re.compile(r"(?:^|_)(?:names?|prefix|identifier|id|bucket|alias|family|username)$")
CHARACTERS = "A_-.@+*,=()# "
# The first places have the length of the plain name, so that only the character can be at fault.
PLACES = ["abcd?fgh", "?bcdefgh", "abcdefg?", "abcd?123", "abcde(?)", "?", "?.example.com", "abcd?example.com"]
LONGEST = 2048


def learn_name(argument: Argument, has_length: bool) -> Rules:
    """Returns the forbidden characters and the length. They do not apply to values with `:` or `/`."""
    if not NAME_ARGUMENT.search(argument.name) or not argument.accepts(PLAIN_NAME):
        return {}
    exceptions = [value for value in EXCEPTIONS if not re.search("[:/]", value) and argument.accepts(value)]
    rules: Rules = {}
    if forbidden := "".join(char for char in CHARACTERS if is_forbidden(argument, char, exceptions)):
        rules["forbidden"] = forbidden
    if not has_length:
        length = [find_min_length(argument, exceptions), find_max_length(argument, exceptions)]
        if any(length):
            rules["length"] = length
    return rules | {"is_name": True} if rules else {}


def is_forbidden(argument: Argument, char: str, exceptions: list[str]) -> bool:
    probes = [place.replace("?", char) for place in PLACES]
    return (
        not any(char in re.sub("[A-Z]", "A", value) for value in exceptions)
        and not any(map(argument.accepts, probes))
        and argument.checks_each_element(PLAIN_NAME, probes[0])
    )


def find_min_length(argument: Argument, exceptions: list[str]) -> int | None:
    shortest = min(map(len, exceptions))
    for length in range(shortest):
        if any(argument.accepts(char * length) for char in "aA1é"):
            shortest = length
            break
    return shortest if shortest and argument.checks_each_element(PLAIN_NAME, "a" * (shortest - 1)) else None


def find_max_length(argument: Argument, exceptions: list[str]) -> int | None:
    if argument.accepts("a" * LONGEST):
        return None
    excess = bisect_left(range(LONGEST), True, len(PLAIN_NAME) + 1, key=lambda size: not argument.accepts("a" * size))
    # The limit may be that of one part, such as a label of a domain name.
    half = excess // 2
    probes = ["a" * half + char + "a" * (excess - half - 1) for char in CHARACTERS + "1"]
    probes += ["A" * excess, "1" * excess, "a" * (excess + 1), "a" * (excess - 1) + ".", "a" * (excess - 1) + ".com"]
    if any(len(value) >= excess for value in exceptions) or any(map(argument.accepts, probes)):
        return None
    return excess - 1 if argument.checks_each_element(PLAIN_NAME, "a" * excess) else None

"""Probes of the words that a provider quotes when it rejects a value, as in "must be 'ROOT' or only include…"."""

import re

import patterns
from argument import Argument
from formats import FORMATS
from templates import Rules

QUOTED_WORD = re.compile(r"""(?=(["'`])([^\s"'`\\]{1,64})\1)""")


def learn_exceptions(argument: Argument, rules: Rules) -> Rules:
    """Returns the quoted words that break the rules and that the provider accepts anyway."""
    words = {word for message in argument.rejections for _, word in QUOTED_WORD.findall(message)}
    exceptions = [word for word in sorted(words) if breaks(word, rules) and argument.accepts(word)]
    return {"exceptions": exceptions} if exceptions else {}


def breaks(text: str, rules: Rules) -> bool:
    """Checks whether a string breaks one of the learned rules."""
    if "values" in rules:
        fold = str.lower if rules.get("any_case") else str
        return fold(text) not in map(fold, rules["values"])
    if "format" in rules and not FORMATS[rules["format"]].check(text):
        return True
    if "pattern" in rules and not patterns.matches(rules["pattern"], text):
        return True

    # The remaining rules do not apply to a name that is an ARN or a path.
    if rules.get("is_name") and re.search("[:/]", text):
        return False
    if "length" in rules and not is_within(len(text), *rules["length"]):
        return True
    return any(char in rules.get("forbidden", "") for char in re.sub("[A-Z]", "A", text))


def is_within(number: float, low: float | None, high: float | None) -> bool:
    return (low is None or number >= low) and (high is None or number <= high)

"""Probes of the values of an argument, and the confirm step for the rules that its messages state."""

import re
from collections import Counter
from collections.abc import Callable, Sequence

import patterns
from argument import Argument, Value
from exceptions import is_within, learn_exceptions
from formats import EXCEPTIONS, FORMATS, NEAR_MISSES
from members import PLAIN_NAME
from names import learn_name
from templates import Candidate, Rules, parse_value_message

BAD_STRINGS: list[Value] = ["~Zq !x", "", "a" * 20_000, "a\x01\n\tb"]
BAD_NUMBERS: list[Value] = [2_000_000_011, -2_000_000_011, 0]
# Most strings have no rules. These two calls are enough to find that out.
SCREENING: list[Value] = ["", "~Zq !x\x01\n\t" + "a" * 20_000]


def learn_values(argument: Argument, dropped: Counter[str]) -> Rules:
    """Returns the confirmed rules for the values of an argument."""
    if argument.is_string and all(map(argument.accepts, SCREENING)):
        return {}
    probes = BAD_STRINGS if argument.is_string else BAD_NUMBERS
    messages = [message for value in probes for message in argument.errors(value)]
    candidates = [parse_value_message(message) for message in messages]
    confirmation = Confirmation(argument, probes, messages)
    rules: Rules = {}
    # Lengths are last, because they are tested with the good values of the other rules.
    for candidate in sorted(set(filter(None, candidates)), key=lambda each: (each.kind == "length", repr(each))):
        if confirmation.is_empty_alternative(candidate):
            continue
        confirmed = confirmation.confirm(candidate)
        dropped["format" if candidate.kind in FORMATS else candidate.kind] += not confirmed
        merge(rules, confirmed)
    if argument.is_string and None in candidates and not rules.keys() & {"values", "pattern"}:
        rules |= learn_name(argument, has_length="length" in rules)
    if rejects_empty(rules, argument.empty) and argument.accepts(argument.empty):
        rules["allows_empty"] = True
    if argument.is_string:
        rules |= learn_exceptions(argument, rules)
    return rules


def merge(rules: Rules, new: Rules) -> None:
    """Adds the rules of one more message. Each is true alone, so the first of a kind is enough."""
    if "length" in rules and "length" in new and rules.get("in_bytes") != new.get("in_bytes"):
        return
    for key in ("length", "range"):
        if key in rules and key in new:
            rules[key] = [other if bound is None else bound for bound, other in zip(rules[key], new[key], strict=True)]
    if rules.get("format") == "not-empty" and "format" in new:
        del rules["format"]
    rules |= {key: value for key, value in new.items() if key not in rules}


def rejects_empty(rules: Rules, empty: Value) -> bool:
    return (
        "format" in rules
        or ("values" in rules and empty not in rules["values"])
        or ("pattern" in rules and not patterns.matches(rules["pattern"], ""))
        or any(not is_within(0, *rules[key]) for key in ("length", "range") if key in rules)
    )


class Confirmation:
    """Confirm step for the candidates of one argument. Each `confirm` method returns no rules if it fails."""

    def __init__(self, argument: Argument, probes: list[Value], messages: list[str]) -> None:
        self.argument, self.probes, self.messages = argument, probes, messages
        self.good: list[Value] = []

    def is_empty_alternative(self, candidate: Candidate | None) -> bool:
        """Checks whether a message comes from an alternative that only allows `""` or 0."""
        if candidate is None or candidate.kind not in ("values", "length", "range"):
            return False
        only_empty = () if self.argument.is_string else ("0",)
        is_empty = candidate.values == only_empty if candidate.kind == "values" else candidate.min == candidate.max == 0
        return is_empty and self.argument.accepts(self.argument.empty)

    def reported(self, value: Value) -> set[Candidate | None]:
        candidates = map(parse_value_message, self.argument.errors(value))
        return {candidate for candidate in candidates if not self.is_empty_alternative(candidate)}

    def agrees(self, candidate: Candidate, check: Callable[..., object], probes: Sequence[Value]) -> bool:
        """Checks that the provider rejects all that `check` rejects, accepts a value, and reports the rule alone.

        `validation.Any` reports all of its alternatives, so a message that is never alone may be one of them.
        """
        allowed = [value for value in probes if check(value)]
        rejected = [value for value in probes if not check(value)]
        good = next(filter(self.argument.accepts, [*allowed, *filter(check, self.good)]), None)
        bad = next((value for value in rejected if self.reported(value) == {candidate}), None)
        if good is None or bad is None or not self.argument.checks_each_element(good, bad):
            return False
        self.good.append(good)
        return not any(self.argument.accepts(value) for value in rejected if value != self.argument.empty)

    def confirm(self, candidate: Candidate) -> Rules:
        if candidate.kind == "values":
            return self.confirm_values(candidate)
        if (candidate.kind == "range") == self.argument.is_string:
            return {}
        methods = {"range": self.confirm_range, "length": self.confirm_length, "pattern": self.confirm_pattern}
        return methods.get(candidate.kind, self.confirm_format)(candidate)

    def confirm_values(self, candidate: Candidate) -> Rules:
        texts = sorted(set(candidate.values))
        # Without quotes, a repeated word may be a part of a value that has spaces.
        if not texts or (not candidate.is_quoted and len(texts) < len(candidate.values)):
            return {}
        if not self.argument.is_string:
            return self.confirm_numbers(candidate, texts)
        tested = [texts[0], texts[-1]] if candidate.is_quoted else texts
        if any(candidate in self.reported(text) for text in tested):
            return {}
        cased = next((text for text in texts if text.swapcase() not in texts), None)
        variants = sorted({cased.swapcase(), cased.lower(), cased.upper()} - set(texts)) if cased else []
        any_case = any(candidate not in self.reported(variant) for variant in variants)
        probes = [*tested, *self.probes, PLAIN_NAME, texts[0] + "x", texts[0] + " ", ",".join(tested[:2])]
        if not self.agrees(candidate, texts.__contains__, probes):
            return {}
        return {"values": texts, "any_case": True} if any_case else {"values": texts}

    def confirm_numbers(self, candidate: Candidate, texts: list[str]) -> Rules:
        if not all(re.fullmatch(r"-?\d{1,15}", text) for text in texts):
            return {}
        numbers = sorted(map(int, texts))
        probes = [*numbers, *self.probes, -1, numbers[0] - 1, numbers[0] + 1, numbers[-1] + 1]
        is_confirmed = all(map(self.argument.accepts, numbers)) and self.agrees(candidate, numbers.__contains__, probes)
        return {"values": numbers} if is_confirmed else {}

    def confirm_range(self, candidate: Candidate) -> Rules:
        low, high = candidate.min, candidate.max
        bounds = [(bound, sign) for bound, sign in ((low, -1), (high, 1)) if bound is not None]
        # Messages round fractions to six digits, which the small step detects.
        probes = [bound + sign * step for bound, sign in bounds for step in (0, 1, 1e-7)]
        is_confirmed = self.agrees(candidate, lambda value: is_within(value, low, high), [*probes, *self.probes, -1])
        return {"range": [low, high]} if is_confirmed else {}

    def confirm_length(self, candidate: Candidate) -> Rules:
        low, high = int(candidate.min or 0), None if candidate.max is None else int(candidate.max)
        if high is not None and high > 1_000_000:
            high = None
        lengths = [length for length in ([low, low - 1] if high is None else [high, high + 1, low - 1]) if length >= 0]
        stems = [*map(str, self.good), PLAIN_NAME, "A", "1"]
        stem = next(filter(self.argument.accepts, stems), "a") or "a"
        probes = [stem, *(stem[:length].ljust(length, stem[-1]) for length in lengths), "", "*"]
        if high is not None and candidate in self.reported(probes[1]):
            return {}
        in_bytes = high is not None and high > 1 and candidate in self.reported("é" * max(high // 2 + 1, low))
        in_bytes = in_bytes or (low > 1 and candidate not in self.reported("é" * (low - 1)))
        if (low, high) == (0, None) or not self.agrees(candidate, lambda text: is_within(len(text), low, high), probes):
            return {}
        return {"length": [low or None, high], "in_bytes": True} if in_bytes else {"length": [low or None, high]}

    def confirm_pattern(self, candidate: Candidate) -> Rules:
        if not (pattern := patterns.translate(candidate.pattern)):
            return {}
        examples = patterns.examples(pattern)
        first = examples[0]
        variants = [first.swapcase(), f"!{first}", f"{first}!", f"{first}é", f"{first}\n", first[:-1]]
        probes = [*examples, *variants, "~Zq !x", "", *EXCEPTIONS]
        if any(candidate in self.reported(probe) for probe in probes if patterns.matches(pattern, probe)):
            return {}
        is_confirmed = self.agrees(candidate, lambda value: patterns.matches(pattern, value), probes)
        return {"pattern": pattern} if is_confirmed else {}

    def confirm_format(self, candidate: Candidate) -> Rules:
        # The Azure SDK shows an ID of the expected type.
        shown = sorted({example for message in self.messages for example in re.findall(r"\n> (/\S+)", message)})
        for name in ["network-cidr", "cidr"] if candidate.kind == "cidr" else [candidate.kind]:
            check, examples = FORMATS[name]
            probes = [*shown, *examples, *self.probes, *NEAR_MISSES.get(name, []), *EXCEPTIONS]
            if self.agrees(candidate, check, probes):
                return {"format": name}
        return {}

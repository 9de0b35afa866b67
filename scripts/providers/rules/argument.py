"""Validation of the values of one argument."""

from body import Body
from members import collect
from templates import parse_combination_message

Value = str | float


class Argument:
    """Argument whose value, or whose elements, are strings or numbers."""

    def __init__(self, body: Body, name: str, partners: list[str]) -> None:
        self.body, self.name, self.member = body, name, body.members[name]
        self.partners = body.samples(partners)
        self.baseline = body.errors({**self.partners, name: None})
        self.is_string = self.member.element == "string"
        self.empty: Value = "" if self.is_string else 0
        # Every error that a probe has caused so far.
        self.rejections: set[str] = set()

    def all_errors(self, elements: list[Value]) -> list[str]:
        """Returns the errors that setting the argument adds."""
        errors = self.body.errors({**self.partners, self.name: collect(self.member, elements)})
        return list((errors - self.baseline).elements())

    def errors(self, value: Value) -> list[str]:
        """Returns the errors about a value, without those about combinations."""
        errors = [message for message in self.all_errors([value]) if not parse_combination_message(message)]
        self.rejections.update(errors)
        return errors

    def accepts(self, value: Value) -> bool:
        return not self.errors(value)

    def checks_each_element(self, good: Value, bad: Value) -> bool:
        """Checks that a bad element is also rejected if it follows a good one."""
        return not self.member.collection or bool(set(self.all_errors([good, bad])) - set(self.all_errors([good])))

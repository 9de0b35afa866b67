#!/usr/bin/env -S python3 -B
"""Checks each verdict and each safe fix of the lints for conditions against the real `terraform console`."""

import argparse
import json
import os
import random
import re
import subprocess
import sys
import tempfile
from collections import Counter
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from compare import run

LINTS = [
    "constant-conditional",
    "contradictory-comparisons",
    "double-negation",
    "interpolation-only",
    "redundant-comparison",
    "redundant-conditional",
    "same-operands",
]

VARIABLES = """
variable "any" {}
variable "text" { type = string }
variable "size" { type = number }
variable "names" { type = list(string) }
variable "flag" { type = bool }
variable "switch" {
  type     = bool
  nullable = false
}
"""

# The values that each variable gets, after the conversion to its type.
VALUES = {
    "any": ["null", '"a"', '"b"', '"2"', '"true"', "0", "1", "1.5", "2", "3", "true", "false", '["a"]'],
    "text": ["tostring(null)", '"a"', '"b"', '"2"', '"true"', '"false"', '""'],
    "size": ["tonumber(null)", "-1", "0", "1", "1.25", "1.5", "2", "3"],
    "names": ['(true ? null : tolist(["a"]))', 'slice(tolist(["a"]), 0, 0)', 'tolist(["a"])', 'tolist(["a", "b"])'],
    "flag": ["tobool(null)", "true", "false"],
    "switch": ["true", "false"],
}

NUMBERS = ["0", "1", "1.5", "2"]
CONSTANTS = [*NUMBERS, '"a"', '"b"', '"2"', "true", "null"]
CONSTANT_CONDITIONS = ["true", "false", "1 == 1", '1 == "1"', "!true", "null == null"]
BRANCHES = ["1", '"a"', '"1"', "true", "null", "[]", "var.any", "var.text", "1 + 1"]

ATTRIBUTE = "result = "
FAILS = "fails"
CONDITIONS_AT_ONCE = 500

Diagnostic = dict[str, Any]


@dataclass
class Condition:
    """A random expression that tests two variables."""

    generator: random.Random
    variables: list[str]
    # The chains in the expression, each with its operator: `&&` or `||`.
    chains: dict[str, str] = field(default_factory=dict)

    def subject(self) -> str:
        # Mistakes need several tests of one variable.
        return f"var.{self.generator.choices(self.variables, [5, 1])[0]}"

    def test(self) -> str:
        choose, subject = self.generator.choice, self.subject()
        equality, ordering = choose(["==", "!="]), choose(["<", "<=", ">", ">="])
        forms = {
            f"{subject} {equality} {choose(CONSTANTS)}": 8,
            f"{choose(CONSTANTS)} {equality} {subject}": 1,
            f"{subject} {ordering} {choose(NUMBERS)}": 5,
            f"{choose(NUMBERS)} {ordering} {subject}": 1,
            f"{subject} {choose([equality, ordering])} {self.subject()}": 1,
            f"length({subject}) {choose([equality, ordering])} {choose(NUMBERS)}": 2,
            f'contains(["a", "b"], {subject})': 1,
            f"{choose(['', '!', '!!'])}{subject}": 3,
            choose(CONSTANT_CONDITIONS): 1,
        }
        test = self.generator.choices(list(forms), list(forms.values()))[0]
        return self.generator.choices([test, f"!({test})", f"!!({test})"], [20, 3, 1])[0]

    def chain(self, depth: int = 1) -> str:
        operands = []
        for _ in range(self.generator.choice([2, 2, 3])):
            if depth > 0 and self.generator.random() < 0.15:
                operands.append(f"{self.generator.choice(['', '!'])}({self.chain(depth - 1)})")
            else:
                operands.append(self.test())

        operator = self.generator.choice(["&&", "||"])
        chain = f" {operator} ".join(operands)
        self.chains[chain] = operator
        return chain

    def guarded_twice(self) -> str:
        """Returns a condition with a needless test for `null`."""
        subject = self.subject()
        inner = f"{subject} == null || {self.test()}"
        outer = f"{subject} != null && ({inner})"
        self.chains |= {inner: "||", outer: "&&"}
        return outer

    def expression(self) -> str:
        choose = self.generator.choice
        condition = choose([self.test, self.chain])()
        constant = choose(CONSTANT_CONDITIONS)
        strip = choose(["", "~"])
        forms = {
            self.chain(): 12,
            condition: 1,
            f"{condition} ? true : false": 2,
            f"{condition} ? false : true": 2,
            f"{condition} ? {choose(BRANCHES)} : {choose(BRANCHES)}": 1,
            f"{constant} ? {choose(BRANCHES)} : {choose(BRANCHES)}": 1,
            f"2 * ({constant} ? {choose(BRANCHES)} : {choose(BRANCHES)})": 1,
            f'"a${{{constant} ? {choose(BRANCHES)} : {choose(BRANCHES)}}}"': 1,
            f'"a %{{{strip} if {constant} {strip}}} b %{{ else }} ${{{self.subject()}}}%{{ endif {strip}}} "': 1,
            f"[for name in [1, 2] : name if {choose([constant, condition])}]": 1,
            f"can({condition})": 2,
            f"can({choose(['alltrue', 'anytrue'])}([{condition}, {self.test()}]))": 1,
            f'can(regexall("^a$", {self.subject()}))': 1,
            f"{choose(['', '!', '!!'])}{self.subject()} ? false : true": 1,
            f"length({self.subject()}) > 0 ? false : true": 1,
            f'{{ for name in [{self.subject()}] : "${{name}}" => 1 }}': 1,
            self.guarded_twice(): 1,
        }
        return self.generator.choices(list(forms), list(forms.values()))[0]


def results_of(expression: str, original: str) -> str:
    """Returns the code for the results of an expression, for all values of the variables in its `original`."""
    code = f'try(jsonencode({expression.replace("var.", "")}), "{FAILS}")'
    for name in sorted(set(re.findall(r"var\.(\w+)", original))):
        code = f"[for {name} in [{', '.join(VALUES[name])}] : {code}]"
    return f"flatten([{code}])"


def evaluate(codes: list[str], directory: Path) -> list[list[str]]:
    """Evaluates codes from `results_of`. Each result is JSON, or `FAILS`."""
    lines = "".join(f"{code},\n" for code in codes)
    (directory / "main.tf").write_text(f"locals {{\nresults = [\n{lines}]\n}}\n")

    console = subprocess.run(
        ["terraform", "console", "-no-color"],
        input="jsonencode(local.results)\n",
        cwd=directory,
        env=os.environ | {"CHECKPOINT_DISABLE": "1"},
        capture_output=True,
        text=True,
        timeout=300,
        check=False,
    )
    if console.returncode != 0 or "Error: " in console.stderr:
        raise RuntimeError(f"Terraform rejects the conditions: {console.stderr}")
    return list(json.loads(json.loads(console.stdout)))


def lint_and_fix(program: Path, expressions: list[str], directory: Path) -> tuple[list[Diagnostic], list[str]]:
    """Returns the diagnostics, and each expression after the safe fixes. The module `7` has the expression 7."""
    paths = [directory / str(index) / "main.tf" for index in range(len(expressions))]
    for path, expression in zip(paths, expressions, strict=True):
        path.parent.mkdir()
        path.write_text(f"locals {{\n{ATTRIBUTE}{expression}\n}}\n{VARIABLES}")

    command = [str(program), "lint", "--select", ",".join(LINTS)]
    diagnostics = json.loads(run([*command, "--format=json"], directory).stdout)["diagnostics"]
    run([*command, "--fix"], directory)
    return diagnostics, [path.read_text().splitlines()[1].removeprefix(ATTRIBUTE) for path in paths]


def columns(span: dict[str, Any]) -> slice:
    """Returns the position of a span in its expression."""
    first_column = len(ATTRIBUTE) + 1
    return slice(span["start"]["column"] - first_column, span["end"]["column"] - first_column)


def enclosing_chain(condition: Condition, expression: str, parts: list[slice]) -> str:
    """Returns the shortest chain around all `parts` of an expression."""
    start, stop = min(part.start for part in parts), max(part.stop for part in parts)
    for chain in sorted(condition.chains, key=len):
        if any(expression.startswith(chain, offset) for offset in range(max(0, stop - len(chain)), start + 1)):
            return chain
    raise AssertionError(f"no chain is around {expression[start:stop]} in {expression}")


def claim_of(diagnostic: Diagnostic, condition: Condition, expression: str) -> str | None:
    """Returns a test that is never false if the diagnostic is right. The test may fail."""
    part = columns(diagnostic["span"])
    code, message = expression[part], diagnostic["message"]

    if always := re.search(r"always (true|false)", message):
        return f"({code}) == {always.group(1)}"
    # These calls can fail. The diagnostic only says that `can` accepts the values for which the test is false.
    if code.startswith("can(regexall("):
        return f"length{code.removeprefix('can')} > 0 || {code}"
    if message.startswith("`can`") and "instead of" in diagnostic["help"]:
        return f"{code.removeprefix('can')} || {code}"
    if message.startswith("`can`"):
        null_tests = [f"{variable} == null" for variable in re.findall(r"var\.\w+", code)]
        return " || ".join([*null_tests, code])
    # One of the two may be an alternative in a condition that can still be true, unless it is a test for `null`.
    if (pair := re.fullmatch("`(.*)` and `(.*)` are never true together", message)) and "null" not in code:
        return f"!(({pair.group(1)}) && ({pair.group(2)}))"
    if "never true" in message:
        other_parts = [columns(related["span"]) for related in diagnostic["related"]]
        chain = enclosing_chain(condition, expression, [part, *other_parts])
        # The operands of `||` contradict each other in `!(a || b)`, which is `!a && !b`.
        return chain if condition.chains[chain] == "||" else f"!({chain})"
    if operator := re.match(r"both operands of `(\S+)`", message):
        return code if operator.group(1) in ("==", "<=", ">=") else f"!({code})"
    if message.startswith("both branches"):
        return code.replace(" : ", " == ")

    # Each other diagnostic says that some code has no effect, and its fix removes that code.
    if diagnostic["fix"] is None:
        return None
    fixed = expression
    expression_offset = diagnostic["span"]["start"]["offset"] - part.start
    for edit in sorted(diagnostic["fix"]["edits"], key=lambda edit: edit["start"], reverse=True):
        fixed = fixed[: edit["start"] - expression_offset] + edit["text"] + fixed[edit["end"] - expression_offset :]

    # An unsafe fix may remove a failure, which `can` would show, or the conversion of `"true"` or `null` to a bool.
    if expression.startswith("can("):
        expression, fixed = expression.removeprefix("can"), fixed.removeprefix("can")
    return f"({expression}) == ({fixed}) || jsonencode({expression}) == ({fixed}) || ({fixed}) == null"


def compare(program: Path, conditions: list[Condition], counts: Counter[str]) -> list[str]:
    """Returns a description of each wrong verdict and each wrong fix."""
    expressions = [condition.expression() for condition in conditions]
    with tempfile.TemporaryDirectory(prefix="conditions-") as name:
        directory = Path(name)
        diagnostics, fixed_expressions = lint_and_fix(program, expressions, directory)

        claims = {}
        for diagnostic in diagnostics:
            index = int(Path(diagnostic["path"]).parent.name)
            if claim := claim_of(diagnostic, conditions[index], expressions[index]):
                claims[f"{expressions[index]}: {diagnostic['message']}"] = claim
                counts[diagnostic["lint"]] += 1
        claim_results = evaluate([results_of(claim, claim) for claim in claims.values()], directory)

        fixes = {old: new for old, new in zip(expressions, fixed_expressions, strict=True) if old != new}
        counts["safe fixes"] += len(fixes)
        old_results = evaluate([results_of(old, old) for old in fixes], directory)
        new_results = evaluate([results_of(new, old) for old, new in fixes.items()], directory)

    mistakes = [
        f"wrong verdict: {text}" for text, results in zip(claims, claim_results, strict=True) if "false" in results
    ]
    for (old, new), before, after in zip(fixes.items(), old_results, new_results, strict=True):
        if before != after:
            mistakes.append(f"wrong fix: {old} becomes {new}")
    return mistakes


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("rf", type=Path, help="path of the program")
    parser.add_argument("--count", type=int, default=500, help="number of conditions")
    parser.add_argument("--seed", type=int, default=0)
    options = parser.parse_args()

    generator = random.Random(options.seed)
    conditions = [Condition(generator, generator.sample(list(VALUES), 2)) for _ in range(options.count)]

    counts: Counter[str] = Counter()
    mistakes = []
    for start in range(0, len(conditions), CONDITIONS_AT_ONCE):
        mistakes += compare(options.rf.resolve(), conditions[start : start + CONDITIONS_AT_ONCE], counts)

    summary = ", ".join(f"{kind}: {count}" for kind, count in sorted(counts.items()))
    print(*mistakes, summary, f"wrong: {len(mistakes)} in {len(conditions)} conditions", sep="\n")
    return int(bool(mistakes) or any(counts[lint] == 0 for lint in LINTS))


if __name__ == "__main__":
    sys.exit(main())

"""Templates of the messages of providers. A match is only a candidate for a rule until probes confirm it."""

import json
import re
from typing import Any, NamedTuple

NUMBER = r"-?\d+(?:\.\d+)?"
MIN, MAX = rf"(?P<min>{NUMBER})", rf"(?P<max>{NUMBER})"
QUOTED = r'"(?:[^"\\]|\\.)*"'
LIST = rf"\[(?P<list>(?:{QUOTED},? ?)+|[^\]]*)\]"
OWNER, PATHS = r"(?P<owner>[^\s\"]+)", r"(?P<paths>[^\s\"`]+)"

# The first match applies. The kinds from `arn` on are formats.
VALUE_TEMPLATES = [
    ("values", rf"(?:to be one of|value must be one of:|Valid Values:) {LIST}"),
    ("values", r"to be an empty string(?P<list>)"),
    ("length", rf"length of \S+ to be in the range \({MIN} - {MAX}\)"),
    ("length", rf"(?:string length|character count) must be between {MIN} and {MAX}"),
    ("length", rf"(?:string length|character count) must be at least {MIN}"),
    ("length", rf"(?:string length|character count) must be at most {MAX}"),
    ("length", rf"(?:cannot be longer than|cannot be greater than|may not exceed) {MAX} characters"),
    ("range", rf"to be in the range \({MIN} - {MAX}\)"),
    ("range", rf"value must be between {MIN} and {MAX}"),
    ("range", rf"(?:to be at least \(|value must be at least ){MIN}"),
    ("range", rf"(?:to be at most \(|value must be at most ){MAX}"),
    ("port", r"(?:to be|is not) a valid port number(?P<zero> or 0)?"),
    ("pattern", rf"(?:to match regular expression|doesn't match regexp|did not match regex) (?P<pattern>{QUOTED})"),
    ("pattern", rf"doesn't comply with restrictions \((?P<pattern>{QUOTED})\)"),
    ("pattern", r"value must match regular expression '(?P<pattern>.*)', got"),
    ("arn", r"is an invalid ARN|Invalid ARN Value|must be a valid ARN"),
    ("account-id", r"look like AWS Account ID|valid AWS account ID"),
    ("json", r"(?:invalid|not valid) JSON|Invalid JSON"),
    ("cidr", r"valid (?:IPv[46] )?CIDR|Invalid CIDR"),
    ("ip", r"valid IP(?:v[46] address|,| address)"),
    ("uuid", r"valid UUID"),
    ("url", r"to have a host|to have a url with schema|to be a valid url"),
    ("rfc3339", r"RFC ?3339"),
    ("base64", r"base64"),
    ("azure-id", r"ID that matched|parsing Azure ID|as a resource id"),
    ("not-empty", r"to not be an empty string|(?:must not|cannot) be empty|cannot be blank"),
]

# `owner` is the member that has the rule, and `paths` are the members that it refers to.
COMBINATION_TEMPLATES = [
    ("conflicts", rf'"{OWNER}": conflicts with {PATHS}'),
    ("conflicts", rf'Attribute "{PATHS}" cannot be specified when "{OWNER}" is specified'),
    ("conflicts", rf"These attributes cannot be configured together: \[{PATHS}\]"),
    ("requires", rf'"{OWNER}": all of `{PATHS}` must be specified'),
    ("requires", rf'Attribute "{PATHS}" must be specified when "{OWNER}" is specified'),
    ("requires", rf"These attributes must be configured together: \[{PATHS}\]"),
    ("at_least_one", rf'^Missing required argument: "{OWNER}": one of `{PATHS}` must be specified'),
    ("at_least_one", rf"At least one (?:attribute out of|of these attributes must be configured:) \[{PATHS}\]"),
    ("exactly_one", rf'"{OWNER}": (?:only )?one of `{PATHS}` (?:must|can) be specified'),
    ("exactly_one", rf"(?:one \(and only one\) of|Exactly one of these attributes must be configured:) \[{PATHS}\]"),
    ("is_required", rf'The argument "{OWNER}" is required'),
    ("is_required", rf"(?:Block|for the) {OWNER} (?:must have a configuration value|attribute) as the provider has"),
    ("count", rf"Attribute {OWNER} supports {MAX} item maximum"),
    ("count", rf"Attribute {OWNER} requires {MIN} item minimum"),
    ("count", rf"Attribute {OWNER} \w+ must contain at least {MIN} elements(?: and at most {MAX})?"),
    ("count", rf"Attribute {OWNER} \w+ must contain at most {MAX} elements"),
]
UNKNOWN_KEY = "Invalid or unknown key"
VALUE_REGEXES = [(kind, re.compile(template)) for kind, template in VALUE_TEMPLATES]
COMBINATION_REGEXES = [(kind, re.compile(template)) for kind, template in COMBINATION_TEMPLATES]

# Rules of one member or body, in the format of the output.
Rules = dict[str, Any]


class Candidate(NamedTuple):
    """Rule that a message states."""

    kind: str
    min: float | None = None
    max: float | None = None
    values: tuple[str, ...] = ()
    is_quoted: bool = False
    pattern: str = ""
    owner: str = ""
    paths: tuple[str, ...] = ()


def parse_value_message(message: str) -> Candidate | None:
    return parse(VALUE_REGEXES, message)


def parse_combination_message(message: str) -> Candidate | None:
    return parse(COMBINATION_REGEXES, message)


def parse(regexes: list[tuple[str, re.Pattern[str]]], message: str) -> Candidate | None:
    for kind, regex in regexes:
        if match := regex.search(message):
            try:
                return read_candidate(kind, match.groupdict())
            except json.JSONDecodeError:
                return None  # Go has escapes such as `\x01` that JSON lacks.
    return None


def read_candidate(kind: str, groups: dict[str, str]) -> Candidate:
    if kind == "port":
        return Candidate("range", 0 if groups["zero"] else 1, 65535)
    listed, pattern = groups.get("list", ""), groups.get("pattern", "")
    is_quoted = listed.startswith('"')
    values = [json.loads(value) for value in re.findall(QUOTED, listed)] if is_quoted else listed.split()
    return Candidate(
        kind,
        read_bound(groups.get("min")),
        read_bound(groups.get("max")),
        tuple(sorted(value for value in values if value)),
        is_quoted,
        json.loads(pattern) if re.fullmatch(QUOTED, pattern) else pattern,
        groups.get("owner", ""),
        tuple(groups["paths"].split(",")) if "paths" in groups else (),
    )


def read_bound(text: str | None) -> float | None:
    """Reads a number. Huge ones are the limits of Go's types, and are ignored."""
    if text is None or abs(number := float(text)) >= 2**53:
        return None
    return int(number) if number.is_integer() else number

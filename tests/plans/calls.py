"""Composes random calls of all functions that `rf` computes, from the table of their signatures."""

import json
import random
import re
from pathlib import Path

TABLE = Path(__file__).resolve().parents[2] / "src/semantic/types/functions/standard.txt"
SIGNATURE = re.compile(r"^(\w+)\((.*)\) -> (\S+).*\|.* evaluated", re.MULTILINE)

# The judge is a release of Terraform that lacks these, or they take more than a value.
LEFT_OUT = ("assume", "cidrcontains", "convert", "sensitive", "templatestring", "urldecode")

TEXTS = [
    *("", "a", "b", "7", "true", "shop-dev", "Straße é 👍", "it's a_b.c", " a  b ", "<a&b>", 'say "hi"\\', "a\tb"),
    *("one\ntwo\n", " one\n\ntwo", "a \nb", "/a//b/../c/", "../x.y", "a,b", "long words  " * 12, "x yz " * 40 + "end"),
]
NUMBERS = [0, 1, 1, 2, 2, 3, 8, 10, 1000, 1024, 1234567, -1, -3, 0.5, 2.675, -7.25, 9.9996, 0.00001]
TIMES = ["2032-02-29T19:05:09+05:30", "2030-12-31T00:00:00.75Z", "2031-01-01T12:00:00-00:30", "2031-02-30T00:00:00Z"]
SCALARS = "512Mi 010 0x1F 0o17 1e3 1_000 +1 .5 1. -x 1.2.3 2030-01-02 2030-1-2 12:30 Y oN Null 0b1 1e 3f2a 'on' ~ 1-2"
PATTERNS = ["[a-z]+", "(\\w)(\\w)?", "(?P<n>.)$", "^", "\\s*", "a|"]

# The texts that an argument needs, by the name of its parameter or by that and its function.
SPECIAL = {
    "cidr prefix": ["10.40.3.0/16", "0.0.0.0/0", "192.168.1.9/30", "fd12:0:0:5::/56", "::/0", "010.0.0.0/8"],
    "csvdecode string": ["a,b\n1,2\n", 'k\r\n"x,""y"""\r\n\r\nz', "a,b\n1", "a,a\n", "", "a, b\n,\n", "a"],
    "duration": ["0", "25h30m", "-1.5h", "900ms", ".5s", "1d", "5"],
    "encoding": ["UTF-8", "UTF-16LE", "utf-16be", "ISO-8859-1"],
    "formatdate format": ["YYYY-MM-DD'T'hh:mm:ssZ", "EEEE D MMMM YY H aa ZZZ", "EEE MMM M HH AA ZZZZ 'o''k' ''", "Q"],
    "namespace": ["dns", "url", "oid", "x500", "11111111-2222-3333-4444-555555555555", "other"],
    "parseint string": ["10", "-Zz", "ff", "+7", "-0", ""],
    "pattern": PATTERNS,
    "replace replace": ["", "-", "$1", "$1x$0", "$n$$"],
    "replace substr": ["", "a", "/", *(f"/{pattern}/" for pattern in PATTERNS)],
    **dict.fromkeys(["time", "timestamp", "timestamp_a", "timestamp_b"], TIMES),
    "yamldecode string": [
        *(form.format(scalar) for scalar in SCALARS.split() for form in ("a: {}", "{}: a")),
        *("", "---\n", "a: |\n  x\nb: 1", "a: >\n  x\n  y\n", "a: &a {p: 1, q: 1}\nb: {p: 2, <<: *a, q: 2}"),
    ],
}
# The types that a parameter of the type `any` needs.
NEEDED = {
    **dict.fromkeys(["a", "b", "list", "lists", "sets", "zipmap values"], "list(any)"),
    **dict.fromkeys(["map", "maps"], "map(any)"),
    "contains value": "string",
    "sum list": "list(number)",
}


class Calls:
    def __init__(self, seed: str) -> None:
        self.random = random.Random(seed)
        self.functions = [row for row in SIGNATURE.findall(TABLE.read_text()) if not row[0].startswith(LEFT_OUT)]

    def call(self, wanted: str = "any", depth: int = 0) -> str:
        fitting = [row for row in self.functions if wanted in ("any", row[2])]
        name, parameters, _ = self.random.choice(fitting or self.functions)
        if name.startswith("format") and name != "formatdate":
            verb, of = self.verb()
            return f'{name}("<{verb}>", {self.value(of if name == "format" else f"list({of})", depth + 1)})'
        if name in ("base64decode", "jsondecode"):
            return f"{name}({name.replace('decode', 'encode')}({self.value('any', depth + 1)}))"

        arguments = []
        for written, of in (parameter.split(": ") for parameter in parameters.split(", ")):
            bare = written.strip("[].")
            for _ in range(1 if bare == written else self.random.randrange(3 if "..." in written else 2)):
                arguments.append(self.argument(name, bare, of.rstrip("?"), depth + 1))
        return f"{name}({', '.join(arguments)})"

    def verb(self) -> tuple[str, str]:
        choices = (["", "", "0", "-", "+", " ", "#"], ["", "", "2", "9"], ["", "", ".0", ".2"], list("vvsqtdxXobeEffgG"))
        verb = "%" + "".join(self.random.choice(options) for options in choices)
        return verb, {"v": "any", "s": "string", "q": "string", "t": "bool"}.get(verb[-1], "number")

    def argument(self, function: str, name: str, of: str, depth: int) -> str:
        key = f"{'cidr' if function.startswith('cidr') else function} {name}"
        if texts := SPECIAL.get(key) or SPECIAL.get(name):
            return json.dumps(self.random.choice(texts))
        if name in ("spaces", "newbits", "size"):
            return str(self.random.randrange(5))
        return self.value(NEEDED.get(key) or NEEDED.get(name, of) if of == "any" else of, depth)

    def value(self, of: str, depth: int) -> str:
        if depth < 3 and self.random.random() < 0.2:
            return self.call(of, depth)
        if of == "any":
            of = self.random.choice(["string", "number", "bool", "null"] + ["list(any)", "map(any)"] * (3 - depth))

        kind, _, element = of.removesuffix(")").partition("(")
        if not element:
            pools: dict[str, list[object]] = {"string": [*TEXTS], "number": [*NUMBERS], "bool": [True, False]}
            return json.dumps(self.random.choice(pools.get(kind, [None])), ensure_ascii=False)

        element = self.random.choice(["string", "number", "any"]) if element == "any" else element
        parts = {key: self.value(element, depth + 1) for key in self.random.sample("abc", self.random.randrange(4))}
        if kind == "map":
            entries = ", ".join(f"{key} = {part}" for key, part in parts.items())
            return self.random.choice(["{%s}", "{%s}", "tomap({%s})"]) % entries
        return self.random.choice(["[%s]", "[%s]", "tolist([%s])", "toset([%s])"]) % ", ".join(parts.values())

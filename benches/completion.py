#!/usr/bin/env python3
"""Measure how often completion offers the name that somebody is about to type.

usage: completion.py RF FILE...

Each top-level block of a file is removed and typed again key by key, once as in an editor that closes
brackets and quotes, and once without that. The other blocks stay. After the first letter of a name,
the server is asked for completion. Names that the author makes up do not count: labels other than the
type of a resource, keys of objects, local values and the variables of loops where they are defined.
Nor do keywords. Prints the misses and the totals.
"""

import json
import re
import subprocess
import sys
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

CODE = re.compile(r"#.*|//.*|/\*(?s:.*?)\*/|<<-?(\w+)\n(?s:.*?)^\s*\1$|\d[\w.]*|[\w-]+|(?s:.)", re.MULTILINE)
STRING = re.compile(r"\\.|\$\$\{|[$%]\{|[\w-]+|(?s:.)")
CLOSERS = {"{": "}", "${": "}", "%{": "}", "(": ")", "[": "]", '"': '"'}
KEYWORDS = {"for", "in", "if", "else", "endif", "endfor"}
BLOCK_HEADER = re.compile(r'\s*[\w-]+( +"[^"]*")* *')
FREE_BLOCKS = {"locals", "required_providers"}


@dataclass
class Token:
    start: int
    end: int
    # What an editor has put after the cursor when the token is typed.
    closers: str
    is_known: bool


@dataclass
class Bracket:
    opener: str
    # Whether the author makes up the keys in it.
    has_free_keys: bool


def is_known(text: str, start: int, end: int, around: list[Bracket]) -> bool:
    """Check whether a token is a name that does not have to be made up."""
    before = text[text.rfind("\n", 0, start) + 1 : start]
    if not text[start].isalpha() or text[start:end] in KEYWORDS:
        return False
    if around and around[-1].opener == '"':
        return before in ('resource "', 'data "')
    is_key = re.match(r" *(=[^=>]|:)", text[end:]) and re.search(r"(^|[{,])\s*$", before)
    is_loop_variable = re.search(r"\bfor +([\w-]+, *)?$", before)
    return not (is_loop_variable or (is_key and around and around[-1].has_free_keys))


def blocks(text: str) -> Iterator[list[Token]]:
    """Yield the tokens of each top-level block."""
    around: list[Bracket] = []
    tokens: list[Token] = []
    at = 0
    while match := (STRING if around and around[-1].opener == '"' else CODE).match(text, at):
        start, at = match.span()
        word = match[0]
        is_in_string = bool(around) and around[-1].opener == '"'
        known = is_known(text, start, at, around)
        if around and word == CLOSERS[around[-1].opener]:
            around.pop()
        elif word in (("${", "%{") if is_in_string else CLOSERS):
            header = text[text.rfind("\n", 0, start) + 1 : start]
            around.append(Bracket(word, not BLOCK_HEADER.fullmatch(header) or header.strip() in FREE_BLOCKS))
        closers = "".join(CLOSERS[bracket.opener] for bracket in reversed(around))
        tokens.append(Token(start, at, closers, known))
        if word == "}" and not around:
            yield tokens
            tokens = []


class Editor:
    """One document in a language server."""

    def __init__(self, program: str, path: Path) -> None:
        self.server = subprocess.Popen([program, "lsp"], stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        self.document = {"uri": path.resolve().as_uri()}
        self.version = 0
        self.request("initialize", {"capabilities": {"general": {"positionEncodings": ["utf-32"]}}})
        self.send("initialized", {})
        self.send("textDocument/didOpen", {"textDocument": self.versioned() | {"languageId": "hcl", "text": ""}})

    def versioned(self) -> dict[str, Any]:
        self.version += 1
        return {**self.document, "version": self.version}

    def send(self, method: str, params: object, **more: int) -> None:
        assert self.server.stdin
        body = json.dumps({"jsonrpc": "2.0", "method": method, "params": params, **more}).encode()
        self.server.stdin.write(b"Content-Length: %d\r\n\r\n%s" % (len(body), body))
        self.server.stdin.flush()

    def request(self, method: str, params: object) -> Any:
        assert self.server.stdout
        self.send(method, params, id=self.version)
        while True:
            length = int(self.server.stdout.readline().split(b":")[1])
            self.server.stdout.readline()
            message = json.loads(self.server.stdout.read(length))
            if "method" not in message:
                return message["result"]

    def show(self, text: str) -> None:
        self.send("textDocument/didChange", {"textDocument": self.versioned(), "contentChanges": [{"text": text}]})

    def offers(self, before: str, wanted: str) -> bool:
        """Check whether a proposal at the end of `before` turns its last line into `wanted`, or goes on after it."""
        line = before.rpartition("\n")[2]
        position = {"line": before.count("\n"), "character": len(line)}
        for item in self.request("textDocument/completion", {"textDocument": self.document, "position": position}) or []:
            result = line[: item["textEdit"]["range"]["start"]["character"]] + item["label"]
            if re.match(re.escape(wanted) + r"(?![\w-])", result):
                return True
        return False


def type_file(program: str, path: Path, closes: bool) -> list[bool]:
    """Return for each name that can be known whether it was offered."""
    text = path.read_text()
    editor = Editor(program, path)
    results = []
    for tokens in blocks(text):
        rest = text[tokens[-1].end :]
        for token in tokens:
            for cursor in range(token.start + 1, token.end + 1):
                editor.show(text[:cursor] + (token.closers if closes else "") + rest)
                if token.is_known and cursor == token.start + 1:
                    wanted = text[: token.end].rpartition("\n")[2]
                    results.append(editor.offers(text[:cursor], wanted))
                    if not results[-1]:
                        print(f"{path.name}:{len(text[:cursor].splitlines())}: {wanted.strip()}")
    editor.server.kill()
    return results


def main() -> None:
    if len(sys.argv) < 3:
        sys.exit(__doc__)
    for closes in (True, False):
        results = [found for path in sys.argv[2:] for found in type_file(sys.argv[1], Path(path), closes)]
        print(f"{'with' if closes else 'without'} closing brackets: {sum(results)} of {len(results)} names")


if __name__ == "__main__":
    main()

"""Translation of Go's regular expressions for Rust's `regex` crate, and generation of matching strings."""

import re
import string
from importlib import import_module
from typing import Any

# Python has no public parser for regular expressions.
PARSER = import_module("re._parser")
ASCII_CLASSES = {r"\w": "0-9A-Za-z_", r"\d": "0-9", r"\s": r"\t\n\f\r "}
ASCII_BOUNDARY = r"(?-u:\b)"
ESCAPE = r"\\x[0-9A-Fa-f]{2}|\\."
TOKEN = re.compile(rf"\[\^?\]?(?:\\.|[^\]\\])*\]|\{{\d+(?:,\d*)?\}}|{ESCAPE}|.", re.DOTALL)
CLASS_ITEM = re.compile(rf"(\\[wds])|({ESCAPE}|.)(?:-({ESCAPE}|.))?", re.DOTALL)


def translate(pattern: str) -> str | None:
    """Returns the pattern for Rust, or `None` if it has syntax that Python cannot compare with the provider."""
    try:
        translated = "".join(translate_token(token) for token in TOKEN.findall(pattern))
        re.compile(for_python(translated))
    except (ValueError, re.error):
        return None
    return translated


def translate_token(token: str) -> str:
    if token.lower() in ASCII_CLASSES:
        return f"[{'^' if token.isupper() else ''}{ASCII_CLASSES[token.lower()]}]"
    if token.startswith("["):
        if "[:" in token[1:]:
            raise ValueError(token)
        start = "[^" if token.startswith("[^") else "["
        items = [
            ASCII_CLASSES.get(name) or "-".join(translate_character(end, r"\[]^-&~|") for end in (low, high) if end)
            for name, low, high in CLASS_ITEM.findall(token[len(start) : -1])
        ]
        return f"{start}{''.join(items)}]"
    if token.startswith("\\"):
        anchors = {r"\b": ASCII_BOUNDARY, r"\A": r"\A", r"\z": r"\z"}
        return anchors.get(token) or translate_character(token, r"\.+*?()|[]{}^$")
    return "\\" + token if token in ("{", "}") else token


def translate_character(token: str, special: str) -> str:
    """Escapes a literal character only if it is special: Rust gives `\\<` and `\\>` another meaning."""
    if re.fullmatch(r"\\(?:[tnfrv]|x..)", token):
        return token
    if len(token) > 1 and token[1].isalnum():
        raise ValueError(token)
    return "\\" + token[-1] if token[-1] in special else token[-1]


def for_python(translated: str) -> str:
    tokens = TOKEN.findall(translated.replace(ASCII_BOUNDARY, r"(?a:\b)"))
    return "".join(r"\Z" if token in ("$", r"\z") else token for token in tokens)


def matches(translated: str, value: str) -> bool:
    return re.search(for_python(translated), value) is not None


def examples(translated: str) -> list[str]:
    """Returns a few short strings that probably match."""
    tree = PARSER.parse(for_python(translated))
    return [generate(tree, variant) for variant in (1, 0, 3)]


def generate(tree: Any, variant: int) -> str:
    """Generates a string. `variant` selects the alternatives and the number of repetitions."""
    text = ""
    for operator, operand in tree:
        match str(operator):
            case "LITERAL":
                text += chr(operand)
            case "ANY" | "NOT_LITERAL":
                text += "a"
            case "IN":
                text += next((char for char in string.ascii_letters + string.printable if contains(operand, char)), "")
            case "BRANCH":
                text += generate(operand[1][variant % len(operand[1])], variant)
            case "SUBPATTERN":
                text += generate(operand[3], variant)
            case "MAX_REPEAT" | "MIN_REPEAT":
                text += generate(operand[2], variant) * min(max(operand[0], variant), operand[1])
    return text


def contains(items: Any, char: str) -> bool:
    """Checks whether a parsed character class contains a character."""
    ranges = [item if isinstance(item, tuple) else (item, item) for _, item in items if item is not None]
    return any(low <= ord(char) <= high for low, high in ranges) != (str(items[0][0]) == "NEGATE")

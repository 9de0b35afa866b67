"""Formats of strings. Each check is loose: it only rejects strings that certainly have another format."""

import ipaddress
import json
import re
from collections.abc import Callable
from typing import NamedTuple

UUID = "12345678-1234-4876-8563-123456789abc"
NETWORKS = ["10.0.0.0/16", "10.0.0.0/24", "10.0.0.0/28", "169.254.10.0/30", "2001:db8::/56", "2001:db8::/64"]
HOSTS = [re.sub(r"0?/", "1/", network) for network in NETWORKS]


class Format(NamedTuple):
    check: Callable[[str], object]
    examples: list[str]


def parses(parser: Callable[[str], object]) -> Callable[[str], bool]:
    def check(value: str) -> bool:
        try:
            parser(value)
        except ValueError:
            return False
        return True

    return check


# An argument gets the first format that is confirmed.
FORMATS = {
    "arn": Format(re.compile(r"arn(:[^:]*){5}").match, ["arn:aws:iam::123456789012:role/example"]),
    "account-id": Format(re.compile(r"[0-9]{12}").fullmatch, ["123456789012"]),
    "json": Format(parses(json.loads), ['{"Version":"2012-10-17","Statement":[]}', "[]"]),
    "network-cidr": Format(lambda value: "/" in value and parses(ipaddress.ip_network)(value), NETWORKS),
    "cidr": Format(lambda value: "/" in value and parses(ipaddress.ip_interface)(value), NETWORKS),
    "ip": Format(parses(ipaddress.ip_address), ["10.0.0.1", "2001:db8::1"]),
    "uuid": Format(re.compile(r"(?i)[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}").fullmatch, [UUID]),
    "url": Format(re.compile(r"[^:/]+://.").match, ["https://example.com/a"]),
    "rfc3339": Format(re.compile(r"\d{4}-\d\d-\d\dT\d\d?:\d\d:\d\d.+").fullmatch, ["2099-01-02T03:04:05Z"]),
    "base64": Format(re.compile(r"[0-9A-Za-z+/\r\n]+[=\r\n]*").fullmatch, ["YWJjZA=="]),
    "azure-id": Format(re.compile(r"/|subscriptions/|providers/").match, [f"/subscriptions/{UUID}/resourceGroups/a"]),
    "not-empty": Format(bool, ["abcdefgh"]),
}

# Values that validators accept as exceptions, often without saying so in their messages.
EXCEPTIONS = [
    *(FORMATS[name].examples[0] for name in ("arn", "account-id", "cidr", "ip", "uuid", "url", "azure-id")),
    *("abcdefgh", "ABCDEFGH", "*", "@", "-", "default", "$LATEST", "alias/example", "example.com", "user@example.com"),
]

# Values that are almost in a format. A lenient parser accepts some of them.
NEAR_MISSES = {
    "arn": ["arn:aws:s3", "aws"],
    "account-id": ["1234567890123", "12345678901", "aws", "self", "amazon"],
    "json": ['{"a":1,}', "{} {}", "a: b", " "],
    "network-cidr": [*HOSTS, "2001:db8::1"],
    "cidr": ["10.0.0.0/33", "2001:db8::1"],
    "ip": ["10.0.0.256", "10.0.0.1-10.0.0.2"],
    "uuid": [UUID.replace("-", ""), f"{{{UUID}}}"],
    "url": ["/a", "//example.com", "example.com:443"],
    "rfc3339": ["2099-01-02", "2099-01-02T03:04:05", "2099-01-02T03:04Z", "2099-01-02 03:04:05Z", "1h"],
    "base64": ["-_-_", "YWJj ZA=="],
}

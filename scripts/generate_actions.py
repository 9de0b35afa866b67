"""Writes the table of IAM actions to standard output. `.ci/providers` runs it.

usage: generate_actions.py CFN_LINT_WHEEL BOTOCORE_WHEEL

The actions are from cfn-lint, which has them in lower case. botocore has the usual spelling of most.
"""

import gzip
import json
import re
import sys
from typing import Any
from zipfile import ZipFile

HEADER = """\
# The actions of AWS IAM, from the data of cfn-lint (MIT-0, copyright Amazon.com, Inc. or its affiliates).
# `scripts/generate_actions.py` generates it, and `actions.rs` describes the format."""
# The resource types of S3 for which the ARNs of the data do not say that they are objects or buckets.
S3_SCOPES = {"object": "/", "bucket": "."}

Service = dict[str, Any]


def spellings(wheel: ZipFile) -> dict[str, str]:
    """Returns the names of all operations of all APIs, by their lower case."""
    names: set[str] = set()
    for path in wheel.namelist():
        if path.endswith("/service-2.json.gz"):
            names.update(json.loads(gzip.decompress(wheel.read(path)))["operations"])
    return {name.lower(): name for name in sorted(names)}


def scope(prefix: str, service: Service, action: str) -> str:
    """Returns the sign for the resources that an action applies to."""
    types = service["Actions"][action].get("Resources", [])
    resources = [service["Resources"].get(name) for name in types]
    if not types or not all(resources):
        return ""
    if any(arn.split(":")[2:3] != [prefix] for resource in resources for arn in resource["ARNFormats"]):
        return ""
    signs = [sign for name, sign in S3_SCOPES.items() if prefix == "s3" and name in types]
    return signs[0] if len(signs) == 1 else "+"


def resource_starts(prefix: str, service: Service) -> set[str]:
    """Returns the words that the last field of its ARNs starts with, each with its separator."""
    arns = (arn.split(":", 5) for resource in service["Resources"].values() for arn in resource["ARNFormats"])
    starts = (re.match(r"[\w-]+[:/]", fields[5]) for fields in arns if len(fields) == 6 and fields[2] == prefix)
    return {start[0] for start in starts if start}


def main() -> None:
    policies = json.loads(ZipFile(sys.argv[1]).read("cfnlint/data/AdditionalSpecs/Policies.json"))
    spelled = spellings(ZipFile(sys.argv[2]))
    print(HEADER)
    for prefix, service in sorted(policies.items()):
        actions = [spelled.get(name, name) + scope(prefix, service, name) for name in sorted(service["Actions"])]
        print(prefix, *(f"={start}" for start in sorted(resource_starts(prefix, service))), *actions)


if __name__ == "__main__":
    main()

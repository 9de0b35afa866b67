#!/usr/bin/env python3
"""Draws small commits that say that they repair something, and prints their changes for labeling."""

import argparse
import random
import re
from collections.abc import Iterator
from itertools import islice
from pathlib import Path

from clone import Clone

REPAIR = re.compile(r"\b(fix|typo|correct|wrong|missing|invalid|mistake|oops|error|syntax)", re.IGNORECASE)
# Changes of layout, and repairs that only satisfy another tool.
COSMETIC = re.compile(r"fmt|format|lint|indent|whitespace|comment|checkov|tfsec|trivy", re.IGNORECASE)
HCL = (".tf", ".tfvars", ".hcl")
MAX_CHANGED_LINES = 8
# Older commits often have the syntax of Terraform 0.11.
SINCE = "2021-01-01T00:00:00Z"


def is_small(clone: Clone, commit: str) -> bool:
    """Checks whether a commit changes a few lines of existing HCL files, and nothing else."""
    status = clone.text("show", "--format=", "--no-renames", "--name-status", commit).splitlines()
    if not status or not all(line.startswith("M") and line.endswith(HCL) for line in status):
        return False
    counts = re.findall(r"^(\d+)\t(\d+)\t", clone.text("show", "--format=", "--numstat", commit), re.MULTILINE)
    return 1 <= sum(max(int(added), int(removed)) for added, removed in counts) <= MAX_CHANGED_LINES


def repairs(clone: Clone, until: str, seed: int) -> Iterator[str]:
    """Returns the commits in random order."""
    log = clone.text("log", "--no-merges", f"--since={SINCE}", f"--until={until}", "--format=%H %s")
    subjects = sorted(line.partition(" ") for line in log.splitlines())
    commits = [commit for commit, _, text in subjects if REPAIR.search(text) and not COSMETIC.search(text)]
    random.Random(seed).shuffle(commits)
    return (commit for commit in commits if is_small(clone, commit))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("clones", type=Path, help="directory with clones named owner+name")
    parser.add_argument("repositories", nargs="+", metavar="owner/name")
    parser.add_argument("--count", type=int, default=40, help="commits of each repository")
    parser.add_argument("--until", default="2026-01-01T00:00:00Z", help="date of the newest commit")
    parser.add_argument("--seed", type=int, default=1)
    options = parser.parse_args()
    for repository in options.repositories:
        clone = Clone.of(options.clones, repository)
        for commit in islice(repairs(clone, options.until, options.seed), options.count):
            print(clone.text("show", f"--format=== {repository} %H %s", commit))


if __name__ == "__main__":
    main()

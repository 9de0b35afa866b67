"""Reads and writes the committed corpus: one file per target, with one JSON object per input."""

import json
from pathlib import Path

CORPUS = Path(__file__).resolve().parent / "corpus"


def read(target: str) -> list[dict[str, str]]:
    """Returns the inputs. Each has a `text`, and `found` names the problem that it once caused."""
    return [json.loads(line) for line in (CORPUS / f"{target}.jsonl").read_bytes().splitlines()]


def write(target: str, inputs: list[dict[str, str]]) -> None:
    """Replaces the inputs."""
    lines = sorted({json.dumps(entry, sort_keys=True) + "\n" for entry in inputs})
    (CORPUS / f"{target}.jsonl").write_text("".join(lines))

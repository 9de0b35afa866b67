#!/usr/bin/env python3
"""Counts the instructions that the release build takes for fixed inputs, and compares them with instructions.toml.

They do not depend on how busy the machine is, but on the compiler: with another one nothing is compared. Run it in the
root of the repository. Needs valgrind.
"""

import argparse
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import tomllib

import repository
import server

BASELINE = pathlib.Path("benches/instructions.toml")
# More than so much of a count is a regression, or worth a new baseline. Hash tables have other
# seeds in every run, and so other counts by a little.
TOLERANCE_PERCENT = 3
# The lowest count of several runs is taken, for the same reason.
RUNS = 3
TEAMS = 150
# The start of a session varies by a few million instructions, which 60 keys would turn into 2% of their count.
KEYS = 240
# Counts without a profile, and without the simulation of caches, which is much faster than callgrind.
COUNTER = ["valgrind", "--tool=cachegrind", "--cache-sim=no", "--cachegrind-out-file=/dev/null"]
SAMPLES = ["samples/rootform/aws/messaging.rf.json", "samples/rootform/kubernetes/custom-resources.rf.json"]


def untidy(text):
    """The text without its indentation and alignment."""
    lines = (re.sub(r"^(\S+) += ", r"\1=", line.strip()) for line in text.splitlines())
    return "".join(line + "\n" for line in lines)


def generate(directory, *args):
    subprocess.run([sys.executable, "benches/generate.py", directory, *args], check=True)


def inputs(program, root):
    """Directories with the inputs, and of each the command, and the status it must end with."""
    plain, messy, rootform, careless, fixable, json = (str(root / name) for name in "pmrcfj")
    generate(plain, "--files", "60")
    generate(messy, "--files", "60")
    generate(rootform, "--files", "50", "--rootform")
    generate(careless, "--files", "50", "--rootform")
    generate(fixable, "--files", "50", "--rootform")
    for path in [*root.glob("m/**/*.tf"), *root.glob("c/**/*.rf.hcl")]:
        path.write_text(untidy(path.read_text()))
    for path in root.glob("f/**/*.rf.hcl"):
        path.write_text(re.sub("where = (.*)", r"where = !(!(\1))", path.read_text()))
    careless_fixable = str(shutil.copytree(fixable, root / "u"))
    for path in root.glob("u/**/*.rf.hcl"):
        path.write_text(untidy(path.read_text()))
    for index in range(10):
        for sample in SAMPLES:
            path = root / "j" / str(index) / os.path.basename(sample)
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_text(pathlib.Path(sample).read_text())
    teams = str(root / "t")
    changed = os.path.relpath(repository.write_repository(root / "t", TEAMS), teams)
    canonical = str(root / "k")
    repository.write_repository(root / "k", TEAMS)
    subprocess.run([program, "fmt", "--canonical", "--quiet", canonical], check=True)
    # One unformatted file with a loop variable in a string must not start a search for templates.
    with_loop = str(shutil.copytree(canonical, root / "l"))
    repository.write(root / "l/copies.tf", 'locals {\ncopies = [for db in ["shop"] : "${db}_copy"]\n}\n')
    repository.write(root / "s/main.tf", repository.SETTINGS + repository.LOGS)
    # Outside of a repository, `rf` would also list the directories above, whatever they contain.
    for directory in list(root.iterdir()):
        (directory / ".git").mkdir()
    check = ["fmt", "--check", "-j1", "."]
    return {
        "start": (["--version"], plain, 0),
        "fmt-plain": (check, plain, 0),
        "fmt-plain-untidy": (check, messy, 1),
        "fmt-canonical": ([*check, "--canonical"], canonical, 0),
        "fmt-one-untidy": (check, with_loop, 1),
        "fmt-rootform": (check, rootform, 0),
        "fmt-rootform-untidy": (check, careless, 1),
        "fmt-json": (check, json, 0),
        "lint-plain": (["lint", "-j1", "."], plain, 0),
        "lint-rootform": (["lint", "-j1", "."], rootform, 0),
        "fix-rootform": (["lint", "--fix", "--diff", "-j1", "."], fixable, 1),
        "lint-rootform-untidy": (["lint", "-j1", "."], careless_fixable, 0),
        "fix-rootform-untidy": (["lint", "--fix", "--diff", "-j1", "."], careless_fixable, 1),
        "check-fix-rootform-untidy": (["check", "--fix", "--diff", "-j1", "."], careless_fixable, 1),
        "lint-one-file": (["lint", "-j1", "main.tf"], str(root / "s"), 0),
        "lint-repository": (["lint", "--format", "concise", "-j1", "."], teams, 0),
        "fix-repository": (["lint", "--diff", "--unsafe-fixes", "-j1", "."], teams, 1),
        "fmt-diff-repository": (["fmt", "--canonical", "--diff", "-j1", "."], teams, 1),
        "upgrade-repository": (["upgrade", "aws=6", "--diff", "-j1", "."], teams, 1),
        "environments": (["environments", "-j1", "."], teams, 0),
        "hook": (["check", "--affected", "-j1", changed], teams, 0),
    }


def environment(home: str) -> dict[str, str]:
    """The allocator searches all environment variables for each of its options, and idle threads spin."""
    return {"PATH": os.environ["PATH"], "HOME": home, "RAYON_NUM_THREADS": "1"}


def total(log: str) -> int:
    return int(re.findall(r"I +refs: +([\d,]+)", log)[0].replace(",", ""))


def count(program, args, directory, status):
    """The instructions of one run."""
    command = [*COUNTER, program, *args]
    done = subprocess.run(command, cwd=directory, env=environment(directory), capture_output=True, text=True)
    if done.returncode != status:
        sys.exit(f"`rf {' '.join(args)}` ended with {done.returncode}:\n{done.stderr}")
    return total(done.stderr)


def count_key(program: str, root: pathlib.Path) -> int:
    """The instructions of the language server for a key: the difference between two sessions."""
    path = repository.write_repository(root / "editor", TEAMS)
    (root / "editor/.git").mkdir()

    log = root / "editor.log"
    variables = [f"{name}={value}" for name, value in environment(str(root)).items()]
    command = ["env", "-i", *variables, *COUNTER, f"--log-file={log}", program]

    totals = []
    for keys in (KEYS, 2 * KEYS):
        server.measure(command, root / "editor", path, keys, server.TYPED_TERRAFORM)
        totals.append(total(log.read_text()))
    return (totals[1] - totals[0]) // KEYS


def compiler():
    return subprocess.run(["rustc", "--version"], check=True, capture_output=True, text=True).stdout.strip()


def update(path, counts):
    lines = ["# The counts that instructions.py compares with. Its flag `--update` writes this file.",
             f'compiler = "{compiler()}"', "", "[counts]", *(f"{name} = {n}" for name, n in counts.items())]
    pathlib.Path(path).write_text("\n".join(lines) + "\n")


def compare(known, counts):
    """Whether every count is what it was, or as good as that."""
    good = True
    print("| input | instructions | before | change |\n| --- | ---: | ---: | ---: |")
    for name, n in counts.items():
        before = known.get(name)
        if before is None:
            print(f"| {name} | {n:,} | none | |")
            good = False
            continue
        change = 100 * (n - before) / before
        print(f"| {name} | {n:,} | {before:,} | {change:+.1f} % |")
        good &= change <= TOLERANCE_PERCENT
    return good


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", metavar="RF", type=os.path.abspath)
    parser.add_argument("--update", action="store_true", help="write the counts to instructions.toml")
    parser.add_argument("--only", metavar="INPUT", help="print the count of one input, and compare nothing")
    args = parser.parse_args()

    with tempfile.TemporaryDirectory() as folder:
        work = inputs(args.program, pathlib.Path(folder))
        if args.only:
            if args.only not in work:
                parser.error(f"unknown input `{args.only}`: expected one of {', '.join(work)}")
            print(f"{count(args.program, *work[args.only]):,} instructions")
            return

        baseline = tomllib.loads(BASELINE.read_text())
        if not args.update and baseline["compiler"] != compiler():
            print(f"instructions: not compared; {BASELINE} is of {baseline['compiler']}, and this is {compiler()}")
            return

        counts = {name: min(count(args.program, *of) for _ in range(RUNS)) for name, of in work.items()}
        counts["editor-key"] = count_key(args.program, pathlib.Path(folder))

    if args.update:
        update(BASELINE, counts)
    elif not compare(baseline["counts"], counts):
        sys.exit(f"instructions: more than {TOLERANCE_PERCENT} % above the baseline; find out why, or, if it is "
                 "worth it, pass `--update`")


if __name__ == "__main__":
    main()

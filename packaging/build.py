#!/usr/bin/env python3
"""Builds packages for this machine into target/packages.

wheel    the Python wheel; needs the programs in packaging/requirements.txt
binary   the archive and the npm package with the program, which is static on Linux; needs npm
common   the npm launcher and the checksums, for all packages in the directory; needs npm, bash and git
"""

import argparse
import hashlib
import json
import os
import shutil
import subprocess
import sys
import tarfile
import tempfile
import tomllib
from pathlib import Path

from notices import notices

HERE = Path(__file__).resolve().parent
ROOT = HERE.parent
OUT = ROOT / "target/packages"
CRATE = tomllib.loads((ROOT / "Cargo.toml").read_text())["package"]
LICENSES = sorted(ROOT.glob("LICENSE-*"))
DOCUMENTS = [HERE / "README.md", *LICENSES]
NOTICES = HERE / "NOTICES.txt"

# The targets of Rust, with the names that Node.js has for their system and processor.
PLATFORMS = {
    "x86_64-unknown-linux-gnu": ("linux", "x64"),
    "aarch64-unknown-linux-gnu": ("linux", "arm64"),
    "x86_64-apple-darwin": ("darwin", "x64"),
    "aarch64-apple-darwin": ("darwin", "arm64"),
    "x86_64-pc-windows-msvc": ("win32", "x64"),
}


def run(name: str, *args: str | Path, static: bool = False) -> str:
    """Runs a program and returns its output. With `static`, cargo links the C runtime into `rf`."""
    program = shutil.which(name) or sys.exit(f"error: `{name}` is not installed")
    env = os.environ | ({"RUSTFLAGS": "-Ctarget-feature=+crt-static"} if static else {})
    done = subprocess.run([program, *args], cwd=HERE, env=env, stdout=subprocess.PIPE, check=False)
    if done.returncode != 0:
        sys.exit(f"error: `{name}` failed with status {done.returncode}")
    return done.stdout.decode()


def pack_npm(files: list[Path], fields: dict[str, object]) -> None:
    shared = {key: CRATE[key] for key in ("version", "description", "license", "keywords")}
    if "repository" in CRATE:
        shared["repository"] = {"type": "git", "url": f"git+{CRATE['repository']}.git"}
    with tempfile.TemporaryDirectory() as directory:
        for path in files:
            shutil.copy(path, directory)
        Path(directory, "package.json").write_text(json.dumps(fields | shared, indent=2) + "\n")
        run("npm", "pack", "--loglevel=warn", "--pack-destination", OUT, directory)


def build_wheel(target: str, cargo_args: list[str]) -> None:
    system, _ = PLATFORMS[target]
    # A wheel can only take licenses from the directory of its pyproject.toml.
    for path in LICENSES:
        shutil.copy(path, HERE)
    NOTICES.write_bytes(notices(target).encode())
    # zig links against an old glibc, whatever this machine has.
    portable = ["--zig", "--compatibility", "manylinux2014"] if system == "linux" else []
    run("maturin", "build", "--out", OUT, *portable, *cargo_args, static=system == "win32")


def build_binary(target: str, cargo_args: list[str]) -> None:
    system, cpu = PLATFORMS[target]
    cargo_args = [*cargo_args, "--message-format=json-render-diagnostics"]
    messages = map(json.loads, run("cargo", "build", *cargo_args, static=system != "darwin").splitlines())
    (program,) = (Path(message["executable"]) for message in messages if message.get("executable"))
    NOTICES.write_bytes(notices(target, has_glibc=system == "linux").encode())
    files = [program, *DOCUMENTS, NOTICES]
    with tarfile.open(OUT / f"rf-{system}-{cpu}.tar.gz", "w:gz") as archive:
        for path in files:
            archive.add(path, path.name, filter=owned_by_root)
    pack_npm(files, {"name": f"rf-hcl-{system}-{cpu}", "os": [system], "cpu": [cpu], "preferUnplugged": True})


def owned_by_root(entry: tarfile.TarInfo) -> tarfile.TarInfo:
    """Removes the user of the build, who would own the program after root has unpacked it."""
    entry.uid = entry.gid = 0
    entry.uname = entry.gname = "root"
    return entry


def build_common() -> None:
    # `npm ci` fails if an optional dependency does not exist, so only those that were built are listed.
    version = CRATE["version"]
    platforms = {path.name.removesuffix(f"-{version}.tgz"): version for path in sorted(OUT.glob(f"*-*-*-{version}.tgz"))}
    if not platforms:
        sys.exit(f"error: {OUT} contains no npm package with the program; build `binary` first")
    launcher = {"bin": {"rf": "rf.js"}, "engines": {"node": ">=26"}, "optionalDependencies": platforms}
    pack_npm([HERE / "npm/rf.js", *DOCUMENTS], {"name": "rf-hcl", **launcher})
    (OUT / "source-hash.txt").write_text(run("bash", "./source-hash"), newline="\n")
    files = sorted(path for path in OUT.iterdir() if path.name != "SHA256SUMS")
    lines = (f"{hashlib.sha256(path.read_bytes()).hexdigest()}  {path.name}\n" for path in files)
    (OUT / "SHA256SUMS").write_text("".join(lines), newline="\n")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("packages", nargs="+", choices=["wheel", "binary", "common"])
    parser.add_argument("--profile", default="dist", help="profile of cargo (default: dist)")
    args = parser.parse_args()
    OUT.mkdir(parents=True, exist_ok=True)
    for name, build in [("wheel", build_wheel), ("binary", build_binary)]:
        if name in args.packages:
            target = run("rustc", "--print", "host-tuple").strip()
            if target not in PLATFORMS:
                sys.exit(f"error: there are no packages for {target}, only for {', '.join(PLATFORMS)}")
            build(target, ["--locked", "--quiet", "--profile", args.profile, "--target", target])
    if "common" in args.packages:
        build_common()


if __name__ == "__main__":
    main()

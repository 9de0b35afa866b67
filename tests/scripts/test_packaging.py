"""Runs each script in `packaging`. An empty program takes the place of `rf`, whose packages take minutes to build."""

import shutil
import subprocess
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[2]

MANIFEST = """\
[package]
name = "rf"
version = "0.1.0"
edition = "2024"
description = "An empty program"
license = "MIT"
keywords = []
"""


def run(*command, directory=ROOT):
    return subprocess.check_output(command, cwd=directory, text=True)


@pytest.fixture(scope="module")
def project(tmp_path_factory):
    """Returns a project with the scripts, after they have built its packages."""
    directory = tmp_path_factory.mktemp("project")
    shutil.copytree(ROOT / "packaging", directory / "packaging")
    for name in ["src", "lints"]:
        (directory / name).mkdir()
    for name in ["LICENSE-MIT", "rf-lint.toml.example", "src/NOTICES.txt"]:
        shutil.copy(ROOT / name, directory / name)
    (directory / "Cargo.toml").write_text(MANIFEST)
    (directory / "src/main.rs").write_text('fn main() { println!("started"); }\n')

    run("cargo", "generate-lockfile", directory=directory)
    run("packaging/build.py", "wheel", "binary", "common", "--profile", "dev", directory=directory)
    return directory


def test_all_packages_are_built(project):
    checked = run("sha256sum", "--check", "SHA256SUMS", directory=project / "target/packages")
    for ending in [".whl", ".tar.gz", "rf-hcl-0.1.0.tgz", "source-hash.txt"]:
        assert f"{ending}: OK" in checked


def test_the_npm_launcher_starts_the_program(project, tmp_path):
    packages = (project / "target/packages").glob("*.tgz")
    run("npm", "install", "--offline", "--no-audit", "--save-optional", "--prefix", tmp_path, *packages)
    assert run(tmp_path / "node_modules/.bin/rf") == "started\n"


def test_the_tests_of_the_packages_find_them(project):
    assert "tests collected" in run("pytest", "--collect-only", "--quiet", "packaging", directory=project)


def test_the_notices_name_the_real_dependencies():
    target = run("rustc", "--print", "host-tuple").strip()
    assert "\nhcl-edit " in run("packaging/notices.py", target)


def test_the_real_sources_have_a_hash():
    assert len(run("packaging/source-hash").strip()) == 40

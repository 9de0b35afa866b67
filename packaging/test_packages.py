"""Installs the files in target/packages as users do: outside the checkout, and without Rust on PATH."""

import functools
import http.server
import json
import os
import re
import shutil
import signal
import subprocess
import sys
import tarfile
import threading
import time
import venv
import zipfile
from pathlib import Path

import pytest
from build import CRATE, OUT, ROOT

VERSION = CRATE["version"]
PATH = os.pathsep.join(path for path in os.get_exec_path() if not shutil.which("cargo", path=path))
(WHEEL,) = OUT.glob("*.whl")
(ARCHIVE,) = OUT.glob("rf-*.tar.gz")
LAUNCHER = OUT / f"rf-hcl-{VERSION}.tgz"
linux = pytest.mark.skipif(sys.platform != "linux", reason="needs Linux")


@pytest.fixture(autouse=True)
def outside(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("PATH", PATH)
    assert not shutil.which("cargo") and not shutil.which("rustc")


def run(program, *args, status=0, stdin="", **env):
    directory, name = os.path.split(program)
    program = shutil.which(name, path=directory or None)
    options = {"stdout": subprocess.PIPE, "stderr": subprocess.STDOUT, "encoding": "utf-8"}
    done = subprocess.run([program, *args], input=stdin, env=os.environ | env, check=False, **options)
    assert done.returncode == status, done.stdout
    return done.stdout


def install(name, *command):
    start = time.monotonic()
    run(*command)
    print(f"\n{name}: installed in {time.monotonic() - start:.1f} s")


def install_npm(*packages):
    Path("package.json").write_text("{}")
    install("npm", "npm", "install", "--offline", "--save-optional", "--no-audit", "--cache", "cache", *packages)
    return Path("node_modules/.bin/rf").absolute()


def formats_and_lints(*rf):
    assert run(*rf, "--version") == f"rf {VERSION}\n"
    main = Path("a module/main.tf")
    main.parent.mkdir()
    main.with_name("variables.tf").write_text('variable "a" {}\n')
    main.write_text('resource "aws_vpc" "a" {\ncidr_blok="${var.b}"\n}\n')
    run(*rf, "fmt", "--check", "a module", status=1)
    run(*rf, "fmt", "a module")
    assert main.read_text() == 'resource "aws_vpc" "a" {\n  cidr_blok = var.b\n}\n'
    report = run(*rf, "lint", "a module", status=1)
    assert "error[unknown-symbol]" in report and "cidr_block" in report
    assert run(*rf, "fmt", "-", stdin="a=1\n") == "a = 1\n"
    run(*rf, "--unknown", status=2)


def test_wheel():
    venv.create("venv", with_pip=True)
    scripts = Path("venv", "Scripts" if os.name == "nt" else "bin").absolute()
    install("wheel", scripts / "pip", "install", "--no-index", "--find-links", OUT, "rf-hcl")
    formats_and_lints(scripts / "rf")
    assert sys.platform != "linux" or "manylinux2014" in WHEEL.name
    assert {"LICENSE-MIT", "LICENSE-APACHE"} <= {Path(name).name for name in zipfile.ZipFile(WHEEL).namelist()}


def test_archive():
    shutil.copy(ARCHIVE, ".")
    install("archive", "tar", "-xzf", ARCHIVE.name)
    formats_and_lints(Path("rf").absolute())


@linux
def test_linux_program_is_static():
    run("tar", "-xzf", ARCHIVE)
    headers = run("readelf", "--program-headers", "--dynamic", "rf")
    assert "LOAD" in headers and "INTERP" not in headers and "NEEDED" not in headers


def test_npm():
    rf = install_npm(*OUT.glob("*.tgz"))
    run("npm", "ci", "--offline", "--no-audit", "--cache", "cache")
    formats_and_lints(rf)
    for path in OUT.glob("*.tgz"):
        with tarfile.open(path) as package:
            assert "scripts" not in json.load(package.extractfile("package/package.json"))


def test_packages_with_the_program_have_the_notices():
    with zipfile.ZipFile(WHEEL) as wheel:
        (name,) = (name for name in wheel.namelist() if name.endswith("/NOTICES.txt"))
        texts = {WHEEL: wheel.read(name).decode()}
    for path in {ARCHIVE, *OUT.glob("*.tgz")} - {LAUNCHER}:
        with tarfile.open(path) as package:
            (name,) = (name for name in package.getnames() if name.endswith("NOTICES.txt"))
            texts[path] = package.extractfile(name).read().decode()
    for path, text in texts.items():
        for piece in ["\nhcl-edit ", "\nlibmimalloc-sys ", "Permission is hereby granted", "MPL-2.0", "cfn-lint"]:
            assert piece in text, (path.name, piece)
        assert "\nproptest " not in text
        assert ("GNU C Library" in text) == (sys.platform == "linux" and path != WHEEL)


def test_notices_name_all_built_in_providers():
    lists = (ROOT / "src/providers").glob("*.txt")
    names = [line.split()[0] for path in lists for line in path.read_text().splitlines()]
    assert set(names) <= set(re.findall(r"[\w-]+", (ROOT / "src/NOTICES.txt").read_text()))


def test_npm_launcher_names_the_missing_package():
    assert "error: package `rf-hcl-" in run(install_npm(LAUNCHER), "lint", status=127)


@linux
def test_npm_launcher_passes_signals_on():
    request = json.dumps({"jsonrpc": "2.0", "id": 1, "method": "initialize", "params": {"capabilities": {}}})
    command = [install_npm(*OUT.glob("*.tgz")), "lsp"]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=0) as server:
        server.stdin.write(f"Content-Length: {len(request)}\r\n\r\n{request}".encode())
        assert server.stdout.readline().startswith(b"Content-Length")
        server.terminate()
        assert server.wait(60) == -signal.SIGTERM
        with pytest.raises(BrokenPipeError):
            server.stdin.write(b"\n")


@pytest.fixture
def download(monkeypatch):
    """Serves a copy of the packages, and returns a function that runs the first step of the action."""
    shutil.copytree(OUT, f"v{VERSION}")
    monkeypatch.setattr(http.server.SimpleHTTPRequestHandler, "log_message", lambda *_: None)
    handler = functools.partial(http.server.SimpleHTTPRequestHandler, directory=os.getcwd())
    server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), handler)
    threading.Thread(target=server.serve_forever).start()
    Path("output").touch()
    yield functools.partial(
        run,
        "bash",
        (ROOT / ".ci/action-download").as_posix(),
        GITHUB_ACTION_PATH=str(ROOT),
        GITHUB_OUTPUT=os.path.abspath("output"),
        RF_RELEASES=f"http://127.0.0.1:{server.server_port}",
        RUNNER_ARCH="ARM64" if "arm64" in ARCHIVE.name else "X64",
        RUNNER_OS={"linux": "Linux", "darwin": "macOS", "win32": "Windows"}[sys.platform],
        RUNNER_TEMP=os.getcwd(),
        no_proxy="127.0.0.1",
    )
    server.shutdown()
    server.server_close()


@pytest.mark.parametrize(
    ("config", "args", "status"),
    [
        ("ci.toml", "", 1),
        ("ci.toml", "-D warnings --config ci.toml", 0),
        ("ci.toml", "--config=ci.toml\n-D warnings", 0),
        ("rf-lint.toml", "", 0),
        ("rf-lint.toml", "--no-config", 1),
    ],
)
def test_action_downloads_and_checks_with_the_configuration(download, config, args, status):
    download()
    assert Path("output").read_text() == ""
    Path("ugly.hcl").write_text("a=1\n")
    Path("tidy.hcl").write_text("a = 1\n")
    Path(config).write_text('[files]\nexclude = ["ugly.hcl"]\n')
    runner = {"RUNNER_TEMP": os.getcwd(), "GITHUB_WORKSPACE": os.getcwd(), "GITHUB_PATH": "added-paths"}
    env = runner | {"RF_PATHS": ".", "RF_FMT": "True", "RF_CHECK": "true"}
    log = run("bash", (ROOT / ".ci/action").as_posix(), status=status, RF_ARGS=args, **env)
    assert Path("added-paths").read_text() == f"{os.getcwd()}/rf/bin\n"
    assert ("::error file=ugly.hcl," in log) == bool(status)
    if sys.platform != "win32":
        log = run("bash", ROOT / ".ci/action", status=status, RF_ARGS=args, **env | {"RF_PATHS": os.getcwd()})
        assert ("::error file=ugly.hcl," in log) == bool(status)


@pytest.mark.parametrize("name", [ARCHIVE.name, "SHA256SUMS"])
def test_action_fails_if_the_checksum_is_wrong(download, name):
    Path(f"v{VERSION}", name).write_text("")
    assert "wrong checksum" in download(status=1)
    assert not Path("rf").exists()


@pytest.mark.parametrize("name", [ARCHIVE.name, "SHA256SUMS", "source-hash.txt"])
def test_action_compiles_if_a_file_is_missing(download, name):
    Path(f"v{VERSION}", name).unlink()
    assert f"{name} could not be downloaded" in download()
    assert Path("output").read_text() == "compile=true\nhash=" + (OUT / "source-hash.txt").read_text()
    assert not Path("rf").exists()


def test_action_compiles_if_the_release_has_other_sources(download):
    Path(f"v{VERSION}/source-hash.txt").write_text("0" * 40)
    assert "other sources" in download()
    assert "compile=true" in Path("output").read_text()
    assert not Path("rf").exists()

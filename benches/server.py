#!/usr/bin/env python3
"""Measure how soon the language server reports diagnostics while somebody types.

usage: server.py [--rf PROGRAM] [--files N] [--per-root N | --terraform | --modules N] [--keys N] [--hints]

Writes a Rootform source root, opens one of its files and types into it. After each key it waits for
the diagnostics of that version; after every tenth it also asks for completion, hover and code
actions, as editors do. Prints the time between key and diagnostics. Fails if the median is more than
100 ms or the 95th percentile more than 250 ms.

With --modules, compares a key in a workspace of that many Terraform modules with one in 10 modules.
"""

import argparse
import json
import os
import pathlib
import statistics
import subprocess
import sys
import tempfile
import time

HERE = pathlib.Path(__file__).parent
TYPED = '\nrule "typed" {\n  match {\n    type = "acme_typed"\n  }\n\n  as = concept.subnett\n}\n'
TYPED_TERRAFORM = '\noutput "typed" {\n  value = var.v1\n}\n# A comment keeps the file valid.\n'
LIMITS = {"median": 100, "95th percentile": 250}


class Client:
    def __init__(self, command):
        pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE}
        self.server = subprocess.Popen([*command, "lsp"], **pipes)
        self.last_id = 0

    def send(self, method, params, **more):
        body = json.dumps({"jsonrpc": "2.0", "method": method, "params": params, **more}).encode()
        self.server.stdin.write(b"Content-Length: %d\r\n\r\n%s" % (len(body), body))
        self.server.stdin.flush()

    def receive(self):
        length = 0
        while line := self.server.stdout.readline().strip():
            name, value = line.split(b":")
            if name.lower() == b"content-length":
                length = int(value)
        return json.loads(self.server.stdout.read(length))

    def request(self, method, params):
        self.last_id += 1
        self.send(method, params, id=self.last_id)
        while (message := self.receive()).get("id") != self.last_id or "method" in message:
            pass
        return message

    def wait_for_version(self, version):
        """Wait for the diagnostics of a version of the document."""
        while True:
            message = self.receive()
            if message.get("method") == "textDocument/publishDiagnostics":
                if message["params"].get("version") == version:
                    return


def measure(command, directory, path, keys, typed=TYPED, hints=False):
    """Return the milliseconds between each key and its diagnostics, and those until the first."""
    text, uri = path.read_text(), path.as_uri()
    client = Client(command)
    folder = {"uri": pathlib.Path(directory).as_uri(), "name": "root"}
    start = time.perf_counter()
    client.request("initialize", {"capabilities": {}, "processId": os.getpid(),
                                  "rootUri": None, "workspaceFolders": [folder]})
    client.send("initialized", {})
    document = {"uri": uri, "languageId": "hcl", "version": 0, "text": text}
    client.send("textDocument/didOpen", {"textDocument": document})
    client.wait_for_version(0)
    opened = (time.perf_counter() - start) * 1000
    line, column, times = text.count("\n"), 0, []
    for version in range(1, keys + 1):
        key = typed[(version - 1) % len(typed)]
        place = {"line": line, "character": column}
        start = time.perf_counter()
        client.send("textDocument/didChange", {
            "textDocument": {"uri": uri, "version": version},
            "contentChanges": [{"range": {"start": place, "end": place}, "text": key}],
        })
        client.wait_for_version(version)
        if hints:
            screen = {"start": {"line": max(line - 60, 0), "character": 0}, "end": place}
            client.request("textDocument/inlayHint", {"textDocument": {"uri": uri}, "range": screen})
        times.append((time.perf_counter() - start) * 1000)
        line, column = (line + 1, 0) if key == "\n" else (line, column + 1)
        if version % 10 == 0:
            here = {"textDocument": {"uri": uri}, "position": {"line": line, "character": column}}
            client.request("textDocument/completion", here)
            client.request("textDocument/hover", here)
            client.request("textDocument/codeAction", {
                "textDocument": {"uri": uri}, "context": {"diagnostics": []},
                "range": {"start": here["position"], "end": here["position"]},
            })
    client.request("shutdown", None)
    client.send("exit", None)
    client.server.wait()
    return times, opened


def median_in_modules(program: str, modules: int, keys: int) -> float:
    """Return the median time of a key in a workspace whose modules all call one shared module."""
    with tempfile.TemporaryDirectory() as directory:
        variables = "".join(f'variable "v{n}" {{\n  default = {n}\n}}\n' for n in range(20))
        calls = "".join(f'module "m{n}" {{\n  source = "../0"\n  v{n} = var.v{n}\n}}\n' for n in range(19))
        for number in range(modules):
            module = pathlib.Path(directory, str(number))
            module.mkdir()
            (module / "variables.tf").write_text(variables)
            (module / "main.tf").write_text(calls if number else "")
        times, _ = measure([program], directory, pathlib.Path(directory, "1", "main.tf"), keys, TYPED_TERRAFORM)
    return statistics.median(times)


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--rf", default=HERE.parent / "target" / "release" / "rf")
    parser.add_argument("--files", type=int, default=2000)
    parser.add_argument("--per-root", type=int, help="default: all files in one source root")
    parser.add_argument("--terraform", action="store_true", help="Terraform modules instead of a source root")
    parser.add_argument("--hints", action="store_true", help="also wait for the inlay hints after each key")
    parser.add_argument("--keys", type=int, default=200)
    parser.add_argument("--modules", type=int, help="compare this many Terraform modules with 10")
    args = parser.parse_args()
    if args.modules:
        few, many = (median_in_modules(args.rf, count, args.keys) for count in (10, args.modules))
        print(f"median: {few:.2f} ms in 10 modules, {many:.2f} ms in {args.modules}: {many / few:.1f} times")
        return
    with tempfile.TemporaryDirectory() as directory:
        kind = [] if args.terraform else ["--rootform", "--per-root", str(args.per_root or args.files)]
        subprocess.run([sys.executable, HERE / "generate.py", directory, "--files", str(args.files), *kind],
                       check=True)
        path = min(pathlib.Path(directory).glob("**/unit-*"))
        times, opened = measure([args.rf], directory, path, args.keys, hints=args.hints)
    found = {"median": statistics.median(times),
             "95th percentile": statistics.quantiles(times, n=20)[-1]}
    print(f"{args.files} files opened: {opened:.0f} ms until the first diagnostics")
    for name, limit in LIMITS.items():
        print(f"{name}: {found[name]:.1f} ms (at most {limit} ms)")
    sys.exit(any(found[name] > limit for name, limit in LIMITS.items()))


if __name__ == "__main__":
    main()

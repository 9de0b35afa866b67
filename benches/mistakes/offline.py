"""Prepares the copy of a commit for current tools without a network. Every line keeps its number."""

import re
from pathlib import Path

# The days on which the major versions of the large providers were released.
MAJORS = {
    "aws": {2: "2019-02-27", 3: "2020-07-31", 4: "2022-02-10", 5: "2023-05-25", 6: "2025-06-18"},
    "azurerm": {2: "2020-02-24", 3: "2022-03-24", 4: "2024-08-22"},
    "google": {3: "2019-12-04", 4: "2021-11-02", 5: "2023-10-02", 6: "2024-08-26", 7: "2025-08-26"},
}
CONSTRAINT = r'(?:\bNAME\s*=|provider\s+"NAME")\s*\{(?:"[^"\n]*"|[^}"])*?\bversion\s*=\s*"([^"]*)"'
MODULE_CALL = re.compile(r'^ ?module\s+"?([\w-]+)"?\s*\{.*?^ ?\}', re.MULTILINE | re.DOTALL)
REMOTE_SOURCE = re.compile(r'^([ \t]*)source\s*=\s*"[^."].*', re.MULTILINE)
QUOTED_TYPE = re.compile(r'(^variable\b(?:.*\n(?!\}))*? *type\s*=\s*)"(string|list|map)"', re.MULTILINE)
VERSION_SETTING = re.compile(r'\brequired_version *= *".*?"|\bexperiments *= *\[.*?\]')
META_ARGUMENTS = {"source", "version", "count", "for_each", "providers", "depends_on", "lifecycle", "locals"}


def read_module(directory: Path) -> str:
    return "\n".join(path.read_text() for path in sorted(directory.glob("*.tf")) if path.is_file())


def remote_calls(text: str) -> list[re.Match[str]]:
    return [call for call in MODULE_CALL.finditer(text) if REMOTE_SOURCE.search(call[0])]


def stub_call(call: re.Match[str], directory: Path) -> str:
    """Writes a module that accepts the arguments of a remote call, and returns the call with that source."""
    arguments = set(re.findall(r"^\s*([A-Za-z_][\w-]*)\s*=", call[0], re.MULTILINE)) - META_ARGUMENTS
    outputs = set(re.findall(rf"module\.{call[1]}(?:\[.*?\]|\.\*|\.\d+)?\.([A-Za-z_][\w-]*)", read_module(directory)))
    # Variables are unknown during validation, so the outputs fit wherever they are used.
    blocks = [f'variable "{name}" {{ default = null }}' for name in sorted(arguments | {"unknown"})]
    blocks += [f'output "{name}" {{ value = var.unknown }}' for name in sorted(outputs)]
    stub = directory / ".stubs" / call[1]
    stub.mkdir(parents=True, exist_ok=True)
    (stub / "main.tf").write_text("\n".join(blocks))
    indent = REMOTE_SOURCE.findall(call[0])[0]
    text = re.sub(rf"(?m)^{indent}version\s*=.*", "", call[0])
    return REMOTE_SOURCE.sub(rf'\1source = "./.stubs/{call[1]}"', text, count=1)


def unquote_types(root: Path, file: str, lines: list[int]) -> None:
    """Rewrites the type constraints of Terraform 0.11, which stop current tools, except in some lines of a file."""
    for path in root.rglob("*.tf"):
        if path.is_file() and not path.is_symlink():
            text = path.read_text()
            rewritten = QUOTED_TYPE.sub(r"\1\2", text).split("\n")
            for number, line in enumerate(text.split("\n"), start=1):
                if path == root / file and number in lines:
                    rewritten[number - 1] = line
            path.write_text("\n".join(rewritten))


def remove_encrypted_values(root: Path) -> None:
    for path in list(root.rglob("*.tfvars")):
        if path.is_file() and path.read_bytes().startswith(b"\0GITCRYPT"):
            path.unlink()


def hide_workspace(root: Path) -> None:
    """Makes the name of the workspace unknown. `tflint` would use `default`, for which many modules fail."""
    for path in root.rglob("*.tf"):
        if path.is_file() and not path.is_symlink():
            path.write_text(path.read_text().replace("terraform.workspace", "terraform_data.workspace.id"))


def prepare(root: Path) -> None:
    """Removes lock files and settings that need a certain Terraform, and replaces remote modules with stubs."""
    for lock in list(root.rglob(".terraform.lock.hcl")):
        lock.unlink()
    texts = {path: path.read_text() for path in root.rglob("*.tf") if path.is_file()}
    for path, text in texts.items():
        for call in remote_calls(text):
            text = text.replace(call[0], stub_call(call, path.parent))
        # The target of a symlink can be shared by several modules.
        path.unlink()
        path.write_text(VERSION_SETTING.sub("", text))


def major_in_use(provider: str, module: Path, day: str) -> int:
    """Returns the newest major version that existed on a day, and that the constraints of a module allow."""
    limits = [max(major for major, released in MAJORS[provider].items() if released <= day)]
    constraints = re.findall(CONSTRAINT.replace("NAME", provider), read_module(module))
    for constraint in ",".join(constraints).replace(" ", "").split(","):
        if below := re.fullmatch(r"<(\d+)[.0]*", constraint):
            limits.append(int(below[1]) - 1)
        elif within := re.match(r"(?:~>|<?=?)(\d+)", constraint):
            limits.append(int(within[1]))
    return min(limits)


def provider_overrides(plugins: Path, module: Path, day: str) -> str:
    """Returns a CLI configuration that uses the installed providers, whatever versions a module requires."""
    chosen: dict[str, Path] = {}
    for directory in sorted(plugins.glob("registry.terraform.io/*/*/*/*")):
        namespace, name, version = directory.parts[-4:-1]
        if name not in MAJORS or version.startswith(f"{major_in_use(name, module, day)}."):
            chosen[f"{namespace}/{name}"] = directory
    entries = "".join(f'"{source}" = "{directory}"\n' for source, directory in chosen.items())
    return f"provider_installation {{\ndev_overrides {{\n{entries}}}\n}}\n"

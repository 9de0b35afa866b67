"""Composes configurations in which inputs flow from an origin, through local values and calls, to a use.

The generator only aims at success or failure. Terraform decides which it is.
"""

import json
from dataclasses import dataclass, field, replace
from itertools import count
from pathlib import Path
from random import Random

import grammar
from grammar import Kind, Operation

ENVIRONMENTS = ["dev", "test", "prod"]
# In the order of increasing precedence.
AUTOMATIC_FILES = ["terraform.tfvars", "a.auto.tfvars", "b.auto.tfvars"]
MAX_DEPTH = 2
MISTAKE_SHARE = 0.52
TEST_SHARE = 0.25
DECLARED_SHARE = 0.5
TEST_FILE = "tests/main.tftest.hcl"


@dataclass
class Module:
    directory: str = ""
    depth: int = 0
    caller: "Module | None" = None
    # The arguments of each call of this module, by the name of the call.
    calls: dict[str, list[str]] = field(default_factory=dict)


@dataclass(frozen=True)
class Flow:
    """An input, as an expression in the module that it has reached."""

    module: Module
    expression: str
    kind: Kind
    # Values to put where they are always overridden. Without any, the flow uses no defaults.
    decoys: list[object]

    def fill(self, template: str) -> str:
        return template.replace("@", self.expression)


@dataclass(frozen=True)
class Run:
    """One plan of the root module."""

    flags: list[str]
    workspace: str = "default"


def assignments(values: dict[str, str]) -> str:
    return "\n".join(f"{name} = {value}" for name, value in values.items())


def hcl(value: object) -> str:
    return json.dumps(value, separators=(", ", " = "))


def yaml(value: object, indent: str = "") -> str:
    if isinstance(value, dict) and value:
        return "".join(f"\n{indent}{key}:{yaml(item, indent + '  ')}" for key, item in value.items())
    if isinstance(value, list) and value:
        return "".join(f"\n{indent}-{yaml(item, indent + '  ')}" for item in value)
    # YAML reads a plain `y` as a bool.
    is_plain = isinstance(value, str) and value.isalpha() and len(value) > 1
    return f" {value if is_plain else json.dumps(value)}"


def block(header: str, *items: str) -> str:
    body = "".join(f"  {line}\n" for item in items for line in item.splitlines())
    return f"{header} {{\n{body}}}\n"


def check(header: str, condition: str) -> str:
    return block(header, f"condition = {condition}", 'error_message = "The value is not supported."')


class Configuration:
    def __init__(self, seed: str) -> None:
        self.random = Random(seed)
        self.numbers = count(1)
        self.root = Module()
        self.modules: list[Module] = []
        self.files = {f"files/{name}.txt": "text\n" for name in grammar.NAME.good}
        self.environments = ENVIRONMENTS[: self.random.randint(1, 3)]
        directory = self.random.choice(["", "env/"])
        self.var_files = [f"{directory}{name}.tfvars" for name in self.environments if len(self.environments) > 1]

        self.declare(self.root, 'variable "environment"', "type = string")
        for path, name in zip(self.var_files or AUTOMATIC_FILES, self.environments):
            self.append(path, f"environment = {hcl(name)}")
        weights = {
            self.add_operation: 12,
            self.add_template: 3,
            self.add_instance: 2,
            self.add_repetition: 2,
            self.add_check: 2,
            self.add_special: 2,
        }
        chosen = self.random.choices(list(weights), list(weights.values()), k=self.random.randint(2, 4))
        mistake = self.random.randrange(len(chosen)) if self.chance(MISTAKE_SHARE) else None
        for index, build in enumerate(chosen):
            build(index == mistake)
        for module in self.modules:
            for name, arguments in module.calls.items():
                self.declare(module.caller or self.root, f'module "{name}"', *arguments)
        if self.var_files and self.chance(TEST_SHARE):
            self.turn_into_test()
        self.runs = [Run([f"-var-file={path}"]) for path in self.var_files] or [Run([])]
        if self.var_files and self.chance(DECLARED_SHARE):
            self.declare_environments()

    def declare_environments(self) -> None:
        """Spreads the values over layered files, and takes the name of the environment from a setting.

        The shared file has the values of one environment, and a value that is always replaced."""
        values = {
            name: dict(line.split(" = ", 1) for line in self.files.pop(path).splitlines())
            for name, path in zip(self.environments, self.var_files)
        }
        model = values[self.random.choice(self.environments)]
        shared = {key: value for key, value in model.items() if all(key in own for own in values.values())}
        shared["environment"] = '"retired"'
        self.append("values/all.tfvars", assignments(shared))

        has_workspace = self.chance(0.6)
        if has_workspace:
            selector = 'trimprefix(terraform.workspace, "shop-")'
            self.files["main.tf"] = self.files["main.tf"].replace("var.environment", selector)
            self.add_workspace_lookup()
        self.files["rf-lint.toml"] = (
            f'[[terraform.environments]]\nmodules = ["."]\nnames = {json.dumps(ENVIRONMENTS)}\n'
            'var-files = ["values/all.tfvars", "values/{name}/own.tfvars"]\nvariables = { environment = "{name}" }\n'
        ) + ('workspace = "shop-{name}"\n' if has_workspace else "")

        self.runs = []
        for name, own in values.items():
            path = f"values/{name}/own.tfvars"
            del own["environment"]
            self.append(path, assignments({key: value for key, value in own.items() if shared.get(key) != value}))
            flags = ["-var-file=values/all.tfvars", f"-var-file={path}", f"-var=environment={name}"]
            self.runs.append(Run(flags, f"shop-{name}" if has_workspace else "default"))

    def add_workspace_lookup(self) -> None:
        """Adds a table by workspace, which may lack one, to any of the modules."""
        names = self.random.sample(ENVIRONMENTS, 2) if self.chance(0.3) else ENVIRONMENTS
        table = hcl({f"shop-{name}": 1 for name in names})
        self.consume(self.random.choice([self.root, *self.modules]), f"{table}[terraform.workspace]")

    def turn_into_test(self) -> None:
        """Replaces the variable file for each environment by a `run` block with these values.

        `rf` also evaluates the module as it is without a test. So the first run has to be that plan, and gets its
        values from the last file that Terraform loads by itself."""
        first, *others = self.var_files
        self.append("z.auto.tfvars", self.files.pop(first))
        self.append(TEST_FILE, block('run "automatic"', "command = plan"))

        for index, path in enumerate(others):
            variables = block("variables", self.files.pop(path))
            self.append(TEST_FILE, block(f'run "run_{index}"', "command = plan", variables))
        self.var_files = []

    def chance(self, probability: float) -> bool:
        return self.random.random() < probability

    def name(self, prefix: str) -> str:
        return f"{prefix}_{next(self.numbers)}"

    def append(self, path: str, text: str) -> None:
        self.files[path] = f"{self.files.get(path, '')}{text}\n"

    def declare(self, module: Module, header: str, *items: str) -> None:
        self.append(f"{module.directory}main.tf", block(header, *items))

    def variable(self, module: Module, kind: Kind, *items: str) -> str:
        name = self.name("input")
        constraint = self.random.choice([f"type = {kind.type}"] * 4 + ["type = any", ""])
        body = [item.replace("@", f"var.{name}") for item in items]
        self.append(f"{module.directory}variables.tf", block(f'variable "{name}"', constraint, *body))
        return name

    def write(self, directory: Path) -> None:
        (directory / ".git").mkdir()
        for path, text in self.files.items():
            (directory / path).parent.mkdir(parents=True, exist_ok=True)
            (directory / path).write_text(text)

    def local(self, module: Module, expression: str) -> str:
        name = self.name("value")
        self.declare(module, "locals", f"{name} = {expression}")
        return f"local.{name}"

    def resource(self, module: Module, *items: str) -> str:
        name = self.name("item")
        self.declare(module, f'resource "terraform_data" "{name}"', *items)
        return f"terraform_data.{name}"

    def child(self, caller: Module, repetition: str) -> tuple[str, Module]:
        name = self.name("part")
        calls = {name: [f'source = "./{name}"', repetition]}
        self.modules.append(Module(f"{caller.directory}{name}/", caller.depth + 1, caller, calls))
        return name, self.modules[-1]

    def repeated(self, module: Module, repetition: str) -> str:
        """Declares a resource or a call whose instances have the attribute `output`, and returns its address."""
        if module.depth == MAX_DEPTH or self.chance(0.6):
            return self.resource(module, repetition)
        name, child = self.child(module, repetition)
        self.declare(child, 'output "output"', 'value = "text"')
        return f"module.{name}"

    def values(self, operation: Operation, has_bad: bool) -> list[object]:
        """Returns one value for each scenario."""
        values = self.random.choices(operation.kind.good, k=len(self.environments))
        if has_bad:
            values[self.random.randrange(len(values))] = self.random.choice(operation.bad)
        return values

    def from_variable(self, kind: Kind, values: list[object], decoys: list[object], *items: str) -> Flow:
        """Spreads the values over a default and the variable files, with decoys at a lower precedence."""
        shared = self.random.choice(values + decoys if self.var_files else values)
        can_be_default = bool(decoys) and shared not in (None, "", [], {})
        is_default = can_be_default and self.chance(0.4)
        default = shared if is_default else self.random.choice([None, *decoys])
        name = self.variable(self.root, kind, "" if default is None else f"default = {hcl(default)}", *items)
        is_in_each_file = bool(self.var_files) and self.chance(0.5)
        if not is_default and not is_in_each_file:
            overridden, final = sorted(self.random.sample(AUTOMATIC_FILES, 2), key=AUTOMATIC_FILES.index)
            self.append(final, f"{name} = {hcl(shared)}")
            if decoys and self.chance(0.3):
                self.append(overridden, f"{name} = {hcl(self.random.choice(decoys))}")
        for path, value in zip(self.var_files, values):
            if is_in_each_file or value != shared:
                self.append(path, f"{name} = {hcl(value)}")
        return Flow(self.root, f"var.{name}", kind, decoys)

    def from_table(self, kind: Kind, values: list[object], decoys: list[object]) -> Flow:
        """Selects the value by the environment, from a local value, from one data file, or from one of several."""
        table = dict(zip(self.environments, values)) | {"spare": kind.good[0], "retired": decoys[0]}
        name, language = self.name("data"), self.random.choice(["json", "yaml"])
        encode = json.dumps if language == "json" else yaml
        read = f'{language}decode(file("{self.random.choice(["", "${path.module}/"])}{name}/STEM.{language}"))'
        if self.chance(0.3):
            expression = self.local(self.root, hcl(table)) + "[var.environment]"
        elif self.chance(0.5):
            self.append(f"{name}/all.{language}", encode(table))
            expression = self.local(self.root, read.replace("STEM", "all")) + "[var.environment]"
        else:
            for environment, value in table.items():
                self.append(f"{name}/{environment}.{language}", encode({"setting": value}))
            expression = self.local(self.root, read.replace("STEM", "${var.environment}")) + ".setting"
        return Flow(self.root, expression, kind, decoys)

    def from_call(self, kind: Kind, value: object, decoys: list[object]) -> Flow:
        """Gives the value to a called module as a constant, or as the default for an omitted or null argument."""
        if self.chance(0.3):
            return self.enter(Flow(self.root, hcl(value), kind, decoys))
        call, child = self.child(self.root, "")
        is_null = value is not None and self.chance(0.5)
        name = self.variable(child, kind, f"default = {hcl(value)}", "nullable = false" if is_null else "")
        child.calls[call].append(f"{name} = null" if is_null else "")
        return Flow(child, f"var.{name}", kind, decoys)

    def start(self, operation: Operation, has_bad: bool) -> tuple[Flow, list[bool]]:
        """Returns an input for the operation, and for each scenario whether its value is good."""
        kind, values = operation.kind, self.values(operation, has_bad)
        if self.chance(0.15):
            values = [self.random.choice(operation.bad if has_bad else kind.good)] * len(values)
            flow = self.from_call(kind, values[0], operation.bad)
        else:
            flow = (self.from_table if self.chance(0.3) else self.from_variable)(kind, values, operation.bad)
        return self.route(flow), [value in kind.good for value in values]

    def enter(self, flow: Flow, guard: str = "", validation: str = "") -> Flow:
        """Passes the input to a new module, which may have a second call with a good value."""
        repetition, argument, _ = (guard, "@", "") if guard else self.random.choice(grammar.CALLS)
        call, child = self.child(flow.module, flow.fill(repetition))
        good = hcl(self.random.choice(flow.kind.good))
        defaults = [f"default = {hcl(decoy)}" for decoy in flow.decoys] + [f"default = {good}\nnullable = false"]
        default = self.random.choice(defaults) if flow.decoys and self.chance(0.4) else ""
        name = self.variable(child, flow.kind, default, validation)
        if self.chance(0.2):
            child.calls[f"{call}_other"] = [*child.calls[call], f"{name} = {good}"]
        child.calls[call].append(f"{name} = {flow.fill(argument)}")
        return replace(flow, module=child, expression=f"var.{name}")

    def through_output(self, flow: Flow) -> Flow:
        repetition, argument, index = self.random.choice(grammar.CALLS)
        call, child = self.child(flow.module, flow.fill(repetition))
        name = self.variable(child, flow.kind)
        if self.chance(0.2):
            child.calls[f"{call}_other"] = [*child.calls[call], f"{name} = {hcl(flow.kind.good[0])}"]
        child.calls[call].append(f"{name} = {flow.fill(argument)}")

        inner = replace(flow, module=child, expression=f"var.{name}")
        if child.depth < MAX_DEPTH and self.chance(0.2):
            inner = self.through_output(inner)
        template, suffix = self.random.choice(grammar.LOCALS)
        self.declare(child, 'output "result"', f"value = {inner.fill(template)}")
        return replace(flow, expression=f"module.{call}{index}.result{suffix}")

    def route(self, flow: Flow) -> Flow:
        for _ in range(self.random.randint(0, 3)):
            if flow.module.depth == MAX_DEPTH or self.chance(0.5):
                template, suffix = self.random.choice(grammar.LOCALS)
                flow = replace(flow, expression=self.local(flow.module, flow.fill(template)) + suffix)
            else:
                flow = self.through_output(flow) if self.chance(0.4) else self.enter(flow)
        return flow

    def passed_down(self, module: Module, expression: str, kind: Kind) -> str:
        """Returns an expression in the module that has the value of an expression in the root module."""
        if module.caller is None:
            return expression
        name, argument = self.variable(module, kind), self.passed_down(module.caller, expression, kind)
        for arguments in module.calls.values():
            arguments.append(f"{name} = {argument}")
        return f"var.{name}"

    def switch(self, module: Module, values: list[bool]) -> str:
        """Returns a bool variable of the module that has the given value in each scenario."""
        return self.passed_down(module, self.from_variable(grammar.FLAG, list(values), []).expression, grammar.FLAG)

    def apply(self, operation: Operation, flow: Flow) -> str:
        target = self.repeated(flow.module, flow.fill(operation.target)) if operation.target else ""
        return flow.fill(operation.expression).replace("TARGET", target)

    def consume(self, module: Module, expression: str) -> None:
        match self.random.choice(["local", "output", "resource", "resource", "precondition"]):
            case "local":
                self.local(module, expression)
            case "output":
                self.declare(module, f'output "{self.name("result")}"', f"value = {expression}")
            case "resource":
                self.resource(module, f"input = {expression}")
            case "precondition":
                self.resource(module, block("lifecycle", check("precondition", f'jsonencode({expression}) != ""')))

    def use(self, operation: Operation, flow: Flow, condition: str, guards: list[str]) -> None:
        guard = self.random.choice(guards)
        text = guard.replace("CONDITION", condition)
        if guard in grammar.BLOCK_GUARDS:
            self.resource(flow.module, text, f"input = {self.apply(operation, flow)}")
        else:
            self.consume(flow.module, text.replace("USE", self.apply(operation, flow)))

    def add_operation(self, is_mistake: bool) -> None:
        operation = self.random.choice(grammar.OPERATIONS)
        is_guarded = self.chance(0.3 if is_mistake else 0.75)
        flow, is_good = self.start(operation, has_bad=is_mistake or is_guarded)
        if not is_guarded:
            self.consume(flow.module, self.apply(operation, flow))
            return
        if is_mistake or self.chance(0.3):
            # A mistake has a guard that is also on in the scenario with the bad value.
            condition = self.switch(flow.module, [is_mistake or good for good in is_good])
        else:
            condition = flow.fill(operation.condition)
        if flow.module.depth < MAX_DEPTH and self.chance(0.25):
            guard = self.random.choice(grammar.BLOCK_GUARDS).replace("CONDITION", condition)
            flow = self.enter(flow, guard)
            self.consume(flow.module, self.apply(operation, flow))
        else:
            guards = grammar.BRANCH_GUARDS + grammar.BLOCK_GUARDS + ([] if is_mistake else grammar.ERROR_GUARDS)
            self.use(operation, flow, condition, guards)

    def add_template(self, is_mistake: bool) -> None:
        """Adds a template with an operation on its variable. The root module names the file and renders it, or
        passes its path to the module that does."""
        operation = self.random.choice(grammar.TEMPLATE_OPERATIONS)
        good = self.random.choice(grammar.TEMPLATES)
        lacks_nothing = not is_mistake or self.chance(0.5)
        text = good if lacks_nothing else self.random.choice(grammar.WRONG_TEMPLATES)
        flow, _ = self.start(operation, has_bad=is_mistake and lacks_nothing)

        directory = self.name("templates")
        self.append(f"{directory}/a.tftpl", "{}")
        self.append(f"{directory}/b.tftpl", text.replace("USE", operation.expression.replace("@", "input")))
        start = self.random.choice(["${path.module}/", "${path.root}/", ""])
        path = self.passed_down(flow.module, f'"{start}{directory}"', grammar.NAME)

        repetition, name = self.random.choice(grammar.TEMPLATE_NAMES)
        rendered = f'templatefile("${{{path}}}/{name}", {{ input = {flow.expression} }})'
        self.resource(flow.module, repetition.replace("@", path), f"input = jsondecode({rendered})")

    def add_instance(self, is_mistake: bool) -> None:
        """Adds `x[0]`. It has no defaults and no guard but its own condition, since `rf` may report other forms."""
        operation = self.random.choice(grammar.INSTANCES)
        is_guarded = not is_mistake and self.chance(0.7)
        flow = self.route(self.from_variable(operation.kind, self.values(operation, is_mistake or is_guarded), []))
        guards = grammar.BRANCH_GUARDS + grammar.BLOCK_GUARDS + grammar.ERROR_GUARDS
        self.use(operation, flow, flow.fill(operation.condition), guards if is_guarded else ["USE"])

    def add_repetition(self, is_mistake: bool) -> None:
        argument, empty, operation = self.random.choice(grammar.REPETITIONS)
        is_guarded = not is_mistake and self.chance(0.7)
        flow, _ = self.start(operation, has_bad=is_mistake or is_guarded)
        template = f"{operation.condition} ? {operation.expression} : {empty}" if is_guarded else operation.expression
        self.repeated(flow.module, f"{argument} = {flow.fill(template)}")

    def add_check(self, is_mistake: bool) -> None:
        """Adds a type constraint, a validation or a precondition. It has no decoys, which it would reject."""
        operation = self.random.choice(grammar.OPERATIONS)
        kind, validation = operation.kind, check("validation", operation.condition)
        form = self.random.choice(["type", "root", "root", "call", "call", "precondition"])
        values = self.values(replace(operation, bad=[kind.mistyped]) if form == "type" else operation, is_mistake)
        flow = self.from_variable(kind, values, [], validation if form == "root" else "")
        if form == "precondition":
            flow = self.route(flow)
            self.resource(flow.module, block("lifecycle", check("precondition", flow.fill(operation.condition))))
        else:
            self.enter(self.enter(flow) if self.chance(0.3) else flow, validation=validation if form == "call" else "")

    def add_special(self, is_mistake: bool) -> None:
        """Adds an input that is only known after apply, or one that is sensitive."""
        if self.chance(0.5):
            flow, uses = Flow(self.root, f"{self.resource(self.root)}.id", grammar.NAME, []), grammar.LATE_USES
        else:
            values = self.random.choices(grammar.NAME.good, k=len(self.environments))
            flow, uses = self.from_variable(grammar.NAME, values, [], "sensitive = true"), grammar.SENSITIVE_USES
            if self.chance(0.3):
                value, header = f"value = {self.through_output(flow).expression}", f'output "{self.name("key")}"'
                # The mistake is on one line, since Terraform reports the header and `rf` reports the value.
                text = f"{header} {{ {value} }}" if is_mistake else block(header, value, "sensitive = true")
                self.append("outputs.tf", text)
                return
        flow = self.route(flow)
        wrong, right = self.random.choice(uses)
        self.repeated(flow.module, flow.fill(wrong if is_mistake else right))

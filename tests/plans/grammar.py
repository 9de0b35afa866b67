"""Tables from which configurations are composed. In a template, `@` is the input."""

from dataclasses import dataclass


@dataclass(frozen=True)
class Kind:
    type: str
    # Values for which every operation on the kind succeeds.
    good: list[object]
    mistyped: object


@dataclass(frozen=True)
class Operation:
    kind: Kind
    expression: str
    # True for the good values of the kind, and false for the bad ones.
    condition: str
    bad: list[object]
    # The `count` or `for_each` of the resource or module that the expression calls `TARGET`.
    target: str = ""


NAME = Kind("string", ["api-blue", "web-green"], ["api"])
DIGITS = Kind("string", ["80", "443"], {"port": 80})
CIDR = Kind("string", ["10.0.0.0/16", "172.16.0.0/20"], ["10.0.0.0/16"])
NUMBER = Kind("number", [1, 2], "many")
FLAG = Kind("bool", [True], "yes")
LIST = Kind("list(string)", [["a", "b"], ["b", "a"], ["c", "a"]], "a")
MAP = Kind("map(string)", [{"a": "x", "b": "y"}, {"a": "y", "c": "z"}], ["a"])
OBJECT = Kind(
    "object({ name = string, port = optional(number, 80), tls = optional(object({ mode = string })) })",
    [{"name": "api", "port": 443, "tls": {"mode": "strict"}}, {"name": "web", "port": 80, "tls": {"mode": "lax"}}],
    {"port": 80},
)
RULES = Kind(
    "list(object({ name = string, port = optional(number) }))",
    [[{"name": "a", "port": 22}], [{"name": "a", "port": 80}, {"name": "b", "port": 443}]],
    [{"name": "a", "port": "ssh"}],
)

OPERATIONS = [
    Operation(NAME, '"logs-${@}"', "@ != null", [None]),
    Operation(NAME, "upper(@)", "@ != null", [None]),
    Operation(NAME, 'coalesce(@, "")', '@ != null && @ != ""', [None, ""]),
    Operation(NAME, 'split("-", @)[1]', 'length(split("-", @)) > 1', ["api", ""]),
    Operation(NAME, 'regex("^[a-z]+-", @)', 'length(regexall("^[a-z]+-", @)) > 0', ["API-blue", "api"]),
    Operation(NAME, "{ api-blue = 1, web-green = 2 }[@]", 'contains(["api-blue", "web-green"], @)', ["db"]),
    Operation(NAME, 'file("files/${@}.txt")', 'fileexists("files/${@}.txt")', ["db"]),
    Operation(DIGITS, "tonumber(@)", 'can(regex("^[0-9]+$", @))', ["http", "80/tcp", ""]),
    Operation(DIGITS, "@ + 1", "can(tonumber(@))", ["http", "10Gi"]),
    Operation(CIDR, "cidrsubnet(@, 8, 2)", 'tonumber(split("/", @)[1]) <= 24', ["10.0.0.0/28"]),
    Operation(CIDR, "cidrhost(@, 5)", "can(cidrnetmask(@))", ["10.0.0.0", "10.0.0.256/24"]),
    Operation(NUMBER, '["a", "b", "c"][@]', "@ >= 0 && @ < 3", [3, -1]),
    Operation(NUMBER, 'cidrsubnet("10.0.0.0/16", 2, @)', "@ < 4", [4, 10]),
    Operation(NUMBER, "max(@ * 2, 1)", "@ != null", [None]),
    Operation(NUMBER, "TARGET[@].output", "@ < 3", [3, 5], "count = 3"),
    Operation(FLAG, '(@ ? "on" : "off")', "@ != null", [None]),
    Operation(LIST, "@[1]", "length(@) > 1", [[], ["a"]]),
    Operation(LIST, "element(@, 3)", "length(@) > 0", [[]]),
    Operation(LIST, "slice(@, 0, 2)", "length(@) >= 2", [["a"]]),
    Operation(LIST, 'index(@, "a")', 'contains(@, "a")', [["b"]]),
    Operation(LIST, 'join(",", @)', "@ != null", [None]),
    Operation(LIST, "zipmap(@, [1, 2])", "length(@) == 2", [["a"], ["a", "b", "c"]]),
    Operation(LIST, 'one([for s in @ : s if s != "a"])', "length(@) <= 2", [["a", "b", "c"]]),
    Operation(LIST, "{ for s in @ : s => upper(s) }", "length(distinct(@)) == length(@)", [["a", "b", "a"]]),
    Operation(LIST, 'TARGET["a"].output', 'contains(@, "a")', [["b"], []], "for_each = toset(@)"),
    Operation(LIST, "TARGET[1].output", "length(@) > 1", [["a"]], "count = length(@)"),
    Operation(MAP, '@["a"]', 'contains(keys(@), "a")', [{"b": "y"}, {}]),
    Operation(MAP, "@.a", 'lookup(@, "a", null) != null', [{"b": "y"}]),
    Operation(MAP, 'lookup(@, "a")', 'contains(keys(@), "a")', [{"b": "y"}]),
    Operation(MAP, 'lookup(@, "d", "none")', "@ != null", [None]),
    Operation(MAP, "{ for k, v in @ : v => k }", "length(toset(values(@))) == length(@)", [{"a": "x", "b": "x"}]),
    Operation(MAP, 'TARGET["a"].output', 'contains(keys(@), "a")', [{"b": "y"}], "for_each = @"),
    Operation(OBJECT, "@.name", "@ != null", [None]),
    Operation(OBJECT, "@.tls.mode", "try(@.tls, null) != null", [{"name": "db"}, {"name": "db", "tls": None}]),
    Operation(OBJECT, '"${@.name}:${@.port}"', "can(@.port + 0)", [{"name": "db"}, {"name": "db", "port": None}]),
    Operation(RULES, "@[0].name", "length(@) > 0", [[]]),
    Operation(RULES, "[for r in @ : r.port + 1]", "can(sum(@[*].port))", [[{"name": "a"}]]),
    Operation(RULES, "{ for r in @ : r.name => r }", "length(toset(@[*].name)) == length(@)", [[{"name": "a"}] * 2]),
]
INSTANCES = [
    Operation(FLAG, "TARGET[0].output", "@", [False], "count = @ ? 1 : 0"),
    Operation(NAME, "TARGET[0].output", "@ != null", [None], "count = @ != null ? 1 : 0"),
    Operation(NUMBER, "TARGET[0].output", "@ > 0 && @ < 3", [0, 3], "count = @ > 0 && @ < 3 ? 1 : 0"),
]
# Each has the argument that the expression is for, and a value of that argument that gives no instances.
REPETITIONS = [
    ("count", "0", Operation(NUMBER, "@ - 1", "@ > 0", [0, -1])),
    ("count", "0", Operation(NUMBER, "@", "@ != null", [None])),
    ("count", "0", Operation(NUMBER, "4 / @", "4 % @ == 0", [3, 8])),
    ("for_each", "{}", Operation(MAP, "@", "@ != null", [None])),
    ("for_each", "toset([])", Operation(LIST, "toset(@)", "length(compact(@)) == length(@)", [["a", None]])),
]

# Pairs of a wrong and a right repetition, for an input that is sensitive or only known after apply.
KEY_USES = [
    ("for_each = toset([@])", "for_each = { main = @ }"),
    ('for_each = toset(["${@}-logs"])', 'for_each = { logs = "${@}-logs" }'),
    ("for_each = { for s in [@] : s => s }", "for_each = { for i, s in [@] : i => s }"),
]
LATE_USES = [*KEY_USES, ('count = @ != "" ? 1 : 0', "count = length([@])")]
SENSITIVE_USES = [*KEY_USES, ('for_each = toset(split("-", @))', 'for_each = toset(split("-", nonsensitive(@)))')]

# Steps that keep the input: the value of a local value, and the suffix that reads it back.
LOCALS = [("@", ""), ("{ value = @ }", ".value"), ("[@]", "[0]"), ("merge({ value = 0 }, { value = @ })", ".value")]
# The repetition of a call, its argument, and the index of one instance.
CALLS = [
    ("", "@", ""),
    ("", "@", ""),
    ("count = 2", "@", "[1]"),
    ('for_each = toset(["a", "b"])', "@", '["a"]'),
    ("for_each = { main = @ }", "each.value", '["main"]'),
]

# These evaluate `USE` only if `CONDITION` is true.
BRANCH_GUARDS = [
    "CONDITION ? USE : null",
    "!(CONDITION) ? null : USE",
    "CONDITION && USE != null",
    "!(CONDITION) || USE != null",
    "[for n in [1, 2] : USE if CONDITION]",
]
BLOCK_GUARDS = [
    "count = CONDITION ? 1 : 0",
    'for_each = CONDITION ? toset(["a"]) : toset([])',
    "for_each = { for k, n in { a = 1 } : k => n if CONDITION }",
]
ERROR_GUARDS = ["try(USE, null)", "can(USE)", "can(USE) ? USE : null"]

# A template can neither refer to resources nor find the files of a module.
TEMPLATE_OPERATIONS = [each for each in OPERATIONS if not each.target and "file(" not in each.expression]
# Templates that give JSON if `USE` succeeds.
TEMPLATES = [
    '{"value": ${jsonencode(USE)}}',
    '[%{ for n in [1, 2] ~}\n${jsonencode(USE)}%{ if n < 2 },%{ endif }\n%{ endfor ~}]',
]
WRONG_TEMPLATES = ['{"value": ${jsonencode(other)}}', '{"value": "${input == null}",}', '{"value": ${input == null']
# The repetition of a resource that renders templates in the directory `@`, and the name of a template.
TEMPLATE_NAMES = [
    ("", "b.tftpl"),
    ('for_each = toset(["a", "b"])', "${each.key}.tftpl"),
    ('for_each = fileset(@, "*.tftpl")', "${each.value}"),
]

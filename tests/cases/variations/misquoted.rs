//! The secrecy property for broken code: no output shows a secret whose quotes are missing, wrong, or unbalanced, or
//! whose variable has a syntax error.

use super::secrets::{lint_in_all_formats, reports};
use crate::helpers::program::{TestDir, run_with_summary};
use std::collections::BTreeSet;

/// The start of each secret word. The number of its place follows.
const MARK: &str = "Zq7x";

/// Ways to write a secret. Each `WORD` must stay hidden.
pub(crate) const SPELLINGS: &[(&str, &str)] = &[
    ("the right quotes", "\"WORD\""),
    ("no quotes", "WORD"),
    ("no quotes around operators", "WORD/WORD+WORD"),
    ("no quotes around spaces", "WORD WORD, WORD"),
    ("no quotes around punctuation", "WORD!WORD)WORD}WORD$"),
    ("no quotes around a hash sign", "WORD#WORD"),
    ("no quotes around a leading hash sign", "#WORD"),
    ("no quotes around digits", "12WORD=="),
    ("no quotes around a URL", "postgres://app:WORD@WORD/WORD"),
    (
        "no quotes around several lines",
        "-----BEGIN KEY-----\nWORD\nWORD/WORD\n\nWORD=\n-----END KEY-----",
    ),
    ("no quotes around two lines", "WORD\nWORD "),
    ("single quotes", "'WORD'"),
    ("single quotes around separators", "'WORD.WORD, WORD #WORD'"),
    ("typographic quotes", "“WORD”"),
    ("backticks", "`WORD`"),
    ("mixed quotes", "\"WORD'"),
    ("doubled quotes", "\"\"WORD\"\""),
    ("no opening quote", "WORD\""),
    ("no closing quote", "\"WORD"),
    ("a quote inside", "\"WORD\"WORD\""),
    ("an open interpolation", "\"WORD${WORD\""),
    ("an unescaped interpolation", "\"WORD${WORD}\""),
    ("quotes around several lines", "\"WORD\nWORD\n//WORD+WORD\nWORD=\""),
    ("quotes around several settings", "\"host=WORD;\nport=1\nWORD=WORD;\npass=WORD\""),
    ("quotes around JSON", "\"{\n  \"id\": \"WORD\",\n  \"key\": \"WORD\"\n}\""),
    ("half a heredoc", "<EOT\nWORD\nWORD\nEOT"),
];

const SENSITIVE: &str = "variable \"pin\" {\n  type      = string\n  sensitive = true\n}\n";
const SENSITIVE_DEFAULT: &str = "variable \"pin\" {\n  default = VALUE\n  sensitive = true\n}\n";
const SENSITIVE_LIST: &str = "variable \"pin\" {\n  type = list(string)\n  sensitive = true\n}\n";
const PLAIN: &str = "variable \"pin\" {\n  type = list(string)\n}\n";
const SCHEMA: &str =
    "body {\n  attribute \"pin\" {\n    type = string\n    sensitive = true\n  }\n}\n";
const ASSIGNMENT: &str = "pin = VALUE\n";

/// The files of directories in which `VALUE` is secret.
const PLACES: &[&[(&str, &str)]] = &[
    // Variable files
    &[("main.tf", SENSITIVE), ("terraform.tfvars", ASSIGNMENT)],
    &[("main.tf", SENSITIVE), ("env/prod.tfvars", ASSIGNMENT)],
    &[("main.tf", SENSITIVE), ("terraform.tfvars.json", "{\n  \"pin\": VALUE\n}\n")],
    &[("main.tf", SENSITIVE), ("terraform.tfvars", ASSIGNMENT), (".gitignore", "*.tfvars\n")],
    &[
        ("main.tf", SENSITIVE),
        ("terraform.tfvars", "pin = [VALUE, 1]\n"),
        (".gitignore", "*.tfvars\n"),
    ],
    &[("main.tf", SENSITIVE), ("terraform.tfvars", "pin = [VALUE, VALUE]\n")],
    &[("main.tf", PLAIN), ("terraform.tfvars", ASSIGNMENT), (".gitignore", "*.tfvars\n")],
    &[
        ("main.tf", PLAIN),
        ("terraform.tfvars", "pin = [1 + VALUE]\n"),
        (".gitignore", "*.tfvars\n"),
    ],
    &[("main.tf", SENSITIVE), ("terraform.tfvars", "pin VALUE\n")],
    &[("main.tf", SENSITIVE_LIST), ("terraform.tfvars", ASSIGNMENT), (".gitignore", "*.tfvars\n")],
    // Terraform
    &[("main.tf", SENSITIVE_DEFAULT)],
    &[("main.tf", "variable \"pin\" {\n  value = VALUE\n  sensitive = true\n}\n")],
    &[("main.tf", "variable \"pin\" {\n  defualt = VALUE\n  sensitive = true\n}\n")],
    &[("main.tf", "provider \"aws\" {\n  secret_key VALUE\n  region = \"eu-west-1\"\n}\n")],
    &[("main.tf", "provider \"aws\" {\n  secret_key = VALUE\n  region = \"eu-west-1\"\n}\n")],
    &[("main.tf.json", "{\"provider\": {\"aws\": {\n  \"secret_key\": VALUE\n}}}\n")],
    &[("main.tf", "resource \"ledger_user\" \"a\" {\n  login = { password = VALUE }\n}\n")],
    &[("main.tf", "module \"a\" {\n  source = \"a/b/c\"\n  token = try(var.a, VALUE)\n}\n")],
    &[("main.tf", "output \"a\" {\n  value = sensitive(VALUE)\n}\n")],
    &[("main.tf", "terraform {\n  backend \"pg\" {\n    conn_str = VALUE\n  }\n}\n")],
    &[("prod.tfbackend", "bucket = \"state\"\nsecret_key = VALUE\n")],
    &[
        ("main.tf", SENSITIVE),
        ("main.tftest.hcl", "variables {\n  pin = VALUE\n}\n\nrun \"a\" {}\n"),
    ],
    // Mistakes whose fixes copy or move the secret
    &[("main.tf", "resource \"ledger_user\" \"a\" {\n  password = upcase(VALUE)\n}\n")],
    &[("main.tf", "resource \"ledger_user\" \"a\" {\n  password = join([VALUE], \"-\")\n}\n")],
    &[("main.tf", "resource \"ledger_user\" \"a\" {\n  password = VALUE + path.module\n}\n")],
    &[("main.tf", "locals {\n  a = sensitive(toset(VALUE, VALUE))\n}\n")],
    // Terragrunt
    &[("main.tf", SENSITIVE), ("terragrunt.hcl", "inputs = {\n  pin = VALUE\n}\n")],
    &[
        ("main.tf", SENSITIVE),
        ("terragrunt.hcl", "locals {\n  code = VALUE\n}\n\ninputs = { pin = local.code }\n"),
    ],
    &[(
        "terragrunt.hcl",
        "remote_state {\n  backend = \"s3\"\n  config = {\n    secret_key = VALUE\n  }\n}\n",
    )],
    &[(
        "terragrunt.stack.hcl",
        "unit \"a\" {\n  source = \"a\"\n  path = \"a\"\n  values = {\n    password = VALUE\n  }\n}\n",
    )],
    &[
        ("main.tf", ""),
        (
            "terragrunt.hcl",
            "generate \"a\" {\n  path = \"a.tf\"\n  if_exists = \"overwrite\"\n  contents = <<EOF\nprovider \"aws\" {\n  secret_key = VALUE\n}\nEOF\n}\n",
        ),
    ],
    // Nomad, Packer, and Bake
    &[("web.nomad.hcl", "job \"a\" {\n  vault_token = VALUE\n}\n")],
    &[("main.pkr.hcl", "source \"null\" \"a\" {\n  ssh_password = VALUE\n}\n")],
    &[("main.pkr.hcl", SENSITIVE_DEFAULT)],
    &[("main.pkr.hcl", "variable \"pin\" {\n  value = VALUE\n  sensitive = true\n}\n")],
    &[("main.pkr.hcl", SENSITIVE), ("a.auto.pkrvars.hcl", ASSIGNMENT)],
    &[("docker-bake.hcl", "target \"a\" {\n  args = {\n    NPM_TOKEN = VALUE\n  }\n}\n")],
    // Schemas
    &[("app.schema.hcl", SCHEMA), ("app.hcl", "__schema = \"app.schema.hcl\"\npin = VALUE\n")],
];

/// Declarations of a sensitive variable with a slip that can hide `sensitive = true`, or the whole block.
pub(crate) const BROKEN_DECLARATIONS: &[(&str, &str)] = &[
    ("an open quote", "variable \"pin\" {\n  description = \"A pin\n  sensitive = true\n}\n"),
    ("an open bracket", "variable \"pin\" {\n  type = list(string\n  sensitive = true\n}\n"),
    ("a surplus bracket", "variable \"pin\" {\n  type = list(string))\n  sensitive = true\n}\n"),
    ("an open heredoc", "variable \"pin\" {\n  description = <<EOT\n  sensitive = true\n}\n"),
    ("an open comment", "variable \"pin\" {\n  /* A pin\n  sensitive = true\n}\n"),
    ("a missing newline", "variable \"pin\" {\n  type = string sensitive = true\n}\n"),
    ("a missing equal sign", "variable \"pin\" {\n  sensitive true\n}\n"),
    ("an open label", "variable \"pin {\n  sensitive = true\n}\n"),
    (
        "an open heredoc above it",
        "variable \"a\" {\n  default = <<EOT\n}\n\nvariable \"pin\" {\n  sensitive = true\n}\n",
    ),
];

/// The files of directories in which a valid file gives the variable of `DECLARATION` a value. They're unformatted, so
/// that diffs show them.
const PLACES_OF_INPUTS: &[&[(&str, &str)]] = &[
    &[("main.tf", "DECLARATION"), ("terraform.tfvars", "pin   = VALUE\n")],
    &[("main.tf", "DECLARATION"), ("env/prod.tfvars", "pin   = VALUE\n")],
    &[
        ("child/main.tf", "DECLARATION"),
        ("main.tf", "module \"a\" {\n  source = \"./child\"\n  pin = VALUE\n}\n"),
    ],
    &[("main.tf", "DECLARATION"), ("main.tftest.hcl", "variables {\n  pin   = VALUE\n}\n")],
    &[("main.tf", "DECLARATION"), ("terragrunt.hcl", "inputs = {\n  pin   = VALUE\n}\n")],
    &[("main.pkr.hcl", "DECLARATION"), ("a.auto.pkrvars.hcl", "pin   = VALUE\n")],
];

/// Writes `value` in all places. The error has a line of output for each place whose secret is shown.
pub(crate) fn check(value: &str) -> Result<(), String> {
    check_places(PLACES, &|text| text.replace("VALUE", value))
}

/// Like [`check`], for well-formed values of a variable with a broken `declaration`.
pub(crate) fn check_declaration(declaration: &str) -> Result<(), String> {
    check_places(PLACES_OF_INPUTS, &|text| {
        text.replace("DECLARATION", declaration).replace("VALUE", "\"WORD\"")
    })
}

fn check_places(
    places: &[&[(&str, &str)]],
    fill_in: &dyn Fn(&str) -> String,
) -> Result<(), String> {
    let dir = TestDir::new(&[(".git/HEAD", "")]);
    let word_of = |place: usize| format!("{MARK}{place:02}");

    let mut commands = vec![lint_in_all_formats()];
    commands
        .extend(["check --diff --unsafe-fixes", "fmt --check", "environments"].map(str::to_owned));
    for (place, files) in places.iter().enumerate() {
        for (name, text) in *files {
            dir.write(
                &format!("place{place}/{name}"),
                fill_in(text).replace("WORD", &word_of(place)),
            );
        }
        if files.iter().any(|(name, _)| *name == "main.tf") {
            commands.push(format!("eval var.pin place{place}"));
        }
    }
    commands.push("lint --write-baseline".to_owned());

    let mut outputs = Vec::new();
    for command in commands {
        let run = run_with_summary(&dir.path(""), &command.split(' ').collect::<Vec<_>>());
        outputs.extend([run.out, run.err]);
    }
    assert!(
        outputs.iter().any(|output| output.contains("(sensitive value)")),
        "no excerpt has a secret: {outputs:?}"
    );
    outputs.extend(reports(&dir));
    outputs.push(dir.read("rf-baseline.jsonl"));

    let leaks: Vec<&str> = outputs
        .iter()
        .flat_map(|output| output.lines())
        .filter(|line| line.contains(MARK))
        .collect();
    let first_leaks: BTreeSet<&str> = (0..places.len())
        .filter_map(|place| leaks.iter().copied().find(|line| line.contains(&word_of(place))))
        .collect();
    if leaks.is_empty() { Ok(()) } else { Err(Vec::from_iter(first_leaks).join("\n")) }
}

//! A secret is hidden where it's used, in every language and whatever way it takes there.

use crate::helpers::program::TestDir;

type Files = &'static [(&'static str, &'static str)];

const USE: &str = "output \"port\" {\n  value = tonumber(var.db_password)\n}\n";
const VARIABLE: &str = "variable \"db_password\" {\n  type = string\n}\n";

/// Files with a secret, and an expression for `rf eval`. A `=` without a space before it makes a diff show its line.
const SECRETS: [(Files, Option<&str>); 16] = [
    (
        &[
            ("main.tf", "variable \"db_password\" {\n  default= \"amber-otter\"\n}\n"),
            ("use.tf", USE),
        ],
        Some("var.db_password"),
    ),
    (
        &[("main.tf", "variable \"db_password\" {\n  default= [\"amber-otter\"]\n}\n")],
        Some("var.db_password[0]"),
    ),
    (
        &[
            ("main.tf.json", r#"{"variable": {"db_password": {"default": "amber-otter"}}}"#),
            ("use.tf", USE),
        ],
        Some("var.db_password"),
    ),
    (
        &[(
            "main.tf",
            "variable \"db\" {\n  type= object({ password = optional(string, \"amber-otter\") })\n  default = {}\n}\n",
        )],
        Some("var.db"),
    ),
    (
        &[(
            "main.tf",
            "variable \"db\" {\n  type= object({ word = optional(string, \"amber-otter\") })\n  default = {}\n  sensitive = true\n}\n",
        )],
        Some("var.db"),
    ),
    (
        &[(
            "main.tf",
            "locals {\n  api_token= coalesce(null, \"amber-otter\")\n  port = tonumber(local.api_token)\n}\n",
        )],
        Some("local.api_token"),
    ),
    (
        &[(
            "main.tf",
            "locals {\n  db= { password = \"amber-otter\" }\n  port = tonumber(values(local.db)[0])\n}\n",
        )],
        Some("jsonencode(local.db)"),
    ),
    (
        &[
            ("main.tf", VARIABLE),
            ("use.tf", USE),
            (
                "main.tftest.hcl",
                "run \"plan\" {\n  variables {\n    db_password= \"amber-otter\"\n  }\n}\n",
            ),
        ],
        None,
    ),
    (
        &[
            ("main.tf", VARIABLE),
            ("use.tf", USE),
            ("terragrunt.hcl", "inputs = {\n  db_password= \"amber-otter\"\n}\n"),
        ],
        Some("var.db_password"),
    ),
    (
        &[
            ("main.tf", VARIABLE),
            ("use.tf", USE),
            (
                "terragrunt.hcl",
                "inputs = {\n  db_password= get_env(\"WORD\", \"amber-otter\")\n}\n",
            ),
        ],
        Some("var.db_password"),
    ),
    (
        &[(
            "terragrunt.hcl",
            "locals {\n  db_password= \"amber-otter\"\n  port = tonumber(local.db_password)\n}\n",
        )],
        None,
    ),
    (
        &[
            (
                "base.pkr.hcl",
                "variable \"word\" {\n  type = number\n  default= \"amber-otter\"\n  sensitve = true\n}\n",
            ),
            ("base.auto.pkrvars.hcl", "word= \"amber-heron\"\n"),
        ],
        None,
    ),
    (
        &[(
            "base.pkr.hcl",
            "local \"word\" {\n  expression= \"amber-otter\"\n  sensitive = true\n}\n\nlocals {\n  port = local.word + 1\n}\n",
        )],
        None,
    ),
    (
        &[(
            "base.pkr.hcl",
            "local \"db_password\" {\n  expression= \"amber-otter\"\n}\n\nlocals {\n  port = local.db_password + 1\n}\n",
        )],
        None,
    ),
    (
        &[(
            "web.nomad.hcl",
            "locals {\n  api_token= try(\"amber-otter\", null)\n  port = local.api_token + 1\n}\n",
        )],
        None,
    ),
    (
        &[(
            "docker-bake.hcl",
            "variable \"NPM_TOKEN\" {\n  default= \"amber-otter\"\n}\n\ntarget \"default\" {\n  pull = NPM_TOKEN + 1\n}\n",
        )],
        None,
    ),
];

#[test]
fn no_command_shows_a_secret_at_its_use() {
    for (files, expression) in SECRETS {
        let dir = TestDir::new(files);
        let mut commands =
            vec![vec!["lint"], vec!["lint", "--format", "sarif"], vec!["fmt", "--diff"]];
        commands.extend(expression.map(|expression| vec!["eval", expression]));

        for args in commands {
            let run = dir.rf(&args);
            assert_ne!(run.status, Some(2), "{args:?} on {files:?}: {run:#?}");
            assert!(!format!("{run:?}").contains("amber"), "{args:?} on {files:?}: {run:#?}");
        }
    }
}

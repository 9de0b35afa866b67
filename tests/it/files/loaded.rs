//! A broken file that a tool loads fails the run, even if Git ignores it.

use crate::helpers::program::TestDir;

/// Only the files with this word are ignored.
const IGNORE: (&str, &str) = (".gitignore", "*mine*\n*override*\n");

const BROKEN: &str = "word = \"amber-otter-73\n";

type Files = &'static [(&'static str, &'static str)];

const MODULE: (&str, &str) = ("main.tf", "output \"size\" {\n  value = 1\n}\n");
const TEMPLATE: (&str, &str) = ("base.pkr.hcl", "packer {\n}\n");
const BAKE: (&str, &str) = ("docker-bake.hcl", "target \"default\" {\n}\n");
const DIALECT: (&str, &str) =
    ("dialect.rf.hcl", "dialect \"harbor\" {\n  version = \"0.1.0\"\n}\n");

/// An ignored file, and the files whose tool loads it.
const LOADED: [(&str, Files); 15] = [
    ("override.tf", &[MODULE]),
    ("mine.tf", &[MODULE]),
    ("mine.auto.tfvars", &[MODULE]),
    ("tests/mine.tftest.hcl", &[MODULE]),
    ("mine/main.tf", &[("main.tf", "module \"mine\" {\n  source = \"./mine\"\n}\n")]),
    ("mine.auto.pkrvars.hcl", &[TEMPLATE]),
    ("mine.pkr.hcl", &[TEMPLATE]),
    ("docker-bake.override.hcl", &[BAKE]),
    ("rules/mine.rf.hcl", &[DIALECT]),
    ("override.tf", &[("terragrunt.hcl", "inputs = {}\n")]),
    ("mine.hcl", &[("live/terragrunt.hcl", "include \"mine\" {\n  path = \"../mine.hcl\"\n}\n")]),
    ("mine.hcl", &[("terragrunt.hcl", "inputs = read_terragrunt_config(\"mine.hcl\").inputs\n")]),
    ("mine.hcl", &[("terragrunt.hcl", "inputs = read_terragrunt_config(\"mine.hcl\", {})\n")]),
    (
        "mine.tfvars",
        &[("terragrunt.hcl", "inputs = jsondecode(read_tfvars_file(\"mine.tfvars\"))\n")],
    ),
    (
        "mine.hcl",
        &[
            ("terragrunt.hcl", "inputs = read_terragrunt_config(\"env.hcl\").inputs\n"),
            ("env.hcl", "inputs = read_terragrunt_config(\"mine.hcl\").inputs\n"),
        ],
    ),
];

/// An ignored file, and files whose tool runs without it.
const NOT_LOADED: [(&str, Files); 7] = [
    ("mine/main.tf", &[MODULE]),
    ("mine.tfvars", &[MODULE]),
    ("mine.pkrvars.hcl", &[TEMPLATE]),
    ("bake-mine.hcl", &[BAKE]),
    ("override.tf", &[MODULE, ("rf-lint.toml", "files.exclude = ['override.tf']\n")]),
    (
        "mine.hcl",
        &[
            ("terragrunt.hcl", "inputs = try(read_terragrunt_config(\"env.hcl\").inputs, {})\n"),
            ("env.hcl", "inputs = read_terragrunt_config(\"mine.hcl\").inputs\n"),
        ],
    ),
    (
        "mine.tf",
        &[
            MODULE,
            (
                "terragrunt.hcl",
                "generate \"mine\" {\n  path      = \"mine.tf\"\n  if_exists = \"overwrite\"\n  contents  = \"\"\n}\n",
            ),
        ],
    ),
];

fn repository(path: &str, contents: &[u8], others: Files) -> TestDir {
    let dir = TestDir::new(&[others, &[IGNORE]].concat());
    dir.write(path, contents);
    dir
}

#[test]
fn a_syntax_error_fails_without_showing_the_text() {
    for (path, others) in LOADED {
        let dir = repository(path, BROKEN.as_bytes(), others);

        for args in [&["check"][..], &["check", "--fix", "--affected", others[0].0]] {
            let run = dir.rf(args);
            assert_eq!(run.status, Some(1), "{path} beside {others:?}: {run:#?}");
            assert!(run.out.contains(path) && !run.out.contains("amber"), "{run:#?}");
            assert_eq!(dir.read(path), BROKEN);
        }
    }
}

#[test]
fn a_wrong_encoding_fails() {
    let utf_16: Vec<u8> = "\u{feff}# Mine.\n".encode_utf16().flat_map(u16::to_le_bytes).collect();
    for (path, others) in LOADED {
        repository(path, &utf_16, others).rf(&["check"]).status(4).err_contains(&[path, "UTF-8"]);
    }
}

#[test]
fn a_valid_file_is_neither_reported_nor_formatted() {
    for (path, others) in LOADED {
        let run = repository(path, b"   # Mine.\n", others).rf(&["check"]);
        assert!(!run.out.contains(&format!("--> {path}")), "{run:#?}");
    }
}

#[test]
fn a_file_that_no_run_needs_may_be_broken() {
    for (path, others) in NOT_LOADED {
        let run = repository(path, BROKEN.as_bytes(), others).rf(&["check"]);
        assert_eq!(run.status, Some(0), "{path} beside {others:?}: {run:#?}");
    }
}

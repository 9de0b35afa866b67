//! Small inputs that would take very long without a limit. Each test ends only because of its limit, and
//! checks that the run names what it has left out.

use crate::helpers::program::TestDir;
use indoc::{formatdoc, indoc};
use serde_json::Value;

fn report(dir: &TestDir) -> Value {
    let run = dir.rf(&["lint", "--select", "correctness,custom", "--format", "json"]);
    serde_json::from_str(&run.out).unwrap_or_else(|_| panic!("{run:?}"))
}

fn repeated(count: usize, line: impl Fn(usize) -> String) -> String {
    (0..count).map(line).collect::<Vec<_>>().join("\n")
}

#[test]
fn custom_lints_have_a_budget() {
    let lint = r#"lint "slow" {
  blocks    = ["*"]
  condition = can(regex("^[\\p{L}\\p{N}_]{1,255}$|${labels[0]}", "a"))
  message   = "no"
}
"#;
    for (name, block_type) in [("main.tf", "variable"), ("a.nomad.hcl", "job"), ("a.hcl", "any")] {
        let blocks = repeated(2_000, |index| format!("{block_type} \"n{index}\" {{}}"));
        let config = "custom-lints = [\"a.lint.hcl\"]\n";
        let dir = TestDir::new(&[("rf-lint.toml", config), ("a.lint.hcl", lint), (name, &blocks)]);
        let not_checked = report(&dir)["not_checked"].to_string();
        assert!(not_checked.contains("too expensive to evaluate"), "{name}: {not_checked}");
    }
}

#[test]
#[ignore = "slow: uses up a budget"]
fn outputs_of_a_tree_of_calls_have_a_budget() {
    const LEVELS: usize = 8;

    let dir = TestDir::new(&[(
        "l0/main.tf",
        indoc! {r#"
            variable "v" {}
            output "o" {
            value = var.v
            }
        "#},
    )]);
    for below in 0..LEVELS {
        let calls = repeated(8, |index| {
            formatdoc! {r#"
                module "m{index}" {{
                source = "../l{below}"
                v = var.v
                }}"#}
        });
        let outputs = repeated(8, |index| format!("module.m{index}.o,"));
        let variable = indoc! {r#"
            variable "v" {
            default = 1
            }"#};
        let main = formatdoc! {r#"
            {variable}
            {calls}
            output "o" {{
            value = max({outputs})
            }}
        "#};
        dir.write(&format!("l{}/main.tf", below + 1), main);
    }
    assert!(report(&dir)["not_checked"].to_string().contains("too expensive to evaluate"));
}

#[test]
#[ignore = "slow: uses up a budget"]
fn decoding_is_paid_for() {
    let keys = repeated(2_000, |index| format!("  k{index}: 1"));
    let data = formatdoc!(
        "
            a: &a
            {keys}
            b:
            {}",
        "- <<: *a\n".repeat(4_500)
    );
    let reads = repeated(1_000, |index| format!("a{index} = yamldecode(file(\"a.yaml\"))"));
    let dir = TestDir::new(&[
        ("a.yaml", &data),
        (
            "main.tf",
            &formatdoc! {"
                locals {{
                {reads}
                }}
            "},
        ),
    ]);
    assert!(report(&dir)["not_checked"].to_string().contains("too expensive to evaluate"));
}

#[cfg(target_os = "linux")]
#[test]
fn large_data_files_are_not_read() {
    let main = indoc! {r#"
        locals {
          a = file("a.json")
          b = templatefile("a.tftpl", {})
        }
    "#};
    let dir = TestDir::new(&[
        ("main.tf", main),
        (
            "u/terragrunt.hcl",
            indoc! {r#"
                terraform {
                  source = file("../a.json")
                }
            "#},
        ),
    ]);
    for name in ["a.json", "a.tftpl", "a.sh", ".terraform-version"] {
        // The files are sparse.
        std::fs::File::create(dir.path(name)).unwrap().set_len(3 << 30).unwrap();
    }
    assert!(report(&dir)["not_checked"].to_string().contains("is larger than"));
}

#[test]
fn a_chain_of_configurations_has_a_limit() {
    for (length, status) in [(99, 0), (1_000, 2)] {
        let dir = TestDir::new(&[("rf-lint.toml", "extend = \"1.toml\"\n"), ("main.tf", "")]);
        for index in 1..length {
            dir.write(&format!("{index}.toml"), format!("extend = \"{}.toml\"\n", index + 1));
        }
        dir.write(&format!("{length}.toml"), "");
        dir.rf(&["lint"]).status(status);
    }
}

#[test]
fn a_secret_is_followed_through_many_levels_of_calls() {
    const LEVELS: usize = 25;
    let calls = |level: usize, count| {
        repeated(count, |index| {
            formatdoc!(
                r#"
                    module "m{index}" {{
                      source = "../{}"
                      v = var.v
                    }}
                "#,
                level + 1
            )
        })
    };
    let output = |value: &str| {
        formatdoc! {r#"
            output "o" {{
              value = {value}
            }}
        "#}
    };

    let dir = TestDir::new(&[]);
    let root = indoc! {r#"
        variable "v" {
          sensitive = true
        }
    "#}
    .to_owned();
    dir.write("0/main.tf", root + &calls(0, 1) + &output("module.m0.o"));
    for level in 1..LEVELS {
        let text = "variable \"v\" {}\n".to_owned() + &calls(level, 4) + &output("module.m3.o");
        dir.write(&format!("{level}/main.tf"), text);
    }
    dir.write(&format!("{LEVELS}/main.tf"), "variable \"v\" {}\n".to_owned() + &output("var.v"));

    let report = report(&dir);
    assert_eq!(report["diagnostics"][0]["lint"], "exposed-value", "{report}");
    assert_eq!(report["not_checked"], serde_json::json!([]));
}

#[test]
fn stacks_that_multiply_each_other_are_not_expanded() {
    let dir = TestDir::new(&[("level2/terragrunt.stack.hcl", "")]);
    for level in 0..2 {
        let block = |copy| {
            formatdoc! {r#"
                stack "s{copy}" {{
                  source = "${{get_repo_root()}}/level{}"
                  path   = "s{copy}"
                }}
            "#, level + 1}
        };
        let blocks: String = (0..101).map(block).collect();
        dir.write(&format!("level{level}/terragrunt.stack.hcl"), blocks);
    }

    let run = dir.rf(&["lint", "--format", "concise"]);
    assert_eq!(run.out.matches("generates more than 10000 units").count(), 1, "{run:?}");
}

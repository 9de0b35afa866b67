//! Mistakes that only show with the inputs that a repository gives a module. `tests/plans` compares
//! generated cases with the real `terraform plan`.

use crate::helpers::program::TestDir;
use indoc::{formatdoc, indoc};

const ROOT: &str = r#"variable "stage" {}
variable "token" {
  sensitive = true
}
module "m" {
  source = "./m"
  tier   = var.stage
}
output "port" {
  value     = tonumber(var.token)
  sensitive = true
}
"#;

const CALLED: &str = r#"variable "tier" {}
output "size" {
  value = { live = 3 }[var.tier]
}
"#;

fn repository() -> TestDir {
    TestDir::new(&[
        (".git/HEAD", ""),
        ("main.tf", ROOT),
        ("m/main.tf", CALLED),
        ("env/live.tfvars.json", r#"{"stage": "live", "token": "hunter2"}"#),
        ("env/test.tfvars", "stage = \"test\"\n"),
        ("env/try.tfvars", "stage = \"try\"\n"),
    ])
}

#[test]
fn a_mistake_is_reported_once_with_its_input_however_the_run_is_started() {
    let dir = repository();
    for path in [".", "m", "m/main.tf"] {
        let out = dir.rf(&["lint", "--select", "invalid-index", path]).out;
        assert_eq!(out.matches("unknown key").count(), 1, "{out}");
        assert!(out.contains("warning[invalid-index]: unknown key `test`"), "{out}");
        assert!(out.contains("`tier` is set here, with `env/test.tfvars`"), "{out}");
    }
}

#[test]
fn a_change_of_an_input_affects_the_modules_that_get_it() {
    for path in ["env/test.tfvars", "main.tf"] {
        let run = repository().rf(&["lint", "--affected", "--deny", "invalid-index", path]);
        assert!(
            run.out.contains("unknown key `test`") && !run.err.contains("not checked"),
            "{}",
            run.err
        );
    }
}

#[test]
fn a_sensitive_input_is_not_shown() {
    for format in ["text", "json", "sarif"] {
        let out = repository().rf(&["lint", "--select", "wrong-type", "--format", format]).out;
        assert!(out.contains("`token` is set here") && !out.contains("hunter2"), "{out}");
    }
}

#[test]
fn the_content_of_a_data_file_is_not_shown() {
    let uses = [
        "local.data.other",
        "local.data[\"canaryy\"]",
        "{ a = 1 }[local.data.name]",
        "local.data.name + 1",
        "tonumber(upper(local.data.name))",
        "true ? local.data : [1]",
        "join(\",\", values(local.data))",
        "{ for name in local.data.twice : name => 1 }",
        "[for entry in local.data.list : entry.other]",
        "local.data.list[*].other",
        "merge(local.data, {}).other",
        "file(\"${local.data.name}.txt\")",
        "convert(local.data, map(string))",
        "{ a = 1 }[each.key]",
        "each.value.other",
    ];
    let data = r#"{"name": "canary1", "canary2": {}, "twice": ["canary3", "canary3"], "list": [{"canary4": 1}]}"#;
    for value in uses {
        let each = "  for_each = { for name in keys(local.data.list[0]) : name => local.data }";
        let main = formatdoc! {r#"
            locals {{
              data = jsondecode(file("a.json"))
            }}
            resource "terraform_data" "a" {{
              input = {value}
            {each}
            }}
        "#};
        let out = TestDir::new(&[("main.tf", &main), ("a.json", data)]).rf(&["lint"]).status(0).out;
        let shows_content =
            (1..5).any(|number| out.to_lowercase().contains(&format!("canary{number}")));
        assert!(out.contains("main.tf:5:") && !shows_content, "{value}: {out}");
    }
}

#[test]
fn a_run_says_when_there_are_too_many_scenarios() {
    let dir = TestDir::new(&[("main.tf", CALLED)]);
    for number in 0..2049 {
        dir.write(&format!("env/{number}.tfvars"), format!("tier = \"{number}\"\n"));
    }
    let out = dir.rf(&["lint", "--format", "json"]).out;
    assert!(out.contains("too many input combinations"), "{out}");
}

/// An input that was not evaluated could be `null`, for which `length` fails.
#[test]
#[ignore = "slow: 2,049 callers"]
fn a_fix_is_withheld_unless_all_callers_were_evaluated() {
    let variable = indoc! {r#"
        variable "labels" {
          type = map(string)
        }
    "#};
    let inner = formatdoc! {r#"
        {variable}output "is_set" {{
          value = var.labels != {{}}
        }}
    "#};
    let call = |source: &str, labels: &str| {
        formatdoc! {r#"
            module "m" {{
              source = "../{source}"
              labels = {labels}
            }}
        "#}
    };

    for (called, callers, is_fixed) in
        [("inner", 64, true), ("inner", 2049, false), ("outer", 64, true), ("outer", 2049, false)]
    {
        let dir = TestDir::new(&[(".git/HEAD", ""), ("inner/main.tf", &inner)]);
        if called == "outer" {
            dir.write("outer/main.tf", format!("{variable}{}", call("inner", "var.labels")));
        }
        for number in 0..callers {
            dir.write(&format!("root{number}/main.tf"), call(called, "{ team = \"a\" }"));
        }

        dir.rf(&["lint", "--fix", "--unsafe-fixes", "--select", "empty-collection-comparison"]);

        let has_length = dir.read("inner/main.tf").contains("length(var.labels)");
        assert_eq!(has_length, is_fixed, "{callers} callers of `{called}`");
    }
}

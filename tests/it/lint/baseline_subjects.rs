//! An entry in a baseline only hides what it has recorded.

use crate::helpers::program::{Run, TestDir};
use indoc::{formatdoc, indoc};
use std::fmt::Write as _;

const FILE: &str = "rf-baseline.jsonl";

const CALL: &str = "module \"app\" {\n  source = \"./app\"\n}\n";

const DIALECT: &str = indoc! {r#"
    dialect "grove" {
      version = "1.0.0"

      provider "example/grove" {
        version = ">= 1.0.0"
      }
    }
"#};

/// Returns a repository with these files, and with a baseline that hides at least one mistake in them.
fn recorded(files: &[(&str, &str)]) -> TestDir {
    let dir = TestDir::new(files);
    lint(&dir).status(1);
    dir.rf(&["lint", "--write-baseline"]).status(0);
    lint(&dir).status(0);
    dir
}

fn lint(dir: &TestDir) -> Run {
    dir.rf(&["lint", "-D", "mistakes", "-A", "unused-definition", "--format", "concise"])
}

fn variables(names: &[&str]) -> String {
    names.iter().fold(String::new(), |text, name| text + &format!("variable \"{name}\" {{}}\n"))
}

/// Records a mistake in the first of two `[]` in a file, and then moves it to the second one.
#[track_caller]
fn assert_places_differ(
    others: &[(&str, &str)],
    path: &str,
    text: &str,
    [wrong, right]: [&str; 2],
) {
    let with = |first, second| text.replacen("[]", first, 1).replacen("[]", second, 1);

    let dir = recorded(&[others, &[(path, &with(wrong, right))]].concat());
    dir.rf(&["fmt", "--canonical"]).status(0);
    lint(&dir).status(0);

    dir.write(path, with(right, wrong));
    lint(&dir).status(1);
}

#[test]
fn a_further_missing_argument_is_named() {
    let dir = recorded(&[("main.tf", CALL), ("app/main.tf", &variables(&["region"]))]);

    dir.write("app/main.tf", variables(&["owner", "region"]));
    lint(&dir).status(1).out_contains(&["; the baseline does not list `owner`"]);

    dir.write("app/main.tf", variables(&["owner"]));
    lint(&dir).status(1).out_contains(&["argument `owner`\n"]).err_contains(&["0 hidden"]);
}

#[test]
fn a_partly_fixed_or_moved_mistake_stays_hidden() {
    let dir = recorded(&[("main.tf", CALL), ("app/main.tf", &variables(&["owner", "region"]))]);
    dir.write("main.tf", "locals {}\n\nmodule app {\n    source=\"./app\"\n  region = 1\n}\n");
    lint(&dir).status(0);
}

#[test]
fn names_that_the_message_omits_are_recorded() {
    let names: Vec<String> = (0..2000).map(|index| format!("name_{index}")).collect();
    let mut names: Vec<&str> = names.iter().map(String::as_str).collect();
    let dir = recorded(&[("main.tf", CALL), ("app/main.tf", &variables(&names))]);

    names[1999] = "zone";
    dir.write("app/main.tf", variables(&names));
    lint(&dir).status(1).out_contains(&["; the baseline does not list `zone`"]);
}

#[test]
fn lines_from_two_branches_add_up() {
    let first = recorded(&[("main.tf", CALL), ("app/main.tf", &variables(&["a", "b"]))]);
    let second = recorded(&[("main.tf", CALL), ("app/main.tf", &variables(&["a", "c"]))]);

    first.write(FILE, first.read(FILE) + second.read(FILE).split_once('\n').unwrap().1);
    first.write("app/main.tf", variables(&["a", "b", "c"]));
    lint(&first).status(0);
}

#[test]
fn an_entry_without_subjects_applies_until_it_is_written_again() {
    let dir = TestDir::new(&[("main.tf", CALL), ("app/main.tf", &variables(&["a", "b"]))]);
    let entry =
        r#""item":"module.app","lint":"missing-argument","source":"d8b004b4","message":"0""#;
    dir.write(FILE, format!("{{\"version\":1}}\n{{\"path\":\"main.tf\",{entry}}}\n"));
    lint(&dir).status(0);

    dir.rf(&["lint", "--write-baseline"]).status(0);
    dir.write("app/main.tf", variables(&["a", "b", "c"]));
    lint(&dir).status(1);
}

#[test]
fn other_missing_names_are_not_hidden() {
    let unit = "terraform {\n  source = \"../app\"\n}\n\ninputs = {}\n";
    let template = "output \"a\" {\n  value = templatefile(\"a.tftpl\", {})\n}\n";
    let object = "variable \"a\" {\n  type = object({ NAME = string })\n}\n";
    let schema = "attribute \"NAME\" {\n  required = true\n}\n";
    let generator = indoc! {r#"
        generate "outputs" {
          path      = "outputs.tf"
          if_exists = "overwrite"
          contents  = "output \"a\" { value = var.NAME }"
        }
    "#};

    for (other, (path, text)) in [
        (("live/terragrunt.hcl", unit), ("app/main.tf", "variable \"NAME\" {}\n")),
        (("main.tf", template), ("a.tftpl", "${NAME}")),
        (("terraform.tfvars", "a = {}\n"), ("main.tf", object)),
        (
            ("a.hcl", "__schema = \"a.schema.hcl\"\n"),
            ("a.schema.hcl", &format!("body {{\n{schema}}}\n")),
        ),
        (("main.tf", "locals {}\n"), ("terragrunt.hcl", generator)),
    ] {
        let dir = recorded(&[other, (path, &text.replace("NAME", "region"))]);
        dir.write(path, text.replace("NAME", "owner"));
        lint(&dir).status(1).out_contains(&["owner"]);
    }
}

#[test]
fn another_validation_is_not_hidden() {
    let variable = |condition: &str| {
        formatdoc! {r#"
            variable "size" {{
              validation {{
                condition     = {condition}
                error_message = "Wrong size."
              }}
            }}
        "#}
    };
    let dir = recorded(&[
        ("main.tf", &variable("\"${var.size > 5}\"")),
        ("terraform.tfvars", "size = 3\n"),
    ]);
    dir.rf(&["fmt"]).status(0);
    lint(&dir).status(0);

    dir.write("main.tf", variable("var.size % 2 == 0"));
    lint(&dir).status(1);
}

#[test]
fn a_second_missing_setting_of_a_link_is_not_hidden() {
    let rule = formatdoc! {r#"
        {DIALECT}
        rule "region" {{
          match {{
            type = "grove_region"
          }}

          context {{
            as      = rf.context.network
            to      = rf.concept.virtual-network
            via     = source.net_id
            on_null = "absent"
          }}
        }}
    "#};
    let dir = recorded(&[("d.rf.hcl", &rule)]);
    dir.write("d.rf.hcl", rule.replace("on_null = \"absent\"", ""));
    lint(&dir).status(1).out_contains(&["; the baseline does not list `on_null`"]);
}

#[test]
fn the_same_mistake_under_another_key_is_not_hidden() {
    let module = [("main.tf", "variable \"sizes\" {\n  type = map(number)\n}\n")];
    let values = ["\"big\"", "1"];
    assert_places_differ(&module, "terraform.tfvars", "sizes = { a = [], \"b\" = [] }\n", values);

    let text = "locals {\n  a = [{ name = \"${\"web\"}\", size = 1 + [] }, { name = \"db\", size = 1 + [] }]\n}\n";
    assert_places_differ(&[], "main.tf", text, values);
}

#[test]
fn the_same_mistake_in_another_block_is_not_hidden() {
    let provider = |alias: &str| format!("provider \"aws\" {{\n  {alias}\n  [] = \"a\"\n}}\n");
    let names = ["regoin", "region"];
    for aliases in
        [["alias = \"a\"", "alias = \"b\""], ["", "alias = \"b\""], ["alias = \"a\"", ""]]
    {
        assert_places_differ(&[], "main.tf", &aliases.map(provider).concat(), names);
    }

    let json = r#"{"provider": {"aws": [{"alias": "a", "[]": "a"}, {"alias": "b", "[]": "a"}]}}"#;
    assert_places_differ(&[], "main.tf.json", json, names);

    let removed = |name| {
        format!("removed {{\n  from = a_b.{name}\n  lifecycle {{\n    [] = true\n  }}\n}}\n")
    };
    assert_places_differ(&[], "main.tf", &["a", "b"].map(removed).concat(), ["destory", "destroy"]);
}

#[test]
fn other_blocks_and_local_values_do_not_change_a_place() {
    let wrong =
        "provider \"aws\" {\n  alias = \"a\"\n  regoin = \"a\"\n}\nlocals {\n  a = var.b\n}\n";
    let dir = recorded(&[("main.tf", wrong)]);

    let twin = "provider \"aws\" {\n  alias = \"b\"\n}\n";
    dir.write("main.tf", twin.to_owned() + &wrong.replace("locals {", "locals {\n  name = \"c\""));
    lint(&dir).status(0);
}

#[test]
fn each_of_many_places_has_its_own_entry() {
    let values = |keys: std::ops::Range<usize>| {
        let mut text = "sizes = {\n".to_owned();
        for key in keys {
            writeln!(text, "  key_{key} = 1 + \"big\"").unwrap();
        }
        text + "}\n"
    };
    let file = |keys| format!("locals {{\n{}}}\n", values(keys));

    let dir = recorded(&[("main.tf", &file(0..1999))]);
    dir.write("main.tf", file(1..2000));
    assert_eq!(lint(&dir).status(1).out.lines().count(), 1);
}

#[test]
fn the_keys_of_a_secret_are_no_subjects() {
    let baseline = |key: &str| {
        let module = "variable \"pins\" {\n  type = map(number)\n  sensitive = true\n}\n";
        let values = format!("pins = {{ {key} = 1, {key} = \"x\" }}\n");
        recorded(&[("main.tf", module), ("terraform.tfvars", &values)]).read(FILE)
    };
    assert_eq!(baseline("plum"), baseline("pear"));
}

#[test]
fn a_further_rule_that_cannot_answer_a_policy_is_not_hidden() {
    let rule = |name: &str| {
        formatdoc! {r#"
            rule "{name}" {{
              match {{
                type = "grove_{name}"
              }}

              as = rf.concept.managed-database
            }}
        "#}
    };
    let pack = indoc! {r#"
        policy_pack "audit" {
          version = "1.0.0"
        }

        policy "wired" {
          target {
            concept  = rf.concept.managed-database
            dialects = ["grove"]
          }

          assert  = exists(contexts(rf.context.network))
          message = "It needs a link."
        }
    "#};
    let dir = recorded(&[
        ("grove/dialect.rf.hcl", DIALECT),
        ("grove/pond.rf.hcl", &rule("pond")),
        ("audit/pack.rf.hcl", pack),
    ]);

    dir.write("grove/well.rf.hcl", rule("well"));
    lint(&dir).status(1).out_contains(&["does not list `grove.rule.well: rf.context.network`"]);
}

#[test]
fn another_template_of_a_task_is_not_hidden() {
    let job = indoc! {r#"
        job "shop" {
          group "web" {
            task "server" {
              driver = "exec"

              template {
                destination = "local/a"
                []
              }

              template {
                destination = "local/b"
                []
              }
            }
          }
        }
    "#};
    assert_places_differ(&[], "shop.nomad.hcl", job, ["dta = \"x\"", "data = \"x\""]);
}

//! Types and values in Terraform modules.
//!
//! Each line of `tests/data/terraform-types.txt` is a module, and the heading above it is the expected
//! diagnostic. A line contains an expression or blocks, then further files as ` -- PATH: TEXT`. In
//! blocks, `; ` is a line break. `real_tools::types` checks the expectations with Terraform.

use crate::helpers::program::TestDir;
use serde_json::Value;
use std::fmt::Write as _;

/// Declarations that all cases can use.
pub(crate) const SHARED: &str = r#"variable "text" { type = string; default = "1" }
variable "size" { type = number; default = 1 }
variable "on" { type = bool; default = true }
variable "list" { type = list(string); default = ["a", "b"] }
variable "set" { type = set(string); default = ["a"] }
variable "map" { type = map(string); default = { a = "1", other = "2" } }
variable "db" { type = object({ port = number, name = optional(string, "a") }); default = { port = 1 } }
variable "users" { type = list(object({ name = string })); default = [{ name = "a" }] }
variable "anything" { default = { a = [{ b = 1 }] } }
variable "secret" { type = string; sensitive = true; default = "a" }
variable "token" { type = string; ephemeral = true; default = "a" }
locals { none = []; nothing = null }
resource "terraform_data" "one" {}
resource "terraform_data" "counted" { count = 1 }
resource "terraform_data" "keyed" { for_each = var.set }"#;

const CHILD: &str = r#"variable "free" { default = null }
variable "size" { type = number; default = 1; nullable = false
validation { condition = var.size > 0; error_message = "Too small." } }
variable "names" { type = list(string); default = []
validation { condition = alltrue([for n in var.names : can(regex("^[a-z]+$", n))]); error_message = "No." } }
variable "db" { type = object({ port = optional(number) }); default = {} }
output "free" { value = var.free }
output "size" { value = var.size }
output "db" { value = var.db }"#;

/// Adds the line breaks to blocks that are written on one line.
pub(crate) fn expanded(blocks: &str) -> String {
    blocks.replace("; ", "\n").replace("{ ", "{\n").replace(" }", "\n}") + "\n"
}

/// Returns the cases, each after its expected diagnostic.
pub(crate) fn cases() -> impl Iterator<Item = (&'static str, &'static str)> {
    let sections = include_str!("../../data/terraform-types.txt").split("\n== ").skip(1);
    sections.flat_map(|section| {
        let (expected, lines) = section.split_once('\n').unwrap();
        lines.lines().map(move |line| (expected, line))
    })
}

fn main_file(main: &str) -> String {
    let blocks =
        ["resource", "variable", "output", "module", "locals", "check", "provider", "terraform"];
    match main.split_once(' ') {
        Some((word, _)) if blocks.contains(&word) => expanded(main),
        _ => format!("locals {{\n  value = {main}\n}}\n"),
    }
}

/// Writes the files of a case.
pub(crate) fn module(case: &str) -> TestDir {
    let mut parts = case.split(" -- ");
    let main = main_file(parts.next().unwrap());
    let (shared, child) = (expanded(SHARED), expanded(CHILD));
    let dir =
        TestDir::new(&[("main.tf", &main), ("shared.tf", &shared), ("child/main.tf", &child)]);
    for (path, text) in parts.map(|part| part.split_once(": ").unwrap()) {
        let is_native = matches!(path.rsplit('.').next(), Some("tf" | "hcl"));
        dir.write(path, if is_native { expanded(text) } else { format!("{text}\n") });
    }
    dir
}

/// Returns the diagnostics that are not about style.
pub(crate) fn diagnostics(dir: &TestDir) -> Vec<Value> {
    let run = dir.rf(&["lint", "--format=json", "--select=correctness,schema,missing-file"]);
    let report: Value = serde_json::from_str(&run.out).expect(&run.err);
    report["diagnostics"].as_array().unwrap().clone()
}

fn verdict(case: &str) -> String {
    let short = |found: &Value| format!("{} {}", found["level"], found["lint"]).replace('"', "");
    let found: Vec<String> = diagnostics(&module(case)).iter().map(short).collect();
    if found.is_empty() { "nothing".to_owned() } else { found.join(", ") }
}

#[test]
fn cases_have_their_diagnostics() {
    let wrong = cases().filter_map(|(expected, case)| {
        let found = verdict(case);
        (found != expected).then(|| format!("{case}\n  expected {expected}, found {found}\n"))
    });
    let wrong: String = wrong.collect();
    assert!(wrong.is_empty(), "{wrong}");
}

#[test]
fn iterators_of_dynamic_blocks_have_types() {
    for (body, expected) in [
        ("for_each = var.users; content { a = [rule.value.name, rule.key + 1] }", "nothing"),
        ("for_each = var.users; iterator = path; content { a = path.value.name }", "nothing"),
        ("for_each = local.none; content { a = local.none[0] }", "nothing"),
        ("for_each = var.users; content { a = rule.value.id }", "warning unknown-attribute"),
        (
            "for_each = try(var.anything.a, []); content { a = rule.name }",
            "warning unknown-attribute",
        ),
        ("for_each = try(local.none[0], []); content { a = local.none[0] }", "nothing"),
        ("for_each = can(var.anything.a) ? [1] : []; content { a = local.none[0] }", "nothing"),
        ("for_each = [1]; content { a = rule.name }", "error unknown-attribute"),
        ("for_each = var.users; content { a = each.value }", "warning invalid-reference"),
        ("for_each = var.on; content {}", "error invalid-repetition"),
    ] {
        let case = format!(r#"resource "a" "b" {{ dynamic "rule" {{ {body} }} }}"#);
        assert_eq!(verdict(&case), expected, "{body}");
    }
    let json = r#"1 -- a.tf.json: {"resource": {"a": {"b": {"dynamic": {"rule": {"for_each": "${var.users}", "content": {"a": "${rule.value.id}"}}}}}}}"#;
    assert_eq!(verdict(json), "warning unknown-attribute");
}

#[test]
fn installed_modules_are_used_while_they_match_the_call() {
    let files = r#".terraform/modules/m/main.tf: variable "a" { type = number } -- .terraform/modules/modules.json: {"Modules": [{"Key": "m", "Source": "registry.terraform.io/a/b/c", "Version": "1.4.2", "Dir": ".terraform/modules/m"}]}"#;
    for (source, version, expected) in [
        ("a/b/c", "~> 1.2", "error wrong-type"),
        ("a/b/c", ">= 1, < 2", "error wrong-type"),
        ("a/b/c", "~> 1.2.0", "nothing"),
        ("a/b/c", "2.0.0", "nothing"),
        ("a/b/d", "1.4.2", "nothing"),
    ] {
        let call =
            format!(r#"module "m" {{ source = "{source}"; version = "{version}"; a = [] }}"#);
        assert_eq!(verdict(&format!("{call} -- {files}")), expected, "{call}");
    }
}

#[test]
fn messages_contain_neither_files_nor_secrets() {
    for case in [
        r#"templatefile("t", {}) -- t: ${hunter2}"#,
        r#"templatefile("t", {}) -- t: ${hunter2 hunter2}"#,
        r#"templatefile("t", {}) -- t: ${"hunter2" + 1}"#,
        r#"upper(sensitive("hunter2")) + 1"#,
        r#"{ a = 1 }[sensitive("hunter2")]"#,
        r#"variable "v" { type = number; sensitive = true } -- terraform.tfvars: v = "hunter2""#,
    ] {
        let found = diagnostics(&module(case));
        assert_eq!(found.len(), 1, "{case}");
        assert!(!found[0].to_string().to_lowercase().contains("hunter2"), "{}", found[0]);
    }
}

#[test]
fn invalid_secrets_in_values_files_are_reported_at_their_variable() {
    let dir =
        module(r#"variable "v" { type = bool; sensitive = true } -- a.tfvars: v = "hunter2""#);
    let out = dir.rf(&["lint"]).out;
    assert!(out.contains("set in `a.tfvars`") && !out.contains("hunter2"), "{out}");
}

#[test]
fn templates_outside_of_the_repository_are_not_read() {
    let main = "locals {\n  a = [templatefile(\"../t\", {}), templatefile(\"link\", {}), file(\"../b\")]\n}\n";
    let dir = TestDir::new(&[("t", "${a}"), ("inner/.git/HEAD", ""), ("inner/main.tf", main)]);
    #[cfg(unix)]
    std::os::unix::fs::symlink("../t", dir.path("inner/link")).unwrap();
    #[cfg(not(unix))]
    dir.write("inner/link", "");
    dir.rf(&["lint", "--select=invalid-template,missing-file", "inner"]).status(0).out("");
}

#[test]
fn fixes_repair_the_mistake() {
    for (case, fixed) in [
        (
            "[ core::uper(\"é\"), 1 +\n lenght(var.list) ]",
            "[ core::upper(\"é\"), 1 +\n length(var.list) ]",
        ),
        ("var.users[0] . nmae", "var.users[0] . name"),
        ("\"a${text}\"", "\"a${var.text}\""),
        ("{ var.text = 1 }", "{ (var.text) = 1 }"),
        ("terraform_data.keyed[*].id", "values(terraform_data.keyed)[*].id"),
        (r#"resource "a" "b" { count = var.size > 1 }"#, "var.size > 1 ? 1 : 0"),
        (r#"module "m" { source = "./child"; db = { "prot" : 1 } }"#, r#""port" : 1"#),
    ] {
        let dir = module(case);
        dir.rf(&["lint", "--fix", "--unsafe-fixes", "--select=correctness"]).status(0).out("");
        assert!(dir.read("main.tf").contains(fixed), "{}", dir.read("main.tf"));
    }
}

#[test]
fn fix_of_lookup_is_safe_for_any_key_of_a_map() {
    let dir = module("[lookup(var.map, var.secret), lookup(var.db, var.secret)]");
    let args = ["lint", "--select=legacy-lookup", "--format=concise", "--fix"];
    assert_eq!(dir.rf(&args[..3]).out.lines().count(), 2);
    dir.rf(&args).status(0);
    assert!(dir.read("main.tf").contains("[var.map[var.secret], lookup(var.db, var.secret)]"));
}

/// Returns local values of which each is `step`, with the next one in the place of `@`.
fn chain(length: usize, step: &str, last: &str) -> String {
    let mut text = String::from("locals { ");
    for at in 0..length {
        write!(text, "a{at} = {}; ", step.replace('@', &format!("local.a{}", at + 1))).unwrap();
    }
    format!("{text}a{length} = {last} }}")
}

#[test]
fn inference_is_bounded() {
    for (step, last) in [
        ("[@, @]", "1"),
        ("[@]", "1"),
        ("\"${@}${@}\"", "\"a\""),
        ("concat(@, @)", "[1]"),
        ("@ * @", "10"),
        ("var.on ? { a = @, b = @ } : { a = @, b = @ }", "1"),
        ("flatten([for a in @ : [for b in @ : [for c in @ : [for d in @ : 1]]]])", "range(60)"),
    ] {
        assert_eq!(verdict(&chain(100, step, last)), "nothing", "{step}");
    }
    let long = chain(10_000, "@", "[]");
    assert_eq!(verdict(&format!("{long}; locals {{ b = -local.a0 }}")), "error wrong-type");
    assert_eq!(verdict(&chain(10_000, "@", "local.a0")), "error reference-cycle");
}

#[test]
fn modules_that_call_each_other_are_checked() {
    let case = r#"module "m" { source = "./a"; count = true } -- a/main.tf: module "m" { source = "../" }"#;
    assert!(verdict(case).contains("error invalid-repetition"));
}

proptest::proptest! {
    #![proptest_config(crate::helpers::cases::config())]

    /// Two cases are spliced, and get spaces and comments in unusual places.
    #[test]
    fn diagnostics_of_changed_cases_are_sound(choices: [proptest::sample::Index; 5]) {
        let all: Vec<&str> = cases().filter_map(|(_, case)| case.split(" -- ").next()).collect();
        let (outer, inner) = (choices[0].get(&all), choices[1].get(&all));
        let replaced = choices[2].get(&["var.list", "var.text", "\"a\"", "1"]);
        let sign = choices[3].get(&["(", "[", ".", ",", "?", ":", "${"]);
        let trivia = choices[4].get(&[" ", "/*é*/", ""]);
        let case = outer.replace(replaced, inner).replace(sign, &format!("{trivia}{sign}{trivia}"));
        crate::fuzz::terraform::holds(&[main_file(&case), expanded(CHILD), expanded(SHARED)].join("\0").replace("./child", "./m"));
    }
}

#[test]
fn an_object_with_a_repeated_key_keeps_its_type() {
    let with_step = |step: &str| {
        let text = format!("locals {{\n  a = {{ port = 1, port = 2 }}\n  b = local.a.{step}\n}}\n");
        super::messages_of(&["unknown-attribute"], &[("main.tf", &text)]).len()
    };
    assert_eq!(with_step("port"), 0);
    assert_eq!(with_step("prot"), 1);
}

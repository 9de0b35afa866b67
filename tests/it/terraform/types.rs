//! Types and values in generated Terraform modules, and what their messages show.

use crate::helpers::mdtest::{Judge, cases};
use crate::helpers::program::TestDir;
use crate::helpers::sound::diagnostics_are_sound;
use indoc::indoc;
use proptest::prelude::*;
use proptest::sample::select;
use rf_lint::project::{Overrides, Project};
use serde_json::Value;
use std::fmt::Write as _;
use std::path::Path;

/// Returns the diagnostics that are not about style.
pub(crate) fn diagnostics(dir: &TestDir) -> Vec<Value> {
    let run = dir.rf(&["lint", "--format=json", "--select=correctness,schema,missing-file"]);
    let report: Value = serde_json::from_str(&run.out).expect(&run.err);
    report["diagnostics"].as_array().unwrap().clone()
}

/// Returns the levels and the lints of the diagnostics of a module.
fn verdict(main: &str) -> String {
    let found = diagnostics(&TestDir::new(&[("main.tf", main)]));
    let short = |found: &Value| format!("{} {}", found["level"], found["lint"]).replace('"', "");
    found.iter().map(short).collect::<Vec<_>>().join(", ")
}

#[test]
fn messages_contain_neither_files_nor_secrets() {
    let rendering = ("main.tf", "locals { a = templatefile(\"t\", {}) }");
    let variable = (
        "main.tf",
        indoc! {r#"
            variable "v" {
              type = number
              sensitive = true
            }"#},
    );
    for files in [
        &[rendering, ("t", "hunter2 ${name}")][..],
        &[rendering, ("t", "${hunter2 hunter2}")],
        &[rendering, ("t", r#"${"hunter2" + 1}"#)],
        &[("main.tf", r#"locals { a = upper(sensitive("hunter2")) + 1 }"#)],
        &[("main.tf", r#"locals { a = { a = 1 }[sensitive("hunter2")] }"#)],
        &[variable, ("terraform.tfvars", r#"v = "hunter2""#)],
    ] {
        let found = diagnostics(&TestDir::new(files));
        assert_eq!(found.len(), 1, "{files:?}");
        assert!(!found[0].to_string().to_lowercase().contains("hunter2"), "{}", found[0]);
    }
}

#[test]
fn templates_outside_of_the_repository_are_not_read() {
    let main = indoc! {r#"
        locals {
          a = [templatefile("../t", {}), templatefile("link", {}), file("../b")]
        }
    "#};
    let dir = TestDir::new(&[("t", "${a}"), ("inner/.git/HEAD", ""), ("inner/main.tf", main)]);
    #[cfg(unix)]
    std::os::unix::fs::symlink("../t", dir.path("inner/link")).unwrap();
    #[cfg(not(unix))]
    dir.write("inner/link", "");
    dir.rf(&["lint", "--select=invalid-template,missing-file", "inner"]).status(0).out("");
}

/// Returns local values of which each is `step`, with the next one in the place of `@`.
fn chain(length: usize, step: &str, last: &str) -> String {
    let mut text = String::from(indoc! {r#"
        variable "on" { default = true }
        locals {
    "#});
    for at in 0..length {
        writeln!(text, "a{at} = {}", step.replace('@', &format!("local.a{}", at + 1))).unwrap();
    }
    format!("{text}a{length} = {last}\n}}\n")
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
        assert_eq!(verdict(&chain(100, step, last)), "", "{step}");
    }
    let long = chain(10_000, "@", "[]");
    assert_eq!(verdict(&format!("{long}locals {{ b = -local.a0 }}")), "error wrong-type");
    assert_eq!(verdict(&chain(10_000, "@", "local.a0")), "error reference-cycle");
}

/// Returns the modules of the cases about types, each followed by the module that it calls.
fn modules() -> Vec<String> {
    let about_types = cases().iter().filter(|case| case.judge == Some(Judge::TerraformPlan));

    let mut modules = Vec::new();
    for variant in about_types.flat_map(|case| &case.variants) {
        let texts = ["main.tf", "child/main.tf"]
            .map(|path| variant.files.get(path).map_or("", |file| &file.text));
        modules.push(texts.join("\0").replace("./child", "./m"));
    }
    modules
}

/// Returns the values of the attributes named `value` in these modules.
fn expressions() -> Vec<String> {
    let all = modules().concat();
    all.lines().filter_map(|line| line.strip_prefix("  value = ")).map(str::to_owned).collect()
}

/// Checks the diagnostics of all lints for one of the [`modules`].
fn assert_diagnostics_are_sound(modules: &str) {
    let config = ("rf-lint.toml", "[lints]\npedantic = \"warn\"\n");
    let files = ["main.tf", "m/main.tf"].into_iter().zip(modules.split('\0')).chain([config]);
    let files = files.map(|(name, text)| (Path::new("/memory").join(name), text.to_owned()));
    let mut project = Project::in_memory(files, Overrides::default()).unwrap();

    project.check();
    for file in project.diagnostics() {
        for (_, diagnostic) in file.diagnostics {
            assert_ne!(diagnostic.lint, "unchecked-file", "{}", diagnostic.message);
            diagnostics_are_sound(file.text, &[diagnostic]);
        }
    }
}

proptest! {
    #![proptest_config(crate::helpers::properties::config())]

    /// Two cases are spliced, and get spaces and comments in unusual places.
    #[test]
    fn diagnostics_of_changed_cases_are_sound(
        outer in select(modules()),
        inner in select(expressions()),
        replaced in select(&["var.list", "var.text", "\"a\"", "1"]),
        sign in select(&["(", "[", ".", ",", "?", ":", "${"]),
        trivia in select(&[" ", "/*é*/", ""]),
    ) {
        let spliced = outer.replace(replaced, &inner);
        assert_diagnostics_are_sound(&spliced.replace(sign, &format!("{trivia}{sign}{trivia}")));
    }
}

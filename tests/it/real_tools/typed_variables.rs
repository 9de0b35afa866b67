//! The plan of a generated module is the same after the fixes that add types and replace old syntax.

use super::TERRAFORM;
use crate::helpers::program::TestDir;
use indoc::formatdoc;
use std::fmt::Write as _;

const DEFAULTS: [&str; 7] = ["\"\"", "\"a\"", "\"1\"", "\"true\"", "1", "1.5", "true"];

const INPUTS: [&str; 8] = ["", "\"b\"", "\"01\"", "\"false\"", "2", "false", "null", "[\"a\"]"];

/// Expressions in which `V` is the variable.
const USES: [&str; 14] = [
    "V",
    "\"x-${V}\"",
    "V == 1",
    "V == \"1\"",
    "V == true",
    "V + 1",
    "V ? 1 : 0",
    "upper(V)",
    "jsonencode({ a = V })",
    "length(V)",
    "coalesce(V, 5)",
    "V == null ? true : V",
    "{ \"${V}\" = 1 }",
    "[{ a = [V] }].*.a.0",
];

/// Returns a root and a called module, with a variable for each combination of a default and an input.
fn modules(usage: &str) -> TestDir {
    let (mut variables, mut values, mut results) = (String::new(), String::new(), String::new());
    let combinations = DEFAULTS.iter().flat_map(|default| INPUTS.map(|input| (default, input)));
    for (number, (default, input)) in combinations.enumerate() {
        writeln!(variables, "variable \"v{number}\" {{ default = {default} }}").unwrap();
        writeln!(results, "try({}, \"FAILED\"),", usage.replace('V', &format!("var.v{number}")))
            .unwrap();
        if !input.is_empty() {
            writeln!(values, "v{number} = {input}").unwrap();
        }
    }

    let main = formatdoc! {r#"
        {variables}output "all" {{
        value = [
        {results}]
        }}
    "#};
    let call = formatdoc! {r#"
        module "m" {{
        source = "./m"
        {values}}}
        output "m" {{ value = module.m }}
    "#};
    TestDir::new(&[
        ("main.tf", &main),
        ("terraform.tfvars", &values),
        ("call.tf", &call),
        ("m/main.tf", &main),
    ])
}

#[test]
#[ignore = "needs terraform"]
fn plans_stay_the_same() {
    let mut typed = 0;
    for usage in USES {
        let dir = modules(usage);
        TERRAFORM.run(&dir, &["init", "-backend=false"], "").status(0);
        let plan = || TERRAFORM.run(&dir, &["plan", "-no-color"], "").status(0).out;

        let before = plan();
        dir.rf(&[
            "lint",
            "--fix",
            "--unsafe-fixes",
            "--select",
            "untyped-variable,legacy-index,interpolation-only",
        ])
        .status(0);
        assert_eq!(before, plan(), "{usage}");
        typed += (dir.read("main.tf") + &dir.read("m/main.tf")).matches("type").count();
    }

    // Equal plans prove nothing if the fix is withheld everywhere.
    assert!(typed > 150, "only {typed} variables got a type");
}

//! Safe fixes keep the value, type, sensitivity and errors. `real_tools` compares them with Terraform.

use crate::helpers::fixable::{self, combinations, evaluating, single_fixes};
use crate::helpers::program::TestDir;
use indoc::{formatdoc, indoc};

fn fixed(name: &str, text: &str, flags: &[&str]) -> String {
    let dir = TestDir::new(&[(name, text)]);
    dir.rf(&[&["lint", "--fix", "-A", "unknown-symbol"], flags].concat());
    dir.read(name)
}

fn local(value: &str) -> String {
    formatdoc! {"
        locals {{
          e = {value}
        }}
    "}
}

#[test]
fn fixes_that_may_change_the_result_are_unsafe() {
    for value in [
        "true ? 8080 : var.port",
        r#"true ? "x" : var.secret"#,
        r#"true ? "x" : sensitive("y")"#,
        r#"true ? "x" : "y${var.secret}""#,
        "true ? 1 : (true ? 2 : var.port)",
        "(true ? true : var.secret) ? 1 : 2",
        r#"true ? "x${var.a}" : []"#,
        r#"{ var.a[true ? "a" : "b"] = 1 }"#,
        r#"{ var.a["${0}"].b = 1 }"#,
        "lookup(var.a, 0)",
        r#"lookup(var.a, "0")"#,
        "lookup(var.a, var.secret)",
        r#"can([lookup(var.a, "b")])"#,
        r#"lookup(terraform_data.a, "id")"#,
        r#"lookup(data.http.a, "id")"#,
    ] {
        let text = local(value)
            + indoc! {r#"
                resource "terraform_data" "a" {}
                data "http" "a" {}
            "#};
        assert_eq!(fixed("main.tf", &text, &[]), text);
        let report = TestDir::new(&[("main.tf", &text)]).rf(&["lint", "--format", "json"]).out;
        assert!(report.contains(r#""safety":"unsafe""#), "{value}: {report}");
    }
}

/// A sample of the comparison with Terraform, in which `rf eval` is the judge.
#[test]
fn safe_fixes_keep_the_values_of_generated_expressions() {
    // The stride is coprime to the number of forms, so the sample has every form and every context.
    let original: Vec<String> = combinations().into_iter().step_by(7).collect();
    let values = |expressions: &[String]| -> Vec<String> {
        let run = evaluating(expressions).rf(&["eval", "local.all", "--format", "json"]).status(0);
        let report: serde_json::Value = serde_json::from_str(&run.out).unwrap();
        let values = report["results"][0]["value"].as_array().expect(&run.out);
        values.iter().map(ToString::to_string).collect()
    };
    let expected = values(&original);

    let after_all_fixes = fixable::fixed(&original).into_iter().enumerate();
    let (indexes, changed): (Vec<usize>, Vec<String>) = after_all_fixes
        .chain(single_fixes(&original))
        .filter(|(at, new)| *new != original[*at])
        .unzip();
    assert!(changed.len() > original.len(), "only {} changes", changed.len());

    for ((at, new), found) in indexes.into_iter().zip(&changed).zip(values(&changed)) {
        assert_eq!(found, expected[at], "{} became {new}", original[at]);
    }
}

#[test]
fn deprecated_items_are_only_renamed_to_a_stated_replacement() {
    for (message, name) in [
        ("use allow", "allow"),
        ("Do not set it. Please use the `allow` block instead.", "allow"),
        ("renamed to 'allow' in 2.0; it will be removed", "allow"),
        ("deprecated in favor of allow", "allow"),
        ("remove it; whatever has no allow block is refused", "deny"),
        ("do not use allow", "deny"),
        ("if you need the opposite, use allow", "deny"),
        ("use allow with the inverse condition", "deny"),
        ("use allow.except instead", "deny"),
        ("use a policy instead of allow", "deny"),
    ] {
        for (kind, rest) in [("block_header", "{}"), ("attribute", "= 1")] {
            let old = formatdoc! {r#"
                {kind} "deny" {{
                deprecated = "{message}"
                }}"#};
            let schema = formatdoc! {r#"
                body {{
                {old}
                {kind} "allow" {{}}
                }}
            "#};
            let file = |name| {
                formatdoc! {r#"
                    __schema = "s.schema.hcl"

                    {name} {rest}
                "#}
            };
            let dir = TestDir::new(&[("s.schema.hcl", &schema), ("a.hcl", &file("deny"))]);
            dir.rf(&["lint", "--fix", "--unsafe-fixes", "a.hcl"]).status(0);
            assert_eq!(dir.read("a.hcl"), file(name), "{message}");
        }
    }
}

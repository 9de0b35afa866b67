//! Safe fixes keep the value, type, sensitivity and errors. `real_tools` compares them with Terraform.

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
        "[for k in var.a : { true ? k : null = 1 }]",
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

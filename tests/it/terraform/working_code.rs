//! Code that Terraform or OpenTofu runs gets no error, and no fix breaks it.

use crate::helpers::program::TestDir;
use indoc::{formatdoc, indoc};

/// Returns the first of `files` after all fixes.
fn fixed(files: &[(&str, &str)]) -> String {
    let dir = TestDir::new(files);
    dir.rf(&["lint", "--fix", "--unsafe-fixes"]);
    dir.read(files[0].0)
}

#[test]
fn length_is_only_called_with_what_is_not_null() {
    let main = |settings, operand| {
        formatdoc! {r#"
            variable "a" {{
              type = list(string)
              {settings}
            }}
            variable "b" {{
              type = object({{ c = optional(list(string)) }})
            }}
            locals {{
              a = var.a
            }}
            output "a" {{
              value = {operand} == []
            }}
        "#}
    };
    let none = ("other.txt", "");
    let caller = (
        "../app/a.tf",
        indoc! {r#"
            module "m" {
              source = "../m"
              a = null
            }
        "#},
    );
    for (settings, operand, (path, text), is_fixed) in [
        ("default = []", "var.a", none, true),
        ("default = null", "compact(var.a)", none, true),
        ("nullable = false", "var.a", caller, true),
        ("default = null", "var.a", none, false),
        ("default = null", "local.a", none, false),
        ("default = null", "tolist(var.a)", none, false),
        ("default = []", "var.b.c", none, false),
        ("default = []", "var.a", caller, false),
        ("default = []", "var.a", ("a.tfvars", "a = null\n"), false),
        ("", "var.a != null && var.a", none, false),
    ] {
        let after = fixed(&[("m/a.tf", &main(settings, operand)), (&format!("m/{path}"), text)]);
        assert_eq!(after.contains("length("), is_fixed, "{after}");
    }
}

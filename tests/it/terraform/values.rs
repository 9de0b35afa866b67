//! Values that are easy to get wrong. The expected results are those of `terraform console` and `plan`.

use super::messages_of;

/// Checks that inference knows a condition to be true.
#[track_caller]
fn assert_true(condition: &str) {
    let found = |condition: &str| {
        let text = format!("output \"o\" {{\n  value = [1][{condition} ? 0 : 1]\n}}\n");
        messages_of(&["invalid-index"], &[("main.tf", &text)]).len()
    };
    assert_eq!([found(condition), found(&format!("!({condition})"))], [0, 1], "{condition}");
}

#[test]
fn sets_of_objects_are_in_the_order_of_their_hashes() {
    assert_true(
        "[for x in toset([{ p = 443 }, { p = 80 }, { p = 8080 }]) : x.p] == [443, 8080, 80]",
    );
    assert_true(r#"[for x in toset([["a"], ["a b"], ["a-b"]]) : x[0]] == ["a b", "a", "a-b"]"#);
    assert_true("length(setsubtract([{ p = 80 }], [{ p = 443 }, { p = 80 }, { p = 8080 }])) == 0");
}

#[test]
fn a_key_in_parentheses_does_not_continue_the_value_before_it() {
    for line_end in ["\n", "\r\n", " # note\n", "\n\n"] {
        let text = format!(
            "output \"o\" {{\n  value = {{\n    a = null{line_end}    (\"b\") = var.b\n  }}\n}}\nvariable \"c\" {{}}\n"
        );
        assert_eq!(
            messages_of(&["unknown-symbol"], &[("main.tf", &text)]),
            ["unknown variable `b`"]
        );
    }
}

#[test]
fn a_late_attribute_does_not_make_the_other_ones_late() {
    for (key, count) in [("x.name", 0), ("x.id", 1)] {
        let text = format!(
            r#"resource "terraform_data" "a" {{}}
locals {{
  all = true ? [{{ name = "a", id = terraform_data.a.id }}] : []
}}
resource "terraform_data" "b" {{
  for_each = {{ for x in local.all : {key} => x }}
}}
"#
        );
        assert_eq!(messages_of(&["late-repetition"], &[("main.tf", &text)]).len(), count, "{key}");
    }
}

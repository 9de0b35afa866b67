//! The order of the items in Terraform blocks, and the choice that Rootform leaves.

use crate::helpers::program::TestDir;

const ON: (&str, &str) = ("rf-lint.toml", "[fmt]\nterraform-order = true\n");

/// Formats `text` with the order on, and checks that the result is stable.
fn sorted(text: &str) -> String {
    let dir = TestDir::new(&[ON, ("main.tf", text)]);
    dir.rf(&["fmt"]).status(0);
    dir.rf(&["fmt", "--check"]).status(0);
    dir.read("main.tf")
}

fn resource(body: &str) -> String {
    let indented =
        |line: &str| if line.is_empty() { "\n".to_owned() } else { format!("  {line}\n") };
    format!("resource \"a\" \"b\" {{\n{}}}\n", body.lines().map(indented).collect::<String>())
}

#[test]
fn terraform_is_not_sorted_by_default() {
    let dir = TestDir::new(&[("main.tf", &resource("input = 1\ncount = 1"))]);
    dir.rf(&["fmt", "--check"]).status(0);
}

#[test]
fn groups_are_one_blank_line_apart() {
    for (body, expected) in [
        ("count = 1\nz = 1\ny {}\nx = 1", "count = 1\n\nz = 1\nx = 1\n\ny {}"),
        ("count = 1\n\n\nz = 1\n\n\ny = 1", "count = 1\n\nz = 1\n\n\ny = 1"),
        ("provider = a\nfor_each = {}", "for_each = {}\nprovider = a"),
        (
            "depends_on = []\nlifecycle {}\nz {}\ndynamic \"y\" {}\nprovisioner \"x\" {}",
            "z {}\ndynamic \"y\" {}\nprovisioner \"x\" {}\n\nlifecycle {}\n\ndepends_on = []",
        ),
        ("provider {}\nlifecycle = 1", "lifecycle = 1\n\nprovider {}"),
    ] {
        assert_eq!(sorted(&resource(body)), resource(expected), "{body}");
    }
}

#[test]
fn comments_move_with_their_items() {
    for (body, expected) in [
        ("z = 1 # z\n# c\ncount = 1\n# end", "# c\ncount = 1\n\nz = 1 # z\n# end"),
        ("# body\n\nz = 1\ncount = 1", "# body\n\ncount = 1\n\nz = 1"),
        (
            "# body\n\n# rf-lint: allow(all)\n\nz = 1\ncount = 1",
            "# body\n\ncount = 1\n\n# rf-lint: allow(all)\n\nz = 1",
        ),
    ] {
        assert_eq!(sorted(&resource(body)), resource(expected), "{body}");
    }
}

#[test]
fn top_level_nested_and_skipped_items_stay() {
    for text in [
        "output \"b\" { value = 1 }\nvariable \"a\" {}\nlocals {\n  z     = 1\n  count = 1\n}\n",
        &resource("z {\n  y {}\n  count = 1\n}"),
        &resource("z = 1\n# rf-fmt: skip\ny = 1\n\ncount = 1"),
        &format!("# rf-fmt: skip\n{}", resource("z = 1\ncount = 1")),
    ] {
        assert_eq!(sorted(text), text);
    }
}

#[test]
fn data_source_in_a_check_is_sorted() {
    let check = |body: &str| format!("check \"c\" {{\n  data \"a\" \"b\" {{\n{body}  }}\n}}\n");
    assert_eq!(
        sorted(&check("    z = 1\n    provider = a\n")),
        check("    provider = a\n\n    z = 1\n")
    );
}

#[test]
fn settings_for_external_targets_may_follow_the_match_of_rootform() {
    let rule = |body: &str| format!("rule \"r\" {{\n  context {{\n{body}  }}\n}}\n");
    let external = "    external = \"allow\"\n";
    let disclose = "    disclose = \"record\"\n";
    let matching = "    match {}\n";
    let to = "    to = concept.c\n";
    for (written, expected) in [
        ([to, matching, external, disclose], [to, matching, external, disclose]),
        ([disclose, matching, external, ""], [disclose, matching, external, ""]),
        ([matching, disclose, external, to], [to, matching, external, disclose]),
        ([disclose, external, matching, ""], [external, disclose, matching, ""]),
    ] {
        let dir = TestDir::new(&[("a.rf.hcl", &rule(&written.concat()))]);
        dir.rf(&["fmt"]).status(0);
        assert_eq!(dir.read("a.rf.hcl"), rule(&expected.concat()));
    }
}

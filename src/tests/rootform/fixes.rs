//! Fixes of Rootform errors that do not fit into the fixtures of one lint.

use crate::diagnostic::edit::Safety;
use crate::project::Overrides;
use crate::tests::helpers::memory::{path_of, project};
use crate::tests::helpers::to_json::to_json;
use indoc::formatdoc;

fn rule(condition: &str) -> String {
    formatdoc! {r#"
        rule "r" {{
        match {{
        type = "t"
        where = {condition}
        }}
        as = rf.concept.subnet
        }}
    "#}
}

fn policy(assertion: &str) -> String {
    formatdoc! {r#"
        policy "p" {{
        target {{
        concept = rf.concept.subnet
        }}
        assert = {assertion}
        message = "m"
        }}
    "#}
}

/// Checks the result of all fixes in both syntaxes.
#[track_caller]
fn assert_fixed(before: &str, after: &str) {
    let files = [("a.rf.hcl", before), ("b.rf.json", &to_json(before))];
    let mut project = project(files, "", Overrides::default());
    project.fix(Safety::Unsafe);
    assert_eq!(*project.text(&path_of("a.rf.hcl")).unwrap(), *after);
    assert_eq!(*project.text(&path_of("b.rf.json")).unwrap(), to_json(after));
}

#[test]
fn constant_conditionals_in_conditions_are_replaced() {
    assert_fixed(&rule("1 > 2 ? false : source.a == \"x\""), &rule("source.a == \"x\""));
    let query = "exists(contexts(rf.context.network))";
    assert_fixed(&policy(&format!("true ? {query} : true")), &policy(query));
}

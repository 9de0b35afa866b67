//! The variations that need not hold, each with its reason.

use super::rewrite::{FROM_LOCAL, FROM_VALUES, IGNORED_VALUES};

/// The kind of a variation, a lint, and the start of the names of the cases.
const EXCEPTIONS: [(&str, &str, &str); 19] = [
    // These lints are about how a literal is written for one argument. Elsewhere it is an ordinary value.
    (FROM_LOCAL, "lost-leading-zero", ""),
    (FROM_VALUES, "lost-leading-zero", ""),
    (FROM_VALUES, "reference-in-string", ""),
    // An `iterator` is not a value, and a local value has no `self`.
    (FROM_LOCAL, "invalid-address", "providers/everyday - AWS - An iterator"),
    (FROM_VALUES, "invalid-address", "providers/everyday - AWS - An iterator"),
    (FROM_LOCAL, "reference-in-string", "terraform/provisioners"),
    // Provisioners only run in an apply, so scenarios do not evaluate them.
    (FROM_VALUES, "wrong-type", "terraform/provisioners"),
    (FROM_VALUES, "unsupported-feature", "terraform/recent_releases - A winrm connection"),
    // A value from a file only counts for the instances that a plan certainly has, and these blocks have a `count`.
    (FROM_VALUES, "duplicate-resource", "cloud/conflicts"),
    (FROM_VALUES, "failed-validation", "terraform/module_calls"),
    // A file that is named is checked whatever it looks like, and an ignored one is not found.
    ("one file", "skipped-file", ""),
    (IGNORED_VALUES, "skipped-file", ""),
    // A sample only counts where it repeats a default, and the values of an ignored file are not compared.
    (IGNORED_VALUES, "wrong-type", "terraform/value_files - Sample file hides value"),
    // `rf eval` evaluates the module with the code of one unit. The lints do not, and list that gap.
    (
        "failed value",
        "",
        "terragrunt/added_code - An input for a variable with a generated validation",
    ),
    // `rf eval` evaluates a template where it is. The lints wait for a stack to place it, and list it as not checked.
    ("failed value", "", "terragrunt/stacks - A unit that no stack lists yet"),
    // Only the removed file's name or contents tied it to the others, and `--affected` doesn't know the old state.
    ("hook", "", "files/exclusions - The vendor directory of a Go module"),
    ("hook", "", "files/languages - A variable of Bake from another directory"),
    ("hook", "", "terraform/unknown_parts - Template sibling defines names"),
    ("hook", "", "terragrunt/added_code - Code that is copied into a child module"),
];

pub(super) fn covers(kind: &str, lint: &str, case: &str) -> bool {
    let mut for_lint =
        EXCEPTIONS.iter().filter(|(of_kind, of_lint, _)| (*of_kind, *of_lint) == (kind, lint));
    for_lint.any(|(_, _, cases)| case.starts_with(cases))
}

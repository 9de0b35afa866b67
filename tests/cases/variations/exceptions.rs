//! The variations that need not hold, each with its reason.

use super::hook::{DELETION, LIKELY_MISTAKE};
use super::instances::{FAILING_COPY, VALID_COPY};
use super::rewrite::{FROM_LOCAL, FROM_VALUES, IGNORED_VALUES};
use std::sync::atomic::{AtomicBool, Ordering};

/// The kind of a variation, a lint, and the start of the names of the cases.
const EXCEPTIONS: &[(&str, &str, &str)] = &[
    // These are one mistake about a whole value or block, which only needs some element to show.
    (FAILING_COPY, "competing-resources", "cloud/conflicts - Inline rules from an input"),
    (FAILING_COPY, "exposed-value", "terraform/references"),
    (FAILING_COPY, "invalid-repetition", "terraform/instances"),
    (FAILING_COPY, "late-repetition", "terraform/instances"),
    (FAILING_COPY, "limit-exceeded", "cloud/policy_sizes"),
    (FAILING_COPY, "limit-exceeded", "cloud/txt_records"),
    (FAILING_COPY, "near-limit", "cloud/policy_sizes"),
    (FAILING_COPY, "missing-instance", "terraform/guards"),
    (FAILING_COPY, "misspelled-move", ""),
    (FAILING_COPY, "reference-cycle", "terraform/references"),
    // The type of the elements shows these, so no element is evaluated.
    (FAILING_COPY, "unknown-attribute", "terraform/instances"),
    (FAILING_COPY, "unknown-attribute", "terraform/module_calls"),
    (FAILING_COPY, "wrong-type", "terraform/expressions"),
    // Only the last element fails, however many there are.
    (FAILING_COPY, "invalid-index", "terraform/guards"),
    // The copy is valid alone, but not beside its original.
    (VALID_COPY, "competing-resources", "cloud/conflicts"),
    (VALID_COPY, "dropped-attribute", "terraform/module_calls"),
    (VALID_COPY, "duplicate-resource", "cloud/conflicts"),
    // These lints are about how a literal is written for one argument. Elsewhere it is an ordinary value.
    (FROM_LOCAL, "lost-leading-zero", ""),
    (FROM_VALUES, "lost-leading-zero", ""),
    (FROM_VALUES, "reference-in-string", ""),
    // An `iterator` is not a value, and a local value has no `self`.
    (FROM_LOCAL, "invalid-address", "lints/invalid_address - An iterator"),
    (FROM_VALUES, "invalid-address", "lints/invalid_address - An iterator"),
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
    ("one directory", "syntax-error", "files/broken_ignored_files - An environment"),
    // A broken `--var-file` stops the run, before it gets to the other file.
    ("values by flag", "syntax-error", "files/broken_ignored_files - An environment"),
    // A template that parses is only skipped if a lint reports something in it.
    ("one lint", "skipped-file", "fmt/placeholders - A template with only placeholders"),
    // One verdict stands for all queries of a policy, so a suppression at any of them applies.
    ("line suppression", "", "rootform/verdicts - An alternative that is unknown"),
    // The same goes for the undefined variables in a directory that declares none.
    ("line suppression", "", "fmt/canonical_values - The lines that tflint ignores"),
    ("line suppression", "", "fmt/full_style - Call comma"),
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
    (DELETION, "", "tools/nomad_fragments - A job that Terraform joins from files"),
    (DELETION, "", "files/exclusions - The vendor directory of a Go module"),
    (DELETION, "", "files/languages - A variable of Bake from another directory"),
    (DELETION, "", "rootform/built_in_dialects - Overlaps - Another dialect replaces"),
    (DELETION, "", "rootform/links - Another dialect can declare the identity"),
    (DELETION, "", "lints/non_constant_value - A backend setting that a script replaces"),
    (DELETION, "", "terraform/read_files - fileset"),
    (DELETION, "", "terraform/test_files - A script passes values to the tests"),
    (DELETION, "", "terraform/test_files - Runs of one module - Values in the directory"),
    (DELETION, "", "terraform/unknown_parts - A template defines the target of a move"),
    (DELETION, "", "terraform/unknown_parts - Template sibling defines names"),
    (DELETION, "", "terraform/unknown_parts - The example of an ignored file defines a name"),
    (DELETION, "", "terragrunt/added_code - Code that is copied into a child module"),
    (DELETION, "", "terragrunt/inputs - Input set by workflow"),
    (DELETION, "", "terragrunt/instances - A recipe of just sets the variable"),
    (DELETION, "", "terragrunt/instances - Terraform files at the destination"),
    (DELETION, "", "terragrunt/recent_releases - Mocks in the outputs block"),
    (DELETION, "", "terragrunt/stacks - An unused unit beside one that a stack copies"),
    (LIKELY_MISTAKE, "", "terragrunt/stacks - An unused unit beside one that a stack copies"),
    // Only the old text embedded the unformatted file, which `rf check` has to report from then on.
    ("hook", "", "files/embedded - The files of a fileset aren't formatted"),
    ("hook", "", "files/embedded - An embedded file on the command line is formatted"),
    ("hook", "", "files/embedded - Detection and opting in"),
    ("hook", "", "files/readers"),
    (DELETION, "", "files/embedded - The files of a fileset aren't formatted"),
    (DELETION, "", "files/embedded - An embedded file on the command line is formatted"),
    (DELETION, "", "files/embedded - Detection and opting in"),
    (DELETION, "", "files/readers"),
    // The hook doesn't get samples like `*.tfvars.example`.
    (DELETION, "", "lints/missing_argument - A sample sets a unit's input"),
    (LIKELY_MISTAKE, "", "lints/missing_argument - A sample sets a unit's input"),
    (DELETION, "", "files/samples - A file that Terragrunt reads"),
    (DELETION, "", "terragrunt/valid_code - An input in the sample of an ignored file"),
    (LIKELY_MISTAKE, "", "terragrunt/valid_code - An input in the sample of an ignored file"),
    // Nor does it get a `*.conf` with the settings of a backend.
    (DELETION, "", "lints/non_constant_value - A backend setting that a backend file replaces"),
    (
        LIKELY_MISTAKE,
        "",
        "lints/non_constant_value - A backend setting that a backend file replaces",
    ),
    // Only the unit's old text made the file Terragrunt's, and so kept the canonical form away from it.
    ("hook", "", "fmt/canonical_default - A file that a unit reads"),
    (DELETION, "", "fmt/canonical_default - A file that a unit reads"),
    // No call is known to run the default's module. It only gets one, and its inputs, once the override is gone.
    ("used file", "", "terraform/const_variables - A caller sets it"),
    ("used file", "", "terraform/const_variables - A variable file sets it"),
    // Both ways hide the secret in a comment, but one of them hides the whole comment.
    ("secret in a diff", "", "files/secrets_in_strings - A commented-out password"),
    ("secret in a diff", "", "files/secrets_in_strings - A former value beside a secret"),
    // The canonical form sorts the added attribute next to the secret, which realigns it.
    ("secret in a diff", "", "lints/quoted_literals - A schema"),
    // A lint that isn't selected is not forbidden either.
    ("one lint", "unknown-directive", "commands/forbid - A custom lint"),
    ("one lint", "unknown-directive", "commands/forbid - A comment can't allow a forbidden lint"),
    // Only their old texts tied a job and its part together.
    ("hook", "", "tools/nomad_fragments - A fragment with Nomad's extension"),
    (DELETION, "", "tools/nomad_fragments - A fragment with Nomad's extension"),
    // An unrelated module only excused an input by declaring its name, and the emptied file no longer shows that.
    (
        LIKELY_MISTAKE,
        "",
        "terragrunt/imported_inputs - A similar local that another module declares",
    ),
    (
        LIKELY_MISTAKE,
        "",
        "terragrunt/included_inputs - Something else uses the key - Another module",
    ),
    // The fix of one lint uncovers a second slip that was there before. A run with all lints fixes both.
    ("fixes", "invalid-reference", "rootform/punctuation - Both quotes and brackets"),
    ("fixes", "invalid-value", "rootform/punctuation - Slips inside such a block"),
    ("fixes", "invalid-reference", "rootform/punctuation - An invalid condition in JSON"),
    ("fixes", "unknown-match-kind", "lints/replacements - Slips in a dialect"),
    // With the added interpolation, the file no longer looks like one of plain values, which are hidden whole.
    (
        "secret in a diff",
        "",
        "files/secrets_in_all_commands - A string with a secret's name is hidden in every language - In plain HCL",
    ),
    // A repair of punctuation stays, even if the error that it uncovers has no fix.
    ("fixes", "invalid-value", "rootform/repairs - Without a schema - A repair of punctuation"),
    // The invalid `as` was hiding this error.
    ("fixes", "undeclared-identity", "rootform/fixes - A fixed as uncovers"),
    ("fixes", "undeclared-identity", "rootform/fixes - An unquoted as uncovers"),
];

/// Whether each of the [`EXCEPTIONS`] has covered a fault.
static IS_USED: [AtomicBool; EXCEPTIONS.len()] =
    [const { AtomicBool::new(false) }; EXCEPTIONS.len()];

pub(super) fn covers(kind: &str, lint: &str, case: &str) -> bool {
    let position = EXCEPTIONS.iter().position(|(of_kind, of_lint, cases)| {
        (*of_kind, *of_lint) == (kind, lint) && case.starts_with(cases)
    });
    position.inspect(|&index| IS_USED[index].store(true, Ordering::Relaxed)).is_some()
}

/// Checks that each exception has covered a fault, after all cases were varied. Otherwise it would hide the next one.
pub(crate) fn assert_all_are_needed() {
    let unused =
        EXCEPTIONS.iter().zip(&IS_USED).filter(|(_, is_used)| !is_used.load(Ordering::Relaxed));
    let unused: Vec<_> = unused.map(|(exception, _)| exception).collect();
    assert!(unused.is_empty(), "remove these from `variations/exceptions.rs`: {unused:#?}");
}

//! A case in Markdown fails if it is wrong or malformed, and the documented ones pass.

use crate::helpers::mdtest::parse;
use indoc::indoc;

const CASE: &str = r#"# Calls

```tf
locals {
  a = upper() # error[invalid-call]: expected 1 argument
  b = "${local.a}"
}
```

```console
$ rf lint
```
"#;

/// Returns what running the cases of a document prints.
fn failures(document: &str) -> String {
    match parse("a.md", document) {
        Ok(cases) => cases.iter().filter_map(|case| case.run().err()).collect(),
        Err(failure) => format!("a.md:{}: {}", failure.line, failure.message),
    }
}

#[test]
fn each_difference_fails_a_case_at_its_line() {
    assert_eq!(failures(CASE), "");

    for (old, new, expected) in [
        ("# error[", "# [", "a.md:5: not marked"),
        ("# error[", "# warning[", "a.md:5: not reported"),
        (" # error[", "\n# error[", "a.md:6: not reported"),
        ("invalid-call", "wrong-type", "a.md:5: not reported"),
        ("1 argument", "2 arguments", "a.md:5: not reported"),
        ("call]", "call, fix]", "a.md:5: not reported"),
        ("call]", "call] at `local.a`", "a.md:5: not reported"),
        ("call]", "call, fxi]", "a.md:5: invalid marker"),
        ("${local.a}", "local.a", "a.md:6: not marked"),
        ("rf lint", "rf lint -W style", "a.md:6: not marked"),
        ("rf lint", "rf lint\n? 0", "a.md:11: expected the exit status 0, found 1"),
        ("rf lint", "rf lint\n2 errors", "a.md:11: the output lacks"),
        ("rf lint", "rf lint\n! 1 error", "a.md:11: the output contains"),
        ("rf lint", "rf fmt", "a.md:4: `main.tf` has another text"),
        ("rf lint", "rf lint --fix", "a.md:5: no command checks this marker"),
        (
            "```console",
            indoc! {"
                `main.tf` is removed.
                ```console"},
            "a.md:4: `main.tf` still exists",
        ),
        ("```console", "```sh", "a.md:10: expected the name of a file"),
        ("```console", "```tf", "a.md:10: this section already has such a block"),
        ("}\n```", "}", "a.md:3: this block is not closed"),
        ("locals {", "locals {\n…", "a.md:1: a gap and variants need each other"),
    ] {
        let found = failures(&CASE.replace(old, new));
        assert!(found.contains(expected), "{new}: {found}");
    }
}

#[test]
fn the_cases_in_the_documentation_pass() {
    for page in [include_str!("../../../CONTRIBUTING.md"), include_str!("../../cases/README.md")] {
        let (_, rest) = page.split_once("````markdown\n").unwrap();
        let (case, _) = rest.split_once("````").unwrap();
        assert_eq!(failures(case), "");
    }
}

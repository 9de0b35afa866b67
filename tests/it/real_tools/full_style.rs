//! The real tools accept the full style, and compute the same values from it.

use super::{TERRAFORM, Tool};
use crate::helpers::program::TestDir;
use indoc::{formatdoc, indoc};
use proptest::prelude::*;
use proptest::test_runner::{RngAlgorithm, TestRng};

/// The forms of a number, a `bool` and a list of numbers, in which `N`, `B` and `L` stand for these. The first two
/// of each contain no other.
const NUMBERS: &[&str] = &[
    "1234",
    "-7",
    "B ? N : N",
    "max(N, N)",
    "length(L)",
    "(N)",
    "2 * (N) - (N)",
    "{ first : N, second = N, }.second",
    "lookup({ \"first\" : N, \"second\" : N }, \"first\")",
    "max(concat([0], L)...)",
    indoc! {"
        sum([N,
        N
        , N])"},
];
const BOOLS: &[&str] = &[
    "true",
    "false",
    "B && B",
    "B || B",
    "!(B)",
    "(N) < (N)",
    "contains(L, N)",
    "(B &&\nB)",
    "length([for item in L : item if B]) == 0",
];
const LISTS: &[&str] = &[
    "[1, 22, 333, 4444, 55555]",
    "[8]",
    "[N, N]",
    "concat(L, L)",
    "reverse(L)",
    "[for item in L : N if B]",
    "values({ for key, item in L : \"k${key}\" => N })",
    "(B ? tolist(L) : tolist(L))",
];

/// Returns a random expression with one of `forms`, which is nested at most `depth` times.
fn generate(forms: &[&str], depth: usize, rng: &mut TestRng) -> String {
    let count = if depth == 0 { 2 } else { forms.len() };
    let form = forms[rng.random_range(0..count)];

    let expand = |character| match character {
        'N' => generate(NUMBERS, depth - 1, rng),
        'B' => generate(BOOLS, depth - 1, rng),
        'L' => generate(LISTS, depth - 1, rng),
        other => other.to_string(),
    };
    form.chars().map(expand).collect()
}

/// Returns a `locals` block with random values, and the expression for all of them.
fn locals() -> (String, String) {
    let mut rng = TestRng::deterministic_rng(RngAlgorithm::ChaCha);
    let mut attributes = Vec::new();
    let mut references = Vec::new();
    for (number, forms) in [NUMBERS, BOOLS, LISTS].iter().cycle().take(300).enumerate() {
        attributes.push(format!("v{number} = {}\n", generate(forms, 3, &mut rng)));
        references.push(format!("local.v{number}"));
    }
    (
        format!("locals {{\n{}}}\n", attributes.concat()),
        format!("jsonencode([{}])", references.join(", ")),
    )
}

fn format_at(dir: &TestDir, line_width: usize) {
    dir.write(
        "rf-lint.toml",
        formatdoc! {r#"
            [fmt]
            style = "full"
            line-width = {line_width}
        "#},
    );
    dir.rf(&["fmt"]).status(0);
}

#[test]
#[ignore = "needs terraform"]
fn values_are_the_same_in_the_full_style() {
    let (text, all) = locals();
    let dir = TestDir::new(&[("main.tf", &text)]);
    let values = || TERRAFORM.run(&dir, &["console"], &all).status(0).out;
    let expected = values();
    assert!(expected.contains("1234"), "{expected}");

    for line_width in [20, 45, 100] {
        dir.write("main.tf", &text);
        format_at(&dir, line_width);

        assert!(dir.read("main.tf").lines().count() > text.lines().count() + 300);
        assert_eq!(values(), expected, "width {line_width}");
    }
}

#[test]
#[ignore = "needs terraform, packer, nomad and terragrunt"]
fn the_formatters_of_the_tools_accept_the_full_style() {
    let (text, _) = locals();
    let checks: [(&str, Tool, &[&str]); 4] = [
        ("main.tf", TERRAFORM, &["fmt", "-check"]),
        ("a.pkr.hcl", Tool("packer"), &["fmt", "-check", "."]),
        ("a.nomad.hcl", Tool("nomad"), &["fmt", "-check"]),
        ("terragrunt.hcl", Tool("terragrunt"), &["hcl", "fmt", "--check"]),
    ];

    for (name, tool, args) in checks {
        let dir = TestDir::new(&[(name, &text)]);
        format_at(&dir, 45);
        tool.run(&dir, args, "").status(0);
    }
}

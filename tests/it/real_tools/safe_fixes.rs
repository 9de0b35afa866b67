//! Generated expressions have the same value, type and sensitivity after safe fixes and formatting,
//! and fail if they failed before.

use super::{TERRAFORM, TOFU, Tool};
use crate::helpers::program::TestDir;
use indoc::{formatdoc, indoc};
use proptest::prelude::*;
use proptest::strategy::ValueTree;
use proptest::test_runner::TestRunner;
use std::collections::BTreeSet;
use std::fmt::Write as _;

const COUNT: usize = 3000;

const VALUES: &str = r#"locals {
  port    = "80"
  secret  = sensitive("a")
  nothing = tostring(null)
  object  = { a = "x", b = sensitive(1), "0" = true, c = { a = ["y"] } }
  map     = tomap({ a = "x", b = "a" })
  hidden  = sensitive({ a = 1 })
  list    = tolist(["a", "b"])
  rows    = [{ a = [1, 2] }, { a = [3, 4] }]
}
"#;

/// The grammar: a placeholder, and its alternatives separated by ` | `. `@` is any expression.
const PARTS: [(char, &str); 3] = [
    ('§', "true | false | 1 == 1 | !true | (2<1) | (true ? true : sensitive(true)) | k == \"a\""),
    (
        'µ',
        "local.object | local.map | local.hidden | local.list | local.rows.0 | local.object.c | \
           {a=1} | local.rows.*.a | local.rows[*].a | true ? local.map : {} | merge(local.map)",
    ),
    ('¶', r#""a" | "a" | "a" | "b" | "c" | 0 | "0" | k | local.secret | "${"a"}" | "${0}""#),
];

const LEAVES: &str = "1 | -1 | 1.50 | true | null | null | \"a\" | \"1\" | \"\" | [] | [1] | {} | k | \
    [null] | {a=\"1\"} | local.port | local.secret | local.nothing | toset([1]) | µ | µ[¶] | \
    lookup(µ,¶) | lookup( µ , ¶ ) | lookup(µ, ¶).a | lookup(\nµ,\n¶,\n) | local.list.0 | \
    local.list.2 | local.rows.1.a.0 | local.rows.*.a.0 | local.rows[*].a.1 | local.object.0 | \
    local.rows.0.*.a | (<<-E\n  a\r\n   ${local.list.0}\n  E\n)";

const FORMS: &str = "§ ? @ : @ | § ? @ : @ | (§ ? @ : @) | § ? @ : null | § ? \"a${@}\" : @ | \
    \"${@}\" | \"${@}\" | \"${~ @ ~}\" | \"${\n@\n}\" | \"${ /* c */ @ }\" | \"${@ // c\n}\" | \"a${@}\" | \
    \"%{ if § }${@}%{ endif }\" | (<<E\n${@}\nE\n) | (@) | [@,@] | [\r\n@, // c\n] | [@].0 | {a=@} | \
    { @ = 1 } | { @ : 1 } | { (@) = 1 } | {\na = @\nbb = @\n} | try(@, \"none\") | can(@) | \
    lookup({a=@}, ¶) | lookup(@, ¶) | lookup(µ, @) | µ[@] | @ == @ | 2 * @ | 1 - @ | !@ | \
    [for v in [1] : @] | {for v in [1] : \"a\" => @} | coalesce([@]...) | \
    § ? \"${@}\" : @ | \"${@}\" == @ | \"${@}\" ? 1 : @ | \"${@}\" * 2 | 1 - \"${@}\" | \"${@}\"-1 | !\"${@}\" | \
    -\"${@}\" | \"${@}\"[0] | \"${µ}\"[¶] | \"${µ}\".a | { \"${@}\" : 1 } | {\na : \"${@}\"\n\"${@}\" : 1\n} | \
    [for v in \"${@}\" : \"${v}\" if \"${§}\"] | coalesce(\"${@}\"...) | \"${@ + 1}\" * \"${@ - 1}\"";

fn one_of(alternatives: &'static str) -> impl Strategy<Value = String> {
    let form = prop::sample::select(alternatives.split(" | ").collect::<Vec<_>>());
    (form, any::<[prop::sample::Index; 3]>()).prop_map(|(form, choices)| {
        PARTS.iter().zip(choices).fold(form.to_owned(), |text, ((sign, parts), choice)| {
            let parts: Vec<&str> = parts.split(" | ").collect();
            text.replace(*sign, parts[choice.index(parts.len())])
        })
    })
}

/// Returns different expressions, the same in every run.
fn expressions() -> Vec<String> {
    let strategy = one_of(LEAVES).prop_recursive(3, 12, 2, |inner| {
        (one_of(FORMS), inner.clone(), inner)
            .prop_map(|(form, a, b)| form.replacen('@', &a, 1).replacen('@', &b, 1))
    });
    let mut runner = TestRunner::deterministic();
    let mut found = BTreeSet::new();
    while found.len() < COUNT {
        found.insert(strategy.new_tree(&mut runner).unwrap().current());
    }
    found.into_iter().collect()
}

/// Returns the expressions after a command of `rf`.
fn rewritten(expressions: &[String], args: &[&str]) -> Vec<String> {
    // Many expressions fail on purpose, and a fix that turns one error into another is reverted with
    // all others. For an old version, these errors are warnings.
    let version = indoc! {r#"
        terraform {
          required_version = "~> 0.15"
        }
    "#};
    let dir = TestDir::new(&[("values.tf", VALUES), ("versions.tf", version)]);
    let mut text = String::new();
    for (at, expression) in expressions.iter().enumerate() {
        writeln!(text, "locals {{\n  e{at} = {expression}\n}}").unwrap();
    }
    dir.write("main.tf", text);
    let run = dir.rf(args).status(0);
    assert!(!run.err.contains("reverted"), "{}", run.err);
    let value =
        |block: &str| block.split_once("= ").unwrap().1.strip_suffix("\n}\n").unwrap().to_owned();
    dir.read("main.tf").split("locals {").skip(1).map(value).collect()
}

/// Returns what the console prints for each expression: its value with types and sensitive parts,
/// or `FAILED`.
fn results(tool: Tool, expressions: &[String]) -> Vec<String> {
    // Line breaks end the value in an object, as in a block.
    let mut items = String::new();
    for expression in expressions {
        writeln!(items, "try({{\nv = {expression}\n}}, {{ v = \"FAILED\" }}),").unwrap();
    }
    let main = formatdoc! {r#"
        locals {{
        all = [for k in ["a"] : [
        {items}]][0]
        }}
    "#};
    let dir = TestDir::new(&[("values.tf", VALUES), ("main.tf", &main)]);
    // The console hides what is sensitive, so values are also printed without their marks.
    let query = "[for r in local.all : [\"NEXT\", r.v, nonsensitive(sensitive(r.v)), \
                 nonsensitive(sensitive(jsonencode(r.v)))]]\n";
    let run = tool.run(&dir, &["console", "-no-color"], query).status(0);
    let results: Vec<String> = run
        .out
        .split("NEXT")
        .skip(1)
        .map(|result| result.lines().map(str::trim).collect())
        .collect();
    assert_eq!(results.len(), COUNT, "{}", run.err);
    results
}

#[test]
#[ignore = "needs terraform and tofu"]
fn safe_fixes_and_formatting_keep_results() {
    let original = expressions();
    let fixed = rewritten(&original, &["lint", "--fix", "-W", "all", "--statistics"]);
    let versions = [rewritten(&original, &["fmt"]), rewritten(&fixed, &["fmt"]), fixed];
    for tool in [TERRAFORM, TOFU] {
        let expected = results(tool, &original);
        for word in ["FAILED", "(sensitive value)"] {
            let count = expected.iter().filter(|result| result.contains(word)).count();
            assert!((COUNT / 50..COUNT * 2 / 3).contains(&count), "{count} results with {word}");
        }
        for version in &versions {
            let changed = original.iter().zip(version).filter(|(old, new)| old != new).count();
            assert!(changed > COUNT / 3, "only {changed} expressions were changed");
            let found = results(tool, version);
            let show = |at: usize| {
                format!("{:?}: {}\n{:?}: {}\n", original[at], expected[at], version[at], found[at])
            };
            let different: Vec<_> =
                (0..COUNT).filter(|at| expected[*at] != found[*at]).map(show).collect();
            assert!(different.is_empty(), "{tool:?}:\n{}", different.join("\n"));
        }
    }
}

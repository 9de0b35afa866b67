//! Generates Terraform expressions that have safe fixes, and applies those fixes.

use super::program::TestDir;
use super::tokens::is_valid;
use indoc::{formatdoc, indoc};
use proptest::prelude::*;
use proptest::strategy::ValueTree;
use proptest::test_runner::TestRunner;
use serde_json::Value;
use std::collections::BTreeSet;
use std::fmt::Write as _;

const VALUES: &str = r#"locals {
  port    = "80"
  three   = 3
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

/// One example of each way in which a safe fix rewrites an expression. `flag` is a boolean loop variable.
const FIXABLE: &str = "true ? local.three : null | (true ? local.three : null) | (true ? 2 : null) | \
    (true ? 1 + 1 : null) | (false ? null : -2) | (true ? flag : null) | true ? flag : null | \
    (true ? local.rows[*].a : null) | (true ? local.list : null) | (true ? \"a\" : \"b\") | \
    \"${local.three}\" | \"${2}\" | \"${-2}\" | \"${/* half */ 2}\" | \"${2 /* half */}\" | \"${1 + 1}\" | \
    \"${flag}\" | \"${local.list}\" | \"${local.rows[*].a}\" | \"${local.rows.*.a}\" | \"${local.nothing}\" | \
    \"${flag ? 1 : 2}\" | \"${2 // two\n}\" | flag ? true : false | flag ? false : true | \
    !flag ? false : true | (flag ? true : false) | local.three > 2 ? false : true | !!flag | !(!flag) | !!!flag | \
    !!(local.three > 2) | local.list.0 | local.rows.0.a | local.rows.*.a | local.rows.*.a.0 | \
    lookup(local.map, \"a\") | lookup(local.object, \"c\") | lookup({a=2}, \"a\") | \
    [for v in [1] : v if true] | \"${true ? \"a\" : \"b\"}-${false ? \"c\" : \"d\"}\" | \
    \"$%{ if false }a%{ endif }%{ if false }b%{ endif }{k}\" | \
    \"a %{~ if true }%{ endif } %{ if false ~}b%{ endif ~} c\" | \
    (<<-E\n    a\n%{ if false ~}\n    b\n%{ endif ~}\n    c\n%{ if false ~}\n    d\n%{ endif ~}\n  E\n) | \
    (<<E\n${true ? \"$\" : \"a\"}${true ? \"{k}\" : \"b\"}\nE\n)";

/// The code around a fixable expression, mostly without the spaces that would keep the two apart.
const CONTEXTS: &str = "@ | (@) | @-1 | @ - 1 | 1-@ | 12/@ | @/2 | 2*@ | @*2 | @%2 | -@ | !@ | !!@ | @+1 | \
    local.three-@ | @==2 | 2==@ | @<3 | @&&true | true||@ | @ ? true : false | @?1:2 | true?@:null | \
    k==\"b\"?null:@ | @[0] | @.0 | @.a | @[*] | @.*.a | local.list[@] | local.object[@] | [@] | [1,@] | \
    [@,@] | [\n@\n] | coalesce(@) | coalesce(@...) | {a=@} | {a:@} | {\na=@\nb=1\n} | { @ = 1 } | { @ : 1 } | \
    { @[0] = 1 } | { @.a = 1 } | { (@) = 1 } | { local.list[@] = 1 } | {\na = 1\n@ = 2\n} | \
    [for v in@:v] | [for v in [1]:@] | [for v in [1] : v if@] | [for v in [1] : @if true] | \
    {for v in [1] : @=>v} | {for v in [1] : \"a\"=>@...} | \"a${@}\" | \"a ${~@~} b\" | \
    \"%{if@}a%{else}b%{endif}\" | \"%{for v in@}a%{endfor}\" | (<<-E\n  ${@}\n  E\n)";

/// Returns each fixable form in each context.
pub(crate) fn combinations() -> Vec<String> {
    let mut expressions = Vec::new();
    for context in CONTEXTS.split(" | ") {
        for form in FIXABLE.split(" | ").filter(|form| !forms_a_name(context, form)) {
            let mut expression = context.replace('@', form);
            if form.contains("flag") {
                expression = format!("[for flag in [true] : {expression}]");
            }
            if is_valid(&format!("e = {expression}\n")) {
                expressions.push(expression);
            }
        }
    }
    expressions
}

/// Checks whether a name runs from a `context` into a `form` or back. Terraform would reject the whole module for it.
fn forms_a_name(context: &str, form: &str) -> bool {
    let (before, after) = context.split_once('@').unwrap();
    let is_in_name = |c: char| c.is_alphanumeric() || c == '-';
    (before.trim_end_matches('-').ends_with(char::is_alphabetic) && form.starts_with(is_in_name))
        || (form.ends_with(char::is_alphabetic) && after.starts_with(is_in_name))
}

/// Returns `count` different nested expressions, the same in every run.
pub(crate) fn nested(count: usize) -> Vec<String> {
    let strategy = one_of(LEAVES).prop_recursive(3, 12, 2, |inner| {
        (one_of(FORMS), inner.clone(), inner)
            .prop_map(|(form, a, b)| form.replacen('@', &a, 1).replacen('@', &b, 1))
    });
    let mut runner = TestRunner::deterministic();
    let mut found = BTreeSet::new();
    while found.len() < count {
        found.insert(strategy.new_tree(&mut runner).unwrap().current());
    }
    found.into_iter().collect()
}

/// Creates a module whose `main.tf` has a `locals` block for each expression.
fn module(expressions: &[String]) -> TestDir {
    // Many expressions fail on purpose, and a fix that turns one error into another is reverted with
    // all others. For an old version, these errors are warnings.
    let version = indoc! {r#"
        terraform {
          required_version = "~> 0.15"
        }
    "#};

    let mut text = String::new();
    for (at, expression) in expressions.iter().enumerate() {
        writeln!(text, "locals {{\n  e{at} = {expression}\n}}").unwrap();
    }
    TestDir::new(&[("values.tf", VALUES), ("versions.tf", version), ("main.tf", &text)])
}

/// Returns the expression in a `locals` block of a [`module`], from which the word `locals` may be missing.
fn expression_in(block: &str) -> String {
    block.split_once("= ").unwrap().1.strip_suffix("\n}\n").unwrap().to_owned()
}

/// Returns the expressions after a command of `rf`.
pub(crate) fn rewritten(expressions: &[String], args: &[&str]) -> Vec<String> {
    let dir = module(expressions);
    let run = dir.rf(args).status(0);
    assert!(!run.err.contains("reverted"), "{}", run.err);
    dir.read("main.tf").split("locals {").skip(1).map(expression_in).collect()
}

/// Returns the expressions after all safe fixes.
pub(crate) fn fixed(expressions: &[String]) -> Vec<String> {
    rewritten(expressions, &["lint", "--fix", "-W", "all", "--statistics"])
}

/// Applies each safe fix by itself, as an editor does: without other fixes, and without the guard that reverts errors.
/// Returns the index of the expression and the result.
pub(crate) fn single_fixes(expressions: &[String]) -> Vec<(usize, String)> {
    let dir = module(expressions);
    let text = dir.read("main.tf");
    let mut starts: Vec<usize> = text.match_indices("locals {").map(|(start, _)| start).collect();
    starts.push(text.len());

    // The fix for line endings changes the whole file, and not one expression.
    let run =
        dir.rf(&["lint", "-W", "all", "-A", "mixed-line-endings", "--format", "json", "main.tf"]);
    let report: Value = serde_json::from_str(&run.out).unwrap();
    let fixes = report["diagnostics"].as_array().unwrap().iter().map(|found| &found["fix"]);

    let mut results = Vec::new();
    for fix in fixes.filter(|fix| fix["safety"] == "safe") {
        let offset = |value: &Value| value.as_u64().unwrap() as usize;
        let mut edits = Vec::from_iter(fix["edits"].as_array().unwrap());
        edits.sort_by_key(|edit| (offset(&edit["start"]), offset(&edit["end"])));

        let index = starts.partition_point(|start| *start <= offset(&edits[0]["start"])) - 1;
        let start = starts[index];
        let mut block = text[start..starts[index + 1]].to_owned();
        for edit in edits.iter().rev() {
            let range = offset(&edit["start"]) - start..offset(&edit["end"]) - start;
            block.replace_range(range, edit["text"].as_str().unwrap());
        }
        results.push((index, expression_in(&block)));
    }
    results
}

/// Creates a module whose `local.all` lists `{ v = EXPRESSION }` for each expression, or `{ v = "FAILED" }`.
pub(crate) fn evaluating(expressions: &[String]) -> TestDir {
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
    TestDir::new(&[("values.tf", VALUES), ("main.tf", &main)])
}

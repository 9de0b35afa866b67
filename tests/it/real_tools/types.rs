//! `rf lint` reports errors in the generated expressions that Terraform rejects, and in no others.

use super::TERRAFORM;
use crate::helpers::program::TestDir;
use crate::terraform::types::diagnostics;
use proptest::prelude::*;
use proptest::sample::Index;
use proptest::strategy::ValueTree;
use proptest::test_runner::TestRunner;
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;

const DECLARATIONS: (&str, &str) = ("declarations.tf", include_str!("declarations.tf"));

/// Number of expressions in each module.
const BATCH: usize = 100;

/// For each kind of value, its placeholder, its simple expressions and its compound ones.
const GRAMMAR: [(char, &str, &str); 7] = [
    (
        'S',
        r#"var.text | var.db.name | "a" | "b" | "" | "2" | "true" | "a,b" | "name" | "10.0.0.0/24""#,
        r#"upper(S) | trimspace(S) | md5(S) | "x${S}" | "${N}${B}" | join(S, L) | join("", T) |
        replace(S, S, S) | substr(S, N, N) | format("%s-%d", S, N) | format("%v", X) | L[N] | M[S] |
        M.a | O.name | element(L, N) | lookup(M, S, S) | lookup(O, S, X) | coalesce(S, S) | one(T) |
        tostring(N) | jsonencode(X) | regex("[a-z]", S) | regex("(a)(,)?", S)[N] | trim(S, S) |
        cidrsubnet("10.0.0.0/30", N, N) | cidrhost(S, N) | "%{ if B }${S}%{ endif }" |
        "%{ for v in L }${v}%{ endfor }" | trimprefix(S, S)"#,
    ),
    (
        'N',
        "var.size | var.db.port | 0 | 0 | 1 | 1 | 2 | (-1) | 1.5",
        "(N + N) | (N - N * N) | (N % 2) | (-N) | length(L) | length(M) | length(S) | length(T) |
        max(N, N) | min([N, N]...) | abs(N) | ceil(N) | floor(N) | tonumber(S) | O.port | sum([N, N]) |
        index(L, S) | parseint(S, 16) | range(N)[N] | jsondecode(S)",
    ),
    (
        'B',
        "var.on | var.on | true | false",
        "(B && B) | (B || B) | (!B) | (N < N) | (S == S) | (L == L) | (M != M) | (X == null) |
        (N == N) | contains(L, S) | contains(T, S) | can(X) | alltrue([B, B]) | startswith(S, S) |
        anytrue([for v in L : v == S]) | tobool(S) | (B ? true : local.none[0])",
    ),
    (
        'L',
        r#"var.list | var.list | var.users[*].name | ["a", "b"] | ["a", 1] | []"#,
        r#"[S, S] | [X] | concat(L, L) | split(",", S) | keys(M) | values(M) | keys(O) | values(O) |
        tolist(T) | tolist(L) | sort(L) | distinct(L) | compact(L) | reverse(L) | flatten([L, T]) |
        slice(L, N, N) | coalescelist(L, L) | [for v in L : upper(v)] | [for k, v in M : k if B] |
        ([O, O][*].name) | (S[*]) | (T[*]) | formatlist("%s%s", L, S) | chunklist(L, N)[0] |
        regexall("a", S) | setproduct(L, L)[0]"#,
    ),
    ('T', r#"var.set | toset(["b", "a"]) | toset([])"#, "toset(L) | setunion(T, L) | setsubtract(T, T)"),
    (
        'M',
        r#"var.map | var.map | { a = "b" } | { a = 1, b = "2" } | {}"#,
        "{ a = S } | { (S) = S } | merge(M, M) | merge(M, O) | merge([M, M]...) | tomap(M) |
        zipmap(L, L) | { for v in L : v => S } | { for k, v in M : k => v if v != S }",
    ),
    (
        'O',
        r#"var.db | { port = 1, name = "a" }"#,
        "{ port = N, name = S } | { port = N, name = S, a = X } | merge(O, { a = L }) | [O, O][N] |
        var.users[N] | values({ a = O })[0]",
    ),
];

struct Generator(TestRunner);

impl Generator {
    fn below(&mut self, limit: usize) -> usize {
        any::<Index>().new_tree(&mut self.0).unwrap().current().index(limit)
    }

    /// Returns an expression that is usually of the given kind. `X` is any kind.
    fn expression(&mut self, kind: char, depth: usize) -> String {
        let wanted = GRAMMAR.iter().position(|rule| rule.0 == kind).filter(|_| self.below(9) > 0);
        let (kind, simple, compound) = GRAMMAR[wanted.unwrap_or_else(|| self.below(GRAMMAR.len()))];
        let forms = match (depth, self.below(24)) {
            (0, 0) => "null | var.anything | var.users".to_owned(),
            (0, _) => simple.to_owned(),
            (_, 0..4) => format!("(B ? {kind} : {kind})"),
            (_, 4) => {
                format!("try({kind}, {kind}) | (B ? {kind} : null) | coalesce({kind}, {kind})")
            }
            _ => compound.replace('\n', " "),
        };
        let forms: Vec<&str> = forms.split(" | ").map(str::trim).collect();
        let form = forms[self.below(forms.len())];
        let mut text = String::new();
        for (at, sign) in form.char_indices() {
            if sign.is_ascii_uppercase() {
                let depth = self.below(depth);
                let part = self.expression(sign, depth);
                let is_bare =
                    !part.starts_with(char::is_numeric) || !form[at + 1..].starts_with('.');
                text.extend(if is_bare { ["", &part, ""] } else { ["(", &part, ")"] });
            } else {
                text.push(sign);
            }
        }
        text
    }
}

/// Returns the index of the expression at a range of `main.tf`.
fn index(range: &Value) -> usize {
    usize::try_from(range["start"]["line"].as_u64().unwrap()).unwrap() - 2
}

/// Returns the errors of `terraform validate` by the index of their expression.
fn rejected(dir: &TestDir) -> BTreeMap<usize, String> {
    let run = TERRAFORM.run(dir, &["validate", "-json"], "");
    let report: Value = serde_json::from_str(&run.out).expect(&run.err);
    let errors = report["diagnostics"].as_array().unwrap().iter();
    errors.map(|error| (index(&error["range"]), error["detail"].to_string())).collect()
}

/// Returns the expressions that Terraform evaluates with the defaults of the variables.
fn evaluated<'e>(expressions: &[&'e str]) -> Vec<&'e str> {
    let tests: Vec<String> = expressions.iter().map(|text| format!("can({text})")).collect();
    let run = TERRAFORM.run(
        &TestDir::new(&[DECLARATIONS]),
        &["console"],
        &format!("[{}]\n", tests.join(", ")),
    );
    let results: Vec<&str> = run.out.lines().filter(|line| line.ends_with(',')).collect();
    assert_eq!(results.len(), expressions.len(), "{}", run.err);
    expressions.iter().zip(results).filter(|(_, it)| it.contains("true")).map(|it| *it.0).collect()
}

#[test]
#[ignore = "needs terraform"]
fn errors_in_generated_expressions_are_those_of_terraform() {
    let count = std::env::var("RF_TEST_EXPRESSIONS").map_or(4000, |count| count.parse().unwrap());
    let (mut generator, mut all) = (Generator(TestRunner::deterministic()), BTreeSet::new());
    while all.len() < count {
        let depth = 1 + generator.below(3);
        all.insert(generator.expression('X', depth));
    }
    let (mut invalid, mut missed, mut as_errors, mut false_errors) = (0, 0, 0, Vec::new());
    for batch in all.iter().map(String::as_str).collect::<Vec<_>>().chunks(BATCH) {
        let mut main = String::from("locals {\n");
        batch.iter().enumerate().for_each(|(at, text)| writeln!(main, "e{at} = {text}").unwrap());
        let dir = TestDir::new(&[("main.tf", &(main + "}\n")), DECLARATIONS]);
        let (rejected, found) = (rejected(&dir), diagnostics(&dir));
        let errors = found.iter().filter(|found| found["level"] == "error");
        let errors: BTreeSet<usize> = errors.map(|found| index(&found["span"])).collect();
        for (at, reason) in &rejected {
            invalid += 1;
            as_errors += usize::from(errors.contains(at));
            if !found.iter().any(|found| index(&found["span"]) == *at) {
                missed += 1;
                println!("missed: {}: {reason:.150}", batch[*at]);
            } else if !errors.contains(at) {
                println!("warning: {}: {reason:.150}", batch[*at]);
            }
        }
        let accepted = errors.iter().filter(|at| !rejected.contains_key(at));
        false_errors.extend(evaluated(&accepted.map(|at| batch[*at]).collect::<Vec<_>>()));
    }
    println!("{invalid} of {count} are invalid: {as_errors} errors, {missed} missed");
    assert!(false_errors.is_empty(), "false errors:\n{}", false_errors.join("\n"));
    assert!((count / 5..count * 4 / 5).contains(&invalid));
    assert!(missed * 20 <= invalid);
}

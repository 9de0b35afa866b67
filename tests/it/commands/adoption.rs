//! Tests of what users of `terraform fmt` and `tflint` rely on.

use crate::helpers::program::TestDir;
use indoc::{formatdoc, indoc};

const UNUSED: &str = indoc! {r#"
    variable "a" {
      type = string
    }
"#};

#[test]
fn flags_of_terraform_fmt_keep_their_meaning() {
    for (flags, status, writes, lists, diffs) in [
        ("-recursive -no-color", 0, true, true, false),
        ("-check --recursive -diff", 1, false, true, true),
        ("-diff", 0, true, true, true),
        ("-diff -write=false -list=false", 0, false, false, true),
        ("-write=false", 0, false, true, false),
        ("-check -write=true", 1, false, true, false),
        ("-check=false -list=0", 0, true, false, false),
        ("-write=maybe", 2, false, false, false),
        ("-recursive=false", 2, false, false, false),
        ("-- -check", 1, false, true, false),
    ] {
        let dir = TestDir::new(&[("a.tf", "a=1\n")]);
        let args: Vec<_> = std::iter::once("fmt").chain(flags.split(' ')).collect();
        let out = dir.rf(&args).status(status).out;
        let found = (dir.read("a.tf") == "a = 1\n", out.starts_with("a.tf\n"), out.contains("@@"));
        assert_eq!(found, (writes, lists, diffs), "{flags}");
    }
    TestDir::new(&[]).pipe(&["fmt", "-write=false", "-"], "a=1\n").out("a = 1\n");
}

#[test]
fn init_converts_rules_and_lists_the_rest() {
    let config = indoc! {r#"
        plugin "aws" { enabled = true }
        rule "terraform_unused_declarations" { enabled = false }
        rule "terraform_naming_convention" {
        enabled = true
        format = "mixed_snake_case"
        locals {}
        }
    "#};
    let dir = TestDir::new(&[("a.tf", UNUSED), (".tflint.hcl", config)]);
    assert_eq!(dir.rf(&["lint"]).err.matches("rf init").count(), 1);
    dir.rf(&["init"]).status(0).err_contains(&["plugin.aws", "convention.locals"]);
    assert!(dir.read("rf-lint.toml").contains("mixed_snake_case"));
    assert!(!dir.rf(&["lint"]).status(0).out("").err.contains("tflint"));
}

#[test]
fn init_follows_presets() {
    for (config, line, expected) in [
        ("plugin \"terraform\" { enabled = true }", "slash-comment = \"warn\"", true),
        (
            indoc! {r#"
                plugin "terraform" {
                enabled = true
                preset = "recommended"
                }"#},
            "slash-comment",
            false,
        ),
        ("config { disabled_by_default = true }", "legacy-index = \"allow\"", true),
        ("rule {", "Converted", false),
    ] {
        let dir = TestDir::new(&[(".tflint.hcl", config)]);
        dir.rf(&["init"]).status(0);
        assert_eq!(dir.read("rf-lint.toml").contains(line), expected, "{config}");
    }
}

#[test]
fn lints_report_what_the_rules_report() {
    for (lint, text, count) in [
        (
            "unused-definition",
            indoc! {r#"
                # x tflint-ignore: all
                variable "a" {}"#},
            0,
        ),
        (
            "missing-required-version",
            indoc! {r#"
                # tflint-ignore: terraform_required_version
                terraform {}
                provider "a" {}"#},
            0,
        ),
        (
            "missing-description",
            indoc! {r#"
                variable "a" { description = "" }
                output "a" { description = "" }"#},
            2,
        ),
        ("unpinned-module", "module \"a\" { source = \"git://example.com/a\" }", 1),
        (
            "unpinned-module",
            "module \"a\" { source = \"hg::http://example.com/a?rev=default\" }",
            1,
        ),
        ("unpinned-module", "module \"a\" { source = \"git://example.com/a?ref=default\" }", 0),
        ("interpolation-only", "locals { a = { \"${b.c}\" = 1, \"x${b.c}\" = 2 } }", 1),
        ("interpolation-only", "locals { a = { \"${b.c}\" : d ? \"${b.c}\" : 1 } }", 2),
        ("unpinned-module", "module \"a\" { source = \"git://example.com/a?ref=\" }", 1),
        (
            "missing-description",
            indoc! {r#"
                variable "a" {
                description = <<E
                E
                }"#},
            1,
        ),
        (
            "slash-comment",
            indoc! {"
                /* a */
                /* b
                */"},
            1,
        ),
        ("nonstandard-layout", "variable \"a\" {}", 3),
        ("naming-convention", "check \"Up\" {}", 1),
        (
            "empty-collection-comparison",
            indoc! {"
                locals {
                a = [path.root] == []
                b = []
                c = local.b == []
                }"},
            1,
        ),
        ("legacy-provider-requirement", "provider \"a\" { version = \"1\" }", 1),
        ("legacy-index", "locals { a = [b.*.c, b[*].c, b.*.c[0]] }", 2),
    ] {
        let run =
            TestDir::new(&[("a.tf", text)]).rf(&["lint", "--select", lint, "--format", "concise"]);
        assert_eq!(run.status(0).out.lines().count(), count, "{text}");
    }
}

#[test]
fn splats_are_only_fixed_without_an_index() {
    let args = ["lint", "--select", "legacy-index", "--fix", "--stdin-filename", "a.tf"];
    let rest = "b.*.c[0], b.*.c.0[0], b.*.c /* x */ [0]] }\n";
    TestDir::new(&[])
        .pipe(&args, format!("locals {{ a = [b.*.c.d, {rest}"))
        .out(&format!("locals {{ a = [b[*].c.d, {rest}"));
}

/// Returns the number of diagnostics of a rule, whose name is given without `terraform_`.
fn count(dir: &TestDir, rule: &str) -> usize {
    let args = ["lint", "--select", &format!("terraform_{rule}"), "--format", "concise"];
    dir.rf(&args).status(0).out.lines().count()
}

#[test]
fn comments_apply_where_tflint_reports() {
    let provider = "provider \"p\" {}";
    let remote = indoc! {r#"
        terraform {
        required_version = ">= 1"
        backend "remote" {}
        }"#};
    for (rule, other, text, left) in [
        (
            "typed_variables",
            "",
            indoc! {r#"
                locals {} # @
                variable "a" {}
                variable "b" {}"#},
            1,
        ),
        ("typed_variables", "", "// @\r\nvariable \"a\" {}", 0),
        ("typed_variables", "", "/* @\nwhy */ variable \"a\" {}", 0),
        (
            "typed_variables",
            "",
            indoc! {r#"
                # rf-lint: allow(limits) @
                variable "a" {}"#},
            0,
        ),
        ("typed_variables", "", r#"{"variable": {"a": {}}, "//": "@"}"#, 0),
        (
            "workspace_remote",
            remote,
            r#"{"//": "@", "locals": {"a": "${terraform.workspace}"}}"#,
            0,
        ),
        (
            "comment_syntax",
            "",
            indoc! {"
                # @
                // a
                // b
            "},
            1,
        ),
        (
            "module_version",
            "",
            indoc! {r#"
                locals {} # @
                module "a" {
                source = "a/b/c"
                }"#},
            0,
        ),
        ("required_version", provider, "\n# @\nterraform {}", 0),
        ("required_version", provider, "# @\n", 0),
        ("required_version", provider, r#"{"//": "@", "terraform": {}}"#, 0),
        (
            "required_providers",
            provider,
            indoc! {r#"
                # @
                data "p_a" "a" {}
                data "q_a" "a" {}"#},
            1,
        ),
        (
            "required_providers",
            provider,
            indoc! {r#"
                terraform {
                required_providers { p = "1" } # @
                }"#},
            0,
        ),
        (
            "required_providers",
            provider,
            r#"{"//": "@", "terraform": {"required_providers": {"p": {"version": "1"}}}}"#,
            0,
        ),
    ] {
        let (name, scope) =
            if text.starts_with('{') { ("main.tf.json", "-file") } else { ("main.tf", "") };
        let dir = TestDir::new(&[("a.tf", other), (name, text)]);
        assert_eq!(count(&dir, rule), left + 1, "{text}");
        dir.write(name, text.replace('@', &format!("tflint-ignore{scope}: terraform_{rule}")));
        assert_eq!(count(&dir, rule), left, "{text}");
    }
}

#[test]
fn a_rule_names_all_of_its_lints() {
    let rule = "terraform_required_providers";
    let text = indoc! {r#"
        terraform {
        required_providers { p = {} }
        }
        resource "p_a" "a" {}
    "#};
    let dir = TestDir::new(&[("a.tf", text)]);
    assert_eq!(count(&dir, "required_providers"), 2);
    dir.rf(&["lint", "-A", rule]).out("");
    assert_eq!(dir.rf(&["explain", rule]).out.matches("## Why").count(), 2);
    dir.write(
        "a.tf",
        formatdoc! {"
            # rf-lint: allow({rule}) old
            {text}"},
    );
    dir.rf(&["lint"]).out("");
}

#[test]
fn init_converts_options() {
    let git = "module \"a\" { source = \"git://example.com/a?ref=1abc\" }";
    let names = indoc! {r#"
        variable "A" {}
        locals { b = 1 }
        locals { c = 1 }"#};
    for (rule, options, text, before, after) in [
        ("module_pinned_source", "style = \"semver\"", git, 0, 1),
        ("module_pinned_source", "default_branches = [\"1abc\"]", git, 0, 1),
        ("module_pinned_source", "", "module \"a\" { source = \"a/b/c\" }", 1, 0),
        (
            "module_version",
            "exact = true",
            indoc! {r#"
                module "a" {
                source = "a/b/c"
                version = "> 1"
                }"#},
            0,
            1,
        ),
        ("documented_outputs", "", UNUSED, 1, 0),
        ("required_version", "", UNUSED, 0, 1),
        ("naming_convention", "variable { format = \"none\" }", names, 1, 0),
        ("naming_convention", r#"locals { custom = "\\d" }"#, names, 1, 3),
        (
            "naming_convention",
            indoc! {r#"
                format = "x"
                custom_formats = { x = { regex = "A" } }"#},
            names,
            1,
            2,
        ),
    ] {
        let config = formatdoc! {r#"
            config {{ disabled_by_default = true }}
            rule "terraform_{rule}" {{
            enabled = true
            {options}
            }}"#};
        let dir = TestDir::new(&[("a.tf", text), (".tflint.hcl", &config)]);
        assert_eq!(count(&dir, rule), before, "{config}");
        assert!(!dir.rf(&["init"]).err.contains("cannot"), "{config}");
        assert_eq!(count(&dir, rule), after, "{config}");
    }
}

#[test]
fn configurations_in_subdirectories_are_named() {
    let dir = TestDir::new(&[
        ("a/.tflint.hcl", ""),
        ("a/m/a.tf", ""),
        ("b/.tflint.hcl", ""),
        ("b/a.tf", ""),
    ]);
    assert_eq!(dir.rf(&["lint"]).err.matches(".tflint.hcl").count(), 1);
    dir.rf(&["lint", "b"]).err_contains(&["`b/.tflint.hcl` is not used; run `rf init` in its"]);
    dir.rf(&["init"]).status(0).err_contains(&["a/.tflint.hcl", "b/.tflint.hcl"]);
    assert!(!dir.rf(&["lint"]).err.contains("tflint"));
}

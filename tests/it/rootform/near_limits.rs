//! Tests of warnings and fixes close to the limits of the language.

use crate::helpers::program::TestDir;
use indoc::{formatdoc, indoc};

const PACK: &str = indoc! {r#"
    policy_pack "large" {
      version = "0.1.0"
    }
"#};

const MANIFEST: &str = indoc! {r#"
    dialect "acme" {
      version = "0.1.0"

      provider "a/b" {
        version = "= 1.0.0"
      }
    }
"#};

fn policy(name: usize, target: &str, assertion: &str) -> String {
    formatdoc! {r#"
        policy "p-{name}" {{
          target {{
            {target}
          }}

          assert  = {assertion}
          message = "m"
        }}
    "#}
}

fn rule(condition: &str, more: &str) -> String {
    formatdoc! {r#"
        {MANIFEST}rule "r" {{
          match {{
            type = "t"
            where = {condition}
          }}

          as = rf.concept.subnet

        {more}}}
    "#}
}

#[test]
fn a_pack_near_the_limit_of_policies_is_reported() {
    let with = |count: usize| {
        let assertion = |n| format!("length(contexts(rf.context.network)) != {n}");
        let policies: String = (0..count)
            .map(|n| policy(n, "concept = rf.concept.subnet", &assertion(n + 2)))
            .collect();
        TestDir::new(&[("pack.rf.hcl", &format!("{PACK}{policies}"))]).rf(&["lint"]).status(0).out
    };
    assert_eq!(with(819), "");
    let report = with(820);
    for line in [
        "warning[near-limit]: this policy pack has 820 of at most 1,024 policies",
        "--> pack.rf.hcl:1:1",
        "help: split it into several policy packs",
    ] {
        assert!(report.contains(line), "{report}");
    }
}

#[test]
fn chain_is_only_regrouped_if_it_stays_short_enough() {
    let chain = |padding: usize| {
        let operands: Vec<_> = (0..70).map(|index| format!("source.a{index} == 1")).collect();
        let chain = operands.join(" || ");
        format!("{chain} || source.b == \"{}\"", "x".repeat(padding - chain.len() - 17))
    };
    for (bytes, is_fixed) in [(4080, true), (4096, false)] {
        let text = rule(&chain(bytes), "");
        let dir = TestDir::new(&[("a.rf.hcl", &text)]);
        dir.rf(&["lint", "--fix"]).status(i32::from(!is_fixed));
        assert_eq!(dir.read("a.rf.hcl") != text, is_fixed);
    }
}

#[test]
fn presentation_near_its_size_is_reported() {
    let presentation = format!("{{\"format_version\": \"1\"{}}}", " ".repeat(60_000));
    let dir = TestDir::new(&[("a.rf.hcl", MANIFEST), ("presentation.json", &presentation)]);
    let expected =
        "presentation.json:1:1: warning[near-limit] this file has 60,023 of at most 65,536 bytes\n";
    dir.rf(&["lint", "--format", "concise"]).out(expected);
    dir.write(
        "rf-lint.toml",
        indoc! {"
            [lints]
            near-limit = { percent = 95 }
        "},
    );
    dir.rf(&["lint", "--format", "concise"]).out("");
}

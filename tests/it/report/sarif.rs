//! Tests of what GitHub requires of SARIF reports.

use crate::helpers::program::TestDir;
use serde_json::Value;

#[test]
fn rules_are_described_and_lines_are_hashed() {
    for text in ["a = 1\na = \"é\"\n", "\r\na=2\r\n\ta=\"é\"\r\n"] {
        let out = TestDir::new(&[("a.hcl", text)]).rf(&["lint", "--format", "sarif"]).out;
        let run = &serde_json::from_str::<Value>(&out).unwrap()["runs"][0];
        assert_eq!(
            run["results"][0]["partialFingerprints"]["primaryLocationLineHash"],
            "e6f4d90793c44e64:1"
        );
        for rule in run["tool"]["driver"]["rules"].as_array().unwrap() {
            assert!((1..=1024).contains(&rule["fullDescription"]["text"].as_str().unwrap().len()));
        }
    }
}

#[test]
fn text_from_a_file_does_not_become_a_link() {
    for (key, expected) in [
        ("[rules](https://example.com)", r"`\[rules\](https://example.com)`"),
        ("[first](1)", r"`\[first\](1)`"),
        ("zones[0]", "`zones[0]`"),
    ] {
        let text = format!("output \"size\" {{\n  value = {{ small = 1 }}[\"{key}\"]\n}}\n");
        let out = TestDir::new(&[("main.tf", &text)]).rf(&["lint", "--format", "sarif"]).out;

        let report: Value = serde_json::from_str(&out).unwrap();
        let message = report["runs"][0]["results"][0]["message"]["text"].as_str().unwrap();
        assert!(message.contains(expected), "{message}");
    }
}

#[test]
#[ignore = "slow: 25,000 diagnostics"]
fn too_many_results_cause_a_warning() {
    let dir = TestDir::new(&[("a.hcl", &format!("a = [\n{}]\n", "b.0,\n".repeat(25_001)))]);
    dir.rf(&["lint", "--statistics", "--report", "sarif=out"])
        .status(0)
        .err_contains(&["25,001 results"]);
    assert!(!dir.rf(&["lint", "--statistics"]).err.contains("SARIF"));
}

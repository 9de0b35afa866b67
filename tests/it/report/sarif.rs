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
#[ignore = "slow: 25,000 diagnostics"]
fn too_many_results_cause_a_warning() {
    let dir = TestDir::new(&[("a.hcl", &format!("a = [\n{}]\n", "b.0,\n".repeat(25_001)))]);
    dir.rf(&["lint", "--statistics", "--report", "sarif=out"])
        .status(0)
        .err_contains(&["25,001 results"]);
    assert!(!dir.rf(&["lint", "--statistics"]).err.contains("SARIF"));
}

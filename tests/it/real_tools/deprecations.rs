//! A tool warns about a deprecation in exactly the variants in which `rf` does.

use super::Tool;
use crate::helpers::mdtest::{Judge, Variant, cases};
use crate::helpers::program::finish;

/// Runs `program` in each variant that its warnings judge, and compares its output with the markers.
fn assert_same_warnings(program: &'static str, args: &[&str]) {
    let judged = cases().iter().filter(|case| case.judge == Some(Judge::Warnings(program)));

    let mut compared = 0;
    let mut wrong = Vec::new();
    for case in judged {
        for variant in &case.variants {
            let mut markers = variant.files.values().flat_map(|file| &file.markers);
            let is_expected = markers.any(|marker| marker.lint.starts_with("deprecated-"));

            let output = output_without_network(program, args, variant);
            if has_deprecation(&output) != is_expected {
                wrong.push(format!("{}:{}\n{output}", case.document, variant.line));
            }
            compared += 1;
        }
    }

    assert!(compared > 0);
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// Checks for a warning about a deprecation. Terragrunt calls one of them an anti-pattern.
fn has_deprecation(output: &str) -> bool {
    output.to_lowercase().contains("deprecated") || output.contains("anti-pattern")
}

/// Runs `program` in an empty network namespace. A backend prints its warnings before it fails to connect.
fn output_without_network(program: &str, args: &[&str], variant: &Variant) -> String {
    let dir = variant.write();
    let mut command = Tool("unshare").command(&dir, &["--map-root-user", "--net", program]);
    command.args(args).env("AWS_EC2_METADATA_DISABLED", "true");

    let run = finish(&mut command, b"");
    run.out + &run.err
}

#[test]
#[ignore = "needs terraform 1.15 and unshare"]
fn terraform_has_the_same_warnings() {
    assert_same_warnings("terraform", &["init", "-no-color"]);
}

#[test]
#[ignore = "needs tofu 1.11 and unshare"]
fn opentofu_has_the_same_warnings() {
    assert_same_warnings("tofu", &["init", "-no-color"]);
}

#[test]
#[ignore = "needs nomad and unshare"]
fn nomad_has_the_same_warnings() {
    assert_same_warnings("nomad", &["job", "validate", "-no-color", "web.nomad.hcl"]);
}

#[test]
#[ignore = "needs packer and unshare"]
fn packer_has_the_same_warnings() {
    assert_same_warnings("packer", &["validate", "."]);
}

#[test]
#[ignore = "needs terragrunt and unshare"]
fn terragrunt_has_the_same_warnings() {
    assert_same_warnings("terragrunt", &["hcl", "validate", "--no-color", "--working-dir=app"]);
}

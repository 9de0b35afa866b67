//! An error for a pinned release of Terraform is one that this release raises.

use super::Tool;
use super::cases::{check_offline, plan};
use crate::helpers::mdtest::{Judge, cases};

/// Gives each variant that the newest release rejects to an older one. If that accepts it, `rf` must do so too.
fn assert_no_false_error(tool: Tool) {
    let version = tool.0.trim_start_matches("terraform-");
    let mut accepted = 0;
    let mut wrong = Vec::new();

    for case in cases() {
        let verdict_for = match case.judge {
            Some(Judge::TerraformPlan) => plan,
            Some(Judge::TerraformOrOpenTofu) => check_offline,
            _ => continue,
        };
        for variant in &case.variants {
            // Only Terraform 1.6 and later read tests, so whoever runs them has such a release.
            let has_tests = variant.files.keys().any(|path| path.contains(".tftest."));
            if has_tests && matches!(version, "1.3.9" | "1.5.7") {
                continue;
            }

            let mut markers = variant.files.values().flat_map(|file| &file.markers);
            if !markers.any(|marker| marker.is_rejected) || verdict_for(tool, variant).is_err() {
                continue;
            }
            accepted += 1;

            let dir = variant.write();
            dir.write(".terraform-version", version);
            let run = dir.rf(&["lint", "--format", "concise"]);
            if run.status != Some(0) {
                wrong.push(format!("{}:{}:\n{}", case.document, variant.line, run.out));
            }
        }
    }
    assert!(accepted > 0 && wrong.is_empty(), "{version} accepts {accepted}:\n{}", wrong.concat());
}

#[test]
#[ignore = "needs terraform-1.3.9"]
fn an_old_release_agrees() {
    assert_no_false_error(Tool("terraform-1.3.9"));
}

#[test]
#[ignore = "needs terraform-1.5.7"]
fn the_last_open_source_release_agrees() {
    assert_no_false_error(Tool("terraform-1.5.7"));
}

#[test]
#[ignore = "needs terraform-1.9.8"]
fn a_middle_release_agrees() {
    assert_no_false_error(Tool("terraform-1.9.8"));
}

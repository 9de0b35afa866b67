//! The cases of `terraform/structure.txt`: both tools reject an error, and one accepts what is valid.

use super::{TERRAFORM, TOFU, Tool};
use crate::helpers::program::TestDir;
use crate::terraform::structure::{cases, write};

/// The state after `get`. With it, cases with remote modules need no download.
const MANIFEST: &str = r#"{"Modules": [{"Key": "kid", "Source": "./kid", "Dir": "kid"}]}"#;

/// Errors that only say that nothing was downloaded.
const OFFLINE: [&str; 2] = ["Module not installed", "Missing required provider"];

fn accepts(tool: Tool, case: &str) -> bool {
    let dir = TestDir::new(&[(".terraform/modules/modules.json", MANIFEST)]);
    write(&dir, "", case);
    let needs_plan = ["moved", "import", "tfvars"].iter().any(|word| case.contains(word));
    let commands = [
        case.contains("\"./").then_some("get"),
        (case.contains("backend") && !case.contains("cloud")).then_some("init -plugin-dir=kid"),
        Some(if needs_plan { "plan" } else { "validate" }),
    ];
    commands.into_iter().flatten().all(|command| {
        let args: Vec<&str> = command.split(' ').chain(["-no-color"]).collect();
        let run = tool.run(&dir, &args, "");
        run.err
            .lines()
            .filter_map(|line| line.strip_prefix("Error: "))
            .all(|error| OFFLINE.contains(&error))
    })
}

#[test]
#[ignore = "needs terraform 1.15 and tofu 1.11"]
fn the_tools_confirm_the_verdicts() {
    let mut wrong = cases();
    wrong.retain(|(verdict, case)| {
        *verdict != "warning"
            && (accepts(TERRAFORM, case) || accepts(TOFU, case)) != (*verdict == "valid")
    });
    assert!(wrong.is_empty(), "{wrong:#?}");
}

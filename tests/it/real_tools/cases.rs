//! Lets the tools judge the cases in `tests/cases`, with commands that work offline.

use super::{TERRAFORM, TOFU, Tool};
use crate::helpers::mdtest::{Judge, Variant, cases};
use crate::helpers::program::TestDir;
use std::fmt::Write as _;

/// Errors that only say that nothing was downloaded.
const OFFLINE: [&str; 2] = ["Module not installed", "Missing required provider"];

/// The error is the output of a tool that rejects a case.
pub(super) type Verdict = Result<(), String>;

/// Checks that the variants of `judge` are rejected exactly if their markers say so.
fn assert_agrees(judge: Judge, verdict_for: impl Fn(&Variant) -> Verdict) {
    let judged: Vec<_> = cases().iter().filter(|case| case.judge == Some(judge)).collect();
    assert!(!judged.is_empty());

    let mut wrong = String::new();
    for case in judged {
        for variant in &case.variants {
            let mut markers = variant.files.values().flat_map(|file| &file.markers);
            let is_rejected = markers.any(|marker| marker.is_rejected);

            let place = format!("{}:{}", case.document, variant.line);
            match verdict_for(variant) {
                Ok(()) if is_rejected => writeln!(wrong, "{place}: accepted").unwrap(),
                Err(output) if !is_rejected => {
                    writeln!(wrong, "{place}: rejected\n{output}").unwrap();
                }
                _ => {}
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong}");
}

fn run(tool: Tool, dir: &TestDir, command: &str) -> Verdict {
    let run = tool.run(dir, &command.split(' ').collect::<Vec<_>>(), "");
    if run.status == Some(0) { Ok(()) } else { Err(run.out + &run.err) }
}

/// Checks whether the path or the text of a file contains one of `words`.
fn mentions(variant: &Variant, words: &[&str]) -> bool {
    let mut texts = variant.files.iter().flat_map(|(path, file)| [path, &file.text]);
    texts.any(|text| words.iter().any(|word| text.contains(word)))
}

/// Checks a module as far as that is possible without its providers and remote modules.
pub(super) fn check_offline(tool: Tool, variant: &Variant) -> Verdict {
    let mut commands = Vec::new();
    if mentions(variant, &["\"./"]) {
        commands.push("get -no-color");
    }
    if mentions(variant, &["backend"]) && !mentions(variant, &["cloud"]) {
        commands.push("init -no-color -plugin-dir=.git");
    }
    let needs_plan = mentions(variant, &["moved", "import", "tfvars"]);
    commands.push(if needs_plan { "plan -no-color" } else { "validate -no-color" });

    let dir = variant.write();
    for command in commands {
        // Terraform reports a block in a variable file as an error, but its exit status is 0.
        let output = tool.run(&dir, &command.split(' ').collect::<Vec<_>>(), "").err;
        let mut errors = output.lines().filter_map(|line| line.strip_prefix("Error: "));
        if errors.any(|error| !OFFLINE.contains(&error)) {
            return Err(output);
        }
    }
    Ok(())
}

#[test]
#[ignore = "needs terraform 1.15 and tofu 1.11"]
fn terraform_or_opentofu_agrees() {
    assert_agrees(Judge::TerraformOrOpenTofu, |variant| {
        check_offline(TERRAFORM, variant).or_else(|_| check_offline(TOFU, variant))
    });
}

#[test]
#[ignore = "needs terraform"]
fn terraform_plan_agrees() {
    assert_agrees(Judge::TerraformPlan, |variant| plan(TERRAFORM, variant));
}

pub(super) fn plan(tool: Tool, variant: &Variant) -> Verdict {
    let dir = variant.write();
    if mentions(variant, &["./", "backend"]) {
        run(tool, &dir, "init -no-color -plugin-dir=.git")?;
    }
    run(tool, &dir, "validate -no-color")?;
    run(tool, &dir, "plan -no-color")
}

#[test]
#[ignore = "needs nomad"]
fn nomad_agrees() {
    assert_agrees(Judge::Nomad, |variant| {
        run(Tool("nomad"), &variant.write(), "job run -output web.nomad.hcl")
    });
}

#[test]
#[ignore = "needs packer"]
fn packer_agrees() {
    assert_agrees(Judge::Packer, |variant| run(Tool("packer"), &variant.write(), "validate ."));
}

#[test]
#[ignore = "needs docker-buildx"]
fn bake_agrees() {
    assert_agrees(Judge::Bake, |variant| {
        run(Tool("docker-buildx"), &variant.write(), "bake --progress=quiet --print")
    });
}

#[test]
#[ignore = "needs terragrunt and tofu"]
fn terragrunt_agrees() {
    assert_agrees(Judge::Terragrunt, |variant| {
        let dir = variant.write();
        run(Tool("terragrunt"), &dir, "hcl validate --no-color --json")?;
        run(Tool("terragrunt"), &dir, "hcl validate --inputs")
    });
}

#[test]
#[ignore = "needs terragrunt, terraform and git"]
fn terragrunt_agrees_on_plans() {
    assert_agrees(Judge::TerragruntPlan, |variant| {
        let dir = variant.write();
        run(Tool("git"), &dir, "init --quiet").unwrap();
        run(
            Tool("terragrunt"),
            &dir,
            "plan --working-dir live --tf-path terraform --non-interactive",
        )
    });
}

#[test]
#[ignore = "needs terragrunt and git"]
fn terragrunt_agrees_on_stacks() {
    assert_agrees(Judge::TerragruntStack, |variant| {
        let dir = variant.write();
        run(Tool("git"), &dir, "init --quiet").unwrap();
        run(Tool("terragrunt"), &dir, "stack generate --working-dir live")
    });
}

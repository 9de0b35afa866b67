//! Lets the tools judge the cases of [`crate::tools`], with commands that work offline.

use super::Tool;
use crate::helpers::program::TestDir;
use crate::tools::{self, cases};

fn judge(program: &'static str, commands: &[&[&str]], table: &'static str) {
    for case in cases(table) {
        let dir = case.write();
        let failure = commands
            .iter()
            .map(|args| Tool(program).run(&dir, args, ""))
            .find(|run| run.status != Some(0));
        let is_rejected = case.line.starts_with("error") || case.line.starts_with("rejected");
        let output = failure.map(|run| run.out + &run.err);
        assert_eq!(output.is_some(), is_rejected, "{}\n{output:?}", case.line);
    }
}

#[test]
#[ignore = "needs nomad"]
fn nomad_agrees() {
    judge("nomad", &[&["job", "run", "-output", "web.nomad.hcl"]], tools::NOMAD);
}

#[test]
#[ignore = "needs packer"]
fn packer_agrees() {
    judge("packer", &[&["validate", "."]], tools::PACKER);
}

#[test]
#[ignore = "needs terragrunt and tofu"]
fn terragrunt_agrees() {
    judge(
        "terragrunt",
        &[&["hcl", "validate", "--no-color", "--json"], &["hcl", "validate", "--inputs"]],
        tools::TERRAGRUNT,
    );
}

#[test]
#[ignore = "needs terragrunt and git"]
fn terragrunt_agrees_on_stacks() {
    for case in cases(tools::STACK) {
        let dir = case.write();
        Tool("git").run(&dir, &["init", "--quiet"], "").status(0);
        let run = Tool("terragrunt").run(&dir, &["stack", "generate", "--working-dir", "live"], "");
        assert_eq!(run.status != Some(0), case.line.starts_with("error"), "{}\n{run:?}", case.line);
    }
}

#[test]
#[ignore = "needs packer and docker-buildx"]
fn values_stay_without_their_interpolations() {
    let values = ["1", "true", "null", "\"a\"", "[\"a\"]", "{ a = 1 }"];
    for value in values {
        let packer =
            format!("locals {{\n  a = {value}\n  b = jsonencode([\"${{local.a}}\"])\n}}\n");
        let bake = format!(
            "a = {value}\ntarget \"default\" {{\n  args = {{ b = jsonencode([\"${{a}}\"]) }}\n}}\n"
        );
        for (program, args, name, text) in [
            ("packer", &["console", "a.pkr.hcl"][..], "a.pkr.hcl", packer),
            ("docker-buildx", &["bake", "--progress=quiet", "--print"], "docker-bake.hcl", bake),
        ] {
            let dir = TestDir::new(&[(name, &text)]);
            let result = || Tool(program).run(&dir, args, "local.b\n").status(0).out;
            let before = result();
            dir.rf(&["lint", "--fix", "--select", "interpolation-only"]).status(0);
            assert!(!dir.read(name).contains("${"), "{text}");
            assert_eq!(result(), before, "{text}");
        }
    }
}

#[test]
#[ignore = "needs docker-buildx"]
fn bake_agrees() {
    judge("docker-buildx", &[&["bake", "--progress=quiet", "--print"]], tools::BAKE);
}

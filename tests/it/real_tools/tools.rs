//! Lets the tools judge the cases of [`crate::tools`], with commands that work offline.

use super::Tool;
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
#[ignore = "needs docker-buildx"]
fn bake_agrees() {
    judge("docker-buildx", &[&["bake", "--progress=quiet", "--print"]], tools::BAKE);
}

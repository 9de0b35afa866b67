//! No command changes the plan of a root that embeds unformatted files.

use super::TERRAFORM;
use crate::helpers::program::TestDir;
use indoc::indoc;

const ROOT: &str = indoc! {r#"
    variable "job" {
      type    = string
      default = "jobs/web.nomad"
    }

    locals {
      directory = "${path.module}/files"
      skeleton  = "${path.module}/skeleton/backend.tf"
    }

    resource "terraform_data" "host" {
      triggers_replace = [
        file(var.job),
        templatefile("${path.module}/files/agent.hcl", { site = "north" }),
        templatefile(local.skeleton, { bucket = "north" }),
        filemd5("${path.module}/image/base.pkr.hcl"),
        filebase64("files/server.hcl"),
        filesha256("${local.directory}/client.hcl"),
        [for name in fileset(path.module, "policies/*.hcl") : file(name)],
      ]
    }
"#};

const EMBEDDED: [(&str, &str); 7] = [
    (
        "jobs/web.nomad",
        "job \"web\" {\ngroup \"web\" {\ntask \"web\" {\ndriver=\"exec\"\n}\n}\n}\n",
    ),
    (
        "skeleton/backend.tf",
        "terraform {\n  backend \"s3\" {\n    bucket = \"${bucket}\"\n  }\n}\n",
    ),
    ("image/base.pkr.hcl", "source \"null\" \"base\" {\ncommunicator=\"none\"\n}\n"),
    ("files/agent.hcl", "datacenter=\"${site}\"\n"),
    ("files/server.hcl", "ui=true\nname=\"${var.name}\"\n"),
    ("files/client.hcl", "port=var.ports.0\n"),
    ("policies/reader.hcl", "path \"kv/*\" {\ncapabilities=[\"read\"]\n}\n"),
];

#[test]
#[ignore = "needs terraform"]
fn formatting_and_fixing_leave_the_plan_empty() {
    let dir = TestDir::new(&EMBEDDED);
    dir.write("main.tf", ROOT);
    let applied = TERRAFORM.run(&dir, &["apply", "-auto-approve"], "");
    assert_eq!(applied.status, Some(0), "{}", applied.err);
    let plan_status = || TERRAFORM.run(&dir, &["plan", "-detailed-exitcode"], "").status;

    let mut hook = vec!["check", "--fix", "--affected", "--force-exclude"];
    hook.extend(EMBEDDED.map(|(path, _)| path));
    for args in [vec!["fmt"], vec!["fmt", "--canonical"], vec!["check", "--fix"], hook] {
        let run = dir.rf(&args);
        assert_eq!(run.status, Some(0), "{args:?}: {}{}", run.out, run.err);
        assert_eq!(plan_status(), Some(0), "{args:?}");
    }

    // The plan does notice a file that is formatted on request.
    dir.rf(&["fmt", "files/client.hcl"]);
    assert_eq!(plan_status(), Some(2));
}

"""Writes a repository with the irregular shapes that make real ones slow to check.

- Teams start from copies of the same files, and call remote modules.
- Some variables are unused or untyped, so that fixes ask who sets them, in the whole repository.
- A platform module renders long templates, for several instances in several environments.
- Terragrunt units run a root module.
- Most files are YAML and scripts, and `.gitignore` has patterns that need regular expressions.

The same number of teams always gives the same files.
"""

import json
import pathlib
import random

ENVIRONMENTS = ["dev", "test", "stage", "prod"]
SERVICES = ["queue", "bucket", "cache", "registry", "database", "topic"]

GITIGNORE = "**/.terraform/*\n*.tfstate\n*.tfstate.*\ncrash.*.log\n*_override.tf\n*.sw[op]\n"

SETTINGS = """terraform {
  required_version = ">= 1.5"

  required_providers {
    aws = {
      source  = "hashicorp/aws"
      version = "~> 5.80"
    }
  }
}
"""

ROOT = """terraform {
  backend "s3" {}
}

provider "aws" {
  region = "eu-west-1"
}
"""

PLATFORM = """variable "stage" {
  type = string
}

variable "services" {
  type = map(object({ port = number, days = optional(number, 30) }))
}

locals {
  tags = { stage = var.stage, owner = "platform" }
}

resource "aws_ssm_parameter" "routes" {
  for_each = var.services

  name  = "/${var.stage}/${each.key}/routes"
  type  = "String"
  value = templatefile("${path.module}/routes.json.tftpl", { name = each.key, port = each.value.port })
  tags  = merge(local.tags, { service = each.key })
}

module "logs" {
  source   = "../modules/logs"
  for_each = var.services

  name = "${var.stage}-${each.key}"
  days = try(each.value.days, 7)
}
"""

LOGS = """variable "name" {
  type = string
}

variable "days" {
  type = number
}

resource "aws_cloudwatch_log_group" "this" {
  name              = var.name
  retention_in_days = var.days == 0 ? 30 : var.days
}

resource "aws_iam_policy" "writer" {
  name   = "${var.name}-writer"
  policy = <<-END
    {
      "Version": "2012-10-17",
      "Statement": [
        {
          "Effect": "Allow",
          "Action": ["logs:CreateLogStream", "logs:PutLogEvents"],
          "Resource": "${aws_cloudwatch_log_group.this.arn}:*"
        }
      ]
    }
  END
}
"""


def write(path: pathlib.Path, text: str) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text)


def variables(team: str) -> str:
    defaults = {"team": team, "stage": "dev", "contact": f"{team}@example.com", "cluster": "main"}
    return "\n".join(f'variable "{name}" {{\n  default = "{value}"\n}}\n' for name, value in defaults.items())


def service(name: str, size: int) -> str:
    return f"""# Keep the module at its latest release.
module "{name}" {{
  source = "git::https://example.com/platform/{name}.git?ref=2.1.0"

  name    = "${{var.team}}-${{var.stage}}-{name}"
  size    = {size}
  contact = var.contact
}}

resource "aws_ssm_parameter" "{name}" {{
  name  = "/${{var.team}}/{name}"
  type  = "String"
  value = module.{name}.id
}}
"""


def write_team(directory: pathlib.Path, rng: random.Random) -> None:
    write(directory / "resources/versions.tf", SETTINGS)
    write(directory / "resources/main.tf", ROOT)
    write(directory / "resources/variables.tf", variables(directory.name))
    for name in rng.sample(SERVICES, rng.randrange(1, 5)):
        write(directory / f"resources/{name}.tf", service(name, rng.choice([1, 1, rng.randrange(1000)])))

    for kind in ["Namespace", "RoleBinding", "LimitRange", "NetworkPolicy"]:
        labels = "".join(f"    example.com/label-{number}: {directory.name}\n" for number in range(12))
        write(directory / f"{kind.lower()}.yaml", f"kind: {kind}\nmetadata:\n  labels:\n{labels}")


def write_platform(root: pathlib.Path, rng: random.Random) -> None:
    write(root / "platform/main.tf", f"{SETTINGS}\n{ROOT}\n{PLATFORM}")
    write(root / "modules/logs/main.tf", f"{SETTINGS}\n{LOGS}")

    routes = [{"path": f"/items/{number}", "methods": ["GET"], "limits": {"burst": number}} for number in range(150)]
    write(root / "platform/routes.json.tftpl", json.dumps({"host": "${name}:${port}", "routes": routes}, indent=2))

    for stage in ENVIRONMENTS:
        ports = "".join(f"  {name} = {{ port = {rng.randrange(8000, 8004)} }}\n" for name in SERVICES)
        values = f'stage = "{stage}"\nservices = {{\n{ports}}}\n'
        write(root / f"platform/env/{stage}.tfvars", values)
        write(root / f"live/{stage}/terragrunt.hcl", f'terraform {{\n  source = "../..//platform"\n}}\n\ninputs = {{\n{values}}}\n')

    write(root / "scripts/plan.sh", 'export TF_VAR_stage="$1"\nterraform plan -var-file="env/$1.tfvars"\n')


def write_repository(root: pathlib.Path, teams: int) -> pathlib.Path:
    """Writes the files, and returns the path of one in the module of a team."""
    rng = random.Random(1)
    write(root / ".gitignore", GITIGNORE)
    write_platform(root, rng)
    for number in range(teams):
        write_team(root / f"teams/team-{number}", rng)
    return root / "teams/team-0/resources/main.tf"

//! Code that is only right because of something else in its repository. Each test also shows that it is
//! reported without that.

use super::fixes::fixed;
use crate::helpers::program::TestDir;

/// Returns the paths of the files in which `lint` is reported.
fn reported(lint: &str, files: &[(&str, &str)]) -> Vec<String> {
    let out = TestDir::new(files).rf(&["lint", "--select", lint, "--format", "concise"]).out;
    out.lines().map(|line| line.split(':').next().unwrap().to_owned()).collect()
}

/// Checks that `lint` reports `files`, and that each one of the further files alone prevents this.
#[track_caller]
fn assert_refuted(lint: &str, files: &[(&str, &str)], evidence: &[(&str, &str)]) {
    assert_ne!(reported(lint, files), [""; 0], "{files:?}");
    for file in evidence {
        assert_eq!(reported(lint, &[files, &[*file]].concat()), [""; 0], "{file:?}");
    }
}

#[test]
fn scripts_set_variables() {
    let scripts = [
        (".github/workflows/plan.yml", "env:\n  TF_VAR_size: small\n"),
        (".envrc", "export TF_VAR_size=small\n"),
        ("Makefile", "plan:\n\tterraform plan -var 'size=small'\n"),
    ];

    let root = "variable \"size\" {\n  default = \"unset\"\n}\noutput \"o\" {\n  value = { small = 1 }[var.size]\n}\n";
    assert_refuted("invalid-index", &[("main.tf", root)], &scripts);

    let unit = "terraform {\n  source = \"../m\"\n}\n";
    let files = [
        ("m/main.tf", "variable \"size\" {}\n"),
        ("live/terragrunt.hcl", unit),
        ("other.sh", "export TF_VAR_sizes=1\n"),
    ];
    assert_refuted("missing-argument", &files, &scripts);
    assert_refuted("missing-argument", &files, &[("live/.secret.auto.tfvars", "size = 1\n")]);
}

#[test]
fn settings_of_a_backend_are_not_inputs() {
    let main =
        "terraform {\n  backend \"s3\" {}\n}\nvariable \"region\" {}\nvariable \"size\" {}\n";
    for (name, text, is_reported) in [
        ("state.tfvars", "bucket = \"a\"\nregion = \"b\"\n", false),
        ("live.tfvars.json", "{\"key\": \"a\"}", false),
        ("live.tfvars", "bucket = \"a\"\nregion = \"b\"\nsize = 1\n", true),
        ("backend.tfvars", "region = \"b\"\nsise = 1\n", true),
        ("terraform.tfvars", "bucket = \"a\"\nkey = \"b\"\n", true),
    ] {
        let found = reported("unknown-argument", &[("main.tf", main), (name, text)]);
        assert_eq!(!found.is_empty(), is_reported, "{name}: {text}");
    }
}

#[test]
fn builds_create_what_git_ignores() {
    let evidence = [(".gitignore", "*.zip\n"), ("m/.gitignore", "/out\n")];
    let read = |path: &str| format!("output \"o\" {{\n  value = filemd5(\"{path}\")\n}}\n");
    let call = "module \"m\" {\n  source = \"./m\"\n}\n";

    assert_refuted("missing-file", &[("m/main.tf", &read("${path.module}/out/a.zip"))], &evidence);
    assert_refuted(
        "missing-file",
        &[("m/main.tf", &read("m/out/a.zip")), ("main.tf", call)],
        &evidence,
    );
    assert_refuted(
        "missing-file",
        &[("m/terragrunt.hcl", "inputs = { a = file(\"out/a.zip\") }\n")],
        &evidence,
    );
}

#[test]
fn init_creates_the_packages_of_remote_calls() {
    let call = "module \"net\" {\n  source = \"./.terraform/modules/lib/net\"\n}\n";
    let remote = "module \"lib\" {\n  source = \"a/b/c\"\n}\n";
    assert_refuted("invalid-source", &[("main.tf", call)], &[("lib.tf", remote)]);
}

#[test]
fn opentofu_evaluates_the_settings_of_a_backend() {
    let main = "locals {\n  a = \"a\"\n}\nterraform {\n  backend \"local\" {\n    path = local.a\n  }\n}\n";
    let evidence = [
        (".opentofu-version", "1.11.5\n"),
        (".tool-versions", "opentofu 1.11.5\n"),
        (
            "stack/.terraform.lock.hcl",
            "provider \"registry.opentofu.org/hashicorp/null\" {\n  version = \"3.2.1\"\n}\n",
        ),
    ];
    assert_refuted("non-constant-value", &[("stack/main.tf", main)], &evidence);
}

#[test]
fn roots_constrain_the_modules_that_they_reach() {
    const LINTS: &str = "unpinned-provider,missing-required-version";
    let pins = "terraform {\n  required_version = \">= 1.5\"\n  required_providers {\n    \
        tls = { source = \"hashicorp/tls\", version = \"~> 4.0\" }\n  }\n}\n";
    let call = |name: &str| format!("module \"m\" {{\n  source = \"../{name}\"\n}}\n");
    let (to_middle, to_leaf) = (call("middle"), call("leaf"));
    let files = [
        ("leaf/main.tf", "provider \"tls\" {}\n"),
        ("middle/main.tf", &to_leaf),
        ("root/main.tf", &to_middle),
    ];
    assert_refuted(LINTS, &files, &[("root/versions.tf", pins)]);

    let for_all = "[lints]\nunpinned-provider = { modules = \"all\" }\nmissing-required-version = { modules = \"all\" }\n";
    for (other, count) in [
        (("second/main.tf", &*to_leaf), 2),
        (("leaf/backend.tf", "terraform {\n  backend \"local\" {}\n}\n"), 2),
        (("live/terragrunt.hcl", "terraform {\n  source = \"../leaf\"\n}\n"), 2),
        (("rf-lint.toml", for_all), 3),
    ] {
        let all = [&files[..], &[("root/versions.tf", pins), other]].concat();
        assert_eq!(reported(LINTS, &all).len(), count, "{other:?}");
    }
}

#[test]
fn a_similar_name_in_terragrunt_has_to_fit() {
    let site = "locals {\n  zone = \"a\"\n  names = [\"a\"]\n}\n";
    let module = "output \"id\" {\n  value = \"a\"\n}\n";
    let start = "locals {\n  site = read_terragrunt_config(\"../site.hcl\")\n}\n\
        dependency \"db\" {\n  config_path = \"../db\"\n}\n";
    for (value, expected) in [
        ("local.site.locals.zones[0]", "zones[0]"),
        ("local.site.locals.zones.first", "zones.first"),
        ("concat(local.site.locals.zones, [])", "zones, []"),
        ("upper(local.site.locals.name)", "name)"),
        ("[for id in dependency.db.outputs.ids : id]", "outputs.ids"),
        ("upper(local.site.locals.zones)", "zone)"),
        ("local.site.locals.name[0]", "names[0]"),
        ("dependency.db.outputs.ids", "outputs.id }"),
    ] {
        let unit = format!("{start}inputs = {{ a = {value} }}\n");
        let files = [
            ("app/terragrunt.hcl", &*unit),
            ("site.hcl", site),
            ("db/terragrunt.hcl", ""),
            ("db/main.tf", module),
        ];
        let after = fixed("correctness", &files);
        assert!(after.contains(expected), "{after}");
    }
}

//! Calls of modules that `terraform get` has installed.

use crate::helpers::program::{TestDir, finish};
use indoc::{formatdoc, indoc};

const MODULE: &str = indoc! {r#"
    variable "name" {}

    output "id" {
      value = var.name
    }
"#};

/// Returns a root module that calls `a/b/c`, of which version 1.4.2 is installed in `data_directory`.
fn root(data_directory: &str, version: &str, arguments: &str) -> TestDir {
    let call = formatdoc! {r#"
        module "m" {{
          source = "a/b/c"
          version = "{version}"
          {arguments}
        }}
    "#};
    let record = serde_json::json!({
        "Key": "m",
        "Source": "registry.terraform.io/a/b/c",
        "Version": "1.4.2",
        "Dir": format!("{data_directory}/modules/m"),
    });
    let manifest = serde_json::json!({ "Modules": [record] });
    let dir = TestDir::new(&[("main.tf", &call)]);
    dir.write(&format!("{data_directory}/modules/modules.json"), manifest.to_string());
    dir.write(&format!("{data_directory}/modules/m/main.tf"), MODULE);
    dir
}

fn assert_call_is_not_checked(dir: &TestDir) {
    let run = dir.rf(&["lint", "--format", "json"]).status(0);
    assert!(run.out.contains(r#""kind":"module-call""#), "{run:#?}");
}

#[test]
fn a_version_that_the_call_no_longer_allows_is_not_used() {
    assert_call_is_not_checked(&root(".terraform", "~> 2.0", "size = 2"));
}

#[test]
fn a_broken_manifest_causes_no_errors() {
    let dir = root(".terraform", "~> 1.4", "size = 2");
    dir.write(".terraform/modules/modules.json", "{\"Modules\": [");
    assert_call_is_not_checked(&dir);
}

#[test]
fn tf_data_dir_names_the_directory_of_the_manifest() {
    let dir = root(".data", "~> 1.4", "");
    dir.rf(&["lint", "main.tf"]).status(0);
    let run = finish(dir.command(&["lint", "main.tf"]).env("TF_DATA_DIR", ".data"), b"").status(1);
    assert!(run.out.contains("missing-argument"), "{run:#?}");
}

//! The diagnostics in a file that Terragrunt units include.

use super::client::Client;
use indoc::indoc;

const SHARED: &str = indoc! {r#"
    dependency "db" {
      config_path = "../db"
    }

    inputs = {
      address = dependency.db.outputs.host
    }
"#};

const UNIT: &str = indoc! {r#"
    include "app" {
      path = "../_common/app.hcl"
    }
"#};

const APP: &str = indoc! {r#"
    variable "address" {
      type    = string
      default = "localhost"
    }
"#};

const OUTPUTS: &str = indoc! {r#"
    output "host" {
      value = "db.test"
    }
"#};

/// Starts a server for two valid units, and opens their shared file.
fn open_shared_file() -> Client {
    let mut client = Client::new(&[
        ("_common/app.hcl", SHARED),
        ("app/terragrunt.hcl", UNIT),
        ("app/variables.tf", APP),
        ("db/terragrunt.hcl", ""),
        ("db/outputs.tf", OUTPUTS),
    ]);
    client.open_file("_common/app.hcl");
    assert_eq!(client.lints("_common/app.hcl"), [""; 0]);
    client
}

/// Returns the lints of `rf lint` in the shared file, once `text` is saved as the file `name`.
fn lints_of_full_run(client: &Client, name: &str, text: &str) -> Vec<String> {
    client.dir.write(name, text);
    let output = client.dir.rf(&["lint", "--format", "concise"]);

    let lines = output.out.lines().filter(|line| line.starts_with("_common/app.hcl"));
    lines.filter_map(|line| Some(line.split(['[', ']']).nth(1)?.to_owned())).collect()
}

#[test]
fn an_edit_gives_a_shared_file_the_diagnostics_of_a_full_run() {
    for (name, text, old, new, lint) in [
        ("_common/app.hcl", SHARED, "outputs.host", "outputs.hots", "unknown-symbol"),
        ("_common/app.hcl", SHARED, "address", "adress", "unknown-argument"),
        ("_common/app.hcl", SHARED, "../db", "../database", "invalid-source"),
        ("db/outputs.tf", OUTPUTS, "host", "hostname", "unknown-symbol"),
        ("db/outputs.tf", OUTPUTS, "\"db.test\"", "[\"db.test\"]", "wrong-type"),
        ("app/variables.tf", APP, "address", "addresses", "unknown-argument"),
    ] {
        let mut client = open_shared_file();
        if name != "_common/app.hcl" {
            client.open_file(name);
        }

        let start = text.find(old).unwrap();
        client.edit(name, start..start + old.len(), new);
        assert_eq!(client.lints("_common/app.hcl"), [lint], "{new}");
        assert_eq!(lints_of_full_run(&client, name, &text.replacen(old, new, 1)), [lint], "{new}");

        client.edit(name, start..start + new.len(), old);
        assert_eq!(client.lints("_common/app.hcl"), [""; 0], "{new}");
    }
}

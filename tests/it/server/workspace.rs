//! Changes on the disk that the client does not report.

use super::client::Client;
use std::thread::sleep;
use std::time::Duration;

/// Waits until the server reports these lints for a file.
fn wait_for(client: &mut Client, name: &str, lints: &[&str]) {
    for _ in 0..300 {
        if client.lints(name) == lints {
            return;
        }
        sleep(Duration::from_millis(50));
    }
    assert_eq!(client.lints(name), lints);
}

const MAIN: &str = "output \"o\" {\n  value = local.a\n}\n";

#[test]
fn created_changed_and_removed_files_are_noticed() {
    let mut client = Client::new(&[("main.tf", MAIN)]);
    client.open_file("main.tf");
    wait_for(&mut client, "main.tf", &["unknown-symbol"]);
    for (text, lints) in
        [("locals { a = 1 }", &[][..]), ("", &["unknown-symbol"]), ("locals { a = 2 }", &[])]
    {
        client.dir.write("more.tf", text);
        wait_for(&mut client, "main.tf", lints);
    }
    std::fs::remove_file(client.dir.path("more.tf")).unwrap();
    wait_for(&mut client, "main.tf", &["unknown-symbol"]);
}

#[test]
fn invalid_configuration_affects_only_its_own_files() {
    let mut client =
        Client::new(&[("a/main.tf", MAIN), ("b/main.tf", MAIN), ("b/rf-lint.toml", "[")]);
    client.open_file("a/main.tf");
    client.open_file("b/main.tf");
    assert_eq!(client.lints("a/main.tf"), ["unknown-symbol"]);
    assert_eq!(client.lints("b/main.tf"), [""; 0]);
    let warnings = client
        .received
        .iter()
        .filter(|message| message.to_string().contains("rf-lint.toml` is invalid"));
    assert_eq!(warnings.count(), 1);
    client.dir.write("b/rf-lint.toml", "");
    wait_for(&mut client, "b/main.tf", &["unknown-symbol"]);
}

//! Checks that the tests reuse the build of the program, and that the lock file keeps it small.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;
use std::process::Command;

/// Returns the output of a command of cargo for this package.
fn cargo(args: &[&str]) -> String {
    let output = Command::new(env!("CARGO"))
        .args(args)
        .args(["--locked", "--offline", "--color=never"])
        .current_dir(env!("CARGO_MANIFEST_DIR"))
        .output()
        .expect("cargo runs");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).expect("it is UTF-8")
}

#[test]
#[cfg_attr(
    all(windows, target_env = "gnu"),
    ignore = "this target is tested in Wine, which cannot run the host's cargo"
)]
fn the_tests_do_not_compile_the_library_again() {
    // A crate can be built twice, for the program and for a macro. Its depth tells the two apart.
    let crates_with_features = |edges| -> BTreeSet<String> {
        let tree = cargo(&[
            "tree",
            "--edges",
            edges,
            "--no-dedupe",
            "--prefix=depth",
            "--format= {p} {f}",
        ]);
        tree.lines().map(str::to_owned).collect()
    };
    let [for_program, for_tests] = ["normal,build", "normal,build,dev"].map(crates_with_features);

    let changed: Vec<_> = for_program.difference(&for_tests).collect();
    assert!(
        changed.is_empty(),
        "a dev-dependency adds features to these; add them to `Cargo.toml`: {changed:#?}"
    );
    assert_eq!(read_toml("Cargo.toml")["profile"].get("test"), None);
}

/// Later versions bring tables for international domain names, which the URLs of files do not need. A pin in
/// `Cargo.toml` would take these tables from all users of the library.
#[test]
fn only_the_lock_file_selects_the_small_idna_adapter() {
    let lock = read_toml("Cargo.lock");
    let packages = lock["package"].as_array().unwrap();
    let adapter = packages.iter().find(|package| package["name"].as_str() == Some("idna_adapter"));

    let version = adapter.unwrap()["version"].as_str();
    assert_eq!(version, Some("1.0.0"), "run `cargo update idna_adapter --precise 1.0.0`");
    assert!(!format!("{:?}", read_toml("Cargo.toml")).contains("idna_adapter"));
}

/// Reads a TOML file of the package.
fn read_toml(name: &str) -> toml::Table {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(name);
    fs::read_to_string(path).expect("it is there").parse().expect("it is TOML")
}

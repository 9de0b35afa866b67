//! A fact about a whole module is reported at its first place, but a suppression or a baseline entry at any place hides it.

use crate::helpers::program::TestDir;

const PROVIDER: &str = "provider \"google\" {}\n";
const ACCOUNTS: &str = "locals {\n  NAME = yamldecode(file(\"accounts.yaml\"))\n}\n";
const OUTPUT: &str = "output \"NAME\" {\n  value = var.NAME\n}\n";

/// A lint, the extension of the files, and the text of a file that is a place for its fact. Each file has its own `NAME`.
const FACTS: [(&str, &str, &str); 6] = [
    ("unpinned-provider", "tf", "resource \"random_pet\" \"NAME\" {}\n"),
    ("missing-required-version", "tf", PROVIDER),
    ("nonstandard-layout", "tf", "locals {\n  NAME = 1\n}\n"),
    ("lost-leading-zero", "tf", ACCOUNTS),
    ("unknown-symbol", "tf", OUTPUT),
    ("missing-manifest", "rf.hcl", "concept \"NAME\" {}\n"),
];

/// Calls `check` for each fact with its lint, a repository with one place, and the path of that place. After that, an
/// earlier file gets a place too, which must not bring the fact back.
fn assert_stays_hidden(hide: impl Fn(&str, &TestDir, &str)) {
    for (lint, extension, text) in FACTS {
        let path = format!("later.{extension}");
        let later = text.replace("NAME", "later");
        let dir = TestDir::new(&[(&path, &later), ("accounts.yaml", "shop: 012345678901\n")]);
        let check = |flags: &[&str]| {
            let selection = format!("--select={lint},unused-allow");
            dir.rf(&[&["lint", &selection, "-D", lint, "-D", "unused-allow"], flags].concat())
        };
        check(&[]).status(1);

        hide(lint, &dir, &path);
        let hidden = dir.read(&path);
        dir.write(&format!("earlier.{extension}"), text.replace("NAME", "earlier"));

        check(&[]).status(0);
        check(&[&format!("earlier.{extension}")]).status(0);
        check(&["--fix", "--prune-baseline"]).status(0);
        check(&[]).status(0);
        assert_eq!(dir.read(&path), hidden, "{lint}");
    }
}

#[test]
fn a_suppression_survives_an_earlier_file() {
    assert_stays_hidden(|lint, dir, path| {
        dir.write(path, format!("# rf-lint: allow-file({lint}) on purpose\n{}", dir.read(path)));
    });
}

#[test]
fn a_baseline_entry_survives_an_earlier_file() {
    assert_stays_hidden(|lint, dir, _| {
        dir.rf(&["lint", "--select", lint, "--write-baseline"]).status(0);
    });
}

#[test]
fn a_suppression_applies_to_a_later_block_of_the_same_file() {
    let text = format!(
        "resource \"random_pet\" \"a\" {{}}\n\n# rf-lint: allow(unpinned-provider)\nresource \"random_id\" \"b\" {{}}\n\n{PROVIDER}"
    );
    let dir = TestDir::new(&[("main.tf", &text)]);

    let run = dir.rf(&["lint", "--select=unpinned-provider,unused-allow", "--format=concise"]);
    assert_eq!(run.out.lines().count(), 1, "{}", run.out);
    run.out_contains(&["provider `google`"]);
}

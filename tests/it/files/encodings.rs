//! Comments that are not UTF-8 keep their bytes.

use crate::helpers::program::TestDir;
use indoc::formatdoc;
use proptest::prelude::*;
use serde_json::Value;
use std::fs::{self, File};

/// Returns a file with `comment` in all kinds of comments around an attribute.
fn file(comment: &[u8], attribute: &str) -> Vec<u8> {
    let parts: [&[u8]; _] = [
        b"# ",
        comment,
        b"\n/* ",
        comment,
        b" */\n",
        attribute.as_bytes(),
        b" // ",
        comment,
        b"\n",
    ];
    parts.concat()
}

/// Returns the output of `rf` with the file `name` on standard input.
fn output(dir: &TestDir, name: &str, args: &[&str]) -> Vec<u8> {
    dir.command(args).stdin(File::open(dir.path(name)).unwrap()).output().unwrap().stdout
}

#[test]
fn latin1_comments_are_kept_by_all_commands() {
    let file = |attribute| file(b"Gr\xf6\xdfe", attribute);
    for name in ["a.tfvars", "a.hcl", "a.pkrvars.hcl"] {
        for (args, after) in [(&["fmt"][..], "a = [1].0"), (&["lint", "--fix"], "a=[1][0]")] {
            let dir = TestDir::new(&[]);
            dir.write(name, file("a=[1].0"));
            let piped = [args, &["--stdin-filename", name]].concat();
            assert_eq!(output(&dir, name, &piped), file(after));
            let line = [b"+", after.as_bytes(), b" // Gr\xf6\xdfe\n"].concat();
            assert!(output(&dir, name, &[args[0], "--diff"]).ends_with(&line));
            dir.rf(args).status(0);
            assert_eq!(fs::read(dir.path(name)).unwrap(), file(after));
            assert_eq!(output(&dir, name, &piped), file(after));
            assert_eq!(output(&dir, name, &["fmt", "-"])[..7], *b"# Gr\xf6\xdfe");
        }
    }
}

#[test]
fn reports_have_the_offsets_of_the_file() {
    let dir = TestDir::new(&[]);
    dir.write("a.hcl", b"a = /* \xf6\xdf */ b.0\n");
    assert!(dir.rf(&["lint"]).out.contains("/* \u{fffd}\u{fffd} */"));
    let report: Value = serde_json::from_str(&dir.rf(&["lint", "--format", "json"]).out).unwrap();
    let found = &report["diagnostics"][0];
    assert_eq!(found["span"]["start"]["column"], 15);
    assert_eq!(found["span"]["start"]["offset"], 14);
    assert_eq!(found["fix"]["edits"][0]["end"], 16);
    assert!(dir.rf(&["lint", "--format", "sarif"]).out.contains("\"byteOffset\":14,"));
}

#[test]
fn values_json_and_rootform_must_be_utf8() {
    for (name, bytes) in [
        ("a.tf", &b"a = \"# \xf6\"\n"[..]),
        ("a.tf", b"a = <<E\n# \xf6\nE\n"),
        ("a.tf.json", b"{\"//\": \"\xf6\"}"),
        ("a.rf.hcl", b"# \xf6\n"),
    ] {
        let dir = TestDir::new(&[]);
        dir.write(name, bytes);
        dir.rf(&["lint"]).status(4).err_contains(&["invalid UTF-8"]);
    }
}

#[test]
fn data_files_and_templates_must_be_utf8() {
    let output = |call: &str| {
        formatdoc! {r#"
            output "a" {{
              value = {call}
            }}
        "#}
    };
    let inputs = |call: &str| format!("inputs = {{ a = {call} }}\n");

    for bytes in [&b"\xff\xfea\0:\0"[..], b"a: caf\xe9\n", b"# caf\xe9\na: 1\n"] {
        for call in ["yamldecode(file(\"a.yaml\"))", "templatefile(\"a.yaml\", {})"] {
            for (name, text) in [("main.tf", output(call)), ("terragrunt.hcl", inputs(call))] {
                let dir = TestDir::new(&[(name, &text)]);
                dir.write("a.yaml", bytes);

                let report = dir.rf(&["lint", "--format", "concise"]).out;
                let message = "expected UTF-8 in `a.yaml`, found another encoding";
                assert!(report.contains(message), "{name}: {call}: {report}");
            }
        }
    }

    // A hash takes any bytes.
    let dir = TestDir::new(&[("main.tf", &output("filemd5(\"a.yaml\")"))]);
    dir.write("a.yaml", b"\xff\xfea\0");
    dir.rf(&["lint", "--select", "invalid-call"]).out("");
}

#[test]
fn private_use_characters_are_kept() {
    for text in ["a=1 # \u{eff6}\n", "a=\"\u{eff6}\" # \u{eff6}\n"] {
        let dir = TestDir::new(&[("a.hcl", text)]);
        dir.rf(&["fmt"]).status(0);
        assert_eq!(dir.read("a.hcl"), text.replace('=', " = "));
    }
}

proptest! {
    #![proptest_config(crate::helpers::properties::config())]

    #[test]
    fn any_bytes_in_comments_are_kept(
        comment in prop::collection::vec(prop_oneof![Just(0xee), Just(0xbe), 0x60_u8..], 1..16),
    ) {
        let dir = TestDir::new(&[]);
        dir.write("a.tf", file(&comment, "a=1"));
        dir.rf(&["fmt"]).status(0);
        prop_assert_eq!(fs::read(dir.path("a.tf")).unwrap(), file(&comment, "a = 1"));
    }
}

/// `>>` in Windows PowerShell 5.1 appends UTF-16 to any file.
#[test]
fn appended_utf_16_is_named_as_the_cause() {
    for (path, first_line, appended) in
        [("prod.tfvars", "size = 2\r\n", "region = \"north\"\r\n"), ("a.hcl", "a = 1\n", "b = 2\n")]
    {
        let wide: String = appended.chars().flat_map(|letter| [letter, '\0']).collect();
        let dir = TestDir::new(&[(path, &format!("{first_line}{wide}"))]);
        let run = dir.rf(&["lint"]).status(1);
        assert!(run.out.contains("this looks like UTF-16"), "{}", run.out);
    }
}

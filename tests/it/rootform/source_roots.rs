//! Integration tests of source roots: references between files and roots, files outside the
//! selection, manifests, configured dialects, and fixes that affect other files.

use crate::helpers::program::TestDir;
use indoc::{formatdoc, indoc};

const DIALECT: &str = indoc! {r#"
    dialect "acme" {
      version = "0.1.0"

      provider "acme/net" {
        version = ">= 1.0.0"
      }
    }
"#};
const VOCABULARY: &str = indoc! {r#"
    concept "subnet" {
      description = "A subnet."
    }
"#};
const RULES: &str = indoc! {r#"
    rule "net" {
      match {
        type = "acme_subnet"
      }

      as = concept.subnet
    }
"#};
const PACK: &str = indoc! {r#"
    policy_pack "base" {
      version = "0.1.0"
    }
"#};

fn policy(rule: &str) -> String {
    formatdoc! {r#"
        policy "one" {{
          target {{
            rules = [{rule}]
          }}

          assert  = true
          message = "Why."
        }}
    "#}
}

/// Creates a dialect in `acme/` and a policy pack in `base/` without any diagnostics.
fn dir() -> TestDir {
    TestDir::new(&[
        ("acme/dialect.rf.hcl", DIALECT),
        ("acme/vocabulary.rf.hcl", VOCABULARY),
        ("acme/net/rules.rf.hcl", RULES),
        ("base/pack.rf.hcl", PACK),
        ("base/policies.rf.hcl", &policy("acme.rule.net")),
    ])
}

/// Returns the diagnostics of a run as `path:line:column level[name]`.
fn found(dir: &TestDir, args: &[&str]) -> Vec<String> {
    let args: Vec<&str> =
        ["lint", "-A", "suspicious", "--format", "concise"].iter().chain(args).copied().collect();
    let out = dir.rf(&args).out;
    let short = |line: &str| line.split_once(']').map(|(head, _)| format!("{head}]"));
    out.lines().filter_map(short).collect()
}

#[test]
fn checking_one_file_reads_the_whole_source_root() {
    let dir = dir();
    assert_eq!(found(&dir, &["acme/net/rules.rf.hcl"]), [""; 0]);
    assert_eq!(found(&dir, &["acme/net"]), [""; 0]);
    dir.write("acme/vocabulary.rf.hcl", VOCABULARY.replace("subnet\"", "subset\""));
    let unknown = ["acme/net/rules.rf.hcl:6:8: error[unknown-symbol]"];
    assert_eq!(found(&dir, &["acme/net/rules.rf.hcl"]), unknown);
    assert_eq!(found(&dir, &["acme/net"]), unknown);
    // Files that were not selected are not reported.
    assert_eq!(found(&dir, &["acme/dialect.rf.hcl"]), [""; 0]);
}

#[test]
fn unsaved_text_is_checked_with_its_source_root() {
    let dir = dir();
    let file = "acme/net/rules.rf.hcl";
    let lint = ["lint", "-A", "suspicious", "--format", "concise", "--stdin-filename", file, "-"];
    dir.pipe(&lint, RULES).status(0).out("");
    let run = dir.pipe(&lint, RULES.replace("concept.subnet", "concept.subset")).status(1);
    assert!(run.out.starts_with("acme/net/rules.rf.hcl:6:8: error[unknown-symbol]"), "{}", run.out);
}

#[test]
fn missing_manifest_of_a_named_directory_is_reported_once() {
    let dir = TestDir::new(&[("a/one.rf.hcl", VOCABULARY), ("a/two.rf.hcl", RULES)]);
    assert_eq!(found(&dir, &["a"]), ["a/one.rf.hcl:1:1: error[missing-manifest]"]);
    assert_eq!(found(&dir, &[]), ["a/one.rf.hcl:1:1: error[missing-manifest]"]);
    assert_eq!(found(&dir, &["a/one.rf.hcl"]), [""; 0]);
}

#[test]
fn fix_may_cause_new_warnings_at_any_level() {
    // Without the part that is always true, the first rule matches the same resources as the
    // second.
    let rules = indoc! {r#"
        rule "all" {
          match {
            type  = "acme_subnet"
            where = source.a == 1 && true
          }

          as = concept.subnet
        }

        rule "some" {
          match {
            type  = "acme_subnet"
            where = source.a == 1
          }

          as = concept.subnet
        }
    "#};
    for (args, summary) in [
        (&[][..], "1 problem fixed, 1 warning\n"),
        (&["-D", "warnings"], "1 problem fixed, 1 error\n"),
    ] {
        let dir = dir();
        dir.write("acme/net/rules.rf.hcl", rules);
        dir.rf(&[&["lint", "--fix", "acme"], args].concat()).err_contains(&[summary]);
        assert_eq!(dir.read("acme/net/rules.rf.hcl"), rules.replace(" && true", ""));
    }
}

#[test]
fn order_of_diagnostics_does_not_depend_on_threads() {
    let dir = dir();
    for n in 0..60 {
        let rules = RULES.replace("net\"", &format!("r{n}\"")).replace("subnet\n", "gone\n");
        dir.write(&format!("acme/x{n}/rules.rf.hcl"), rules);
    }
    let one = dir.rf(&["lint", "-j", "1"]);
    assert!(one.out.matches("unknown-symbol").count() >= 60);
    for jobs in ["2", "8"] {
        assert_eq!(dir.rf(&["lint", "-j", jobs]).out, one.out);
    }
}

#[test]
fn source_root_can_have_many_files() {
    // More files than are processed in one batch, with a reference from one end to the other, and
    // another source root after them.
    let dir = dir();
    for n in 0..1100 {
        let text = formatdoc! {r#"
            concept "c{n}" {{
              description = "C."
            }}
        "#};
        dir.write(&format!("acme/many/{n:04}.rf.hcl"), text);
    }
    let rule = RULES.replace("\"net\"", "\"last\"").replace("concept.subnet", "concept.c0");
    dir.write("acme/zone/rules.rf.hcl", &rule);
    assert_eq!(found(&dir, &[]), [""; 0]);
    dir.write("acme/zone/rules.rf.hcl", rule.replace("concept.c0", "concept.none"));
    assert_eq!(found(&dir, &[]), ["acme/zone/rules.rf.hcl:6:8: error[unknown-symbol]"]);
    // The source root before them is complete before all files are processed. It includes excluded
    // files.
    std::fs::remove_dir_all(dir.path("acme/zone")).unwrap();
    dir.write("zone/dialect.rf.hcl", DIALECT.replace("\"acme\"", "\"zone\""));
    std::fs::rename(dir.path("acme/many"), dir.path("zone/many")).unwrap();
    dir.write(".gitignore", "acme/vocabulary.rf.hcl\n");
    assert_eq!(found(&dir, &[]), [""; 0]);
}

#[test]
fn ignored_files_are_read_for_their_source_root() {
    let dir = dir();
    let faulty = VOCABULARY.replace("description", "descriptio");
    // If the whole directory is ignored, the directory traversal does not visit the file at all.
    for (ignore, rule, file) in [
        (".gitignore", "vocabulary.rf.hcl\n", "acme/vocabulary.rf.hcl"),
        ("acme/.ignore", "/vocabulary.rf.hcl\n", "acme/vocabulary.rf.hcl"),
        ("acme/gen/.gitignore", "*\n", "acme/gen/vocabulary.rf.hcl"),
        (".git/info/exclude", "gen/\n", "acme/gen/vocabulary.rf.hcl"),
    ] {
        let _ = std::fs::remove_file(dir.path("acme/vocabulary.rf.hcl"));
        dir.write(ignore, rule);
        dir.write(file, &faulty);
        for paths in [&[][..], &["acme"], &["acme", "base"], &["acme/net"], &["base", "acme/net"]] {
            assert_eq!(found(&dir, paths), [""; 0], "{ignore} {paths:?}");
        }
        let inside = [format!("{file}:2:3: error[unknown-attribute]")];
        assert_eq!(found(&dir, &["--no-ignore"]), inside, "{ignore}");
        assert_eq!(found(&dir, &[file]), inside, "{ignore}");
        // Without the file, its definitions are missing.
        std::fs::remove_file(dir.path(file)).unwrap();
        let unknown = ["acme/net/rules.rf.hcl:6:8: error[unknown-symbol]"];
        assert_eq!(found(&dir, &[]), unknown, "{ignore}");
        std::fs::remove_file(dir.path(ignore)).unwrap();
    }
}

#[test]
fn ignored_copy_of_a_source_root_is_not_checked() {
    let dir = dir();
    dir.write(".gitignore", "dist/\n");
    dir.write("acme/dist/dialect.rf.hcl", DIALECT);
    dir.write("acme/dist/rules.rf.hcl", RULES.replace("net\"", "old\""));
    dir.write("base/policies.rf.hcl", policy("acme.rule.old"));
    let unlinked = ["base/policies.rf.hcl:3:14: error[unlinked-reference]"];
    assert_eq!(found(&dir, &[]), unlinked);
    dir.write("rf-lint.toml", "[files]\nexclude = [\"**/dist\"]\n");
    std::fs::remove_file(dir.path(".gitignore")).unwrap();
    assert_eq!(found(&dir, &[]), unlinked);
}

#[test]
fn a_directory_that_rootform_does_not_read_is_an_error() {
    let dir = TestDir::new(&[("acme/dialect.rf", DIALECT), ("acme/vocabulary.rf", VOCABULARY)]);
    let expected = [
        "acme/dialect.rf:1:1: error[missing-manifest]",
        "acme/dialect.rf:1:1: warning[legacy-file-name]",
        "acme/vocabulary.rf:1:1: warning[legacy-file-name]",
    ];
    assert_eq!(found(&dir, &[]), expected);
    dir.write("acme/net.rf.hcl", RULES);
    assert_eq!(found(&dir, &["acme/net.rf.hcl"]), [""; 0]);
    // Beside a manifest that is read, only the names in such files are missing.
    std::fs::rename(dir.path("acme/dialect.rf"), dir.path("acme/dialect.rf.hcl")).unwrap();
    let expected = [
        "acme/net.rf.hcl:6:8: error[unknown-symbol]",
        "acme/vocabulary.rf:1:1: warning[legacy-file-name]",
    ];
    assert_eq!(found(&dir, &[]), expected);
}

#[test]
fn the_presentation_of_a_dialect_is_checked_with_it() {
    let dir = dir();
    let text = "{\"format_version\": \"1\", \"rules\": {\"nett\": \"network/subnet\"}}";
    for name in ["acme/presentation.json", "acme/net/presentation.json", "base/presentation.json"] {
        dir.write(name, text);
    }
    let unknown = ["acme/presentation.json:1:35: error[invalid-presentation]"];
    assert_eq!(found(&dir, &[]), unknown);
    assert_eq!(found(&dir, &["acme/presentation.json"]), unknown);
    assert_eq!(found(&dir, &["acme/dialect.rf.hcl"]), [""; 0]);
    dir.rf(&["fmt", "--check"]).status(0);
    dir.rf(&["lint", "-A", "suspicious", "--fix", "--unsafe-fixes"]).status(0);
    assert_eq!(dir.read("acme/presentation.json"), text.replace("nett", "net"));
}

#[test]
fn unreadable_file_belongs_to_its_source_root() {
    for file in [
        "acme/vocabulary.rf.hcl",
        "acme/net/rules.rf.hcl",
        "acme/dialect.rf.hcl",
        "base/pack.rf.hcl",
    ] {
        let dir = dir();
        dir.write("rf-lint.toml", "[link]\ncomplete = true\n");
        dir.write(file, b"\xff\xfe");

        // Whatever the file defines is not reported as missing.
        let unchecked = [format!("{file}:1:1: error[unchecked-file]")];
        assert_eq!(found(&dir, &["."]), unchecked);
        assert_eq!(found(&dir, &["acme", "base"]), unchecked);

        let error = format!("error: cannot read `{file}`: invalid UTF-8");
        dir.rf(&["lint", "-A", "suspicious", "acme", "base"])
            .status(4)
            .out("")
            .err_contains(&[&error]);
    }
}

#[test]
fn reserved_dialect_name_on_standard_input_is_one_error() {
    let text = indoc! {r#"
        dialect "rf" {
          version = "0.1.0"
          provider "hashicorp/acme" {
            version = ">= 1.0.0"
          }
        }
        concept "c" {
          description = "C."
        }
        rule "r" {
          match { type = "t" }
          endpoint { attributes = ["id"] }

          identity {
            attributes = ["id"]
          }
          as = rf.concept.c
          relation {
            as       = rf.relation.x
            to       = rf.rule.r
            via      = source.a
            on_null  = "absent"
            on_empty = "absent"
          }
        }
    "#};
    TestDir::new(&[]).pipe(&["lint", "--format", "concise", "-"], text).status(1).out(
        "stdin.rf.hcl:1:9: error[reserved-owner] the dialect name `rf` is reserved for built-in \
         definitions (DIALECT_RESERVED)\n",
    );
}

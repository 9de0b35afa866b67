//! Tests of baselines, on the command line and in editors.

use crate::helpers::program::{Run, TestDir};
use crate::server::client::Client;
use indoc::{formatdoc, indoc};
use serde_json::json;

const FILE: &str = "rf-baseline.jsonl";
const WRITE: &[&str] = &["lint", "--write-baseline"];
const OLD: &str = indoc! {"
    b x {
    c={k=1,k=2}
    }
"};

/// The baseline of `OLD` from before entries had subjects. Every release has to accept this text.
const VERSION_1: &str = r#"{"version":1}
{"path":"d/a.hcl","item":"b.x.c","lint":"duplicate-object-key","source":"ee0c38ea","message":"cf45b346"}
"#;

/// The baseline that is written for `OLD`. Every later release has to accept this text as well.
const WITH_SUBJECTS: &str = r#"{"version":1}
{"path":"d/a.hcl","item":"b.x.c","lint":"duplicate-object-key","source":"ee0c38ea","message":"cf45b346","subjects":["ee0c38ea"]}
"#;

fn lint(dir: &TestDir) -> Run {
    dir.rf(&["lint", "-D", "warnings", "--format", "concise"])
}

#[test]
fn version_1_is_written_and_read() {
    let dir = TestDir::new(&[("d/a.hcl", OLD)]);
    dir.rf(WRITE).status(0).out("");
    assert_eq!(dir.read(FILE), WITH_SUBJECTS);
    for (old, new) in
        [("\n", "\r\n\r\n"), ("}", ",\"later\":1}"), ("message\":\"", "message\":\"0")]
    {
        for baseline in [VERSION_1, WITH_SUBJECTS] {
            dir.write(FILE, baseline.replace(old, new));
            lint(&dir).status(0).err_contains(&["baseline: 1 hidden"]);
        }
    }
    dir.pipe(&["lint", "--stdin-filename", "d/a.hcl"], OLD).out("");
    crate::helpers::program::finish(
        dir.command(&["lint", "a.hcl"]).current_dir(dir.path("d")),
        b"",
    )
    .status(0)
    .out("");
    dir.rf(&["lint", "--no-baseline", "-D", "warnings"]).status(1);
    dir.pipe(&["lint", "--write-baseline", "-"], OLD).status(2);
}

#[test]
fn an_entry_still_applies_after_its_message_was_reworded() {
    let job = indoc! {r#"
        job "a" {
          group "a" {
            task "a" {
              driver = "docker"
              resources {
                network {}
              }
            }
          }
        }
    "#};
    let baseline = indoc! {r#"
        {"version":1}
        {"path":"a.nomad.hcl","item":"job.a.group.a.task.a.resources.network","lint":"deprecated-block","source":"521886c5","message":"ec6f9746","subjects":["811c9dc5"]}
    "#};
    let dir = TestDir::new(&[("a.nomad.hcl", job), (FILE, baseline)]);
    lint(&dir).status(0).err_contains(&["baseline: 1 hidden"]);
}

#[test]
fn only_the_new_mistake_is_reported_after_formatting() {
    let dir = TestDir::new(&[
        (
            "a.tf",
            indoc! {"
                variable v {}
                output o {
                value=[
                var.a,
                var.b]
                }
            "},
        ),
        ("b.tf.json", r#"{"variable":[{"w":{}}]}"#),
    ]);
    dir.rf(WRITE).status(0);
    assert!(dir.read(FILE).contains("\"variable.w\""));
    dir.rf(&["fmt"]).status(0);
    let text = dir.read("a.tf");
    for new in ["var.new,\nvar.a", "var.new"] {
        dir.write("a.tf", format!("\n\n{}", text.replace("var.a", new)));
        let out = lint(&dir).status(1).out;
        assert!(out.lines().count() == 1 && out.contains("new`"), "{out}");
    }
}

#[test]
fn diagnostics_about_a_module_can_move_to_another_block() {
    let dir = TestDir::new(&[("a.tf", "resource \"x_y\" \"a\" {}\n")]);
    dir.rf(WRITE).status(0);
    dir.write("a.tf", format!("resource \"x_y\" \"b\" {{}}\n{}", dir.read("a.tf")));
    lint(&dir).status(0).err_contains(&["1 hidden"]);
}

#[test]
fn an_entry_hides_one_diagnostic() {
    let dir = TestDir::new(&[("d/a.hcl", &OLD.replace("k=2", "k=2,k=3")), (FILE, VERSION_1)]);
    assert_eq!(lint(&dir).out.lines().count(), 1);
}

#[test]
fn only_fixed_entries_are_removed() {
    let dir = TestDir::new(&[("d/a.hcl", OLD), ("b.hcl", OLD), ("c.hcl", OLD)]);
    dir.rf(WRITE).status(0);
    let all = dir.read(FILE);
    dir.write("b.hcl", "a = [");
    dir.rf(WRITE).status(1);
    dir.write("b.hcl", "");
    dir.rf(&["lint", "--write-baseline", "--select", "legacy-index"]).status(0);
    std::fs::remove_file(dir.path("c.hcl")).unwrap();
    dir.rf(&["lint", "--write-baseline", "d"]).status(0);
    assert_eq!(dir.read(FILE), all);
    lint(&dir).status(0).err_contains(&["1 hidden, 2 no longer needed"]);
    dir.rf(WRITE).status(0);
    assert_eq!(dir.read(FILE), WITH_SUBJECTS);
}

#[test]
fn an_entry_still_applies_once_its_value_is_not_secret() {
    let caller = "module \"m\" {\n  source = \"./m\"\n  size   = true ? 1 : 2\n}\n";
    let variable = |sensitive| format!("variable \"size\" {{ sensitive = {sensitive} }}\n");
    let dir = TestDir::new(&[("main.tf", caller), ("m/main.tf", &variable(true))]);
    assert!(lint(&dir).out.contains("in a sensitive value"));
    dir.rf(WRITE).status(0);

    dir.write("m/main.tf", variable(false));
    lint(&dir).status(0).out("");
}

#[test]
fn entries_do_not_depend_on_sensitive_values() {
    let schema = indoc! {r#"
        body {
          attribute "a" {
            type = number
            sensitive = true
          }
        }
    "#};
    let [one, other] = ["one", "other"].map(|secret| {
        let text = formatdoc! {r#"
            # rf-lint: schema(s.schema.hcl)
            a = "{secret}"
        "#};
        let dir = TestDir::new(&[("a.hcl", &text), ("s.schema.hcl", schema)]);
        dir.rf(WRITE).status(0);
        dir.read(FILE)
    });
    assert!(one == other && one.contains("\"item\":\"a\""), "{one}{other}");
}

#[cfg(unix)]
#[test]
fn concurrent_runs_keep_all_entries() {
    let names: Vec<String> = (0..8).map(|index| format!("team{index}/a.hcl")).collect();
    let files: Vec<_> = names.iter().map(|name| (name.as_str(), OLD)).collect();
    let dir = TestDir::new(&files);
    let write_all = || {
        let start = |name| dir.command(&["lint", "--write-baseline", name]).spawn().unwrap();
        let runs: Vec<_> = names.iter().map(String::as_str).map(start).collect();
        for run in runs {
            let output = run.wait_with_output().unwrap();
            assert!(output.status.success(), "{output:?}");
        }
        dir.read(FILE).lines().count() - 1
    };

    assert_eq!(write_all(), names.len(), "all runs create the baseline");

    dir.write(FILE, "{\"version\":1}\n");
    assert_eq!(write_all(), names.len(), "all runs add an entry");

    for name in &names {
        dir.write(name, "a = 1\n");
    }
    assert_eq!(write_all(), 0, "all runs remove an entry");
}

#[cfg(unix)]
#[test]
#[ignore = "slow: waits for a lock"]
fn a_locked_baseline_is_left_unchanged() {
    let dir = TestDir::new(&[("a.hcl", OLD), (FILE, VERSION_1)]);
    let file = std::fs::File::open(dir.path(FILE)).unwrap();
    file.lock().unwrap();

    dir.rf(WRITE).status(4).err_contains(&["it is locked by another program"]);
    assert_eq!(dir.read(FILE), VERSION_1);
}

#[cfg(unix)]
#[test]
fn links_are_refused() {
    let dir = TestDir::new(&[("a.hcl", OLD), ("other", VERSION_1)]);
    dir.link(FILE, "other");
    dir.rf(WRITE).status(2);
    assert_eq!(dir.read("other"), VERSION_1);
}

#[test]
fn editors_follow_the_baseline() {
    let files = [("d/a.hcl", OLD), (FILE, VERSION_1)];
    let mut client = Client::with(&files, &json!({}), &json!({"diagnosticMode": "workspace"}));
    assert_eq!(client.lints("d/a.hcl"), [""; 0]);
    for (text, count) in [("broken", 1), (VERSION_1, 0)] {
        client.dir.write(FILE, text);
        let changes = json!([{"uri": client.uri(FILE), "type": 2}]);
        client.notify("workspace/didChangeWatchedFiles", json!({"changes": changes}));
        assert_eq!(client.lints("d/a.hcl").len(), count);
    }
    client.open("d/a.hcl", &format!("n = a.0\n{OLD}"));
    assert_eq!(client.lints("d/a.hcl"), ["legacy-index"]);
}

#[test]
fn an_entry_at_a_variable_hides_the_reports_at_its_values() {
    let stored = r#"{"version":1}
{"path":"main.tf","item":"variable.size","lint":"wrong-type","source":"23a0d95c","message":"3b6d5994"}
"#;
    let dir = TestDir::new(&[
        (
            "main.tf",
            indoc! {r#"
                variable "size" {
                  type = number
                }
                output "size" {
                  value = var.size
                }
            "#},
        ),
        ("env/a.tfvars", "size = \"big\"\n"),
        ("env/b.tfvars", "size = \"huge\"\n"),
    ]);
    assert_eq!(lint(&dir).status(1).out.lines().count(), 2);

    dir.write(FILE, stored);
    lint(&dir).status(0).out("").err_contains(&["baseline: 1 hidden"]);
    dir.rf(&["lint", "env"]).out("");
    dir.rf(&["lint", "--write-baseline", "main.tf"]).status(0);
    let with_failures =
        r#""3b6d5994","subjects":["811c9dc5"],"fails_in":["env/a.tfvars","env/b.tfvars"]"#;
    assert_eq!(dir.read(FILE), stored.replace(r#""3b6d5994""#, with_failures));
}

/// A file in each language, with a block named `NAME` that has a mistake.
const BLOCKS: [(&str, &str); 8] = [
    (
        "rules.rf.hcl",
        "rule \"NAME\" {\n  as = concept.pier\n\n  match {\n    type = \"harbor_dock\"\n  }\n}\n",
    ),
    (
        "rules.rf.json",
        r#"{"rule": {"NAME": {"as": "${concept.pier}", "match": {"type": "harbor_dock"}}}}"#,
    ),
    ("main.tf", "output \"NAME\" {\n  value = pier(1)\n}\n"),
    ("terragrunt.hcl", "locals {\n  NAME = local.pier\n}\n"),
    ("web.nomad.hcl", "locals {\n  NAME = var.pier\n}\n"),
    ("base.pkr.hcl", "locals {\n  NAME = var.pier\n}\n"),
    ("docker-bake.hcl", "target \"NAME\" {\n  context = PIER\n}\n"),
    ("plain.hcl", "NAME = { pier = 1, pier = 2 }\n"),
];

const DIALECT: (&str, &str) =
    ("dialect.rf.hcl", "dialect \"harbor\" {\n  version = \"0.1.0\"\n}\n");

#[test]
fn an_entry_does_not_hide_the_same_mistake_in_another_block() {
    for (path, block) in BLOCKS {
        let dir = TestDir::new(&[DIALECT, (path, &block.replace("NAME", "dock"))]);
        dir.rf(WRITE).status(0);
        lint(&dir).status(0);

        dir.write(path, block.replace("NAME", "crane"));
        let run = lint(&dir);
        assert!(run.out.contains("pier") || run.out.contains("PIER"), "{path}: {run:#?}");
    }
}

#[test]
fn a_rootform_entry_without_an_item_applies_until_it_is_rewritten() {
    let (path, block) = BLOCKS[0];
    let dir = TestDir::new(&[DIALECT, (path, &block.replace("NAME", "dock"))]);
    dir.rf(WRITE).status(0);
    let current = dir.read(FILE);

    // This is what 0.2.0 wrote.
    let old = current.replace("\"item\":\"rule.dock.as\"", "\"item\":\"\"");
    assert_ne!(old, current);
    dir.write(FILE, old);
    lint(&dir).status(0);

    // It still hides only one diagnostic.
    dir.write(path, [block.replace("NAME", "dock"), block.replace("NAME", "crane")].join("\n"));
    assert_eq!(lint(&dir).out.matches("unknown-symbol").count(), 1);

    dir.write(path, block.replace("NAME", "dock"));
    dir.rf(WRITE).status(0);
    assert_eq!(dir.read(FILE), current);
}

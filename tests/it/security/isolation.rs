//! Tests of the guarantees in `SECURITY.md` that no other test covers.

use crate::helpers::program::{EXPORT, Run, TestDir, clean_command, finish};
use indoc::{formatdoc, indoc};
use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

/// Creates a directory in which every command has something to do.
fn dir() -> TestDir {
    TestDir::new(&[
        EXPORT[0],
        EXPORT[1],
        (
            "a.rf.hcl",
            indoc! {r#"
                # rf-lint: allow(duplicate-attribute)
                concept "c"{
                description="x"
                }
            "#},
        ),
        ("b.rf.json", "{\"concept\": {\"d\": {\"description\": \"x\"}}}"),
        (
            "x.hcl",
            indoc! {r#"
                __schema = "https://example.com/s.schema.hcl"
                a=1
            "#},
        ),
        ("y.hcl", "__schema = \"s.schema.hcl\"\na=1\n"),
        (
            "s.schema.hcl",
            indoc! {r#"
                __schema = "https://hcl-schema.example/draft/2026-09/schema"

                import "far" {
                  source = "https://example.com/far.schema.hcl"
                }

                body {
                  attribute "a" {
                    type = number
                  }
                }
            "#},
        ),
        (
            "aws/versions.tf",
            indoc! {r#"
                terraform {
                  required_providers {
                    aws = { source = "hashicorp/aws", version = "~> 5.0" }
                  }
                }
            "#},
        ),
        (
            "rf-lint.toml",
            indoc! {r#"
                [files]
                include = ["**/*.hcl"]
            "#},
        ),
    ])
}

/// Commands and flags that do not write to files.
const READING: [&[&str]; 20] = [
    &["check"],
    &["check", "--diff"],
    &["environments"],
    &["migrate", "--diff"],
    &["providers"],
    &["upgrade", "--diff", "aws=6"],
    &["fmt", "--check"],
    &["fmt", "--diff"],
    &["lint"],
    &["lint", "-W", "all", "--format", "sarif"],
    &["lint", "--diff", "--unsafe-fixes"],
    &["lint", "--schema", "s.schema.hcl", "--strict-schemas"],
    &["lints"],
    &["explain", "invalid-value"],
    &["init", "--schema"],
    &["schema", "check", "s.schema.hcl"],
    &["schema", "docs", "s.schema.hcl"],
    &["schema", "infer", "y.hcl"],
    &["man"],
    &["--help"],
];

const SOURCES: &[&str] = &["a.rf.hcl", "b.rf.json", "s.schema.hcl", "x.hcl", "y.hcl"];

/// Commands that write to files, each with the names of the files and directories that it may write.
const WRITING: [(&[&str], &[&str]); 7] = [
    (&["fmt"], SOURCES),
    (&["lint", "--fix", "--unsafe-fixes"], SOURCES),
    (&["check", "--fix"], SOURCES),
    (&["upgrade", "aws=6"], &["versions.tf"]),
    (&["lint", "--report", "json=report.json"], &["report.json"]),
    (&["lint", "--write-baseline"], &["rf-baseline.jsonl"]),
    (&["providers", "--save", "export.json"], &["1.2.0.json", "\".rf"]),
];

/// Returns the system calls of a run, one per line. `calls` selects their kinds.
fn calls_of(dir: &TestDir, args: &[&str], calls: &str) -> Vec<String> {
    let log = tempfile::NamedTempFile::new().expect("there is room for a file");
    let run = clean_command("strace")
        .args(["-f", "-qq", "-s", "300", "-e", &format!("trace={calls}"), "-o"])
        .arg(log.path())
        .arg(env!("CARGO_BIN_EXE_rf"))
        .args(args)
        .current_dir(dir.path(""))
        .output()
        .expect("`strace` is installed");
    assert!(!String::from_utf8_lossy(&run.stderr).contains("strace:"), "{run:?}");

    let status = run.status.code();
    assert!(matches!(status, Some(0 | 1)), "{args:?}: {}", String::from_utf8_lossy(&run.stderr));
    let log = fs::read_to_string(log.path()).expect("strace has written it");
    // `strace` prints `???` for a thread that ends during the trace. It has not made a call.
    let calls = log.lines().filter(|line| !line.contains("???("));
    calls.map(str::to_owned).collect()
}

#[test]
#[ignore = "needs strace"]
fn no_socket_is_opened() {
    for args in READING.iter().chain(WRITING.iter().map(|(args, _)| args)) {
        let calls = calls_of(&dir(), args, "%network");
        // The signal handler uses a pair of sockets between two threads.
        let within = ["socketpair(", "recvfrom(", "sendto(", "<... "];
        let reaches_out = |call: &&String| !within.iter().any(|name| call.contains(name));
        let calls: Vec<_> = calls.iter().filter(reaches_out).collect();
        assert!(calls.is_empty(), "{args:?}: {calls:?}");
    }
}

#[test]
#[ignore = "needs strace"]
fn other_users_of_a_schema_are_only_read_for_a_rename() {
    let schema = indoc! {r#"
        body {
          attribute "max_age" {}
          attribute "debug" { deprecated = true }

          attribute "ttl" {
            deprecated  = true
            replaced_by = "max_age"
          }
        }
    "#};
    let file = |name: &str| format!("# rf-lint: schema(app.schema.hcl)\n{name} = 1\n");

    for (name, is_read) in [("max_age", false), ("debug", false), ("ttl", true)] {
        let dir = TestDir::new(&[
            ("app.schema.hcl", schema),
            ("app.hcl", &file(name)),
            ("other.hcl", &file("ttl")),
        ]);
        let calls = calls_of(&dir, &["lint", "app.hcl"], "/^open");
        assert_eq!(calls.iter().any(|call| call.contains("other.hcl")), is_read, "{name}");
    }
}

#[test]
#[ignore = "needs strace"]
fn files_are_flushed_before_they_are_renamed() {
    for (args, _) in WRITING {
        let calls = calls_of(&dir(), args, "fsync,/^rename");

        let (mut flushes, mut renames) = (0, 0);
        for call in &calls {
            flushes += usize::from(call.contains(" fsync("));
            renames += usize::from(call.contains(".rf-writing-"));
            assert!(renames <= flushes, "{args:?}: {calls:#?}");
        }
        assert!(renames > 0, "{args:?}");
    }
}

#[test]
#[ignore = "needs strace"]
fn no_other_program_is_started() {
    let kinds = "execve,execveat,fork,vfork,clone,clone3";
    for args in READING.iter().chain(WRITING.iter().map(|(args, _)| args)) {
        let calls = calls_of(&dir(), args, kinds);
        // The first call starts the program. The others can only create threads.
        let (first, others) = calls.split_first().expect("it is started");
        assert!(first.contains("execve("), "{first}");
        for call in others.iter().filter(|call| !call.contains("resumed>")) {
            assert!(call.contains("CLONE_THREAD"), "{args:?}: {call}");
        }
    }
}

/// Returns the system calls of a run that change the file system or open something for writing.
fn changes(dir: &TestDir, args: &[&str]) -> Vec<String> {
    let kinds = "open,openat,openat2,creat,rename,renameat,renameat2,unlink,unlinkat,mkdir,mkdirat,\
        rmdir,link,linkat,symlink,symlinkat,truncate,chmod,fchmodat,chown,lchown,fchownat,mknod,\
        mknodat,setxattr,utimensat,mount";
    let calls = calls_of(dir, args, kinds);
    let changes = |call: &String| {
        let opens = call.contains("open(") || call.contains("openat(") || call.contains("openat2(");
        let to_write = ["O_WRONLY", "O_RDWR", "O_CREAT", "O_TRUNC"];
        !opens || to_write.iter().any(|flag| call.contains(flag))
    };
    let quiet =
        |call: &String| ["/dev/null", "/dev/tty", "<... "].iter().any(|at| call.contains(at));
    calls.into_iter().filter(|call| changes(call) && !quiet(call)).collect()
}

/// Returns the files below a directory and their contents.
fn files(directory: &Path) -> BTreeMap<PathBuf, Vec<u8>> {
    let mut all = BTreeMap::new();
    for entry in fs::read_dir(directory).expect("it can be listed") {
        let path = entry.expect("it can be listed").path();
        if path.is_dir() {
            all.extend(files(&path));
        } else {
            let content = fs::read(&path).expect("it can be read");
            all.insert(path, content);
        }
    }
    all
}

#[test]
#[ignore = "needs strace"]
fn reading_commands_write_nothing() {
    for args in READING {
        let dir = dir();
        let before = files(&dir.path(""));
        let status = dir.rf(args).status;
        assert!(matches!(status, Some(0 | 1)), "{args:?}");
        assert_eq!(files(&dir.path("")), before, "{args:?}");
        assert_eq!(changes(&dir, args), [""; 0], "{args:?}");
    }
}

#[test]
#[ignore = "needs strace"]
fn writing_commands_write_only_sources() {
    for (args, may_change) in WRITING {
        let dir = dir();
        dir.write("other.txt", "a=1");
        dir.write("sub/.hidden.rf.hcl", "a=1");
        let before = files(&dir.path(""));
        assert!(matches!(dir.rf(args).status, Some(0 | 1)), "{args:?}");
        let after = files(&dir.path(""));
        let changed: Vec<_> =
            after.iter().filter(|(path, _)| before.get(*path) != after.get(*path)).collect();
        assert!(!changed.is_empty() && after.len() <= before.len() + 1, "{args:?}: {changed:?}");
        for (path, _) in changed {
            let name = path.file_name().unwrap().to_string_lossy();
            assert!(may_change.contains(&&*name), "{args:?} changed {name}");
        }
        let dir = self::dir();
        for call in changes(&dir, args) {
            let here = call.contains(".rf-writing-")
                || call.contains("O_TMPFILE")
                || may_change.iter().any(|name| call.contains(name));
            assert!(here, "{args:?}: {call}");
        }
    }
}

#[test]
#[ignore = "needs unshare, and the right to create a network namespace"]
fn everything_works_without_a_network() {
    let cut_off = |how: &[&str]| -> Command {
        let mut command = clean_command("unshare");
        command.args(how);
        command
    };
    let able = [&["--net"][..], &["--net", "--map-root-user"]]
        .into_iter()
        .find(|how| cut_off(how).arg("true").output().is_ok_and(|run| run.status.success()));
    let how = able.expect("`unshare` can create a network namespace");
    for args in READING.iter().chain(WRITING.iter().map(|(args, _)| args)) {
        let (with, without) = (dir(), dir());
        let expected = with.rf(args);
        let mut command = cut_off(how);
        command.arg(env!("CARGO_BIN_EXE_rf")).args(*args).current_dir(without.path(""));
        command.stdin(std::process::Stdio::piped());
        command.stdout(std::process::Stdio::piped()).stderr(std::process::Stdio::piped());
        let Run { status, out, .. } = finish(&mut command, b"");
        assert_eq!(status, expected.status, "{args:?}");
        assert_eq!(out, expected.out, "{args:?}");
    }
}

#[test]
fn expressions_cannot_access_files_or_the_environment() {
    let secret = tempfile::NamedTempFile::new().expect("there is room for a file");
    fs::write(secret.path(), "found-it").expect("it can be written");
    let path = secret.path().display();
    for call in [
        format!("file(\"{path}\")"),
        format!("templatefile(\"{path}\", {{}})"),
        format!("filebase64(\"{path}\")"),
        "env(\"FOUND_IT\")".to_owned(),
        "env.FOUND_IT".to_owned(),
    ] {
        let dir = TestDir::new(&[
            (
                "a.rf.hcl",
                &formatdoc! {r#"
                    concept "c" {{
                      description = "${{{call}}}"
                    }}
                "#},
            ),
            (
                "a.hcl",
                &formatdoc! {r#"
                    __schema = "s.schema.hcl"
                    a = {call}
                "#},
            ),
            (
                "s.schema.hcl",
                &formatdoc! {r#"
                    __schema = "https://hcl-schema.example/draft/2026-09/schema"

                    body {{
                      attribute "a" {{
                        type = string
                        validation {{
                          condition = {call} == ""
                          error_message = "m"
                        }}
                      }}
                    }}
                "#},
            ),
        ]);
        for file in ["a.rf.hcl", "a.hcl", "s.schema.hcl"] {
            for args in [&["lint", "-W", "all", file][..], &["fmt", "--diff", file]] {
                let mut command = dir.command(args);
                command.env("FOUND_IT", "found-it");
                let run = finish(&mut command, b"");
                assert!(!(run.out + &run.err).contains("found-it"), "{args:?} {call}");
            }
        }
    }
}

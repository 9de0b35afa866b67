//! Runs `rf` in a temporary directory.

use super::worker;
use std::ffi::OsStr;
use std::fs;
use std::io::Write;
use std::path::{MAIN_SEPARATOR_STR, Path, PathBuf};
use std::process::{Command, Stdio};
use tempfile::TempDir;

/// Temporary directory in which `rf` runs.
pub(crate) struct TestDir {
    dir: TempDir,
}

/// Result of a run.
#[derive(PartialEq, Eq, Debug)]
pub(crate) struct Run {
    pub(crate) status: Option<i32>,
    pub(crate) out: String,
    /// Standard error without the number of files that `rf lint` has checked.
    pub(crate) err: String,
}

impl Run {
    /// Checks the exit status and returns the run.
    pub(crate) fn status(self, status: i32) -> Self {
        assert_eq!(self.status, Some(status), "{self:#?}");
        self
    }

    /// Checks that standard output is `out` and returns the run.
    pub(crate) fn out(self, out: &str) -> Self {
        assert_eq!(self.out, out, "standard error: {}", self.err);
        self
    }

    /// Checks that standard error is `err` and returns the run.
    pub(crate) fn err(self, err: &str) -> Self {
        assert_eq!(self.err, err, "standard output: {}", self.out);
        self
    }

    /// Checks that standard output contains each of `pieces` and returns the run.
    pub(crate) fn out_contains(self, pieces: &[&str]) -> Self {
        for piece in pieces {
            assert!(self.out.contains(piece), "{piece:?} is not in {self:#?}");
        }
        self
    }

    /// Checks that standard error contains each of `pieces` and returns the run.
    pub(crate) fn err_contains(self, pieces: &[&str]) -> Self {
        for piece in pieces {
            assert!(self.err.contains(piece), "{piece:?} is not in {self:#?}");
        }
        self
    }
}

impl TestDir {
    /// Creates a repository with these files.
    pub(crate) fn new(files: &[(&str, &str)]) -> Self {
        let dir = Self { dir: temporary_directory() };
        // The search for a configuration stops at the root of a repository.
        fs::create_dir(dir.path(".git")).expect("the directory is new");
        for (name, text) in files {
            dir.write(name, text);
        }
        dir
    }

    /// Creates a repository with these files and a configuration that includes plain HCL.
    pub(crate) fn with_plain(files: &[(&str, &str)]) -> Self {
        let dir = Self::new(files);
        dir.write("rf-lint.toml", "[files]\ninclude = [\"**/*.hcl\"]\n");
        dir
    }

    pub(crate) fn path(&self, name: &str) -> PathBuf {
        self.dir.path().join(name.replace('/', MAIN_SEPARATOR_STR))
    }

    pub(crate) fn write(&self, name: &str, text: impl AsRef<[u8]>) {
        let path = self.path(name);
        fs::create_dir_all(path.parent().expect("it is in the directory")).expect("it is new");
        fs::write(path, text).expect("a file can be written");
    }

    /// Creates a symlink to the file `target` of the directory.
    #[cfg(unix)]
    pub(crate) fn link(&self, name: &str, target: &str) {
        std::fs::create_dir_all(self.path(name).parent().unwrap()).unwrap();
        let target = "../".repeat(name.matches('/').count()) + target;
        std::os::unix::fs::symlink(target, self.path(name)).unwrap();
    }

    pub(crate) fn read(&self, name: &str) -> String {
        fs::read_to_string(self.path(name)).unwrap_or_else(|error| panic!("{name}: {error}"))
    }

    /// Returns a command that runs `rf` in this directory.
    pub(crate) fn command(&self, args: &[&str]) -> Command {
        command(self.dir.path(), args)
    }

    /// Runs `rf` in this directory with empty standard input.
    pub(crate) fn rf(&self, args: &[&str]) -> Run {
        self.pipe(args, "")
    }

    /// Returns what `rf` prints to a terminal of 100 columns. Needs `script` of util-linux.
    pub(crate) fn on_terminal(&self, args: &str) -> String {
        let line =
            format!("stty rows 50 cols 100; NO_COLOR=1 '{}' {args}", env!("CARGO_BIN_EXE_rf"));
        let mut script = clean_command("script");
        script.args(["-qc", &line, "/dev/null"]).current_dir(self.dir.path());

        let output = script.output().expect("`script` is installed");
        assert!(!output.stdout.is_empty(), "{output:?}");
        String::from_utf8_lossy(&output.stdout).into_owned()
    }

    /// Runs `rf` in this directory with `input` on standard input.
    pub(crate) fn pipe(&self, args: &[&str], input: impl AsRef<[u8]>) -> Run {
        run_in(self.dir.path(), args, input.as_ref())
    }
}

/// Creates a directory whose path is the one that a program in it sees. On macOS, the usual one has a symlink.
pub(crate) fn temporary_directory() -> TempDir {
    // The tests are faster with their files in memory.
    let memory = Path::new("/dev/shm");
    let uses_memory = std::env::var_os("TMPDIR").is_none() && memory.is_dir();
    let parent = if uses_memory { memory.to_owned() } else { std::env::temp_dir() };

    // On Windows, a canonical path has a prefix that the current directory lacks.
    let parent = if cfg!(unix) { parent.canonicalize().expect("it exists") } else { parent };
    tempfile::tempdir_in(parent).expect("there is room for a directory")
}

fn text_of(output: Vec<u8>) -> String {
    String::from_utf8(output).expect("it is UTF-8")
}

/// Returns a command without the environment variables that change what `rf` reads or prints.
pub(crate) fn clean_command(program: impl AsRef<OsStr>) -> Command {
    let mut command = Command::new(program);
    for name in [
        "CI_PROJECT_DIR",
        "CLICOLOR_FORCE",
        "COLUMNS",
        "GITHUB_ACTIONS",
        "GITHUB_WORKSPACE",
        "NO_COLOR",
        "TERM",
        "TF_BUILD",
        "TF_DATA_DIR",
        "XDG_CONFIG_HOME",
    ] {
        command.env_remove(name);
    }
    // The user's git configuration can ignore files in all repositories.
    command.env("HOME", "/nonexistent");
    command
}

/// Returns a command that runs `rf` in `dir`.
pub(crate) fn command(dir: &Path, args: &[&str]) -> Command {
    let mut command = clean_command(env!("CARGO_BIN_EXE_rf"));
    command.args(args).current_dir(dir);
    command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    command
}

/// Runs `rf` in `dir` with `input` on standard input. The program is only started if the command reads that.
pub(crate) fn run_in(dir: &Path, args: &[&str], input: &[u8]) -> Run {
    if args.iter().any(|arg| matches!(*arg, "-" | "lsp") || arg.starts_with("--stdin")) {
        return finish(&mut command(dir, args), input);
    }

    let run = run_with_summary(dir, args);
    Run { err: without_summary(&run.err), ..run }
}

/// Runs `rf` in `dir`, and keeps all of standard error.
pub(crate) fn run_with_summary(dir: &Path, args: &[&str]) -> Run {
    let output = worker::run(dir, args);
    Run { status: Some(output.status), out: text_of(output.stdout), err: text_of(output.stderr) }
}

/// Runs `command` with `input` on standard input and waits for it.
pub(crate) fn finish(command: &mut Command, input: &[u8]) -> Run {
    let mut child = command.spawn().unwrap_or_else(|error| panic!("{command:?}: {error}"));
    let mut stdin = child.stdin.take().expect("it is a pipe");
    let input = input.to_owned();
    let writer = std::thread::spawn(move || {
        // The write fails if the program exits without reading all of its input.
        let _ = stdin.write_all(&input);
    });
    let output = child.wait_with_output().expect("the program ends");
    writer.join().expect("the input is written or refused");
    Run {
        status: output.status.code(),
        out: text_of(output.stdout),
        err: without_summary(&text_of(output.stderr)),
    }
}

/// Removes `checked 3 files: ` from the summary line, or the whole line if no problems were found.
/// Also removes the hints, and the lines that count what was not checked or is not formatted.
fn without_summary(err: &str) -> String {
    let without = |line: &str| {
        let found = line.strip_prefix("checked ").and_then(|rest| rest.split_once(": "));
        found.map_or(line, |(_, found)| found).replace("no problems found\n", "")
    };
    err.split_inclusive('\n')
        .filter(|line| {
            !line.starts_with("not checked: ")
                && !line.contains(" not formatted; run `rf f")
                && !is_hint(line)
        })
        .map(without)
        .collect()
}

/// Checks for one of the notes that a small run without a configuration gets.
fn is_hint(line: &str) -> bool {
    let phrases = [
        "`--canonical` would also",
        "keeps its `\"${…}\"`",
        "only its layout is fixed",
        "without a schema, nothing is unknown",
    ];
    line.starts_with("note: ") && phrases.iter().any(|phrase| line.contains(phrase))
}

/// Creates a named pipe.
#[cfg(unix)]
pub(crate) fn make_pipe(path: &Path) {
    let status = Command::new("mkfifo").arg(path).status().expect("POSIX requires `mkfifo`");
    assert!(status.success());
}

/// The files that `rf providers --save export.json` needs.
#[cfg(unix)]
pub(crate) const EXPORT: [(&str, &str); 2] = [
    (
        "export.json",
        r#"{"format_version":"1.0","provider_schemas":{"registry.terraform.io/example/shop":{"provider":{"block":{}}}}}"#,
    ),
    (
        ".terraform.lock.hcl",
        "provider \"registry.terraform.io/example/shop\" {\n  version = \"1.2.0\"\n}\n",
    ),
];

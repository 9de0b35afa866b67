//! Runs commands of `rf` without starting the program for each of them.
//!
//! Most of a short run goes into loading grammars and tables, which a process does only once. The
//! threads of the tests cannot call `cli::run` themselves, because they share one current directory
//! and one standard output. So each borrows a worker: a copy of the test program that calls it for
//! one request after the other.

use serde::{Deserialize, Serialize};
use std::ffi::OsString;
use std::fs::File;
use std::io::{self, BufRead, BufReader, Read, Write};
use std::path::{Path, PathBuf};
use std::process::{Child, ChildStdout, ExitCode, Stdio};
use std::sync::Mutex;
use std::{env, iter, thread};

/// Environment variable that makes the test program a worker.
const WORKER: &str = "RF_TEST_WORKER";

/// The test that calls [`serve_if_worker`] in a test program without a `main` of its own.
const ENTRY_POINT: &str = "commands::others::a_worker_answers_like_the_program";

/// Follows the output of a command, and precedes its exit status.
const END_OF_OUTPUT: &[u8] = b"\0end of output\0\n";

/// Size of the stack of the program's main thread on most systems.
const STACK_SIZE: usize = 8 << 20;

/// The allocator of the program.
#[cfg(feature = "mimalloc")]
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

static IDLE_WORKERS: Mutex<Vec<Worker>> = Mutex::new(Vec::new());

#[derive(Serialize, Deserialize)]
struct Request {
    directory: PathBuf,
    args: Vec<String>,
}

/// Result of a command.
pub(crate) struct Output {
    pub(crate) status: i32,
    pub(crate) stdout: Vec<u8>,
    pub(crate) stderr: Vec<u8>,
}

/// Runs `rf` in `directory`. The command must not read standard input.
pub(crate) fn run(directory: &Path, args: &[&str]) -> Output {
    let idle = IDLE_WORKERS.lock().unwrap().pop();
    let mut worker = idle.unwrap_or_else(Worker::start);

    let args = args.iter().map(ToString::to_string).collect();
    let output = worker.run(&Request { directory: directory.to_owned(), args });

    IDLE_WORKERS.lock().unwrap().push(worker);
    output
}

/// A running worker. It exits when its standard input is closed, at the end of the tests.
struct Worker {
    process: Child,
    stdout: BufReader<ChildStdout>,
    /// A file, since a second pipe could fill up while the first one is read.
    stderr: File,
}

impl Worker {
    fn start() -> Self {
        let log = tempfile::NamedTempFile::new().expect("there is room for a file");
        let stderr = log.reopen().expect("the file is new");

        let mut process = super::program::clean_command(env::current_exe().expect("it has a path"))
            .args(["--nocapture", "--test-threads=1", "--exact", ENTRY_POINT])
            .env(WORKER, "1")
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .stderr(log.into_file())
            .spawn()
            .expect("the test program can be started");
        let stdout = BufReader::new(process.stdout.take().expect("it is a pipe"));

        // The test harness prints a heading before the worker takes over.
        let mut worker = Self { process, stdout, stderr };
        worker.read_stdout();
        worker
    }

    fn run(&mut self, request: &Request) -> Output {
        let stdin = self.process.stdin.as_mut().expect("it is a pipe");
        let line = serde_json::to_string(request).expect("the path is UTF-8") + "\n";
        stdin.write_all(line.as_bytes()).expect("the worker runs");

        let stdout = self.read_stdout();
        let mut status = [0];
        self.stdout.read_exact(&mut status).expect("the worker runs");
        Output { status: status[0].into(), stdout, stderr: self.read_stderr() }
    }

    fn read_stdout(&mut self) -> Vec<u8> {
        let mut stdout = Vec::new();
        while !stdout.ends_with(END_OF_OUTPUT) {
            let length = self.stdout.read_until(b'\n', &mut stdout).expect("a pipe can be read");
            assert!(length > 0, "`rf` crashed: {}", String::from_utf8_lossy(&self.read_stderr()));
        }

        stdout.truncate(stdout.len() - END_OF_OUTPUT.len());
        stdout
    }

    fn read_stderr(&mut self) -> Vec<u8> {
        let mut stderr = Vec::new();
        self.stderr.read_to_end(&mut stderr).expect("the file can be read");
        stderr
    }
}

/// Answers requests and exits, if this process was started as a worker.
pub(crate) fn serve_if_worker() {
    if env::var_os(WORKER).is_some() {
        let server = thread::Builder::new().stack_size(STACK_SIZE).spawn(serve).unwrap();
        server.join().expect("no command panics").expect("the tests read the answers");
        std::process::exit(0);
    }
}

fn serve() -> io::Result<()> {
    let mut stdout = io::stdout();
    stdout.write_all(END_OF_OUTPUT)?;

    for line in io::stdin().lines() {
        let request: Request = serde_json::from_str(&line?)?;
        let args = iter::once("rf".to_owned()).chain(request.args).map(OsString::from);

        env::set_current_dir(request.directory)?;
        let exit_code = rf_lint::cli::run(args);
        // Windows cannot remove the current directory of a process.
        env::set_current_dir(env::temp_dir())?;

        let status = (0..=u8::MAX).find(|status| ExitCode::from(*status) == exit_code);
        stdout.write_all(END_OF_OUTPUT)?;
        stdout.write_all(&[status.expect("an exit status is a byte")])?;
        stdout.flush()?;
    }
    Ok(())
}

//! Signals while many files are written.

use super::{count_tidy, left_behind, name, source, write_untidy};
use crate::helpers::program::{TestDir, clean_command};
use std::ops::Range;
use std::os::unix::process::ExitStatusExt;
use std::process::{Child, Command, ExitStatus, Stdio};
use std::sync::Arc;
use std::thread::sleep;
use std::time::{Duration, Instant};

const FILES: usize = 160;

/// Sends the signal `name` to `child`.
fn send(child: &Child, name: &str) {
    let kill = format!("kill -{name} {}", child.id());
    // The process may have exited already.
    let _ = Command::new("sh").args(["-c", &kill]).stderr(Stdio::null()).status();
}

/// Starts `rf fmt` with two threads.
fn start(dir: &TestDir) -> Child {
    let mut command = dir.command(&["fmt", "-q", "-j2"]);
    command.stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::null());
    command.spawn().expect("the program is built")
}

/// Waits until `rf` has changed the file with this number, or has exited.
fn wait_for(dir: &TestDir, child: &mut Child, number: usize) {
    let begun = Instant::now();
    while dir.read(&name(number)) == source(number, false)
        && matches!(child.try_wait(), Ok(None))
        && begun.elapsed() < Duration::from_secs(60)
    {
        sleep(Duration::from_micros(200));
    }
}

/// Sends the signal `name` to one run for each of `trials`, later for higher numbers, and in every
/// other trial as soon as a file has changed. Calls `check` after each run, and returns how many
/// runs were interrupted halfway.
fn end_runs(name: &str, signal: i32, trials: Range<usize>, check: impl Fn(&TestDir)) -> usize {
    let dir = TestDir::new(&[]);
    let mut half_way = 0;
    for trial in trials {
        write_untidy(&dir, FILES);
        let mut child = start(&dir);
        if trial % 2 == 0 {
            wait_for(&dir, &mut child, trial * 3);
        } else {
            sleep(Duration::from_micros(600 * trial as u64 * trial as u64));
        }
        send(&child, name);
        let status: ExitStatus = child.wait().expect("it ends");
        let tidy = count_tidy(&dir, FILES);
        match status.signal() {
            Some(by) => assert_eq!(by, signal),
            None => assert_eq!((status.code(), tidy), (Some(0), FILES), "it ended by itself"),
        }
        half_way += usize::from(tidy > 0 && tidy < FILES);
        check(&dir);
    }
    half_way
}

#[test]
#[ignore = "slow: writes hundreds of files"]
fn signal_ends_the_run_between_two_files() {
    let signals = [("INT", 2), ("TERM", 15), ("HUP", 1), ("QUIT", 3)];

    let mut half_way = 0;
    for (number, (name, signal)) in signals.into_iter().enumerate() {
        // A child inherits an ignored signal, for example from `nohup`, but not a handler. This one
        // does what the signal does by default.
        signal_hook::flag::register_conditional_default(signal, Arc::new(true.into())).unwrap();

        let trials = number * 4..(number + 1) * 4;
        half_way += end_runs(name, signal, trials, |dir| {
            assert_eq!(left_behind(&dir.path("")), [""; 0], "{name}");
        });
    }
    assert!(half_way >= signals.len(), "{half_way} runs were ended half-way");
}

#[test]
#[ignore = "slow: writes hundreds of files"]
fn temporary_files_of_a_killed_run_are_removed() {
    let half_way = end_runs("KILL", 9, 0..8, |dir| {
        let left = left_behind(&dir.path(""));
        assert!(left.len() <= 2, "one a thread: {left:?}");
        dir.rf(&["fmt", "-q"]).status(0).err("");
        assert_eq!(count_tidy(dir, FILES), FILES);
        assert_eq!(left_behind(&dir.path("")), [""; 0]);
    });
    assert!(half_way > 1, "{half_way} runs were ended half-way");
}

#[test]
fn inherited_ignored_signals_stay_ignored() {
    let dir = TestDir::new(&[]);
    write_untidy(&dir, FILES);
    let mut command = clean_command("sh");
    let script = format!("trap '' HUP; exec {} fmt -q -j2", env!("CARGO_BIN_EXE_rf"));
    let mut child = command.args(["-c", &script]).current_dir(dir.path("")).spawn().unwrap();
    wait_for(&dir, &mut child, 0);
    send(&child, "HUP");
    assert_eq!(child.wait().unwrap().code(), Some(0));
    assert_eq!(count_tidy(&dir, FILES), FILES);
}

#[test]
fn interrupted_report_keeps_the_old_file() {
    let dir = TestDir::new(&[("out/report.json", "old")]);
    write_untidy(&dir, FILES);
    for trial in 0..12_u64 {
        let report = ["lint", "--report", "json=out/report.json"];
        let mut command = dir.command(&report);
        command.stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::null());
        let mut child = command.spawn().unwrap();
        sleep(Duration::from_micros(800 * trial * trial));
        send(&child, "TERM");
        let ended = child.wait().unwrap().signal().is_some();
        let text = dir.read("out/report.json");
        assert!(text == "old" && ended || text.ends_with("}\n"), "{text}");
        assert_eq!(left_behind(&dir.path("out")), [""; 0]);
    }
}

//! Progress bar, which is drawn by a separate thread. It is only shown on a terminal, if a run
//! takes longer than a second.

use crate::project::Project;
use indicatif::{ProgressBar, ProgressStyle};
use std::io::{IsTerminal, stderr};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::mpsc::{self, Receiver, RecvTimeoutError, Sender};
use std::thread::{self, JoinHandle};
use std::time::Duration;

/// Time after which the progress bar appears.
const DELAY: Duration = Duration::from_secs(1);
/// Time between two updates.
const TICK: Duration = Duration::from_millis(100);

/// Runs `work` on a project, and shows a progress bar if it takes long.
pub(crate) fn with_progress<T>(project: &mut Project, work: impl FnOnce(&mut Project) -> T) -> T {
    let _progress = Progress::start(project.paths().count(), project.progress());
    work(project)
}

/// The progress bar of a run. It is removed on drop.
pub(crate) struct Progress {
    /// `None` if standard error is not a terminal.
    thread: Option<DrawingThread>,
}

struct DrawingThread {
    handle: JoinHandle<()>,
    /// The thread ends when this is dropped.
    keep_alive: Sender<()>,
}

impl Progress {
    /// Starts a spinner for the search for files, whose number is not known yet.
    pub(crate) fn for_search() -> Self {
        Self::start(0, Arc::default())
    }

    /// Starts a bar for `total` files, which `done` counts. Without files, it is a spinner.
    fn start(total: usize, done: Arc<AtomicU64>) -> Self {
        if !stderr().is_terminal() {
            return Self { thread: None };
        }

        let (keep_alive, receiver) = mpsc::channel();
        let handle = thread::spawn(move || draw(total as u64, &done, &receiver));
        Self { thread: Some(DrawingThread { handle, keep_alive }) }
    }
}

impl Drop for Progress {
    fn drop(&mut self) {
        if let Some(DrawingThread { handle, keep_alive }) = self.thread.take() {
            drop(keep_alive);
            // If the thread panicked, there is nothing to remove.
            let _ = handle.join();
        }
    }
}

/// Draws the progress bar until the sender of `keep_alive` is dropped.
fn draw(total: u64, done: &AtomicU64, keep_alive: &Receiver<()>) {
    let is_running_after = |time| keep_alive.recv_timeout(time) == Err(RecvTimeoutError::Timeout);
    if !is_running_after(DELAY) {
        return;
    }

    let bar = ProgressBar::new(total);
    let template =
        if total == 0 { "{spinner} looking for files" } else { "{bar:30} {pos} of {len} files" };
    // Both templates are valid.
    if let Ok(style) = ProgressStyle::with_template(template) {
        bar.set_style(style);
    }

    loop {
        bar.set_position(done.load(Ordering::Relaxed));
        bar.tick();
        if !is_running_after(TICK) {
            break;
        }
    }
    bar.finish_and_clear();
}

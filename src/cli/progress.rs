//! Progress bar, which is drawn by a separate thread. It is only shown on a terminal, if a run
//! takes longer than a second.

use crate::db::lock;
use indicatif::{ProgressBar, ProgressStyle};
use std::io::{IsTerminal, stderr};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Condvar, Mutex, PoisonError};
use std::thread::{self, JoinHandle};
use std::time::Duration;

/// Time after which the progress bar appears.
const DELAY: Duration = Duration::from_secs(1);
/// Time between two updates.
const TICK: Duration = Duration::from_millis(100);

/// The progress bar of a run. It is removed on drop.
pub(super) struct Progress(Option<(Arc<Shared>, JoinHandle<()>)>);

struct Shared {
    /// The number of files, or 0 during the search for files.
    total: u64,
    done: Arc<AtomicU64>,
    state: Mutex<State>,
    ended: Condvar,
}

#[derive(Default)]
struct State {
    ended: bool,
    bar: Option<ProgressBar>,
}

impl Progress {
    /// Starts the progress bar if standard error is a terminal. `total` is the number of files, or
    /// 0 during the search for files, and `done` counts them.
    pub(super) fn start(total: usize, done: &Arc<AtomicU64>) -> Self {
        Self(stderr().is_terminal().then(|| {
            let shared = Arc::new(Shared {
                total: total as u64,
                done: Arc::clone(done),
                state: Mutex::default(),
                ended: Condvar::new(),
            });
            let drawn = Arc::clone(&shared);
            (shared, thread::spawn(move || draw(&drawn)))
        }))
    }
}

impl State {
    fn clear(&mut self) {
        if let Some(bar) = self.bar.take() {
            bar.finish_and_clear();
        }
    }
}

impl Drop for Progress {
    fn drop(&mut self) {
        if let Some((shared, thread)) = self.0.take() {
            lock(&shared.state).ended = true;
            shared.ended.notify_one();
            // If the thread panicked, there is nothing to remove.
            let _ = thread.join();
        }
    }
}

fn draw(shared: &Shared) {
    let wait = |state, time| {
        let waited = shared.ended.wait_timeout_while(state, time, |state: &mut State| !state.ended);
        waited.unwrap_or_else(PoisonError::into_inner).0
    };
    let mut state = wait(lock(&shared.state), DELAY);
    while !state.ended {
        let template = if shared.total == 0 {
            "{spinner} looking for files"
        } else {
            "{bar:30} {pos} of {len} files"
        };
        let bar = state.bar.get_or_insert_with(|| {
            let bar = ProgressBar::new(shared.total);
            // Both templates are valid.
            if let Ok(style) = ProgressStyle::with_template(template) {
                bar.set_style(style);
            }
            bar
        });
        bar.set_position(shared.done.load(Ordering::Relaxed));
        bar.tick();
        state = wait(state, TICK);
    }
    state.clear();
}

//! Threads for the values that search a whole repository.

use super::{Derived, Files};
use crate::sync::lock;
use std::num::NonZero;
use std::panic::resume_unwind;
use std::path::Path;
use std::sync::{Arc, Mutex};
use std::thread::{self, Builder};

/// Size of the stack of each thread, which equals the stack of the main thread on most systems.
pub(crate) const STACK_SIZE: usize = 8 << 20;

/// Number of items for which it pays to start a thread.
const ITEMS_PER_THREAD: usize = 32;

impl Files<'_> {
    /// Returns the values of many paths, in their order.
    pub(crate) fn get_all<T: Derived>(self, paths: &[impl AsRef<Path> + Sync]) -> Vec<Arc<T>> {
        self.in_parallel(paths, |path| self.get(path.as_ref()))
    }

    /// Applies `work` to all `items`, and returns the results in their order.
    ///
    /// This starts its own threads. While a thread of the pool waits, it takes other jobs, which could need the
    /// value that the thread is computing.
    pub(crate) fn in_parallel<I: Sync, T: Send>(
        self,
        items: &[I],
        work: impl Fn(&I) -> T + Sync,
    ) -> Vec<T> {
        let mut results: Vec<Option<T>> = items.iter().map(|_| None).collect();

        // The cost of items differs a lot, so each thread takes the next item when it is free.
        let queue = Mutex::new(items.iter().zip(&mut results));
        let take_next = || lock(&queue).next();
        run_in_threads(self.thread_count(items.len()), &|| {
            while let Some((item, result)) = take_next() {
                *result = Some(work(item));
            }
        });

        results.into_iter().flatten().collect()
    }

    /// Returns the number of threads that are useful for a number of items, and that the user allows.
    fn thread_count(self, item_count: usize) -> usize {
        let useful_count = item_count / ITEMS_PER_THREAD;
        if useful_count <= 1 {
            return 1;
        }

        let limit = match self.workspace.tuning.threads {
            0 => thread::available_parallelism().map_or(1, NonZero::get),
            requested_count => requested_count,
        };
        useful_count.min(limit)
    }
}

/// Calls `run` in up to `thread_count` threads, including the current thread, and waits for them.
fn run_in_threads(thread_count: usize, run: &(dyn Fn() + Sync)) {
    thread::scope(|scope| {
        let mut workers = Vec::new();
        for _ in 1..thread_count {
            // If a thread cannot be started, the other threads do its work.
            if let Ok(worker) = Builder::new().stack_size(STACK_SIZE).spawn_scoped(scope, run) {
                workers.push(worker);
            }
        }

        run();
        for worker in workers {
            worker.join().unwrap_or_else(|panic| resume_unwind(panic));
        }
    });
}

//! Threads for the values that search a whole repository.

use super::cache::lock;
use super::{Derived, Files};
use std::num::NonZero;
use std::panic::resume_unwind;
use std::path::Path;
use std::sync::{Arc, Mutex};
use std::thread::{self, Builder};

/// Size of the stack of each thread, which is that of the main thread on most systems.
pub(crate) const STACK_SIZE: usize = 8 << 20;

/// Number of items for which it pays to start a thread.
const ITEMS_PER_THREAD: usize = 32;

impl Files<'_> {
    /// Returns the values of many paths, in their order.
    pub(crate) fn get_all<T: Derived>(self, paths: &[impl AsRef<Path> + Sync]) -> Vec<Arc<T>> {
        self.in_parallel(paths, |path| self.get(path.as_ref()))
    }

    /// Applies `work` to all `items`, with threads of its own. While a thread of the pool waits, it takes other
    /// jobs, which could need the value that it is computing.
    pub(crate) fn in_parallel<I: Sync, T: Send>(
        self,
        items: &[I],
        work: impl Fn(&I) -> T + Sync,
    ) -> Vec<T> {
        // The cost of items differs a lot, so each thread takes the next one when it is free.
        let mut results: Vec<Option<T>> = items.iter().map(|_| None).collect();
        let queue = Mutex::new(items.iter().zip(&mut results));
        let next = || lock(&queue).next();
        self.run_in_threads(items.len(), &|| {
            while let Some((item, result)) = next() {
                *result = Some(work(item));
            }
        });
        results.into_iter().flatten().collect()
    }

    /// Calls `run` in as many threads as are useful for a number of `items`, and waits for them.
    fn run_in_threads(self, items: usize, run: &(dyn Fn() + Sync)) {
        thread::scope(|scope| {
            let start = |_| Builder::new().stack_size(STACK_SIZE).spawn_scoped(scope, run).ok();
            let others: Vec<_> = (1..self.threads_for(items)).filter_map(start).collect();

            run();
            for thread in others {
                thread.join().unwrap_or_else(|panic| resume_unwind(panic));
            }
        });
    }

    fn threads_for(self, items: usize) -> usize {
        let useful = items / ITEMS_PER_THREAD;
        match self.workspace.threads {
            _ if useful <= 1 => 1,
            0 => useful.min(thread::available_parallelism().map_or(1, NonZero::get)),
            requested => useful.min(requested),
        }
    }
}

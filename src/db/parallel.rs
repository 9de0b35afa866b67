//! Threads for the values that search a whole repository.

use super::{Derived, Files};
use std::num::NonZero;
use std::panic::resume_unwind;
use std::path::Path;
use std::sync::Arc;
use std::thread::{self, Builder};

/// Size of the stack of each thread, which is that of the main thread on most systems.
pub(crate) const STACK_SIZE: usize = 8 << 20;

/// Number of items for which it pays to start a thread.
const ITEMS_PER_THREAD: usize = 128;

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
        let run = |part: &[I]| part.iter().map(&work).collect::<Vec<T>>();
        let threads = self.threads_for(items.len());
        if threads == 1 {
            return run(items);
        }

        thread::scope(|scope| {
            let mut started = Vec::new();
            for part in items.chunks(items.len().div_ceil(threads)) {
                let builder = Builder::new().stack_size(STACK_SIZE);
                started.push((part, builder.spawn_scoped(scope, || run(part))));
            }

            let mut results = Vec::with_capacity(items.len());
            for (part, thread) in started {
                results.extend(match thread {
                    Ok(thread) => thread.join().unwrap_or_else(|panic| resume_unwind(panic)),
                    Err(_) => run(part),
                });
            }
            results
        })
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

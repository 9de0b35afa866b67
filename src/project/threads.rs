//! The threads of a project, and the count of the files that they have processed.

use crate::db::STACK_SIZE;
use crate::sync::lock;
use rayon::prelude::*;
use rayon::{ThreadPool, ThreadPoolBuilder};
use std::sync::atomic::AtomicU64;
use std::sync::{Arc, Mutex, OnceLock};

/// Up to this number of files, starting threads costs more than it saves.
pub(super) const MAX_SEQUENTIAL_ITEMS: usize = 8;

/// Number of jobs into which the items are split. With fewer and longer jobs, threads would wait for the last job.
const JOBS: usize = 256;

/// A thread pool that is only started if there is enough work.
pub(super) struct Threads {
    /// The requested number; 0 uses all cores.
    count: usize,
    /// Started on first use; `None` if that has failed.
    pool: OnceLock<Option<ThreadPool>>,
    /// The number of files that have been checked or formatted so far.
    pub(super) progress: Arc<AtomicU64>,
}

impl Threads {
    pub(super) fn new(count: usize) -> Self {
        Self { count, pool: OnceLock::new(), progress: Arc::default() }
    }

    /// Applies `work` to all `items`.
    pub(super) fn map<I: Sync, T: Send>(
        &self,
        items: &[I],
        work: impl Fn(&I) -> T + Sync,
    ) -> Vec<T> {
        self.map_with(items, |(), item| work(item))
    }

    /// Like [`Self::map`], with buffers that are reused for many items.
    pub(super) fn map_with<B: Default, I: Sync, T: Send>(
        &self,
        items: &[I],
        work: impl Fn(&mut B, &I) -> T + Sync,
    ) -> Vec<T> {
        let run = |items: &[I]| -> Vec<T> {
            let mut buffers = B::default();
            items.iter().map(|item| work(&mut buffers, item)).collect()
        };
        let Some(pool) = self.pool_for(items.len()) else { return run(items) };

        let jobs: Vec<&[I]> = items.chunks(items.len().div_ceil(JOBS)).collect();
        let results_by_job: Vec<Mutex<Vec<T>>> = jobs.iter().map(|_| Mutex::default()).collect();
        run_jobs(pool, jobs.len(), &|job| *lock(&results_by_job[job]) = run(jobs[job]));

        let mut results = Vec::with_capacity(items.len());
        for job_results in results_by_job {
            results.append(&mut lock(&job_results));
        }
        results
    }

    /// Returns the pool, if it is worth using for a number of `items`.
    fn pool_for(&self, items: usize) -> Option<&ThreadPool> {
        if items <= MAX_SEQUENTIAL_ITEMS || self.count == 1 {
            return None;
        }

        let build =
            || ThreadPoolBuilder::new().num_threads(self.count).stack_size(STACK_SIZE).build().ok();
        self.pool.get_or_init(build).as_ref()
    }
}

/// Calls `run` with the number of each job. It is not generic, so that rayon is compiled once.
fn run_jobs(pool: &ThreadPool, count: usize, run: &(dyn Fn(usize) + Sync)) {
    pool.install(|| (0..count).into_par_iter().with_max_len(1).for_each(run));
}

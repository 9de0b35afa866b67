//! The threads of a project, and the count of the files that they have processed.

use crate::db::STACK_SIZE;
use rayon::prelude::*;
use rayon::{ThreadPool, ThreadPoolBuilder};
use std::sync::atomic::AtomicU64;
use std::sync::{Arc, OnceLock};

/// Up to this number of files, starting threads costs more than it saves.
pub(super) const MAX_SEQUENTIAL_ITEMS: usize = 8;

/// Number of jobs into which the items are split. With fewer, a thread is idle for long while another one ends its last.
const JOBS: usize = 256;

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
        let build_pool =
            || ThreadPoolBuilder::new().num_threads(self.count).stack_size(STACK_SIZE).build().ok();
        if items.len() > MAX_SEQUENTIAL_ITEMS
            && self.count != 1
            && let Some(pool) = self.pool.get_or_init(build_pool)
        {
            return pool.install(|| {
                items
                    .par_iter()
                    .with_max_len(items.len().div_ceil(JOBS))
                    .map_init(B::default, &work)
                    .collect()
            });
        }

        let mut buffers = B::default();
        items.iter().map(|item| work(&mut buffers, item)).collect()
    }
}

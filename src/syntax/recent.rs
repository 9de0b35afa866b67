//! A cache for what is parsed from texts that tend to repeat.

use crate::sync::lock;
use foldhash::HashMap;
use foldhash::fast::FixedState;
use std::hash::BuildHasher;
use std::sync::{LazyLock, Mutex, MutexGuard, OnceLock};
use std::{array, mem};

/// Number of separately locked parts of a cache, so that threads rarely wait for each other.
const SHARD_COUNT: usize = 8;

/// Maximum size in bytes of the texts of one generation in one shard. Their trees are some 30 times as large.
const GENERATION_SIZE: usize = (192 << 10) / SHARD_COUNT;

/// Maximum size in bytes of an expression that is kept.
const MAX_EXPRESSION_SIZE: usize = 64 << 10;

/// A cache of results by their texts, for all threads.
///
/// New results go into the current *generation*. When that is full, it becomes the previous generation. A
/// result that is not used for a whole generation is dropped.
pub(crate) struct RecentCache<T> {
    shards: LazyLock<[Mutex<CacheShard<T>>; SHARD_COUNT]>,
    max_text_size: usize,
}

struct CacheShard<T> {
    current: CacheGeneration<T>,
    /// The size of the texts in `current`.
    current_size: usize,
    previous: CacheGeneration<T>,
}

/// Results by the hashes of their texts, so that a long text is hashed once. If two texts have the same
/// hash, the later text is kept.
type CacheGeneration<T> = HashMap<u64, CachedResult<T>>;

struct CachedResult<T> {
    text: Box<str>,
    result: T,
}

impl<T: Clone> RecentCache<T> {
    /// Creates a cache for the trees of expressions, which grow with their texts.
    pub(crate) const fn new() -> Self {
        Self::with_max_text_size(MAX_EXPRESSION_SIZE)
    }

    /// Creates a cache for the values in whole files. Both already have limits.
    pub(crate) const fn for_files() -> Self {
        Self::with_max_text_size(usize::MAX)
    }

    const fn with_max_text_size(max_text_size: usize) -> Self {
        Self {
            shards: LazyLock::new(|| array::from_fn(|_| Mutex::new(CacheShard::new()))),
            max_text_size,
        }
    }

    /// Returns the result of `parse` for a text, without calling it if the text was parsed recently.
    pub(crate) fn get(&self, text: &str, parse: impl FnOnce(&str) -> Option<T>) -> Option<T> {
        self.get_hashed(text, &OnceLock::new(), parse)
    }

    /// Like [`Self::get`], for a text that is looked up several times. `hash` keeps its hash.
    pub(crate) fn get_hashed(
        &self,
        text: &str,
        hash: &OnceLock<u64>,
        parse: impl FnOnce(&str) -> Option<T>,
    ) -> Option<T> {
        if text.len() > self.max_text_size {
            return parse(text);
        }

        let hash = *hash.get_or_init(|| FixedState::default().hash_one(text));
        if let Some(result) = self.shard(hash).get(hash, text) {
            return Some(result);
        }

        let result = parse(text)?;
        let entry = CachedResult { text: text.into(), result: result.clone() };

        // Other threads do not have to wait while the expired results are freed.
        let expired = self.shard(hash).insert(hash, entry);
        drop(expired);
        Some(result)
    }

    /// Locks the shard for the texts with this hash.
    fn shard(&self, hash: u64) -> MutexGuard<'_, CacheShard<T>> {
        lock(&self.shards[hash as usize % SHARD_COUNT])
    }
}

impl<T: Clone> CacheShard<T> {
    fn new() -> Self {
        Self { current: HashMap::default(), current_size: 0, previous: HashMap::default() }
    }

    /// Returns the result for a text, and moves it to the current generation.
    fn get(&mut self, hash: u64, text: &str) -> Option<T> {
        if let Some(used_again) = self.previous.remove(&hash) {
            self.current_size += used_again.text.len();
            self.current.insert(hash, used_again);
        }

        let entry = self.current.get(&hash)?;
        if *entry.text != *text {
            return None;
        }
        Some(entry.result.clone())
    }

    /// Adds a result. Returns the expired results, if this starts a new generation.
    fn insert(&mut self, hash: u64, entry: CachedResult<T>) -> Option<CacheGeneration<T>> {
        let mut expired = None;
        if self.current_size > GENERATION_SIZE {
            expired = Some(mem::replace(&mut self.previous, mem::take(&mut self.current)));
            self.current_size = 0;
        }

        self.current_size += entry.text.len();
        self.current.insert(hash, entry);
        expired
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Adds enough other texts to start a new generation in each shard.
    fn fill(recent: &RecentCache<u8>, filler: &str) {
        for hash in 0..SHARD_COUNT as u64 {
            for size in [GENERATION_SIZE, 1] {
                let entry = CachedResult { text: filler.repeat(size).into(), result: 0 };
                recent.shard(hash).insert(hash, entry);
            }
        }
    }

    #[test]
    fn text_with_the_same_hash_does_not_get_the_result() {
        let recent = RecentCache::new();
        recent.shard(7).insert(7, CachedResult { text: "a".into(), result: 1 });
        assert_eq!(recent.shard(7).get(7, "a"), Some(1));
        assert_eq!(recent.shard(7).get(7, "b"), None);
    }

    #[test]
    fn only_results_that_are_used_again_are_kept() {
        let recent = RecentCache::new();
        recent.get("used", |_| Some(1));
        recent.get("unused", |_| Some(1));
        fill(&recent, "a");
        assert_eq!(recent.get("used", |_| Some(2)), Some(1));
        fill(&recent, "b");
        assert_eq!(recent.get("used", |_| Some(2)), Some(1));
        assert_eq!(recent.get("unused", |_| Some(2)), Some(2));
    }
}

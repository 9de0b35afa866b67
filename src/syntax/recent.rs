//! A cache for what is parsed from texts that tend to repeat.

use foldhash::HashMap;
use std::mem;
use std::sync::{LazyLock, Mutex, MutexGuard, PoisonError};

/// Maximum size in bytes of the texts of one generation. Their trees are some 30 times as large.
const GENERATION_SIZE: usize = 512 << 10;

/// Maximum size in bytes of a text that is kept.
const MAX_TEXT_SIZE: usize = GENERATION_SIZE / 8;

type Generation<T> = HashMap<Box<str>, T>;

/// Results by their texts, for all threads. One that is not used for a whole generation is dropped.
pub(crate) struct Recent<T>(LazyLock<Mutex<Generations<T>>>);

struct Generations<T> {
    current: Generation<T>,
    /// The size of the texts in `current`.
    size: usize,
    previous: Generation<T>,
}

impl<T: Clone> Recent<T> {
    pub(crate) const fn new() -> Self {
        Self(LazyLock::new(|| {
            Mutex::new(Generations {
                current: HashMap::default(),
                size: 0,
                previous: HashMap::default(),
            })
        }))
    }

    /// Returns the result of `parse` for a text, without calling it if the text was parsed recently.
    pub(crate) fn get(&self, text: &str, parse: impl FnOnce(&str) -> Option<T>) -> Option<T> {
        if text.len() > MAX_TEXT_SIZE {
            return parse(text);
        }
        if let Some(result) = self.lock().get(text) {
            return Some(result);
        }

        let result = parse(text)?;
        // Other threads do not have to wait while the expired results are freed.
        let expired = self.lock().insert(text.into(), result.clone());
        drop(expired);
        Some(result)
    }

    fn lock(&self) -> MutexGuard<'_, Generations<T>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl<T: Clone> Generations<T> {
    fn get(&mut self, text: &str) -> Option<T> {
        if let Some(result) = self.current.get(text) {
            return Some(result.clone());
        }

        let (text, result) = self.previous.remove_entry(text)?;
        self.size += text.len();
        self.current.insert(text, result.clone());
        Some(result)
    }

    /// Adds a result. Returns those that are no longer kept.
    fn insert(&mut self, text: Box<str>, result: T) -> Option<Generation<T>> {
        let expired = (self.size > GENERATION_SIZE).then(|| {
            self.size = 0;
            mem::replace(&mut self.previous, mem::take(&mut self.current))
        });

        self.size += text.len();
        self.current.insert(text, result);
        expired
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Adds enough other texts to start a new generation.
    fn fill(recent: &Recent<u8>, filler: &str) {
        recent.lock().insert(filler.repeat(GENERATION_SIZE).into(), 0);
        recent.lock().insert(filler.into(), 0);
    }

    #[test]
    fn only_results_that_are_used_again_are_kept() {
        let recent = Recent::new();
        recent.get("used", |_| Some(1));
        recent.get("unused", |_| Some(1));
        fill(&recent, "a");
        assert_eq!(recent.get("used", |_| Some(2)), Some(1));
        fill(&recent, "b");
        assert_eq!(recent.get("used", |_| Some(2)), Some(1));
        assert_eq!(recent.get("unused", |_| Some(2)), Some(2));
    }
}

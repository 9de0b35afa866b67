//! Regular expressions in calls. Each is parsed and compiled once, and only if it is needed.

use crate::syntax::pattern::{self, CaptureGroups, PatternError};
use foldhash::HashMap;
use regex::Regex;
use std::cell::{OnceCell, RefCell};
use std::rc::Rc;

/// Maximum number of patterns that each thread keeps.
const MAX_PATTERNS: usize = 256;

/// Size limits in bytes for the successive attempts to compile a pattern. The time of an attempt
/// grows with its limit, and most patterns fit the first.
const SIZE_LIMITS: [usize; 2] = [32 << 10, pattern::MAX_SIZE];

/// Number of bytes of a compiled pattern that cost one step of the budget.
const BYTES_PER_STEP: usize = 8;

/// The capture groups of a pattern.
pub(super) struct GroupNames {
    pub(super) named: Vec<String>,
    /// Number of groups without a name.
    pub(super) unnamed: usize,
}

impl From<CaptureGroups<'_>> for GroupNames {
    fn from(groups: CaptureGroups<'_>) -> Self {
        let named = groups.named.into_iter().map(str::to_owned).collect();
        Self { named, unnamed: groups.unnamed }
    }
}

/// A pattern in the syntax of RE2.
pub(super) struct CachedPattern {
    source: String,
    /// The result of [`pattern::groups`].
    pub(super) groups: Result<Option<GroupNames>, PatternError>,
    /// The compiled pattern, or `None` if it is too large.
    compiled: OnceCell<Option<CompiledPattern>>,
}

struct CompiledPattern {
    regex: Regex,
    /// The first of the [`SIZE_LIMITS`] that was enough.
    size_limit: usize,
}

impl CachedPattern {
    /// Returns the pattern from the cache of this thread, and parses it if it is not there.
    pub(super) fn get(source: &str) -> Rc<Self> {
        thread_local! {
            static PATTERNS: RefCell<HashMap<String, Rc<CachedPattern>>> = RefCell::default();
        }

        PATTERNS.with_borrow_mut(|patterns| {
            if let Some(cached) = patterns.get(source) {
                return Rc::clone(cached);
            }

            if patterns.len() >= MAX_PATTERNS {
                patterns.clear();
            }
            let pattern = Rc::new(Self::parse(source));
            patterns.insert(source.to_owned(), Rc::clone(&pattern));
            pattern
        })
    }

    /// Returns the compiled pattern, or `None` if it is too large.
    pub(super) fn regex(&self) -> Option<&Regex> {
        Some(&self.compiled()?.regex)
    }

    /// Returns the number of steps that compiling it costs.
    pub(super) fn steps(&self) -> usize {
        let size = match self.compiled() {
            Some(compiled) => compiled.size_limit,
            None => pattern::MAX_SIZE,
        };
        size / BYTES_PER_STEP
    }

    fn parse(source: &str) -> Self {
        let groups = pattern::groups(source).map(|groups| groups.map(GroupNames::from));
        Self { source: source.to_owned(), groups, compiled: OnceCell::new() }
    }

    fn compiled(&self) -> Option<&CompiledPattern> {
        self.compiled.get_or_init(|| compile(&self.source)).as_ref()
    }
}

fn compile(source: &str) -> Option<CompiledPattern> {
    for size_limit in SIZE_LIMITS {
        if let Ok(regex) = pattern::compile_within(source, size_limit) {
            return Some(CompiledPattern { regex, size_limit });
        }
    }
    None
}

//! Regular expressions in calls. Each is parsed and compiled once, and only if it is needed.

use crate::syntax::pattern::{self, Groups, PatternError};
use foldhash::HashMap;
use regex::Regex;
use std::cell::{OnceCell, RefCell};
use std::rc::Rc;

/// Maximum number of patterns that each thread keeps.
const MAX_PATTERNS: usize = 256;

/// Size limits in bytes for the successive attempts to compile a pattern. The time of an attempt
/// grows with its limit, and most patterns fit the first.
const SIZES: [usize; 2] = [32 << 10, pattern::MAX_SIZE];

/// Number of bytes of a compiled pattern that cost one step of the budget.
const BYTES_PER_STEP: usize = 8;

/// The capture groups of a pattern.
pub(super) struct GroupNames {
    pub(super) named: Vec<String>,
    pub(super) unnamed: usize,
}

/// A pattern in the syntax of RE2.
pub(super) struct Pattern {
    source: String,
    /// The result of [`pattern::groups`].
    pub(super) groups: Result<Option<GroupNames>, PatternError>,
    /// The compiled pattern, with the limit that it needed. `None` if it is too large.
    compiled: OnceCell<Option<(Regex, usize)>>,
}

impl Pattern {
    /// Returns the pattern from the cache of this thread, and parses it if it is not there.
    pub(super) fn get(source: &str) -> Rc<Self> {
        thread_local! {
            static PATTERNS: RefCell<HashMap<String, Rc<Pattern>>> = RefCell::default();
        }

        PATTERNS.with_borrow_mut(|patterns| {
            if let Some(known) = patterns.get(source) {
                return Rc::clone(known);
            }

            if patterns.len() >= MAX_PATTERNS {
                patterns.clear();
            }
            let pattern = Rc::new(Self::parse(source));
            patterns.insert(source.to_owned(), Rc::clone(&pattern));
            pattern
        })
    }

    fn parse(source: &str) -> Self {
        let owned = |Groups { named, unnamed }: Groups<'_>| GroupNames {
            named: named.into_iter().map(str::to_owned).collect(),
            unnamed,
        };
        let groups = pattern::groups(source).map(|groups| groups.map(owned));
        Self { source: source.to_owned(), groups, compiled: OnceCell::new() }
    }

    fn compile(&self) -> Option<&(Regex, usize)> {
        let attempt = |size| Some((pattern::compile_within(&self.source, size).ok()?, size));
        self.compiled.get_or_init(|| SIZES.into_iter().find_map(attempt)).as_ref()
    }

    /// Returns the compiled pattern, or `None` if it is too large.
    pub(super) fn regex(&self) -> Option<&Regex> {
        self.compile().map(|(regex, _)| regex)
    }

    /// Returns the number of steps that compiling it costs.
    pub(super) fn steps(&self) -> usize {
        self.compile().map_or(pattern::MAX_SIZE, |(_, size)| *size) / BYTES_PER_STEP
    }
}

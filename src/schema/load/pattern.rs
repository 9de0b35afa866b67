//! Compilation of the regular expressions in `pattern`, for attributes and for labels.

use super::SchemaLoader;
use crate::messages::invalid_schema;
use crate::schema::rules::{Located, Pattern};
use crate::syntax::pattern::{PatternError, compile, compile_within};

/// The limits in bytes that are tried, in order, if a pattern exceeds the usual limit. Each
/// repetition of a class such as `\pL` needs 43 KB, and RE2 allows 1,000.
const LARGE_PATTERN_SIZES: [usize; 2] = [12 << 20, 64 << 20];

/// Maximum sum of the limits that are tried for one schema, since large patterns are slow to compile.
pub(super) const PATTERN_BUDGET: usize = 512 << 20;

impl SchemaLoader<'_> {
    /// Compiles a pattern, or reports why it is invalid.
    pub(super) fn compile_pattern(
        &mut self,
        file: usize,
        source: Located<String>,
    ) -> Option<Located<Pattern>> {
        let mut result = compile(&source.value);
        for size in LARGE_PATTERN_SIZES {
            if matches!(result, Err(PatternError::TooLarge { .. })) && size <= self.pattern_budget {
                self.pattern_budget -= size;
                result = compile_within(&source.value, size);
            }
        }

        match result {
            Ok(regex) => Some(Located {
                value: Pattern { regex, source: source.value },
                origin: source.origin,
            }),
            Err(error) => {
                let diagnostic = invalid_schema::invalid_pattern(source.span(), &error.to_string());
                self.report(file, diagnostic);
                None
            }
        }
    }
}

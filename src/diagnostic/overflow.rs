//! Limits the number of diagnostics in a file. Each takes about 2 KB on its way to the output, and a generated file can
//! have one every few bytes.

use super::Diagnostic;
use crate::text::grouped;
use foldhash::HashMap;
use std::borrow::Borrow;

/// Maximum number of diagnostics of one lint in one file.
const MAX_PER_LINT: usize = 50_000;

/// Returns the `diagnostics` of a file that are within the limit. The first one beyond it becomes an
/// [overflow](Diagnostic::is_overflow). `to_owned` is only called for those that are kept.
pub(crate) fn within_limit<D: Borrow<Diagnostic>>(
    diagnostics: impl IntoIterator<Item = D>,
    to_owned: impl Fn(D) -> Diagnostic,
) -> Vec<Diagnostic> {
    let mut counts: HashMap<&str, usize> = HashMap::default();
    let mut kept = Vec::new();
    for diagnostic in diagnostics {
        let Diagnostic { lint, span, .. } = *diagnostic.borrow();
        let count = counts.entry(lint).or_default();
        *count += 1;

        if *count <= MAX_PER_LINT {
            kept.push(to_owned(diagnostic));
        } else if *count == MAX_PER_LINT + 1 {
            let message = format!(
                "too many problems of this kind: only {} are reported",
                grouped(MAX_PER_LINT)
            );
            let overflow = Diagnostic::new(lint, span, message).quoting_no_secret().overflow();
            kept.push(overflow.help("fix those first, allow the lint, or exclude the file"));
        }
    }
    kept
}

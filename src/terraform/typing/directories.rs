//! The directories in which paths start.
//!
//! The text of `path.module` depends on how the module is run. So it is a [gap](Type::gap) in a partly known
//! string, which is only resolved when a file is read.

use super::evaluator::Evaluator;
use crate::terraform::model::callers;
use crate::types::partial::{CALLER_GAPS, MODULE_GAP, ROOT_GAP};
use crate::types::{Type, UNKNOWN_GAP};
use std::path::{Path, PathBuf};

/// Returns an argument as the called module sees it. `depth` is the number of calls above the caller.
pub(crate) fn into_called(argument: &Type, depth: usize) -> Type {
    argument.replace_gap(MODULE_GAP, CALLER_GAPS.get(depth).copied().unwrap_or(UNKNOWN_GAP))
}

/// Returns an output as the caller sees it. This undoes [`into_called`].
pub(crate) fn into_caller(output: &Type, depth: usize) -> Type {
    let output = output.replace_gap(MODULE_GAP, UNKNOWN_GAP);
    match CALLER_GAPS.get(depth) {
        Some(caller) => output.replace_gap(*caller, MODULE_GAP),
        None => output,
    }
}

/// Splits a path into the gap for the directory that it starts in, and the rest. A relative path starts in
/// [`ROOT_GAP`]. Returns `None` if the path is absolute, is not known, or has a backslash.
pub(super) fn split_path(path: &Type) -> Option<(char, &Path)> {
    let text = path.as_path()?;
    if text.contains('\\') {
        return None;
    }
    if path.is_constant() {
        let is_absolute = text.starts_with(['/', '~']) || text.contains(':');
        return if is_absolute { None } else { Some((ROOT_GAP, Path::new(text))) };
    }

    let base = text.chars().next()?;
    let rest = text.strip_prefix(base)?;
    let is_separate = rest.is_empty() || rest.starts_with('/');
    is_separate.then(|| (base, Path::new(rest.trim_start_matches('/'))))
}

/// Returns the directory that a gap stands for, if that is certain.
pub(super) fn directory_of(evaluator: &mut Evaluator<'_>, gap: char) -> Option<PathBuf> {
    let own = &evaluator.facts.module.directory;
    if gap == MODULE_GAP {
        return Some(own.clone());
    }

    let chain = evaluator.walk.read_callers();
    if gap != ROOT_GAP {
        let depth = CALLER_GAPS.iter().position(|caller| *caller == gap)?;
        return chain.get(depth).cloned();
    }

    // A module with callers can be run from the directory of any of them.
    let outermost = chain.first().unwrap_or(own);
    callers(outermost, evaluator.facts.files).is_empty().then(|| outermost.clone())
}

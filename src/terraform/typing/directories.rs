//! The directories in which paths start.
//!
//! The text of `path.module` depends on how the module is run. So it is a [gap](Type::gap) in a partly known
//! string, which is only resolved when a file is read.

use super::evaluator::Evaluator;
use crate::path::{absolute, relative_path, with_slashes};
use crate::terraform::deployment::orchestrator;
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
/// [`ROOT_GAP`]. Returns `None` if the path is not known or has a backslash, and for lints if it is absolute.
pub(super) fn split_path<'p>(
    evaluator: &Evaluator<'_>,
    path: &'p Type,
) -> Option<(char, &'p Path)> {
    let text = path.as_path()?;
    if text.contains('\\') {
        return None;
    }
    if path.is_constant() {
        let is_absolute = text.starts_with('~')
            || (text.starts_with('/') && evaluator.values.causes.is_none())
            || text.contains(':');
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
    (evaluator.values.causes.is_some() || callers(outermost, evaluator.facts.files).is_empty())
        .then(|| outermost.clone())
}

/// Returns `path.module`, `path.root` or `path.cwd`. An answer assumes that Terraform runs in the root module.
pub(super) fn path_attribute(evaluator: &mut Evaluator<'_>, name: &str) -> Type {
    let root = evaluator.values.causes.as_ref().and_then(|_| directory_of(evaluator, ROOT_GAP));
    match (name, root) {
        ("module", Some(root)) => {
            Type::string(with_slashes(&relative_path(&root, &evaluator.facts.module.directory)))
        }
        ("module", None) => Type::gap(MODULE_GAP),
        ("root", Some(_)) => Type::string("."),
        ("root", None) => Type::gap(ROOT_GAP),
        _ => absolute_path(evaluator, ".").unwrap_or_else(|| {
            evaluator
                .explain(Type::STRING, &|| "`path.cwd` depends on where Terraform runs".to_owned())
        }),
    }
}

/// Applies `abspath` for an answer, unless Terragrunt may run the module in a copy.
pub(super) fn absolute_path(evaluator: &mut Evaluator<'_>, path: &str) -> Option<Type> {
    let files = evaluator.facts.files;
    let root = evaluator.values.causes.as_ref().and_then(|_| directory_of(evaluator, ROOT_GAP))?;
    orchestrator(files)
        .deployments_of(&root, files)
        .is_empty()
        .then(|| Type::string(with_slashes(&absolute(&root, path.as_ref()))))
}

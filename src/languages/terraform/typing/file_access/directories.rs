//! The directories in which paths start.
//!
//! The text of `path.module` depends on how the module is run. So it is a [gap](Type::gap) in a partly known
//! string: a character that stands for a directory, and is only resolved when a file is read.
//!
//! - [`MODULE_GAP`] stands for the directory of the current module.
//! - [`ROOT_GAP`] stands for the directory of the root module.
//! - [`CALLER_GAPS`] stand for the directories of the calling modules, starting with the outermost.

use crate::languages::terraform::model::has_callers;
use crate::languages::terraform::purpose::may_be_run_by_unit;
use crate::languages::terraform::typing::analysis::evaluator::BlockEvaluator;
use crate::semantic::types::partial::{CALLER_GAPS, MODULE_GAP, ROOT_GAP};
use crate::semantic::types::{Type, UNKNOWN_GAP};
use crate::source::path::{absolute, relative_path};
use crate::text::PathText;
use std::path::{Path, PathBuf};

/// Returns an argument as the called module sees it. `depth` is the number of calls above the caller.
pub(crate) fn value_for_callee(argument: &Type, depth: usize) -> Type {
    argument.replace_gap(MODULE_GAP, CALLER_GAPS.get(depth).copied().unwrap_or(UNKNOWN_GAP))
}

/// Returns an output as the caller sees it. This undoes [`value_for_callee`].
pub(crate) fn value_for_caller(output: &Type, depth: usize) -> Type {
    let output = output.replace_gap(MODULE_GAP, UNKNOWN_GAP);
    match CALLER_GAPS.get(depth) {
        Some(caller) => output.replace_gap(*caller, MODULE_GAP),
        None => output,
    }
}

/// A path that is split after the directory in which it starts.
pub(super) struct AnchoredPath<'p> {
    /// The gap that stands for the directory.
    pub(super) gap: char,
    /// The rest of the path, such as `files/a.json` in `"${path.module}/files/a.json"`.
    pub(super) relative: &'p Path,
}

/// Splits a path after the directory in which it starts. A constant path starts in [`ROOT_GAP`].
///
/// Returns `None` if the path is not known, or if its meaning depends on the machine.
pub(super) fn split_path<'p>(
    evaluator: &BlockEvaluator<'_>,
    path: &'p Type,
) -> Option<AnchoredPath<'p>> {
    let text = path.as_path()?;

    // A backslash is only a separator on Windows.
    if text.contains('\\') {
        return None;
    }

    if path.is_constant() {
        // `~/.ssh/id_rsa` or `C:/keys/id_rsa`
        if text.starts_with('~') || text.contains(':') {
            return None;
        }

        // `rf eval` follows an absolute path, but lints do not.
        if text.starts_with('/') && !evaluator.values.is_for_question() {
            return None;
        }
        return Some(AnchoredPath { gap: ROOT_GAP, relative: Path::new(text) });
    }

    let gap = text.chars().next()?;
    let rest = text.strip_prefix(gap)?;

    // In `"${path.module}-old/a"`, the path does not start in the directory of the gap.
    if !rest.is_empty() && !rest.starts_with('/') {
        return None;
    }
    Some(AnchoredPath { gap, relative: Path::new(rest.trim_start_matches('/')) })
}

/// Returns the directory that a gap stands for, if the directory is certain.
pub(super) fn resolve_gap(evaluator: &mut BlockEvaluator<'_>, gap: char) -> Option<PathBuf> {
    let module_directory = &evaluator.facts.module.directory;
    if gap == MODULE_GAP {
        return Some(module_directory.clone());
    }

    let call_chain = evaluator.walk.read_callers();
    if gap != ROOT_GAP {
        let depth = CALLER_GAPS.iter().position(|caller_gap| *caller_gap == gap)?;
        return call_chain.get(depth).cloned();
    }

    // A module with callers can be run from the directory of any caller. Only `rf eval` assumes that the
    // outermost module is the root module.
    let outermost = call_chain.first().unwrap_or(module_directory);
    if !evaluator.values.is_for_question() && has_callers(outermost, evaluator.facts.files) {
        return None;
    }
    Some(outermost.clone())
}

/// Returns the value of `path.module`.
pub(crate) fn module_path(evaluator: &mut BlockEvaluator<'_>) -> Type {
    let Some(root) = assumed_working_directory(evaluator) else { return Type::gap(MODULE_GAP) };
    Type::string(relative_path(&root, &evaluator.facts.module.directory).with_slashes())
}

/// Returns the value of `path.root`.
pub(crate) fn root_path(evaluator: &mut BlockEvaluator<'_>) -> Type {
    match assumed_working_directory(evaluator) {
        Some(_) => Type::string("."),
        None => Type::gap(ROOT_GAP),
    }
}

/// Returns the value of `path.cwd`.
pub(crate) fn working_directory(evaluator: &mut BlockEvaluator<'_>) -> Type {
    let reason = || "`path.cwd` depends on where Terraform runs".to_owned();
    absolute_path(evaluator, ".").unwrap_or_else(|| evaluator.explain(Type::STRING, &reason))
}

/// Applies `abspath` for `rf eval`. Returns `None` for lints, which do not know the working directory.
pub(crate) fn absolute_path(evaluator: &mut BlockEvaluator<'_>, path: &str) -> Option<Type> {
    let files = evaluator.facts.files;
    let root = assumed_working_directory(evaluator)?;

    // Terragrunt may run the module in a copy.
    if may_be_run_by_unit(&root, files) {
        return None;
    }
    Some(Type::string(absolute(&root, path.as_ref()).with_slashes()))
}

/// Returns the directory in which Terraform runs. `rf eval` assumes that Terraform runs in the root
/// module. Lints assume nothing.
fn assumed_working_directory(evaluator: &mut BlockEvaluator<'_>) -> Option<PathBuf> {
    if evaluator.values.is_for_question() { resolve_gap(evaluator, ROOT_GAP) } else { None }
}

//! Paths to other configurations and to modules.

use crate::db::{Files, Listing, parent};
use crate::diagnostic::Diagnostic;
use crate::messages::invalid_source;
use crate::source::absolute;
use crate::span::Span;
use crate::table_checker::{Checker, Node, has_placeholder};
use crate::terragrunt::readers::{READ, is_template, own_unit, runs_in_place};
use crate::terragrunt::strings::{Scope, State, UNKNOWN};
use crate::terragrunt::{Readers, Stacks};
use hcl_edit::expr::{Expression, FuncCall};
use std::path::Path;

/// Returns the text of an expression in `file` for the unit in the directory `unit`, if it is certain.
pub(crate) fn text(
    expr: &Expression,
    file: &Path,
    unit: &Path,
    files: Files<'_>,
) -> Option<String> {
    let [text] = Scope { files, unit, file, state: &State::default(), depth: 0 }
        .texts(expr)
        .try_into()
        .ok()?;
    Some::<String>(text).filter(|text| !text.contains(UNKNOWN) && !has_placeholder(text))
}

/// Checks whether nothing is at a path, and nothing suggests that it is created later.
fn is_missing(unit: &Path, path: &str, files: Files<'_>) -> bool {
    let whole = absolute(unit, path.as_ref());
    // A submodule that is not checked out is an empty directory.
    let is_in_submodule = || {
        files.file(&files.repository(unit), ".gitmodules").is_some()
            && whole
                .ancestors()
                .find_map(|it| files.directory(unit, it))
                .is_some_and(|it| files.get::<Listing>(&it).entries.is_empty())
    };
    files.locate(unit, &whole).is_none()
        && !path.contains(".terragrunt-stack")
        && !files.is_skipped(&whole)
        && !Stacks::may_create(unit, &whole, files)
        && !is_in_submodule()
}

/// Without a repository, its root is a guess.
fn graded(found: Diagnostic, path: &Path, files: Files<'_>) -> Diagnostic {
    if files.is_git_root(&files.repository(parent(path))) { found } else { found.mild() }
}

/// Checks a call that fails without a file, in the own configuration of a unit.
pub(crate) fn check_call(
    at: Node<'_>,
    (call, span): (&FuncCall, Span),
    files: Files<'_>,
) -> Option<Diagnostic> {
    let (path, unit) = (at.path(), parent(at.path()));
    let function =
        Some(call.name.name.as_str()).filter(|it| [READ, "find_in_parent_folders"].contains(it))?;
    own_unit(path, files)?;
    let name = match call.args.len() {
        0 if function != READ => "terragrunt.hcl".to_owned(),
        1 => text(call.args.get(0)?, path, unit, files)?,
        _ => return None,
    };
    let found = if function == READ {
        is_missing(unit, &name, files).then(|| invalid_source::not_found(span, last(&name)))?
    } else {
        let root =
            Some(files.repository(unit)).filter(|root| files.is_git_root(root) && root != unit)?;
        let mut above = unit.ancestors().skip(1).take_while(|it| it.starts_with(&root));
        let is_absent = above.clone().all(|it| files.locate(it, name.as_ref()).is_none())
            && above.all(|it| is_missing(it, &name, files));
        let found = is_absent.then(|| invalid_source::not_above(span, &name))?;
        // The unit may be an example that is copied next to such a file.
        let is_elsewhere =
            files.tree(unit).files().any(|it| it.path.ends_with(&name) && parent(&it.path) != unit);
        Diagnostic {
            mild: is_elsewhere
                || at.top().name() != "include"
                    && Path::new(&name).extension().is_none_or(|it| it != "hcl"),
            ..found
        }
    };
    runs_in_place(path, files).then(|| graded(found, path, files))
}

fn last(path: &str) -> &str {
    path.trim_end_matches('/').rsplit('/').next().unwrap_or(path)
}

/// Checks the attributes that are paths. In an included file, a path has to be wrong for all units.
pub(crate) fn check(checker: &mut Checker<'_>) {
    let (tree, files) = (checker.tree, checker.files);
    let file = &tree.paths[0];
    for place in
        ["include.path", "dependencies.paths", "dependency.config_path", "terraform.source"]
    {
        for at in
            tree.select(place).into_iter().filter(|it| it.top().attribute("enabled").is_none())
        {
            let Some(value) = at.expression() else { continue };
            for expr in value.as_array().map_or(vec![value], |all| all.iter().collect()) {
                let missing = |unit: &Path| {
                    let is_local = |path: &String| {
                        at.name() != "source"
                            || (path.starts_with(['.', '/']) && !path.contains('?'))
                    };
                    text(expr, file, unit, files)
                        .filter(|path| is_local(path) && is_missing(unit, path, files))
                };
                let own = own_unit(file, files);
                if own.as_ref().is_some_and(|unit| missing(&unit.directory).is_none()) {
                    continue;
                }
                let units = Readers::around(file, files).units(file, files);
                let all = units.iter().map(|unit| {
                    missing(&unit.directory)
                        .filter(|_| unit.configs.iter().all(|it| !is_template(it, files)))
                });
                let Some(path) = all.collect::<Option<Vec<_>>>().and_then(|mut all| all.pop())
                else {
                    continue;
                };
                let span = hcl_edit::Span::span(expr)
                    .map_or(at.span(), |it| Span::from(it).shifted(at.span().start));
                let mut found = invalid_source::not_found(span, last(&path));
                found.mild = own.is_none() || matches!(at.name(), "config_path" | "source");
                checker.report(at, graded(found, file, files));
            }
        }
    }
}

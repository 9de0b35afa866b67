//! Local values of other files, as in `include.root.locals.x` and `local.env.locals.x`.

use crate::db::{Derived, Files, ParsedFile, parent};
use crate::messages::unknown_symbol;
use crate::span::Span;
use crate::symbol::Occurrence;
use crate::syntax::parse::unwrapped;
use crate::syntax::token::TokenKind;
use crate::table_checker::{Checker, LOCAL, Mention, Node, failure, object, step, unknown_name};
use crate::terragrunt::Readers;
use crate::terragrunt::checks::INCLUDE;
use crate::terragrunt::checks::paths::text;
use crate::terragrunt::readers::{READ, config_at, own_unit, runs_in_place};
use crate::terragrunt::strings::{attribute, blocks};
use crate::types::{Problem, Reference, Type};
use foldhash::{HashMap, HashSet};
use std::path::{Path, PathBuf};

/// The local values of a file as an object, unless it has syntax errors.
struct Locals(Option<Type>);

impl Derived for Locals {
    fn derive(path: &Path, files: Files<'_>) -> Self {
        Self(files.get::<ParsedFile>(path).valid_document().map(|document| {
            let all: Vec<_> =
                blocks(document, "locals").flat_map(|it| document.plain_items(it.body)).collect();
            object(&all.iter().map(|it| &*it.name().text).collect::<Vec<_>>(), &Type::UNKNOWN)
        }))
    }
}

/// The files that names such as `include.root` stand for in the configuration of a unit, if they are known.
#[derive(Default)]
struct Imports(HashMap<String, Option<PathBuf>>);

impl Derived for Imports {
    fn derive(path: &Path, files: Files<'_>) -> Self {
        let (file, unit) = (files.get::<ParsedFile>(path), parent(path));
        let Some(document) = own_unit(path, files).and(file.document()) else {
            return Self::default();
        };
        let included = blocks(document, "include").filter_map(|block| {
            Some((
                format!("include.{}", block.labels.first()?.text),
                attribute(document, Some(&block), "path")?.0,
            ))
        });
        let values = blocks(document, "locals").flat_map(|it| document.values(it.body));
        let read = values.filter(|it| file.text[it.1.span().range()].contains(READ)).filter_map(
            |(name, value)| {
                let call = unwrapped(document.expression(value)?).as_func_call();
                Some((
                    format!("local.{}", name.text),
                    call.filter(|it| it.name.name.as_str() == READ)?.args.get(0)?,
                ))
            },
        );
        let find = |expr| config_at(unit, &text(expr, path, unit, files)?, files);
        Self(included.chain(read).map(|(name, expr)| (name, find(expr))).collect())
    }
}

/// Returns the file that `root.name` stands for in the unit's configuration at `path`, and its local
/// values as an object.
pub(crate) fn imported_locals(
    path: &Path,
    root: &str,
    name: &str,
    files: Files<'_>,
) -> Option<(PathBuf, Type)> {
    let other = files.get::<Imports>(path).0.get(&format!("{root}.{name}"))?.clone()?;
    let locals = files.get::<Locals>(&other).0.clone()?;
    Some((other, locals))
}

/// Returns the `values` of the unit's configuration at `path` as an object, if a file has them.
pub(crate) fn values(path: &Path, files: Files<'_>) -> Option<Type> {
    let directory = &own_unit(path, files)?.directory;
    let file = files.get::<ParsedFile>(&files.file(directory, "terragrunt.values.hcl")?);
    let document = file.valid_document().filter(|_| runs_in_place(path, files))?;
    let all = document.values(document.root());
    Some(object(&all.iter().map(|it| &*it.0.text).collect::<Vec<_>>(), &Type::UNKNOWN))
}

/// Checks a reference if it selects a local value of another file.
pub(crate) fn check<'a>(
    checker: &mut Checker<'a>,
    at: Node<'a>,
    reference: &Reference<'_>,
    problems: &mut Vec<Problem>,
) {
    let [Some((import, _)), Some(("locals", _)), Some((name, span))] =
        [0, 1, 2].map(|at| step(reference, at))
    else {
        return;
    };
    let Some((other, locals)) = imported_locals(at.path(), reference.root, import, checker.files)
    else {
        return;
    };
    if locals.field(name).is_none() && runs_in_place(at.path(), checker.files) {
        let meant = checker.budget.similar_name(name, locals.names().into_iter());
        let label = format!("not defined in `{}`", checker.files.shown(&other).display());
        problems.push(failure(unknown_name(at, span, LOCAL.noun, name, meant).label(label)));
    }
    checker.names.imported.push((Mention::new(&LOCAL, name, at, span), other));
}

/// Checks a reference that starts with `include`.
pub(crate) fn include<'a>(
    checker: &mut Checker<'a>,
    at: Node<'a>,
    reference: &Reference<'_>,
    problems: &mut Vec<Problem>,
) {
    checker.resolve(&INCLUDE, at, reference, problems);
    let Some(id) = step(reference, 0).and_then(|it| checker.definition(&INCLUDE, it.0, 0)) else {
        return;
    };
    if checker
        .defining(id)
        .attribute("expose")
        .is_none_or(|it| checker.type_of(it).as_bool() == Some(false))
    {
        let (span, name) = (reference.span_to(1), checker.names.definitions[id].at.address());
        problems.push(failure(unknown_symbol::unavailable(
            span,
            &name,
            "add `expose = true` to the `include` block",
        )));
    } else {
        check(checker, at, reference, problems);
    }
}

/// The names that other files may select from the local values of a file. `None` stands for all.
pub(crate) struct Exported(Option<HashSet<String>>);

impl Derived for Exported {
    fn derive(path: &Path, files: Files<'_>) -> Self {
        let readers = Readers::around(path, files);
        let is_shared =
            own_unit(path, files).is_none() && !path.ends_with(crate::terragrunt::STACK_FILE);
        if (is_shared && !readers.is_used(path)) || files.aliases(path).len() > 1 {
            return Self(None);
        }
        let mut names = HashSet::default();
        for reader in readers.of(path) {
            let Some(selected) = &files.get::<Selected>(reader).0 else { return Self(None) };
            names.extend(selected.iter().cloned());
        }
        Self(Some(names))
    }
}

impl Exported {
    pub(crate) fn contains(&self, name: &str) -> bool {
        self.0.as_ref().is_none_or(|names| names.contains(name))
    }
}

/// The names after `.locals.` in a file. `None` if it may use local values of others as a whole.
struct Selected(Option<Vec<String>>);

impl Derived for Selected {
    fn derive(path: &Path, files: Files<'_>) -> Self {
        let file = files.get::<ParsedFile>(path);
        Self(file.native.as_ref().and_then(|reader| {
            let token = |at: usize| reader.tokens.get(at).map(|it| (it.kind, it.text(&file.text)));
            let uses =
                (0..reader.tokens.len()).filter(|at| matches!(token(*at), Some((_, "locals"))));
            let names = uses.filter_map(|at| match (token(at + 1), token(at + 2)) {
                (Some((TokenKind::OpenBrace, _)), _) => None,
                (Some((TokenKind::Dot, _)), Some((TokenKind::Identifier, name))) => {
                    Some(Some(name.to_owned()))
                }
                _ => Some(None),
            });
            names.collect()
        }))
    }
}

/// Returns a place in the file at `path` that may depend on one of `names` in a `part` of another file,
/// such as its `locals`, and that is not among the `resolved` ones.
pub(crate) fn unresolved_use(
    path: &Path,
    part: &str,
    names: [&str; 2],
    resolved: &[Occurrence],
    files: Files<'_>,
) -> Option<Span> {
    let file = files.get::<ParsedFile>(path);
    let Some((document, reader)) = file.document().zip(file.native.as_ref()) else {
        return Some(Span::default());
    };
    // The local values that hold a whole configuration, with the starts of their calls.
    let values = blocks(document, "locals").flat_map(|it| document.values(it.body));
    let held: Vec<_> = values
        .filter(|it| {
            document
                .expression(it.1)
                .and_then(|it| it.as_func_call())
                .is_some_and(|it| it.name.name.as_str() == READ)
        })
        .map(|(name, value)| (name.text, value.span().start))
        .collect();
    let is_held = |name: &str| held.iter().any(|it| it.0 == name);
    // In a shared file, a call can read another file for each unit.
    let readers = Readers::around(path, files);
    let is_shared = readers.is_included(path) && !resolved.is_empty();
    let is_passed_on = is_shared || !readers.of(path).is_empty();
    let words: Vec<&str> = reader.tokens.iter().map(|it| it.text(&file.text)).collect();
    let mut roots =
        reader.tokens.iter().enumerate().filter(|it| it.1.kind == TokenKind::Identifier);
    let found = roots.find(|&(at, token)| match words[at..] {
        [READ, ..] => is_passed_on || held.iter().all(|it| it.1 != token.span.start),
        ["include", "\"", ..] => false,
        ["local", ".", name, ..] if !is_held(name) => false,
        ["local" | "include", ".", _, ".", other, ..] if other != part => false,
        ["local" | "include", ".", _, ".", _, ".", name, ..] if name != "*" => {
            names.contains(&name) && resolved.iter().all(|it| it.name != reader.tokens[at + 6].span)
        }
        ["local" | "include", ..] => true,
        _ => false,
    });
    found.map(|it| it.1.span)
}

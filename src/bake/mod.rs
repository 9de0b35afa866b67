//! Build definitions of Docker Bake. With `-f`, any file of the repository can add names.

mod matrix;
mod others;
mod platforms;
mod targets;
mod user_functions;

use crate::db::{Files, ParsedFile, parent};
use crate::diagnostic::Severity;
use crate::languages::Family;
use crate::messages::{unknown_attribute, unknown_block, unknown_symbol};
use crate::schema::built_in::BuiltIn;
use crate::schema::match_body::names;
use crate::table_checker::{
    self, COMMON_FUNCTIONS, Call, Checker, Definer, DiagnosticFilter, Item, Kind, Mention, Repeats,
    Rules, Tool, functions,
};
use crate::types::{Problem, Reference, Type};
use others::{Others, is_default_file};
use std::path::Path;
use std::sync::LazyLock;

pub(crate) static BAKE: Tool = Tool {
    language: "bake",
    family: Family::Bake,
    schema: BuiltIn::new(include_str!("bake.schema.hcl")),
    functions: LazyLock::new(|| functions(&[COMMON_FUNCTIONS, include_str!("functions.txt")])),
    kinds: &[&VARIABLE, &TARGET, &FUNCTION],
    durations: &[],
    reads_directory: true,
    rules: &Bake,
};

const VARIABLE: Kind = Kind {
    root: Some(""),
    definers: &[Definer::label("variable"), Definer::TopLevel],
    repeats: Repeats::Allowed,
    ..table_checker::VARIABLE
};

/// Targets and groups, which share their names.
const TARGET: Kind = Kind::block("target", &[Definer::label("target"), Definer::label("group")]);

const FUNCTION: Kind =
    Kind { root: None, ..Kind::block("function", &[Definer::label("function")]) };

struct Bake;

impl Rules for Bake {
    fn is_separate(&self, unit: &Path, path: &Path, _: &ParsedFile) -> bool {
        others::are_separate(unit, path)
    }

    fn resolve<'a>(
        &self,
        checker: &mut Checker<'a>,
        attribute: Item<'a>,
        reference: &Reference<'_>,
        problems: &mut Vec<Problem>,
    ) -> Option<(Type, usize)> {
        if user_functions::has_parameter(attribute.top(), reference.root)
            || may_be_in_matrix(checker, attribute, reference)
        {
            return Some((Type::UNKNOWN, 0));
        }
        let is_variable = !checker.names.find(&VARIABLE, reference.root).is_empty();
        match reference.root {
            "target" | "group" if !is_variable || !reference.steps.is_empty() => {
                targets::check_reference(checker, attribute, reference, problems);
                Some((Type::UNKNOWN, 0))
            }
            "BAKE_CMD_CONTEXT" | "BAKE_LOCAL_PLATFORM" if !is_variable => Some((Type::STRING, 0)),
            _ => Some(checker.resolve(&VARIABLE, attribute, reference, problems)),
        }
    }

    fn call<'a>(
        &self,
        checker: &mut Checker<'a>,
        call: Call<'_, 'a>,
        problems: &mut Vec<Problem>,
    ) -> bool {
        user_functions::check_call(checker, call, problems)
    }

    fn is_defined_elsewhere(
        &self,
        item: Item<'_>,
        kind: &Kind,
        name: &str,
        files: Files<'_>,
    ) -> bool {
        (kind.noun == TARGET.noun && others::is_service(parent(item.path()), name, files))
            || Others::around(item.path(), files).define(item.path(), name)
    }

    fn is_used_elsewhere(&self, item: Item<'_>, name: &str, files: Files<'_>) -> bool {
        !item.is_block
            || !is_default_file(item.path())
            || Others::around(item.path(), files).mention(item.path(), name)
    }

    fn check(&self, checker: &mut Checker<'_>) {
        for block in checker.unit.top_level() {
            match block.name() {
                _ if !block.is_block => {}
                _ if block.body.is_none() => {
                    checker.unknown_block(block, &names(BAKE.top_level(), true));
                }
                "target" | "group" => targets::check(checker, block),
                "function" => user_functions::check_parameters(checker, block),
                _ => {}
            }
        }
        targets::check_inheritance(checker);
        for id in 0..checker.names.definitions.len() {
            let reason = why_name_is_fixed(checker, checker.defining(id));
            let definition = &mut checker.names.definitions[id];
            definition.fixed = definition.fixed.or(reason);
        }
    }

    fn diagnostic_filter<'a>(&self, checker: &Checker<'a>) -> DiagnosticFilter<'a> {
        let called = checker.names.used(&FUNCTION);
        Box::new(move |item, found| {
            let Some(item) = item else { return Some(found) };
            let is_never_evaluated = item.name() == "result"
                && item.is_in("function")
                && item.top().label().is_none_or(|function| !called.contains(function));
            // Bake drops the items that it does not know.
            let is_dropped = [unknown_attribute::NAME, unknown_block::NAME].contains(&found.lint)
                && item.key().span == found.span;
            let may_be_in_other_file = found.lint == unknown_symbol::NAME
                && found.fix.is_none()
                && !is_default_file(item.path());
            Some(found.at_most(Severity::warning_if(
                is_never_evaluated || is_dropped || may_be_in_other_file,
            )))
        })
    }
}

/// Checks whether a reference may be to a key of the matrix of the target around it.
fn may_be_in_matrix<'a>(
    checker: &mut Checker<'a>,
    attribute: Item<'a>,
    reference: &Reference<'_>,
) -> bool {
    let Some(matrix) =
        attribute.top().attribute("matrix").filter(|matrix| matrix.id != attribute.id)
    else {
        return false;
    };
    let name = reference.root;
    let matrix = checker.type_of(matrix);
    if matrix.fields().is_some() {
        return matrix.field(name).is_some();
    }
    let variables = checker.names.find(&VARIABLE, name).to_vec();
    if !variables.is_empty() {
        checker.names.uses.push(Mention::new(&VARIABLE, name, attribute, reference.span));
    }
    for id in variables {
        checker.names.definitions[id].fixed =
            Some("a computed matrix may have a key with the name");
    }
    name != "target"
}

/// Returns why the name of a definition has a meaning of its own, if it has.
fn why_name_is_fixed<'a>(checker: &mut Checker<'a>, block: Item<'a>) -> Option<&'static str> {
    match (block.name(), block.label()?) {
        ("variable", _) => {
            let default =
                block.attribute("default").map_or(Type::NULL, |default| checker.type_of(default));
            let is_empty = default.is_null() || default.as_str() == Some("");
            is_empty.then_some("its value comes from the environment")
        }
        ("function", name) => {
            BAKE.functions.get(name).map(|_| "a built-in function has the same name")
        }
        (_, "default") => Some("Bake builds it if no target is given"),
        _ if block.children().next().is_none() => {
            Some("another file probably fills the empty target")
        }
        _ => None,
    }
}

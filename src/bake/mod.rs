//! Build definitions of Docker Bake. With `-f`, any file of the repository can add names.

mod others;
mod targets;

use crate::db::{Files, ParsedFile, parent};
use crate::messages::{
    invalid_call, invalid_value, unknown_attribute, unknown_block, unknown_function, unknown_symbol,
};
use crate::schema::built_in::BuiltIn;
use crate::schema::match_body::names;
use crate::span::Span;
use crate::table_checker::functions::{COMMON, functions};
use crate::table_checker::{Checker, Definer, Kind, Mention, Node, Repeats, Rules, Tool, failure};
use crate::types::{Problem, Reference, Type};
use hcl_edit::expr::FuncCall;
use others::{Others, is_default_file};
use std::path::Path;
use std::sync::LazyLock;

pub(crate) static BAKE: Tool = Tool {
    language: "bake",
    schema: BuiltIn::new(include_str!("bake.schema.hcl")),
    functions: LazyLock::new(|| functions(&[COMMON, include_str!("functions.txt")])),
    kinds: &[&VARIABLE, &TARGET, &FUNCTION],
    durations: &[],
    reads_directory: true,
    rules: &Bake,
};

const VARIABLE: Kind = Kind {
    root: Some(""),
    definers: &[Definer::Labels("variable", 1), Definer::TopLevel],
    repeats: Repeats::Allowed,
    ..crate::table_checker::names::VARIABLE
};

/// Targets and groups, which share their names.
const TARGET: Kind =
    Kind::block("target", &[Definer::Labels("target", 1), Definer::Labels("group", 1)]);

const FUNCTION: Kind =
    Kind { root: None, ..Kind::block("function", &[Definer::Labels("function", 1)]) };

struct Bake;

/// Returns the names in an attribute of a function, as they are written.
fn parameters<'a>(function: Node<'a>, attribute: &str) -> Vec<&'a str> {
    let Some(value) = function.attribute(attribute).and_then(Node::value) else {
        return Vec::new();
    };
    let all = value.elements(function.document.text()).unwrap_or(vec![value]);
    all.iter().map(|it| function.text(it.span())).collect()
}

impl Rules for Bake {
    fn is_separate(&self, unit: &Path, path: &Path, _: &ParsedFile) -> bool {
        others::are_separate(unit, path)
    }

    fn resolve<'a>(
        &self,
        checker: &mut Checker<'a>,
        at: Node<'a>,
        reference: &Reference<'_>,
        problems: &mut Vec<Problem>,
    ) -> Option<(Type, usize)> {
        let (root, top) = (reference.root, at.top());
        let mut bound = ["params", "variadic_params", "variadic_param"]
            .into_iter()
            .flat_map(|name| parameters(top, name));
        if bound.any(|name| name.trim_matches('"') == root) {
            return Some((Type::UNKNOWN, 0));
        }
        let is_defined = !checker.names.find(VARIABLE.noun, root).is_empty();
        if let Some(matrix) = top.attribute("matrix").filter(|it| it.id != at.id) {
            let of = checker.type_of(matrix);
            if of.fields().is_none() && is_defined {
                checker.names.uses.push(Mention::new(&VARIABLE, root, at, reference.span));
                for id in checker.names.find(VARIABLE.noun, root).to_vec() {
                    checker.names.definitions[id].fixed =
                        Some("a computed matrix may have a key with the name");
                }
            }
            if of.field(root).is_some() || (of.fields().is_none() && root != "target") {
                return Some((Type::UNKNOWN, 0));
            }
        }
        match root {
            "target" | "group" if !is_defined || !reference.steps.is_empty() => {
                targets::reference(checker, at, reference, problems);
                Some((Type::UNKNOWN, 0))
            }
            "BAKE_CMD_CONTEXT" | "BAKE_LOCAL_PLATFORM" if !is_defined => Some((Type::STRING, 0)),
            _ => Some(checker.resolve(&VARIABLE, at, reference, problems)),
        }
    }

    fn call<'a>(
        &self,
        checker: &mut Checker<'a>,
        at: Node<'a>,
        (call, whole): (&FuncCall, Span),
        problems: &mut Vec<Problem>,
    ) -> bool {
        let name = call.name.name.as_str();
        let span = Span::new(0, name.len()).shifted(whole.start);
        if BAKE.functions.get(name).is_some() {
            // Which one applies depends on the version.
            return !checker.names.find(FUNCTION.noun, name).is_empty();
        }
        if checker.refer(&FUNCTION, name, at, span).is_some() {
            let meant = checker.budget.similar_name(name, checker.names.all(FUNCTION.noun));
            problems.extend(meant.map(|_| failure(unknown_function::unknown(span, name, meant))));
            return meant.is_some();
        }
        if let Some(id) = checker.definition(&FUNCTION, name, at.file) {
            let function = checker.defining(id);
            let (names, found) = (parameters(function, "params"), call.args.len());
            let most = function
                .children()
                .all(|it| !it.name().starts_with("variadic"))
                .then_some(names.len());
            if !call.args.expand_final()
                && function.attribute("params").is_some()
                && (found < names.len() || most.is_some_and(|most| found > most))
            {
                let signature = format!("{name}({})", names.join(", "));
                problems.push(failure(invalid_call::argument_count(
                    whole,
                    name,
                    &signature,
                    (names.len(), most),
                    found,
                )));
            }
        }
        true
    }

    fn is_defined_elsewhere(
        &self,
        at: Node<'_>,
        kind: &Kind,
        name: &str,
        files: Files<'_>,
    ) -> bool {
        (kind.noun == TARGET.noun && others::is_service(parent(at.path()), name, files))
            || Others::around(at.path(), files).define(at.path(), name)
    }

    fn is_used_elsewhere(&self, at: Node<'_>, name: &str, files: Files<'_>) -> bool {
        at.value().is_some()
            || !is_default_file(at.path())
            || Others::around(at.path(), files).mention(at.path(), name)
    }

    fn check(&self, checker: &mut Checker<'_>) {
        let (tree, (schema, root)) = (checker.tree, BAKE.schema.root());
        targets::check(checker);
        let (used, mut ignored) = (checker.names.used(), Vec::new());
        for node in tree.top_level().filter(|it| it.block().is_some()) {
            if node.body.is_none() {
                checker.unknown_block(node, &names(schema.body(root), true));
            } else if node.name() == "function" {
                let is_quoted = !node.document.is_json()
                    && parameters(node, "params").iter().any(|it| it.starts_with('"'));
                if let Some(list) = node.attribute("params").filter(|_| is_quoted) {
                    checker.report_structure(
                        list,
                        invalid_value::expected(list.span(), "params", "names without quotes"),
                    );
                }
                let is_called = node
                    .label()
                    .is_some_and(|name| used.contains(&(FUNCTION.noun, name.to_owned())));
                ignored.extend(node.attribute("result").filter(|_| !is_called));
            }
        }
        checker.soften(&ignored, |_| true);
        // Bake drops the items that it does not know.
        let keys: foldhash::HashSet<_> = tree.nodes().map(|it| (it.file, it.key().span)).collect();
        for (file, found) in checker.found.iter_mut().enumerate() {
            for found in found {
                let is_item = [unknown_attribute::NAME, unknown_block::NAME].contains(&found.lint)
                    && keys.contains(&(file, found.span));
                found.mild |= is_item
                    || (found.lint == unknown_symbol::NAME
                        && found.fix.is_none()
                        && !is_default_file(&tree.paths[file]));
            }
        }
        for id in 0..checker.names.definitions.len() {
            let reason = fixed(checker, checker.defining(id));
            let definition = &mut checker.names.definitions[id];
            definition.fixed = definition.fixed.or(reason);
        }
    }
}

/// Returns why the name of a definition has a meaning of its own, if it has.
fn fixed<'a>(checker: &mut Checker<'a>, node: Node<'a>) -> Option<&'static str> {
    match (node.name(), node.label()?) {
        ("variable", _) => {
            let default = node.attribute("default").map_or(Type::NULL, |it| checker.type_of(it));
            (default.is_null() || default.as_str() == Some(""))
                .then_some("its value comes from the environment")
        }
        ("function", name) => {
            BAKE.functions.get(name).map(|_| "a built-in function has the same name")
        }
        (_, "default") => Some("Bake builds it if no target is given"),
        _ => node
            .children()
            .next()
            .is_none()
            .then_some("another file probably fills the empty target"),
    }
}

//! Templates of Packer.

mod builds;

use crate::db::{Files, ParsedFile, parent};
use crate::messages::{
    invalid_version, missing_attribute, non_constant_value, unknown_argument, unknown_function,
    unknown_symbol,
};
use crate::schema::built_in::BuiltIn;
use crate::span::Span;
use crate::syntax::document::Item;
use crate::table_checker::functions::{COMMON, functions};
use crate::table_checker::names::{VARIABLE, last_part};
use crate::table_checker::values::{infer_value, is_default};
use crate::table_checker::{
    Checker, Definer, Kind, Mention, Node, Repeats, Rules, Tool, failure, mismatches, object,
};
use crate::types::{NoScope, Problem, Reference, Type};
use crate::version::Constraint;
use foldhash::HashSet;
use hcl_edit::expr::FuncCall;
use std::path::Path;
use std::sync::LazyLock;

pub(crate) static PACKER: Tool = Tool {
    language: "packer",
    schema: BuiltIn::new(include_str!("packer.schema.hcl")),
    functions: LazyLock::new(|| functions(&[COMMON, include_str!("functions.txt")])),
    kinds: &[&VARIABLE, &LOCAL, &DATA, &SOURCE],
    durations: &["pause_before", "timeout"],
    reads_directory: true,
    rules: &Packer,
};

const LOCAL: Kind = Kind {
    definers: &[Definer::Labels("local", 1), Definer::Attributes("locals")],
    repeats: Repeats::Rejected,
    ..crate::table_checker::LOCAL
};

const DATA: Kind = Kind {
    noun: "data source",
    root: Some("data"),
    definers: &[Definer::Labels("data", 2)],
    is_value: false,
    ..LOCAL
};

const SOURCE: Kind = Kind {
    noun: "source",
    root: None,
    definers: &[Definer::Labels("source", 2)],
    fixed: Some("builders name their results after the source"),
    ..DATA
};

struct Packer;

/// Checks whether a file has values for variables. Those for `-var-file` are sometimes named like templates.
fn has_values(path: &Path, file: &ParsedFile) -> bool {
    let items = file.document().map(|it| it.plain_items(it.root())).unwrap_or_default();
    path.file_stem().is_some_and(|stem| stem.as_encoded_bytes().ends_with(b".pkrvars"))
        || (!items.is_empty() && items.iter().all(|item| matches!(item, Item::Attribute(_))))
        || (file.json.is_some() && items.iter().any(|item| item.name().text == "builders"))
}

impl Rules for Packer {
    fn describes(&self, path: &Path, file: &ParsedFile) -> bool {
        !has_values(path, file)
    }

    fn resolve<'a>(
        &self,
        checker: &mut Checker<'a>,
        at: Node<'a>,
        reference: &Reference<'_>,
        problems: &mut Vec<Problem>,
    ) -> Option<(Type, usize)> {
        let of = match reference.root {
            _ if is_default(at) => return Some(checker.in_default(at, reference, problems)),
            "path" => object(&["cwd", "root"], &Type::STRING),
            "source" => object(&["name", "type"], &Type::STRING),
            "data" => {
                let name =
                    reference.name(0).zip(reference.name(1)).map(|(a, b)| format!("{a}.{b}"))?;
                checker.depend(
                    at,
                    checker.definition(&DATA, &name, at.file)?,
                    reference.span_to(2),
                );
                return None;
            }
            "build" if matches!(at.top().name(), "local" | "locals") => object(&[], &Type::UNKNOWN),
            "build" | "packer" => Type::UNKNOWN,
            _ => return None,
        };
        Some((of, 0))
    }

    fn call<'a>(
        &self,
        _: &mut Checker<'a>,
        at: Node<'a>,
        (call, span): (&FuncCall, Span),
        problems: &mut Vec<Problem>,
    ) -> bool {
        problems.push(failure(match (call.name.name.as_str() == "env", is_default(at)) {
            (true, false) => unknown_function::unknown(span, "env", None)
                .help("`env` only exists in the default of a variable"),
            (false, true) => non_constant_value::not_constant(span, at.name(), true),
            _ => return false,
        }));
        true
    }

    fn base<'a>(&self, at: Node<'a>) -> Option<&'a Path> {
        Some(parent(at.path()))
    }

    fn is_defined_elsewhere(&self, at: Node<'_>, _: &Kind, _: &str, files: Files<'_>) -> bool {
        matches!(&files.aliases(at.path())[..], [real, _, ..] if real == at.path())
    }

    fn is_used_elsewhere(&self, at: Node<'_>, _: &str, files: Files<'_>) -> bool {
        files.aliases(at.path()).len() > 1
    }

    fn check(&self, checker: &mut Checker<'_>) {
        let tree = checker.tree;
        let builds: HashSet<_> = tree.select("build").iter().map(|it| it.file).collect();
        // Several templates in a directory can be run one by one.
        checker.duplicates(builds.len() == 1);
        checker.require_sentences();
        builds::check(checker);
        requirements(checker);
        if builds.is_empty() {
            // These files are parts that a script puts together.
            checker.soften(&tree.top_level().collect::<Vec<_>>(), |it| {
                it.lint == unknown_symbol::NAME
            });
            checker
                .names
                .computed
                .extend(PACKER.kinds.iter().map(|kind| (kind.noun, 0, Span::default())));
        } else if tree.is_complete {
            (0..tree.paths.len()).for_each(|file| values(checker, file));
        }
    }
}

fn requirements(checker: &mut Checker<'_>) {
    for at in checker.tree.select("packer.required_version") {
        checker.expect_versions(at);
    }
    for plugin in
        checker.tree.select("packer.required_plugins").into_iter().flat_map(Node::children)
    {
        checker.expect_kind(plugin, Type::is_keyed, "an object");
        let of = checker.type_of(plugin);
        if of.fields().is_some() && of.field("source").is_none() {
            checker.report_structure(
                plugin,
                missing_attribute::missing(
                    plugin.key().span,
                    "source",
                    Some(plugin.name()),
                    "source = …",
                ),
            );
        }
        let version = of
            .field("version")
            .and_then(Type::as_str)
            .filter(|it| !crate::table_checker::has_placeholder(it));
        if let Some(Err(clause)) = version.map(Constraint::parse) {
            checker.report(plugin, invalid_version::invalid(plugin.span(), clause));
        }
    }
}

/// Checks a file if it has values for variables.
fn values(checker: &mut Checker<'_>, file: usize) {
    let (path, parsed) = (&checker.tree.paths[file], &checker.tree.parsed[file]);
    let Some(document) = parsed.document().filter(|_| has_values(path, parsed)) else { return };
    // Other files may be meant for templates in other directories.
    let is_loaded =
        path.file_stem().is_some_and(|stem| stem.as_encoded_bytes().ends_with(b".auto.pkrvars"));
    for item in checker.tree.items(document, document.root(), None) {
        let Item::Attribute(attribute) = item else { continue };
        let (name, text) = (&*attribute.name.text, document.text());
        let span = last_part(text, attribute.name.span, name).unwrap_or(attribute.name.span);
        checker.names.uses.push(Mention {
            kind: &VARIABLE,
            name: name.to_owned(),
            file,
            span,
            node: None,
        });
        match *checker.names.find(VARIABLE.noun, name) {
            [] => {
                let meant = checker.budget.similar_name(name, checker.names.all(VARIABLE.noun));
                if is_loaded || meant.is_some() {
                    checker.found[file].push(unknown_argument::ignored(span, name, meant));
                }
            }
            [id] => {
                let target = checker
                    .defining(id)
                    .attribute("type")
                    .map_or(Type::UNKNOWN, |it| checker.type_of(it));
                let of = infer_value(&mut NoScope, document, attribute.value)
                    .map_or(Type::UNKNOWN, |it| it.of);
                let found = mismatches(text, (name, attribute.value), &of, &target).into_iter();
                checker.found[file].extend(found.map(|it| if is_loaded { it } else { it.mild() }));
            }
            _ => {}
        }
    }
}

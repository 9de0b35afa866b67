//! Configurations and stacks of Terragrunt.

mod cycles;
mod dependencies;
mod imports;
mod inputs;
mod paths;

pub(crate) use dependencies::{Dependencies, outputs};
pub(crate) use imports::{imported_locals, unresolved_use};
pub(crate) use inputs::unchecked_inputs;

use crate::db::{Files, ParsedFile};
use crate::languages::{FileType, Semantics};
use crate::messages::{
    deprecated_attribute, invalid_label, missing_attribute, unknown_attribute, unknown_block,
    unknown_symbol, value_not_permitted,
};
use crate::schema::built_in::BuiltIn;
use crate::span::Span;
use crate::table_checker::{
    Checker, Definer, Kind, LOCAL, Node, Rules, Tool, failure, functions, object,
};
use crate::terragrunt::readers::{is_template, own_unit};
use crate::terragrunt::strings::{attribute, blocks};
use crate::terragrunt::{Readers, STACK_FILE};
use crate::types::{Problem, Reference, Type};
use crate::version::Constraint;
use hcl_edit::expr::FuncCall;
use std::path::Path;
use std::sync::LazyLock;

pub(crate) static TERRAGRUNT: Tool = tool(
    "terragrunt",
    include_str!("terragrunt.schema.hcl"),
    &[&LOCAL, &DEPENDENCY, &INCLUDE, &FEATURE],
);

pub(crate) static STACK: Tool =
    tool("terragrunt-stack", include_str!("stack.schema.hcl"), &[&LOCAL]);

const DEPENDENCY: Kind =
    Kind { is_public: false, ..Kind::block("dependency", &[Definer::Labels("dependency", 1)]) };

const INCLUDE: Kind =
    Kind { is_public: false, ..Kind::block("include", &[Definer::Labels("include", 1)]) };

const FEATURE: Kind = Kind {
    fixed: Some("the command line sets it by its name"),
    ..Kind::block("feature", &[Definer::Labels("feature", 1)])
};

const fn tool(
    language: &'static str,
    schema: &'static str,
    kinds: &'static [&'static Kind],
) -> Tool {
    Tool {
        language,
        schema: BuiltIn::new(schema),
        functions: LazyLock::new(|| functions(&[include_str!("functions.txt")])),
        kinds,
        durations: &[],
        reads_directory: false,
        rules: &Terragrunt,
    }
}

/// Returns the description of the configuration at `path`.
pub(crate) fn tool_of(path: &Path) -> &'static Tool {
    if path.ends_with(STACK_FILE) { &STACK } else { &TERRAGRUNT }
}

/// Checks whether a file belongs to Terragrunt, by its name or because a unit includes or reads it.
pub(crate) fn is_configuration(path: &Path, file_type: FileType, files: Files<'_>) -> bool {
    let is_named = file_type.semantics() == Semantics::Terragrunt;
    if file_type != FileType::HCL && !path.ends_with("root.hcl") {
        return is_named;
    }
    let (file, (schema, root)) = (files.get::<ParsedFile>(path), TERRAGRUNT.schema.root());
    let (items, body) = (file.document().map(|it| it.plain_items(it.root())), schema.body(root));
    let mut names = items.iter().flatten().map(|item| &item.name().text);
    let is_likely = names.any(|name| body.block(name).is_some() || body.attribute(name).is_some());
    (is_named && is_likely)
        || ((is_named || is_likely) && Readers::around(path, files).is_used(path))
}

struct Terragrunt;

impl Rules for Terragrunt {
    fn describes(&self, path: &Path, file: &ParsedFile) -> bool {
        !file.file_type.is_json && !path.ends_with("terragrunt.values.hcl")
    }

    fn resolve<'a>(
        &self,
        checker: &mut Checker<'a>,
        at: Node<'a>,
        reference: &Reference<'_>,
        problems: &mut Vec<Problem>,
    ) -> Option<(Type, usize)> {
        match reference.root {
            "local" => {
                imports::check(checker, at, reference, problems);
                return None;
            }
            // Stacks and the files that they generate have further names.
            _ if at.path().ends_with(STACK_FILE) => {}
            "values" => {
                return Some((
                    imports::values(at.path(), checker.files).unwrap_or(Type::UNKNOWN),
                    0,
                ));
            }
            "each" | "count" if !at.top().select("expansion").is_empty() => {}
            "dependency" if at.top().name() == "locals" => {
                checker.resolve(&DEPENDENCY, at, reference, &mut Vec::new());
                let mut found = unknown_symbol::unavailable(
                    reference.span,
                    "dependency",
                    "local values are evaluated before dependencies",
                );
                // The file that reads or includes this one may have evaluated its own already.
                found.mild = Readers::around(at.path(), checker.files).is_used(at.path());
                problems.push(failure(found));
            }
            "dependency" => dependencies::reference(checker, at, reference, problems),
            "include" => imports::include(checker, at, reference, problems),
            "feature" if checker.resolve(&FEATURE, at, reference, problems).1 == 1 => {
                return Some((object(&["name", "value"], &Type::UNKNOWN), 1));
            }
            "feature" => {}
            _ => return None,
        }
        Some((Type::UNKNOWN, 0))
    }

    fn call<'a>(
        &self,
        checker: &mut Checker<'a>,
        at: Node<'a>,
        call: (&FuncCall, Span),
        problems: &mut Vec<Problem>,
    ) -> bool {
        problems.extend(paths::check_call(at, call, checker.files).map(failure));
        false
    }

    /// Blocks are merged across an include in both directions.
    fn is_defined_elsewhere(
        &self,
        at: Node<'_>,
        kind: &Kind,
        name: &str,
        files: Files<'_>,
    ) -> bool {
        let defines = |path: &std::path::PathBuf| {
            let file = files.get::<ParsedFile>(path);
            let native = file.valid_document().filter(|it| !it.is_json());
            native.is_none_or(|it| {
                blocks(it, kind.noun)
                    .any(|block| block.labels.first().is_none_or(|label| label.text == name))
            })
        };
        !kind.is_value && {
            let units = Readers::around(at.path(), files).units(at.path(), files);
            units.is_empty()
                || units
                    .iter()
                    .any(|unit| unit.has_unknown_include || unit.configs.iter().any(defines))
                || units
                    .iter()
                    .any(|unit| unit.configs.first().is_some_and(|own| is_template(own, files)))
        }
    }

    fn is_used_elsewhere(&self, at: Node<'_>, name: &str, files: Files<'_>) -> bool {
        // It may only be there to run a program, or for Atlantis, which reads some local values.
        ["run_cmd", "_as_read"].iter().any(|call| at.text(at.span()).contains(call))
            || name.contains("atlantis")
            || files.get::<imports::Exported>(at.path()).contains(name)
    }

    fn check(&self, checker: &mut Checker<'_>) {
        let (tree, files) = (checker.tree, checker.files);
        let path = &tree.paths[0];
        for at in tree.top_level() {
            match at.name() {
                "inputs" | "generate" | "remote_state" => {
                    checker.expect_kind(at, Type::is_keyed, "an object");
                }
                "terraform_version_constraint" | "terragrunt_version_constraint" => {
                    drop(checker.expect_versions(at));
                }
                "include"
                    if own_unit(path, files).is_none()
                        && Readers::around(path, files).is_included(path) =>
                {
                    checker.report(at, unknown_block::not_allowed(at.key(), "an included file"));
                }
                _ => {}
            }
        }
        // It is only read once the dependency has a state.
        checker.soften(&tree.select("dependency.mock_outputs_merge_strategy_with_state"), |it| {
            it.lint == value_not_permitted::NAME
        });
        ignored_in_stacks(checker);
        removed_in_1_0(checker);
        merged_blocks(checker);
        paths::check(checker);
        if let Some(unit) =
            own_unit(path, files).filter(|_| tree.parsed[0].valid_document().is_some())
        {
            cycles::check(checker, &unit);
            inputs::check(checker, &unit);
        }
    }
}

/// Makes unknown items directly in a `unit` or `stack` block warnings, since Terragrunt ignores them.
fn ignored_in_stacks(checker: &mut Checker<'_>) {
    let blocks = checker.tree.top_level().filter(|block| matches!(block.name(), "unit" | "stack"));
    let names: foldhash::HashSet<Span> =
        blocks.flat_map(Node::children).map(|item| item.key().span).collect();
    for found in &mut checker.found[0] {
        let is_unknown = [unknown_attribute::NAME, unknown_block::NAME].contains(&found.lint);
        found.mild |= is_unknown && names.contains(&found.span);
    }
}

/// Allows a `dependency` without a path if the other side of a deep merge may have one.
fn merged_blocks(checker: &mut Checker<'_>) {
    let (path, files) = (&checker.tree.paths[0], checker.files);
    let blocks = checker.tree.select("dependency").into_iter();
    let partial: Vec<_> =
        blocks.filter(|it| it.attribute("config_path").is_none()).map(Node::span).collect();
    let is_deep = || {
        Readers::around(path, files)
            .units(path, files)
            .iter()
            .filter_map(|it| it.configs.first())
            .any(|own| files.may_contain(own, "\"deep"))
    };
    if !partial.is_empty() && is_deep() {
        checker.found[0].retain(|it| {
            it.lint != missing_attribute::NAME || partial.binary_search(&it.span).is_err()
        });
    }
}

/// Makes what only versions before 1.0 accept an error if they are excluded, and otherwise a warning.
fn removed_in_1_0(checker: &mut Checker<'_>) {
    let (path, files) = (&checker.tree.paths[0], checker.files);
    let configs = own_unit(path, files).map_or(vec![path.clone()], |unit| unit.configs.clone());
    let old = configs.iter().find_map(|path| {
        let file = files.get::<ParsedFile>(path);
        let text =
            attribute(file.document()?, None, "terragrunt_version_constraint")?.0.as_str()?;
        Constraint::parse(&format!("{text}, < 0.999")).ok()
    });
    if old.is_some_and(|it| it.is_contradictory()) {
        let keys: foldhash::HashMap<_, _> =
            checker.tree.top_level().map(|it| (it.key().span, it.key())).collect();
        for found in checker.found[0].iter_mut().filter(|it| it.lint == deprecated_attribute::NAME)
        {
            if let Some(key) = keys.get(&found.span) {
                *found = unknown_attribute::not_allowed(key, "the required version")
                    .help(&*found.message);
            }
        }
    } else {
        let mut bare = checker.tree.select("include");
        bare.retain(|it| it.labels().is_empty());
        checker.soften(&bare, |it| it.lint == invalid_label::NAME);
    }
}

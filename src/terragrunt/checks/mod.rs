//! The checks of Terragrunt configurations and stacks.
//!
//! [`crate::table_checker`] checks them against the schemas and the table of functions in this directory.
//! [`TerragruntRules`] resolves their references, and runs the checks that tables cannot express.

mod cycles;
mod dependencies;
mod dependency_references;
mod exported_locals;
mod fixes;
mod imports;
mod inputs;
mod leniency;
mod merging;
mod passed_outputs;
mod paths;
mod read_inputs;
mod stack;
mod unit_module;

pub(super) use dependencies::{Dependencies, dependency_outputs};
pub(super) use imports::resolve_import;
pub(super) use inputs::reason_for_unchecked_inputs;

use super::evaluation::tree_of;
use super::readers::{is_template, own_unit};
use super::{Readers, STACK_FILE, Unit};
use crate::db::{Files, ParsedFile};
use crate::diagnostic::Severity;
use crate::id::FileId;
use crate::languages::Family;
use crate::messages::{invalid_label, unknown_block, unknown_symbol};
use crate::schema::built_in::BuiltIn;
use crate::syntax::parse::calls_any;
use crate::table_checker::{
    Call, Checker, Definer, DiagnosticFilter, Item, Kind, LOCAL, Rules, Tool, failure, functions,
    object,
};
use crate::terragrunt::VALUES_FILE;
use crate::types::{Problem, Reference, Type};
use crate::version::Release;
use exported_locals::ExportedLocals;
use std::path::{Path, PathBuf};
use std::sync::LazyLock;

pub(crate) static TERRAGRUNT: Tool = tool(
    "terragrunt",
    include_str!("terragrunt.schema.hcl"),
    &[&LOCAL, &DEPENDENCY, &INCLUDE, &FEATURE],
);

pub(crate) static STACK: Tool =
    tool("terragrunt-stack", include_str!("stack.schema.hcl"), &[&LOCAL]);

/// The release that the tables describe.
const NEWEST: Release = Release::new(1, 2);

const DEPENDENCY: Kind =
    Kind { is_public: false, ..Kind::block("dependency", &[Definer::label("dependency")]) };

const INCLUDE: Kind =
    Kind { is_public: false, ..Kind::block("include", &[Definer::label("include")]) };

const FEATURE: Kind = Kind {
    fixed: Some("the command line sets it by its name"),
    ..Kind::block("feature", &[Definer::label("feature")])
};

/// The index of the configuration among the files of a [`Checker`]. It is the only one, since each
/// configuration is checked on its own.
const CHECKED_FILE: FileId = FileId::FIRST;

/// The names that a reference in a stack can start with in some version, besides `local`.
const STACK_ROOTS: [&str; 5] = ["count", "each", "stack", "unit", "values"];

/// The result for a reference of which nothing is known: its type, and the number of resolved steps.
const UNKNOWN_REFERENCE: (Type, usize) = (Type::UNKNOWN, 0);

/// The functions that are called for their effect, so that a local value with such a call needs no use.
const FUNCTIONS_WITH_EFFECTS: [&str; 3] = ["run_cmd", "mark_as_read", "mark_glob_as_read"];

const fn tool(
    language: &'static str,
    schema: &'static str,
    kinds: &'static [&'static Kind],
) -> Tool {
    Tool {
        language,
        family: Family::Terragrunt,
        schema: BuiltIn::new(schema),
        functions: LazyLock::new(|| functions(&[include_str!("functions.txt")])),
        kinds,
        durations: &[],
        reads_directory: false,
        rules: &TerragruntRules,
    }
}

/// Returns the tables and rules for the file at `path`: those of a stack, or of any other configuration.
pub(crate) fn tool_of(path: &Path) -> &'static Tool {
    if path.ends_with(STACK_FILE) { &STACK } else { &TERRAGRUNT }
}

struct TerragruntRules;

impl Rules for TerragruntRules {
    fn describes(&self, path: &Path, file: &ParsedFile) -> bool {
        (!file.file_type.is_json || path.ends_with("terragrunt.hcl.json"))
            && !path.ends_with(VALUES_FILE)
    }

    fn resolve<'a>(
        &self,
        checker: &mut Checker<'a>,
        attribute: Item<'a>,
        reference: &Reference<'_>,
        problems: &mut Vec<Problem>,
    ) -> Option<(Type, usize)> {
        let path = attribute.path();
        match reference.root {
            "local" if attribute.is_in("include") && !path.ends_with(STACK_FILE) => {
                reject_local_in_include(checker, attribute, reference, problems);
                Some(UNKNOWN_REFERENCE)
            }
            // A plain `local.NAME` returns `None` here, and the table checker resolves it.
            "local" => {
                let imported =
                    imports::check_imported_local(checker, attribute, reference, problems)?;
                checker.resolve(&LOCAL, attribute, reference, problems);
                Some(imported)
            }
            root if path.ends_with(STACK_FILE) => {
                // An `autoinclude` block is merged into the generated unit, so it can use a unit's names.
                let is_generated = attribute.ancestors().any(|block| block.name() == "autoinclude");
                if is_generated || STACK_ROOTS.contains(&root) {
                    Some(UNKNOWN_REFERENCE)
                } else {
                    None
                }
            }
            "values" => {
                Some((imports::read_values_file(path, checker.files).unwrap_or(Type::UNKNOWN), 0))
            }
            "each" | "count" if !attribute.top().select("expansion").is_empty() => {
                Some(UNKNOWN_REFERENCE)
            }
            "dependency" if attribute.top().name() == "locals" => {
                reject_dependency_in_locals(checker, attribute, reference, problems);
                Some(UNKNOWN_REFERENCE)
            }
            "dependency" => {
                let output = dependency_references::check(checker, attribute, reference, problems);
                Some(output.unwrap_or(UNKNOWN_REFERENCE))
            }
            "include" => {
                let local = imports::check_include(checker, attribute, reference, problems);
                Some(local.unwrap_or(UNKNOWN_REFERENCE))
            }
            "feature" => {
                let (_, steps) = checker.resolve(&FEATURE, attribute, reference, problems);
                let is_resolved = steps == 1;
                if is_resolved {
                    Some((object(&["name", "value"], &Type::UNKNOWN), steps))
                } else {
                    Some(UNKNOWN_REFERENCE)
                }
            }
            _ => None,
        }
    }

    fn call<'a>(
        &self,
        checker: &mut Checker<'a>,
        call: Call<'_, 'a>,
        problems: &mut Vec<Problem>,
    ) -> bool {
        problems.extend(paths::check_call(call, checker.files).map(failure));
        false
    }

    /// An included file and the unit that includes it can use each other's blocks, but not each other's local
    /// values.
    fn is_defined_elsewhere(
        &self,
        item: Item<'_>,
        kind: &Kind,
        name: &str,
        files: Files<'_>,
    ) -> bool {
        if kind.is_value {
            return false;
        }

        let units = Readers::around(item.path(), files).units_using(item.path(), files);
        units.is_empty() || units.iter().any(|unit| may_define(unit, kind.noun, name, files))
    }

    fn is_used_elsewhere(&self, item: Item<'_>, name: &str, files: Files<'_>) -> bool {
        // A local value may only exist to run a program, or for Atlantis, which reads some local values.
        tree_of(item.node).is_none_or(|tree| {
            calls_any(tree.expression(), &|name| FUNCTIONS_WITH_EFFECTS.contains(&name))
        }) || name.contains("atlantis")
            || files.get::<ExportedLocals>(item.path()).contains(name)
    }

    fn needs_newer_tool(&self, paths: &[PathBuf], files: Files<'_>) -> bool {
        leniency::required_version(&paths[CHECKED_FILE], files).is_at_least(NEWEST.next())
    }

    fn check(&self, checker: &mut Checker<'_>) {
        let files = checker.files;
        let path = &checker.unit.paths[CHECKED_FILE];
        let unit = own_unit(path, files);

        check_top_level_items(checker, unit.is_some());
        if path.ends_with(STACK_FILE) {
            stack::check(checker);
        }
        paths::check(checker);

        if let Some(unit) = unit
            && checker.unit.is_complete
        {
            cycles::check(checker, &unit);
            inputs::check(checker, &unit);
            merging::check(checker, &unit);
        } else {
            read_inputs::check(checker);
        }
    }

    fn diagnostic_filter<'a>(&self, checker: &Checker<'a>) -> DiagnosticFilter<'a> {
        let files = checker.files;
        let is_json = checker.unit.parsed[CHECKED_FILE].file_type.is_json;

        Box::new(move |item, found| {
            // In JSON, the attributes of an `include` without a label look like labels.
            if is_json
                && (found.lint == invalid_label::NAME
                    || item.is_some_and(|item| item.top().name() == "include"))
            {
                return None;
            }

            match item {
                Some(item) => leniency::adjust_diagnostic(item, found, files),
                None => Some(found),
            }
        })
    }
}

/// Checks the values of the items at the top level, and reports nested includes. `is_unit` is whether the
/// file is the own configuration of a unit.
fn check_top_level_items(checker: &mut Checker<'_>, is_unit: bool) {
    let files = checker.files;
    let path = &checker.unit.paths[CHECKED_FILE];

    for item in checker.unit.top_level() {
        match item.name() {
            "inputs" | "generate" | "remote_state" => {
                checker.expect_kind(item, Type::is_keyed, "an object");
            }
            "terraform_version_constraint" | "terragrunt_version_constraint" => {
                checker.expect_versions(item);
            }
            "include" if !is_unit && Readers::around(path, files).is_included(path) => {
                // Terragrunt allows only one level of includes.
                let nested = unknown_block::not_allowed(item.key(), "an included file");
                checker.report(item, nested);
            }
            _ => {}
        }
    }
}

/// Reports `local.NAME` in an `include` block. It still counts as a use of the local value.
fn reject_local_in_include<'a>(
    checker: &mut Checker<'a>,
    attribute: Item<'a>,
    reference: &Reference<'_>,
    problems: &mut Vec<Problem>,
) {
    checker.resolve(&LOCAL, attribute, reference, &mut Vec::new());

    let reason = "includes are evaluated before local values";
    problems.push(failure(unknown_symbol::unavailable(reference.span, "local", reason)));
}

/// Reports `dependency.NAME` in a `locals` block. It still counts as a use of the dependency.
fn reject_dependency_in_locals<'a>(
    checker: &mut Checker<'a>,
    attribute: Item<'a>,
    reference: &Reference<'_>,
    problems: &mut Vec<Problem>,
) {
    checker.resolve(&DEPENDENCY, attribute, reference, &mut Vec::new());

    // A file that reads or includes this one may have evaluated its own dependencies already.
    let path = attribute.path();
    let severity = Severity::warning_if(Readers::around(path, checker.files).is_used(path));

    let reason = "local values are evaluated before dependencies";
    let unavailable = unknown_symbol::unavailable(reference.span, "dependency", reason);
    problems.push(failure(unavailable.at_most(severity)));
}

/// Checks whether a unit may have a block with this type and label.
fn may_define(unit: &Unit, block_type: &str, label: &str, files: Files<'_>) -> bool {
    let may_have_block = |path: &PathBuf| {
        let file = files.get::<ParsedFile>(path);
        match file.valid_document() {
            Some(document) if !document.is_json() => {
                let mut blocks = document.top_level().blocks(block_type, 1);
                blocks.any(|block| block.label().is_none_or(|written| written.text == label))
            }
            _ => true,
        }
    };

    unit.has_unknown_include
        || unit.configs.iter().any(may_have_block)
        || unit.configs.first().is_some_and(|config| is_template(config, files))
}

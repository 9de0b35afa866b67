//! The checks of Terragrunt configurations and stacks.
//!
//! [`crate::languages::table_checker`] checks them against the schemas in this directory and the table of functions.
//! [`TerragruntRules`] resolves their references, and runs the checks that tables cannot express.

mod cycles;
mod dependency_references;
mod deprecations;
mod exported_locals;
mod file_calls;
mod generate_labels;
mod handover;
mod imported_files;
mod imports;
mod include_label;
mod inputs;
mod instances;
mod leniency;
mod merge_switch;
mod merged_blocks;
mod merged_files;
mod new_settings;
mod paths;
mod references;
mod remote_state;
mod retries;
mod stack;
mod stack_values;
mod top_level;
mod unit_failures;

pub(super) use imported_files::{ImportKind, resolve_import};
pub(super) use inputs::reason_for_unchecked_inputs;
pub(super) use instances::report_expansion;
pub(crate) use unit_failures::files_with_failures_of;
pub(super) use unit_failures::report_unit_failures;

use super::model::evaluation::native_tree;
use super::model::functions::FUNCTIONS;
use super::model::settings::allowed_releases_at;
use super::model::unit::unit_evaluating;
use super::{STACK_FILE, TerragruntUnit, VALUES_FILE};
use crate::db::{Files, ParsedFile};
use crate::id::FileId;
use crate::languages::table_checker::{
    AttributeCall, DiagnosticFilter, LOCAL, NameDefiner, TableChecker, TableItem, ToolLanguage,
    ToolNameKind, ToolRules, failure,
};
use crate::languages::terragrunt::model::evaluation::local_attributes;
use crate::messages::invalid_label;
use crate::schema::built_in::BuiltIn;
use crate::schema::tool_deprecation::ToolDeprecation;
use crate::semantic::types::{ResolvedSymbol, TypeProblem, ValueReference, is_assertion};
use crate::source::file_types::{Family, Language};
use crate::syntax::parse::{calls_any, unwrapped};
use crate::version::{MinorRelease, VersionConstraint};
use exported_locals::ExportedLocals;
use std::path::{Path, PathBuf};
use std::ptr;
use std::sync::Arc;

/// The tables and rules for all configurations except stacks.
pub(crate) static TERRAGRUNT: ToolLanguage = tool(
    "terragrunt",
    include_str!("terragrunt.schema.hcl"),
    &[&LOCAL, &DEPENDENCY, &INCLUDE, &FEATURE],
);

/// The tables and rules for `terragrunt.stack.hcl`.
pub(crate) static STACK: ToolLanguage =
    tool("terragrunt-stack", include_str!("stack.schema.hcl"), &[&LOCAL]);

/// The release that the tables describe.
const NEWEST_RELEASE: MinorRelease = MinorRelease::new(1, 3);

/// The release that removed the deprecated top-level attributes, such as `skip` and `retryable_errors`.
const REMOVAL_RELEASE: MinorRelease = MinorRelease::new(0, 93);

const DEPENDENCY: ToolNameKind = ToolNameKind {
    is_public: false,
    ..ToolNameKind::block("dependency", &[NameDefiner::label("dependency")])
};

pub(super) const INCLUDE: ToolNameKind = ToolNameKind {
    is_public: false,
    ..ToolNameKind::block("include", &[NameDefiner::label("include")])
};

const FEATURE: ToolNameKind = ToolNameKind {
    rename_refusal: Some("the command line sets it by its name"),
    ..ToolNameKind::block("feature", &[NameDefiner::label("feature")])
};

/// The index of the configuration among the files of a [`TableChecker`]. It is the only file, since each
/// configuration is checked on its own.
const CHECKED_FILE: FileId = FileId::FIRST;

/// The functions that are called for their effect, so that a local value with such a call needs no use.
const FUNCTIONS_WITH_EFFECTS: [&str; 3] = ["run_cmd", "mark_as_read", "mark_glob_as_read"];

/// Returns a language with the functions and the rules of Terragrunt.
const fn tool(
    name: &'static str,
    schema: &'static str,
    kinds: &'static [&'static ToolNameKind],
) -> ToolLanguage {
    ToolLanguage {
        name,
        language: Language::Terragrunt,
        family: Family::Terragrunt,
        schema: BuiltIn::new(schema),
        functions: &FUNCTIONS,
        kinds,
        durations: &[],
        patterns: &["ignorable_errors", "retryable_errors"],
        reads_directory: false,
        rules: &TerragruntRules,
    }
}

/// Returns the tables and rules for the file at `path`.
pub(crate) fn tool_of(path: &Path) -> &'static ToolLanguage {
    if path.ends_with(STACK_FILE) { &STACK } else { &TERRAGRUNT }
}

/// Returns the unit or the instance for which a unit file is checked. Any other file has none.
fn checked_unit(checker: &TableChecker<'_>) -> Option<Arc<TerragruntUnit>> {
    unit_evaluating(&checker.unit.paths[CHECKED_FILE], checker.directory, checker.files)
}

/// The rules of both [`TERRAGRUNT`] and [`STACK`].
struct TerragruntRules;

impl ToolRules for TerragruntRules {
    fn describes(&self, path: &Path, file: &ParsedFile) -> bool {
        let is_other_json = file.file_type.is_json && !path.ends_with("terragrunt.hcl.json");
        !is_other_json && !path.ends_with(VALUES_FILE)
    }

    fn resolve<'a>(
        &self,
        checker: &mut TableChecker<'a>,
        attribute: TableItem<'a>,
        reference: &ValueReference<'_>,
        problems: &mut Vec<TypeProblem>,
    ) -> Option<ResolvedSymbol> {
        references::resolve(checker, attribute, reference, problems)
    }

    fn check_function_call<'a>(
        &self,
        checker: &mut TableChecker<'a>,
        call: AttributeCall<'_, 'a>,
        problems: &mut Vec<TypeProblem>,
    ) -> bool {
        if let Some(diagnostic) = file_calls::check(checker, call) {
            problems.push(failure(diagnostic));
        }
        if let Some(diagnostic) = deprecations::check_root_search(call, checker.files) {
            checker.report(call.attribute, diagnostic);
        }

        // The table of functions still applies to the call.
        false
    }

    /// An included file and the unit that includes it can use each other's blocks, but not each other's local
    /// values.
    fn is_defined_elsewhere(
        &self,
        item: TableItem<'_>,
        kind: &ToolNameKind,
        name: &str,
        files: Files<'_>,
    ) -> bool {
        if kind.is_value {
            return false;
        }

        merged_blocks::may_exist(item.path(), kind.noun, name, files)
    }

    fn is_used_elsewhere(&self, item: TableItem<'_>, name: &str, files: Files<'_>) -> bool {
        let Some(tree) = native_tree(item.node) else { return true };

        // A local value may only exist to run a program.
        if calls_any(tree.expression(), &|function| FUNCTIONS_WITH_EFFECTS.contains(&function)) {
            return true;
        }

        // Or to stop the run, as with `local.is_valid ? true : tobool("unknown stage")`.
        let locals = |name: &str| {
            let local = local_attributes(item.node.document()).find(|local| local.is(name))?;
            Some(native_tree(local)?.expression().clone())
        };
        if let Some(check) = unwrapped(tree.expression()).as_conditional()
            && (is_assertion(&check.true_expr, &locals) || is_assertion(&check.false_expr, &locals))
        {
            return true;
        }

        may_be_read_by_atlantis(name) || files.get::<ExportedLocals>(item.path()).contains(name)
    }

    fn allowed_versions(&self, paths: &[PathBuf], files: Files<'_>) -> VersionConstraint {
        allowed_releases_at(&paths[CHECKED_FILE], files)
    }

    fn has_removed(&self, deprecation: &ToolDeprecation, allowed: &VersionConstraint) -> bool {
        let mut at_top_level = TERRAGRUNT.top_level().tool_deprecations.iter();
        allowed.is_at_least(REMOVAL_RELEASE) && at_top_level.any(|it| ptr::eq(it, deprecation))
    }

    fn needs_newer_tool(&self, paths: &[PathBuf], files: Files<'_>) -> bool {
        self.allowed_versions(paths, files).is_at_least(NEWEST_RELEASE.next())
    }

    fn check(&self, checker: &mut TableChecker<'_>) {
        let path = &checker.unit.paths[CHECKED_FILE];
        let unit = checked_unit(checker);

        top_level::check(checker, unit.as_deref());
        if path.ends_with(STACK_FILE) {
            stack::check(checker);
        }
        paths::check(checker);
        dependency_references::check_labels(checker);
        deprecations::check_config_paths(checker, unit.as_ref());

        if let Some(unit) = unit
            && checker.unit.is_complete
        {
            paths::check_dependencies(checker, &unit);
            cycles::check(checker, &unit);
            inputs::check(checker, &unit);
            generate_labels::check(checker, &unit);
        }
    }

    fn diagnostic_filter<'a>(&self, checker: &TableChecker<'a>) -> DiagnosticFilter<'a> {
        let files = checker.files;
        let is_json = checker.unit.parsed[CHECKED_FILE].file_type.is_json;

        Box::new(move |item, diagnostic| {
            // In JSON, the attributes of an `include` without a label look like labels.
            if is_json {
                let is_in_include = item.is_some_and(|item| item.top().name() == "include");
                if is_in_include || diagnostic.lint == invalid_label::NAME {
                    return None;
                }
            }

            match item {
                Some(item) => leniency::adjust_diagnostic(item, diagnostic, files),
                None => Some(diagnostic),
            }
        })
    }
}

/// Checks whether Atlantis may read a name, as it does with the local value `atlantis_skip`.
pub(super) fn may_be_read_by_atlantis(name: &str) -> bool {
    name.contains("atlantis")
}

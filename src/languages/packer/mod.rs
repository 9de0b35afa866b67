//! Templates of Packer.

mod builds;
mod components;
mod requirements;
mod variable_files;

use crate::db::{Files, ParsedFile, parent};
use crate::diagnostic::Severity;
use crate::id::{FileId, Id};
use crate::languages::table_checker::{
    self, AttributeCall, COMMON_FUNCTIONS, DiagnosticFilter, DuplicateScope, NameDefiner,
    ReferenceForm, RepeatPolicy, TableChecker, TableItem, ToolLanguage, ToolNameKind, ToolRules,
    VARIABLE, failure, functions, is_default, uniform_object,
};
use crate::messages::{
    duplicate_definition, invalid_label, non_constant_value, unknown_function, unknown_symbol,
};
use crate::schema::Body;
use crate::schema::built_in::BuiltIn;
use crate::semantic::types::{FunctionTable, ResolvedSymbol, Type, TypeProblem, ValueReference};
use crate::source::file_types::{Family, Language};
use crate::span::Span;
use crate::version::{MinorRelease, VersionConstraint};
use foldhash::HashSet;
use std::path::{Path, PathBuf};
use std::sync::LazyLock;

pub(crate) static PACKER: ToolLanguage = ToolLanguage {
    name: "packer",
    language: Language::Packer,
    family: Family::Packer,
    schema: BuiltIn::new(include_str!("packer.schema.hcl")),
    functions: &FUNCTIONS,
    kinds: &[&VARIABLE, &LOCAL, &DATA, &SOURCE],
    durations: &["pause_before", "timeout"],
    patterns: &[],
    reads_directory: true,
    rules: &PackerRules,
};

static FUNCTIONS: LazyLock<FunctionTable> =
    LazyLock::new(|| functions(&[COMMON_FUNCTIONS, include_str!("functions.txt")]));

/// The release that the tables describe.
const NEWEST: MinorRelease = MinorRelease::new(1, 16);

/// Local values, which a `local` block can define too.
const LOCAL: ToolNameKind = ToolNameKind {
    definers: &[NameDefiner::label("local"), NameDefiner::Attributes { block_type: "locals" }],
    repeats: RepeatPolicy::Rejected,
    ..table_checker::LOCAL
};

/// Data sources, such as `data "http" "ip"`.
const DATA: ToolNameKind = ToolNameKind {
    noun: "data source",
    reference: ReferenceForm::Root("data"),
    definers: &[NameDefiner::Labels { block_type: "data", count: 2 }],
    is_value: false,
    ..LOCAL
};

/// Sources, such as `source "docker" "web"`. Builds refer to them in strings.
const SOURCE: ToolNameKind = ToolNameKind {
    noun: "source",
    reference: ReferenceForm::Custom,
    definers: &[NameDefiner::Labels { block_type: "source", count: 2 }],
    rename_refusal: Some("builders name their results after the source"),
    ..DATA
};

struct PackerRules;

impl ToolRules for PackerRules {
    fn describes(&self, path: &Path, file: &ParsedFile) -> bool {
        !variable_files::is_variable_file(path, file)
    }

    fn loads_automatically(&self, path: &Path) -> bool {
        variable_files::is_loaded_automatically(path)
    }

    fn resolve<'a>(
        &self,
        checker: &mut TableChecker<'a>,
        attribute: TableItem<'a>,
        reference: &ValueReference<'_>,
        problems: &mut Vec<TypeProblem>,
    ) -> Option<ResolvedSymbol> {
        if is_default(attribute) {
            return Some(checker.resolve_in_default(attribute, reference, problems));
        }

        let value = match reference.root {
            "path" => uniform_object(&["cwd", "root"], &Type::STRING),
            "source" => uniform_object(&["name", "type"], &Type::STRING),
            "data" => {
                // The table checker resolves the reference, but only records dependencies on values.
                add_dependency_on_data_source(checker, attribute, reference);
                return None;
            }
            // A local value is computed before any build, so `build` has no attributes there.
            "build" if matches!(attribute.top().name(), "local" | "locals") => {
                uniform_object(&[], &Type::UNKNOWN)
            }
            "build" | "packer" => Type::UNKNOWN,
            _ => return None,
        };
        Some(ResolvedSymbol::root(value))
    }

    /// A default can call `env` and nothing else, and no other value can call it.
    fn check_function_call<'a>(
        &self,
        _: &mut TableChecker<'a>,
        call: AttributeCall<'_, 'a>,
        problems: &mut Vec<TypeProblem>,
    ) -> bool {
        let is_in_default = is_default(call.attribute);
        let diagnostic = match call.function() {
            "env" if is_in_default => return false,
            "env" => unknown_function::unknown(call.span, "env", None)
                .help("`env` only exists in the default of a variable; declare one with `default = env(…)`, and use that"),
            _ if is_in_default => non_constant_value::call(call.span, call.attribute.name()),
            _ => return false,
        };
        problems.push(failure(diagnostic));
        true
    }

    fn body_by_label(&self, block_type: &str, label: &str) -> Option<&'static Body> {
        components::settings(block_type, label)
    }

    fn file_base_directory<'a>(&self, attribute: TableItem<'a>) -> Option<&'a Path> {
        Some(parent(attribute.path()))
    }

    /// A file with symlinks is also part of the templates in which the links are.
    fn is_defined_elsewhere(
        &self,
        item: TableItem<'_>,
        _: &ToolNameKind,
        _: &str,
        files: Files<'_>,
    ) -> bool {
        files.is_target_of_links(item.path())
    }

    fn is_used_elsewhere(&self, item: TableItem<'_>, _: &str, files: Files<'_>) -> bool {
        files.aliases(item.path()).len() > 1
    }

    fn allowed_versions(&self, paths: &[PathBuf], files: Files<'_>) -> VersionConstraint {
        requirements::allowed_releases(paths, files)
    }

    fn needs_newer_tool(&self, paths: &[PathBuf], files: Files<'_>) -> bool {
        self.allowed_versions(paths, files).is_at_least(NEWEST.next())
    }

    fn check(&self, checker: &mut TableChecker<'_>) {
        let unit = checker.unit;
        let mut builds = unit.select("build");
        let files_with_builds: HashSet<_> = builds.iter().map(|build| build.file).collect();

        // Several templates in a directory can be run one by one.
        let is_one_template = files_with_builds.len() == 1;
        let scope = if is_one_template { DuplicateScope::Unit } else { DuplicateScope::File };
        checker.check_duplicates(scope);
        checker.require_sentences(Severity::Error);

        builds.retain(|build| build.is_block);
        builds::check(checker, &builds);
        for block in unit.top_level().filter(|item| matches!(item.name(), "data" | "source")) {
            components::check(checker, block);
        }
        builds::check_bucket_names(checker);
        requirements::check(checker);

        if files_with_builds.is_empty() {
            // These files are parts that a script puts together, and the other parts may use any name.
            for kind in PACKER.kinds {
                checker.names.add_computed(kind, FileId::FIRST, Span::default());
            }
        } else if unit.is_complete {
            for file in FileId::all(unit.paths.len()) {
                variable_files::check(checker, file);
            }
        }
    }

    fn diagnostic_filter<'a>(&self, checker: &TableChecker<'a>) -> DiagnosticFilter<'a> {
        let is_fragment = !checker.unit.has("build");
        let used_sources = checker.names.used(&SOURCE);

        Box::new(move |item, diagnostic| {
            // Packer only reads the labels of a source that no build uses.
            let is_about_labels =
                [duplicate_definition::NAME, invalid_label::NAME].contains(&diagnostic.lint);
            let is_overlooked = !is_about_labels
                && item.is_some_and(|item| is_unused_source(item.top(), &used_sources));

            let may_be_in_other_part = is_fragment && diagnostic.lint == unknown_symbol::NAME;
            Some(diagnostic.likely_mistake_if(is_overlooked || may_be_in_other_part))
        })
    }
}

/// Records that the definition around `attribute` needs the data source in a reference such as `data.http.ip.body`.
fn add_dependency_on_data_source<'a>(
    checker: &mut TableChecker<'a>,
    attribute: TableItem<'a>,
    reference: &ValueReference<'_>,
) {
    let Some(source_type) = reference.name(0) else { return };
    let Some(name) = reference.name(1) else { return };

    if let Some(id) = checker.definition(&DATA, &format!("{source_type}.{name}"), attribute.file) {
        checker.add_dependency(attribute, id, reference.span_to(2));
    }
}

fn is_unused_source(block: TableItem<'_>, used_sources: &HashSet<String>) -> bool {
    let [source_type, name, ..] = block.labels() else { return false };
    block.name() == "source"
        && !used_sources.contains(&format!("{}.{}", source_type.text, name.text))
}

//! Job specifications of Nomad. A mistake that only a server rejects is a warning.

mod batch_jobs;
mod groups;
mod job_parts;
mod packs;
mod placeholders;
mod runtime_names;

pub(crate) use packs::job_templates;

use crate::db::ParsedFile;
use crate::diagnostic::Severity;
use crate::diagnostic::omission::{Omission, OmissionKind, OmissionReason};
use crate::languages::table_checker::{
    AttributeCall, COMMON_FUNCTIONS, DiagnosticFilter, DuplicateScope, LOCAL, TableChecker,
    TableItem, ToolLanguage, ToolRules, VARIABLE, failure, functions, is_default,
};
use crate::messages::{duplicate_block, invalid_type, non_constant_value, unknown_block};
use crate::schema::built_in::BuiltIn;
use crate::semantic::types::{
    CollectionKind, FunctionTable, ResolvedSymbol, Type, TypeProblem, ValueReference,
};
use crate::source::file_types::{Family, FileType, Language};
use crate::suggest::similar_name;
use crate::syntax::document::Node;
use std::path::Path;
use std::sync::LazyLock;

pub(crate) static NOMAD: ToolLanguage = ToolLanguage {
    name: "nomad",
    language: Language::Nomad,
    family: Family::Nomad,
    schema: BuiltIn::new(include_str!("nomad.schema.hcl")),
    functions: &FUNCTIONS,
    kinds: &[&VARIABLE, &LOCAL],
    durations: &[
        "connect_timeout",
        "delay",
        "grace",
        "health_timeout",
        "healthy_deadline",
        "interval",
        "kill_timeout",
        "lost_after",
        "max",
        "max_client_disconnect",
        "max_delay",
        "max_run_duration",
        "min",
        "min_healthy_time",
        "progress_deadline",
        "shutdown_delay",
        "splay",
        "stagger",
        "stop_after_client_disconnect",
        "stop_on_client_after",
        "timeout",
        "ttl",
    ],
    patterns: &[],
    reads_directory: false,
    rules: &NomadRules,
};

static FUNCTIONS: LazyLock<FunctionTable> =
    LazyLock::new(|| functions(&[COMMON_FUNCTIONS, include_str!("functions.txt")]));

/// The usual types of blocks in a file with a job, or with a part of a job.
const JOB_BLOCKS: [&str; 5] = ["job", "group", "task", "variable", "locals"];

/// Checks whether only a `job` block, and not the file name, suggests Nomad.
fn is_recognized_by_content(path: &Path, file: &ParsedFile) -> bool {
    FileType::of(path) != file.file_type
}

/// Checks whether an item in a `job` block is typical of Nomad.
fn is_part_of_job(item: Node<'_>) -> bool {
    // The jobs of CI servers have tasks too, but no drivers.
    let is_task = |inner: Node<'_>| {
        inner.name() == "task" && inner.items().iter().any(|setting| setting.name() == "driver")
    };

    // A task also identifies a job whose `group` is misspelled.
    (item.is("group") && item.is_block())
        || item.is("datacenters")
        || is_task(item)
        || item.items().iter().any(is_task)
}

struct NomadRules;

impl ToolRules for NomadRules {
    /// Agents, volumes and variable files use the same extensions as jobs, and other programs have `job` blocks too.
    fn describes(&self, path: &Path, file: &ParsedFile) -> bool {
        let Some(document) = file.document() else { return false };
        let mut blocks = document.top_level().iter().filter(|item| item.is_block());

        // If only the content has suggested Nomad, the file needs an item that is typical of a job.
        if is_recognized_by_content(path, file) {
            return blocks.any(|block| block.is("job") && block.items().iter().any(is_part_of_job));
        }

        // In a new file, the user may only have typed the first word.
        let is_new = file.text.trim().chars().all(char::is_alphabetic);
        is_new || blocks.any(|block| similar_name(&block.name(), &JOB_BLOCKS).is_some())
    }

    fn short_circuits(&self) -> bool {
        false
    }

    fn omission_if_undescribed(&self, path: &Path, file: &ParsedFile) -> Option<Omission> {
        is_recognized_by_content(path, file)
            .then(|| Omission::new(OmissionKind::Job, OmissionReason::UncertainJob))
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

        match reference.root {
            "var" => Some(job_parts::resolve(checker, &VARIABLE, attribute, reference, problems)),
            "local" => Some(job_parts::resolve(checker, &LOCAL, attribute, reference, problems)),
            // Other names, such as `${NOMAD_PORT_http}`, stay in the job as text.
            _ => {
                problems.extend(runtime_names::check_as_number(attribute, reference).map(failure));
                Some(ResolvedSymbol::UNKNOWN)
            }
        }
    }

    /// A default cannot call any function.
    fn check_function_call<'a>(
        &self,
        _: &mut TableChecker<'a>,
        call: AttributeCall<'_, 'a>,
        problems: &mut Vec<TypeProblem>,
    ) -> bool {
        if !is_default(call.attribute) {
            return false;
        }

        let name = call.attribute.name();
        problems.push(failure(non_constant_value::call(call.span, name)));
        true
    }

    fn diagnostic_filter<'a>(&self, checker: &TableChecker<'a>) -> DiagnosticFilter<'a> {
        job_parts::filter(checker)
    }

    fn check(&self, checker: &mut TableChecker<'_>) {
        checker.check_duplicates(DuplicateScope::File);
        // Nomad 1.11 rejects other messages, but 2.0.5 accepts them.
        checker.require_sentences(Severity::Advice);
        checker.reject_optional(invalid_type::optional_in_nomad);

        for job in checker.unit.select("job") {
            batch_jobs::check(checker, job);
        }
        for group in checker.unit.select("job.group") {
            groups::check(checker, group);
        }
        list_driver_settings(checker);

        for item in checker.unit.all() {
            placeholders::check(checker, item);
            check_dynamic_block(checker, item);
        }

        for block in checker.unit.all().filter(|item| item.body.is_some()) {
            match block.name() {
                "env" | "meta" | "canary_meta" | "tagged_addresses" | "options" | "headers" => {
                    check_map(checker, block, &Type::STRING);
                }
                "header" => {
                    check_map(
                        checker,
                        block,
                        &Type::collection(CollectionKind::List, Type::STRING),
                    );
                }
                _ => {}
            }
        }
    }
}

/// Checks a block that stands for a map, such as `env { PORT = 80 }`.
fn check_map<'a>(checker: &mut TableChecker<'a>, block: TableItem<'a>, element_type: &Type) {
    for entry in block.children() {
        checker.expect(entry, element_type);
    }

    // Some maps can also be written as an attribute, such as `env = { … }`, but not in both forms at once.
    if let Some(parent) = block.parent()
        && let Some(attribute) = parent.attribute(block.name())
        && attribute.rules.is_some()
    {
        let diagnostic = duplicate_block::duplicate(
            block.name(),
            Some(parent.name()),
            attribute.key().span,
            block.span(),
        );
        checker.report_structure(block, diagnostic);
    }
}

/// Reports a `dynamic` block at any depth of a task's `config`, which Nomad passes to the driver unexpanded.
fn check_dynamic_block(checker: &mut TableChecker<'_>, item: TableItem<'_>) {
    let is_driver_config = |block: TableItem<'_>| {
        block.name() == "config" && (block.is_in("task") || block.is_in("sidecar_task"))
    };

    if item.name() == "dynamic"
        && let Some(label) = item.label()
        && item.ancestors().any(is_driver_config)
    {
        checker.report(item, unknown_block::dynamic_in_driver_config(item.key(), label));
    }
}

/// Records that the `config` block of each task is not checked, since its driver defines the settings.
fn list_driver_settings(checker: &mut TableChecker<'_>) {
    let unit = checker.unit;
    for task in unit.select("job.group.task").into_iter().chain(unit.select("job.task")) {
        if !task.select("config").is_empty() {
            let name = format!("task.{}.config", task.label().unwrap_or_default());
            checker.omissions.add(OmissionKind::Plugin, OmissionReason::Plugin, [name]);
        }
    }
}

//! Job specifications of Nomad. What only a server rejects is a warning.

mod groups;

use crate::db::ParsedFile;
use crate::diagnostic::Severity;
use crate::languages::{Family, FileType};
use crate::messages::{
    duplicate_block, duplicate_labels, invalid_type, missing_attribute, non_constant_value,
    out_of_bounds, value_not_permitted,
};
use crate::schema::built_in::BuiltIn;
use crate::suggest::similar_name;
use crate::syntax::document::Node;
use crate::table_checker::{
    COMMON_FUNCTIONS, Call, Checker, DiagnosticFilter, Item, LOCAL, Rules, Tool, VARIABLE, failure,
    functions, is_default,
};
use crate::types::{Collection, Problem, Reference, Type};
use std::path::Path;
use std::sync::LazyLock;

pub(crate) static NOMAD: Tool = Tool {
    language: "nomad",
    family: Family::Nomad,
    schema: BuiltIn::new(include_str!("nomad.schema.hcl")),
    functions: LazyLock::new(|| functions(&[COMMON_FUNCTIONS, include_str!("functions.txt")])),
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
    reads_directory: false,
    rules: &Nomad,
};

/// The lints for what `nomad job validate` leaves to a server.
const CHECKED_BY_SERVER: [&str; 3] =
    [value_not_permitted::NAME, out_of_bounds::NAME, duplicate_labels::NAME];

struct Nomad;

impl Rules for Nomad {
    /// Agents, volumes and values of variables use the same extensions, and other programs have jobs.
    fn describes(&self, path: &Path, file: &ParsedFile) -> bool {
        let Some(document) = file.document() else { return false };
        let mut blocks = document.top_level().iter().filter(|item| item.is_block());
        if FileType::of(path) != file.file_type {
            let is_part_of_job =
                |item: Node<'_>| matches!(&*item.name(), "group" | "task" | "datacenters");
            return blocks.any(|block| block.items().iter().any(is_part_of_job));
        }
        // Nothing but a first word may have been typed yet.
        let is_new = file.text.trim().chars().all(char::is_alphabetic);
        let known = ["job", "group", "task", "variable", "locals"];
        is_new || blocks.any(|block| similar_name(&block.name(), &known).is_some())
    }

    fn resolve<'a>(
        &self,
        checker: &mut Checker<'a>,
        attribute: Item<'a>,
        reference: &Reference<'_>,
        problems: &mut Vec<Problem>,
    ) -> Option<(Type, usize)> {
        if is_default(attribute) {
            return Some(checker.resolve_in_default(attribute, reference, problems));
        }
        // Other names stay in the job as text.
        (!matches!(reference.root, "var" | "local")).then_some((Type::UNKNOWN, 0))
    }

    fn call<'a>(
        &self,
        _: &mut Checker<'a>,
        call: Call<'_, 'a>,
        problems: &mut Vec<Problem>,
    ) -> bool {
        let is_in_default = is_default(call.attribute);
        if is_in_default {
            let name = call.attribute.name();
            problems.push(failure(non_constant_value::not_constant(call.span, name, true)));
        }
        is_in_default
    }

    fn check(&self, checker: &mut Checker<'_>) {
        checker.check_duplicates(false);
        checker.require_sentences();
        checker.reject_optional(invalid_type::no_optional);
        for group in checker.unit.select("job.group") {
            groups::check(checker, group);
        }
        for block in checker.unit.all().filter(|item| item.body.is_some()) {
            match block.name() {
                "env" | "meta" | "canary_meta" | "tagged_addresses" | "options" | "headers" => {
                    check_map(checker, block, &Type::STRING);
                }
                "header" => {
                    check_map(checker, block, &Type::collection(Collection::List, Type::STRING));
                }
                _ => {}
            }
        }
    }

    fn diagnostic_filter<'a>(&self, _: &Checker<'a>) -> DiagnosticFilter<'a> {
        Box::new(|item, found| {
            // An empty string selects the default.
            let is_empty_string = item.is_some_and(|item| item.node.text(found.span) == "\"\"");
            if found.lint == value_not_permitted::NAME && is_empty_string {
                return None;
            }
            let is_incomplete_task = found.lint == missing_attribute::NAME
                && item.is_some_and(|block| {
                    matches!(block.name(), "task" | "template") && block.span() == found.span
                });
            let severity =
                Severity::warning_if(is_incomplete_task || CHECKED_BY_SERVER.contains(&found.lint));
            Some(found.at_most(severity))
        })
    }
}

/// Checks a block that stands for a map with values of the type `of`.
fn check_map<'a>(checker: &mut Checker<'a>, block: Item<'a>, of: &Type) {
    for entry in block.children() {
        checker.expect(entry, of);
    }
    if let Some(parent) = block.parent()
        && let Some(attribute) = parent.attribute(block.name())
        && attribute.rules.is_some()
    {
        let found = duplicate_block::duplicate(
            block.name(),
            Some(parent.name()),
            attribute.key().span,
            block.span(),
        );
        checker.report_structure(block, found);
    }
}

//! Templates of Packer.

mod builds;
mod components;
mod requirements;
mod values;

use crate::db::{Files, ParsedFile, parent};
use crate::diagnostic::Severity;
use crate::id::{FileId, Id};
use crate::languages::Family;
use crate::messages::{
    duplicate_definition, invalid_label, non_constant_value, unknown_function, unknown_symbol,
};
use crate::schema::Body;
use crate::schema::built_in::BuiltIn;
use crate::span::Span;
use crate::table_checker::{
    self, COMMON_FUNCTIONS, Call, Checker, Definer, DiagnosticFilter, Item, Kind, Repeats, Rules,
    Tool, VARIABLE, failure, functions, is_default, object,
};
use crate::types::{Problem, Reference, Type};
use crate::version::Release;
use foldhash::HashSet;
use std::path::{Path, PathBuf};
use std::sync::LazyLock;

pub(crate) static PACKER: Tool = Tool {
    language: "packer",
    family: Family::Packer,
    schema: BuiltIn::new(include_str!("packer.schema.hcl")),
    functions: LazyLock::new(|| functions(&[COMMON_FUNCTIONS, include_str!("functions.txt")])),
    kinds: &[&VARIABLE, &LOCAL, &DATA, &SOURCE],
    durations: &["pause_before", "timeout"],
    reads_directory: true,
    rules: &Packer,
};

/// The release that the tables describe.
const NEWEST: Release = Release::new(1, 16);

const LOCAL: Kind = Kind {
    definers: &[Definer::label("local"), Definer::Attributes { block_type: "locals" }],
    repeats: Repeats::Rejected,
    ..table_checker::LOCAL
};

const DATA: Kind = Kind {
    noun: "data source",
    root: Some("data"),
    definers: &[Definer::Labels { block_type: "data", count: 2 }],
    is_value: false,
    ..LOCAL
};

const SOURCE: Kind = Kind {
    noun: "source",
    root: None,
    definers: &[Definer::Labels { block_type: "source", count: 2 }],
    fixed: Some("builders name their results after the source"),
    ..DATA
};

struct Packer;

impl Rules for Packer {
    fn describes(&self, path: &Path, file: &ParsedFile) -> bool {
        !values::has_values(path, file)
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
        let of = match reference.root {
            "path" => object(&["cwd", "root"], &Type::STRING),
            "source" => object(&["name", "type"], &Type::STRING),
            "data" => {
                let name = format!("{}.{}", reference.name(0)?, reference.name(1)?);
                let id = checker.definition(&DATA, &name, attribute.file)?;
                checker.add_dependency(attribute, id, reference.span_to(2));
                return None;
            }
            "build" if matches!(attribute.top().name(), "local" | "locals") => {
                object(&[], &Type::UNKNOWN)
            }
            "build" | "packer" => Type::UNKNOWN,
            _ => return None,
        };
        Some((of, 0))
    }

    /// A default can call `env` and nothing else, and no other value can call it.
    fn call<'a>(
        &self,
        _: &mut Checker<'a>,
        call: Call<'_, 'a>,
        problems: &mut Vec<Problem>,
    ) -> bool {
        let is_env = call.function() == "env";
        if is_env == is_default(call.attribute) {
            return false;
        }
        problems.push(failure(if is_env {
            unknown_function::unknown(call.span, "env", None)
                .help("`env` only exists in the default of a variable")
        } else {
            non_constant_value::not_constant(call.span, call.attribute.name(), true)
        }));
        true
    }

    fn body_by_label(&self, block_type: &str, label: &str) -> Option<&'static Body> {
        components::settings(block_type, label)
    }

    fn base<'a>(&self, attribute: Item<'a>) -> Option<&'a Path> {
        Some(parent(attribute.path()))
    }

    fn is_defined_elsewhere(&self, item: Item<'_>, _: &Kind, _: &str, files: Files<'_>) -> bool {
        files.is_target_of_links(item.path())
    }

    fn is_used_elsewhere(&self, item: Item<'_>, _: &str, files: Files<'_>) -> bool {
        files.aliases(item.path()).len() > 1
    }

    fn needs_newer_tool(&self, paths: &[PathBuf], files: Files<'_>) -> bool {
        requirements::required_version(paths, files).is_at_least(NEWEST.next())
    }

    fn check(&self, checker: &mut Checker<'_>) {
        let builds = checker.unit.select("build");
        let files_with_builds: HashSet<_> = builds.iter().map(|build| build.file).collect();
        // Several templates in a directory can be run one by one.
        checker.check_duplicates(files_with_builds.len() == 1);
        checker.require_sentences();
        for build in builds.into_iter().filter(|build| build.is_block) {
            builds::check(checker, build);
        }
        for block in
            checker.unit.top_level().filter(|item| matches!(item.name(), "data" | "source"))
        {
            components::check(checker, block);
        }
        for path in ["hcp_packer_registry.bucket_name", "build.hcp_packer_registry.bucket_name"] {
            for attribute in checker.unit.select(path) {
                builds::check_bucket(checker, attribute);
            }
        }
        requirements::check(checker);
        if files_with_builds.is_empty() {
            // These files are parts that a script puts together.
            for kind in PACKER.kinds {
                checker.names.add_computed(kind, FileId::FIRST, Span::default());
            }
        } else if checker.unit.is_complete {
            for file in FileId::all(checker.unit.paths.len()) {
                values::check(checker, file);
            }
        }
    }

    fn diagnostic_filter<'a>(&self, checker: &Checker<'a>) -> DiagnosticFilter<'a> {
        let is_fragment = checker.unit.select("build").is_empty();
        let used_sources = checker.names.used(&SOURCE);
        let is_unused_source = move |block: Item<'_>| match block.labels() {
            [source_type, name, ..] if block.name() == "source" => {
                !used_sources.contains(&format!("{}.{}", source_type.text, name.text))
            }
            _ => false,
        };
        Box::new(move |item, found| {
            // Packer only reads the labels of a source that no build uses.
            let is_about_labels =
                [duplicate_definition::NAME, invalid_label::NAME].contains(&found.lint);
            let is_overlooked =
                !is_about_labels && item.is_some_and(|item| is_unused_source(item.top()));
            let may_be_in_other_part = is_fragment && found.lint == unknown_symbol::NAME;
            Some(found.at_most(Severity::warning_if(is_overlooked || may_be_in_other_part)))
        })
    }
}

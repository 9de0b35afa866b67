//! Collects the paths that expressions may read, from the values that inference finds for them.
//!
//! ```hcl
//! policy     = file("${path.module}/policy.json") # `Embedded`
//! pages      = fileset("site", "*.html")          # `Listed`
//! source_dir = "${path.module}/worker"            # `Shipped`
//! script     = "python3 ../scripts/build.py"      # A string, which may or may not have a path.
//! ```
//!
//! Inference visits all branches, so the paths hold for all inputs.

use super::reads::{FileRead, Reads, Usage, has_name};
use crate::semantic::types::partial::UNKNOWN_TEXT;
use crate::semantic::types::{
    FunctionProperty, FunctionTable, InferenceScope, Marks, READING_FUNCTIONS, ResolvedSymbol,
    STANDARD_FUNCTIONS, Type, TypeProblem, ValueReference, infer_attribute,
};
use crate::span::Span;
use crate::syntax::document::Node;
use crate::syntax::reach::visit_parts;
use crate::text::PathText;
use hcl_edit::expr::FuncCall;
use std::path::Path;

/// The arguments that name a file or a directory to pack into an archive, in any block.
pub(super) const ARCHIVE_ARGUMENTS: [&str; 3] = ["source_dir", "source_file", "source_path"];

/// The further arguments whose file is part of a plan, each after the kind and the type of its block.
pub(super) const FILE_ARGUMENTS: [[&str; 3]; 3] = [
    ["data", "local_file", "filename"],
    ["data", "local_sensitive_file", "filename"],
    ["resource", "google_storage_bucket_object", "source"],
];

/// The items whose strings are no files: prose, and the other units of Terragrunt, whose state is not followed.
const ITEMS_WITHOUT_PATHS: [&str; 4] =
    ["dependencies", "dependency", "description", "error_message"];

/// A scope that records the paths which inference comes across. It leaves names and functions to another scope.
pub(crate) struct PathCollector<'a> {
    scope: &'a mut dyn InferenceScope,
    reads: &'a mut Reads,
    /// What the code does with the text that `file` returns.
    pub(crate) usage_of_texts: Usage,
    /// Whether the strings in the current attribute can name files.
    keeps_strings: bool,
}

impl<'a> PathCollector<'a> {
    pub(crate) fn new(scope: &'a mut dyn InferenceScope, reads: &'a mut Reads) -> Self {
        Self { scope, reads, usage_of_texts: Usage::Embedded, keeps_strings: true }
    }

    /// Adds the paths in an attribute, or in all attributes of a top-level block.
    pub(crate) fn add_item(&mut self, item: Node<'_>) {
        self.add_nested_item(item, &mut Vec::new());
    }

    /// Adds the paths in an `item`. `header` has the types and labels of the blocks around it.
    fn add_nested_item(&mut self, item: Node<'_>, header: &mut Vec<String>) {
        // The filter knows an argument like `filename` by the type of its block.
        let has_file_argument =
            FILE_ARGUMENTS.iter().any(|[_, label, _]| header.iter().any(|it| it == label));
        if !has_file_argument && !self.reads.may_matter(item.text(item.extent())) {
            return;
        }
        if !item.is_block() {
            return self.add_attribute(item, header);
        }

        let outer_length = header.len();
        header.push(item.name().into_owned());
        header.extend(item.labels().into_iter().map(|label| label.text.into_owned()));
        for inner in item.items().iter() {
            self.add_nested_item(inner, header);
        }
        header.truncate(outer_length);
    }

    fn add_attribute(&mut self, item: Node<'_>, header: &[String]) {
        let name = &*item.name();
        let block_type = header.first().map_or("", String::as_str);

        // Inference adds paths on its way, since it calls `evaluate_call` and `observe` of this scope.
        self.keeps_strings = strings_can_name_files(block_type, name);
        let value = infer_attribute(self, item).map_or(Type::UNKNOWN, |inferred| inferred.value);

        let text = value.text().unwrap_or(UNKNOWN_TEXT);
        match (block_type, name) {
            ("include", "path") => self.add(text, None, Usage::Loaded),
            // A local value such as `"${path.module}/.."` is only the start of other paths.
            ("locals", _) if !item.is_json() => {}
            _ if ARCHIVE_ARGUMENTS.contains(&name) => {
                // The Lambda module also takes `[{ path = "src" }]`.
                let parts = value.parts().map(|part| part.field("path").unwrap_or(part));
                for path in parts.filter_map(Type::text).chain([text]) {
                    self.add(path, None, Usage::Shipped);
                    if name != "source_file" {
                        self.add(path, Some("**"), Usage::Shipped);
                    }
                }
            }
            _ if is_file_argument(header, name) => {
                self.add(text, None, Usage::Shipped);
            }
            _ => self.add_strings_in(&value),
        }
    }

    fn add_strings_in(&mut self, value: &Type) {
        for part in value.parts() {
            self.add_strings_in(part);
        }

        // The text of a file is searched once, and not for each reader.
        if let Some(text) = value.text()
            && self.keeps_strings
            && !value.marks().intersects(Marks::FROM_FILE)
            && !self.reads.strings.contains(text)
        {
            self.reads.strings.insert(text.to_owned());
        }
    }

    fn add(&mut self, path: &str, glob: Option<&str>, usage: Usage) {
        let path = self.reads.with_directories(path);
        self.reads.files.insert(FileRead {
            path,
            glob: glob.map(str::to_owned),
            usage,
            may_be_listed: false,
        });
    }

    /// Adds each place that `find_in_parent_folders` tries, since a new or removed file there changes its result.
    fn add_parent_search(&mut self, file_name: &str, result: Option<&str>) {
        for ancestor in self.reads.directory.clone().ancestors().skip(1) {
            let candidate = ancestor.join(file_name);
            self.add(&candidate.with_slashes(), None, Usage::Searched);
            if result.is_some_and(|result| candidate == Path::new(result)) {
                return;
            }
        }
    }
}

/// Checks for one of the [`FILE_ARGUMENTS`]. Its block can be inside another, like a data source in a `check`.
fn is_file_argument(header: &[String], name: &str) -> bool {
    matches!(header, [.., kind, label, _] if FILE_ARGUMENTS.contains(&[kind, label, name]))
}

/// Checks whether the strings in an attribute of a top-level block can name files that the unit reads.
fn strings_can_name_files(block_type: &str, attribute: &str) -> bool {
    // A `source` has an edge of its own.
    let is_source =
        attribute == "source" && matches!(block_type, "module" | "terraform" | "unit" | "stack");
    !is_source
        && !ITEMS_WITHOUT_PATHS.contains(&block_type)
        && !ITEMS_WITHOUT_PATHS.contains(&attribute)
}

/// Checks whether the path in a `call` has a name that a loop or a local value may define.
fn may_take_element(call: &FuncCall) -> bool {
    let mut is_found = false;
    for path in call.args.iter().take(1) {
        visit_parts(path, &mut |part, _| {
            is_found |=
                part.as_variable().is_some_and(|root| !matches!(root.as_str(), "path" | "var"));
        });
    }
    is_found
}

impl InferenceScope for PathCollector<'_> {
    fn resolve(
        &mut self,
        reference: &ValueReference<'_>,
        problems: &mut Vec<TypeProblem>,
    ) -> ResolvedSymbol {
        self.scope.resolve(reference, problems)
    }

    fn functions(&self) -> Option<&'static FunctionTable> {
        self.scope.functions().or(Some(&STANDARD_FUNCTIONS))
    }

    fn evaluate_call(&mut self, call: &FuncCall, arguments: &[Type]) -> Option<Type> {
        let result = self.scope.evaluate_call(call, arguments);
        let texts: Vec<_> =
            arguments.iter().map(|value| value.text().unwrap_or(UNKNOWN_TEXT)).collect();
        let functions = self.functions().unwrap_or(&STANDARD_FUNCTIONS);

        match (call.name.name.as_str(), &texts[..]) {
            ("fileset", ["", glob]) => self.add(".", Some(glob), Usage::Listed),
            ("fileset", [directory, glob]) => self.add(directory, Some(glob), Usage::Listed),
            ("mark_glob_as_read", [.., glob]) => {
                let (directory, glob) = glob.rsplit_once('/').unwrap_or((".", glob));
                self.add(directory, Some(glob), Usage::Loaded);
            }
            ("find_in_parent_folders", _) => {
                let file_name = texts.first().unwrap_or(&"terragrunt.hcl");
                self.add_parent_search(file_name, result.as_ref().and_then(Type::as_str));
            }
            // A command can read any file.
            ("run_cmd", _) => self.add(UNKNOWN_TEXT, None, Usage::Loaded),
            (name, [path, ..]) if READING_FUNCTIONS.contains(&name) => {
                let usage = match name {
                    "templatefile" => Usage::Rendered,
                    "file" => self.usage_of_texts,
                    _ => Usage::Embedded,
                };
                let path = self.reads.with_directories(path);
                self.reads.files.insert(FileRead {
                    path,
                    glob: None,
                    usage,
                    may_be_listed: may_take_element(call),
                });
            }
            (name, [path, ..])
                if name == "fileexists" || functions.is(name, FunctionProperty::Reading) =>
            {
                self.add(path, None, Usage::Loaded);
            }
            _ => {}
        }
        result
    }

    fn is_after_apply(&self) -> bool {
        true
    }

    /// Adds a string even if an unknown condition or key hides it from the result.
    fn observe(&mut self, _: Span, value: &Type) {
        // Functions such as `get_repo_root` only give the start of a path.
        if value
            .text()
            .is_some_and(|text| has_name(text) && !self.reads.directory.starts_with(text))
        {
            self.add_strings_in(value);
        }
    }
}

//! Collects the paths that expressions may read, from the values that inference finds for them.
//!
//! Inference visits all branches, so the paths hold for all inputs. Relative paths stay relative, since they start in
//! the directory of whichever root runs the code.
//!
//! Each path becomes a [`UnitEdge`], whose reason says how the path is used:
//!
//! ```hcl
//! policy = file("${path.module}/policy.json") # `Reads`
//! pages  = fileset("site", "*.html")          # `Lists`
//! script = "python3 ../scripts/build.py"      # `Names`: the string may or may not be a path
//! ```
//!
//! An unknown part of a path, such as `${var.name}`, is a [gap](crate::semantic::types::partial): a placeholder for any text.

use super::{EdgeReason, UnitEdge};
use crate::semantic::types::partial::{MODULE_GAP, ROOT_GAP, UNKNOWN_TEXT};
use crate::semantic::types::{
    FunctionProperty, FunctionTable, InferenceScope, Marks, ResolvedSymbol, STANDARD_FUNCTIONS,
    Type, TypeProblem, ValueReference, infer_attribute, is_gap,
};
use crate::span::Span;
use crate::syntax::document::Node;
use crate::text::PathText;
use hcl_edit::expr::FuncCall;
use std::path::Path;

/// The arguments whose directory is packed into an archive.
const ARCHIVE_ARGUMENTS: [&str; 2] = ["source_dir", "source_path"];

/// The items that read no file: prose, and the other units of Terragrunt, whose state is not followed.
const ITEMS_WITHOUT_PATHS: [&str; 4] =
    ["dependencies", "dependency", "description", "error_message"];

/// A scope that records the paths which inference comes across. It leaves names and functions to another scope.
pub(crate) struct PathCollector<'a> {
    pub(crate) scope: &'a mut dyn InferenceScope,
    /// The directory of the module or the unit.
    pub(crate) directory: &'a Path,
    pub(crate) edges: &'a mut Vec<UnitEdge>,
}

impl PathCollector<'_> {
    /// Adds the paths in an item of a top-level block of this type, or in that block itself.
    pub(crate) fn add_item(&mut self, item: Node<'_>, block_type: &str) {
        if item.is_block() {
            for inner in item.items().iter() {
                self.add_item(inner, block_type);
            }
        } else {
            self.add_attribute(item, block_type);
        }
    }

    fn add_attribute(&mut self, item: Node<'_>, block_type: &str) {
        // Inference adds edges on its way, since it calls `evaluate_call` and `observe` of this scope.
        let first_new_edge = self.edges.len();
        let value = match infer_attribute(self, item) {
            Some(inferred) => inferred.value,
            None => Type::UNKNOWN,
        };

        let name = item.name();
        let text = value.text().unwrap_or(UNKNOWN_TEXT);
        match (block_type, &*name) {
            ("include", "path") => self.add(EdgeReason::Reads, text),
            // A local value such as `"${path.module}/.."` is only the start of other paths.
            ("locals", _) if !item.is_json() => {}
            (_, name) if ARCHIVE_ARGUMENTS.contains(&name) => {
                self.add_glob(EdgeReason::Lists, &format!("{text}/*"));
            }
            _ => self.add_strings_in(&value),
        }

        // The functions in such an attribute still read their files, so only its strings are dropped.
        if !strings_can_name_files(block_type, &name) {
            let is_from_string = |edge: &mut UnitEdge| edge.reason == EdgeReason::Names;
            self.edges.extract_if(first_new_edge.., is_from_string).for_each(drop);
        }
    }

    /// Adds the paths in a longer text, such as `python3 ../scripts/build.py`.
    pub(crate) fn add_words(&mut self, text: &str) {
        let is_separator = |c: char| c.is_whitespace() || "\"'`=,;:()[]\\".contains(c);
        for word in text.split(is_separator) {
            if word.contains(['/', '.']) && has_name(word) {
                self.add_glob(EdgeReason::Names, word);
            }
        }
    }

    /// Adds each string in a value, and each word of these strings, as a possible path.
    fn add_strings_in(&mut self, value: &Type) {
        for part in value.parts() {
            self.add_strings_in(part);
        }

        let Some(text) = value.text() else { return };

        // The text of a file is searched once, and not for each reader.
        if value.marks().has(Marks::FROM_FILE) {
            return;
        }
        self.add_words(text);
        self.add(EdgeReason::Names, text);
    }

    /// Adds a pattern with a gap for each wildcard: `*`, `?`, `{a,b}` or `[ab]`.
    fn add_glob(&mut self, reason: EdgeReason, glob: &str) {
        let glob = glob.replace("**/", "*");

        // After the split, `{a,b}.txt` has the part `a,b}.txt`, of which only the end is literal.
        let literal_parts: Vec<_> = glob
            .split(['*', '?', '{', '['])
            .filter_map(|part| part.rsplit(['}', ']']).next())
            .collect();
        self.add(reason, &literal_parts.join(UNKNOWN_TEXT));
    }

    fn add(&mut self, reason: EdgeReason, text: &str) {
        let path = with_directories(text, self.directory);
        if path.is_empty() {
            return;
        }

        // Most strings are not paths. A string like `"${var.name}-logs"` would fit too many files.
        let is_vague = path.starts_with(is_gap) || (path.contains(is_gap) && !path.contains('/'));
        if reason == EdgeReason::Names && is_vague {
            return;
        }
        self.edges.push(UnitEdge::new(reason, path));
    }

    /// Adds each place that `find_in_parent_folders` tries, since a new or removed file there changes its result.
    fn add_parent_search(&mut self, file_name: &str, result: Option<&str>) {
        for ancestor in self.directory.ancestors().skip(1) {
            let candidate = ancestor.join(file_name);
            let is_result = result.is_some_and(|result| candidate == Path::new(result));
            self.edges.push(UnitEdge::new(EdgeReason::Names, candidate));
            if is_result {
                return;
            }
        }
    }
}

/// Fills in the gaps of a path for the `directory` of its module and for that of the root.
pub(super) fn with_directories(path: &str, directory: &Path) -> String {
    match path.rsplit_once(MODULE_GAP) {
        Some((_, rest)) => format!("{}{rest}", directory.with_slashes()),
        None => path.replace(ROOT_GAP, "."),
    }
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

/// Checks whether a path has more than steps such as `..` and `path.module`.
fn has_name(path: &str) -> bool {
    path.contains(|c| !['.', '/', MODULE_GAP, ROOT_GAP].contains(&c))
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
        let is_reading = |name| functions.is(name, FunctionProperty::Reading);

        match (call.name.name.as_str(), &texts[..]) {
            ("fileset", ["", glob]) | ("mark_glob_as_read", [.., glob]) => {
                self.add_glob(EdgeReason::Lists, glob);
            }
            ("fileset", [directory, glob]) => {
                self.add_glob(EdgeReason::Lists, &format!("{directory}/{glob}"));
            }
            ("find_in_parent_folders", _) => {
                let file_name = texts.first().unwrap_or(&"terragrunt.hcl");
                self.add_parent_search(file_name, result.as_ref().and_then(Type::as_str));
            }
            // A command can read any file.
            ("run_cmd", _) => self.add(EdgeReason::Reads, UNKNOWN_TEXT),
            (name, [path, ..]) if name == "fileexists" || is_reading(name) => {
                self.add(EdgeReason::Reads, path);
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
        if value.text().is_some_and(|text| has_name(text) && !self.directory.starts_with(text)) {
            self.add_strings_in(value);
        }
    }
}

//! Collects the paths that expressions may read, from the values that inference finds for them.
//!
//! Inference visits all branches, so the paths hold for all inputs. Relative ones stay relative, since they start in
//! the directory of whichever root runs the code.

use super::{Edge, Reason};
use crate::span::Span;
use crate::syntax::document::Node;
use crate::types::partial::{MODULE_GAP, ROOT_GAP, UNKNOWN_TEXT};
use crate::types::{
    Functions, Marks, Problem, Reference, STANDARD_FUNCTIONS, Scope, Type, infer_attribute, is_gap,
};
use hcl_edit::expr::FuncCall;
use std::path::Path;

/// The functions that read their first argument, besides those whose names start with `file`.
const READERS: [&str; 5] = [
    "mark_as_read",
    "read_terragrunt_config",
    "read_tfvars_file",
    "sops_decrypt_file",
    "templatefile",
];

/// The arguments whose directory is packed into an archive.
const ARCHIVES: [&str; 2] = ["source_dir", "source_path"];

/// The items that read no file: prose, and the other units of Terragrunt, whose state is not followed.
const SKIPPED: [&str; 4] = ["dependencies", "dependency", "description", "error_message"];

/// A scope that takes names and functions from another one.
pub(crate) struct PathCollector<'a> {
    pub(crate) scope: &'a mut dyn Scope,
    /// The directory of the module or the unit.
    pub(crate) directory: &'a Path,
    pub(crate) edges: &'a mut Vec<Edge>,
}

impl PathCollector<'_> {
    /// Adds the paths in an item of a top-level block, or in that block itself.
    pub(crate) fn add_item(&mut self, item: Node<'_>, block: &str) {
        let name = item.name();
        if item.is_block() {
            return item.items().iter().for_each(|inner| self.add_item(inner, block));
        }

        let start = self.edges.len();
        let value = infer_attribute(self, item).map_or(Type::UNKNOWN, |inferred| inferred.of);
        let text = value.text().unwrap_or(UNKNOWN_TEXT);
        match (block, &*name) {
            ("include", "path") => self.add(Reason::Reads, text),
            // A local value such as `"${path.module}/.."` is only the start of other paths.
            ("locals", _) if !item.is_json() => {}
            (_, name) if ARCHIVES.contains(&name) => {
                self.add_glob(Reason::Lists, &format!("{text}/*"));
            }
            _ => self.add_strings_in(&value),
        }

        // A `source` has an edge of its own. The functions in all these items still read their files.
        let is_source =
            name == "source" && matches!(block, "module" | "terraform" | "unit" | "stack");
        if is_source || SKIPPED.contains(&block) || SKIPPED.contains(&&*name) {
            self.edges.extract_if(start.., |edge| edge.reason == Reason::Names).for_each(drop);
        }
    }

    /// Adds the paths in a longer text, such as `python3 ../scripts/build.py`.
    pub(crate) fn add_words(&mut self, text: &str) {
        let is_separator = |c: char| c.is_whitespace() || "\"'`=,;:()[]\\".contains(c);
        for word in
            text.split(is_separator).filter(|word| word.contains(['/', '.']) && has_name(word))
        {
            self.add_glob(Reason::Names, word);
        }
    }

    fn add_strings_in(&mut self, value: &Type) {
        value.parts().for_each(|part| self.add_strings_in(part));
        // The text of a file is searched once, and not for each reader.
        if let Some(text) = value.text().filter(|_| !value.marks().has(Marks::FROM_FILE)) {
            self.add_words(text);
            self.add(Reason::Names, text);
        }
    }

    /// Adds a pattern with a gap for each wildcard.
    fn add_glob(&mut self, reason: Reason, glob: &str) {
        let glob = glob.replace("**/", "*");
        let parts: Vec<_> = glob
            .split(['*', '?', '{', '['])
            .filter_map(|part| part.rsplit(['}', ']']).next())
            .collect();
        self.add(reason, &parts.join(UNKNOWN_TEXT));
    }

    fn add(&mut self, reason: Reason, text: &str) {
        let path = match text.rsplit_once(MODULE_GAP) {
            Some((_, rest)) => format!("{}{rest}", self.directory.display()),
            None => text.replace(ROOT_GAP, "."),
        };

        // Most strings are no paths. One like `"${var.name}-logs"` would fit too many files.
        let is_vague = path.starts_with(is_gap) || (path.contains(is_gap) && !path.contains('/'));
        if !path.is_empty() && (reason != Reason::Names || !is_vague) {
            self.edges.push(Edge::new(reason, path));
        }
    }

    /// Adds each place that `find_in_parent_folders` tries, since a new or removed file there changes its result.
    fn add_search(&mut self, name: &str, found: Option<&str>) {
        for candidate in self.directory.ancestors().skip(1).map(|above| above.join(name)) {
            let is_last = found.is_some_and(|found| candidate == Path::new(found));
            self.edges.push(Edge::new(Reason::Names, candidate));
            if is_last {
                return;
            }
        }
    }
}

/// Checks whether a path has more than steps such as `..` and `path.module`.
fn has_name(path: &str) -> bool {
    path.contains(|c| !['.', '/', MODULE_GAP, ROOT_GAP].contains(&c))
}

impl Scope for PathCollector<'_> {
    fn resolve(&mut self, reference: &Reference<'_>, problems: &mut Vec<Problem>) -> (Type, usize) {
        self.scope.resolve(reference, problems)
    }

    fn functions(&self) -> Option<&'static Functions> {
        self.scope.functions().or(Some(&STANDARD_FUNCTIONS))
    }

    fn evaluate_call(&mut self, call: &FuncCall, arguments: &[Type]) -> Option<Type> {
        let result = self.scope.evaluate_call(call, arguments);
        let found = result.as_ref().and_then(Type::as_str);
        let texts: Vec<_> =
            arguments.iter().map(|value| value.text().unwrap_or(UNKNOWN_TEXT)).collect();

        match (call.name.name.as_str(), &texts[..]) {
            ("fileset", ["", glob]) | ("mark_glob_as_read", [.., glob]) => {
                self.add_glob(Reason::Lists, glob);
            }
            ("fileset", [directory, glob]) => {
                self.add_glob(Reason::Lists, &format!("{directory}/{glob}"));
            }
            ("find_in_parent_folders", _) => {
                self.add_search(texts.first().unwrap_or(&"terragrunt.hcl"), found);
            }
            ("run_cmd", _) => self.add(Reason::Reads, UNKNOWN_TEXT),
            (name, [path, ..]) if name.starts_with("file") || READERS.contains(&name) => {
                self.add(Reason::Reads, path);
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

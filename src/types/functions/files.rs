//! Rules of the functions that read files: `file`, `fileexists` and `templatefile`.
//!
//! The content of a file never appears in a message.

use super::FunctionSignature;
use super::hashes::digest;
use super::templates::TemplateSpans;
use crate::messages::missing_file;
use crate::types::infer::Inference;
use crate::types::marks::Marks;
use crate::types::scope::{Certainty, FileLookup, FileRequest};
use crate::types::template_file::TemplateFile;
use crate::types::value::Type;
use hcl_edit::expr::FuncCall;

/// Suffixes of the files whose text is read as a known value.
const DATA_SUFFIXES: [&str; 4] = [".csv", ".json", ".yaml", ".yml"];

/// Extensions of keys and certificates. Each user has their own, so they are not expected in the repository.
const KEY_EXTENSIONS: [&str; 4] = ["pub", "pem", "key", "crt"];

impl Inference<'_> {
    /// Checks the file that a call reads. Returns the result if more than its type is known.
    pub(super) fn read_file(
        &mut self,
        signature: &FunctionSignature,
        call: &FuncCall,
        arguments: &[Type],
    ) -> Option<Type> {
        match (signature.rule, arguments) {
            ("fileexists", [path]) => Some(self.infer_file_exists(path)),
            ("file", [path]) => self.infer_content(signature.name, call, path, None),
            ("templatefile", [path, variables]) => {
                self.infer_content(signature.name, call, path, Some(variables))
            }
            ("templatestring", [text, variables]) => {
                let template = TemplateFile::new(Some(text.as_str()?.into()));
                let name = Type::string("template").marked(text.marks());
                self.check_template(&name, &template, variables, self.template_spans(call))
            }
            _ => None,
        }
    }

    /// Returns the result of `fileexists`. A build can create a file, so lints only know the result for a data
    /// file that can be read.
    fn infer_file_exists(&mut self, path: &Type) -> Type {
        let unknown = Type::BOOL.marked(Marks::GUARD);
        let is_for_user = self.answering.is_some();

        let Some(text) = path.as_path() else { return unknown };
        if !is_data_file(text) && !is_for_user {
            return unknown;
        }

        match self.scope.file(path, FileRequest::Text) {
            FileLookup::Text(..) => Type::bool(true).marked(Marks::DEFERRED),
            FileLookup::Missing if is_for_user => Type::bool(false),
            _ => unknown,
        }
    }

    /// Returns the result of a `function` that reads the file at `path`. Only a template has `variables`.
    fn infer_content(
        &mut self,
        function: &str,
        call: &FuncCall,
        path: &Type,
        variables: Option<&Type>,
    ) -> Option<Type> {
        let name = file_name(path)?;

        // Functions such as `filemd5` share the rule of `file` but return a hash, so the name of the function decides.
        let request = if function == "file" && is_data_file(name) {
            FileRequest::Text
        } else if variables.is_some() && self.fuel > 0 {
            FileRequest::Template
        } else if self.answering.is_some() {
            FileRequest::Text
        } else {
            FileRequest::Existence
        };

        match self.scope.file(path, request) {
            FileLookup::Unknown => None,
            FileLookup::Missing => {
                let certainty = self.certainty_of_missing_file(function, name);
                let span = self.argument_span(call, 0);
                self.fail(certainty, missing_file::missing(span, display_name(path)));
                None
            }
            FileLookup::Text(text, marks) => {
                if let Some(budget) = &self.budget {
                    budget.allow_for_file(path.text().unwrap_or(name), text.len());
                }

                // `filemd5(path)` is `md5(file(path))`.
                let result = match function.strip_prefix("file")? {
                    "" => Type::string(text),
                    hash_function => digest(hash_function, &text)?,
                };
                Some(result.marked(marks))
            }
            FileLookup::Template(template, marks) => {
                let spans = self.template_spans(call);
                let result = self.check_template(path, &template, variables?, spans)?;

                // Known text is content of the file, and its marks keep it out of messages.
                let marks = marks.when(result.is_present());
                Some(result.marked(marks))
            }
        }
    }

    /// Returns how certainly a `function` fails for the missing file `name`.
    ///
    /// A build step can still create the file. So for lints, it is only an error in a plan, and only if the file
    /// belongs in the repository.
    fn certainty_of_missing_file(&self, function: &str, name: &str) -> Certainty {
        let is_needed_by_plan = self.is_planning && is_expected_in_repository(function, name);
        if is_needed_by_plan || self.answering.is_some() {
            Certainty::Evaluated
        } else {
            Certainty::Possible
        }
    }

    fn template_spans(&self, call: &FuncCall) -> TemplateSpans {
        TemplateSpans { path: self.argument_span(call, 0), variables: self.argument_span(call, 1) }
    }
}

/// Returns the last name of a path, unless it is unknown, or a message about the file would reveal a secret.
pub(super) fn file_name(path: &Type) -> Option<&str> {
    if path.marks().has(Marks::CONFIDENTIAL) {
        return None;
    }
    path.as_path()?.rsplit('/').next()
}

/// Returns the name of a file for messages.
pub(super) fn display_name(path: &Type) -> &str {
    match file_name(path) {
        Some(name) if !path.marks().has(Marks::HIDDEN) => name,
        _ => "…",
    }
}

fn is_data_file(path: &str) -> bool {
    DATA_SUFFIXES.iter().any(|suffix| path.ends_with(suffix))
}

/// Checks whether the file `name` that a function reads should be part of the repository. Keys are not, and
/// neither are the files of functions such as `filemd5`, which are often archives that a build creates.
fn is_expected_in_repository(function: &str, name: &str) -> bool {
    matches!(function, "file" | "templatefile")
        && name.rsplit_once('.').is_some_and(|(_, extension)| !KEY_EXTENSIONS.contains(&extension))
}

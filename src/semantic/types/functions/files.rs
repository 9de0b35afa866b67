//! Rules of the functions that read files: `file`, `fileexists` and `templatefile`.
//!
//! The content of a file never appears in a message.
//!
//! Lints read the files of `file` and `templatefile`. The file of a function such as `filemd5` only has to exist. If a
//! user asks for a value, as with `rf eval`, all files are read.

use super::FunctionSignature;
use super::hashes::digest;
use super::templates::TemplateSpans;
use crate::diagnostic::omission::{FileProblem, UncheckedValues};
use crate::messages::{invalid_call, missing_file};
use crate::semantic::types::infer::Inference;
use crate::semantic::types::scope::{Certainty, FileLookup, FileRequest};
use crate::semantic::types::template_file::TemplateFile;
use crate::semantic::types::value::Type;
use crate::semantic::types::value::marks::Marks;
use hcl_edit::expr::FuncCall;
use std::sync::Arc;

/// Suffixes of data files, which people write and commit. A build may create any other file.
const DATA_SUFFIXES: [&str; 4] = [".csv", ".json", ".yaml", ".yml"];

/// Extensions of keys and certificates. Each user has their own, so they are not expected in the repository.
const KEY_EXTENSIONS: [&str; 4] = ["pub", "pem", "key", "crt"];

/// A function that reads a file.
#[derive(Clone, Copy)]
enum FileReader<'a> {
    /// `file`
    Text,
    /// A function such as `filemd5` or `filebase64`, which returns the content in another form.
    Encoded { function: &'a str },
    /// `templatefile`
    Template { variables: &'a Type },
}

impl<'a> FileReader<'a> {
    /// Tells apart the functions that share the rule of `file`.
    fn named(function: &'a str) -> Self {
        if function == "file" { Self::Text } else { Self::Encoded { function } }
    }

    /// Returns the result of the function for a file with this text, if the text alone decides it.
    fn result_for(self, text: Arc<str>) -> Option<Type> {
        match self {
            Self::Text => Some(Type::string(text)),
            // `filemd5(path)` is `md5(file(path))`.
            Self::Encoded { function } => digest(function.strip_prefix("file")?, &text),
            Self::Template { .. } => None,
        }
    }

    /// Checks whether the file `name` should be part of the repository.
    fn expects_in_repository(self, name: &str) -> bool {
        // Such a file is often an archive that a build creates.
        if matches!(self, Self::Encoded { .. }) {
            return false;
        }
        !may_be_key_file(name)
    }
}

/// Checks for a name such as `id_rsa` or `deploy.pem`. People often create such a file just before a run.
pub(crate) fn may_be_key_file(name: &str) -> bool {
    name.rsplit_once('.').is_none_or(|(_, extension)| KEY_EXTENSIONS.contains(&extension))
}

impl Inference<'_> {
    /// Checks the file that a call reads. Returns the result if more than its type is known.
    pub(super) fn read_file(
        &mut self,
        signature: &FunctionSignature,
        call: &FuncCall,
        arguments: &[Type],
    ) -> Option<Type> {
        match (signature.rule_name, arguments) {
            ("fileexists", [path]) => Some(self.infer_file_exists(path)),
            ("file", [path]) => self.infer_content(FileReader::named(signature.name), call, path),
            ("templatefile", [path, variables]) => {
                self.infer_content(FileReader::Template { variables }, call, path)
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
            FileLookup::Missing | FileLookup::NotCopied { .. } if is_for_user => Type::bool(false),
            _ => unknown,
        }
    }

    /// Returns the result of a function that reads the file at `path`, and reports a missing file.
    fn infer_content(
        &mut self,
        reader: FileReader<'_>,
        call: &FuncCall,
        path: &Type,
    ) -> Option<Type> {
        if path.marks().intersects(Marks::CONFIDENTIAL) && path.as_path().is_some() {
            self.scope.record_omission(UncheckedValues::SecretPath);
        }
        let name = file_name(path)?;
        let request = self.request_for(reader);

        match self.scope.file(path, request) {
            FileLookup::Unknown => None,
            FileLookup::Missing => {
                let certainty = self.certainty_of_missing_file(reader, name);
                let span = self.argument_span(call, 0);
                self.fail(certainty, missing_file::missing(span, display_name(path)));
                None
            }
            FileLookup::NotCopied { wider_root } => {
                let span = self.argument_span(call, 0);
                self.fail(
                    Certainty::Evaluated,
                    missing_file::outside_of_copy(span, display_name(path), wider_root.as_deref()),
                );
                None
            }
            // A function such as `filemd5` takes any bytes.
            FileLookup::NotUtf8 if matches!(reader, FileReader::Encoded { .. }) => None,
            FileLookup::NotUtf8 => {
                // Without inputs, the tool may never get to this call.
                let certainty =
                    if self.is_planning { Certainty::Evaluated } else { Certainty::Possible };
                let span = self.argument_span(call, 0);
                self.fail(certainty, invalid_call::not_utf8(span, display_name(path)));
                None
            }
            FileLookup::Text(text, marks) => {
                if let Some(budget) = &self.work.budget {
                    budget.allow_for_file(path.text().unwrap_or(name), text.len());
                }
                Some(reader.result_for(text)?.marked(marks))
            }
            FileLookup::Template(template, marks) => {
                let FileReader::Template { variables } = reader else { return None };
                let spans = self.template_spans(call);
                let result = self.check_template(path, &template, variables, spans)?;

                // Known text is content of the file, and its marks keep it out of messages.
                let marks = marks.when(result.is_present());
                Some(result.marked(marks))
            }
            FileLookup::PossibleTemplates(templates) => {
                let FileReader::Template { variables } = reader else { return None };
                for template in templates {
                    self.check_template(path, &template, variables, self.template_spans(call));
                }
                None
            }
        }
    }

    /// Returns the form in which a file is needed.
    fn request_for(&self, reader: FileReader<'_>) -> FileRequest {
        match reader {
            FileReader::Text => FileRequest::Text,
            FileReader::Template { .. } if self.work.has_fuel() => FileRequest::Template,
            _ if self.answering.is_some() => FileRequest::Text,
            _ => FileRequest::Existence,
        }
    }

    /// Returns how certainly a function fails for the missing file `name`.
    ///
    /// A build step can still create the file. So for lints, it is only an error in a plan, and only if the file
    /// belongs in the repository.
    fn certainty_of_missing_file(&self, reader: FileReader<'_>, name: &str) -> Certainty {
        let is_needed_by_plan = self.is_planning && reader.expects_in_repository(name);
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
    if path.marks().intersects(Marks::CONFIDENTIAL) {
        return None;
    }
    path.as_path()?.rsplit('/').next()
}

/// Returns the name of a file for messages.
pub(super) fn display_name(path: &Type) -> &str {
    match file_name(path) {
        Some(name) if !path.marks().intersects(Marks::HIDDEN) => name,
        _ => "…",
    }
}

/// Returns the reason why the file at `path` is not checked.
pub(crate) fn unchecked_file(path: &Type, problem: FileProblem) -> UncheckedValues {
    let name = file_name(path).filter(|_| !path.marks().intersects(Marks::HIDDEN));
    UncheckedValues::File { name: name.map(str::to_owned), problem }
}

pub(crate) fn is_data_file(path: &str) -> bool {
    DATA_SUFFIXES.iter().any(|suffix| path.ends_with(suffix))
}

//! Rules of the functions that read files: `file`, `fileexists` and `templatefile`.
//!
//! The content of a file never appears in a message.

use super::{Functions, Signature};
use crate::messages::{invalid_template, missing_file};
use crate::span::Span;
use crate::types::StepBudget;
use crate::types::infer::Inference;
use crate::types::marks::Marks;
use crate::types::scope::{Certainty, File, FileRequest, Problem, Reference, Scope};
use crate::types::source::infer;
use crate::types::template_file::TemplateFile;
use crate::types::value::Type;
use hcl_edit::expr::FuncCall;
use std::rc::Rc;

/// Maximum number of problems of each kind that are reported for a template.
const MAX_PROBLEMS: usize = 10;

/// Suffixes of the files whose text is read as a known value.
const DATA_FILES: [&str; 3] = [".json", ".yaml", ".yml"];

/// Extensions of keys and certificates. Each user has their own, so they are not expected in the repository.
const KEY_FILES: [&str; 4] = ["pub", "pem", "key", "crt"];

fn is_data_file(path: &str) -> bool {
    DATA_FILES.iter().any(|end| path.ends_with(end))
}

/// Returns whether the file `name` that a function reads should be part of the repository. Keys are not, and
/// neither are the files of functions such as `filemd5`, which are often archives that a build creates.
fn is_expected_in_repository(function: &str, name: &str) -> bool {
    matches!(function, "file" | "templatefile")
        && name.rsplit_once('.').is_some_and(|(_, extension)| !KEY_FILES.contains(&extension))
}

/// Scope of a template: the attributes of an object.
struct TemplateScope<'a> {
    values: &'a Type,
    functions: Option<&'static Functions>,
    budget: Option<Rc<StepBudget>>,
    /// First use of each name that is not defined.
    missing: Vec<(String, Span)>,
}

impl Scope for TemplateScope<'_> {
    fn resolve(&mut self, reference: &Reference<'_>, _: &mut Vec<Problem>) -> (Type, usize) {
        let value = self.values.field(reference.root);
        if value.is_none()
            && self.values.fields().is_some()
            && self.missing.len() < MAX_PROBLEMS
            && self.missing.iter().all(|(name, _)| name != reference.root)
        {
            self.missing.push((reference.root.to_owned(), reference.span));
        }
        (value.cloned().unwrap_or(Type::UNKNOWN), 0)
    }

    fn budget(&self) -> Option<Rc<StepBudget>> {
        self.budget.clone()
    }

    fn functions(&self) -> Option<&'static Functions> {
        self.functions
    }
}

impl Inference<'_> {
    /// Checks the file that a call reads. Returns the result if more than its type is known.
    pub(super) fn read_file(
        &mut self,
        signature: &Signature,
        call: &FuncCall,
        arguments: &[Type],
    ) -> Option<Type> {
        let (path, values) = match (signature.rule, arguments) {
            ("fileexists", [path]) => return Some(self.file_exists(path)),
            ("file", [path]) => (path, None),
            ("templatefile", [path, values]) => (path, Some(values)),
            _ => return None,
        };

        // A message about the file would reveal its secret path.
        if path.marks().has(Marks::CONFIDENTIAL) {
            return None;
        }

        let name = path.as_path()?.rsplit('/').next()?;
        let display_name = if path.marks().has(Marks::HIDDEN) { "…" } else { name };

        // The name decides, since functions such as `filemd5` share the rule of `file` but return a hash.
        let request = match signature.name {
            "file" if is_data_file(name) => FileRequest::Text,
            _ if values.is_some() && self.fuel > 0 => FileRequest::Template,
            _ => FileRequest::Existence,
        };

        match self.scope.file(path, request) {
            File::Unknown => None,
            File::Missing => {
                // A build step can still create the file. So this is only an error in a plan, and only for a
                // file that belongs in the repository.
                let certainty =
                    if self.is_planning && is_expected_in_repository(signature.name, name) {
                        Certainty::Evaluated
                    } else {
                        Certainty::Possible
                    };
                self.fail(
                    certainty,
                    missing_file::missing(self.argument_span(call, 0), display_name),
                );
                None
            }
            File::Text(text) => Some(Type::string(text).marked(Marks::OF_FILE)),
            File::Template(template) => {
                self.fuel = self.fuel.saturating_sub(template.source().len());
                let values = values?.clone().marked(path.marks());
                self.check_template(call, display_name, &template, &values)
            }
        }
    }

    /// Returns the result of `fileexists`. It is only known for a data file whose text can be read.
    fn file_exists(&mut self, path: &Type) -> Type {
        let is_read = path.as_path().is_some_and(is_data_file)
            && matches!(self.scope.file(path, FileRequest::Text), File::Text(_));
        if is_read {
            Type::bool(true).marked(Marks::DEFERRED)
        } else {
            Type::BOOL.marked(Marks::GUARD)
        }
    }

    /// Checks the template in the file `name` with the variables in `values`. Returns the result of
    /// the call, if anything is known of it.
    fn check_template(
        &mut self,
        call: &FuncCall,
        name: &str,
        template: &TemplateFile,
        values: &Type,
    ) -> Option<Type> {
        let position = |span: Span| format!("{name}:{}", template.line_and_column(span));
        let path_span = self.argument_span(call, 0);
        let variables_span = self.argument_span(call, 1);

        // The tool only renders the template once it knows the object with the variables.
        let at_most = if values.is_present() { Certainty::Always } else { Certainty::Evaluated };
        let certainty = Certainty::of(values).min(at_most);

        let tree = match &template.tree {
            Ok(tree) => tree.as_ref()?,
            Err(error) => {
                let diagnostic = invalid_template::syntax(path_span, &position(*error));
                return Some(self.fail(certainty, diagnostic));
            }
        };

        let functions = self.scope.functions();
        let mut scope =
            TemplateScope { values, functions, budget: self.budget.clone(), missing: Vec::new() };
        let inferred =
            infer(&mut scope, tree, template.source(), &|span| template.span_in_heredoc(span));

        for (_, span) in scope.missing {
            self.fail(
                certainty,
                invalid_template::missing_variable(variables_span, &position(span)),
            );
        }

        // Only the lint and the position are passed on, since a message can quote the file.
        let failures =
            inferred.problems.iter().filter(|problem| problem.certainty > Certainty::Possible);
        for problem in failures.take(MAX_PROBLEMS) {
            let lint = problem.diagnostic.lint;
            let at = position(problem.diagnostic.span);
            self.fail(
                certainty.min(problem.certainty),
                invalid_template::fails(path_span, &at, lint),
            );
        }

        // The result of a single interpolation is its value, which need not be a string.
        if template.is_one_interpolation {
            return None;
        }

        // Known text is content of the file, and its marks keep it out of messages.
        let result = match template.result() {
            known if known.text().is_some() => known.clone().marked(Marks::OF_FILE),
            unknown => unknown.clone(),
        };
        Some(result.marked(inferred.of.marks()))
    }
}

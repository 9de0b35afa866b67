//! Rules of the functions that read files: `file`, `fileexists` and `templatefile`.
//!
//! The content of a file never appears in a message.

use super::{Functions, Signature};
use crate::messages::{invalid_template, missing_file};
use crate::span::Span;
use crate::types::infer::Inference;
use crate::types::marks::Marks;
use crate::types::scope::{Certainty, File, FileRequest, Problem, Reference, Scope};
use crate::types::template_file::TemplateFile;
use crate::types::value::Type;
use crate::types::{Answering, StepBudget};
use hcl_edit::expr::FuncCall;
use std::rc::Rc;

/// Maximum number of problems of each kind that are reported for a template.
const MAX_PROBLEMS: usize = 10;

/// Suffixes of the files whose text is read as a known value.
const DATA_FILES: [&str; 4] = [".csv", ".json", ".yaml", ".yml"];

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
    is_planning: bool,
    answering: Option<Answering>,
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
        (value.cloned().unwrap_or(Type::UNKNOWN).due_to(self.values.cause), 0)
    }

    fn budget(&self) -> Option<Rc<StepBudget>> {
        self.budget.clone()
    }

    fn functions(&self) -> Option<&'static Functions> {
        self.functions
    }

    fn is_planning(&self) -> bool {
        self.is_planning
    }

    fn answering(&self) -> Option<Answering> {
        self.answering.clone()
    }
}

/// The places at which the mistakes in a template are reported.
#[derive(Clone, Copy)]
pub(crate) struct TemplateSpans {
    /// The expression that names the file.
    pub(crate) path: Span,
    /// The expression with the variables.
    pub(crate) variables: Span,
}

/// Returns the problems in the template at `path`, for something else than `templatefile` that renders it with
/// `values`. A missing file is not among them.
pub(crate) fn check_template_file(
    scope: &mut dyn Scope,
    path: &Type,
    values: &Type,
    spans: TemplateSpans,
) -> Vec<Problem> {
    let mut inference = Inference::new(scope, "", &|span| span);
    if file_name(path).is_some()
        && let File::Template(template, _) = inference.scope.file(path, FileRequest::Template)
    {
        inference.check_template(path, &template, values, spans);
    }
    inference.problems
}

/// Returns the last name of a path, unless it is unknown, or a message about the file would reveal a secret.
fn file_name(path: &Type) -> Option<&str> {
    if path.marks().has(Marks::CONFIDENTIAL) {
        return None;
    }
    path.as_path()?.rsplit('/').next()
}

/// Returns the name of a file for messages.
fn display_name(path: &Type) -> &str {
    file_name(path).filter(|_| !path.marks().has(Marks::HIDDEN)).unwrap_or("…")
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
            ("templatestring", [text, values]) => {
                let template = TemplateFile::new(Some(text.as_str()?.into()));
                let name = Type::string("template").marked(text.marks());
                return self.check_template(&name, &template, values, self.template_spans(call));
            }
            _ => return None,
        };

        let name = file_name(path)?;

        // The name decides, since functions such as `filemd5` share the rule of `file` but return a hash.
        let request = match signature.name {
            "file" if is_data_file(name) => FileRequest::Text,
            _ if values.is_some() && self.fuel > 0 => FileRequest::Template,
            _ if self.answering.is_some() => FileRequest::Text,
            _ => FileRequest::Existence,
        };

        match self.scope.file(path, request) {
            File::Unknown => None,
            File::Missing => {
                // A build step can still create the file. So this is only an error in a plan, and only for a
                // file that belongs in the repository.
                let certainty = if self.answering.is_some()
                    || (self.is_planning && is_expected_in_repository(signature.name, name))
                {
                    Certainty::Evaluated
                } else {
                    Certainty::Possible
                };
                let span = self.argument_span(call, 0);
                self.fail(certainty, missing_file::missing(span, display_name(path)));
                None
            }
            File::Text(text, marks) => {
                self.budget.iter().for_each(|budget| {
                    budget.allow_for_file(path.text().unwrap_or(name), text.len());
                });
                match signature.name.strip_prefix("file")? {
                    "" => Some(Type::string(text).marked(marks)),
                    hash => Some(super::hashes::digest(hash, &text)?.marked(marks)),
                }
            }
            File::Template(template, marks) => {
                // Known text is content of the file, and its marks keep it out of messages.
                let result =
                    self.check_template(path, &template, values?, self.template_spans(call))?;
                let marks = marks.when(result.is_present());
                Some(result.marked(marks))
            }
        }
    }

    fn template_spans(&self, call: &FuncCall) -> TemplateSpans {
        TemplateSpans { path: self.argument_span(call, 0), variables: self.argument_span(call, 1) }
    }

    /// Returns the result of `fileexists`. A build can create a file, so lints only know it for data that can be read.
    fn file_exists(&mut self, path: &Type) -> Type {
        let is_wanted =
            path.as_path().is_some_and(|path| is_data_file(path) || self.answering.is_some());
        match is_wanted.then(|| self.scope.file(path, FileRequest::Text)) {
            Some(File::Text(..)) => Type::bool(true).marked(Marks::DEFERRED),
            Some(File::Missing) if self.answering.is_some() => Type::bool(false),
            _ => Type::BOOL.marked(Marks::GUARD),
        }
    }

    /// Checks the template at `path` with the variables in `values`. Returns the rendered text, if anything is
    /// known of it.
    fn check_template(
        &mut self,
        path: &Type,
        template: &TemplateFile,
        values: &Type,
        spans: TemplateSpans,
    ) -> Option<Type> {
        self.fuel = self.fuel.saturating_sub(template.source().len());
        let values = &values.clone().marked(path.marks());
        let position =
            |span: Span| format!("{}:{}", display_name(path), template.line_and_column(span));

        // The tool only renders the template once it knows the object with the variables.
        let at_most = if values.is_present() { Certainty::Always } else { Certainty::Evaluated };
        let certainty = Certainty::of(values).min(at_most);

        let tree = match &template.tree {
            Ok(tree) => tree.as_ref()?,
            Err(error) => {
                let diagnostic = invalid_template::syntax(spans.path, &position(*error));
                return Some(self.fail(certainty, diagnostic));
            }
        };

        let mut scope = TemplateScope {
            values,
            functions: self.scope.functions(),
            budget: self.budget.clone(),
            is_planning: self.is_planning,
            answering: self.answering.clone().map(|outer| Answering { is_secret: true, ..outer }),
            missing: Vec::new(),
        };
        let inferred = template.render(tree, &mut scope);

        for (name, span) in scope.missing {
            let diagnostic =
                invalid_template::missing_variable(spans.variables, &name, &position(span));
            self.fail(certainty, diagnostic);
        }

        // Only the lint and the position are passed on, since a message can quote the file.
        let failures =
            inferred.problems.iter().filter(|problem| problem.certainty > Certainty::Possible);
        for problem in failures.take(MAX_PROBLEMS) {
            let lint = problem.diagnostic.lint;
            let at = position(problem.diagnostic.span);
            let diagnostic = invalid_template::fails(spans.path, &at, lint);
            self.fail(certainty.min(problem.certainty), diagnostic);
        }

        // The result of a single interpolation is its value, which need not be a string.
        if template.is_one_interpolation && self.answering.is_none() {
            return None;
        }

        let is_secret = (values.all_marks() | path.marks()).has(Marks::SECRET);
        Some(if is_secret { inferred.of.hidden() } else { inferred.of })
    }
}

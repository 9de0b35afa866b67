//! Functions that read files. Nothing from a file appears in a message or in a result.

use super::Functions;
use crate::messages::{invalid_template, missing_file};
use crate::span::Span;
use crate::syntax::duplicates::ObjectKeys;
use crate::syntax::parse::expression;
use crate::syntax::template::JsonTemplate;
use crate::syntax::validator::check_value;
use crate::types::infer::Inference;
use crate::types::scope::{Certainty, File, Problem, Reference, Scope};
use crate::types::source::infer;
use crate::types::value::{Marks, Type};
use hcl_edit::expr::FuncCall;

/// Maximum number of problems of each kind that are reported for a template.
const MAX_PROBLEMS: usize = 10;

/// Scope of a template: the attributes of an object.
struct Variables<'a> {
    values: &'a Type,
    functions: Option<&'static Functions>,
    /// First use of each name that is not defined.
    missing: Vec<(String, Span)>,
}

impl Scope for Variables<'_> {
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

    fn functions(&self) -> Option<&'static Functions> {
        self.functions
    }
}

impl Inference<'_> {
    /// Checks the file that a call reads. Returns the result if it is more than the signature says.
    pub(super) fn read_file(
        &mut self,
        rule: &str,
        call: &FuncCall,
        arguments: &[Type],
    ) -> Option<Type> {
        let (path, values) = match (rule, arguments) {
            ("fileexists", _) => return Some(Type::BOOL.marked(Marks::GUARD)),
            ("file", [path]) => (path, None),
            ("templatefile", [path, values]) => (path, Some(values)),
            _ => return None,
        };
        let name = path.as_path().filter(|_| !path.marks().has(Marks::SENSITIVE))?;
        let name = name.rsplit('/').next()?;
        match self.scope.file(path, values.is_some() && self.fuel > 0) {
            File::Unknown => None,
            File::Missing => {
                self.fail(Certainty::Possible, missing_file::missing(self.argument(call, 0), name));
                None
            }
            File::Text(text) => {
                self.fuel = self.fuel.saturating_sub(text.len());
                let values = values?.clone().marked(path.marks());
                self.check_template(call, name, &text, &values)
            }
        }
    }

    fn check_template(
        &mut self,
        call: &FuncCall,
        name: &str,
        text: &str,
        values: &Type,
    ) -> Option<Type> {
        let template = JsonTemplate::of(text);
        let position = |span: Span| {
            let before = text.get(..template.range(span).start).unwrap_or(text);
            let column = before.chars().rev().take_while(|c| *c != '\n').count() + 1;
            format!("{name}:{}:{column}", before.matches('\n').count() + 1)
        };
        let (path, variables) = (self.argument(call, 0), self.argument(call, 1));
        let late = if values.is_present() { Certainty::Always } else { Certainty::Evaluated };
        let certainty = Certainty::of(values).min(late);
        let mut events = ObjectKeys::new(&template.text, &template.tokens);
        if let Some(error) = check_value(&template.text, &template.tokens, &mut events).first() {
            return Some(
                self.fail(certainty, invalid_template::syntax(path, &position(error.span))),
            );
        }
        // The result of a single interpolation is its value.
        let inside = template.interpolation().ok().map(crate::syntax::literal::span_of);
        let part = inside.unwrap_or(Span::new(0, template.text.len()));
        let source = &template.text[part.range()];
        let mut scope =
            Variables { values, functions: self.scope.functions(), missing: Vec::new() };
        let inferred =
            infer(&mut scope, &expression(source)?, source, &|it| it.shifted(part.start));
        for (_, span) in scope.missing {
            self.fail(certainty, invalid_template::missing_variable(variables, &position(span)));
        }
        let failures = inferred.problems.iter().filter(|it| it.certainty > Certainty::Possible);
        for problem in failures.take(MAX_PROBLEMS) {
            let (lint, at) = (problem.diagnostic.lint, position(problem.diagnostic.span));
            self.fail(certainty.min(problem.certainty), invalid_template::fails(path, &at, lint));
        }
        inside.is_none().then(|| Type::STRING.marked(inferred.of.marks()))
    }
}

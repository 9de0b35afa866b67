//! The scope in which the expressions of a module are inferred. It supplies names, functions and files.

use super::context::Section;
use super::directories::absolute_path;
use super::evaluator::Evaluator;
use super::fileset::evaluate_fileset;
use super::read_files::find_file;
use super::references::resolve_reference;
use super::{EXPERIMENTAL_FUNCTIONS, FUNCTIONS};
use crate::diagnostic::omission::UncheckedValues;
use crate::span::Span;
use crate::syntax::fingerprint::Fingerprint;
use crate::terraform::providers::Providers;
use crate::terraform::tool::Toolchain;
use crate::terraform::tool::features::{MARKED_CONDITIONALS, MARKED_KNOWN_CONDITIONALS};
use crate::terraform::{identifiers, providers};
use crate::types::{
    Answering, File, FileRequest, Functions, Problem, Reference, Scope, Step, StepBudget, Type,
};
use hcl_edit::expr::{Expression, FuncCall};
use std::rc::Rc;

impl Scope for Evaluator<'_> {
    fn resolve(&mut self, reference: &Reference<'_>, problems: &mut Vec<Problem>) -> (Type, usize) {
        self.reference_counts.total += 1;
        resolve_reference(self, reference, problems)
    }

    fn budget(&self) -> Option<Rc<StepBudget>> {
        Some(Rc::clone(&self.values.budget))
    }

    fn functions(&self) -> Option<&'static Functions> {
        Some(if self.facts.sources.has_experiments() {
            &EXPERIMENTAL_FUNCTIONS
        } else {
            &FUNCTIONS
        })
    }

    fn check_unknown_call(
        &mut self,
        call: &FuncCall,
        name: Span,
        arguments: &[(Type, Span)],
        problems: &mut Vec<Problem>,
    ) -> Option<Type> {
        let mut providers = Providers::new(self.facts.module, self.facts.files);
        providers::check_call(&mut providers, call, name, arguments, problems, self.omissions())
    }

    fn evaluate_call(&mut self, call: &FuncCall, arguments: &[Type]) -> Option<Type> {
        match (call.name.name.as_str(), arguments) {
            ("fileset", [directory, pattern]) => evaluate_fileset(self, directory, pattern),
            ("abspath", [path]) => Some(absolute_path(self, path.as_str()?)?.marked(path.marks())),
            _ => None,
        }
    }

    fn file(&mut self, path: &Type, request: FileRequest) -> File {
        let file = find_file(self, path, request).unwrap_or(File::Unknown);
        if matches!(&file, File::Template(template, _) if template.is_unread()) {
            self.omit(UncheckedValues::UnreadableTemplate);
        }
        file
    }

    fn record_omission(&mut self, reason: UncheckedValues) {
        self.omit(reason);
    }

    fn is_never_empty(&self, root: &str, steps: &[Step<'_>]) -> bool {
        identifiers::is_always_set(root, steps)
    }

    fn known_string_pattern(&self, expression: &Expression) -> Option<&'static str> {
        identifiers::form_of(expression)
    }

    fn marks_conditionals(&self, is_condition_known: bool) -> bool {
        let since =
            if is_condition_known { MARKED_KNOWN_CONDITIONALS } else { MARKED_CONDITIONALS };
        !Toolchain::of(self.facts.module, self.facts.files).is_before(since)
    }

    fn is_planning(&self) -> bool {
        self.walk.has_inputs()
    }

    fn witness(&self) -> Option<&[(Fingerprint, bool)]> {
        self.values.witness.as_deref()
    }

    fn is_after_apply(&self) -> bool {
        self.values.is_answering() || self.values.witness.is_some()
    }

    fn answering(&self) -> Option<Answering> {
        let causes = self.values.causes.clone()?;
        let Some(owner) = self.owner else {
            return Some(Answering {
                causes,
                place: "the expression".to_owned(),
                is_secret: false,
            });
        };

        let is_secret = self.facts.is_confidential[owner.file]
            || self.facts.secrets.contains(&owner.id)
            || self.walk.is_at_secret();
        Some(Answering { causes, place: self.facts.name_of(owner), is_secret })
    }

    fn observe(&mut self, span: Span, value: &Type) {
        if self.context.section != Section::Addresses {
            self.walk.observe(self.file, span, value);
        }
    }
}

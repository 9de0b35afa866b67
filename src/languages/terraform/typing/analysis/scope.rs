//! The scope in which the expressions of a module are inferred. It supplies names, functions and files.
//!
//! Two special evaluations change how expressions are inferred:
//!
//! - A *question* asks for one value, as `rf eval local.name` does. Its answer explains each unknown part.
//! - A witness sets just enough inputs for some code to run, such as `var.on = true` for `count = var.on ? 1 : 0`,
//!   and leaves all other inputs unknown.

use super::context::BlockSection;
use super::evaluator::BlockEvaluator;
use super::functions::{EXPERIMENTAL_FUNCTIONS, FUNCTIONS};
use crate::diagnostic::omission::UncheckedValues;
use crate::languages::terraform::constructs::identifiers;
use crate::languages::terraform::model::ReferencedAddress;
use crate::languages::terraform::providers;
use crate::languages::terraform::providers::ModuleProviders;
use crate::languages::terraform::tool::Toolchain;
use crate::languages::terraform::tool::features::{
    MARKED_CONDITIONALS, MARKED_KNOWN_CONDITIONALS, SHORT_CIRCUIT, STRICT_JSON_KEYS,
    function_releases,
};
use crate::languages::terraform::typing::file_access::directories::absolute_path;
use crate::languages::terraform::typing::file_access::fileset::evaluate_fileset;
use crate::languages::terraform::typing::file_access::read_files::find_file;
use crate::languages::terraform::typing::references::resolution::resolve_reference;
use crate::semantic::types::{
    AnswerSettings, EagerOperands, FileLookup, FileRequest, FunctionTable, InferenceScope,
    ResolvedSymbol, StepBudget, TraversalStep, Type, TypeProblem, ValueReference, Witness,
};
use crate::span::Span;
use crate::syntax::parse::builtin_name;
use crate::syntax::reach::visit_parts;
use hcl_edit::expr::{Expression, FuncCall};
use std::rc::Rc;

impl InferenceScope for BlockEvaluator<'_> {
    fn resolve(
        &mut self,
        reference: &ValueReference<'_>,
        problems: &mut Vec<TypeProblem>,
    ) -> ResolvedSymbol {
        self.reference_counts.total += 1;
        resolve_reference(self, reference, problems)
    }

    fn budget(&self) -> Option<Rc<StepBudget>> {
        Some(Rc::clone(&self.values.budget))
    }

    fn functions(&self) -> Option<&'static FunctionTable> {
        Some(if self.facts.sources.has_experiments() {
            &EXPERIMENTAL_FUNCTIONS
        } else {
            &FUNCTIONS
        })
    }

    fn is_function_too_new(&self, name: &str) -> bool {
        let Some(since) = function_releases(name) else { return false };
        let toolchain = Toolchain::of(self.facts.module, self.facts.files);
        toolchain.has_known_limit() && toolchain.lacks(since)
    }

    fn check_unknown_call(
        &mut self,
        call: &FuncCall,
        name: Span,
        arguments: &[(Type, Span)],
        problems: &mut Vec<TypeProblem>,
    ) -> Option<Type> {
        let mut providers = ModuleProviders::new(self.facts.module, self.facts.files);
        providers::check_provider_call(
            &mut providers,
            call,
            name,
            arguments,
            problems,
            self.omissions(),
        )
    }

    fn evaluate_call(&mut self, call: &FuncCall, arguments: &[Type]) -> Option<Type> {
        match (builtin_name(call)?, arguments) {
            ("fileset", [directory, pattern]) => evaluate_fileset(self, directory, pattern),
            ("abspath", [path]) => {
                let absolute = absolute_path(self, path.as_str()?)?;
                Some(absolute.marked(path.marks()))
            }
            _ => None,
        }
    }

    fn file(&mut self, path: &Type, request: FileRequest) -> FileLookup {
        find_file(self, path, request).unwrap_or(FileLookup::Unknown)
    }

    fn name_of_read_file(&self, is_wanted: &dyn Fn(&str) -> bool) -> Option<String> {
        let files = self.facts.files;
        files
            .name_of_file_with_text(&self.read_data_files, is_wanted)
            .or_else(|| files.name_of_file_with_text(&self.walk.read_files(), is_wanted))
    }

    fn record_omission(&mut self, reason: UncheckedValues) {
        self.omit(reason);
    }

    fn is_never_empty(&self, root: &str, steps: &[TraversalStep<'_>]) -> bool {
        identifiers::is_always_set(root, steps)
    }

    fn known_string_pattern(&self, expression: &Expression) -> Option<&'static str> {
        identifiers::partial_arn_text(expression)
    }

    fn marks_conditionals(&self, is_condition_known: bool) -> bool {
        let first_release =
            if is_condition_known { MARKED_KNOWN_CONDITIONALS } else { MARKED_CONDITIONALS };
        !Toolchain::of(self.facts.module, self.facts.files).is_before(first_release)
    }

    fn may_lack_instance(&self, expression: &Expression) -> bool {
        let mut reads_repeated_block = false;
        visit_parts(expression, &mut |part, _| {
            let address = part.as_traversal().and_then(ReferencedAddress::of_traversal);
            let block = address.and_then(|address| self.referenced(address));
            reads_repeated_block |= block.is_some_and(|block| block.repetition.is_some());
        });
        reads_repeated_block
    }

    fn local_definition(&self, name: &str) -> Option<Expression> {
        self.facts.sources.local_definition(name)
    }

    fn missing_short_circuit(&self) -> Option<EagerOperands> {
        let toolchain = Toolchain::of(self.facts.module, self.facts.files);
        if !toolchain.lacks(SHORT_CIRCUIT) || !toolchain.has_known_limit() {
            return None;
        }

        let tool = toolchain.tool();
        Some(EagerOperands::Before(format!("{tool} {}", SHORT_CIRCUIT.for_tool(tool)?)))
    }

    fn rejects_conflicting_keys(&self) -> bool {
        !Toolchain::of(self.facts.module, self.facts.files).is_before(STRICT_JSON_KEYS)
    }

    fn is_planning(&self) -> bool {
        self.walk.has_inputs()
    }

    fn witness(&self) -> &Witness {
        &self.values.witness
    }

    fn is_after_apply(&self) -> bool {
        self.values.is_for_question() || self.values.witness.exists()
    }

    fn answering(&self) -> Option<AnswerSettings> {
        let causes = self.values.causes.clone()?;
        let Some(owner) = self.owner else {
            return Some(AnswerSettings { causes, place: None, is_secret: false });
        };

        let is_secret = self.facts.confidential_files[owner.file]
            || self.facts.secrets.contains_key(&owner.id)
            || self.walk.is_at_secret();
        Some(AnswerSettings { causes, place: Some(self.facts.name_of(owner)), is_secret })
    }

    fn observe(&mut self, span: Span, value: &Type) {
        if self.context.section != BlockSection::Addresses {
            let file = self.current_file();
            self.walk.observe(file, span, value);
        }
    }
}

//! The scope through which inference asks a [`TableChecker`] for names, functions and files.

use super::{NameMention, TableChecker, TableItem};
use crate::db::EntryKind;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::name_remedies::{ESCAPE_HELP, starts_interpolation};
use crate::diagnostic::omission::{OmissionKind, UncheckedValues};
use crate::messages::unknown_symbol;
use crate::semantic::types::{
    Certainty, EagerOperands, FileLookup, FileRequest, FunctionTable, InferenceScope, Marks,
    ObjectField, ResolvedSymbol, StepBudget, Type, TypeProblem, ValueReference, unchecked_file,
};
use crate::span::Span;
use crate::suggest::did_you_mean;
use hcl_edit::expr::{Expression, FuncCall};
use std::rc::Rc;

/// The scope of the value of an attribute.
pub(super) struct CheckerScope<'c, 'a> {
    pub(super) checker: &'c mut TableChecker<'a>,
    pub(super) attribute: TableItem<'a>,
}

impl InferenceScope for CheckerScope<'_, '_> {
    fn resolve(
        &mut self,
        reference: &ValueReference<'_>,
        problems: &mut Vec<TypeProblem>,
    ) -> ResolvedSymbol {
        if self.is_iterator(reference.root) {
            return ResolvedSymbol::root(uniform_object(&["key", "value"], &Type::UNKNOWN));
        }

        let tool = self.checker.tool;
        if let Some(resolved) =
            tool.rules.resolve(self.checker, self.attribute, reference, problems)
        {
            return resolved;
        }
        if let Some(kind) = tool.kind_with_root(reference.root).or_else(|| tool.bare_kind()) {
            return self.checker.resolve(kind, self.attribute, reference, problems);
        }

        // In JSON, a `dynamic` block in the body of a plugin looks like a value.
        if !self.attribute.node.is_json() {
            problems.push(failure(self.unknown_root(reference)));
        }
        ResolvedSymbol::UNKNOWN
    }

    fn budget(&self) -> Option<Rc<StepBudget>> {
        Some(Rc::clone(&self.checker.inference.step_budget))
    }

    fn functions(&self) -> Option<&'static FunctionTable> {
        Some(self.checker.tool.functions)
    }

    fn local_definition(&self, name: &str) -> Option<Expression> {
        self.checker.unit.local_definition(name)
    }

    fn missing_short_circuit(&self) -> Option<EagerOperands> {
        let tool = self.checker.tool;
        (!tool.rules.short_circuits()).then(|| EagerOperands::InTool(tool.family.name().to_owned()))
    }

    fn intercept_call(
        &mut self,
        expression: &FuncCall,
        span: Span,
        problems: &mut Vec<TypeProblem>,
    ) -> bool {
        let call = AttributeCall { expression, span, attribute: self.attribute };
        self.checker.tool.rules.check_function_call(self.checker, call, problems)
    }

    fn file(&mut self, path_value: &Type, request: FileRequest) -> FileLookup {
        let files = self.checker.files;
        let Some(path) = path_value.as_str() else { return FileLookup::Unknown };
        let Some(base) = self.checker.tool.rules.file_base_directory(self.attribute) else {
            return FileLookup::Unknown;
        };

        // The home directory differs between machines.
        if path.starts_with('~') {
            return FileLookup::Unknown;
        }

        match files.locate(base, path.as_ref()) {
            None if files.why_created_locally(base, path.as_ref()).is_some() => FileLookup::Unknown,
            None if files.is_in_missing_submodule(base, path.as_ref()) => FileLookup::Unknown,
            None => FileLookup::Missing,
            Some((path, EntryKind::File)) if request == FileRequest::Template => {
                FileLookup::Template(files.get(&path), Marks::OF_FILE)
            }
            Some((path, EntryKind::File)) if request == FileRequest::Text => {
                if files.has_other_encoding(&path) {
                    return FileLookup::NotUtf8;
                }
                if let Some(problem) = files.why_unread(&path, FileLookup::MAX_TEXT_SIZE) {
                    self.record_omission(unchecked_file(path_value, problem));
                    return FileLookup::Unknown;
                }
                FileLookup::Text(files.text(&path).unwrap_or_default(), Marks::OF_FILE)
            }
            Some(_) => FileLookup::Unknown,
        }
    }

    fn record_omission(&mut self, reason: UncheckedValues) {
        self.checker.omissions.add(OmissionKind::Values, reason, None);
    }

    fn observe(&mut self, span: Span, value: &Type) {
        self.checker.inference.expression_types.record(self.attribute.file, span, value);
    }
}

impl CheckerScope<'_, '_> {
    /// Checks whether `name` is the element of a `dynamic` block around the attribute.
    fn is_iterator(&self, name: &str) -> bool {
        // The collection of a `dynamic` block cannot use its own elements.
        let is_collection = self.attribute.name() == "for_each" && self.attribute.is_in("dynamic");

        // Skip the attribute itself, and for a collection also its `dynamic` block.
        let mut blocks = self.attribute.ancestors().skip(if is_collection { 2 } else { 1 });
        blocks.any(|block| block.iterator.as_deref() == Some(name))
    }

    /// Returns the diagnostic for a reference that starts with an unknown word, such as `vars.region`.
    fn unknown_root(&mut self, reference: &ValueReference<'_>) -> Diagnostic {
        let kinds = self.checker.tool.kinds;

        // The reference may mean a `region` of any kind.
        let name = reference.name(0).unwrap_or(reference.root);
        let intended =
            kinds.iter().map(|kind| NameMention::new(kind, name, self.attribute, reference.span));
        self.checker.intended_names.extend(intended);

        let roots = kinds.iter().filter_map(|kind| kind.root());
        let suggestion = self.checker.similar_name_budget.similar_name(reference.root, roots);
        let diagnostic =
            unknown_symbol::unknown(reference.span, "name", reference.root, suggestion);
        if suggestion.is_some() {
            return diagnostic;
        }
        self.explain_root(diagnostic, reference)
    }

    /// Adds the remedy for an unknown first name that is not a typo.
    fn explain_root(&self, diagnostic: Diagnostic, reference: &ValueReference<'_>) -> Diagnostic {
        let ValueReference { root, span, .. } = *reference;
        let tool = self.checker.tool;

        // `region` for `local.region`
        let mut kinds =
            tool.kinds.iter().filter(|kind| !self.checker.names.find(kind, root).is_empty());
        if let Some(prefix) = kinds.find_map(|kind| kind.root()) {
            return diagnostic.help(did_you_mean(&format!("{prefix}.{root}")));
        }

        // A call without its parentheses. A short name such as `max` is more likely meant for a shell.
        if tool.functions.get(root).is_some_and(|function| {
            function.parameters.is_empty() || (function.min_arguments == 0 && root.contains('_'))
        }) {
            return diagnostic.help(did_you_mean(&format!("{root}()")));
        }

        let text = self.attribute.node.document().text();
        if reference.steps.is_empty() {
            return diagnostic.with_word_remedy(root, text, span);
        }

        // The `contents` of a `generate` block are code for Terraform.
        let escape = starts_interpolation(text, span).then(|| ESCAPE_HELP.to_owned());
        if self.attribute.name() == "contents" && escape.is_some() {
            return diagnostic.help_if_any(escape);
        }

        // Of Terraform's paths, only that of the module has one counterpart.
        let replaced = (reference.name(0) == Some("module")).then(|| reference.span_to(1));
        diagnostic.help_if_any(escape).with_name_remedy(
            &format!("{}-root", tool.name),
            root,
            replaced,
        )
    }
}

/// A call of a function.
#[derive(Clone, Copy)]
pub(crate) struct AttributeCall<'e, 'a> {
    pub(crate) expression: &'e FuncCall,
    pub(crate) span: Span,
    /// The attribute whose value contains it.
    pub(crate) attribute: TableItem<'a>,
}

impl<'e> AttributeCall<'e, '_> {
    pub(crate) fn function(self) -> &'e str {
        self.expression.name.name.as_str()
    }
}

/// Returns a problem that `try` catches.
pub(crate) fn failure(diagnostic: Diagnostic) -> TypeProblem {
    TypeProblem::failure(Certainty::Always, diagnostic)
}

/// Returns the type of an object whose attributes all have the same type.
pub(crate) fn uniform_object(names: &[&str], attribute_type: &Type) -> Type {
    Type::object(names.iter().map(|name| ObjectField::new(*name, attribute_type.clone())))
}

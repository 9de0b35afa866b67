//! Resolves references such as `var.region` to their definitions, and records them as uses.

use super::{
    NameMention, ReferenceForm, TableChecker, TableItem, ToolNameKind, failure, last_part,
};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::name_remedies::name_remedy;
use crate::messages::{non_constant_value, unknown_symbol};
use crate::semantic::types::{ResolvedSymbol, StepAccess, Type, TypeProblem, ValueReference};
use crate::span::Span;
use crate::suggest::did_you_mean;

impl<'a> TableChecker<'a> {
    /// Resolves a reference to a name of this kind, like [`crate::semantic::types::InferenceScope::resolve`].
    pub(crate) fn resolve(
        &mut self,
        kind: &'static ToolNameKind,
        attribute: TableItem<'a>,
        reference: &ValueReference<'_>,
        problems: &mut Vec<TypeProblem>,
    ) -> ResolvedSymbol {
        let Some(ReferencedName { name, span, steps }) = ReferencedName::read(kind, reference)
        else {
            self.names.add_computed(kind, attribute.file, reference.span);
            return ResolvedSymbol::UNKNOWN;
        };

        if let Some(diagnostic) = self.add_use(kind, &name, attribute, span) {
            problems.push(failure(diagnostic));
        }
        let Some(id) = self.definition(kind, &name, attribute.file) else {
            return ResolvedSymbol::new(Type::UNKNOWN, steps);
        };

        // A validation refers to its own variable, which is not a cycle.
        if kind.is_value && !attribute.is_in("validation") {
            self.add_dependency(attribute, id, reference.span_to(steps));
        }
        ResolvedSymbol::new(self.type_of_definition(id), steps)
    }

    /// Reports a reference in a default that has to be constant.
    pub(crate) fn resolve_in_default(
        &mut self,
        default: TableItem<'a>,
        reference: &ValueReference<'_>,
        problems: &mut Vec<TypeProblem>,
    ) -> ResolvedSymbol {
        let diagnostic = non_constant_value::reference(reference.span_to(1), default.name());
        problems.push(failure(diagnostic));

        // Record the use anyway, so that the name is not also reported as unused.
        if let Some(kind) = self.tool.kind_with_root(reference.root)
            && let Some(step) = named_step(reference, 0)
        {
            self.names.uses.push(NameMention::new(kind, step.name, default, step.span));
        }
        ResolvedSymbol::UNKNOWN
    }

    /// Records that the definition around `item` needs the definition `id`.
    pub(crate) fn add_dependency(&mut self, item: TableItem<'_>, id: usize, span: Span) {
        self.dependencies.add_edge(item, id, span);
    }

    /// Records a use of a name. Returns a diagnostic if nothing defines it.
    pub(crate) fn add_use(
        &mut self,
        kind: &'static ToolNameKind,
        name: &str,
        item: TableItem<'a>,
        span: Span,
    ) -> Option<Diagnostic> {
        self.names.uses.push(NameMention::new(kind, name, item, span));

        let may_be_defined = !self.names.find(kind, name).is_empty()
            || !self.unit.is_complete
            || self.tool.rules.is_defined_elsewhere(item, kind, name, self.files);
        if may_be_defined {
            return None;
        }

        // The name that is probably meant must not also be reported as unused.
        let suggestion = self.similar_name_budget.similar_name(name, self.names.defined(kind));
        if let Some(suggestion) = suggestion {
            self.intended_names.push(NameMention::new(kind, suggestion, item, span));
        }
        let diagnostic = unknown_name(item, span, kind.noun, name, suggestion);
        if suggestion.is_some() {
            return Some(diagnostic);
        }
        Some(diagnostic.help_if_any(self.help_without_typo(kind, name)))
    }

    /// Returns the help for an undefined `name` that is not similar to a defined one.
    fn help_without_typo(&self, kind: &ToolNameKind, name: &str) -> Option<String> {
        // `docker.web` for `web`, which lacks the type.
        let label = name.rsplit('.').next()?;
        let has_label =
            |defined: &&str| defined.split_once('.').is_some_and(|(_, own)| own == label);
        if !self.similar_name_budget.is_spent()
            && let Some(defined) = self.names.defined(kind).filter(has_label).min()
        {
            return Some(did_you_mean(defined));
        }

        name_remedy(&format!("{}-{}", self.tool.name, kind.root()?), name)
    }
}

/// The name that a reference starts with, such as `http.ip` in `data.http.ip.body`.
struct ReferencedName {
    name: String,
    /// The span of its last part.
    span: Span,
    /// The number of steps of the reference that belong to the name.
    steps: usize,
}

impl ReferencedName {
    /// Reads a name of this kind. Returns `None` if a part is missing or computed, as in `var[key]`.
    fn read(kind: &ToolNameKind, reference: &ValueReference<'_>) -> Option<Self> {
        if kind.reference == ReferenceForm::Bare {
            return Some(Self { name: reference.root.to_owned(), span: reference.span, steps: 0 });
        }

        let steps = kind.part_count();
        let mut parts = Vec::with_capacity(steps);
        for index in 0..steps {
            parts.push(named_step(reference, index)?.name);
        }
        Some(Self { name: parts.join("."), span: reference.steps[steps - 1].span, steps })
    }
}

/// Returns the diagnostic for a name in `item` that is not defined. It has a fix if the name is written out.
pub(crate) fn unknown_name(
    item: TableItem<'_>,
    span: Span,
    noun: &str,
    name: &str,
    suggestion: Option<&str>,
) -> Diagnostic {
    unknown_name_in(item.node.text(span), span, noun, name, suggestion)
}

/// Like [`unknown_name`], given the `code` at `span`.
pub(crate) fn unknown_name_in(
    code: &str,
    span: Span,
    noun: &str,
    name: &str,
    suggestion: Option<&str>,
) -> Diagnostic {
    // A fix cannot replace a name with several parts, since only the span of the last part is known.
    let name_span = if name.contains('.') { None } else { last_part(code, span, name) };

    let is_identifier = |name| hcl_edit::Ident::try_new(name).is_ok();
    match name_span {
        Some(name_span) if suggestion.is_some_and(is_identifier) => {
            unknown_symbol::unknown(name_span, noun, name, suggestion)
        }
        _ => unknown_symbol::unknown_without_fix(name_span.unwrap_or(span), noun, name, suggestion),
    }
}

/// A step of a reference that selects something by its name.
#[derive(Clone, Copy)]
pub(crate) struct NamedStep<'r> {
    pub(crate) name: &'r str,
    pub(crate) span: Span,
}

/// Returns a step of a reference, if it is an attribute or a quoted index.
pub(crate) fn named_step<'r>(
    reference: &ValueReference<'r>,
    index: usize,
) -> Option<NamedStep<'r>> {
    let step = reference.steps.get(index)?;
    let name = match step.access {
        StepAccess::Attribute(name) => name,
        StepAccess::Index(key) => key.as_str()?,
        _ => return None,
    };
    Some(NamedStep { name, span: step.span })
}

/// Checks whether the step of a reference with this index can be applied to a value. A missing step fits any value.
pub(crate) fn fits_step(value: &Type, reference: &ValueReference<'_>, index: usize) -> bool {
    match reference.steps.get(index).map(|step| step.access) {
        Some(StepAccess::Attribute(_)) => !value.is_primitive() && !value.is_sequence(),
        Some(StepAccess::Index(_) | StepAccess::LegacyIndex(_)) => !value.is_primitive(),
        Some(StepAccess::Splat | StepAccess::LegacySplat) | None => true,
    }
}

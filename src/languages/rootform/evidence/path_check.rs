//! Checks a path in a rule against the schemas of the type that the rule matches.
//!
//! ```hcl
//! match {
//!   type  = "aws_s3_bucket"
//!   where = source.buckt == "logs" # `aws_s3_bucket` has no attribute `buckt`
//! }
//! ```
//!
//! A schema that rejects a path raises an *objection*. The objection is only *certain* if the schema can speak for the
//! version of the provider that the dialect uses. A schema of an older major version is *outdated*, and is only
//! trusted to find misspellings.

use super::check::EvidenceContext;
use super::providers::TypeDefinition;
use super::steps::{InvalidStep, StepFault, ValueAtPath, follow};
use super::usage_check::check_usage;
use super::{PathRead, PathUsage};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, apply_within};
use crate::diagnostic::omission::SchemaLabel;
use crate::languages::rootform::value::attribute_path_fault;
use crate::messages::{unknown_path, wrong_path_type};
use crate::providers::{
    ChangeableRule, DefinitionKind, Flags, ProviderSchema, SchemaMember, VersionFit,
};
use crate::span::Span;
use crate::suggest::similar_name;
use std::mem::discriminant;
use std::slice;

/// The result for a path that a schema rejects.
pub(super) enum PathObjection {
    /// The path is wrong in the version of the provider in use.
    Certain(Box<Diagnostic>),
    /// The version of the provider in use may accept the path, although our schema does not.
    Doubtful,
}

/// Checks a path against the `definitions` of its type. It is enough if one provider accepts the path.
pub(super) fn check_path(
    context: &EvidenceContext<'_>,
    read: &PathRead,
    definitions: &[TypeDefinition<'_>],
) -> Option<PathObjection> {
    if let Some(diagnostic) = check_needless_root(context, read, definitions) {
        return Some(PathObjection::Certain(Box::new(diagnostic)));
    }

    let path = context.evidence.text(read.path);
    let mut combined = None;
    for TypeDefinition { provider, schema } in definitions {
        // Without an objection, this provider accepts the path.
        let objection = PathChecker { context, read, path, provider }.check(schema)?;

        // The first diagnostic is reported, unless any provider is in doubt.
        if combined.is_none() || matches!(objection, PathObjection::Doubtful) {
            combined = Some(objection);
        }
    }
    combined
}

/// Reports an item that starts like a path in an expression: `attributes = ["source.id"]`.
fn check_needless_root(
    context: &EvidenceContext<'_>,
    read: &PathRead,
    definitions: &[TypeDefinition<'_>],
) -> Option<Diagnostic> {
    if !read.is_list_item() {
        return None;
    }

    let path = context.evidence.text(read.path);
    let prefix = ["source.", "target."].into_iter().find(|prefix| path.starts_with(prefix))?;
    let root = prefix.trim_end_matches('.');

    // The type may have an attribute with this name.
    if definitions.iter().any(|definition| definition.schema.get(root).is_some()) {
        return None;
    }
    // The syntax of a path in a string is reported by another lint.
    if attribute_path_fault(path).is_some() {
        return None;
    }

    let removal = context.span_of_part(read.path, 0..prefix.len()).map(Edit::delete);
    let edits = removal.filter(|edit| !creates_duplicate(context, read, edit)).map(|edit| [edit]);
    Some(unknown_path::needless_root(read.path.span, root).fix_from_help(edits))
}

/// Checks whether `edit` makes an item of `attributes` equal to another item, which is an error.
fn creates_duplicate(context: &EvidenceContext<'_>, read: &PathRead, edit: &Edit) -> bool {
    if !read.is_list_item() {
        return false;
    }

    let evidence = context.evidence;
    let fixed_path = apply_within(evidence.text(read.path), read.path.span, slice::from_ref(edit));

    evidence.reads.iter().any(|other| {
        let is_in_same_list = other.matched_type == read.matched_type
            && other.is_list_item()
            && discriminant(&other.usage) == discriminant(&read.usage);
        is_in_same_list && fixed_path.as_deref() == Some(evidence.text(other.path))
    })
}

/// Checks one path against the schema of one provider.
struct PathChecker<'a, 'c> {
    context: &'a EvidenceContext<'c>,
    read: &'a PathRead,
    /// The steps of `read`.
    path: &'a str,
    provider: &'a ProviderSchema,
}

impl PathChecker<'_, '_> {
    fn check(&self, type_schema: &SchemaMember) -> Option<PathObjection> {
        let configuration;
        let start = if matches!(self.read.usage, PathUsage::ProviderVia) {
            // via = provider.region
            // The configuration of a provider is its only definition without a name.
            configuration = self.provider.get(DefinitionKind::Configuration, "")?;
            &configuration
        } else {
            type_schema
        };

        match follow(start, self.path) {
            Ok(value) => self.check_value(start, value),
            Err(step) => self.check_invalid_step(&step),
        }
    }

    /// Checks the value at the end of a path that exists in `start`.
    fn check_value(&self, start: &SchemaMember, value: ValueAtPath<'_>) -> Option<PathObjection> {
        let Some(diagnostic) = check_usage(self.context, self.read, start, value) else {
            return self.check_literal(value);
        };

        if self.is_outdated() {
            return Some(PathObjection::Doubtful);
        }
        let note = self.context.providers.note_on_release(self.context.type_name(self.read));
        self.certain_objection(
            diagnostic.with_note(note),
            wrong_path_type::CODE,
            &self.provider.label,
        )
    }

    /// Checks that the provider allows a value which satisfies a comparison with a literal.
    fn check_literal(&self, value: ValueAtPath<'_>) -> Option<PathObjection> {
        let comparison = self.read.comparison.as_ref()?;
        let conflict = comparison.conflict_with(value.member)?;

        let may_be_allowed_now = conflict.may_be_new_value && self.may_allow_more_values();
        if may_be_allowed_now || self.is_outdated() {
            return Some(PathObjection::Doubtful);
        }

        let diagnostic = wrong_path_type::never_true(comparison.span, self.path, &conflict.allowed)
            .with_note(self.context.providers.note_on_rule(self.context.type_name(self.read)));
        self.certain_objection(diagnostic, wrong_path_type::CODE, &self.provider.label_of_rules())
    }

    /// Checks whether the version in use may allow values at the path that the schema does not list.
    fn may_allow_more_values(&self) -> bool {
        if self.provider.fit_of_rules() != VersionFit::Uncertain {
            return false;
        }
        !self.provider.is_stable(ChangeableRule::Values, self.kind(), &self.schema_path(self.path))
    }

    /// Checks a step that the value before it does not have.
    fn check_invalid_step(&self, step: &InvalidStep<'_>) -> Option<PathObjection> {
        let is_doubtful = self.may_be_valid_in_used_version(step);
        if is_doubtful && step.with_other_suffix(self.path).is_none() {
            return Some(PathObjection::Doubtful);
        }

        let diagnostic = self
            .describe_invalid_step(step)?
            .likely_mistake_if(is_doubtful)
            .with_note(self.context.providers.note_on_release(self.context.type_name(self.read)));
        self.certain_objection(diagnostic, unknown_path::CODE, &self.provider.label)
    }

    /// Checks whether the version of the provider in use may have a step that the schema lacks.
    fn may_be_valid_in_used_version(&self, step: &InvalidStep<'_>) -> bool {
        if step.is_misspelling(self.path) {
            return false;
        }
        if self.is_outdated() {
            return true;
        }

        // Within a major version, the provider may add attributes.
        matches!(step.fault(), StepFault::UnknownAttribute)
            && self.path.get(..step.range.end).is_some_and(|path| self.may_be_unlisted(path))
    }

    /// Returns the diagnostic for an invalid step.
    fn describe_invalid_step(&self, step: &InvalidStep<'_>) -> Option<Diagnostic> {
        let InvalidStep { before, range, .. } = step;
        let name = self.path.get(range.clone())?;
        let parent = self.parent_name(step);

        // A fix needs the span of the step itself.
        let step_span = self.context.span_of_part(self.read.path, range.clone());
        let span = step_span.unwrap_or(self.read.path.span);

        Some(match step.fault() {
            StepFault::IndexBeyondMax => {
                unknown_path::index_beyond_max(span, parent, before.member.max?, name)
            }
            StepFault::NeedlessIndex => {
                // At the end of a path to a map or an object, a name may be missing instead.
                let is_removable = range.end < self.path.len() || before.scalar_type().is_some();
                let removal = if is_removable { step_span } else { None };
                unknown_path::needless_index(span, parent, &before.noun(), removal)
            }
            StepFault::MissingIndex => {
                // An index only corrects the path if the elements have this attribute. If a user can write several
                // blocks, a test of the first block is not the test of any block that was probably meant.
                let is_any_block_meant =
                    before.member.max != Some(1) && !before.member.is(Flags::READ_ONLY);
                let dot = match step_span {
                    Some(Span { start, .. })
                        if before.member.get(name).is_some() && !is_any_block_meant =>
                    {
                        Some(start as usize - 1)
                    }
                    _ => None,
                };
                unknown_path::missing_index(span, parent, &before.noun(), dot)
            }
            StepFault::NoAttributes => unknown_path::no_attributes(span, parent, &before.noun()),
            StepFault::UnknownAttribute => {
                let candidates: Vec<&str> = before.attributes_similar_to(name).collect();
                let diagnostic = unknown_path::unknown(span, parent, name);
                if let Some(suggestion) = similar_name(name, &candidates) {
                    return Some(unknown_path::suggest(diagnostic, Some(suggestion), step_span));
                }

                // In `where`, `source.vcn == "shop"` may be meant to test the name of the network.
                let suggestion = step.with_other_suffix(self.path);
                let is_certain = matches!(self.read.usage, PathUsage::Via)
                    || self.read.is_list_item()
                    || suggestion.is_some_and(|shorter| name.starts_with(shorter));
                unknown_path::suggest(diagnostic, suggestion, step_span.filter(|_| is_certain))
            }
        })
    }

    /// Returns how a message refers to the value before a step.
    fn parent_name<'s>(&'s self, step: &InvalidStep<'s>) -> &'s str {
        let definition_name = &step.before.member.name;
        match self.path[..step.range.start].trim_end_matches('.') {
            // The configuration of a provider has no name.
            "" if definition_name.is_empty() => "provider",
            "" => definition_name,
            parent => parent,
        }
    }

    /// Completes a diagnostic. `via_code` is the code with which Rootform reports the problem in the `via` of a link.
    fn certain_objection(
        &self,
        mut diagnostic: Diagnostic,
        via_code: &'static str,
        label: &SchemaLabel,
    ) -> Option<PathObjection> {
        // The syntax of a path in a string is reported by another lint.
        if attribute_path_fault(self.path).is_some() {
            return None;
        }

        if matches!(self.read.usage, PathUsage::Via | PathUsage::ProviderVia) {
            diagnostic = diagnostic.code(via_code);
        }

        if let Some(fix) = &diagnostic.fix
            && fix.edits.iter().any(|edit| creates_duplicate(self.context, self.read, edit))
        {
            diagnostic.replace_fix_with_help();
        }

        let schema_label = label.to_string();
        Some(PathObjection::Certain(Box::new(unknown_path::with_schema(diagnostic, &schema_label))))
    }

    /// Checks whether the version in use may have a `path` that the schema lacks, and that the provider hasn't removed.
    fn may_be_unlisted(&self, path: &str) -> bool {
        let path = self.schema_path(path);
        self.context.providers.may_have_unlisted(self.kind(), &path)
            && self.provider.removed_member(self.kind(), &path).is_none()
    }

    fn is_outdated(&self) -> bool {
        self.context.providers.is_outdated(self.context.type_name(self.read))
    }

    fn kind(&self) -> DefinitionKind {
        self.context.evidence.matched_types[self.read.matched_type].kind
    }

    /// Returns the name of the type, followed by the attributes in `path` without their indexes.
    fn schema_path<'p>(&'p self, path: &'p str) -> Vec<&'p str> {
        let attributes = path.split(['.', '[']).filter(|part| !part.ends_with(']'));
        std::iter::once(self.context.type_name(self.read)).chain(attributes).collect()
    }
}

//! Checks the attributes and indexes after the address of a resource against its schema.
//!
//! In `aws_instance.web.root_block_device[0].iops`, the path is `.root_block_device[0].iops`.
//!
//! A *member* is an attribute or a type of nested blocks in the schema. Its *layers* are the collections around its
//! value: `root_block_device` is an object in one layer, a list.

use super::SchemaFit;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::diagnostic::name_remedies::name_remedy;
use crate::diagnostic::omission::SchemaLimit;
use crate::diagnostic::verdict::Verdict;
use crate::languages::terraform::model::Declaration;
use crate::messages::{invalid_index, unknown_attribute};
use crate::providers::{Flags, MemberBody, MemberLeaf, SchemaMember};
use crate::semantic::types::{CollectionKind, Marks, StepAccess, TraversalStep, Type};
use crate::span::Span;
use hcl_edit::expr::Expression;
use smallvec::{SmallVec, smallvec};

/// The start of a reference to a resource, such as `aws_instance.web`.
#[derive(Default)]
pub(crate) struct PathStart {
    /// Without a span, no fix wraps the reference in `tolist(…)`.
    pub(crate) span: Option<Span>,
    /// The diagnostic for a deprecated resource type, which takes the place of any for its members.
    pub(crate) deprecation: Option<Diagnostic>,
}

/// The result of following a path.
pub(crate) struct PathOutcome {
    pub(crate) end: PathEnd,
    /// The diagnostic for the first deprecated name on the path.
    pub(crate) deprecation: Option<Diagnostic>,
    /// The path up to each name that the schema cannot judge, with the reason.
    pub(crate) unchecked: Vec<(String, SchemaLimit)>,
    /// Whether the path ends at an object that has deprecated members at any depth.
    pub(crate) has_deprecated_members: bool,
}

impl PathOutcome {
    /// Returns the diagnostic for the step that the schema does not allow, if there is such a step.
    pub(crate) fn into_mistake(self) -> Option<Diagnostic> {
        match self.end {
            PathEnd::Mistake(diagnostic) | PathEnd::Failure(diagnostic) => Some(*diagnostic),
            PathEnd::Typed(_) | PathEnd::Untyped => None,
        }
    }
}

/// The verdict of the schema on a path.
pub(crate) enum PathEnd {
    /// The path is valid. The caller applies it to this type of one instance of the resource.
    Typed(Type),
    /// The path is not known to be invalid, but the type in the schema is not reliable for it.
    Untyped,
    /// A step is invalid, and Terraform finds this before it evaluates anything.
    Mistake(Box<Diagnostic>),
    /// A step is invalid, but Terraform only finds this if it evaluates the path. The path has a splat or a computed
    /// index, such as `[var.i]`, up to that step.
    Failure(Box<Diagnostic>),
}

/// The result of one step of a path.
#[expect(clippy::large_enum_variant, reason = "it is returned, and never stored")]
enum StepOutcome {
    /// The schema allows the step.
    Valid,
    /// The schema does not describe the rest of the path.
    Undescribed,
    /// The schema does not allow the step.
    Mistake(Diagnostic),
    /// The schema lacks the name in the step, but a newer version may have it.
    Unchecked,
}

/// How the key of an index is written.
#[derive(Clone, Copy, PartialEq, Eq)]
enum KeyKind {
    Literal,
    Computed,
}

/// A position in the schema of a resource.
struct SchemaCursor<'a> {
    schema_fit: &'a SchemaFit,
    resource: &'a Declaration,
    member: &'a SchemaMember,
    /// The collections around the member from which no element is selected yet, the outermost first. For a
    /// list of maps, this is `[List, Map]` at `.rules`, and `[Map]` at `.rules[0]`.
    layers: &'a [CollectionKind],
    /// The resource type and the members so far, such as `["aws_instance", "root_block_device"]`.
    path: SmallVec<[&'a str; 4]>,
    /// The span of the reference so far, if a fix can wrap it in `tolist(…)`.
    span_so_far: Option<Span>,
    /// The marks of the members so far. Each part of a sensitive member is sensitive too.
    marks: Marks,
    /// Whether the path has passed a `.*`.
    is_in_legacy_splat: bool,
    /// Whether an instance of the resource was selected by its key.
    has_instance_key: bool,
    /// Whether the path has passed a splat or a computed index.
    has_computed_step: bool,
    /// See [`PathOutcome::deprecation`].
    deprecation: Option<Diagnostic>,
    /// See [`PathOutcome::unchecked`].
    unchecked: Vec<(String, SchemaLimit)>,
}

impl SchemaFit {
    /// Follows `steps` through the schema `definition` of a resource.
    ///
    /// If the resource has `count` or `for_each`, `instances` is the kind of collection that holds its instances.
    pub(crate) fn follow_path(
        &self,
        resource: &Declaration,
        definition: &SchemaMember,
        instances: Option<CollectionKind>,
        start: PathStart,
        steps: &[TraversalStep<'_>],
    ) -> PathOutcome {
        let mut cursor = SchemaCursor {
            schema_fit: self,
            resource,
            member: definition,
            layers: instances.as_slice(),
            path: smallvec![&*definition.name],
            span_so_far: start.span,
            marks: Marks::empty(),
            is_in_legacy_splat: false,
            has_instance_key: false,
            has_computed_step: false,
            deprecation: start.deprecation,
            unchecked: Vec::new(),
        };

        let end = cursor.follow_steps(definition, steps);
        PathOutcome {
            end,
            deprecation: cursor.deprecation,
            unchecked: cursor.unchecked,
            has_deprecated_members: !cursor.member.is(Flags::DEPRECATED)
                && cursor.member.contains(Flags::DEPRECATED),
        }
    }
}

impl<'a> SchemaCursor<'a> {
    /// Follows the `steps` as far as the schema `definition` of the resource describes and allows them.
    fn follow_steps(&mut self, definition: &SchemaMember, steps: &[TraversalStep<'a>]) -> PathEnd {
        for step in steps {
            match self.follow_step(*step) {
                StepOutcome::Valid => {
                    self.span_so_far = self.span_so_far.map(|span| span.to(step.span));
                }
                StepOutcome::Undescribed => break,
                StepOutcome::Mistake(diagnostic) if self.has_computed_step => {
                    return PathEnd::Failure(Box::new(diagnostic));
                }
                StepOutcome::Mistake(diagnostic) => return PathEnd::Mistake(Box::new(diagnostic)),
                StepOutcome::Unchecked => return PathEnd::Untyped,
            }
        }
        self.instance_type(definition).map_or(PathEnd::Untyped, PathEnd::Typed)
    }

    /// Returns the type of one instance of the resource, if it is reliable for the path so far.
    fn instance_type(&self, definition: &SchemaMember) -> Option<Type> {
        let selects_object = self.member.body().is_some();
        let is_uncertain = self.schema_fit.is_uncertain();

        // `c ? a[0] : data.a[0]` is valid although the two objects differ, since one of the instances does
        // not exist.
        if selects_object && self.has_instance_key {
            return None;
        }

        // In a different version of the provider, the object can have different attributes.
        if selects_object && is_uncertain {
            return None;
        }

        // If the type may differ in the version in use, the mark turns mistakes with the value into warnings.
        let may_differ =
            is_uncertain || (selects_object && self.schema_fit.provider.fit.is_older());
        let marks = self.marks | Marks::DEFERRED.when(may_differ);
        Some(definition.value().marked(marks))
    }

    /// Checks whether the path has not selected any member yet.
    fn is_at_resource(&self) -> bool {
        self.path.len() == 1
    }

    /// Checks whether the member is a single object now, but was a list in an earlier major version. For example,
    /// `metadata[0].name` has to become `metadata.name` after such a change.
    fn was_list(&self) -> bool {
        let is_single_object = self.member.layers.is_empty() && self.member.body().is_some();
        if self.is_at_resource() || !is_single_object {
            return false;
        }

        let former_member = self.schema_fit.former_member(&self.path);
        former_member.is_some_and(|member| *member.layers == [CollectionKind::List])
    }

    fn follow_step(&mut self, TraversalStep { access, span }: TraversalStep<'a>) -> StepOutcome {
        match access {
            // After `.*`, an index or a splat applies to the resulting list, and not to its elements.
            StepAccess::Index(_) | StepAccess::Splat | StepAccess::LegacySplat
                if self.is_in_legacy_splat =>
            {
                StepOutcome::Undescribed
            }
            // A splat does not iterate over a map.
            StepAccess::Splat | StepAccess::LegacySplat
                if self.layers.first() == Some(&CollectionKind::Map) =>
            {
                StepOutcome::Undescribed
            }
            StepAccess::Splat | StepAccess::LegacySplat => {
                self.is_in_legacy_splat = matches!(access, StepAccess::LegacySplat);
                self.has_computed_step = true;
                self.span_so_far = None;
                self.enter_collection()
            }
            StepAccess::Attribute(name) => self.follow_attribute(name, span),
            StepAccess::Index(Expression::Number(_)) | StepAccess::LegacyIndex(_)
                if self.was_list() =>
            {
                self.reject_former_index(span)
            }
            StepAccess::Index(Expression::Number(_) | Expression::String(_))
            | StepAccess::LegacyIndex(_) => self.follow_index(span, KeyKind::Literal),
            StepAccess::Index(_) => self.follow_index(span, KeyKind::Computed),
        }
    }

    /// Rejects the index in `metadata[0].name`, after the list has become a single object.
    fn reject_former_index(&self, span: Span) -> StepOutcome {
        let fix = Fix::unsafe_edits("remove the index", [Edit::delete(span)]).migration();
        self.reject(invalid_index::index_on_former_list(span, &self.member.name).fix(fix))
    }

    /// Moves to the elements of the outermost collection.
    fn enter_collection(&mut self) -> StepOutcome {
        self.layers = self.layers.get(1..).unwrap_or_default();
        StepOutcome::Valid
    }

    /// Makes the member at a `path` of the schema the subject of a diagnostic.
    fn about_part(&self, path: &[&str], diagnostic: Diagnostic) -> Diagnostic {
        // The path starts with the type of the resource, which its header already contains.
        diagnostic.about_part((self.resource.file, self.resource.header), &path[1..])
    }

    /// Returns the outcome for a step that the schema does not allow.
    fn reject(&self, diagnostic: Diagnostic) -> StepOutcome {
        StepOutcome::Mistake(self.schema_fit.adjust_error(diagnostic))
    }

    /// Follows `.name`, which selects a member of an object or an element of a map.
    fn follow_attribute(&mut self, name: &'a str, span: Span) -> StepOutcome {
        let noun = match (self.layers.first(), &self.member.leaf) {
            // The instance key is missing, as in `aws_instance.web.id` with `count`. That is reported when
            // the address is resolved.
            (Some(_), _) if self.is_at_resource() => return StepOutcome::Undescribed,
            (None, MemberLeaf::Object(body)) => return self.enter_member(body, name, span),
            (Some(CollectionKind::Map), _) => return self.enter_collection(),
            (None, MemberLeaf::Value(leaf)) if leaf.is_unknown() => {
                return StepOutcome::Undescribed;
            }
            (None, MemberLeaf::Value(leaf)) => leaf.noun(),
            (Some(CollectionKind::Set), _) => "a set",
            (Some(_), _) => "a list",
        };

        if self.member.body().is_some() {
            self.reject(unknown_attribute::access_on_collection(span, name, noun))
        } else {
            let diagnostic = unknown_attribute::access_on_non_object(span, name, noun);
            self.reject(diagnostic.help_if_any(name_remedy("plain-value", name)))
        }
    }

    /// Moves to the member `name` of an object. Only the first deprecation on a path is kept.
    fn enter_member(&mut self, body: &'a MemberBody, name: &'a str, span: Span) -> StepOutcome {
        let Some(member) = body.get(name) else {
            return self.reject_unknown_member(body, name, span);
        };

        self.path.push(name);
        match self.schema_fit.judge_known_name(&self.path, unknown_attribute::NAME, || span) {
            Verdict::Passed => {}
            Verdict::Failed(mistake) => return StepOutcome::Mistake(mistake),
            Verdict::Undecided(unchecked) => {
                self.unchecked.push((self.format_reference(&self.path), unchecked.limit));
            }
        }
        if member.is(Flags::DEPRECATED) && self.deprecation.is_none() {
            self.record_deprecation(member, span);
        }

        self.member = member;
        self.layers = &member.layers;
        self.marks |= Marks::SENSITIVE.when(member.is(Flags::SENSITIVE));
        StepOutcome::Valid
    }

    /// Rejects a `name` that an object lacks, unless a newer version may have it.
    fn reject_unknown_member(&mut self, body: &MemberBody, name: &str, span: Span) -> StepOutcome {
        let valid_names: Vec<&str> = body.members.iter().map(|member| &*member.name).collect();
        let diagnostic =
            unknown_attribute::missing_in_type(span, &self.member.name, name, &valid_names);

        let path = [&self.path[..], &[name]].concat();
        match self.schema_fit.adjust_unknown_name(diagnostic, &path, &valid_names) {
            Verdict::Passed => StepOutcome::Undescribed,
            Verdict::Failed(mistake) => StepOutcome::Mistake(self.about_part(&path, mistake)),
            Verdict::Undecided(unchecked) => {
                self.unchecked.push((self.format_reference(&path), unchecked.limit));
                StepOutcome::Unchecked
            }
        }
    }

    /// Records the deprecation of the `member` at the end of the current path.
    fn record_deprecation(&mut self, member: &SchemaMember, span: Span) {
        if !self.schema_fit.should_report_deprecation(&self.path, member) {
            let reason = self.schema_fit.uncertain_deprecation_limit();
            self.unchecked.push((self.format_reference(&self.path), reason));
            return;
        }

        let replacement = self.schema_fit.replacement(&self.path, Some(member));
        let deprecation = self.schema_fit.diagnose_deprecated(span, member, replacement.as_deref());
        self.deprecation = Some(self.about_part(&self.path, deprecation));
    }

    /// Returns a `path` of the schema as a reference, such as `aws_instance.web.ami`.
    fn format_reference(&self, path: &[&str]) -> String {
        format!("{}.{}", self.resource.symbol.address, path[1..].join("."))
    }

    /// Follows `[key]`, which selects an element of a list or a map.
    fn follow_index(&mut self, span: Span, key_kind: KeyKind) -> StepOutcome {
        let mistake = match (self.layers.first(), &self.member.leaf) {
            (None, MemberLeaf::Object(_)) => return StepOutcome::Undescribed,
            (None, MemberLeaf::Value(leaf)) if leaf.is_unknown() => {
                return StepOutcome::Undescribed;
            }
            (None, MemberLeaf::Value(leaf)) => {
                Some(invalid_index::not_indexable(span, leaf.noun()))
            }
            (Some(CollectionKind::Set), _) => {
                Some(invalid_index::index_on_set(span, self.span_so_far))
            }
            (Some(_), _) => None,
        };

        self.has_instance_key |= self.is_at_resource();
        self.has_computed_step |= key_kind == KeyKind::Computed;
        match mistake {
            Some(mistake) => self.reject(mistake),
            None => self.enter_collection(),
        }
    }
}

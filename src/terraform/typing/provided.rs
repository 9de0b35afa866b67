//! Values that a provider defines the types of: arguments, references and `ignore_changes`.

use super::checker::Checker;
use super::entry::Entry;
use super::resources::open_object;
use crate::diagnostic::Diagnostic;
use crate::messages::{exposed_value, missing_attribute, unknown_attribute};
use crate::providers::{Leaf, Member, flag};
use crate::span::Span;
use crate::syntax::document::ValueRef;
use crate::syntax::parse::expression;
use crate::terraform::providers::Origin;
use crate::terraform::{Callers, SymbolKind as Kind};
use crate::types::{
    Access, Certainty, Collection, Marks, Problem, Reference, Scope, Type, convert, infer,
};

impl Checker<'_> {
    /// Checks the value of an attribute, and returns whether a provider defines it.
    pub(super) fn provided_argument(&mut self, entry: Entry) -> bool {
        let Some((_, member)) = self.bindings.get(entry.file, entry.name) else { return false };
        let value = if self.accepts_literal(entry, member) {
            self.computed_value(entry)
        } else {
            self.parsed_value(entry)
        };
        let Some((value, (origin, member))) = value.zip(self.bindings.get(entry.file, entry.name))
        else {
            return true;
        };
        // Most values are valid, and all threads would share the counts of the references below.
        if matches!(&member.leaf, Leaf::Value(of) if member.layers.is_empty() && of.noun() == value.noun())
            && !value.is_null()
            && !value.all_marks().has(Marks::EPHEMERAL)
            && !member.is(flag::READ_ONLY | flag::DEPRECATED)
        {
            return true;
        }
        let (origin, member, first) = (origin.clone(), member.clone(), self.diagnostics.len());
        // A module can pass on a variable that is `null`, for versions that let it be set.
        if value.is_present() || !origin.is_uncertain() || !member.is(flag::READ_ONLY) {
            self.provided_value(entry, &value, &member);
        }
        // An object can lack dozens of attributes.
        let mut found = self.diagnostics.split_off(first);
        found.dedup_by_key(|found| found.diagnostic.span);
        for found in found {
            self.report(origin.mistake(found.diagnostic));
        }
        if member.is(flag::DEPRECATED) && !value.is_null() {
            self.report(origin.deprecated(entry.name, &member, true));
        }
        true
    }

    /// Withdraws the fix of an unknown argument if its value does not fit the suggested name.
    pub(super) fn check_suggested_name(&mut self, entry: Entry) {
        let Some(suggestion) = self.bindings.suggestion(entry.file, entry.name) else { return };
        let reported = self.diagnostics.len();
        let value = self.value(entry);
        // The caller infers the value again.
        self.diagnostics.truncate(reported);
        if convert(&value, &suggestion.member.constraint()).is_err() {
            self.bindings.diagnostics[suggestion.diagnostic].diagnostic.fix_in_words();
        }
    }

    /// Checks whether the value is certainly valid if it only consists of literals.
    fn accepts_literal(&self, entry: Entry, member: &Member) -> bool {
        let is_list = || self.first_byte(entry) == Some(b'[');
        matches!(&member.leaf, Leaf::Value(of) if *of == Type::STRING)
            && !member.is(flag::READ_ONLY | flag::DEPRECATED)
            && match *member.layers {
                [] => !is_list(),
                [Collection::List | Collection::Set] => is_list(),
                _ => false,
            }
    }

    fn first_byte(&self, entry: Entry) -> Option<u8> {
        self.entries.text(entry.file)[self.entries.span(entry).range()].bytes().next()
    }

    fn provided_value(&mut self, entry: Entry, value: &Type, member: &Member) {
        let (span, name) = (self.entries.span(entry), &member.name);
        // Providers only look into nested blocks once all their values are known.
        let seen = if self.context.depth == 0 { Certainty::Always } else { Certainty::Evaluated };
        let certainty = Certainty::of(value).min(seen);
        let owner = self.context.owner.map(|id| self.declarations.all[id].kind);
        if value.is_null() {
            if member.is(flag::REQUIRED) && owner.is_some() {
                self.fail(certainty, missing_attribute::null(span, name));
            }
        } else if member.is(flag::READ_ONLY) {
            // A caller can pass `null`.
            let is_set = value.is_present()
                || (!value.marks().has(Marks::GUARD)
                    && self.files.get::<Callers>(&self.entries.0.directory).0.is_empty());
            let certainty = if is_set { certainty } else { Certainty::Possible };
            self.fail(certainty, unknown_attribute::read_only(entry.name, name));
        } else if value.all_marks().has(Marks::EPHEMERAL)
            && matches!(owner, Some(Kind::Resource | Kind::Data))
            && !member.contains(flag::WRITE_ONLY)
        {
            self.fail(
                certainty,
                exposed_value::ephemeral(span, "an argument that is not write-only"),
            );
        } else if !value.is_unknown() {
            let marks = Marks::SENSITIVE.when(member.contains(flag::SENSITIVE));
            self.assign(entry, &value.clone().marked(marks), &member.constraint());
        }
    }

    /// Returns the type of one instance of a resource, and checks the steps of a reference to it
    /// after the first `used`.
    pub(super) fn resource_type(
        &mut self,
        id: usize,
        (reference, used): (&Reference<'_>, usize),
        problems: &mut Vec<Problem>,
    ) -> Type {
        let declaration = &self.declarations.all[id];
        let marks = Marks::EPHEMERAL.when(declaration.kind == Kind::Ephemeral);
        let Some((origin, definition)) = self.bindings.get(declaration.file, declaration.name)
        else {
            return open_object().marked(marks);
        };
        // `self` has no address, and is one instance.
        let instances = self.repeated_by(id).filter(|_| used > 0);
        let instances =
            instances.map(|it| if it == "count" { Collection::List } else { Collection::Map });
        let steps = reference.steps[used..].iter().map(|step| (step.access, step.span));
        let address = reference.span_to(used);
        let mut found = origin.follow(definition, instances, Some(address), steps);
        if instances.is_none() && reference.steps.len() == used && self.is_exported(address) {
            found.deprecation = found.deprecation.or_else(|| origin.exported(address, definition));
        }
        // Editors also offer the attributes of a version that may not be the one in use.
        let instance = found.instance.or_else(|| self.query.as_ref().map(|_| definition.value()));
        self.bindings.guesses += usize::from(origin.is_uncertain() && instance.is_some());
        if let Some(diagnostic) = found.deprecation {
            self.report(diagnostic);
        }
        match found.mistake {
            Some(diagnostic) if found.is_computed => {
                problems.push(Problem {
                    diagnostic,
                    certainty: Certainty::Possible,
                    is_static: false,
                });
            }
            Some(diagnostic) => self.report(diagnostic),
            None => {}
        }
        instance.unwrap_or_else(open_object).marked(marks)
    }

    /// Checks whether `span` is the whole value of an output.
    fn is_exported(&self, span: Span) -> bool {
        let owner = self.context.owner.map(|id| &self.declarations.all[id]);
        let output = owner.filter(|owner| owner.kind == Kind::Output);
        output
            .and_then(|it| self.entries.find(&it.body, "value"))
            .is_some_and(|it| self.entries.span(it) == span)
    }

    /// Checks the paths in `ignore_changes`, which can be quoted.
    pub(super) fn ignored_changes(&mut self, entry: Entry) {
        let owner = self.context.owner.map(|id| &self.declarations.all[id]);
        let Some((origin, definition)) = owner.and_then(|it| self.bindings.get(it.file, it.name))
        else {
            return;
        };
        let text = self.entries.text(entry.file);
        let mut scope = Ignored { origin, definition, found: Vec::new() };
        let items = self.entries.value(entry).and_then(|value| value.elements(text));
        for span in items.into_iter().flatten().map(ValueRef::span) {
            let written = &text[span.range()];
            let (source, start) =
                (written.trim_matches('"'), span.start + u32::from(written.starts_with('"')));
            if definition.get(source).is_none()
                && let Some(tree) =
                    expression(source).filter(|it| it.is_variable() || it.is_traversal())
            {
                infer(&mut scope, &tree, source, &|part| part.shifted(start));
            }
        }
        self.file = entry.file;
        for diagnostic in scope.found {
            self.report(diagnostic);
        }
    }
}

/// Scope in which the names are the attributes of a resource.
struct Ignored<'a> {
    origin: &'a Origin,
    definition: &'a Member,
    found: Vec<Diagnostic>,
}

impl Scope for Ignored<'_> {
    fn resolve(&mut self, reference: &Reference<'_>, _: &mut Vec<Problem>) -> (Type, usize) {
        let rest = reference.steps.iter().map(|step| (step.access, step.span));
        let steps = [(Access::Attribute(reference.root), reference.span)].into_iter().chain(rest);
        self.found.extend(self.origin.follow(self.definition, None, None, steps).mistake);
        (Type::UNKNOWN, reference.steps.len())
    }
}

//! Scope of the expressions of a module: what their names and paths refer to.

use super::FUNCTIONS;
use super::checker::{Checker, Section};
use crate::db::EntryKind;
use crate::diagnostic::Diagnostic;
use crate::messages::invalid_reference::terraform as message;
use crate::messages::unknown_attribute;
use crate::omission::OmissionKind;
use crate::span::Span;
use crate::suggest::similar_name;
use crate::terraform::{Callers, SymbolKind as Kind, providers};
use crate::types::{
    Collection, File, Functions, Marks, Problem, Reference, Scope, StepBudget, Type,
};
use hcl_edit::expr::FuncCall;
use std::path::Path;
use std::rc::Rc;

/// Stand-ins for `path.module` and `path.root` in a [`Type::path`].
const MODULE: &str = "<module>";
const ROOT: &str = "<root>";

impl Scope for Checker<'_> {
    fn resolve(&mut self, reference: &Reference<'_>, problems: &mut Vec<Problem>) -> (Type, usize) {
        self.references.0 += 1;
        let root = reference.root;
        if let Some((_, iterator)) = self.context.iterators.iter().rfind(|it| it.0 == root) {
            return (iterator.clone(), 0);
        }
        let (kind, steps) = match root {
            _ if self.context.section == Section::Test => return (Type::UNKNOWN, 0),
            "var" => (Kind::Variable, 1),
            "local" => (Kind::Local, 1),
            "module" => (Kind::Module, 1),
            "data" => (Kind::Data, 2),
            "ephemeral" => (Kind::Ephemeral, 2),
            "resource" => (Kind::Resource, 2),
            "caller" | "self" if self.context.is_in_action => return (Type::UNKNOWN, 0),
            "self" => return (self.own_instance(reference, problems), 0),
            "each" | "count" | "path" | "terraform" | "tofu" => {
                return (self.built_in(reference), 1);
            }
            _ => (Kind::Resource, 1),
        };
        let type_name = match (steps, kind) {
            (2, _) => reference.name(0),
            (_, Kind::Resource) => Some(root),
            _ => Some(""),
        };
        let Some(names) = type_name.zip(reference.name(steps - 1)) else {
            let diagnostic = match (steps, kind) {
                (1, Kind::Resource) => self.bare_name(reference),
                _ => message::incomplete(reference.span, root, steps == 2),
            };
            return (self.invalid(diagnostic), 0);
        };
        let Some(id) = self.declarations.find(self.entries, kind, names) else {
            return (Type::UNKNOWN, 0);
        };
        if self.context.section == Section::BeforeDestroy {
            return (self.invalid(message::in_destroy_provisioner(reference.span_to(steps))), 0);
        }
        self.references.1 += usize::from(self.context.owner == Some(id));
        self.add_edge(id, reference, steps);
        let value = match (kind, &self.symbols[id].value) {
            (Kind::Variable | Kind::Local, Some(value)) => value.clone(),
            (Kind::Variable | Kind::Local, None) => {
                self.pending.push(id);
                Type::UNKNOWN
            }
            _ => self.instances(id, (reference, steps), problems),
        };
        (value, steps)
    }

    fn budget(&self) -> Option<Rc<StepBudget>> {
        Some(Rc::clone(&self.budget))
    }

    fn functions(&self) -> Option<&'static Functions> {
        Some(&FUNCTIONS)
    }

    fn call(
        &mut self,
        call: (&FuncCall, Span),
        arguments: &[(Type, Span)],
        problems: &mut Vec<Problem>,
    ) -> Option<Type> {
        providers::call(&mut self.bindings.providers, call, arguments, problems)
    }

    fn file(&mut self, path: &Type, read: bool) -> File {
        let file = self.find_file(path, read).unwrap_or(File::Unknown);
        if matches!(&file, File::Template(template) if template.is_unread()) {
            self.omissions.add(
                OmissionKind::Values,
                "a template is too large, or cannot be read",
                None,
            );
        }
        file
    }

    fn observe_call(&mut self, name: &str, first: Span, arguments: &[Type]) {
        if let ("lookup", [map, _], []) = (name, arguments, &self.pending[..]) {
            let is_map = map.kind() == Some(Collection::Map) && !map.marks().has(Marks::DEFERRED);
            *self.lookups.entry((self.file, first)).or_insert(true) &= is_map;
        }
    }

    fn observe(&mut self, span: Span, of: &Type) {
        if let Some(query) = &mut self.query {
            query.observe(self.file, span, of);
        }
    }
}

impl Checker<'_> {
    /// Reports an invalid reference, and returns its type.
    pub(super) fn invalid(&mut self, diagnostic: Diagnostic) -> Type {
        self.report(diagnostic);
        Type::UNKNOWN
    }

    fn own_instance(&mut self, reference: &Reference<'_>, problems: &mut Vec<Problem>) -> Type {
        match (self.context.section, self.context.owner) {
            (Section::Postcondition | Section::AfterApply | Section::BeforeDestroy, Some(id)) => {
                self.resource_type(id, (reference, 0), problems)
            }
            _ => self.invalid(message::misplaced_self(reference.span)),
        }
    }

    fn built_in(&mut self, reference: &Reference<'_>) -> Type {
        let (root, span) = (reference.root, reference.span_to(1));
        let Some(name) = reference.name(0) else {
            return self.invalid(message::incomplete(reference.span, root, false));
        };
        let known: &[&str] = match (root, name) {
            ("each", "value") if self.context.section == Section::BeforeDestroy => {
                return self.invalid(message::in_destroy_provisioner(span));
            }
            ("each", "key" | "value") => {
                let value = self.context.each.as_ref().and_then(|each| each.field(name)).cloned();
                let iterator = self.context.iterators.last().map(|(name, _)| *name);
                let other = iterator.or(self.context.has_count.then_some("count.index"));
                return value.unwrap_or_else(|| {
                    self.invalid(message::not_repeated(span, "each", "for_each", other))
                });
            }
            ("count", "index") if self.context.has_count => return Type::NUMBER,
            ("count", "index") => {
                let other = self.context.each.is_some().then_some("each.key");
                return self.invalid(message::not_repeated(span, "count.index", "count", other));
            }
            ("path", "module") => return Type::path(MODULE),
            ("path", "root") => return Type::path(ROOT),
            ("path", "cwd") | ("terraform" | "tofu", "workspace") => return Type::STRING,
            ("terraform" | "tofu", "applying") => return Type::BOOL.marked(Marks::EPHEMERAL),
            ("each", _) => &["key", "value"],
            ("count", _) => &["index"],
            ("path", _) => &["module", "root", "cwd"],
            _ => &["workspace", "applying"],
        };
        let mut diagnostic = unknown_attribute::of_object(reference.steps[0].span, name, known);
        // Newer versions add attributes to this object. `env` was removed.
        diagnostic.mild =
            matches!(root, "terraform" | "tofu") && diagnostic.fix.is_none() && name != "env";
        self.invalid(diagnostic)
    }

    fn bare_name(&self, reference: &Reference<'_>) -> Diagnostic {
        let Reference { root, span, .. } = *reference;
        let declared = [Kind::Variable, Kind::Local, Kind::Module].into_iter().find_map(|kind| {
            let id = self.declarations.find(self.entries, kind, ("", root))?;
            (self.context.owner != Some(id))
                .then(|| self.declarations.all[id].address(self.entries))
        });
        let bound = reference.bound.iter().chain(&self.context.iterators).map(|(name, _)| *name);
        let names: Vec<&str> = bound.chain(["true", "false", "null"]).collect();
        let is_interpolated = self.entries.text(self.file)[..span.start as usize].ends_with("${");
        let meant = declared.as_deref().or_else(|| similar_name(root, &names));
        message::bare_name(span, root, meant, is_interpolated)
    }

    fn find_file(&self, path: &Type, read: bool) -> Option<File> {
        let directory = &self.entries.0.directory;
        let (start, relative) = match path.as_str() {
            Some(text) if text.starts_with(['/', '~']) || text.contains(':') => return None,
            Some(text) => (ROOT, text),
            None => path.as_path()?.split_once('/').filter(|it| [MODULE, ROOT].contains(&it.0))?,
        };
        if relative.contains('\\') || self.context.section == Section::Test {
            return None;
        }
        let is_here = || start == MODULE || self.files.get::<Callers>(directory).0.is_empty();
        match self.files.locate(directory, Path::new(relative.trim_start_matches('/'))) {
            None => is_here().then_some(File::Missing),
            Some((path, EntryKind::File)) if read && is_here() => {
                Some(File::Template(self.files.get(&path)))
            }
            Some(_) => None,
        }
    }
}

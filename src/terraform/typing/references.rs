//! Resolves the references in the expressions of a module, such as `var.name` and `each.key`, and the
//! paths that functions such as `file` read.

use super::FUNCTIONS;
use super::checker::Checker;
use super::context::Section;
use crate::db::{EntryKind, SMALL_FILE};
use crate::diagnostic::{Diagnostic, Severity};
use crate::messages::invalid_reference::terraform as invalid_reference;
use crate::messages::unknown_attribute;
use crate::omission::OmissionKind;
use crate::span::Span;
use crate::suggest::similar_name;
use crate::terraform::identifiers;
use crate::terraform::model::{Declaration, Module, SymbolKind, callers, reachable};
use crate::terraform::providers;
use crate::types::{
    File, Functions, Marks, Problem, Reading, Reference, Scope, Step, StepBudget, Type,
};
use hcl_edit::expr::{Expression, FuncCall};
use std::path::{Path, PathBuf};
use std::rc::Rc;

/// The placeholder for `path.module` in a partly known string. See [`Type::partial`].
pub(super) const MODULE: &str = "\u{1}";
/// The placeholder for `path.root`.
const ROOT: &str = "\u{2}";

impl Scope for Checker<'_> {
    fn resolve(&mut self, reference: &Reference<'_>, problems: &mut Vec<Problem>) -> (Type, usize) {
        self.visited.all += 1;
        let root = reference.root;

        // The iterator of the innermost `dynamic` block shadows all other names.
        if let Some(iterator) =
            self.context.iterators.iter().rfind(|iterator| iterator.name == root)
        {
            return (iterator.of.clone(), 0);
        }

        if self.context.section == Section::Test {
            problems.extend(self.problem_in_test(reference));
            return (Type::UNKNOWN, 0);
        }

        // The address of `var.name` has one step after the root, and that of `data.type.name` has two.
        let (kind, address_steps) = match root {
            "var" => (SymbolKind::Variable, 1),
            "local" => (SymbolKind::Local, 1),
            "module" => (SymbolKind::Module, 1),
            "data" => (SymbolKind::Data, 2),
            "ephemeral" => (SymbolKind::Ephemeral, 2),
            "resource" => (SymbolKind::Resource, 2),
            "caller" | "self" if self.context.is_in_action => return (Type::UNKNOWN, 0),
            "self" => return (self.self_value(reference, problems), 0),
            "each" | "count" | "path" | "terraform" | "tofu" => {
                return (self.built_in(reference), 1);
            }
            _ => (SymbolKind::Resource, 1),
        };

        match self.symbol_value(kind, reference, address_steps, problems) {
            Some(value) => (value, address_steps),
            None => (Type::UNKNOWN, 0),
        }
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
        let (call, name) = call;
        providers::check_call(&mut self.bindings.providers, call, name, arguments, problems)
    }

    fn file(&mut self, path: &Type, reading: Reading) -> File {
        let file = self.find_file(path, reading).unwrap_or(File::Unknown);
        if matches!(&file, File::Template(template) if template.is_unread()) {
            self.omissions.add(
                OmissionKind::Values,
                "a template is too large, or cannot be read",
                None,
            );
        }
        file
    }

    fn skip_file(&mut self, reason: &'static str) {
        self.omissions.add(OmissionKind::Values, reason, None);
    }

    fn is_never_empty(&self, root: &str, steps: &[Step<'_>]) -> bool {
        identifiers::is_always_set(root, steps)
    }

    fn form_of_text(&self, expression: &Expression) -> Option<&'static str> {
        identifiers::form_of(expression)
    }

    fn is_planning(&self) -> bool {
        self.focus.is_some()
    }

    fn observe(&mut self, span: Span, of: &Type) {
        if let Some(focus) = &mut self.focus {
            focus.has_secret |= of.all_marks().has(Marks::CONFIDENTIAL);
            focus.observed.record(self.file, span, of);
        } else if self.context.section != Section::Addresses {
            self.types.record(self.file, span, of);
        }
    }
}

impl<'m> Checker<'m> {
    /// Returns the value of the symbol whose address ends after `address_steps` steps of a reference.
    fn symbol_value(
        &mut self,
        kind: SymbolKind,
        reference: &Reference<'_>,
        address_steps: usize,
        problems: &mut Vec<Problem>,
    ) -> Option<Type> {
        let declaration = self.referenced_declaration(kind, reference, address_steps)?;
        if self.context.section == Section::BeforeDestroy {
            let address = reference.span_to(address_steps);
            self.report(invalid_reference::in_destroy_provisioner(address));
            return None;
        }

        if self.context.is_in(declaration) {
            self.visited.to_owner += 1;
        }
        self.add_edge(declaration, reference, address_steps);

        if !matches!(kind, SymbolKind::Variable | SymbolKind::Local) {
            return Some(self.instances(declaration, reference, address_steps, problems));
        }
        if let Some(value) = &self.values[declaration.id] {
            return Some(value.clone());
        }

        // `infer_local` infers the current value again after this one.
        self.pending.push(declaration.id);
        Some(Type::UNKNOWN)
    }

    /// Returns the declaration that a reference names. Reports an incomplete address, such as `var` alone.
    fn referenced_declaration(
        &mut self,
        kind: SymbolKind,
        reference: &Reference<'_>,
        address_steps: usize,
    ) -> Option<&'m Declaration> {
        let root = reference.root;
        // The type of a resource is a step in `data.aws_ami.main`, and the root in `aws_vpc.main`.
        let has_type_step = address_steps == 2;
        let root_is_type = kind == SymbolKind::Resource && !has_type_step;

        match (reference.name(0), reference.name(1)) {
            (Some(type_name), Some(name)) if has_type_step => {
                self.declaration(kind, &[type_name, name])
            }
            (Some(name), _) if root_is_type => self.declaration(kind, &[root, name]),
            (Some(name), _) if !has_type_step => self.declaration(kind, &[name]),
            _ if root_is_type => {
                self.report(self.bare_name(reference));
                None
            }
            _ => {
                self.report(invalid_reference::incomplete(reference.span, root, has_type_step));
                None
            }
        }
    }

    /// Reports an invalid reference, and returns its type.
    pub(super) fn invalid(&mut self, diagnostic: Diagnostic) -> Type {
        self.report(diagnostic);
        Type::UNKNOWN
    }

    /// Returns the value of `self`, or reports that it is not available here.
    fn self_value(&mut self, reference: &Reference<'_>, problems: &mut Vec<Problem>) -> Type {
        let has_self = matches!(
            self.context.section,
            Section::Postcondition | Section::AfterApply | Section::BeforeDestroy
        );
        match self.context.owner {
            Some(resource) if has_self => self.resource_type(resource, reference, 0, problems),
            _ => self.invalid(invalid_reference::misplaced_self(reference.span)),
        }
    }

    /// Returns the value of an attribute of `each`, `count`, `path`, `terraform` or `tofu`.
    fn built_in(&mut self, reference: &Reference<'_>) -> Type {
        let root = reference.root;
        let span = reference.span_to(1);
        let Some(name) = reference.name(0) else {
            return self.invalid(invalid_reference::incomplete(reference.span, root, false));
        };

        match (root, name) {
            ("each", "value") if self.context.section == Section::BeforeDestroy => {
                self.invalid(invalid_reference::in_destroy_provisioner(span))
            }
            ("each", "key" | "value") => {
                if let Some(each) = &self.context.each
                    && let Some(value) = each.field(name)
                {
                    return value.clone().marked(each.marks());
                }

                let available = match self.context.iterators.last() {
                    Some(iterator) => Some(&*iterator.name),
                    None if self.context.index.is_some() => Some("count.index"),
                    None => None,
                };
                self.invalid(invalid_reference::not_repeated(span, "each", "for_each", available))
            }
            ("count", "index") => {
                if let Some(index) = &self.context.index {
                    return index.clone();
                }

                let available = self.context.each.is_some().then_some("each.key");
                self.invalid(invalid_reference::not_repeated(
                    span,
                    "count.index",
                    "count",
                    available,
                ))
            }
            ("path", "module") => Type::partial(MODULE),
            ("path", "root") => Type::partial(ROOT),
            ("path", "cwd") | ("terraform" | "tofu", "workspace") => Type::STRING,
            ("terraform" | "tofu", "applying") => Type::BOOL.marked(Marks::EPHEMERAL),
            _ => self.invalid(unknown_built_in(root, name, reference.steps[0].span)),
        }
    }

    /// Returns the diagnostic for a single name that is not defined. For `region`, it suggests a
    /// declaration such as `var.region`, or else a similar name that is in scope.
    fn bare_name(&self, reference: &Reference<'_>) -> Diagnostic {
        let Reference { root, span, .. } = *reference;
        let kinds = [SymbolKind::Variable, SymbolKind::Local, SymbolKind::Module];
        let declared = kinds
            .into_iter()
            .filter_map(|kind| self.declaration(kind, &[root]))
            .find(|declaration| !self.context.is_in(declaration));

        let loop_variables = reference.bound.iter().map(|(name, _)| *name);
        let iterators = self.context.iterators.iter().map(|iterator| &*iterator.name);
        let names: Vec<&str> =
            loop_variables.chain(iterators).chain(["true", "false", "null"]).collect();
        let suggestion = declared
            .map(|declaration| &*declaration.symbol.address)
            .or_else(|| similar_name(root, &names));

        let before = self.sources.text(self.file).get(..span.start as usize);
        let starts_interpolation = before.is_some_and(|before| before.ends_with("${"));
        invalid_reference::bare_name(span, root, suggestion, starts_interpolation)
    }

    /// Returns the file that a function such as `file` or `templatefile` reads from `path`, or `None` if
    /// nothing is known about it.
    fn find_file(&mut self, path: &Type, reading: Reading) -> Option<File> {
        let (base, relative) = split_path(path)?;
        if self.context.section == Section::Test {
            return None;
        }

        // In a called module, such a path starts in the directory of whichever root module runs it.
        let directory = &self.module.directory;
        if base == ROOT && !callers(directory, self.files).is_empty() {
            let is_missing = !self.is_planning() && self.is_missing_in_all_roots(relative);
            return is_missing.then_some(File::Missing);
        }

        let Some(located) = self.files.locate(directory, relative) else {
            // A build creates the directory, or the module is run from another one.
            if self.is_planning() && self.files.directory(directory, relative.parent()?).is_none() {
                return None;
            }
            if self.is_created_later(directory, relative) {
                return None;
            }
            return Some(File::Missing);
        };

        let (path, EntryKind::File) = located else { return None };
        match reading {
            Reading::Text => {
                self.add_read_file(&path);
                let text = self.files.text_up_to(&path, File::MAX_TEXT_SIZE);
                if text.is_none() {
                    self.skip_file("a data file is too large, or cannot be read");
                }
                text.map(File::Text)
            }
            Reading::Template => {
                self.add_read_file(&path);
                Some(File::Template(self.files.get(&path)))
            }
            Reading::Nothing => None,
        }
    }

    fn add_read_file(&mut self, path: &Path) {
        if !self.is_planning()
            && let Some(owner) = self.context.owner
        {
            self.read_files.push((owner.id, path.to_owned()));
        }
    }

    /// Returns whether a file is missing in every root module that runs this module.
    fn is_missing_in_all_roots(&self, relative: &Path) -> bool {
        if self.may_be_in_git_submodule(relative) {
            return false;
        }

        let files = self.files;
        let is_root = |directory: &&PathBuf| {
            callers(directory, files).is_empty()
                || files.get::<Module>(directory).has_backend()
                || (self.module.is_deployed && **directory == self.module.directory)
        };
        let is_missing = |root: &PathBuf| {
            files.locate(root, relative).is_none() && !self.is_created_later(root, relative)
        };

        let users = reachable(&self.module.directory, |directory| callers(directory, files));
        users.iter().filter(is_root).all(is_missing)
    }

    /// Returns whether a component of a path has the name of a Git submodule, which is empty until it is
    /// checked out.
    fn may_be_in_git_submodule(&self, relative: &Path) -> bool {
        let repository = self.files.repository(&self.module.directory);
        let Some(path) = self.files.file(&repository, ".gitmodules") else { return false };
        let Some(text) = self.files.text_up_to(&path, SMALL_FILE) else { return false };

        text.lines()
            .filter_map(|line| line.trim().strip_prefix("path = "))
            .filter_map(|submodule| Path::new(submodule).file_name())
            .any(|submodule| relative.iter().any(|name| name == submodule))
    }

    /// Checks whether a file that does not exist is a product of a build or of `terraform init`.
    fn is_created_later(&self, directory: &Path, relative: &Path) -> bool {
        relative.iter().any(|name| name == ".terraform")
            || self.files.is_build_product(directory, relative)
    }
}

/// Splits a path into the directory that it starts in, [`MODULE`] or [`ROOT`], and the rest. A relative
/// path starts in `ROOT`. Returns `None` if the path is absolute, is not known, or has a backslash.
fn split_path(path: &Type) -> Option<(&str, &Path)> {
    let (base, relative) = match path.as_str() {
        Some(text) if text.starts_with(['/', '~']) || text.contains(':') => return None,
        Some(text) => (ROOT, text),
        None => path.as_path()?.split_once('/')?,
    };
    if ![MODULE, ROOT].contains(&base) || relative.contains('\\') {
        return None;
    }

    Some((base, Path::new(relative.trim_start_matches('/'))))
}

/// Reports an attribute that `each`, `count`, `path` or `terraform` does not have.
fn unknown_built_in(root: &str, name: &str, span: Span) -> Diagnostic {
    let known: &[&str] = match root {
        "each" => &["key", "value"],
        "count" => &["index"],
        "path" => &["module", "root", "cwd"],
        _ => &["workspace", "applying"],
    };
    let diagnostic = unknown_attribute::of_object(span, name, known);

    // Newer versions add attributes to this object. `env` was removed.
    let may_be_new =
        matches!(root, "terraform" | "tofu") && diagnostic.fix.is_none() && name != "env";
    diagnostic.at_most(Severity::warning_if(may_be_new))
}

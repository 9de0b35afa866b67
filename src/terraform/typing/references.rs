//! Scope of the expressions of a module: what their names and paths refer to.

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
use crate::terraform::model::{Module, SymbolKind, callers, reachable};
use crate::terraform::providers;
use crate::types::{File, Functions, Marks, Problem, Reading, Reference, Scope, StepBudget, Type};
use hcl_edit::expr::FuncCall;
use std::ffi::OsStr;
use std::path::{Path, PathBuf};
use std::rc::Rc;

/// The gaps for `path.module` and `path.root` in a [`Type::partial`].
pub(super) const MODULE: &str = "\u{1}";
const ROOT: &str = "\u{2}";

impl Scope for Checker<'_> {
    fn resolve(&mut self, reference: &Reference<'_>, problems: &mut Vec<Problem>) -> (Type, usize) {
        self.visited.all += 1;
        let root = reference.root;
        if let Some(iterator) =
            self.context.iterators.iter().rfind(|iterator| iterator.name == root)
        {
            return (iterator.of.clone(), 0);
        }
        let (kind, address_steps) = match root {
            _ if self.context.section == Section::Test => {
                problems.extend(self.problem_in_test(reference));
                return (Type::UNKNOWN, 0);
            }
            "var" => (SymbolKind::Variable, 1),
            "local" => (SymbolKind::Local, 1),
            "module" => (SymbolKind::Module, 1),
            "data" => (SymbolKind::Data, 2),
            "ephemeral" => (SymbolKind::Ephemeral, 2),
            "resource" => (SymbolKind::Resource, 2),
            "caller" | "self" if self.context.is_in_action => return (Type::UNKNOWN, 0),
            "self" => return (self.own_instance(reference, problems), 0),
            "each" | "count" | "path" | "terraform" | "tofu" => {
                return (self.built_in(reference), 1);
            }
            _ => (SymbolKind::Resource, 1),
        };
        match self.symbol(kind, reference, address_steps, problems) {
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

    fn is_planning(&self) -> bool {
        self.focus.is_some()
    }

    fn observe(&mut self, span: Span, of: &Type) {
        if let Some(focus) = &mut self.focus {
            focus.has_secret |= of.all_marks().has(Marks::CONFIDENTIAL);
        } else if self.context.section != Section::Addresses {
            self.types.record(self.file, span, of);
        }
    }
}

impl Checker<'_> {
    /// Returns the value of the symbol whose address ends after `address_steps` steps of a reference.
    fn symbol(
        &mut self,
        kind: SymbolKind,
        reference: &Reference<'_>,
        address_steps: usize,
        problems: &mut Vec<Problem>,
    ) -> Option<Type> {
        let declaration = match (kind, address_steps, reference.name(0), reference.name(1)) {
            (_, 2, Some(type_name), Some(name)) => self.declaration(kind, &[type_name, name]),
            (SymbolKind::Resource, 1, Some(name), _) => {
                self.declaration(kind, &[reference.root, name])
            }
            (_, 1, Some(name), _) => self.declaration(kind, &[name]),
            (SymbolKind::Resource, 1, ..) => {
                self.report(self.bare_name(reference));
                None
            }
            _ => {
                self.report(invalid_reference::incomplete(
                    reference.span,
                    reference.root,
                    address_steps == 2,
                ));
                None
            }
        }?;
        if self.context.section == Section::BeforeDestroy {
            self.report(invalid_reference::in_destroy_provisioner(
                reference.span_to(address_steps),
            ));
            return None;
        }
        self.visited.to_owner += usize::from(self.context.is_in(declaration));
        self.add_edge(declaration, reference, address_steps);
        if !matches!(kind, SymbolKind::Variable | SymbolKind::Local) {
            return Some(self.instances(declaration, reference, address_steps, problems));
        }
        let value = self.values[declaration.id].clone();
        if value.is_none() {
            self.pending.push(declaration.id);
        }
        value.or(Some(Type::UNKNOWN))
    }

    /// Reports an invalid reference, and returns its type.
    pub(super) fn invalid(&mut self, diagnostic: Diagnostic) -> Type {
        self.report(diagnostic);
        Type::UNKNOWN
    }

    fn own_instance(&mut self, reference: &Reference<'_>, problems: &mut Vec<Problem>) -> Type {
        let has_self = matches!(
            self.context.section,
            Section::Postcondition | Section::AfterApply | Section::BeforeDestroy
        );
        match self.context.owner.filter(|_| has_self) {
            Some(resource) => self.resource_type(resource, reference, 0, problems),
            None => self.invalid(invalid_reference::misplaced_self(reference.span)),
        }
    }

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
                let iterator = self.context.iterators.last().map(|iterator| &*iterator.name);
                let available = iterator.or(self.context.index.is_some().then_some("count.index"));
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
        invalid_reference::bare_name(
            span,
            root,
            suggestion,
            before.is_some_and(|before| before.ends_with("${")),
        )
    }

    fn find_file(&mut self, path: &Type, reading: Reading) -> Option<File> {
        let directory = &self.module.directory;
        let (start, relative) = match path.as_str() {
            Some(text) if text.starts_with(['/', '~']) || text.contains(':') => return None,
            Some(text) => (ROOT, text),
            None => path
                .as_path()?
                .split_once('/')
                .filter(|(start, _)| [MODULE, ROOT].contains(start))?,
        };
        if relative.contains('\\') || self.context.section == Section::Test {
            return None;
        }
        let relative = Path::new(relative.trim_start_matches('/'));
        if start == ROOT && !callers(directory, self.files).is_empty() {
            return (!self.is_planning() && self.is_missing_in_all_roots(relative))
                .then_some(File::Missing);
        }
        match (self.files.locate(directory, relative), reading) {
            // A build creates the directory, or the module is run from another one.
            (None, _)
                if self.is_planning()
                    && self.files.directory(directory, relative.parent()?).is_none() =>
            {
                None
            }
            (None, _) if self.is_created_later(directory, relative) => None,
            (None, _) => Some(File::Missing),
            (Some((path, EntryKind::File)), Reading::Text) => {
                self.add_read_file(&path);
                self.files.text_up_to(&path, File::MAX_TEXT_SIZE).map(File::Text)
            }
            (Some((path, EntryKind::File)), Reading::Template) => {
                self.add_read_file(&path);
                Some(File::Template(self.files.get(&path)))
            }
            _ => None,
        }
    }

    fn add_read_file(&mut self, path: &Path) {
        if let Some(owner) = self.context.owner.filter(|_| !self.is_planning()) {
            self.read_files.push((owner.id, path.to_owned()));
        }
    }

    /// Checks whether a path leads nowhere from any root module that runs this one.
    fn is_missing_in_all_roots(&self, relative: &Path) -> bool {
        let files = self.files;
        let is_root = |directory: &&PathBuf| {
            callers(directory, files).is_empty()
                || files.get::<Module>(directory).has_backend()
                || (self.module.is_deployed && **directory == self.module.directory)
        };
        let users = reachable(&self.module.directory, |directory| callers(directory, files));
        // A submodule is empty until it is checked out.
        let submodules = files
            .file(&files.repository(&self.module.directory), ".gitmodules")
            .and_then(|path| files.text_up_to(&path, SMALL_FILE));
        let is_submodule = |name: &OsStr| {
            let paths = submodules
                .iter()
                .flat_map(|text| text.lines())
                .filter_map(|line| line.trim().strip_prefix("path = "));
            paths.map(Path::new).any(|path| path.file_name() == Some(name))
        };
        let is_missing = |root: &PathBuf| {
            files.locate(root, relative).is_none() && !self.is_created_later(root, relative)
        };
        !relative.iter().any(is_submodule) && users.iter().filter(is_root).all(is_missing)
    }

    /// Checks whether a file that does not exist is a product of a build or of `terraform init`.
    fn is_created_later(&self, directory: &Path, relative: &Path) -> bool {
        relative.iter().any(|name| name == ".terraform")
            || self.files.is_build_product(directory, relative)
    }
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

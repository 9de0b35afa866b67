//! Finds the values that a configuration passes to secret variables of its modules, and the credentials
//! of its backend.
//!
//! ```hcl
//! locals {
//!   key = "abc" # secret, since it is passed to a secret variable
//! }
//!
//! inputs = { password = local.key }
//! ```

mod credentials;

use super::evaluation::{local_attributes, native_tree};
use super::objects::has_only_literal_keys;
use super::stacks::{StackComponent, StackExpansion, StackIndex};
use crate::db::{Derived, Files, ParsedFile, parent};
use crate::languages::terraform::deployment::stack_instance::StackInstance;
use crate::languages::terraform::typing::secrets::names::SecretNames;
use crate::languages::terragrunt::{ConfigReaders, STACK_FILE, TerragruntUnit};
use crate::semantic::types::passed_references;
use crate::span::Span;
use crate::syntax::document::{Document, Node, ValueRef};
use crate::syntax::misquoted::{lone_words, possible_values};
use crate::syntax::named_values::{NamedValue, named_values, revealing_values_in_broken};
use crate::syntax::parse::{expression, step_name, unwrapped};
use crate::syntax::secret_names::{is_named_like_secret, resembles_secret_name};
use credentials::{credentials_in_flags, parts_with_credentials};
use foldhash::{HashMap, HashSet};
use std::iter;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// Returns the spans of the values of secret inputs, and of the local values that are passed to them
/// unchanged.
pub(crate) fn secret_spans(path: &Path, files: Files<'_>) -> Arc<[Span]> {
    Arc::clone(&files.get::<SecretSpans>(path).0)
}

/// Returns the names of the secret values that a configuration defines or imports.
pub(crate) fn names_of_secrets(path: &Path, files: Files<'_>) -> Vec<String> {
    let (file, spans) = (files.get::<ParsedFile>(path), secret_spans(path, files));
    let has_secret = |local: &Node<'_>| spans.iter().any(|span| span.overlaps(local.value_span()));

    let locals = file.document().into_iter().flat_map(local_attributes).filter(has_secret);
    let mut names: Vec<String> = locals.map(|local| local.name().into_owned()).collect();
    names.extend(files.get::<ImportedSecrets>(path).names.iter().cloned());
    names
}

/// The cached result of [`secret_spans`].
struct SecretSpans(Arc<[Span]>);

impl Derived for SecretSpans {
    fn derive(path: &Path, files: Files<'_>) -> Self {
        let readers = ConfigReaders::around(path, files);
        let mut reader_secrets = HashSet::default();
        for reader in readers.readers_of(path) {
            reader_secrets.extend(files.get::<ImportedSecrets>(reader).names.iter().cloned());
        }
        Self(
            SecretFinder::search(path, &reader_secrets, &mut CopiedSecrets::default(), files)
                .spans
                .into(),
        )
    }
}

/// The names of the secret `values` of each copied configuration that a search has visited.
type CopiedSecrets = HashMap<PathBuf, HashSet<String>>;

/// The names of the values that a configuration may import and pass to secret variables.
///
/// With `password = local.env.locals.key`, the name `key` is secret in the files that the configuration reads.
/// With `password = values.key`, it is secret in the blocks that copy the configuration.
#[derive(PartialEq, Eq)]
struct ImportedSecrets {
    names: HashSet<String>,
}

impl Derived for ImportedSecrets {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(path: &Path, files: Files<'_>) -> Self {
        Self {
            names: SecretFinder::search(
                path,
                &HashSet::default(),
                &mut CopiedSecrets::default(),
                files,
            )
            .imported_names,
        }
    }
}

/// The search for the secrets in one configuration.
#[derive(Default)]
struct SecretFinder {
    /// The secret values in the file.
    spans: Vec<Span>,
    /// See [`ImportedSecrets`].
    imported_names: HashSet<String>,
    /// The secret local values whose definitions are not visited yet.
    pending_locals: Vec<String>,
}

impl SecretFinder {
    /// Searches the file at `path`. `reader_secrets` are the [`ImportedSecrets`] of the files that read it.
    fn search(
        path: &Path,
        reader_secrets: &HashSet<String>,
        copied: &mut CopiedSecrets,
        files: Files<'_>,
    ) -> Self {
        let file = files.get::<ParsedFile>(path);
        let units = ConfigReaders::around(path, files).units_using(path, files);
        let modules: HashSet<PathBuf> =
            units.iter().flat_map(|unit| unit.modules.clone()).collect();
        let secret_names = SecretNames::new(modules.into_iter().collect(), path, files);

        // `named_values` does not search inside of a value that it returns. So `inputs` itself must not match,
        // even if a secret variable has that name.
        let is_secret = |name: &str| {
            name != "inputs" && (reader_secrets.contains(name) || secret_names.contains(name))
        };

        // `inputs = local.env.locals` passes values without naming them. So the name of each secret variable
        // counts as imported.
        let mut finder = Self {
            imported_names: secret_names.declared_secrets().map(str::to_owned).collect(),
            ..Self::default()
        };
        for part in parts_with_inputs(&file) {
            let source = &file.text[part.range()];
            for value in named_values(source, is_secret) {
                // The files that read this one may pass the value on as a whole.
                let spans = if reader_secrets.contains(value.name) {
                    vec![value.span]
                } else {
                    secret_names.spans_in(source, &value)
                };
                finder.add_value(source, part, &value, &spans);
            }
        }

        // After a syntax error, there's no telling which values configure the backend.
        if file.valid_document().is_none() {
            let locals: HashSet<&str> = finder.pending_locals.iter().map(String::as_str).collect();
            let may_be_secret =
                |name: &str| is_secret(name) || is_named_like_secret(name) || locals.contains(name);
            finder.spans.extend(revealing_values_in_broken(&file.text, &may_be_secret));
        }

        let Some(document) = file.document() else { return finder };
        for part in parts_with_credentials(document) {
            finder.add_secret_values(&file.text, part, resembles_secret_name);
            finder.spans.extend(credentials_in_flags(&file.text, part));

            // The code in a `generate` block can have syntax errors of its own.
            let misquoted = possible_values(&file.text[part.range()], &is_named_like_secret);
            finder.spans.extend(misquoted.iter().map(|value| value.shifted(part.start)));
        }

        if path.ends_with(STACK_FILE) {
            finder.add_stack_values(path, document, &is_secret, copied, files);
        }
        finder.add_pending_locals(document);
        finder
    }

    /// Adds the `values` in the stack at `path` that reach a secret variable. `may_be_secret` decides for a block without
    /// a known instance.
    fn add_stack_values(
        &mut self,
        path: &Path,
        document: Document<'_>,
        may_be_secret: &dyn Fn(&str) -> bool,
        copied: &mut CopiedSecrets,
        files: Files<'_>,
    ) {
        let stacks = StackIndex::around(path, files);
        let own_expansion = files.get::<StackExpansion>(parent(path));
        let instances = stacks.generated_by(path).iter().chain(own_expansion.instances.values());

        let mut names_by_block: HashMap<Span, HashSet<String>> = HashMap::default();
        for instance in instances.filter(|instance| instance.stack_file == path) {
            let names = names_by_block.entry(instance.header).or_default();
            for config in configs_with_values(instance, files) {
                if !copied.contains_key(&config) {
                    // Stacks can copy each other. This entry ends the recursion.
                    copied.insert(config.clone(), HashSet::default());
                    let finder = Self::search(&config, &HashSet::default(), copied, files);
                    copied.insert(config.clone(), finder.imported_names);
                }
                names.extend(copied[&config].iter().cloned());
            }
        }

        for StackComponent { block, .. } in StackComponent::all(path, document) {
            let names = names_by_block.remove(&block.header());
            let is_secret = |name: &str| match &names {
                Some(names) => names.contains(name) || is_named_like_secret(name),
                None => may_be_secret(name),
            };
            for item in block.items().iter() {
                if item.is("values") {
                    self.add_secret_values(document.text(), item.value_span(), is_secret);
                } else if item.is("autoinclude") {
                    self.add_secret_values(document.text(), item.extent(), may_be_secret);
                }
            }

            // `values = local.common` and `values = values` pass values without naming them.
            let tree = block.attribute("values").and_then(native_tree);
            if tree.is_some_and(|tree| !has_only_literal_keys(unwrapped(tree.expression()))) {
                self.imported_names.extend(names.into_iter().flatten());
            }
        }

        let passed_names = self.imported_names.clone();
        for locals in document.top_level().blocks("locals", 0) {
            self.add_secret_values(document.text(), locals.extent(), |name| {
                passed_names.contains(name)
            });
        }
    }

    /// Adds the definitions of the secret local values. For `password = local.key`, the secret is written in
    /// the definition of `key`.
    fn add_pending_locals(&mut self, document: Document<'_>) {
        let mut unvisited: HashMap<_, _> =
            local_attributes(document).map(|local| (local.name(), local)).collect();

        while let Some(name) = self.pending_locals.pop() {
            let Some(local) = unvisited.remove(name.as_str()) else { continue };

            // A call such as `file("key.txt")` returns the secret, but does not contain it.
            let is_written_out = local.literal().is_some()
                || local.entries().is_some()
                || local.elements().is_some()
                || matches!(local.value(), Some(ValueRef::Native(tokens)) if !lone_words(tokens, document.text()).is_empty());
            if is_written_out {
                self.spans.push(local.value_span());
            }
            self.follow_references(local.text(local.value_span()));
        }
    }

    /// Adds the values with a secret name in a `part` of the `text` of a file.
    fn add_secret_values(&mut self, text: &str, part: Span, is_secret: impl Fn(&str) -> bool) {
        let source = &text[part.range()];
        for value in named_values(source, is_secret) {
            self.add_value(source, part, &value, &[value.span]);
        }
    }

    /// Adds the `hidden` spans of a `value` in the `source` of a `part` of the file, and follows its references.
    fn add_value(&mut self, source: &str, part: Span, value: &NamedValue<'_>, hidden: &[Span]) {
        if value.is_revealing {
            self.spans.extend(hidden.iter().map(|span| span.shifted(part.start)));
        }
        self.follow_references(&source[value.span.range()]);
    }

    /// Records the values that the expression in `source` passes on unchanged.
    fn follow_references(&mut self, source: &str) {
        let Some(tree) = expression(source) else { return };

        let any_key = |_: &str| true;
        for reference in passed_references(&tree, &any_key) {
            // `local.key`
            if reference.root == "local"
                && let Some(name) = reference.name
            {
                self.pending_locals.push(name.to_owned());
            }

            // `values.key` and `values.database.key`
            if reference.root == "values"
                && let Some(name) = reference.last
            {
                self.imported_names.insert(name.to_owned());
            }

            // `local.env.locals.key` and `include.root.locals.key`
            if matches!(reference.root, "local" | "include")
                && reference.attribute.is_some()
                && let Some(name) = reference.last
            {
                self.imported_names.insert(name.to_owned());
            }
        }

        // `read_terragrunt_config(…).locals.key`
        if let Some(traversal) = unwrapped(&tree).as_traversal()
            && traversal.expr.is_func_call()
            && let Some(last_step) = traversal.operators.last()
            && let Some(name) = step_name(last_step)
        {
            self.imported_names.insert(name.to_owned());
        }
    }
}

/// Returns the files that can read the `values` of an instance: its configuration, and the included files next to it.
fn configs_with_values(instance: &StackInstance, files: Files<'_>) -> Vec<PathBuf> {
    let unit = files.get::<TerragruntUnit>(&instance.directory);
    let included = unit.configs.iter().skip(1).filter(|file| parent(file) == instance.source());
    iter::once(&instance.config).chain(included).cloned().collect()
}

/// Returns the parts of a file in which inputs can be set. For a file with syntax errors, that is all of it.
fn parts_with_inputs(file: &ParsedFile) -> Vec<Span> {
    let Some(document) = file.valid_document() else { return vec![Span::new(0, file.text.len())] };

    // Inputs are often collected in `locals`, under the same names. A name in any other block is unrelated
    // to the variables.
    document
        .top_level()
        .iter()
        .filter(|item| item.is("inputs") || item.is("locals"))
        .map(Node::extent)
        .collect()
}

//! The secrets in a module: the values of sensitive arguments and variables, and of the variables and local
//! values that are passed to them unchanged.
//!
//! ```hcl
//! locals {
//!   password = "hunter2" # secret, since it is passed to a sensitive argument
//! }
//!
//! resource "aws_db_instance" "main" {
//!   password = local.password
//! }
//! ```
//!
//! Secrets are found before anything is evaluated. Their spans are masked in excerpts and diffs, and their values get
//! [`Marks::HIDDEN`](crate::semantic::types::Marks::HIDDEN), so all commands hide the same values.

pub(super) mod confidential_files;
pub(crate) mod names;
mod sources;
mod variable_files;

pub(crate) use variable_files::{
    find_secret_inputs, find_values_for_names, secrets_in_shared_file,
};

use super::ModuleInterface;
use crate::id::{DeclarationId, FileId};
use crate::languages::terraform::environments::test_run::TestRun;
use crate::languages::terraform::model::{ModuleSources, SymbolKind};
use crate::languages::terraform::providers::{SecretArgument, SecretParts, find_secret_arguments};
use crate::semantic::types::{has_secret_flag, passed_references};
use crate::span::Span;
use crate::syntax::document::{Node, ValueRef, ValueTree};
use crate::syntax::named_values::may_reveal_value;
use crate::syntax::parse::{is_call_of, unwrapped};
use foldhash::HashSet;
use hcl_edit::expr::Expression;
use sources::{
    assigned_values, find_iterated_collection, parse_value, referenced_declaration,
    secret_references,
};
use std::sync::Arc;

/// The secrets of a module.
pub(super) struct ModuleSecrets {
    /// The variables and local values that are secret.
    pub(super) declarations: HashSet<DeclarationId>,
    /// The names of the attributes with secret values.
    pub(super) attributes: HashSet<(FileId, Span)>,
    /// For each file, the values whose source can show a secret.
    pub(super) spans: Vec<Vec<Span>>,
}

impl ModuleSecrets {
    /// Finds the secrets of a module. `arguments` are the secret arguments of resources and providers, and
    /// `called_modules` has the interface for each `module` block.
    pub(super) fn find<'m>(
        mut arguments: Vec<SecretArgument<'m>>,
        called_modules: &[Option<Arc<ModuleInterface>>],
        sources: &'m ModuleSources<'m>,
    ) -> Self {
        let module = sources.module;
        let mut secrets = Self {
            declarations: HashSet::default(),
            attributes: HashSet::default(),
            spans: vec![Vec::new(); module.files.len()],
        };

        for declaration in &module.declarations {
            let blocks = || sources.nodes(declaration);
            match declaration.symbol.kind {
                SymbolKind::Variable if blocks().any(has_secret_flag) => {
                    secrets.declarations.insert(declaration.id);
                    arguments.extend(assigned_values(declaration, None, sources));
                }
                // The references in a sensitive output are not followed, since their targets need not be secret.
                SymbolKind::Output if blocks().any(has_secret_flag) => {
                    for value in blocks().filter_map(|block| block.attribute("value")) {
                        secrets.add_attribute(value);
                    }
                }
                SymbolKind::Module => {
                    let interface = called_modules[declaration.id].as_deref();
                    for call in blocks() {
                        arguments.extend(find_secrets_in_call(call, interface));
                    }
                }
                SymbolKind::Data
                    if declaration.symbol.type_name() == Some("terraform_remote_state") =>
                {
                    for block in blocks() {
                        arguments.extend(find_secrets_in_remote_state(block, sources));
                    }
                }
                _ => {}
            }
        }

        add_terraform_settings(&mut arguments, sources);
        secrets.add_arguments_and_sources(arguments, sources);
        secrets.add_test_inputs(sources);
        secrets
    }

    /// Adds secret arguments, and all values that are passed to them unchanged.
    ///
    /// This uses a stack, since chains of local values can be too long for recursion.
    fn add_arguments_and_sources<'m>(
        &mut self,
        mut pending: Vec<SecretArgument<'m>>,
        sources: &'m ModuleSources<'m>,
    ) {
        let mut visited = HashSet::default();

        while let Some(SecretArgument { attribute, block, parts }) = pending.pop() {
            self.add_attribute(attribute);

            let trees = parse_value(attribute);
            let references =
                trees.iter().flat_map(|tree| secret_references(tree.expression(), &parts));
            for reference in references {
                if let Some(source) = referenced_declaration(&reference, sources.module) {
                    // password = var.password
                    self.declarations.insert(source.id);
                    if visited.insert((source.id, reference.attribute.map(str::to_owned))) {
                        pending.extend(assigned_values(source, reference.attribute, sources));
                    }
                } else if reference.name == Some("value")
                    && let Some(for_each) =
                        find_iterated_collection(reference.root, attribute, block)
                    && !self.attributes.contains(&(for_each.file, for_each.name_span()))
                {
                    // password = each.value
                    pending.push(SecretArgument {
                        attribute: for_each,
                        block,
                        parts: SecretParts::All,
                    });
                }
            }
        }
    }

    /// Records a secret attribute, and the span of its value if the source may show the secret.
    fn add_attribute(&mut self, attribute: Node<'_>) {
        let is_new = self.attributes.insert((attribute.file, attribute.name_span()));
        if is_new && may_show_value(attribute) {
            self.spans[attribute.file].push(attribute.value_span());
        }
    }

    /// Adds the values that the `variables` blocks of tests give to secret variables.
    fn add_test_inputs(&mut self, sources: &ModuleSources<'_>) {
        let runs = TestRun::all(sources);
        let own_values = runs.iter().flat_map(|run| run.own_values());
        // All runs of a file share the values at its top level.
        let shared_values = runs
            .chunk_by(|left, right| left.block.file == right.block.file)
            .flat_map(|runs_of_file| runs_of_file[0].shared_values());

        for attribute in own_values.chain(shared_values) {
            if let Some(variable) =
                sources.module.find_by_names(SymbolKind::Variable, &[&attribute.name()])
                && self.declarations.contains(&variable.id)
            {
                self.spans[attribute.file].push(attribute.value_span());
            }
        }
    }
}

/// Adds the credentials in `terraform` blocks, such as the settings of backends and of encryption.
fn add_terraform_settings<'m>(
    arguments: &mut Vec<SecretArgument<'m>>,
    sources: &'m ModuleSources<'m>,
) {
    for terraform in sources.blocks("terraform", |_| true) {
        // In `required_providers`, a name such as `onepassword` is the name of a provider.
        for item in terraform.items().iter().filter(|item| !item.is("required_providers")) {
            for block in item.blocks(0) {
                arguments.extend(find_secret_arguments(block, None));
            }
        }
    }
}

/// Returns the arguments of a `module` block that are for secret variables.
fn find_secrets_in_call<'m>(
    block: Node<'m>,
    interface: Option<&ModuleInterface>,
) -> Vec<SecretArgument<'m>> {
    // Without the called module, no variable says which arguments are secret.
    let Some(interface) = interface else { return find_secret_arguments(block, None) };

    block
        .items()
        .iter()
        .filter(|item| interface.may_mean_secret_variable(&item.name()))
        .map(|attribute| SecretArgument { attribute, block, parts: SecretParts::All })
        .collect()
}

/// Returns the arguments of a `terraform_remote_state` that have credentials.
fn find_secrets_in_remote_state<'m>(
    block: Node<'m>,
    sources: &'m ModuleSources<'m>,
) -> Vec<SecretArgument<'m>> {
    let mut arguments = find_secret_arguments(block, None);
    let Some(config) = block.attribute("config") else { return arguments };

    // config = merge(local.credentials, { key = "network" })
    let trees = parse_value(config);
    let refers_to_credentials = trees
        .iter()
        .flat_map(|tree| passed_references(tree.expression(), &|_| false))
        .filter_map(|reference| referenced_declaration(&reference, sources.module))
        .flat_map(|source| assigned_values(source, None, sources))
        .any(|value| SecretParts::of(value.attribute, None).is_some());

    if refers_to_credentials {
        arguments.push(SecretArgument { attribute: config, block, parts: SecretParts::ByName });
    }
    arguments
}

/// Checks whether the source of an attribute may show a part of its value, as `"abc"` does and
/// `var.password` does not.
fn may_show_value(attribute: Node<'_>) -> bool {
    let Some(ValueRef::Native(tokens)) = attribute.value() else { return true };

    // The path of a file is not a part of its content.
    let is_file = |tree: ValueTree<'_>| match unwrapped(tree.expression()) {
        Expression::FuncCall(call) => is_call_of(call, &["file", "filebase64"]),
        _ => false,
    };
    may_reveal_value(tokens, attribute.document().text()) && !attribute.tree().is_some_and(is_file)
}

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
mod secrecy;
mod sources;
mod variable_files;

pub(crate) use secrecy::Secrecy;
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
use foldhash::{HashMap, HashSet};
use hcl_edit::expr::Expression;
use indexmap::IndexMap;
use sources::{
    assigned_values, find_iterated_collection, parse_value, referenced_declaration,
    secrecy_of_source, secret_references,
};
use std::sync::Arc;

/// The secrets of a module.
pub(super) struct ModuleSecrets {
    /// The variables and local values that are secret.
    pub(super) declarations: HashMap<DeclarationId, Secrecy>,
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
            declarations: HashMap::default(),
            attributes: HashSet::default(),
            spans: vec![Vec::new(); module.files.len()],
        };

        let mut passed_to_modules = Vec::new();
        for declaration in &module.declarations {
            let blocks = || sources.nodes(declaration);
            match declaration.symbol.kind {
                SymbolKind::Variable if blocks().any(has_secret_flag) => {
                    secrets.declarations.insert(declaration.id, Secrecy::Whole);
                    arguments.extend(assigned_values(declaration, None, sources));
                }
                // The references in a sensitive output are not followed, since their targets need not be secret.
                SymbolKind::Output if blocks().any(has_secret_flag) => {
                    for value in blocks().filter_map(|block| block.attribute("value")) {
                        secrets.add_attribute(value, &Secrecy::Whole);
                    }
                }
                SymbolKind::Module => {
                    let interface = called_modules[declaration.id].as_deref();
                    for call in blocks() {
                        passed_to_modules.extend(find_secrets_in_call(call, interface));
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
        let whole_values = arguments.into_iter().map(|argument| (argument, Secrecy::Whole));
        secrets.add_arguments_and_sources(whole_values.chain(passed_to_modules).collect(), sources);
        secrets.add_test_inputs(sources);
        secrets
    }

    /// Adds secret arguments, and all values that are passed to them unchanged.
    ///
    /// This uses a stack, since chains of local values can be too long for recursion.
    fn add_arguments_and_sources<'m>(
        &mut self,
        mut pending: Vec<(SecretArgument<'m>, Secrecy)>,
        sources: &'m ModuleSources<'m>,
    ) {
        let mut visited_sources = HashSet::default();
        let mut visited_collections = HashSet::default();
        let mut attributes = IndexMap::new();

        while let Some((SecretArgument { attribute, block, parts }, secrecy)) = pending.pop() {
            let key = (attribute.file, attribute.name_span());
            let (_, known) = attributes.entry(key).or_insert_with(|| (attribute, secrecy.clone()));
            known.add(&secrecy);

            for tree in parse_value(attribute) {
                for reference in secret_references(tree.expression(), &parts) {
                    let secrecy = secrecy_of_source(&reference, tree.expression(), &secrecy);

                    if let Some(source) = referenced_declaration(&reference, sources.module) {
                        // password = var.password
                        let selected = reference.attribute.map(str::to_owned);
                        if visited_sources.insert((source.id, selected, secrecy.clone())) {
                            let values = assigned_values(source, reference.attribute, sources);
                            pending.extend(values.into_iter().map(|it| (it, secrecy.clone())));
                            self.add_declaration(source.id, secrecy);
                        }
                    } else if reference.name == Some("value")
                        && let Some(for_each) =
                            find_iterated_collection(reference.root, attribute, block)
                        && visited_collections.insert((
                            for_each.file,
                            for_each.name_span(),
                            secrecy.clone(),
                        ))
                    {
                        // password = each.value
                        let collection =
                            SecretArgument { attribute: for_each, block, parts: SecretParts::All };
                        pending.push((collection, secrecy));
                    }
                }
            }
        }

        for (attribute, secrecy) in attributes.into_values() {
            self.add_attribute(attribute, &secrecy);
        }
    }

    fn add_declaration(&mut self, id: DeclarationId, secrecy: Secrecy) {
        self.declarations.entry(id).and_modify(|known| known.add(&secrecy)).or_insert(secrecy);
    }

    /// Records a secret attribute, and the spans in its value if the source may show the secret.
    fn add_attribute(&mut self, attribute: Node<'_>, secrecy: &Secrecy) {
        self.attributes.insert((attribute.file, attribute.name_span()));
        if may_show_value(attribute) {
            self.spans[attribute.file].extend(hidden_parts(attribute, secrecy));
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
                && let Some(secrecy) = self.declarations.get(&variable.id)
            {
                self.spans[attribute.file].extend(hidden_parts(attribute, secrecy));
            }
        }
    }
}

fn hidden_parts(attribute: Node<'_>, secrecy: &Secrecy) -> Vec<Span> {
    secrecy.spans_in(attribute.document().text(), attribute.value_span())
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
) -> Vec<(SecretArgument<'m>, Secrecy)> {
    // Without the called module, no variable says which arguments are secret.
    let Some(interface) = interface else {
        let arguments = find_secret_arguments(block, None).into_iter();
        return arguments.map(|argument| (argument, Secrecy::Whole)).collect();
    };

    block
        .items()
        .iter()
        .filter(|item| interface.may_mean_secret_variable(&item.name()))
        .map(|attribute| {
            let secrecy = interface.secrecy_of_variable(&attribute.name());
            let argument = SecretArgument { attribute, block, parts: SecretParts::All };
            (argument, secrecy.unwrap_or(Secrecy::Whole))
        })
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

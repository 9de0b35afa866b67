//! The secrets in a module: the values of sensitive arguments and variables, and of the variables and local
//! values that are passed to them unchanged.
//!
//! They are found before anything is evaluated. Their spans are masked in excerpts and diffs, and their values get
//! [`Marks::HIDDEN`](crate::types::Marks::HIDDEN), so all commands hide the same values.

use super::ModuleInterface;
use crate::db::{EntryKind, Files};
use crate::id::{DeclarationId, FileId};
use crate::span::Span;
use crate::syntax::document::{Node, ValueRef, ValueTree};
use crate::syntax::named_values::has_literal;
use crate::syntax::parse::unwrapped;
use crate::terraform::model::{
    Declaration, FileOrigin, Module, ModuleFile, ModuleSources, Role, SymbolKind,
};
use crate::terraform::providers::{SecretArgument, SecretParts, secret_arguments};
use crate::terraform::test_run::TestRun;
use crate::types::{PassedReference, constant_bool, passed_references};
use foldhash::HashSet;
use hcl_edit::expr::Expression;
use std::sync::Arc;

/// The arguments that make the value of a variable or an output secret.
pub(crate) const SECRET_FLAGS: [&str; 2] = ["sensitive", "ephemeral"];

/// The functions whose results have all of their argument, in another notation.
const ENCODERS: [&str; 3] = ["base64encode", "jsonencode", "yamlencode"];

/// The secrets of a module.
pub(super) struct ModuleSecrets {
    /// The ids of the variables and local values.
    pub(super) declarations: HashSet<DeclarationId>,
    /// The names of the attributes with secret values.
    pub(super) attributes: HashSet<(FileId, Span)>,
    /// For each file, the values whose source can show a secret.
    pub(super) spans: Vec<Vec<Span>>,
}

impl ModuleSecrets {
    /// Finds the secrets, starting with the `arguments` for providers. `called` has the module of each call.
    pub(super) fn find<'m>(
        mut arguments: Vec<SecretArgument<'m>>,
        called: &[Option<Arc<ModuleInterface>>],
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
                    arguments.extend(written_values(declaration, None, sources));
                }
                // What such an output refers to need not be secret.
                SymbolKind::Output if blocks().any(has_secret_flag) => {
                    for value in blocks().filter_map(|block| block.attribute("value")) {
                        secrets.add_attribute(value);
                    }
                }
                SymbolKind::Module => {
                    let interface = called[declaration.id].as_deref();
                    arguments.extend(blocks().flat_map(|call| secrets_in_call(call, interface)));
                }
                SymbolKind::Data
                    if declaration.symbol.type_name() == Some("terraform_remote_state") =>
                {
                    arguments
                        .extend(blocks().flat_map(|block| secrets_in_remote_state(block, sources)));
                }
                _ => {}
            }
        }

        add_terraform_settings(&mut arguments, sources);
        secrets.add_with_sources(arguments, sources);
        secrets.add_inputs_of_tests(sources);
        secrets
    }

    /// Adds secret arguments, and all values that are passed to them unchanged.
    ///
    /// This uses a stack, since chains of local values can be too long for recursion.
    fn add_with_sources<'m>(
        &mut self,
        mut pending: Vec<SecretArgument<'m>>,
        sources: &'m ModuleSources<'m>,
    ) {
        let mut followed = HashSet::default();

        while let Some(SecretArgument { attribute, block, parts }) = pending.pop() {
            self.add_attribute(attribute);

            let trees = trees_of(attribute);
            let references =
                trees.iter().flat_map(|tree| secret_references(tree.expression(), &parts));
            for passed in references {
                if let Some(source) = declaration_of(&passed, sources.module) {
                    // password = var.password
                    self.declarations.insert(source.id);
                    if followed.insert((source.id, passed.attribute.map(str::to_owned))) {
                        pending.extend(written_values(source, passed.attribute, sources));
                    }
                } else if passed.name == Some("value")
                    && let Some(for_each) = collection_of(passed.root, attribute, block)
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

    fn add_attribute(&mut self, attribute: Node<'_>) {
        let is_new = self.attributes.insert((attribute.file, attribute.name_span()));
        if is_new && is_written_out(attribute) {
            self.spans[attribute.file].push(attribute.value_span());
        }
    }

    /// Adds the values that the `variables` blocks of tests give to secret variables.
    fn add_inputs_of_tests(&mut self, sources: &ModuleSources<'_>) {
        let runs = TestRun::all(sources);
        let own_values = runs.iter().flat_map(|run| run.own_values());
        // All runs of a file share the values at its top level.
        let shared_values = runs
            .chunk_by(|left, right| left.block.file == right.block.file)
            .flat_map(|runs_of_file| runs_of_file[0].shared_values());

        for attribute in own_values.chain(shared_values) {
            if let Some(variable) = sources.module.named(SymbolKind::Variable, &[&attribute.name()])
                && self.declarations.contains(&variable.id)
            {
                self.spans[attribute.file].push(attribute.value_span());
            }
        }
    }
}

/// Checks whether a block sets one of the [`SECRET_FLAGS`] to anything but `false`.
pub(crate) fn has_secret_flag(block: Node<'_>) -> bool {
    let is_flag = |item: &Node<'_>| SECRET_FLAGS.iter().any(|name| item.is(name));
    block.items().iter().filter(is_flag).any(|flag| constant_bool(flag) != Some(false))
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
                arguments.extend(secret_arguments(block, None));
            }
        }
    }
}

/// Returns the arguments of a `module` block that are for secret variables.
fn secrets_in_call<'m>(
    block: Node<'m>,
    called: Option<&ModuleInterface>,
) -> Vec<SecretArgument<'m>> {
    let Some(called) = called else { return secret_arguments(block, None) };

    block
        .items()
        .iter()
        .filter(|item| called.may_mean_secret_variable(&item.name()))
        .map(|attribute| SecretArgument { attribute, block, parts: SecretParts::All })
        .collect()
}

/// Returns the arguments of a `terraform_remote_state` that have credentials.
fn secrets_in_remote_state<'m>(
    block: Node<'m>,
    sources: &'m ModuleSources<'m>,
) -> Vec<SecretArgument<'m>> {
    let mut arguments = secret_arguments(block, None);
    let Some(config) = block.attribute("config") else { return arguments };

    // config = merge(local.credentials, { key = "network" })
    let trees = trees_of(config);
    let refers_to_credentials = trees
        .iter()
        .flat_map(|tree| passed_references(tree.expression(), &|_| false))
        .filter_map(|passed| declaration_of(&passed, sources.module))
        .flat_map(|source| written_values(source, None, sources))
        .any(|value| SecretParts::of(value.attribute, None).is_some());

    if refers_to_credentials {
        arguments.push(SecretArgument { attribute: config, block, parts: SecretParts::ByName });
    }
    arguments
}

/// Returns the references that an expression passes to its secret `parts`.
fn secret_references<'e>(expr: &'e Expression, parts: &SecretParts) -> Vec<PassedReference<'e>> {
    match unwrapped(expr) {
        // In `jsonencode({ host = var.host, password = var.key })`, no schema tells the two apart.
        Expression::FuncCall(call) if ENCODERS.contains(&call.name.name.as_str()) => call
            .args
            .iter()
            .flat_map(|encoded| secret_references(encoded, &SecretParts::ByName))
            .collect(),
        _ => passed_references(expr, &|key| parts.includes(key)),
    }
}

/// Returns the tree of a value. In JSON, each string in the value has its own tree.
fn trees_of(attribute: Node<'_>) -> Vec<ValueTree<'_>> {
    let mut trees = Vec::new();
    let mut pending = Vec::from_iter(attribute.value());
    while let Some(value) = pending.pop() {
        trees.extend(attribute.document().template_tree(value));
        if let ValueRef::Json(json) = value {
            let properties = json.as_object().unwrap_or_default();
            let elements = json.as_array().unwrap_or_default();
            pending.extend(properties.iter().map(|property| ValueRef::Json(&property.value)));
            pending.extend(elements.iter().map(ValueRef::Json));
        }
    }
    trees
}

/// Returns the variable or the local value that a reference names.
fn declaration_of<'m>(passed: &PassedReference<'_>, module: &'m Module) -> Option<&'m Declaration> {
    match passed.root {
        "var" => module.named(SymbolKind::Variable, &[passed.name?]),
        "local" => module.named(SymbolKind::Local, &[passed.name?]),
        _ => None,
    }
}

/// Returns the `for_each` whose current element has the name `iterator` in an attribute of a top-level block.
fn collection_of<'m>(iterator: &str, attribute: Node<'_>, mut block: Node<'m>) -> Option<Node<'m>> {
    let mut innermost = if iterator == "each" { block.attribute("for_each") } else { None };
    let encloses = |item: &Node<'_>| item.is_block() && item.extent().covers(attribute.extent());

    while let Some(inner) = block.items().iter().find(encloses) {
        if let Some(dynamic) = inner.dynamic_blocks().find(|dynamic| dynamic.iterator == iterator)
            && let Some(for_each) = dynamic.for_each()
        {
            innermost = Some(for_each);
        }
        block = inner;
    }
    innermost
}

/// Returns the attributes of a local value, or the defaults of a variable, also in override files. If one attribute
/// of the value is `selected`, the other attributes do not make their sources secret.
fn written_values<'m>(
    declaration: &Declaration,
    selected: Option<&str>,
    sources: &'m ModuleSources<'_>,
) -> Vec<SecretArgument<'m>> {
    let is_local = declaration.symbol.kind == SymbolKind::Local;
    let value_of = |block: Node<'m>| {
        let attribute = if is_local { block } else { block.attribute("default")? };
        let parts = match selected {
            Some(name) => SecretParts::Only(name.to_owned()),
            None => SecretParts::All,
        };
        Some(SecretArgument { attribute, block, parts })
    };
    sources.nodes(declaration).filter_map(value_of).collect()
}

/// Returns for each file of a module whether all values that are written in it are secret.
pub(super) fn confidential_files(module: &Module, files: Files<'_>) -> Vec<bool> {
    // The diagnostics of a skipped module only appear if users ask for that module, so its code may be shown.
    // Its variable files, single files that Git ignores, and the values that it passes on are still hidden.
    let is_skipped = files.is_skipped(&module.directory);

    let is_confidential = |file: &ModuleFile| {
        // Terragrunt can put the text of any file, also a secret file, into a generated file.
        if matches!(file.origin, FileOrigin::Generated(_)) {
            true
        } else if is_skipped && file.role != Role::Values {
            files.is_ignored(&file.path, EntryKind::File)
                && !files.is_ignored(&module.directory, EntryKind::Directory)
        } else {
            files.is_confidential(&file.path)
        }
    };
    module.files.iter().map(is_confidential).collect()
}

/// Checks whether the source of an attribute may show a part of its value, as `"abc"` does and
/// `var.password` does not.
fn is_written_out(attribute: Node<'_>) -> bool {
    let Some(ValueRef::Native(tokens)) = attribute.value() else { return true };

    // The path of a file is not a part of its content.
    let is_file = |tree: ValueTree<'_>| match unwrapped(tree.expression()) {
        Expression::FuncCall(call) => matches!(call.name.name.as_str(), "file" | "filebase64"),
        _ => false,
    };
    has_literal(tokens) && !attribute.tree().is_some_and(is_file)
}

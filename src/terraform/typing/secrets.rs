//! The secrets in a module: the values of sensitive arguments and variables, and of the variables and local
//! values that are passed to them unchanged.

use super::input::Input;
use crate::db::Files;
use crate::id::{DeclarationId, FileId};
use crate::span::Span;
use crate::syntax::document::{Node, ValueRef, ValueTree};
use crate::syntax::named_values::has_literal;
use crate::syntax::parse::unwrapped;
use crate::terraform::model::{Declaration, FileOrigin, Module, Role, Sources, SymbolKind};
use crate::terraform::test_run::TestRun;
use crate::types::passed_names;
use foldhash::HashSet;
use hcl_edit::expr::Expression;

/// The secrets that inference has found so far.
#[derive(Default)]
pub(super) struct Secrets {
    /// The ids of the variables and local values.
    pub(super) declarations: HashSet<DeclarationId>,
    /// The index of the file and the span of each value whose source can show a secret.
    pub(super) spans: Vec<(FileId, Span)>,
}

/// Returns for each file of a module whether all values that are written in it are secret.
pub(super) fn confidential_files(module: &Module, files: Files<'_>) -> Vec<bool> {
    // The diagnostics of a skipped module only appear if users ask for that module, so its code may be shown.
    // Its files of values, single files that Git ignores, and the values that it passes on are still hidden.
    let is_skipped = files.is_skipped(&module.directory);

    let is_ignored =
        |path| files.is_ignored(path, false) && !files.is_ignored(&module.directory, true);

    let all = module.files.iter().map(|file| match file.origin {
        // Terragrunt can put the text of any file, also a secret one, into a generated file.
        FileOrigin::Generated(_) => true,
        _ if is_skipped && file.role != Role::Values => is_ignored(&file.path),
        _ => files.is_confidential(&file.path),
    });
    all.collect()
}

/// Returns whether the source of an attribute may show a part of its value, as `"abc"` does and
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

impl Secrets {
    /// Records that the value of an attribute is secret, and with it the variables and local values that
    /// it passes on unchanged.
    pub(super) fn add(&mut self, attribute: Node<'_>, sources: &Sources<'_>) {
        // Chains of local values can be too long for recursion.
        let mut stack = vec![attribute];
        while let Some(attribute) = stack.pop() {
            self.add_literals(attribute);
            for source in passed_declarations(attribute, sources.module) {
                if self.declarations.insert(source.id) {
                    stack.extend(written_values(source, sources));
                }
            }
        }
    }

    pub(super) fn add_literals(&mut self, attribute: Node<'_>) {
        if is_written_out(attribute) {
            self.spans.push((attribute.file, attribute.value_span()));
        }
    }

    /// Records the sensitive and ephemeral variables, and the values that tests give to any secret variable.
    pub(super) fn add_variables(&mut self, inputs: &[Option<Box<Input>>], sources: &Sources<'_>) {
        for (variable, input) in sources.module.declarations.iter().zip(inputs) {
            if input.as_ref().is_some_and(|input| input.is_secret) {
                self.declarations.insert(variable.id);
                for default in written_values(variable, sources) {
                    self.add(default, sources);
                }
            }
        }

        let runs = TestRun::all(sources);
        let own_values = runs.iter().flat_map(|run| run.own_values());
        let runs_by_file = runs.chunk_by(|a, b| a.block.file == b.block.file);
        for attribute in own_values.chain(runs_by_file.flat_map(|runs| runs[0].shared_values())) {
            if let Some(variable) = sources.module.named(SymbolKind::Variable, &[&attribute.name()])
                && self.declarations.contains(&variable.id)
            {
                self.spans.push((attribute.file, attribute.value_span()));
            }
        }
    }
}

/// Returns the variables and local values that the value of an attribute can be, or be a part of.
fn passed_declarations<'m>(attribute: Node<'_>, module: &'m Module) -> Vec<&'m Declaration> {
    let tree = attribute.value().and_then(|value| attribute.document().template_tree(value));
    let Some(tree) = tree else { return Vec::new() };

    let declaration = |(root, name)| match root {
        "var" => module.named(SymbolKind::Variable, &[name]),
        "local" => module.named(SymbolKind::Local, &[name]),
        _ => None,
    };
    passed_names(tree.expression()).into_iter().filter_map(declaration).collect()
}

/// Returns the attributes of a local value, or the defaults of a variable, also in override files.
fn written_values<'m>(declaration: &Declaration, sources: &'m Sources<'_>) -> Vec<Node<'m>> {
    let nodes = sources.nodes(declaration);
    match declaration.symbol.kind {
        SymbolKind::Local => nodes.collect(),
        _ => nodes.filter_map(|block| block.attribute("default")).collect(),
    }
}

//! The secrets in a module: the values of sensitive arguments and variables, and of the variables and local
//! values that are passed to them unchanged.

use super::checker::Checker;
use crate::db::Files;
use crate::span::Span;
use crate::syntax::document::{Node, ValueRef, ValueTree};
use crate::syntax::named_values::has_literal;
use crate::syntax::parse::{passed_names, unwrapped};
use crate::terraform::model::{Declaration, FileOrigin, Module, Role, SymbolKind};
use foldhash::HashSet;
use hcl_edit::expr::Expression;

/// The secrets that inference has found so far.
#[derive(Default)]
pub(super) struct Secrets {
    /// The ids of the variables and local values.
    pub(super) declarations: HashSet<usize>,
    /// The index of the file and the span of each value whose source can show a secret.
    pub(super) spans: Vec<(usize, Span)>,
}

/// Returns for each file of a module whether all values that are written in it are secret.
pub(super) fn confidential_files(module: &Module, files: Files<'_>) -> Vec<bool> {
    // The diagnostics of a skipped module only appear if users ask for that module, so its code may be shown.
    // Its files of values, and the values that it passes to other modules, are still hidden.
    let is_skipped = files.is_skipped(&module.directory);

    let all = module.files.iter().map(|file| match file.origin {
        // Terragrunt can put the text of any file, also a secret one, into a generated file.
        FileOrigin::Generated(_) => true,
        _ => (file.role == Role::Values || !is_skipped) && files.is_confidential(&file.path),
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

impl<'m> Checker<'m> {
    /// Records that the value of an attribute is secret, and with it the variables and local values that
    /// it passes on unchanged.
    pub(super) fn add_secret(&mut self, attribute: Node<'m>) {
        if let Some(focus) = &mut self.focus {
            focus.has_secret = true;
            return;
        }

        // Chains of local values can be too long for recursion.
        let mut stack = vec![attribute];
        while let Some(attribute) = stack.pop() {
            if is_written_out(attribute) {
                self.secrets.spans.push((attribute.file, attribute.value_span()));
            }
            for source in self.passed_declarations(attribute) {
                if self.secrets.declarations.insert(source.id) {
                    stack.extend(self.written_values(source));
                }
            }
        }
    }

    /// Records that the values of a variable are secret.
    pub(super) fn add_secret_variable(&mut self, variable: &Declaration) {
        self.secrets.declarations.insert(variable.id);
        for default in self.written_values(variable) {
            self.add_secret(default);
        }
    }

    /// Returns the variables and local values that the value of an attribute can be, or be a part of.
    fn passed_declarations(&self, attribute: Node<'m>) -> Vec<&'m Declaration> {
        let tree = attribute.value().and_then(|value| attribute.document().template_tree(value));
        let Some(tree) = tree else { return Vec::new() };

        let declaration = |(root, name)| match root {
            "var" => self.module.named(SymbolKind::Variable, &[name]),
            "local" => self.module.named(SymbolKind::Local, &[name]),
            _ => None,
        };
        passed_names(tree.expression()).into_iter().filter_map(declaration).collect()
    }

    /// Returns the attributes of a local value, or the defaults of a variable, also in override files.
    fn written_values(&self, declaration: &Declaration) -> Vec<Node<'m>> {
        let nodes = self.sources.nodes(declaration);
        match declaration.symbol.kind {
            SymbolKind::Local => nodes.collect(),
            _ => nodes.filter_map(|block| block.attribute("default")).collect(),
        }
    }
}

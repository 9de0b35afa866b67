//! `quoted-literal`: a number or a Boolean in quotes, which its type converts back.
//!
//! ```hcl
//! resource "aws_route53_record" "www" {
//!   ttl = "300"
//! }
//! ```
//!
//! Besides its pass, these modules report it, with the texts in `messages.rs`:
//!
//! - `src/semantic/types/quoted_literals.rs`

pub(crate) mod messages;

use crate::languages::terraform::grammar::grammar_of_file;
use crate::languages::terraform::model::{Declaration, SymbolKind};
use crate::languages::terraform::pass::{ModuleContext, ModulePass};
use crate::languages::terraform::typing::provisioner_argument_type;
use crate::lint::declare_lint;
use crate::providers::Flags;
use crate::semantic::types::{Type, find_quoted_literals, quoted_literal_spans};
use crate::syntax::document::{Document, Node};
use std::cell::LazyCell;

declare_lint! {
    name: "quoted-literal",
    group: Style,
    summary: "number or Boolean in needless quotes",
    languages: [Terraform, Nomad, Packer, Bake, Terragrunt, WithSchema],
    fix: Safe,
    reported_for: File,
    passes: [ModulePass(check)],
}

fn check(context: &ModuleContext<'_>) {
    let may_be_for_0_11 = LazyCell::new(|| context.may_be_for_0_11());

    for (file, _) in context.module.configuration_files().filter(|(_, file)| file.is_own()) {
        let Some(document @ Document::Native { text, tokens, .. }) =
            context.sources().valid_document(file)
        else {
            continue;
        };

        let mut checked_end = 0;
        for span in quoted_literal_spans(text, tokens) {
            if span.start < checked_end {
                continue;
            }
            let Some(attribute) =
                document.attribute_at(span).and_then(|it| document.node(file, it.id()))
            else {
                continue;
            };
            checked_end = attribute.extent().end;

            if let Some(owner) = context.declaration_at(file, attribute.extent())
                && let Some(constraint) = constraint_of(attribute, owner, context)
                && let Some(value) = attribute.value()
            {
                let name = match owner.symbol.kind {
                    SymbolKind::Variable => owner.symbol.name().into(),
                    _ => attribute.name(),
                };
                let diagnostics = find_quoted_literals(document, &name, value, &constraint);
                for diagnostic in diagnostics.into_iter().filter(|_| !*may_be_for_0_11) {
                    context.report(file, diagnostic);
                }
            }
        }
    }
}

/// Returns the type to which Terraform converts an `attribute`, unless it's secret or other code may see it as written.
fn constraint_of(
    attribute: Node<'_>,
    owner: &Declaration,
    context: &ModuleContext<'_>,
) -> Option<Type> {
    if owner.symbol.kind == SymbolKind::Local {
        return None;
    }
    if let Some(member) = context.schema_of_argument(attribute) {
        return (!member.contains(Flags::SECRET)).then(|| member.constraint());
    }

    let mut blocks = context.sources().nodes(owner);
    let block =
        blocks.find(|it| it.file == attribute.file && it.extent().covers(attribute.extent()))?;
    let (parent, name) = (block.items().attribute_around(attribute.extent())?.1, attribute.name());
    let is_argument = parent.iter().next()?.extent() == block.items().iter().next()?.extent();

    match (owner.symbol.kind, &*name) {
        (SymbolKind::Resource | SymbolKind::Data | SymbolKind::Module, "count") if is_argument => {
            Some(Type::NUMBER)
        }
        (SymbolKind::Variable, "default") if is_argument => type_of_default(owner, context),
        (SymbolKind::Module, name) if is_argument => {
            let child = context.interface().called_interface(owner)?;
            child.variable_type(name).filter(|_| !child.is_secret_variable(name)).cloned()
        }
        _ => provisioner_argument_type(block, attribute)
            .or_else(|| type_in_grammar(block, attribute, context)),
    }
}

fn type_of_default(variable: &Declaration, context: &ModuleContext<'_>) -> Option<Type> {
    let (name, interface) = (variable.symbol.name(), context.interface());

    // Another file might give it another type.
    let has_one_type = variable.overrides.is_empty()
        && variable.alternatives.is_empty()
        && !context.module.may_be_overridden();
    interface
        .variable_type(name)
        .filter(|_| has_one_type && !interface.is_secret_variable(name))
        .cloned()
}

/// Returns the type of a setting such as `prevent_destroy` in a top-level `block`.
fn type_in_grammar(
    block: Node<'_>,
    attribute: Node<'_>,
    context: &ModuleContext<'_>,
) -> Option<Type> {
    let (schema, root) = grammar_of_file(&context.module.files[block.file].path)?.root();
    let mut path = block.path_to(attribute)?;
    let name = path.pop()?;

    let mut body = schema.body(schema.body(root).block(&block.name())?.body);
    for block_type in path {
        body = schema.body(body.block(&block_type)?.body);
    }
    Some(body.attribute(&name)?.rules.as_ref()?.of.constraint())
}

//! Code that is meant for Rootform, but is in a file that Rootform does not read.

use super::roots::EnclosingRoot;
use crate::db::{Files, ParsedFile};
use crate::diagnostic::Diagnostic;
use crate::languages::rootform::grammar::STRUCTURE;
use crate::messages::{legacy_file_name, unknown_block};
use crate::source::file_types::{FileType, Semantics};
use crate::syntax::document::{Node, ValueRef};
use crate::syntax::token::TokenKind;
use foldhash::HashSet;
use std::cell::LazyCell;
use std::path::Path;

/// Gives the `diagnostics` about Rootform's blocks in a Terraform file the help to move them.
pub(crate) fn advise_file_name(file: &ParsedFile, diagnostics: &mut [Diagnostic]) {
    if file.file_type.semantics() != Semantics::Terraform {
        return;
    }

    // Terraform's nested blocks of the same types, such as `rule`, have no label.
    let is_rootform = |block: &Node<'_>| {
        block.labels().len() == 1
            && STRUCTURE.schema.body(STRUCTURE.file).block(&block.name()).is_some()
    };
    let block_types = LazyCell::new(|| {
        let blocks = file.document().into_iter().flat_map(|document| document.top_level().iter());
        blocks.filter(is_rootform).map(|block| block.key().span).collect::<HashSet<_>>()
    });

    for diagnostic in diagnostics {
        if diagnostic.lint == unknown_block::NAME && block_types.contains(&diagnostic.span) {
            diagnostic.fix = None;
            diagnostic
                .set_help("this is a Rootform block, which belongs in a file named `*.rf.hcl`");
        }
    }
}

/// Reports the manifest in a plain HCL file, or else its first rule or policy.
pub(crate) fn check_file_name(
    path: &Path,
    file: &ParsedFile,
    has_schema: bool,
    files: Files<'_>,
) -> Option<Diagnostic> {
    if file.file_type != FileType::HCL {
        return None;
    }

    let items = file.document()?.top_level();
    if !has_schema && let Some(manifest) = items.iter().find(|block| is_manifest(*block)) {
        return Some(legacy_file_name::unread(
            manifest.header(),
            &manifest.name().replace('_', " "),
        ));
    }

    let mut blocks = items.iter().filter(|block| is_rule_or_policy(*block)).peekable();
    blocks.peek()?;

    // Other programs have rules and policies too, so a file outside a source root needs more evidence.
    let is_in_root = EnclosingRoot::of_file(path, files).is_some();
    let block =
        blocks.find(|block| is_in_root || (!has_schema && has_rootform_reference(*block)))?;
    Some(legacy_file_name::unread(block.header(), &block.name()))
}

fn is_manifest(block: Node<'_>) -> bool {
    (block.is("dialect") || block.is("policy_pack")) && block.labels().len() == 1
}

/// Checks whether a block has the shape of a rule or a policy of Rootform, and not only its type.
fn is_rule_or_policy(block: Node<'_>) -> bool {
    let typical_items: &[&str] = if block.is("rule") {
        &["match"]
    } else if block.is("policy") {
        &["target", "assert"]
    } else {
        return false;
    };
    block.labels().len() == 1 && typical_items.iter().any(|name| block.items().find(name).is_some())
}

/// Checks whether a block has a reference that only Rootform has: `as = concept.queue`, `concept = aws.concept.queue`,
/// `rules = [aws.rule.vpc]`, or `where = source.size > 2`.
fn has_rootform_reference(block: Node<'_>) -> bool {
    let selects = |attribute: Option<Node<'_>>, kind: &str| {
        let Some(ValueRef::Native(tokens)) = attribute.and_then(Node::value) else { return false };
        let text = block.document().text();
        tokens.array_windows().any(|[name, next]| {
            name.kind == TokenKind::Identifier
                && name.text(text) == kind
                && next.kind == TokenKind::Dot
        })
    };
    let nested = |block_type, name| block.items().find(block_type)?.attribute(name);

    selects(block.attribute("as"), "concept")
        || selects(nested("target", "concept"), "concept")
        || selects(nested("target", "rules"), "rule")
        || (selects(nested("match", "where"), "source") && nested("match", "type").is_some())
}

//! The fix that removes an unused variable, local value or data source of a Terraform module.

use crate::diagnostic::FileDiagnostic;
use crate::edit::{Edit, Fix};
use crate::schema::removal::removal_with_comments;
use crate::span::Span;
use crate::syntax::comments::with_comments;
use crate::syntax::document::{Document, Node};
use crate::syntax::literal::is_trivia;
use crate::syntax::token::{Token, TokenKind};
use crate::terraform::fix_pass::FixContext;
use crate::terraform::model::{Declaration, SymbolKind};
use crate::terraform::variable_setters::VariableSetters;
use foldhash::HashMap;
use std::cell::LazyCell;
use std::ops::Range;

/// The data sources that do something when they are read, or that exist to fail.
const WITH_EFFECTS: [&str; 13] = [
    "archive_file",
    "assert_test",
    "aws_lambda_invocation",
    "azapi_resource_action",
    "external",
    "http",
    "local_command",
    "shell_script",
    "terracurl_request",
    "validation_error",
    "validation_errors",
    "validation_warning",
    "validation_warnings",
];

/// Parts of the names of local values that are meant to fail for invalid inputs.
const ASSERTIONS: [&str; 3] = ["assert", "check", "validat"];

/// Words in the first comments of a file that are about all of it, in lower case.
const ABOUT_FILE: [&str; 7] =
    ["allow-file", "copyright", "ignore-file", "licence", "license", "schema(", "spdx"];

pub(super) fn add_fixes(context: &FixContext<'_>, found: &mut [&mut FileDiagnostic]) {
    let FixContext { module, sources, files, .. } = *context;
    // A part that cannot be read may use any definition.
    if !module.gaps.is_empty() {
        return;
    }
    let setters = LazyCell::new(|| VariableSetters::of(&module.directory, files));
    let by_header: HashMap<_, _> = module
        .declarations
        .iter()
        .filter(|declaration| is_defined_once(declaration))
        .map(|declaration| ((declaration.file, declaration.header), declaration))
        .collect();
    for FileDiagnostic { file, diagnostic } in found.iter_mut().map(|found| &mut **found) {
        let Some(declaration) = by_header.get(&(*file, diagnostic.span)) else { continue };
        let Some(node) = sources.nodes(declaration).next() else { continue };
        let symbol = &declaration.symbol;
        let is_removable = match symbol.kind {
            SymbolKind::Local => !is_assertion(node),
            SymbolKind::Data => {
                symbol.type_name().is_some_and(|name| !WITH_EFFECTS.contains(&name))
            }
            SymbolKind::Variable => {
                node.items().find("validation").is_none() && !setters.may_set(symbol.name())
            }
            _ => false,
        };
        if is_removable && let Some(edit) = removal(node) {
            diagnostic.set_fix(Fix::risky(format!("remove the {}", symbol.kind.noun()), [edit]));
        }
    }
}

fn is_defined_once(declaration: &Declaration) -> bool {
    declaration.first == declaration.id
        && declaration.alternatives.is_empty()
        && declaration.overrides.is_empty()
}

/// Checks whether a local value looks like `valid ? true : tobool("message")`.
fn is_assertion(local: Node<'_>) -> bool {
    let value = local.text(local.value_span());
    let fails_with_message = ["tobool(\"", "tonumber(\""].iter().any(|call| value.contains(call));
    fails_with_message
        || (value.contains('(') && ASSERTIONS.iter().any(|word| local.name().contains(word)))
}

/// Returns the edit that removes a definition with its comments.
fn removal(definition: Node<'_>) -> Option<Edit> {
    let Document::Native { text, tokens, .. } = definition.document() else { return None };
    let own = with_own_comments(text, tokens, definition.extent());
    let is_code = |token: &&Token| token.kind != TokenKind::Newline;
    let before = tokens[..own.start].iter().rfind(is_code);
    let after = tokens[own.end..].iter().find(is_code);
    // A `locals` block does not stay behind empty.
    let is_alone = before.is_some_and(|token| token.kind == TokenKind::OpenBrace)
        && after.is_some_and(|token| token.kind == TokenKind::CloseBrace);
    if !is_alone {
        return Some(removal_with_comments(text, tokens, own));
    }
    let keyword = tokens[..own.start].iter().filter(|token| !is_trivia(token.kind)).nth_back(1)?;
    let block = with_own_comments(text, tokens, keyword.span.to(after?.span));
    (keyword.text(text) == "locals").then(|| removal_with_comments(text, tokens, block))
}

/// Returns the tokens of the item at `span` with its comments, except for those about the whole file
/// and for the heading of a section.
fn with_own_comments(text: &str, tokens: &[Token], span: Span) -> Range<usize> {
    let all = with_comments(tokens, span);
    let name = tokens.partition_point(|token| token.span.start < span.start);
    let comments = &text[tokens[all.start].span.start as usize..span.start as usize];
    let is_at_top = tokens[..all.start].iter().all(|token| is_trivia(token.kind));
    if is_at_top && ABOUT_FILE.iter().any(|word| comments.to_lowercase().contains(word)) {
        return name..all.end;
    }
    let is_ruler = |index: &usize| {
        let comment = tokens[*index].text(text).trim_end();
        let is_only_signs = comment.len() > 2 && comment.chars().all(|c| " #*-/=".contains(c));
        let has_line =
            ["#####", "-----", "=====", "*****"].iter().any(|line| comment.contains(line));
        tokens[*index].kind == TokenKind::LineComment && (is_only_signs || has_line)
    };
    (all.start..name).rfind(is_ruler).map_or(all.start, |ruler| ruler + 1)..all.end
}

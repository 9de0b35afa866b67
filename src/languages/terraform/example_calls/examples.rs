//! Finds the `module` blocks in a Markdown file that call a module of the repository.

use super::gaps::fill_gap;
use super::sources::resolve_source;
use crate::db::{Files, ParsedFile, parent};
use crate::diagnostic::omission::{OmissionKind, Omissions, UncheckedExample};
use crate::languages::terraform::purpose::ShownCall;
use crate::languages::terraform::typing::ModuleInterface;
use crate::languages::terraform::typing::blocks::calls::META_ARGUMENTS;
use crate::source::file_types::FileType;
use crate::span::Span;
use crate::syntax::document::Node;
use crate::syntax::markdown::{CodeBlock, MarkdownFile};
use crate::text::PathText;
use std::path::Path;
use std::sync::Arc;

/// Parts of the paths of documents that show old versions on purpose.
const HISTORY_WORDS: [&str; 6] = ["changelog", "changes", "history", "migrat", "release", "upgrad"];

/// A `module` block that calls a module of the repository.
pub(super) struct ExampleCall<'a> {
    /// The fenced block that contains the call.
    block: &'a CodeBlock,
    /// The offset of the call in the code of the block.
    start: u32,
    /// The module that the example calls.
    pub(super) child: Arc<ModuleInterface>,
}

impl ExampleCall<'_> {
    /// Converts a span in the call to a span in the Markdown file.
    pub(super) fn span_in_file(&self, span: Span) -> Span {
        self.block.in_file(span.shifted(self.start))
    }

    /// Checks whether a part of the value of an argument is left out, so that [`fill_gap`] has replaced it.
    pub(super) fn has_gap(&self, argument: Node<'_>) -> bool {
        let span = argument.value_span();
        let original = self.block.code.get(span.shifted(self.start).range());
        original != Some(argument.text(span))
    }
}

/// Calls `visit` for each argument of each example in the file at `path` that calls a module of the repository. Returns
/// the examples that are skipped.
pub(super) fn visit_arguments(
    path: &Path,
    files: Files<'_>,
    visit: &mut dyn FnMut(Node<'_>, &ExampleCall<'_>),
) -> Omissions {
    let is_history = shows_old_versions(path, files);
    let text = files.text(path).unwrap_or_default();
    let blocks = MarkdownFile::parse(&text).blocks;

    let mut omissions = Omissions::default();
    for block in &blocks {
        for call in ShownCall::find_all(&block.code) {
            if is_history {
                skip(&call, UncheckedExample::OldVersion, &mut omissions);
            } else if let Err(reason) = visit_call(&call, block, parent(path), files, visit) {
                skip(&call, reason, &mut omissions);
            }
        }
    }

    // A call outside of a fenced block is not checked, but the run says so.
    for call in ShownCall::find_all(&text) {
        if !is_in_block(call.span.start, &blocks) {
            skip(&call, UncheckedExample::NotFenced, &mut omissions);
        }
    }
    omissions
}

fn skip(call: &ShownCall, reason: UncheckedExample, omissions: &mut Omissions) {
    omissions.add(OmissionKind::Example, reason, [format!("module.{}", call.name)]);
}

/// Checks whether the path of a document suggests a changelog or a guide for upgrades.
fn shows_old_versions(path: &Path, files: Files<'_>) -> bool {
    let repository = files.repository(parent(path));
    let relative = path.trim_prefix(&repository).to_slash_lossy().to_lowercase();

    // The README in `modules/helm-release` is about that module.
    !relative.ends_with("readme.md") && HISTORY_WORDS.iter().any(|word| relative.contains(word))
}

/// Checks whether an offset in a Markdown file is in one of its sorted `blocks`.
fn is_in_block(offset: u32, blocks: &[CodeBlock]) -> bool {
    let index = blocks.partition_point(|block| block.lines.end <= offset);
    blocks.get(index).is_some_and(|block| block.lines.start <= offset)
}

/// Visits the arguments of a call in a Markdown file in `directory`.
///
/// The error is the reason why the call, or a part of it, is not checked.
fn visit_call(
    shown_call: &ShownCall,
    block: &CodeBlock,
    directory: &Path,
    files: Files<'_>,
    visit: &mut dyn FnMut(Node<'_>, &ExampleCall<'_>),
) -> Result<(), UncheckedExample> {
    let code: String =
        block.code[shown_call.span.range()].split_inclusive('\n').map(fill_gap).collect();
    let parsed = ParsedFile::new(code.into(), FileType::TERRAFORM);
    let document = parsed.valid_document().ok_or(UncheckedExample::InvalidSyntax)?;
    let call = document.top_level().find("module").ok_or(UncheckedExample::InvalidSyntax)?;

    let child_directory = call
        .attribute("source")
        .and_then(Node::literal)
        .and_then(|source| resolve_source(&source.text, directory, files))
        .ok_or(UncheckedExample::UnknownSource)?;
    let example = ExampleCall {
        block,
        start: shown_call.span.start,
        child: ModuleInterface::of(&child_directory, files),
    };

    for item in call.items().iter() {
        if !item.is_block() && !META_ARGUMENTS.contains(&&*item.name()) {
            visit(item, &example);
        }
    }

    // The arguments have been checked, but nested blocks cannot be compared with variables.
    if call.items().iter().any(|item| item.is_block() && !item.is("lifecycle")) {
        return Err(UncheckedExample::NestedBlock);
    }
    Ok(())
}

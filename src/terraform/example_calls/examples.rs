//! Finds the `module` blocks in a Markdown file that call a module of the repository.
//!
//! An example often leaves things out, so it is made valid before it is parsed:
//!
//! ```hcl
//! module "network" {
//!   source  = "./modules/network"
//!   vpc_id  = <VPC ID>
//!   subnets = [...]
//!   ...
//! }
//! ```

use super::sources::called_directory;
use crate::db::{Files, ParsedFile, parent};
use crate::diagnostic::omission::{OmissionKind, Omissions, UncheckedExample};
use crate::languages::FileType;
use crate::span::Span;
use crate::syntax::document::Node;
use crate::syntax::markdown::{CodeBlock, MarkdownFile};
use crate::terraform::purpose::ShownCall;
use crate::terraform::typing::ModuleInterface;
use crate::terraform::typing::calls::META_ARGUMENTS;
use std::path::Path;
use std::sync::Arc;

/// Parts of the paths of documents that show old versions on purpose.
const HISTORIES: [&str; 6] = ["changelog", "changes", "history", "migrat", "release", "upgrad"];

/// A `module` block that calls a module of the repository.
pub(super) struct ExampleCall<'a> {
    /// The fenced block that contains the call.
    block: &'a CodeBlock,
    /// The offset of the call in the code of the block.
    start: u32,
    pub(super) called: Arc<ModuleInterface>,
}

impl ExampleCall<'_> {
    /// Converts a span in the call to a span in the Markdown file.
    pub(super) fn in_file(&self, span: Span) -> Span {
        self.block.in_file(span.shifted(self.start))
    }

    /// Checks whether a part of the value of an argument is left out, so that [`without_gap`] has replaced it.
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

    let mut skipped = Omissions::default();
    let mut skip = |call: &ShownCall, reason: UncheckedExample| {
        skipped.add(OmissionKind::Example, reason, [format!("module.{}", call.name)]);
    };

    for block in &blocks {
        for call in ShownCall::find_all(&block.code) {
            if is_history {
                skip(&call, UncheckedExample::OldVersion);
            } else if let Err(reason) = visit_call(&call, block, parent(path), files, visit) {
                skip(&call, reason);
            }
        }
    }

    for call in ShownCall::find_all(&text) {
        if !is_in_block(call.span.start, &blocks) {
            skip(&call, UncheckedExample::NotFenced);
        }
    }
    skipped
}

/// Checks whether the path of a document suggests a changelog or a guide for upgrades.
fn shows_old_versions(path: &Path, files: Files<'_>) -> bool {
    let repository = files.repository(parent(path));
    let relative = path.strip_prefix(&repository).unwrap_or(path).to_string_lossy().to_lowercase();

    // The README in `modules/helm-release` is about that module.
    !relative.ends_with("readme.md") && HISTORIES.iter().any(|word| relative.contains(word))
}

/// Checks whether an offset in a Markdown file is in one of its sorted `blocks`.
fn is_in_block(offset: u32, blocks: &[CodeBlock]) -> bool {
    let index = blocks.partition_point(|block| block.lines.end <= offset);
    blocks.get(index).is_some_and(|block| block.lines.start <= offset)
}

/// Visits the arguments of a call in a Markdown file in `directory`, or returns the reason why it is skipped.
fn visit_call(
    shown: &ShownCall,
    block: &CodeBlock,
    directory: &Path,
    files: Files<'_>,
    visit: &mut dyn FnMut(Node<'_>, &ExampleCall<'_>),
) -> Result<(), UncheckedExample> {
    let code: String =
        block.code[shown.span.range()].split_inclusive('\n').map(without_gap).collect();
    let parsed = ParsedFile::new(code.into(), FileType::TERRAFORM);
    let document = parsed.valid_document().ok_or(UncheckedExample::InvalidSyntax)?;
    let call = document.top_level().find("module").ok_or(UncheckedExample::InvalidSyntax)?;

    let called = call
        .attribute("source")
        .and_then(Node::literal)
        .and_then(|source| called_directory(&source.text, directory, files))
        .ok_or(UncheckedExample::UnknownSource)?;
    let example =
        ExampleCall { block, start: shown.span.start, called: ModuleInterface::of(&called, files) };

    for item in call.items().iter() {
        if !item.is_block() && !META_ARGUMENTS.contains(&&*item.name()) {
            visit(item, &example);
        }
    }

    if call.items().iter().any(|item| item.is_block() && !item.is("lifecycle")) {
        return Err(UncheckedExample::NestedBlock);
    }
    Ok(())
}

/// Blanks a line of dots, and turns a value such as `[...]` or `<VPC ID>` into a name. All offsets stay the same.
fn without_gap(line: &str) -> String {
    let (code, filler) = match line.split_once('=') {
        Some((_, value)) => (value, "_"),
        None => (line, " "),
    };
    let code = code.split('#').next().unwrap_or(code).trim();

    if is_placeholder(code) {
        line.replacen(code, &filler.repeat(code.len()), 1)
    } else {
        line.to_owned()
    }
}

/// Checks for `...`, `…` or `<TEXT>`, which can be in brackets and be followed by a comma.
fn is_placeholder(code: &str) -> bool {
    const BRACKETS: [(char, char); 3] = [('[', ']'), ('{', '}'), ('(', ')')];

    let item = code.trim_end_matches(',');
    let content = BRACKETS
        .iter()
        .find_map(|(open, close)| item.strip_prefix(*open)?.strip_suffix(*close))
        .unwrap_or(item)
        .trim();

    content.starts_with("..")
        || content.starts_with('…')
        || (content.starts_with('<') && content.ends_with('>'))
}

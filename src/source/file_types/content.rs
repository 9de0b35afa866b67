//! Recognition of a language by the content of a file, where the name is not enough.

use super::{FileType, bake, nomad, terragrunt};
use crate::suggest::similar_name;
use crate::syntax::document::{Document, PlainText};
use crate::syntax::native::Reader;
use crate::syntax::reach::visit_parts;
use crate::syntax::selections::selections;
use crate::syntax::token::{Token, TokenKind};
use std::path::Path;

/// The type of a top-level block, and the number of its labels.
type BlockShape<'a> = (&'a str, usize);

/// The blocks that only Rootform has.
const ROOTFORM_BLOCKS: &[BlockShape<'_>] = &[
    ("concept", 1),
    ("context", 1),
    ("dialect", 1),
    ("policy", 1),
    ("policy_pack", 1),
    ("relation", 1),
    ("rule", 1),
];

const NOMAD_BLOCKS: &[BlockShape<'_>] = &[("job", 1)];

const PACKER_BLOCKS: &[BlockShape<'_>] = &[("build", 0), ("packer", 0), ("source", 2)];

const BAKE_BLOCKS: &[BlockShape<'_>] = &[("group", 1), ("target", 1)];

const TERRAGRUNT_BLOCKS: &[BlockShape<'_>] =
    &[("dependency", 1), ("generate", 1), ("include", 0), ("include", 1), ("remote_state", 0)];

const TERRAGRUNT_STACK_BLOCKS: &[BlockShape<'_>] = &[("stack", 1), ("unit", 1)];

const TERRAFORM_TEST_BLOCKS: &[BlockShape<'_>] = &[
    ("mock_data", 1),
    ("mock_provider", 1),
    ("mock_resource", 1),
    ("override_data", 0),
    ("override_module", 0),
    ("override_resource", 0),
    ("run", 1),
    ("variables", 0),
];

const TERRAFORM_QUERY_BLOCKS: &[BlockShape<'_>] = &[("list", 2)];

const TERRAFORM_BLOCKS: &[BlockShape<'_>] = &[
    ("action", 2),
    ("check", 1),
    ("data", 2),
    ("ephemeral", 2),
    ("import", 0),
    ("locals", 0),
    ("module", 1),
    ("moved", 0),
    ("output", 1),
    ("provider", 1),
    ("removed", 0),
    ("resource", 2),
    ("terraform", 0),
    ("variable", 1),
];

/// Blocks of access policies of Vault, Consul and Nomad, which are often in a `root.hcl`.
const POLICY_BLOCKS: &[BlockShape<'_>] =
    &[("path", 1), ("namespace", 1), ("key_prefix", 1), ("node_prefix", 1), ("service_prefix", 1)];

/// The types of all top-level blocks of Bake.
const BAKE_BLOCK_TYPES: [&str; 4] = ["function", "group", "target", "variable"];

/// Attributes that tell a `target` of Bake from the `target` blocks of other programs.
const BAKE_TARGET_ATTRIBUTES: [&str; 4] = ["cache-from", "dockerfile", "inherits", "platforms"];

/// The name of standard input before it's read, and if it's Rootform.
pub(crate) const UNNAMED: &str = "stdin.rf.hcl";

/// The name of standard input if it's plain HCL.
pub(crate) const PLAIN_STDIN: &str = "stdin.hcl";

/// The name of standard input if it contains one of these blocks. The first row that matches applies.
///
/// Terraform comes last, since Packer, Bake and Terragrunt also have some of its blocks.
const STDIN_NAMES: [(&[BlockShape<'_>], &str); 9] = [
    (ROOTFORM_BLOCKS, UNNAMED),
    (NOMAD_BLOCKS, "stdin.nomad.hcl"),
    (PACKER_BLOCKS, "stdin.pkr.hcl"),
    (BAKE_BLOCKS, "docker-bake.hcl"),
    (TERRAGRUNT_BLOCKS, "terragrunt.hcl"),
    (TERRAGRUNT_STACK_BLOCKS, "terragrunt.stack.hcl"),
    (TERRAFORM_TEST_BLOCKS, "stdin.tftest.hcl"),
    (TERRAFORM_QUERY_BLOCKS, "stdin.tfquery.hcl"),
    (TERRAFORM_BLOCKS, "stdin.tf"),
];

impl FileType {
    /// Checks whether the content of a file can change the type that its name implies.
    pub(crate) fn is_uncertain(self) -> bool {
        !self.is_json && [Self::HCL.kind, &bake::BAKE, &terragrunt::TERRAGRUNT].contains(&self.kind)
    }

    /// Returns the type of a file whose name implies `self`, and whose `text` the `reader` has read.
    pub(crate) fn with_content(self, text: &str, reader: &Reader) -> Self {
        if self == Self::HCL {
            if has_any_block(text, reader, NOMAD_BLOCKS) {
                return Self { kind: &nomad::NOMAD, ..self };
            }
            if is_bake(text, reader) {
                return Self { kind: &bake::BAKE, ..self };
            }
        }

        // Other programs also use names such as `bake.hcl` and `root.hcl`.
        if *self.kind == bake::BAKE && has_only_blocks_unlike_bake(text, reader) {
            return Self::HCL;
        }
        if *self.kind == terragrunt::TERRAGRUNT && has_any_block(text, reader, POLICY_BLOCKS) {
            return Self::HCL;
        }
        self
    }

    /// Like [`FileType::with_content`]. Calls `read` for the text only if it matters.
    pub(crate) fn with_text(self, read: impl FnOnce() -> Option<String>) -> Self {
        if !self.is_uncertain() {
            return self;
        }
        let Some(text) = read() else { return self };

        let mut reader = Reader::default();
        reader.read(&text);
        self.with_content(&text, &reader)
    }
}

/// Checks whether a file with a plain name is a template of Packer. Packer needs `*.pkr.hcl`, so people copy or rename it.
pub(crate) fn is_packer_template(text: &str, reader: &Reader) -> bool {
    let has = |shape| has_any_block(text, reader, &[shape]);
    has(("packer", 0)) || (has(("source", 2)) && has(("build", 0)))
}

/// Returns the name for a text on standard input, which determines its language.
pub(crate) fn name_of_stdin(text: &str) -> &'static str {
    name_by_blocks(text).unwrap_or_else(|| name_by_attributes(text))
}

/// Returns a file name for the language that the blocks of a text suggest, or `None` if it has no blocks.
pub(crate) fn name_by_blocks(text: &str) -> Option<&'static str> {
    let mut reader = Reader::default();
    reader.read(text);
    top_level_blocks(text, &reader).next()?;

    for (blocks, name) in STDIN_NAMES {
        if has_any_block(text, &reader, blocks) {
            return Some(name);
        }
    }

    // A known block with a typo or the wrong labels is a mistake in that language. The blocks of a stack are no
    // evidence for that, since many formats have an `init` or a `stack` without a label.
    let resembles = |(block_type, labels): BlockShape<'_>,
                     &(known_type, known_labels): &BlockShape<'_>| {
        block_type == known_type
            || (labels == known_labels && similar_name(block_type, &[known_type]).is_some())
    };
    for (blocks, name) in STDIN_NAMES {
        if blocks != TERRAGRUNT_STACK_BLOCKS
            && top_level_blocks(text, &reader)
                .any(|block| blocks.iter().any(|known| resembles(block, known)))
        {
            return Some(name);
        }
    }
    Some(PLAIN_STDIN)
}

/// Returns the name for a text without blocks. Comments alone are treated as a variable file, so that a file whose code
/// is commented out keeps its form.
fn name_by_attributes(text: &str) -> &'static str {
    let mut reader = Reader::default();
    let is_valid = reader.read(text).is_empty();
    let Reader { tokens, outline } = &reader;
    let document = Document::Native { text, tokens, outline };
    if !is_valid || !has_call_or_reference(document) {
        return "stdin.tfvars";
    }

    let sets = |name| document.top_level().find(name).is_some();
    if sets("inputs") {
        "terragrunt.hcl"
    } else if sets("where") || sets("assert") {
        UNNAMED
    } else {
        PLAIN_STDIN
    }
}

/// Checks for code that a variable file can't have. A bare word is more likely a string that lacks its quotes.
fn has_call_or_reference(document: Document<'_>) -> bool {
    let mut is_found = false;
    let may_have_one = |source: &str| source.contains(['(', '.', '[']);

    document.expressions(PlainText::None).visit_trees(may_have_one, |tree| {
        let chains = selections(tree);
        is_found |= chains.iter().any(|chain| chain.root.is_some() && !chain.steps.is_empty());
        visit_parts(tree.expression(), &mut |part, _| is_found |= part.is_func_call());
    });
    is_found
}

/// Checks whether the file at `path` is a text template, although its name ends with `.hcl`.
pub(crate) fn is_template(path: &Path) -> bool {
    let name = path.as_os_str().as_encoded_bytes();
    [".pkrtpl.hcl", ".tftpl.hcl"].iter().any(|suffix| name.ends_with(suffix.as_bytes()))
}

/// Checks for a file such as `prod.s3.tfbackend`. It is plain HCL, which a search lints but does not format.
pub(crate) fn is_backend_file(path: &Path) -> bool {
    path.as_os_str().as_encoded_bytes().ends_with(b".tfbackend")
}

/// Checks whether the name of a file is also used for other things than HCL, so that the file only
/// counts if its content has a language.
pub(crate) fn needs_content(path: &Path) -> bool {
    path.as_os_str().as_encoded_bytes().ends_with(b".job")
}

/// Checks whether all blocks of a file belong to Bake, and one of them is a typical `target`:
///
/// ```hcl
/// target "web" {
///   dockerfile = "web.Dockerfile"
/// }
/// ```
fn is_bake(text: &str, reader: &Reader) -> bool {
    if top_level_blocks(text, reader).any(|(block_type, _)| !BAKE_BLOCK_TYPES.contains(&block_type))
    {
        return false;
    }

    let Reader { tokens, outline } = reader;
    let name_of = |index| tokens[outline.item(index).name].text(text);
    for index in outline.body(None) {
        let is_target = outline.item(index).is_block() && name_of(index) == "target";
        if is_target
            && outline
                .body(Some(index))
                .map(name_of)
                .any(|name| BAKE_TARGET_ATTRIBUTES.contains(&name))
        {
            return true;
        }
    }
    false
}

/// Checks whether a file has blocks, and none of them is a block of Bake or a misspelling of one.
fn has_only_blocks_unlike_bake(text: &str, reader: &Reader) -> bool {
    let mut blocks = top_level_blocks(text, reader).peekable();
    blocks.peek().is_some()
        && blocks.all(|(block_type, _)| similar_name(block_type, &BAKE_BLOCK_TYPES).is_none())
}

fn has_any_block(text: &str, reader: &Reader, shapes: &[BlockShape<'_>]) -> bool {
    top_level_blocks(text, reader).any(|block| shapes.contains(&block))
}

fn top_level_blocks<'a>(text: &'a str, reader: &'a Reader) -> impl Iterator<Item = BlockShape<'a>> {
    let Reader { tokens, outline } = reader;
    outline
        .body(None)
        .map(|index| outline.item(index))
        .filter(|item| item.is_block())
        .map(|block| (tokens[block.name].text(text), count_labels(&tokens[block.labels()])))
}

/// Counts the labels in the tokens between the type and the body of a block. Labels can be quoted or bare.
fn count_labels(tokens: &[Token]) -> usize {
    tokens
        .iter()
        .filter(|token| matches!(token.kind, TokenKind::Identifier | TokenKind::OpenQuote))
        .count()
}

//! Recognition of a language by the content of a file, where the name is not enough.

use super::{FileType, bake, nomad, terragrunt};
use crate::suggest::similar_name;
use crate::syntax::native::Reader;
use crate::syntax::token::TokenKind;
use std::path::Path;

/// Top-level blocks that only Rootform has, with their numbers of labels.
const ROOTFORM: [(&str, usize); 7] = [
    ("concept", 1),
    ("context", 1),
    ("dialect", 1),
    ("policy", 1),
    ("policy_pack", 1),
    ("relation", 1),
    ("rule", 1),
];

const NOMAD: [(&str, usize); 1] = [("job", 1)];

const BAKE: [&str; 4] = ["function", "group", "target", "variable"];

/// Attributes that tell a `target` of Bake from those of other programs.
const IN_BAKE: [&str; 4] = ["cache-from", "dockerfile", "inherits", "platforms"];

/// Blocks of access policies of Vault, Consul and Nomad, which are often in a `root.hcl`.
const POLICY: [(&str, usize); 5] =
    [("path", 1), ("namespace", 1), ("key_prefix", 1), ("node_prefix", 1), ("service_prefix", 1)];

const TERRAFORM_TEST: [(&str, usize); 8] = [
    ("mock_data", 1),
    ("mock_provider", 1),
    ("mock_resource", 1),
    ("override_data", 0),
    ("override_module", 0),
    ("override_resource", 0),
    ("run", 1),
    ("variables", 0),
];

const TERRAFORM: [(&str, usize); 14] = [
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

/// The name of standard input, if nothing indicates another language.
pub(crate) const UNNAMED: &str = "stdin.rf.hcl";

/// Top-level blocks, and the name of a file with one of them.
type Name = (&'static [(&'static str, usize)], &'static str);

/// Languages that also have some of the blocks of Terraform.
const LIKE_TERRAFORM: [Name; 3] = [
    (&[("build", 0), ("packer", 0), ("source", 2)], "stdin.pkr.hcl"),
    (&[("group", 1), ("target", 1)], "docker-bake.hcl"),
    (
        &[("dependency", 1), ("generate", 1), ("include", 0), ("include", 1), ("remote_state", 0)],
        "terragrunt.hcl",
    ),
];

/// Names of standard input by its blocks. The first that matches applies.
const NAMES: [Name; 5] = [
    (&ROOTFORM, UNNAMED),
    (&NOMAD, "stdin.nomad.hcl"),
    (&TERRAFORM_TEST, "stdin.tftest.hcl"),
    (&[("list", 2)], "stdin.tfquery.hcl"),
    (&TERRAFORM, "stdin.tf"),
];

/// Returns the types of the top-level blocks, with their numbers of labels.
fn blocks<'a>(text: &'a str, reader: &'a Reader) -> impl Iterator<Item = (&'a str, usize)> {
    let Reader { tokens, outline } = reader;
    outline.body(None).map(|at| outline.item(at)).filter(|item| item.is_block()).map(|item| {
        let kinds = tokens[item.labels()].iter().map(|token| token.kind);
        let labels =
            kinds.filter(|kind| matches!(kind, TokenKind::Identifier | TokenKind::OpenQuote));
        (tokens[item.name].text(text), labels.count())
    })
}

/// Returns the name for a text on standard input, which determines its language.
pub(crate) fn name_of_stdin(text: &str) -> &'static str {
    let mut reader = Reader::default();
    reader.read(text);
    // Comments alone count as attributes, so that a file whose code is commented out keeps its form.
    if blocks(text, &reader).next().is_none() {
        return "stdin.tfvars";
    }
    let has = |known: &[(&str, usize)]| blocks(text, &reader).any(|block| known.contains(&block));
    let find = |names: &[Name]| names.iter().find(|(known, _)| has(known)).map(|(_, name)| *name);
    match find(&NAMES) {
        Some(name) if name.starts_with("stdin.tf") => find(&LIKE_TERRAFORM).unwrap_or(name),
        name => name.or_else(|| find(&LIKE_TERRAFORM)).unwrap_or(UNNAMED),
    }
}

/// Checks whether the file at `path` is a text template, although its name ends like that of HCL.
pub(crate) fn is_template(path: &Path) -> bool {
    let name = path.as_os_str().as_encoded_bytes();
    [".pkrtpl.hcl", ".tftpl.hcl"].iter().any(|end| name.ends_with(end.as_bytes()))
}

/// Checks whether the name of a file is also used for other things than HCL, so that the file only
/// counts if its content has a language.
pub(crate) fn needs_content(path: &Path) -> bool {
    path.as_os_str().as_encoded_bytes().ends_with(b".job")
}

fn is_bake(text: &str, reader: &Reader) -> bool {
    let name = |at| reader.tokens[reader.outline.item(at).name].text(text);
    let is_target = |at| {
        reader.outline.item(at).is_block()
            && name(at) == "target"
            && reader.outline.body(Some(at)).any(|inner| IN_BAKE.contains(&name(inner)))
    };
    blocks(text, reader).all(|(name, _)| BAKE.contains(&name))
        && reader.outline.body(None).any(is_target)
}

impl FileType {
    /// Checks whether the content of a file can change the type that its name implies.
    pub(crate) fn is_uncertain(self) -> bool {
        !self.is_json
            && [Self::HCL.language, &bake::BAKE, &terragrunt::TERRAGRUNT].contains(&self.language)
    }

    /// Returns the type of a file whose name implies `self`, and whose `text` the `reader` has read.
    pub(crate) fn with_content(self, text: &str, reader: &Reader) -> Self {
        if self == Self::HCL && blocks(text, reader).any(|block| NOMAD.contains(&block)) {
            return Self { language: &nomad::NOMAD, ..self };
        }
        if self == Self::HCL && is_bake(text, reader) {
            return Self { language: &bake::BAKE, ..self };
        }
        let mut blocks = blocks(text, reader).peekable();
        let is_other = if *self.language == bake::BAKE {
            blocks.peek().is_some() && blocks.all(|(name, _)| similar_name(name, &BAKE).is_none())
        } else {
            *self.language == terragrunt::TERRAGRUNT && blocks.any(|block| POLICY.contains(&block))
        };
        if is_other { Self::HCL } else { self }
    }

    /// Like [`FileType::with_content`]. Calls `read` for the text only if it matters.
    pub(crate) fn with_text(self, read: impl FnOnce() -> Option<String>) -> Self {
        let Some(text) = self.is_uncertain().then(read).flatten() else { return self };
        let mut reader = Reader::default();
        reader.read(&text);
        self.with_content(&text, &reader)
    }
}

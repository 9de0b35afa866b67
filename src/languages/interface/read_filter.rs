//! Keeps the search for the readers of a file cheap.

use super::path_collector::{ARCHIVE_ARGUMENTS, FILE_ARGUMENTS};
use crate::semantic::types::READING_FUNCTIONS;
use crate::syntax::lexer::lex;
use crate::syntax::literal::is_trivia;
use crate::syntax::named_values::value_at_start;
use crate::syntax::token::{Token, TokenKind};
use memchr::memmem::Finder;
use std::sync::LazyLock;

/// Number of bytes after the name of a function in which its path is looked for. A longer one may be any file.
const MAX_ARGUMENTS_LENGTH: usize = 200;

static FILE: LazyLock<Finder<'_>> = LazyLock::new(|| Finder::new("file"));

/// A search of the source text for what may matter to the files with one extension. It only saves evaluating the many
/// modules and attributes that read nothing, or only scripts and data.
#[derive(Clone, PartialEq, Eq)]
pub(crate) struct ReadFilter {
    pub(crate) extension: String,
    /// Whether a file only matters if `templatefile` renders it.
    pub(crate) only_templates: bool,
}

impl ReadFilter {
    /// Checks whether `text` has a call or an argument that may put such a file into a plan.
    pub(crate) fn may_read(&self, text: &str) -> bool {
        let mut arguments =
            ARCHIVE_ARGUMENTS.into_iter().chain(FILE_ARGUMENTS.map(|[_, label, _]| label));
        let has_argument = !self.only_templates && arguments.any(|name| text.contains(name));
        has_argument || FILE.find_iter(text.as_bytes()).any(|word| self.is_in_read(text, word))
    }

    /// Checks whether the word `file` at an `offset` is in the name of a call that may read such a file.
    fn is_in_read(&self, text: &str, offset: usize) -> bool {
        let is_in_name = |c: char| c.is_ascii_alphanumeric() || c == '_';
        let start = text[..offset].trim_end_matches(is_in_name).len();
        let end = text.len() - text[offset..].trim_start_matches(is_in_name).len();

        let function = &text[start..end];
        let is_reader = matches!(function, "templatefile" | "fileset")
            || (!self.only_templates && READING_FUNCTIONS.contains(&function));
        if !is_reader {
            return false;
        }

        let code = &text[end..text.floor_char_boundary(end + MAX_ARGUMENTS_LENGTH)];
        let mut tokens = lex(code);
        tokens.retain(|token| !is_trivia(token.kind));
        let Some((open, mut arguments)) = tokens.split_first() else { return true };
        if open.kind != TokenKind::OpenParen {
            return false;
        }

        if function == "fileset" {
            arguments = arguments.get(value_at_start(arguments).len() + 1..).unwrap_or_default();
        }
        let path = value_at_start(arguments);
        let is_cut_off = path.len() == arguments.len();
        is_cut_off || literal_extension(path, code).is_none_or(|literal| literal == self.extension)
    }

    /// Checks whether `text` may read such a file, or have a string that names one.
    pub(crate) fn may_matter(&self, text: &str) -> bool {
        text.contains(&format!(".{}\"", self.extension)) || self.may_read(text)
    }
}

/// Returns the extension at the end of an `argument` like `"${path.module}/init.sh"`.
fn literal_extension<'t>(argument: &[Token], text: &'t str) -> Option<&'t str> {
    let [first, .., last_text, _closing_quote] = argument else { return None };
    let is_string = first.kind == TokenKind::OpenQuote
        && last_text.kind == TokenKind::QuotedText
        && argument.iter().all(|token| token.kind != TokenKind::Question);

    let (_, extension) = last_text.text(text).rsplit_once('.')?;
    (is_string && extension.chars().all(char::is_alphanumeric)).then_some(extension)
}

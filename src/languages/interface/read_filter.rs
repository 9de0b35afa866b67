//! Keeps the search for the readers of a file cheap.

use super::path_collector::{ARCHIVE_ARGUMENTS, FILE_ARGUMENTS};
use crate::semantic::types::READING_FUNCTIONS;
use crate::syntax::lexer::lex;
use crate::syntax::literal::is_trivia;
use crate::syntax::named_values::value_at_start;
use crate::syntax::token::{Token, TokenKind};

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
        let words: &[&str] =
            if self.only_templates { &["templatefile", "fileset"] } else { &["file"] };
        if has_argument || !words.iter().any(|word| text.contains(word)) {
            return has_argument;
        }

        // In JSON, the lexer also finds the calls in strings.
        let mut tokens = lex(text);
        tokens.retain(|token| !is_trivia(token.kind));
        (1..tokens.len()).filter(|next| tokens[*next].kind == TokenKind::OpenParen).any(|next| {
            let first = || value_at_start(&tokens[next + 1..]);
            let path = match tokens[next - 1].text(text) {
                "templatefile" => first(),
                "fileset" => {
                    value_at_start(tokens.get(next + first().len() + 2..).unwrap_or_default())
                }
                function if !self.only_templates && READING_FUNCTIONS.contains(&function) => {
                    first()
                }
                _ => return false,
            };
            literal_extension(path, text).is_none_or(|literal| literal == self.extension)
        })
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

//! The last step before a diagnostic is shown: withholds the texts and fixes that may show a secret, and masks the
//! secrets in the related files.

use super::quotations::hide_quotations;
use super::{FileSecrets, spans_to_hide, whole_text_spans, with_hidden};
use crate::db::Files;
use crate::diagnostic::edit::Edit;
use crate::diagnostic::name_remedies::{ESCAPE_HELP, starts_interpolation};
use crate::diagnostic::redact::{SecretSource, hide_related_labels};
use crate::diagnostic::refusal::Refusal;
use crate::diagnostic::{Diagnostic, QuotedCode, RelatedFile};
use crate::lint::LintTrait;
use crate::lint::is_syntax_error;
use crate::messages::{unknown_attribute, unknown_function, unknown_symbol};
use crate::span::{Span, merged, overlapping};
use crate::syntax::embedded_credentials::credentials_in_file;
use crate::syntax::lexer::lex;
use crate::syntax::misquoted::{QUOTES, lone_words};
use foldhash::{HashMap, HashSet};
use std::path::Path;
use std::sync::Arc;

/// The help for a string without the right quotes, when the string itself can't be shown.
const QUOTES_HELP: &str = "use double quotes for a string: `\"…\"`";

/// The secrets of a file that is hidden entirely. They include its end, because a syntax error can be right behind the
/// text that it quotes.
const EVERYTHING: &[Span] = &[Span { start: 0, end: u32::MAX }];

/// Number of bytes that a text has to share with a secret to be taken for a quotation. A message can shorten a value, or
/// name a part of it. A secret with escapes has another spelling there, so it's always assumed to be quoted.
const FRAGMENT_LENGTH: usize = 4;

/// Removes the secrets from the diagnostics of one file.
pub(crate) struct Redactor<'a> {
    path: &'a Path,
    source: SecretSource<'a>,
    files: Files<'a>,
    /// Whether fixes stay as they are. An editor applies them, and does not show them.
    pub(crate) keeps_fixes: bool,
    /// The other files that diagnostics refer to. Many diagnostics refer to the same file, which can be large.
    redacted_files: HashMap<*const RelatedFile, RedactedFile>,
}

/// A related file with its redacted copy.
struct RedactedFile {
    /// Keeps the original alive: its address is the key of the cache, and must not be reused.
    _original: Arc<RelatedFile>,
    redacted: Arc<RelatedFile>,
}

impl<'a> Redactor<'a> {
    /// Creates the redactor for the file at `path`. `secrets` are the spans to hide in its `text`.
    pub(crate) fn new(
        path: &'a Path,
        text: &'a str,
        secrets: &'a [Span],
        files: Files<'a>,
    ) -> Self {
        let secrets = if secrets == whole_text_spans(text) { EVERYTHING } else { secrets };

        Self {
            path,
            source: SecretSource { text, secrets },
            files,
            keeps_fixes: false,
            redacted_files: HashMap::default(),
        }
    }

    /// Removes all that may show a secret from a diagnostic.
    pub(crate) fn redact(&mut self, diagnostic: &mut Diagnostic) {
        let Some(repair) = diagnostic.has_repair().then(|| diagnostic.fix.clone()).flatten() else {
            return self.redact_texts_and_fix(diagnostic);
        };

        // The title of a repair is the help of its error, which can quote more than the edits touch.
        diagnostic.replace_fix_with_help();
        self.redact_texts_and_fix(diagnostic);
        let is_near_secret = |edit: &Edit| {
            let around = Span { start: edit.span.start.saturating_sub(1), end: edit.span.end + 1 };
            !overlapping(self.source.secrets, around).is_empty()
        };
        if self.keeps_fixes || !repair.edits.iter().any(is_near_secret) {
            diagnostic.set_repair(&repair.edits);
        } else {
            diagnostic.refuse_fix_quietly(Refusal::ShowsSecret);
        }
    }

    fn redact_texts_and_fix(&mut self, diagnostic: &mut Diagnostic) {
        for related in &mut diagnostic.related {
            if let Some(file) = &mut related.file {
                *file = self.redacted_copy(file);
            }
        }
        hide_related_labels(diagnostic);
        let rewrites_secret = self.hide_rewritten_code(diagnostic);

        if self.is_about_name(diagnostic) {
            if !rewrites_secret {
                return;
            }
        } else if self.quotes_secret(diagnostic) {
            self.source.hide_texts(diagnostic);
        }

        // The title of a migration only has names.
        if !diagnostic.has_migration() {
            self.source.hide_title(diagnostic);
        }
        hide_quotations(diagnostic, self.source);
        if !self.keeps_fixes && self.shows_secret_in_fix(diagnostic) {
            diagnostic.refuse_fix_quietly(Refusal::ShowsSecret);
        }

        if diagnostic.help.is_none()
            && diagnostic.fix.is_none()
            && let Some(help) = self.quoting_help(diagnostic)
        {
            diagnostic.set_help(help);
        }
    }

    /// Checks whether the texts of a diagnostic have to be withheld.
    ///
    /// Any text about a sensitive value may reveal something of it. But a name like `token` is only a hint, and too
    /// common to take the message from every diagnostic at its string.
    fn quotes_secret(&self, diagnostic: &Diagnostic) -> bool {
        if !self.source.may_be_quoted_by(diagnostic) {
            return false;
        }

        let sensitive = &self.files.get::<FileSecrets>(self.path).sensitive;
        is_syntax_error(diagnostic)
            || self.source.secrets == EVERYTHING
            || SecretSource { secrets: sensitive, ..self.source }.may_be_quoted_by(diagnostic)
            || self.repeats_secret(diagnostic)
    }

    /// Checks whether a text of a diagnostic has any fragment of a secret that it points at.
    fn repeats_secret(&self, diagnostic: &Diagnostic) -> bool {
        let SecretSource { text, secrets } = self.source;
        let labels = diagnostic.related.iter().map(|related| &related.message);
        let texts = [&diagnostic.message, &diagnostic.label].into_iter().chain(&diagnostic.help);
        let shown =
            texts.chain(labels).map(|text| text.to_lowercase()).collect::<Vec<_>>().join("\n");
        let fragments: HashSet<&[u8]> = shown.as_bytes().windows(FRAGMENT_LENGTH).collect();

        let mut places = diagnostic.places();
        places.any(|place| {
            overlapping(secrets, place).iter().any(|secret| {
                let secret = text[secret.range()].trim_matches('"').to_lowercase();
                shown.contains(&secret)
                    || secret.contains('\\')
                    || secret.as_bytes().windows(FRAGMENT_LENGTH).any(|it| fragments.contains(it))
            })
        })
    }

    /// Returns a help that quotes nothing, if the diagnostic points at a secret whose quotes look wrong.
    fn quoting_help(&self, diagnostic: &Diagnostic) -> Option<&'static str> {
        let SecretSource { text, secrets } = self.source;
        let secret = text.get(overlapping(secrets, diagnostic.span).first()?.range())?;

        if !is_syntax_error(diagnostic) {
            let is_interpolated = starts_interpolation(text, diagnostic.span);
            let help = if is_interpolated { ESCAPE_HELP } else { QUOTES_HELP };
            return self.is_at_lone_word(diagnostic).then_some(help);
        }
        if secret.starts_with(['[', '{']) || secret.starts_with("<<") {
            let marked = text.get(diagnostic.span.range())?;
            return (marked.starts_with(QUOTES) && !marked.starts_with('"')).then_some(QUOTES_HELP);
        }

        Some(if secret.contains('\n') {
            "use double quotes for a string, or a heredoc (`<<EOT`) if it has several lines"
        } else if secret.starts_with('"') {
            "use double quotes at both ends of the string, and escape any `\"`, `\\`, or `${` in it"
        } else {
            QUOTES_HELP
        })
    }

    /// Checks whether a diagnostic points at a word that isn't part of a reference or a call.
    fn is_at_lone_word(&self, diagnostic: &Diagnostic) -> bool {
        let text = self.source.text;
        let Some(marked) = text.get(diagnostic.span.range()) else { return false };
        let (before, after) =
            (&text[..diagnostic.span.start as usize], &text[diagnostic.span.end as usize..]);

        !before.ends_with(['.', '"'])
            && !after.trim_start().starts_with(['.', '(', '='])
            && matches!(lone_words(&lex(marked), marked)[..], [word] if word.span.len() == marked.len())
    }

    /// Withholds only the help if it repeats a secret, as in "write `join("secret", var.list)`". Returns whether it did.
    fn hide_rewritten_code(&self, diagnostic: &mut Diagnostic) -> bool {
        if let QuotedCode::Within(code) = diagnostic.quoted_code
            && code != diagnostic.span
            && diagnostic.lint_has(LintTrait::QuotesCodeInHelp)
            && !overlapping(self.source.secrets, code).is_empty()
        {
            diagnostic.help = None;
            diagnostic.quoted_code = QuotedCode::Within(diagnostic.span);
            return true;
        }
        false
    }

    fn shows_secret_in_fix(&mut self, diagnostic: &Diagnostic) -> bool {
        // A migration can also copy code that it doesn't change, like a `for_each`.
        let copies_credential = |edit: &Edit| {
            !self.source.secrets.is_empty() && !credentials_in_file(&edit.text, &[]).is_empty()
        };
        if let Some(fix) = &diagnostic.fix
            && (self.source.is_shown_by(&fix.edits) || fix.edits.iter().any(copies_credential))
        {
            return true;
        }

        for other in diagnostic.other_edits() {
            let file = self.redacted_copy(&other.file);
            if SecretSource::of(&file).is_shown_by(&other.edits) {
                return true;
            }
        }
        false
    }

    /// Checks whether a diagnostic is about the name of a symbol or a function, which is not a value.
    fn is_about_name(&self, diagnostic: &Diagnostic) -> bool {
        match diagnostic.lint {
            unknown_function::NAME => true,
            // A lone word may be a string without its quotes, or a part of one with an unescaped `${`.
            unknown_symbol::NAME => {
                self.source.secrets.is_empty() || !self.is_at_lone_word(diagnostic)
            }
            // Only an attribute after a dot, as in `var.database.port`, is certainly not a value.
            unknown_attribute::NAME => {
                self.source.text[..diagnostic.span.start as usize].ends_with('.')
            }
            _ => false,
        }
    }

    /// Returns a related file with all its secrets hidden. The result is cached.
    fn redacted_copy(&mut self, file: &Arc<RelatedFile>) -> Arc<RelatedFile> {
        let identity = Arc::as_ptr(file);
        if let Some(cached) = self.redacted_files.get(&identity) {
            return Arc::clone(&cached.redacted);
        }

        let mut hidden = file.hidden().to_vec();
        if hidden != whole_text_spans(&file.text) {
            let path = self.files.absolute(&file.path);
            hidden.extend(spans_to_hide(self.path, &path, &file.text, self.files));
        }
        let hidden = merged(hidden);
        let redacted =
            if hidden == file.hidden() { Arc::clone(file) } else { with_hidden(file, hidden) };

        let cached = RedactedFile { _original: Arc::clone(file), redacted: Arc::clone(&redacted) };
        self.redacted_files.insert(identity, cached);
        redacted
    }
}

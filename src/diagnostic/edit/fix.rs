//! A fix: its edits, and everything that the engine has to know to apply them.

use super::Edit;
use crate::diagnostic::RelatedFile;
use crate::diagnostic::refusal::UnsafeReason;
use crate::span::Span;
use crate::suggest::did_you_mean;
use crate::version::Version;
use std::mem;
use std::sync::Arc;

/// Whether a fix can be applied without review.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Safety {
    /// Preserves meaning and comments.
    Safe,
    /// May change the meaning, or is based on a guess.
    Unsafe,
}

/// Edits that are applied together or not at all.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Fix {
    /// The title, such as "remove the parentheses". It is also the help of the diagnostic.
    pub message: String,
    /// Whether it can be applied without review.
    pub safety: Safety,
    /// The edits, in any order. They do not overlap.
    pub edits: Vec<Edit>,
    /// Its edits in other files than that of the diagnostic.
    pub(crate) other_files: Vec<Arc<OtherFileEdits>>,
    pub(crate) purpose: FixPurpose,
    /// The name that it proposes for an unknown or deprecated one, without quotes.
    pub(crate) suggestion: Option<Box<str>>,
    /// The template whose text it edits. It's only known to be right if no other fix edits that text too.
    pub(crate) edited_template: Option<Span>,
    /// Why it's unsafe, if the same fix is safe elsewhere.
    pub(crate) why_unsafe: Option<Arc<UnsafeReason>>,
}

/// What a fix is for, which decides when it's applied.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum FixPurpose {
    Correction,
    /// It adds a definition that the fixes in other files would add again, so a round applies only one to each unit.
    Definition,
    /// It gives a deprecated item its new name in a user's schema. The project settles what happens to its mentions.
    SchemaRename,
    /// It repairs a syntax error. `--fix` applies it together with all other repairs of the file.
    Repair,
    /// It rewrites an early form of the language, so `rf migrate` applies it whatever its lint is.
    NewSyntax,
    /// It turns old code into new code, which is what `rf upgrade` applies.
    Migration {
        /// The first release that accepts the result, if earlier ones don't.
        needs: Option<Arc<ProviderRelease>>,
    },
}

/// The part of a fix that is in one file.
#[derive(PartialEq, Eq, Debug)]
pub(crate) struct OtherFileEdits {
    pub(crate) file: Arc<RelatedFile>,
    pub(crate) edits: Vec<Edit>,
}

/// A version of the provider with an address.
#[derive(PartialEq, Eq, Debug)]
pub(crate) struct ProviderRelease {
    pub(crate) address: String,
    pub(crate) version: Version,
}

impl Fix {
    pub(crate) fn new(
        message: impl Into<String>,
        safety: Safety,
        edits: impl Into<Vec<Edit>>,
    ) -> Self {
        Self {
            message: message.into(),
            safety,
            edits: edits.into(),
            other_files: Vec::new(),
            purpose: FixPurpose::Correction,
            suggestion: None,
            edited_template: None,
            why_unsafe: None,
        }
    }

    /// Creates a fix that preserves meaning and comments.
    pub(crate) fn safe(message: impl Into<String>, edits: impl Into<Vec<Edit>>) -> Self {
        Self::new(message, Safety::Safe, edits)
    }

    /// Creates a fix that may change the meaning, or that is based on a guess.
    pub(crate) fn unsafe_edits(message: impl Into<String>, edits: impl Into<Vec<Edit>>) -> Self {
        Self::new(message, Safety::Unsafe, edits)
    }

    /// Creates a fix that passes the expression at `span` to `function`.
    pub(crate) fn call(span: Span, function: &str) -> Self {
        let edits = Edit::around(span, format!("{function}("), ")");
        Self::unsafe_edits(format!("convert it with `{function}`"), edits)
    }

    /// Creates a fix that replaces the string at `span` with its `content`.
    pub(crate) fn unquote(span: Span, content: &str) -> Self {
        Self::unsafe_edits("remove the quotes", [Edit::replace(span, content)])
    }

    /// Creates the fix "write `code`", which replaces the text at `span`.
    pub(crate) fn write(span: Span, code: &str) -> Self {
        Self::unsafe_edits(format!("write `{code}`"), [Edit::replace(span, code)])
    }

    /// Creates a fix that replaces the misspelled name at `span` with `name`.
    pub(crate) fn rename(span: Span, name: &str) -> Self {
        Self::unsafe_edits(did_you_mean(name), [Edit::replace(span, name)]).suggesting(name)
    }

    /// Sets its [suggestion](Self::suggestion), so that a later check can tell whether that name fits.
    #[must_use]
    pub(crate) fn suggesting(self, name: &str) -> Self {
        Self { suggestion: Some(name.into()), ..self }
    }

    /// Moves its edits to another `file`, if there is one.
    #[must_use]
    pub(crate) fn in_file(mut self, file: Option<Arc<RelatedFile>>) -> Self {
        if let Some(file) = file {
            let edits = mem::take(&mut self.edits);
            self.other_files.push(Arc::new(OtherFileEdits { file, edits }));
        }
        self
    }

    #[must_use]
    pub(crate) fn with_purpose(self, purpose: FixPurpose) -> Self {
        Self { purpose, ..self }
    }

    /// Makes it a [migration](FixPurpose::Migration) that works with any release.
    #[must_use]
    pub(crate) fn migration(self) -> Self {
        self.with_purpose(FixPurpose::Migration { needs: None })
    }

    /// Makes it a [migration](FixPurpose::Migration) that needs this `version` of the provider with an `address`.
    #[must_use]
    pub(crate) fn migration_to(self, address: &str, version: &Version) -> Self {
        let release = ProviderRelease { address: address.to_owned(), version: version.clone() };
        self.with_purpose(FixPurpose::Migration { needs: Some(Arc::new(release)) })
    }

    pub(crate) const fn is_migration(&self) -> bool {
        matches!(self.purpose, FixPurpose::Migration { .. })
    }

    pub(crate) fn is_repair(&self) -> bool {
        self.purpose == FixPurpose::Repair
    }

    /// Returns the first release of a provider that accepts its result.
    pub(crate) fn needed_release(&self) -> Option<&ProviderRelease> {
        match &self.purpose {
            FixPurpose::Migration { needs } => needs.as_deref(),
            _ => None,
        }
    }

    /// Makes it unsafe for this `reason`, unless it's unsafe already.
    pub(crate) fn mark_unsafe(&mut self, reason: UnsafeReason) {
        if self.safety == Safety::Safe {
            self.safety = Safety::Unsafe;
            self.why_unsafe = Some(Arc::new(reason));
        }
    }
}

//! The facts about a lint that change how the engine treats it.

/// Something that holds for only some lints. Most lints need none.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum LintTrait {
    /// The code that it warns about fails to run, so a fix must not write such code.
    BlocksFixes,
    /// It can report code that doesn't fit the variables or outputs of a module, which matters to `--affected`.
    ChecksModuleInterface,
    /// It compares a dialect with the others that a `rootform.lock` selects, which matters to `--affected`.
    ComparesSelectedDialects,
    /// Any template tag, like `{{ name }}`, can explain its errors.
    ExplainedByTags,
    /// `rf upgrade` reports more of it than other runs, and waits until that is fixed or suppressed.
    HoldsUpgrades,
    /// A suppression of it is only called unused if no dialect and no provider's schema was missing. That already holds
    /// for the lints that the engine reports.
    NeedsAllDialects,
    /// Its help can repeat the code around the underlined span, which its message never quotes. The help is dropped if
    /// that code has a secret.
    QuotesCodeInHelp,
    /// It needs no values, schemas, or called modules. So even without them, a suppression of it can be called unused.
    ReadsOnlyNames,
    /// It applies to all languages, but the built-in checks of one language can report it too.
    RefinedByLanguages,
    /// It reports names that a newer release of the tool may have added.
    ReportsUnknownNames,
    /// It reports code that has no effect. Editors fade such code.
    ReportsUnusedCode,
    /// Its fixes replace an expression, and so have to pass the [parenthesis check](super::parentheses).
    RewritesExpressions,
    /// The diagnostics of its passes don't depend on any file outside of the unit. So the repository isn't searched for
    /// files that could refute them.
    SelfContained,
}
